#!/usr/bin/env python3
"""Prints how far a build is, and an estimate of the time left.

Steps differ a hundredfold in length, so each compilation is weighted by the size of its sources.
usage: build_time_left.py PLAN     PLAN: the output of `ninja -n -v`, written into the build directory just before the build
"""
import math
import re
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# The headers of a compilation take about as long as this much source.
HEADER_BYTES = 30_000
MIN_SHARE_FOR_ESTIMATE = 0.05


def weight(source: Path) -> int:
    """A batch counts with the sources that it includes. A generated source may not exist yet."""
    if source.suffix != ".cc" or not source.exists():
        return HEADER_BYTES
    included = [ROOT / name for name in re.findall(r'^#include "(.*\.cc)"', source.read_text(errors="replace"), re.MULTILINE)]
    return HEADER_BYTES + sum(file.stat().st_size for file in [source, *included] if file.exists())


def describe(done: int, total: int, seconds: float) -> str:
    if total == 0:
        return f"running for {seconds:.0f} s"
    progress = f"{100 * done // total} % after {seconds:.0f} s"
    if done < total * MIN_SHARE_FOR_ESTIMATE:
        return progress
    minutes_left = max(1, math.ceil(seconds * (total - done) / done / 60))
    return f"{progress}, about {minutes_left} min left"


def main() -> None:
    plan = Path(sys.argv[1])
    start = plan.stat().st_mtime
    done = total = 0
    for object_name, source in re.findall(r" -o (\S+) -c (.+)", plan.read_text()):
        cost = weight(plan.parent / source.strip("'\""))
        total += cost
        object_file = plan.parent / object_name
        if object_file.exists() and object_file.stat().st_mtime >= start:
            done += cost
    print("build:", describe(done, total, time.time() - start))


if __name__ == "__main__":
    main()
