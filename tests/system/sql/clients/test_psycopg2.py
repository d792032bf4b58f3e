"""psycopg2: its own quoting of values, named cursors, COPY by files, errors, lists of rows in one statement."""
from __future__ import annotations

import io
from collections.abc import Iterator
from contextlib import contextmanager

import psycopg2
import pytest
from checks import COLUMNS, ROW, SCHEMA, TABLE, TYPE_OIDS, database, expect
from psycopg2 import errorcodes, extensions, extras

pytestmark = pytest.mark.usefixtures("schema")


@contextmanager
def connected(autocommit: bool = True) -> Iterator[extensions.connection]:
    connection = psycopg2.connect(dbname=database(), connect_timeout=20)
    connection.autocommit = autocommit
    try:
        yield connection
    finally:
        connection.close()


@pytest.fixture
def numbers(schema: None) -> None:
    with connected() as connection, connection.cursor() as cursor:
        cursor.execute(f"CREATE TABLE {SCHEMA}.numbers AS SELECT n, 'w' || n AS word FROM generate_series(0, 499) AS n")


def test_a_table_takes_and_gives_every_type() -> None:
    extras.register_uuid()
    with connected() as connection, connection.cursor() as cursor:
        cursor.execute(TABLE.format(schema=SCHEMA))
        cursor.execute(f"INSERT INTO {SCHEMA}.things VALUES ({', '.join(['%s'] * len(ROW))})", ROW)
        cursor.execute(f"SELECT * FROM {SCHEMA}.things")
        expect("names", [column.name for column in cursor.description], COLUMNS)
        expect("types", [column.type_code for column in cursor.description], TYPE_OIDS)
        found = [bytes(value) if isinstance(value, memoryview) else value for value in cursor.fetchone()]
        expect("values", found, ROW)


def test_many_rows_go_in_one_statement() -> None:
    with connected() as connection, connection.cursor() as cursor:
        cursor.execute(f"CREATE TABLE {SCHEMA}.numbers (n int, word text)")
        extras.execute_values(cursor, f"INSERT INTO {SCHEMA}.numbers VALUES %s", [(n, f"w{n}") for n in range(500)], page_size=500)
        expect("rows inserted", cursor.rowcount, 500)
        cursor.execute(f"SELECT count(*), sum(n), max(word) FROM {SCHEMA}.numbers WHERE n IN %s", ((1, 2, 3),))
        expect("found", cursor.fetchone(), (3, 6, "w3"))
        cursor.execute(f"SELECT count(*) FROM {SCHEMA}.numbers WHERE n = ANY(%s)", ([1, 2, 3, 4],))
        expect("found in an array", cursor.fetchone(), (4,))


@pytest.mark.usefixtures("numbers")
def test_a_named_cursor_gives_rows_in_slices() -> None:
    with connected(autocommit=False) as connection:
        cursor = connection.cursor("slices")
        cursor.itersize = 70
        cursor.execute(f"SELECT n FROM {SCHEMA}.numbers ORDER BY n")
        expect("rows", [row[0] for row in cursor], list(range(500)))
        cursor.close()
        held = connection.cursor("held", withhold=True)
        held.execute(f"SELECT n FROM {SCHEMA}.numbers ORDER BY n")
        connection.commit()
        expect("after the transaction", held.fetchmany(2), [(0,), (1,)])
        held.close()


@pytest.mark.usefixtures("numbers")
def test_copy_goes_in_and_out() -> None:
    with connected() as connection, connection.cursor() as cursor:
        cursor.copy_expert(f"COPY {SCHEMA}.numbers (n, word) FROM STDIN WITH (FORMAT csv, NULL '-')", io.StringIO('1000,"a ""b"", c"\n1001,-\n'))
        expect("rows", cursor.rowcount, 2)
        out = io.StringIO()
        cursor.copy_expert(f"COPY (SELECT * FROM {SCHEMA}.numbers WHERE n >= 1000 ORDER BY n) TO STDOUT", out)
        expect("out", out.getvalue(), '1000\ta "b", c\n1001\t\\N\n')


def test_an_error_has_its_code_and_place() -> None:
    with connected() as connection, connection.cursor() as cursor:
        try:
            cursor.execute("SELECT 1, missing FROM pg_catalog.pg_class")
        except psycopg2.Error as error:
            expect("code", (error.pgcode, error.diag.severity, error.diag.statement_position), (errorcodes.UNDEFINED_COLUMN, "ERROR", "11"))
        else:
            raise AssertionError("a missing column was found")
        cursor.execute("SELECT 1")
        expect("afterwards", cursor.fetchone(), (1,))


def test_dictionaries_come_by_column_name() -> None:
    with connected() as connection, connection.cursor(cursor_factory=extras.RealDictCursor) as cursor:
        cursor.execute("""SELECT 1 AS a, 'x' AS "B c", '{"k": [1, null]}'::json AS j""")
        expect("row", dict(cursor.fetchone()), {"a": 1, "B c": "x", "j": {"k": [1, None]}})


@pytest.mark.usefixtures("numbers")
def test_several_statements_are_one_transaction() -> None:
    with connected() as connection, connection.cursor() as cursor:
        try:
            cursor.execute(f"INSERT INTO {SCHEMA}.numbers VALUES (9999, 'x'); SELECT 1 / 0")
        except psycopg2.errors.DivisionByZero:
            pass
        cursor.execute(f"SELECT count(*) FROM {SCHEMA}.numbers WHERE n = 9999")
        expect("rows of the first statement", cursor.fetchone(), (0,))


@pytest.mark.usefixtures("numbers")
def test_all_is_removed() -> None:
    with connected() as connection, connection.cursor() as cursor:
        cursor.execute(f"DROP SCHEMA {SCHEMA} CASCADE")
