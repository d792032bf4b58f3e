"""Makes and reads trees through WebHDFS, so that one test describes an HDFS and a Tusk cluster in the same way."""
from __future__ import annotations

import getpass
import hashlib
import http.client
import json
import random
from typing import Any
from urllib.parse import quote, urlencode, urlsplit

MIB = 1 << 20
# Times before this one were set by a test, and later ones by the clock.
LATEST_FIXED_TIME_MS = 1_500_000_000_000


def noise(size: int, seed: int = 0) -> bytes:
    return random.Random(seed).randbytes(size)


class WebFiles:
    """The files below `root` of the NameNode whose HTTP address is `address`."""

    def __init__(self, address: str, root: str = "") -> None:
        self.address, self.root = address, root

    def below(self, path: str) -> WebFiles:
        return WebFiles(self.address, self.root + path)

    def url(self, path: str = "") -> str:
        return f"webhdfs://{self.address}{self.root}{path}"

    def request(self, method: str, operation: str, path: str, body: bytes | None = None, **parameters: object) -> bytes:
        resource = f"/webhdfs/v1{quote(self.root + path)}"
        host, target = self.address, f"{resource}?" + urlencode({"op": operation, "user.name": getpass.getuser()} | parameters)
        for sent in (None, body):
            connection = http.client.HTTPConnection(host, timeout=120)
            try:
                connection.request(method, target, sent)
                response = connection.getresponse()
                reply = response.read()
            finally:
                connection.close()
            if response.status != 307:
                break
            location = urlsplit(response.headers["Location"])
            # HDFS normalizes the path of the location to NFC.
            host, target = location.netloc, f"{resource}?{location.query}"
        if response.status >= 300:
            raise (FileNotFoundError if response.status == 404 else OSError)(f"{operation} {path}: {reply.decode()}")
        return reply

    def get(self, operation: str, path: str, **parameters: Any) -> Any:
        return next(iter(json.loads(self.request("GET", operation, path, **parameters)).values()))

    def change(self, operation: str, path: str, **parameters: Any) -> None:
        if b'"boolean":false' in self.request("PUT", operation, path, **parameters):
            raise OSError(f"{operation} {path} was refused")

    def write(self, path: str, data: bytes | str | None = None, **parameters: Any) -> None:
        """Without `data`, the file holds its own path."""
        data = path if data is None else data
        self.request("PUT", "CREATE", path, data.encode() if isinstance(data, str) else data, overwrite="true", **parameters)

    def make(self, *paths: str) -> None:
        """A path that ends with a slash is a directory."""
        for path in paths:
            if path.endswith("/"):
                self.change("MKDIRS", path.rstrip("/"))
            else:
                self.write(path)

    def read(self, path: str) -> bytes:
        return self.request("GET", "OPEN", path)

    def append(self, path: str, data: bytes) -> None:
        self.request("POST", "APPEND", path, data)

    def delete(self, path: str) -> None:
        self.request("DELETE", "DELETE", path, recursive="true")

    def rename(self, path: str, new_path: str) -> None:
        self.change("RENAME", path, destination=self.root + new_path)

    def snapshot(self, path: str, name: str) -> None:
        self.change("ALLOWSNAPSHOT", path)
        self.change("CREATESNAPSHOT", path, snapshotname=name)

    def children(self, path: str) -> list[dict[str, Any]]:
        return list(self.get("LISTSTATUS", path)["FileStatus"])

    def describe(self, path: str, status: dict[str, Any], all_times: bool) -> str:
        words = [status["permission"], status["owner"].replace(getpass.getuser(), "me"), status["group"]]
        if status["type"] == "FILE":
            words += [f"{status['length']} bytes", hashlib.sha256(self.read(path)).hexdigest()[:12], f"{status['replication']}x{status['blockSize']}"]
        if all_times or status["modificationTime"] <= LATEST_FIXED_TIME_MS:
            words.append(f"time {status['modificationTime']}")
        if status.get("aclBit"):
            words += sorted(self.get("GETACLSTATUS", path)["entries"])
        words += sorted(f"{xattr['name']}={(xattr.get('value') or '0x')[2:]}" for xattr in self.get("GETXATTRS", path, encoding="hex"))
        return " ".join(words)

    def tree(self, top: str, all_times: bool = False) -> dict[str, str]:
        """The content and the attributes of everything, by the path below `top`. It is empty if `top` does not exist."""
        try:
            pending = [("", self.get("GETFILESTATUS", top))]
        except FileNotFoundError:
            return {}
        found = {}
        while pending:
            path, status = pending.pop()
            found[path] = self.describe(top + path, status, all_times)
            if status["type"] == "DIRECTORY":
                pending += [(f"{path}/{child['pathSuffix']}", child) for child in self.children(top + path)]
        return dict(sorted(found.items()))
