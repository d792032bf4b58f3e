"""Random calls through two gateways and the DFS's own shell, compared with a dictionary. A gateway is often killed during a call.

TUSK_TEST_STEPS is the number of calls.
"""
import hashlib
import os
import threading

import botocore.exceptions
import pytest
from s3_gateway import FurtherGateway, list_keys, read_object, s3_client

pytestmark = [pytest.mark.ci, pytest.mark.cluster("--s3", "--no-console", "--set", "dfs.block_size=1m", "--set", "dfs.list_limit=3", nodes=1)]

STEPS = int(os.environ.get("TUSK_TEST_STEPS", "300"))
BUCKET = "model"
# A name of the first list can be a file or a directory. The shell gets only the others, because it would write into a directory.
NAMES, FILE_NAMES = ["a", "a-b", "a:", "é"], ["a.b", "a0"]
MOST_SECONDS_BEFORE_KILL = 0.015


class Model:
    """Each of its steps returns the objects afterwards, the expected error, and the call."""

    def __init__(self, cluster, s3, rng):
        self.cluster, self.s3, self.rng = cluster, s3, rng
        self.objects = {}
        # The hidden file of a killed put keeps its directories until its lease ends.
        self.killed_keys = set()
        self.last_step = ""

    def key(self):
        if self.objects and self.rng.random() < 0.5:
            return self.rng.choice(sorted(self.objects))
        return "/".join([*self.rng.choices(NAMES, k=self.rng.randrange(3)), self.rng.choice(NAMES + FILE_NAMES)])

    def content(self):
        return self.rng.randbytes(self.rng.choice([0, 1, 100, 100, (1 << 20) + 1]))

    def is_blocked(self, key, keys):
        return any(key.startswith(other + "/") or other.startswith(key + "/") for other in keys if not (key.endswith("/") and other.startswith(key)))

    def condition(self, key):
        if self.is_blocked(key, self.objects):
            return {}, "InvalidRequest"
        present = self.s3.head_object(Bucket=BUCKET, Key=key)["ETag"] if key in self.objects else None
        return self.rng.choice([({}, ""), ({}, ""), ({"IfNoneMatch": "*"}, "PreconditionFailed" if present else ""),
                                ({"IfMatch": present or '"0"'}, "" if present else "NoSuchKey"), ({"IfMatch": '"0"'}, "PreconditionFailed" if present else "NoSuchKey")])

    def put(self, s3, key):
        data = b"" if key.endswith("/") else self.content()
        options, error = self.condition(key)
        return self.objects | {key: data}, error, lambda: s3.put_object(Bucket=BUCKET, Key=key, Body=data, **options)

    def copy(self, s3, key):
        source = self.key()
        if source == key or key.endswith("/"):
            return self.put(s3, key)
        error = "NoSuchKey" if source not in self.objects else "InvalidRequest" if self.is_blocked(key, self.objects) else ""
        return self.objects | {key: self.objects.get(source)}, error, lambda: s3.copy_object(Bucket=BUCKET, Key=key, CopySource={"Bucket": BUCKET, "Key": source})

    def complete(self, s3, key):
        if key.endswith("/") or self.is_blocked(key, self.objects.keys() | self.killed_keys):
            return self.put(s3, key)
        parts = [*[self.rng.randbytes(5 << 20)] * (self.rng.random() < 0.3), self.content()]
        upload = {"Bucket": BUCKET, "Key": key, "UploadId": self.s3.create_multipart_upload(Bucket=BUCKET, Key=key)["UploadId"]}
        listed = [{"PartNumber": number, "ETag": self.s3.upload_part(**upload, PartNumber=number, Body=part)["ETag"]} for number, part in enumerate(parts, 1)]
        options, error = self.condition(key)
        return self.objects | {key: b"".join(parts)}, error, lambda: s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": listed}, **options)

    def delete(self, s3, key):
        return {other: data for other, data in self.objects.items() if other != key}, "", lambda: s3.delete_object(Bucket=BUCKET, Key=key)

    def use_shell(self):
        keys = [key for key in sorted(self.objects) if key.split("/")[-1] in FILE_NAMES]
        if not keys:
            return
        key, text = self.rng.choice(keys), str(self.rng.random())
        path = f"/buckets/{BUCKET}/" + key.replace(":", "\uf03a")
        words, after = self.rng.choice([(["-appendToFile", "-"], self.objects[key] + text.encode()), (["-put", "-f", "-"], text.encode()), (["-rm"], None)])
        self.cluster.tusk("dfs", *words, path, stdin=text)
        self.objects = {other: data for other, data in (self.objects | {key: after}).items() if data is not None}

    def stored(self, key):
        return read_object(self.s3, BUCKET, key) if key in list_keys(self.s3, BUCKET, Prefix=key) else None

    def check(self, s3):
        key = self.key()
        prefix, delimiter = key[:self.rng.randrange(len(key) + 1)], self.rng.choice(["", "/", "/", "-", ":"])
        rests = [other[len(prefix):] for other in self.objects if other.startswith(prefix)]
        expected = {prefix + ("".join(rest.partition(delimiter)[:2]) if delimiter else rest) for rest in rests}
        assert list_keys(s3, BUCKET, Prefix=prefix, Delimiter=delimiter, MaxKeys=1) == sorted(expected, key=str.encode), (prefix, delimiter)
        listed = s3.list_objects_v2(Bucket=BUCKET).get("Contents", [])
        assert [(entry["Key"], entry["Size"]) for entry in listed] == [(other, len(self.objects[other])) for other in sorted(self.objects, key=str.encode)], self.last_step
        assert all("-" in entry["ETag"] or entry["ETag"][1:-1] == hashlib.md5(self.objects[entry["Key"]]).hexdigest() for entry in listed if entry["Key"] == key)
        assert self.stored(key) == self.objects.get(key), key


