"""Imports during which a connection, a server or a node is lost.

Each test stops the readers inside their splits and changes every row at the source, so the result tells which snapshot was read.
"""
import itertools
from contextlib import contextmanager

import pytest
from imports import PostgresImports
from waiting import wait_until

NUMBERS = itertools.count()
WAITING = "FROM pg_stat_activity WHERE wait_event = 'advisory'"


class ResumedImports(PostgresImports):
    nodes = 3

    def setUp(self):
        self.name = f"t{next(NUMBERS)}"
        self.log.write_text("")
        self.source.query(f"CREATE TABLE {self.name} AS SELECT i AS id, 'old' AS v, repeat('x', 100) AS padding FROM generate_series(1, 20000) i")

    @contextmanager
    def stopped_import(self, *flags, order=""):
        """Each of the two splits stops at its row 8,000."""
        gate = "CASE WHEN id % 10000 = 8000 THEN (SELECT pg_advisory_xact_lock_shared(sign(id)::int)::text) END"
        self.source.query(f"CREATE VIEW {self.name}_gated AS SELECT *, {gate} AS gate FROM (SELECT * FROM {self.name} {order}) ordered")
        with self.open_transaction("SELECT pg_advisory_xact_lock(1)"):
            run = self.start(f"{self.name}_gated", "-m", "2", "--split-by", "id", "--boundary-query", "SELECT 1, 20000", *flags)
            self.await_readers()
            self.source.query(f"UPDATE {self.name} SET v = 'new'")
            yield
        self.assertEqual(run.wait(120), 0, self.log.read_text())

    def await_readers(self):
        self.await_session(f"(SELECT count(*) {WAITING}) = 2")

    def cut(self, sessions=WAITING):
        self.source.query(f"SELECT pg_terminate_backend(pid, 60000) {sessions}")

    def into_table(self):
        return "--hive-import", "--hive-table", self.name

    def assert_table_has(self, version):
        self.assertEqual(self.rows(f"SELECT count(*), count(DISTINCT id), min(v), max(v) FROM {self.name}"), [f"20000|20000|{version}|{version}"])

    def assert_directory_has(self, version):
        self.assertEqual(sorted(line.split(",")[:2] for line in self.lines(f"/{self.name}/to/*")), sorted([str(i), version] for i in range(1, 20001)))
        self.assertEqual(self.names(f"/{self.name}"), ["to"])

    @pytest.mark.ci
    def test_cut_splits_resume_into_a_table_on_the_same_snapshot(self):
        with self.stopped_import(*self.into_table()):
            for _ in range(2):
                self.cut()
                self.await_readers()
        self.assert_table_has("old")
        self.assertRegex(self.log.read_text(), r"split 1 resumes on the same snapshot after 7\d\d\d rows")

    @pytest.mark.ci
    def test_only_the_cut_split_is_read_again_into_a_directory(self):
        with self.stopped_import("--target-dir", f"/{self.name}/to", "-z"):
            self.cut(f"{WAITING} AND query LIKE '%IS NULL%'")
        self.assert_directory_has("old")
        self.assertIn("split 0 resumes", self.log.read_text())
        self.assertNotIn("split 1", self.log.read_text())

    def test_a_killed_node_costs_no_split(self):
        for flags, check in ((self.into_table, self.assert_table_has), (lambda: ("--target-dir", f"/{self.name}/to"), self.assert_directory_has)):
            self.setUp()
            with self.stopped_import(*flags()):
                self.cluster.kill("node2")
            check("old")
            self.cluster.restart("down")

    def test_rows_in_another_order_make_the_import_start_again(self):
        with self.stopped_import(*self.into_table(), order="ORDER BY CASE WHEN id % 10000 = 8000 THEN 0 ELSE hashint4(id # pg_backend_pid()) END"):
            self.cut()
        self.assert_table_has("new")
        self.assertIn("its rows now come in another order", self.log.read_text())

    @pytest.mark.ci
    def test_the_import_starts_again_when_the_snapshot_is_gone(self):
        with self.stopped_import("--target-dir", f"/{self.name}/to"):
            self.cut("FROM pg_stat_activity WHERE usename = 'writer' AND state = 'idle in transaction'")
            self.cut(f"{WAITING} LIMIT 1")
        self.assert_directory_has("new")
        self.assertRegex(self.log.read_text(), "starting again on a new snapshot, attempt 2 of 4: .*no spare connection holds the snapshot")

    def test_the_import_starts_again_when_the_gateway_is_killed(self):
        with self.stopped_import(*self.into_table()):
            self.cluster.kill("sqlgateway")
            self.cluster.restart("down")
        self.assert_table_has("new")

    def test_the_import_waits_for_a_source_that_restarts(self):
        run = self.start(self.name, *self.into_table(), "--where", "id <> 8000 OR v = 'new' OR pg_sleep(100) IS NULL")
        self.await_session("wait_event = 'PgSleep'")
        self.source.query(f"UPDATE {self.name} SET v = 'new'")
        self.source.crash()
        wait_until(lambda: "starting again" in self.log.read_text(), "the loss")
        self.source.start()
        self.assertEqual(run.wait(120), 0, self.log.read_text())
        self.assert_table_has("new")

    def test_an_import_that_is_always_cut_gives_up_and_leaves_the_old_rows(self):
        directory = ("--target-dir", f"/{self.name}/to")
        self.load(self.name, *directory)
        self.load(self.name, *self.into_table())
        self.source.query(f"UPDATE {self.name} SET v = 'new'")
        for flags in ((*directory, "--delete-target-dir"), (*self.into_table(), "--hive-overwrite", "-m", "1")):
            command = self.command("--table", self.name, *flags, "--where", "id <> 8000 OR pg_terminate_backend(pg_backend_pid())")
            self.assertIn("nothing was imported: all four attempts lost a connection", self.cluster.expect("tusk", *command, code=3).stderr)
        self.assert_directory_has("old")
        self.assert_table_has("old")
