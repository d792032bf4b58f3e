"""Rows that do not fit their table."""
import time

import pytest
from answers import accepted, bad_rows, expect, refused
from place import BAD, NUMBERED, Site, rows
from shapes import Shape
from write_api import KINDS

pytestmark = pytest.mark.ci


@pytest.mark.parametrize("kind", ["default", *KINDS])
def test_one_bad_row_keeps_the_whole_request_out(site: Site, kind: str) -> None:
    table, offset = site.table(), None if kind == "default" else 0
    stream, connection = table.open(kind)
    bad_rows(connection.append([*rows(7), BAD, BAD], offset), [1, 2])
    table.has([])
    accepted(connection.append(rows(0), offset), offset)
    table.publish(stream, kind, 1)
    table.has([0])


def test_the_text_names_column_and_type_and_limit_and_what_came(site: Site) -> None:
    bad_rows(site.table().connect().append([{"n": 0, "note": "x" * 23}]), [0], "note", "STRING(10)", "23")


def test_requests_under_way_behind_a_bad_one_fail_and_all_can_be_sent_again(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    connection.send([*rows(0, 4), BAD, *rows(5, 5)], 0)
    connection.send(rows(10, 10), 10)
    connection.send(rows(20, 10), 20)
    bad_rows(connection.reply(), [4])
    refused(connection.reply(), "OUT_OF_RANGE|ABORTED")
    refused(connection.reply(), "OUT_OF_RANGE|ABORTED")
    for offset in (0, 10, 20):
        connection.send(rows(offset, 10), offset)
    for offset in (0, 10, 20):
        accepted(connection.reply(), offset)
    table.has(range(30))


def test_a_required_column_needs_a_value(site: Site) -> None:
    table = site.table("n bigint, owner text NOT NULL")
    bad_rows(table.connect(shape=Shape(n="int64", owner="string")).append([{"n": 0, "owner": ""}, {"n": 1}]), [1], "owner")
    reply = table.connect(shape=Shape(n="int64")).append([{"n": 2}])
    refused(reply, "INVALID_ARGUMENT")
    assert "owner" in str(reply), reply
    table.has([])


def test_a_failed_check_is_an_error_of_its_row(site: Site) -> None:
    table = site.table("n bigint CONSTRAINT not_negative CHECK (n >= 0), note varchar(10), CHECK (note <> 'no')")
    connection = table.connect()
    bad_rows(connection.append([{"n": 0}, {"n": -1}, {"n": 1}]), [1], "not_negative")
    bad_rows(connection.append([{"n": 0, "note": "eleven long"}, {"n": 1}, {"n": 2, "note": "no"}, {"n": -3}]), [0, 2, 3])
    accepted(connection.append([{"n": 0}]))
    table.has([0])


def test_a_check_that_cannot_be_worked_out_for_a_row_is_an_error_of_that_row(site: Site) -> None:
    table = site.table("n bigint, note text CHECK (note::integer > 0)")
    bad_rows(table.connect().append([{"n": 0, "note": "1"}, {"n": 1, "note": "one"}, {"n": 2, "note": "2"}]), [1])
    table.has([])


def test_a_field_that_the_table_has_not_is_named(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED", Shape(n="int64", surplus="string"))
    for _ in range(2):
        refused(connection.append([{"n": 0, "surplus": "x"}], 0), "INVALID_ARGUMENT", "SCHEMA_MISMATCH_EXTRA_FIELDS", "surplus")
    connection.switch(shape=NUMBERED)
    accepted(connection.append(rows(0), 0), 0)
    table.has([0])


def test_bytes_that_are_no_message_or_no_utf8_are_errors_of_their_rows(site: Site) -> None:
    table = site.table()
    wrong = [b"\x08", b"\x08\x01\x12\x05ab", b"\x08" + b"\xff" * 11, b"\x08\x01\x12\xff\xff\xff\xff\x0f", b"\x08\x01\x0f", b"\x08\x01\x12\x02\xc3\x28"]
    bad_rows(table.connect().append([*rows(0), *wrong]), list(range(1, len(wrong) + 1)))
    table.has([])


def test_the_reply_to_very_many_bad_rows_stays_small(site: Site) -> None:
    """Go's client takes 10 MB, others 4 unless they are told otherwise."""
    connection = site.table().connect()
    reply = connection.append([NUMBERED.encode(BAD)] * 200_000)
    refused(reply, "INVALID_ARGUMENT", "")
    expect("the first bad row", reply.row_errors[0].index, 0)
    reply = connection.append([{"n": 0, "note": "x" * (5 << 20)}])
    bad_rows(reply, [0], "note")
    assert reply.ByteSize() < 10_000, f"{reply.ByteSize()} bytes"


@pytest.mark.parametrize("column", ["date", "timestamptz"])
def test_a_table_divided_by_time_refuses_a_clock_of_1970_and_the_far_future(site: Site, column: str) -> None:
    table = site.table(f"n bigint, moment {column}", "PARTITION BY LIST (moment)")
    connection, today, unit = table.connect(shape=Shape(n="int64", moment="int64")), int(time.time()) // 86400, 1 if column == "date" else 86400 * 10**6
    good, bad = [today, today - 5 * 365 + 3, today + 362], [0, today - 5 * 366 - 3, today + 369]
    bad_rows(connection.append([{"n": n, "moment": day * unit} for n, day in enumerate(good + bad)]), [3, 4, 5], "moment")
    accepted(connection.append([{"n": n, "moment": day * unit} for n, day in enumerate(good)]))
    expect("days", table.select("moment::date - DATE '1970-01-01'"), [(str(day),) for day in good])