def error_of(call):
    try:
        call()
    except botocore.exceptions.ClientError as error:
        return error.response["Error"]["Code"]
    except botocore.exceptions.BotoCoreError:
        return "lost"
    return ""


def test_random_calls_agree_with_a_dictionary(cluster, rng):
    steady = s3_client(cluster)
    steady.create_bucket(Bucket=BUCKET)
    model, lost = Model(cluster, steady, rng), 0
    with FurtherGateway(cluster) as doomed:
        for number in range(STEPS):
            is_killed = rng.random() < 0.15
            s3 = s3_client(cluster, host=doomed.host) if is_killed or rng.random() < 0.3 else steady
            key, step = model.key(), rng.choice([model.put, model.put, model.copy, model.complete, model.delete, model.delete])
            key += "/" if key.split("/")[-1] in NAMES and rng.random() < 0.2 else ""
            after, expected, call = step(s3, key)
            killer = threading.Timer(rng.random() * MOST_SECONDS_BEFORE_KILL, doomed.kill if is_killed else lambda: None)
            killer.start()
            found = error_of(call)
            killer.join()
            model.last_step = f"step {number}: {step.__name__} {key} {found}"
            if is_killed:
                doomed.start()
            if found == "lost" and is_killed:
                lost += 1
                model.killed_keys.add(key)
                # The call may still wait for the NameNode's disk. It has ended when a later change has.
                cluster.tusk("dfs", "-touchz", f"/after-{number}")
                found = "" if not expected and model.stored(key) == after.get(key) else "lost"
            elif not (found == "InvalidRequest" and model.is_blocked(key, model.killed_keys)):
                assert found == expected, model.last_step
            model.objects = model.objects if found else after
            if rng.random() < 0.15:
                model.use_shell()
            model.check(rng.choice([steady, steady if is_killed else s3]))
    print(f"{STEPS} calls, of which {lost} lost their gateway")
