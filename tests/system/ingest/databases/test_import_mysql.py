"""Imports from MariaDB. Expected values are those that were inserted."""
import subprocess
from functools import partial

import pytest
from imports import APPEND, MERGE, ImportCase
from mariadb_server import MariadbServer
from postgres_server import PASSWORD
from waiting import wait_until

TABLE = "--hive-import"


class MysqlImports(ImportCase):
    server = MariadbServer

    @pytest.mark.ci
    def test_values_of_every_type_arrive_equal(self):
        values = [("tinyint(1)", "5", "5"), ("int(5) zerofill", "42", "42"), ("int unsigned", "4294967295", "4294967295"),
                  ("bigint unsigned", "18446744073709551615", "18446744073709551615"), ("bit(64)", "0xFFFFFFFFFFFFFFFE", "18446744073709551614"),
                  ("decimal(10,2)", "-99999999.99", "-99999999.99"), ("decimal(50,25) unsigned", "0.1234567890123456789012345", "0.1234567890123456789012345"),
                  ("float", "1.2345678", "1.2345678"), ("double", "0.1e0 + 0.2e0", "0.30000000000000004"), ("year", "0", "0"), ("date", "'0000-00-00'", ""),
                  ("datetime", "'2026-00-15 01:02:03'", ""), ("datetime(6)", "'9999-12-31 23:59:59.999990'", "9999-12-31 23:59:59.99999"),
                  ("timestamp(3) NULL", "'2026-01-02 12:04:05.5'", "2026-01-02 03:04:05.5+00"), ("time(2)", "'-838:59:58.50'", "-838:59:58.5"),
                  ("enum('a', 'b')", "'b'", "b"), ("set('a', 'b')", "'b,a'", "a,b"), ("binary(4)", "'a'", "\\x61000000"), ("blob", "0x00ff", "\\x00ff"),
                  ("varchar(9) CHARSET latin1", "'ä\\\\N\\t'", "ä\\N\t"), ("text COLLATE utf8mb4_bin", "'🐘'", "🐘"), ("char(3)", "''", ""),
                  ("json", """'{"a": 1}'""", '{"a": 1}'), ("point", "POINT(1, 2.5)", "POINT(1 2.5)")]
        self.source.query(f"""SET sql_mode = ''; CREATE TABLE typed (id int PRIMARY KEY, {", ".join(f"c{i} {one[0]}" for i, one in enumerate(values))});
            INSERT INTO typed VALUES (1, {", ".join(one[1] for one in values)}); INSERT INTO typed (id) VALUES (2);
            ALTER TABLE typed ADD hidden int DEFAULT 7 INVISIBLE""")
        self.assertIn("which became NULL: 2\n", self.cluster.tusk(*self.command("--table", "typed", TABLE)))
        self.assertEqual(self.rows("SELECT * FROM typed ORDER BY id"), ["|".join(["1", *(one[2] for one in values), "7"]), "2" + "|" * len(values) + "|7"])
        self.load("typed", "--columns", "c0,c3,c7,c13,c17", "--where", "id = 1", "--target-dir", "/typed")
        self.assertEqual(self.lines("/typed/*"), ["5,18446744073709551615,1.2345678,2026-01-02 03:04:05.5,61 00 00 00"])

    def test_a_value_that_does_not_fit_is_named(self):
        for number, (kind, value) in enumerate([("date", "'0000-01-01'"), ("date", "'2026-02-31'"), ("text", "'a\\0b'")]):
            self.source.query(f"""SET sql_mode = ALLOW_INVALID_DATES; CREATE TABLE misfit{number} (v {kind}, id int PRIMARY KEY);
                INSERT INTO misfit{number} VALUES (NULL, 1), ({value}, 42)""")
            self.assertIn('column "v" of the row (id)=(42) does not fit', self.refused(f"misfit{number}", TABLE))
        self.load("misfit1", TABLE, "--map-column-hive", "v=text")
        self.assertEqual(self.rows("SELECT v FROM misfit1 WHERE id = 42"), ["2026-02-31"])

    def test_splits_of_any_column_are_even_and_lose_no_row(self):
        self.source.query("""CREATE TABLE skewed (id bigint PRIMARY KEY, name varchar(40), mood enum('z', 'y', 'x', 'w'), f float, b binary(2), d date, KEY (mood));
            SET sql_mode = ''; INSERT INTO skewed (id, name, mood, f, b, d) WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 99)
            SELECT i, concat('o''\\\\', left(sha2(i, 256), 32)), 1 + i % 4, i % 7 / 3, unhex(left(sha2(i, 256), 4)), if(i % 9, '2026-01-01' + INTERVAL i DAY, 0)
            FROM (SELECT 100 * a.i + b.i AS i FROM n a, n b) numbers; INSERT INTO skewed (id) VALUES (1e15)""")
        self.load("skewed", "--target-dir", "/skewed")
        self.assertLess(max(len(self.lines(f"/skewed/part-m-0000{i}")) for i in range(4)), 4000)
        for column in ("id", "name", "mood", "f", "b", "d"):
            self.load("skewed", "--target-dir", "/skewed", "--delete-target-dir", "--split-by", column, "--columns", "id")
            self.assertEqual(sorted(map(int, self.lines("/skewed/*"))), [*range(10000), 10**15], column)

    def test_all_connections_read_one_snapshot_during_transfers(self):
        self.source.query(f"""CREATE TABLE accounts (id int PRIMARY KEY, balance int); INSERT INTO accounts VALUES {", ".join(f"({i}, 100)" for i in range(1, 2001))};
            CREATE USER reader@'127.%' IDENTIFIED BY '{PASSWORD}'; GRANT SELECT ON shop.* TO reader@'127.%';
            DELIMITER //
            CREATE PROCEDURE transfer() LOOP UPDATE accounts SET balance = balance + if(id = 1, -1, 1) WHERE id IN (1, 2000); DO sleep(0.0005); END LOOP""")
        self.background(*self.source.client, "shop", "-e", "CALL transfer()")
        wait_until(lambda: self.source.query("SELECT 1 FROM accounts WHERE balance < 100"), "a transfer")
        for user in ("writer",) * 5 + ("reader",):
            notes = self.cluster.expect("tusk", *self.command("--table", "accounts", TABLE, "--hive-overwrite", "--username", user)).stderr
            self.assertEqual("one connection reads" in notes, user == "reader", notes)
            self.assertEqual(self.rows("SELECT count(*), sum(balance) FROM accounts"), ["2000|200000"])

    def test_a_cut_split_resumes_once_on_the_same_snapshot_and_then_the_import_starts_again(self):
        def waiting_reader(other_than):
            return self.source.query(f"SELECT id FROM information_schema.processlist WHERE user = 'writer' AND state = 'User lock' AND id <> {other_than}")

        for cuts, version in ((1, "old"), (2, "new")):
            table = f"cut{cuts}"
            self.source.query(f"""SET sql_mode = ''; CREATE TABLE {table} (id int PRIMARY KEY, v text, d date DEFAULT '0000-00-00', padding text);
                INSERT INTO {table} (id, v, padding) VALUES {", ".join(f"({i}, 'old', repeat('x', 1000))" for i in range(1, 1001))}""")
            self.log.write_text("")
            with subprocess.Popen([*self.source.client, "--unbuffered", "shop"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:
                print(f"SELECT get_lock('{table}', 100);", file=session.stdin, flush=True)
                session.stdout.readline()
                run = self.start(table, TABLE, "-m", "2", "--boundary-query", "SELECT 1, 1000", "--where", f"if(id = 400, get_lock('{table}', 100), 1)")
                reader = "0"
                for _ in range(cuts):
                    [reader] = wait_until(partial(waiting_reader, reader), "a reader")
                    self.source.query(f"UPDATE {table} SET v = 'new'; KILL {reader}")
                wait_until(partial(waiting_reader, reader), "the next reader")
                session.communicate()
            self.assertEqual(run.wait(120), 0, self.log.read_text())
            self.assertRegex(self.log.read_text(), r"(?s)split 0 resumes on the same snapshot after 3\d\d rows.*which became NULL: 1000\n")
            self.assertEqual(self.rows(f"SELECT count(*), count(DISTINCT id), min(v), max(v) FROM {table}"), [f"1000|1000|{version}|{version}"])

    def test_increments_skip_no_row_that_commits_late(self):
        self.source.query("CREATE TABLE late (id int AUTO_INCREMENT PRIMARY KEY, v int, at timestamp NULL DEFAULT now() ON UPDATE now())")
        with subprocess.Popen([*self.source.client, "--unbuffered", "shop"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:
            print("BEGIN; INSERT INTO late (v, at) VALUES (1, now() - INTERVAL 1 DAY); SELECT 1;", file=session.stdin, flush=True)
            session.stdout.readline()
            self.source.query("INSERT INTO late (v) VALUES (2)")
            self.assertEqual(self.load("late", TABLE, *MERGE, "--hive-table", "merged"), 1)
            run = self.start("late", TABLE, *APPEND)
            wait_until(lambda: self.source.query("SELECT 1 FROM information_schema.processlist WHERE info LIKE 'LOCK TABLES%'"), "the wait")
            session.communicate("COMMIT;")
        self.assertEqual(run.wait(120), 0)
        self.assertEqual(self.rows("SELECT v FROM late ORDER BY id"), ["1", "2"])
        self.assertEqual(self.load("late", TABLE, *APPEND), 0)
        self.assertIn("must be a number", self.refused("late", TABLE, *APPEND, "--last-value", "one"))
        self.source.query("UPDATE late SET v = 3 WHERE id = 2")
        self.assertEqual(self.load("late", TABLE, *MERGE, "--hive-table", "merged"), 2)
        self.assertEqual(self.rows("SELECT v FROM merged ORDER BY id"), ["1", "3"])
        self.assertEqual(self.load("late", TABLE, *MERGE, "--hive-table", "merged"), 1)

    def test_increments_treat_zero_dates_as_null(self):
        for kind in ("datetime", "timestamp", "date"):
            table = f"zero_{kind}"
            self.source.query(f"CREATE TABLE {table} (id int PRIMARY KEY, at {kind} NULL, KEY (at)); INSERT INTO {table} VALUES (1, '2020-01-01'), (2, '2021-01-01')")
            self.assertEqual(self.load(table, TABLE, *MERGE), 2)
            self.source.query(f"SET sql_mode = ''; INSERT INTO {table} VALUES (3, '0000-00-00')")
            self.assertEqual(self.load(table, TABLE, *MERGE), 2)
            self.assertEqual(self.rows(f"SELECT id, at IS NULL FROM {table} ORDER BY id"), ["1|f", "2|f", "3|t"])
            self.assertIn("is NULL in 1 rows", self.refused(table, "--incremental", "append", "--check-column", "at"))
        self.assertIn("which became NULL: 1\n", self.cluster.tusk(*self.command("--table", "zero_date", "--split-by", "at")))

    def test_all_tables_and_a_query_become_directories(self):
        self.source.query("""CREATE DATABASE whole; CREATE TABLE whole.a AS SELECT 1 AS id; CREATE TABLE whole.`b c` (id int) ENGINE MyISAM;
            INSERT INTO whole.`b c` VALUES (2); CREATE VIEW whole.v AS SELECT 3""")
        source = ("--connect", f"jdbc:mariadb://{self.source.host}:3306/whole?useSSL=false&serverTimezone=UTC")
        done = self.cluster.expect("tusk", *self.command(*source, "--warehouse-dir", "/whole", tool="import-all-tables"))
        self.assertIn("its engine is MyISAM", done.stderr)
        self.assertEqual(self.names("/whole"), ["a", "b c"])
        self.cluster.tusk(*self.command(*source, "-e", "SELECT id, sum(id) / 4 AS q FROM a WHERE $CONDITIONS GROUP BY id", "--split-by", "a.id", "--target-dir", "/whole/q"))
        self.assertEqual(self.lines("/whole/*/part*"), ["1", "2", "1,0.2500"])
        self.assertRegex(self.refused("a", "--connect", f"{self.source.url}?sslMode=REQUIRED&user=x", "--username", "nobody"), "TLS|denied")
