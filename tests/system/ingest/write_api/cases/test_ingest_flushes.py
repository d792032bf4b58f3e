"""FlushRows."""
import grpc
import pytest
from answers import accepted, expect, fails, refusal_of_call
from place import Site, Table, rows

pytestmark = pytest.mark.ci


def buffered(site: Site, count: int) -> tuple[Table, str]:
    table = site.table()
    stream, connection = table.open("BUFFERED")
    accepted(connection.append(rows(0, count), 0), 0)
    return table, stream


def test_rows_are_read_up_to_and_including_the_offset(site: Site) -> None:
    table, stream = buffered(site, 10)
    table.has([])
    for offset in (0, 4, 9):
        expect("the offset of the reply", site.client.flush(stream, offset), offset)
        table.has(range(offset + 1))


def test_a_flush_reaches_over_several_appends_and_into_one(site: Site) -> None:
    table = site.table()
    stream, connection = table.open("BUFFERED")
    for offset in range(0, 12, 3):
        accepted(connection.append(rows(offset, 3), offset), offset)
    site.client.flush(stream, 1)
    site.client.flush(stream, 7)
    table.has(range(8))
    accepted(connection.append(rows(12, 3), 12), 12)
    site.client.flush(stream, 13)
    table.has(range(14))


def test_rows_that_are_flushed_again_are_there_once(site: Site) -> None:
    table, stream = buffered(site, 5)
    site.client.flush(stream, 3)
    table.has(range(4))
    for offset in (3, 1):
        try:
            site.client.flush(stream, offset)
        except grpc.RpcError as error:
            refusal_of_call(error).check("ALREADY_EXISTS", None)
    table.has(range(4))


def test_a_flush_beyond_the_end_shows_nothing(site: Site) -> None:
    table, stream = buffered(site, 5)
    fails(lambda: site.client.flush(stream, 5), "OUT_OF_RANGE", None, "is beyond the end of the stream")
    fails(lambda: site.client.flush(table.stream("BUFFERED"), 0), "OUT_OF_RANGE", None, "is beyond the end of the stream")
    table.has([])


def test_a_flush_to_a_negative_offset_shows_nothing(site: Site) -> None:
    table, stream = buffered(site, 5)
    fails(lambda: site.client.flush(stream, -2), "INVALID_ARGUMENT|OUT_OF_RANGE")
    table.has([])


def test_rows_that_were_not_flushed_before_the_finalize_stay_hidden(site: Site) -> None:
    table, stream = buffered(site, 5)
    site.client.flush(stream, 1)
    expect("row_count", site.client.finalize(stream), 5)
    fails(lambda: site.client.flush(stream, 4), "INVALID_ARGUMENT")
    table.has(range(2))


@pytest.mark.parametrize("kind", ["default", "COMMITTED", "PENDING"])
def test_other_streams_cannot_be_flushed(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    accepted(connection.append(rows(0, 2)), None if kind == "default" else 0)
    fails(lambda: site.client.flush(stream, 1), "INVALID_ARGUMENT", None if kind == "default" else "INVALID_STREAM_TYPE")
    table.has([] if kind == "PENDING" else range(2))
