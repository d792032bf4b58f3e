"""Several sessions at once, with psycopg 3: snapshots, enforced keys and definitions that two sessions change."""
from __future__ import annotations

import subprocess
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest
from checks import SCHEMA, database, expect
from local_cluster import BIN
from psycopg import errors

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("only_tusk", "schema")]
TUSK = str(BIN / "tusk")
ROUNDS = 8
INSERT = "INSERT INTO t VALUES (3, 0)"
ACCOUNT = "CREATE TABLE account AS SELECT 1 AS id, 100 AS amount; CREATE TABLE journal (amount int)"
REBUILD = "ALTER TABLE t RENAME TO old; CREATE TABLE t AS TABLE old"


def connect(user: str | None = None) -> psycopg.Connection:
    connection = psycopg.connect(dbname=database(), user=user, autocommit=True, connect_timeout=20)
    connection.execute(f"SET search_path = {SCHEMA}")
    return connection


def one(connection: psycopg.Connection, query: str) -> object:
    return (connection.execute(query).fetchone() or [None])[0]


def sqlstate(connection: psycopg.Connection, statement: str) -> str | None:
    try:
        connection.execute(statement)
    except psycopg.Error as error:
        return error.sqlstate
    return None


def together(*sessions: Callable[[psycopg.Connection], object]) -> list[object]:
    def start(session: Callable[[psycopg.Connection], object]) -> object:
        with connect() as connection:
            return session(connection)

    with ThreadPoolExecutor(len(sessions)) as pool:
        return list(pool.map(start, sessions))


def test_a_snapshot_holds_while_another_session_moves_amounts() -> None:
    with connect() as connection:
        connection.execute("CREATE TABLE giver AS SELECT 100 AS amount; CREATE TABLE taker AS SELECT 100 AS amount")
    moved = threading.Condition()
    moves, readers = 0, 2

    def move(connection: psycopg.Connection) -> None:
        nonlocal moves
        while readers:
            with connection.transaction():
                connection.execute("UPDATE giver SET amount = amount - 1")
                connection.execute("UPDATE taker SET amount = amount + 1")
            with moved:
                moves += 1
                moved.notify_all()

    def read(connection: psycopg.Connection) -> int:
        nonlocal readers
        seen = set()
        try:
            for _ in range(ROUNDS):
                connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ")
                given = one(connection, "SELECT amount FROM giver")
                # The first of the two may have committed before the snapshot.
                with moved:
                    wanted = moves + 2
                    assert moved.wait_for(lambda: moves >= wanted, 20), "the writer has stopped"  # noqa: B023 - it is called at once
                expect("the total", one(connection, f"SELECT amount + {given} FROM taker"), 200)
                expect("the second read", one(connection, "SELECT amount FROM giver"), given)
                connection.execute("COMMIT")
                seen.add(given)
        finally:
            with moved:
                readers -= 1
        return len(seen)

    expect("different snapshots", together(move, read, read)[1:], [ROUNDS, ROUNDS])


def test_of_sessions_that_commit_the_same_key_exactly_one_succeeds() -> None:
    with connect() as connection:
        connection.execute("CREATE TABLE numbers (id int PRIMARY KEY) WITH (enforce_keys = true)")
        connection.execute("CREATE TABLE words (word text UNIQUE) WITH (enforce_keys = true)")
    sessions = 3
    ready = threading.Barrier(sessions, timeout=20)

    def insert(connection: psycopg.Connection) -> list[str | None]:
        outcomes = []
        for number in range(ROUNDS):
            connection.execute(f"BEGIN; INSERT INTO numbers VALUES ({number}); INSERT INTO words VALUES ('w{number}')")
            ready.wait()
            outcomes.append(sqlstate(connection, "COMMIT"))
        return outcomes

    outcomes = together(*[insert] * sessions)
    for number, round_outcomes in enumerate(zip(*outcomes, strict=True)):
        expect(f"round {number}", sorted(round_outcomes, key=str), ["23505"] * (sessions - 1) + [None])
    with connect() as connection:
        expect("numbers", one(connection, "SELECT array_agg(id ORDER BY id) FROM numbers"), list(range(ROUNDS)))
        expect("words", connection.execute("SELECT count(*), count(DISTINCT word) FROM words").fetchone(), (ROUNDS, ROUNDS))


