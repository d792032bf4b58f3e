"""Subscriptions to PostgreSQL's log. Expected rows are the source's own answers."""
import os
import signal
import subprocess

import psycopg
import pytest
from captures import LARGE, CaptureCase
from local_cluster import seeded_random
from postgres_server import PASSWORD
from subscribed import source_session, subscription_process
from waiting import wait_until


class Subscriptions(CaptureCase):
    @pytest.mark.ci
    def test_values_of_every_type_arrive_equal_by_copy_and_by_log(self):
        values = {"boolean": "t", "smallint": "-32768", "bigint": "9223372036854775807", "real": "1.2345678", "float8": "NaN", "numeric(10,2)": "1.5",
                  "numeric": "0.12345678901234567", "numeric(50,25)": "0.1234567890123456789012345", "text": "ä\t\\N\n\\u\r", "varchar(3)": "",
                  "char(3)": "a", "bytea": "\\x00ff10", "uuid": "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "json": '{"a":  1}', "jsonb": '{"b": 1.50}',
                  "date": "0044-03-15 BC", "time": "24:00:00", "timestamp": "infinity", "timestamp(3)": "2026-01-02 03:04:05.678",
                  "timestamptz": "2026-01-02 03:04:05.000001+09", "interval": "1 mon -2 days 03:00:00", "int[]": "{1,NULL}",
                  "varchar(5)[]": '{"a b",""}', "numeric(5,2)[]": "{1.5}", "mood": "ok", "mood[]": "{ok}", "positive": "7", "positive[]": "{7}",
                  "price": "2.5", "bit(3)": "101", "money": "1.25", "inet": "10.0.0.1", "timetz": "01:02:03+04", "int4range": "[1,5)"}
        columns, row = ", ".join(f"c{i} {kind}" for i, kind in enumerate(values)), ", ".join(f"'{value}'" for value in values.values())
        self.source("CREATE TYPE mood AS ENUM ('ok'); CREATE DOMAIN positive AS int; CREATE DOMAIN cents AS numeric(6,2); CREATE DOMAIN price AS cents")
        for table, key in ("keyed", "PRIMARY KEY"), ("keyless", ""):
            self.source(f"CREATE TABLE {table} (id int {key}, {columns}); INSERT INTO {table} VALUES (1, {row}); INSERT INTO {table} VALUES (2)")
        self.source("ALTER TABLE keyless REPLICA IDENTITY FULL")
        self.subscribe(", history")
        self.assert_follows("keyed", "keyless")
        for change in f"INSERT INTO %s VALUES (3, {row})", "UPDATE %s SET id = id + 10", "DELETE FROM %s WHERE id < 13":
            self.source("; ".join(change.replace("%s", table) for table in ("keyed", "keyless")))
            self.assert_follows("keyed", "keyless")
        self.assertEqual(self.table_status("keyed", "copied_rows"), (2,))

    def test_a_value_that_does_not_fit_stops_only_its_table(self):
        cases = [("numeric", "NaN"), ("numeric", "Infinity"), ("numeric(10,2)", "NaN"), ("int[]", "{{1},{2}}"),
                 ("int[]", "[0:0]={1}"), ("numeric[]", "{0.1234567890123456789012345}"), ("timestamp", "294270-01-01")]
        self.source("CREATE TABLE fit (id int PRIMARY KEY); CREATE TABLE at_first (id int PRIMARY KEY, v numeric); INSERT INTO at_first VALUES (5, 'NaN')")
        for number, (kind, _) in enumerate(cases):
            self.source(f"CREATE TABLE t{number} (v {kind}, id int PRIMARY KEY); INSERT INTO t{number} VALUES (NULL, 1)")
        self.subscribe()
        self.assertRegex(self.await_stop("at_first"), r'column "v" .*\(id\)=\(5\)')
        for number, (_, value) in enumerate(cases):
            change = f"UPDATE t{number} SET id = 2;" * (number % 2)
            self.source(f"""{change} INSERT INTO t{number} SELECT CASE i WHEN 42 THEN '{value}'::{cases[number][0]} END, i FROM generate_series(9, 99) i;
                INSERT INTO fit VALUES ({number})""")
        self.assert_follows("fit")
        for number, case in enumerate(cases):
            self.assertRegex(self.table_status(f"t{number}")[1] or "", rf'column "v" .*\(id\)=\(42\).*text_columns = .{self.name}.t{number}.v', case)
            self.assertEqual(self.tusk(f"SELECT id FROM t{number}"), [(1,)])
        self.source("UPDATE at_first SET v = 1")
        self.refresh("at_first")
        tables = [f"t{number}" for number in range(len(cases))]
        self.tusk(f"ALTER SUBSCRIPTION {self.name} SET (text_columns = '{', '.join(f'{table}.v' for table in tables)}')")
        wait_until(lambda: self.table_status("t0")[0] == "ready", "the copy as text")
        self.source("UPDATE t0 SET id = -id")
        self.assert_follows("at_first", *tables)

    @pytest.mark.ci
    def test_a_large_value_survives_updates_of_other_columns_and_of_the_key(self):
        self.source(f"""CREATE TABLE t (id int PRIMARY KEY, n int, big text); INSERT INTO t VALUES (1, 0, {LARGE}), (2, 0, 'x' || {LARGE});
            CREATE TABLE by_big (big text PRIMARY KEY, n int); INSERT INTO by_big VALUES (left({LARGE}, 2400), 0)""")
        self.subscribe(", history")
        for change in ("UPDATE t SET n = 1; UPDATE by_big SET n = 1", "UPDATE t SET id = 3 WHERE id = 1",
                       "UPDATE t SET id = 9 WHERE id = 2; UPDATE t SET id = 2 WHERE id = 3; UPDATE t SET id = 3 WHERE id = 9",
                       f"INSERT INTO t VALUES (4, 0, 'y' || {LARGE}); UPDATE t SET n = 2; UPDATE t SET id = 5 WHERE id = 4"):
            self.source(change)
            self.assert_follows("t", "by_big")
        self.assertEqual(self.tusk("SELECT count(*) FROM t_history WHERE big IS NULL"), [(0,)])

    @pytest.mark.ci
    def test_changed_keys_equal_rows_and_truncation(self):
        self.source("""CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1); CREATE TABLE cut (id int PRIMARY KEY); INSERT INTO cut VALUES (1);
            CREATE TABLE bag (n int, s text); ALTER TABLE bag REPLICA IDENTITY FULL; INSERT INTO bag VALUES (1, NULL), (1, NULL)""")
        self.subscribe()
        self.source("UPDATE t SET id = 2 WHERE id = 1; DELETE FROM bag WHERE ctid = (SELECT min(ctid) FROM bag)")
        self.catch_up()
        self.assertEqual((self.tusk("TABLE t"), self.tusk("TABLE bag")), ([(2,)], [(1, None)]))
        self.source("INSERT INTO cut VALUES (2); TRUNCATE cut; INSERT INTO cut VALUES (3)")
        self.catch_up()
        self.assertEqual(self.tusk("TABLE cut"), [(3,)])

    def test_a_row_without_a_key_is_not_taken_for_one_with_the_other_zero(self):
        self.source("""CREATE TABLE bag (f float8, list real[]); ALTER TABLE bag REPLICA IDENTITY FULL;
            INSERT INTO bag SELECT f::float8, list::real[] FROM unnest('{0,-0,0,-0}'::text[]) f, unnest(ARRAY['{0}', '{-0}']) list""")
        self.subscribe(", history")
        for change in ("DELETE FROM bag WHERE f::text = '-0' AND list::text = '{-0}'", "UPDATE bag SET f = -f WHERE list::text = '{-0}'",
                       "TRUNCATE bag; INSERT INTO bag VALUES ('-0', '{-0}'), (0, '{-0}'), (0, '{-0}')", "DELETE FROM bag WHERE f::text = '0'"):
            self.source(change)
            self.assert_follows("bag")
            self.assertEqual(self.text_rows(self.tusk, "SELECT f, list FROM bag_history WHERE valid_to IS NULL"), self.text_rows(self.source, "TABLE bag"))

    @pytest.mark.ci
    def test_a_row_with_a_large_value_can_enter_the_row_filter(self):
        self.source(f"CREATE TABLE t (id int PRIMARY KEY, big text); INSERT INTO t VALUES (1, {LARGE})")
        self.subscribe(publication="FOR TABLE t WHERE (id > 2)")
        self.source("UPDATE t SET id = 10")
        self.assert_follows("t")

    def test_schema_changes_are_followed(self):
        self.source("CREATE TYPE mood AS ENUM ('ok'); CREATE TABLE t (id int PRIMARY KEY, a int, b text, m mood); INSERT INTO t VALUES (1, 2, 'x', 'ok')")
        self.subscribe(", history")
        for number, change in enumerate([
                "ALTER TABLE t ADD z int DEFAULT 7", "ALTER TABLE t RENAME a TO renamed", "ALTER TABLE t DROP b", "ALTER TABLE t DROP z, ADD z int",
                "ALTER TABLE t ALTER renamed TYPE int USING renamed * 10", "ALTER TABLE t ALTER renamed TYPE numeric(9,2)",
                "ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'", "ALTER TABLE t DROP CONSTRAINT t_pkey, REPLICA IDENTITY FULL",
                "UPDATE t SET z = 1; ALTER TABLE t ADD y int; UPDATE t SET y = 2; ALTER TABLE t DROP y; UPDATE t SET z = 3"]):
            self.source(change)
            self.assert_follows("t")
            self.source(f"INSERT INTO t (id) VALUES ({number + 10}); UPDATE t SET id = id + 100 WHERE id >= 10")
            self.assert_follows("t")
        self.assertEqual(self.tusk("SELECT DISTINCT renamed::int FROM t_history WHERE id = 1 ORDER BY 1"), [(2,), (20,)])
        self.source("CREATE TABLE later AS SELECT 1 AS n; ALTER TABLE t RENAME TO u")
        self.assert_follows("later", "u")
        self.assertIn("no longer has or publishes", self.await_stop("t"))

    def test_changes_of_the_types_within_a_column_are_followed(self):
        self.source("""CREATE TYPE mood AS ENUM ('a', 'b'); CREATE TYPE pair AS (n int, m mood); CREATE TYPE span AS RANGE (subtype = mood); CREATE DOMAIN feeling AS mood""")
        values = {"mood": "a", "pair": "(1,a)", "span": "[a,b]", "span_multirange": "{[a,b]}", "feeling[]": "{a}"}
        tables = [f"t{number}" for number in range(len(values))]
        for table, (kind, value) in zip(tables, values.items(), strict=True):
            self.source(f"CREATE TABLE {table} AS SELECT '{value}'::{kind} AS v")
        self.subscribe()
        for change in ("ALTER TYPE mood RENAME VALUE 'a' TO 'z'", "ALTER TYPE pair ADD ATTRIBUTE more int", "ALTER TYPE pair DROP ATTRIBUTE n",
                       "ALTER TYPE mood RENAME VALUE 'b' TO 'c'; INSERT INTO t0 VALUES ('c'); ALTER TYPE mood RENAME VALUE 'c' TO 'b'"):
            self.source(change)
            self.assert_follows(*tables)

    def test_partitions_reach_the_table_of_their_root(self):
        self.source("""CREATE TABLE t (id int PRIMARY KEY, s text) PARTITION BY RANGE (id); CREATE TABLE low PARTITION OF t FOR VALUES FROM (0) TO (10);
            INSERT INTO t VALUES (1, 'a'), (2, 'b')""")
        self.subscribe(publication="FOR TABLE t WITH (publish_via_partition_root)")
        for change in ("CREATE TABLE high PARTITION OF t FOR VALUES FROM (10) TO (20); INSERT INTO t VALUES (11, 'c')", "UPDATE t SET id = 12 WHERE id = 2",
                       "CREATE TABLE old (s text, id int NOT NULL); INSERT INTO old VALUES ('d', 21); ALTER TABLE t ATTACH PARTITION old DEFAULT",
                       "UPDATE t SET s = s || s", "TRUNCATE low", "ALTER TABLE t DETACH PARTITION high"):
            self.source(change)
            self.assert_follows("t")

    def test_changes_from_while_a_table_was_not_published_arrive(self):
        self.source(f"""CREATE TABLE moved (id int PRIMARY KEY); CREATE SCHEMA {self.name}_out; CREATE TABLE {self.name}_out.root (id int PRIMARY KEY) PARTITION BY RANGE (id);
            CREATE SCHEMA {self.name}_parts; CREATE TABLE {self.name}_parts.part PARTITION OF {self.name}_out.root DEFAULT""")
        root, part = f"{self.name}_out.root", f"{self.name}_parts.part"
        self.subscribe(publication=f"FOR TABLE {root}, TABLES IN SCHEMA {self.name}")
        for number, (table, leave, rejoin) in enumerate([
                (f"{self.name}_out.moved", f"ALTER TABLE moved SET SCHEMA {self.name}_out", f"ALTER TABLE {self.name}_out.moved SET SCHEMA {self.name}"),
                (part, f"ALTER TABLE {root} DETACH PARTITION {part}", f"ALTER TABLE {root} ATTACH PARTITION {part} DEFAULT"),
                (part, f"ALTER PUBLICATION {self.name} DROP TABLE {root}", f"ALTER PUBLICATION {self.name} ADD TABLE {root}")]):
            self.source(f"{leave}; INSERT INTO {table} VALUES ({number}); {rejoin}")
            self.catch_up()
            for copied in "moved", part:
                self.assertEqual(sorted(self.tusk(f"TABLE {copied}")), sorted(self.source(f"TABLE {copied}")), leave)

    def assert_ids(self, table, ids):
        self.catch_up()
        self.assertEqual(self.tusk.value(f"SELECT array_agg(id ORDER BY id) FROM {table}"), ids)

    @pytest.mark.ci
    def test_an_archive_keeps_the_rows_that_the_source_prunes(self):
        """PostgreSQL's own subscriber has each row that was ever inserted."""
        self.source("""CREATE TABLE t (id int PRIMARY KEY) PARTITION BY RANGE (id); CREATE TABLE early PARTITION OF t FOR VALUES FROM (0) TO (3);
            CREATE TABLE late PARTITION OF t DEFAULT; INSERT INTO t VALUES (0)""")
        self.subscribe(publication="FOR TABLE t WITH (publish = 'insert', publish_via_partition_root)")
        changes = ["DELETE FROM t", "VACUUM FULL t", "DROP TABLE early", "TRUNCATE t", "ALTER TABLE t ADD note text",
                   f"ALTER PUBLICATION {self.name} SET (publish = 'insert, update, delete, truncate')", "VACUUM FULL t"]
        for number, change in enumerate(changes, 1):
            self.source(change)
            self.source(f"INSERT INTO t VALUES ({number})")
            self.assert_ids("t", list(range(number + 1)))
        self.assertIn("archive", self.table_status("t", "warning")[0])

    @pytest.mark.ci
    def test_an_archive_keeps_its_rows_when_it_is_published_again(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2); CREATE TABLE other (id int PRIMARY KEY)")
        self.subscribe(publication="FOR TABLE t, other WITH (publish = 'insert')")
        self.source(f"DELETE FROM t WHERE id = 1; ALTER PUBLICATION {self.name} DROP TABLE t")
        self.await_stop("t")
        self.tusk(f"ALTER SUBSCRIPTION {self.name} REFRESH PUBLICATION")
        self.source("INSERT INTO other VALUES (1)")
        self.assert_ids("other", [1])
        self.source(f"ALTER PUBLICATION {self.name} ADD TABLE t; ALTER PUBLICATION {self.name} SET (publish = 'insert, update, delete, truncate')")
        wait_until(lambda: "is an archive" in self.await_stop("t"), "the refusal of a new copy")
        self.assert_ids("t", [1, 2])

    @pytest.mark.ci
    def test_an_archive_gains_columns_and_stops_where_it_would_need_a_new_copy(self):
        for table in "t", "replaced":
            self.source(f"CREATE TABLE {table} (id int PRIMARY KEY); INSERT INTO {table} VALUES (1)")
        self.subscribe(publication=f"FOR TABLES IN SCHEMA {self.name} WITH (publish = 'insert, update, delete')")
        self.disable()
        self.source("INSERT INTO t VALUES (2); ALTER TABLE t ADD note text; INSERT INTO t VALUES (3, 'x'); TRUNCATE t")
        self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE")
        self.catch_up()
        self.assertEqual(self.tusk("TABLE t ORDER BY id"), [(1, None), (2, None), (3, "x")])
        # PostgreSQL can send a commit before its catalog shows it. The row would then still go into the archive, with a NULL.
        self.source("ALTER TABLE t DROP note")
        self.source("INSERT INTO t VALUES (4); DROP TABLE replaced; CREATE TABLE replaced (id int PRIMARY KEY)")
        for table in "t", "replaced":
            self.assertIn("is an archive", self.await_stop(table))
        self.tusk("ALTER TABLE t RENAME TO kept")
        self.refresh("t")
        for table, ids in ("kept", [1, 2, 3]), ("t", [4]), ("replaced", [1]):
            self.assert_ids(table, ids)

    def test_row_filters_and_column_lists_are_obeyed(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, s text, secret text); INSERT INTO t SELECT i, 'a', 'b' FROM generate_series(1, 4) i")
        self.subscribe(", schema = elsewhere", publication="FOR TABLE t (id, s) WHERE (id > 2)")
        self.source("UPDATE t SET id = 9 WHERE id = 1; UPDATE t SET id = 0 WHERE id = 3")
        self.catch_up()
        self.assertEqual(self.tusk("SELECT * FROM elsewhere.t ORDER BY id"), [(4, "a"), (9, "a")])
        self.disable()
        self.source(f"ALTER PUBLICATION {self.name} DROP TABLE t; DELETE FROM t WHERE id = 4; ALTER PUBLICATION {self.name} ADD TABLE t (id, s) WHERE (id > 2)")
        self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE")
        self.catch_up()
        self.assertEqual(self.tusk("TABLE elsewhere.t"), [(9, "a")])

    def test_the_history_has_the_tables_as_of_each_transaction(self):
        chance = seeded_random("history")
        self.source(f"""CREATE TABLE t (id int PRIMARY KEY, n int, big text); CREATE TABLE bag (n int); ALTER TABLE bag REPLICA IDENTITY FULL;
            INSERT INTO t SELECT i, 0, i || {LARGE} FROM generate_series(1, 5) i""")
        self.subscribe(", history")
        queries, moments = ["SELECT id, n, md5(big) FROM t%s ORDER BY 1", "SELECT n FROM bag%s ORDER BY 1"], []
        for number in range(150):
            changes = []
            for _ in range(chance.choice([1, 2, 5])):
                a, b = chance.randrange(8), chance.randrange(8)
                changes.append(chance.choice([
                    f"INSERT INTO t VALUES ({a}, {b}, {number} || {LARGE}) ON CONFLICT DO NOTHING", f"UPDATE t SET n = {b} WHERE id >= {a}",
                    f"UPDATE t SET id = {b} WHERE id = {a} AND NOT EXISTS (SELECT FROM t WHERE id = {b})", f"DELETE FROM t WHERE id = {a}",
                    f"INSERT INTO bag VALUES (nullif({a % 3}, 0)), ({b % 3})", f"UPDATE bag SET n = {b % 3} WHERE ctid = (SELECT max(ctid) FROM bag)",
                    f"DELETE FROM bag WHERE ctid IN (SELECT ctid FROM bag WHERE n IS DISTINCT FROM {a % 3} LIMIT 2)"]))
            self.source("; ".join(changes) + ("; TRUNCATE bag; INSERT INTO bag VALUES (1)" if number == 140 else ""))
            moments.append((self.source.value("SELECT clock_timestamp()::text"), [self.source(query % "") for query in queries]))
            if number % 25 == 0:
                self.catch_up()
        self.assert_follows("t", "bag")
        for time, expected in chance.sample(moments, 40):
            as_of = f"_history WHERE valid_from <= '{time}' AND (valid_to > '{time}' OR valid_to IS NULL)"
            self.assertEqual([self.tusk(query % as_of) for query in queries], expected, time)

    def test_views_and_streams_follow_the_tables(self):
        self.source("CREATE TABLE accounts (id bigint PRIMARY KEY, owner text); INSERT INTO accounts SELECT i, 'o' || i % 3 FROM generate_series(1, 50) i")
        self.subscribe()
        query = "SELECT owner, count(*), sum(id) FROM accounts GROUP BY owner"
        self.tusk(f"CREATE MATERIALIZED VIEW owners WITH (refresh = 'continuous') AS {query}")
        self.addCleanup(self.tusk, "DROP MATERIALIZED VIEW owners")
        self.tusk("CREATE TABLE copy (id bigint, owner text); CREATE TABLE changes (id bigint, owner text, _change_type text)")
        self.cluster.output("mirror_accounts", *(f"{self.name}.{table}" for table in ("accounts", "copy", "changes")))
        self.addCleanup(self.cluster.tusk, "stream", "stop", "mirror_accounts")
        for change in ("SELECT", "UPDATE accounts SET owner = 'new', id = -id WHERE id < 9; DELETE FROM accounts WHERE id > 45",
                       "TRUNCATE accounts; INSERT INTO accounts VALUES (1, 'z')"):
            self.source(change)
            wait_until(lambda: sorted(self.tusk("TABLE owners")) == sorted(self.source(query)), "the view")
            wait_until(lambda: sorted(self.tusk("TABLE copy")) == sorted(self.source("TABLE accounts")), "the stream")

    def test_the_change_data_feed_has_old_and_new_values(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, s text); INSERT INTO t SELECT i, 'a' FROM generate_series(1, 9) i")
        self.subscribe(", history")
        self.source("UPDATE t SET s = 'b' WHERE id = 1; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (10, 'c')")
        self.catch_up()
        feed = f"'dfs://{self.cluster.setting('sql.warehouse')}/{self.name}/%s/_change_data/*.parquet'"
        self.assertEqual(self.tusk(f"SELECT id, s, _change_type FROM {feed % 't'} ORDER BY 1, 2"),
                         [(1, "a", "update_preimage"), (1, "b", "update_postimage"), (2, "a", "delete"), (10, "c", "insert")])
        self.assertEqual(self.tusk(f"SELECT s, valid_to IS NULL, _change_type FROM {feed % 't_history'} WHERE id = 1 ORDER BY 1, 2"),
                         [("a", False, "update_postimage"), ("a", True, "update_preimage"), ("b", True, "insert")])

    def test_a_subscription_that_was_created_without_its_source_starts_with_a_refresh(self):
        self.source(f"CREATE TABLE t AS SELECT 1 AS n; CREATE PUBLICATION {self.name} FOR TABLE t")
        self.tusk(f"CREATE SUBSCRIPTION {self.name} CONNECTION '{self.server.connection}' PUBLICATION {self.name} WITH (connect = false)")
        self.addCleanup(self.tusk, f"DROP SUBSCRIPTION {self.name}")
        self.assertEqual(self.source("SELECT slot_name FROM pg_replication_slots"), [])
        self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE; ALTER SUBSCRIPTION {self.name} REFRESH PUBLICATION")
        wait_until(lambda: self.status("state") == ("running",), "the start")
        self.source("INSERT INTO t VALUES (2)")
        self.assert_follows("t")

    def test_small_files_are_compacted_and_expired_ones_deleted(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t SELECT i, 0 FROM generate_series(1, 1000) i")
        self.subscribe()
        self.tusk("ALTER TABLE t SET (delta.deletedFileRetentionDuration = 'interval 0 hours')")
        folder, counts = f"{self.cluster.setting('sql.warehouse')}/{self.name}/t", [0]

        def has_fewer_files():
            self.source(f"UPDATE t SET n = n + 1 WHERE id = {len(counts)}")
            counts.append(int(self.cluster.tusk("dfs", "-ls", "-R", folder).count(".parquet")))
            return counts[-1] < counts[-2]
        wait_until(has_fewer_files, "the first vacuum, after a minute", interval=1)
        wait_until(lambda: self.cluster.tusk("dfs", "-ls", "-R", folder).count(".parquet") < 25, "the files to go")
        self.assert_follows("t")

    def test_a_transaction_larger_than_memory_appears_at_once(self):
        rows = int(os.environ.get("TUSK_TEST_ROWS", "600000"))
        self.source("CREATE TABLE t (id int PRIMARY KEY, s text); INSERT INTO t VALUES (0, 'first')")
        self.subscribe()
        self.source(f"INSERT INTO t SELECT i, md5(i::text) FROM generate_series(1, {rows}) i; UPDATE t SET s = 'again' WHERE id % 1000 = 0")
        query = "SELECT count(*), sum(id), count(*) FILTER (WHERE s = 'again') FROM t"
        expected = self.source(query)
        self.assertEqual(wait_until(lambda: (seen := self.tusk(query)) != [(1, 0, 0)] and seen, "the transaction", 600), expected)
        process = subscription_process(self.cluster.processes()["sqlgateway"]["pid"])
        with open(f"/proc/{process}/status", encoding="ascii") as status:
            self.assertLess(next(int(line.split()[1]) for line in status if line.startswith("VmHWM")) * 1024, 500e6)

    def test_the_slot_advances_while_only_another_database_writes(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY)")
        self.subscribe()
        self.source("CREATE DATABASE other")
        other = source_session(self.server, "other")
        other("CREATE TABLE filler AS SELECT repeat('x', 1000) FROM generate_series(1, 100000)")
        other.close()
        wait_until(lambda: self.source.value(f"SELECT pg_current_wal_lsn() - confirmed_flush_lsn < 1e6 FROM pg_replication_slots WHERE slot_name = '{self.name}'"),
                   "the slot to advance", 30)

    def test_a_slot_that_is_lost_or_made_anew_is_reported(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (0)")
        self.subscribe()
        drop, create = f"SELECT pg_drop_replication_slot('{self.name}')", f"SELECT pg_create_logical_replication_slot('{self.name}', 'pgoutput')"
        limit = ["ALTER SYSTEM SET max_slot_wal_keep_size = 0", "SELECT pg_reload_conf()", *["SELECT pg_switch_wal()", "CHECKPOINT"] * 4,
                 "ALTER SYSTEM RESET max_slot_wal_keep_size", "SELECT pg_reload_conf()"]
        for number, (statements, reason) in enumerate([([drop, create], "has been created again"), ([drop], "does not exist"), (limit, "is lost")], 1):
            self.disable()
            for statement in f"INSERT INTO t VALUES ({number})", *statements:
                self.source(statement)
            self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE")
            wait_until(lambda: self.status("state") == ("failing",), "the error")
            self.assertRegex(self.status("error")[0], f"{reason}.*REFRESH PUBLICATION")
            self.assertEqual(self.tusk.value("SELECT count(*) FROM t"), number)
            self.refresh("t")
            self.assert_follows("t")

    def test_a_source_that_was_restored_from_a_backup_is_reported(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (0)")
        self.subscribe()

        def while_stopped(command):
            self.source.close()
            self.server.run("pg_ctl", "-m", "fast", "stop")
            subprocess.run(command, shell=True, cwd=self.server.root, check=True)
            self.server.start()
            self.source(f"SET search_path = {self.name}")
        for lost, new in ("INSERT INTO t VALUES (1), (2)", "SELECT"), ("CREATE TABLE public.spacer AS SELECT 1; DROP TABLE public.spacer", "INSERT INTO t VALUES (3)"):
            while_stopped("cp -a data backup")
            self.source(lost)
            self.catch_up()
            self.disable()
            while_stopped("rm -r data && mv backup data")
            self.source(new)
            self.source("SELECT pg_logical_emit_message(true, 'filler', repeat('x', 5000000))")
            self.tusk(f"ALTER SUBSCRIPTION {self.name} ENABLE")
            wait_until(lambda: "restore from a backup" in (self.status("error")[0] or ""), "the error")
            self.refresh("t")
            self.assert_follows("t")

    def test_a_narrower_type_does_not_round_the_history(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY, v numeric(6,3)); INSERT INTO t VALUES (1, 1.234)")
        self.subscribe(", history")
        self.source("UPDATE t SET v = 2")
        self.catch_up()
        self.source("ALTER TABLE t ALTER v TYPE numeric(4,1)")
        self.assertRegex(self.await_stop("t"), 'column "v" would change the value 1.234')
        self.assertEqual(self.tusk("SELECT v::text FROM t_history ORDER BY 1"), [("1.234",), ("2.000",)])

    def test_the_source_is_not_altered_and_a_table_without_a_key_gets_a_warning(self):
        self.source("CREATE TABLE t (n int, twice int GENERATED ALWAYS AS (n * 2) STORED)")
        notices = []
        self.tusk.connection.add_notice_handler(lambda notice: notices.append(notice.message_primary))
        self.subscribe()
        self.assertRegex(" ".join(notices), 'generated column "twice".*has no key')
        self.assertIn("has no key", self.table_status("t", "warning")[0])
        self.assertEqual(self.source("SELECT relreplident FROM pg_class WHERE oid = 't'::regclass"), [("d",)])
        self.source("INSERT INTO t VALUES (1), (1)")
        self.catch_up()
        self.assertEqual(self.tusk("TABLE t"), [(1,), (1,)])
        self.tusk(f"DROP SUBSCRIPTION {self.name}")
        self.assertEqual(self.source(f"SELECT slot_name FROM pg_replication_slots WHERE slot_name = '{self.name}'"), [])
        self.assertEqual(self.tusk("TABLE t"), [(1,), (1,)])

    def test_tables_that_others_own_or_change_stop(self):
        for table in "taken", "emptied", "dropped", "altered", "guarded":
            self.source(f"CREATE TABLE {table} (id int PRIMARY KEY); INSERT INTO {table} VALUES (1)")
        self.source("ALTER TABLE guarded ENABLE ROW LEVEL SECURITY")
        self.tusk(f"CREATE SCHEMA {self.name}; CREATE TABLE taken AS SELECT 'mine' AS s")
        self.subscribe()
        self.assertIn("has not created it", self.await_stop("taken"))
        self.assertIn("row-level security", self.await_stop("guarded"))
        self.assertEqual(self.tusk("TABLE taken"), [("mine",)])
        self.tusk("DELETE FROM emptied; DROP TABLE dropped, taken; ALTER TABLE altered ADD more int")
        for table, reason in ("emptied", r"\(id\)=\(1\)"), ("dropped", "dropped or renamed"), ("altered", "has been altered"):
            self.source(f"UPDATE {table} SET id = 2")
            self.assertRegex(self.await_stop(table), f"{reason}.*REFRESH PUBLICATION")
        self.refresh("taken")
        self.assert_follows("taken", "emptied", "dropped", "altered")

    def test_wrong_statements_are_refused_and_leave_no_slot(self):
        self.source(f"CREATE PUBLICATION {self.name}")
        good = self.server.connection
        for connection, publication, options, reason in [
                (good, "missing", "history", '"missing" does not exist'), (good.replace(PASSWORD, "wrong"), self.name, "history", "authentication failed"),
                (good, self.name, "streaming", '"streaming"'), (good, self.name, "copy_data = false", "copy_data"),
                (good, self.name, "history = maybe", "true or false"), (good, self.name, "commit_interval = '0s'", "commit_interval"),
                (good, self.name, "create_slot = false, slot_name = absent", "does not exist"), (good, self.name, "slot_name = 'a b'", "slot_name")]:
            with self.assertRaisesRegex(psycopg.Error, reason) as refusal:
                self.tusk(f"CREATE SUBSCRIPTION wrong CONNECTION '{connection}' PUBLICATION {publication} WITH ({options})")
            self.assertNotIn(PASSWORD, str(refusal.exception))
        self.assertEqual(self.source("SELECT slot_name FROM pg_replication_slots"), [])
        self.source(f"DROP PUBLICATION {self.name}")
        self.subscribe()
        with self.assertRaisesRegex(psycopg.Error, "history cannot be changed"):
            self.tusk(f"ALTER SUBSCRIPTION {self.name} SET (history = true)")

    def test_a_silent_connection_is_reported_within_a_minute(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY)")
        self.subscribe()
        sender = self.source.value(f"SELECT active_pid FROM pg_replication_slots WHERE slot_name = '{self.name}'")
        os.kill(sender, signal.SIGSTOP)
        try:
            self.source("INSERT INTO t VALUES (1)")
            wait_until(lambda: "has not answered" in (self.status("error")[0] or ""), "the report", 60)
        finally:
            os.kill(sender, signal.SIGCONT)
        self.assert_follows("t")

    def test_the_source_can_shut_down_and_start_again(self):
        self.source("CREATE TABLE t (id int PRIMARY KEY)")
        self.subscribe()
        self.source("INSERT INTO t VALUES (1)")
        self.source.close()
        self.server.run("pg_ctl", "-m", "fast", "stop")
        wait_until(lambda: self.status("state") == ("failing",), "the error")
        self.server.start()
        self.source(f"SET search_path = {self.name}; INSERT INTO t VALUES (2)")
        self.assert_follows("t")
        self.assertNotIn(PASSWORD, self.cluster.log("sqlgateway"))
