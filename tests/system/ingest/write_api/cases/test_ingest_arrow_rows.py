"""Rows as record batches of Apache Arrow."""
from datetime import UTC, date, datetime, time
from decimal import Decimal
from typing import Any

import pyarrow as pa
import pytest
from answers import accepted, bad_rows, expect, refused
from place import Site
from write_api import KINDS, Request

pytestmark = pytest.mark.ci

MOMENT = datetime(2024, 2, 29, 12, 30, 1, 123000, UTC)
# The column's type, Arrow's, a value, and what a SELECT shows.
VALUES = [
    ("boolean", pa.bool_(), True, "t"), ("smallint", pa.int8(), -128, "-128"), ("integer", pa.uint16(), 65535, "65535"), ("bigint", pa.int32(), -7, "-7"),
    ("bigint", pa.int64(), 2**63 - 1, str(2**63 - 1)), ("real", pa.float32(), 0.5, "0.5"), ("double precision", pa.float64(), 0.1, "0.1"),
    ("text", pa.string(), "Zoë", "Zoë"), ("text", pa.large_string(), "long", "long"), ("bytea", pa.binary(), b"\x00\xff", r"\x00ff"),
    ("date", pa.date32(), date(1969, 12, 31), "1969-12-31"), ("time", pa.time64("us"), time(23, 59, 59, 1), "23:59:59.000001"),
    ("timestamp", pa.timestamp("us"), MOMENT.replace(tzinfo=None), "2024-02-29 12:30:01.123"),
    *[("timestamptz", pa.timestamp(unit, "UTC"), MOMENT, "2024-02-29 12:30:01.123+00") for unit in ("ms", "us", "ns")],
    ("numeric(10,2)", pa.decimal128(38, 9), Decimal("-12.34"), "-12.34"), ("numeric(38,18)", pa.decimal256(76, 38), Decimal("1.5"), "1.5" + "0" * 17),
    ("interval", pa.month_day_nano_interval(), (14, 3, 10**9), "1 year 2 mons 3 days 00:00:01"), ("json", pa.string(), '{"a": 1}', '{"a": 1}'),
    ("text[]", pa.list_(pa.string()), ["a", "b"], "{a,b}"),
]


def request(batch: pa.RecordBatch, stream: str = "", offset: int | None = None) -> Any:
    """One that names its stream is a first one, and has the schema."""
    made = Request(write_stream=stream, offset=None if offset is None else {"value": offset})
    if stream:
        made.arrow_rows.writer_schema.serialized_schema = batch.schema.serialize().to_pybytes()
    made.arrow_rows.rows.serialized_record_batch = batch.serialize().to_pybytes()
    return made


def numbered(first: int, count: int) -> pa.RecordBatch:
    return pa.record_batch({"n": list(range(first, first + count)), "note": ["row"] * count})


@pytest.mark.parametrize("kind", KINDS)
def test_batches_have_offsets_as_other_rows_have(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    accepted(connection.ask(request(numbered(0, 3), stream, 0)), 0)
    refused(connection.ask(request(numbered(0, 3), offset=0)), "ALREADY_EXISTS", "OFFSET_ALREADY_EXISTS")
    accepted(connection.ask(request(numbered(0, 5000).slice(3), offset=3)), 3)
    table.publish(stream, kind, 5000)
    table.has(range(5000))


def test_each_type_arrives_and_so_does_its_null(site: Site) -> None:
    table = site.table("n bigint, " + ", ".join(f"c{number} {one[0]}" for number, one in enumerate(VALUES)))
    batch = pa.record_batch({"n": [0, 1]} | {f"c{number}": pa.array([None, value], kind) for number, (_, kind, value, _) in enumerate(VALUES)})
    accepted(table.connect().ask(request(batch, table.default)))
    nulls, values = table.select("*")
    expect("values", values[1:], tuple(one[3] for one in VALUES))
    expect("NULLs", nulls[1:-1], (None,) * (len(VALUES) - 1))
    assert nulls[-1] in (None, "{}"), nulls


def test_structs_arrive(site: Site) -> None:
    table = site.table_like("1::bigint AS n, struct_pack(city := 'x'::text, zips := ARRAY[1::bigint]) AS place")
    accepted(table.connect().ask(request(pa.record_batch({"n": [0, 1], "place": [{"zips": [1, 2], "city": "Ulm"}, None]}), table.default)))
    expect("rows", table.select("(place).city, (place).zips"), [("Ulm", "{1,2}"), (None, None)])


def test_bad_rows_of_a_batch_are_listed(site: Site) -> None:
    table = site.table()
    bad_rows(table.connect().ask(request(pa.record_batch({"n": [0, None, 2, 3], "note": ["a", "b", "eleven long", None]}), table.default)), [1, 2])
    table.has([])


def test_a_column_that_the_table_has_not_is_named(site: Site) -> None:
    table = site.table()
    refused(table.connect().ask(request(pa.record_batch({"n": [0], "surplus": [1]}), table.default)), "INVALID_ARGUMENT", "SCHEMA_MISMATCH_EXTRA_FIELDS", "surplus")


def test_a_batch_that_is_cut_short_or_has_another_schema_is_refused(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    accepted(connection.ask(request(numbered(0, 1), table.default)))
    whole = numbered(1, 100).serialize().to_pybytes()
    for wrong in (*(whole[:length] for length in range(1, len(whole) - 8, 37)), b"no batch of Arrow", pa.record_batch({"n": [1]}).serialize().to_pybytes()):
        refused(connection.ask(Request(arrow_rows={"rows": {"serialized_record_batch": wrong}})), "INVALID_ARGUMENT")
    accepted(connection.ask(request(numbered(1, 1))))
    table.has(range(2))
