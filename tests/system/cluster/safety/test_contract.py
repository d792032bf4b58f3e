"""What every service promises: on a secured cluster with three masters, and about whom it serves on any other. soak.py shows that nothing grows."""
import base64
import contextlib
import getpass
import json
import os
import pwd
import shutil
import signal
import socketserver
import ssl
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.request

import pytest
from free_subnet import free_subnet
from local_cluster import ROOT, CommandFailed, LocalCluster, set_flags
from ports import (
    CLOSED,
    COLLECTOR_PAGES,
    EXPLAINED,
    MESSAGE,
    OPEN_PAGES,
    OPENINGS,
    PAGES,
    REQUEST,
    SERVED,
    SHUFFLE,
    UNHEARD,
    knock,
    knock_silently,
    listening_sockets,
    owner_of,
    tcp_listeners,
)
from services import all_services
from strangers import CHOSEN_PORTS, OTHER_ADDRESSES, OWN_ADDRESS, Caller, two_machines
from waiting import poll, wait_until


def refusal(service):
    try:
        service.advance()
    except CommandFailed as error:
        return str(error).lower()
    return ""


class Contract(unittest.TestCase):
    def setUp(self):
        self.cluster, self.services = self.enterContext(all_services("--monitoring", nodes=2, subnet=free_subnet()))
        self.processes = self.cluster.processes()
        self.background = [service for service in self.services if service.alert]
        self.all_go_on()

    def for_each(self, services, *steps):
        for step in steps:
            for service in services:
                with self.subTest(service.name):
                    step(service)

    def all_go_on(self):
        self.for_each(self.services, lambda service: service.advance(), lambda service: service.await_total())

    def fetch(self, url):
        trust = ssl.create_default_context(cafile=self.cluster.directory / "security/authority.pem")
        login = f"{getpass.getuser()}:{self.cluster.token_file(getpass.getuser()).read_text().strip()}"
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
        with opener.open(urllib.request.Request(url, headers={"Authorization": "Basic " + base64.b64encode(login.encode()).decode()}), timeout=60) as answer:
            return answer.read().decode()

    def alerts(self):
        alerts = json.loads(self.fetch(self.processes["prometheus"]["url"] + "/api/v1/alerts"))["data"]["alerts"]
        return " ".join(alert["labels"]["alertname"] for alert in alerts if alert["state"] == "firing")

    def exceed_quotas(self):
        for service in self.services:
            service.exceed_quota()
        self.for_each(self.background, lambda service: service.advance())

    def await_refusals(self):
        self.for_each([service for service in self.services if not service.alert], lambda service: wait_until(lambda: "quota" in refusal(service), "a refusal", 60, interval=1))

    def test_renewed_tokens_are_used(self):
        for service in self.services:
            old = self.cluster.scratch / f"{service.name}.old"
            old.hardlink_to(self.cluster.token_file(service.name))
            service.renew_token(3600)
            self.cluster.tusk("security", "revoke", "--file", old)
        self.all_go_on()

    def test_clients_fail_over(self):
        """The lists of gateways, ingest servers and coordinators always begin with one that is down."""
        for number in 1, 2:
            for name in self.cluster.leader("namenode"), self.cluster.leader("jobtracker"), f"scheduler{number}", f"node{number}/tabletserver":
                self.cluster.kill(name)
            self.all_go_on()
            self.cluster.restart("down")

    def test_quotas_hold_and_failures_show_within_a_minute(self):
        self.exceed_quotas()
        deadline = time.monotonic() + 60

        def shows(text, read):
            poll(lambda: text in read(), deadline - time.monotonic(), interval=2)
            self.assertIn(text, read())

        console = self.processes["console"]["url"].replace("http:", "https:")
        self.for_each(self.background, lambda service: shows(service.alert, self.alerts), lambda service: shows("quota", service.status),
                      lambda service: shows(service.name, lambda: self.cluster.run("tusk", "doctor", "--patience", "30000").stdout),
                      lambda service: shows(service.name, lambda: json.dumps(json.loads(self.fetch(console + "/api/health"))["findings"])))
        self.await_refusals()

    def test_users_above_their_quota_can_delete(self):
        self.exceed_quotas()
        self.for_each(self.background, lambda service: wait_until(lambda: "quota" in service.status(), "the failure shows", interval=2))
        self.await_refusals()
        before = {service: service.space() for service in self.services}
        self.for_each(self.services, lambda service: service.remove(), lambda service: wait_until(lambda: service.space() < before[service], "free space", 60, interval=1))


