"""psycopg 3: text and binary results, prepared statements, pipelines, cursors on the server's side, COPY both ways, errors and cancelling."""
from __future__ import annotations

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import psycopg
import pytest
from checks import COLUMNS, ENDLESS, ROW, SCHEMA, TABLE, TYPE_OIDS, database, expect
from psycopg import errors, sql
from psycopg.types import TypeInfo
from waiting import wait_until

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("schema")]


@contextmanager
def connected(autocommit: bool = True) -> Iterator[psycopg.Connection]:
    with psycopg.connect(dbname=database(), autocommit=autocommit, connect_timeout=20) as connection:
        yield connection


def test_a_table_takes_and_gives_every_type() -> None:
    with connected() as connection:
        connection.execute(TABLE.format(schema=SCHEMA))
        marks = sql.SQL(", ").join([sql.Placeholder()] * len(ROW))
        inserted = connection.execute(sql.SQL("INSERT INTO {} VALUES ({})").format(sql.Identifier(SCHEMA, "things"), marks), ROW)
        expect("rows inserted", (inserted.rowcount, inserted.statusmessage), (1, "INSERT 0 1"))
        for binary in (False, True):
            cursor = connection.cursor(binary=binary)
            cursor.execute(f"SELECT * FROM {SCHEMA}.things")
            assert cursor.description is not None
            expect("names", [column.name for column in cursor.description], COLUMNS)
            expect("types", [column.type_code for column in cursor.description], TYPE_OIDS)
            expect("length of name", cursor.description[1].display_size, 20)
            expect("precision of price", (cursor.description[2].precision, cursor.description[2].scale), (10, 2))
            expect(f"values, binary {binary}", list(cursor.fetchone() or ()), ROW)


def test_object_identifiers_are_names_in_text_and_oids_in_binary() -> None:
    query = "SELECT 'pg_class'::regclass, pg_typeof(1), ARRAY['text'::regtype], NULL::regproc, 'pg_catalog'::regnamespace"
    with connected() as connection:
        for binary, expected in ((False, [b"pg_class", b"integer", b"{text}", None]), (True, [(1259).to_bytes(4), (23).to_bytes(4)])):
            result = connection.cursor(binary=binary).execute(query).pgresult
            assert result is not None
            expect("types", [result.ftype(i) for i in range(5)], [2205, 2206, 2211, 24, 4089])
            expect(f"values, binary {binary}", [result.get_value(0, i) for i in range(len(expected))], expected)


def test_a_statement_runs_ten_times_prepared() -> None:
    with connected() as connection:
        for number in range(10):
            found = connection.execute("SELECT %s::int + 1, %s::text", (number, "x"), prepare=True).fetchone()
            expect("answer", found, (number + 1, "x"))


def test_nulls_come_back_as_none() -> None:
    with connected() as connection:
        found = connection.execute("SELECT %s::int, NULL, %s::text IS NULL", (None, None)).fetchone()
        expect("answer", found, (None, None, True))


def test_rows_are_updated_and_deleted() -> None:
    with connected() as connection:
        connection.execute(f"CREATE TABLE {SCHEMA}.numbers (n int, square int)")
        connection.cursor().executemany(f"INSERT INTO {SCHEMA}.numbers VALUES (%s, %s)", [(n, n * n) for n in range(5)])
        expect("updated", connection.execute(f"UPDATE {SCHEMA}.numbers SET square = -1 WHERE n >= %s", (3,)).rowcount, 2)
        expect("deleted", connection.execute(f"DELETE FROM {SCHEMA}.numbers WHERE square < 0").rowcount, 2)
        expect("left", connection.execute(f"SELECT n, square FROM {SCHEMA}.numbers ORDER BY n").fetchall(), [(0, 0), (1, 1), (2, 4)])


