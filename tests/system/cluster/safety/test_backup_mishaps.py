"""A random history of changes, backups, kills, expiry, wrong clocks, a second cluster, and damage to the cluster and the repository.

Each restored file is exact or is named as lost, and the last intact backup is never deleted. A model knows the files of each backup.
"""
import contextlib
import json
import re
import time
from pathlib import Path
from random import Random

import pytest
from local_cluster import LocalCluster, seeded_random

FLAGS = ("--no-console", "--set", "dfs.block_size=64k", "--set", "dfs.replication=1", "--set", "dfs.packed_block_bytes=0")
DAY_MS = 86_400_000


class History:
    def __init__(self, cluster, stranger, random):
        self.cluster, self.stranger, self.random = cluster, stranger, random
        self.repository = cluster.scratch / "repository"
        key = cluster.scratch / "key"
        key.touch(0o600)
        key.write_text(random.randbytes(32).hex())
        self.key = ["--key-file", str(key)] if random.random() < 0.5 else []
        self.files = {}
        # By its id, the files that each finished backup should have, and those that it has named as lost.
        self.backups = {}
        # The files with a rotten replica, and whether the repository has damage that Tusk has not been shown.
        self.rotten, self.has_hidden_damage = set(), False
        cluster.tusk("dfs", "-mkdir", "-p", "/data/a", "/data/b")

    def run(self, verb, *flags, cluster=None):
        return (cluster or self.cluster).run("tusk", "backups", verb, self.repository, *(self.key if verb != "list" else []), *flags)

    def states(self):
        return {backup["id"]: backup["state"] for backup in json.loads(self.run("list", "--json").stdout) if backup["id"] in self.backups}

    def change(self):
        path = f"/data/{self.random.choice('ab')}/{self.random.randrange(6)}"
        text = self.random.randbytes(self.random.choice([0, 100, 50_000])).hex()
        if path in self.files and path not in self.rotten and self.random.random() < 0.4:
            self.cluster.tusk("dfs", "-appendToFile", "-", path, stdin=text)
            self.files[path] += text
            return
        self.cluster.tusk("dfs", "-put", "-f", "-", path, stdin=text)
        self.files[path] = text
        self.rotten.discard(path)

    def create(self):
        result = self.run("create", "files", *(["--full"] if self.random.random() < 0.2 else []))
        lost = set(re.findall(r"^lost: (.*)", result.stdout, re.MULTILINE))
        assert result.returncode == (5 if lost else 0), result.stderr
        assert lost <= self.rotten
        self.backups[re.search(r"backup (\S+) is (complete|partial)", result.stdout + result.stderr)[1]] = dict(self.files), lost

    def kill_a_backup(self):
        before = set(self.repository.iterdir())
        with self.cluster.spawn("tusk", "backups", "create", self.repository, "files", *self.key, log=self.cluster.scratch / "log") as killed:
            # Any moment will do, also one after its end.
            time.sleep(self.random.random() * 0.15)
            killed.kill()
        for backup in json.loads(self.run("list", "--json").stdout):
            if self.repository / backup["id"] not in before and backup["state"] != "unfinished":
                listed = json.loads(self.run("files", "--json", "--backup", backup["id"]).stdout)
                self.backups[backup["id"]] = dict(self.files), {file["path"] for file in listed if file["kind"] == "lost"}

    def jump_ahead(self):
        """A machine whose clock is a year ahead has begun a backup, so that all later ids are ahead too."""
        newest = max(backup["begun_ms"] for backup in json.loads(self.run("list", "--json").stdout))
        (self.repository / time.strftime("%Y%m%d-%H%M%S-000", time.gmtime((newest + 365 * DAY_MS) / 1000))).mkdir()

    def be_a_stranger(self):
        if not (self.stranger.scratch / "admitted").exists():
            assert "another cluster" in self.run("create", "files", cluster=self.stranger).stderr
            (self.stranger.scratch / "admitted").touch()
        assert self.run("create", "files", "--new-cluster", cluster=self.stranger).returncode == 0

    def damage_a_replica(self):
        fresh = [path for path, text in self.files.items() if len(text) > 1000]
        if not fresh:
            return
        path = self.random.choice(fresh)
        for replica in Path(self.cluster.directory).glob("data/node*/**/finalized/*/*/blk_*"):
            # The DataNode may just be deleting the blocks of a replaced file or a restored copy.
            with contextlib.suppress(FileNotFoundError), replica.open("r+b") as stored:
                if replica.suffix != ".meta" and stored.read(1000) == self.files[path][:1000].encode():
                    stored.seek(0)
                    stored.write(b"#")
                    self.rotten.add(path)

    def damage_the_repository(self):
        """Of the two copies of other objects, one stays."""
        objects = [file for backup in self.states() for file in sorted((self.repository / backup).iterdir())
                   if file.suffix in (".pack", ".copy") and file.stat().st_size > 0]
        file = self.random.choice(objects)
        stored = bytearray(file.read_bytes())
        stored[self.random.randrange(len(stored))] ^= 1 << self.random.randrange(8)
        file.write_bytes(stored)
        self.has_hidden_damage = True
        if self.random.random() < 0.7:
            self.verify_all()

    def verify_all(self):
        for backup in self.states():
            assert self.run("verify", "--backup", backup).returncode in (0, 4, 5)
        self.has_hidden_damage = False

    def restore(self, backup):
        """Returns whether the backup has all its files."""
        files, lost_at_first = self.backups[backup]
        result = self.run("restore", "--backup", backup, "--path", "/data", "--to", "/copy")
        lost = set(re.findall(r"^lost: (.*)", result.stdout, re.MULTILINE))
        assert result.returncode == (5 if lost else 0), result.stderr
        assert lost >= lost_at_first
        listed = set(self.cluster.tusk("dfs", "-ls", "-C", "/copy/a", "/copy/b").split())
        assert listed == {path.replace("/data", "/copy") for path in files}
        for path, text in files.items():
            read = self.cluster.run("tusk", "dfs", "-cat", path.replace("/data", "/copy"))
            assert (read.returncode != 0 and not read.stdout) if path in lost else (read.returncode == 0 and read.stdout == text), path
        self.cluster.tusk("dfs", "-rm", "-r", "-skipTrash", "/copy")
        return not lost

    def restore_any(self):
        self.restore(self.random.choice(sorted(self.states())))

    def expire(self):
        """Tusk cannot spare an intact backup for damage that nobody has read, so there is none here."""
        if self.has_hidden_damage:
            self.verify_all()
        before = self.states()
        was_whole = {backup: self.restore(backup) for backup in before}
        flags = self.random.choice([["--keep", "1"], ["--keep", "2"], ["--older-than", "1ms"]])
        result = self.run("expire", *flags, cluster=self.random.choice([self.cluster, self.stranger]))
        assert result.returncode == 0 or "none expires" in result.stderr, result.stderr
        is_whole = {backup: self.restore(backup) for backup in self.states()}
        assert is_whole.items() <= was_whole.items()
        assert is_whole
        assert any(is_whole.values()) == any(was_whole.values())


def play(steps, number):
    random = Random(seeded_random("history").getrandbits(32) + number)
    with LocalCluster(*FLAGS, nodes=1) as cluster, LocalCluster(*FLAGS, nodes=1) as stranger:
        history = History(cluster, stranger, random)
        weights = {history.change: 8, history.create: 4, history.kill_a_backup: 2, history.expire: 2, history.restore_any: 1, history.jump_ahead: 1,
                   history.be_a_stranger: 1, history.damage_a_replica: 1, history.damage_the_repository: 2}
        for step in [history.change] * 4 + [history.create] + random.choices(list(weights), list(weights.values()), k=steps) + [history.expire]:
            print(step.__name__, flush=True)
            step()


@pytest.mark.ci
def test_a_short_history():
    play(30, -1)


@pytest.mark.parametrize("number", range(4))
def test_a_long_history(number):
    play(120, number)
