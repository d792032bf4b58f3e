"""What services need in order to run for long: renewed tokens, lists of servers, quotas, visible failures and bounded files."""
import unittest

import pytest
from local_cluster import LocalCluster
from secured_jobs import add_user
from waiting import wait_until

pytestmark = pytest.mark.ci


class LongRunning(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--ingest", "--tablets", "--flows", "--no-console", "--set", "autovacuum.interval=2s", nodes=1))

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
        with (scratch / "app.log").open("a") as log:
            log.write("2\n")
        wait_until(lambda: cluster.run("tusk", "dfs", "-cat", "/user/ann/logs/*").stdout == "1\n2\n", "the second line")
        self.assertNotIn("broke at", (scratch / "collector").read_text())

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
        self.cluster.tusk("tablets", "create", "second", "f", user="bob")
        self.assertIn("quota", self.cluster.refused("tablets", "put", "second", "row", "f:v", "x", user="bob"))
        self.cluster.tusk("tablets", "deleteall", "hoard", "row", user="bob")
        self.cluster.tusk("dfsadmin", "-setUserSpaceQuota", "1g", "bob")
        wait_until(lambda: put().returncode == 0, "writes resume")

    def test_the_doctor_names_a_failing_view(self):
        for statement in ("CREATE TABLE sales (n int)", "CREATE MATERIALIZED VIEW shares WITH (refresh = 'continuous') AS SELECT 1 / n AS share FROM sales",
                          "INSERT INTO sales VALUES (0)"):
            self.cluster.csv_rows(statement)
        wait_until(lambda: "division by zero" in self.cluster.run("tusk", "doctor", "--patience", "30000").stdout, "the doctor's finding")

    def test_expired_files_go_by_themselves_and_no_others(self):
        def files(table):
            return self.cluster.tusk("dfs", "-ls", f"/user/tusk/warehouse/public/{table}").count(".parquet")

        short = "delta.deletedFileRetentionDuration = 'interval 0 seconds'"
        for table, options in ("a_week", ""), ("by_hand", f"WITH ({short}, autovacuum_enabled = false)"), ("short", f"WITH ({short})"):
            self.cluster.sql("eve", f"CREATE TABLE {table} {options} AS SELECT 0 AS n", *[f"UPDATE {table} SET n = n + 1"] * 25)
        wait_until(lambda: files("short") == 1, "the gateway's vacuum")
        self.assertEqual((files("a_week"), files("by_hand")), (26, 26))
        self.assertEqual(self.cluster.sql("eve", "VACUUM by_hand", "TABLE by_hand"), "25")
        self.assertEqual(files("by_hand"), 1)

    def test_a_user_leaves(self):
        cluster = self.cluster
        add_user(cluster, "kim")
        cluster.sql("kim", "CREATE TABLE notes (id serial)", "REVOKE ALL ON notes FROM PUBLIC", "CREATE VIEW counted AS SELECT count(*) FROM notes", "GRANT SELECT ON counted TO eve")
        cluster.sql("kim", "CREATE TABLE dropped AS SELECT 7", "DROP TABLE dropped")
        for command in "create kims f", "create gone f", "drop gone":
            cluster.tusk("tablets", *command.split(), user="kim")
        (cluster.scratch / "note.toml").write_text('schedule = "0 0 * * *"\nstart = 2024-01-01\nend = 2024-01-01\nwait = ["/user/kim/go"]\n'
                                                   '[step.note]\nsql = "INSERT INTO notes DEFAULT VALUES"\n')
        cluster.tusk("flow", "add", "note.toml", user="kim")
        (cluster.scratch / "kim.toml").write_text(cluster.tusk("security", "certificate", "kim") + f'[dfs]\nnamenode_address = "{cluster.subnet}.251:8020"')
        cluster.tusk("--conf", "kim.toml", "dfs", "-chmod", "700", "/user/kim")
        cluster.tusk("security", "revoke", "--user", "kim")
        self.assertIn("revoked", cluster.refused("--conf", "kim.toml", "dfs", "-ls", "/"))
        self.assertIn("revoked", cluster.refused("dfs", "-ls", "/", user="kim"))
        self.assertIn("revoked", cluster.refused("owned", "eve", "--give-to", "kim"))
        self.assertIn("may not", cluster.refused("owned", "kim", "--give-to", "eve", user="eve"))
        self.assertLessEqual({"flow\tnote", "sorted table\tkims", "directory\t/user/kim", "SQL object\t/user/tusk/warehouse/public/counted"},
                             set(cluster.tusk("owned", "kim").splitlines()))
        cluster.tusk("owned", "kim", "--give-to", "lee")
        self.assertEqual(cluster.tusk("owned", "kim"), "")
        self.assertEqual(cluster.sql("lee", "UNDROP TABLE dropped", "TABLE dropped"), "7")
        cluster.tusk("tablets", "undrop", "gone")
        cluster.tusk("owned", "kim", "--give-to", "lee")
        for command in "tablets put kims row f:v x", "tablets put gone row f:v x", "dfs -touchz /user/kim/go", "flow resume note":
            cluster.tusk(*command.split(), user="lee")
        wait_until(lambda: cluster.sql("eve", "TABLE counted") == "1", "the flow's row, through the view")
