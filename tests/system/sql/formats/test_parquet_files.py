"""Plain Parquet files that pyarrow writes are read exactly, or refused."""
import math
from datetime import UTC, date, datetime
from decimal import Decimal

import pyarrow as pa
import pytest
from format_site import avro_bytes, equal, orc_bytes, parquet_bytes, record

pytestmark = pytest.mark.ci
NOON = datetime(2026, 7, 1, 12, tzinfo=UTC)


def put(site, directory, *columns, encode=parquet_bytes):
    for number, values in enumerate(columns):
        site.put(f"/{directory}/{number}", encode(pa.table({"id": [number] * len(values), "v": values})))
    return f"'dfs:///{directory}'"


def external(site, name, declared, location, options=""):
    site.sql(f"CREATE TABLE {name} (id bigint, v {declared}) WITH (location = {location}{options})")
    return f"SELECT v FROM {name} ORDER BY id"


def partitioned(site, name, declared, *columns):
    """The files of such a table are first opened by the scan."""
    put(site, f"{name}/p=a", *columns)
    return external(site, name, declared + ", p text", f"'dfs:///{name}'", ", format = parquet, partition_columns = 'p'")


def test_parquet_nan_is_not_hidden_by_statistics(site):
    for path in (put(site, "nan", [3.0, math.nan, 3.0]), put(site, "nan_parts/p=a", [3.0, math.nan, 3.0])):
        for condition, count in [("v <> 3", 1), ("v = 3", 2), ("v > 4", 1), ("v = 'NaN'", 1), ("v < 4", 2)]:
            equal(site.sql(f"SELECT count(*) FROM {path} WHERE {condition}"), [(count,)])
        equal(site.sql(f"SELECT max(v)::text, min(v) FROM {path}"), [("NaN", 3)])
        equal(site.in_batch_mode(f"SELECT count(*) FROM {path} WHERE v <> 3"), [(1,)])


def test_parquet_wide_decimals_are_refused(site):
    wide = pa.array([Decimal("12345678901234567890.5")], pa.decimal256(76, 38))
    path = put(site, "wide", wide)
    site.fails(f"SELECT * FROM {path}", "/wide/0", "38 digits")
    equal(site.sql(f"SELECT id FROM {path}"), [(0,)])
    site.fails(external(site, "wide", "numeric(38,18)", path), "38 digits")
    equal(site.sql(external(site, "wide_double", "float8", path).replace("v", "round(v / 1e18)", 1)), [(12,)])
    query = external(site, "wide_numeric", "numeric", path)
    site.fails(query, "38 digits")
    equal(site.sql("SELECT id FROM wide_numeric"), [(0,)])
    for options in ("", ", in_place = false"):
        site.fails(f"CREATE TABLE wide_copy (id bigint, v numeric) WITH (convert_from = {path}{options})", "38 digits")
    site.fails("SELECT * FROM " + put(site, "wide_list", pa.ListArray.from_arrays([0, 1], wide)), "38 digits")
    site.fails(partitioned(site, "wide_parts", "numeric", wide), "/wide_parts/p=a/0")


def test_parquet_wide_decimals_are_not_inferred_as_doubles(site):
    path = put(site, "inferred", pa.array([Decimal("12345678901234567890.5")], pa.decimal256(76, 38)))
    for options in ("", ", in_place = false"):
        site.fails(f"CREATE TABLE inferred () WITH (convert_from = {path}{options})", "38 digits")
    site.sql(f"CREATE TABLE inferred () WITH (format = parquet, location = {path})")
    site.fails("SELECT v FROM inferred", "38 digits")


def test_parquet_neighbours_do_not_change_values(site):
    for number, (first, second, declared) in enumerate([
            ([2**53 + 1], [1.0], "bigint"), ([Decimal("123456789012345678.91")], [1.0], "numeric(20,2)"), (["abc"], [b"abc"], "bytea"),
            ([[2**53 + 1]], [[1.0]], "bigint[]"), ([NOON], [datetime(2026, 7, 1)], "timestamptz"), ([True], [2], "integer")]):
        path = put(site, f"neighbours{number}", first, second)
        files = f"/neighbours{number}/0", f"/neighbours{number}/1"
        site.fails(f"SELECT v FROM {path}", *files)
        site.sql(f"CREATE TABLE neighbours{number} (id bigint, v {declared})")
        site.fails(f"COPY neighbours{number} FROM {path}", *files)
        equal(site.sql(f"SELECT sum(id) FROM {path}"), [(1,)])
    path = put(site, "widened", pa.array([1], pa.int32()), [2**53 + 1], [None])
    equal(site.sql(f"SELECT v FROM {path} ORDER BY id"), [(1,), (2**53 + 1,), (None,)])
    equal(site.sql(external(site, "strings", "text", put(site, "strings", ["é"], ["é".encode()]))), [("é",), ("é",)])


def test_parquet_int96_beside_other_instants(site):
    for directory in ("int96", "int96_parts/p=a"):
        for is_int96 in (True, False):
            site.put(f"/{directory}/{is_int96}", parquet_bytes(pa.table({"v": [NOON]}), use_deprecated_int96_timestamps=is_int96, store_schema=False))
    site.fails("SELECT v FROM 'dfs:///int96'", "INT96", "/int96/True", "/int96/False")
    equal(site.sql("SELECT v FROM 'dfs:///int96_parts'"), [(NOON,), (NOON,)])
    site.put("/int96_list/0", parquet_bytes(pa.table({"id": [0], "v": [[NOON]]}), use_deprecated_int96_timestamps=True, store_schema=False))
    equal(site.sql(external(site, "int96_list", "timestamptz[]", "'dfs:///int96_list'")), [([NOON],)])


