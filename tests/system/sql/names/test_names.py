"""Uses each feature with names and values that need quoting. Each class appends another suffix to all of them.

In a statement, <t> is the name t with the suffix, <text t> is the same as a string, and <regclass t> is a string with the quoted name.
<s> is the test's own schema. A line of a script that begins with a SQLSTATE must fail with it.
"""
import itertools
import json
import re
import unittest
from collections.abc import Iterator
from typing import Any

import name_scripts as scripts
import psycopg
import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster
from postgres_server import PASSWORD, PostgresServer
from subscribed import source_session, tusk_session
from waiting import poll

SCHEMA_NUMBERS = itertools.count()
ALL_ROWS = "SELECT * FROM <t> ORDER BY 1"
Answer = tuple[list[str], list[tuple[Any, ...]]]
cluster: LocalCluster
server: PostgresServer


@pytest.fixture(scope="module", autouse=True)
def servers() -> Iterator[None]:
    global cluster, server
    host = f"{free_subnet()}.1"
    with PostgresServer(host) as server, LocalCluster("--flows", "--set", f"sql.allowed_databases={host}", nodes=1) as cluster:
        server.query("ALTER ROLE writer SUPERUSER")
        yield


def enclose(text: str, quote: str) -> str:
    return quote + text.replace(quote, 2 * quote) + quote


