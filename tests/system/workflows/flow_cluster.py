"""A local cluster with schedulers, and what the tests of workflows ask it."""
from __future__ import annotations

import json
import os
import signal
import textwrap
import unittest
from contextlib import suppress
from pathlib import Path
from typing import Any, ClassVar

from local_cluster import LocalCluster
from waiting import wait_until

DAY = "2024-03-01"


def children_of(pid: int) -> list[int]:
    found: list[int] = []
    for file in Path(f"/proc/{pid}/task").glob("*/children"):
        with suppress(OSError):
            found += map(int, file.read_text().split())
    return found


def descendants_of(pid: int) -> list[int]:
    return [each for child in children_of(pid) for each in (child, *descendants_of(child))]


def kill_processes(pids: list[int]) -> int:
    killed = 0
    for pid in pids:
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
            killed += 1
    return killed


class FlowCluster(LocalCluster):
    def __init__(self, *flags: str, **options: Any) -> None:
        super().__init__("--flows", *flags, **options)

    def write(self, name: str, text: str) -> str:
        (self.scratch / f"{name}.toml").write_text(textwrap.dedent(text))
        return f"{name}.toml"

    def add(self, name: str, text: str, *flags: str, user: str | None = None) -> None:
        self.tusk("flow", "add", self.write(name, text), *flags, user=user)

    def runs(self, flow: str, user: str | None = None) -> list[dict[str, Any]]:
        return list(json.loads(self.tusk("flow", "status", flow, "--json", user=user))["runs"])

    def steps(self, flow: str, time: str = DAY, user: str | None = None) -> dict[str, dict[str, Any]]:
        run = json.loads(self.tusk("flow", "status", flow, time, "--json", user=user))["runs"][0]
        return {step["name"]: step for step in run["steps"]}

    def jobs(self) -> list[dict[str, Any]]:
        return list(json.loads(self.tusk("job", "list", "--all", "--json")))

    def await_log(self, flow: str, text: str) -> None:
        wait_until(lambda: text in self.run("tusk", "flow", "logs", flow).stdout, f"{text} in the log of {flow}")

    def pids(self, role: str) -> list[int]:
        processes = json.loads(self.run("tusk", "cluster", "status", "--json").stdout)
        return [process["pid"] for process in processes if process["role"] == role and process["running"]]

    def task_processes(self) -> list[int]:
        """The task hosts, their tasks, and all that those have started."""
        return [pid for tracker in self.pids("tasktracker") for pid in descendants_of(tracker)]

    def active_scheduler(self) -> str:
        def find() -> str | None:
            lines = self.run("tusk", "haadmin", "--scheduler", "-getAllServiceState").stdout.splitlines()
            address = next((line.split()[0] for line in lines if line.split()[-1:] == ["active"]), None)
            addresses = self.setting("scheduler.address").split(",")
            return None if address is None else "scheduler" + (str(addresses.index(address) + 1) if len(addresses) > 1 else "")
        return wait_until(find, "an active scheduler")


class FlowTest(unittest.TestCase):
    """Its cases share one cluster."""

    FLAGS: ClassVar[tuple[str, ...]] = ()
    NODES: ClassVar[int] = 1
    MASTERS: ClassVar[int] = 1
    cluster: ClassVar[FlowCluster]

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cls.enterClassContext(FlowCluster(*cls.FLAGS, nodes=cls.NODES, masters=cls.MASTERS))
