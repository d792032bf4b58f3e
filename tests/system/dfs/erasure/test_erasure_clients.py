"""Clients that know nothing of erasure coding read encoded files while nodes are down. Each client is a generator of a file's pieces."""
import getpass
import os
import random
import subprocess
import tempfile
from pathlib import Path

import hdfs_native
import pytest
from apache_hadoop import client_libraries
from erasure_cluster import MIB, ErasureCluster, expect_same, released_programs
from hadoop_target import Target
from s3_gateway import s3_client

# No socket, pipe or client buffers a whole block, so a node dies in the middle of one.
LONG_BLOCK = 16 * MIB
USER, BUCKET = getpass.getuser(), "/buckets/cold"


def pieces_of(stream):
    with stream:
        yield from iter(lambda: stream.read(MIB // 4), b"")


def output_of(cluster, *command, env=None):
    with subprocess.Popen(command, env=cluster.environment() | (env or {}), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as process:
        try:
            yield from pieces_of(process.stdout)
            assert process.wait() == 0
        finally:
            process.kill()


def hadoop_target(cluster):
    return Target(f"hdfs://{cluster.setting('dfs.namenode_address')}", cluster.scratch, cluster)


def tusk(cluster, path):
    return output_of(cluster, cluster.program("tusk"), "dfs", "-cat", path)


def released_tusk(cluster, path):
    # It would refuse the section [ec] of the cluster's own file.
    settings = cluster.scratch / "released.toml"
    settings.write_text(f'[dfs]\nnamenode_address = "{cluster.setting("dfs.namenode_address")}"\nlocal_reads = false\n')
    return output_of(cluster, released_programs() / "tusk", "dfs", "-cat", path, env={"TUSK_CONF": str(settings)})


def java(cluster, path):
    target, env = hadoop_target(cluster), {}
    if "--secure" in cluster.flags:
        login = tempfile.mkdtemp(dir=cluster.scratch)
        cluster.tusk("security", "token", USER, "--hadoop", f"{login}/login")
        target.settings = {"hadoop.rpc.protection": "privacy", "dfs.encrypt.data.transfer.cipher.suites": "AES/CTR/NoPadding"}
        env = {"HADOOP_TOKEN_FILE_LOCATION": f"{login}/login/tokens"}
    return output_of(cluster, *target.java(client_libraries(), "org.apache.hadoop.fs.FsShell", "-cat", path), env=env)


def go(cluster, path):
    return output_of(cluster, "/usr/bin/hdfs", "cat", path, env={"HADOOP_CONF_DIR": str(hadoop_target(cluster).configuration()), "HADOOP_USER_NAME": USER})


def rust(cluster, path):
    with hdfs_native.Client(hadoop_target(cluster).url).read(path) as file:
        yield from file.read_range_stream(0, len(cluster.files[path]))


def webhdfs(cluster, path):
    return pieces_of(cluster.page("251:9870", f"/webhdfs/v1{path}?op=OPEN&user.name={USER}"))


def s3(cluster, path):
    return s3_client(cluster).get_object(Bucket="cold", Key=path.removeprefix(f"{BUCKET}/"))["Body"].iter_chunks(MIB // 4)


def mount(cluster, path):
    if not os.access("/dev/fuse", os.W_OK):
        pytest.skip("this user cannot open /dev/fuse")
    # A new mount has nothing in the kernel's cache.
    point = tempfile.mkdtemp(dir=cluster.scratch)
    cluster.tusk("--set", f"log.directory={cluster.directory}/logs", "mount", "-o", "ro", point)
    try:
        with Path(point + path).open("rb") as file:
            yield from pieces_of(file)
    finally:
        subprocess.run(["fusermount3", "-uz", point], check=True)


# Go's client logs in only with Kerberos.
CASES = [("plain", client) for client in (tusk, released_tusk, java, go, rust, webhdfs, s3, mount)] + [("secured", client) for client in (tusk, java, webhdfs, s3)]
pytestmark = pytest.mark.parametrize(("encoded", "client"), CASES, indirect=["encoded"])


@pytest.fixture(scope="module")
def encoded(request, seed):
    """One file that is a stripe of long blocks, and three of unequal lengths that share another."""
    flags = ("--secure", "--set", "login.hadoop_protection=privacy") if request.param == "secured" else ()
    rng = random.Random(seed)
    with ErasureCluster("--s3", *flags, settings={"dfs.block_size": LONG_BLOCK, "dfs.local_reads": "false"}) as cluster:
        cluster.write(f"{BUCKET}/long", [rng.randbytes(3 * LONG_BLOCK - 12345)])
        cluster.write(f"{BUCKET}/short", [rng.randbytes(size) for size in (MIB - 513, MIB, MIB + 1)])
        cluster.encode(BUCKET)
        yield cluster


@pytest.fixture
def cluster(encoded, client):
    if client is released_tusk:
        # A first build takes so long that the stripes would be repaired meanwhile.
        released_programs()
    yield encoded
    encoded.revive(*encoded.down)
    encoded.tusk("dfsadmin", "-safemode", "leave")
    encoded.settle(live_nodes=encoded.nodes, margin=2)


def test_a_client_reads_with_two_nodes_down_before_and_after_the_namenode_knows_it(cluster, client, rng):
    def read_all():
        before = cluster.counter("degraded_reads")
        for path, written in cluster.files.items():
            expect_same(path, b"".join(client(cluster, path)), written)
        assert cluster.counter("degraded_reads") > before

    long, short = ([cluster.holder(block) for block in cluster.blocks(f"{BUCKET}/{name}")] for name in ("long", "short"))
    first = rng.choice(short)
    cluster.fail(first, rng.choice([node for node in long if node != first]))
    read_all()
    # In safe mode, nothing is repaired.
    cluster.tusk("dfsadmin", "-safemode", "enter")
    cluster.declare_dead()
    read_all()


def test_a_client_reads_on_when_a_node_dies_and_then_the_one_that_decodes_for_it(cluster, client):
    path = f"{BUCKET}/long/file00"
    first, _, last = map(cluster.holder, cluster.blocks(path))
    before = {node: cluster.counter("degraded_reads", node) for node in cluster.running()}
    read, decoders = bytearray(), []
    for piece in client(cluster, path):
        read += piece
        if not cluster.down:
            cluster.fail(first)
        elif len(cluster.down) == 1:
            decoders = [node for node in cluster.running() if cluster.counter("degraded_reads", node) > before[node]]
            # A client that reads far ahead may have had the whole first block.
            if decoders or len(read) > LONG_BLOCK:
                cluster.fail([*decoders, last][0])
    expect_same(path, read, cluster.files[path])
    assert decoders or any(cluster.counter("degraded_reads", node) > before[node] for node in cluster.running())
