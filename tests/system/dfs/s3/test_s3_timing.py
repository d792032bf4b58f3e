"""Calls that take longer than a client waits in silence, and gateways whose clocks are wrong."""
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from local_cluster import ROOT
from s3_gateway import FurtherGateway, read_object, s3_client
from waiting import wait_until

pytestmark = pytest.mark.cluster("--s3", "--no-console", nodes=1)
PATIENCE_SECONDS = 5


def while_paused(cluster, process, *calls, meanwhile=lambda: None):
    """Starts the calls, and returns their futures after the process has stalled for longer than the clients' patience."""
    with ThreadPoolExecutor(len(calls)) as pool:
        cluster.pause(process)
        try:
            futures = [pool.submit(call) for call in calls]
            time.sleep(PATIENCE_SECONDS + 1)
            assert not any(future.done() for future in futures), [future.exception(0) for future in futures if future.done()]
            meanwhile()
        finally:
            cluster.resume(process)
    return futures


def test_long_copies_and_completions_keep_their_clients_waiting(cluster):
    s3 = s3_client(cluster, read_timeout=PATIENCE_SECONDS)
    s3.create_bucket(Bucket="slow")
    s3.put_object(Bucket="slow", Key="source", Body=b"bytes")
    upload = {"Bucket": "slow", "Key": "parts", "UploadId": s3.create_multipart_upload(Bucket="slow", Key="parts")["UploadId"]}
    copy, part, loser = while_paused(cluster, "node1/datanode", lambda: s3.copy_object(Bucket="slow", Key="copy", CopySource="slow/source"),
                                     lambda: s3.upload_part_copy(**upload, PartNumber=1, CopySource="slow/source"),
                                     lambda: s3.copy_object(Bucket="slow", Key="taken", CopySource="slow/source", IfNoneMatch="*"),
                                     meanwhile=lambda: s3.put_object(Bucket="slow", Key="taken"))
    error = loser.exception().response["Error"]
    assert error["Code"] == "InternalError" and error["Message"].startswith("PreconditionFailed: ")
    etag = part.result()["CopyPartResult"]["ETag"]
    assert copy.result()["CopyObjectResult"]["ETag"] == etag
    [completion] = while_paused(cluster, "namenode", lambda: s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": etag}]}))
    assert completion.result()["ETag"].endswith('-1"')
    assert [read_object(s3, "slow", key) for key in ("copy", "parts", "taken")] == [b"bytes", b"bytes", b""]


def test_a_gateway_whose_clock_is_ahead_aborts_an_upload_only_when_it_has_expired(cluster, monkeypatch):
    s3 = s3_client(cluster)
    s3.create_bucket(Bucket="films")
    upload = {"Bucket": "films", "Key": "long", "UploadId": s3.create_multipart_upload(Bucket="films", Key="long")["UploadId"]}
    library = cluster.scratch / "clock_ahead.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-o", library, ROOT / "tests/system/cluster/network/clock_ahead.c"], check=True)
    monkeypatch.setattr(cluster, "env", {"LD_PRELOAD": str(library), "CLOCK_AHEAD_SECONDS": str(30 * 86_400), "TUSK_S3GATEWAY_UPLOAD_EXPIRY": "8s"})
    s3.upload_part(**upload, PartNumber=1, Body=b"part")
    with FurtherGateway(cluster):
        # It looks for expired uploads every four seconds.
        end = time.monotonic() + 10
        while time.monotonic() < end:
            s3.upload_part(**upload, PartNumber=1, Body=b"part")
            time.sleep(0.2)
        wait_until(lambda: "Uploads" not in s3.list_multipart_uploads(Bucket="films"), "the expiry")
