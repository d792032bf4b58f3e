"""Pruning skips files, and never a row. Expected rows come from the same condition in the select list, where it prunes nothing.

TUSK_TEST_QUERIES is the number of random queries.
"""
import datetime as dt
import json
import os
import random
import re
import unittest
from collections.abc import Iterator
from decimal import Decimal
from typing import Any, ClassVar

import psycopg
import pyarrow as pa
import pytest
from deltalake import write_deltalake
from local_cluster import LocalCluster, seeded_random
from pruning_values import COLUMNS, PORTABLE, literal, random_condition, random_file

pytestmark = pytest.mark.ci
QUERIES = int(os.environ.get("TUSK_TEST_QUERIES", "200"))
QUERIES_PER_TABLE, FILES, ROWS = 250, 12, 5
cluster: LocalCluster
session: psycopg.Connection


@pytest.fixture(scope="module", autouse=True)
def cluster_and_session() -> Iterator[None]:
    global cluster, session
    with LocalCluster("--set", "sql.interactive_bytes=1m", nodes=1) as cluster, connect() as session, connect() as other:
        sql("SET timezone = 'America/New_York'")
        # The gateway does not compact files while a transaction is open.
        other.execute("BEGIN")
        yield


def connect() -> psycopg.Connection:
    host, port = cluster.sql_address()
    return psycopg.connect(host=host, port=port, dbname="tusk", autocommit=True, prepare_threshold=None)


def sql(*statements: str) -> list[Any]:
    """Returns the first column of the last statement."""
    for statement in statements:
        cursor = session.execute(statement.encode())
    return [row[0] for row in cursor.fetchall()] if cursor.description else []


def attach(name: str) -> None:
    cluster.tusk("dfs", "-put", cluster.scratch / name, f"/{name}")
    sql(f"CREATE TABLE {name} () WITH (location = 'dfs:///{name}')")


def edit_additions(name: str, **fields: Any) -> None:
    for log in (cluster.scratch / name / "_delta_log").glob("*.json"):
        actions = map(json.loads, log.read_text().splitlines())
        log.write_text("".join(json.dumps({"add": action["add"] | fields} if "add" in action else action) + "\n" for action in actions))


class Case(unittest.TestCase):
    def tearDown(self) -> None:
        sql("RESET tusk.mode")