def test_a_result_tells_where_its_columns_lie() -> None:
    with connected() as connection:
        connection.execute(TABLE.format(schema=SCHEMA))
        connection.execute(f"INSERT INTO {SCHEMA}.things (id, name) VALUES (1, 'one')")
        connection.execute(f"CREATE OR REPLACE VIEW {SCHEMA}.named AS SELECT name AS title FROM {SCHEMA}.things")
        oids = dict(connection.execute(f"SELECT relname, oid::bigint FROM pg_class WHERE relnamespace = '{SCHEMA}'::regnamespace").fetchall())
        things, named = oids["things"], oids["named"]

        def places(query: str) -> list[tuple[int, int]]:
            result = connection.execute(query.replace("things", f"{SCHEMA}.things").replace("named", f"{SCHEMA}.named")).pgresult
            assert result is not None
            return [(result.ftable(column), result.ftablecol(column)) for column in range(result.nfields)]

        expect("columns", places("SELECT price, t.id AS key, id + 1, 7 FROM things t"), [(things, 3), (things, 1), (0, 0), (0, 0)])
        expect("all of them", places("SELECT * FROM things"), [(things, number) for number in range(1, len(COLUMNS) + 1)])
        expect("a subquery", places("WITH w AS (SELECT name, id AS key FROM things) SELECT s.key, upper(name), s.* FROM (SELECT * FROM w) s"), [(things, 1), (0, 0), (things, 2), (things, 1)])
        expect("a view", places("SELECT title FROM named"), [(named, 1)])
        expect("joined", places("SELECT a.*, b.small FROM named a JOIN things b ON a.title = b.name"), [(named, 1), (things, 11)])
        expect("united", places("SELECT id FROM things UNION SELECT id FROM things"), [(0, 0)])
        expect("returned", places("UPDATE things SET half = half RETURNING note, half * 2"), [(things, 7), (0, 0)])
        connection.execute(f"DROP VIEW {SCHEMA}.named")


def test_a_rolled_back_transaction_leaves_nothing() -> None:
    with connected(autocommit=False) as connection:
        connection.execute(f"CREATE TABLE {SCHEMA}.lost (n int)")
        connection.execute(f"INSERT INTO {SCHEMA}.lost VALUES (1)")
        expect("inside", connection.execute(f"SELECT count(*) FROM {SCHEMA}.lost").fetchone(), (1,))
        connection.rollback()
        try:
            connection.execute(f"SELECT count(*) FROM {SCHEMA}.lost")
        except errors.UndefinedTable:
            connection.rollback()
        else:
            raise AssertionError("the table is still there")


def test_errors_have_their_codes_and_the_session_goes_on() -> None:
    cases = [
        ("SELECT * FROM no_such_table", errors.UndefinedTable), ("SELECT no_such_column FROM pg_class", errors.UndefinedColumn), ("SELECT no_such_function(1)", errors.UndefinedFunction),
        ("SELEC 1", errors.SyntaxError), ("SELECT 1 / 0", errors.DivisionByZero), ("SELECT 'x'::int", errors.InvalidTextRepresentation),
        ("SELECT 3000000000::int", errors.NumericValueOutOfRange), ("CREATE TABLE no_such_schema.t (a int)", errors.InvalidSchemaName), (f"CREATE SCHEMA {SCHEMA}", errors.DuplicateSchema),
    ]
    with connected() as connection:
        for statement, error in cases:
            try:
                connection.execute(statement)
            except error:
                pass
            except errors.Error as other:
                raise AssertionError(f"{statement}: {other.sqlstate} {other}, expected {error.sqlstate}") from other
            else:
                raise AssertionError(f"{statement} did not fail")
            expect("afterwards", connection.execute("SELECT 1").fetchone(), (1,))


def test_an_error_in_a_transaction_holds_until_its_end() -> None:
    with connected(autocommit=False) as connection:
        try:
            connection.execute("SELECT 1 / 0")
        except errors.DivisionByZero:
            pass
        try:
            connection.execute("SELECT 1")
        except errors.InFailedSqlTransaction:
            pass
        else:
            raise AssertionError("a statement was carried out in a failed transaction")
        connection.rollback()
        expect("afterwards", connection.execute("SELECT 1").fetchone(), (1,))