ACCOUNTS, NETWORKS = "access.trusted_accounts", "access.trusted_networks"
OPTIONAL_PORTS = {"hdfs.datanode_ipc_port": "9867", "metastore.port": "9083", "hbase.port": "16020"}
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="only root can be other accounts, and make networks")


class Site:
    """An unsecured cluster with every service and optional port, a job and a stream of two tasks, beside another machine."""

    def __init__(self, stack, settings):
        self.other_machine = stack.enter_context(two_machines())
        # Neither the umask nor the test's own directory may be what keeps strangers from a socket.
        stack.callback(os.umask, os.umask(0))
        flags = set_flags(OPTIONAL_PORTS | {"mapreduce.map_slots": "3"} | settings)
        self.cluster = cluster = stack.enter_context(LocalCluster("--ingest", "--tablets", "--flows", "--s3", *flags, nodes=1))
        cluster.root.chmod(0o755)
        (cluster.scratch / "collect.toml").write_text(f'spool = "spool"\nhttp = "127.0.0.1:{COLLECTOR_PAGES}"\n[flows.app]\nfiles = "app.log"\nto = "/logs"\n')
        cluster.tusk("dfs", "-put", "-", "/line", stdin="line\n")
        started = cluster.scratch / "started"
        for command in ("collect", "collect.toml"), ("job", "streaming", "-input", "/line", "-output", "/out", "-mapper", f"sh -c 'touch {started}; sleep 600'"):
            stack.callback(stack.enter_context(cluster.spawn("tusk", *command, log=cluster.directory / f"logs/{command[0]}.log")).kill)
        cluster.expect(ROOT / "build/release/bin/log_alerts", "/events", "/alerts", "--parallelism", "2")
        cluster.csv_rows("SELECT 1")
        wait_until(started.exists, "the job's task runs")
        self.stream_page = wait_until(self.find_stream_page, "the stream has its page")
        wait_until(lambda: len(self.task_ports()) >= 3 and set(OPENINGS) <= {port for _, port in tcp_listeners()}, "all ports are open")

    def get(self, url):
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=60) as answer:
            return json.load(answer)

    def find_stream_page(self):
        groups = self.get(f"http://{self.cluster.subnet}.252:50030/monitoring/targets.json")
        servers = [(host, int(port)) for group in groups for host, port in (target.split(":") for target in group["targets"])]
        return next((server for server in servers if server[1] in CHOSEN_PORTS), None)

    def task_ports(self):
        return [server for server in tcp_listeners() if server[1] in CHOSEN_PORTS and server != self.stream_page]

    def openings(self, with_unix_sockets):
        """Each socket but the tasks' links, with each protocol that it speaks."""
        for server in listening_sockets(self.cluster.directory):
            if isinstance(server, str):
                yield from [(server, SHUFFLE if server.startswith("\0tusk-shuffle") else MESSAGE)] if with_unix_sockets else []
            elif server not in self.task_ports():
                assert server == self.stream_page or server[1] in OPENINGS, f"add the protocol of {server} to ports.py"
                yield from ((server, opening) for opening in OPENINGS.get(server[1], PAGES))

    def check_served(self, caller, with_unix_sockets=False):
        outcomes = {(server, opening.name): knock(caller, server, opening) for server, opening in self.openings(with_unix_sockets)}
        assert {what: outcome for what, outcome in outcomes.items() if outcome != SERVED} == {}
        # The tasks accept each other only while they form their group, and the driver does so all the time.
        wait_until(lambda: {knock_silently(caller, server, 0.3) for server in self.task_ports()} - {UNHEARD} == {SERVED}, "the driver waits for a greeting", 30)

    def check_refused(self, caller):
        """To another machine, a Unix socket does not exist."""
        outcomes = {(server, opening): knock(caller, server, opening) for server, opening in self.openings(caller.network is None)}
        assert {(server, opening.name): outcome for (server, opening), outcome in outcomes.items() if outcome != opening.refusal} == {}
        assert {knock_silently(caller, server, 8) for server in self.task_ports()} <= {CLOSED, UNHEARD}

    def open_to(self):
        """What the doctor and the console say."""
        doctor = json.loads(self.cluster.run("tusk", "doctor", "--json", "--patience", "30000").stdout)
        for report in doctor, self.get(f"http://{self.cluster.subnet}.254:8888/api/health"):
            yield [(finding["weight"], finding["problem"].partition("open to ")[2]) for finding in report["findings"] if finding["kind"].startswith("open-to")]


