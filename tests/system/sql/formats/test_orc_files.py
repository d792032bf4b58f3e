"""ORC files that pyarrow writes."""
from datetime import UTC, date, datetime
from decimal import Decimal

import pyarrow as pa
import pytest
from format_site import avro_bytes, equal, orc_bytes, record

pytestmark = pytest.mark.ci
SCALARS = pa.table({
    "b": [True, False, None], "tiny": pa.array([-128, 127, None], pa.int8()), "small": pa.array([-2**15, 1, None], pa.int16()),
    "i": pa.array([-2**31, 1, None], pa.int32()), "l": [-2**63, 2**63 - 1, None], "f": pa.array([1.5, float("inf"), None], pa.float32()),
    "d": [0.1, 1e300, None], "s": ["", "a longer text with €", None], "y": [b"", b"\0\xff" * 10, None],
    "cents": pa.array([Decimal("-1.28"), Decimal("99.99"), None], pa.decimal128(4, 2)),
    "wide": pa.array([Decimal("-0.0000000001"), Decimal("123456789012345678.0123456789"), None], pa.decimal128(38, 10)),
    "day": [date(1, 1, 1), date(9999, 12, 31), None],
    "at": [datetime(1900, 1, 1, 0, 0, 0, 1), datetime(9999, 12, 31, 23, 59, 59), None],
    "instant": [datetime(1960, 1, 1, 0, 0, 0, 500000, UTC), datetime(2026, 7, 1, tzinfo=UTC), None]})


def test_orc_types_are_read_with_every_codec(site):
    codecs = ["uncompressed", "zlib", "snappy", "lz4", "zstd"]
    for codec in codecs:
        site.put(f"/orc_types/{codec}", orc_bytes(SCALARS, compression=codec))
    equal(site.sql('SELECT * FROM "dfs:///orc_types"'), [tuple(row.values()) for row in SCALARS.to_pylist()] * len(codecs))
    equal(site.sql('SELECT count(*) FROM "dfs:///orc_types"'), [(15,)])
    equal(site.in_batch_mode('SELECT day, at FROM "dfs:///orc_types/zlib" WHERE b'), [(date(1, 1, 1), datetime(1900, 1, 1, 0, 0, 0, 1))])


def test_orc_nested_values_are_read(site):
    place = pa.struct([("x", pa.float64()), ("tags", pa.list_(pa.string()))])
    rows = [{"place": {"x": i / 2, "tags": ["a" * (i % 20), None][:i % 3]} if i % 5 else None, "grid": [[i, 1], [2, 3]] * (i % 3) if i % 7 else None,
             "notes": [(k, {"x": None, "tags": [str(k)]}) for k in range(i % 4)]} for i in range(2500)]
    table = pa.Table.from_pylist(rows, pa.schema([("place", place), ("grid", pa.list_(pa.list_(pa.int32()))), ("notes", pa.map_(pa.int32(), place))]))
    equal(site.rows("SELECT * FROM " + site.put("/nested.orc", orc_bytes(table))), rows)


def test_orc_files_of_old_hive_versions_are_matched_by_position(site):
    site.put("/visits/day=01/000000_0", orc_bytes(pa.table({"_col0": ["a"], "_col1": [1]})))
    site.put("/visits/day=02/000000_0", orc_bytes(pa.table({"bytes": [2], "URL": ["b"], "agent": ["curl"]})))
    site.sql("CREATE TABLE visits (url text, bytes integer, agent text, day text) WITH (format = orc, location = 'dfs:///visits', partition_columns = 'day')")
    equal(site.sql("SELECT * FROM visits ORDER BY day"), [("a", 1, None, "01"), ("b", 2, "curl", "02")])
    site.fails('SELECT * FROM "dfs:///visits"', "others only number them")
    site.put("/visits/day=03/000000_0", orc_bytes(pa.table({"other": [1]})))
    site.fails("SELECT * FROM visits", "day=03", 'no column for its field "other"')
    equal(site.sql("SELECT url FROM visits WHERE day = '02'"), [("b",)])


def test_orc_and_avro_tables_are_declared_in_the_language_of_hive(site):
    site.put("/hive_orc/dt=01/000000_0", orc_bytes(pa.table({"_col0": ["a"], "_col1": [[1, 2]]})))
    site.put("/hive_avro/dt=01/000000_0", avro_bytes(record({"ids": {"type": "array", "items": "int"}, "url": "string"}), [{"url": "a", "ids": [1, 2]}]))
    site.sql("SET tusk.dialect = hive")
    try:
        for name in ("orc", "avro"):
            site.sql(f"CREATE EXTERNAL TABLE hive_{name} (url STRING, ids ARRAY<INT>) PARTITIONED BY (dt STRING) STORED AS {name} LOCATION '/hive_{name}'")
            equal(site.sql(f"SELECT url, ids[1], dt FROM hive_{name}"), [("a", 2, "01")])
    finally:
        site.sql("SET tusk.dialect = postgres")


def test_orc_that_cannot_be_read_is_an_error(site):
    acid = pa.table({"operation": [0], "originalTransaction": [1], "bucket": [0], "rowId": [0], "currentTransaction": [1], "row": [{"a": 1}]})
    site.fails("SELECT * FROM " + site.put("/bucket_00000", orc_bytes(acid)), "ACID")
    site.fails("SELECT * FROM " + site.put("/cut.orc", orc_bytes(SCALARS)[:-10]), "/cut.orc", "cannot be read as ORC")
