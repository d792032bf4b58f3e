"""Starts a cluster, its clients, and who kills; at the end compares all tables with what the clients know, also as the package deltalake reads them."""
from __future__ import annotations

import argparse
import secrets
import sys
import time

from deltalake import DeltaTable
from findings import Run
from killer import Killer
from local_cluster import LocalCluster
from reader import Reader
from session import Session
from tables import create_tables
from waiting import wait_until
from writer import Writer


def compare_with_deltalake(run: Run, cluster: LocalCluster, session: Session) -> None:
    warehouse = cluster.tusk("config", "sql.warehouse").split()[1]
    for table, column in (("ledger", "value"), ("batches", "row"), ("heads", "size"), ("left_side", "amount"), ("right_side", "amount")):
        # The temporary file of a killed writer can vanish between the listing and its copy.
        get = ("tusk", "dfs", "-get", "-f", f"{warehouse}/public/{table}", cluster.scratch)
        wait_until(lambda get=get: cluster.run(*get).returncode == 0, f"a copy of the table {table}")
        values = DeltaTable(str(cluster.scratch / table)).to_pyarrow_table(columns=[column], engine="datafusion").column(column).to_pylist()
        found = session.read(f"SELECT count(*), coalesce(sum({column}), 0) FROM {table}")[0]
        if (len(values), sum(values)) != (int(found[0]), int(found[1])):
            run.found(f"deltalake reads {len(values)} rows with the sum {sum(values)} from {table}, the gateway {found[0]} with {found[1]}")


def main() -> None:
    parser = argparse.ArgumentParser(prog="tests/system/sql/kills/run")
    parser.add_argument("--kills", type=int, default=20, help="go on until so many processes were killed")
    parser.add_argument("--seconds", type=float, default=0, help="at most so long; 0: no limit")
    parser.add_argument("--seed", type=int, default=0, help="0: random, printed")
    parser.add_argument("--clients", type=int, default=4)
    options = parser.parse_args()
    seed = options.seed or secrets.randbelow(1_000_000_000) + 1
    print(f"seed {seed}", flush=True)

    run = Run()
    with LocalCluster() as cluster:
        address, _ = cluster.sql_address()
        session = Session(run, address, "ann")
        create_tables(session, options.clients)
        clients = [Writer(run, address, number, seed) for number in range(options.clients)]
        readers = [Reader(run, address, number, seed, options.clients) for number in range(2)]
        for thread in [*clients, *readers]:
            thread.start()
        killer, begin = Killer(run, cluster, seed), time.monotonic()
        while killer.kills < options.kills:
            killer.wait()
            if run.stopping.is_set():
                break
            before = killer.kills
            killer.strike()
            if killer.kills // 50 > before // 50:
                print(f"{killer.kills} processes killed after {time.monotonic() - begin:.0f} s, {run.changes} changes answered", flush=True)
            if options.seconds and time.monotonic() - begin > options.seconds:
                break
        run.stopping.set()
        for thread in [*clients, *readers]:
            thread.join(timeout=300)
            if thread.is_alive():
                run.found(f"{thread.name} has had no answer for 300 s")
        if not run.findings:
            compare_with_deltalake(run, cluster, session)
        for what, count in sorted(run.counts.items()):
            print(f"{count:7} {what}")
        for what, count in run.errors.most_common(20):
            print(f"{count:7} refused: {what}")
        print(f"{killer.kills} processes killed, {len(run.findings)} findings, seed {seed}")
        cluster.keep = bool(run.findings)
        cluster.stop()
    sys.exit(1 if run.findings else 0)


if __name__ == "__main__":
    main()
