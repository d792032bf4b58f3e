"""Advisory locks of several sessions. PostgreSQL passes the same checks."""
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import psycopg
import pytest
from checks import database, expect

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("time_limit")]


def connect():
    return psycopg.connect(dbname=database(), autocommit=True, connect_timeout=20)


def ask(connection, statement):
    """Returns the first value, or the SQLSTATE."""
    try:
        cursor = connection.execute(statement)
    except psycopg.Error as error:
        return error.sqlstate
    return cursor.fetchone()[0] if cursor.description else None


def follow(key, *steps):
    """Each step is a statement of the holder, and whether another session can then have the key."""
    with connect() as holder, connect() as other:
        for statement, is_free in steps:
            ask(holder, statement)
            expect(statement, ask(other, f"SELECT pg_try_advisory_xact_lock({key})"), is_free)


def test_a_session_holds_a_lock_until_it_has_unlocked_it_as_often():
    follow(1, ("SELECT pg_advisory_lock(0, 1)", True), ("BEGIN; SELECT pg_advisory_lock(1), pg_advisory_lock(1); ROLLBACK", False),
           ("SELECT pg_advisory_unlock_shared(1)", False), ("SELECT pg_advisory_unlock(1)", False), ("SELECT pg_advisory_unlock(1)", True),
           ("SELECT pg_advisory_lock_shared(1)", False), ("SELECT pg_advisory_unlock_all()", True),
           ("SELECT 1 FROM pg_advisory_lock(1)", False), ("DISCARD ALL", True),
           ("SELECT count(*) FROM (SELECT pg_advisory_lock(1)) AS unused", False))


def test_a_transactions_lock_ends_with_it_or_with_its_savepoint():
    lock = "SELECT pg_advisory_xact_lock(-2, 2)"
    follow("-2, 2", (lock, True), (f"BEGIN; SAVEPOINT a; {lock}", False), ("SELECT pg_advisory_unlock_all()", False), ("ROLLBACK TO a", True),
           (f"{lock}; RELEASE a; SAVEPOINT b; ROLLBACK TO b", False), ("COMMIT", True), (f"BEGIN; {lock}", False), ("SELECT 1 / 0", True))


def test_a_wait_ends_with_a_timeout_or_when_the_holders_leave():
    with connect() as waiter:
        with ExitStack() as stack:
            for _ in range(5):
                expect("shared", ask(stack.enter_context(connect()), "SELECT pg_try_advisory_lock_shared(3)"), True)
            for setting, code in (("lock_timeout", "55P03"), ("statement_timeout", "57014")):
                expect(setting, ask(waiter, f"SET {setting} = 300; SELECT pg_advisory_lock(3)"), code)
        expect("granted", ask(waiter, "SELECT pg_advisory_lock(3)"), "")


def test_one_session_of_a_deadlock_fails():
    with connect() as first, connect() as second, ThreadPoolExecutor() as pool:
        ask(first, "BEGIN; SELECT pg_advisory_xact_lock(4)")
        ask(second, "BEGIN; SELECT pg_advisory_xact_lock(5)")
        expect("answers", sorted(pool.map(ask, (first, second), [f"SELECT pg_advisory_xact_lock({key})" for key in (5, 4)])), ["", "40P01"])


def test_sessions_with_a_lock_take_turns():
    def add_numbers(_):
        with connect() as connection:
            for _ in range(5):
                connection.execute("BEGIN; SELECT pg_advisory_xact_lock(6); INSERT INTO turns SELECT count(*) FROM turns; COMMIT")

    with connect() as connection, ThreadPoolExecutor(6) as pool:
        connection.execute("DROP TABLE IF EXISTS turns; CREATE TABLE turns (n int)")
        list(pool.map(add_numbers, range(6)))
        expect("numbers", ask(connection, "SELECT count(DISTINCT n) FROM turns; DROP TABLE turns"), 30)
