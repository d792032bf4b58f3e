"""The drill of `tusk backup` and `tusk restore`: all masters lose their directories while workers and clients live on."""
import base64
import contextlib
import json
import re
import shutil
import socket
import stat
import struct
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor

import pytest
from local_cluster import BIN, LocalCluster, seeded_random
from master_pages import MASTERS, page, status
from waiting import wait_until

pytestmark = pytest.mark.ci

FLAGS = ("--set", "dfs.heartbeat_interval=100ms", "--set", "dfs.replication_interval=100ms", "--set", "dfs.namenode_log_segment=1m")


def zookeeper_connect(cluster, session=0, password=bytes(16), zxid=0):
    """Sends ZooKeeper's ConnectRequest, and returns the reply's timeout (0: the session has expired), session and password."""
    with socket.create_connection((f"{cluster.subnet}.253", 2181), timeout=60) as connection:
        request = struct.pack(">iqiqi", 0, zxid, 40_000, session, 16) + password
        connection.sendall(struct.pack(">i", len(request)) + request)
        with connection.makefile("rb") as reply:
            return struct.unpack(">8xiq4x16s", reply.read(40))


def tree_of(directory):
    return {path: path.read_bytes() for path in directory.rglob("*") if path.is_file() and path.stat().st_size < 2 << 20}


