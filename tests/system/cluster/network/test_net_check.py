"""Plants faults into the network of a cluster of five machines: `tusk net check` must name each, and nothing else; how long it takes is told."""

import os
import random
import subprocess
from collections.abc import Callable
from pathlib import Path

from five_machines import WORKERS, FiveMachines
from hosts import Host
from waiting import wait_until

ROUNDS = int(os.environ.get("TUSK_TEST_ROUNDS", "2"))  # how often each fault is planted
NAMED = 0.95  # share of the faults

# Each plants its fault on hosts it is given; answers the kind that must be named, the subjects that would be right, and how to heal it.
Plant = Callable[[FiveMachines, Host, Host], tuple[str, set[str], Callable[[], None]]]


def closed_port(cluster: FiveMachines, a: Host, _: Host) -> tuple[str, set[str], Callable[[], None]]:
    daemon = cluster.daemons[f"{a.name}/datanode"]
    daemon.end()
    return "port-closed", {f"{a.name}/datanode"}, daemon.start


def partition(_: FiveMachines, a: Host, b: Host) -> tuple[str, set[str], Callable[[], None]]:
    a.cut(b)
    b.cut(a)

    def heal() -> None:
        a.heal(b)
        b.heal(a)

    return "partition", {f"{a.name} and {b.name}", f"{b.name} and {a.name}"}, heal


def one_way(_: FiveMachines, a: Host, b: Host) -> tuple[str, set[str], Callable[[], None]]:
    a.cut(b)
    return "one-way", {f"{a.name} to {b.name}"}, lambda: a.heal(b)


def rate_limit(_: FiveMachines, a: Host, __: Host) -> tuple[str, set[str], Callable[[], None]]:
    a.run("tc qdisc replace dev eth0 root tbf rate 10mbit burst 32kb latency 50ms")
    return "slow-link", {a.name}, lambda: a.run("tc qdisc del dev eth0 root")


def wrong_clock(cluster: FiveMachines, a: Host, _: Host) -> tuple[str, set[str], Callable[[], None]]:
    daemon = cluster.daemons[f"{a.name}/datanode"]
    library = cluster.work / "clock_ahead.so"
    daemon.end()
    subprocess.run(["cc", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("clock_ahead.c")], check=True)
    daemon.start({"LD_PRELOAD": str(library), "CLOCK_AHEAD_SECONDS": "60"})
    wait_until(cluster.answers, "the DataNode with a wrong clock runs", 20)

    def heal() -> None:
        daemon.end()
        daemon.start()

    return "clock", {a.name}, heal


def wrong_name(_: FiveMachines, a: Host, b: Host) -> tuple[str, set[str], Callable[[], None]]:
    right = a.names.read_text()
    other = next(line.split()[0] for line in right.splitlines() if line.split()[1] not in ("localhost", "master", a.name, b.name))
    a.names.write_text(right.replace(f"{b.address} {b.name}\n", f"{other} {b.name}\n"))

    def heal() -> None:
        a.names.write_text(right)

    return "wrong-name", {f"{b.name}/datanode", f"{b.name}/tasktracker"}, heal


FAULTS: list[Plant] = [closed_port, partition, one_way, rate_limit, wrong_clock, wrong_name]


def test_each_planted_fault_is_named_and_nothing_else(cluster: FiveMachines, rng: random.Random) -> None:
    findings, took = cluster.check()
    print(f"no fault: {len(findings)} findings after {took:.1f} s {findings or ''}")
    false_alarms = len(findings)
    named = planted = 0
    slowest = took
    for plant in FAULTS * ROUNDS:
        a, b = rng.sample(WORKERS, 2)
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
    assert named >= NAMED * planted and not false_alarms
