"""Keys, users and presigned URLs on a secured cluster."""
import contextlib
import hmac
import http.client
import ssl
import time
import urllib.error
import urllib.request

import pytest
from s3_gateway import (
    PAGES_PORT,
    PORT,
    authority_of,
    endpoint_of,
    keys_of,
    list_keys,
    read_object,
    refused,
    s3_client,
)
from waiting import wait_until

pytestmark = [pytest.mark.ci, pytest.mark.cluster("--s3", "--secure", "--no-console", "--set", "daemon.log_debug=true", nodes=1)]


def fetch(cluster, url, data=None):
    trust = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=authority_of(cluster)))
    request = urllib.request.Request(url, data, {"Content-Type": "text/plain"} if data else {}, method="PUT" if data else "GET")
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({}), trust).open(request) as reply:
            return reply.status, reply.read()
    except urllib.error.HTTPError as error:
        return error.code, error.read()


def test_a_second_user_is_refused_until_the_dfs_allows_it(cluster):
    ann, bob = s3_client(cluster, "ann"), s3_client(cluster, "bob")
    ann.create_bucket(Bucket="anns")
    bob.create_bucket(Bucket="bobs")
    ann.put_object(Bucket="anns", Key="for-bob/key", Body=b"private")
    upload = {"Bucket": "anns", "Key": "large", "UploadId": ann.create_multipart_upload(Bucket="anns", Key="large")["UploadId"]}
    writes = (lambda: bob.put_object(Bucket="anns", Key="new"), lambda: bob.delete_object(Bucket="anns", Key="for-bob/key"), lambda: bob.abort_multipart_upload(**upload),
              lambda: bob.create_multipart_upload(Bucket="anns", Key="new"), lambda: bob.upload_part(**upload, PartNumber=1), lambda: bob.list_parts(**upload))
    for call in (*writes, lambda: read_object(bob, "anns", "for-bob/key"), lambda: read_object(bob, "anns", "missing"), lambda: list_keys(bob, "anns"),
                 lambda: bob.copy_object(Bucket="bobs", Key="copy", CopySource="anns/for-bob/key"), lambda: bob.delete_bucket(Bucket="anns")):
        with refused("AccessDenied"):
            call()
    assert {"anns", "bobs"} & {bucket["Name"] for bucket in bob.list_buckets()["Buckets"]} == {"bobs"}
    cluster.tusk("dfs", "-setfacl", "-m", "user:bob:r-x", "/buckets/anns", user="ann")
    assert read_object(bob, "anns", "for-bob/key") == b"private"
    for call in writes:
        with refused("AccessDenied"):
            call()
    cluster.tusk("dfs", "-setfacl", "-m", "user:bob:rwx,default:user:carl:r--", "/buckets/anns/for-bob", user="ann")
    upload = {"Bucket": "anns", "Key": "for-bob/parts", "UploadId": bob.create_multipart_upload(Bucket="anns", Key="for-bob/parts")["UploadId"]}
    bob.complete_multipart_upload(**upload, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": bob.upload_part(**upload, PartNumber=1, Body=b"1")["ETag"]}]})
    acl = cluster.tusk("dfs", "-getfacl", "/buckets/anns/for-bob/parts")
    assert "owner: bob" in acl and "user:carl:r--" in acl
    assert any(all(word in line for word in ('"bob"', '"open"', "for-bob/key")) for line in wait_until(lambda: audit_lines(cluster, "for-bob/parts"), "the audit log"))


def audit_lines(cluster, word):
    text = (cluster.directory / "data/namenode/audit.log").read_text()
    return text.splitlines() if word in text else None


def test_wrong_expired_and_revoked_keys_are_refused(cluster):
    access_key, secret_key = keys_of(cluster, "dora")
    dora = s3_client(cluster, keys=(access_key, secret_key))
    dora.list_buckets()
    # These follow docs/developing/formats/tokens.md.
    past = int(time.time()) - 1
    token_key = hmac.digest(bytes.fromhex((cluster.directory / "security/secret").read_text()), f"tusk wire key 1 tusk:user:{past}:dora".encode(), "sha256")
    expired = f"TUSK{past}X{b'dora'.hex().upper()}", hmac.digest(token_key, b"tusk s3 key 1", "sha256").hex()
    for code, keys in ("SignatureDoesNotMatch", (access_key, "wrong")), ("InvalidAccessKeyId", ("dora", secret_key)), ("ExpiredToken", expired):
        with refused(code):
            s3_client(cluster, keys=keys).list_buckets()
    for scheme, remedy in ("https", b"not signed"), ("http", b"https://"):
        status, reply = fetch(cluster, f"{scheme}://{cluster.subnet}.254:{PORT}/")
        assert status == 403 and remedy in reply
    url = dora.generate_presigned_url("list_buckets")
    assert fetch(cluster, url)[0] == 200
    cluster.tusk("security", "revoke", "--file", cluster.token_file("dora"))
    wait_until(lambda: fetch(cluster, url)[0] == 403, "the revocation", 2)
    with refused("InvalidAccessKeyId"):
        dora.list_buckets()


@pytest.mark.parametrize("version", ["s3", "s3v4"])
def test_a_presigned_url_allows_one_call(cluster, version):
    s3, bucket = s3_client(cluster, "eve", signature_version=version), f"presigned-{version}"
    s3.create_bucket(Bucket=bucket)
    place = {"Bucket": bucket, "Key": "a b+c/10:00 é"}
    assert fetch(cluster, s3.generate_presigned_url("put_object", place | {"ContentType": "text/plain"}), b"sent")[0] == 200
    url = s3.generate_presigned_url("get_object", place | {"ResponseContentDisposition": "attachment; filename=a b"})
    assert fetch(cluster, url) == (200, b"sent")
    assert fetch(cluster, url, b"other")[0] == fetch(cluster, url.replace("10%3A00", "11%3A00"))[0] == 403
    assert fetch(cluster, s3.generate_presigned_url("get_object", place, ExpiresIn=-1))[0] in (400, 403)
    assert list_keys(s3, bucket) == [place["Key"]]


def test_no_log_or_page_shows_a_secret_key_or_signature(cluster):
    s3 = s3_client(cluster, "fay", signature_version="s3v4")
    s3.create_bucket(Bucket="fays")
    url = s3.generate_presigned_url("get_object", {"Bucket": "fays", "Key": "missing"})
    status, reply = fetch(cluster, url)
    metrics = fetch(cluster, f"http://{cluster.subnet}.254:{PAGES_PORT}/metrics")[1].decode()
    assert status == 404 and 'tusk_s3gateway_errors_total{code="NoSuchKey"}' in metrics
    for secret in keys_of(cluster, "fay")[1], url.split("Signature=")[1]:
        assert secret not in metrics + reply.decode()
        cluster.expect("grep", "-rlF", secret, cluster.directory / "logs", cluster.directory / "data/namenode/audit.log", code=1)


def test_an_overwrite_keeps_the_permissions(cluster):
    ann, bob = s3_client(cluster, "ann"), s3_client(cluster, "bob")
    ann.create_bucket(Bucket="modes")
    cluster.tusk("dfs", "-chmod", "755", "/buckets/modes", user="ann")
    place, path = {"Bucket": "modes", "Key": "team/private"}, "/buckets/modes/team/private"
    ann.put_object(Bucket="modes", Key="team/other")
    # Ann is no member of this group.
    cluster.tusk("dfs", "-chgrp", "strangers", "/buckets/modes/team")
    ann.put_object(**place, Body=b"1")
    cluster.tusk("dfs", "-setfacl", "--set", "user::rw-,user:carl:r--,group::r--,other::---", path, user="ann")
    before = cluster.tusk("dfs", "-getfacl", path)

    def upload():
        begun = place | {"UploadId": ann.create_multipart_upload(**place)["UploadId"]}
        ann.complete_multipart_upload(**begun, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": ann.upload_part(**begun, PartNumber=1, Body=b"3")["ETag"]}]})

    for overwrite in lambda: ann.put_object(**place, Body=b"2"), upload, lambda: ann.copy_object(**place, CopySource=place, MetadataDirective="REPLACE"):
        overwrite()
        assert cluster.tusk("dfs", "-getfacl", path) == before
        with refused("AccessDenied"):
            read_object(bob, "modes", "team/private")
    assert read_object(ann, "modes", "team/private") == b"3"


def test_a_request_with_a_wrong_signature_takes_no_place_of_the_user_that_it_names(start_cluster):
    cluster = start_cluster("--s3", "--secure", "--no-console", "--set", "s3gateway.max_requests=2", nodes=1)
    ann = s3_client(cluster, "ann", signature_version="s3v4")
    ann.create_bucket(Bucket="anns")
    with contextlib.ExitStack() as stack:
        for key in "ab":
            put = http.client.HTTPSConnection(f"{cluster.subnet}.254", PORT, context=ssl.create_default_context(cafile=authority_of(cluster)))
            stack.callback(put.close)
            url = ann.generate_presigned_url("put_object", {"Bucket": "anns", "Key": key})
            put.request("PUT", url.removeprefix(endpoint_of(cluster)), b"1", {"Content-Length": "2"})
        wait_until(lambda: cluster.tusk("dfs", "-ls", "/buckets/anns").count("_COPYING_") == 2, "all of Ann's places")
        # In Ann's share, this would wait for one of her puts.
        with refused("SignatureDoesNotMatch"):
            s3_client(cluster, keys=(keys_of(cluster, "ann")[0], "wrong"), read_timeout=10).list_buckets()
