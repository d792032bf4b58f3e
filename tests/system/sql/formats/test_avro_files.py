"""Avro files that fastavro writes and reads."""
import io
import json
import struct
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from uuid import UUID

import fastavro
import pytest
from format_site import avro_bytes, equal, record

pytestmark = pytest.mark.ci
CODECS = ["null", "deflate", "snappy", "bzip2", "xz", "zstandard"]
AN_ID = UUID("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11")


def logical(kind, name, **more):
    return {"type": kind, "logicalType": name, **more}


# For each field: its type and two values.
SCALARS = {
    "b": ("boolean", True, False),
    "i": ("int", -2**31, 2**31 - 1),
    "l": ("long", -2**63, 2**63 - 1),
    "f": ("float", 1.5, float("-inf")),
    "d": ("double", 0.1, 1e300),
    "s": ("string", "", "a longer text with € and \n"),
    "y": ("bytes", b"", b"\0\xff" * 10),
    "e": ({"type": "enum", "name": "Color", "symbols": ["RED", "BLUE"]}, "BLUE", "RED"),
    "x": ({"type": "fixed", "name": "Pair", "size": 2}, b"ab", b"\xff\0"),
    "cents": (logical("bytes", "decimal", precision=4, scale=2), Decimal("-1.28"), Decimal("99.99")),
    "wide": (logical("fixed", "decimal", precision=38, scale=10, size=16) | {"name": "Wide"}, Decimal("-0.0000000001"), Decimal("123456789012345678.0123456789")),
    "u": (logical("string", "uuid"), AN_ID, UUID(int=0)),
    "day": (logical("int", "date"), date(1, 1, 1), date(9999, 12, 31)),
    "time_ms": (logical("int", "time-millis"), time(0), time(23, 59, 59, 999000)),
    "time_us": (logical("long", "time-micros"), time(0), time(23, 59, 59, 999999)),
    "at_ms": (logical("long", "timestamp-millis"), datetime(1969, 12, 31, 23, 59, 59, 999000, UTC), datetime(2026, 7, 1, tzinfo=UTC)),
    "at_us": (logical("long", "timestamp-micros"), datetime(1900, 1, 1, 0, 0, 0, 1, UTC), datetime(9999, 12, 31, tzinfo=UTC)),
    "local": (logical("long", "local-timestamp-micros"), datetime(1970, 1, 2), datetime(2026, 3, 29, 2, 30)),
    "unknown": (logical("int", "weekday"), 1, 7),
}
SCALAR_SCHEMA = record({name: ["null", kind] for name, (kind, *_) in SCALARS.items()})
SCALAR_ROWS = [{name: values[i] for name, values in SCALARS.items()} for i in (1, 2)] + [dict.fromkeys(SCALARS)]
NESTED_SCHEMA = record({"id": "int", "place": ["null", record({"x": "double", "tags": {"type": "array", "items": ["null", "string"]}}, "Place")],
                        "grid": {"type": "array", "items": {"type": "array", "items": "int"}}, "notes": {"type": "map", "values": "Place"}})
NESTED_ROWS = [{"id": i, "place": {"x": i / 2, "tags": ["a" * (i % 20), None][:i % 3]} if i % 5 else None, "grid": [[i, 1], [2, 3]] * (i % 3),
                "notes": {f"key {k}": {"x": 0.0, "tags": [str(k)]} for k in range(i % 4)}} for i in range(2500)]


def with_dictionaries(rows):
    return [row | {"notes": dict(row["notes"])} for row in rows]


def test_avro_types_are_read_with_every_codec(site):
    for codec in CODECS:
        site.put(f"/types/{codec}", avro_bytes(SCALAR_SCHEMA, SCALAR_ROWS, codec=codec))
    equal(site.sql('SELECT * FROM "dfs:///types"'), [tuple(row.values()) for row in SCALAR_ROWS] * len(CODECS))
    equal(site.sql('SELECT unknown, count(*) FROM "dfs:///types" WHERE i < 0 GROUP BY 1'), [(1, 6)])


