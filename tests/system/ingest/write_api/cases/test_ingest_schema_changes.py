"""ALTER TABLE under writers."""
import itertools
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import grpc
import pytest
from answers import (
    accepted,
    bad_rows,
    committed,
    expect,
    fails,
    refusal_of_call,
    refused,
)
from place import NUMBERED, Site, Table, rows
from shapes import Shape
from waiting import wait_until
from write_api import Connection

WIDER = Shape(n="int64", note="string", size="int32")
BREAKING = ("DROP COLUMN note", "RENAME COLUMN note TO remark", "ALTER COLUMN n TYPE integer", "ADD CHECK (n >= 0)", "ALTER COLUMN note SET NOT NULL")


def alter_when_quiet(table: Table, change: str) -> None:
    def altered() -> bool:
        answer = table.site.ask(f"ALTER TABLE {table} {change}")
        assert answer.sqlstate in ("", "55006", "40001"), answer
        return not answer.sqlstate

    wait_until(altered, f"{change} succeeds", 30)


@contextmanager
def streaming(connection: Connection, ends: list[str] | None = None) -> Iterator[list[int]]:
    """Appends row after row until the `with` ends, or with `ends` the connection, whose code comes there; the numbers that were acknowledged."""
    numbers, stopping = [], threading.Event()

    def stream() -> None:
        try:
            while not stopping.is_set():
                accepted(connection.append(rows(len(numbers))))
                numbers.append(len(numbers))
        except grpc.RpcError as error:
            if ends is None:
                raise
            ends.append(refusal_of_call(error).check("ABORTED|UNAVAILABLE", None).code)

    with ThreadPoolExecutor(1) as pool:
        done = pool.submit(stream)
        try:
            wait_until(lambda: numbers or done.done(), "rows arrive")
            yield numbers
        finally:
            stopping.set()
    done.result()


@pytest.mark.parametrize("kind", ["default", "COMMITTED"])
def test_a_writer_hears_of_a_new_column_and_may_go_on_without_it(site: Site, kind: str) -> None:
    table, counter, replies = site.table(), itertools.count(), []
    connection = table.connect(kind)

    def append() -> bool:
        n = next(counter)
        replies.append(accepted(connection.append(rows(n)), None if kind == "default" else n))
        return replies[-1].HasField("updated_schema")

    assert not append(), "updated_schema without a change"
    site.sql(f"ALTER TABLE {table} ADD COLUMN size integer")
    wait_until(append, "a reply has updated_schema", 10)
    expect("columns", [field.name for field in replies[-1].updated_schema.fields], ["n", "note", "size"])
    append()
    connection.switch(shape=WIDER)
    assert not connection.append([{"n": len(replies), "size": 7}]).HasField("error")
    expect("rows", table.select("n, size"), [*((str(n), None) for n in range(len(replies))), (str(len(replies)), "7")])


def test_a_new_column_shows_in_the_stream_and_can_be_written_at_once(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    accepted(connection.append(rows(0)))
    site.sql(f"ALTER TABLE {table} ADD COLUMN size integer")
    connection.switch(shape=WIDER)
    accepted(connection.append([{"n": 1, "size": 7}]))
    site.sql(f"ALTER TABLE {table} ADD COLUMN other text")
    expect("columns", [field.name for field in site.client.get(table.default).table_schema.fields], ["n", "note", "size", "other"])
    expect("rows", table.select("n, size, other"), [("0", None, None), ("1", "7", None)])


def test_columns_are_added_while_rows_arrive(site: Site) -> None:
    table = site.table()
    with streaming(table.connect()) as numbers:
        for name in "abc":
            site.sql(f"ALTER TABLE {table} ADD COLUMN {name} integer")
        before = len(numbers)
        wait_until(lambda: len(numbers) > before + 5, "rows go on arriving", 30)
    table.has(numbers)


def test_rows_that_wait_for_their_commit_outlast_a_new_column(site: Site) -> None:
    table = site.table()
    stream, connection = table.open("PENDING")
    accepted(connection.append(rows(0), 0), 0)
    site.sql(f"ALTER TABLE {table} ADD COLUMN size integer")
    connection.switch(shape=WIDER)
    accepted(connection.append([{"n": 1, "size": 7}], 1), 1)
    site.client.finalize(stream)
    committed(site.client.commit(table.path, [stream]))
    expect("rows", table.select("n, size"), [("0", None), ("1", "7")])


def test_a_new_column_with_a_default_has_it_in_old_rows_and_in_those_of_old_writers(site: Site) -> None:
    table = site.table()
    accepted(table.connect().append(rows(0)))
    alter_when_quiet(table, "ADD COLUMN size integer DEFAULT 42")
    accepted(table.connect().append(rows(1)))
    expect("rows", table.select("n, size"), [("0", "42"), ("1", "42")])


@pytest.mark.parametrize("change", BREAKING)
def test_a_change_that_old_rows_may_not_fit_waits_for_a_pause_and_loses_none(site: Site, change: str) -> None:
    table, ends = site.table(), []
    with streaming(table.connect(), ends) as numbers:
        answer = site.ask(f"ALTER TABLE {table} {change}")
    assert answer.sqlstate in ("", "55006", "40001"), answer  # a busy machine makes pauses of its own
    if answer.sqlstate:
        alter_when_quiet(table, change)
    # A statement that finds a pause takes the log from its writer. A row that is being written just then has no answer, and may be there.
    if ends == ["UNAVAILABLE"] and len(table.numbers()) > len(numbers):
        numbers.append(len(numbers))
    table.has(numbers)


def test_after_such_a_change_old_connections_end_and_uncommitted_streams_are_forgotten(site: Site) -> None:
    table = site.table()
    default, (done, first), (waiting, second) = table.connect(), table.open("COMMITTED"), table.open("PENDING")
    accepted(default.append(rows(0)))
    accepted(first.append(rows(1), 0), 0)
    accepted(second.append(rows(9), 0), 0)
    alter_when_quiet(table, "DROP COLUMN note")
    fails(lambda: default.append(rows(8)), "ABORTED")
    fails(lambda: site.client.finalize(waiting), "NOT_FOUND", "STREAM_NOT_FOUND")
    refused(table.connect().append(rows(8)), "INVALID_ARGUMENT", "SCHEMA_MISMATCH_EXTRA_FIELDS", "note")
    accepted(site.client.connect(done, Shape(n="int64")).append([{"n": 2}], 1), 1)
    table.has(range(3))


def test_a_new_check_looks_at_rows_that_were_just_acknowledged_and_at_all_later_ones(site: Site) -> None:
    table = site.table()
    accepted(table.connect().append(rows(5)))
    expect("sqlstate", site.ask(f"ALTER TABLE {table} ADD CHECK (n < 5)").sqlstate, "23514")
    alter_when_quiet(table, "ADD CHECK (n < 6)")
    bad_rows(site.client.connect(table.default, NUMBERED).append(rows(6)), [0])
    table.has([5])
