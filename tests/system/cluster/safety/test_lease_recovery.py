"""Lease recovery closes files with all their synced bytes while one of their DataNodes hangs or is gone."""
import re
import subprocess
import unittest

from local_cluster import LocalCluster
from waiting import wait_until

# More files than a DataNode has threads for recoveries.
FILES = 6
# How long a primary waits for a node that hangs and is not known to be dead.
ANSWER_TIMEOUT = 5


def seconds_of_day(log, pattern):
    """The times of the log's lines that match."""
    times = [re.search(r"(\d\d):(\d\d):(\d\d\.\d+)", line) for line in log.splitlines() if re.search(pattern, line)]
    return [int(time[1]) * 3600 + int(time[2]) * 60 + float(time[3]) for time in times]


class LeaseRecovery(unittest.TestCase):
    def leave_open_files(self, cluster, count):
        """Returns the paths and contents of files whose writer was killed after a sync."""
        for i in range(count):
            (cluster.scratch / f"{i}.log").write_text(f"synced line {i}\n")
        flows = "".join(f'[flows.flow{i}]\nfiles = "{i}.log"\nto = "/open/{i}"\n' for i in range(count))
        (cluster.scratch / "collect.toml").write_text(f'spool = "spool"\n{flows}')
        with subprocess.Popen([cluster.binaries / "tusk", "collect", "collect.toml"], cwd=cluster.scratch, env=cluster.environment(),
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as writer:
            try:
                wait_until(lambda: cluster.run("tusk", "dfs", "-cat", "/open/*/*").stdout.count("\n") == count, "the lines are synced")
            finally:
                writer.kill()
        return {path: f"synced line {path.split('/')[2]}\n" for path in cluster.tusk("dfs", "-ls", "-C", "/open/*/*").split()}

    def recover(self, cluster, files):
        """Begins all recoveries, waits for their end, and returns the NameNode's log."""
        for path in files:
            cluster.run("tusk", "debug", "recoverLease", "-path", path, "-retries", "0")
        wait_until(lambda: cluster.log("namenode").count("recovered /open/") == len(files), "the files are closed")
        self.assertEqual(cluster.tusk("dfs", "-cat", *files), "".join(files.values()))
        return cluster.log("namenode")

    def test_ends_as_soon_as_a_node_that_hangs_is_dead(self):
        # With the usual dfs.peer_silence, the recoveries would end before the node is dead.
        with LocalCluster("--set", "dfs.heartbeat_interval=100ms", "--set", "dfs.datanode_dead_after=3s", "--set", "dfs.peer_silence=10s") as cluster:
            files = self.leave_open_files(cluster, FILES)
            cluster.pause("node1/datanode")
            try:
                log = self.recover(cluster, files)
            finally:
                cluster.resume("node1/datanode")
        death, last_end = min(seconds_of_day(log, "node1 .* is dead")), max(seconds_of_day(log, "recovered /open/"))
        last_begin = max(min(seconds_of_day(log, f"{path} is ordered")) for path in files)
        took = last_end - max(death, last_begin)
        print(f"the last file was closed {took:.3f} s after the node was known as dead")
        self.assertLess(took, ANSWER_TIMEOUT / 2)

    def test_does_not_wait_for_a_node_whose_port_refuses(self):
        with LocalCluster("--set", "dfs.datanode_dead_after=1h") as cluster:
            files = self.leave_open_files(cluster, FILES)
            cluster.kill("node1/datanode")
            log = self.recover(cluster, files)
        ordered = seconds_of_day(log, "is ordered")
        self.assertEqual(len(ordered), FILES, "no recovery had to be repeated")
        took = max(end - begin for begin, end in zip(ordered, seconds_of_day(log, "recovered /open/"), strict=True))
        print(f"the slowest recovery took {took:.3f} s")

    def test_ends_although_a_node_that_hangs_is_never_declared_dead(self):
        with LocalCluster("--set", "dfs.datanode_dead_after=1h") as cluster:
            files = self.leave_open_files(cluster, 1)
            cluster.pause("node1/datanode")
            try:
                self.recover(cluster, files)
            finally:
                cluster.resume("node1/datanode")
