"""Who is killed when, by a seed. Only processes that the run has started."""
import contextlib
import os
import random
import signal
import time
from collections.abc import Callable
from datetime import UTC, datetime

from findings import Run
from ingest_server import Server
from killer import all_workers
from producer import HABITS
from producers import Producers
from waiting import poll

VICTIMS = {"server": 30, "writer": 27, "datanode": 21, "namenode": 12, "SQL worker": 10}
PATIENCE = 90  # seconds
EVERYONE_EVERY = 20  # kills, after which each writer must have got on


class Strikes:
    def __init__(self, run: Run, server: Server, producers: Producers, seed: int) -> None:
        self.run, self.server, self.cluster, self.producers, self.random = run, server, server.cluster, producers, random.Random(f"{seed} kills")
        self.kills, self.everyone_at, self.marks = 0, 0, [0] * len(HABITS)
        self.history: list[str] = []

    def wait_for_rows(self) -> None:
        """Until rows were acknowledged that were not when the last victim was back."""
        before = self.producers.visible()
        self.wait("no writer has got on", lambda now: now != before)
        if self.kills >= self.everyone_at:
            self.wait(f"not all writers have got on from {self.marks}", lambda now: all(new > old for new, old in zip(now, self.marks, strict=True)))
            self.marks, self.everyone_at = self.producers.visible(), self.kills + EVERYONE_EVERY

    def wait(self, complaint: str, holds: Callable[[list[int]], bool]) -> None:
        def is_over() -> bool:
            if self.run.stopping.is_set():
                return True
            self.producers.look()
            if not self.server.running():
                self.run.found(f"the server has ended by itself with {self.server.process.returncode}: {self.server.last_words()}")
                return True
            return holds(self.producers.visible())

        if not poll(is_over, PATIENCE, interval=0.02):
            self.run.found(f"{complaint} within {PATIENCE} s after kill {self.kills}: {self.producers.visible()}")

    def strike(self) -> None:
        """One victim; one time in three a second one, while the first is down or others recover from it."""
        victims = self.random.choices(list(VICTIMS), list(VICTIMS.values()), k=2 if self.random.random() < 1 / 3 else 1)
        choice, before, between, down = self.random.randrange(1 << 30), *(self.random.random() * 0.08 for _ in range(3))
        time.sleep(before)
        # A worker first: the cluster tells which there are only while all its daemons run.
        for number, victim in enumerate(sorted(dict.fromkeys(victims), key=lambda victim: victim != "SQL worker")):
            time.sleep(between * number)
            if self.kill(victim, choice):
                self.kills += 1
                self.run.count(f"killed: {victim}")
                self.history.append(f"{datetime.now(UTC):%H:%M:%S.%f} {victim}{f' {choice % self.cluster.nodes + 1}' if victim == 'datanode' else ''}")
        if {"server", "namenode", "datanode"} & set(victims):
            time.sleep(down)
        if {"namenode", "datanode"} & set(victims):
            self.cluster.restart("down")
        if "server" in victims:
            self.server.start()

    def kill(self, victim: str, choice: int) -> bool:
        match victim:
            case "server":
                self.server.kill()
            case "writer":
                self.producers.restart(choice % len(HABITS))
            case "datanode":
                self.cluster.kill(f"node{choice % self.cluster.nodes + 1}/datanode")
            case "namenode":
                self.cluster.kill("namenode")
            case "SQL worker":
                return self.kill_worker(choice % 20 / 1000)
        return True

    def kill_worker(self, delay: float) -> bool:
        """The one that answers the reader, as soon as it does: it moves rows first."""
        workers = all_workers(self.cluster)

        def kill_a_running_one() -> bool:
            for pid in workers:
                with contextlib.suppress(OSError), open(f"/proc/{pid}/stat") as stat:
                    if stat.read().rsplit(") ", 1)[1].startswith("R"):
                        time.sleep(delay)
                        os.kill(pid, signal.SIGKILL)
                        return True
            return False

        return poll(kill_a_running_one, 0.7, interval=0.005)
