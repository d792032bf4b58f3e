"""A cluster with the metastore's port. Each test has a schema and a directory of ann."""
import itertools
import unittest

from local_cluster import LocalCluster
from metastore_client import PORT, connect
from subscribed import Session


class MetastoreCase(unittest.TestCase):
    numbers, maxDiff = itertools.count(), None

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--set", f"metastore.port={PORT}", nodes=1))
        cls.host, cls.sql_port = cls.cluster.sql_address()
        cls.files = f"hdfs://{cls.cluster.setting('dfs.namenode_address')}"
        cls.cluster.tusk("dfs", "-mkdir", "-p", "/data", "/tmp")
        cls.cluster.tusk("dfs", "-chmod", "1777", "/data", "/tmp")

    def setUp(self):
        self.db = f"d{next(self.numbers)}"
        self.directory = f"/data/{self.db}"
        self.sql, self.hive = self.session(), self.session()
        self.hive("SET tusk.dialect = hive")
        self.sql(f"CREATE SCHEMA {self.db}")
        self.client = self.enterContext(connect(self.host, "ann"))

    def session(self, user="ann"):
        session = Session(f"host={self.host} port={self.sql_port} user={user} dbname=tusk options='-c search_path={self.db}'")
        self.addCleanup(session.close)
        return session

    def put(self, path, text):
        self.cluster.tusk("dfs", "-mkdir", "-p", path.rpartition("/")[0], user="ann")
        self.cluster.tusk("dfs", "-put", "-", path, stdin=text, user="ann")

    def exists(self, path):
        return self.cluster.run("tusk", "dfs", "-test", "-e", path).returncode == 0