@pytest.fixture(scope="class")
def site(request):
    with contextlib.ExitStack() as stack:
        yield Site(stack, dict(getattr(request.cls, "settings", ())))


@needs_root
@pytest.mark.ci
class TestByDefault:
    def test_each_socket_serves_the_owner(self, site):
        assert len([server for server in listening_sockets(site.cluster.directory) if isinstance(server, str)]) >= 3, "the supervisor's, the DataNode's and the shuffle's"
        site.check_served(Caller(), with_unix_sockets=True)

    def test_each_socket_refuses_another_account(self, site):
        site.check_refused(Caller("nobody"))

    def test_each_socket_refuses_another_machine(self, site):
        site.check_refused(Caller(network=site.other_machine, address=OTHER_ADDRESSES[0]))

    def test_health_and_metrics_are_open(self, site):
        pages = [server for server in tcp_listeners() if OPENINGS.get(server[1]) == PAGES or server[1] == 9870]
        for caller in Caller("nobody"), Caller(network=site.other_machine, address=OTHER_ADDRESSES[0]):
            assert [(server, page.name) for server in pages for page in OPEN_PAGES if knock(caller, server, page) != SERVED] == []

    def test_the_doctor_and_the_console_do_not_call_it_open(self, site):
        assert list(site.open_to()) == [[], []]


@needs_root
class TestRegrouping:
    def test_a_streams_task_refuses_a_stranger_who_has_waited_at_its_port(self, site):
        """A task accepts connections only while the group forms, as it does again after the loss of the last task."""
        owners = {server: owner_of(server) for server in site.task_ports()}
        driver = owner_of(site.stream_page)

        def port_for_peers():
            unheard = [server for server in owners if owners[server] == driver and knock_silently(Caller(), server, 0.3) == UNHEARD]
            return unheard[0] if len(unheard) == 1 else None

        port = wait_until(port_for_peers, "the group has formed")
        [last_task] = set(owners.values()) - {driver}
        with Caller("nobody").connect(port) as connection:
            connection.sendall(b"\0")
            os.kill(last_task, signal.SIGKILL)
            wait_until(lambda: f"refused a client at {port[0]}:{port[1]}" in site.cluster.tusk("stream", "logs", "log_alerts"), "the refusal", 60, interval=1)