def test_keys_are_checked_for_a_writer_without_the_privilege_to_read() -> None:
    with connect() as owner, connect("ann") as ann:
        owner.execute(f"GRANT USAGE ON SCHEMA {SCHEMA} TO ann")
        owner.execute("CREATE TABLE private (word text PRIMARY KEY) WITH (enforce_keys = true)")
        # The new key lies between these two, so the file's statistics do not spare the writer from reading it.
        owner.execute("INSERT INTO private VALUES ('hidden'), ('secret'); REVOKE ALL ON private FROM PUBLIC; GRANT INSERT ON private TO ann")
        try:
            ann.execute("INSERT INTO private VALUES ('hidden')")
            raise AssertionError("a duplicate is accepted")
        except errors.UniqueViolation as error:
            expect("the key that a writer without SELECT is told", error.diag.message_detail, None)
        expect("a new key of a writer who cannot read the old rows", sqlstate(ann, "INSERT INTO private VALUES ('new')"), None)
        expect("the same key of the owner", sqlstate(owner, "INSERT INTO private VALUES ('new')"), "23505")


def test_no_label_is_lost_when_two_sessions_add_one() -> None:
    with connect() as first, connect() as second:
        first.execute("CREATE TYPE mood AS ENUM ('ok')")
        first.execute("BEGIN; ALTER TYPE mood ADD VALUE 'first'")
        second.execute("ALTER TYPE mood ADD VALUE 'second'")
        expect("the later commit", sqlstate(first, "COMMIT"), "40001")
        expect("the label", one(first, "SELECT 'second'::mood::text"), "second")


def log_of(table: str) -> list[str]:
    command = [TUSK, "dfs", "-ls", "-C", f"/user/tusk/warehouse/{SCHEMA}/{table}/_delta_log"]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.split()


def test_for_update_fails_a_transaction_whose_rows_another_has_changed() -> None:
    with connect() as first, connect() as second:
        first.execute(ACCOUNT)
        for source in ("account", "(SELECT * FROM account) AS nested"):
            for write in ("UPDATE account SET amount = 0", "INSERT INTO journal VALUES (0)"):
                first.execute(f"BEGIN; SELECT amount FROM {source} FOR UPDATE")
                second.execute("UPDATE account SET amount = amount + 1")
                expect(write, sqlstate(first, f"{write}; COMMIT"), "40001")
                first.execute("ROLLBACK")
        expect("the amount", one(first, "SELECT amount FROM account"), 104)
        expect("the journal", one(first, "SELECT count(*) FROM journal"), 0)


def test_for_update_allows_new_rows_and_writes_no_version() -> None:
    with connect() as first, connect() as second:
        first.execute(ACCOUNT)
        before = log_of("account")
        first.execute("BEGIN; SELECT * FROM account FOR UPDATE; COMMIT")
        first.execute("BEGIN; SELECT * FROM account FOR SHARE; INSERT INTO journal VALUES (1); COMMIT")
        expect("the log", log_of("account"), before)
        for number, write in enumerate(("INSERT INTO journal VALUES (2)", "UPDATE account SET amount = 0")):
            first.execute("BEGIN; SELECT * FROM account FOR UPDATE")
            second.execute(f"INSERT INTO account VALUES ({number + 2}, 5)")
            expect(write, sqlstate(first, f"{write}; COMMIT"), None)
        expect("amounts", one(first, "SELECT array_agg(amount) FROM account"), [0, 0, 0])
        expect("the journal", one(first, "SELECT sum(amount) FROM journal"), 3)


def race(before: str, meanwhile: str, after: str, options: str = "") -> tuple[str | None, object]:
    """Interrupts a transaction on a table t with the ids 1 and 2. Returns the SQLSTATE of its second part, and the final ids."""
    with connect() as first, connect() as second:
        first.execute("DROP TABLE IF EXISTS t, old, new")
        first.execute(f"CREATE TABLE t (id int PRIMARY KEY, n int) {options}; INSERT INTO t VALUES (1, 0), (2, 0)")
        first.execute(f"BEGIN; {before}")
        second.execute(meanwhile)
        outcome = sqlstate(first, after)
        first.execute("ROLLBACK")
        return outcome, one(first, "SELECT array_agg(id ORDER BY id) FROM t")


