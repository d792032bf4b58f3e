"""Objects, listings and multipart uploads through two gateways, with boto3. Expected values follow from the Amazon S3 API Reference."""
import base64
import contextlib
import hashlib
import http.client
import itertools
import socket
import threading
import time
import zlib
from concurrent.futures import ThreadPoolExecutor

import botocore.exceptions
import hdfs_native
import pytest
from s3_gateway import PORT, FurtherGateway, list_keys, read_object, refused, s3_client
from waiting import wait_until

MIB = 1 << 20
pytestmark = pytest.mark.cluster("--s3", "--no-console", "--set", "dfs.block_size=4m", "--set", "dfs.trash_interval=1h",
                                 "--set", "s3gateway.buckets=named=/data/named", nodes=1)
numbers = itertools.count()


@pytest.fixture(scope="module")
def s3(cluster):
    return s3_client(cluster)


@pytest.fixture(scope="module")
def both(cluster, s3):
    with FurtherGateway(cluster) as second:
        yield s3, s3_client(cluster, host=second.host)


@pytest.fixture
def bucket(s3):
    name = f"bucket{next(numbers)}"
    s3.create_bucket(Bucket=name)
    return name


def crc32(data):
    return base64.b64encode(zlib.crc32(data).to_bytes(4)).decode()


def etag(data):
    return f'"{hashlib.md5(data).hexdigest()}"'


def send(cluster, method, path, body=b"", **headers):
    """Sends the bytes as they are, in the name of the cluster's superuser."""
    login = {"Authorization": f"AWS {cluster.output('id', '-un').strip()}:unchecked", "Date": time.strftime("%a, %d %b %Y %H:%M:%S GMT", time.gmtime())}
    with contextlib.closing(http.client.HTTPConnection(f"{cluster.subnet}.254", PORT)) as connection:
        connection.request(method, path, body, login | {name.replace("_", "-"): value for name, value in headers.items()})
        reply = connection.getresponse()
        return reply.status, reply.read().decode()


def upload_parts(s3, bucket, key, parts, **options):
    """Returns the arguments that complete the upload."""
    upload = {"Bucket": bucket, "Key": key, "UploadId": s3.create_multipart_upload(Bucket=bucket, Key=key, **options)["UploadId"]}
    algorithm = {name: options[name] for name in ("ChecksumAlgorithm",) if name in options}
    with ThreadPoolExecutor(4) as pool:
        etags = pool.map(lambda part: s3.upload_part(**upload, PartNumber=part[0], Body=part[1], **algorithm)["ETag"], enumerate(parts, 1))
        return upload | {"MultipartUpload": {"Parts": [{"PartNumber": number, "ETag": tag} for number, tag in enumerate(etags, 1)]}}


def names_in(cluster, bucket):
    return [line.split(f"/buckets/{bucket}/")[1] for line in cluster.tusk("dfs", "-ls", "-R", f"/buckets/{bucket}").splitlines()]


@pytest.mark.ci
def test_an_object_is_a_file_and_keeps_its_headers(cluster, s3, bucket):
    headers = {"ContentType": "text/csv", "ContentEncoding": "identity", "CacheControl": "no-cache", "Metadata": {"from.where": "a  b", "empty": ""}}
    assert s3.put_object(Bucket=bucket, Key="a/b", Body=b"1,2\n", **headers)["ETag"] == etag(b"1,2\n")
    assert cluster.tusk("dfs", "-cat", f"/buckets/{bucket}/a/b") == "1,2\n"
    s3.copy_object(Bucket=bucket, Key="copy", CopySource=f"{bucket}/a/b")
    for key in "a/b", "copy":
        head = s3.head_object(Bucket=bucket, Key=key, ChecksumMode="ENABLED")
        assert {name: head[name] for name in headers} == headers
        assert (head["ETag"], head["ChecksumCRC32"], head["ContentLength"]) == (etag(b"1,2\n"), crc32(b"1,2\n"), 4)
    s3.copy_object(Bucket=bucket, Key="copy", CopySource=f"{bucket}/copy", MetadataDirective="REPLACE", Metadata={"new": "1"})
    assert s3.get_object(Bucket=bucket, Key="copy", ResponseContentType="a/b")["Metadata"] == {"new": "1"}
    s3.delete_object(Bucket=bucket, Key="a/b")
    assert names_in(cluster, bucket) == ["copy"]
    assert cluster.tusk("dfs", "-cat", f".Trash/Current/buckets/{bucket}/a/b") == "1,2\n"


