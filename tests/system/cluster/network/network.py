"""Runs the parts of tests/system/cluster/network/run, inside namespaces that it has made."""

import argparse
import random
import subprocess
import sys
from pathlib import Path

import balancers
import commands
import faults


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/system/cluster/network/run")
    parser.add_argument("part", nargs="?", choices=["balancers", "faults", "commands"], help="only this one")
    parser.add_argument("--work", type=Path, required=True, help=argparse.SUPPRESS)
    parser.add_argument("--rounds", type=int, default=2, help="how often each fault is planted")
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    options = parser.parse_args()
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    tusk = Path("build/release/bin/tusk").resolve()
    results = []
    if options.part in (None, "balancers"):
        results.append(balancers.run(tusk, options.work))
    if options.part != "balancers":
        cluster = faults.Testbed(tusk, options.work)
        if options.part != "commands":
            results.append(faults.run(cluster, options.rounds, options.seed))
        if options.part != "faults":
            results.append(commands.run(cluster))
    passed, failed = (sum(column) for column in zip(*results, strict=True))
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
