"""Commits whose checks are part of their step, and transactions that keep their tables. PostgreSQL's locks give the expected results."""
from __future__ import annotations

import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest
from checks import SCHEMA, database
from local_cluster import BIN

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("only_tusk", "schema")]
ROUNDS = 6
FOLDER = f"/user/tusk/warehouse/{SCHEMA}"
SWAP = "CREATE TABLE new AS SELECT 2 AS n; ALTER TABLE t RENAME TO old; ALTER TABLE new RENAME TO t"
LEVELS = ["READ COMMITTED", "REPEATABLE READ"]


def connect(user=None):
    connection = psycopg.connect(dbname=database(), user=user, autocommit=True, connect_timeout=20)
    connection.execute(f"SET search_path = {SCHEMA}")
    return connection


def one(connection, query):
    return connection.execute(query).fetchone()[0]


def sqlstate(connection, statement):
    try:
        connection.execute(statement)
    except psycopg.Error as error:
        return error.sqlstate
    return None


def dfs(*words):
    return subprocess.run([BIN / "tusk", "dfs", *words], check=True, capture_output=True, text=True).stdout


def commit_together(*transactions):
    """Returns the SQLSTATE of each commit."""
    ready = threading.Barrier(len(transactions), timeout=60)

    def run(statements):
        with connect() as connection:
            connection.execute(f"BEGIN; {statements}")
            ready.wait()
            return sqlstate(connection, "COMMIT")

    with ThreadPoolExecutor(len(transactions)) as pool:
        return list(pool.map(run, transactions))


@pytest.mark.parametrize(("first", "second"), [
    ("INSERT INTO u TABLE t", "TRUNCATE t; INSERT INTO audit SELECT count(*) FROM u"),
    ("TRUNCATE u; INSERT INTO u VALUES (1)", "TRUNCATE u; INSERT INTO u VALUES (2)"),
    ("CREATE VIEW v AS TABLE t", "DROP TABLE t"),
    ("CREATE VIEW v AS TABLE t", "ALTER TABLE t RENAME TO old"),
    ("CREATE VIEW v AS SELECT n FROM t", "ALTER TABLE t RENAME n TO m"),
    ("CREATE TABLE v (m mood)", "DROP TYPE mood"),
    ("CREATE TABLE v AS SELECT 'ok'::mood AS m", "ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'"),
    ("INSERT INTO amounts VALUES (-1)", "ALTER DOMAIN amount ADD CHECK (VALUE > 0)"),
    ("INSERT INTO amounts VALUES (NULL)", "ALTER DOMAIN amount SET NOT NULL"),
    ("CREATE TABLE v AS SELECT (-1)::amount AS n", "ALTER DOMAIN amount ADD CHECK (VALUE > 0)"),
    ("INSERT INTO ranges VALUES (1)", "CREATE TABLE low PARTITION OF ranges FOR VALUES FROM (0) TO (10)"),
    ("CREATE TABLE racing.v (n int)", "DROP SCHEMA racing"),
    ("CREATE TABLE racing.v (n int)", "DROP SCHEMA racing CASCADE"),
])
def test_of_two_commits_that_exclude_each_other_exactly_one_succeeds(first, second):
    with connect() as connection:
        for round_number in range(ROUNDS):
            connection.execute(f"DROP SCHEMA IF EXISTS {SCHEMA}, racing CASCADE; CREATE SCHEMA {SCHEMA}; CREATE SCHEMA racing")
            connection.execute("CREATE TABLE t AS SELECT 1 AS n; CREATE TABLE u (n int); CREATE TABLE audit (n bigint); CREATE TYPE mood AS ENUM ('ok')")
            if "amount" in second:
                connection.execute("CREATE DOMAIN amount AS int; CREATE TABLE amounts (n amount)")
            if "ranges" in second:
                connection.execute("CREATE TABLE ranges (n int) PARTITION BY RANGE (n); CREATE TABLE rest PARTITION OF ranges DEFAULT")
            if round_number < 2:
                early, late = (first, second) if round_number == 0 else (second, first)
                connection.execute(f"BEGIN; {late}")
                outcomes = [*commit_together(early), sqlstate(connection, "COMMIT")]
            else:
                outcomes = commit_together(first, second)
            assert sorted(outcomes, key=str) == ["40001", None], f"round {round_number}"
        connection.execute("DROP SCHEMA IF EXISTS racing CASCADE")


