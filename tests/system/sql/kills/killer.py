"""Who is killed when, by a seed. Only processes of the cluster that the run has started."""
from __future__ import annotations

import json
import os
import random
import signal
import time
import urllib.request
from pathlib import Path

from findings import Run
from local_cluster import LocalCluster
from waiting import poll

# Everything a statement needs, most often what is nearest to it.
VICTIMS = {"worker at work": 45, "worker": 15, "all workers": 4, "sqlgateway": 14, "datanode": 8, "namenode": 10, "tasktracker": 4}


def changing_workers(cluster: LocalCluster) -> list[int]:
    """Those that run a statement which changes something."""
    try:
        with urllib.request.urlopen(f"http://{cluster.setting('sql.http_address')}/status.json", timeout=5) as page:
            status = json.load(page)
    except OSError:
        return []  # the gateway has just been killed
    changing = {one["session"] for one in status["statements"] if not one["query"].startswith("SELECT")}
    return [worker["process"] for worker in status["workers"] if worker["session"] in changing]


def all_workers(cluster: LocalCluster) -> list[int]:
    """All, also those that start."""
    gateway = cluster.processes()["sqlgateway"]["pid"]
    found = []
    for thread in Path(f"/proc/{gateway}/task").iterdir():
        try:
            found += [int(pid) for pid in (thread / "children").read_text().split()]
        except OSError:
            continue  # the thread has ended
    return sorted(found)


class Killer:
    def __init__(self, run: Run, cluster: LocalCluster, seed: int) -> None:
        self.run, self.cluster, self.random, self.kills = run, cluster, random.Random(f"{seed} kills"), 0

    def wait(self) -> None:
        """Until the clients have got on, however slow the machine is, and then for a part of a statement."""
        wanted = self.run.changes + self.random.randrange(8)
        poll(lambda: self.run.changes >= wanted or self.run.stopping.is_set(), 5, interval=0.01)
        self.run.stopping.wait(self.random.random() * 0.1)

    def strike(self) -> None:
        victim = self.random.choices(list(VICTIMS), list(VICTIMS.values()))[0]
        pause = self.random.random()
        if "worker" in victim:
            workers = changing_workers(self.cluster) if victim == "worker at work" else all_workers(self.cluster)
            for pid in workers if victim == "all workers" else self.random.sample(workers, min(1, len(workers))):
                self.kill_worker(pid, pause / 10 if victim == "worker at work" else 0)
            return
        name = victim if victim in ("sqlgateway", "namenode") else f"node{self.random.randrange(1, self.cluster.nodes + 1)}/{victim}"
        self.cluster.kill(name)
        self.count(victim)
        self.run.stopping.wait(pause)
        self.cluster.restart("down")

    def kill_worker(self, pid: int, halted: float) -> None:
        """One that is halted first has asked for something and never hears the answer: a commit, now and then."""
        try:
            if halted:
                os.kill(pid, signal.SIGSTOP)
                time.sleep(halted)
            os.kill(pid, signal.SIGKILL)
        except ProcessLookupError:
            return
        self.count("worker")

    def count(self, victim: str) -> None:
        self.kills += 1
        self.run.count(f"killed: {victim}")
