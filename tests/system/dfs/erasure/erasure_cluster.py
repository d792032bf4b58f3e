"""A local cluster that encodes at once. It remembers the bytes that a test has written, and looks at the DataNodes' disks itself."""
import base64
import collections
import contextlib
import getpass
import json
import os
import re
import shutil
import ssl
import subprocess
import tempfile
import urllib.request
from pathlib import Path

import google_crc32c
import pytest
from local_cluster import ROOT, LocalCluster, set_flags
from waiting import WaitTimeout, wait_until

KIB, MIB = 2**10, 2**20
# Shorter blocks than 64 KiB are packed, and stay replicated.
BLOCK = 128 * KIB
SETTINGS = {"dfs.block_size": BLOCK, "dfs.heartbeat_interval": "250ms", "dfs.replication_interval": "100ms", "dfs.datanode_dead_after": "10m"}
AT_ONCE = ("--set", "ec.min_age=0s", "--set", "ec.scan_interval=200ms")
# After a restart, the NameNode awaits the DataNodes for this long, and copies nothing.
FOR_RESTARTS = {"dfs.datanode_dead_after": "9s"}
UNFINISHED = ("under_replicated", "over_replicated", "pending_replication", "pending_deletion", "encoding", "dissolving", "degraded", "lost")


def released_programs():
    """The last release without erasure coding is built once from the history, unless TUSK_TEST_RELEASE_BIN names its programs."""
    named = os.environ.get("TUSK_TEST_RELEASE_BIN")
    return Path(named or subprocess.check_output([ROOT / "tests/harness/build_commit", "e6dcc41b", "tusk"], text=True).strip())


def expect_same(what, found, written):
    """Unlike a plain assertion, this does not print megabytes."""
    if found != written:
        first = next((at for at, (a, b) in enumerate(zip(found, written, strict=False)) if a != b), min(len(found), len(written)))
        raise AssertionError(f"{what} differs from byte {first} on: {len(found)} bytes were found, and {len(written)} written")