class Echo(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.sendall(self.request.recv(100))


@needs_root
class TestPlantedPorts:
    @pytest.mark.parametrize("address", [("127.0.0.1", 7000), ("127.0.0.1", 8021), ("127.0.0.1", 0), "\0planted"], ids=["new", "known", "chosen", "unix"])
    def test_a_socket_without_the_check_is_noticed(self, site, address):
        with (socketserver.ThreadingTCPServer if isinstance(address, tuple) else socketserver.ThreadingUnixStreamServer)(address, Echo) as server:
            threading.Thread(target=server.serve_forever).start()
            try:
                with pytest.raises(AssertionError, match="add the protocol|served"):
                    site.check_refused(Caller("nobody"))
            finally:
                server.shutdown()


@needs_root
class TestWithTrustedCallers:
    settings = ((ACCOUNTS, "daemon, @nogroup"), (NETWORKS, f"{OTHER_ADDRESSES[0]}/32"))

    @pytest.mark.parametrize("account", ["daemon", "nobody"])
    def test_each_port_serves_a_listed_account_and_a_member_of_a_listed_group(self, site, account):
        site.check_served(Caller(account))

    def test_each_port_serves_a_listed_network(self, site):
        site.check_served(Caller(network=site.other_machine, address=OTHER_ADDRESSES[0]))

    def test_each_socket_still_refuses_the_others(self, site):
        site.check_refused(Caller("bin"))
        site.check_refused(Caller(network=site.other_machine, address=OTHER_ADDRESSES[1]))

    def test_the_doctor_and_the_console_say_to_whom_it_is_open(self, site):
        assert list(site.open_to()) == [[("advice", "the local accounts daemon, @nogroup"), ("advice", f"everybody in {OTHER_ADDRESSES[0]}/32")]] * 2


@needs_root
class TestStarting:
    @pytest.fixture
    def other_machine(self):
        with two_machines() as network:
            yield network

    @pytest.mark.ci
    def test_the_launcher_shows_a_refusal_with_both_remedies(self, other_machine):
        with pytest.raises(CommandFailed, match=f"(?s)jobtracker.*tusk security init.*{NETWORKS}"), \
                LocalCluster("--set", "mapreduce.jobtracker_http_address=0.0.0.0:50030", nodes=1):
            pass

    @pytest.mark.parametrize(("role", "setting"), [
        ("namenode", "dfs.namenode_address"), ("namenode", "dfs.namenode_http_address"), ("jobtracker", "mapreduce.jobtracker_address"),
        ("datanode", "dfs.datanode_host"), ("tasktracker", "mapreduce.tasktracker_host"), ("coordinator", "coordination.client_address"),
        ("coordinator", "coordination.address"), ("sqlgateway", "sql.address"), ("ingest", "ingest.address"), ("s3gateway", "s3gateway.address"),
        ("scheduler", "scheduler.address"), ("console", "console.address")])
    def test_no_daemon_serves_the_network_unasked(self, other_machine, programs, tmp_path, role, setting):
        directories = ("dfs.namenode_dir", "dfs.datanode_dir", "mapreduce.jobtracker_dir", "mapreduce.tasktracker_dir", "coordination.dir", "scheduler.dir")
        settings = {name: str(tmp_path / name) for name in directories} | {setting: OWN_ADDRESS + ("" if setting.endswith("host") else ":7000")}
        done = subprocess.run([programs / "tusk", role, *set_flags(settings)], capture_output=True, text=True, timeout=60, check=False)
        assert done.returncode > 0, done.stderr
        assert "tusk security init" in done.stderr and NETWORKS in done.stderr

    @pytest.mark.ci
    def test_a_daemon_on_the_network_serves_its_own_account_and_the_listed_callers(self, other_machine, programs):
        """Its account is not root, whom every daemon serves."""
        owner, server = pwd.getpwnam("sys"), (OWN_ADDRESS, 8020)
        with contextlib.ExitStack() as stack:
            home = stack.enter_context(tempfile.TemporaryDirectory(prefix="tusk-test-"))
            os.chown(home, owner.pw_uid, owner.pw_gid)
            settings = {"dfs.namenode_address": f"{OWN_ADDRESS}:8020", "dfs.namenode_dir": f"{home}/namenode", "dfs.namenode_log_segment": "1m",
                        ACCOUNTS: "daemon,@nogroup", NETWORKS: OTHER_ADDRESSES[0]}
            command = [shutil.copy(programs / "tusk", home), "namenode", *set_flags(settings)]
            stack.callback(stack.enter_context(subprocess.Popen(command, cwd=home, user=owner.pw_uid, group=owner.pw_gid, extra_groups=[])).kill)
            wait_until(lambda: server in tcp_listeners(), "the NameNode listens")
            local = {account: knock(Caller(account), server, REQUEST) for account in ("sys", "root", "daemon", "nobody", "bin")}
            assert local == {"sys": SERVED, "root": SERVED, "daemon": SERVED, "nobody": SERVED, "bin": EXPLAINED}
            assert [knock(Caller(network=other_machine, address=address), server, REQUEST) for address in OTHER_ADDRESSES] == [SERVED, EXPLAINED]
