"""Servers that end, take over from each other, or lose the DFS. tests/system/ingest/write_api/kills has the same by chance."""
import contextlib
import time
from concurrent.futures import ThreadPoolExecutor

import grpc
import pytest
from answers import (
    accepted,
    committed,
    expect,
    fails,
    not_committed,
    refusal_of_call,
    refused,
)
from place import NUMBERED, Site, rows
from test_ingest_commits import pending
from waiting import wait_until
from write_api import KINDS, Client


def append_until_taken(client: Client, stream: str, n: int) -> None:
    def taken() -> bool:
        try:
            reply = client.connect(stream, NUMBERED).append(rows(n), n)
        except grpc.RpcError as error:
            return not refusal_of_call(error).check("UNAVAILABLE", None)
        return bool(refused(reply, "ALREADY_EXISTS") if reply.HasField("error") else accepted(reply, n))

    wait_until(taken, f"row {n} is taken")


@pytest.mark.parametrize("end", ["SIGKILL", "SIGTERM"])
def test_every_stream_is_as_it_was_after(site: Site, end: str) -> None:
    table = site.table()
    streams = {kind: table.open(kind) for kind in KINDS}
    for number, (_, connection) in enumerate(streams.values()):
        accepted(connection.append(rows(10 * number, 3), 0), 0)
    site.client.flush(streams["BUFFERED"][0], 0)
    finalized, done = pending(table, 30, 1), pending(table, 40, 1)
    committed(site.client.commit(table.path, [done]))
    site.server.kill() if end == "SIGKILL" else site.server.stop()
    fails(streams["COMMITTED"][1].reply, "UNAVAILABLE")
    site.server.start()
    table.has([0, 1, 2, 10, 40])
    for number, (kind, (stream, _)) in enumerate(streams.items()):
        connection = site.client.connect(stream, NUMBERED)
        refused(connection.append(rows(10 * number, 3), 0), "ALREADY_EXISTS", None, "expected offset 3")
        accepted(connection.append(rows(10 * number + 3), 3), 3)
        table.publish(stream, kind, 4)
    refused(site.client.connect(finalized, NUMBERED).append(rows(31)), "INVALID_ARGUMENT", "STREAM_FINALIZED")
    not_committed(site.client.commit(table.path, [finalized, done]), {done: "STREAM_ALREADY_COMMITTED"})
    committed(site.client.commit(table.path, [finalized]))
    table.has([*range(4), *range(10, 14), *range(20, 24), 30, 40])


def test_rows_are_read_and_changed_while_the_server_is_dead(site: Site) -> None:
    server, table = site.own_server({"ingest.move_interval": "1h"}), site.table()
    stream, connection = table.open("COMMITTED")
    accepted(connection.append(rows(0, 3), 0), 0)
    hidden = pending(table, 10, 2)
    server.kill()
    table.has(range(3))
    site.sql(f"DELETE FROM {table} WHERE n = 1")
    server.start()
    accepted(site.client.connect(stream, NUMBERED).append(rows(3), 3), 3)
    committed(site.client.commit(table.path, [hidden]))
    table.has([0, 2, 3, 10, 11])


def test_a_commit_during_which_the_server_is_killed_is_whole_or_nothing(site: Site) -> None:
    table = site.table()
    for turn, delay in enumerate((0, 0.0005, 0.001, 0.002, 0.004)):  # moments to aim at, not waits: every outcome is checked
        streams = [pending(table, 6 * turn + 2 * number, 2) for number in range(3)]
        with ThreadPoolExecutor(1) as pool:
            commit = pool.submit(site.client.commit, table.path, streams)
            time.sleep(delay)
            site.server.kill()
            assert table.numbers() in (list(range(6 * turn)), list(range(6 * turn + 6)))
            site.server.start()
        with contextlib.suppress(grpc.RpcError):
            committed(commit.result())
            table.has(range(6 * turn + 6))
        # A commit that lies on the DataNodes unanswered is decided when the new server takes the table over.
        if not site.client.get(streams[0]).HasField("commit_time"):
            table.has(range(6 * turn))
            committed(site.client.commit(table.path, streams))
        else:
            table.has(range(6 * turn + 6))
            not_committed(site.client.commit(table.path, streams), dict.fromkeys(streams, "STREAM_ALREADY_COMMITTED"))
        table.has(range(6 * turn + 6))


