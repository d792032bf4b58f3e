"""`tusk backups`: what an increment copies, damaged and killed backups, and restoring parts."""
import json
import re
import shlex
import shutil
import unittest
from datetime import UTC, datetime, timedelta

import pytest
from local_cluster import LocalCluster, seeded_random
from waiting import wait_until

pytestmark = pytest.mark.ci


class Backups(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(LocalCluster("--no-console", "--set", "dfs.block_size=1m", nodes=1))
        self.tusk = self.cluster.tusk
        self.repository = self.cluster.scratch / "repository"
        self.text = seeded_random("backups").randbytes(1_500_000).hex()
        self.tusk("dfs", "-put", "-", "/file", stdin=self.text)

    def create(self, *flags):
        """Returns the id and the number of copied bytes."""
        output = self.tusk("backups", "create", self.repository, *flags)
        return re.search(r"backup (\S+) is complete", output)[1], int(re.search(r"copied: (\d+)", output)[1])

    def restored(self, path, backup):
        self.tusk("backups", "restore", self.repository, "--backup", backup, "--path", path, "--to", f"/{backup}")
        return self.tusk("dfs", "-cat", f"/{backup}")

    def states(self):
        return [backup["state"] for backup in json.loads(self.tusk("backups", "list", self.repository, "--json"))]

    def doctor(self):
        return self.cluster.run("tusk", "doctor", "--json").stdout

    def test_an_increment_has_the_changed_blocks_and_outlives_its_base(self):
        first, _ = self.create()
        self.tusk("dfs", "-mv", "/file", "/moved")
        self.assertEqual(self.create()[1], 0)
        self.tusk("dfs", "-truncate", "-w", "2999999", "/moved")
        self.tusk("dfs", "-appendToFile", "-", "/moved", stdin="!")
        last, copied = self.create()
        self.assertLess(copied, 1 << 20)
        self.assertTrue(self.restored("/file", first) == self.text)
        self.tusk("backups", "expire", self.repository, "--keep", "1")
        self.assertTrue(self.restored("/moved", last) == self.text[:-1] + "!")

    def test_a_restore_brings_erasure_coding_policies_back(self):
        self.tusk("dfs", "-mkdir", "-p", "/cold/hot")
        self.tusk("ec", "set", "/cold", "RS-3-2")
        self.tusk("ec", "set", "/cold/hot", "REPLICATION")
        self.create()
        self.tusk("backups", "restore", self.repository, "--path", "/cold", "--to", "/copy")
        self.assertEqual(self.tusk("ec", "get", "/copy"), "RS-3-2 (set on /copy)\n")
        self.assertEqual(self.tusk("ec", "get", "/copy/hot"), "REPLICATION (set on /copy/hot)\n")

    def test_a_restore_is_refused_beforehand_if_the_replicas_do_not_fit(self):
        self.create("files")
        disk = shutil.disk_usage(self.cluster.scratch)
        reserved = disk.free + disk.used // 2
        with LocalCluster("--no-console", "--for-restore", "--set", f"dfs.datanode_reserved={reserved}", nodes=1) as full:
            before = full.tusk("dfs", "-ls", "-R", "/")
            for part in ["files"], ["--path", "/file"]:
                self.assertRegex(full.refused("backups", "restore", self.repository, *part), r"which take 2\.\d+ ?MB with their replicas, and .* have 0 ?B free")
            self.assertEqual(full.tusk("dfs", "-ls", "-R", "/"), before)

    def test_ages_count_back_from_the_newest_backup_whatever_the_clock_says(self):
        first, last = (datetime.strptime(self.create()[0], "%Y%m%d-%H%M%S-%f").replace(tzinfo=UTC) for _ in range(2))
        gap_ms = (last - first) // timedelta(milliseconds=1)
        self.tusk("backups", "expire", self.repository, "--older-than", f"{gap_ms}ms")
        self.assertEqual(self.states(), ["complete", "complete"])
        self.tusk("backups", "expire", self.repository, "--older-than", f"{gap_ms - 1}ms")
        self.assertEqual(self.states(), ["complete"])

    def test_damage_to_any_object_is_found_and_costs_only_its_files(self):
        backup, _ = self.create()
        directory = self.repository / backup
        pack, = directory.glob("*.pack")
        for file in [file for file in directory.iterdir() if not file.name.startswith("claim-")]:
            good = file.read_bytes()
            middle = len(good) // 2
            for bad in good[:-2], good[:middle] + bytes([good[middle] ^ 1]) + good[middle + 1:]:
                file.write_bytes(bad)
                self.cluster.expect("tusk", "backups", "verify", self.repository, code=4)
            if file == pack:
                self.assertIn("damaged", self.cluster.refused("backups", "restore", self.repository, "--path", "/file", "--to", "/copy"))
                self.cluster.refused("dfs", "-ls", "/copy")
            else:
                self.assertTrue(self.restored("/file", backup) == self.text, file)
                self.tusk("dfs", "-rm", "-skipTrash", f"/{backup}")
            file.write_bytes(good)
        self.assertEqual(self.states(), ["damaged"])
        self.assertIn("backup-damaged", self.doctor())
        self.tusk("backups", "verify", self.repository)
        self.assertEqual(self.states(), ["complete"])
        self.assertNotIn("backup-", self.doctor())
        for name in "0.index", "index", "manifest":
            copies = {file: file.read_bytes() for file in (directory / name, directory / f"{name}.copy")}
            for file, good in copies.items():
                file.write_bytes(good[:-2])
            self.assertIn("damaged", self.cluster.refused("backups", "restore", self.repository, "--path", "/file", "--to", "/copy"))
            for file, good in copies.items():
                file.write_bytes(good)
        pack.unlink()
        self.assertIn("damaged: /file", self.cluster.refused("backups", "verify", self.repository))
        self.create()
        self.tusk("backups", "verify", self.repository)

    def test_the_last_backup_of_a_part_stays(self):
        self.create()
        self.create("files")
        self.assertIn("has the part coordinator", self.tusk("backups", "expire", self.repository, "--keep", "1"))
        self.create()
        self.tusk("backups", "expire", self.repository, "--keep", "1")
        self.assertEqual(self.states(), ["complete"])

    def test_the_last_copy_of_a_file_that_a_restore_has_lost_stays(self):
        def create_partial():
            output = self.cluster.expect("tusk", "backups", "create", self.repository, code=5)
            return re.search(r"backup (\S+) is partial", output.stderr)[1]

        self.tusk("dfs", "-ln", "-s", "gone", "/gone")
        first = create_partial()
        self.tusk("dfs", "-rm", "-skipTrash", "/file")
        self.tusk("dfs", "-ln", "-s", "file", "/file")
        for _ in range(2):
            create_partial()
        self.assertIn("backup-partial", self.doctor())
        self.assertIn("for its copy of /file", self.tusk("backups", "expire", self.repository, "--keep", "1"))
        self.assertEqual(self.states(), ["partial", "partial"])
        self.assertTrue(self.restored("/file", first) == self.text)

    def test_an_encrypted_backup_shows_nothing_and_needs_its_key(self):
        random = seeded_random("keys")
        for name in "key", "other":
            (self.cluster.scratch / name).touch(0o600)
            (self.cluster.scratch / name).write_text(random.randbytes(32).hex())
        self.tusk("dfs", "-put", "-", "/secret-name", stdin="secret-bytes")
        self.tusk("coord", "create", "/secret-znode", "secret-value")
        self.create("--key-file", "key")
        self.assertFalse([file for file in self.repository.glob("*/*") if b"secret-" in file.read_bytes()])
        for verb in ["create"], ["verify"], ["files"], ["expire", "--keep", "1"], ["restore", "--path", "/file", "--to", "/copy"]:
            self.assertIn("is encrypted;", self.cluster.refused("backups", verb[0], self.repository, *verb[1:]))
            self.assertIn("another key", self.cluster.refused("backups", verb[0], self.repository, *verb[1:], "--key-file", "other"))
        self.assertEqual(self.states(), ["complete"])
        self.assertIn("/secret-name", self.tusk("backups", "files", self.repository, "--key-file", "key"))
        self.tusk("backups", "restore", self.repository, "--key-file", "key", "--path", "/file", "--to", "/copy", "--job")
        self.assertTrue(self.tusk("dfs", "-cat", "/copy") == self.text)

    def test_a_scheduled_run_expires_and_its_age_is_watched(self):
        settings = ["--set", f"backup.repository={self.repository}", "--set", "backup.keep=2"]
        for _ in range(3):
            self.tusk(*settings, "backups", "run", "--verify")
        self.assertEqual(self.states(), ["complete", "complete"])
        self.assertNotIn("backup-", self.doctor())
        self.tusk(*settings, "--set", "backup.max_age=1ms", "backups", "run")
        self.assertIn("backup-old", self.doctor())

    def test_a_copy_is_no_more_open_than_its_original(self):
        self.tusk("dfs", "-mkdir", "/private")
        self.tusk("dfs", "-put", "-", "/private/file", stdin="salaries")
        self.tusk("dfs", "-chmod", "700", "/private")
        self.create()
        for to in "/private/copy", "/copy":
            self.tusk("backups", "restore", self.repository, "--path", "/private/file", "--to", to)
            self.cluster.refused("dfs", "-cat", to, user="ann")
        self.assertEqual(self.tusk("dfs", "-stat", "%a", "/private/copy", "/copy").split(), ["644", "600"])

    def test_a_killed_backup_is_never_restored_and_leaves_nothing_for_good(self):
        self.cluster.pause("node1/tasktracker")
        with self.cluster.spawn("tusk", "backups", "create", self.repository, "--job", log=self.cluster.scratch / "log") as killed:
            try:
                job = wait_until(lambda: re.search(r"job_\w+", self.tusk("job", "list")), "the backup's job")[0]
            finally:
                killed.kill()
        self.cluster.resume("node1/tasktracker")
        self.tusk("job", "wait", job)
        self.assertEqual(self.states(), ["unfinished"])
        self.assertIn("no complete backup", self.cluster.refused("backups", "restore", self.repository, "--path", "/file", "--to", "/copy"))
        self.create()
        self.tusk("backups", "expire", self.repository, "--keep", "5")
        self.assertEqual(self.states(), ["complete"])
        self.assertEqual(self.tusk("dfs", "-ls", "-C", "/.snapshot"), "")

    def test_a_restored_table_takes_nothing_from_the_original(self):
        self.cluster.csv_rows("CREATE TABLE t (id serial PRIMARY KEY, n int); INSERT INTO t (n) VALUES (5); GRANT SELECT ON t TO ann")
        self.create()
        self.assertIn("exists", self.cluster.refused("backups", "restore", self.repository, "--table", "t"))
        self.tusk("backups", "restore", self.repository, "--table", "T", "--to", 'public."a/b"')
        self.assertEqual(self.cluster.sql("ann", 'TABLE "a/b"'), "1|5")
        self.cluster.csv_rows('DROP TABLE "a/b"; INSERT INTO t (n) VALUES (6)')
        self.assertEqual(self.cluster.csv_rows("SELECT count(DISTINCT id) FROM t"), ["2"])

    def test_a_refused_table_says_how_to_delete_its_copy(self):
        self.cluster.csv_rows("CREATE TABLE t (n int) PARTITION BY RANGE (n); CREATE TABLE low PARTITION OF t FOR VALUES FROM (0) TO (9)")
        self.create()
        before = self.tusk("dfs", "-ls", "-C", "/user/tusk/warehouse/public")
        message = self.cluster.refused("backups", "restore", self.repository, "--table", "t", "--to", "copy")
        self.tusk(*shlex.split(re.search("to give up, run `tusk (.*?)`", message)[1]))
        self.assertEqual(self.tusk("dfs", "-ls", "-C", "/user/tusk/warehouse/public"), before)

    def test_a_restore_warns_if_it_cannot_record_damage(self):
        backup, _ = self.create()
        pack, = (self.repository / backup).glob("*.pack")
        pack.write_bytes(b"")
        (pack.with_suffix(".damaged") / "in the way").mkdir(parents=True)
        self.assertIn("take the next backup with --full", self.cluster.refused("backups", "restore", self.repository, "--path", "/file", "--to", "/copy"))

    def test_a_cluster_in_use_is_not_overwritten(self):
        self.create()
        self.assertIn("superuser", self.cluster.refused("backups", "create", self.repository, user="ann").lower())
        self.assertIn("is running", self.cluster.refused("backups", "restore", self.repository))
        self.cluster.kill("sqlgateway")
        self.assertIn("empty file system", self.cluster.refused("backups", "restore", self.repository, "files"))