def check_conversions(site, name, encode):
    cases = [([1.5, 2.5], "int[]", "1.5"), (5, "boolean", '"5"'), (20260102, "date", "cannot be read as"), ([1], "integer", "cannot be read as"),
             ("01/02/2026", "date", "day/month"), (["01/02/2026 10:00"], "timestamp[]", "day/month"), ("01/02/26", "date", "two digits")]
    for number, (value, declared, word) in enumerate(cases):
        site.sql(f"CREATE TABLE {name}_bad{number} (id bigint, v {declared})")
        site.fails(f"COPY {name}_bad{number} FROM " + put(site, f"{name}_bad{number}", [value], encode=encode), word)
    cases = [("é".encode(), "text", "é"), ([b"a", None], "text[]", ["a", None]), (1, "boolean", True), ([1.0, None], "int[]", [1, None]),
             ("31/12/2026", "date", date(2026, 12, 31)), (0.1, "numeric(38,20)", Decimal("0.1")), ({"a": [1]}, "jsonb", {"a": [1]})]
    for number, (value, declared, expected) in enumerate(cases):
        path = put(site, f"{name}_good{number}", [value], encode=encode)
        equal(site.sql(external(site, f"{name}_good{number}", declared, path)), [(expected,)])


def test_parquet_values_are_converted_as_their_text(site):
    check_conversions(site, "parquet", parquet_bytes)
    site.put("/both/0", parquet_bytes(pa.table({"s": ["é".encode()], "b": [b"\xff"]})))
    site.sql("CREATE TABLE text_and_bytes (s text, b bytea) WITH (location = 'dfs:///both')")
    equal(site.sql("SELECT * FROM text_and_bytes"), [("é", b"\xff")])


def test_orc_values_are_converted_as_their_text(site):
    check_conversions(site, "orc", orc_bytes)


def test_parquet_parts_of_structs_and_maps_are_converted(site):
    for name, number in (("whole", 2.0), ("fraction", 1.5)):
        maps = pa.array([[("k", number)], None], pa.map_(pa.string(), pa.float64()))
        site.put(f"/{name}/0", parquet_bytes(pa.table({"s": [{"a": number}, None], "m": maps})))
        site.sql("SET tusk.dialect = hive")
        try:
            site.sql(f"CREATE TABLE {name} (s STRUCT<a:INT,c:INT>, m MAP<STRING,INT>)")
        finally:
            site.sql("SET tusk.dialect = postgres")
    site.sql("COPY whole FROM 'dfs:///whole'")
    equal(site.rows("SELECT * FROM whole"), [{"s": {"a": 2, "c": None}, "m": [("k", 2)]}, {"s": None, "m": None}])
    site.fails("COPY fraction FROM 'dfs:///fraction'", "1.5")


def test_parquet_in_declared_partitions_is_checked_by_the_scan(site):
    equal(site.sql(partitioned(site, "old_strings", "text", ["é".encode()], ["é"])), [("é",), ("é",)])
    equal(site.sql(partitioned(site, "grown", "bigint", pa.array([1], pa.int32()), [2**53 + 1])), [(1,), (2**53 + 1,)])
    for number, (value, declared) in enumerate([(1.5, "integer"), ([1.5], "int[]"), (5, "boolean"), ("01/02/26", "date")]):
        site.fails(partitioned(site, f"unfit_parts{number}", declared, [value]), f"/unfit_parts{number}/p=a/0", "not the declared one")


def test_parquet_nanoseconds_are_converted_by_copying(site):
    path = put(site, "nanos", pa.array([NOON], pa.timestamp("ns", "UTC")))
    site.fails(f"CREATE TABLE nanos () WITH (convert_from = {path})", "in_place = false")
    site.sql(f"CREATE TABLE nanos () WITH (convert_from = {path}, in_place = false)")
    equal(site.sql("SELECT v FROM nanos"), [(NOON,)])


def test_dates_in_the_text_of_an_array_are_read_as_other_dates_are(site):
    def csv_bytes(table):
        return "".join(["id,v\n", *(f'{row["id"]},"{row["v"]}"\n' for row in table.to_pylist())]).encode()

    def avro_of(table):
        return avro_bytes(record({"id": "long", "v": "string"}), table.to_pylist())
    for encode in parquet_bytes, avro_of, csv_bytes:
        name = f"days_{encode.__name__}"
        query = external(site, name, "date[]", put(site, name, ["{31/12/2026,NULL, 2026-01-02}"], encode=encode))
        equal(site.sql(query), [([date(2026, 12, 31), None, date(2026, 1, 2)],)])
        put(site, name, ["{2026-01-01,01/02/2026}"], encode=encode)
        site.fails(query, "01/02/2026", "day/month or month/day")


def test_read_parquet_finds_nan_and_rounds_nothing(site):
    def call(directory, *columns):
        return f"read_parquet({put(site, directory, *columns)[:-1]}/*')"
    equal(site.sql(f"SELECT count(*) FROM {call('direct_nan', [1.0, math.nan])} WHERE v > 5"), [(1,)])
    equal(site.sql(f"SELECT v FROM {call('direct_wider', [1], pa.array([2], pa.int32()))} ORDER BY id"), [(1,), (2,)])
    for source, words in ((call("direct_mixed", [1], [1.5]), "could change"), (call("direct_fields", [{"a": 1}], [{"a": 1, "b": 2}]), "could change"),
                          (call("direct_wide", pa.array([Decimal(10**40 + 1)], pa.decimal256(50, 0))), "more than 38 digits")):
        site.fails(f"SELECT v FROM {source}", words)
        equal(site.sql(f"SELECT min(id) FROM {source}"), [(0,)])
