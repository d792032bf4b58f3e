"""One user takes all that a server gives, and another is still served. Ingest has this test among its own cases."""
import contextlib
import http.client
import json
import resource
import select
import socket
import subprocess
import time
import urllib.parse

import grpc
import psycopg
import pytest
from google.cloud.bigtable_admin_v2 import types as bigtable_admin
from google.cloud.bigtable_v2 import types as bigtable
from local_cluster import set_flags
from s3_gateway import PORT as S3_PORT
from s3_gateway import read_object, s3_client
from waiting import wait_until

WORKERS, SESSIONS = 2, 6
LIMITS = {"dfs.webhdfs_requests": "4", "s3gateway.max_requests": "8", "sql.workers": str(WORKERS), "sql.max_connections": str(SESSIONS)}
pytestmark = pytest.mark.cluster("--s3", *set_flags(LIMITS), nodes=1)


@pytest.fixture
def stack():
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    with contextlib.ExitStack() as opened:
        yield opened


def begin(stack, address, method, target, headers, body=None):
    connection = stack.enter_context(contextlib.closing(http.client.HTTPConnection(*address, timeout=60)))
    connection.request(method, target, body, headers)
    return connection


def begin_until_refused(stack, address, method, targets, headers):
    """Begins requests whose last byte is missing. Returns the first answer, and the requests that have none."""
    connections, answers = {}, select.poll()
    for target in targets:
        connection = begin(stack, address, method, target, headers | {"Content-Length": "2"}, b"{")
        connections[connection.sock.fileno()] = connection
        answers.register(connection.sock, select.POLLIN)
    answered = wait_until(lambda: answers.poll(0), "a refusal")
    refused = [connections.pop(descriptor) for descriptor, _ in answered]
    return refused[0].getresponse(), list(connections.values())


def s3_login(user):
    return {"Authorization": f"AWS {user}:unchecked", "Date": time.strftime("%a, %d %b %Y %H:%M:%S GMT", time.gmtime())}


@pytest.mark.ci
def test_s3_serves_another_user_and_later_the_requests_that_have_waited(cluster, stack):
    ann, bob = s3_client(cluster, "ann"), s3_client(cluster, "bob", read_timeout=20)
    ann.create_bucket(Bucket="photos")
    bob.create_bucket(Bucket="reports")
    slow = [begin(stack, (f"{cluster.subnet}.254", S3_PORT), "PUT", f"/photos/{n}", s3_login("ann") | {"Content-Length": "2"}, b"1") for n in range(30)]
    wait_until(lambda: cluster.tusk("dfs", "-ls", "/buckets/photos").count("_COPYING_") == 8, "s3gateway.max_requests puts")
    bob.put_object(Bucket="reports", Key="today", Body=b"all is well")
    assert read_object(bob, "reports", "today") == b"all is well"
    assert cluster.tusk("dfs", "-ls", "/buckets/photos").count("_COPYING_") == 8
    for put in slow:
        put.send(b"2")
    assert [put.getresponse().status for put in slow] == [200] * 30


def test_s3_tells_a_user_with_all_connections_to_slow_down(cluster, stack):
    s3_client(cluster, "carl").create_bucket(Bucket="films")
    refusal, _ = begin_until_refused(stack, (f"{cluster.subnet}.254", S3_PORT), "PUT", [f"/films/{n}" for n in range(4200)], s3_login("carl"))
    assert refusal.status == 503 and b"<Code>SlowDown</Code>" in refusal.read()
    s3_client(cluster, "bob", read_timeout=20).create_bucket(Bucket="letters")


@pytest.mark.ci
def test_webhdfs_serves_another_user_and_the_namenodes_pages(cluster, stack):
    address = (f"{cluster.subnet}.251", 9870)
    cluster.tusk("dfs", "-mkdir", "/web")
    cluster.tusk("dfs", "-chmod", "777", "/web")
    targets = [f"/webhdfs/v1/web/{n}?op=CREATE&data=true&user.name=ann" for n in range(4 + 64 + 1)]
    refusal, slow = begin_until_refused(stack, address, "PUT", targets, {})
    assert refusal.status == 503 and json.load(refusal)["RemoteException"]["exception"] == "RetriableException"
    assert begin(stack, address, "PUT", "/webhdfs/v1/web/bob?op=CREATE&data=true&user.name=bob", {}, b"1").getresponse().status == 201
    assert begin(stack, address, "GET", "/readyz", {}).getresponse().status == 200
    for put in slow:
        put.send(b"}")
    assert [put.getresponse().status for put in slow] == [201] * 68


