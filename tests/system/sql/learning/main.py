"""Runs the checks of this directory on one cluster. See `run`."""
import argparse
import sys
import time
import traceback

import cases
import psycopg
import selection
import statements
import tasks
from local_cluster import SUBNET, LocalCluster
from session import CHECKS, Session

assert cases and statements and tasks, "importing them registers their checks"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("names", nargs="*")
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--subnet", default=SUBNET)
    arguments = parser.parse_args()
    chosen = [check for check, quick in CHECKS
              if (quick or not arguments.quick) and (not arguments.names or any(name in check.__name__ for name in arguments.names))]
    selection.require_matches(arguments.names, (check.__name__ for check in chosen))
    failed = 0
    with LocalCluster("--set", "sql.worker_memory=512m", nodes=2, subnet=arguments.subnet) as cluster:
        for check in chosen:
            begun = time.monotonic()
            try:
                with Session(cluster) as session:
                    session.run(f"CREATE SCHEMA {check.__name__}; SET search_path = {check.__name__}, public")
                    check(session)
                print(f"ok      {check.__name__} ({time.monotonic() - begun:.1f} s)", flush=True)
            except (AssertionError, ValueError, KeyError, psycopg.Error):
                failed += 1
                print(f"FAILED  {check.__name__}\n{traceback.format_exc()}", flush=True)
    print(f"{len(chosen) - failed} passed, {failed} failed")
    return 1 if failed or not chosen else 0


if __name__ == "__main__":
    sys.exit(main())
