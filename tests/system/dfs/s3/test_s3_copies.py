"""An object keeps its ETag, checksum and metadata wherever its bytes go, and other bytes never get them."""
import contextlib
import hashlib
import itertools
import os
import subprocess
import sys

import pytest
from local_cluster import BIN
from s3_gateway import list_keys, s3_client

MIB = 1 << 20
LIBHDFS = BIN.parent / "dfs/capi/libhdfs.so"
pytestmark = pytest.mark.cluster("--s3", "--no-console", "--set", "dfs.block_size=4m", "--set", "dfs.trash_interval=1h", nodes=1)
numbers = itertools.count()
PARTS = [b"a" * 5 * MIB, b"end"]
BODIES = {"small": b"secret", "empty": b"", "in/folder": b"deeper", "marker/": b""}
# The ETags are those that the Amazon S3 User Guide defines.
EXPECTED = {key: (f'"{hashlib.md5(body).hexdigest()}"', {"wrapped-key": key}) for key, body in BODIES.items()} | {
    "parts": ('"' + hashlib.md5(b"".join(hashlib.md5(part).digest() for part in PARTS)).hexdigest() + '-2"', {"wrapped-key": "parts"})}


@pytest.fixture(scope="module")
def s3(cluster):
    return s3_client(cluster)


@pytest.fixture
def source(s3):
    bucket = f"source{next(numbers)}"
    s3.create_bucket(Bucket=bucket)
    for key, body in BODIES.items():
        s3.put_object(Bucket=bucket, Key=key, Body=body, Metadata={"wrapped-key": key})
    upload = {"Bucket": bucket, "Key": "parts"}
    upload["UploadId"] = s3.create_multipart_upload(**upload, Metadata={"wrapped-key": "parts"})["UploadId"]
    parts = [{"PartNumber": n, "ETag": s3.upload_part(**upload, PartNumber=n, Body=part)["ETag"]} for n, part in enumerate(PARTS, 1)]
    s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
    return bucket


def facts(s3, bucket):
    heads = {key: s3.head_object(Bucket=bucket, Key=key) for key in list_keys(s3, bucket)}
    return {key: (head["ETag"], head["Metadata"]) for key, head in heads.items()}


def has_no_record(s3, bucket, key):
    etag, metadata = facts(s3, bucket)[key]
    return etag != EXPECTED["small"][0] and not metadata


def web(cluster):
    return f"webhdfs://{cluster.subnet}.251:9870"


def restore(cluster, repository, bucket, to):
    cluster.tusk("backups", "create", repository, "files")
    cluster.tusk("backups", "restore", repository, "--path", bucket, "--to", to)


COPIES = {
    "cp": lambda cluster, _, a, b: cluster.tusk("dfs", "-cp", "-p", a, b),
    "cp_px": lambda cluster, _, a, b: cluster.tusk("dfs", "-cp", "-px", a, b),
    "distcp": lambda cluster, _, a, b: cluster.tusk("distcp", "-p", "-blocksperchunk", "1", a, b),
    "distcp_px": lambda cluster, _, a, b: cluster.tusk("distcp", "--local", "-px", a, b),
    "from_webhdfs": lambda cluster, _, a, b: cluster.tusk("distcp", "--local", "-p", web(cluster) + a, b),
    "to_webhdfs": lambda cluster, _, a, b: cluster.tusk("distcp", "--local", "-p", a, web(cluster) + b),
    "restore": restore,
}


@pytest.mark.ci
@pytest.mark.parametrize("way", COPIES)
def test_a_copy_has_the_etags_and_metadata_of_unchanged_objects(cluster, s3, source, tmp_path, way):
    s3.put_object(Bucket=source, Key="changed", Body=BODIES["small"], Metadata={"wrapped-key": "old"})
    cluster.tusk("dfs", "-truncate", "-w", "5", f"/buckets/{source}/changed")
    cluster.tusk("dfs", "-appendToFile", "-", f"/buckets/{source}/changed", stdin="T")
    copy = f"{source}-copy"
    COPIES[way](cluster, tmp_path / "repository", f"/buckets/{source}", f"/buckets/{copy}")
    assert has_no_record(s3, copy, "changed")
    assert {key: fact for key, fact in facts(s3, copy).items() if key != "changed"} == EXPECTED
    checksums = [s3.head_object(Bucket=bucket, Key="small", ChecksumMode="ENABLED")["ChecksumCRC32"] for bucket in (source, copy)]
    assert checksums[0] == checksums[1]
    cluster.tusk("distcp", "--local", "--compare", "-px", f"/buckets/{source}", f"/buckets/{copy}")


