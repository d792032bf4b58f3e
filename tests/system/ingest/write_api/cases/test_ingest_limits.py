"""Quotas, full disks, too many streams, and a client that does not read."""
import time
from collections.abc import Iterator

import grpc
import pytest
from answers import Refusal, accepted, expect, fails, refusal_of_call, refused
from place import BAD, NUMBERED, Site, rows
from shapes import Row
from waiting import wait_until
from write_api import DEADLINE, SERVICE, Connection, Reply

QUOTA_TEXT = "Exceeds 'AppendRows throughput' quota"  # Go's client retries no other
WIDE = "n bigint, note text"


def heavy(n: int) -> list[Row]:
    return [{"n": n, "note": "x" * 40_000}]


def exhaust(connection: Connection) -> tuple[int, Refusal]:
    """Of a new stream under a quota of 100k: how many heavy rows it has taken, and the refusal of the next."""
    for n in range(200):
        reply = connection.append(heavy(n), n)
        if reply.HasField("error"):
            refusal = refused(reply, "RESOURCE_EXHAUSTED")
            assert refusal.text.startswith(QUOTA_TEXT) and refusal.wait and 0 < refusal.wait <= 2, refusal
            return n, refusal
    raise AssertionError("8 MB were taken under a quota of 100k a second")


@pytest.mark.parametrize("way", ["WITH", "ALTER TABLE", "ingest.table_rate", "ingest.user_rate"])
def test_too_much_is_refused_before_it_is_written_and_taken_once_after_the_wait(site: Site, way: str) -> None:
    if way.startswith("ingest."):
        site.own_server({way: "100k"})
    table = site.table(WIDE, "WITH (ingest_rate = '100k')" if way == "WITH" else "")
    if way == "ALTER TABLE":
        table.stream("COMMITTED")  # the server knows the table as it was
        site.sql(f"ALTER TABLE {table} SET (ingest_rate = '100k')")
    connection = table.connect("COMMITTED")
    taken, refusal = exhaust(connection)
    assert taken >= 2, f"a burst of one second has two such rows, not {taken}"
    table.has(range(taken))
    time.sleep(refusal.wait)  # the promise is about this very time
    accepted(connection.append(heavy(taken), taken), taken)
    table.has(range(taken + 1))


def test_the_quota_of_a_table_holds_for_all_its_streams_and_for_no_other_table(site: Site) -> None:
    limited, free = site.table(WIDE, "WITH (ingest_rate = '100k')"), site.table(WIDE)
    connections, other = [limited.connect() for _ in range(10)], free.connect()
    begin = time.monotonic()
    for n, connection in enumerate(connections):
        connection.send(heavy(n))
        other.send(heavy(n))
    taken = [n for n, connection in enumerate(connections) if not connection.reply().HasField("error")]
    assert 2 <= len(taken) <= 1 + 2.6 * (1 + time.monotonic() - begin), taken
    for reply in other.close():
        accepted(reply)
    limited.has(taken)
    free.has(range(10))


@pytest.mark.ci
def test_a_user_with_all_connections_leaves_room_for_another(site: Site) -> None:
    site.own_server({"ingest.max_connections": "4"})
    table = site.table(WIDE)
    site.sql(f"GRANT INSERT ON {table} TO ann, bob")
    ann, bob = site.client_of("ann"), site.client_of("bob")
    for n in range(4):
        accepted(ann.connect(table.default, NUMBERED).append(rows(n)))
    fails(lambda: ann.connect(table.default, NUMBERED).append(rows(9)), "RESOURCE_EXHAUSTED", None, "ingest.max_connections")
    accepted(bob.connect(table.default, NUMBERED).append(rows(4)))
    table.has(range(5))


def test_the_quota_of_a_user_holds_for_no_other(site: Site) -> None:
    site.own_server({"ingest.user_rate": "100k"})
    table = site.table(WIDE)
    site.sql(f"GRANT INSERT ON {table} TO ann, bob")
    ann, bob = site.client_of("ann"), site.client_of("bob")
    connection = bob.connect(table.default, NUMBERED)
    accepted(connection.append(rows(0)))
    exhaust(ann.connect(ann.create(table.path, "COMMITTED"), NUMBERED))
    accepted(connection.append(heavy(0) * 2))


def test_a_request_larger_than_a_second_of_the_quota_is_not_refused_for_ever(site: Site) -> None:
    table = site.table(WIDE, "WITH (ingest_rate = '30k')")
    connection = table.connect()
    wait_until(lambda: not connection.append(heavy(0)).HasField("error"), "it is taken")
    table.has([0])


def test_a_rate_that_is_no_size_is_refused_by_sql(site: Site) -> None:
    answer = site.ask("CREATE TABLE fast (n bigint) WITH (ingest_rate = 'fast')")
    assert answer.sqlstate and "ingest_rate" in answer.message, answer


