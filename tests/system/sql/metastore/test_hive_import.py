"""`tusk hive --import` from a real Hive Metastore, whose files are local."""
import re

from apache_hadoop import free_address
from apache_spark import hive_metastore
from metastore_case import MetastoreCase
from metastore_client import connect, partition, text_table
from pymetastore.hive_metastore import ttypes


class Import(MetastoreCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.address, cls.old_files = free_address(), cls.cluster.scratch / "old"
        port = int(cls.address.split(":")[1])
        cls.enterClassContext(hive_metastore(cls.cluster.scratch / "hive", port, {"hive.metastore.warehouse.dir": f"file:{cls.old_files}"}))
        cls.old = cls.enterClassContext(connect("127.0.0.1", port=port))

    def write_script(self, database, code=0):
        done = self.cluster.expect("tusk", "hive", "--import", f"thrift://{self.address}", "--database", database, "--map", f"file:{self.old_files}={self.directory}", code=code)
        (self.cluster.scratch / "tables.hql").write_text(done.stdout)
        return done.stderr

    def test_a_table_has_exactly_its_partitions_and_a_second_run_changes_nothing(self):
        remark = "it's ${env:HOME};\n-- \\"
        self.old.create_database(ttypes.Database("shop", ownerName="ann"))
        self.old.create_table(text_table("shop", "t", "n int", "s string", parameters={"comment": remark}))
        self.old.add_partitions([partition("shop", "t", "01", "a/b"), partition("shop", "t", "2", "x", location=f"file:{self.old_files}/far"),
                                 *(partition("shop", "t", str(n), "empty") for n in range(10, 320))])
        for name, source in ("b", "t"), ("a", "b"):
            view = text_table("shop", name)
            view.tableType, view.viewExpandedText = "VIRTUAL_VIEW", f"SELECT `{source}`.`id` FROM `shop`.`{source}`"
            self.old.create_table(view)
        for number, directory in enumerate(["shop.db/t/n=01/s=a%2Fb", "far", "shop.db/t/n=2/s=x", "shop.db/t/n=3/s=unknown"]):
            (self.old_files / directory).mkdir(parents=True, exist_ok=True)
            (self.old_files / directory / "f").write_text(f"{number}\n")
        self.write_script("shop")
        self.assertIn("Copy the files first", self.cluster.refused("hive", "-f", "tables.hql"))
        self.cluster.tusk("dfs", "-put", self.old_files, self.directory, user="ann")
        self.cluster.tusk("hive", "-f", "tables.hql")
        self.assertCountEqual(self.sql("TABLE shop.t"), [(0, 1, "a/b"), (1, 2, "x")])
        self.assertCountEqual(self.client.get_partition_names("shop", "t", -1), self.old.get_partition_names("shop", "t", -1))
        table = self.client.get_table("shop", "t")
        self.assertEqual((table.owner, table.tableType, table.parameters["comment"]), ("ann", "EXTERNAL_TABLE", remark))

        self.hive("INSERT INTO shop.t VALUES (9, 9, 'new')")
        self.write_script("shop")
        self.cluster.tusk("hive", "-f", "tables.hql")
        self.assertCountEqual(self.sql("TABLE shop.a"), [(0,), (1,), (9,)])
        self.hive("DROP VIEW shop.a; DROP VIEW shop.b; DROP TABLE shop.t; CREATE TABLE shop.t (id int)")
        self.assertTrue(self.exists(f"{self.directory}/shop.db/t/n=01"))
        self.assertIn("already exists", self.cluster.refused("hive", "-f", "tables.hql"))

    def test_everything_that_is_skipped_is_named(self):
        self.old.create_database(ttypes.Database("odd"))
        other_format, own_format = text_table("odd", "rc"), partition("odd", "mixed", "1")
        other_format.sd.inputFormat = own_format.sd.inputFormat = "org.apache.hadoop.hive.ql.io.RCFileInputFormat"
        for table in (other_format, text_table("odd", "mixed", "n int"), text_table("odd", "far", location=f"file:{self.old_files}2"), text_table("odd", "good"),
                      text_table("odd", "ice", parameters={"table_type": "ICEBERG"})):
            self.old.create_table(table)
        self.old.add_partition(own_format)
        self.old.create_function(ttypes.Function("f", "odd", "example.F", "ann", 1, 0, 1, []))
        skipped = dict(re.findall(r"skipped the \w+ odd\.(\w+): (.*)", self.write_script("odd", code=2)))
        for name, reason in {"rc": "RCFile", "mixed": "n=1, which has a format", "far": "no --map covers", "ice": "ICEBERG", "f": "Java"}.items():
            self.assertIn(reason, skipped.pop(name))
        self.assertEqual(skipped, {})
        self.assertEqual(re.findall(r"REGISTER TABLE (\S+)", (self.cluster.scratch / "tables.hql").read_text()), ["`odd`.`good`"])
