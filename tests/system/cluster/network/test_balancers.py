"""HAProxy and nginx before three coordinators and two SQL gateways: one of each is killed, and no request fails."""

import base64
import http.client
import ssl
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import NamedTuple

import pytest
from local_cluster import LocalCluster, set_flags
from waiting import wait_until

pytestmark = pytest.mark.ci

PLAIN = "127.0.61"
HAPROXY, NGINX, NGINX_HTTPS = f"{PLAIN}.200", f"{PLAIN}.201", f"{PLAIN}.202"
COORDINATORS = [f"{PLAIN}.{last}" for last in (253, 241, 242)]
MEMBERS = ",".join(f"{address}:2888" for address in COORDINATORS)
SECOND_GATEWAY = f"{PLAIN}.240"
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


def run_until_end(stack: ExitStack, log: Path, *command: str | Path) -> subprocess.Popen[bytes]:
    with log.open("ab") as output:
        process = stack.enter_context(subprocess.Popen(command, stdout=output, stderr=output))
    stack.callback(process.terminate)
    return process


def start_coordinators(stack: ExitStack, tusk: Path, work: Path) -> list[subprocess.Popen[bytes]]:
    """The second and the third; the cluster starts the first."""
    started = []
    for address in COORDINATORS[1:]:
        settings = {
            "coordination.members": MEMBERS,
            "coordination.address": f"{address}:2888",
            "coordination.client_address": f"{address}:2181",
            "coordination.http_address": f"{address}:50081",
            "coordination.dir": str(work / address),
            "coordination.log_segment": "4m",
        }
        started.append(run_until_end(stack, work / f"{address}.log", tusk, "coordinator", *set_flags(settings)))
    return started