def test_a_named_cursor_gives_rows_in_slices() -> None:
    with connected(autocommit=False) as connection, connection.cursor(name="slices") as cursor:
        cursor.itersize = 100
        cursor.execute("SELECT n FROM generate_series(1, 1000) AS n ORDER BY n")
        expect("first", cursor.fetchmany(3), [(1,), (2,), (3,)])
        expect("rest", sum(row[0] for row in cursor), 1000 * 1001 // 2 - 6)


def test_copy_goes_in_and_out() -> None:
    with connected() as connection:
        connection.execute(f"CREATE TABLE {SCHEMA}.copied (n int, word text)")
        with connection.cursor() as cursor:
            with cursor.copy(f"COPY {SCHEMA}.copied FROM STDIN") as copy:
                for number in range(1000):
                    copy.write_row((number, None if number % 10 == 0 else f"a\tb\\{number}"))
            expect("rows", cursor.rowcount, 1000)
            with cursor.copy(f"COPY (SELECT * FROM {SCHEMA}.copied ORDER BY n LIMIT 2) TO STDOUT") as copy:
                expect("out", b"".join(copy), b"0\t\\N\n1\ta\\tb\\\\1\n")
            with cursor.copy(f"COPY (SELECT * FROM {SCHEMA}.copied ORDER BY n LIMIT 2) TO STDOUT (FORMAT csv, HEADER)") as copy:
                expect("csv", b"".join(copy), b"n,word\n0,\n1,a\tb\\1\n")
        expect("found", connection.execute(f"SELECT count(*), count(word) FROM {SCHEMA}.copied").fetchone(), (1000, 900))


def test_a_broken_copy_says_where_and_changes_nothing() -> None:
    with connected() as connection:
        connection.execute(f"CREATE TABLE {SCHEMA}.copied AS SELECT n, 'a'::text AS word FROM generate_series(1, 1000) AS n")
        try:
            with connection.cursor().copy(f"COPY {SCHEMA}.copied FROM STDIN") as copy:
                copy.write("1\tone\nx\ttwo\n")
        except errors.InvalidTextRepresentation:
            pass
        expect("rows", connection.execute(f"SELECT count(*) FROM {SCHEMA}.copied").fetchone(), (1000,))


def test_a_pipeline_sends_before_it_reads() -> None:
    with connected() as connection, connection.pipeline():
        cursors = [connection.execute("SELECT %s::int", (number,)) for number in range(20)]
        expect("answers", [cursor.fetchone() for cursor in cursors], [(number,) for number in range(20)])


def test_types_are_found_by_name() -> None:
    with connected() as connection:
        found = {name: TypeInfo.fetch(connection, name) for name in ("int4", "integer", "text", "jsonb", "timestamptz")}
        expect("oids", {name: info and (info.oid, info.array_oid) for name, info in found.items()},
               {"int4": (23, 1007), "integer": (23, 1007), "text": (25, 1009), "jsonb": (3802, 3807), "timestamptz": (1184, 1185)})
        expect("a type that is not there", TypeInfo.fetch(connection, "hstore"), None)


def test_a_query_is_cancelled() -> None:
    with connected() as connection, connected() as observer, ThreadPoolExecutor(1) as pool:
        process = connection.info.backend_pid

        def cancel_when_running() -> float:
            """A cancel that arrives before the statement has no effect."""
            running = "SELECT 1 FROM pg_stat_activity WHERE pid = %s AND state = 'active'"
            try:
                wait_until(lambda: observer.execute(running, (process,)).fetchone(), "the statement runs")
            finally:
                connection.cancel_safe()
            return time.monotonic()

        cancelled = pool.submit(cancel_when_running)
        try:
            connection.execute(ENDLESS)
        except errors.QueryCanceled:
            pass
        else:
            raise AssertionError("the query ended by itself")
        if time.monotonic() - cancelled.result() > 15:
            raise AssertionError("the query went on long after it was cancelled")
        expect("afterwards", connection.execute("SELECT 1").fetchone(), (1,))


def test_settings_are_set_and_shown() -> None:
    with connected() as connection:
        connection.execute("SET application_name = 'checks'")
        expect("SHOW", connection.execute("SHOW application_name").fetchone(), ("checks",))
        connection.execute("SELECT set_config('TimeZone', 'Europe/Berlin', false)")
        expect("a time", connection.execute("SELECT '2024-07-01 12:00:00+00'::timestamptz::text").fetchone(), ("2024-07-01 14:00:00+02",))
        expect("version", connection.info.server_version // 10000, 15)


def test_a_reset_returns_to_the_options_of_the_connection() -> None:
    with psycopg.connect(dbname=database(), autocommit=True, options="-c TimeZone=Asia/Tokyo") as connection:
        for reset in (b"RESET TimeZone", b"RESET ALL", b"DISCARD ALL"):
            connection.execute("SET TimeZone = 'UTC'")
            connection.execute(reset)
            expect(reset.decode(), connection.execute("SELECT (timestamptz '2026-01-01 00:00+00')::text").fetchone(), ("2026-01-01 09:00:00+09",))


def test_all_is_removed() -> None:
    with connected() as connection:
        connection.execute(TABLE.format(schema=SCHEMA))
        connection.execute(f"DROP SCHEMA {SCHEMA} CASCADE")
        expect("schemas", connection.execute("SELECT count(*) FROM pg_namespace WHERE nspname = %s", (SCHEMA,)).fetchone(), (0,))