def test_an_open_transaction_does_not_bring_back_a_dropped_schema():
    with connect() as first, connect() as second:
        second.execute("CREATE SCHEMA racing")
        first.execute("BEGIN; CREATE TABLE racing.t AS SELECT 1 AS n")
        second.execute("DROP SCHEMA racing")
        assert sqlstate(first, "INSERT INTO racing.t VALUES (2)") == "40001"
        assert one(second, "SELECT to_regnamespace('racing')") is None


def test_simultaneous_grants_are_all_kept():
    with connect() as connection:
        for _ in range(ROUNDS):
            connection.execute("DROP TABLE IF EXISTS t; CREATE TABLE t AS SELECT 1 AS n")
            privileges = ["INSERT", "UPDATE", "DELETE"]
            assert commit_together(*[f"GRANT {privilege} ON t TO ann" for privilege in privileges]) == [None] * 3
            assert [one(connection, f"SELECT has_table_privilege('ann', 't', '{privilege}')") for privilege in privileges] == [True] * 3


def test_a_failed_commit_changes_no_privilege():
    with connect() as first, connect() as second:
        first.execute("CREATE TABLE t AS SELECT 1 AS n")
        first.execute("BEGIN; GRANT INSERT ON t TO ann; CREATE TABLE taken (n int)")
        second.execute("CREATE TABLE taken (n int)")
        assert sqlstate(first, "COMMIT") == "42P07"
        assert "ann" not in dfs("-getfacl", "-R", f"{FOLDER}/t")


@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize("change", [SWAP, f"{SWAP}; DROP TABLE old", "DROP TABLE t; CREATE TABLE t AS SELECT 2 AS n", "TRUNCATE t",
                                    "ALTER TABLE t ALTER n TYPE bigint USING n + 1"])
def test_a_transaction_that_only_reads_keeps_its_rows_of_all_tables(level, change):
    with connect() as owner, connect("ann") as reader:
        owner.execute(f"GRANT USAGE ON SCHEMA {SCHEMA} TO ann; CREATE TABLE t AS SELECT 1 AS n; CREATE TABLE u AS TABLE t")
        owner.execute("GRANT ALL ON t, u TO ann")
        for first_read in "u", "t":
            reader.execute(f"BEGIN ISOLATION LEVEL {level}")
            before = one(reader, "SELECT (SELECT sum(n) FROM t)"), one(owner, "SELECT sum(n) FROM u")
            owner.execute(f"DROP TABLE IF EXISTS old; {change}; INSERT INTO u VALUES (10); GRANT ALL ON t TO ann")
            assert one(reader, f"SELECT sum(n) FROM {first_read}") == before[first_read == "u"]
            assert reader.execute("SELECT (SELECT sum(n) FROM t), (SELECT sum(n) FROM u)").fetchone() == before
            assert sqlstate(reader, "COMMIT" if first_read == "u" else "INSERT INTO u VALUES (0); COMMIT") == (None if first_read == "u" else "40001")
            reader.execute("ROLLBACK")


def test_a_snapshot_has_the_names_of_tables_that_it_reads_only_later():
    with connect() as writer, connect() as reader:
        writer.execute("CREATE TABLE t AS SELECT 1 AS n")
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        for _ in range(2):
            writer.execute(SWAP)
            writer.execute("DROP TABLE old")
        assert one(reader, "SELECT sum(n) FROM t") == 1
        reader.execute("COMMIT")
        assert one(reader, "SELECT sum(n) FROM t") == 2


