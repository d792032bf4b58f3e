"""Compares changes and transactions with PostgreSQL; see ../changes."""

import argparse
import random
import sys
from collections import Counter
from contextlib import ExitStack

from change_schedules import TWO_TABLES, random_schedule
from change_sequences import STATEMENTS, run_sequence
from interleavings import NEEDLESS_CONFLICTS
from outcomes import MismatchError, exceeds_ceiling, prepare
from server_options import add_server_options, open_servers
from simultaneous_commits import compare_simultaneous
from sql_servers import Client, Server

MOST_REFUSED_PERCENT = 0.3
MOST_NEEDLESS_CONFLICTS_PERCENT = 8


def connect(server: Server, default_settings: bool) -> list[Client]:
    clients = [server.connect() for _ in range(3)]
    for client in clients:
        prepare(client, "SET lock_timeout = '10ms'")
        if not default_settings:
            prepare(client, "SET tusk.enforce_keys = on; SET tusk.strict_reads = on")
    return clients


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 31), help="of the first case; the others count up from it")
    parser.add_argument("--sequences", type=int, default=200)
    parser.add_argument("--schedules", type=int, default=200)
    parser.add_argument("--simultaneous", type=int, default=0, help="schedules whose commits are sent at the same moment")
    parser.add_argument("--kills", type=int, default=0, help="such schedules in which the gateway is killed")
    add_server_options(parser)
    options = parser.parse_args()
    print(f"seed {options.seed}", flush=True)
    if options.kills and options.tusk:
        parser.error("--kills needs the test's own cluster; leave out --tusk")
    counts = {"sequence": options.sequences, "schedule": options.schedules, "simultaneous": options.simultaneous, "kill": options.kills}
    cases = [(kind, options.seed + n) for kind, count in counts.items() for n in range(count)]
    notes: Counter[str] = Counter()
    failed = 0
    with ExitStack() as stack:
        ours, peer = open_servers(options, stack)
        tusk, postgres = connect(ours, options.default_settings), connect(peer, options.default_settings)
        kills = (ours.cluster, lambda: connect(ours, options.default_settings)) if ours.cluster else None
        for kind, seed in cases:
            log: list[str] = []
            try:
                if kind == "sequence":
                    run_sequence(seed, tusk[0], postgres[0], log, notes, options.default_settings)
                elif kind in ("simultaneous", "kill"):
                    compare_simultaneous(seed, tusk, postgres, log, notes, kills if kind == "kill" else None)
                else:
                    TWO_TABLES.compare(random_schedule(seed, repeats_keys=not options.default_settings), tusk, postgres, log, notes)
            except MismatchError as mismatch:
                failed += 1
                print(f"FAILED: {kind} {seed}: {mismatch}", *(f"    {sql};" for sql in log), sep="\n", flush=True)
    for note, count in notes.most_common():
        print(f"{count} x {note}")
    passed, refused = len(cases) - failed, sum(count for note, count in notes.items() if note.startswith("refused"))
    failed += exceeds_ceiling("refused statements", refused, options.sequences * STATEMENTS, MOST_REFUSED_PERCENT)
    failed += exceeds_ceiling("schedules with a needless conflict", notes[NEEDLESS_CONFLICTS], options.schedules, MOST_NEEDLESS_CONFLICTS_PERCENT)
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


sys.exit(main())
