"""The main program of tests/faults/chaos/masters/run."""
from __future__ import annotations

import argparse
import random
import sys
import time
from collections import Counter
from pathlib import Path

from findings import Run
from loads import SERVICES, FileLoad, Loads
from master_faults import Faults
from terms import Terms
from testbed import MASTER_HOSTS, Testbed

KINDS = ["files", "jobs", "sql", "ingest"]


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/faults/chaos/masters/run")
    parser.add_argument("--work", type=Path, required=True)
    parser.add_argument("--kills", type=int, default=20)
    parser.add_argument("--partitions", type=int, default=5)
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--loads", default=",".join(KINDS))
    parser.add_argument("--bin", type=Path, required=True)
    options = parser.parse_args()
    kinds = options.loads.split(",")
    if "files" not in kinds or not set(kinds) <= set(KINDS):
        parser.error("--loads takes files, and any of jobs, sql and ingest")
    print(f"seed {options.seed}", flush=True)

    run, testbed = Run(), Testbed(options.bin, options.work, MASTER_HOSTS)
    testbed.start_all(MASTER_HOSTS, sorted({name for kind in kinds for name in SERVICES.get(kind, [])}))
    files, loads, terms = FileLoad(run, testbed.programs, options.work, options.seed), Loads(run, testbed, options.seed, kinds), Terms(testbed)
    faults = Faults(testbed, terms, files.await_progress, options.seed)
    plan = [False] * options.kills + [True] * options.partitions
    faults.random.shuffle(plan)
    planted: Counter[str] = Counter()
    begin = time.monotonic()
    for number, is_partition in enumerate(plan, 1):
        if run.findings:
            break
        planted[faults.strike(is_partition)] += 1
        if number % 25 == 0:
            print(f"{number} of {len(plan)} faults after {time.monotonic() - begin:.0f} s", flush=True)

    loads.finish()
    files.finish()
    for name in testbed.daemons:
        testbed.check_alive(name)
    print(terms.check_logs())
    testbed.tusk("haadmin", "status", "--wait", "120")
    if run.errors:
        run.found(f"{run.errors.total()} statements or loads saw an error instead of a pause")
    print(", ".join(f"{count} {name}" for name, count in planted.most_common()))
    print(f"{planted.total()} faults in {time.monotonic() - begin:.0f} s, {len(run.findings)} findings, seed {options.seed}")
    return 1 if run.findings else 0


if __name__ == "__main__":
    sys.exit(main())