def test_former_rows_that_are_gone_are_a_conflict():
    with connect() as writer, connect() as reader:
        writer.execute("CREATE TABLE t AS SELECT 1 AS n")
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t")
        writer.execute(SWAP)
        dfs("-rm", "-r", "-skipTrash", f"{FOLDER}/old")
        assert sqlstate(reader, "TABLE t") == "40001"


def test_dependents_count_although_the_user_cannot_see_them():
    with connect() as root, connect("ann") as ann:
        root.execute(f"GRANT ALL ON SCHEMA {SCHEMA} TO ann; CREATE SCHEMA closed; REVOKE ALL ON SCHEMA closed FROM PUBLIC")
        try:
            ann.execute("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)")
            root.execute("CREATE TABLE closed.child (id int REFERENCES t ON DELETE CASCADE); INSERT INTO closed.child VALUES (1)")
            assert sqlstate(ann, "DELETE FROM t") == "42501"
            assert sqlstate(ann, "TRUNCATE t") == "0A000"
            root.execute("DROP TABLE closed.child; CREATE VIEW closed.v AS TABLE t")
            assert sqlstate(ann, "DROP TABLE t") == "2BP01"
        finally:
            root.execute("DROP SCHEMA closed CASCADE")


def test_a_view_that_was_copied_as_a_file_is_a_dependent_at_once():
    with connect() as connection:
        connection.execute("CREATE TABLE t (id int); CREATE VIEW v AS TABLE t")
        dfs("-mv", f"{FOLDER}/v", f"/{SCHEMA}_view")
        connection.execute("BEGIN; DROP TABLE t; ROLLBACK")
        dfs("-mv", f"/{SCHEMA}_view", f"{FOLDER}/copy")
        assert sqlstate(connection, "DROP TABLE t") == "2BP01"


@pytest.mark.parametrize("retirement", ["DROP TABLE u", "ALTER TABLE u RENAME TO old"])
def test_a_transaction_that_retires_a_table_unread_does_not_miss_the_rows_of_its_last_user(retirement):
    with connect() as connection:
        connection.execute("CREATE TABLE t (n int); CREATE TABLE u (n int); CREATE TABLE audit (n bigint)")
        connection.execute(f"BEGIN; {retirement}; INSERT INTO audit SELECT count(*) FROM t")
        assert commit_together("INSERT INTO u VALUES (1); INSERT INTO t VALUES (1)") == [None]
        assert sqlstate(connection, "COMMIT") == "40001"


@pytest.mark.parametrize("level", LEVELS)
def test_readers_see_whole_tables_while_swaps_race_with_their_lookups(level):
    def swap(connection):
        for _ in range(40):
            connection.execute("BEGIN; CREATE TABLE new AS SELECT generate_series(1, 50) AS n; ALTER TABLE t RENAME TO old; ALTER TABLE new RENAME TO t; COMMIT")
            connection.execute("DROP TABLE old")

    def read(swaps):
        answers = set()
        with connect() as connection:
            while not swaps.done():
                connection.execute(f"BEGIN ISOLATION LEVEL {level}")
                try:
                    answers.add((one(connection, "SELECT count(*) FROM t"), one(connection, "SELECT sum(n) FROM t")))
                except psycopg.errors.SerializationFailure:
                    answers.add("40001")
                connection.execute("ROLLBACK")
        return answers

    with connect() as writer, ThreadPoolExecutor(3) as pool:
        writer.execute("CREATE TABLE t AS SELECT generate_series(1, 50) AS n")
        swaps = pool.submit(swap, writer)
        answers = pool.map(read, [swaps] * 2)
        with connect() as connection:
            while not swaps.done():
                assert one(connection, "SELECT sum(n) FROM t") == 1275
        assert set().union(*answers) - {"40001"} == {(50, 1275)}
        swaps.result()
