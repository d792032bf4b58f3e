"""psycopg 3's executemany and pipelines, whose rows the gateway inserts together. PostgreSQL passes the same checks."""
from __future__ import annotations

from datetime import date
from decimal import Decimal

import psycopg
import pytest
from checks import ROW, SCHEMA, TABLE, database, expect
from psycopg import pq

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("schema")]
STRICT = "CREATE DOMAIN code AS varchar(3); CREATE TABLE strict (id int PRIMARY KEY, n smallint NOT NULL CHECK (n > 0), c code)"


def connect() -> psycopg.Connection:
    connection = psycopg.connect(dbname=database(), connect_timeout=20)
    connection.execute(f"SET search_path = {SCHEMA}; SET tusk.enforce_keys = on")
    connection.commit()
    return connection


def test_rows_of_every_type_arrive_as_one_by_one() -> None:
    with connect() as connection:
        connection.execute(TABLE.format(schema=SCHEMA))
        rows = [[0, "nulls", *[None] * (len(ROW) - 2)]] + [[number, *ROW[1:]] for number in (1, -2, 70_000, -2**40, 5)]
        for mark in ("%s", "%t", "%b"):
            cursor = connection.cursor()
            cursor.executemany(f"INSERT INTO things VALUES ({', '.join([mark] * len(ROW))})", rows)
            expect("rows inserted", cursor.rowcount, len(rows))
            found = connection.execute("SELECT * FROM things ORDER BY id").fetchall()
            expect(f"rows with {mark}", [list(row) for row in found], sorted(rows))
            connection.execute("TRUNCATE things")


def test_rows_keep_their_order_and_values_are_converted_as_on_assignment() -> None:
    with connect() as connection:
        connection.execute("CREATE TYPE mood AS ENUM ('ok', 'sad'); CREATE DOMAIN code AS varchar(3)")
        connection.execute("CREATE TABLE mixed (id serial, n int, price numeric(6,2), day date, feels mood, c code, fixed text)")
        rows: list[tuple[object, ...]] = [(number, Decimal("1.005"), "2024-02-29", "sad", "abc") for number in range(3000)]
        rows += [(2.6, 1, date(2000, 1, 1), None, None), ("7", 0.5, None, "ok", "x")]
        connection.cursor().executemany("INSERT INTO mixed (n, price, day, feels, c, fixed) VALUES (%s, %s, %s, %s, %s, 'a'::text)", rows)
        expected: list[tuple[object, ...]] = [(number + 1, number, Decimal("1.01"), date(2024, 2, 29), "sad", "abc", "a") for number in range(3000)]
        expected += [(3001, 3, Decimal(1), date(2000, 1, 1), None, None, "a"), (3002, 7, Decimal("0.5"), None, "ok", "x", "a")]
        expect("rows", connection.execute("SELECT * FROM mixed ORDER BY id").fetchall() == expected, True)


def outcomes_of_pipeline(connection: psycopg.Connection, rows: list[list[bytes | None]]) -> list[str]:
    raw = connection.pgconn
    raw.exec_(b"BEGIN")
    raw.enter_pipeline_mode()
    for row in rows:
        raw.send_query_params(b"INSERT INTO strict VALUES ($1, $2, $3)", row)
    raw.pipeline_sync()
    outcomes = []
    while (result := raw.get_result()) is None or result.status != pq.ExecStatus.PIPELINE_SYNC:
        if result is not None:
            outcomes.append((result.error_field(pq.DiagnosticField.SQLSTATE) or result.command_status or b"skipped").decode())
    raw.exit_pipeline_mode()
    raw.exec_(b"COMMIT")
    return outcomes


def test_an_error_is_reported_for_the_row_that_has_it() -> None:
    with connect() as connection:
        connection.execute(STRICT)
        connection.commit()
        faults = {"22P02": (0, b"x"), "23505": (0, b"0"), "23502": (1, None), "23514": (1, b"0"), "22003": (1, b"70000"), "22001": (2, b"long")}
        for place, (code, (column, value)) in zip((0, 19, 7, 1, 10, 18), faults.items(), strict=True):
            rows: list[list[bytes | None]] = [[str(number).encode(), b"1", b"a"] for number in range(20)]
            rows[place][column] = value
            expect(code, outcomes_of_pipeline(connection, rows), ["INSERT 0 1"] * place + [code] + ["skipped"] * (19 - place))
        expect("rows left", connection.execute("SELECT count(*) FROM strict").fetchone(), (0,))


def test_a_statement_in_the_pipeline_sees_the_rows_before_it() -> None:
    with connect() as connection:
        connection.execute(STRICT)
        connection.commit()
        with connection.pipeline():
            counts = []
            for number in range(9):
                connection.execute("INSERT INTO strict VALUES (%s, %s)", (number, 1))
                if number % 4 == 3:
                    counts.append(connection.execute("SELECT count(*) FROM strict"))
        expect("counts", [cursor.fetchone() for cursor in counts], [(4,), (8,)])
