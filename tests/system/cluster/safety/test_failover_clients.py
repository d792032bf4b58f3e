"""Clients see a pause, and DataNodes lose nothing, when the leading NameNode is killed or frozen."""
import ctypes
import json
import os
import subprocess
import sys
import unittest
import urllib.request

from local_cluster import LocalCluster, seeded_random
from waiting import wait_until

BLOCK = 64 << 10
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def fetch(url, method="GET", data=None):
    headers = {"Content-Type": "application/octet-stream"} if data is not None else {}
    with OPENER.open(urllib.request.Request(url, data, headers, method=method), timeout=120) as response:
        return response.read()


def hadoop_xml(properties):
    return "<configuration>" + "".join(f"<property><name>{k}</name><value>{v}</value></property>" for k, v in properties.items()) + "</configuration>"


def write_with_libhdfs(library, path):
    """Runs in a process of its own. Writes and syncs each line of the standard input, and then answers with a line."""
    hdfs = ctypes.CDLL(library)
    hdfs.hdfsConnect.restype = hdfs.hdfsOpenFile.restype = ctypes.c_void_p
    fs = ctypes.c_void_p(hdfs.hdfsConnect(b"hdfs://prod", 0))
    file = ctypes.c_void_p(hdfs.hdfsOpenFile(fs, path.encode(), os.O_WRONLY, 0, 0, BLOCK))
    assert fs.value and file.value
    for line in sys.stdin.buffer:
        assert hdfs.hdfsWrite(fs, file, line, len(line)) == len(line) and hdfs.hdfsHSync(fs, file) == 0
        print("synced", flush=True)
    assert hdfs.hdfsCloseFile(fs, file) == 0


