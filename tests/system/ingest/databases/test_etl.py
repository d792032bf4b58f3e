"""`tusk profile` and the ETL example. Expected values are calculated by hand, or come from the same SQL in PostgreSQL."""
import json
import os
import subprocess
import unittest

import pytest
from free_subnet import free_subnet
from local_cluster import BIN, ROOT, LocalCluster
from postgres_server import PostgresServer

EXAMPLE = ROOT / "ingest/examples/etl"
# Bob: 8.00 + 4 * 4.50. Ann in Oslo: 2 * 4.50, and the corrected 6.25. Dee: 3 * 6.25. Ann in Stockholm: 2 * 8.00.
REPORT = [["2026-01-01", "IT", "2", "26.00"], ["2026-01-01", "NO", "2", "15.25"], ["2026-01-01", "unknown", "1", "18.75"], ["2026-02-01", "SE", "1", "16.00"]]


class Warehouse(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.postgres = cls.enterClassContext(PostgresServer(f"{free_subnet()}.1"))
        cls.cluster = cls.enterClassContext(LocalCluster(nodes=1))

    def sql(self, statements):
        return self.cluster.tusk("sql", "-qAt", "-c", statements).splitlines()

    def profile(self, *words, code=0):
        return json.loads(self.cluster.expect("tusk", "profile", "--json", *words, code=code).stdout)

    @pytest.mark.ci
    def test_profile_measures_columns_as_postgres_does(self):
        table = """CREATE TABLE measured AS SELECT i AS id, nullif(i % 7, 0)::smallint AS "Day", (i * 1.25)::numeric(8,2) AS price, i / 4.0::float8 AS x,
            (ARRAY['', ' ', 'b', NULL, 'ä'])[1 + i % 5] AS note, date '2026-01-01' + i % 40 AS day2, i % 3 * interval '1 hour' AS span, NULL::timestamp AS never,
            ARRAY[i % 2] AS list, to_jsonb(i % 3) AS document, i % 2 = 0 AS even FROM generate_series(1, 1000) i"""
        self.sql(table)
        self.postgres.query(table)
        profile = self.profile("measured")
        self.assertEqual((profile["rows"], profile["ok"], profile["checks"], len(profile["columns"])), (1000, True, [], 11))
        for column in profile["columns"]:
            name = f'"{column["name"]}"'
            ends = {"list": "NULL, NULL", "document": "NULL, NULL", "even": "false, true"}.get(column["name"], f"min({name}), max({name})")
            self.assertEqual([f"{column['nulls']}|{column['distinct']}|{column['min'] or ''}|{column['max'] or ''}"],
                             self.postgres.query(f"SELECT count(*) - count({name}), count(DISTINCT {name}), {ends} FROM measured"), name)
            self.assertEqual(column["blanks"], 400 if column["name"] == "note" else None)
        wide = self.profile("--query", "SELECT " + ", ".join(f"id + {i} AS c{i}" for i in range(70)) + " FROM measured;", "--where", "c0 > 990")
        self.assertEqual([column["min"] for column in wide["columns"]], [str(991 + i) for i in range(70)])
        self.sql("COPY (SELECT id, note FROM measured) TO 'dfs:///measured.parquet'")
        self.assertEqual([column["nulls"] for column in self.profile("/measured.parquet", "--columns", "note")["columns"]], [200])
        self.assertEqual(self.profile("measured", "--where", "false", "--key", "id")["rows"], 0)

    @pytest.mark.ci
    def test_profile_finds_violations_of_given_and_declared_checks(self):
        self.sql("""CREATE TABLE "Parents" (a int, b int, PRIMARY KEY (a, b)); INSERT INTO "Parents" VALUES (1, 1);
            CREATE TABLE children (id int PRIMARY KEY, a int, b int, code text UNIQUE, FOREIGN KEY (a, b) REFERENCES "Parents");
            INSERT INTO children VALUES (1, 1, 1, NULL), (1, 1, NULL, NULL), (1, 1, 1, 'x'), (2, 1, 2, 'y')""")
        profile = self.profile("children", "--key", "a,b", "--rule", "b = 1", "--rule", "id > 0", "--foreign-key", 'id references "Parents" (a)', code=4)
        checks = {check["name"]: check for check in profile["checks"]}
        self.assertEqual({name: check["violations"] for name, check in checks.items()},
                         {"unique (a, b)": 1, "unique (id)": 1, "unique (code)": 0, "a is not NULL": 0, "b is not NULL": 1, "id is not NULL": 0, "b = 1": 1, "id > 0": 0,
                          'a, b references "Parents" (a, b)': 1, 'id references "Parents" (a)': 1})
        self.assertEqual(checks["unique (id)"]["examples"], [{"id": "1", "occurrences": "3"}])
        self.assertEqual(checks["b is not NULL"]["examples"], [{"id": "1", "a": "1", "b": None, "code": None}])
        self.assertTrue(self.profile('"Parents"')["ok"])
        self.assertIn("FAILED  unique (id): 1 repeated key\n          id=1, occurrences=3\n", self.cluster.expect("tusk", "profile", "children", code=4).stdout)
        for words, code in ((["absent"], 1), (["children", "--rule", "absent > 0"], 1), ([], 2), (["children", "--rul", "x"], 2), (["children", "--foreign-key", "a"], 2)):
            self.assertEqual(self.cluster.expect("tusk", "profile", *words, code=code).stdout, "")

    def test_every_table_of_the_example_is_as_in_postgres(self):
        schema = (EXAMPLE / "schema.sql").read_text()
        self.sql(schema)
        self.postgres.query(schema)
        tables = self.postgres.query("SELECT table_schema || '.' || table_name FROM information_schema.tables "
                                     "WHERE table_schema IN ('audit', 'ods', 'star', 'snowflake') AND table_name <> 'staged'")
        self.assertEqual(len(tables), 17)
        sources = ("crm.customers", "shop.accounts", "shop.products", "shop.orders")
        staging = "".join(f"DROP TABLE IF EXISTS staging.{name.split('.')[1]}; CREATE TABLE staging.{name.split('.')[1]} AS TABLE {name};" for name in sources)
        steps = "".join((EXAMPLE / f"{name}.sql").read_text() for name in ("cleanse", "integrate", "star", "snowflake"))
        changes = [(file.stem, file.read_text()) for file in sorted(EXAMPLE.glob("source/*.sql"))]
        # A load is repeated, and then a country loses its only order.
        for day, change in [*changes, (changes[-1][0], "SELECT"), ("2026-02-03", "DELETE FROM shop.orders WHERE id = 106")]:
            self.postgres.query(change)
            self.cluster.output(EXAMPLE / "load", day, "--connect", self.postgres.url, "--username", "admin")
            self.postgres.query(f"{staging} INSERT INTO audit.loads VALUES ('{day}') ON CONFLICT DO NOTHING; {steps}")
            everything = " UNION ALL ".join(f"SELECT '{table}', t::text FROM {table} t" for table in tables)
            self.assertEqual(sorted(self.sql(everything)), sorted(self.postgres.query(everything)), day)
            self.assertEqual(*(self.postgres.query(f"SELECT * FROM {table} ORDER BY 1, 2") for table in ("reports.revenue", "star.revenue")))


class Example(unittest.TestCase):
    def test_one_command_gives_the_report(self):
        done = subprocess.run([EXAMPLE / "run"], capture_output=True, text=True, timeout=600, check=False,
                              env=os.environ | {"TUSK_ETL_BIN": str(BIN), "TUSK_ETL_SUBNET": free_subnet()})
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        report = [line.replace("|", " ").split() for line in done.stdout.splitlines()[-5:-1]]
        self.assertEqual(report, REPORT)


class DailyFlow(unittest.TestCase):
    def test_two_nights_give_the_report(self):
        postgres = self.enterContext(PostgresServer(f"{free_subnet()}.1"))
        cluster = self.enterContext(LocalCluster("--flows", nodes=1))
        cluster.tusk("sql", "-q", "-v", "ON_ERROR_STOP=1", "-f", EXAMPLE / "schema.sql")
        cluster.tusk("dfs", "-put", "-", "/password", stdin="unused\n")
        cluster.tusk("flow", "add", EXAMPLE / "daily.toml", "--param", f"url={postgres.url}", "--param", "username=admin", "--param", "password_file=/password")
        self.assertRegex(cluster.tusk("flow", "plan", EXAMPLE / "daily.toml", "--from", "2026-01-05", "--count", "2"), r"2026-01-05T02:00Z\s+2026-01-06T02:00Z")
        for changes in sorted(EXAMPLE.glob("source/*.sql")):
            postgres.query(changes.read_text())
            cluster.tusk("flow", "run", "warehouse", f"{changes.stem}T02:00")
        self.assertEqual([row.split("|") for row in postgres.query("SELECT * FROM reports.revenue WHERE orders > 0 ORDER BY 1, 2")], REPORT)
