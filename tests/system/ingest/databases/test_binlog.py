"""Subscriptions to MariaDB, or with TUSK_TEST_MYSQL=1 to MySQL. Expected rows are the source's own answers."""
import hashlib
import os
import re
import signal

import pytest
from binlogs import BinlogCase, only_mariadb, only_mysql
from local_cluster import seeded_random
from mariadb_server import IS_MYSQL, MariadbServer
from mysql_values import RandomValues
from waiting import wait_until

KILLS = int(os.environ.get("TUSK_TEST_KILLS", "6"))
RESET_LOG = "RESET BINARY LOGS AND GTIDS" if IS_MYSQL else "RESET MASTER"


class Binlog(BinlogCase):
    @pytest.mark.ci
    def test_awkward_values_are_the_same_by_copy_and_by_log(self):
        row = "'b', 0, '0000-00-00', 18446744073709551615, 'a', 16777215, '-838:59:59', '2026-01-02 12:04:05.5'"
        self.write(f"""SET sql_mode = ''; CREATE TABLE t (id int PRIMARY KEY, e enum('a', 'b'), y year, d date, u bigint unsigned, b binary(4), f float,
            t time, at timestamp(1) NULL); INSERT INTO t VALUES (1, {row})""")
        self.subscribe()
        self.write(f"SET sql_mode = ''; INSERT INTO t VALUES (2, {row})")
        self.catch_up()
        self.assertEqual(self.rows("SELECT e, y, d, u, b, f::float8, t, at FROM t"),
                         ["b|0||18446744073709551615|\\x61000000|16777215|-838:59:59|2026-01-02 03:04:05.5+00"] * 2)
        self.await_text(lambda: self.table_status("t", "warning"), "became NULL: 2 ")

    def test_random_values_are_the_same_by_copy_and_by_log(self):
        random = seeded_random(self.id())
        kinds = list(RandomValues(random).columns().items())
        random.shuffle(kinds)
        rows = ",".join(f"({i}, " + ", ".join("NULL" if random.random() < 0.1 else str(value()) for _, value in kinds) + ")" for i in range(200))
        self.write(f"""SET sql_mode = ''; CREATE TABLE copied (id int, {", ".join(f"c{i} {kind}" for i, (kind, _) in enumerate(kinds))});
            CREATE TABLE logged LIKE copied; INSERT INTO copied VALUES {rows}""")
        self.subscribe()
        self.write("SET sql_mode = ''; INSERT INTO logged SELECT * FROM copied")
        self.assert_never_copied("logged")
        self.assertEqual(self.rows("SELECT count(*) FROM logged JOIN copied USING (id)"), ["200"], self.table_status("copied"))
        differences = " UNION ALL ".join(f"SELECT {i}, a.c{i}::text, b.c{i}::text FROM copied a JOIN logged b USING (id) "
                                         f"WHERE a.c{i}::text IS DISTINCT FROM b.c{i}::text" for i in range(len(kinds)))
        self.assertEqual(self.rows(f"{differences} LIMIT 9"), [], {i: kind[:30] for i, (kind, _) in enumerate(kinds)})
        # Without a key, a row is found by all of its values.
        self.write("DELETE FROM copied WHERE id >= 10")
        self.catch_up()
        self.assertEqual(self.rows("SELECT count(*) FROM copied"), ["10"], self.table_status("copied"))

    def test_keys_equal_rows_and_truncation_are_followed(self):
        self.write("""CREATE TABLE keyed (v text, id int, k varchar(9), PRIMARY KEY (k, id)); CREATE TABLE heap (v int); CREATE TABLE emptied (id int PRIMARY KEY);
            CREATE TABLE doubles (id double PRIMARY KEY, v int); INSERT INTO doubles VALUES (1e20, 1), (100000, 2), (1e-7, 3)""")
        self.subscribe()
        self.write("INSERT INTO keyed VALUES (REPEAT('x', 10000), 1, 'a'); INSERT INTO heap VALUES (1), (1), (NULL), (NULL); INSERT INTO emptied VALUES (1)")
        self.catch_up()
        self.write("""UPDATE keyed SET id = 2; UPDATE keyed SET k = 'A'; DELETE FROM heap WHERE v = 1 LIMIT 1; UPDATE heap SET v = 3 WHERE v IS NULL LIMIT 1;
            INSERT INTO emptied VALUES (2); TRUNCATE emptied; INSERT INTO emptied VALUES (3); UPDATE doubles SET v = 7""")
        self.assert_same("keyed", "heap", "emptied")
        self.assert_never_copied("keyed", "heap", "emptied")
        self.assertEqual(self.rows("SELECT v FROM doubles"), ["7"] * 3)

    def test_a_virtual_column_is_computed_in_the_zone_of_the_server(self):
        rows = "('2026-01-02 03:00:00.25'), ('0000-00-00'), (NULL)"
        self.write(f"SET sql_mode = ''; CREATE TABLE t (id serial PRIMARY KEY, at timestamp(2) NULL, hours int AS (hour(at)) VIRTUAL); INSERT INTO t (at) VALUES {rows}")
        self.subscribe()
        self.write(f"SET sql_mode = ''; INSERT INTO t (at) VALUES {rows}")
        self.catch_up()
        self.assertEqual(self.rows("SELECT at, hours FROM t WHERE at IS NOT NULL"), ["2026-01-01 18:00:00.25+00|3"] * 2)
        self.assertEqual(self.rows("SELECT count(*) FROM t WHERE at IS NULL"), ["4"])
        self.cluster.tusk("verify", "--subscription", self.name)

    def test_hidden_and_generated_columns_are_followed(self):
        hidden = "INDEX ((a + 1))" if IS_MYSQL else "UNIQUE (b)"
        self.write(f"CREATE TABLE t (a int, b text, v int AS (a * 2) VIRTUAL, s int AS (a * 3) STORED, i int INVISIBLE DEFAULT 5, {hidden})")
        self.subscribe()
        self.write("INSERT INTO t (a, b) VALUES (1, 'x'), (2, 'y'); UPDATE t SET a = 4 WHERE a = 1; DELETE FROM t WHERE a = 2")
        self.assert_never_copied("t")
        self.assertEqual(self.rows("SELECT * FROM t"), ["4|x|8|12|5"])

    @only_mysql
    def test_a_table_that_is_logged_before_it_is_visible_is_followed(self):
        self.subscribe()
        self.catch_up()
        self.addCleanup(self.write, "SET GLOBAL sync_binlog = DEFAULT, binlog_group_commit_sync_delay = DEFAULT")
        # The server now sends a transaction half a second before it commits it.
        self.write("""SET GLOBAL sync_binlog = 0, binlog_group_commit_sync_delay = 500000;
            CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)""")
        self.assert_same("t")

    @pytest.mark.ci
    def test_changes_of_tables_are_followed(self):
        self.write("""CREATE TABLE t (id int PRIMARY KEY, a text, b int) PARTITION BY RANGE (id) (PARTITION low VALUES LESS THAN (2), PARTITION high VALUES
            LESS THAN MAXVALUE); INSERT INTO t VALUES (1, 'x', 1), (2, 'y', 2)""")
        self.subscribe()
        steps = ["ALTER TABLE t ADD z int DEFAULT 7", "ALTER TABLE t RENAME COLUMN a TO c", "ALTER TABLE t DROP b, ADD b int FIRST",
                 "ALTER TABLE t TRUNCATE PARTITION low", "CREATE TABLE u AS SELECT * FROM t; UPDATE u SET z = 8; RENAME TABLE t TO old, u TO t",
                 "DROP TABLE t; CREATE TABLE IF NOT EXISTS t LIKE old", "ALTER TABLE t MODIFY z varchar(9)"]
        for number, step in enumerate(steps):
            self.write(f"INSERT INTO t (id) VALUES ({10 + number}); {step}; INSERT INTO t (id) VALUES ({20 + number})")
            self.assert_same("t")
        # Now the catalog is ahead of the log.
        self.disable()
        self.write("INSERT INTO t (id) VALUES (30); ALTER TABLE t DROP c; UPDATE t SET z = 'a'; ALTER TABLE t ADD c text; DELETE FROM old LIMIT 1")
        self.alter("ENABLE")
        self.assert_same("t", "old")
        self.write("DROP TABLE old")
        self.await_text(lambda: self.table_status("old"), "^stopped.*no longer has")

    @pytest.mark.ci
    def test_the_history_keeps_the_values_of_renamed_columns(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, a text, b text, c text); INSERT INTO t VALUES (1, 'a', 'b', 'c')")
        self.subscribe(options=", history")
        self.write("UPDATE t SET id = 2")
        self.catch_up()
        for change, old_row in (("ALTER TABLE t CHANGE A `first` text", "1|a|b|c"), ("ALTER TABLE t RENAME COLUMN b TO c, RENAME COLUMN c TO b", "1|a|b|c"),
                                ("ALTER TABLE t DROP b; ALTER TABLE t CHANGE COLUMN c b text, ADD c text; ALTER TABLE t RENAME COLUMN `first` TO a", "1|a|b|")):
            self.write(change)
            self.assert_same("t")
            self.assertEqual(self.rows("SELECT * FROM t_history WHERE id = 1"), [f"{old_row}|{self.rows('SELECT valid_from, valid_to FROM t_history WHERE id = 1')[0]}"])

    def test_a_rename_in_a_lost_log_stops_a_table_with_a_history(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, a text); INSERT INTO t VALUES (1, 'old')")
        self.subscribe(options=", history")
        self.disable()
        self.write(f"ALTER TABLE t RENAME COLUMN a TO b; ALTER TABLE t ADD a text; UPDATE t SET b = 'new'; {RESET_LOG}")
        self.alter("ENABLE")
        self.await_text(self.status, "^failing.*REFRESH PUBLICATION")
        self.alter("REFRESH PUBLICATION")
        self.await_text(lambda: self.table_status("t"), "^stopped.*t_history RENAME COLUMN.*REFRESH PUBLICATION")
        self.rows("ALTER TABLE t_history RENAME COLUMN a TO b")
        self.alter("REFRESH PUBLICATION")
        self.await_text(lambda: self.table_status("t"), "^ready")
        self.write("UPDATE t SET a = 'last'")
        self.assert_same("t")
        self.assertEqual(self.rows("SELECT b, a FROM t_history ORDER BY valid_from"), ["old|", "new|", "new|last"])

    @pytest.mark.ci
    def test_the_history_keeps_versions_of_one_second_and_after_a_future_time(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)")
        self.subscribe(options=", history")
        self.write("UPDATE t SET n = 1; SET timestamp = unix_timestamp() + 86400; UPDATE t SET n = 2; SET timestamp = DEFAULT; UPDATE t SET n = 3; UPDATE t SET n = 4")
        self.catch_up()
        self.assertEqual(self.rows("SELECT n FROM t_history WHERE valid_from < now() ORDER BY valid_from"), list("01234"))

    @only_mariadb
    @pytest.mark.ci
    def test_the_history_follows_an_alter_in_two_phases_once(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, a int, b int); INSERT INTO t VALUES (1, 2, 3)")
        self.subscribe(options=", history")
        self.write("SET binlog_alter_two_phase = ON; ALTER TABLE t CHANGE a old int, CHANGE b a int")
        self.catch_up()
        self.assertEqual(self.rows("SELECT old, a FROM t_history"), ["2|3"])

    @pytest.mark.ci
    def test_the_advice_for_a_zero_byte_works(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, v varchar(9) CHARACTER SET latin1); INSERT INTO t VALUES (1, 'a')")
        self.subscribe(options=", history")
        self.write("INSERT INTO t VALUES (2, 'ä\\0')")
        self.await_text(lambda: self.table_status("t"), "^stopped.*id = 2 has a zero byte")
        self.alter(re.search(r"SET \(.*?\)", self.table_status("t"))[0])
        self.await_text(lambda: self.table_status("t"), "^ready")
        self.write("INSERT INTO t VALUES (3, 'ä\\0')")
        self.catch_up()
        self.assertEqual(self.rows("SELECT v FROM t_history ORDER BY id"), ["\\x61", "\\xc3a400", "\\xc3a400"])

    def test_other_tables_ddl_and_indexes_copy_nothing(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, v int)")
        self.subscribe()
        self.write(f"""INSERT INTO t VALUES (1, 1); CREATE INDEX i ON t (v); ALTER TABLE t DROP INDEX i; OPTIMIZE TABLE t; CREATE VIEW w AS SELECT * FROM t;
            CREATE TABLE IF NOT EXISTS t (id int); CREATE TABLE u (t int, FOREIGN KEY (t) REFERENCES t (id)); CREATE PROCEDURE p() DELETE FROM t;
            CREATE USER {self.name}; CREATE TABLE shop.t (id int) COMMENT 'ALTER TABLE t'; USE shop; SET binlog_format = STATEMENT; INSERT INTO t VALUES (1);
            ALTER TABLE t ADD v int; DROP TABLE t""")
        self.assert_same("t", "u")
        self.assert_never_copied("t")

    def test_writes_without_whole_rows_are_repaired_and_reported(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, v int, w int); INSERT INTO t VALUES (1, 1, 1); CREATE VIEW w AS SELECT * FROM t")
        self.subscribe()
        for setting, warning in (("binlog_format = STATEMENT", "logged as a statement.*binlog_format=ROW"), ("binlog_row_image = MINIMAL", "binlog_row_image=FULL")):
            self.write(f"SET {setting}; UPDATE w SET v = v + 1")
            self.assert_same("t")
            self.await_text(lambda: self.table_status("t", "warning"), warning)

    def test_cascades_of_foreign_keys_are_followed(self):
        self.write(f"""CREATE TABLE shop.{self.name} (id int PRIMARY KEY); INSERT INTO shop.{self.name} VALUES (1), (2), (3), (4);
            CREATE TABLE child (id int PRIMARY KEY, p int, FOREIGN KEY (p) REFERENCES shop.{self.name} (id) ON DELETE CASCADE ON UPDATE CASCADE);
            CREATE TABLE grandchild (id int PRIMARY KEY, c int, FOREIGN KEY (c) REFERENCES child (id) ON DELETE SET NULL);
            CREATE TABLE tree (id int PRIMARY KEY, up int, FOREIGN KEY (up) REFERENCES tree (id) ON DELETE CASCADE);
            CREATE USER reader IDENTIFIED BY 'pw'; GRANT REPLICATION SLAVE, REPLICATION CLIENT, RELOAD ON *.* TO reader; GRANT SELECT ON shop.* TO reader;
            GRANT SELECT ON {self.name}.* TO reader""")
        self.subscribe(f"mysql://reader:pw@{self.source.host}")
        self.write("""INSERT INTO child VALUES (1, 1), (2, 2), (3, 3); INSERT INTO grandchild VALUES (1, 1), (2, 2); UPDATE child SET p = 4 WHERE id = 3;
            INSERT INTO tree VALUES (1, NULL), (2, 1), (3, 2), (4, NULL)""")
        self.assert_never_copied("child", "grandchild", "tree")
        self.assertIn(f"a deletion from shop.{self.name}", self.table_status("grandchild", "warning"))
        for step in (f"DELETE FROM shop.{self.name} WHERE id = 1", f"UPDATE shop.{self.name} SET id = 9 WHERE id = 2", "DELETE FROM tree WHERE id = 1"):
            self.write(step)
            self.assert_same("child", "grandchild", "tree")

    @pytest.mark.ci
    def test_cascades_by_exact_keys_copy_nothing(self):
        self.write("""CREATE TABLE p (id int PRIMARY KEY, code binary(2) UNIQUE, name varchar(9) UNIQUE);
            CREATE TABLE c (id int PRIMARY KEY, p int, up int, FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE ON UPDATE CASCADE,
              FOREIGN KEY (up) REFERENCES c (id) ON DELETE CASCADE);
            CREATE TABLE g (id varchar(9) PRIMARY KEY, c int, FOREIGN KEY (c) REFERENCES c (id) ON DELETE SET NULL);
            CREATE TABLE coded (code binary(2) PRIMARY KEY, FOREIGN KEY (code) REFERENCES p (code) ON DELETE CASCADE ON UPDATE CASCADE);
            CREATE TABLE named (id int PRIMARY KEY, name varchar(9), FOREIGN KEY (name) REFERENCES p (name) ON DELETE CASCADE)""")
        self.subscribe(options=", history")
        for step in ("""INSERT INTO p VALUES (1, 'a', 'a'), (2, 'b', 'b'), (3, 'c', 'c'); INSERT INTO c VALUES (1, 1, NULL), (2, 2, 1), (3, 2, NULL), (4, 3, NULL);
                     INSERT INTO g VALUES ('x', 2), ('y', 3); INSERT INTO coded SELECT code FROM p; INSERT INTO named VALUES (1, 'A'), (2, 'B')""",
                     r"BEGIN; INSERT INTO g VALUES ('\\t', 1); UPDATE p SET id = id + 10, code = concat(name, 'z'); DELETE FROM p WHERE id = 11; COMMIT",
                     "SET foreign_key_checks = 0; DELETE FROM p WHERE id = 13"):
            self.write(step)
            self.assert_same("c", "g", "named")
            self.assertEqual(self.rows("SELECT upper(encode(code, 'hex')) FROM coded ORDER BY 1"), self.write("SELECT hex(code) FROM coded ORDER BY 1"))
        self.assert_never_copied("c", "g", "coded")

    @pytest.mark.ci
    def test_everyday_alterations_copy_nothing_and_keep_all_versions(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, n int, m enum('a', 'b'), old text)")
        self.subscribe(options=", history")
        self.disable()
        self.write("INSERT INTO t VALUES (1, 0, 'b', 'x')")
        changes = ["ADD z int unsigned NOT NULL FIRST", "ADD COLUMN s varchar(9) DEFAULT 'it''s' AFTER id, ADD d decimal(5,2) NOT NULL DEFAULT -1.5", "DROP old, ADD old json",
                   "RENAME COLUMN s TO z, RENAME COLUMN z TO s", "ALTER n SET DEFAULT 5", "MODIFY m enum('c', 'a', 'b') NOT NULL", "ADD yes bool DEFAULT true, ADD INDEX (yes)"]
        self.write("".join(f"ALTER TABLE t {change}; UPDATE t SET n = n + 1;" for change in changes))
        self.alter("ENABLE")
        self.assert_same("t")
        self.assert_never_copied("t")
        self.assertEqual(self.rows("SELECT n FROM t_history ORDER BY valid_from"), [str(n) for n in range(len(changes) + 1)])
        with_default = [] if IS_MYSQL else ["ADD x int, ALTER x SET DEFAULT 2"]
        for change in *with_default, "MODIFY m enum('B')", "ADD e enum('x') DEFAULT 'X'", "ADD r int DEFAULT 1.5", "ADD b varchar(9) DEFAULT 'a' 'b'", "ADD twice int AS (2 * n)":
            self.write(f"ALTER TABLE t {change}")
            self.assert_same("t")

    def test_steady_cascades_never_show_orphans(self):
        for pair in "ab":
            self.write(f"""CREATE TABLE {pair} (id int PRIMARY KEY);
                CREATE TABLE {pair}_child (id int PRIMARY KEY, FOREIGN KEY (id) REFERENCES {pair} (id) ON DELETE CASCADE)""")
        self.subscribe()
        with self.load(lambda n: "".join(f"BEGIN; INSERT INTO {p} VALUES ({n}); INSERT INTO {p}_child VALUES ({n}); DELETE FROM {p} WHERE id < {n}; COMMIT;" for p in "ab")):
            for _ in range(3):
                self.catch_up()
                self.assertEqual(self.rows("SELECT count(*) FROM (TABLE a_child EXCEPT TABLE a UNION ALL (TABLE b_child EXCEPT TABLE b)) orphans"), ["0"])
        self.assert_same("a", "a_child", "b", "b_child")

    @pytest.mark.ci
    def test_xa_transactions_appear_when_they_commit(self):
        def prepare(xid):
            self.write(f"XA START '{xid}'; INSERT INTO t VALUES ('{xid}'); XA END '{xid}'; XA PREPARE '{xid}'")
        self.write("CREATE TABLE t (id varchar(9) PRIMARY KEY)")
        self.subscribe()
        for xid in ("kept", "undone"):
            prepare(xid)
        self.write("INSERT INTO t VALUES ('plain'); CREATE TABLE copied (id int)")
        self.assert_same("t")
        self.disable()
        self.write("XA ROLLBACK 'undone'; XA COMMIT 'kept'")
        self.alter("ENABLE")
        self.assert_same("t")
        self.assert_never_copied("t")

    def test_an_xa_transaction_from_before_the_copy_arrives(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY); XA START 'early'; INSERT INTO t VALUES (1); XA END 'early'; XA PREPARE 'early'")
        self.subscribe()
        self.assertEqual(self.rows("SELECT * FROM t"), [])
        self.write("XA COMMIT 'early'")
        self.assert_same("t")

    def test_tables_without_transactions_are_copied_exactly(self):
        self.write("CREATE TABLE plain (n int) ENGINE=MyISAM; CREATE TABLE merged (n int) ENGINE=MERGE UNION=(plain)")
        with self.load(lambda n: f"INSERT INTO plain VALUES ({n});"):
            self.subscribe()
        self.assert_same("plain")
        self.assertRegex(self.table_status("merged"), "^stopped.*engine MRG_M")

    @only_mariadb
    def test_logged_rows_that_are_rolled_back_do_not_arrive(self):
        self.write("CREATE TABLE plain (n int) ENGINE=MyISAM; CREATE TABLE t (id int PRIMARY KEY)")
        self.subscribe(options=", history")
        self.write("""BEGIN; INSERT INTO t VALUES (1); SAVEPOINT s; INSERT INTO t VALUES (2); INSERT INTO plain VALUES (2); ROLLBACK TO s;
            INSERT INTO t VALUES (3); COMMIT; BEGIN; INSERT INTO t VALUES (4); INSERT INTO plain VALUES (4); ROLLBACK""")
        self.assert_same("t", "plain")
        self.assertEqual(self.rows("SELECT id FROM t_history ORDER BY 1"), ["1", "3"])

    def test_compressed_and_large_events_are_read(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY, v longtext); SET GLOBAL max_allowed_packet = 100000000")
        self.subscribe()
        compress = "SET binlog_transaction_compression = {}" if IS_MYSQL else "SET GLOBAL log_bin_compress = {}"
        self.write(f"""{compress.format('ON')}; INSERT INTO t VALUES (1, REPEAT('ab', 100000)); {compress.format('OFF')};
            SET GLOBAL binlog_checksum = NONE; INSERT INTO t VALUES (2, REPEAT('c', 17000000)); SET GLOBAL binlog_checksum = CRC32""")
        self.assert_never_copied("t")
        self.assertEqual(self.rows("SELECT md5(v) FROM t ORDER BY id"), [hashlib.md5(value).hexdigest() for value in (b"ab" * 100000, b"c" * 17000000)])

    def test_all_kinds_of_gtid_survive_a_restart(self):
        self.write("CREATE TABLE t (id int PRIMARY KEY)")
        self.subscribe()
        other = "SET gtid_next = 'AUTOMATIC:nightly'" if IS_MYSQL else "SET gtid_domain_id = 7, server_id = 9"
        for number in range(2):
            self.write(f"{other}; INSERT INTO t VALUES ({number}); FLUSH BINARY LOGS")
            self.assert_same("t")
            self.disable()
            self.alter("ENABLE")
        self.assert_never_copied("t")

    def test_an_unfit_table_stops_alone(self):
        self.write("""SET sql_mode = 'ALLOW_INVALID_DATES'; CREATE TABLE bad (id int PRIMARY KEY, d date); INSERT INTO bad VALUES (7, '2026-02-31');
            CREATE TABLE later LIKE bad; CREATE TABLE days (d date PRIMARY KEY); CREATE TABLE t (id int); INSERT INTO t VALUES (1)""")
        self.subscribe()
        self.write("SET sql_mode = 'ALLOW_INVALID_DATES'; INSERT INTO later SELECT * FROM bad; INSERT INTO days VALUES (0); INSERT INTO t VALUES (2)")
        self.assert_same("t")
        for table, error in (("bad", "2026-02-31"), ("later", "2026-02-31"), ("days", "key column d .* zero month")):
            self.await_text(lambda table=table: self.table_status(table), f"^stopped.*{error}")
        self.alter("SET (text_columns = 'bad.d, later.d, days.d')")
        self.write("SET sql_mode = ''; INSERT INTO bad VALUES (8, '2026-00-15')")
        wait_until(lambda: self.assert_same("bad", "later", "days") is None, "the dates as text", retry_on=(AssertionError,))

    @only_mariadb
    def test_a_year_of_two_digits_stops_its_table_until_it_has_four(self):
        self.write("CREATE TABLE t (y year(2)); INSERT INTO t VALUES (69)")
        self.subscribe()
        self.await_text(lambda: self.table_status("t"), r"^stopped.*column y .*YEAR\(2\)")
        self.write("ALTER TABLE t MODIFY y year; INSERT INTO t VALUES (1970)")
        self.assert_same("t")

    def test_wrong_settings_and_privileges_are_refused_with_the_remedy(self):
        for name, wrong, right in (("binlog_format", "MIXED", "ROW"), ("binlog_row_image", "MINIMAL", "FULL"), ("binlog_row_metadata", "MINIMAL", "FULL")):
            self.write(f"SET GLOBAL {name} = {wrong}")
            try:
                self.assertIn(f"set {name}={right} (it is {wrong})", self.refusal())
            finally:
                self.write(f"SET GLOBAL {name} = {right}")
        self.write(f"CREATE USER weak IDENTIFIED BY 'pw'; GRANT SELECT ON {self.name}.* TO weak; GRANT REPLICATION CLIENT ON *.* TO weak")
        self.assertIn("grant REPLICATION SLAVE", self.refusal(f"mysql://weak:pw@{self.source.host}"))
        self.assertIn("has no option binary", self.refusal(options=", binary = true"))

    def test_a_purged_or_reset_log_stops_the_subscription_until_a_refresh(self):
        self.write("CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY); INSERT INTO t VALUES ()")
        self.subscribe()

        def purge():
            # MariaDB keeps a file until its transactions are on disk.
            self.write("INSERT INTO t VALUES (); FLUSH BINARY LOGS")
            last = self.write("SHOW BINARY LOGS")[-1].split("|")[0]
            wait_until(lambda: len(self.write(f"FLUSH ENGINE LOGS; PURGE BINARY LOGS TO '{last}'; SHOW BINARY LOGS")) == 1, "the purge")

        def reset_and_overtake():
            began = self.write("SELECT UNIX_TIMESTAMP()")
            wait_until(lambda: self.write("SELECT UNIX_TIMESTAMP()") != began, "the next second")
            self.write(f"{RESET_LOG}; " + "INSERT INTO t VALUES ();" * 50)
        for lose, reason in ((purge, "purged"), (lambda: self.write(RESET_LOG), "has lost transactions"), (reset_and_overtake, "was reset")):
            old_rows = self.rows("SELECT count(*) FROM t")
            self.disable()
            lose()
            self.alter("ENABLE")
            self.await_text(self.status, f"^failing.*{reason}.*REFRESH PUBLICATION")
            self.assertEqual(self.rows("SELECT count(*) FROM t"), old_rows)
            self.alter("REFRESH PUBLICATION")
            self.assert_same("t")

    def test_a_silent_server_is_reported_and_followed_again(self):
        self.subscribe()
        self.source.process.send_signal(signal.SIGSTOP)
        try:
            wait_until(lambda: "silent" in self.status(), "the report", 60, interval=1)
        finally:
            self.source.process.send_signal(signal.SIGCONT)
        self.catch_up()

    @only_mysql
    def test_cascades_that_mysql_logs_copy_nothing(self):
        self.source = self.enterContext(MariadbServer(self.other_host))
        self.setUp()
        self.write("""CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (id int PRIMARY KEY, p int, FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE ON UPDATE
            CASCADE); CREATE TABLE tree (id int PRIMARY KEY, up int, FOREIGN KEY (up) REFERENCES tree (id) ON DELETE CASCADE)""")
        self.subscribe()
        self.write("""INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1), (2, 2); DELETE FROM p WHERE id = 1; UPDATE p SET id = 3;
            INSERT INTO tree VALUES (1, NULL), (2, 1), (3, 2), (4, NULL); DELETE FROM tree WHERE id = 1""")
        self.assert_same("p", "c", "tree")
        self.assert_never_copied("c", "tree")

    def test_accounts_balance_through_kills(self):
        random = seeded_random(self.id())
        self.write(f"""CREATE TABLE accounts (id int PRIMARY KEY, balance int); INSERT INTO accounts VALUES {", ".join(f"({i}, 0)" for i in range(100))};
            CREATE TABLE ledger (amount int)""")

        def booking(_):
            amount = random.randint(1, 99)
            return f"BEGIN; UPDATE accounts SET balance = balance + {amount} WHERE id = {random.randrange(100)}; INSERT INTO ledger VALUES ({amount}); COMMIT;"

        def assert_balanced():
            self.assertEqual(self.rows("SELECT (SELECT sum(balance) FROM accounts) - (SELECT coalesce(sum(amount), 0) FROM ledger)"), ["0"])
        with self.load(booking), self.load(booking):
            self.subscribe()
            for _ in range(KILLS):
                fault = random.choice(["job", "job", "source", "copy"])
                if fault == "job":
                    os.kill(wait_until(self.running_job, "the job"), signal.SIGKILL)
                elif fault == "source":
                    self.source.crash()
                    self.source.start()
                else:
                    self.write("ALTER TABLE ledger MODIFY amount int")
                assert_balanced()
                self.catch_up()
                assert_balanced()
        self.assert_same("accounts", "ledger")