@pytest.mark.ci
def test_the_console_serves_another_user(cluster, stack):
    url = urllib.parse.urlsplit(cluster.processes()["console"]["url"])
    address = (url.hostname, url.port)
    refusal, _ = begin_until_refused(stack, address, "POST", ["/api/sql/history/clear"] * 520, {"Cookie": "tusk_user=ann", "Content-Type": "application/json"})
    assert refusal.status == 503
    began = time.monotonic()
    assert begin(stack, address, "GET", "/api/sql/history", {"Cookie": "tusk_user=bob"}).getresponse().status == 200
    assert time.monotonic() - began < 20, "it has waited until the stalled requests were dropped"


@pytest.mark.ci
def test_sql_serves_another_user_while_one_has_all_workers_and_sessions(cluster, stack):
    host, port = cluster.sql_address()
    cluster.sql("bob", "SELECT 1")

    def connect(user):
        return stack.enter_context(contextlib.closing(psycopg.connect(host=host, port=port, user=user, dbname="tusk", autocommit=True)))

    sessions = [wait_until(lambda: connect("ann"), "a session", retry_on=(psycopg.OperationalError,)) for _ in range(SESSIONS)]
    with pytest.raises(psycopg.OperationalError, match="too many clients"):
        connect("ann")
    for session in sessions[:WORKERS]:
        session.execute("BEGIN; DECLARE held CURSOR FOR SELECT * FROM generate_series(1, 1000000); FETCH 1 FROM held")
    waiting = sessions[-1].pgconn
    waiting.send_query(b"SELECT 3")
    for _ in range(200):
        stack.enter_context(socket.create_connection((host, port)))
    assert cluster.sql("bob", "SELECT 2") == "2"
    waiting.consume_input()
    assert waiting.is_busy()
    sessions[0].execute("COMMIT")
    assert waiting.get_result().get_value(0, 0) == b"3"


@pytest.mark.ci
def test_a_datanode_serves_another_user(start_cluster, stack):
    cluster = start_cluster("--no-console", *set_flags({"dfs.datanode_connections": "4", "dfs.local_reads": "false"}), nodes=2)
    cluster.tusk("dfs", "-mkdir", "/open")
    cluster.tusk("dfs", "-chmod", "777", "/open")
    writers = []
    for n in range(4):
        writers.append(stack.enter_context(subprocess.Popen([cluster.program("tusk"), "dfs", "-put", "-", f"/open/{n}"], stdin=subprocess.PIPE, env=cluster.environment("ann"))))
        writers[-1].stdin.write(bytes(8 << 20))
    wait_until(lambda: len(list(cluster.directory.glob("data/node*/datanode/**/blk_*.meta"))) >= 8, "four pipelines")
    for node in 1, 2:
        for _ in range(100):
            stack.enter_context(socket.create_connection((f"{cluster.subnet}.{node}", 9866)))
    cluster.tusk("dfs", "-put", "-", "/open/bob", stdin="all is well", user="bob")
    assert cluster.tusk("dfs", "-cat", "/open/bob", user="bob") == "all is well"
    assert "dfs.datanode_connections" in cluster.refused("dfs", "-cat", "/open/bob", user="ann", env={"TUSK_DFS_CLIENT_TIMEOUT": "2s"})
    for writer in writers:
        writer.stdin.close()
    assert [writer.wait(60) for writer in writers] == [0] * 4
    assert cluster.tusk("dfs", "-cat", "/open/bob", user="ann") == "all is well"


def test_a_tablet_server_serves_another_reader_of_changes(start_cluster, stack):
    cluster = start_cluster("--tablets", "--no-console", nodes=1)
    cluster.tusk("tablets", "create", "t", "f")
    for user in "ann", "bob":
        cluster.tusk("tablets", "grant", "t", user, "read")
    change = bigtable_admin.UpdateTableRequest(table={"name": "projects/p/instances/i/tables/t", "change_stream_config": {"retention_period": {"seconds": 86400}}},
                                               update_mask={"paths": ["change_stream_config"]})
    with grpc.insecure_channel(f"{cluster.subnet}.1:8086", [("grpc.enable_http_proxy", 0)]) as admin:
        admin.unary_unary("/google.bigtable.admin.v2.BigtableTableAdmin/UpdateTable", type(change).serialize)(change, timeout=60)
    request = bigtable.ReadChangeStreamRequest(table_name="projects/p/instances/i/tables/t", partition={"row_range": {"start_key_closed": b"", "end_key_open": b""}},
                                               heartbeat_duration={"seconds": 1})

    def follow(user, count):
        channel = stack.enter_context(grpc.insecure_channel(f"{cluster.subnet}.1:8086", [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]))
        read = channel.unary_stream("/google.bigtable.v2.Bigtable/ReadChangeStream", type(request).serialize)
        calls = [read(request, timeout=120, metadata=[("x-tusk-user", user)]) for _ in range(count)]
        return calls if all(next(call) for call in calls) else None

    kept = [follow("ann", 500), follow("ann", 500)]
    with pytest.raises(grpc.RpcError, match="1000 readers"):
        follow("ann", 1)
    assert all(kept) and follow("bob", 1)
