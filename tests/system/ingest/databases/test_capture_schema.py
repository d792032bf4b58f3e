"""Subscriptions to PostgreSQL through changes of the schema, with wide rows and large tables. Expected rows are the source's own answers."""
import itertools
import os
import signal

import psycopg
import pytest
from captures import CaptureCase
from subscribed import source_session, subscription_process
from waiting import wait_until


class Schema(CaptureCase):
    def assert_history_is_current(self, table):
        names = ", ".join(name.decode() for name in self.text_rows(self.source, f"TABLE {table}")[0])
        self.assertEqual(self.text_rows(self.tusk, f"SELECT {names} FROM {table}_history WHERE valid_to IS NULL"), self.text_rows(self.source, f"TABLE {table}"))

    @pytest.mark.ci
    def test_everyday_changes_copy_nothing(self):
        self.source("""CREATE TYPE mood AS ENUM ('sad', 'ok'); CREATE TABLE t (id int PRIMARY KEY, a varchar(3), m mood, body text); CREATE TABLE narrow (id int PRIMARY KEY);
            CREATE TABLE root (id int PRIMARY KEY, n int) PARTITION BY RANGE (id); CREATE TABLE low PARTITION OF root FOR VALUES FROM (0) TO (100)""")
        self.subscribe(", history", f"FOR TABLES IN SCHEMA {self.name} WITH (publish_via_partition_root)")
        tables, ids = ("t", "narrow", "root"), itertools.count()
        for changes in (["TRUNCATE t, narrow", "VACUUM FULL t"], ["ALTER TABLE t ADD note text", "ALTER TABLE root ADD z int DEFAULT 7"],
                        ["CREATE TABLE high PARTITION OF root FOR VALUES FROM (100) TO (200); INSERT INTO root VALUES (100)", "ALTER TABLE t ADD list text[] DEFAULT '{a,b}'"],
                        ["ALTER TYPE mood ADD VALUE 'fair' BEFORE 'ok'", "UPDATE t SET m = (enum_range(m))[1 + id / 3 % 3], a = 'a'"],
                        ["ALTER TABLE t RENAME a TO b", "ALTER TABLE t ALTER b TYPE varchar(9); UPDATE t SET b = 'longer' WHERE m = 'ok'"]):
            self.disable()
            for change in "SELECT", *changes:
                self.source(change)
                self.source("; ".join(f"INSERT INTO {table} VALUES ({next(ids)})" for table in tables))
            self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE")
            self.assert_follows(*tables)
            for table in tables:
                self.assertEqual(self.table_status(table, "copied_rows"), (0,), (table, changes))
                self.assert_history_is_current(table)
        query = "SELECT id FROM t WHERE m < 'ok' ORDER BY m, id"
        self.assertEqual(self.tusk(query), self.source(query))

    @pytest.mark.ci
    def test_views_and_the_history_keep_their_columns(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, fax int, a int, b int); ALTER TABLE t DROP fax; INSERT INTO t VALUES (1, 2, 3)")
        self.subscribe(", history")
        self.tusk("CREATE VIEW plain AS TABLE t; CREATE MATERIALIZED VIEW live WITH (refresh = 'continuous') AS SELECT id, a FROM t")
        self.addCleanup(self.tusk, "DROP MATERIALIZED VIEW live")
        for number, change in enumerate(["ALTER TABLE t ADD c int", "ALTER TABLE t RENAME a TO x; ALTER TABLE t RENAME b TO a; ALTER TABLE t RENAME x TO b",
                                         "CREATE TABLE u (c int, a int, b int, id int PRIMARY KEY); INSERT INTO u SELECT c, a, b, id FROM t; DROP TABLE t; ALTER TABLE u RENAME TO t"], 5):
            self.source(f"{change}; UPDATE t SET id = {number}")
            self.assert_follows("t")
            self.assertEqual(self.tusk("TABLE plain"), [(number, 2, 3)])
            wait_until(lambda number=number: self.tusk("TABLE live") == [(number, 2)], change, 60)
        self.assertEqual(self.tusk("SELECT b, a FROM t_history WHERE id = 1"), [(2, 3)])
        self.source("ALTER TABLE t DROP a, ADD a int")
        self.assert_follows("t")
        self.assertRaisesRegex(psycopg.Error, 'does not (exist|have a column)', self.tusk, "TABLE plain")

    def test_the_history_has_the_versions_around_a_dropped_column(self):
        self.source("""CREATE TABLE t (id int PRIMARY KEY, unused int, state text); CREATE TABLE heap (LIKE t); ALTER TABLE heap REPLICA IDENTITY FULL;
            CREATE TABLE swapped (id int PRIMARY KEY, a text, b text); INSERT INTO swapped VALUES (1, 'a', 'b');
            INSERT INTO t VALUES (1, 0, 'new'); INSERT INTO heap TABLE t""")
        self.subscribe(", history")
        self.disable()
        for state in "paid", "packed":
            self.source(f"UPDATE t SET state = '{state}'; UPDATE heap SET state = '{state}'")
        self.source("ALTER TABLE t DROP unused; ALTER TABLE heap DROP unused; ALTER TABLE swapped DROP a; ALTER TABLE swapped RENAME b TO a; ALTER TABLE swapped ADD b text")
        for state in "sent", "closed":
            self.source(f"UPDATE t SET state = '{state}'; UPDATE swapped SET b = '{state}'")
        self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE")
        self.assert_follows("t", "heap", "swapped")
        states = [("new",), ("paid",), ("packed",), ("sent",), ("closed",)]
        self.assertEqual(self.tusk("SELECT state FROM t_history ORDER BY valid_from"), states)
        self.assertEqual(self.tusk("SELECT state FROM heap_history ORDER BY valid_from"), states[:3])
        self.assertEqual(self.tusk("SELECT DISTINCT a FROM swapped_history"), [("b",)])

    def test_a_gap_of_the_history_is_recorded_or_stops_the_table(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)")
        self.subscribe(", history")
        known = self.source.value("UPDATE t SET n = 1 RETURNING now()")
        self.assert_follows("t")
        self.assertEqual(self.tusk("SELECT to_regclass('t_history_gaps')"), [(None,)])
        self.source("ALTER TABLE t ALTER n TYPE int USING n + 1")
        self.assert_follows("t")
        self.assertIn(f"{self.name}.t_history_gaps", self.table_status("t", "warning")[0])
        self.disable()
        self.tusk(f"ALTER SUBSCRIPTION {self.name} SET (stop_at_history_gap = true)")
        self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE")
        for _ in range(2):
            self.source("ALTER TABLE t ALTER n TYPE int USING n + 1")
            self.assertRegex(self.await_stop("t"), "can miss versions.*REFRESH PUBLICATION")
            missed = self.source.value("UPDATE t SET n = 10 RETURNING now()")
            self.source("UPDATE t SET n = 20")
            self.catch_up()
            self.refresh("t")
            self.assert_follows("t")
            for time, gaps in (known, 0), (missed, 1):
                self.assertEqual(self.tusk.value(f"SELECT count(*) FROM t_history_gaps WHERE '{time}' BETWEEN gap_from AND gap_to"), gaps)

    @pytest.mark.ci
    def test_a_copy_that_waits_shows_as_lag_and_holds_up_no_other_table(self):
        self.source("CREATE TABLE small (id int)")
        self.subscribe()
        other = source_session(self.server)
        self.addCleanup(other.close)
        other("BEGIN; SELECT pg_current_xact_id()")
        self.source("CREATE TABLE t AS SELECT 1 AS id")
        wait_until(lambda: self.status("lag_ms")[0] >= 3000, "the lag")
        self.source("INSERT INTO small VALUES (1)")
        wait_until(lambda: self.tusk("TABLE small"), "the other table's row")
        other("COMMIT")
        self.assert_follows("t")
        wait_until(lambda: self.status("lag_ms") == (0,), "the end of the lag")

    @pytest.mark.ci
    def test_rows_of_a_large_table_are_found_by_its_index(self):
        self.source("CREATE TABLE t (id uuid, k int, n int, PRIMARY KEY (id, k)); INSERT INTO t SELECT md5(i::text)::uuid, i % 2, i FROM generate_series(1, 30000) i")
        self.subscribe(", history")
        query = "SELECT count(*), sum(n), sum(k * n) FROM t"
        for number, change in enumerate(["SELECT", "SELECT", "DELETE FROM t WHERE n % 999 = 0", "ALTER TABLE t ADD note text", "SELECT", "SELECT"]):
            self.source(f"{change}; UPDATE t SET n = n + 1, k = 1 - k WHERE n % 1000 = {number}")
            self.catch_up()
            self.assertEqual([self.tusk(query), self.tusk(f"{query}_history WHERE valid_to IS NULL")], [self.source(query)] * 2, self.table_status("t"))
            if number == 4:
                self.tusk("OPTIMIZE t")

    def test_wide_rows_are_updated_and_deleted(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, n int, body text); INSERT INTO t SELECT i, 0, repeat(md5(i::text), 1500) FROM generate_series(1, 5000) i")
        self.subscribe()
        query = "SELECT count(*), sum(n), sum(length(body)) FROM t WHERE left(body, 32) = md5(id::text)"
        for change in "UPDATE t SET n = 1", "DELETE FROM t WHERE id % 5 > 0":
            self.source(change)
            self.catch_up()
            self.assertEqual(self.tusk(query), self.source(query))

    @pytest.mark.ci
    def test_a_plain_numeric_gets_the_digits_that_it_needs(self):
        self.source("""CREATE TABLE t (id int PRIMARY KEY, a numeric, b numeric, d numeric); INSERT INTO t VALUES (1, 1 / 3.0, 19.90, 19.9), (3, 5.0, 100, 7);
            CREATE TABLE keyed (n numeric PRIMARY KEY); CREATE TABLE twins (n numeric); ALTER TABLE twins REPLICA IDENTITY FULL;
            INSERT INTO keyed VALUES (1.50), (2.0); INSERT INTO twins VALUES (1.5), (1.50), (1.500)""")
        self.subscribe(", history")
        shown = "SELECT id, b, round(b / 1e20, 12) AS rounded, md5(b::text) FROM t"
        self.tusk(f"CREATE VIEW plain AS SELECT id, b FROM t; CREATE MATERIALIZED VIEW live WITH (refresh = 'continuous') AS {shown}")
        self.tusk("CREATE MATERIALIZED VIEW kept AS SELECT id, b FROM t")
        self.addCleanup(self.tusk, "DROP MATERIALIZED VIEW live")
        for change in ("INSERT INTO t VALUES (2, 1e-30, -1e30, 1 / 3.0); INSERT INTO keyed VALUES (1 / 3.0); INSERT INTO twins VALUES (1 / 3.0)",
                       "ALTER TABLE t RENAME a TO c; DELETE FROM keyed WHERE n = 1.5; DELETE FROM twins WHERE scale(n) = 2",
                       "UPDATE t SET b = b / 7e15, c = c / 7 WHERE id < 3; UPDATE keyed SET n = n * 1.0", "UPDATE t SET d = d * 1.0",
                       "ALTER TABLE t DROP c", "UPDATE t SET b = 1e-1000 WHERE id = 2"):
            self.source(change)
            self.catch_up()
            for query in ("SELECT * FROM t ORDER BY b", "SELECT n::text FROM keyed ORDER BY keyed.n", "SELECT n::text FROM twins ORDER BY twins.n, 1",
                          "SELECT count(DISTINCT n), sum(n)::text, count(*) FILTER (WHERE n = 1.5) FROM twins",
                          "SELECT id, b::text, d::text FROM t ORDER BY id"):
                self.assertEqual(self.tusk(query), self.source(query), self.table_status("t"))
            wait_until(lambda: self.tusk("TABLE live ORDER BY id") == self.source(f"{shown} ORDER BY id"), change, 60)
            self.assert_history_is_current("t")
            self.tusk("REFRESH MATERIALIZED VIEW kept; DROP TABLE IF EXISTS copied; CREATE TABLE copied AS SELECT id, b FROM t")
            for query in "TABLE plain", "TABLE kept", "TABLE copied":
                self.assertEqual(self.text_rows(self.tusk, query), self.text_rows(self.source, "SELECT id, b FROM t"))

    def test_a_numeric_that_an_earlier_release_has_padded_follows_its_source(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, n numeric); INSERT INTO t VALUES (1, 19.90)")
        self.subscribe()
        self.disable()
        self.tusk(f"ALTER TABLE t ALTER n TYPE numeric(41,20); ALTER SUBSCRIPTION {self.name} ENABLE")
        for change in "INSERT INTO t VALUES (2, 1 / 3.0)", "INSERT INTO t VALUES (3, 1e-30)", "DELETE FROM t WHERE id = 1":
            self.source(change)
            self.catch_up()
            self.assertEqual(self.tusk("TABLE t ORDER BY id"), self.source("TABLE t ORDER BY id"), self.table_status("t"))

    def test_a_large_copy_holds_up_no_other_table(self):
        self.source("""CREATE TABLE small (id int PRIMARY KEY); CREATE TABLE t (id int PRIMARY KEY, n int, body text);
            INSERT INTO t SELECT i, 0, repeat(md5(i::text), 30) FROM generate_series(1, 40000) i""")
        self.subscribe(", history")
        query, ids = "SELECT count(*), sum(n), sum(id) FROM t", itertools.count(1)
        for is_killed in False, True:
            before = self.tusk(query)
            self.source("ALTER TABLE t ALTER n TYPE int USING n + 1")
            copier = wait_until(lambda: self.source.value("SELECT pid FROM pg_stat_activity WHERE query LIKE 'COPY%' AND state = 'active'"), "the copy", interval=0.002)
            os.kill(copier, signal.SIGSTOP)
            try:
                for number in itertools.islice(ids, 2):
                    self.source(f"INSERT INTO small VALUES ({number}); UPDATE t SET n = {100 * number} WHERE id = 9; DELETE FROM t WHERE id = {number}")
                    wait_until(lambda number=number: self.tusk.value("SELECT max(id) FROM small") == number, "the other table's row", 60)
                self.assertEqual(self.tusk(query), before)
                wait_until(lambda: self.table_status("t") == ("copying", None), "the table's state")
                if is_killed:
                    os.kill(subscription_process(self.cluster.processes()["sqlgateway"]["pid"]), signal.SIGKILL)
            finally:
                os.kill(copier, signal.SIGCONT)
            self.catch_up()
            self.assertEqual([self.tusk(query), self.tusk(f"{query}_history WHERE valid_to IS NULL")], [self.source(query)] * 2)
        self.assertEqual(self.tusk("SELECT n FROM t_history WHERE id = 9 ORDER BY valid_from"), [(0,), (1,), (100,), (200,), (400,)])
