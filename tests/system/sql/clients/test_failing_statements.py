"""What goes wrong around a statement: it ends with PostgreSQL's code and one sentence, the session goes on, and nothing is half visible."""
from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

import psycopg
import pytest
from checks import SCHEMA, database, expect
from local_cluster import BIN

pytestmark = pytest.mark.usefixtures("only_tusk", "schema")
TUSK = str(BIN / "tusk")
FOLDER = f"/user/tusk/warehouse/{SCHEMA}"


def tusk(*words: str, data: str = "") -> str:
    return subprocess.run([TUSK, *words], input=data, check=True, capture_output=True, text=True).stdout


@contextmanager
def session() -> Iterator[psycopg.Connection]:
    with psycopg.connect(dbname=database(), autocommit=True, connect_timeout=20) as connection:
        connection.execute(f"SET search_path = {SCHEMA}")
        yield connection


@contextmanager
def refused(connection: psycopg.Connection, code: str, *words: str) -> Iterator[None]:
    """`words`: what the error and its hint must name."""
    try:
        yield
    except psycopg.Error as error:
        sentence = error.diag.message_primary or ""
        told = f"{sentence} {error.diag.message_detail} {error.diag.message_hint}"
        expect(f"the code of {sentence!r}", error.sqlstate, code)
        expect(f"lines of {sentence!r}", len(sentence.splitlines()), 1)
        expect(f"what {told!r} does not name", [word for word in words if word not in told], [])
    else:
        raise AssertionError(f"no error, where {code} was expected")
    expect("the next statement", connection.execute("SELECT 1").fetchone(), (1,))


def file_of_a_new_table(connection: psycopg.Connection, table: str) -> str:
    connection.execute(f"CREATE TABLE {table} AS SELECT i FROM generate_series(1, 1000) AS g(i)")
    return next(word for word in tusk("dfs", "-ls", f"{FOLDER}/{table}").split() if word.endswith(".parquet"))


def damaged_and_missing_file(connection: psycopg.Connection) -> tuple[str, str]:
    damaged, gone = file_of_a_new_table(connection, "damaged"), file_of_a_new_table(connection, "gone")
    tusk("dfs", "-put", "-f", "-", damaged, data="no rows " * 100)
    tusk("dfs", "-rm", "-skipTrash", gone)
    return damaged, gone


def copy_in(connection: psycopg.Connection, table: str, lines: str) -> None:
    with connection.cursor().copy(f"COPY {table} FROM STDIN (FORMAT csv)") as rows:
        rows.write(lines)


def test_unknown_names_are_answered_with_the_nearest() -> None:
    with session() as connection:
        connection.execute("CREATE TABLE customers (surname text)")
        for sql, code, nearest in (("SELECT * FROM custmers", "42P01", "customers"), ("SELECT surnme FROM customers", "42703", "surname"),
                                   ("SELECT uper(surname) FROM customers", "42883", "upper"), ("INSERT INTO customers (surnme) VALUES ('')", "42703", "surname"),
                                   ("UPDATE customers SET surnme = ''", "42703", "surname")):
            with refused(connection, code, nearest):
                connection.execute(sql)


def test_files_of_a_table_that_are_damaged_or_gone_are_named() -> None:
    with session() as connection:
        damaged, gone = damaged_and_missing_file(connection)
        for mode in ("interactive", "batch"):
            connection.execute(f"SET tusk.mode = {mode}")
            with refused(connection, "XX001", damaged):
                connection.execute("SELECT sum(i) FROM damaged")
            with refused(connection, "58P01", gone):
                connection.execute("SELECT sum(i) FROM gone")


def test_a_log_with_a_newer_protocol_is_neither_read_nor_written() -> None:
    with session() as connection:
        file_of_a_new_table(connection, "newer")
        newer = json.dumps({"protocol": {"minReaderVersion": 9, "minWriterVersion": 9}})
        tusk("dfs", "-put", "-", f"{FOLDER}/newer/_delta_log/{1:020}.json", data=newer + "\n")
        for sql in ("SELECT * FROM newer", "INSERT INTO newer VALUES (1)"):
            with refused(connection, "0A000", "9"):
                connection.execute(sql)
        tusk("dfs", "-rm", "-r", "-skipTrash", f"{FOLDER}/newer")


def test_a_copy_whose_lines_differ_leaves_no_row() -> None:
    with session() as connection:
        connection.execute("CREATE TABLE uneven (a int, b int)")
        with refused(connection, "22P04", "200001"):
            copy_in(connection, "uneven", "1,2\n" * 200_000 + "1,2,3\n")
        expect("rows", connection.execute("SELECT count(*) FROM uneven").fetchone(), (0,))


def test_a_copy_without_room_leaves_no_row() -> None:
    with session() as connection:
        connection.execute("CREATE TABLE cramped (a int)")
        lines = "".join(f"{number}\n" for number in range(500_000))
        tusk("dfsadmin", "-setSpaceQuota", "100k", f"{FOLDER}/cramped")
        with refused(connection, "53100", "cramped"):
            copy_in(connection, "cramped", lines)
        tusk("dfsadmin", "-clrSpaceQuota", f"{FOLDER}/cramped")
        copy_in(connection, "cramped", lines)
        expect("rows", connection.execute("SELECT count(*) FROM cramped").fetchone(), (500_000,))


def test_brackets_without_end_are_refused() -> None:
    with session() as connection, refused(connection, "54001"):
        connection.execute(f"SELECT {'(' * 100_000}1{')' * 100_000}")


def test_clients_that_rest_after_a_copy_leave_the_workers_to_others() -> None:
    with session() as first, ExitStack() as others:
        first.execute("CREATE TABLE loaded (a int)")
        setting = int(json.loads(tusk("config", "--json", "sql.workers"))[0]["value"])
        clients = (setting or max(len(os.sched_getaffinity(0)), 4)) + 1
        for _ in range(clients):
            copy_in(others.enter_context(session()), "loaded", "1\n")
        expect("rows", first.execute("SELECT count(*) FROM loaded").fetchone(), (clients,))


def test_what_is_damaged_can_be_dropped() -> None:
    with session() as connection:
        damaged_and_missing_file(connection)
        connection.execute(f"DROP SCHEMA {SCHEMA} CASCADE")
        expect("tables", connection.execute("SELECT count(*) FROM pg_tables WHERE schemaname = %s", (SCHEMA,)).fetchone(), (0,))
