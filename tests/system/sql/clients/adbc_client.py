"""ADBC's driver for PostgreSQL: Arrow tables in and out through binary COPY, parameters, transactions, and what it reads of the catalog."""
from datetime import time, timedelta
from decimal import Decimal

import adbc_driver_postgresql.dbapi as adbc
import pyarrow as pa
from checks import expect, run
from frames import MANY, NAMES, ROWS, ask, column_types, url, with_tables

SCHEMA = "adbc_checks"


def rows_of(table):
    return [tuple(row.values()) for row in table.to_pylist()]


def all_types_are_read():
    with adbc.connect(url()) as connection, connection.cursor() as cursor:
        found = cursor.execute(f"SELECT * FROM {SCHEMA}.things ORDER BY id").fetch_arrow_table()
        # The driver returns numeric values as texts.
        expect("rows", rows_of(found), [tuple(str(value) if isinstance(value, Decimal) else value for value in row) for row in ROWS])
        expect("the table's schema", connection.adbc_get_table_schema("things", db_schema_filter=SCHEMA).types, found.schema.types)
        expect("a query's schema", cursor.adbc_execute_schema(f"SELECT id + 1, born FROM {SCHEMA}.things").types, [pa.int64(), pa.date32()])


def a_large_result_is_streamed():
    with adbc.connect(url()) as connection, connection.cursor() as cursor:
        found = cursor.execute(f"SELECT n FROM {SCHEMA}.many ORDER BY n").fetch_record_batch().read_all()
        expect("rows", found["n"].to_pylist(), list(range(1, MANY + 1)))


def all_types_are_ingested():
    table = pa.table({name: [row[i] for row in ROWS] for i, name in enumerate(NAMES)})
    table = table.append_column("tags", pa.array([["O'Neil", None], [], None])).append_column("clock", pa.array([time(1, 2, 3, 4), None, None]))
    table = table.append_column("span", pa.array([timedelta(hours=30), None, timedelta(microseconds=-1)]))
    with adbc.connect(url()) as connection, connection.cursor() as cursor:
        expect("count", cursor.adbc_ingest("ingested", table, db_schema_name=SCHEMA), 3)
        connection.commit()
    expect("rows", ask(f"SELECT * FROM {SCHEMA}.ingested ORDER BY id"), rows_of(table))
    expect("types", column_types(f"{SCHEMA}.ingested")[-5:], ["timestamp with time zone", "bytea", "text[]", "time without time zone", "interval"])


def each_mode_of_ingesting_works():
    table = pa.table({"n": range(MANY)})
    with adbc.connect(url(), autocommit=True) as connection, connection.cursor() as cursor:
        for mode, copies in (("create_append", 1), ("append", 2), ("create_append", 3), ("replace", 1)):
            cursor.adbc_ingest("modes", table, mode=mode, db_schema_name=SCHEMA)
            expect(mode, ask(f"SELECT count(*), count(DISTINCT n) FROM {SCHEMA}.modes"), [(copies * MANY, MANY)])
        cursor.adbc_ingest("scratch", table.slice(0, 5), temporary=True)
        expect("temporary", cursor.execute(f"SELECT count(*) FROM scratch JOIN {SCHEMA}.many USING (n)").fetchall(), [(4,)])


def parameters_are_bound_and_a_transaction_is_rolled_back():
    with adbc.connect(url()) as connection, connection.cursor() as cursor:
        cursor.executemany(f"INSERT INTO {SCHEMA}.things (id, name) VALUES ($1, $2)", [(10, "ten"), (11, None)])
        expect("found", cursor.execute(f"SELECT name FROM {SCHEMA}.things WHERE id > $1 + 1 ORDER BY id", (8,)).fetchall(), [("ten",), (None,)])
        expect("parameter types", cursor.adbc_prepare(f"SELECT 1 FROM {SCHEMA}.things WHERE born = $1 AND small = $2").types, [pa.date32(), pa.int16()])
        connection.rollback()
    expect("left", ask(f"SELECT count(*) FROM {SCHEMA}.things"), [(3,)])


def the_catalog_is_read():
    ask(f"CREATE TABLE {SCHEMA}.parent (id int PRIMARY KEY); CREATE TABLE {SCHEMA}.child (id int CHECK (id > 0) REFERENCES {SCHEMA}.parent, word text UNIQUE)")
    with adbc.connect(url()) as connection:
        expect("vendor", connection.adbc_get_info()["vendor_name"], "PostgreSQL")
        catalogs = connection.adbc_get_objects(db_schema_filter=SCHEMA, table_name_filter="child").read_all().to_pylist()
    (table,) = [table for catalog in catalogs for schema in catalog["catalog_db_schemas"] for table in schema["db_schema_tables"]]
    expect("columns", [column["column_name"] for column in table["table_columns"]], ["id", "word"])
    constraints = {constraint["constraint_type"]: constraint for constraint in table["table_constraints"]}
    expect("constraints", {kind: one["constraint_column_names"] for kind, one in constraints.items()}, {"CHECK": ["id"], "FOREIGN KEY": ["id"], "UNIQUE": ["word"]})
    expect("referenced", [(use["fk_table"], use["fk_column_name"]) for use in constraints["FOREIGN KEY"]["constraint_column_usage"]], [("parent", "id")])


def an_error_has_its_sqlstate():
    with adbc.connect(url()) as connection, connection.cursor() as cursor:
        try:
            cursor.execute(f"SELECT * FROM {SCHEMA}.missing")
        except adbc.ProgrammingError as error:
            return expect("sqlstate", error.sqlstate, "42P01")
    raise AssertionError("no error")


run("ADBC", with_tables(SCHEMA, [all_types_are_read, a_large_result_is_streamed, all_types_are_ingested, each_mode_of_ingesting_works,
                                 parameters_are_bound_and_a_transaction_is_rolled_back, the_catalog_is_read, an_error_has_its_sqlstate]))
