"""UNDROP, RESTORE and PURGE DROPPED, as an ordinary user of a new cluster."""
import json
import unittest

import pytest
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci


class Undo(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--ingest", "--tablets", "--no-console", nodes=1))

    def sql(self, *statements):
        return self.cluster.sql("ann", *statements).split()

    def refused(self, sqlstate, *statements, user="ann"):
        self.assertIn(f"ERROR:  {sqlstate}", self.cluster.psql(user, *statements).stderr)

    def test_a_table_returns_with_all_that_belongs_to_it(self):
        self.sql("CREATE TABLE t (id serial, n int)", "GRANT SELECT ON t TO bob", "INSERT INTO t (n) VALUES (5)", "CREATE VIEW v AS TABLE t")
        self.cluster.tusk("ingest", "load", "t", "-", stdin='{"id": 0, "n": 6}', user="ann")
        self.sql("DROP TABLE t CASCADE")
        self.refused("42P01", "UNDROP TABLE t", user="bob")
        self.refused("42P01", "UNDROP VIEW v")
        self.refused("42809", "UNDROP VIEW t")
        self.refused("25001", "BEGIN", "UNDROP TABLE t")
        self.refused("25006", "SET default_transaction_read_only = on", "UNDROP TABLE t")
        self.sql("UNDROP TABLE t", "undrop view public.V;", "INSERT INTO t (n) VALUES (7)")
        self.assertEqual(self.sql("SELECT count(DISTINCT id), sum(n) FROM v"), ["3|18"])
        self.assertEqual(self.cluster.sql("bob", "SELECT sum(n) FROM t"), "18")
        self.refused("2BP01", "DROP TABLE t")

    def test_what_no_longer_fits_is_refused(self):
        for kind in "VIEW", "MATERIALIZED VIEW":
            self.sql("CREATE TABLE pair (a int, b int)", f"CREATE {kind} both_ AS TABLE pair", "DROP TABLE pair CASCADE", "CREATE TABLE pair (b int, a int)")
            self.refused("42P16", f"UNDROP {kind} both_")
            self.sql("DROP TABLE pair", "CREATE TABLE pair (a int, b int)", f"UNDROP {kind} both_", "DROP TABLE pair CASCADE")
        self.sql("CREATE TYPE mood AS ENUM ('sad')", "CREATE TABLE moods (m mood)", "INSERT INTO moods VALUES ('sad')", "DROP TABLE moods")
        self.refused("22P02", "ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'", "UNDROP TABLE moods")
        self.assertEqual(self.sql("ALTER TYPE mood ADD VALUE 'sad'", "UNDROP TABLE moods", "TABLE moods"), ["sad"])
        self.refused("22023", "RESTORE TABLE moods TO TIMESTAMP AS OF '2999-01-01'")
        self.sql("CREATE TABLE parent (id int PRIMARY KEY)", "INSERT INTO parent VALUES (1)", "CREATE TABLE child (id int REFERENCES parent ON DELETE CASCADE)")
        self.refused("0A000", "RESTORE TABLE parent TO VERSION AS OF 0")

    def test_the_numbers_of_restored_rows_are_not_given_again(self):
        self.sql("CREATE TABLE numbered (id serial, n int)", "INSERT INTO numbered (n) VALUES (1), (2)", "TRUNCATE numbered RESTART IDENTITY")
        self.assertEqual(self.sql("RESTORE TABLE numbered TO VERSION AS OF 1", "INSERT INTO numbered (n) VALUES (3) RETURNING id"), ["3"])

    def test_the_last_of_one_name_returns_first(self):
        for number in 1, 2, 3:
            self.sql(f'CREATE TABLE "a/b" AS SELECT {number}', 'DROP TABLE "a/b"')
        for number in 3, 2:
            self.assertEqual(self.sql('UNDROP TABLE "a/b"', 'TABLE "a/b"'), [str(number)])
            self.refused("42P07", 'UNDROP TABLE "a/b"')
            self.sql(f'ALTER TABLE "a/b" RENAME TO kept{number}')
        self.refused("42P01", "PURGE DROPPED", 'UNDROP TABLE "a/b"')

    def test_schemas_partitions_and_continuous_views_return(self):
        self.sql("CREATE SCHEMA s", "CREATE TABLE s.p (n int) PARTITION BY LIST (n)", "CREATE TABLE s.p1 PARTITION OF s.p FOR VALUES IN (1)", "INSERT INTO s.p VALUES (1)",
                 "CREATE TABLE s.sales AS SELECT 5 AS n", "CREATE MATERIALIZED VIEW s.total WITH (refresh = 'continuous') AS SELECT sum(n) FROM s.sales",
                 "DROP TABLE s.p", "DROP MATERIALIZED VIEW s.total", "DROP SCHEMA s CASCADE", "UNDROP SCHEMA s", "INSERT INTO s.sales VALUES (7)")
        self.refused("0A000", "UNDROP TABLE s.p1")
        self.assertEqual(self.sql("UNDROP MATERIALIZED VIEW s.total", "UNDROP TABLE s.p", "TABLE s.p"), ["1"])
        wait_until(lambda: self.sql("TABLE s.total") == ["12"], "the view follows its table")

    def test_a_schema_returns_only_if_its_objects_fit(self):
        self.sql("CREATE TYPE size AS ENUM ('s')", "CREATE TABLE items (cost int, price int)", "INSERT INTO items VALUES (40, 100)")
        for kind in "VIEW", "MATERIALIZED VIEW":
            self.sql("CREATE SCHEMA r", f"CREATE {kind} r.items AS TABLE items", "CREATE VIEW r.above AS TABLE r.items", "DROP SCHEMA r CASCADE",
                     "ALTER TABLE items RENAME TO kept")
            self.refused("42P01", "UNDROP SCHEMA r")
            self.refused("42P16", "CREATE TABLE items (price int, stock int)", "UNDROP SCHEMA r")
            self.assertEqual(self.sql("DROP TABLE items", "ALTER TABLE kept RENAME TO items", "UNDROP SCHEMA r", "SELECT price FROM r.above",
                                      "DROP SCHEMA r CASCADE"), ["100"])
        self.sql("CREATE SCHEMA r", "CREATE DOMAIN r.small AS size", "CREATE TABLE r.shirts (id serial, s r.small)", "INSERT INTO r.shirts (s) VALUES ('s')",
                 "DROP SCHEMA r CASCADE")
        self.refused("22P02", "ALTER TYPE size RENAME VALUE 's' TO 'm'", "UNDROP SCHEMA r")
        self.assertEqual(self.sql("ALTER TYPE size ADD VALUE 's'", "UNDROP SCHEMA r", "TABLE r.shirts"), ["1|s"])

    def test_a_schema_returns_with_partitions_elsewhere_and_with_the_objects_of_others(self):
        self.sql("CREATE SCHEMA up", "CREATE SCHEMA down", "CREATE TABLE up.p (n int) PARTITION BY LIST (n)", "GRANT ALL ON SCHEMA up TO bob",
                 "CREATE TABLE down.p1 PARTITION OF up.p FOR VALUES IN (1)", "INSERT INTO up.p VALUES (1)")
        self.assertEqual(self.sql("DROP SCHEMA up CASCADE", "UNDROP SCHEMA up", "TABLE up.p"), ["1"])
        self.assertEqual(self.sql("DROP SCHEMA up, down CASCADE", "UNDROP SCHEMA down", "UNDROP SCHEMA up", "TABLE up.p"), ["1"])
        self.assertEqual(self.sql("DROP SCHEMA down CASCADE", "UNDROP SCHEMA down", "DROP TABLE up.p", "TABLE down.p1"), ["1"])
        self.cluster.sql("bob", "CREATE TABLE own AS SELECT 'a' AS e", "CREATE VIEW up.v AS TABLE own", "CREATE VIEW up.shown AS TABLE own",
                         "REVOKE ALL ON own, up.v FROM PUBLIC", "GRANT SELECT ON up.shown TO ann")
        warnings = self.cluster.psql("ann", "DROP SCHEMA up CASCADE", "UNDROP SCHEMA up").stderr
        for view in "v", "shown":
            self.assertIn(f"cannot check whether {view} still fits", warnings)
        self.assertEqual(self.cluster.sql("bob", "TABLE up.v"), "a")

    def test_a_sorted_table_returns_with_its_unflushed_rows(self):
        def tablets(command):
            return self.cluster.tusk("tablets", *command.split(), user="ann")

        for command in "create cells f", "put cells row f:v first", "drop cells", "create cells g", "drop cells", "purge cells":
            tablets(command)
        self.assertEqual(tablets("list"), "")
        for verb in "undrop", "purge":
            self.assertIn("no dropped table", self.cluster.refused("tablets", verb, "cells", user="bob"))
        self.cluster.kill("node1/tabletserver")
        self.cluster.restart("down")
        tablets("undrop cells")
        self.assertIn("first", tablets("scan cells"))

    def test_restore_gives_each_earlier_state(self):
        for options in "", "PARTITION BY LIST (part)", "WITH (delta.enableDeletionVectors = true, delta.enableChangeDataFeed = true, enforce_keys = true)":
            self.sql("DROP TABLE IF EXISTS r", f"CREATE TABLE r (id int, part int, amount numeric, span interval, doc jsonb, PRIMARY KEY (id, part)) {options}")
            states = []
            for change in ("INSERT INTO r SELECT n, n % 2, 1.50, '1 day', '[1]' FROM generate_series(1, 9) n", "DELETE FROM r WHERE id = 3", "INSERT INTO r VALUES (3, 1, 2)",
                           "UPDATE r SET amount = 0 WHERE id = 4"):
                states.append((self.sql(change, "TABLE r ORDER BY id"), " ".join(self.sql("SELECT now()"))))
            for version, (rows, time) in enumerate(states, 1):
                self.assertEqual(self.sql(f"RESTORE TABLE r TO VERSION AS OF {version}", "TABLE r ORDER BY id"), rows)
                self.assertEqual(self.sql("TRUNCATE r", f"RESTORE r TIMESTAMP AS OF '{time}'", "TABLE r ORDER BY id"), rows)
        self.refused("42501", "RESTORE r VERSION AS OF 1", user="bob")
        self.refused("22023", "RESTORE r VERSION AS OF 999")
        self.refused("23514", "TRUNCATE r", "ALTER TABLE r ADD CHECK (id > 1)", "RESTORE r VERSION AS OF 1")
        self.refused("0A000", "ALTER TABLE r DROP doc", "RESTORE r VERSION AS OF 1")


class IngestedRows(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--ingest", "--no-console", "--set", "ingest.move_interval=1h", nodes=1))

    def load(self, table, *rows):
        """Returns a time at which the rows were visible, without a query that would flush them."""
        self.cluster.tusk("ingest", "load", table, "-", stdin="".join(json.dumps(row) + "\n" for row in rows), user="ann")
        return self.cluster.sql("ann", "SELECT now()")

    def rows_at(self, table, time):
        return self.cluster.sql("ann", f"RESTORE TABLE {table} TO TIMESTAMP AS OF '{time}'", f"TABLE {table} ORDER BY 1").split()

    def test_a_time_has_the_rows_that_were_visible_then(self):
        empty = self.cluster.sql("ann", "CREATE TABLE events (n int)", "SELECT now()")
        first, second = self.load("events", {"n": 1}), self.load("events", {"n": 2})
        self.cluster.sql("ann", "DELETE FROM events")
        deleted = self.cluster.sql("ann", "SELECT now()")
        self.load("events", {"n": 3})
        for time, rows in (first, ["1"]), (second, ["1", "2"]), (deleted, []), (empty, []), (first, ["1"]):
            self.assertEqual(self.rows_at("events", time), rows)
        self.cluster.tusk("dfs", "-rm", "-r", "/user/tusk/warehouse/public/events/_row_log", user="ann")
        self.assertEqual(self.rows_at("events", second), ["1", "2"])
        self.assertEqual(self.rows_at("events", deleted), [])
        self.assertRegex(self.cluster.psql("ann", f"RESTORE events TIMESTAMP AS OF '{first}'").stderr, r"(?s)22023.*TO VERSION AS OF \d+")

    def test_upserts_and_deletes_count_until_the_time(self):
        self.cluster.sql("ann", "CREATE TABLE keyed (id int PRIMARY KEY, n int) WITH (enforce_keys = false)", "INSERT INTO keyed VALUES (1, 0), (2, 0)")
        first = self.load("keyed", {"id": 1, "n": 5, "_CHANGE_TYPE": "UPSERT"})
        second = self.load("keyed", {"id": 2, "_CHANGE_TYPE": "DELETE"}, {"id": 3, "n": 7})
        self.assertEqual(self.rows_at("keyed", first), ["1|5", "2|0"])
        self.assertEqual(self.rows_at("keyed", second), ["1|5", "3|7"])


class Expiry(unittest.TestCase):
    def test_only_dropped_objects_go_to_the_trash_and_they_expire(self):
        with LocalCluster("--no-console", "--set", "undo.keep=1s", "--tablets", "--set", "tablets.collect_interval=1s", nodes=1) as cluster:
            cluster.tusk("dfs", "-touchz", "/file")
            self.assertNotIn("trash", cluster.tusk("dfs", "-rm", "/file").lower())
            cluster.sql("ann", "CREATE TABLE t (n int)", "DROP TABLE t")
            wait_until(lambda: not cluster.tusk("dfs", "-ls", "-C", "/user/ann/.Trash"), "an empty trash")
            cluster.tusk("tablets", "create", "cells", "f")
            cluster.tusk("tablets", "drop", "cells")
            wait_until(lambda: not cluster.tusk("dfs", "-ls", "-C", "/tablets/tables"), "no sorted table")
