"""The time from sending a row to `tusk ingest` until a SELECT on a continuous view shows it, for tables of several sizes.

Rows are due at a fixed rate, and a row's time counts from when it was due. The time includes that of the SELECT.
"""

import argparse
import json
import subprocess
import time
from pathlib import Path

import psycopg
from local_cluster import LocalCluster
from waiting import wait_until

TICKS_PER_SECOND = 100
WARM_UP_SECONDS = 4


def measure(cluster: LocalCluster, connection: psycopg.Connection, size: int, groups: int, rate: int, seconds: int) -> dict[str, float]:
    def visible() -> int:
        row = connection.execute("SELECT coalesce(sum(readings), 0) FROM devices").fetchone()
        assert row is not None
        return int(row[0]) - size

    connection.execute(f"CREATE TABLE readings AS SELECT mod(n, {groups})::int AS device, n::bigint AS reading "
                       f"FROM generate_series(1, {size}) AS n".encode())
    connection.execute("CREATE MATERIALIZED VIEW devices WITH (refresh = 'continuous') AS "
                       "SELECT device, count(*) AS readings, max(reading) FROM readings GROUP BY device")
    wait_until(lambda: connection.execute("SELECT 1 FROM pg_continuous_views WHERE state = 'running'").fetchone(), "the view to run", 120)
    ticks, rows_per_tick = (WARM_UP_SECONDS + seconds) * TICKS_PER_SECOND, rate // TICKS_PER_SECOND
    delays: list[float] = []
    with subprocess.Popen([cluster.binaries / "paced_rows", str(ticks), str(rows_per_tick), str(groups)], stdout=subprocess.PIPE,
                          env=cluster.environment()) as loader:
        assert loader.stdout is not None
        begin = float(loader.stdout.readline())

        def has_all_rows() -> bool:
            complete, now = visible() // rows_per_tick, time.monotonic()
            delays.extend(now - begin - tick / TICKS_PER_SECOND for tick in range(len(delays), complete))
            return complete >= ticks

        wait_until(has_all_rows, "all rows in the view", seconds + 120, interval=0.03)
    assert loader.returncode == 0
    assert visible() == ticks * rows_per_tick
    connection.execute("DROP TABLE readings CASCADE")
    measured = sorted(delays[WARM_UP_SECONDS * TICKS_PER_SECOND:])
    return {"table_rows": size, "view_rows": groups, "rows_per_second": rate, "p50_ms": round(1000 * measured[len(measured) // 2]),
            "p99_ms": round(1000 * measured[len(measured) * 99 // 100]), "max_ms": round(1000 * measured[-1])}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, default=Path("build/release/bin"))
    parser.add_argument("--subnet", default="127.0.189")
    parser.add_argument("--sizes", nargs="+", metavar="ROWS:GROUPS", default=["1000:1000", "20000000:1000", "20000000:2000000"])
    parser.add_argument("--rate", type=int, default=10_000)
    parser.add_argument("--seconds", type=int, default=20)
    options = parser.parse_args()
    with LocalCluster("--ingest", subnet=options.subnet, binaries=options.bin) as cluster:
        host, port = cluster.sql_address()
        with psycopg.connect(host=host, port=port, user="root", dbname="tusk", autocommit=True) as connection:
            for size in options.sizes:
                rows, groups = map(int, size.split(":"))
                print(json.dumps(measure(cluster, connection, rows, groups, options.rate, options.seconds)), flush=True)


if __name__ == "__main__":
    main()
