"""A right that is taken away stays away. As in Amazon S3, a bucket's owner can list and abort every upload in it."""
import contextlib
import http.client
import itertools
import subprocess
import time

import pytest
from s3_gateway import PORT, read_object, refused, s3_client
from waiting import wait_until

pytestmark = [pytest.mark.cluster("--s3", "--no-console", nodes=1), pytest.mark.ci]
numbers = itertools.count()


@pytest.fixture(scope="module")
def ann(cluster):
    return s3_client(cluster, "ann")


@pytest.fixture(scope="module")
def bob(cluster):
    return s3_client(cluster, "bob")


@pytest.fixture
def bucket(cluster, ann):
    """Ann owns it, and Bob may read and write."""
    name = f"team{next(numbers)}"
    ann.create_bucket(Bucket=name)
    cluster.tusk("dfs", "-setfacl", "-m", "user:bob:rwx,default:user:bob:rwx,default:user:ann:rwx,default:other::---", f"/buckets/{name}", user="ann")
    return name


def await_unfinished_file(cluster, bucket):
    return wait_until(lambda: [word for word in cluster.tusk("dfs", "-ls", "-R", f"/buckets/{bucket}").split() if word.endswith("._COPYING_")], "the write")[0]


@contextlib.contextmanager
def slow_put(cluster, user, bucket, target, status=200):
    """Yields the path of the unfinished file, and sends the body's last byte afterwards."""
    with contextlib.closing(http.client.HTTPConnection(f"{cluster.subnet}.254", PORT, timeout=60)) as connection:
        headers = {"Authorization": f"AWS {user}:unchecked", "Date": time.strftime("%a, %d %b %Y %H:%M:%S GMT", time.gmtime()), "Content-Length": "3"}
        connection.request("PUT", f"/{bucket}/{target}", b"ne", headers)
        yield await_unfinished_file(cluster, bucket)
        connection.send(b"w")
        assert connection.getresponse().status == status


def acl_of(cluster, path):
    return cluster.tusk("dfs", "-getfacl", path).splitlines()[2:]


@pytest.mark.parametrize("change", [("-setfacl", "-x", "user:bob"), ("-chmod", "600"), ("-setfacl", "--set", "user::rw-,user:eve:r--,group::---,other::---")])
def test_an_overwrite_keeps_the_permissions_that_the_object_has_when_it_ends(cluster, ann, bob, bucket, change):
    path = f"/buckets/{bucket}/key"
    ann.put_object(Bucket=bucket, Key="key", Body=b"old")
    assert read_object(bob, bucket, "key") == b"old"
    with slow_put(cluster, "ann", bucket, "key") as unfinished:
        cluster.tusk("dfs", *change, path, user="ann")
        wanted = acl_of(cluster, path)
        assert "Permission denied" in cluster.refused("dfs", "-cat", unfinished, user="bob")
    assert acl_of(cluster, path) == wanted
    assert read_object(ann, bucket, "key") == b"new"
    with refused("AccessDenied"):
        read_object(bob, bucket, "key")


def test_a_put_keeps_the_permissions_of_an_object_that_has_appeared_meanwhile(cluster, ann, bob, bucket):
    with slow_put(cluster, "ann", bucket, "key"):
        ann.put_object(Bucket=bucket, Key="key", Body=b"old")
        cluster.tusk("dfs", "-setfacl", "-x", "user:bob", f"/buckets/{bucket}/key", user="ann")
    with refused("AccessDenied"):
        read_object(bob, bucket, "key")


def test_a_put_whose_old_object_is_deleted_meanwhile_gets_the_permissions_of_a_new_one(cluster, ann, bucket):
    ann.put_object(Bucket=bucket, Key="key", Body=b"old")
    with slow_put(cluster, "ann", bucket, "key"):
        cluster.tusk("dfs", "-setfacl", "-x", "default:user:bob", f"/buckets/{bucket}", user="ann")
        ann.delete_object(Bucket=bucket, Key="key")
    ann.put_object(Bucket=bucket, Key="fresh")
    assert acl_of(cluster, f"/buckets/{bucket}/key") == acl_of(cluster, f"/buckets/{bucket}/fresh")


def test_an_overwrite_works_where_new_files_belong_to_the_directorys_owner(cluster, ann, bob, bucket):
    cluster.tusk("dfs", "-setfacl", "-m", "default:user:OWNER@:---", f"/buckets/{bucket}", user="ann")
    for body in b"old", b"new":
        bob.put_object(Bucket=bucket, Key="key", Body=body)
    assert read_object(bob, bucket, "key") == b"new"
    assert cluster.tusk("dfs", "-stat", "%u", f"/buckets/{bucket}/key") == "ann\n"


