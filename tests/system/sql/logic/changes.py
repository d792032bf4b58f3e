"""Compares changes and transactions with PostgreSQL; see ../changes."""

import argparse
import random
import sys
from collections import Counter
from contextlib import ExitStack

from change_schedules import TWO_TABLES, random_schedule
from change_sequences import run_sequence
from outcomes import MismatchError, prepare
from server_options import add_server_options, open_servers


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 31), help="of the first case; the others count up from it")
    parser.add_argument("--sequences", type=int, default=200)
    parser.add_argument("--schedules", type=int, default=200)
    add_server_options(parser, "127.0.161")
    options = parser.parse_args()
    print(f"seed {options.seed}", flush=True)
    cases = [(kind, options.seed + n) for kind, count in (("sequence", options.sequences), ("schedule", options.schedules)) for n in range(count)]
    notes: Counter[str] = Counter()
    failed = 0
    with ExitStack() as stack:
        tusk, postgres = ([server.connect() for _ in range(3)] for server in open_servers(options, stack))
        for client in tusk + postgres:
            prepare(client, "SET tusk.enforce_keys = on; SET tusk.strict_reads = on; SET lock_timeout = '10ms'")
        for kind, seed in cases:
            log: list[str] = []
            try:
                if kind == "sequence":
                    run_sequence(seed, tusk[0], postgres[0], log, notes)
                else:
                    TWO_TABLES.compare(random_schedule(seed), tusk, postgres, log, notes)
            except MismatchError as mismatch:
                failed += 1
                print(f"FAILED: {kind} {seed}: {mismatch}", *(f"    {sql};" for sql in log), sep="\n", flush=True)
    for note, count in notes.most_common():
        print(f"{count} x {note}")
    print(f"{len(cases) - failed} passed, {failed} failed")
    return 1 if failed else 0


sys.exit(main())
