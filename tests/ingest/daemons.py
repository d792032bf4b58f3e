"""A local cluster, and servers of `tusk ingest` over it."""
import os
import subprocess
import urllib.request
from typing import Self

import killer
from collector import wait_until


class Cluster(killer.Cluster):
    def start_with(self, settings: dict[str, str], *flags: str) -> None:
        self.call("cluster", "start", "--nodes", str(self.nodes), "--dir", str(self.folder), "--subnet", self.subnet, *flags, *as_flags(settings))


class Server:
    """Runs as long as a `with`, on the address of the cluster's subnet that ends with `number`."""

    def __init__(self, cluster: Cluster, number: int, settings: dict[str, str] | None = None) -> None:
        self.cluster, self.host = cluster, f"{cluster.subnet}.{number}"
        self.address, self.log = f"{self.host}:9060", cluster.folder / f"logs/ingest-{number}.log"
        self.settings = {"ingest.address": self.address, "ingest.http_address": f"{self.host}:9061"} | (settings or {})

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> None:
        environment = os.environ | {"TUSK_CONF": str(self.cluster.folder / "tusk.toml")}
        with self.log.open("a") as log:
            self.process = subprocess.Popen([self.cluster.tusk, "ingest", *as_flags(self.settings)], env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            wait_until("tusk ingest is ready", self.ready)
        except BaseException:
            self.kill()
            raise

    def ready(self) -> bool:
        assert self.running(), f"tusk ingest has ended with {self.process.returncode}: {self.last_words()}"
        try:
            self.page("/readyz")
        except OSError:
            return False
        return True

    def running(self) -> bool:
        return self.process.poll() is None

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def restart(self) -> None:
        self.kill()
        self.start()

    def stop(self) -> None:
        self.process.terminate()
        assert self.process.wait(30) == 0, f"after SIGTERM tusk ingest has ended with {self.process.returncode}: {self.last_words()}"

    def page(self, path: str) -> str:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{self.host}:9061{path}", timeout=10) as page:
            return page.read().decode()

    def last_words(self) -> str:
        return self.log.read_text(errors="replace")[-2000:]


def as_flags(settings: dict[str, str]) -> list[str]:
    return [word for name, value in settings.items() for word in ("--set", f"{name}={value}")]