@pytest.mark.ci
def test_a_damaged_or_interrupted_upload_leaves_the_old_object(cluster, s3, bucket):
    chunked = {"x_amz_content_sha256": "STREAMING-UNSIGNED-PAYLOAD-TRAILER", "content_encoding": "aws-chunked", "x_amz_decoded_content_length": "3",
               "x_amz_trailer": "x-amz-checksum-crc32"}
    trailer = f"x-amz-checksum-crc32:{crc32(b'old')}\r\n\r\n".encode()
    assert send(cluster, "PUT", f"/{bucket}/key", b"2\r\nol\r\n1\r\nd\r\n0\r\n" + trailer, **chunked)[0] == 200
    assert "ContentEncoding" not in s3.head_object(Bucket=bucket, Key="key")
    for key in "key", "new/key":
        for body, headers, code in ((b"3\r\nnew\r\n0\r\n" + trailer, chunked, "BadDigest"), (b"3\r\nnew\r\n0\r\n\r\n", chunked, "IncompleteBody"),
                                    (b"new", {"content_md5": base64.b64encode(bytes(16)).decode()}, "BadDigest"),
                                    (b"new", {"x_amz_checksum_crc32": crc32(b"")}, "BadDigest"), (b"new", {"x_amz_content_sha256": "0" * 64}, "XAmzContentSHA256Mismatch")):
            status, reply = send(cluster, "PUT", f"/{bucket}/{key}", body, **headers)
            assert status == 400 and f"<Code>{code}</Code>" in reply
    cluster.tusk("dfs", "-chmod", "777", f"/buckets/{bucket}")
    with socket.create_connection((f"{cluster.subnet}.254", PORT)) as connection:
        connection.sendall(f"PUT /{bucket}/new/key HTTP/1.1\r\nHost: gateway\r\nContent-Length: 9\r\n\r\nnew".encode())
        wait_until(lambda: len(names_in(cluster, bucket)) == 3, "the unfinished file")
        assert list_keys(s3, bucket) == list_keys(s3, bucket, Delimiter="/") == ["key"]
    wait_until(lambda: names_in(cluster, bucket) == ["key"], "the removal of the unfinished file")
    assert read_object(s3, bucket, "key") == b"old"


@pytest.mark.ci
def test_one_of_64_conditional_puts_wins(both, bucket):
    def put(number, condition):
        try:
            both[number % 2].put_object(Bucket=bucket, Key="log/1", Body=f"{number} {list(condition)}", **condition)
        except botocore.exceptions.ClientError as error:
            assert error.response["Error"]["Code"] == "PreconditionFailed"
            return None
        return f"{number} {list(condition)}".encode()

    condition = {"IfNoneMatch": "*"}
    for _ in range(2):
        with ThreadPoolExecutor(64) as pool:
            winners = [body for body in pool.map(put, range(64), [condition] * 64) if body]
        assert winners == [read_object(both[0], bucket, "log/1")]
        condition = {"IfMatch": etag(winners[0])}
    with refused("NoSuchKey"):
        both[0].put_object(Bucket=bucket, Key="missing", **condition)


@pytest.mark.ci
def test_odd_keys_survive_and_list_in_order(s3, bucket):
    keys = ["a-b/x", "a.b", "a/x", "a0", "t/10:00/ x+y%20&<é😀>", "t/10;", "t/109", "t/10a", "line\nbreak\x01", "?#", "~*'()"]
    for key in keys:
        s3.put_object(Bucket=bucket, Key=key, Body=key)
        s3.copy_object(Bucket=bucket, Key="zz", CopySource={"Bucket": bucket, "Key": key})
        assert read_object(s3, bucket, "zz") == key.encode()
    keys = sorted([*keys, "zz"], key=str.encode)
    assert list_keys(s3, bucket) == list_keys(s3, bucket, MaxKeys=1) == keys
    for name, entries in ("list_objects", "Contents"), ("list_object_versions", "Versions"):
        assert [entry["Key"] for page in s3.get_paginator(name).paginate(Bucket=bucket, MaxKeys=2) for entry in page[entries]] == keys
    assert list_keys(s3, bucket, Prefix="t/10", Delimiter="/", MaxKeys=1) == ["t/109", "t/10:00/", "t/10;", "t/10a"]
    for key in "a//b", "/a", "a/../b", "\uf03a":
        with refused("InvalidArgument"):
            s3.put_object(Bucket=bucket, Key=key)
    for key in "a", "a0/b":
        with refused("InvalidRequest"):
            s3.put_object(Bucket=bucket, Key=key)


