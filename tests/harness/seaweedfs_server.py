"""SeaweedFS as an S3 server on a loopback address, with the bucket `bucket` and made-up keys."""
from __future__ import annotations

import json
import subprocess
import tempfile
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Self

import conda_packages
from waiting import wait_until

SECRET_KEY = "made-up/secret+key"
S3_PORT = 8333


class SeaweedFs:
    """`read` and `write` go through the filer's own interface, so they share nothing with a client of S3."""

    def __init__(self, host: str, is_public: bool = False) -> None:
        self.host, self.is_public = host, is_public
        self.program = conda_packages.install("seaweedfs", "4.18") / "bin/weed"
        self.directory = tempfile.TemporaryDirectory(prefix="tusk-s3-")
        self.root = Path(self.directory.name)
        credentials = self.root / "credentials"
        credentials.touch(0o600)
        credentials.write_text(f"[default]\naws_access_key_id = tusk\naws_secret_access_key = {SECRET_KEY}\n")
        self.env = {"TUSK_S3_ENDPOINT": f"http://{host}:{S3_PORT}", "TUSK_S3_CREDENTIALS_FILE": str(credentials)}

    def __enter__(self) -> Self:
        identity = {"name": "tusk", "credentials": [{"accessKey": "tusk", "secretKey": SECRET_KEY}], "actions": ["Admin", "Read", "Write", "List"]}
        (self.root / "s3.json").write_text(json.dumps({"identities": [{"name": "anonymous", "actions": identity["actions"]} if self.is_public else identity]}))
        with (self.root / "log").open("w") as log:
            self.process = subprocess.Popen(
                [self.program, "-logtostderr", "server", "-dir=.", f"-ip={self.host}", "-master.peers=none", "-master.telemetry=false", "-master.volumeSizeLimitMB=1024",
                 "-volume.max=100", "-volume.minFreeSpace=100MiB", "-filer.localSocket=filer.socket", "-s3", "-s3.config=s3.json", "-s3.port.iceberg=0",
                 "-s3.localSocket=s3.socket"], cwd=self.root, stdout=log, stderr=log)
        try:
            wait_until(lambda: self.request(f"{S3_PORT}/healthz") is not None and self.write("ready", b"yes"), "SeaweedFS", retry_on=(OSError,))
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.wait()
        self.directory.cleanup()

    def request(self, rest: str, data: bytes | None = None) -> bytes:
        request = urllib.request.Request(f"http://{self.host}:{rest}", data, {"Content-Type": "application/octet-stream"}, method="GET" if data is None else "PUT")
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as reply:
            return bytes(reply.read())

    def read(self, key: str) -> bytes:
        return self.request(f"8888/buckets/bucket/{urllib.parse.quote(key)}")

    def write(self, key: str, data: bytes) -> bytes:
        return self.request(f"8888/buckets/bucket/{urllib.parse.quote(key)}", data)
