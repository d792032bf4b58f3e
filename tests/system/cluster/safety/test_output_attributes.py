"""Whatever writes output, and wherever it stages it, the output is like a directory and a file that `tusk dfs` makes in the same place."""
import re
import unittest

import pytest
from local_cluster import BIN, LocalCluster, set_flags
from waiting import wait_until

pytestmark = pytest.mark.ci

PRIVATE = {"TUSK_DFS_UMASK": "077"}
SET_UMASK = "SET fs.permissions.umask-mode=077;"
cluster: LocalCluster


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(LocalCluster("--no-console", nodes=1))
    # The nodes of a local cluster have only disks.
    settings = {"dfs.datanode_host": f"{cluster.subnet}.2", "dfs.datanode_dir": f"[ARCHIVE]{cluster.root}/archive"}
    archive = cluster.spawn("tusk", "datanode", *set_flags(settings), log=cluster.directory / "logs/archive.log")
    unittest.addModuleCleanup(archive.wait)
    unittest.addModuleCleanup(archive.terminate)
    wait_until(lambda: "Live datanodes (2)" in cluster.tusk("dfsadmin", "-report"), "the DataNode with archive storage")
    cluster.tusk("dfs", "-mkdir", "-p", "/in", "/scratch", "/user/ann")
    cluster.tusk("dfs", "-chown", "ann", "/user/ann")
    cluster.tusk("dfs", "-put", "-", "/in/ratings", stdin="1,1,5\n1,2,3\n2,1,4\n2,2,2\n")
    # Nothing may keep these entries of the directories in which it was staged.
    cluster.tusk("dfs", "-chmod", "777", "/scratch")
    cluster.tusk("dfs", "-setfacl", "-m", "default:user:spy:rwx", "/scratch", cluster.setting("mapreduce.staging_dir") + "/jobs")


def ann(*words, env=None):
    return cluster.tusk(*words, user="ann", env={"PGUSER": "ann"} | (env or {}))


def prepare(directory, acl):
    """Ann may write there, but is not in the group."""
    cluster.tusk("dfs", "-mkdir", "-p", directory)
    cluster.tusk("dfs", "-setfacl", "-b", directory)
    cluster.tusk("dfs", "-chmod", "777", directory)
    cluster.tusk("dfs", "-chgrp", "analysts", directory)
    cluster.tusk("storagepolicies", "-setStoragePolicy", "-path", directory, "-policy", "COLD")
    if acl:
        cluster.tusk("dfs", "-setfacl", "-m", "default:user:reader:r-x,default:other::--x", directory)


def attributes(path):
    """Returns the owner, group and ACL of everything at and below the path, by name."""
    return {block.split("\n")[0].removeprefix("# file: "): block.strip().split("\n")[1:] for block in cluster.tusk("dfs", "-getfacl", "-R", path).strip().split("\n\n")}


def storage_types(path):
    return set(re.findall(r"\b(DISK|ARCHIVE)\b", cluster.tusk("fsck", path, "-files", "-blocks", "-locations")))