def test_a_statement_after_a_conflict_fails_at_once() -> None:
    for options in "", "WITH (delta.enableDeletionVectors = true)":
        for after in "SELECT count(*) FROM t", "DELETE FROM t; COMMIT":
            expect(after, race("UPDATE t SET n = 1 WHERE id = 1", "UPDATE t SET id = 4 WHERE id = 2", after, options), ("40001", [1, 4]))
    for before in "ALTER TABLE t RENAME n TO m", "ALTER TABLE t ALTER n TYPE int USING n + 1", "INSERT INTO t VALUES (3) ON CONFLICT DO NOTHING":
        expect(before, race(before, INSERT, "TABLE t"), ("40001", [1, 2, 3]))


def test_a_transaction_goes_on_after_changes_that_are_no_conflict() -> None:
    for before in "UPDATE t SET n = 1", "COMMENT ON TABLE t IS 'x'":
        expect(before, race(before, INSERT, "DELETE FROM t WHERE id > 1; COMMIT"), (None, [1]))
    expect("a new column", race("ALTER TABLE t ADD note text", INSERT, "INSERT INTO t VALUES (4); COMMIT"), (None, [1, 2, 3, 4]))


def test_rebuilding_a_table_loses_no_committed_row() -> None:
    """PostgreSQL makes the insertion wait, and then has all three rows."""
    copy, swap = "CREATE TABLE new AS TABLE t", "DROP TABLE t; ALTER TABLE new RENAME TO t"
    for before, after in [(REBUILD, ""), (REBUILD, "DROP TABLE old"), (f"{REBUILD}; DROP TABLE old", ""), (f"{copy}; {swap}", ""),
                          (f"ALTER TABLE t ADD note text; {copy}", swap), (f"ALTER TABLE t ADD note text; {copy}", "TRUNCATE t; INSERT INTO t TABLE new"),
                          (f"ALTER TABLE t ADD note text; {copy}", "DELETE FROM t; INSERT INTO t TABLE new"),
                          ("ALTER TABLE t ADD note text", "DELETE FROM t WHERE id > 2")]:
        expect(f"{before}; {after}", race(before, INSERT, f"{after}; COMMIT"), ("40001", [1, 2, 3]))
    expect("a deletion", race(REBUILD, "DELETE FROM t WHERE id = 1", "COMMIT"), ("40001", [2]))


def test_rows_from_before_the_lock_or_the_read_do_not_fail_a_rebuild() -> None:
    expect("a read before the lock", race("TABLE t", INSERT, f"{REBUILD}; DROP TABLE old; COMMIT"), (None, [1, 2, 3]))
    expect("a lock before the read", race("ALTER TABLE t RENAME TO old", INSERT, "CREATE TABLE t AS TABLE old; COMMIT"), (None, [1, 2, 3]))
    expect("files in the log", len(log_of("old")), 2)
    expect("a savepoint", race(f"SAVEPOINT s; {REBUILD}; ROLLBACK TO s", INSERT, "INSERT INTO t VALUES (4); COMMIT"), (None, [1, 2, 3, 4]))


def test_a_table_that_has_taken_the_name_is_left_alone() -> None:
    for before, after in ("DROP TABLE t", "COMMIT"), ("ALTER TABLE t RENAME TO old", "COMMIT"), (INSERT, "TABLE t"), (INSERT, "COMMIT"):
        expect(before, race(before, "DROP TABLE t; CREATE TABLE t AS SELECT 7 AS id", after), ("40001", [7]))