def test_avro_nested_values_are_read_and_written(site):
    file = site.put("/nested.avro", avro_bytes(NESTED_SCHEMA, NESTED_ROWS))
    equal(with_dictionaries(site.rows(f"SELECT * FROM {file}")), NESTED_ROWS)
    site.sql(f"COPY (SELECT * FROM {file}) TO 'dfs:///nested_again.avro'")
    equal(list(fastavro.reader(io.BytesIO(site.get("/nested_again.avro")))), NESTED_ROWS)


def test_avro_types_without_a_counterpart(site):
    schema = record({"either": ["null", "long", "string"], "nothing": "null", "nanos": logical("long", "timestamp-nanos"),
                     "span": logical("fixed", "duration", size=12) | {"name": "Span"}, "id": logical("fixed", "uuid", size=16) | {"name": "Id"},
                     "huge": logical("bytes", "decimal", precision=77, scale=38), "next": ["null", "Row"]})
    row = {"either": "a", "nothing": None, "nanos": -1, "span": struct.pack("<III", 0, 2, 3), "id": AN_ID.bytes, "huge": Decimal("-1.5"), "next": None}
    file = site.put("/odd.avro", avro_bytes(schema, [row, row | {"either": 5, "next": row}, row | {"either": None}]))
    equal([row["either"] for row in site.rows(f"SELECT either FROM {file}")], [{"long": None, "string": "a"}, {"long": 5, "string": None}, None])
    equal(site.sql(f"SELECT nothing, nanos, span, id, huge FROM {file} LIMIT 1"),
          [(None, datetime(1969, 12, 31, 23, 59, 59, 999999, UTC), timedelta(2, milliseconds=3), AN_ID, "-1.5" + "0" * 37)])
    equal([value and value["either"] for value, in site.sql(f"SELECT next FROM {file}")], [None, "a", None])
    equal(site.sql("SELECT value FROM " + site.put("/plain.avro", avro_bytes("long", [1, 2]))), [(1,), (2,)])


def test_avro_files_of_several_schemas_form_one_table(site):
    old = avro_bytes(record({"id": "int", "nick": "string", "gone": "string"}), [{"id": 1, "nick": "ann", "gone": "x"}])
    new = record({"name": {"type": "string", "aliases": ["nick"]}, "id": "long", "level": {"type": "int", "default": 7}})
    site.put("/people/b", old)
    site.put("/people/a", avro_bytes(new, [{"id": 2**40, "name": "bob", "level": 1}]))
    equal(site.sql('SELECT id, name, level, gone FROM "dfs:///people" ORDER BY id'), [(1, "ann", 7, "x"), (2**40, "bob", 1, None)])
    site.put("/person.avsc", json.dumps(new, indent=2).replace("\n", "\r\n").encode("utf-8-sig"))
    for number, schema in enumerate([json.dumps(new), "dfs:///person.avsc"]):
        site.sql(f"CREATE TABLE people{number} () WITH (format = avro, location = 'dfs:///people/b', avro_schema = '{schema}')")
        equal(site.sql(f"SELECT * FROM people{number}"), [(row["name"], row["id"], row["level"]) for row in fastavro.reader(io.BytesIO(old), new)])
    site.put("/person.avsc", json.dumps(record({"name": "string", "id": "long", "level": "int"})).encode())
    site.fails("SELECT * FROM people1", "/people/b", "field name", "no default")
    site.put("/people/c", avro_bytes(record({"id": "string"}), [{"id": "3"}]))
    site.fails('SELECT * FROM "dfs:///people"', "/people/c", '"id" has the type text')


