"""`tusk verify` with real servers. Each difference is planted, so the expected report is known."""
import getpass
import subprocess
import unittest

import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster
from mariadb_server import MariadbServer
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

USER = getpass.getuser()


class Verify(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.postgres = cls.enterClassContext(PostgresServer(f"{free_subnet()}.1"))
        cls.mariadb = cls.enterClassContext(MariadbServer(f"{free_subnet()}.1"))
        cls.cluster = cls.enterClassContext(LocalCluster("--set", f"sql.allowed_databases={cls.postgres.host},{cls.mariadb.host}", nodes=1))
        cls.postgres.query("GRANT pg_read_all_data TO writer")

    def flags(self, server, table):
        return "--connect", server.url, "--username", "writer", "--password", PASSWORD, "--table", table

    def load(self, server, table, *flags):
        self.cluster.tusk("sqoop", "import", *self.flags(server, table), "--hive-import", *flags)

    def verify(self, *flags, code=0):
        return self.cluster.expect("tusk", "verify", *flags, code=code).stdout.splitlines()

    def subscribe(self, name, server, publication, table, rows):
        self.cluster.sql(USER, f"CREATE SUBSCRIPTION {name} CONNECTION '{server.connection}' PUBLICATION {publication}")
        self.addCleanup(self.cluster.sql, USER, f"DROP SUBSCRIPTION {name}")
        wait_until(lambda: self.cluster.psql(USER, f"SELECT count(*) FROM {table}").stdout.strip() == str(rows), "the first copy")

    def start_load(self, *command, **options):
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, **options)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    @pytest.mark.ci
    def test_differing_missing_and_extra_keys_are_named(self):
        self.postgres.query("""CREATE TABLE "Orders" ("Id" int PRIMARY KEY, price numeric(10,2), note text);
            INSERT INTO "Orders" SELECT i, i, 'n' FROM generate_series(1, 20000) i""")
        self.load(self.postgres, "Orders")
        flags = self.flags(self.postgres, "Orders")
        self.assertEqual(self.verify(*flags), ["orders: equal, rows: 20000"])
        self.cluster.sql(USER, "UPDATE orders SET price = 7.01 WHERE id = 7", "DELETE FROM orders WHERE id = 12", "INSERT INTO orders VALUES (20001)")
        self.assertEqual(self.verify(*flags, code=4),
                         ["orders: NOT EQUAL, rows: 20000 in the source, 20000 in the copy; 1 different, 1 missing, 1 extra",
                          "  different (Id)=(7): price is 7.00 in the source and 7.01 in the copy", "  missing (Id)=(12)", "  extra (Id)=(20001)"])
        self.cluster.sql(USER, "DELETE FROM orders WHERE id > 6", "ALTER TABLE orders DROP COLUMN note")
        self.assertEqual(self.verify(*flags, code=4), ["orders: NOT EQUAL, the copy lacks the columns note"])
        self.verify(*flags, "--columns", "id,price", "--where", '"Id" < 7')
        self.verify(*flags, "--hive-table", "nothing", code=1)
        self.verify(*flags, "--key", "nothing", code=2)

    def test_rounding_by_an_import_is_found(self):
        self.postgres.query("""CREATE TABLE fine (id int PRIMARY KEY, n numeric, f float8, at timestamp);
            INSERT INTO fine VALUES (1, 1.005, 0.1, '2026-01-02 03:04:05.5')""")
        self.cluster.sql(USER, "CREATE TABLE fine (id int, n numeric(10,2), f real, at timestamp(0))",
                         "INSERT INTO fine VALUES (1, 1.005, 0.1, '2026-01-02 03:04:05.5')")
        self.assertRegex(self.verify(*self.flags(self.postgres, "fine"), code=4)[1], "n is 1.005 .* 1.01 .*; f is 0.1 .*; at is ")

    def test_every_type_of_postgres_in_a_table_without_a_key(self):
        values = {"boolean": "t", "real": "1.2345678", "float8": "NaN", "numeric": "1.500", "numeric[]": "{1.50}", "text": "ä\t\\N", "char(3)": "a",
                  "bytea": "\\x00ff", "jsonb": '{"b": 1.50}', "date": "0044-03-15 BC", "time": "24:00", "timestamptz": "2026-01-02 03:04:05.1+09",
                  "interval": "1 mon -2 days 03:00:00", "text[]": '{"a b",NULL}', "money": "1.25", "inet": "10.0.0.1", "bit(3)": "101"}
        self.postgres.query(f"""CREATE TABLE typed ({", ".join(f"c{i} {kind}" for i, kind in enumerate(values))}); INSERT INTO typed VALUES (NULL);
            INSERT INTO typed SELECT {", ".join(f"'{value}'" for value in values.values())} FROM generate_series(1, 2)""")
        self.load(self.postgres, "typed")
        self.assertEqual(self.verify(*self.flags(self.postgres, "typed")), ["typed: equal, rows: 3"])
        self.postgres.query("INSERT INTO typed SELECT * FROM typed WHERE c0")
        self.assertRegex(self.verify(*self.flags(self.postgres, "typed"), code=4)[1], r"^  missing \(c0, .*, 2 times$")

    def test_every_type_of_mariadb(self):
        values = {"float": "1.2345678", "double": "1e100", "bigint unsigned": "18446744073709551615", "int(5) zerofill": "7", "bit(10)": "b'1000000001'",
                  "binary(4)": "'a'", "varchar(5) CHARACTER SET latin1": "'ä'", "enum('a')": "'a'", "year": "0",
                  "double(20,5)": "-0.01", "date": "'0000-00-00'", "json": "'[1.50]'",
                  "datetime(6)": "'2026-01-02 03:04:00.5'", "timestamp(3) NULL": "'2026-01-02 03:04:05'", "time(2)": "'-838:59:58.5'", "point": "point(1, 2)"}
        self.mariadb.query(f"""SET sql_mode = ''; CREATE TABLE kinds (id int PRIMARY KEY, {", ".join(f"c{i} {kind}" for i, kind in enumerate(values))});
            INSERT INTO kinds VALUES (1, {", ".join(values.values())}); INSERT INTO kinds (id) VALUES (2)""")
        self.load(self.mariadb, "kinds")
        self.assertEqual(self.verify(*self.flags(self.mariadb, "kinds")), ["kinds: equal, rows: 2", "  dates such as 0000-00-00 that count as NULL: 1"])
        self.mariadb.query("UPDATE kinds SET c0 = 1.2345679 WHERE id = 1")
        self.assertRegex(self.verify(*self.flags(self.mariadb, "kinds"), code=4)[1], r"different \(id\)=\(1\): c0 is")

    def test_a_blob_whose_digits_exceed_the_largest_packet_is_not_null(self):
        self.mariadb.query("CREATE TABLE big (id int PRIMARY KEY, b longblob); INSERT INTO big SELECT 1, repeat('x', @@max_allowed_packet DIV 2 + 1)")
        self.load(self.mariadb, "big")
        self.verify(*self.flags(self.mariadb, "big"))
        self.cluster.sql(USER, "UPDATE big SET b = NULL")
        self.verify(*self.flags(self.mariadb, "big"), code=4)

    def test_a_subscription_under_pgbench_is_equal_until_a_change_bypasses_the_log(self):
        pgbench = [self.postgres.programs / "pgbench", "-h", self.postgres.host, "-U", "admin", "postgres"]
        subprocess.run([*pgbench, "-i", "-I", "dtp"], check=True, capture_output=True)
        self.postgres.query("""INSERT INTO pgbench_branches VALUES (1, 0); INSERT INTO pgbench_tellers SELECT generate_series(1, 10), 1, 0;
            INSERT INTO pgbench_accounts SELECT generate_series(21, 100001, 20), 1, 0; ALTER TABLE pgbench_history REPLICA IDENTITY FULL;
            CREATE PUBLICATION bench FOR TABLE pgbench_accounts, pgbench_branches, pgbench_tellers (tid, tbalance) WHERE (tid > 2), pgbench_history""")
        self.subscribe("bench", self.postgres, "bench", "pgbench_accounts", 5000)
        load = self.start_load(*pgbench, "-n", "-R", "200", "-T", "600")
        wait_until(lambda: self.cluster.sql(USER, "SELECT 1 FROM pgbench_history LIMIT 1"), "changes")
        for _ in range(3):
            self.assertEqual(len([line for line in self.verify("--subscription", "bench") if ": equal" in line]), 4)
        self.cluster.sql(USER, "ALTER SUBSCRIPTION bench DISABLE")
        self.verify("--subscription", "bench", code=1)
        wait_until(lambda: self.cluster.psql(USER, "UPDATE pgbench_accounts SET abalance = 5 WHERE aid = 100001").returncode == 0, "no conflict")
        self.cluster.sql(USER, "ALTER SUBSCRIPTION bench ENABLE")
        self.assertEqual(self.verify("--subscription", "bench", "--table", "pgbench_accounts", code=4)[1:],
                         ["  different (aid)=(100001): abalance is 0 in the source and 5 in the copy"])
        self.assertIsNone(load.poll())
        wait_until(lambda: self.postgres.query("SELECT count(*) FROM pg_replication_slots") == ["1"], "the end of the temporary slots")

    def test_a_subscription_of_mariadb_under_load(self):
        self.mariadb.query("""CREATE DATABASE bank; USE bank; CREATE TABLE accounts (id int PRIMARY KEY, balance int);
            INSERT INTO accounts SELECT seq, 0 FROM seq_1_to_100""")
        self.subscribe("bank", self.mariadb, "bank", "bank.accounts", 100)
        loop = "WHILE true DO UPDATE accounts SET balance = balance + 1 WHERE id < 10; DO sleep(0.005); END WHILE"
        load = self.start_load(*self.mariadb.client, "--delimiter=//", "-e", loop, "bank")
        wait_until(lambda: self.cluster.sql(USER, "SELECT 1 FROM bank.accounts WHERE balance > 0"), "changes")
        for _ in range(3):
            self.assertEqual(self.verify("--subscription", "bank"), ["bank.accounts: equal, rows: 100"])
        self.mariadb.query("SET sql_log_bin = 0; UPDATE accounts SET balance = 5 WHERE id = 42", "bank")
        self.assertEqual(self.verify("--subscription", "bank", code=4)[1:], ["  different (id)=(42): balance is 5 in the source and 0 in the copy"])
        self.assertIsNone(load.poll())