def test_a_restored_upload_can_be_completed(cluster, s3, source, tmp_path):
    upload = {"Key": "later", "UploadId": s3.create_multipart_upload(Bucket=source, Key="later")["UploadId"]}
    etag = s3.upload_part(Bucket=source, **upload, PartNumber=1, Body=b"part")["ETag"]
    restore(cluster, tmp_path / "repository", f"/buckets/{source}", f"/buckets/{source}-copy")
    s3.complete_multipart_upload(Bucket=f"{source}-copy", **upload, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": etag}]})
    assert s3.get_object(Bucket=f"{source}-copy", Key="later")["Body"].read() == b"part"


@pytest.mark.ci
def test_changes_that_leave_the_bytes_leave_the_record(cluster, s3, source):
    bucket = f"/buckets/{source}"
    cluster.tusk("dfs", "-touchz", f"{bucket}/nothing")
    for key in "small", "empty", "parts":
        cluster.tusk("dfs", "-appendToFile", "-", f"{bucket}/{key}")
    for words in (("-concat", f"{bucket}/small", f"{bucket}/nothing"), ("-truncate", "-w", "6", f"{bucket}/small"), ("-setrep", "2", bucket),
                  ("-touch", f"{bucket}/small"), ("-chmod", "640", f"{bucket}/small"), ("-rm", "-r", bucket), ("-mv", f".Trash/Current{bucket}", bucket)):
        cluster.tusk("dfs", *words)
    assert facts(s3, source) == EXPECTED


def test_a_copy_from_a_snapshot_and_through_a_symlink_has_the_records(cluster, s3, source):
    cluster.tusk("dfsadmin", "-allowSnapshot", f"/buckets/{source}")
    cluster.tusk("dfs", "-createSnapshot", f"/buckets/{source}", "before")
    cluster.tusk("dfs", "-appendToFile", "-", f"/buckets/{source}/small", stdin="more")
    cluster.tusk("dfs", "-ln", "-s", "/buckets", "/link")
    cluster.tusk("dfs", "-cp", "-p", f"/link/{source}/.snapshot/before", f"/link/{source}-copy")
    assert facts(s3, f"{source}-copy") == EXPECTED
    assert has_no_record(s3, source, "small")


def with_own_crc32c(data):
    """All such bytes have the same CRC32C."""
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return data + (crc ^ 0xFFFFFFFF).to_bytes(4, "little")


@pytest.mark.ci
def test_a_file_that_distcp_skips_gets_a_record_only_if_it_has_the_bytes(cluster, s3, source, tmp_path):
    a, b, copy = f"/buckets/{source}", f"/buckets/{source}-copy", f"{source}-copy"
    for key in "foreign", "own":
        s3.put_object(Bucket=source, Key=key, Body=with_own_crc32c(b"one"), Metadata={"wrapped-key": "one"})
    cluster.tusk("distcp", "--local", a, b)
    assert has_no_record(s3, copy, "small")
    assert f"{b}/small: S3 metadata" in cluster.expect("tusk", "distcp", "--local", "--compare", "-pp", a, b, code=4).stdout
    (tmp_path / "two").write_bytes(with_own_crc32c(b"two"))
    cluster.tusk("dfs", "-put", "-f", tmp_path / "two", f"{b}/foreign")
    own = s3.put_object(Bucket=copy, Key="own", Body=with_own_crc32c(b"two"), Metadata={"wrapped-key": "two"})["ETag"]
    assert cluster.tusk("distcp", "--local", "-update", "-pp", a, b).startswith("copied: 0 ")
    copied = facts(s3, copy)
    etag, metadata = copied.pop("foreign")
    assert etag != facts(s3, source)["foreign"][0] and not metadata
    assert copied == EXPECTED | {"own": (own, {"wrapped-key": "two"})}


@contextlib.contextmanager
def mounted(cluster, directory):
    cluster.tusk("mount", directory)
    try:
        yield directory
    finally:
        subprocess.run(["umount", "-l", directory], check=True)


@pytest.mark.skipif(not os.path.exists("/dev/fuse") or os.geteuid() != 0, reason="needs /dev/fuse and root")
@pytest.mark.parametrize("flag", ["-a", "--preserve=xattr"])
def test_cp_on_the_mount_keeps_the_records(cluster, s3, source, tmp_path, flag):
    with mounted(cluster, tmp_path) as root:
        subprocess.run(["cp", "-r", flag, root / "buckets" / source, root / "buckets" / f"{source}-copy"], check=True, timeout=60)
        other = root / "buckets" / source / "other"
        other.write_bytes(b"SECRET")
        os.setxattr(other, "user.tusk.s3", os.getxattr(root / "buckets" / source / "small", "user.tusk.s3"))
    assert facts(s3, f"{source}-copy") == EXPECTED
    assert has_no_record(s3, source, "other")


@pytest.mark.skipif(not LIBHDFS.exists(), reason="libhdfs is not built")
def test_a_move_by_libhdfs_between_two_users_keeps_the_records(cluster, s3, source):
    cluster.tusk("dfs", "-chown", "-R", "ann", f"/buckets/{source}")
    program = f"""if True:
        from ctypes import *
        hdfs = CDLL({str(LIBHDFS)!r})
        hdfs.hdfsConnectAsUser.restype = c_void_p
        ann, own = (c_void_p(hdfs.hdfsConnectAsUser(b"default", 0, user)) for user in (b"ann", None))
        print(hdfs.hdfsMove(ann, b"/buckets/{source}", own, b"/buckets/{source}-copy"))"""
    assert cluster.output(sys.executable, "-c", program) == "0\n"
    assert facts(s3, f"{source}-copy") == EXPECTED
