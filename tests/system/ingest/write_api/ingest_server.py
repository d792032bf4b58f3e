"""Servers of `tusk ingest` over a local cluster."""
import urllib.request
from typing import Self

from local_cluster import LocalCluster, set_flags
from waiting import wait_until


class Server:
    """Runs as long as a `with`, on the address of the cluster's subnet that ends with `number`."""

    def __init__(self, cluster: LocalCluster, number: int, settings: dict[str, str] | None = None) -> None:
        self.cluster, self.host = cluster, f"{cluster.subnet}.{number}"
        self.address, self.log = f"{self.host}:9060", cluster.directory / f"logs/ingest-{number}.log"
        self.settings = {"ingest.address": self.address, "ingest.http_address": f"{self.host}:9061"} | (settings or {})

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> None:
        self.process = self.cluster.spawn("tusk", "ingest", *set_flags(self.settings), log=self.log)
        try:
            wait_until(self.ready, "tusk ingest is ready", interval=0.05)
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
