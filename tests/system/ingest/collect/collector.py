"""A local cluster with its ingest server, and collectors that send into it."""
import contextlib
import json
import socket
import subprocess
from collections.abc import Iterator
from typing import Self

from local_cluster import LocalCluster
from waiting import wait_until


def lines_in(cluster: LocalCluster, folder: str) -> list[str]:
    """Of all its files, in the order of their names; none while there is no file."""
    return cluster.run("tusk", "dfs", "-cat", f"{folder}/*").stdout.split("\n")[:-1]


def records_in(cluster: LocalCluster, folder: str) -> list[dict[str, object]]:
    return [json.loads(line) for line in lines_in(cluster, folder)]


class IngestServer:
    def __init__(self, cluster: LocalCluster, *settings: str) -> None:
        self.cluster, self.words = cluster, [word for setting in settings for word in ("--set", setting)]

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> None:
        said = self.cluster.directory / "logs/ingest.log"
        self.process = self.cluster.spawn("tusk", "ingest", *self.words, log=said)

        def listens() -> bool:
            assert self.process.poll() is None, said.read_text()[-2000:]
            with socket.socket() as probe:
                return probe.connect_ex((f"{self.cluster.subnet}.250", 9061)) == 0

        wait_until(listens, "tusk ingest listens")

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


class Collector:
    """With one flow, which has its name and sends to /logs/NAME; with `columns` into a new table NAME."""

    def __init__(self, cluster: LocalCluster, name: str, flow: str, general: str = "", columns: str = "") -> None:
        self.cluster, self.folder, self.target = cluster, cluster.scratch / name, f"/logs/{name}"
        self.folder.mkdir()
        self.settings = self.folder / "collect.toml"
        self.name = name
        if columns:
            cluster.csv_rows(f"CREATE TABLE {name} {columns}")
            self.target = f"/user/tusk/warehouse/public/{name}"
        where = f'table = "public.{name}"' if columns else f'to = "{self.target}"'
        self.settings.write_text(f'spool = "spool"\n{general}\n[flows.{name}]\n{where}\n{flow}\n')

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> None:
        self.process = self.cluster.spawn("tusk", "collect", self.settings, log=self.folder / "said")

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def stop(self) -> None:
        self.process.terminate()
        assert self.process.wait(30) == 0, self.said()

    def said(self) -> str:
        return (self.folder / "said").read_text()

    def once(self, *words: str, code: int = 0, stdin: str = "") -> subprocess.CompletedProcess[str]:
        return self.cluster.expect("tusk", "collect", *words, "--once", self.settings, code=code, stdin=stdin)


@contextlib.contextmanager
def ingest_cluster(*flags: str) -> Iterator[LocalCluster]:
    """A cluster whose clients know the address of its IngestServer."""
    cluster = LocalCluster(*flags)
    cluster.env = {"TUSK_INGEST_ADDRESS": f"{cluster.subnet}.250:9060", "TUSK_INGEST_HTTP_ADDRESS": f"{cluster.subnet}.250:9061",
                   "XDG_STATE_HOME": str(cluster.scratch / "state")}
    with cluster:
        yield cluster
        cluster.stop()
