"""Subscriptions to PostgreSQL through changes of the schema, with wide rows and large tables. Expected rows are the source's own answers."""
import itertools
import os
import signal

import psycopg
import selection
from captures import LARGE, CaptureCase
from local_cluster import seeded_random
from subscribed import source_session, subscription_process
from waiting import wait_until

HISTORIES = int(os.environ.get("TUSK_TEST_HISTORIES", "4"))
# Each type, with an expression of the number {0}.
TYPES = {"int": "{0}", "varchar(9)": "'v' || {0}", "text": "{0} || " + LARGE, "numeric(9,2)": "{0} / 4.0", "int[]": "ARRAY[{0}]",
         "timestamptz": "to_timestamp({0} * 100000)", "mood": "(enum_range(NULL::mood))[1 + {0} % 4]"}


class History:
    """Random statements for one table, of which the source may refuse any."""

    def __init__(self, chance, table):
        self.chance, self.table, self.numbers = chance, table, itertools.count(1)

    def create(self):
        kind = self.chance.choice(["keyed", "keyed", "keyless", "partitioned"])
        table = f"CREATE TABLE {self.table} (id int {'' if kind == 'keyless' else 'PRIMARY KEY'}, a int, b int)"
        return table + {"keyed": "", "keyless": f"; ALTER TABLE {self.table} REPLICA IDENTITY FULL",
                        "partitioned": f" PARTITION BY LIST (id); CREATE TABLE {self.table}_rest PARTITION OF {self.table} DEFAULT"}[kind]

    def statement(self, columns):
        t, n, choose = self.table, next(self.numbers), self.chance.choice
        (column, kind), (other, _), new_kind = choose(columns), choose(columns), choose(list(TYPES))
        value = TYPES.get(kind, "'{0}'").format(n)
        insert, alter = f"INSERT INTO {t} (id, {column}) VALUES ({n}, {value})", f"ALTER TABLE {t}"
        if self.chance.random() < 0.7:
            return choose([insert, insert, f"UPDATE {t} SET {column} = {value} WHERE id % 2 = {n % 2}", f"DELETE FROM {t} WHERE id % 7 = {n % 7}"])
        if self.chance.random() < 0.8:
            return choose([f"{alter} ADD c{n} {new_kind}", f"{alter} ADD c{n} {new_kind} DEFAULT {TYPES[new_kind].format(n)}", f"{alter} RENAME {column} TO c{n}",
                           f"{alter} RENAME {column} TO x; {alter} RENAME {other} TO {column}; {alter} RENAME x TO {other}", f"TRUNCATE {t}", f"VACUUM FULL {t}",
                           f"CREATE TABLE {t}_{n} PARTITION OF {t} FOR VALUES IN ({n}); {insert}", f"{alter} ALTER {column} SET DEFAULT {value}",
                           f"ALTER TYPE mood ADD VALUE '{t}_{n}' BEFORE 'ok'"])
        return choose([f"{alter} DROP {column}, ADD {choose([column, f'c{n}'])} {kind}", f"{alter} ALTER {column} TYPE {kind} USING {value}",
                       f"{choose(['', f'TRUNCATE {t};'])} {alter} SET UNLOGGED; {insert}; {alter} SET LOGGED", f"TRUNCATE {t}_rest",
                       f"CREATE TABLE {t}_{n} PARTITION OF {t} FOR VALUES IN ({n}); {insert}; DROP TABLE {t}_{n}",
                       f"CREATE TABLE {t}_{n} (LIKE {t}); INSERT INTO {t}_{n} (id) VALUES ({n}); {alter} ATTACH PARTITION {t}_{n} FOR VALUES IN ({n})"])


class Schema(CaptureCase):
    def columns(self, table):
        return self.source(f"""SELECT attname, replace(replace(replace(format_type(atttypid, atttypmod), 'integer', 'int'), 'character varying', 'varchar'),
            'timestamp with time zone', 'timestamptz') FROM pg_attribute WHERE attrelid = '{table}'::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum""")

    def assert_history_is_current(self, table):
        names = ", ".join(name for name, _ in self.columns(table))
        self.assertEqual(self.text_rows(self.tusk, f"SELECT {names} FROM {table}_history WHERE valid_to IS NULL"), self.text_rows(self.source, f"TABLE {table}"))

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
        self.source("ALTER TABLE t DROP a, ADD d int")
        self.assert_follows("t")
        self.assertRaisesRegex(psycopg.Error, 'does not (exist|have a column)', self.tusk, "TABLE plain")

    def test_a_copy_that_waits_shows_as_lag(self):
        self.subscribe()
        other = source_session(self.server)
        self.addCleanup(other.close)
        other("BEGIN; SELECT pg_current_xact_id()")
        self.source("CREATE TABLE t AS SELECT 1 AS id")
        wait_until(lambda: self.status("lag_ms")[0] >= 3000, "the lag")
        other("COMMIT")
        self.assert_follows("t")
        wait_until(lambda: self.status("lag_ms") == (0,), "the end of the lag")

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

    def test_random_histories(self):
        chance = seeded_random("histories")
        self.source("CREATE TYPE mood AS ENUM ('sad', 'ok')")
        self.subscribe(", history", f"FOR TABLES IN SCHEMA {self.name} WITH (publish_via_partition_root)")
        for number in range(HISTORIES):
            history = History(chance, f"t{number}")
            done = [history.create()]
            self.source(done[0])
            self.catch_up()
            with self.subTest(done=done):
                for _ in range(4):
                    self.run_statements(history, done)
                    self.assert_follows(history.table)
                    self.assert_history_is_current(history.table)
            self.source(f"DROP TABLE {history.table}")

    def run_statements(self, history, done):
        """A pause puts the catalog ahead of the log."""
        process = subscription_process(self.cluster.processes()["sqlgateway"]["pid"])
        last_signal = history.chance.choices([None, signal.SIGCONT, signal.SIGKILL], [10, 10, 1])[0]
        done.append(str(last_signal))
        if last_signal:
            os.kill(process, signal.SIGSTOP)
        try:
            for _ in range(8):
                done.append(history.statement(self.columns(history.table)[1:]))
                try:
                    self.source(done[-1])
                except (psycopg.ProgrammingError, psycopg.NotSupportedError, psycopg.IntegrityError):
                    done.pop()
        finally:
            if last_signal:
                os.kill(process, last_signal)


if __name__ == "__main__":
    selection.main()