def test_transactions_that_a_table_lock_would_keep_apart_conflict() -> None:
    copy = "CREATE TABLE new AS TABLE t"
    expect("a truncation", race(INSERT, "TRUNCATE t", "COMMIT"), ("40001", None))
    expect("a source", race(copy, "ALTER TABLE t ADD m int", "COMMIT"), ("40001", [1, 2]))
    expect("no lock", race(copy, "COMMENT ON TABLE t IS 'x'; CREATE INDEX ON t (n)", "COMMIT"), (None, [1, 2]))
    for strict, outcome in ("off", None), ("on", "40001"):
        expect(strict, race(f"SET tusk.strict_reads = {strict}; TABLE t", "TRUNCATE t", "TABLE t; COMMIT"), (outcome, None))
    reload = "CREATE TABLE old AS SELECT 7 AS id; COMMIT; BEGIN; TRUNCATE t; INSERT INTO t TABLE old"
    expect("a source that grows", race(reload, "INSERT INTO old VALUES (8)", "COMMIT"), (None, [7]))
    expect("each copies the other", race(reload, "INSERT INTO old SELECT id FROM t", "COMMIT"), ("40001", [1, 2]))


def test_a_view_follows_the_renames_of_two_transactions() -> None:
    for drops_view in False, True:
        with connect() as first, connect() as second:
            first.execute("CREATE TABLE one AS SELECT 1 AS n; CREATE TABLE two AS SELECT 2 AS n; CREATE VIEW pair AS TABLE one UNION TABLE two")
            for session, table in (first, "one"), (second, "two"):
                session.execute(f"BEGIN; ALTER TABLE {table} RENAME TO old_{table}; CREATE TABLE {table} AS SELECT 9 AS n")
            first.execute("COMMIT")
            if drops_view:
                first.execute("DROP VIEW pair")
            second.execute("COMMIT")
            if drops_view:
                expect("no view", first.execute("SELECT to_regclass('pair')").fetchall(), [(None,)])
            else:
                expect("the old tables", first.execute("TABLE pair ORDER BY 1").fetchall(), [(1,), (2,)])
            first.execute("DROP TABLE one, two, old_one, old_two CASCADE")


def test_constraints_apply_to_rows_after_the_snapshot() -> None:
    snapshot, enforced = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; TABLE t", "WITH (enforce_keys = true)"
    expect("a new key", race(snapshot, INSERT, INSERT, enforced), ("23505", [1, 2, 3]))
    expect("a freed key", race(snapshot, "DELETE FROM t WHERE id = 2", "INSERT INTO t VALUES (2); COMMIT", enforced), (None, [1, 2]))
    expect("a check", race(snapshot, INSERT, "ALTER TABLE t ADD CHECK (id < 3)"), ("40001", [1, 2, 3]))


def test_two_refreshes_do_not_double_the_rows() -> None:
    with connect() as first, connect() as second:
        first.execute("CREATE TABLE source (n int); CREATE MATERIALIZED VIEW copy AS SELECT n FROM source; INSERT INTO source VALUES (1)")
        first.execute("BEGIN; REFRESH MATERIALIZED VIEW copy")
        second.execute("REFRESH MATERIALIZED VIEW copy")
        expect("the later commit", sqlstate(first, "COMMIT"), "40001")
        expect("rows", one(first, "SELECT count(*) FROM copy"), 1)


def test_only_the_engines_own_syntax_sends_a_notice_unless_the_client_wants_none() -> None:
    with connect() as connection:
        notices: list[str | None] = []
        connection.add_notice_handler(lambda notice: notices.append(notice.message_primary))
        connection.execute("CREATE TEMP VIEW other_dialect AS SELECT * EXCLUDE (a) FROM (VALUES (1, 2)) v (a, b)")
        for statement, count in (("SELECT a, FROM (VALUES (1)) v (a) GROUP BY ALL", 0), ("FROM range(1)", 1), ("TABLE other_dialect", 1),
                                 ("SET client_min_messages = warning; TABLE other_dialect", 0), ("COMMIT", 1),
                                 ("SET client_min_messages = error; COMMIT", 0)):
            notices.clear()
            connection.execute(statement)
            expect(statement, len(notices), count)