def start_haproxy(stack: ExitStack, haproxy: Path, text: str) -> None:
    haproxy.write_text(text)
    checked = subprocess.run(["haproxy", "-c", "-f", haproxy], check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if checked.returncode != 0 or "WARNING" in checked.stdout:
        raise RuntimeError(f"HAProxy refuses the configuration:\n{checked.stdout}\n{haproxy.read_text()}")
    run_until_end(stack, haproxy.with_suffix(".log"), "haproxy", "-db", "-f", haproxy)


def start_balancers(stack: ExitStack, cluster: LocalCluster, work: Path, gateways: list[str]) -> None:
    def configuration(kind: str, bind: str, *more: str) -> str:
        text = cluster.tusk("net", kind, "--bind", bind, *more, *(word for one in gateways for word in ("--sqlgateway", one)))
        missing = [line for line in WANTED[kind].split("|") if line not in text]
        assert not missing, f"the configuration of {kind} lacks {missing}"
        return text

    start_haproxy(stack, work / "haproxy.cfg", configuration("haproxy", HAPROXY, "--admin-socket", str(work / "admin.sock")))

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
    run_until_end(stack, work / "nginx.log", "nginx", "-c", nginx)


class Balanced(NamedTuple):
    work: Path
    victims: dict[str, subprocess.Popen[bytes]]  # by role


@pytest.fixture(scope="module")
def balanced(programs: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Balanced]:
    work = tmp_path_factory.mktemp("balanced")
    with ExitStack() as stack:
        victims = {"coordinator": start_coordinators(stack, programs / "tusk", work)[0]}
        cluster = stack.enter_context(LocalCluster("--set", f"coordination.members={MEMBERS}", nodes=1, subnet=PLAIN))
        gateways = [SECOND_GATEWAY] if (programs / "tusk_sqlworker").exists() else []
        for host in gateways:
            flags = set_flags({"sql.address": f"{host}:5432", "sql.http_address": f"{host}:5480"})
            victims["sqlgateway"] = stack.enter_context(cluster.spawn("tusk", "sqlgateway", *flags, log=work / "gateway.log"))
            stack.callback(victims["sqlgateway"].kill)
            wait_until_ready(host, PAGES["sqlgateway"])
        for address in COORDINATORS:
            wait_until_ready(address, PAGES["coordinator"])
        start_balancers(stack, cluster, work, gateways)
        for host in (HAPROXY, NGINX):
            for role in victims:
                wait_until_ready(host, PAGES[role])
        yield Balanced(work, victims)
        cluster.stop()


def status_of(connection: http.client.HTTPConnection, path: str, **headers: str) -> int:
    connection.request("GET", path, headers=headers)
    status = connection.getresponse().status
    connection.close()
    return status


def https_to(host: str, port: int, keys: Path) -> http.client.HTTPSConnection:
    return http.client.HTTPSConnection(host, port, timeout=10, context=ssl.create_default_context(cafile=keys / "authority.pem"))


def test_both_answer_for_their_own_health_and_nginx_speaks_https(balanced: Balanced) -> None:
    work = balanced.work
    for host in (HAPROXY, NGINX):
        assert status_of(http.client.HTTPConnection(host, 9870, timeout=10), "/health") == 200, host
    assert status_of(https_to(NGINX_HTTPS, 443, work / "keys"), "/webhdfs/v1/?op=LISTSTATUS") == 200
    secure = https_to(NGINX_HTTPS, 443, work / "keys")
    secure.request("PUT", "/webhdfs/v1/tmp/redirected?op=CREATE")
    assert secure.getresponse().getheader("Location", "").startswith("https://")
    wait_until(lambda: "LISTSTATUS" in (work / "access.log").read_text(), "nginx logs the request", 10)
    assert "/health" not in (work / "access.log").read_text()


def test_a_user_logs_in_to_a_secured_cluster(programs: Path) -> None:
    """Through HAProxy, which passes TLS on; nginx is refused."""
    cluster = LocalCluster("--secure", nodes=1, subnet=SECURED)
    keys, work = cluster.directory / "security", cluster.scratch
    subprocess.run([programs / "tusk", "security", "init", keys, "--host", SECURED_HAPROXY], check=True, stdout=subprocess.DEVNULL)
    with cluster, ExitStack() as stack:
        start_haproxy(stack, work / "secured.cfg", cluster.tusk("net", "haproxy", "--bind", SECURED_HAPROXY, "--admin-socket", work / "secured.sock"))
        wait_until_ready(SECURED_HAPROXY, 9870)
        login = "Basic " + base64.b64encode(f"ann:{cluster.tusk('security', 'token', 'ann').strip()}".encode()).decode()
        assert status_of(https_to(SECURED_HAPROXY, 9870, keys), "/webhdfs/v1/?op=LISTSTATUS", Authorization=login) == 200
        assert status_of(https_to(SECURED_HAPROXY, 9870, keys), "/webhdfs/v1/?op=LISTSTATUS") == 401
        for path in ("/metrics", "/monitoring/targets.json"):  # Prometheus does not log in
            assert status_of(http.client.HTTPConnection(SECURED_HAPROXY, 9870, timeout=10), path) == 200, path
        refused = cluster.run("tusk", "net", "nginx")
        assert (refused.returncode, refused.stdout) == (1, "") and "tusk net haproxy" in refused.stderr, refused
        cluster.stop()


@pytest.mark.parametrize("role", PAGES)
def test_no_request_fails_when_a_server_is_killed(balanced: Balanced, role: str) -> None:
    if role not in balanced.victims:
        pytest.skip("this build has no SQL")
    clients = [Client(host, PAGES[role]) for host in (HAPROXY, NGINX) for _ in range(2)]
    for client in clients:
        client.start()
    time.sleep(BEFORE_THE_KILL)
    balanced.victims[role].kill()
    time.sleep(AFTER_THE_KILL)
    for client in clients:
        client.stop.set()
        client.join()
    for name, host in (("HAProxy", HAPROXY), ("nginx", NGINX)):
        mine = [client for client in clients if client.host == host]
        assert not [failure for client in mine for failure in client.failures], name
        assert sum(client.done for client in mine) > 100, name
