"""What browsers and the programs of another account meet. test_contract.py tries every socket."""
import contextlib
import http.client
import os
import shutil
import socket
import ssl
import struct
import subprocess
import tempfile
from pathlib import Path

import grpc
import happybase
import hdfs_native
import pytest
from local_cluster import LocalCluster, set_flags
from ports import tcp_listeners
from s3_gateway import s3_client
from strangers import OTHER_ADDRESSES, OWN_ADDRESS, as_account, in_network, two_machines
from waiting import wait_until

pytestmark = pytest.mark.ci
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="only root can be another account")
PAGES = ("dfs.namenode_http_address", "mapreduce.jobtracker_http_address", "sql.http_address", "console.address", "s3gateway.http_address")
BROWSER = {"Accept-Language": "en"}


@pytest.fixture(scope="module")
def cluster():
    names = {"access.host_names": "all.example.org, *.pages.example.org", "dfs.http_names": "files.example.org",
             "console.host_names": "console.example.org", "s3gateway.domains": "s3.example.org"}
    with LocalCluster("--s3", "--tablets", *set_flags(names), nodes=1) as started:
        yield started


def server_of(cluster, setting):
    # By default the console is at the gateway's host.
    host, port = (cluster.setting(setting) or f"{cluster.sql_address()[0]}:8888").split(":")
    return host, int(port)


def ask(server, path, headers, method="GET", tls=None):
    connection = http.client.HTTPSConnection(*server, context=tls, timeout=60) if tls else http.client.HTTPConnection(*server, timeout=60)
    try:
        connection.request(method, path, headers=headers)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()
    finally:
        connection.close()


def test_each_page_refuses_a_browser_that_uses_an_unknown_name(cluster):
    node = f"{cluster.subnet}.1"
    for server in [*(server_of(cluster, setting) for setting in PAGES), (node, 9864), (node, 50060)]:
        for path in "/", "/status.json", "/log.json", "/metrics":
            status, text = ask(server, path, BROWSER | {"Host": f"evil.example:{server[1]}"})
            assert (status, "evil.example is no known name" in text) == (403, True), (server, path)
        for name in server[0], "localhost", "localhost.", "foo.localhost", "all.example.org", "a.pages.example.org":
            assert ask(server, "/healthz", BROWSER | {"Host": name})[0] == 200, (server, name)
        assert ask(server, "/healthz", {"Host": "evil.example"})[0] == 200, "a program may use any name"


@pytest.mark.parametrize(("setting", "path", "name", "refusal"), [
    ("dfs.namenode_http_address", "/webhdfs/v1/?op=LISTSTATUS", "files.example.org", "RemoteException"),
    ("console.address", "/healthz", "console.example.org", "console.host_names"),
    ("s3gateway.address", "/", "s3.example.org", "<Code>AccessDenied</Code>")])
def test_the_names_of_one_server_hold_only_there(cluster, setting, path, name, refusal):
    assert ask(server_of(cluster, setting), path, BROWSER | {"Host": name})[0] == 200
    status, text = ask(server_of(cluster, setting), path, BROWSER | {"Host": "evil.example"})
    assert status == 403 and refusal in text and "access.host_names" in text
    assert ask(server_of(cluster, "sql.http_address"), "/healthz", BROWSER | {"Host": name})[0] == 403


def test_a_browser_may_name_a_bucket_in_the_host(cluster):
    assert "NoSuchBucket" in ask(server_of(cluster, "s3gateway.address"), "/", BROWSER | {"Host": "logs.s3.example.org"})[1]


def test_no_server_takes_a_change_from_a_page_of_another_site(cluster):
    for setting in *PAGES, "s3gateway.address":
        status, text = ask(server_of(cluster, setting), "/token", {"Origin": "http://evil.example"}, "POST")
        assert status == 403 and "another site" in text, setting


def test_a_secured_page_knows_the_names_of_its_certificate(start_cluster):
    secured = start_cluster("--secure", nodes=1)
    secured.tusk("security", "renew", "--host", "namenode.example.org")
    secured.kill("namenode")
    secured.restart("namenode")
    server, tls = server_of(secured, PAGES[0]), ssl.create_default_context(cafile=secured.setting("security.authorities"))
    statuses = [ask(server, "/healthz", BROWSER | {"Host": name}, tls=tls)[0] for name in ("namenode.example.org", "evil.example")]
    assert statuses == [200, 403]


def test_a_request_to_cancel_counts_although_its_sender_has_gone(cluster):
    with socket.create_connection(cluster.sql_address(), 60) as session, session.makefile("rb") as replies:
        def reply_of_kind(wanted):
            while True:
                kind, length = struct.unpack(">cI", replies.read(5))
                body = replies.read(length - 4)
                if kind == wanted:
                    return body

        session.sendall(struct.pack(">II", 32, 3 << 16) + b"user\0ann\0database\0tusk\0\0")
        key = reply_of_kind(b"K")
        reply_of_kind(b"Z")
        session.sendall(b"Q" + struct.pack(">I", 25) + b"SELECT pg_sleep(600)\0")
        wait_until(lambda: "pg_sleep(600)" in ask(server_of(cluster, "sql.http_address"), "/status.json", {})[1], "the statement runs")
        cluster.pause("sqlgateway")
        try:
            with socket.create_connection(cluster.sql_address(), 60) as canceller:
                canceller.sendall(struct.pack(">II", 16, 80877102) + key)
        finally:
            cluster.resume("sqlgateway")
        assert b"C57014" in reply_of_kind(b"E")


