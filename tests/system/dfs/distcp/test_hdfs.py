"""Copies from and to a real HDFS."""
import re
import subprocess
import unittest
from contextlib import ExitStack, contextmanager
from pathlib import Path

import hadoop_results
import maven
from apache_hadoop import RealHdfs
from distcp_scenarios import odd_names, with_attributes
from hadoop_results import HDFS_SETTINGS, check_scenarios, web_files
from local_cluster import ROOT, LocalCluster, seeded_random
from snapshot_rounds import check_rounds
from web_files import MIB, WebFiles, noise


def steps_of_the_manual():
    """The commands of each block of the migration guide, whose old cluster is called `old`."""
    guide = (ROOT / "docs/dfs/distcp.md").read_text().split("## Migrating from HDFS")[1].split("\n## ")[0]
    return [re.findall(r"^\$ (.*)$", block, re.MULTILINE) for block in re.findall(r"```console\n(.*?)```", guide, re.DOTALL)]


class WithRealHdfs(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.hdfs = cls.enterClassContext(RealHdfs(HDFS_SETTINGS, nodes=1))
        cls.cluster = cls.enterClassContext(LocalCluster())

    def setUp(self):
        root = "/" + self._testMethodName
        self.old, self.new = WebFiles(self.hdfs.http_address, root), web_files(self.cluster).below(root)

    def prefix(self, side):
        return side.url() if side.address == self.old.address else side.root

    def hadoop(self, *words):
        self.cluster.expect(*self.hdfs.command("org.apache.hadoop.fs.FsShell", *words))

    @contextmanager
    def appending(self, path, flushed):
        """Keeps a file open. It gets `flushed` twice at once, and once more at the end."""
        old = WebFiles(self.old.address)
        before = old.read(path)
        class_path = maven.compiled(self.hdfs.libraries, Path(__file__).with_name("OpenFile.java"))
        with subprocess.Popen(maven.java(f"{self.hdfs.configuration}:{class_path}", "OpenFile", path, flushed), stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as writer:
            self.assertEqual(writer.stdout.readline(), b"flushed\n")
            self.assertEqual(old.read(path), before + flushed.encode() * 2)
            yield
        self.assertEqual(writer.returncode, 0)

    def test_the_recorded_results_are_hadoops(self):
        self.assertEqual(hadoop_results.run_hadoop(self.hdfs), hadoop_results.recorded())

    def test_each_scenario_from_hdfs(self):
        check_scenarios(self, self.cluster, (self.old, self.new), self.prefix)

    def test_each_scenario_to_hdfs(self):
        check_scenarios(self, self.cluster, (self.new, self.old), self.prefix)

    def test_random_changes_are_copied_by_snapshot_differences(self):
        check_rounds(self, self.cluster, self.old, self.old.url("/s"), self.new, seeded_random("snapshot differences of HDFS"), rounds=30)

    def test_files_are_verified_whatever_their_blocks_and_checksums(self):
        self.old.write("/s/small_blocks", noise(5 * MIB + 3), blocksize=MIB)
        self.old.write("/s/short_blocks", noise(1000))
        self.old.write("/s/part", noise(2000, seed=1))
        self.old.request("POST", "CONCAT", "/s/short_blocks", sources=f"{self.old.root}/s/part")
        (self.cluster.scratch / "crc32").write_bytes(noise(5000))
        self.hadoop("-Ddfs.checksum.type=CRC32", "-Ddfs.bytes-per-checksum=1024", "-put", "crc32", f"{self.old.root}/s")
        source, target = self.old.url("/s"), f"{self.new.root}/t"
        self.cluster.tusk("distcp", "-blocksperchunk", "2", source, target)
        self.assertIn("copied: 0 ", self.cluster.tusk("distcp", "-update", source, target))
        self.cluster.tusk("distcp", "-Ddfs.blocksize=2m", "-blocksperchunk", "1", target, self.old.url("/back"))
        for name in ("small_blocks", "short_blocks", "crc32"):
            content = self.old.read(f"/s/{name}")
            self.assertTrue(content == self.new.read(f"/t/{name}") == self.old.read(f"/back/{name}"), name)
            self.new.write(f"/t/{name}", content[:-1] + bytes([content[-1] ^ 1]))
        self.assertIn("differences: 3,", self.cluster.expect("tusk", "distcp", "--compare", source, target, code=4).stdout)

    def test_names_that_differ_only_in_their_normal_form_stay_apart(self):
        contents = {"/e\u0301": b"NFD", "/\u00e9": b"NFC", "/de\u0301/f": b"below"}
        for name, content in contents.items():
            self.old.write(f"/s{name}", content)
        self.assertEqual(len(self.old.get("LISTSTATUS", "/s")["FileStatus"]), 3)
        self.cluster.tusk("distcp", "-update", self.old.url("/s"), f"{self.new.root}/t")
        self.assertEqual({name: self.new.read(f"/t{name}") for name in contents}, contents)
        self.new.append("/t/e\u0301", b" grown")
        self.new.write("/t/de\u0301/f", b"other")
        self.cluster.tusk("distcp", "-update", "-append", f"{self.new.root}/t", self.old.url("/s"))
        self.assertEqual([self.old.read(f"/s{name}") for name in contents], [b"NFD grown", b"NFC", b"other"])

    def test_names_with_escapes_are_listed_across_pages(self):
        names = [f"00%3A{number:04}+" for number in range(1010)]
        self.old.make(*(f"/s/{name}/" for name in names))
        self.cluster.tusk("distcp", self.old.url("/s"), f"{self.new.root}/t")
        self.assertEqual([file["pathSuffix"] for file in self.new.get("LISTSTATUS", "/t")["FileStatus"]], names)
        self.cluster.tusk("distcp", "--compare", self.new.url("/t"), self.old.url("/s"))

    def test_an_open_file_is_compared_by_its_flushed_bytes(self):
        self.old.make("/s/log")
        source, target = self.old.url("/s"), f"{self.new.root}/t"
        with self.appending(f"{self.old.root}/s/log", "flushed"):
            self.cluster.tusk("distcp", "-update", source, target)
            self.assertEqual(self.new.read("/t/log"), b"/s/logflushedflushed")
            self.cluster.tusk("distcp", "--compare", source, target)
            self.new.append("/t/log", b"more")
            self.assertIn("log: content", self.cluster.expect("tusk", "distcp", "--compare", source, target, code=4).stdout)

    def test_the_manuals_migration_gives_an_equal_tree(self):
        old, new = WebFiles(self.old.address), web_files(self.cluster)
        with_attributes(old.below("/data"), old.below("/data"))
        odd_names(old.below("/data/names"), old.below("/data"))
        old.write("/data/large", noise(40 * MIB + 1), blocksize=4 * MIB)
        for number in range(200):
            old.write(f"/data/logs/{number % 7}/{number}", noise(number * 50, number))
        shell = " ".join(f"'{word}'" for word in self.hdfs.command())
        functions = (f'hdfs() {{ case $1 in dfs) class=fs.FsShell;; dfsadmin) class=hdfs.tools.DFSAdmin;; esac; shift; {shell} "org.apache.hadoop.$class" "$@"; }}; '
                     f'tusk() {{ "{self.cluster.program("tusk")}" "$@"; }}; ')
        first, second, verification = steps_of_the_manual()
        old.make("/data/open")
        writers = self.enterContext(ExitStack())
        writers.enter_context(self.appending("/data/open", "flushed"))
        for commands in (first, second, verification):
            if commands is second:
                writers.close()
                old.rename("/data/logs/3", "/data/s/three")
                old.delete("/data/logs/4")
                old.append("/data/large", b"more")
                old.make("/data/logs/5/new")
            for command in commands:
                self.cluster.expect("bash", "-c", functions + command.replace("old:9870", old.address))
        self.assertEqual(new.tree("/data", all_times=True), old.tree("/data", all_times=True))
