"""Checks the fencing: a term has one leader, and the terms that a worker obeys only rise, also across its restarts."""
from __future__ import annotations

import re
from typing import ClassVar

from testbed import WORKER_HOSTS, Testbed
from waiting import wait_until

# A worker logs this whenever it obeys an order of another term than the order before.
OBEYED = re.compile(r"obeys (?:the JobTracker of )?epoch (\d+)")


class Terms:
    WORKER_ROLES: ClassVar[dict[str, str]] = {"namenode": "datanode", "jobtracker": "tasktracker"}

    def __init__(self, testbed: Testbed) -> None:
        self.testbed = testbed
        self.leaders: dict[tuple[str, int], str] = {}
        self.fences: dict[str, int] = {}

    def observe(self, role: str) -> None:
        """Asks every master of this role whom it follows, and every worker for its fence."""
        for name in self.testbed.masters(role):
            group = self.testbed.status(name)["group"]
            if group["leader"]:
                first = self.leaders.setdefault((role, group["term"]), group["leader"])
                assert first == group["leader"], f"term {group['term']} has two leaders: {first}, and according to {name} {group['leader']}"
        for host in WORKER_HOSTS:
            self.fence_of(f"{host}/{self.WORKER_ROLES[role]}")

    def fence_of(self, worker: str) -> int:
        fence = int(self.testbed.status(worker)["epoch"])
        assert fence >= self.fences.get(worker, 0), f"{worker} had obeyed term {self.fences[worker]}, and now accepts term {fence}"
        self.fences[worker] = fence
        return fence

    def await_fenced(self, worker: str, leader: str) -> None:
        term = self.testbed.status(leader)["group"]["term"]
        wait_until(lambda: self.fence_of(worker) >= term, f"{worker} obeys term {term}", interval=0.03)

    def check_logs(self) -> str:
        changes = 0
        for worker in [f"{host}/{role}" for host in WORKER_HOSTS for role in self.WORKER_ROLES.values()]:
            terms = [int(term) for term in OBEYED.findall(self.testbed.log_file(worker).read_text(errors="replace"))]
            assert terms, f"the log of {worker} names no term that it obeyed"
            assert terms == sorted(terms), f"{worker} obeyed an old term: {terms}"
            changes += len(terms)
        return f"{len(self.leaders)} terms had one leader each, and workers changed to a term {changes} times, never to an older one"
