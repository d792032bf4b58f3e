"""psqlODBC through pyodbc: catalogue functions, parameters, many rows, errors. ODBC_DRIVER is the driver's shared object."""
from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime
from decimal import Decimal

import pyodbc
from checks import database, expect, run

SCHEMA = "odbc_checks"


@contextmanager
def connected(options: str = "", autocommit: bool = True) -> Iterator[pyodbc.Connection]:
    place = {"DRIVER": os.environ["ODBC_DRIVER"], "SERVER": os.environ.get("PGHOST", "localhost"), "PORT": os.environ.get("PGPORT", "5432"), "DATABASE": database(),
             "UID": os.environ.get("PGUSER", "postgres"), "PWD": os.environ.get("PGPASSWORD", "")}
    connection = pyodbc.connect(";".join(f"{name}={value}" for name, value in place.items()) + ";" + options, autocommit=autocommit)
    try:
        yield connection
    finally:
        connection.close()


def tables_and_columns_are_found() -> None:
    with connected() as connection:
        cursor = connection.cursor()
        cursor.execute(f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE")
        cursor.execute(f"CREATE SCHEMA {SCHEMA}")
        cursor.execute(f"CREATE TABLE {SCHEMA}.customers (id int NOT NULL, name varchar(40), balance numeric(12,2), born date, seen timestamp, good boolean, note text, PRIMARY KEY (id))")
        cursor.execute(f"CREATE VIEW {SCHEMA}.names AS SELECT name FROM {SCHEMA}.customers")
        expect("tables", [(row.table_name, row.table_type) for row in cursor.tables(schema=SCHEMA)], [("customers", "TABLE"), ("names", "VIEW")])
        expect("columns", [(row.column_name, row.type_name, row.column_size, row.nullable) for row in cursor.columns(schema=SCHEMA, table="customers")], [
            ("id", "int4", 10, 0), ("name", "varchar", 40, 1), ("balance", "numeric", 12, 1), ("born", "date", 10, 1), ("seen", "timestamp", 26, 1), ("good", "bool", 5, 1),
            ("note", "text", 8190, 1)])
        expect("primary key", [row.column_name for row in cursor.primaryKeys("customers", schema=SCHEMA)], ["id"])
        expect("indexes", [row.column_name for row in cursor.statistics("customers", schema=SCHEMA, unique=True) if row.column_name], ["id"])
        expect("types", len(cursor.getTypeInfo().fetchall()) > 10, True)
        expect("foreign keys", cursor.foreignKeys("customers", schema=SCHEMA).fetchall(), [])


def parameters_go_and_values_come() -> None:
    for options in ("", "UseServerSidePrepare=0", "UseDeclareFetch=1;Fetch=10"):
        with connected(options) as connection:
            cursor = connection.cursor()
            cursor.execute(f"DELETE FROM {SCHEMA}.customers")
            rows = [(n, f"Zoë {n}", Decimal("12.30"), date(2024, 2, 29), datetime(2024, 2, 29, 12, 30, 0, 123456), n % 2 == 0, None) for n in range(100)]
            cursor.executemany(f"INSERT INTO {SCHEMA}.customers VALUES (?, ?, ?, ?, ?, ?, ?)", rows)
            cursor.execute(f"SELECT id, name, balance, born, seen, good = '1', note FROM {SCHEMA}.customers WHERE id >= ? ORDER BY id", 0)
            found = [(*row[:5], row[5] in ("1", True), row[6]) for row in cursor.fetchall()]
            expect(f"rows with {options!r}", found, rows)


def errors_have_their_codes_and_the_session_goes_on() -> None:
    with connected() as connection:
        cursor = connection.cursor()
        for statement, state in (("SELECT * FROM missing", "42P01"), ("SELECT 1 / 0", "22012"), ("SELECT 1 +", "42601")):
            try:
                cursor.execute(statement).fetchall()
            except pyodbc.Error as error:
                expect(statement, error.args[0], state)
            else:
                raise AssertionError(f"{statement} did not fail")
            expect("afterwards", cursor.execute("SELECT 1").fetchone()[0], 1)


def a_transaction_is_rolled_back() -> None:
    with connected(autocommit=False) as connection:
        cursor = connection.cursor()
        cursor.execute(f"DELETE FROM {SCHEMA}.customers")
        connection.rollback()
        expect("rows", cursor.execute(f"SELECT count(*) FROM {SCHEMA}.customers").fetchone()[0], 100)
        connection.rollback()


def all_is_removed() -> None:
    with connected() as connection:
        connection.cursor().execute(f"DROP SCHEMA {SCHEMA} CASCADE")


run("psqlODBC", [tables_and_columns_are_found, parameters_go_and_values_come, errors_have_their_codes_and_the_session_goes_on, a_transaction_is_rolled_back, all_is_removed])