@pytest.mark.ci
def test_head_get_and_listing_agree_on_an_etag_that_follows_the_content(cluster, s3, bucket):
    def current():
        replies = s3.head_object(Bucket=bucket, Key="file"), s3.get_object(Bucket=bucket, Key="file"), *s3.list_objects_v2(Bucket=bucket)["Contents"]
        assert len({(reply["ETag"], reply["LastModified"]) for reply in replies}) == 1
        return replies[0]["ETag"]

    path = f"/buckets/{bucket}/file"
    s3.put_object(Bucket=bucket, Key="file", Body=b"abc")
    seen = [current()]
    for words in ("-appendToFile", "-", path), ("-truncate", "-w", "2", path), ("-appendToFile", "-", path), ("-put", "-f", "-", path):
        cluster.tusk("dfs", *words, stdin="d")
        assert current() not in seen and current().endswith('-1"')
        seen.append(current())
    assert "ChecksumCRC32" not in s3.head_object(Bucket=bucket, Key="file", ChecksumMode="ENABLED")
    with refused("PreconditionFailed"):
        s3.put_object(Bucket=bucket, Key="file", IfMatch=seen[0])
    s3.put_object(Bucket=bucket, Key="file", IfMatch=seen[-1])


def test_a_file_that_is_being_written_has_its_flushed_length(cluster, s3, bucket):
    with hdfs_native.Client(f"hdfs://{cluster.setting('dfs.namenode_address')}").create(f"/buckets/{bucket}/open") as file:
        file.write(bytes(5 * MIB))
        length = wait_until(lambda: s3.head_object(Bucket=bucket, Key="open")["ContentLength"], "the first bytes")
        assert len(read_object(s3, bucket, "open")) >= length
        assert s3.list_objects_v2(Bucket=bucket)["Contents"][0]["Size"] >= length
        with refused("OperationAborted"):
            s3.put_object(Bucket=bucket, Key="open")


@pytest.mark.ci
def test_ranges_and_conditions_of_a_get(s3, bucket, rng):
    data = rng.randbytes(9 * MIB)
    s3.put_object(Bucket=bucket, Key="key", Body=data)
    for text, expected in ("0-0", data[:1]), ("4000000-", data[4000000:]), ("-10", data[-10:]), ("4194300-4194310", data[4194300:4194311]):
        reply = s3.get_object(Bucket=bucket, Key="key", Range=f"bytes={text}", ChecksumMode="ENABLED", IfMatch=etag(data))
        assert reply["Body"].read() == expected and "ChecksumCRC32" not in reply
    for code, options in ("InvalidRange", {"Range": f"bytes={len(data)}-"}), ("304", {"IfNoneMatch": etag(data)}), ("PreconditionFailed", {"IfMatch": etag(b"")}):
        with refused(code):
            s3.get_object(Bucket=bucket, Key="key", **options)
    assert read_object(s3, bucket, "key") == data


def test_a_get_during_overwrites_never_mixes_versions(both, bucket):
    both[0].put_object(Bucket=bucket, Key="key", Body=bytes(9 * MIB))
    whole = 0
    with ThreadPoolExecutor(1) as pool:
        writes = pool.submit(lambda: [both[1].put_object(Bucket=bucket, Key="key", Body=bytes([number]) * 9 * MIB) for number in range(1, 30)])
        while not writes.done() or not whole:
            with contextlib.suppress(botocore.exceptions.BotoCoreError):
                reply = both[0].get_object(Bucket=bucket, Key="key")
                data = reply["Body"].read()
                assert data == data[:1] * 9 * MIB and reply["ETag"] == etag(data)
                whole += 1
        writes.result()


