"""BatchCommitWriteStreams."""
import itertools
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
from place import NUMBERED, Site, Table, rows

pytestmark = pytest.mark.ci


def pending(table: Table, first: int, count: int, finalized: bool = True) -> str:
    stream, connection = table.open("PENDING")
    accepted(connection.append(rows(first, count), 0), 0)
    connection.close()
    if finalized:
        table.site.client.finalize(stream)
    return stream


def test_streams_are_committed_together_when_all_are_finalized_and_once(site: Site) -> None:
    table = site.table()
    first, second = pending(table, 0, 3), pending(table, 3, 2, finalized=False)
    not_committed(site.client.commit(table.path, [first, second]), {second: "INVALID_STREAM_STATE"})
    table.has([])
    site.client.finalize(second)
    table.has([])
    committed(site.client.commit(table.path, [first, second]))
    table.has(range(5))
    not_committed(site.client.commit(table.path, [first, second]), dict.fromkeys([first, second], "STREAM_ALREADY_COMMITTED"))
    table.has(range(5))


def test_a_stream_that_was_committed_before_keeps_the_others_out(site: Site) -> None:
    table = site.table()
    first, second = pending(table, 0, 3), pending(table, 3, 2)
    committed(site.client.commit(table.path, [first]))
    not_committed(site.client.commit(table.path, [first, second]), {first: "STREAM_ALREADY_COMMITTED"})
    table.has(range(3))
    committed(site.client.commit(table.path, [second]))
    table.has(range(5))


@pytest.mark.parametrize("kind", ["default", "COMMITTED", "BUFFERED"])
def test_other_kinds_of_streams_cannot_be_committed(site: Site, kind: str) -> None:
    table = site.table()
    good, other = pending(table, 0, 3), table.stream(kind)
    if kind != "default":
        site.client.finalize(other)
    not_committed(site.client.commit(table.path, [good, other]), {other: "INVALID_STREAM_TYPE"})
    table.has([])


def test_an_unknown_stream_keeps_the_others_out(site: Site) -> None:
    table = site.table()
    unknown = f"{table.path}/streams/unknown"
    not_committed(site.client.commit(table.path, [pending(table, 0, 3), unknown]), {unknown: "STREAM_NOT_FOUND"})
    table.has([])


def test_streams_of_two_tables_are_not_committed_together(site: Site) -> None:
    table, other = site.table(), site.table()
    own, foreign = pending(table, 0, 3), pending(other, 0, 3)
    try:
        reply = site.client.commit(table.path, [own, foreign])
    except grpc.RpcError as error:
        refusal_of_call(error).check("INVALID_ARGUMENT", None)
    else:
        expect("who is blamed, and the commit_time", ([error.entity for error in reply.stream_errors], reply.HasField("commit_time")), ([foreign], False))
    table.has([])
    other.has([])


def test_a_stream_that_is_named_twice_gives_its_rows_once_at_most(site: Site) -> None:
    table = site.table()
    stream = pending(table, 0, 3)
    try:
        done = site.client.commit(table.path, [stream, stream]).HasField("commit_time")
    except grpc.RpcError as error:
        done = not refusal_of_call(error).check("INVALID_ARGUMENT", None)
    table.has(range(3) if done else [])


def test_a_commit_of_no_streams_is_refused(site: Site) -> None:
    fails(lambda: site.client.commit(site.table().path, []), "INVALID_ARGUMENT")


def test_a_stream_without_rows_can_be_committed(site: Site) -> None:
    table = site.table()
    empty = table.stream("PENDING")
    site.client.finalize(empty)
    committed(site.client.commit(table.path, [empty, pending(table, 0, 2)]))
    table.has(range(2))


def test_a_committed_stream_tells_its_time_and_takes_no_rows(site: Site) -> None:
    table = site.table()
    stream = pending(table, 0, 2)
    assert not site.client.get(stream).HasField("commit_time")
    reply = site.client.commit(table.path, [stream])
    assert abs(reply.commit_time.seconds - time.time()) < 60, reply
    expect("commit_time", site.client.get(stream).commit_time, reply.commit_time)
    refused(site.client.connect(stream, NUMBERED).append(rows(2), 2), "INVALID_ARGUMENT", "STREAM_FINALIZED")
    expect("row_count", site.client.finalize(stream), 2)


def test_of_several_commits_of_the_same_streams_at_once_one_succeeds(site: Site) -> None:
    table = site.table()
    streams = [pending(table, 2 * number, 2) for number in range(3)]
    with ThreadPoolExecutor(6) as pool:
        replies = list(pool.map(lambda _: site.client.commit(table.path, streams), range(6)))
    expect("commits", sum(reply.HasField("commit_time") for reply in replies), 1)
    table.has(range(6))


def test_readers_see_all_of_a_hundred_streams_or_none(site: Site) -> None:
    table = site.table()
    with ThreadPoolExecutor(8) as pool:
        streams = list(pool.map(lambda number: pending(table, 2 * number, 2), range(100)))
        commit = pool.submit(site.client.commit, table.path, streams)
        while not commit.done():
            assert table.numbers() in ([], list(range(200)))
    committed(commit.result())
    table.has(range(200))


def test_a_commit_of_more_than_a_segment_of_the_log_is_whole_too(site: Site) -> None:
    table, streams = site.table("n bigint, note text"), []
    note = "x" * 100_000
    for first in (0, 1400):  # 280 MB; a segment, and one move to Parquet, has 256 MiB
        stream, connection = table.open("PENDING")
        for offset in range(0, 1400, 100):
            accepted(connection.append([{"n": first + offset + n, "note": note} for n in range(100)], offset), offset)
        site.client.finalize(stream)
        streams.append(stream)
    table.has([])
    committed(site.client.commit(table.path, streams))
    table.has(range(2800))
    for version in itertools.count(1):  # all that readers may have seen
        ((count,),) = site.sql(f'SELECT count(*) FROM "{table}@{version}"')
        if count != "0":
            expect(f"the rows of version {version}", count, "2800")
            break