class Plain(unittest.TestCase):
    """A test that also fails here has a cause other than quoting."""

    suffix = "_1"

    def setUp(self) -> None:
        self.schema = f"s{next(SCHEMA_NUMBERS)}{self.suffix}"
        self.tusk = self.enterContext(psycopg.connect(tusk_session(cluster).text, autocommit=True))
        self.postgres = self.enterContext(psycopg.connect(source_session(server).text, autocommit=True))
        self.compare(scripts.SETUP)

    def name(self, stem: str) -> str:
        return self.schema if stem == "s" else stem + self.suffix

    def fill(self, statement: str, quote: str = '"') -> str:
        def replacement(match: re.Match[str]) -> str:
            name = self.name(match[2])
            return {None: enclose(name, quote), "text ": enclose(name, "'"), "regclass ": enclose(enclose(name, quote), "'")}[match[1]]

        return re.sub(r"<(text |regclass )?(\w+)>", replacement, statement)

    def answer(self, connection: psycopg.Connection[Any], statement: str) -> Answer:
        try:
            cursor = connection.execute(self.fill(statement).encode(), prepare=False)
        except psycopg.Error as error:
            error.add_note(self.fill(statement))
            raise
        return ([column.name for column in cursor.description], cursor.fetchall()) if cursor.description else ([], [])

    def execute(self, statement: str) -> list[tuple[Any, ...]]:
        return self.answer(self.tusk, statement)[1]

    def compare(self, script: str) -> None:
        for line in script.strip().splitlines():
            if not line[0].isdigit():
                self.assert_answer(line, line)
                continue
            sqlstate, statement = line.split(" ", 1)
            for connection in self.postgres, self.tusk:
                with self.assertRaises(psycopg.errors.lookup(sqlstate), msg=line):
                    self.answer(connection, statement)

    def assert_answer(self, in_tusk: str, in_postgres: str = ALL_ROWS, *, eventually: bool = False) -> None:
        expected = self.answer(self.postgres, in_postgres)
        if eventually:
            poll(lambda: self.answer(self.tusk, in_tusk) == expected, 120)
        self.assertEqual(self.answer(self.tusk, in_tusk), expected, self.fill(in_tusk))

    def test_queries(self) -> None:
        self.compare(scripts.QUERIES)

    def test_changes(self) -> None:
        self.compare(scripts.CHANGES)

    def test_alterations(self) -> None:
        self.compare(scripts.ALTERATIONS)

    def test_constraints(self) -> None:
        self.compare(scripts.CONSTRAINTS)

    def test_objects(self) -> None:
        self.compare(scripts.OBJECTS)

    def test_partitions(self) -> None:
        self.compare(scripts.PARTITIONS)

    def test_catalog(self) -> None:
        self.compare(scripts.CATALOG)

    def test_query_as_a_job(self) -> None:
        self.execute("SET tusk.mode = 'batch'")
        self.compare("SELECT <c>, sum(<a>.<n>) AS <x> FROM <t> <a> JOIN <t> <b> USING (<c>) GROUP BY 1 ORDER BY 1")

    def test_exported_files(self) -> None:
        for options in "parquet", "csv, HEADER":
            url = enclose(f"dfs:///exports/{type(self).__name__}/it's é.{options.split(',')[0]}", "'")
            self.execute(f"COPY <t> TO {url} (FORMAT {options})")
            self.assert_answer(f"SELECT * FROM {url} ORDER BY 1")

    def test_checkpoint(self) -> None:
        # Every tenth version has a checkpoint.
        self.compare("UPDATE <t> SET <n> = <n> + 1\n" * 12)
        # No worker has the log of the new name in its cache.
        self.execute("ALTER TABLE <t> RENAME TO <u>")
        self.assert_answer("SELECT * FROM <u> ORDER BY 1")

    def test_continuous_views(self) -> None:
        queries = {
            "<sums>": "SELECT <c>, sum(<n>) AS <x> FROM <t> GROUP BY <c>",
            "<latest>": "SELECT DISTINCT ON (<c>) * FROM <t> ORDER BY <c>, <n> DESC",
            "<top>": "SELECT * FROM (SELECT <k>, row_number() OVER (PARTITION BY <c> ORDER BY <n>) AS <x> FROM <t>) <a> WHERE <x> <= 2",
            "<pairs>": "SELECT <a>.<k>, <b>.<n> FROM <t> <a> JOIN <t> <b> ON <a>.<c> = <b>.<c>",
        }
        for view, query in queries.items():
            self.execute(f"CREATE MATERIALIZED VIEW {view} WITH (refresh = 'continuous') AS {query}")
            self.addCleanup(self.execute, f"DROP MATERIALIZED VIEW {view}")
        for change in "INSERT INTO <t> VALUES (4, <text a>, 5), (5, <text b>, 50)", "DELETE FROM <t> WHERE <k> IN (1, 5)":
            self.compare(change)
            for view, query in queries.items():
                self.assert_answer(f"SELECT * FROM {view} ORDER BY 1, 2", f"SELECT * FROM ({query}) q ORDER BY 1, 2", eventually=True)

    def test_model(self) -> None:
        self.execute("CREATE MODEL <m> OPTIONS (model_type = 'logistic_reg', input_label_cols = [<text c>], l2_reg = 0.01) AS SELECT <n>, <c> FROM <t>")
        self.assert_answer("SELECT <k>, <predicted_c> AS <c>, <n> FROM ML.PREDICT(MODEL <m>, TABLE <t>) ORDER BY 1")

    def test_foreign_table(self) -> None:
        self.execute("CREATE EXTENSION IF NOT EXISTS postgres_fdw")
        self.execute(f"CREATE SERVER <s> FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '{server.host}', dbname 'postgres')")
        self.execute(f"CREATE USER MAPPING FOR CURRENT_USER SERVER <s> OPTIONS (user 'writer', password '{PASSWORD}')")
        self.execute("DROP TABLE <t>")
        self.execute("IMPORT FOREIGN SCHEMA <s> FROM SERVER <s> INTO <s>")
        self.execute("INSERT INTO <t> VALUES (4, <text b>, 40)")
        self.assertEqual(self.execute("SELECT <k> FROM <t> WHERE <c> = <text b> ORDER BY 1"), [(3,), (4,)])
        self.compare(ALL_ROWS)

    def test_subscription(self) -> None:
        self.execute("DROP TABLE <t>")
        self.answer(self.postgres, "CREATE PUBLICATION <s> FOR TABLE <t>")
        # The subscription's name is also the slot's, for which PostgreSQL allows no special characters.
        self.execute(f"CREATE SUBSCRIPTION follower CONNECTION '{server.connection}' PUBLICATION <s>")
        self.addCleanup(self.execute, "DROP SUBSCRIPTION follower")
        self.assert_answer("SELECT state FROM pg_stat_subscription_tables", "SELECT 'ready' AS state", eventually=True)
        self.answer(self.postgres, "UPDATE <t> SET <c> = <text c> WHERE <k> = 1; DELETE FROM <t> WHERE <k> = 2")
        self.assert_answer(ALL_ROWS, eventually=True)
        self.assertIn("equal, rows: 2", cluster.tusk("verify", "--subscription", "follower"))

    def test_sqoop(self) -> None:
        source = ["--connect", server.url, "--username", "writer", "--password", PASSWORD, "--table", self.name("t")]
        schema = ["--", "--schema", self.schema]
        cluster.tusk("sqoop", "import", *source, "--hive-import", "--hive-table", self.fill("public.<u>"), *schema)
        self.addCleanup(self.execute, "DROP TABLE public.<u>")
        self.assert_answer("SELECT * FROM public.<u> ORDER BY 1")
        self.answer(self.postgres, "TRUNCATE <t>")
        cluster.tusk("sqoop", "export", *source, "--hcatalog-table", self.fill("public.<u>"), *schema)
        self.compare(ALL_ROWS)

    def test_profile(self) -> None:
        self.execute("CREATE TABLE <u> (<k> integer PRIMARY KEY REFERENCES <t>)")
        report = cluster.tusk("profile", self.fill("<s>.<u>"))
        key, parent = self.answer(self.postgres, "SELECT quote_ident(<text k>), format('%I.%I', <text s>, <text t>)")[1][0]
        self.assertIn(f"unique ({key})", report)
        self.assertIn(f"{key} references {parent} ({key})", report)

    def test_shell(self) -> None:
        self.assertIn(self.name("c"), cluster.tusk("sql", "-c", self.fill(r"\d <s>.<t>")))
        cluster.tusk("sql", "-c", self.fill(r"\copy <s>.<t> (<k>, <c>, <n>) TO 'rows.csv' (FORMAT csv)"))
        self.execute("TRUNCATE <t>")
        cluster.tusk("sql", "-c", self.fill(r"\copy <s>.<t> (<k>, <c>, <n>) FROM 'rows.csv' (FORMAT csv)"))
        self.compare(ALL_ROWS)

    def test_hive(self) -> None:
        # In Hive, a dot ends the name of a database, also between backticks.
        table = self.name("h").replace(".", "")
        in_sql, in_hive = enclose(table, '"'), enclose(table, "`")
        self.execute(f"ALTER TABLE <t> RENAME TO {in_sql}")
        script = f"INSERT OVERWRITE TABLE {in_hive} SELECT <k>, <a>.<c>, <n> + 1 AS <x> FROM {in_hive} <a>"
        cluster.tusk("hive", "-S", "--database", self.schema, "-e", self.fill(script, "`"))
        self.assert_answer(f"SELECT * FROM {in_sql} ORDER BY 1", "SELECT <k>, <c>, <n> + 1 AS <n> FROM <t> ORDER BY 1")

    def test_pig(self) -> None:
        self.execute("CREATE TABLE public.<pig> AS SELECT * FROM <t>")
        table, value = (re.sub(r"['\\]", r"\\\g<0>", self.name(stem)) for stem in ("pig", "b"))
        script = f"a = LOAD 'public.{table}' USING org.apache.hive.hcatalog.pig.HCatLoader(); b = FILTER a BY $1 == '{value}'; DUMP b;"
        self.assertEqual(cluster.tusk("pig", "-e", script), f"(3,{self.name('b')},30)\n")

    def test_flow(self) -> None:
        statement = self.fill('INSERT INTO <s>."t${suffix}" VALUES (4, ') + "'c${suffix}' || ${suffix}, 40)"
        flow = f"[parameters]\nsuffix = {json.dumps(self.suffix)}\n[step.insert]\nsql = {json.dumps(statement)}\n"
        file = cluster.scratch / f"{type(self).__name__.lower()}.toml"
        file.write_text(flow)
        cluster.tusk("flow", "run", file, "2024-03-01")
        self.assertEqual(self.execute("SELECT <c> FROM <t> WHERE <k> = 4"), [("c" + 2 * self.suffix,)])


@pytest.mark.ci
class Mixed(Plain):
    suffix = """ it's "é".名"""


class Punctuation(Plain):
    suffix = ", (`x`); --%\\y"

    @pytest.mark.ci
    def test_hive(self) -> None:
        super().test_hive()

    @pytest.mark.ci
    def test_profile(self) -> None:
        super().test_profile()


class PathPattern(Plain):
    suffix = "[1]*?{a}"

    @pytest.mark.ci
    def test_checkpoint(self) -> None:
        super().test_checkpoint()