def test_a_second_server_takes_a_table_over_and_the_first_takes_it_back(site: Site) -> None:
    table, first = site.table(), site.client
    stream, connection = table.open("COMMITTED")
    accepted(connection.append(rows(0), 0), 0)
    site.own_server()
    accepted(site.client.connect(stream, NUMBERED).append(rows(1), 1), 1)
    try:
        refused(connection.append(rows(9), 1), "ALREADY_EXISTS", None, "expected offset 2")  # the first has noticed, and has taken it back at once
    except grpc.RpcError as error:
        refusal_of_call(error).check("UNAVAILABLE", None)
    for n in range(2, 6):
        append_until_taken(site.client if n % 2 else first, stream, n)
    table.has(range(6))


def test_two_servers_that_contend_for_a_table_lose_no_row(site: Site) -> None:
    table, first = site.table(), site.client
    site.own_server()

    def write(client: Client, stream: str) -> None:
        for n in range(10):
            append_until_taken(client, stream, n)

    with ThreadPoolExecutor(2) as pool:
        list(pool.map(write, (first, site.client), [table.stream("COMMITTED") for _ in range(2)]))
    table.has(sorted([*range(10)] * 2))


def test_without_datanodes_the_call_ends_as_unavailable_and_the_stream_goes_on_later(site: Site) -> None:
    site.own_server({"dfs.client_timeout": "3s"})
    table = site.table()
    stream, connection = table.open("COMMITTED")
    accepted(connection.append(rows(0), 0), 0)
    try:
        for node in range(1, site.cluster.nodes + 1):
            site.cluster.kill(f"node{node}/datanode")
        fails(lambda: connection.append(rows(1), 1), "UNAVAILABLE")
    finally:
        site.cluster.restart("down")
    append_until_taken(site.client, stream, 1)
    expect("row_count", site.client.finalize(stream), 2)
    table.has(range(2))


@pytest.mark.parametrize("victims", ["the NameNode", "all DataNodes"])
def test_a_select_lacks_no_acknowledged_row_during_a_restart_of(site: Site, victims: str) -> None:
    """Only the DataNodes know how long a file is that is being written. The SELECT may wait for them or fail."""
    site.own_server({"ingest.move_interval": "1h"})
    table = site.table()
    stream = table.stream("COMMITTED")
    for n in range(0, 6, 2):
        append_until_taken(site.client, stream, n)
        table.has(range(n + 1))
        append_until_taken(site.client, stream, n + 1)
        with ThreadPoolExecutor(1) as pool:
            for name in ["namenode"] if victims == "the NameNode" else [f"node{node + 1}/datanode" for node in range(site.cluster.nodes)]:
                site.cluster.kill(name)
            asked = pool.submit(site.ask, f"SELECT count(*) FROM {table}")
            site.cluster.restart("down")
        if not asked.result().sqlstate:
            expect("rows", asked.result().rows, [(str(n + 2),)])


def test_without_the_namenode_a_table_is_unavailable_and_not_unknown(site: Site) -> None:
    site.own_server({"dfs.client_timeout": "3s"})
    table = site.table()
    try:
        site.cluster.kill("namenode")
        fails(lambda: table.stream("COMMITTED"), "UNAVAILABLE")
        fails(lambda: table.connect().append(rows(9)), "UNAVAILABLE")
    finally:
        site.cluster.restart("down")
    append_until_taken(site.client, table.stream("COMMITTED"), 0)
    table.has([0])