@pytest.mark.ci
def test_parts_complete_in_one_step_and_again(cluster, both, bucket, rng):
    s3, parts = both[0], [rng.randbytes(5 * MIB), rng.randbytes(6 * MIB), b"end"]
    s3.put_object(Bucket=bucket, Key="a/b", Body=b"old")
    complete = upload_parts(s3, bucket, "a/b", parts, ChecksumAlgorithm="CRC32", ChecksumType="FULL_OBJECT", Metadata={"m": "1"})
    upload = {name: complete[name] for name in ("Bucket", "Key", "UploadId")}
    s3.upload_part(**upload, PartNumber=9, Body=b"not listed")
    assert [part["Size"] for page in s3.get_paginator("list_parts").paginate(**upload, MaxParts=3) for part in page["Parts"]] == [*map(len, parts), 10]
    assert list_keys(s3, bucket) == ["a/b"]
    for code, options in ("PreconditionFailed", {"IfNoneMatch": "*"}), ("BadDigest", {"ChecksumCRC32": crc32(b"")}):
        with refused(code):
            s3.complete_multipart_upload(**complete, **options)
    assert read_object(s3, bucket, "a/b") == b"old"
    joined = etag(b"".join(hashlib.md5(part).digest() for part in parts))[:-1] + '-3"'
    with ThreadPoolExecutor(4) as pool:
        replies = list(pool.map(lambda client: client.complete_multipart_upload(**complete, IfMatch=etag(b"old")), both * 2))
    assert {(reply["ETag"], reply["ChecksumCRC32"]) for reply in replies} == {(joined, crc32(b"".join(parts)))}
    assert read_object(s3, bucket, "a/b", ChecksumMode="ENABLED") == b"".join(parts)
    reply = s3.get_object(Bucket=bucket, Key="a/b", PartNumber=2)
    assert (reply["Body"].read(), reply["PartsCount"], reply["Metadata"]) == (parts[1], 3, {"m": "1"})
    assert names_in(cluster, bucket) == ["a", "a/b"]
    with refused("NoSuchUpload"):
        s3.upload_part(**upload, PartNumber=1, Body=b"late")


def test_a_composite_checksum_and_copied_parts(s3, bucket, rng):
    data = rng.randbytes(6 * MIB)
    s3.put_object(Bucket=bucket, Key="source", Body=data)
    upload = {"Bucket": bucket, "Key": "copy", "UploadId": s3.create_multipart_upload(Bucket=bucket, Key="copy", ChecksumAlgorithm="SHA256")["UploadId"]}
    parts = [{"PartNumber": number, "ETag": s3.upload_part_copy(**upload, PartNumber=number, CopySource=f"{bucket}/source", **options)["CopyPartResult"]["ETag"]}
             for number, options in ((1, {}), (2, {"CopySourceRange": "bytes=1-4"}))]
    digest = hashlib.sha256(hashlib.sha256(data).digest() + hashlib.sha256(data[1:5]).digest()).digest()
    assert s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})["ChecksumSHA256"] == base64.b64encode(digest).decode() + "-2"
    assert read_object(s3, bucket, "copy") == data + data[1:5]


def test_1001_parts_complete_with_one_sent_twice_and_after_a_kill(cluster, s3, bucket):
    def part(number):
        return number.to_bytes(2) * (5 * MIB // 2)

    with FurtherGateway(cluster, host=2) as doomed:
        client = s3_client(cluster, host=doomed.host)
        upload = {"Bucket": bucket, "Key": "large", "UploadId": client.create_multipart_upload(Bucket=bucket, Key="large")["UploadId"]}
        client.upload_part(**upload, PartNumber=7, Body=b"sent twice")
        with ThreadPoolExecutor(4) as pool:
            parts = list(pool.map(lambda number: {"PartNumber": number, "ETag": client.upload_part(**upload, PartNumber=number, Body=part(number))["ETag"]}, range(1, 1002)))
        threading.Timer(0.05, doomed.kill).start()
        with contextlib.suppress(botocore.exceptions.BotoCoreError):
            client.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
    assert s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})["ETag"].endswith('-1001"')
    body = s3.get_object(Bucket=bucket, Key="large")["Body"]
    assert all(body.read(5 * MIB) == part(number) for number in range(1, 1002)) and body.read() == b""
    cluster.tusk("dfs", "-rm", "-skipTrash", f"/buckets/{bucket}/large")