class OutputAttributes(unittest.TestCase):
    def assert_native(self, directory, env=PRIVATE):
        """Compares everything below the directory with what ann makes there."""
        found = attributes(directory)
        del found[directory]
        files = {line.split()[-1] for line in cluster.tusk("dfs", "-ls", "-R", directory).splitlines() if line.startswith("-")}
        self.assertTrue(files)
        ann("dfs", "-mkdir", f"{directory}/_model", env=env)
        ann("dfs", "-touchz", f"{directory}/_model/file", env=env)
        model = attributes(f"{directory}/_model")
        ann("dfs", "-rm", "-r", "-skipTrash", f"{directory}/_model")
        self.assertEqual(found, {path: model[f"{directory}/_model" + ("/file" if path in files else "")] for path in found})
        wait_until(lambda: storage_types(directory) == {"ARCHIVE"}, f"the replicas of {directory} on archive storage")

    def check(self, write, env=PRIVATE):
        """Calls `write` with a directory that has a default ACL, and with one in which the umask decides."""
        for acl in (True, False):
            with self.subTest(acl=acl):
                directory = f"/{self._testMethodName}/{'acl' if acl else 'umask'}"
                prepare(directory, acl)
                write(directory)
                self.assert_native(directory, env)

    def test_job(self):
        self.check(lambda directory: ann("job", "streaming", "-D", "fs.permissions.umask-mode=077", "-input", "/in", "-output", f"{directory}/new/out", "-mapper", "cat"))

    def test_stream(self):
        def write(directory):
            cluster.expect(BIN / "log_alerts", "/in", f"{directory}/out", "--once", "--wait", "--folder", f"/scratch/stream{len(directory)}", user="ann", env=PRIVATE)
        self.check(write)

    def test_distcp(self):
        def write(directory):
            ann("distcp", "-atomic", "-tmp", "/scratch", "/in", f"{directory}/tree", env=PRIVATE)
            ann("distcp", "-atomic", "-tmp", "/scratch", "/in/ratings", f"{directory}/new/file", env=PRIVATE)
            self.assertNotIn("distcp", cluster.tusk("dfs", "-ls", "/scratch"))
        self.check(write)

    def test_pig(self):
        script = "SET tusk.mode '{}'; {} rows = LOAD '/in'; STORE rows INTO '{}';"

        def write(directory):
            ann("pig", "-e", script.format("batch", "", f"{directory}/by_job"), env=PRIVATE)
            ann("pig", "-e", script.format("interactive", "SET fs.permissions.umask-mode '077';", f"{directory}/new/by_property"))
        self.check(write)

    def test_mahout(self):
        self.check(lambda directory: ann("mahout", "itemsimilarity", "-s", "SIMILARITY_COSINE", "-i", "/in", "-o", f"{directory}/out", env=PRIVATE))

    def test_copy_into_an_empty_directory(self):
        # The rows are staged beside the directory.
        cluster.tusk("dfs", "-mkdir", f"/{self._testMethodName}")
        cluster.tusk("dfs", "-chmod", "777", f"/{self._testMethodName}")
        self.check(lambda directory: ann("sql", "-c", f"COPY (SELECT 1 AS n, 'a' AS k) TO 'dfs://{directory}/' (FORMAT csv, PARTITION_BY (k))", env=PRIVATE))

    def test_copy_to_new_files_and_directories(self):
        def write(directory):
            ann("sql", "-c", f"COPY (SELECT 1) TO 'dfs://{directory}/new/file.csv'", "-c", "RESET ALL", "-c", "SET tusk.mode = batch",
                "-c", f"COPY (SELECT 1 AS n, 'a' AS k) TO 'dfs://{directory}/more/parts/' (FORMAT parquet, PARTITION_BY (k))", env=PRIVATE)
            # These options take the place of the command's.
            ann("sql", "-d", "dbname=tusk options=-cjit=off", "-c", f"COPY (SELECT 1) TO 'dfs://{directory}/by_string.csv'", env=PRIVATE)
        self.check(write)

    def test_other_clients_set_their_umask_or_get_the_gateways(self):
        def mode_after(setting):
            cluster.sql("ann", setting, "COPY (SELECT 1) TO 'dfs:///user/ann/export.csv'")
            return cluster.tusk("dfs", "-stat", "%a", "/user/ann/export.csv").strip()
        self.assertEqual([mode_after(f"SET tusk.umask = '{bits}'") for bits in ("077", "002", "")], ["600", "664", "644"])
        self.assertIn("22023", cluster.psql("ann", "SET tusk.umask = '9'").stderr)
        self.assertIn("octal", cluster.refused("sql", "-c", "COPY (SELECT 1) TO 'dfs:///refused.csv'", env={"PGOPTIONS": "-c tusk.umask=private"}))

    def test_the_new_directories_of_an_external_table(self):
        ann("hive", "-e", "CREATE EXTERNAL TABLE deep (n INT) LOCATION '/user/ann/deep/table'", env={"TUSK_DFS_UMASK": "027"})
        # The table's own directory has its privileges instead.
        self.assertEqual(cluster.tusk("dfs", "-stat", "%a", "/user/ann/deep", "/user/ann/deep/table").split(), ["750", "700"])

    def test_added_and_renamed_partitions(self):
        def write(directory):
            table = "made_" + directory.rsplit("/", 1)[1]
            ann("hive", "-e", f"""CREATE EXTERNAL TABLE {table} (n INT) PARTITIONED BY (a STRING, b STRING) LOCATION '{directory}';
                                  ALTER TABLE {table} ADD PARTITION (a='1', b='1');
                                  INSERT INTO {table} PARTITION (a='1', b='1') SELECT 1;
                                  ALTER TABLE {table} PARTITION (a='1', b='1') RENAME TO PARTITION (a='2', b='2')""", env=PRIVATE)
        self.check(write)

    def test_table(self):
        schema = cluster.setting("sql.warehouse") + "/sales"
        cluster.tusk("sql", "-c", "CREATE SCHEMA sales")
        cluster.tusk("dfs", "-chgrp", "analysts", schema)
        cluster.tusk("storagepolicies", "-setStoragePolicy", "-path", schema, "-policy", "COLD")
        for statement in ("CREATE TABLE sales.t AS SELECT 1 AS n", "INSERT INTO sales.t VALUES (2)", "UPDATE sales.t SET n = 3 WHERE n = 1", "OPTIMIZE sales.t"):
            cluster.tusk("sql", "-c", statement)
        self.assertEqual({lines[1] for lines in attributes(f"{schema}/t").values()}, {"# group: analysts"})
        self.assertEqual(storage_types(f"{schema}/t"), {"ARCHIVE"})

    def test_hive_directory(self):
        self.check(lambda directory: ann("hive", "-e", f"INSERT OVERWRITE DIRECTORY '{directory}/out' SELECT 1", env=PRIVATE))

    def test_hive_partitions_inherit_from_their_own_directories(self):
        for acl in (True, False):
            with self.subTest(acl=acl):
                table = f"visits_{acl}".lower()
                directory = f"/scratch/{table}/country=de"
                ann("hive", "-e", f"CREATE EXTERNAL TABLE {table} (n INT) PARTITIONED BY (country STRING, city STRING) LOCATION '/scratch/{table}'")
                ann("dfs", "-mkdir", "-p", f"/scratch/{table}")
                prepare(directory, acl)
                insert = f"TABLE {table} PARTITION (country='de', city='{{}}') SELECT 1;"
                # These make a partition, add to it, and replace another.
                statements = [f"INSERT {how} {insert.format(city)}" for how, city in (("INTO", "a"), ("INTO", "a"), ("INTO", "b"), ("OVERWRITE", "b"))]
                ann("hive", "-e", SET_UMASK + "".join(statements))
                self.assert_native(directory)

    def test_hive_refuses_a_malformed_umask(self):
        self.assertIn("octal", cluster.refused("hive", "-e", "SET fs.permissions.umask-mode=private"))
