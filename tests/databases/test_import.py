"""Imports from PostgreSQL. Expected rows are the source's own answers."""
import subprocess
import time
import unittest
from contextlib import contextmanager
from pathlib import Path

from local_cluster import LocalCluster, seeded_random
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

SUBNET = "127.0.108"
APPEND = ("--incremental", "append", "--check-column", "id")


class Imports(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.source = cls.enterClassContext(PostgresServer(f"{SUBNET}.200"))
        cls.cluster = cls.enterClassContext(LocalCluster(nodes=1, subnet=SUBNET))
        cls.source.query("GRANT pg_read_all_data TO writer")
        cls.cluster.tusk("dfs", "-put", "-", "/password", stdin=PASSWORD + "\n")
        cls.log = cls.cluster.scratch / "log"

    def command(self, *flags, login=("--password-file", "/password")):
        return ["sqoop", "import", "--connect", f"jdbc:postgresql://{self.source.host}/postgres", "--username", "writer", *login, "--hive-import", *flags]

    def load(self, table, *flags):
        return int(self.cluster.tusk(*self.command("--table", table, *flags)).split()[-1])

    def refused(self, table, *flags):
        return self.cluster.refused(*self.command("--table", table, *flags))

    def start(self, table, *flags, **options):
        process = self.cluster.spawn("tusk", *self.command("--table", table, *flags, **options), log=self.log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def rows(self, query):
        return self.cluster.sql("reader", query).splitlines()

    def assert_equal_rows(self, query, source_query=None):
        self.assertEqual(self.rows(query), self.source.query(f"SET TIME ZONE 'UTC'; {source_query or query}"))

    def await_session(self, condition):
        wait_until(lambda: self.source.query(f"SELECT pid FROM pg_stat_activity WHERE {condition}"), condition, interval=0.02)

    @contextmanager
    def open_transaction(self, sql):
        with subprocess.Popen(["psql", "-XqAt", "-h", self.source.host, "-U", "admin", "postgres"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                              text=True) as session:
            print(f"BEGIN; {sql}; SET application_name = held;", file=session.stdin, flush=True)
            self.await_session("application_name = 'held' AND state = 'idle in transaction'")
            yield
            session.communicate("COMMIT;")

    def gated_view(self, name):
        """Readers of the view stop at its row 1 while the advisory lock 1 is held."""
        self.source.query(f"""CREATE TABLE {name}_rows AS SELECT i AS id, 100 AS balance FROM generate_series(1, 40000) i;
            CREATE VIEW {name} AS SELECT id, balance, CASE WHEN id = 1 THEN (SELECT pg_advisory_xact_lock_shared(id)::text) END AS gate FROM {name}_rows""")

    def test_values_of_every_type_arrive_equal(self):
        values = {"boolean": "t", "smallint": "-32768", "bigint": "9223372036854775807", "real": "1.2345678", "float8": "NaN", "numeric(10,2)": "1.5",
                  "numeric": "0.12345678901234567", "numeric(50,25)": "0.1234567890123456789012345", "text": "ä,\\N", "varchar(3)": "", "char(3)": "a",
                  "bytea": "\\x00ff10", "uuid": "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "json": '{"a":  1}', "jsonb": '{"b": 1.50}', "date": "0044-03-15 BC",
                  "time": "24:00:00", "timestamp": "infinity", "timestamp(3)": "2026-01-02 03:04:05.678", "timestamptz": "2026-01-02 03:04:05.000001+09",
                  "interval": "1 mon -2 days 03:00:00", "int[]": "{1,NULL}", "varchar(5)[]": '{"a b",""}', "numeric(5,2)[]": "{1.5}", "mood": "ok", "mood[]": "{ok}",
                  "positive": "7", "positive[]": "{7}", "bit(3)": "101", "money": "1.25", "inet": "10.0.0.0/8", "timetz": "01:02:03+04", "int4range": "[1,5)"}
        self.source.query(f"""CREATE TYPE mood AS ENUM ('ok'); CREATE DOMAIN positive AS int CHECK (VALUE > 0);
            CREATE TABLE typed (id int, {", ".join(f"c{i} {kind}" for i, kind in enumerate(values))});
            INSERT INTO typed VALUES (1, {", ".join(f"'{value}'" for value in values.values())}); INSERT INTO typed VALUES (2)""")
        for flags in ((), ("--hive-overwrite",)):
            self.assertEqual(self.load("typed", *flags), 2)
            self.assert_equal_rows("SELECT * FROM typed ORDER BY id")

    def test_a_value_that_does_not_fit_is_named_and_old_rows_stay(self):
        cases = [("numeric", "0.1234567890123456789012345"), ("numeric", "1e30"), ("numeric(10,2)", "NaN"), ("int[]", "{{1},{2}}"), ("int[]", "[0:0]={1}"),
                 ("numeric[]", "{0.1234567890123456789012345}"), ("timestamp", "294270-01-01")]
        for number, (kind, value) in enumerate(cases):
            with self.subTest(kind=kind, value=value):
                table = f"misfit{number}"
                self.source.query(f"CREATE TABLE {table} (v {kind}, id int PRIMARY KEY); INSERT INTO {table} VALUES (NULL, 1)")
                self.load(table)
                self.source.query(f"INSERT INTO {table} VALUES ('{value}', 42)")
                self.assertRegex(self.refused(table, "--hive-overwrite"), r'column "v" of the row \(id\)=\(42\).*--map-column-hive v=text')
                self.assertEqual(self.rows(f"SELECT id FROM {table}"), ["1"])
                self.load(table, "--map-column-hive", "v=text", "--hive-table", f"{table}_text")
                self.assert_equal_rows(f"SELECT * FROM {table}_text ORDER BY id", f"SELECT * FROM {table} ORDER BY id")

    def test_splits_lose_no_row(self):
        self.source.query("""CREATE SCHEMA shop; CREATE TABLE shop."Keys" AS SELECT nullif(i, 5)::bigint AS "K" FROM generate_series(1, 20000) i;
            INSERT INTO shop."Keys" VALUES (9223372036854775807), (-9223372036854775808)""")
        for flags in (("--m", "1"), ("-m", "7"), ("--split-by", "k")):
            self.assertEqual(self.load("Keys", "--hive-overwrite", *flags, "--", "--schema", "shop"), 20002)
            self.assert_equal_rows("SELECT * FROM keys ORDER BY 1 NULLS FIRST", 'SELECT * FROM shop."Keys" ORDER BY 1 NULLS FIRST')

    def test_queries_columns_and_conditions_choose_what_is_imported(self):
        self.source.query("CREATE TABLE chosen AS SELECT i AS id, i % 3 AS k, i * 1.25 AS price FROM generate_series(1, 30) i")
        self.load("chosen", "--columns", "k,id", "--where", "id < 3 OR id > 28")
        self.assert_equal_rows("SELECT * FROM chosen ORDER BY id", "SELECT k, id FROM chosen WHERE id < 3 OR id > 28 ORDER BY id")
        self.assertIn('no column "price"', self.refused("chosen"))
        self.assertIn("already exists", self.refused("chosen", "--create-hive-table"))
        self.assertEqual(self.load("chosen", "--where", "false", "--hive-table", "nothing"), 0)
        self.cluster.tusk("sql", "-c", "CREATE TABLE narrow (price numeric(10,1)); CREATE TABLE parted (id int, k int) PARTITION BY LIST (k)")
        self.assertIn('no column "price" of type numeric', self.refused("chosen", "--columns", "price", "--hive-table", "narrow"))
        self.assertIn("is partitioned", self.refused("chosen", "--columns", "id,k", "--hive-table", "parted"))
        query = "SELECT c.k, count(*) FROM chosen c WHERE $CONDITIONS GROUP BY 1"
        self.cluster.tusk(*self.command("--query", query, "--split-by", "c.k", "--hive-database", "default", "--hive-table", "counts"))
        self.assert_equal_rows("SELECT * FROM counts ORDER BY 1", query.replace("$CONDITIONS", "true") + " ORDER BY 1")

    def test_all_connections_read_one_snapshot_during_transfers(self):
        self.source.query("CREATE TABLE accounts AS SELECT i AS id, 100 AS balance FROM generate_series(1, 2000) i")
        script = self.cluster.scratch / "transfer.sql"
        script.write_text("UPDATE accounts SET balance = balance + CASE id WHEN 1 THEN -1 ELSE 1 END WHERE id IN (1, 2000)")
        bench = self.cluster.spawn(self.source.programs / "pgbench", "-nf", script, "-T", "300", "-h", self.source.host, "-U", "admin", "postgres", log=self.log)
        self.addCleanup(bench.wait)
        self.addCleanup(bench.kill)
        self.await_session("query LIKE 'UPDATE accounts%'")
        for flags in ((), ("--split-by", "id")) * 3:
            self.load("accounts", "--hive-overwrite", *flags)
            self.assertEqual(self.rows("SELECT count(*), sum(balance), min(balance) < 100 FROM accounts"), ["2000|200000|t"])

    def test_a_cut_connection_imports_nothing(self):
        self.gated_view("cut")
        with self.open_transaction("SELECT pg_advisory_xact_lock(1)"):
            run = self.start("cut", "--split-by", "id")
            self.await_session("wait_event = 'advisory'")
            self.source.query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'advisory'")
            self.assertNotEqual(run.wait(120), 0)
        self.assertEqual(self.load("cut"), 40000)
        self.assertEqual(self.rows("SELECT count(*) FROM cut"), ["40000"])

    def test_of_two_concurrent_appends_only_one_commits(self):
        self.gated_view("race")
        self.load("race", "--where", "false")
        with self.open_transaction("SELECT pg_advisory_xact_lock(1)"):
            runs = [self.start("race", *APPEND, "-m", "1") for _ in range(2)]
            self.await_session("(SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'advisory') = 2")
        self.assertEqual(sorted(run.wait(120) for run in runs), [0, 1])
        self.assertEqual(self.rows("SELECT count(*) FROM race"), ["40000"])

    def test_an_append_can_be_killed_anywhere_and_repeated(self):
        random = seeded_random("kills")
        self.source.query("CREATE TABLE events (id serial, note text); INSERT INTO events (note) VALUES ('a'), ('b'), ('c')")
        began = time.monotonic()
        self.assertEqual(self.load("events", *APPEND), 3)
        duration = time.monotonic() - began
        self.assertEqual(self.load("events", *APPEND), 0)
        for _ in range(10):
            self.source.query("INSERT INTO events (note) SELECT md5(i::text) FROM generate_series(1, 5000) i")
            run = self.start("events", *APPEND)
            time.sleep(random.uniform(0, 1.5 * duration))
            run.kill()
            run.wait()
        # The last killed run may still be committing, which makes this one fail.
        wait_until(lambda: self.cluster.run("tusk", *self.command("--table", "events", *APPEND)).returncode == 0, "an import")
        self.assert_equal_rows("SELECT * FROM events ORDER BY id")

    def test_an_append_skips_no_row_that_commits_late(self):
        self.source.query("CREATE TABLE late (id int)")
        with self.open_transaction("INSERT INTO late VALUES (2)"):
            self.source.query("INSERT INTO late VALUES (3)")
            run = self.start("late", *APPEND, login=("--password", PASSWORD))
            self.await_session("application_name = 'tusk sqoop' AND query LIKE '%virtualtransaction = ANY%'")
            self.assertNotIn(PASSWORD, Path(f"/proc/{run.pid}/cmdline").read_text())
        self.assertEqual(run.wait(120), 0)
        self.assertEqual(self.rows("SELECT id FROM late ORDER BY id"), ["2", "3"])
        self.source.query("INSERT INTO late VALUES (1), (4)")
        self.assertIn("the source has 3 rows and the table only 2", self.refused("late", *APPEND))
        self.assertEqual(self.load("late", *APPEND, "--last-value", "3"), 1)
        self.source.query("INSERT INTO late VALUES (NULL)")
        self.assertIn("is NULL in 1 rows", self.refused("late", *APPEND))

    def test_other_flags_are_refused_by_name_and_passwords_are_not_repeated(self):
        for flags, named in [(("--target-dir", "/t"), "--target-dir"), ((f"--pasword={PASSWORD}",), "--pasword"), ((PASSWORD,), "no flag"),
                             (("--incremental", "lastmodified"), "lastmodified"), (("-m", "0"), "-m"), (("--connect", "jdbc:mysql://db/d"), "other databases"),
                             (("--connect", f"jdbc:postgresql://{self.source.host}/d?password={PASSWORD}"), "--password-file")]:
            message = self.cluster.expect("tusk", *self.command("--table", "t", *flags), code=2).stderr
            self.assertIn(named, message)
            self.assertNotIn(PASSWORD, message)
        self.assertIn("authentication failed", self.cluster.refused(*self.command("--table", "t", login=("--password", "wrong"))))
        local = self.cluster.scratch / "password"
        local.write_text(PASSWORD + "\n")
        self.assertIn('"t" does not exist', self.cluster.refused(*self.command("--table", "t", login=("--password-file", f"file://{local}"))))
        self.assertIn("rows imported", self.cluster.output("setsid", "-w", self.cluster.program("tusk"), *self.command("--table", "pg_am", "--hive-table", "am", login=("-P",)),
                                                           stdin=PASSWORD + "\n"))


if __name__ == "__main__":
    unittest.main()
