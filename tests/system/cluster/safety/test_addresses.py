"""An address of another cluster or file system never becomes a path of this cluster or machine, unless it is a declared old name."""
import getpass
import json
import unittest

import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster

pytestmark = pytest.mark.ci

ADMIN = getpass.getuser()
SETTING = "paths.old_cluster_names"
HIVE = "SET tusk.dialect = hive"
OLD: str
OTHER: str
cluster: LocalCluster


def setUpModule():
    global OLD, OTHER, cluster
    subnet = free_subnet()
    OLD, OTHER = f"{subnet}.1:1", f"{subnet}.1:2"
    cluster = LocalCluster("--set", f"{SETTING}=hdfs://{OLD}", nodes=1, subnet=subnet)
    unittest.enterModuleContext(cluster)
    cluster.tusk("dfs", "-mkdir", "/d")
    cluster.tusk("dfs", "-put", "-", "/d/a.csv", stdin="ours\n")


def last_line(*statements):
    return cluster.sql(ADMIN, *statements).splitlines()[-1]


class Addresses(unittest.TestCase):
    def assert_refused(self, *statements):
        with self.subTest(statements[-1]):
            self.assertIn(SETTING, cluster.psql(ADMIN, *statements).stderr)

    def test_sql_refuses_another_cluster(self):
        cluster.sql(ADMIN, "CREATE TABLE loaded (a text)", "COPY (SELECT 'x' AS a) TO 'dfs:///a.avro'")
        for statement in ("SELECT * FROM '{}/a.csv'", "SELECT * FROM '{}/*.csv'", "SELECT * FROM read_csv('{}/a.csv')",
                          "COPY loaded FROM '{}/a.csv'", "COPY (SELECT 1) TO '{}/a.csv'",
                          "CREATE TABLE t (a text) WITH (location = '{}/new')", "CREATE TABLE t () WITH (convert_from = '{}')",
                          "CREATE TABLE t (a text) WITH (format = csv, location = '{}')",
                          "CREATE TABLE t (a text) WITH (format = avro, location = '/a.avro', avro_schema = '{}/a.csv')"):
            self.assert_refused(statement.format(f"dfs://{OTHER}/d"))
        self.assert_refused("CREATE TABLE t (a text) WITH (format = csv, location = 'file:///d')")
        self.assert_refused(f"CREATE TABLE t WITH (location = '//{OTHER}/new') AS SELECT 1")
        self.assertEqual(last_line(f"COPY loaded FROM 'dfs://{OLD}/d/a.csv' (FORMAT csv, HEADER false)", "TABLE loaded"), "ours")

    def test_hive_refuses_another_cluster(self):
        cluster.sql(ADMIN, HIVE, f"CREATE EXTERNAL TABLE moved (a string) LOCATION 'hdfs://{OLD}/d'",
                    "CREATE EXTERNAL TABLE days (a string) PARTITIONED BY (p int) LOCATION '/days'")
        for statement in ("CREATE EXTERNAL TABLE t (a string) LOCATION '{}'", "ALTER TABLE moved SET LOCATION '{}'",
                          "ALTER TABLE days ADD PARTITION (p = 1) LOCATION '{}'", "INSERT OVERWRITE DIRECTORY '{}' SELECT 1",
                          "LOAD DATA INPATH '{}' INTO TABLE days PARTITION (p = 2)"):
            self.assert_refused(HIVE, statement.format(f"hdfs://{OTHER}/d"))
            self.assert_refused(HIVE, statement.format(f"//{OTHER}/d"))
        self.assertEqual(last_line(HIVE, "SELECT a FROM moved"), "ours")

    def test_a_shallow_clone_is_read_only_if_its_files_are_here(self):
        cluster.sql(ADMIN, "CREATE TABLE original WITH (location = '/original') AS SELECT 7 AS n")
        log = cluster.tusk("dfs", "-cat", "/original/_delta_log/*.json")
        for name, origin in {"here": f"hdfs://{OLD}", "there": f"hdfs://{OTHER}", "on_disk": "file://", "bare": f"//{OTHER}"}.items():
            actions = [json.loads(line) for line in log.splitlines()]
            for action in actions:
                if "add" in action:
                    action["add"]["path"] = f"{origin}/original/{action['add']['path']}"
            cluster.tusk("dfs", "-mkdir", "-p", f"/{name}/_delta_log")
            cluster.tusk("dfs", "-put", "-", f"/{name}/_delta_log/{0:020}.json", stdin="\n".join(map(json.dumps, actions)))
        self.assertEqual(last_line("SELECT n FROM 'dfs:///here'"), "7")
        for name in ("there", "on_disk", "bare"):
            self.assert_refused(f"SELECT n FROM 'dfs:///{name}'")

    def test_old_names_belong_to_the_configured_cluster(self):
        self.assertEqual(cluster.tusk("dfs", "-cat", f"hdfs://{OLD}/d/a.csv").strip(), "ours")
        cluster.tusk("debug", "recoverLease", "-path", f"hdfs://{OLD}/d/a.csv")
        self.assertIn(SETTING, cluster.refused("dfs", "-fs", f"hdfs://{OTHER}", "-cat", f"hdfs://{OLD}/d/a.csv"))

    def test_a_local_argument_is_a_path_or_a_file_uri(self):
        for command in (["backup"], ["restore", "--verify"], ["support-bundle", "-o"], ["security", "init"], ["cluster", "status", "--dir"]):
            self.assertIn("is no path on this machine", cluster.refused(*command, f"s3://{OTHER}/x"))
        backup = cluster.scratch / "monday"
        cluster.tusk("backup", f"file://{backup}", "namenode")
        cluster.tusk("restore", "--verify", f"file://{backup}")
        self.assertEqual(list(cluster.scratch.iterdir()), [backup])
