"""Plants faults into the network of a cluster of five machines: `tusk net check` must name each, and nothing else; how long it takes is told."""

import json
import os
import random
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from hosts import Daemon, Host, make
from waiting import wait_until

WORKERS = ["w1", "w2", "w3", "w4"]
NAMED = 0.95  # share of the faults

Finding = dict[str, str]


class Testbed:
    """Five machines and their daemons, which are started one by one, because `tusk cluster start` has only one network namespace."""

    def __init__(self, tusk: Path, work: Path) -> None:
        self.tusk, self.work = tusk, work
        self.hosts = make(["master", *WORKERS], work)
        self.file = work / "tusk.toml"
        self.file.write_text(
            '[dfs]\nnamenode_address = "master:8020"\nnamenode_http_address = "master:9870"\n'
            '[mapreduce]\njobtracker_address = "master:8021"\njobtracker_http_address = "master:50030"\n'
        )
        os.environ["TUSK_CONF"] = str(self.file)
        self.daemons: dict[str, Daemon] = {}
        self.start("master", "namenode", "dfs.namenode_dir")
        self.start("master", "jobtracker", "mapreduce.jobtracker_dir")
        for name in WORKERS:
            self.start(name, "datanode", "dfs.datanode_dir", "dfs.datanode_host")
            self.start(name, "tasktracker", "mapreduce.tasktracker_dir", "mapreduce.tasktracker_host")
        self.clock = work / "clock_ahead.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", self.clock, "tests/system/cluster/network/clock_ahead.c"], check=True)
        wait_until(self.is_whole, "the cluster is whole", 30)

    def start(self, host: str, role: str, folder: str, *names: str) -> None:
        words: list[str | Path] = [self.tusk, role, "--conf", self.file, "--set", f"{folder}={self.work / host / role}"]
        for setting in (*names, "dfs.node_name") if names else ():
            words += ["--set", f"{setting}={host}"]
        self.daemons[f"{host}/{role}"] = Daemon(self.hosts[host], words, self.work / f"{host}-{role}.log")

    def check(self) -> tuple[list[Finding], float]:
        """What is wrong, without advice, and how long it took to find out."""
        begin = time.monotonic()
        answer = subprocess.run([self.tusk, "net", "check", "--json"], stdout=subprocess.PIPE, text=True, check=False)
        took = time.monotonic() - begin
        return [finding for finding in json.loads(answer.stdout)["findings"] if finding["weight"] != "advice"], took

    def answers(self) -> bool:
        """All daemons do; whether the cluster is well is another question."""
        return bool(self.doctor()["answering"] == len(self.daemons))

    def doctor(self) -> dict[str, Any]:
        answer = subprocess.run([self.tusk, "doctor", "--json", "--patience", "30000"], stdout=subprocess.PIPE, text=True, check=False)
        report: dict[str, Any] = json.loads(answer.stdout)
        return report

    def is_whole(self) -> bool:
        doctor = self.doctor()
        ill = [finding for finding in doctor["findings"] if finding["weight"] != "advice" and finding["kind"] != "space"]
        return doctor["answering"] == len(self.daemons) and not ill


# Each plants its fault on hosts it is given; answers the kind that must be named, the subjects that would be right, and how to heal it.
Plant = Callable[[Testbed, Host, Host], tuple[str, set[str], Callable[[], None]]]


def closed_port(cluster: Testbed, a: Host, _: Host) -> tuple[str, set[str], Callable[[], None]]:
    daemon = cluster.daemons[f"{a.name}/datanode"]
    daemon.end()
    return "port-closed", {f"{a.name}/datanode"}, daemon.start


def partition(_: Testbed, a: Host, b: Host) -> tuple[str, set[str], Callable[[], None]]:
    a.cut(b)
    b.cut(a)

    def heal() -> None:
        a.heal(b)
        b.heal(a)

    return "partition", {f"{a.name} and {b.name}", f"{b.name} and {a.name}"}, heal


def one_way(_: Testbed, a: Host, b: Host) -> tuple[str, set[str], Callable[[], None]]:
    a.cut(b)
    return "one-way", {f"{a.name} to {b.name}"}, lambda: a.heal(b)


def rate_limit(_: Testbed, a: Host, __: Host) -> tuple[str, set[str], Callable[[], None]]:
    a.run("tc qdisc replace dev eth0 root tbf rate 10mbit burst 32kb latency 50ms")
    return "slow-link", {a.name}, lambda: a.run("tc qdisc del dev eth0 root")


def wrong_clock(cluster: Testbed, a: Host, _: Host) -> tuple[str, set[str], Callable[[], None]]:
    daemon = cluster.daemons[f"{a.name}/datanode"]
    daemon.end()
    daemon.start({"LD_PRELOAD": str(cluster.clock), "CLOCK_AHEAD_SECONDS": "60"})
    wait_until(cluster.answers, "the DataNode with a wrong clock runs", 20)

    def heal() -> None:
        daemon.end()
        daemon.start()

    return "clock", {a.name}, heal


def wrong_name(_: Testbed, a: Host, b: Host) -> tuple[str, set[str], Callable[[], None]]:
    right = a.names.read_text()
    other = next(line.split()[0] for line in right.splitlines() if line.split()[1] not in ("localhost", "master", a.name, b.name))
    a.names.write_text(right.replace(f"{b.address} {b.name}\n", f"{other} {b.name}\n"))

    def heal() -> None:
        a.names.write_text(right)

    return "wrong-name", {f"{b.name}/datanode", f"{b.name}/tasktracker"}, heal


FAULTS: list[Plant] = [closed_port, partition, one_way, rate_limit, wrong_clock, wrong_name]


def run(cluster: Testbed, rounds: int, seed: int) -> tuple[int, int]:
    print(f"faults: seed {seed}")
    chance = random.Random(seed)
    findings, took = cluster.check()
    print(f"no fault: {len(findings)} findings after {took:.1f} s {findings or ''}")
    false_alarms = len(findings)
    named = planted = 0
    slowest = took
    for plant in FAULTS * rounds:
        a, b = chance.sample(WORKERS, 2)
        kind, subjects, heal = plant(cluster, cluster.hosts[a], cluster.hosts[b])
        findings, took = cluster.check()
        heal()
        right = [finding for finding in findings if finding["kind"] == kind and finding["subject"] in subjects]
        others = [finding for finding in findings if finding not in right]
        good = bool(right) and not others
        planted, named, slowest = planted + 1, named + good, max(slowest, took)
        print(f"{plant.__name__} ({a}, {b}): {'named' if good else 'NOT NAMED'} after {took:.1f} s {'' if good else findings}")
        wait_until(cluster.is_whole, "the cluster is whole again", 60)
    print(f"faults: {named} of {planted} named, {false_alarms} false alarms without one; the slowest check took {slowest:.1f} s")
    good = named >= NAMED * planted and not false_alarms
    return int(good), int(not good)