def test_avro_values_get_their_declared_types(site):
    schema = record({"Price": "string", "count": "double", "code": "bytes", "n": "long", "at": logical("long", "timestamp-millis"),
                     "tags": {"type": "array", "items": "int"}, "place": record({"x": "int"}, "Place")})
    row = {"Price": "1.5", "count": 3.0, "code": b"ab", "n": 5, "at": 0, "tags": [1, 2], "place": {"x": 1}}
    site.put("/declared/0", avro_bytes(schema, [row]))
    site.sql("CREATE TABLE declared (n smallint, price numeric(5,2), count integer, code text, at timestamp, tags text[], place jsonb)"
             " WITH (format = avro, location = 'dfs:///declared')")
    equal(site.sql("SELECT * FROM declared"), [(5, Decimal("1.50"), 3, "ab", datetime(1970, 1, 1, 5, 30), ["1", "2"], {"x": 1})])
    for change, words in [({"count": 19.99}, ["count", "19.99"]), ({"n": 70000}, ["out of range"]), ({"code": b"\xff"}, ["code", "UTF8"])]:
        site.put("/declared/1", avro_bytes(schema, [row | change]))
        site.fails("SELECT * FROM declared", "/declared/1", *words)
    site.sql("CREATE TABLE forgiving (code text) WITH (format = avro, location = 'dfs:///declared', lenient = true)")
    equal(site.sql("SELECT * FROM forgiving"), [("ab",), (None,)])
    site.fails("CREATE TABLE misspelled (n bigint, prize text) WITH (format = avro, location = 'dfs:///declared')", 'no column "prize"')
    site.sql("CREATE TABLE ambiguous (n date) WITH (format = avro, location = 'dfs:///declared')")
    site.fails("SELECT * FROM ambiguous", "bigint cannot be read as date")


def test_avro_files_are_loaded_by_name(site):
    site.put("/load.avro", avro_bytes(record({"b": "string", "a": "int"}), [{"a": 1, "b": "x"}]))
    site.sql("CREATE TABLE loaded (a bigint, b varchar(3), c integer DEFAULT 9)")
    site.sql("COPY loaded FROM 'dfs:///load.avro' (FORMAT avro)")
    equal(site.sql("SELECT * FROM loaded"), [(1, "x", 9)])
    site.fails("COPY loaded (a) FROM 'dfs:///load.avro' (FORMAT avro)", 'no column for its field "b"')


def test_avro_exports_are_read_by_fastavro(site):
    file = site.put("/export.avro", avro_bytes(SCALAR_SCHEMA, SCALAR_ROWS))
    for codec in CODECS:
        site.sql(f"COPY (SELECT * FROM {file}) TO 'dfs:///exported' (FORMAT avro, COMPRESSION '{codec}')")
        reader = fastavro.reader(io.BytesIO(site.get("/exported")))
        equal((reader.codec, list(reader)), (codec, SCALAR_ROWS))
    site.sql("COPY (SELECT interval '2 days 3 ms' AS span, '{\"a\": 1}'::jsonb AS doc) TO 'dfs:///more.avro'")
    equal(list(fastavro.reader(io.BytesIO(site.get("/more.avro")))), [{"span": timedelta(2, milliseconds=3), "doc": '{"a": 1}'}])
    site.sql(f"COPY (SELECT i, e FROM {file}) TO 'dfs:///parts/' (FORMAT avro, PARTITION_BY 'e')")
    equal(site.sql("SELECT i, e FROM \"dfs:///parts\" WHERE e = 'RED'"), [(2**31 - 1, "RED")])
    assert "Foreign Scan" in site.plan("SELECT i FROM \"dfs:///parts\" WHERE e = 'RED'")
    for value, word in [('1 AS "a b"', "not a valid name"), ("date 'infinity' AS a", "infinite"), ("interval '-1 day' AS a", "negative")]:
        site.fails(f"COPY (SELECT {value}) TO 'dfs:///refused.avro'", word)
    site.fails("COPY (SELECT 1 AS a) TO 'dfs:///refused.avro' (COMPRESSION lz4)", '"lz4" is not supported')
    site.fails("COPY (SELECT 1 AS a) TO 'dfs:///refused' (FORMAT orc)", "ORC files can be read, but not written")


