"""Open files have the protection of closed ones. TUSK_TEST_ROWS is the size of the sort in `Together`."""
import json
import os
import re
import signal
import subprocess
import time
import unittest
from pathlib import Path

import maven
import pytest
from apache_hadoop import client_libraries, write_configuration
from local_cluster import BIN, LocalCluster
from waiting import WaitTimeout, wait_until

FAST_DEATH = ("--set", "dfs.heartbeat_interval=200ms", "--set", "dfs.datanode_dead_after=3s")
# The manual promises full replication so many seconds after a node is declared dead.
REPAIR_SECONDS = 30


class OpenFiles(unittest.TestCase):
    def start(self, *flags, **options):
        self.cluster = self.enterContext(LocalCluster("--no-console", *FAST_DEATH, *flags, **options))
        self.inputs, self.written, self.synced = {}, {}, {}

    def own(self, process):
        self.enterContext(process)
        self.addCleanup(process.kill)
        return process

    def collector(self, name):
        """Starts a writer of one file in /open/NAME."""
        scratch = self.cluster.scratch
        self.inputs[name] = self.enterContext((scratch / f"{name}.log").open("w"))
        (scratch / f"{name}.toml").write_text(f'spool = "{name}.spool"\n[flows.app]\nfiles = "{name}.log"\nto = "/open/{name}"\n')
        return self.own(self.cluster.spawn("tusk", "collect", f"{name}.toml", log=scratch / f"{name}.out"))

    def java_writer(self, name):
        class_path = maven.compiled(client_libraries(), Path(__file__).with_name("SyncingWriter.java"))
        class_path = f"{write_configuration(self.cluster.scratch / 'hadoop', {})}:{class_path}"
        address = f"hdfs://{self.cluster.setting('dfs.namenode_address')}/open/{name}/file"
        self.synced[name] = self.cluster.scratch / f"{name}.synced"
        with self.synced[name].open("w") as output:
            process = self.own(subprocess.Popen(maven.java(class_path, "SyncingWriter", address), stdin=subprocess.PIPE, stdout=output, text=True))
        self.inputs[name] = process.stdin
        return process

    def send(self, name, text):
        self.inputs[name].write(text)
        self.inputs[name].flush()
        self.written[name] = self.written.get(name, "") + text

    def write(self, text, *names):
        for name in names:
            self.send(name, text)
        wait_until(lambda: all(self.read(f"/open/{name}/*") == self.written[name] for name in names), f"{names} have written {text!r}")
        # Bytes are readable before hsync returns, and until its first return Hadoop's client replaces no failed node.
        wait_until(lambda: all(self.synced[name].read_text() == self.written[name] for name in names if name in self.synced), "the return of hsync")

    def read(self, pattern):
        return self.cluster.run("tusk", "dfs", "-cat", pattern).stdout

    def fsck(self, path, *flags):
        return json.loads(self.cluster.run("tusk", "fsck", path, "--json", *flags).stdout)

    def await_live(self, count):
        wait_until(lambda: f"Live datanodes ({count})" in self.cluster.tusk("dfsadmin", "-report"), f"{count} live DataNodes", interval=0.3)

    def await_repair(self, path="/open"):
        def is_whole():
            found = self.fsck(path)
            return found["healthy"] and found["under_replicated"] == 0

        began = time.monotonic()
        try:
            wait_until(is_whole, f"the full replication of {path}", REPAIR_SECONDS, interval=0.5)
        except WaitTimeout:
            print(self.cluster.run("tusk", "fsck", path, "-openforwrite", "-files", "-blocks", "-locations").stdout)
            for log in sorted((self.cluster.directory / "logs").rglob("*.log")):
                print(log.name, *log.read_text().splitlines()[-25:], sep="\n")
            raise
        print(f"{path} was repaired after {time.monotonic() - began:.1f} s", flush=True)


