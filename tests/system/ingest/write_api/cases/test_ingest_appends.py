"""Appends, their offsets and FinalizeWriteStream, on each kind of stream."""
import pytest
from answers import accepted, expect, fails, refused
from place import NUMBERED, Site, rows
from write_api import KINDS

pytestmark = pytest.mark.ci


def test_the_default_stream_appends_and_tells_no_offset(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    accepted(connection.append(rows(0, 3)))
    table.has(range(3))
    accepted(connection.append(rows(0, 1)))
    table.has([0, 0, 1, 2])


def test_the_default_stream_refuses_any_offset(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    for offset in (0, 1, 5):
        refused(connection.append(rows(9), offset), "INVALID_ARGUMENT", None, "offset")
    accepted(connection.append(rows(0)))
    table.has([0])


def test_the_default_stream_cannot_be_finalized(site: Site) -> None:
    table = site.table()
    fails(lambda: site.client.finalize(table.default), "INVALID_ARGUMENT")
    accepted(table.connect().append(rows(0)))


@pytest.mark.parametrize("kind", KINDS)
def test_rows_without_an_offset_go_to_the_end_and_the_reply_says_where(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    accepted(connection.append(rows(0, 3)), 0)
    accepted(connection.append(rows(3, 2)), 3)
    table.has(range(5) if kind == "COMMITTED" else [])
    table.publish(stream, kind, 5)
    table.has(range(5))


@pytest.mark.parametrize("kind", KINDS)
def test_rows_at_the_next_offset_are_appended(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    accepted(connection.append(rows(0, 3), 0), 0)
    accepted(connection.append(rows(3, 2), 3), 3)
    table.publish(stream, kind, 5)
    table.has(range(5))


@pytest.mark.parametrize("kind", KINDS)
def test_an_offset_too_low_writes_nothing_even_if_the_rows_reach_beyond_the_end(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    accepted(connection.append(rows(0, 3), 0), 0)
    for offset, count in ((0, 3), (1, 5), (2, 1)):
        refusal = refused(connection.append(rows(offset, count), offset), "ALREADY_EXISTS", "OFFSET_ALREADY_EXISTS")
        assert f"expected offset 3, received {offset}" in refusal.text.split("Entity")[0], refusal
    table.publish(stream, kind, 3)
    table.has(range(3))


@pytest.mark.parametrize("kind", KINDS)
def test_an_offset_too_high_writes_nothing_and_the_connection_goes_on(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    refused(connection.append(rows(1), 1), "OUT_OF_RANGE", "OFFSET_OUT_OF_RANGE", "expected offset 0, received 1")
    accepted(connection.append(rows(0, 3), 0), 0)
    for offset in (4, 2**63 - 1):
        refusal = refused(connection.append(rows(9, 2), offset), "OUT_OF_RANGE", "OFFSET_OUT_OF_RANGE")
        assert f"expected offset 3, received {offset}" in refusal.text.split("Entity")[0], refusal
    accepted(connection.append(rows(3), 3), 3)
    table.publish(stream, kind, 4)
    table.has(range(4))


@pytest.mark.parametrize("kind", KINDS)
def test_a_finalized_stream_takes_no_more_rows(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    accepted(connection.append(rows(0, 2), 0), 0)
    expect("row_count", site.client.finalize(stream), 2)
    for offset in (2, None):
        refused(connection.append(rows(2), offset), "INVALID_ARGUMENT", "STREAM_FINALIZED", "Stream has been finalized")
    refused(site.client.connect(stream, NUMBERED).append(rows(2)), "INVALID_ARGUMENT", "STREAM_FINALIZED", "Stream has been finalized")
    expect("row_count the second time", site.client.finalize(stream), 2)
    table.has(range(2) if kind == "COMMITTED" else [])


@pytest.mark.parametrize("kind", KINDS)
def test_a_stream_without_rows_can_be_finalized(site: Site, kind: str) -> None:
    expect("row_count", site.client.finalize(site.table().stream(kind)), 0)


def test_offsets_too_low_and_too_high_and_none_follow_each_other_on_one_connection(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    accepted(connection.append(rows(0, 3), 0), 0)
    refused(connection.append(rows(0, 3), 0), "ALREADY_EXISTS", "OFFSET_ALREADY_EXISTS", "expected offset 3, received 0")
    refused(connection.append(rows(1, 5), 1), "ALREADY_EXISTS", "OFFSET_ALREADY_EXISTS")
    table.has(range(3))
    refused(connection.append(rows(5), 5), "OUT_OF_RANGE", "OFFSET_OUT_OF_RANGE", "expected offset 3, received 5")
    accepted(connection.append(rows(3)), 3)
    table.has(range(4))


def test_each_stream_of_a_table_counts_for_itself(site: Site) -> None:
    table = site.table()
    connections = [table.connect("COMMITTED") for _ in range(3)]
    for offset in range(3):
        for number, connection in enumerate(connections):
            accepted(connection.append(rows(3 * offset + number), offset), offset)
    table.has(range(9))
