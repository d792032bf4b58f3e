"""The masters refuse changes on a full metadata disk, stay alive, and resume when there is room."""
import contextlib
import shutil
import subprocess
import time
import unittest

from local_cluster import LocalCluster
from master_pages import MASTERS, page, status
from waiting import wait_until

STATE_FLUSH_SECONDS = 5


class FullDisk(unittest.TestCase):
    def mount_small_disk(self, cluster):
        """Moves the masters' directories onto one tmpfs."""
        disk = cluster.root / "disk"
        disk.mkdir()
        mounted = subprocess.run(["mount", "-t", "tmpfs", "-o", "size=320m", "tmpfs", disk], capture_output=True, check=False)
        if mounted.returncode != 0:
            self.skipTest("this user cannot mount a tmpfs")
        self.addCleanup(subprocess.run, ["umount", "--lazy", disk], check=True)
        self.addCleanup(cluster.stop)
        (cluster.directory / "data").mkdir(parents=True)
        for master in MASTERS:
            (disk / master).mkdir()
            (cluster.directory / "data" / master).symlink_to(disk / master)
        return disk

    def wait_for_state(self, cluster, full):
        for master in MASTERS:
            wait_until(lambda master=master: status(cluster, master).get("metadata_disk_full") is full, f"the {master} reports full={full}")
            self.assertIn(f"tusk_metadata_disk_full {int(full)}\n", page(cluster, master, "/metrics"))

    def test_changes_are_refused_with_the_reason_and_resume_by_themselves(self):
        cluster = LocalCluster("--set", "daemon.metadata_reserve=32m", "--set", "dfs.namenode_log_segment=1m", nodes=1)
        self.addCleanup(cluster.close)
        disk = self.mount_small_disk(cluster)
        cluster.start()
        cluster.tusk("coord", "create", "/old")
        cluster.tusk("dfs", "-put", "-", "/kept", stdin="kept")
        cluster.tusk("dfs", "-put", "-", "/unneeded", stdin="unneeded")

        def fill(leaving):
            with contextlib.suppress(OSError), (disk / "filler").open("ab", buffering=0) as filler:
                while shutil.disk_usage(disk).free > leaving:
                    filler.write(bytes(1 << 20))
            cluster.tusk("cluster", "status")
            return all(status(cluster, master).get("metadata_disk_full") for master in MASTERS)

        # A write that is under way must still fit, so the last bytes go only when all have noticed. Filling is repeated because a spare log segment
        # that no longer fits gives its space back.
        wait_until(lambda: fill(leaving=24 << 20), "the masters notice that the reserve is in use")
        cluster.tusk("dfs", "-rm", "-skipTrash", "/unneeded")
        fill(leaving=0)
        filled = time.monotonic()
        self.wait_for_state(cluster, full=True)

        reason = r"metadata disk is full.*free space"
        self.assertRegex(cluster.refused("dfs", "-D", "dfs.client_timeout=1s", "-mkdir", "/refused"), reason)
        self.assertRegex(cluster.refused("backup", "backup", "namenode"), reason)
        self.assertRegex(cluster.refused("coord", "create", "/refused"), reason)
        cluster.run("tusk", "dfsadmin", "-safemode", "leave")
        self.assertRegex(cluster.tusk("dfsadmin", "-safemode", "get"), "Safe mode is ON.*" + reason)
        cluster.tusk("coord", "delete", "/old")
        # The NameNode must outlive the time at which it would write its applied state.
        while time.monotonic() < filled + STATE_FLUSH_SECONDS + 1:
            self.assertEqual(cluster.tusk("dfs", "-cat", "/kept"), "kept")
            time.sleep(0.5)

        (disk / "filler").unlink()
        self.wait_for_state(cluster, full=False)
        cluster.tusk("dfsadmin", "-safemode", "wait")
        cluster.tusk("coord", "create", "/new")
        cluster.output("wordcount", "/kept", "/counts")
        cluster.tusk("cluster", "status")
        cluster.restart("namenode")
        self.assertEqual(cluster.tusk("dfs", "-cat", "/counts/part-*"), "kept\t1\n")

    def test_the_jobtracker_refuses_new_jobs(self):
        with LocalCluster("--set", "dfs.namenode_log_segment=1m", nodes=1) as cluster:
            cluster.tusk("dfs", "-put", "-", "/kept", stdin="kept")
            cluster.kill("jobtracker")
            settings = ["--set", f"mapreduce.jobtracker_dir={cluster.directory}/data/jobtracker", "--set", "daemon.metadata_reserve=1p"]
            with subprocess.Popen([cluster.binaries / "tusk", "jobtracker", *settings], env=cluster.environment(), stderr=subprocess.DEVNULL) as daemon:
                try:
                    wait_until(lambda: status(cluster, "jobtracker").get("metadata_disk_full"), "the JobTracker reports a full disk")
                    job = cluster.run("wordcount", "/kept", "/counts")
                    self.assertNotEqual(job.returncode, 0)
                    self.assertRegex(job.stderr, "accepts no new jobs: the metadata disk is full.*free space")
                finally:
                    daemon.kill()