class ErasureCluster(LocalCluster):
    """A node is its number, and a block its id. No node counts as dead until the test says so, however busy the machine is.

    `disks` gives each node a tmpfs of so many MiB.
    """

    def __init__(self, *flags, code=(3, 2), nodes=None, settings=None, disks=(), timing=AT_ONCE, **options):
        self.data, self.parity = code
        super().__init__("--no-console", *flags, *timing, *set_flags(SETTINGS | (settings or {})), nodes=nodes or sum(code) + 1, **options)
        self.files, self.down, self.disks, self.mounted = {}, set(), disks, []

    def __enter__(self):
        for node, size in enumerate(self.disks, 1):
            self.disk(node).mkdir(parents=True)
            if subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size}m", "tmpfs", self.disk(node)], check=False).returncode != 0:
                self.close()
                pytest.skip("this user cannot mount a tmpfs")
            self.mounted.append(self.disk(node))
        return super().__enter__()

    def close(self):
        if self.mounted:
            self.run("tusk", "cluster", "stop")
            subprocess.run(["umount", "--lazy", *self.mounted], check=False)
            self.mounted = []
        super().close()

    def running(self):
        return [node for node in range(1, self.nodes + 1) if node not in self.down]

    # Files

    def write(self, directory, contents):
        """Makes a new directory with a file for each of these byte strings, and returns their paths."""
        with tempfile.TemporaryDirectory(dir=self.scratch) as local:
            for number, content in enumerate(contents):
                (Path(local) / f"file{number:02}").write_bytes(content)
            self.tusk("dfs", "-mkdir", "-p", directory)
            self.tusk("dfs", "-put", *sorted(Path(local).iterdir()), directory)
        written = {f"{directory}/file{number:02}": content for number, content in enumerate(contents)}
        self.files |= written
        return list(written)

    def delete(self, *paths):
        self.tusk("dfs", "-rm", "-r", "-skipTrash", *paths)
        self.files = {file: content for file, content in self.files.items() if not any(Path(file).is_relative_to(path) for path in paths)}

    def expect_contents(self, files=None):
        for path, written in (files or self.files).items():
            self.tusk("dfs", "-get", "-f", path, "read")
            expect_same(f"{path}, with the nodes {sorted(self.down)} down,", (self.scratch / "read").read_bytes(), written)

    def expect_checksums(self):
        found = {line.split()[0]: line.split()[-1] for line in self.tusk("dfs", "-checksum", *self.files).splitlines()}
        assert found == {path: f"{google_crc32c.value(content):08x}" for path, content in self.files.items()}

    def blocks(self, path):
        """The blocks of a file, or of all files below a directory."""
        listing = json.loads(self.run("tusk", "fsck", path, "-files", "-blocks", "--json").stdout)["listing"]
        return [int(block["name"].split("_")[1]) for file in listing for block in file["blocks"]]

    # Encoding

    def set_policy(self, directory):
        self.tusk("ec", "set", directory, f"RS-{self.data}-{self.parity}")

    def encode(self, directory):
        """Sets the policy of a directory whose blocks fill whole stripes, and waits until the disks have one replica of each."""
        blocks = self.blocks(directory)
        self.set_policy(directory)
        self.wait_for_replicas(dict.fromkeys(blocks, 1))
        self.settle()

    def page(self, address, path):
        secured = "--secure" in self.flags
        request = urllib.request.Request(f"{'https' if secured else 'http'}://{self.subnet}.{address}{path}")
        handlers = [urllib.request.ProxyHandler({})]
        if secured:
            login = f"{getpass.getuser()}:{self.token_file(getpass.getuser()).read_text().strip()}"
            request.add_header("Authorization", f"Basic {base64.b64encode(login.encode()).decode()}")
            handlers.append(urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=self.directory / "security/authority.pem")))
        return urllib.request.build_opener(*handlers).open(request, timeout=120)

    def status(self):
        """The NameNode's figures, with those of erasure coding among them."""
        with self.page("251:9870", "/status.json") as answer:
            status = json.load(answer)
        return status | status["erasure_coding"]

    def counter(self, name, *nodes):
        """The sum over these DataNodes, or over all that run."""
        total = 0
        for node in nodes or self.running():
            with self.page(f"{node}:9864", "/metrics") as answer:
                total += float(re.search(rf"^tusk_datanode_{name}_total (\S+)$", answer.read().decode(), re.MULTILINE)[1])
        return total

    def wait_for(self, **figures):
        try:
            wait_until(lambda: figures.items() <= self.status().items(), f"the NameNode reports {figures}", retry_on=(OSError, KeyError))
        except WaitTimeout as timeout:
            raise WaitTimeout(f"{timeout}; it reports { {name: self.status()[name] for name in figures} }") from None

    def settle(self, **figures):
        """Waits until all stripes are whole, and nothing is left to copy or delete."""
        self.wait_for(**dict.fromkeys(UNFINISHED, 0) | figures)

    # Disks

    def disk(self, node):
        return self.directory / f"data/node{node}/datanode"

    def replicas(self):
        """The files of all blocks that are not packed, as {block: {node: file}}, on the nodes that run."""
        found = collections.defaultdict(dict)
        for node in self.running():
            for directory, _, names in os.walk(self.disk(node) / "finalized"):
                for name in names:
                    if match := re.fullmatch(r"blk_(\d+)", name):
                        found[int(match[1])][node] = Path(directory, name)
        return dict(found)

    def holder(self, block):
        (node,) = self.replicas()[block]
        return node

    def parity_blocks(self):
        """The blocks on the disks that belong to no file."""
        return sorted(set(self.replicas()) - set(self.blocks("/")))

    def stored(self):
        """The bytes of each block that has a single replica."""
        return {block: file.read_bytes() for block, files in self.replicas().items() if len(files) == 1 for file in files.values()}

    def identities(self):
        """These change if a replica is moved, copied or written again."""
        return {block: {node: (file.stat().st_ino, file.stat().st_mtime_ns) for node, file in files.items()} for block, files in self.replicas().items()}

    def wait_for_replicas(self, counts):
        def differences():
            replicas = self.replicas()
            return {block: sorted(replicas.get(block, ())) for block, count in counts.items() if len(replicas.get(block, ())) != count}

        try:
            wait_until(lambda: not differences(), f"the disks have these numbers of replicas: {counts}")
        except WaitTimeout as timeout:
            raise WaitTimeout(f"{timeout}; these blocks are on other numbers of nodes: {differences()}") from None

    def expect_stored(self, members):
        """Each of these blocks comes to have one replica, with the bytes that `stored` has returned."""
        self.wait_for_replicas(dict.fromkeys(members, 1))
        stored = self.stored()
        for block, content in members.items():
            expect_same(f"the replica of block {block}", stored[block], content)

    # Failures

    def fail(self, *nodes):
        for node in nodes:
            self.kill(f"node{node}/datanode")
            self.down.add(node)

    def declare_dead(self):
        """Lets the NameNode give up on the nodes that are down."""
        self.tusk("config", "set", "dfs.datanode_dead_after", "2s")
        wait_until(lambda: {node["name"] for node in self.status()["nodes"] if node["live"]} == {f"node{node}" for node in self.running()},
                   f"just the nodes {self.down} count as dead")
        self.tusk("config", "unset", "dfs.datanode_dead_after")

    def revive(self, *nodes):
        for node in nodes:
            self.restart(f"node{node}/datanode")
            self.down.discard(node)

    def replace_disks(self, *nodes):
        """All these nodes fail, and then join again with empty disks."""
        self.fail(*nodes)
        for node in nodes:
            for entry in self.disk(node).iterdir():
                shutil.rmtree(entry) if entry.is_dir() else entry.unlink()
            (self.disk(node) / "new-disk").touch()
        self.revive(*nodes)

    @contextlib.contextmanager
    def without(self, *nodes):
        self.fail(*nodes)
        yield
        self.revive(*nodes)

    def expect_survival(self, failures=None):
        """Every node fails once, together with others, so that each encoded block has to be decoded."""
        nodes, failures = self.running(), failures or self.parity
        for first in range(0, len(nodes), failures):
            with self.without(*(nodes * 2)[first:first + failures]):
                self.expect_contents()
                self.expect_checksums()
