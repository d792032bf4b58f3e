"""Subscriptions that poll. Expected rows are the source's own answers, and the triggers are those of the manual."""
import getpass
import re
import subprocess
import time
import unittest
from contextlib import contextmanager
from pathlib import Path

import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster, seeded_random
from mariadb_server import MariadbServer
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

USER = getpass.getuser()
MANUAL = (Path(__file__).parents[4] / "docs/databases/polling.md").read_text()
TRIGGERS = re.findall(r"```sql\n(CREATE TABLE orders_changes.*?)```", MANUAL, re.DOTALL)


class Polling(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.postgres = cls.enterClassContext(PostgresServer(f"{free_subnet()}.1"))
        cls.mariadb = cls.enterClassContext(MariadbServer(f"{free_subnet()}.1"))
        cluster = LocalCluster("--set", f"sql.allowed_databases={cls.postgres.host},{cls.mariadb.host},odbc:shop", nodes=1)
        sources = cluster.scratch / "odbc.ini"
        sources.write_text(f"[shop]\nDriver = PostgreSQL Unicode\nServername = {cls.postgres.host}\nDatabase = postgres\n")
        cluster.env["ODBCINI"] = str(sources)
        cls.cluster = cls.enterClassContext(cluster)
        cls.postgres.query("GRANT pg_read_all_data, pg_write_all_data TO writer")
        cls.servers = {"public": cls.postgres, "shop": cls.mariadb}

    def statement(self, server, name, tables, options):
        return f"CREATE SUBSCRIPTION {name} CONNECTION '{server.connection}' PUBLICATION {tables} WITH (source = 'polling', {options})"

    def subscribe(self, server, table, options):
        name = f"{table}_{type(server).__name__}".lower()
        self.cluster.sql(USER, self.statement(server, name, table, f"poll_interval = '100ms', commit_interval = '100ms', {options}"))
        self.addCleanup(self.cluster.sql, USER, f"DROP SUBSCRIPTION {name}")
        return name

    def await_equal(self, server, query):
        expected = server.query(query)
        wait_until(lambda: self.cluster.psql(USER, query).stdout.splitlines() == expected, f"{query} to return {expected[:10]}")

    def await_ready(self, name):
        """The status is published a moment after the commit that it describes."""
        query = f"SELECT DISTINCT state FROM pg_stat_subscription_tables WHERE subname = '{name}'"
        wait_until(lambda: self.cluster.sql(USER, query).split() == ["ready"], f"the tables of {name} to be ready")

    @contextmanager
    def open_transaction(self, sql):
        with subprocess.Popen(["psql", "-XqAt", "-h", self.postgres.host, "-U", "admin", "postgres"], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              text=True) as session:
            print(f"BEGIN; {sql}; SELECT 'begun';", file=session.stdin, flush=True)
            self.assertEqual(session.stdout.readline(), "begun\n")
            yield
            session.communicate("COMMIT;")

    @pytest.mark.ci
    def test_a_row_that_commits_after_a_newer_one_arrives(self):
        for table, column in (("stamped", "timestamptz DEFAULT now()"), ("numbered", "bigserial")):
            with self.subTest(table):
                self.postgres.query(f"CREATE TABLE {table} (id int PRIMARY KEY, v text, at {column}); INSERT INTO {table} VALUES (1, 'a')")
                query = f"SELECT id, v FROM {table} ORDER BY id"
                self.subscribe(self.postgres, table, "check_column = 'at', overlap = '10m', history = true")
                self.await_equal(self.postgres, query)
                with self.open_transaction(f"INSERT INTO {table} VALUES (2, 'late')"):
                    self.postgres.query(f"UPDATE {table} SET v = 'b', at = DEFAULT")
                    self.await_equal(self.postgres, query)
                self.await_equal(self.postgres, query)
                self.assertEqual(self.cluster.sql(USER, f"SELECT v FROM {table}_history ORDER BY v").split(), ["a", "b", "late"])

    def test_a_renamed_column_stops_a_table_with_a_history(self):
        self.postgres.query("CREATE TABLE named (id int PRIMARY KEY, a text, at bigserial); INSERT INTO named VALUES (1, 'old')")
        name = self.subscribe(self.postgres, "named", "check_column = 'at', history = true")
        self.await_equal(self.postgres, "TABLE named")
        self.postgres.query("ALTER TABLE named RENAME a TO b; UPDATE named SET b = 'new', at = DEFAULT")
        wait_until(lambda: "named_history RENAME COLUMN" in self.cluster.sql(USER, "SELECT error FROM pg_stat_subscription_tables"), "the advice")
        self.cluster.sql(USER, "ALTER TABLE named_history RENAME COLUMN a TO b")
        self.cluster.sql(USER, f"ALTER SUBSCRIPTION {name} REFRESH PUBLICATION")
        self.await_equal(self.postgres, "TABLE named")
        self.assertEqual(self.cluster.sql(USER, "SELECT b FROM named_history ORDER BY valid_from").split(), ["old", "new"])

    def test_null_and_future_timestamps_hide_nothing_and_deletions_are_missed(self):
        for schema, server in self.servers.items():
            with self.subTest(schema):
                server.query("""CREATE TABLE timed (id int PRIMARY KEY, v int, at timestamp(6) NULL);
                    INSERT INTO timed VALUES (1, 0, '2026-01-01'), (2, 0, '2037-01-01'), (3, 0, NULL), (4, 0, '2026-01-01')""")
                query = f"SELECT id, v FROM {schema}.timed ORDER BY id"
                name = self.subscribe(server, "timed", "check_column = 'at', overlap = '200ms'")
                position = f"SELECT latest_end_lsn FROM pg_stat_subscription WHERE subname = '{name}'"
                for day in (2, 3):
                    server.query(f"UPDATE timed SET v = v + 1, at = '2026-01-0{day} 12:00' WHERE id = 1; UPDATE timed SET v = v + 1 WHERE id = 3")
                    self.await_equal(server, query)
                    wait_until(lambda day=day, position=position: f"01-0{day}" in self.cluster.sql(USER, position), "the position to advance")
                self.cluster.tusk("verify", "--subscription", name)
                server.query("DELETE FROM timed WHERE id = 4")
                self.assertIn("extra (id)=(4)", self.cluster.expect("tusk", "verify", "--subscription", name, code=4).stdout)
                server.query("ALTER TABLE timed ADD COLUMN z int DEFAULT 7")
                self.await_equal(server, f"SELECT id, z FROM {schema}.timed ORDER BY id")

    def test_a_future_time_among_local_times_west_of_utc_hides_nothing(self):
        def local_time(hours_ahead):
            return time.strftime("'%Y-%m-%d %H:%M:%S'", time.gmtime(time.time() + (hours_ahead - 8) * 3600))
        for (schema, server), kind in zip(self.servers.items(), ("timestamp", "datetime"), strict=True):
            with self.subTest(schema):
                wrong = local_time(5)
                server.query(f"CREATE TABLE western (id int PRIMARY KEY, v int, at {kind}); INSERT INTO western VALUES (1, 0, {local_time(-1)}), (2, 0, {wrong})")
                name = self.subscribe(server, "western", "check_column = 'at', overlap = '200ms'")
                status = f"FROM pg_stat_subscription WHERE subname = '{name}'"
                wait_until(lambda status=status, wrong=wrong: wrong[1:-1] in self.cluster.sql(USER, f"SELECT latest_end_lsn {status}"), "the position to advance")
                server.query(f"UPDATE western SET v = 1, at = {local_time(0)} WHERE id = 1; INSERT INTO western VALUES (3, 0, {local_time(0)})")
                self.await_equal(server, f"SELECT id, v FROM {schema}.western ORDER BY id")
                wait_until(lambda status=status: self.cluster.sql(USER, f"SELECT changes {status}").strip() == "2", "each change to be counted once")

    def test_a_virtual_column_is_computed_in_the_zone_of_the_server(self):
        self.mariadb.query("CREATE TABLE computed (id int PRIMARY KEY, at timestamp NULL, hours int AS (hour(at)) VIRTUAL); INSERT INTO computed (id, at) VALUES (1, '2026-01-02 03:00')")
        name = self.subscribe(self.mariadb, "computed", "check_column = 'at'")
        self.await_equal(self.mariadb, "SELECT id, hours FROM shop.computed")
        self.mariadb.query("INSERT INTO computed (id, at) VALUES (2, '2026-01-02 04:00')")
        self.await_equal(self.mariadb, "SELECT id, hours FROM shop.computed ORDER BY id")
        self.cluster.tusk("verify", "--subscription", name)

    def test_changes_within_one_whole_second_arrive(self):
        self.postgres.query("CREATE TABLE coarse (id serial PRIMARY KEY, at timestamptz NOT NULL DEFAULT date_trunc('second', clock_timestamp()))")
        self.subscribe(self.postgres, "coarse", "check_column = 'at', overlap = '500ms'")
        wait_until(lambda: self.cluster.psql(USER, "TABLE coarse").returncode == 0, "the copy")
        self.postgres.query("DO $$ BEGIN FOR i IN 1..60 LOOP INSERT INTO coarse DEFAULT VALUES; COMMIT; PERFORM pg_sleep(0.05); END LOOP; END $$")
        self.await_equal(self.postgres, "SELECT count(*) FROM coarse")

    def test_a_table_that_postgres_has_rewritten_is_copied_again(self):
        self.postgres.query("CREATE TABLE rewritten (id serial PRIMARY KEY, v int); INSERT INTO rewritten (v) VALUES (1), (2)")
        name = self.subscribe(self.postgres, "rewritten", "check_column = 'id', overlap = '1ms'")
        for change in ("ALTER TABLE rewritten DROP v, ADD v int DEFAULT 9", "ALTER TABLE rewritten ALTER v TYPE int USING v * 2",
                       "TRUNCATE rewritten RESTART IDENTITY; INSERT INTO rewritten (v) VALUES (7)"):
            wait_until(lambda: '"2"' in self.cluster.sql(USER, f"SELECT latest_end_lsn FROM pg_stat_subscription WHERE subname = '{name}'"), "the position")
            self.postgres.query(change)
            self.await_equal(self.postgres, "TABLE rewritten ORDER BY id")

    def test_text_columns_keep_what_their_type_cannot(self):
        self.postgres.query("CREATE TABLE texts (id serial PRIMARY KEY, v boolean); INSERT INTO texts VALUES (1, true)")
        self.mariadb.query("SET sql_mode = ''; CREATE TABLE texts (id int PRIMARY KEY, v date); INSERT INTO texts VALUES (1, '2026-00-15')")
        for (schema, server), expected in zip(self.servers.items(), ("true\n", "2026-00-15\n"), strict=True):
            name = self.subscribe(server, "texts", "check_column = 'id', text_columns = 'texts.v'")
            self.await_equal(server, f"SELECT id FROM {schema}.texts")
            self.assertEqual(self.cluster.psql(USER, f"SELECT v FROM {schema}.texts").stdout, expected)
            self.await_ready(name)
            self.cluster.tusk("verify", "--subscription", name)

    def test_a_policy_that_hides_rows_stops_the_table(self):
        self.postgres.query("CREATE TABLE guarded (id serial PRIMARY KEY); INSERT INTO guarded VALUES (1)")
        self.subscribe(self.postgres, "guarded", "check_column = 'id'")
        self.await_equal(self.postgres, "TABLE guarded")
        self.postgres.query("ALTER TABLE guarded ENABLE ROW LEVEL SECURITY")
        wait_until(lambda: "row-level security" in self.cluster.sql(USER, "SELECT error FROM pg_stat_subscription_tables"), "the error")
        self.assertEqual(self.cluster.sql(USER, "TABLE guarded"), "1")

    def test_a_status_is_reset_only_where_the_row_is_unchanged(self):
        for schema, server in self.servers.items():
            with self.subTest(schema):
                server.query("""CREATE TABLE flagged (id int, k varchar(9), v int, sync varchar(9), PRIMARY KEY (k, id));
                    INSERT INTO flagged VALUES (1, 'o''k', 0, 'new'), (2, 'b', 0, 'sent')""")
                name = self.subscribe(server, "flagged", "status_column = 'sync', pending_value = 'new', done_value = 'sent'")
                query = f"SELECT id, v FROM {schema}.flagged ORDER BY id"
                self.await_equal(server, query)
                pause = "SELECT pg_sleep(0.002)" if server is self.postgres else "DO sleep(0.002)"
                # The last update of each burst is likely to fall between a poll and its reset.
                for _ in range(4):
                    server.query(f"BEGIN; UPDATE flagged SET v = v + 1, sync = 'new'; COMMIT; {pause};" * 100)
                    wait_until(lambda server=server: server.query("SELECT DISTINCT sync FROM flagged") == ["sent"], "the reset")
                    self.assertEqual(self.cluster.sql(USER, query).split(), server.query(query))
                self.cluster.tusk("verify", "--subscription", name)

    def test_trigger_tables_through_kills(self):
        random = seeded_random("trigger tables")
        for (schema, server), triggers in zip(self.servers.items(), TRIGGERS, strict=True):
            with self.subTest(schema):
                server.query(f"CREATE TABLE orders (id integer PRIMARY KEY, v integer); INSERT INTO orders VALUES (0, 0); {triggers}")
                query = f"SELECT * FROM {schema}.orders ORDER BY id"
                self.subscribe(server, "orders", "change_table_suffix = '_changes'")
                self.await_equal(server, query)
                for step in range(1, 4):
                    server.query(f"""INSERT INTO orders VALUES {", ".join(f"({step * 1000 + i}, {i})" for i in range(600))};
                        UPDATE orders SET v = v + 1 WHERE id % 3 = 0; DELETE FROM orders WHERE id % 7 = {step};
                        UPDATE orders SET id = -id WHERE id > {step * 1000 + 590}""")
                    time.sleep(random.uniform(0, 0.6))
                    self.cluster.kill("sqlgateway")
                    self.cluster.restart("sqlgateway")
                self.await_equal(server, query)
                wait_until(lambda server=server: not server.query("SELECT 1 FROM orders_changes"), "an empty change table")
        query = "SELECT * FROM orders ORDER BY id"
        with self.open_transaction("INSERT INTO orders VALUES (9001, 1)"):
            self.postgres.query("INSERT INTO orders VALUES (9002, 2)")
            self.await_equal(self.postgres, query)
        self.await_equal(self.postgres, query)
        self.postgres.query("TRUNCATE orders; INSERT INTO orders VALUES (5, 5)")
        self.await_equal(self.postgres, query)

    def test_each_way_works_through_odbc(self):
        ways = {"checked": "check_column = 'at'", "marked": "status_column = 'sync'", "noted": "change_table_suffix = '_c'"}
        self.postgres.query("CREATE TABLE noted_c (change_id serial, id int)")
        for table, option in ways.items():
            with self.subTest(table):
                self.postgres.query(f"CREATE TABLE {table} (id int PRIMARY KEY, at timestamp DEFAULT '2026-01-01', sync int DEFAULT 1)")
                self.cluster.sql(USER, f"CREATE SUBSCRIPTION {table} CONNECTION 'odbc:DSN=shop;UID=writer;PWD={PASSWORD}' PUBLICATION {table} "
                                       f"WITH (source = 'polling', {option})")
                self.addCleanup(self.cluster.sql, USER, f"DROP SUBSCRIPTION {table}")
                for key in (1, 2):
                    self.postgres.query(f"INSERT INTO {table} VALUES ({key})" + (f"; INSERT INTO noted_c (id) VALUES ({key})" if table == "noted" else ""))
                    self.await_equal(self.postgres, f"SELECT id, at FROM {table} ORDER BY id")
                self.cluster.tusk("verify", "--subscription", table)
        wait_until(lambda: not self.postgres.query("SELECT 1 FROM noted_c UNION SELECT 1 FROM marked WHERE sync = 1"), "the confirmations")

    def test_mistakes_fail_the_statement(self):
        self.postgres.query("CREATE TABLE keyless (at timestamp); CREATE TABLE plain (id int PRIMARY KEY, day date)")
        for table, options, message in (("keyless", "check_column = 'at'", "primary key"), ("plain", "check_column = 'at'", "no column at"),
                                        ("plain", "check_column = 'day'", "timestamp or a number"), ("nothing", "check_column = 'at'", "does not exist"),
                                        ("plain", "change_table_suffix = '_c'", "change_id, \"id\""), ("plain", "overlap = '1s'", "option overlap")):
            self.assertIn(message, self.cluster.psql(USER, self.statement(self.postgres, "wrong", table, options)).stderr)

    def test_a_stopped_table_is_reported_by_the_doctor_and_the_metrics(self):
        self.postgres.query("CREATE TABLE priced (id serial PRIMARY KEY, price numeric(5,2)); INSERT INTO priced (price) VALUES (1)")
        name = self.subscribe(self.postgres, "priced", "check_column = 'id'")
        self.await_equal(self.postgres, "SELECT * FROM priced")
        self.postgres.query("INSERT INTO priced (price) VALUES ('NaN')")
        wait_until(lambda: "public.priced" in self.cluster.run("tusk", "doctor").stdout, "the doctor's finding")
        metrics = self.cluster.output("curl", "-s", "--noproxy", "*", self.cluster.processes()["sqlgateway"]["url"] + "/metrics")
        self.assertIn("\ntusk_sql_subscription_stopped_tables 1\n", metrics)
        self.assertIn("STOPPED", self.cluster.expect("tusk", "verify", "--subscription", name, code=4).stdout)
        self.postgres.query("UPDATE priced SET price = 2")
        self.cluster.sql(USER, f"ALTER SUBSCRIPTION {name} REFRESH PUBLICATION")
        self.await_equal(self.postgres, "SELECT * FROM priced ORDER BY id")
