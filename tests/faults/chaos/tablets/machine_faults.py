"""Rows stay linearizable, and no acknowledged write is lost, through partitions and power cuts. usage: machine_faults.py DIRECTORY FAULTS"""
import signal
import sys
import time
from collections import Counter
from pathlib import Path

from bigtable import status_of
from local_cluster import seeded_random
from machines import NAMES, ROLES, Machines
from test_faults import SMALL
from waiting import wait_until
from workload import LIST_ROWS, Workload, retry

WEIGHTS = {"kill": 3, "power of one": 3, "power of all": 2, "isolate": 2, "mute": 1, "cut a link": 1}


def partition(machines, links, rng):
    """Clients reach all machines meanwhile, so a server that has lost its tablets is asked for their rows."""
    for source, target in links:
        machines.hosts[source].cut(machines.hosts[target])
    # The long ones outlast a server's session.
    time.sleep(rng.choice([rng.uniform(0.1, 2), rng.uniform(5, 8)]))
    for source, target in links:
        machines.hosts[source].heal(machines.hosts[target])


def inject(machines, fault, rng, counts):
    victim, *others = rng.sample(NAMES, len(NAMES))
    print(time.strftime("%T"), fault, victim, flush=True)
    counts[fault] += 1
    if fault == "kill":
        machines.kill([victim], [rng.choice(ROLES)])
    elif fault.startswith("power"):
        names = NAMES if fault == "power of all" else [victim]
        machines.kill(names)
        counts["disks that lost writes"] += sum(machines.disks[name].cut_power() for name in names)
    else:
        links = [(victim, other) for other in (others[:1] if fault == "cut a link" else others)]
        partition(machines, links if fault == "mute" else links + [link[::-1] for link in links], rng)
    machines.start_missing()


def main():
    # The first process of a PID namespace would ignore the signal.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    machines, rng, counts = Machines(Path(sys.argv[1]), SMALL), seeded_random("machines"), Counter()
    wait_until(lambda: machines.start_missing() or status_of(machines, 1)["servers"] == len(NAMES), "all servers", retry_on=(OSError,))
    workload = Workload(machines, (b"50", b"a0"))
    try:
        workload.start(rng)
        for fault in rng.choices(list(WEIGHTS), list(WEIGHTS.values()), k=int(sys.argv[2])):
            # The other faults hit a cluster that is still recovering.
            if rng.random() < 0.7:
                workload.await_progress()
            workload.burst()
            time.sleep(rng.uniform(0, 0.1))
            inject(machines, fault, rng, counts)
        workload.await_progress()
    finally:
        workload.end()
    inject(machines, "power of all", rng, counts)
    retry(lambda: workload.scan(workload.tables[1], rng))
    for key in LIST_ROWS:
        retry(lambda key=key: workload.begin_read(workload.tables[2], key)())
    assert not workload.violations(), workload.violations()
    assert counts["disks that lost writes"] > 0, "the power cuts have had no effect"
    print(f"survived {dict(counts)}, with {machines.count_logged('split tablet')} splits and {workload.steps} requests")


if __name__ == "__main__":
    main()