@needs_root
def test_commands_of_another_account_say_at_once_how_it_can_be_admitted(cluster):
    with tempfile.TemporaryDirectory(prefix="tusk-test-") as home:
        os.chmod(home, 0o755)
        addresses = set_flags({name: cluster.setting(name) for name in ("dfs.namenode_address", "mapreduce.jobtracker_address")})
        shutil.copy(cluster.program("tusk_streaming"), home)
        tusk = [shutil.copy(cluster.program("tusk"), home), *addresses, "--set", "dfs.user=root"]
        host, port = cluster.sql_address()
        for command in ([*tusk, "dfs", "-ls", "/"], [*tusk, "job", "list"],
                        [*tusk, "job", "streaming", "-input", "/in", "-output", "/out", "-mapper", "id"],
                        ["psql", "-h", host, "-p", str(port), "-U", "root", "-c", "SELECT 1", "tusk"]):
            # Tusk's clients would try for a minute if they took the refusal for an outage.
            done = subprocess.run(command, user="nobody", cwd=home, env={"PATH": os.defpath}, capture_output=True, text=True, timeout=30, check=False)
            assert done.returncode != 0 and "account nobody" in done.stderr and "access.trusted_accounts" in done.stderr, done


@needs_root
def test_other_libraries_show_the_refusal_as_an_error_of_their_protocol(cluster):
    tablets, namenode = f"{cluster.subnet}.1", cluster.setting("dfs.namenode_address")

    def call_grpc():
        with grpc.insecure_channel(f"{tablets}:8086", [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]) as channel:
            channel.unary_unary("/google.bigtable.admin.v2.BigtableTableAdmin/ListTables")(b"\x0a\x16projects/p/instances/i", timeout=60)

    calls = {"AccessDenied": lambda: s3_client(cluster).list_buckets(), "PERMISSION_DENIED": call_grpc,
             "IOError": lambda: happybase.Connection(tablets).tables(),
             "AccessControlException": lambda: hdfs_native.Client(f"hdfs://{namenode}").get_file_info("/")}
    for kind, call in calls.items():
        # The owner comes first, because the other account may be unable to read the modules that a call imports.
        call()
        with as_account("nobody"), pytest.raises(Exception, match="account nobody.*access.trusted_accounts") as refused:
            call()
        assert kind in refused.exconly()


@needs_root
def test_idle_strangers_do_not_displace_the_connection_of_the_owner(cluster):
    server = server_of(cluster, "mapreduce.jobtracker_http_address")
    with contextlib.ExitStack() as stack:
        owner = stack.enter_context(contextlib.closing(http.client.HTTPConnection(*server, timeout=60)))
        owner.connect()
        with as_account("nobody"):
            for _ in range(100):
                stack.enter_context(socket.create_connection(server, 60))
            assert ask(server, "/healthz", {})[0] == 200
        owner.request("GET", "/status.json")
        assert owner.getresponse().status == 200


@needs_root
def test_a_collector_takes_syslog_only_from_trusted_networks(programs, tmp_path):
    (tmp_path / "collect.toml").write_text(f'spool = "spool"\n[flows.relay]\nsyslog = "{OWN_ADDRESS}:5514"\nto = "/logs"\n')
    # No cluster is there, so the messages stay in the spool.
    tusk = [programs / "tusk", "--set", f"dfs.namenode_address={OWN_ADDRESS}:8020"]
    with two_machines() as other_machine, contextlib.ExitStack() as stack:
        unasked = subprocess.run([*tusk, "collect", "collect.toml"], cwd=tmp_path, capture_output=True, text=True, timeout=60, check=False)
        assert unasked.returncode != 0 and "access.trusted_networks" in unasked.stderr
        command = [*tusk, "--set", f"access.trusted_networks={OTHER_ADDRESSES[1]}", "collect", "collect.toml"]
        stack.callback(stack.enter_context(subprocess.Popen(command, cwd=tmp_path)).kill)
        wait_until(lambda: ":158A " in Path("/proc/thread-self/net/udp").read_text(), "it listens")
        with in_network(other_machine):
            for address in OTHER_ADDRESSES:
                for kind in socket.SOCK_DGRAM, socket.SOCK_STREAM:
                    with socket.socket(type=kind) as sender:
                        sender.bind((address, 0))
                        sender.connect((OWN_ADDRESS, 5514))
                        sender.sendall(f"<13>Jan  1 00:00:00 host app: from {address}\n".encode())

        def spooled(address):
            return sum(file.read_bytes().count(f"from {address}".encode()) for file in (tmp_path / "spool").rglob("*") if file.is_file())

        wait_until(lambda: spooled(OTHER_ADDRESSES[1]) == 2, "both messages of the trusted sender are in the spool")
        assert spooled(OTHER_ADDRESSES[0]) == 0


@needs_root
def test_an_account_that_a_user_namespace_does_not_map_is_refused(programs, tmp_path):
    """The daemon's own account has the ID with which the kernel reports all others there."""
    with two_machines(), contextlib.ExitStack() as stack:
        settings = {"dfs.namenode_dir": str(tmp_path / "namenode"), "dfs.namenode_log_segment": "1m", "dfs.namenode_http_address": "127.0.0.1:9870"}
        command = ["unshare", "--map-user=65534", programs / "tusk", "namenode", *set_flags(settings)]
        stack.callback(stack.enter_context(subprocess.Popen(command)).kill)
        wait_until(lambda: ("127.0.0.1", 9870) in tcp_listeners(), "the NameNode listens")
        assert ask(("127.0.0.1", 9870), "/healthz", {})[0] == 200
        with as_account("daemon"):
            status, text = ask(("127.0.0.1", 9870), "/status.json", {})
        assert status == 403 and "user namespace" in text
