"""Scenarios of sorted tables."""
import random

from scenario import Scenario, expect_equal


class OnSortedTable(Scenario):
    daemons = ("tusk_tablets",)

    def set_up(self):
        self.sql("CREATE EXTENSION IF NOT EXISTS tablets_fdw", "CREATE SERVER IF NOT EXISTS tablets FOREIGN DATA WRAPPER tablets_fdw")

    def create_table(self):
        self.table = self.name
        self.tusk("tablets", "create", self.table, "f")
        self.sql(f"CREATE FOREIGN TABLE {self.table} (key text) SERVER tablets")

    def drop_table(self):
        self.sql(f"DROP FOREIGN TABLE {self.table}")
        self.tusk("tablets", "drop", self.table)

    def put(self, key, value="x"):
        self.tusk("tablets", "put", self.table, key, "f:v", value)

    def scanned_keys(self, *flags):
        return [line.partition("\t")[0] for line in self.tusk("tablets", "scan", self.table, *flags).splitlines()]

    def snapshot_keys(self):
        """A snapshot flushes the rows to a table file."""
        return self.sql(f"SELECT key FROM {self.table} ORDER BY key")


class Scan(OnSortedTable):
    """The rows exceed the block cache, and are in several files of one level."""
    is_idempotent = True
    keys = tuple(f"{file}{row}" for file in range(8) for row in range(3))

    def set_up(self):
        super().set_up()
        self.create_table()
        self.resources.callback(self.drop_table)
        for key in self.keys:
            self.put(key, random.Random(key).randbytes(50_000).hex())
            if key.endswith("2"):
                self.snapshot_keys()

    def operate(self):
        return self.scanned_keys()

    def check(self, result):
        expect_equal("the keys", tuple(result), self.keys)


class ReverseScan(Scan):
    def operate(self):
        return self.scanned_keys("--reversed")[::-1]


class Write(OnSortedTable):
    def prepare(self):
        self.create_table()
        self.put("a")
        self.snapshot_keys()
        self.put("b")
        self.acknowledged = ["a", "b"]

    def operate(self):
        self.put("c")
        self.acknowledged = ["a", "b", "c"]
        return self.snapshot_keys()

    def check(self, result):
        expect_equal("the keys of a snapshot", result, ["a", "b", "c"])
        expect_equal("the keys of a scan", self.scanned_keys(), ["a", "b", "c"])

    def check_failure(self, error):
        expect_equal("the keys", self.scanned_keys(), self.acknowledged, ["a", "b", "c"])

    def clean_up(self):
        self.drop_table()


class Takeover(Write):
    """The server is killed with one row in a table file and two in its log."""

    def operate(self):
        self.put("c")
        self.acknowledged = ["a", "b", "c"]
        self.cluster.restart("node1/tabletserver")
        return self.snapshot_keys()

    def check_failure(self, error):
        self.cluster.run("tusk", "cluster", "restart", "down")
        super().check_failure(error)


class BulkLoad(Write):
    def prepare(self):
        super().prepare()
        self.upload({"rows.tsv": "c\tx\n"})

    def operate(self):
        self.run("import_tsv", self.remote, self.table, "KEY,f:v")
        return self.snapshot_keys()