def no_room(connection: Connection, n: int) -> Refusal:
    """As a reply or as the end of the call; not with the words that say: try again in a moment. A NameNode that has just started says UNAVAILABLE."""
    try:
        refusal = refused(connection.append(rows(n), n), "RESOURCE_EXHAUSTED")
    except grpc.RpcError as error:
        refusal = refusal_of_call(error).check("RESOURCE_EXHAUSTED|UNAVAILABLE", None)
    assert not refusal.text.startswith(QUOTA_TEXT), refusal
    return refusal


def test_full_disks_are_told_and_the_stream_goes_on_when_there_is_room(site: Site) -> None:
    server, table, file = site.own_server({"dfs.client_timeout": "3s"}), site.table(), site.cluster.directory / "tusk.toml"
    (stream, connection), usual = table.open("COMMITTED"), file.read_text()
    accepted(connection.append(rows(0), 0), 0)
    table.has([0])

    def restart_with(settings: str) -> None:
        server.kill()
        file.write_text(settings)
        for node in range(site.cluster.nodes):
            site.cluster.restart(f"node{node + 1}/datanode")
        server.start()

    try:
        restart_with(usual.replace("[dfs]\n", '[dfs]\ndatanode_reserved = "1000t"\n'))
        wait_until(lambda: no_room(site.client.connect(stream, NUMBERED), 1).code == "RESOURCE_EXHAUSTED", "the disks are full")
        table.has([0])
    finally:
        restart_with(usual)
    accepted(site.client.connect(stream, NUMBERED).append(rows(1), 1), 1)
    table.has(range(2))


def test_a_full_space_quota_is_told_and_the_stream_goes_on_when_there_is_room(site: Site) -> None:
    table = site.table()
    stream, connection = table.open("COMMITTED")
    accepted(connection.append(rows(0), 0), 0)
    site.cluster.tusk("dfsadmin", "-setSpaceQuota", "1", table.folder)
    site.server.restart()  # the block that it writes to is paid for; a new one is not
    refusal = no_room(site.client.connect(stream, NUMBERED), 1)
    refusal.check("RESOURCE_EXHAUSTED", None, "quota")
    site.cluster.tusk("dfsadmin", "-clrSpaceQuota", table.folder)
    accepted(site.client.connect(stream, NUMBERED).append(rows(1), 1), 1)
    table.has(range(2))


def test_a_table_has_only_so_many_active_streams(site: Site) -> None:
    """A pending one is active until it is committed, the others until they are finalized."""
    site.own_server({"ingest.max_streams": "3"})
    table = site.table()
    streams = [table.stream(kind) for kind in ("COMMITTED", "BUFFERED", "PENDING")]
    fails(lambda: table.stream("COMMITTED"), "FAILED_PRECONDITION", None, "3")
    accepted(table.connect().append(rows(0)))
    site.table().stream("COMMITTED")
    site.client.finalize(streams[0])
    table.stream("COMMITTED")
    site.client.finalize(streams[2])
    fails(lambda: table.stream("COMMITTED"), "FAILED_PRECONDITION")
    site.client.commit(table.path, streams[2:])
    table.stream("COMMITTED")


def test_an_unused_stream_is_forgotten_and_a_used_one_is_not(site: Site) -> None:
    site.own_server({"ingest.stream_expiry": "5s", "ingest.move_interval": "200ms", "ingest.max_streams": "2"})
    table = site.table()
    (unused, first), used, taken = table.open("PENDING"), table.connect("COMMITTED"), []
    accepted(first.append(rows(-1), 0), 0)
    first.close()

    def has_room() -> bool:  # to ask for the stream itself might count as a use
        taken.append(accepted(used.append(rows(len(taken))), len(taken)))
        try:
            return bool(table.stream("PENDING"))
        except grpc.RpcError as error:
            return not refusal_of_call(error).check("FAILED_PRECONDITION", None)

    wait_until(has_room, "the unused stream is forgotten")
    fails(lambda: site.client.finalize(unused), "NOT_FOUND", "STREAM_NOT_FOUND")
    accepted(used.append(rows(len(taken))), len(taken))
    table.has(range(len(taken) + 1))


def test_a_client_that_reads_no_replies_is_not_read_from_and_slows_nobody(site: Site) -> None:
    table, sent = site.table(), 0
    other = table.connect("COMMITTED")
    request = table.connect().request([BAD] * 1000).SerializeToString()  # whose reply is long, and soon fills all buffers

    def requests() -> Iterator[bytes]:
        nonlocal sent
        while True:
            sent += 1
            yield request

    deaf = site.new_client(site.server).channel.stream_stream(SERVICE + "AppendRows", None, Reply.FromString)(requests(), timeout=DEADLINE)
    counts = []

    def is_stuck() -> bool:
        accepted(other.append(rows(len(counts))), len(counts))
        counts.append(sent)
        assert sent * len(request) < 256 << 20, "the server has read 256 MiB of a client that takes no reply"
        return len(counts) > 20 and counts[-20] == sent

    wait_until(is_stuck, "the server reads no more")
    table.has(range(len(counts)))
    for _ in range(sent + 1):
        expect("the first bad row", next(deaf).row_errors[0].index, 0)
    deaf.cancel()
