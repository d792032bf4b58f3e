"""A local cluster with its ingest server, and collectors that send into it."""
import argparse
import json
import os
import pathlib
import random
import socket
import subprocess
import tempfile
import time
import traceback
from collections.abc import Callable
from typing import Self


def wait_until(what: str, holds: Callable[[], object], seconds: float = 60) -> None:
    end = time.monotonic() + seconds
    while not holds():
        assert time.monotonic() < end, f"not within {seconds} s: {what}"
        time.sleep(0.05)


class Cluster:
    def __init__(self, programs: pathlib.Path, work: pathlib.Path, subnet: str, *flags: str) -> None:
        self.program, self.work, self.subnet, self.flags = programs / "tusk", work, subnet, flags
        self.env = dict(os.environ, TUSK_CONF=str(work / "cluster/tusk.toml"), TUSK_INGEST_ADDRESS=f"{subnet}.250:9060",
                        TUSK_INGEST_HTTP_ADDRESS=f"{subnet}.250:9061", XDG_STATE_HOME=str(work / "state"))

    def __enter__(self) -> Self:
        self.control("start", "--nodes", "3", "--subnet", self.subnet, *self.flags)
        return self

    def __exit__(self, *_: object) -> None:
        self.control("stop")

    def tusk(self, *words: object, code: int = 0, given: str = "") -> subprocess.CompletedProcess[str]:
        done = subprocess.run([self.program, *map(str, words)], env=self.env, input=given, capture_output=True, text=True, check=False, timeout=180)
        assert done.returncode == code, f"tusk {words} ended with {done.returncode}: {done.stderr[-2000:]}"
        return done

    def control(self, verb: str, *words: str) -> None:
        self.tusk("cluster", verb, "--dir", self.work / "cluster", *words)

    def sql(self, statement: str) -> list[str]:
        """Its rows as CSV."""
        return self.tusk("sql", "--csv", "-c", statement).stdout.splitlines()[1:]

    def lines(self, folder: str) -> list[str]:
        """Of all its files, in the order of their names; none while there is no file."""
        done = subprocess.run([self.program, "dfs", "-cat", f"{folder}/*"], env=self.env, capture_output=True, text=True, check=False)
        return done.stdout.split("\n")[:-1]

    def records(self, folder: str) -> list[dict[str, object]]:
        return [json.loads(line) for line in self.lines(folder)]


class IngestServer:
    def __init__(self, cluster: Cluster, *settings: str) -> None:
        self.cluster, self.words = cluster, [word for setting in settings for word in ("--set", setting)]

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> None:
        said = self.cluster.work / "ingest.said"
        with said.open("a") as out:
            self.process = subprocess.Popen([self.cluster.program, "ingest", *self.words], env=self.cluster.env, stdout=out, stderr=out)

        def listens() -> bool:
            assert self.process.poll() is None, said.read_text()[-2000:]
            with socket.socket() as probe:
                return probe.connect_ex((f"{self.cluster.subnet}.250", 9061)) == 0

        wait_until("tusk ingest listens", listens)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


class Collector:
    """With one flow, which has its name and sends to /logs/NAME; with `columns` into a new table NAME."""

    def __init__(self, cluster: Cluster, name: str, flow: str, general: str = "", columns: str = "") -> None:
        self.cluster, self.folder, self.target = cluster, cluster.work / name, f"/logs/{name}"
        self.folder.mkdir()
        self.settings = self.folder / "collect.toml"
        self.name = name
        if columns:
            cluster.sql(f"CREATE TABLE {name} {columns}")
            self.target = f"/user/tusk/warehouse/public/{name}"
        where = f'table = "public.{name}"' if columns else f'to = "{self.target}"'
        self.settings.write_text(f'spool = "spool"\n{general}\n[flows.{name}]\n{where}\n{flow}\n')

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> None:
        with (self.folder / "said").open("a") as said:
            self.process = subprocess.Popen([self.cluster.program, "collect", self.settings], env=self.cluster.env, stdout=said, stderr=said)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def stop(self) -> None:
        self.process.terminate()
        assert self.process.wait(30) == 0, self.said()

    def said(self) -> str:
        return (self.folder / "said").read_text()

    def once(self, *words: str, code: int = 0, given: str = "") -> subprocess.CompletedProcess[str]:
        return self.cluster.tusk("collect", *words, "--once", self.settings, code=code, given=given)


def options_of(program: str, subnet: str) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog=program)
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 31))
    parser.add_argument("--only", default="", help="cases whose name has this")
    parser.add_argument("--subnet", default=subnet)
    parser.add_argument("--bin", type=pathlib.Path, default="build/release/bin")
    return parser


def run_cases(cases: list[Callable[[Cluster], str | None]], given: argparse.Namespace, *cluster_flags: str) -> int:
    cases = [case for case in cases if given.only in case.__name__]
    print(f"seed {given.seed}", flush=True)
    failed = 0
    with tempfile.TemporaryDirectory(prefix="tusk-test.") as work, Cluster(given.bin.resolve(), pathlib.Path(work), given.subnet, *cluster_flags) as cluster:
        for case in cases:
            try:
                print(f"ok: {case.__name__.replace('_', ' ')} {case(cluster) or ''}", flush=True)
            except (AssertionError, subprocess.SubprocessError):
                failed += 1
                print(f"FAILED: {case.__name__}\n{traceback.format_exc()}", flush=True)
    print(f"{len(cases) - failed} passed, {failed} failed")
    return 1 if failed else 0