@pytest.mark.ci
def test_uploads_are_listed_in_order_and_can_be_aborted(cluster, s3, bucket):
    uploads = [(key, s3.create_multipart_upload(Bucket=bucket, Key=key)["UploadId"]) for key in ("b", "a/1", "b", "a/2", "c")]
    pages = s3.get_paginator("list_multipart_uploads").paginate(Bucket=bucket, MaxUploads=2)
    assert [(upload["Key"], upload["UploadId"]) for page in pages for upload in page["Uploads"]] == sorted(uploads)
    assert s3.list_multipart_uploads(Bucket=bucket, Delimiter="/")["CommonPrefixes"] == [{"Prefix": "a/"}]
    with refused("NoSuchUpload"):
        s3.abort_multipart_upload(Bucket=bucket, Key="other", UploadId=uploads[0][1])
    for key, upload in uploads:
        s3.upload_part(Bucket=bucket, Key=key, UploadId=upload, PartNumber=1, Body=b"part")
        s3.abort_multipart_upload(Bucket=bucket, Key=key, UploadId=upload)
    assert names_in(cluster, bucket) == []


def test_unfinished_uploads_count_against_the_quota_and_expire(start_cluster):
    cluster = start_cluster("--s3", "--no-console", "--set", "s3gateway.upload_expiry=8s", "--set", "dfs.block_size=1m", nodes=1)
    s3 = s3_client(cluster)
    s3.create_bucket(Bucket="small")
    cluster.tusk("dfsadmin", "-setSpaceQuota", "8m", "/buckets/small")
    upload_parts(s3, "small", "key", [bytes(5 * MIB)])
    with refused("QuotaExceeded"):
        s3.put_object(Bucket="small", Key="other", Body=bytes(5 * MIB))
    wait_until(lambda: names_in(cluster, "small") == [], "the expiry")
    s3.put_object(Bucket="small", Key="other", Body=bytes(5 * MIB))