class Repair(OpenFiles):
    def open_on_first_three(self, nodes, *flags):
        """Leaves files of an idle, a paused, a dead and a Java writer on the nodes 1 to 3."""
        self.start(*flags, nodes=nodes)
        for node in range(4, nodes + 1):
            self.cluster.kill(f"node{node}/datanode")
        self.await_live(3)
        self.writers = {"java": self.java_writer("java")} | {name: self.collector(name) for name in ("idle", "paused", "dead")}
        self.write("first\n", *self.writers)
        self.writers["paused"].send_signal(signal.SIGSTOP)
        self.writers["dead"].kill()
        self.cluster.restart("down")
        self.await_live(nodes)

    def check_writers_go_on(self):
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/open/*/*"), "first\n" * 4)
        self.writers["paused"].send_signal(signal.SIGCONT)
        self.write("second\n", "idle", "paused", "java")
        self.inputs["java"].close()
        self.assertEqual(self.writers["java"].wait(), 0)
        [abandoned] = self.cluster.tusk("dfs", "-ls", "-C", "/open/dead/*").split()
        wait_until(lambda: self.cluster.run("tusk", "debug", "recoverLease", "-path", abandoned).returncode == 0, "the lease recovery")
        self.assertEqual(self.read(abandoned), "first\n")

    @pytest.mark.ci
    def test_synced_bytes_outlive_all_their_first_nodes(self):
        self.open_on_first_three(6)
        # A node that hangs closes no connection, so only the NameNode notices it.
        for node, fault in enumerate((self.cluster.kill, self.cluster.kill, self.cluster.pause), 1):
            fault(f"node{node}/datanode")
            self.await_live(6 - node)
            self.await_repair()
        self.cluster.kill("node3/datanode")
        self.check_writers_go_on()

    def test_decommissioning_waits_for_no_writer(self):
        self.open_on_first_three(4)
        self.decommission("node1")
        self.cluster.kill("node1/datanode")
        self.await_live(3)
        self.assertEqual(self.fsck("/open")["under_replicated"], 0)
        self.check_writers_go_on()

    def holders(self) -> list[str]:
        return re.findall(r"\((node\d)", self.cluster.tusk("fsck", "/open", "-openforwrite", "-files", "-blocks", "-locations"))

    def decommission(self, node: str) -> None:
        def count() -> int:
            return self.cluster.tusk("dfsadmin", "-report").count(": Decommissioned")

        before = count()
        self.cluster.tusk("dfsadmin", "-decommission", node)
        wait_until(lambda: count() > before, f"the decommissioning of {node}", interval=0.5)

    def test_decommissioning_waits_for_no_paused_writer_of_two_replicas(self) -> None:
        self.start("--set", "dfs.replication=2", nodes=4)
        writer = self.collector("paused")
        self.write("first\n", "paused")
        # The writer replaces this node itself, so it has polled the NameNode before it is paused.
        self.decommission(self.holders()[0])
        writer.send_signal(signal.SIGSTOP)
        leaving, staying = self.holders()
        self.decommission(leaving)
        self.cluster.kill(f"{leaving}/datanode")
        writer.send_signal(signal.SIGCONT)
        self.write("second\n", "paused")
        self.await_repair()
        self.cluster.kill(f"{staying}/datanode")
        wait_until(lambda: self.read("/open/paused/*") == "first\nsecond\n", "both lines on the new node")

    def test_replicas_that_are_damaged_under_a_running_node_are_replaced(self) -> None:
        self.open_on_first_three(4, "--set", "dfs.scrub_period=1s")
        replicas = [path for path in (self.cluster.directory / "data/node1").rglob("rbw/blk_*") if path.read_bytes() == b"first\n"]
        self.assertEqual(len(replicas), 4)
        for replica in replicas:
            with replica.open("r+b") as file:
                file.write(b"worst")
        wait_until(lambda: sorted(self.holders()) == sorted(["node2", "node3", "node4"] * 4), "the replacements", 3 * REPAIR_SECONDS, interval=0.5)
        self.check_writers_go_on()

    def test_a_short_pipeline_takes_in_a_node_that_returns(self):
        self.start()
        self.cluster.kill("node3/datanode")
        self.await_live(2)
        self.collector("idle")
        self.write("first\n", "idle")
        self.assertEqual(self.fsck("/open")["under_replicated"], 1)
        self.cluster.restart("down")
        self.await_repair()
        self.write("second\n", "idle")
        self.cluster.kill("node1/datanode")
        self.cluster.kill("node2/datanode")
        self.assertEqual(self.read("/open/idle/*"), "first\nsecond\n")


@pytest.mark.ci
class Reading(OpenFiles):
    def test_a_file_without_a_reachable_replica_is_an_error(self):
        self.start(nodes=1)
        self.collector("idle")
        self.write("first\n", "idle")
        self.cluster.kill("node1/datanode")
        self.assertIn("no replica tells the length", self.cluster.refused("dfs", "-cat", "/open/idle/*"))
        self.await_live(0)
        self.assertEqual(self.fsck("/open")["missing"], 1)
        self.assertIn("that size lacks the bytes that were synced", self.cluster.run("tusk", "fsck", "/open").stdout)
        self.cluster.restart("down")
        wait_until(lambda: self.read("/open/idle/*") == "first\n", "the file is readable again")

    def test_a_replica_that_was_cut_during_a_restart_hides_no_bytes(self):
        self.start()
        writer = self.collector("idle")
        self.write("a line\n" * 20_000, "idle")
        first = re.search(r"\((node\d)", self.cluster.tusk("fsck", "/open", "-openforwrite", "-files", "-blocks", "-locations"))[1]
        writer.kill()
        self.cluster.kill("all")
        [replica] = [path for path in (self.cluster.directory / "data" / first).rglob("rbw/blk_*") if not path.suffix]
        os.truncate(replica, 1 << 16)
        self.cluster.restart("down")
        self.await_live(3)
        self.assertEqual(self.read("/open/idle/*").count("\n"), 20_000)

    def test_snapshots_and_checksums_have_the_synced_bytes(self):
        self.start()
        writer = self.collector("idle")
        self.write("first\n", "idle")
        self.cluster.tusk("dfsadmin", "-allowSnapshot", "/open")
        self.cluster.tusk("dfs", "-createSnapshot", "/open", "one")
        self.write("second\n", "idle")
        self.cluster.tusk("dfs", "-put", "-", "/closed", stdin="first\nsecond\n")
        sums = [line.split()[-1] for line in self.cluster.tusk("dfs", "-checksum", "/closed", "/open/idle/*").splitlines()]
        self.assertEqual(sums[0], sums[1])
        self.cluster.tusk("dfs", "-createSnapshot", "/open", "two")
        self.write("third\n", "idle")
        writer.kill()
        self.cluster.tusk("dfs", "-rm", "-r", "-skipTrash", "/open/idle")
        self.assertEqual(self.read("/open/.snapshot/one/idle/*"), "first\n")
        self.assertEqual(self.read("/open/.snapshot/two/idle/*"), "first\nsecond\n")


class Together(OpenFiles):
    def test_a_sort_a_collector_and_a_stream_lose_nothing_while_three_of_six_nodes_die(self):
        self.start("--secure", "--set", "dfs.block_size=16m", nodes=6, masters=3)
        cluster, rows = self.cluster, os.environ.get("TUSK_TEST_ROWS", "2000000")
        self.collector("app")
        self.write("line 0\n", "app")
        # This stream copies each line that is no event to its directory `rejected`.
        cluster.expect(BIN / "log_alerts", "/open/app", "/stream")
        cluster.expect(BIN / "teragen", rows, "/in", timeout=None)
        cluster.expect(BIN / "terasort", "--replication", "3", "/in", "/sorted0", timeout=None)
        for dead in (1, 2, 3):
            victim = re.search(r"\((node\d)", cluster.tusk("fsck", "/open", "-openforwrite", "-files", "-blocks", "-locations"))[1]
            sort = self.own(cluster.spawn(BIN / "terasort", "--replication", "3", "/in", f"/sorted{dead}", log=cluster.scratch / "sort.log"))
            wait_until(lambda: "terasort" in cluster.tusk("job", "list"), "the sort runs", interval=0.02)
            self.send("app", "".join(f"line {dead} {number}\n" for number in range(10_000)))
            cluster.kill(victim)
            self.assertEqual(sort.wait(), 0, (cluster.scratch / "sort.log").read_text())
            self.await_live(6 - dead)
            self.await_repair()
            wait_until(lambda: self.fsck("/")["under_replicated"] == 0, "the repair of all files", interval=0.5)
        for number in range(4):
            cluster.expect(BIN / "teravalidate", f"/sorted{number}", f"/report{number}", timeout=None)
            self.assertEqual(cluster.tusk("dfs", "-cat", f"/report{number}/part-*"), cluster.tusk("dfs", "-cat", "/report0/part-*"))
        self.write("the last line\n", "app")
        lines = sorted(self.written["app"].splitlines())
        wait_until(lambda: self.read("/stream/rejected/part-*").count("\n") >= len(lines), "the stream has caught up", interval=0.5)
        self.assertEqual(sorted(json.loads(line)["line"] for line in self.read("/stream/rejected/part-*").splitlines()), lines)
