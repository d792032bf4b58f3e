"""Clients that implement HDFS's protocols without Java: hdfs-native (Rust), and hdfs-cli and rclone (Go)."""
import hashlib
import json

import pytest
from hadoop_target import USER, content, expect
from hdfs_native import AclEntry, Client, WriteOptions

BLOCK = 2**20
SIZES = (0, 1, 511, 512, 65537, BLOCK, 3 * BLOCK + 17)


def expect_stored(target, path, data):
    """Tusk's own client must read what the other client has written."""
    if target.cluster:
        target.cluster.tusk("dfs", "-get", "-f", path, "stored")
        expect(f"{path} in tusk dfs", hashlib.sha256((target.scratch / "stored").read_bytes()).digest(), hashlib.sha256(data).digest())


def test_hdfs_native(target):
    client = Client(target.url)
    for size in SIZES:
        path, data = f"/native/{size}", content(size)
        with client.create(path, WriteOptions(block_size=BLOCK)) as file:
            file.write(data)
        with client.append(path) as file:
            file.write(b"more")
        with client.read(path) as file:
            assert file.read() == data + b"more", f"the content of {path}"
            assert file.read_range(size // 2, size - size // 2) == data[size // 2:], f"the second half of {path}"
        expect_stored(target, path, data + b"more")
    expect("the listing", {status.path: status.length for status in client.list_status("/native")}, {f"/native/{size}": size + 4 for size in SIZES})
    expect("the summary", client.get_content_summary("/native").length, sum(SIZES) + 4 * len(SIZES))
    for number in range(1100):
        client.mkdirs(f"/many/{number:04}", create_parent=True)
    expect("a listing of two pages", [status.path for status in client.list_status("/many")], [f"/many/{number:04}" for number in range(1100)])
    pytest.raises(FileExistsError, client.create, "/native/0")
    pytest.raises(FileNotFoundError, client.get_file_info, "/none")
    pytest.raises(FileExistsError, client.rename, "/native/0", "/native/1")
    client.rename("/native/0", "/native/1", overwrite=True)
    client.set_owner("/native/1", "ann", "staff")
    client.set_permission("/native/1", 0o640)
    client.set_times("/native/1", 1_600_000_000_000, 1_500_000_000_000)
    client.set_replication("/native/1", 2)
    status = client.get_file_info("/native/1")
    expect("the attributes", (status.length, status.owner, status.group, status.permission, status.modification_time, status.replication),
           (4, "ann", "staff", 0o640, 1_600_000_000_000, 2))
    client.modify_acl_entries("/native/1", [AclEntry("user", "access", "r--", "eve")])
    expect("the ACL", [(entry.type, entry.name, entry.permissions) for entry in client.get_acl_status("/native/1").entries],
           [("user", "eve", "r--"), ("group", None, "r--")])
    expect("two deletions", (client.delete("/native", True), client.delete("/native", True)), (True, False))


@pytest.mark.cluster
def test_hdfs_native_writes_on_when_a_datanode_is_killed(target):
    client = Client(target.url, {"dfs.client.block.write.replace-datanode-on-failure.policy": "ALWAYS"})
    data = content(20_000_077)
    # Each file is on two of the three DataNodes.
    for number in range(6):
        victim = f"node{number % 3 + 1}/datanode"
        with client.create(f"/recovered/{number}", WriteOptions(replication=2)) as file:
            file.write(data[:10_000_003])
            target.cluster.kill(victim)
            file.write(data[10_000_003:])
        expect_stored(target, f"/recovered/{number}", data)
        target.cluster.restart(victim)


def test_hdfs_cli(target):
    def hdfs(*words, code=0):
        return target.run("/usr/bin/hdfs", *words, code=code, timeout=120)

    hdfs("mkdir", "-p", "/go/files")
    for size in SIZES:
        (target.scratch / f"{size}").write_bytes(content(size))
        hdfs("put", f"{size}", "/go/files")
        expect_stored(target, f"/go/files/{size}", content(size))
    hdfs("get", "/go/files", "back")
    for size in SIZES:
        assert (target.scratch / f"back/{size}").read_bytes() == content(size), f"the file of {size} bytes"
    expect("ls", hdfs("ls", "/go/files").stdout.split(), sorted(map(str, SIZES)))
    expect("du", hdfs("du", "-s", "/go").stdout.split(), [str(sum(SIZES)), "/go"])
    (target.scratch / "lines").write_text("".join(f"{number}\n" for number in range(1000)))
    hdfs("put", "lines", "/go/lines")
    expect("head and tail", hdfs("head", "-n", "2", "/go/lines").stdout + hdfs("tail", "-n", "2", "/go/lines").stdout, "0\n1\n998\n999\n")
    assert "exists" in hdfs("put", "lines", "/go/lines", code=1).stderr
    assert "does not exist" in hdfs("cat", "/go/none", code=1).stderr
    hdfs("mv", "/go/lines", "/go/moved")
    hdfs("chmod", "640", "/go/moved")
    hdfs("chown", "ann:staff", "/go/moved")
    hdfs("touch", "/go/moved", "/go/touched")
    expect("ls -l", hdfs("ls", "-l", "/go/moved").stdout.split()[:4], ["-rw-r-----", "ann", "staff", "3890"])
    assert "Available" in hdfs("df").stdout
    hdfs("rm", "-r", "/go")
    expect("the root", hdfs("ls", "/").stdout.split().count("go"), 0)


def test_rclone(target):
    remote = {"RCLONE_CONFIG": "/dev/null", "RCLONE_CONFIG_TUSK_TYPE": "hdfs", "RCLONE_CONFIG_TUSK_NAMENODE": target.url.removeprefix("hdfs://"),
              "RCLONE_CONFIG_TUSK_USERNAME": USER}

    def rclone(*words):
        # Without retries, no failed request stays hidden.
        return target.run("rclone", "--retries=1", "--low-level-retries=1", *words, env=remote, timeout=120).stdout

    tree = target.scratch / "tree"
    (tree / "a b/é").mkdir(parents=True)
    for size in SIZES:
        (tree / f"{size}").write_bytes(content(size))
        (tree / f"a b/é/{size}").write_bytes(content(size))
    rclone("copy", "tree", "tusk:/rclone")
    rclone("check", "--download", "tree", "tusk:/rclone")
    (tree / "1").unlink()
    (tree / "512").write_bytes(b"changed")
    rclone("sync", "tree", "tusk:/rclone")
    rclone("move", "tusk:/rclone", "tusk:/moved")
    rclone("check", "--download", "tree", "tusk:/moved")
    expect_stored(target, f"/moved/{SIZES[-1]}", content(SIZES[-1]))
    expect("a range", rclone("cat", "--offset=2", "--count=3", "tusk:/moved/512"), "ang")
    expect("the number of files", json.loads(rclone("size", "--json", "tusk:/moved"))["count"], 2 * len(SIZES) - 1)
    assert json.loads(rclone("about", "--json", "tusk:"))["free"] > 0
    rclone("purge", "tusk:/moved")
    assert "moved/" not in rclone("lsf", "tusk:/").split()
