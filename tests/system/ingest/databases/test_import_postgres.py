"""Imports from PostgreSQL into tables. Expected rows are the source's own answers."""
import time
from pathlib import Path

import pytest
from imports import APPEND, MERGE, MODIFIED, PostgresImports
from local_cluster import seeded_random
from postgres_server import PASSWORD
from waiting import wait_until


class Imports(PostgresImports):
    target = ("--hive-import",)

    @pytest.mark.ci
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

    def test_of_two_concurrent_appends_only_one_commits(self):
        self.gated_view("race")
        self.load("race", "--where", "false")
        with self.open_transaction("SELECT pg_advisory_xact_lock(1)"):
            runs = [self.start("race", *APPEND, "-m", "1") for _ in range(2)]
            self.await_session("(SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'advisory') = 2")
        self.assertEqual(sorted(run.wait(120) for run in runs), [0, 1])
        self.assertEqual(self.rows("SELECT count(*) FROM race"), ["40000"])

    def test_an_append_does_not_take_the_position_of_another_source(self):
        self.source.query("CREATE TABLE regions AS SELECT * FROM (VALUES (1, 'eu'), (2, 'us'), (3, 'eu'), (4, 'us')) AS v (id, region)")
        self.assertEqual(self.load("regions", *APPEND, "--where", "region = 'eu'"), 2)
        self.assertIn("belongs to another source", self.refused("regions", *APPEND, "--where", "region = 'us'", "--last-value", "0"))
        self.assertEqual(self.load("regions", *APPEND, "--where", "region = 'us'", "--last-value", "3"), 1)
        self.assertIn("belongs to another source", self.refused("regions", *APPEND, "--where", "region = 'eu'"))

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
            self.await_session("application_name = 'tusk sqoop import' AND query LIKE '%virtualtransaction = ANY%'")
            self.assertNotIn(PASSWORD, Path(f"/proc/{run.pid}/cmdline").read_text() + Path(f"/proc/{run.pid}/environ").read_text())
        self.assertEqual(run.wait(120), 0)
        self.assertEqual(self.rows("SELECT id FROM late ORDER BY id"), ["2", "3"])
        self.source.query("INSERT INTO late VALUES (1), (4)")
        self.assertIn("the source has 3 rows and the table only 2", self.refused("late", *APPEND))
        self.assertEqual(self.load("late", *APPEND, "--last-value", "3"), 1)
        self.source.query("DELETE FROM late WHERE id > 1")
        self.assertIn("no row at or above the position 4", self.cluster.expect("tusk", *self.command("--table", "late", *APPEND)).stderr)
        self.source.query("INSERT INTO late VALUES (NULL)")
        self.assertIn("is NULL in 1 rows", self.refused("late", *APPEND))

    def test_an_append_by_whole_seconds_follows_a_busy_table_and_leaves_the_future_out(self):
        self.source.query("CREATE TABLE busy (id serial, at timestamptz(0) DEFAULT now()); INSERT INTO busy (at) VALUES ('2999-01-01'), ('infinity')")
        script = self.cluster.scratch / "insert.sql"
        script.write_text("INSERT INTO busy DEFAULT VALUES")
        command = self.command("--table", "busy", "--incremental", "append", "--check-column", "at")
        bench = self.background(self.source.programs / "pgbench", "-nf", script, "-R", "50", "-T", "300", "-h", self.source.host, "-U", "admin", "postgres")
        wait_until(lambda: self.source.query("SELECT 1 FROM busy WHERE at < now()"), "a row")
        for _ in range(3):
            self.assertIn("rows are left out until", self.cluster.expect("tusk", *command).stderr)
        bench.kill()
        wait_until(lambda: self.source.query("SELECT 1 FROM busy WHERE id > 2 HAVING max(at) < now() - interval '1 s'"), "the last row's second")
        self.cluster.tusk(*command)
        self.assert_equal_rows("SELECT * FROM busy ORDER BY id", "SELECT * FROM busy WHERE id > 2 ORDER BY id")

    def test_lastmodified_merges_a_row_that_was_stamped_before_a_run_and_committed_after_it(self):
        self.source.query("""CREATE TABLE stamped (id int PRIMARY KEY, v text, at timestamptz DEFAULT now());
            INSERT INTO stamped VALUES (1, 'old', now() - interval '3 days'), (2, 'old', now() - interval '2 days'), (9, 'future', '2999-01-01')""")
        self.assertEqual(self.load("stamped", *MERGE), 3)
        self.assertEqual(self.load("stamped", *MERGE), 2)
        with self.open_transaction("UPDATE stamped SET v = 'late', at = now() - interval '1 day' WHERE id = 1"):
            self.source.query("INSERT INTO stamped VALUES (3, 'new'), (4, 'new'); INSERT INTO stamped VALUES (5, 'no stamp', NULL)")
            self.load("stamped", *MERGE)
            self.assertEqual(self.rows("SELECT v FROM stamped WHERE id IN (1, 3) ORDER BY id"), ["old", "new"])
        self.load("stamped", *MERGE)
        self.assert_equal_rows("SELECT * FROM stamped ORDER BY id")
        self.assertEqual(self.load("stamped", *MERGE), 4)
        self.assertIn("is no key", self.refused("stamped", *MODIFIED, "--merge-key", "v"))

    def test_lastmodified_without_a_key_adds_each_version_once(self):
        self.source.query("CREATE TABLE versions (id int, at timestamp); INSERT INTO versions VALUES (1, '2026-01-01'), (2, '2026-01-02')")
        self.assertEqual(self.load("versions", *MODIFIED, "--last-value", "2026-01-02"), 1)
        self.assertEqual(self.load("versions", *MODIFIED, "--last-value", "2026-01-02"), 0)
        self.source.query("UPDATE versions SET at = '2026-01-03' WHERE id = 2")
        self.assertEqual(self.load("versions", *MODIFIED), 1)
        self.assertIn("another source", self.refused("versions", *MODIFIED, "--where", "id > 0"))
        self.load("versions", "--hive-overwrite")
        self.assertIn("no position", self.refused("versions", *MODIFIED))

    def test_a_partition_is_added_and_replaced_by_itself(self):
        self.source.query("CREATE TABLE daily AS SELECT i AS id, E'a\\tb\\n' AS v, now() AS at FROM generate_series(1, 3) i")
        for day, flags in [("mon", ()), ("tue", ("--hive-drop-import-delims",)), ("mon", ("--hive-overwrite", "--where", "id = 1")), ("wed", (*MERGE, "--where", "id = 3"))]:
            self.load("daily", "--hive-partition-key", "Day", "--hive-partition-value", day, *flags)
        self.assertEqual(self.rows("SELECT day, id, length(v) FROM daily ORDER BY 1, 2"), ["mon|1|4", "tue|1|3", "tue|2|3", "wed|3|4"])

    def test_all_tables_arrive_together_or_not_at_all(self):
        self.source.query("""CREATE SCHEMA whole; CREATE TABLE whole.w1 AS SELECT 1 AS id; CREATE TABLE whole.w2 AS SELECT 'NaN'::numeric(5,1) AS n;
            CREATE TABLE whole.w3 (id int PRIMARY KEY) PARTITION BY HASH (id); CREATE TABLE whole.w3a PARTITION OF whole.w3 FOR VALUES WITH (MODULUS 1, REMAINDER 0);
            INSERT INTO whole.w3 SELECT generate_series(1, 100); CREATE VIEW whole.w4 AS SELECT 1""")
        command = self.command("--schema", "whole", "--validate", tool="import-all-tables")
        self.assertIn('"w2": column "n"', self.cluster.refused(*command))
        self.assertEqual(self.rows("SELECT count(*) FROM pg_class WHERE relname = 'w1'"), ["0"])
        self.assertEqual(self.cluster.tusk(*command, "--exclude-tables", "w2"), 'rows imported into "w1": 1\nrows imported into "w3": 100\n')

    def test_common_mistakes_get_their_remedy(self):
        self.source.query('CREATE SCHEMA app; CREATE TABLE app._migrations (id int); CREATE TABLE app."_Migrations" (id int)')
        self.assertIn("give its schema with --schema", self.refused("app._migrations"))
        self.assertIn("--exclude-tables", self.cluster.refused(*self.command("--schema", "app", tool="import-all-tables")))

    @pytest.mark.ci
    def test_odbc_reads_the_same_rows(self):
        self.source.query("""CREATE TABLE bridged (id bigint PRIMARY KEY, ok boolean, f float8, r real, n numeric(12,3), t text, b bytea, d date, at timestamp, u uuid);
            INSERT INTO bridged VALUES (1, true, 0.1 + 0.2::float8, 1.2345678, -1.5, repeat('ä', 9000), decode(repeat('00ff10', 9000), 'hex'), '2026-01-02',
                '2026-01-02 03:04:05.678901', gen_random_uuid()), (2, false, 1e300, 0, 0, '', '', NULL, '2026-01-03', NULL);
            INSERT INTO bridged (id, at) VALUES (3, '2026-01-04'); CREATE TABLE guessed AS SELECT 1 AS id, 0.123456789::numeric AS n""")
        sources = self.cluster.scratch / "odbc.ini"
        sources.write_text(f"[shop]\nDriver = PostgreSQL Unicode\nServername = {self.source.host}\nDatabase = postgres\nBoolsAsChar = 0\n")
        named = ("--connect", "odbc:shop")
        self.cluster.tusk(*self.command("--table", "bridged", *named, *APPEND, "--where", "id < 3"), env={"ODBCINI": str(sources)})
        spelled = ("--connect", f"jdbc:odbc:Driver={{PostgreSQL Unicode}};Server={self.source.host};Database=postgres;BoolsAsChar=0")
        self.assertEqual(self.load("bridged", *spelled, *APPEND, "--last-value", "2"), 1)
        self.assert_equal_rows("SELECT * FROM bridged ORDER BY id")
        self.assertEqual(self.load("bridged", *spelled, *MERGE, "--last-value", "2026-01-03"), 2)
        self.assert_equal_rows("SELECT * FROM bridged ORDER BY id")
        self.assertIn('column "n" of the row (id)=(1) does not fit', self.refused("guessed", *spelled))
        self.load("guessed", *spelled, "--map-column-hive", "n=text")
        self.assert_equal_rows("SELECT * FROM guessed")

    def test_other_flags_are_refused_by_name_and_passwords_are_not_repeated(self):
        for flags, named in [(("--as-sequencefile",), "--as-sequencefile"), ((f"-p{PASSWORD}",), "-p"), ((f"--pasword={PASSWORD}",), "--pasword"), ((PASSWORD,), "no flag"),
                             (("--incremental", "lastmodified"), "--check-column"), (("-m", "0"), "-m"), (("--connect", "jdbc:oracle:thin:@db"), "other databases"),
                             (("--connect", f"jdbc:postgresql://{self.source.host}/d?password=a&{PASSWORD}=b"), "after the password")]:
            message = self.cluster.expect("tusk", *self.command("--table", "t", *flags), code=2).stderr
            self.assertIn(named, message)
            self.assertNotIn(PASSWORD, message)
        self.assertIn("authentication failed", self.cluster.refused(*self.command("--table", "t", login=("--password", "wrong"))))
        local = self.cluster.scratch / "password"
        local.write_text(PASSWORD + "\n")
        self.assertIn('"t" does not exist', self.cluster.refused(*self.command("--table", "t", login=("--password-file", f"file://{local}"))))
        self.assertIn("rows imported", self.cluster.output("setsid", "-w", self.cluster.program("tusk"), *self.command("--table", "pg_am", "--hive-table", "am", login=("-P",)),
                                                           stdin=PASSWORD + "\n"))
