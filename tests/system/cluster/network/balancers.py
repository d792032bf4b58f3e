"""HAProxy and nginx before three coordinators and two SQL gateways: one of each is killed, and no request fails."""

import base64
import http.client
import ssl
import subprocess
import threading
import time
from contextlib import closing
from pathlib import Path

from local_cluster import LocalCluster
from waiting import wait_until

SUBNET = "127.0.61"
HAPROXY, NGINX, NGINX_HTTPS = f"{SUBNET}.200", f"{SUBNET}.201", f"{SUBNET}.202"
COORDINATORS = [f"{SUBNET}.{last}" for last in (253, 241, 242)]
SECOND_GATEWAY = f"{SUBNET}.240"
PAGES = {"coordinator": 50081, "sqlgateway": 5480}
SECURED, SECURED_HAPROXY = "127.0.62", "127.0.62.200"
# What users ask of the two, beside what the kills try.
WANTED = {
    "haproxy": "maxconn 4096|timeout connect 5s|timeout client 50s|timeout server 50s|retries 3|option redispatch|option httplog|option dontlognull|"
    "option forwardfor|balance roundrobin|meth GET uri /readyz|timeout check 3s",
    "nginx": "keepalive 100;|keepalive_requests 1000;|keepalive_timeout 60s;|max_fails=3 fail_timeout=30s|proxy_http_version 1.1;|proxy_connect_timeout 5s;|proxy_send_timeout 60s;|"
    "proxy_read_timeout 60s;|proxy_buffer_size 4k;|proxy_buffers 8 4k;|X-Real-IP $remote_addr;|keepalive_timeout 65s;|keepalive_requests 100;",
}
BEFORE_THE_KILL, AFTER_THE_KILL = 2.0, 7.0  # seconds; a dead server is noticed after 4


class Client(threading.Thread):
    """Asks again and again over one connection, as a browser or a script does."""

    def __init__(self, host: str, port: int) -> None:
        super().__init__()
        self.host, self.port = host, port
        self.done, self.failures = 0, list[str]()
        self.stop = threading.Event()

    def run(self) -> None:
        connection = http.client.HTTPConnection(self.host, self.port, timeout=10)
        while not self.stop.is_set():
            try:
                connection.request("GET", "/status.json")
                answer = connection.getresponse()
                body = answer.read()
                if answer.status != 200 or not body.startswith(b"{"):
                    self.failures.append(f"status {answer.status}: {body[:100]!r}")
            except (OSError, http.client.HTTPException) as error:
                self.failures.append(repr(error))
                connection.close()
            self.done += 1
            time.sleep(0.002)
        connection.close()


def wait_until_ready(address: str, port: int) -> None:
    def is_ready() -> bool:
        with closing(http.client.HTTPConnection(address, port, timeout=5)) as connection:
            connection.request("GET", "/readyz")
            answer = connection.getresponse()
            assert answer.status == 200, answer.read().decode()
        return True

    wait_until(is_ready, f"{address}:{port} is ready", 30, retry_on=(AssertionError, OSError, http.client.HTTPException))


def start_coordinators(tusk: Path, work: Path) -> list[subprocess.Popen[bytes]]:
    """The second and the third; the cluster starts the first."""
    members = ",".join(f"{address}:2888" for address in COORDINATORS)
    started = []
    for address in COORDINATORS[1:]:
        settings = {
            "coordination.members": members,
            "coordination.address": f"{address}:2888",
            "coordination.client_address": f"{address}:2181",
            "coordination.http_address": f"{address}:50081",
            "coordination.dir": str(work / address),
            "coordination.log_segment": "4m",
        }
        words = [word for name, value in settings.items() for word in ("--set", f"{name}={value}")]
        with (work / f"{address}.log").open("wb") as log:
            started.append(subprocess.Popen([tusk, "coordinator", *words], stdout=log, stderr=log))
    return started


