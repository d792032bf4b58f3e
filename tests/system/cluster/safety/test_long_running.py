"""What services need in order to run for long: renewed tokens, lists of servers, quotas, visible failures and bounded files."""
import unittest

from local_cluster import LocalCluster
from secured_jobs import add_user
from waiting import wait_until


class LongRunning(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--ingest", "--tablets", "--no-console", nodes=1))

    def test_the_collector_goes_on_with_a_renewed_token(self):
        cluster, scratch = self.cluster, self.cluster.scratch
        add_user(cluster, "ann")
        (scratch / "collect.toml").write_text('spool = "spool"\n[flows.app]\nfiles = "app.log"\nto = "/user/ann/logs"\n')
        (scratch / "app.log").write_text("1\n")
        token = cluster.token_file("ann")
        collector = self.enterContext(cluster.spawn("tusk", "--set", f"security.token_file={token}", "collect", "collect.toml", log=scratch / "collector"))
        self.addCleanup(collector.kill)
        wait_until(lambda: cluster.run("tusk", "dfs", "-cat", "/user/ann/logs/*").stdout == "1\n", "the first line")
        (scratch / "old").hardlink_to(token)
        cluster.tusk("security", "token", "ann", "--days", "60", "--file", "new")
        (scratch / "new").replace(token)
        cluster.tusk("security", "revoke", "--file", "old")
        # New connections are needed from here on.
        cluster.restart("namenode")
        cluster.restart("node1/datanode")
        with (scratch / "app.log").open("a") as log:
            log.write("2\n")
        wait_until(lambda: cluster.run("tusk", "dfs", "-cat", "/user/ann/logs/*").stdout == "1\n2\n", "the second line")

    def test_a_load_passes_over_an_ingest_server_that_is_down(self):
        self.cluster.csv_rows("CREATE TABLE loaded (n int)")
        servers = f"{self.cluster.subnet}.200:9060,{self.cluster.subnet}.254:9060"
        self.cluster.tusk("ingest", "load", "loaded", "-", stdin='{"n": 1}', env={"TUSK_INGEST_ADDRESS": servers})
        self.assertEqual(self.cluster.csv_rows("TABLE loaded"), ["1"])

    def test_a_sorted_table_counts_against_its_owners_quota(self):
        def put():
            return self.cluster.run("tusk", "tablets", "put", "hoard", "row", "f:v", "x", user="bob")

        self.cluster.tusk("dfsadmin", "-setUserSpaceQuota", "100", "bob")
        self.cluster.tusk("tablets", "create", "hoard", "f", user="bob")
        self.assertEqual(put().returncode, 0)
        self.cluster.restart("node1/tabletserver")
        wait_until(lambda: "quota" in put().stderr, "a refusal")
        self.cluster.tusk("tablets", "deleteall", "hoard", "row", user="bob")
        self.cluster.tusk("dfsadmin", "-setUserSpaceQuota", "1g", "bob")
        wait_until(lambda: put().returncode == 0, "writes resume")

    def test_the_doctor_names_a_failing_view(self):
        for statement in ("CREATE TABLE sales (n int)", "CREATE MATERIALIZED VIEW shares WITH (refresh = 'continuous') AS SELECT 1 / n AS share FROM sales",
                          "INSERT INTO sales VALUES (0)"):
            self.cluster.csv_rows(statement)
        wait_until(lambda: "division by zero" in self.cluster.run("tusk", "doctor", "--patience", "30000").stdout, "the doctor's finding")

    def test_vacuum_deletes_files_that_expired_before_the_last_checkpoint(self):
        self.cluster.sql("eve", "CREATE TABLE busy WITH (delta.deletedFileRetentionDuration = 'interval 0 seconds') AS SELECT 0 AS n", *["UPDATE busy SET n = n + 1"] * 25)
        folder = "/user/tusk/warehouse/public/busy"
        wait_until(lambda: "checkpoint" in self.cluster.tusk("dfs", "-ls", f"{folder}/_delta_log"), "a checkpoint")
        self.assertEqual(self.cluster.sql("eve", "VACUUM busy", "TABLE busy"), "25")
        self.assertEqual(self.cluster.tusk("dfs", "-ls", folder).count(".parquet"), 1)