def test_what_the_shell_appends_to_a_private_object_is_private_meanwhile(cluster, ann, bucket):
    path = f"/buckets/{bucket}/key"
    ann.put_object(Bucket=bucket, Key="key", Body=b"old")
    cluster.tusk("dfs", "-chmod", "600", path, user="ann")
    with subprocess.Popen([cluster.program("tusk"), "dfs", "-appendToFile", "-n", "-", path], stdin=subprocess.PIPE, env=cluster.environment("ann")) as shell:
        assert "Permission denied" in cluster.refused("dfs", "-cat", await_unfinished_file(cluster, bucket), user="bob")
        shell.stdin.write(b"new")
    assert read_object(ann, bucket, "key") == b"oldnew"


def test_a_writer_who_loses_the_right_during_a_put_leaves_the_old_object(cluster, ann, bucket):
    ann.put_object(Bucket=bucket, Key="key", Body=b"old")
    with slow_put(cluster, "bob", bucket, "key", status=403):
        cluster.tusk("dfs", "-setfacl", "-m", "user:bob:r-x", f"/buckets/{bucket}", user="ann")
    assert read_object(ann, bucket, "key") == b"old"
    assert cluster.tusk("dfs", "-ls", "-C", f"/buckets/{bucket}") == f"/buckets/{bucket}/key\n"


def test_a_writer_who_has_lost_the_right_stores_no_part_and_the_owner_ends_the_upload(cluster, ann, bob, bucket):
    ann.put_object(Bucket=bucket, Key="source")
    upload = {"Bucket": bucket, "Key": "a/video", "UploadId": bob.create_multipart_upload(Bucket=bucket, Key="a/video")["UploadId"]}
    parts = [{"PartNumber": 1, "ETag": bob.upload_part(**upload, PartNumber=1, Body=b"1")["ETag"]}]
    with slow_put(cluster, "bob", bucket, f"a/video?partNumber=2&uploadId={upload['UploadId']}", status=403):
        cluster.tusk("dfs", "-setfacl", "-m", "user:bob:r-x,user:eve:rwx", f"/buckets/{bucket}", user="ann")
    eve = s3_client(cluster, "eve")
    for call in (lambda: bob.upload_part(**upload, PartNumber=3, Body=b"3"), lambda: bob.upload_part_copy(**upload, PartNumber=3, CopySource=f"{bucket}/source"),
                 lambda: bob.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts}),
                 lambda: eve.abort_multipart_upload(**upload), lambda: eve.list_parts(**upload), lambda: ann.upload_part(**upload, PartNumber=3)):
        with refused("AccessDenied"):
            call()
    assert "Uploads" not in eve.list_multipart_uploads(Bucket=bucket)
    assert [(one["UploadId"], one["Initiator"]["ID"]) for one in ann.list_multipart_uploads(Bucket=bucket)["Uploads"]] == [(upload["UploadId"], "bob")]
    assert [part["PartNumber"] for part in ann.list_parts(**upload)["Parts"]] == [1]
    ann.abort_multipart_upload(**upload)
    assert cluster.tusk("dfs", "-du", "-s", f"/buckets/{bucket}").split()[0] == "0"


@pytest.mark.parametrize(("change", "code"), [("-R -m user:bob:r-x,default:user:bob:r-x", 1), ("-x user:bob,default:user:bob", 0)])
def test_sharing_is_taken_back_while_an_upload_is_open(cluster, ann, bob, bucket, change, code):
    ann.put_object(Bucket=bucket, Key="d/report", Body=b"ann")
    upload = {"Bucket": bucket, "Key": "d/report", "UploadId": bob.create_multipart_upload(Bucket=bucket, Key="d/report")["UploadId"]}
    parts = [{"PartNumber": 1, "ETag": bob.upload_part(**upload, PartNumber=1, Body=b"bob")["ETag"]}]
    cluster.expect("tusk", "dfs", "-setfacl", *change.split(), f"/buckets/{bucket}", user="ann", code=code)
    with refused("AccessDenied"):
        bob.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
    with refused("AccessDenied"):
        bob.delete_object(Bucket=bucket, Key="d/report")
    assert read_object(ann, bucket, "d/report") == b"ann"


def test_what_a_user_has_made_stays_his_until_he_loses_the_bucket(cluster, bob, bucket):
    bob.put_object(Bucket=bucket, Key="his/a")
    cluster.expect("tusk", "dfs", "-setfacl", "-R", "-m", "user:bob:r-x,default:user:bob:r-x", f"/buckets/{bucket}", user="ann", code=1)
    bob.put_object(Bucket=bucket, Key="his/b")
    cluster.tusk("dfs", "-setfacl", "-x", "user:bob,default:user:bob", f"/buckets/{bucket}", user="ann")
    for call in bob.put_object, bob.get_object:
        with refused("AccessDenied"):
            call(Bucket=bucket, Key="his/a")


def test_the_uploads_of_others_go_with_the_bucket(ann, bob, bucket):
    bob.upload_part(Bucket=bucket, Key="key", UploadId=bob.create_multipart_upload(Bucket=bucket, Key="key")["UploadId"], PartNumber=1, Body=b"1")
    ann.delete_bucket(Bucket=bucket)
    with refused("404"):
        ann.head_bucket(Bucket=bucket)
