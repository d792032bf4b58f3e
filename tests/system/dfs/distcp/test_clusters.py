"""Copies between two Tusk clusters: resuming, failures, -delete's caution, and --compare."""
import json
import re
import time
import unittest

from distcp_scenarios import with_attributes
from hadoop_results import web_files
from local_cluster import LocalCluster, seeded_random
from snapshot_rounds import check_rounds
from waiting import wait_until
from web_files import MIB, noise


class TwoClusters(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.here = cls.enterClassContext(LocalCluster("--set", "dfs.trash_interval=1h"))
        cls.there = cls.enterClassContext(LocalCluster())

    def setUp(self):
        root = "/" + self._testMethodName
        self.source, self.target = web_files(self.there).below(root), web_files(self.here).below(root)
        self.s, self.t = f"hdfs://{self.there.setting('dfs.namenode_address')}{root}/s", f"{root}/t"

    def distcp(self, *words, **options):
        return self.here.expect("tusk", "distcp", *words, **options)

    def test_a_tree_goes_there_and_back_with_all_attributes(self):
        with_attributes(self.source, self.target)
        self.distcp("-prbugpcaxt", f"{self.s}/a", self.t)
        self.distcp("--local", "-prbugpcaxt", "-blocksperchunk", "1", f"{self.t}/a", f"{self.s}/back")
        self.assertEqual(self.source.tree("/s/back", all_times=True), self.source.tree("/s/a", all_times=True))
        self.assertEqual(self.distcp("-update", "-p", f"{self.s}/a", f"{self.t}/a").stdout, "copied: 0 (0 bytes), skipped: 3, deleted: 0, failed: 0\n")

    def test_compare_names_each_difference_and_changes_nothing(self):
        self.source.make("/s/same", "/s/content", "/s/mode", "/s/missing")
        self.distcp("-pp", self.s, self.t)
        self.distcp("--compare", "-pp", self.s, self.t)
        self.target.write("/t/content", "/S/CONTENT")
        self.target.change("SETPERMISSION", "/t/mode", permission="600")
        self.target.rename("/t/missing", "/t/extra")
        before = self.target.tree("/t", all_times=True)
        self.assertEqual(self.distcp("--compare", "-pp", self.s, self.t, code=4).stdout.replace(self.t, "").splitlines(),
                         ["/content: content", "/extra: only in the target", "/missing: missing", "/mode: permission", "equal files: 1, differences: 4, failed: 0"])
        self.assertEqual(self.target.tree("/t", all_times=True), before)

    def start_slow_copy(self):
        """Returns the client when some chunks are finished and most are not."""
        self.source.write("/s/large", noise(24 * MIB), blocksize=MIB)
        self.target.make("/t/")
        words = ("-update", "-pb", "-blocksperchunk", "1", "-m", "1", "-bandwidth", "4", self.s, self.t)
        client = self.here.spawn("tusk", "distcp", *words, log=self.here.scratch / "slow.log")
        self.addCleanup(client.wait)
        self.addCleanup(client.kill)
        wait_until(lambda: any("chunk" in child["pathSuffix"] for child in self.target.children("/t")), "a finished chunk", interval=0.02)
        return client

    def running_jobs(self):
        return [job["id"] for job in json.loads(self.here.tusk("job", "list", "--json"))]

    def test_a_killed_copy_resumes_with_its_finished_chunks(self):
        self.start_slow_copy().kill()
        self.here.tusk("job", "kill", *self.running_jobs())
        wait_until(lambda: not any(tracker["running"] for tracker in json.loads(self.here.tusk("job", "trackers", "--json"))), "the end of the attempts")
        self.assertNotIn("large", [child["pathSuffix"] for child in self.target.children("/t")])
        summary = self.distcp("-update", "-pb", "-blocksperchunk", "1", self.s, self.t).stdout
        self.assertLess(int(re.search(r"\((\d+) bytes", summary)[1]), 24 * MIB)
        self.assertEqual(self.target.tree("/t"), self.source.tree("/s"))

    def test_a_killed_attempt_is_repeated_and_leaves_no_temporary_file(self):
        client = self.start_slow_copy()
        self.here.tusk("job", "kill", self.running_jobs()[0].replace("job_", "attempt_") + "_m_000000_0")
        self.assertEqual(client.wait(), 0)
        self.assertEqual(self.target.tree("/t"), self.source.tree("/s"))

    def test_bandwidth_is_limited(self):
        self.source.write("/s/file", noise(4 * MIB))
        start = time.monotonic()
        self.distcp("-bandwidth", "2.0", self.s, self.t)
        self.assertGreater(time.monotonic() - start, 1.3)

    def test_an_unreadable_source_stops_deletion_even_with_i(self):
        self.source.make("/s/open", "/s/closed/file")
        self.source.change("SETPERMISSION", "/s/closed", permission="700")
        self.target.make("/t/closed/file", "/t/extra")
        self.target.change("SETOWNER", "/t", owner="ann")
        before = self.target.tree("/t")
        self.assertIn("nothing was changed", self.distcp("-update", "-delete", self.s, self.t, user="ann", code=1).stderr)
        self.assertEqual(self.target.tree("/t"), before)
        self.assertIn("nothing was deleted", self.distcp("-update", "-delete", "-i", self.s, self.t, user="ann", code=1).stderr)
        self.assertEqual(set(self.target.tree("/t")), {*before, "/open"})
        self.assertIn("failed: 1", self.distcp("-update", "-i", self.s, self.t, user="ann").stdout)

    def test_deleted_files_go_to_the_trash(self):
        self.source.make("/s/")
        self.target.make("/t/extra")
        self.distcp("-update", "-delete", self.s, self.t)
        self.assertEqual(self.here.tusk("dfs", "-cat", f".Trash/Current{self.t}/extra"), "/t/extra")

    def test_a_source_inside_the_target_is_never_deleted(self):
        self.target.make("/t/deep/source/file")
        self.here.tusk("dfs", "-ln", "-s", f"{self.t}/deep/source", f"{self.target.root}/link")
        for source in (f"{self.t}/deep/source", f"{self.target.root}/link", self.target.url("/t/deep/source")):
            self.assertIn("inside the target", self.distcp("-update", "-delete", source, self.t, code=1).stderr)
        self.assertEqual(self.target.read("/t/deep/source/file"), b"/t/deep/source/file")

    def test_a_snapshot_restores_its_own_directory(self):
        self.target.make("/t/d/file", "/t/other")
        self.target.snapshot("/t", "good")
        before = self.target.tree("/t")
        self.target.rename("/t/d", "/t/e")
        self.target.write("/t/other", "damaged")
        self.distcp("-update", "-delete", f"{self.t}/.snapshot/good", self.t)
        self.assertEqual(self.target.tree("/t"), before)

    def test_random_changes_are_copied_by_snapshot_differences(self):
        check_rounds(self, self.here, self.source, self.s, self.target, seeded_random("snapshot differences"), rounds=8)

    def test_properties_are_obeyed_or_refused(self):
        self.source.make("/s/file")
        self.distcp("-Dmapreduce.job.name=nightly", "-D", "dfs.replication=2", self.s, self.t)
        self.assertEqual(self.target.children("/t")[0]["replication"], 2)
        self.assertIn("nightly", self.here.tusk("job", "list", "--all"))
        self.assertIn("distcp.filters.class", self.distcp("-Ddistcp.filters.class=X", self.s, self.t, code=2).stderr)