class RandomQueries(Case):
    def test_tables_of_tusk(self) -> None:
        rng = seeded_random("tables of Tusk")
        for done in range(0, QUERIES // 2, QUERIES_PER_TABLE):
            table = f"own{done}"
            columns = ", ".join(f"{name} {column.sql_type}" for name, column in COLUMNS.items())
            sql(f"""CREATE TABLE {table} (id integer, {columns}) PARTITION BY LIST (p)
                    WITH (delta.enableDeletionVectors = true, "delta.columnMapping.mode" = 'name')""")
            for number in range(FILES):
                file = random_file(rng, ROWS)
                rows = [f"({number * ROWS + row}, {', '.join(literal(name, file[name][row]) for name in COLUMNS)})" for row in range(ROWS)]
                sql(f"INSERT INTO {table} (id, {', '.join(COLUMNS)}) VALUES {', '.join(rows)}")
                if number == 2:
                    sql(f"ALTER TABLE {table} RENAME i TO old", f"ALTER TABLE {table} ADD i smallint")
            sql(f"DELETE FROM {table} WHERE id % 9 = 0")
            self.compare(rng, table, list(COLUMNS), min(QUERIES // 2 - done, QUERIES_PER_TABLE))

    def test_tables_of_deltalake(self) -> None:
        rng = seeded_random("tables of deltalake")
        for done in range(0, QUERIES // 2, QUERIES_PER_TABLE):
            table = f"foreign{done}"
            for number in range(FILES):
                file = random_file(rng, ROWS)
                columns = {name: pa.array(file[name], COLUMNS[name].arrow_type) for name in PORTABLE}
                rows = pa.table({"id": range(number * ROWS, (number + 1) * ROWS)} | columns)
                write_deltalake(cluster.scratch / table, rows, mode="append", partition_by="p")
                if number == 0:
                    edit_additions(table, stats=None)
            attach(table)
            self.compare(rng, table, PORTABLE, min(QUERIES // 2 - done, QUERIES_PER_TABLE))

    def compare(self, rng: random.Random, table: str, names: list[str], queries: int) -> None:
        sql(f"CREATE TABLE keys_{table} AS SELECT * FROM {table}")
        for number in range(queries):
            condition = random_condition(rng, rng.choice([names, names, names, ["p"]]))
            if number % 4 == 0:
                key = rng.choice([*names, "p", "p"])
                keys = f"FROM keys_{table} AS k WHERE k.id % 20 = {rng.randrange(21)}"
                condition = rng.choice([f"{key} IN (SELECT {key} {keys})", f"{key} IN (SELECT {key} {keys} AND {condition})",
                                        f"NOT EXISTS (SELECT {keys} AND k.{key} = a.{key})",
                                        f"EXISTS (SELECT {keys} AND k.{key} IS NOT DISTINCT FROM a.{key})"])
            mode = "batch" if number % 20 < 2 else "auto"
            with self.subTest(table=table, condition=condition, mode=mode):
                marked = sql("RESET tusk.mode", f"SELECT CASE WHEN {condition} THEN id END FROM {table} AS a")
                expected = sorted(row for row in marked if row is not None)
                rows = f"FROM {table} AS a WHERE {condition}"
                if number % 3 == 0:
                    self.assertEqual(sql(f"SELECT count(*) {rows}"), [len(expected)])
                    self.assertEqual(sql(f"SELECT id, s, l {rows} ORDER BY id LIMIT 3"), expected[:3])
                self.assertEqual(sorted(sql(f"SET tusk.mode = {mode}", f"SELECT id {rows}")), expected)


class Statistics(Case):
    def test_inexact_bounds_of_other_writers_lose_no_row(self) -> None:
        cases = {"cut": ("abcdef", "abc", "abc"), "utf16": ("ab😀", "ab", "ab\ufffd"), "surrogate": ("ab😀", "ab?", "ab?\ufffd"),
                 "widened_real": (0.699999988079071, 0.7, 0.7), "nan": (float("nan"), 1, 2), "nan_text": (1.0, "NaN", "NaN"),
                 "saturated": (Decimal(10**25), 0, 2**63 - 1), "swapped": (5, 9, 1), "rounded": (2**53 + 1, 2.0**53, 2.0**53),
                 "seconds": (dt.datetime(2026, 1, 1, 0, 0, 0, 999999), "2026-01-01T00:00:00", "2026-01-01T00:00:00"),
                 "zoned": (dt.datetime(2026, 1, 1, tzinfo=dt.UTC), "2025-12-31T16:00:00.000-08:00", "2025-12-31T16:00:00.000-08:00"),
                 "widened_date": (dt.datetime(2026, 1, 1), "2026-01-01", "2026-01-01"), "julian": (dt.date(1500, 1, 10), "1500-01-01", "1500-01-01")}
        values, lows, highs = ({name: case[part] for name, case in cases.items()} for part in range(3))
        write_deltalake(cluster.scratch / "inexact", pa.Table.from_pylist([values]))
        edit_additions("inexact", stats=json.dumps({"minValues": lows, "maxValues": highs}))
        attach("inexact")
        self.assertEqual([name for name, value in values.items() if sql(f"SELECT count(*) FROM inexact WHERE {name} = '{value}'") != [1]], [])

    def test_bounds_cover_all_row_groups_of_a_file(self) -> None:
        triples = [("'m'", "''", "'z'"), ("'m'", "repeat('z', 20000)", "'a'"), ("'m'", "repeat(chr(1114111), 300)", "'a'"), ("NULL", "'b'", "'a'"),
                   ("false", "true", "false"), ("true", "NULL", "false"), ("1::numeric(30,2)", "-300::numeric(30,2)", "256::numeric(30,2)"),
                   ("1::float8", "'NaN'", "-1"), ("1::float8", "'-inf'", "2"), ("date '2026-01-01'", "'infinity'", "'2030-01-01 BC'"),
                   ("timestamp '2026-01-01'", "'12026-01-01'", "'2030-01-01 BC'"), ("1", "NULL", "-1")]
        columns = [f"CASE i WHEN 1 THEN {a} WHEN 130000 THEN {b} WHEN 260000 THEN {c} END AS c{n}" for n, (a, b, c) in enumerate(triples)]
        sql("SET tusk.mode = interactive", f"CREATE TABLE grouped AS SELECT {', '.join(columns)} FROM generate_series(1, 260000) AS t (i)")
        for number, triple in enumerate(triples):
            for value in set(triple) - {"NULL"}:
                self.assertEqual(sql(f"SELECT count(*) FROM grouped WHERE c{number} = {value}"), [triple.count(value)], (triple, value))


class SkippedFiles(Case):
    """The table claims 20 days of 1 MB each. Only the files of days 7 and 12 exist, so a query that opens another fails."""

    @classmethod
    def setUpClass(cls) -> None:
        rows = [{"id": n, "day": n // 10, "name": f"n{n:03}", "price": Decimal(n) / 4, "at": dt.datetime(2026, 1, 1 + n // 10, tzinfo=dt.UTC),
                 "flag": n // 10 == 7, "note": "x" if n == 75 else None} for n in range(200)]
        write_deltalake(cluster.scratch / "events", pa.Table.from_pylist(rows), partition_by="day")
        edit_additions("events", size=1_000_000)
        for file in (cluster.scratch / "events").glob("day=*/*"):
            if file.parent.name not in ("day=7", "day=12"):
                file.unlink()
        attach("events")
        sql("CREATE TABLE days AS SELECT i AS day, i * 10 AS first_id, i IN (7, 12) AS is_free FROM generate_series(0, 19) AS t (i)")

    def test_conditions_skip_files(self) -> None:
        sql("SET tusk.mode = interactive")
        for condition, count in {"id = 75": 1, "id IN (75, 125, 999)": 2, "id > 69 AND id < 80": 10, "day = 12 OR id = 75": 11, "name = 'n075'": 1,
                                 "name LIKE 'n07%'": 10, "price BETWEEN 18 AND 18.5": 3, "at = '2026-01-08Z'": 10, "flag": 10, "id IS NULL": 0,
                                 "note IS NOT NULL": 1, "day <> 0 AND 70 / day = 10": 10, "id = (SELECT min(first_id) FROM days WHERE is_free)": 1}.items():
            with self.subTest(condition):
                self.assertEqual(len(sql(f"SELECT id FROM events WHERE {condition}")), count)

    def test_a_prepared_statement_prunes_for_each_execution(self) -> None:
        for key in (75, 125, 76):
            self.assertEqual(session.execute("SELECT id FROM events WHERE id = %s", [key], prepare=True).fetchall(), [(key,)])
            self.assertEqual(session.execute("SELECT count(*) FROM events WHERE day < %s", [key - 70], prepare=True).fetchall(), [(min(key - 70, 20) * 10,)])

    def test_the_keys_of_a_dimension_skip_files(self) -> None:
        for mode in ("interactive", "batch"):
            sql(f"SET tusk.mode = {mode}")
            self.assertEqual(sql("SELECT sum(id) FROM events JOIN days USING (day) WHERE is_free"), [745 + 1245])
            self.assertEqual(sql("SELECT sum(id) FROM events JOIN days ON id = first_id WHERE is_free"), [70 + 120])

    def test_the_mode_follows_from_the_files_that_are_read(self) -> None:
        for query, mode in {"id FROM events": "batch", "id FROM events WHERE id = 75": "interactive", "id FROM events WHERE day < 2": "batch",
                            "id FROM events LIMIT 1": "interactive", "id FROM events WHERE id % 99 = 98 LIMIT 1": "batch",
                            "id FROM events ORDER BY name LIMIT 1": "batch", "count(*) FROM events": "interactive"}.items():
            self.assertEqual(sql(f"EXPLAIN SELECT {query}")[-1], f"Mode: {mode}", query)
        self.assertIn("Files: 1 of 20", "".join(sql("EXPLAIN SELECT id FROM events WHERE id = 75")))

    def test_tasks_follow_from_the_files_that_are_read(self) -> None:
        write_deltalake(cluster.scratch / "large", pa.table({"id": range(20), "day": range(20)}), partition_by="day")
        edit_additions("large", size=256 << 20)
        attach("large")
        for rest, tasks in {"": 20, "WHERE id < 5": 5, "JOIN days USING (day) WHERE is_free": 2, "JOIN days ON id = first_id": 2,
                            "JOIN days USING (day) WHERE first_id / 40 = 1": 4, "LEFT JOIN days ON id = first_id": 20}.items():
            plan = "".join(sql(f"EXPLAIN SELECT sum(id) FROM large {rest}"))
            self.assertEqual(re.findall(r"level 0, (\d+) task", plan), [str(tasks)], rest)

    def test_counts_and_deletes_of_partitions_use_only_the_log(self) -> None:
        self.assertEqual(sql("SET tusk.mode = batch", "SELECT count(*) FROM events"), [200])
        self.assertEqual(sql("RESET tusk.mode", "SELECT count(*) FROM events WHERE day % 2 = 0 AND day IN (1, 2, 8)"), [20])
        with session.transaction(force_rollback=True):
            self.assertEqual(session.execute("DELETE FROM events WHERE day <> 7").rowcount, 190)
            self.assertEqual(sorted(sql("SELECT id FROM events")), list(range(70, 80)))

    def test_a_delete_of_a_partition_conflicts_with_a_change_in_it(self) -> None:
        sql("CREATE TABLE shared (id integer, day integer) PARTITION BY LIST (day) WITH (delta.enableDeletionVectors = true)",
            "INSERT INTO shared SELECT i, i / 10 FROM generate_series(0, 19) AS t (i)")
        with connect() as other, self.assertRaises(psycopg.errors.SerializationFailure), session.transaction():
            sql("DELETE FROM shared WHERE day = 0")
            other.execute("UPDATE shared SET day = 1 WHERE id = 3")
        self.assertEqual(session.execute("DELETE FROM shared WHERE day = 0").rowcount, 9)
        self.assertEqual(sorted(sql("SELECT id FROM shared")), [3, *range(10, 20)])


class DaysOfTimestamps(Case):
    """Each file has the rows of a few hours around a change of the clocks, or of an ordinary day."""

    # Havana's clocks go back to midnight, and those of St. John's went back across it. Sao Paulo has skipped midnight, Apia a whole
    # day, and Lord Howe Island skips half an hour.
    CHANGES: ClassVar = {"America/New_York": "2026-03-08 07:00", "America/Havana": "2026-11-01 05:00", "America/St_Johns": "2006-10-29 02:31",
                         "America/Sao_Paulo": "2018-11-04 03:00", "Pacific/Apia": "2011-12-30 10:00", "Australia/Lord_Howe": "2026-10-03 15:30",
                         "Asia/Kathmandu": "2025-12-31 18:15"}

    def test_no_row_is_lost_around_a_change_of_the_clocks(self) -> None:
        rng = seeded_random("days of timestamps")
        for number, (zone, change) in enumerate(self.CHANGES.items()):
            table = f"around{number}"
            sql(f"SET timezone = '{zone}'", f"CREATE TABLE {table} (id integer, p integer, z timestamptz, t timestamp, d date) PARTITION BY LIST (p)",
                f"""INSERT INTO {table} SELECT i, (i + 100) / 3, z, z, z FROM (SELECT i, timestamptz '{change}Z' + interval '10 min' * i
                    * CASE WHEN abs(i) > 15 THEN 10 ELSE 1 END AS z FROM generate_series(-24, 24) AS t (i)) AS times""")
            operands = ["z::date", "z::timestamp", "t::date", "t::timestamptz", "d::timestamptz", "(z AT TIME ZONE 'America/St_Johns')::date",
                        f"(t AT TIME ZONE '{zone}')", "date_trunc('day', z, 'America/Havana')", "date_trunc('month', d)", "date_trunc('day', z)::date",
                        *(f"date_trunc('{unit}', {column})" for unit in ("hour", "day", "week", "year") for column in "zt")]
            for operand in operands:
                values = [f"'{value}'" for value in sql(f"SELECT DISTINCT ({operand})::text FROM {table} ORDER BY 1")]
                tests = [f"{operator} {rng.choice(values)}" for operator in rng.sample(["=", "<>", "<", "<=", ">", ">="], 2)]
                tests.append(rng.choice(["IN ({}, {})", "BETWEEN {} AND {}"]).format(*sorted(rng.choices(values, k=2))))
                for test in tests:
                    with self.subTest(zone=zone, condition=f"{operand} {test}"):
                        marked = sql(f"SELECT CASE WHEN {operand} {test} THEN id END FROM {table}")
                        self.assertEqual(sorted(sql(f"SELECT id FROM {table} WHERE {operand} {test}")), sorted(set(marked) - {None}))

    def test_only_the_files_of_the_day_are_read(self) -> None:
        sql("SET timezone = 'Asia/Tokyo'", "CREATE TABLE daily (p integer, z timestamptz, t timestamp) PARTITION BY LIST (p)",
            "INSERT INTO daily SELECT i / 24, t, t FROM generate_series(0, 959) AS s (i), LATERAL (SELECT timestamp '2026-01-01' + i * interval '1 hour') AS l (t)")
        days = {"= '2026-01-03'": 1, "< '2026-01-03'": 2, "<= '2026-01-03'": 3, "> '2026-02-03'": 6, ">= '2026-02-03'": 7, "<> '2026-01-03'": 39,
                "BETWEEN '2026-01-03' AND '2026-01-05'": 3, "IN ('2026-01-03', '2026-02-03')": 2}
        operands = ["z::date", "t::date", "date_trunc('day', z)", "date_trunc('day', t)", "(z AT TIME ZONE 'Asia/Seoul')::date"]
        conditions = {f"{operand} {test}": count for operand in operands for test, count in days.items()}
        for condition, count in (conditions | {"date_trunc('month', z) = '2026-02-01'": 9}).items():
            with self.subTest(condition):
                self.assertIn(f"Files: {count} of 40", "".join(sql(f"EXPLAIN SELECT t FROM daily WHERE {condition}")))
        for mode in ("interactive", "batch"):
            self.assertEqual(sql(f"SET tusk.mode = {mode}", "SELECT count(t) FROM daily WHERE z::date = '2026-01-03'"), [24])

    def tearDown(self) -> None:
        sql("SET timezone = 'America/New_York'")
        super().tearDown()
