"""Scenarios of backup and restore."""
import shutil

from local_cluster import set_flags
from scenario import Scenario, expect_equal


class Backup(Scenario):
    def operate(self):
        self.tusk("backup", self.local / "backup")

    def repeat(self):
        shutil.rmtree(self.local / "backup", ignore_errors=True)
        self.operate()

    def check(self, result):
        report = self.tusk("restore", self.local / "backup", "--verify").splitlines()
        parts = ["coordinator", "jobtracker", "namenode"]
        expect_equal("the intact parts", [part for part in parts if any(line.startswith(f"{part}:") for line in report)], parts)


class Restore(Scenario):
    """A NameNode at another address is started on the restored directory, and must know the backup's files."""

    def set_up(self):
        self.backup, self.source = self.local / "backup", self.remote
        self.upload({"a": "a\n"})
        self.tusk("backup", self.backup, "namenode")

    def settings(self):
        host = f"{self.cluster.subnet}.201"
        return set_flags({"dfs.namenode_dir": str(self.local / "restored/namenode"), "dfs.namenode_address": f"{host}:8019",
                          "dfs.namenode_http_address": f"{host}:9870"})

    def operate(self):
        shutil.rmtree(self.local / "restored", ignore_errors=True)
        self.tusk("restore", *self.settings(), self.backup, "namenode")

    def check(self, result):
        with self.cluster.spawn("tusk", "namenode", *self.settings(), log=self.local / "log") as namenode:
            try:
                listing = self.wait_until(lambda: self.tusk(*self.settings(), "dfs", "-ls", "-C", self.source), "the restored NameNode")
            finally:
                namenode.kill()
        expect_equal("the restored files", listing, f"{self.source}/a\n")
