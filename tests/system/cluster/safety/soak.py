"""Runs all services with retention periods and token lifetimes of seconds, while every machine is replaced in turn. Totals must agree, and nothing may grow.

usage: tests/harness/python tests/system/cluster/safety/soak.py [--minutes 45] [--keep]
"""
from __future__ import annotations

import argparse
import collections
import concurrent.futures
import contextlib
import itertools
import shutil
import statistics
import sys
import threading
import time
from pathlib import Path

from coordinator_group import MEMBER_PORT, Coordinators, addresses
from free_subnet import free_subnet
from local_cluster import CommandFailed, LocalCluster, set_flags
from services import Service, all_services
from waiting import wait_until

SETTINGS = {"undo.keep": "60s", "autovacuum.interval": "30s", "mapreduce.job_history": "60s", "mapreduce.history_age": "60s", "dfs.snapshot_interval": "60s",
            "jobtracker.snapshot_bytes": "1m", "scheduler.snapshot_bytes": "1m", "coordination.snapshot_every": "1m",
            "dfs.audit_file_bytes": "1m", "dfs.audit_files": "2"}
MACHINES = ("node1", "master1", "node2", "master2", "node3", "master3", "gateway")
TOKEN_SECONDS, SAMPLE_SECONDS, WRITE_SECONDS = 60, 15, 5
# The median of the last third may be this much above that of the second. Steady growth from nothing gives 1.67.
MAX_GROWTH = 1.2


def replace(cluster: LocalCluster, coordinators: Coordinators, machine: str) -> None:
    """The machine returns with empty disks."""
    if machine.startswith("node"):
        cluster.kill(machine)
        shutil.rmtree(cluster.directory / "data" / machine)
        (cluster.directory / "data" / machine / "datanode").mkdir(parents=True)
        (cluster.directory / "data" / machine / "datanode/new-disk").touch()
    elif machine == "gateway":
        for name in "sqlgateway", "ingest", "console":
            cluster.kill(name)
    else:
        for role in "namenode", "jobtracker", "scheduler":
            cluster.tusk("cluster", "replace", role + machine[-1])
        for old in cluster.directory.glob("data/*.replaced"):
            shutil.rmtree(old)
        coordinators.replace(int(machine[-1]) - 1)
    cluster.restart("down")


def measure(cluster: LocalCluster, coordinators: Coordinators) -> collections.Counter[str]:
    """The stream's output is its user's to delete, and does not count."""
    everything, output = ([int(word) for word in line.split()[:3]] for line in cluster.tusk("dfs", "-count", "/", "/user/streamer/out").splitlines())
    sizes = collections.Counter({name: whole - part for name, whole, part in zip(("directories", "files", "DFS bytes"), everything, output, strict=True)})
    sizes["disk KiB"] = int(cluster.run("du", "-sk", cluster.directory / "data").stdout.split()[0])
    waiting = [process["pid"] for process in cluster.processes().values()] + [process.pid for process in coordinators.others.values()]
    while waiting:
        process = Path(f"/proc/{waiting.pop()}")
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            status = dict(line.split(":", 1) for line in (process / "status").read_text().splitlines())
            sizes.update({"memory KiB": int(status.get("RssAnon", "0").split()[0]), "threads": int(status["Threads"]), "descriptors": len(list((process / "fd").iterdir()))})
            waiting += [child for children in process.glob("task/*/children") for child in children.read_text().split()]
    return sizes


def keep_writing(service: Service, stop: threading.Event) -> None:
    def advanced() -> bool:
        service.advance()
        return True

    while not stop.wait(WRITE_SECONDS):
        wait_until(advanced, f"a write of {service.name}", interval=2, retry_on=(CommandFailed,))
        if service.written % 20 == 0:
            service.await_total()
    service.await_total()


def keep_renewing(services: list[Service], stop: threading.Event) -> None:
    while not stop.wait(TOKEN_SECONDS / 6):
        for service in services:
            service.renew_token(TOKEN_SECONDS)


def soak(cluster: LocalCluster, coordinators: Coordinators, seconds: float, writers: list[concurrent.futures.Future[None]]) -> list[collections.Counter[str]]:
    """Each third of the time replaces every machine once, so that the thirds are comparable."""
    samples: list[collections.Counter[str]] = []
    start, turns = time.monotonic(), 3 * len(MACHINES)
    for turn, machine in zip(range(1, turns + 1), itertools.cycle(MACHINES)):
        replace(cluster, coordinators, machine)
        while True:
            if concurrent.futures.wait(writers, SAMPLE_SECONDS, concurrent.futures.FIRST_EXCEPTION).done:
                return samples
            samples.append(measure(cluster, coordinators))
            if time.monotonic() > start + seconds * turn / turns:
                break
        print(f"{time.monotonic() - start:5.0f} s, after {machine}: {dict(samples[-1])}", flush=True)
    return samples


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=45)
    parser.add_argument("--keep", action="store_true", help="keep the cluster's directory")
    options = parser.parse_args()
    stop_writing, stop_renewing = threading.Event(), threading.Event()
    subnet = free_subnet()
    flags = set_flags(SETTINGS | {"coordination.service": ",".join(addresses(subnet, MEMBER_PORT))})
    with (all_services(*flags, nodes=3, subnet=subnet) as (cluster, services), contextlib.closing(Coordinators(cluster)) as coordinators,
          concurrent.futures.ThreadPoolExecutor(len(services) + 1) as pool):
        cluster.keep = options.keep
        coordinators.grow()
        for service in services:
            service.advance()
            service.await_total()
        renewer = pool.submit(keep_renewing, services, stop_renewing)
        writers = [pool.submit(keep_writing, service, stop_writing) for service in services]
        try:
            samples = soak(cluster, coordinators, options.minutes * 60, writers)
        finally:
            stop_writing.set()
            concurrent.futures.wait(writers)
            stop_renewing.set()
        for thread in renewer, *writers:
            thread.result()
        print("the totals agree:", {service.name: service.written for service in services})
    third = len(samples) // 3
    growth = {name: statistics.median(one[name] for one in samples[-third:]) / statistics.median(one[name] for one in samples[third:-third]) for name in samples[0]}
    print("growth:", {name: round(factor, 2) for name, factor in growth.items()})
    return int(max(growth.values()) > MAX_GROWTH)


if __name__ == "__main__":
    sys.exit(main())