class FailoverClients(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--set", f"dfs.block_size={BLOCK}", "--set", "dfs.nameservice=prod", masters=3))
        cls.processes = cls.cluster.processes()
        cls.addresses = cls.cluster.setting("dfs.namenode_address").split(",")
        cls.random = seeded_random("failover of clients")

    def urls(self, role):
        return {name: process["url"].rstrip("/") for name, process in self.processes.items() if process["role"] == role}

    def standby(self):
        leader = self.cluster.leader("namenode")
        return next(name for name in self.urls("namenode") if name != leader)

    def text(self, length):
        return self.random.randbytes(length // 2).hex()

    def start(self, *command):
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env=self.cluster.environment())
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process

    def write_through_failovers(self, write):
        """Calls `write` with text of a few blocks before, between and during the faults, and returns all of that text."""
        cluster, parts = self.cluster, [self.text(3 * BLOCK + 1000) + "\n" for _ in range(3)]
        write(parts[0])
        for part, fault, repair in [(parts[1], cluster.kill, cluster.restart), (parts[2], cluster.pause, cluster.resume)]:
            leader = cluster.leader("namenode")
            fault(leader)
            try:
                write(part)
            finally:
                repair(leader)
        return "".join(parts)

    def datanode_counts(self):
        lines = [line.split() for url in self.urls("datanode").values() for line in fetch(f"{url}/metrics").decode().splitlines()]
        names = ("tusk_datanode_blocks_deleted_total", "tusk_datanode_corrupt_replicas_total", "tusk_datanode_copied_bytes_total")
        return {name: [float(line[1]) for line in lines if line and line[0] == name] for name in names}

    def test_an_open_file_goes_on_and_no_replica_is_touched(self):
        library = self.cluster.binaries.parent / "dfs/capi/libhdfs.so"
        before = self.datanode_counts()
        self.assertTrue(all(before.values()))
        writer = self.start(sys.executable, "-B", "-c", f"import sys; sys.path[:0] = {sys.path!r}; import {__name__} as test; "
                            f"test.write_with_libhdfs({str(library)!r}, 'hdfs://prod/open')")

        def write(text):
            writer.stdin.write(text)
            writer.stdin.flush()
            self.assertEqual(writer.stdout.readline(), "synced\n")

        text = self.write_through_failovers(write)
        self.assertEqual(self.cluster.tusk("dfs", "-Ddfs.standby_reads=true", "-cat", "/open"), text, "synced bytes are visible")
        writer.stdin.close()
        self.assertEqual(writer.wait(120), 0)
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/open"), text)
        wait_until(lambda: self.cluster.tusk("fsck", "/open", "-files", "-blocks").count("Live_repl=3") == len(text) // BLOCK + 1, "all replicas count")
        self.assertEqual(self.datanode_counts(), before)

    def test_webhdfs_on_a_standby_waits_through_a_failover(self):
        base = self.urls("namenode")[self.standby()] + "/webhdfs/v1/web"
        user = f"user.name={self.cluster.tusk('dfs', '-stat', '%u', '/').strip()}&data=true"
        first, second = self.text(BLOCK + 10).encode(), self.text(BLOCK).encode()
        fetch(f"{base}?op=CREATE&{user}", "PUT", first)
        leader = self.cluster.leader("namenode")
        self.cluster.kill(leader)
        self.addCleanup(self.cluster.restart, leader)
        fetch(f"{base}?op=APPEND&{user}", "POST", second)
        self.assertEqual(fetch(f"{base}?op=OPEN&{user}"), first + second)

    def test_a_new_leader_deletes_replicas_once_the_datanodes_have_reported(self):
        def replicas():
            return sum(json.loads(fetch(f"{url}/status.json"))["blocks"] for url in self.urls("datanode").values())

        before = replicas()
        self.cluster.tusk("dfs", "-put", "-", "/doomed", stdin="text")
        leader = self.cluster.leader("namenode")
        self.cluster.kill(leader)
        self.addCleanup(self.cluster.restart, leader)
        self.cluster.tusk("dfs", "-setrep", "1", "/doomed")
        wait_until(lambda: replicas() == before + 1, "two of three replicas are deleted")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/doomed"), "text")

    def test_names_and_the_address_of_any_namenode_reach_the_leader(self):
        cluster = self.cluster
        for number, address in enumerate(self.addresses):
            cluster.tusk("dfs", "-fs", f"hdfs://{address}", "-mkdir", "-p", f"hdfs://prod/names/{number}")
            cluster.tusk("dfs", "-test", "-d", f"hdfs://{address}/names/{number}")
        cluster.tusk("dfs", "-fs", "hdfs://prod", "-test", "-d", "/names/0")
        self.assertIn("of another cluster", cluster.refused("dfs", "-ls", "hdfs://other/names"))
        self.assertEqual(cluster.tusk("getconf", "-nnRpcAddresses").split(), self.addresses)

        core, site = cluster.scratch / "core-site.xml", cluster.scratch / "hdfs-site.xml"
        core.write_text(hadoop_xml({"fs.defaultFS": "hdfs://east"}))
        site.write_text(hadoop_xml({"dfs.nameservices": "east", "dfs.ha.namenodes.east": "a,b,c",
                                    "dfs.client.failover.proxy.provider.east": "org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider"}
                                   | {f"dfs.namenode.rpc-address.east.{name}": address for name, address in zip("abc", self.addresses, strict=True)}))
        listed = cluster.expect("tusk", "dfs", "-conf", core, "-conf", site, "-ls", "-C", "hdfs://east/names", env={"TUSK_CONF": ""})
        self.assertEqual((listed.stdout.split(), listed.stderr), ([f"hdfs://east/names/{number}" for number in range(3)], ""))

    @unittest.skipUnless(os.path.exists("/dev/fuse") and os.geteuid() == 0, "mounting needs /dev/fuse and root")
    def test_a_mount_goes_on(self):
        point = self.cluster.scratch / "mount"
        point.mkdir()
        self.cluster.tusk("mount", point)
        self.addCleanup(self.cluster.run, "umount", "-l", point)
        with (point / "mounted").open("w") as file:
            def write(text):
                file.write(text)
                file.flush()
                os.fsync(file.fileno())

            text = self.write_through_failovers(write)
        wait_until(lambda: self.cluster.tusk("dfs", "-cat", "/mounted") == text, "the file is complete")