def test_avro_exports_of_a_table_are_read_back(site):
    site.sql("CREATE TABLE typed (n numeric, ns numeric[], c char(3), j jsonb, t timetz, a integer[], o oid, at timestamp(3), i interval)")
    site.sql("""INSERT INTO typed VALUES (1.5, '{2.25}', 'a', '{"a": 1}', '10:00+02', '{1,NULL}', 5, '2026-01-01 10:00:00.123', '1 mon 00:00:01')""")
    site.sql("COPY typed TO 'dfs:///typed.avro'")
    site.sql("CREATE TABLE typed_again (LIKE typed)")
    site.sql("COPY typed_again FROM 'dfs:///typed.avro'")
    equal(site.sql("SELECT whole::text FROM typed_again AS whole"), site.sql("SELECT whole::text FROM typed AS whole"))
    equal(site.sql("SELECT n + 1, ns FROM 'dfs:///typed.avro'"), [(Decimal("2.5"), [Decimal("2.25")])])


def test_avro_partitions_are_pruned(site):
    whole = avro_bytes(record({"a": "int"}), [{"a": 1}])
    site.put("/pruned/day=01/0", whole)
    site.put("/pruned/day=02/0", whole[:-1])
    equal(site.sql("SELECT a, day FROM 'dfs:///pruned' WHERE day = '01'"), [(1, "01")])
    site.fails("SELECT a FROM 'dfs:///pruned'", "day=02")


def test_avro_damage_is_an_error(site):
    whole = avro_bytes(record({"s": "string"}), [{"s": "some text"}] * 100, codec="snappy")
    site.fails("SELECT count(*) FROM " + site.put("/cut.avro", whole[:-1]), "/cut.avro", "ends within a block")
    site.fails("SELECT count(*) FROM " + site.put("/changed.avro", whole.replace(b"some", b"same")), "checksum")
    site.fails("SELECT * FROM " + site.put("/ancient", b"Obj\0" + whole[4:]), "Avro before version 1.3")
    site.fails("SELECT * FROM " + site.put("/far.avro", avro_bytes(logical("long", "timestamp-millis"), [2**62])), "out of range")


def test_avro_dates_of_the_julian_calendar_keep_their_names(site):
    # Julian 1582-10-04 is the day before Gregorian 1582-10-15, and Julian 0001-01-01 is two days before the Gregorian one.
    days = [(date(1582, 10, 14) - date(1970, 1, 1)).days, (date(1, 1, 1) - date(1970, 1, 1)).days - 2, 0]
    file = site.put("/julian.avro", avro_bytes(logical("int", "date"), days, metadata={"org.apache.spark.legacyDateTime": ""}))
    equal(site.sql(f"SELECT * FROM {file}"), [(date(1582, 10, 4),), (date(1, 1, 1),), (date(1970, 1, 1),)])


def test_avro_is_shown_by_dfs_text(site):
    site.put("/shown", avro_bytes(NESTED_SCHEMA, NESTED_ROWS[:50], codec="deflate"))
    expected = io.StringIO()
    fastavro.json_writer(expected, NESTED_SCHEMA, NESTED_ROWS[:50])
    equal([json.loads(line) for line in site.cluster.tusk("dfs", "-text", "/shown").splitlines()], [json.loads(line) for line in expected.getvalue().splitlines()])


def test_avro_is_read_in_batch_mode(site):
    file = site.put("/batch.avro", avro_bytes(SCALAR_SCHEMA, SCALAR_ROWS))
    equal(site.in_batch_mode(f"SELECT cents, u FROM {file} WHERE i < 0"), [(Decimal("-1.28"), AN_ID)])
