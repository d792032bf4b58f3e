"""What tests/system/ingest/write_api/kills runs: a cluster, the server, writers, a reader, and who kills."""
import argparse
import getpass
import secrets
import sys
import time
from contextlib import closing
from pathlib import Path

from findings import Run
from ingest_server import Server
from local_cluster import LocalCluster, set_flags
from producer import TABLE
from producers import Producers
from session import Session
from strikes import PATIENCE, Strikes
from watcher import Watcher

# Everything quick, as in tests/faults/chaos: a daemon that is back is soon of use, and rows are often moved.
CLUSTER_SETTINGS = {"dfs.heartbeat_interval": "100ms", "dfs.replication_interval": "200ms", "dfs.pending_replication_timeout": "5s"}
SERVER_SETTINGS = {"ingest.move_interval": "300ms"}


def torment(run: Run, server: Server, folder: Path, seed: int, kills: int) -> None:
    session = Session(run, server.cluster.sql_address()[0], getpass.getuser())
    session.connect().execute(f"CREATE TABLE {TABLE} (writer integer NOT NULL, n bigint NOT NULL, note text)")
    producers = Producers(run, server.address, folder, seed)
    watcher, strikes, begin = Watcher(run, session, producers, seed), Strikes(run, server, producers, seed), time.monotonic()
    try:
        watcher.start()
        strikes.wait_for_rows()
        while strikes.kills < kills and not run.findings:
            before = strikes.kills
            strikes.strike()
            strikes.wait_for_rows()
            if strikes.kills // 50 > before // 50:
                print(f"{strikes.kills} processes killed after {time.monotonic() - begin:.0f} s, {sum(producers.visible())} rows", flush=True)
        if not run.findings:
            producers.finish(PATIENCE)
    finally:
        run.stopping.set()
        producers.kill()
    watcher.join(2 * PATIENCE)
    if watcher.is_alive():
        run.found(f"a SELECT has had no answer for {2 * PATIENCE} s")
    if not run.findings:
        server.stop()
        watcher.look()
        sent = [progress.sent for progress in producers.progress()]
        if watcher.seen != sent:
            run.found(f"at the end the writers have {watcher.seen} rows, and have sent {sent}")
    if run.findings:
        print(f"the last kills (UTC): {', '.join(strikes.history[-6:])}")
    print(f"{strikes.kills} processes killed in {time.monotonic() - begin:.0f} s; rows of the writers: {watcher.seen}")


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/system/ingest/write_api/kills")
    parser.add_argument("--kills", type=int, default=40, help="go on until so many processes were killed")
    parser.add_argument("--seed", type=int, default=0, help="0: random, printed")
    options = parser.parse_args()
    seed = options.seed or secrets.randbelow(1_000_000_000) + 1
    print(f"seed {seed}", flush=True)

    run = Run()
    cluster = LocalCluster(*set_flags(CLUSTER_SETTINGS))
    with closing(cluster):
        try:
            cluster.start()
            with Server(cluster, 253, SERVER_SETTINGS) as server:
                torment(run, server, cluster.scratch, seed, options.kills)
            cluster.stop()
        except (AssertionError, TimeoutError) as error:  # a daemon that does not start or stop
            run.found(str(error))
        cluster.keep = bool(run.findings)
        for what, count in sorted(run.counts.items()):
            print(f"{count:7} {what}")
        for what, count in run.errors.most_common(20):
            print(f"{count:7} refused: {what}")
    print(f"seed {seed}: {len(run.findings)} findings\n{int(not run.findings)} passed, {int(bool(run.findings))} failed")
    return 1 if run.findings else 0


if __name__ == "__main__":
    sys.exit(main())
