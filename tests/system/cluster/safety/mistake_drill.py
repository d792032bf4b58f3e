"""What an operator's mistake needs in the drill of test_mistakes.py: the cluster, acknowledged files, extra daemons and a check of messages."""
from __future__ import annotations

import contextlib
import ctypes
import json
import os
import random
import re
import shutil
import stat
import subprocess
import tempfile
import urllib.request
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

from local_cluster import LocalCluster
from waiting import wait_until

PR_CAPBSET_DROP, CAP_DAC_OVERRIDE = 24, 1


def obey_file_modes() -> None:
    """Takes from the next program the capability by which root ignores file modes. Other users do not have it."""
    if os.geteuid() == 0 and ctypes.CDLL(None, use_errno=True).prctl(PR_CAPBSET_DROP, CAP_DAC_OVERRIDE, 0, 0, 0) != 0:
        raise OSError(ctypes.get_errno(), "cannot drop CAP_DAC_OVERRIDE")


@contextlib.contextmanager
def without_write_permission(directory: Path) -> Iterator[None]:
    modes = {path: stat.S_IMODE(path.lstat().st_mode) for path in [directory, *directory.rglob("*")] if not path.is_symlink()}
    for path, mode in modes.items():
        path.chmod(mode & ~0o222)
    try:
        yield
    finally:
        for path, mode in modes.items():
            path.chmod(mode)


class Drill:
    def __init__(self, cluster: LocalCluster, rng: random.Random) -> None:
        self.cluster, self.random = cluster, rng
        self.files: dict[str, bytes] = {}
        self.messages_checked = 0
        self.status_url = f"http://{cluster.setting('dfs.namenode_http_address')}/status.json"
        cluster.kill("namenode")
        self.first_namenode_directory = self.copy_of(cluster.directory / "data/namenode")
        cluster.restart("namenode")
        cluster.tusk("dfs", "-mkdir", "/drill")

    def scratch(self) -> Path:
        return Path(tempfile.mkdtemp(dir=self.cluster.scratch))

    def copy_of(self, directory: Path) -> Path:
        copy = self.scratch() / directory.name
        shutil.copytree(directory, copy, ignore=shutil.ignore_patterns("*.sock"))
        return copy

    def random_file(self) -> Path:
        """Half of these files are small enough to be packed."""
        file = self.scratch() / "bytes"
        file.write_bytes(self.random.randbytes(self.random.randint(2, self.random.choice((60_000, 400_000)))))
        return file

    def write(self, replicas: int = 3) -> str:
        """Writes a file that `verify` expects from now on, and returns its path."""
        path, file = f"/drill/file{len(self.files)}", self.random_file()
        self.cluster.tusk("dfs", "-D", f"dfs.replication={replicas}", "-put", file, path)
        self.files[path] = file.read_bytes()
        return path

    def append(self, path: str) -> None:
        file = self.random_file()
        self.cluster.tusk("dfs", "-appendToFile", file, path)
        self.files[path] += file.read_bytes()

    def truncate(self, path: str) -> None:
        length = self.random.randrange(1, len(self.files[path]))
        self.cluster.tusk("dfs", "-truncate", "-w", str(length), path)
        self.files[path] = self.files[path][:length]

    def verify(self) -> None:
        copies = self.scratch()
        self.cluster.tusk("dfs", "-get", "/drill", copies)
        for path, expected in self.files.items():
            copy = copies / path.lstrip("/")
            if not copy.exists() or copy.read_bytes() != expected:
                raise AssertionError(f"{path} no longer has the {len(expected)} bytes that were acknowledged")
        shutil.rmtree(copies)

    def status(self) -> dict[str, Any]:
        """The NameNode's /status.json; empty while the NameNode does not answer."""
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(self.status_url, timeout=30) as answer:
                return dict(json.load(answer))
        except OSError:
            return {}

    def wait_until_healthy(self) -> None:
        def is_healthy() -> bool:
            status = self.status()
            return status.get("live_nodes") == self.cluster.nodes and not status["safe_mode"] and status["missing"] == 0

        try:
            wait_until(is_healthy, "all DataNodes are live, no block is missing and safe mode is off")
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.status()}") from None

    def expect_message(self, source: str | Callable[[], str], cause: str, remedy: str) -> None:
        """Requires one line that matches both regular expressions. A function is asked until it returns such a line."""
        def text() -> str:
            return source if isinstance(source, str) else source()

        try:
            wait_until(lambda: any(re.search(cause, line) and re.search(remedy, line) for line in text().splitlines()),
                       f"a message with the cause /{cause}/ and the remedy /{remedy}/", seconds=0 if isinstance(source, str) else 120)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{text()[-4000:]}") from None
        self.messages_checked += 1

    @contextlib.contextmanager
    def run_daemon(self, role: str, settings: Mapping[str, object], read_only: Path | None = None) -> Iterator[Callable[[], str]]:
        """Runs `tusk ROLE` outside the supervisor, with the cluster's configuration, and yields a function that returns its output so far."""
        log = self.scratch() / f"{role}.log"
        flags = [word for name, value in settings.items() for word in ("--set", f"{name}={value}")]
        with log.open("wb") as output, without_write_permission(read_only) if read_only else contextlib.nullcontext():
            process = subprocess.Popen([self.cluster.binaries / "tusk", role, *flags], env=self.cluster.environment(), stdin=subprocess.DEVNULL,
                                       stdout=output, stderr=output, preexec_fn=obey_file_modes if read_only else None)  # noqa: PLW1509
            try:
                yield lambda: log.read_text(errors="replace")
            finally:
                process.kill()
                process.wait()
