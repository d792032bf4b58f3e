"""Polars with each of its engines, and connectorx by itself with each of its protocols. Both read with binary COPY by default."""
from datetime import time
from decimal import Decimal

import connectorx
import polars as pl
import psycopg
from checks import expect, run
from frames import MANY, NAMES, ROWS, ask, url, with_tables

SCHEMA = "polars_checks"
THINGS = f"SELECT * FROM {SCHEMA}.things ORDER BY id"


def connectorx_reads_all_types():
    found = pl.read_database_uri(THINGS, url())
    expect("columns", found.columns, NAMES)
    expect("rows", found.rows(), ROWS)
    expect("types", found.dtypes[:5], [pl.Int64, pl.Int16, pl.Int32, pl.Float32, pl.Float64])


def connectorx_reads_computed_values():
    query = f"""SELECT count(*) AS rows, sum(price) AS total, avg(small) AS mean, array_agg(id ORDER BY id) AS ids, '23:59:59'::time AS clock,
                  '6f9619ff-8b86-d011-b42d-00c04fc964ff'::uuid AS code, '{{"a": 1}}'::jsonb AS document FROM {SCHEMA}.things"""
    expect("row", pl.read_database_uri(query, url()).rows(),
           [(3, Decimal("12.25"), Decimal("-16380.5"), [1, 2, 3], time(23, 59, 59), "6f9619ff-8b86-d011-b42d-00c04fc964ff", '{"a":1}')])


def connectorx_reads_with_each_protocol():
    for protocol in ("binary", "csv", "cursor", "simple"):
        found = connectorx.read_sql(url(), f"SELECT id, whole, name, good, born FROM {SCHEMA}.things WHERE id <> 2 ORDER BY id", protocol=protocol, return_type="polars")
        # Its CSV reader takes NULL for an empty text.
        expect(protocol, found.with_columns(pl.col("name").replace("", None)).rows(), [tuple(row[i] for i in (0, 4, 6, 8, 9)) for row in (ROWS[0], ROWS[2])])


def connectorx_reads_partitions_side_by_side():
    found = pl.read_database_uri(f"SELECT * FROM {SCHEMA}.many", url(), partition_on="n", partition_num=3)
    expect("rows", found.sort("n").rows(), [(n, n % 10, f"row {n}") for n in range(1, MANY + 1)])


def connectorx_fills_a_frame_of_pandas():
    found = connectorx.read_sql(url(), f"SELECT digit, count(*) AS rows FROM {SCHEMA}.many GROUP BY digit ORDER BY digit")
    expect("rows", found.values.tolist(), [[digit, MANY // 10] for digit in range(10)])


def adbc_reads_with_parameters():
    found = pl.read_database_uri(f"SELECT id, name, seen FROM {SCHEMA}.things WHERE id = $1", url(), engine="adbc", execute_options={"parameters": (1,)})
    expect("rows", found.rows(), [(1, ROWS[0][6], ROWS[0][11])])


def a_connection_of_psycopg_is_read():
    with psycopg.connect(url()) as connection:
        expect("rows", pl.read_database(THINGS, connection).rows(), ROWS)


def each_engine_writes_a_frame():
    frame = pl.DataFrame(ROWS, schema=NAMES, orient="row").drop("price", "raw")
    for engine, address in (("adbc", url()), ("sqlalchemy", url("postgresql+psycopg"))):
        for mode, copies in (("fail", 1), ("append", 2), ("replace", 1)):
            frame.write_database(f"{SCHEMA}.by_{engine}", address, engine=engine, if_table_exists=mode)
            expect(f"{engine}, {mode}", ask(f"SELECT * FROM {SCHEMA}.by_{engine} ORDER BY id"), [row for row in frame.rows() for _ in range(copies)])


run("Polars", with_tables(SCHEMA, [connectorx_reads_all_types, connectorx_reads_computed_values, connectorx_reads_with_each_protocol,
                                   connectorx_reads_partitions_side_by_side, connectorx_fills_a_frame_of_pandas, adbc_reads_with_parameters,
                                   a_connection_of_psycopg_is_read, each_engine_writes_a_frame]))