class Backup(unittest.TestCase):
    def start(self, *flags):
        self.cluster = self.enterContext(LocalCluster(*FLAGS, *flags, nodes=2))
        self.tusk, self.data = self.cluster.tusk, self.cluster.directory / "data"

    def lose(self, *masters):
        for master in masters:
            self.tusk("cluster", "kill", master)
            shutil.rmtree(self.data / master)

    def restore_all(self):
        self.lose(*MASTERS)
        self.tusk("restore", "backup")
        # This command fails if the NameNode already waits for the confirmation, but it starts all three.
        self.cluster.run("tusk", "cluster", "restart", "down")
        wait_until(lambda: status(self.cluster, "namenode").get("awaits_confirmation"), "the NameNode notices the newer blocks")
        wait_until(lambda: status(self.cluster, "namenode")["live_nodes"] == 2, "the DataNodes register")
        self.tusk("dfsadmin", "-safemode", "forceExit")
        wait_until(lambda: all(page(self.cluster, master, "/readyz") for master in MASTERS), "the masters are ready")

    def jobs(self):
        return {job["id"]: job["state"] for job in status(self.cluster, "jobtracker")["jobs"]}

    def issue_ids(self, name):
        """Makes each master issue ids, and returns them."""
        self.tusk("dfs", "-put", "-", f"/{name}", stdin=name)
        self.cluster.output("wordcount", f"/{name}", f"/{name}.out")
        self.assertEqual(self.tusk("dfs", "-cat", f"/{name}.out/part-*"), f"{name}\t1\n")
        self.tusk("coord", "create", f"/{name}")
        return {"block": int(re.search(r"blk_(\d+)", self.tusk("fsck", f"/{name}", "-files", "-blocks"))[1]),
                "job": max(self.jobs()),
                "zxid": status(self.cluster, "coordinator")["zxid"],
                "namenode's epoch": status(self.cluster, "namenode")["epoch"],
                "jobtracker's epoch": status(self.cluster, "jobtracker")["epoch"]}

    @contextlib.contextmanager
    def gated_job(self):
        """Yields the id of a job that runs until the block ends, and then succeeds."""
        gate = self.cluster.scratch / "gate"
        mapper = f"sh -c 'until [ -e {gate} ]; do sleep 0.1; done; cat'"
        with ThreadPoolExecutor() as pool:
            job = pool.submit(self.tusk, "job", "streaming", "-input", "/early", "-output", "/gated", "-mapper", mapper, "-reducer", "cat")
            try:
                yield wait_until(lambda: job.done() or [name for name, state in self.jobs().items() if state == "RUNNING"], "the job runs")[0]
            finally:
                gate.touch()
                job.result()

    def begin_upload(self, path):
        """Returns a `put` that has written two blocks, and waits for the rest of its input."""
        upload = subprocess.Popen([BIN / "tusk", "dfs", "-put", "-", path], stdin=subprocess.PIPE, env=self.cluster.environment())
        self.enterContext(upload)
        upload.stdin.write(b"x" * (5 << 20))
        upload.stdin.flush()
        wait_until(lambda: self.cluster.run("tusk", "dfs", "-stat", "%b", f"{path}.*").stdout.strip() not in ("", "0"), "a block is complete")
        return upload

    def test_a_file_that_was_open_during_the_backup_returns_with_the_newer_directory(self):
        self.start("--set", "dfs.block_size=1m", "--set", "dfs.lease_soft_limit=1s")
        upload = self.begin_upload("/upload")
        self.tusk("backup", "backup")
        upload.communicate(b"end")
        self.tusk("cluster", "kill", "namenode")
        shutil.copytree(self.data / "namenode", self.cluster.scratch / "newer")
        self.tusk("cluster", "restart", "namenode")
        self.restore_all()
        # A writer that dies after the restore shows when leases have expired.
        self.begin_upload("/abandoned").kill()
        self.tusk("config", "set", "dfs.lease_hard_limit", "2s")
        wait_until(lambda: "/abandoned" not in self.tusk("dfs", "-ls", "/"), "the later lease expires")
        self.assertIn("/upload", self.tusk("dfsadmin", "-listOpenFiles"))

        self.lose("namenode")
        shutil.copytree(self.cluster.scratch / "newer", self.data / "namenode")
        self.cluster.run("tusk", "cluster", "restart", "namenode")
        wait_until(lambda: status(self.cluster, "namenode").get("live_nodes") == 2, "the DataNodes register")
        self.tusk("dfsadmin", "-safemode", "forceExit")
        self.assertEqual(self.tusk("dfs", "-cat", "/upload"), "x" * (5 << 20) + "end")

    def test_fsck_reports_the_synced_bytes_of_an_open_file_that_was_deleted_after_the_backup(self):
        self.start("--ingest", "--set", "dfs.lease_soft_limit=1s")
        segments = {}
        for table in ("kept", "lost"):
            self.tusk("sql", "-c", f"CREATE TABLE {table} (id int)")
            self.tusk("ingest", "load", table, "-", stdin='{"id": 1}\n')
            segments[table] = self.tusk("dfs", "-ls", "-C", f"/user/tusk/warehouse/public/{table}/_row_log/*").split()[-1]
            self.assertIn(segments[table], self.tusk("dfsadmin", "-listOpenFiles"))
        self.tusk("backup", "backup", "namenode")
        self.tusk("cluster", "kill", "ingest")
        block = re.search(r"blk_(\d+)", self.tusk("fsck", segments["lost"], "-openforwrite", "-files", "-blocks"))[1]
        self.assertTrue(list(self.data.glob(f"node*/**/*{block}*")))
        self.tusk("dfs", "-rm", "-skipTrash", segments["lost"])
        wait_until(lambda: not list(self.data.glob(f"node*/**/*{block}*")), "the replicas are deleted")
        self.lose("namenode")
        self.tusk("restore", "backup")
        self.cluster.run("tusk", "cluster", "restart", "namenode")
        wait_until(lambda: status(self.cluster, "namenode").get("live_nodes") == 2, "the DataNodes register")
        self.tusk("dfsadmin", "-safemode", "forceExit")

        def damaged():
            return json.loads(self.cluster.run("tusk", "fsck", "/", "--json").stdout)["damagedFiles"]

        wait_until(lambda: damaged() == [segments["lost"]], "fsck lists the file")
        # Lease recovery must not close it as an empty file.
        for segment in reversed(segments.values()):
            self.cluster.run("tusk", "debug", "recoverLease", "-path", segment)
        wait_until(lambda: segments["kept"] not in self.tusk("dfsadmin", "-listOpenFiles"), "the other file is recovered")
        self.assertEqual(damaged(), [segments["lost"]])
        self.assertEqual(self.tusk("sql", "-Atc", "SELECT id FROM kept"), "1\n")
        log = segments["lost"].rpartition("/")[0]
        self.assertRegex(self.cluster.refused("sql", "-c", "SELECT id FROM lost"), f"tusk dfs -rm -r .*{log.rpartition('/')[2]}")
        self.tusk("dfs", "-rm", "-r", "-skipTrash", log)
        self.assertEqual((damaged(), self.tusk("sql", "-Atc", "SELECT count(*) FROM lost")), ([], "0\n"))

    def test_an_open_file_whose_datanodes_are_down_does_not_prevent_a_backup(self):
        self.start("--ingest")
        self.tusk("sql", "-c", "CREATE TABLE t (id int)")
        self.tusk("ingest", "load", "t", "-", stdin='{"id": 1}\n')
        for node in ("node1", "node2"):
            self.cluster.kill(f"{node}/datanode")
        self.assertIn("is complete", self.tusk("backup", "backup", "namenode"))

    def test_all_masters_return_from_a_backup_taken_under_load_and_reuse_no_id(self):
        self.start()
        self.tusk("config", "set", "dfs.list_limit", "77")
        early = self.issue_ids("early")
        _, session, password = zookeeper_connect(self.cluster)
        self.tusk("dfs", "-mkdir", "/load")
        written, stop = [], []

        def write():
            while not stop:
                name = str(len(written))
                self.tusk("dfs", "-put", "-", f"/load/{name}", stdin=name)
                self.tusk("coord", "create", f"/load{name}", name)
                written.append(name)

        with self.gated_job() as unfinished, ThreadPoolExecutor() as pool:
            writer = pool.submit(write)
            try:
                wait_until(lambda: len(written) >= 3 or writer.done(), "the writer has begun")
                acknowledged = list(written)
                self.assertIn(unfinished, self.tusk("backup", "backup"))
            finally:
                stop.append(True)
            writer.result()
        # The workers see later epochs than the backup has.
        for master in MASTERS * 2:
            self.tusk("cluster", "restart", master)
        before = self.issue_ids("late")

        for name in ("first", "second"):
            self.restore_all()
            self.assertEqual(self.tusk("dfs", "-cat", "/early", "/early.out/part-*"), "earlyearly\t1\n")
            self.assertEqual(self.tusk("dfs", "-cat", *(f"/load/{one}" for one in acknowledged)), "".join(acknowledged))
            self.assertLessEqual({f"load{one}" for one in acknowledged}, set(self.tusk("coord", "ls", "/").split()))
            self.assertNotIn("/late", self.tusk("dfs", "-ls", "/"))
            self.assertIn("77", self.tusk("config", "get", "dfs.list_limit"))
            self.assertEqual(self.jobs(), {early["job"]: "SUCCEEDED"})
            self.assertEqual(zookeeper_connect(self.cluster, session, password, before["zxid"])[0], 0, "an old session is told that it has expired")
            self.assertGreater(zookeeper_connect(self.cluster, zxid=before["zxid"])[0], 0, "its client gets a new one")
            after = self.issue_ids(name)
            for what, value in after.items():
                self.assertGreater(value, before[what], what)
            before = after

    def test_a_restored_jobtracker_leaves_the_work_done_since_the_backup_alone(self):
        self.start()
        self.tusk("dfs", "-put", "-", "/early", stdin="line\n")
        with self.gated_job() as job:
            self.tusk("backup", "backup", "jobtracker")
        history = f"{self.cluster.setting('mapreduce.history_dir')}/{job}.jsonl"
        wait_until(lambda: self.cluster.run("tusk", "dfs", "-test", "-e", history).returncode == 0, "the job's history is written")
        self.tusk("dfs", "-mv", "/gated", "/moved")
        self.lose("jobtracker")
        self.tusk("restore", "backup")
        self.tusk("cluster", "restart", "jobtracker")
        self.cluster.output("wordcount", "/moved", "/next")
        self.assertEqual(self.tusk("dfs", "-cat", "/next/part-*"), "line\t1\n")
        self.assertNotIn(job, self.jobs())
        self.assertNotIn("/gated", self.tusk("dfs", "-ls", "/"))
        self.assertIn("SUCCEEDED", self.tusk("job", "status", job))

    def test_what_could_lose_data_is_refused_before_anything_is_written(self):
        self.start()
        rng, refused, backup = seeded_random("backup"), self.cluster.refused, self.cluster.scratch / "backup"
        self.tusk("dfs", "-put", "-", "/kept", stdin="kept")
        self.assertIn("superuser", refused("backup", "backup", user="ann").lower())
        self.assertFalse(backup.exists())
        self.tusk("backup", "backup")
        self.assertEqual({stat.S_IMODE(path.stat().st_mode) for path in backup.iterdir()}, {0o600})
        self.assertEqual(stat.S_IMODE(backup.stat().st_mode), 0o700)
        intact = tree_of(backup)
        self.assertIn("exists already", refused("backup", "backup"))
        self.assertEqual(tree_of(backup), intact)
        self.assertIn("NameNode is running", refused("restore", "--set", "dfs.namenode_dir=elsewhere", "backup", "namenode"))

        self.lose("coordinator", "jobtracker")
        self.assertIn("name the other parts", refused("backup", "partial", "jobtracker", "namenode"))
        self.tusk("cluster", "kill", "namenode")
        current = tree_of(self.data / "namenode")
        self.assertIn("is not empty", refused("restore", "backup"))
        self.assertEqual(tree_of(self.data / "namenode"), current)
        self.lose("namenode")
        for path, content in intact.items():
            at = rng.randrange(len("tusk-backup 1"), len(content))
            for damaged in (content[:at], content[:at] + bytes([content[at] ^ 1]) + content[at + 1:]):
                path.write_bytes(damaged)
                self.assertRegex(refused("restore", "backup"), f"{path.name} is damaged")
            self.assertEqual(self.cluster.run("tusk", "restore", "backup", "--verify").returncode, 4)
            path.unlink()
            self.assertIn(path.name, refused("restore", "backup"))
            path.write_bytes(content)
        self.assertEqual([master for master in MASTERS if (self.data / master).exists()], [])
        self.tusk("restore", "backup")
        self.tusk("cluster", "restart", "down")
        self.assertEqual(self.tusk("dfs", "-cat", "/kept"), "kept")

    def test_an_image_of_several_chunks_is_copied_whole(self):
        self.start()
        rng = seeded_random("chunks")
        names = ["".join(f"/{base64.urlsafe_b64encode(rng.randbytes(180)).decode()}" for _ in range(30)) for _ in range(220)]
        self.tusk("dfs", "-mkdir", "-p", *names[:110])
        self.tusk("dfs", "-mkdir", "-p", *names[110:])
        self.tusk("backup", "backup", "namenode")
        self.assertGreater((self.cluster.scratch / "backup/namenode.fsimage").stat().st_size, 1 << 20)
        self.lose("namenode")
        self.tusk("restore", "backup")
        self.tusk("cluster", "restart", "namenode")
        for half in (names[:110], names[110:]):
            self.assertEqual(set(self.tusk("dfs", "-ls", "-d", "-C", *half).split()), set(half))

    def test_only_a_daemons_credentials_take_a_backup_of_a_secured_cluster(self):
        self.start("--secure")
        self.tusk("dfs", "-put", "-", "/kept", stdin="kept")
        for master in MASTERS:
            self.assertIn("daemon", self.cluster.refused("backup", "backup", master, user="ann"))
            self.assertFalse((self.cluster.scratch / "backup").exists())
        self.tusk("backup", "backup")
        self.lose(*MASTERS)
        self.tusk("restore", "backup")
        self.tusk("cluster", "restart", "down")
        self.assertEqual(self.tusk("dfs", "-cat", "/kept"), "kept")