def test_a_statement_that_may_differ_from_postgresql_gets_a_warning() -> None:
    with connect() as connection:
        connection.execute("CREATE TABLE t (id serial); CREATE FUNCTION next_id() RETURNS int RETURN (SELECT count(*) FROM t)")
        notices: list[str] = []
        connection.add_notice_handler(lambda notice: notices.append(notice.message_primary or ""))
        for statement, words in (("INSERT INTO t VALUES (next_id())", []), ("SELECT next_id() FROM t FOR UPDATE", []),
                                 ("SELECT nextval('t_id_seq'), currval(lower('T_ID_SEQ')) FROM t", ["currval"]),
                                 ("SELECT id FROM t FOR UPDATE SKIP LOCKED", ["SKIP"]), ("BEGIN; TRUNCATE t RESTART IDENTITY; ROLLBACK", ["ROLLBACK"])):
            notices.clear()
            connection.execute(statement)
            expect(statement, [notice.split()[0] for notice in notices], words)
        connection.execute("INSERT INTO t VALUES (7)")
        for statement in "INSERT INTO t VALUES (next_id()), (next_id())", "UPDATE t SET id = next_id()":
            expect(statement, sqlstate(connection, statement), "0A000")
        expect("currval", sqlstate(connection, "SELECT nextval('t_id_seq'), currval(pg_get_serial_sequence('t', 'id')) FROM t"), "0A000")


def test_every_kind_of_dependent_prevents_a_drop() -> None:
    with connect() as connection:
        connection.execute("CREATE TABLE t (id int PRIMARY KEY); CREATE VIEW early AS TABLE t")
        for change, undo in (("SELECT 1", "SELECT 1"), ("ALTER VIEW early RENAME TO late", "DROP VIEW late"),
                             ("CREATE TABLE child (id int REFERENCES t)", "DROP TABLE child"), ("CREATE TEMP VIEW own AS TABLE t", "DROP VIEW own"),
                             ("CREATE VIEW other_syntax AS SELECT * EXCLUDE (n) FROM t, (SELECT 1 AS n)", "DROP VIEW other_syntax"),
                             ("CREATE TABLE later (id int); ALTER TABLE later ADD FOREIGN KEY (id) REFERENCES t", "DROP TABLE later"),
                             ("CREATE FUNCTION f() RETURNS int RETURN (TABLE t)", "DROP FUNCTION f"), ("BEGIN; CREATE VIEW open AS TABLE t", "ROLLBACK"),
                             (f"CREATE TABLE inside (id int) WITH (location = '/user/tusk/warehouse/{SCHEMA}/t/a=1')", "DROP TABLE inside"),
                             ('CREATE SCHEMA old_name; CREATE VIEW old_name."a/b" AS TABLE t', "SELECT 1"),
                             ("ALTER SCHEMA old_name RENAME TO new_name", "DROP SCHEMA new_name CASCADE")):
            connection.execute(change)
            expect(change, sqlstate(connection, "DROP TABLE t"), "2BP01")
            connection.execute(undo)
        connection.execute("DROP TABLE t")


def test_two_tables_below_one_view_are_rebuilt_at_once_as_dbt_does() -> None:
    def rebuild(name: str) -> None:
        with connect() as session:
            start.wait()
            with session.transaction():
                session.execute(f"CREATE TABLE {name}_new AS TABLE seed")
                session.execute(f"ALTER TABLE {name} RENAME TO {name}_old")
                session.execute(f"ALTER TABLE {name}_new RENAME TO {name}")
            session.execute(f"DROP TABLE IF EXISTS {name}_old CASCADE")

    start = threading.Barrier(2, timeout=60)
    with connect() as session, ThreadPoolExecutor() as pool:
        session.execute("CREATE TABLE seed AS SELECT 1 AS k; CREATE TABLE a AS TABLE seed; CREATE TABLE b AS TABLE seed")
        for _ in range(5 * ROUNDS):
            session.execute(f"CREATE OR REPLACE VIEW both_tables AS TABLE {SCHEMA}.a UNION ALL TABLE {SCHEMA}.b")
            list(pool.map(rebuild, "ab"))
            # The view has followed both tables to their old names, and was dropped with one of them.
            expect("no view", one(session, "SELECT to_regclass('both_tables')"), None)