@pytest.mark.ci
def test_no_call_touches_more_than_it_names(cluster, s3, bucket):
    for key in "dir/", "dir/child":
        s3.put_object(Bucket=bucket, Key=key, Body=key.removeprefix("dir/"))
    assert list_keys(s3, bucket) == ["dir/", "dir/child"]
    with refused("NotImplemented"):
        s3.put_object_tagging(Bucket=bucket, Key="dir/child", Tagging={"TagSet": [{"Key": "a", "Value": "b"}]})
    with refused("NotImplemented"):
        s3.put_object(Bucket=bucket, Key="dir/child", ServerSideEncryption="AES256")
    with refused("BucketNotEmpty"):
        s3.delete_bucket(Bucket=bucket)
    assert len(s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": key} for key in ("dir", "dir/", "dir/child/", "missing")]})["Deleted"]) == 4
    assert (list_keys(s3, bucket), read_object(s3, bucket, "dir/child")) == (["dir/child"], b"child")
    s3.delete_object(Bucket=bucket, Key="dir/child")
    s3.create_multipart_upload(Bucket=bucket, Key="unfinished")
    s3.delete_bucket(Bucket=bucket)
    with refused("NoSuchBucket"):
        s3.put_object(Bucket=bucket, Key="a/b")


@pytest.mark.ci
def test_only_directories_that_a_put_has_implied_go_with_their_last_object(cluster, s3, bucket):
    cluster.tusk("dfs", "-mkdir", f"/buckets/{bucket}/made")
    for key in "made/implied/x", "private/x", "implied/deep/x":
        s3.put_object(Bucket=bucket, Key=key)
    cluster.tusk("dfs", "-chmod", "700", f"/buckets/{bucket}/private")
    s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": key} for key in list_keys(s3, bucket)]})
    assert (names_in(cluster, bucket), list_keys(s3, bucket)) == (["made", "private"], [])


@pytest.mark.ci
@pytest.mark.parametrize("has_marker", [False, True])
def test_a_directory_keeps_what_was_set_on_it_when_its_last_object_goes(cluster, s3, bucket, has_marker):
    settings = {"acl": "dfs -setfacl -m user:bob:r-x {}", "attribute": "dfs -setfattr -n user.a -v 1 {}", "erasure": "ec set {} RS-3-2", "mode": "dfs -chmod 700 {}",
                "quota": "dfsadmin -setQuota 9 {}", "snapshots": "dfsadmin -allowSnapshot {}", "storage": "storagepolicies -setStoragePolicy -path {} -policy HOT",
                "trusted": "dfs -setfattr -n trusted.a -v 1 {}"}
    cluster.tusk("dfs", "-chown", "ann", f"/buckets/{bucket}")
    ann = s3_client(cluster, "ann")
    for name in [*settings, "plain"]:
        ann.put_object(Bucket=bucket, Key=f"{name}/x")
        if name in settings:
            cluster.tusk(*settings[name].format(f"/buckets/{bucket}/{name}").split())
        if has_marker:
            ann.put_object(Bucket=bucket, Key=f"{name}/")
            ann.delete_object(Bucket=bucket, Key=f"{name}/")
        ann.delete_object(Bucket=bucket, Key=f"{name}/x")
        if has_marker:
            ann.put_object(Bucket=bucket, Key=f"{name}/")
            ann.delete_object(Bucket=bucket, Key=f"{name}/")
    assert (names_in(cluster, bucket), list_keys(s3, bucket)) == (list(settings), [])
    assert "RS-3-2" in cluster.tusk("ec", "get", f"/buckets/{bucket}/erasure")
    ann.delete_bucket(Bucket=bucket)


@pytest.mark.ci
def test_a_conditional_delete_needs_the_present_etag_and_uses_the_trash(cluster, s3, bucket):
    for key, body in ("a/key", b"1"), ("dir/", b""), ("any", b"2"), ("kept", b"3"), ("listed", b"4"):
        s3.put_object(Bucket=bucket, Key=key, Body=body)
        with refused("PreconditionFailed"):
            s3.delete_object(Bucket=bucket, Key=key, IfMatch=etag(b"other"))
    for key, condition in ("a/key", etag(b"1")), ("dir/", etag(b"")), ("any", "*"):
        s3.delete_object(Bucket=bucket, Key=key, IfMatch=condition)
        with refused("NoSuchKey"):
            s3.delete_object(Bucket=bucket, Key=key, IfMatch=condition)
    reply = s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": key, "ETag": etag(b"4")} for key in ("kept", "listed", "missing")]})
    assert [(error["Key"], error["Code"]) for error in reply["Errors"]] == [("kept", "PreconditionFailed"), ("missing", "NoSuchKey")]
    assert names_in(cluster, bucket) == ["kept"]
    assert cluster.tusk("dfs", "-cat", f".Trash/Current/buckets/{bucket}/a/key") == "1"
    cluster.tusk("dfs", "-chmod", "777", f"/buckets/{bucket}")
    cluster.tusk("dfs", "-chmod", "600", f"/buckets/{bucket}/kept")
    with refused("AccessDenied"):
        s3_client(cluster, "bob").delete_object(Bucket=bucket, Key="kept", IfMatch=etag(b"3"))
    s3_client(cluster, "bob").delete_object(Bucket=bucket, Key="kept", IfMatch="*")


@pytest.mark.ci
def test_a_conditional_delete_and_a_conditional_put_never_both_win(both, bucket):
    with ThreadPoolExecutor(2) as pool:
        for number in range(40):
            place = {"Bucket": bucket, "Key": str(number)}
            condition = both[0].put_object(**place, Body=b"old")["ETag"]
            put = pool.submit(both[0].put_object, **place, Body=b"new", IfMatch=condition)
            time.sleep(number / 4000)
            delete = pool.submit(both[1].delete_object, **place, IfMatch=condition)
            assert (put.exception() is None) != (delete.exception() is None)
            assert (str(number) in list_keys(both[0], bucket)) == (put.exception() is None)


@pytest.mark.ci
def test_a_call_fails_if_the_bucket_has_another_owner_than_expected(cluster, s3, bucket):
    cluster.tusk("dfs", "-chown", "ann", f"/buckets/{bucket}")
    place = {"Bucket": bucket, "Key": "key"}
    s3.put_object(**place, Body=b"old", ExpectedBucketOwner="ann")
    copy = {"Bucket": bucket, "Key": "copy", "CopySource": place}
    part = copy | {"UploadId": s3.create_multipart_upload(Bucket=bucket, Key="copy")["UploadId"], "PartNumber": 1}
    for call in (lambda owner: s3.list_objects_v2(Bucket=bucket, ExpectedBucketOwner=owner), lambda owner: s3.get_object(**place, ExpectedBucketOwner=owner),
                 lambda owner: s3.copy_object(**copy, ExpectedBucketOwner="ann", ExpectedSourceBucketOwner=owner),
                 lambda owner: s3.upload_part_copy(**part, ExpectedSourceBucketOwner=owner), lambda owner: s3.delete_object(**place, ExpectedBucketOwner=owner)):
        with refused("AccessDenied"):
            call("bob")
        assert read_object(s3, bucket, "key") == b"old"
        call("ann")
    with refused("NoSuchBucket"):
        s3.list_objects_v2(Bucket="missing", ExpectedBucketOwner="ann")


@pytest.mark.ci
def test_the_attributes_of_an_object_and_of_its_parts(s3, bucket, rng):
    def attributes(key, names=("ETag", "Checksum", "ObjectParts", "StorageClass", "ObjectSize"), **options):
        reply = s3.get_object_attributes(Bucket=bucket, Key=key, ObjectAttributes=list(names), **options)
        assert reply.pop("LastModified") == s3.head_object(Bucket=bucket, Key=key)["LastModified"]
        return {name: value for name, value in reply.items() if name != "ResponseMetadata"}

    s3.put_object(Bucket=bucket, Key="whole", Body=b"abc")
    assert attributes("whole") == {"ETag": etag(b"abc")[1:-1], "Checksum": {"ChecksumCRC32": crc32(b"abc"), "ChecksumType": "FULL_OBJECT"},
                                   "StorageClass": "STANDARD", "ObjectSize": 3}
    assert attributes("whole", ["ObjectSize"]) == {"ObjectSize": 3}
    parts = [rng.randbytes(5 * MIB), rng.randbytes(5 * MIB + 1), b"end"]
    s3.complete_multipart_upload(**upload_parts(s3, bucket, "parts", parts, ChecksumAlgorithm="CRC32"))
    listed = [{"PartNumber": number, "Size": len(part), "ChecksumCRC32": crc32(part)} for number, part in enumerate(parts, 1)]
    found = attributes("parts")
    assert found["Checksum"] == {"ChecksumCRC32": crc32(b"".join(zlib.crc32(part).to_bytes(4) for part in parts)), "ChecksumType": "COMPOSITE"}
    assert (found["ObjectParts"]["Parts"], found["ObjectParts"]["IsTruncated"]) == (listed, False)
    assert attributes("parts", ["ObjectParts"], PartNumberMarker=1, MaxParts=1)["ObjectParts"] == {
        "TotalPartsCount": 3, "PartNumberMarker": 1, "NextPartNumberMarker": 2, "MaxParts": 1, "IsTruncated": True, "Parts": listed[1:2]}
    s3.complete_multipart_upload(**upload_parts(s3, bucket, "unchecked", [b"1"]))
    assert attributes("unchecked", ["Checksum", "ObjectParts"]) == {"ObjectParts": {"TotalPartsCount": 1}}
    for code, key, names in ("NoSuchKey", "missing", ["ETag"]), ("InvalidArgument", "whole", ["Colour"]):
        with refused(code):
            attributes(key, names)


@pytest.mark.ci
def test_no_key_or_symlink_leaves_its_bucket(cluster, s3, bucket):
    cluster.tusk("dfs", "-mkdir", f"/outside-{bucket}")
    cluster.tusk("dfs", "-put", "-", f"/outside-{bucket}/secret", stdin="secret")
    for name, target in ("dir", f"/outside-{bucket}"), ("file", f"/outside-{bucket}/secret"), (".tusk-uploads", f"/outside-{bucket}"):
        cluster.tusk("dfs", "-ln", "-s", target, f"/buckets/{bucket}/{name}")
    assert list_keys(s3, bucket) == list_keys(s3, bucket, Prefix="dir/") == list_keys(s3, bucket, Prefix="../") == []
    for key in "dir/secret", "file", f"../../outside-{bucket}/secret", f"%2E%2E/%2E%2E%2Foutside-{bucket}/secret":
        assert [send(cluster, method, f"/{bucket}/{key}")[0] for method in ("GET", "PUT", "DELETE")] == [404, 400, 204]
    with refused("InvalidRequest"):
        s3.create_multipart_upload(Bucket=bucket, Key="key")
    assert cluster.tusk("dfs", "-cat", f"/outside-{bucket}/*") == "secret"


@pytest.mark.ci
def test_a_put_that_races_with_the_deletion_of_its_last_neighbour_is_kept(both, bucket):
    def churn(number):
        for _ in range(40):
            both[number % 2].put_object(Bucket=bucket, Key=f"a/b/c/{number}", Body=b"kept")
            assert read_object(both[0], bucket, f"a/b/c/{number}") == b"kept"
            both[number % 2].delete_object(Bucket=bucket, Key=f"a/b/c/{number}")

    with ThreadPoolExecutor(3) as pool:
        list(pool.map(churn, range(3)))
    assert list_keys(both[0], bucket, Delimiter="/") == []


@pytest.mark.ci
def test_buckets_are_found_by_setting_and_by_host(cluster, s3, bucket):
    cluster.tusk("dfs", "-mkdir", "-p", "/data/named")
    cluster.tusk("dfs", "-put", "-", "/data/named/file", stdin="named")
    assert {"named", bucket} <= {one["Name"] for page in s3.get_paginator("list_buckets").paginate(MaxBuckets=2) for one in page["Buckets"]}
    assert send(cluster, "GET", "/file", host="named.localhost:9878") == (200, "named")
    assert s3.get_bucket_location(Bucket=bucket)["LocationConstraint"] is None
    for code, name in ("BucketAlreadyOwnedByYou", bucket), ("InvalidBucketName", "Under_score"):
        with refused(code):
            s3.create_bucket(Bucket=name)
    assert send(cluster, "DELETE", "/named/file", origin="http://elsewhere.example")[0] == 403


def test_an_acknowledged_put_survives_the_kill_of_all_processes(start_cluster, rng):
    cluster = start_cluster("--s3", "--no-console", "--set", "dfs.durable_close=false")
    s3, data = s3_client(cluster), rng.randbytes(6 * MIB)
    s3.create_bucket(Bucket="kept")
    s3.complete_multipart_upload(**upload_parts(s3, "kept", "a/parts", [data, b"end"]))
    s3.put_object(Bucket="kept", Key="a/whole", Body=data)
    cluster.kill("all")
    cluster.restart("down")
    s3 = s3_client(cluster)
    assert (read_object(s3, "kept", "a/whole", IfMatch=etag(data)), read_object(s3, "kept", "a/parts")) == (data, data + b"end")


def test_an_object_without_a_sound_replica_is_an_error(start_cluster):
    cluster = start_cluster("--s3", "--no-console", nodes=1)
    s3 = s3_client(cluster)
    s3.create_bucket(Bucket="damaged")
    s3.put_object(Bucket="damaged", Key="key", Body=b"unmistakable" * 1000)
    for file in (cluster.directory / "data/node1").rglob("*"):
        if file.is_file() and (place := file.read_bytes().find(b"unmistakable")) >= 0:
            with file.open("r+b") as replica:
                replica.seek(place)
                replica.write(b"U")
    with refused("ServiceUnavailable"):
        s3.get_object(Bucket="damaged", Key="key")


def test_deleting_the_keys_of_another_clients_tree_leaves_none_and_keeps_its_directories(cluster, s3, bucket):
    cluster.tusk("dfs", "-mkdir", "-p", f"/buckets/{bucket}/t/y=1/m=1", f"/buckets/{bucket}/t/y=1/empty")
    cluster.tusk("dfs", "-touchz", f"/buckets/{bucket}/t/y=1/m=1/part", f"/buckets/{bucket}/t/_SUCCESS")
    s3.put_object(Bucket=bucket, Key="private/x")
    cluster.tusk("dfs", "-chmod", "700", f"/buckets/{bucket}/private")
    for key in [*list_keys(s3, bucket), "private/"]:
        s3.delete_object(Bucket=bucket, Key=key)
    assert list_keys(s3, bucket) == list_keys(s3, bucket, Delimiter="/") == []
    assert cluster.tusk("dfs", "-stat", "%a", f"/buckets/{bucket}/private", f"/buckets/{bucket}/t/y=1/m=1").split() == ["700", "755"]
    s3.delete_bucket(Bucket=bucket)


def test_small_objects_need_little_of_a_quota(cluster, s3, bucket):
    cluster.tusk("dfsadmin", "-setSpaceQuota", "4m", f"/buckets/{bucket}")
    s3.put_object(Bucket=bucket, Key="small", Body=b"1")
    s3.meta.events.register("before-sign.s3.CopyObject", add_annotation_directive)
    s3.copy_object(Bucket=bucket, Key="copy", CopySource=f"{bucket}/small")
    s3.meta.events.unregister("before-sign.s3.CopyObject", add_annotation_directive)
    assert read_object(s3, bucket, "copy") == b"1"


def add_annotation_directive(request, **_):
    """Version 2 of AWS's command sends this."""
    request.headers["x-amz-object-annotation-directive"] = "EXCLUDE"