def start_haproxy(haproxy: Path, text: str) -> None:
    haproxy.write_text(text)
    checked = subprocess.run(["haproxy", "-c", "-f", haproxy], check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if checked.returncode != 0 or "WARNING" in checked.stdout:
        raise RuntimeError(f"HAProxy refuses the configuration:\n{checked.stdout}\n{haproxy.read_text()}")
    with haproxy.with_suffix(".log").open("wb") as log:
        subprocess.Popen(["haproxy", "-db", "-f", haproxy], stdout=log, stderr=log)


def start_balancers(cluster: LocalCluster, work: Path, gateways: list[str]) -> None:
    def configuration(kind: str, bind: str, *more: str) -> str:
        text = cluster.tusk("net", kind, "--bind", bind, *more, *(word for one in gateways for word in ("--sqlgateway", one)))
        missing = [line for line in WANTED[kind].split("|") if line not in text]
        assert not missing, f"the configuration of {kind} lacks {missing}"
        return text

    start_haproxy(work / "haproxy.cfg", configuration("haproxy", HAPROXY, "--admin-socket", str(work / "admin.sock")))

    keys = work / "keys"
    cluster.tusk("security", "init", keys, "--host", NGINX_HTTPS)
    https = configuration("nginx", NGINX_HTTPS, "--namenode-port", "443", "--certificate", str(keys / "daemon.pem"), "--key", str(keys / "daemon_key.pem"))
    assert "ssl_session_cache shared:tusk:10m;" in https and "ssl_session_timeout 10m;" in https, https
    (work / "tusk.conf").write_text(configuration("nginx", NGINX) + https.replace("tusk_", "https_"))
    nginx = work / "nginx.conf"
    nginx.write_text(
        f"user root;\ndaemon off;\npid {work}/nginx.pid;\nerror_log {work}/nginx.log;\nevents {{}}\n"
        f"http {{\n  access_log {work}/access.log;\n  include {work}/tusk.conf;\n}}\n"
    )
    subprocess.run(["nginx", "-t", "-q", "-c", nginx], check=True)
    subprocess.Popen(["nginx", "-c", nginx])


def status_of(connection: http.client.HTTPConnection, path: str, **headers: str) -> int:
    connection.request("GET", path, headers=headers)
    status = connection.getresponse().status
    connection.close()
    return status


def https_to(host: str, port: int, keys: Path) -> http.client.HTTPSConnection:
    return http.client.HTTPSConnection(host, port, timeout=10, context=ssl.create_default_context(cafile=keys / "authority.pem"))


def ask_for_health(work: Path) -> None:
    """Of the balancers themselves, which nginx does not log; and for a page behind its HTTPS."""
    for host in (HAPROXY, NGINX):
        assert status_of(http.client.HTTPConnection(host, 9870, timeout=10), "/health") == 200, host
    assert status_of(https_to(NGINX_HTTPS, 443, work / "keys"), "/webhdfs/v1/?op=LISTSTATUS") == 200
    secure = https_to(NGINX_HTTPS, 443, work / "keys")
    secure.request("PUT", "/webhdfs/v1/tmp/redirected?op=CREATE")
    assert secure.getresponse().getheader("Location", "").startswith("https://")
    wait_until(lambda: "LISTSTATUS" in (work / "access.log").read_text(), "nginx logs the request", 10)
    assert "/health" not in (work / "access.log").read_text()
    print("HAProxy and nginx answer /health; nginx speaks HTTPS at port 443")


def log_in_to_a_secured_cluster(tusk: Path, work: Path) -> None:
    """Through HAProxy, which passes TLS on; nginx is refused."""
    cluster = LocalCluster("--secure", nodes=1, subnet=SECURED, binaries=tusk.parent)
    keys = cluster.directory / "security"
    subprocess.run([tusk, "security", "init", keys, "--host", SECURED_HAPROXY], check=True, stdout=subprocess.DEVNULL)
    with cluster:
        start_haproxy(work / "secured.cfg", cluster.tusk("net", "haproxy", "--bind", SECURED_HAPROXY, "--admin-socket", work / "secured.sock"))
        wait_until_ready(SECURED_HAPROXY, 9870)
        login = "Basic " + base64.b64encode(f"ann:{cluster.tusk('security', 'token', 'ann').strip()}".encode()).decode()
        assert status_of(https_to(SECURED_HAPROXY, 9870, keys), "/webhdfs/v1/?op=LISTSTATUS", Authorization=login) == 200
        assert status_of(https_to(SECURED_HAPROXY, 9870, keys), "/webhdfs/v1/?op=LISTSTATUS") == 401
        for path in ("/metrics", "/monitoring/targets.json"):  # Prometheus does not log in
            assert status_of(http.client.HTTPConnection(SECURED_HAPROXY, 9870, timeout=10), path) == 200, path
        refused = cluster.run("tusk", "net", "nginx")
        assert (refused.returncode, refused.stdout) == (1, "") and "tusk net haproxy" in refused.stderr, refused
        cluster.stop()
    print("HAProxy: a user logs in to a secured cluster")


def kill_behind(role: str, victim: subprocess.Popen[bytes]) -> tuple[int, int]:
    clients = [Client(host, PAGES[role]) for host in (HAPROXY, NGINX) for _ in range(2)]
    for client in clients:
        client.start()
    time.sleep(BEFORE_THE_KILL)
    victim.kill()
    time.sleep(AFTER_THE_KILL)
    passed = failed = 0
    for client in clients:
        client.stop.set()
        client.join()
    for name, host in (("HAProxy", HAPROXY), ("nginx", NGINX)):
        mine = [client for client in clients if client.host == host]
        failures = [failure for client in mine for failure in client.failures]
        done = sum(client.done for client in mine)
        print(f"{name}: a {role} was killed, {len(failures)} of {done} requests failed {failures[:3] or ''}")
        good = not failures and done > 100
        passed, failed = passed + good, failed + (not good)
    return passed, failed


def kill_behind_balancers(cluster: LocalCluster, coordinator: subprocess.Popen[bytes], work: Path) -> tuple[int, int]:
    gateways = []
    second = None
    if (cluster.binaries / "tusk_sqlworker").exists():
        gateways = [SECOND_GATEWAY]
        words = ["--set", f"sql.address={SECOND_GATEWAY}:5432", "--set", f"sql.http_address={SECOND_GATEWAY}:5480"]
        second = cluster.spawn("tusk", "sqlgateway", *words, log=work / "gateway.log")
        wait_until_ready(SECOND_GATEWAY, 5480)
    for address in COORDINATORS:
        wait_until_ready(address, PAGES["coordinator"])
    start_balancers(cluster, work, gateways)
    for host in (HAPROXY, NGINX):
        for role, port in PAGES.items():
            if role == "coordinator" or second:
                wait_until_ready(host, port)
    ask_for_health(work)
    passed, failed = kill_behind("coordinator", coordinator)
    if second:
        good, bad = kill_behind("sqlgateway", second)
        passed, failed = passed + good, failed + bad
    return passed, failed


def run(tusk: Path, work: Path) -> tuple[int, int]:
    coordinators = start_coordinators(tusk, work)
    members = ",".join(f"{address}:2888" for address in COORDINATORS)
    with LocalCluster("--set", f"coordination.members={members}", nodes=1, subnet=SUBNET, binaries=tusk.parent) as cluster:
        passed, failed = kill_behind_balancers(cluster, coordinators[0], work)
        cluster.stop()
    log_in_to_a_secured_cluster(tusk, work)
    return passed + 2, failed
