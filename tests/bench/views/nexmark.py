"""Bids per second of processor time in continuous views, for queries in the manner of Nexmark.

The bids are inserted in batches, and each batch is one micro-batch. The time is that of the process tusk_sqlviews, which reads
the bids as Parquet and commits the view and its state. With --flink, the same queries run in Flink SQL with a parallelism of 1,
over the same bids as CSV, into the sink `blackhole` and without checkpoints. The time of a run over no bids is subtracted.
"""

import argparse
import json
import os
import subprocess
from pathlib import Path

from local_cluster import LocalCluster
from waiting import wait_until

TUMBLE = "TABLE(TUMBLE(TABLE bids, DESCRIPTOR(bid_time), INTERVAL '10' SECOND))"
QUERIES = {
    "q1": "SELECT auction, bidder, price * 908 AS price, bid_time FROM bids",
    "q2": "SELECT auction, price FROM bids WHERE mod(auction, 123) = 0",
    "q5": "SELECT auction, window_start, window_end, count(*) AS bids FROM TABLE(HOP(TABLE bids, DESCRIPTOR(bid_time), "
          "INTERVAL '2' SECOND, INTERVAL '10' SECOND)) GROUP BY auction, window_start, window_end",
    "q7": f"SELECT window_start, window_end, max(price) AS price FROM {TUMBLE} GROUP BY window_start, window_end",
    "q11": "SELECT bidder, window_start, window_end, count(*) AS bids FROM TABLE(SESSION(TABLE bids PARTITION BY bidder, "
           "DESCRIPTOR(bid_time), INTERVAL '10' SECOND)) GROUP BY bidder, window_start, window_end",
    "q17": "SELECT auction, count(*) AS bids, min(price) AS low, max(price) AS high, sum(price) AS total FROM bids GROUP BY auction",
    "q18": "SELECT auction, bidder, price FROM (SELECT *, row_number() OVER (PARTITION BY bidder, auction ORDER BY bid_time DESC) "
           "AS place FROM bids) AS ranked WHERE place <= 1",
}
# As in Nexmark, half of the bids go to a hot auction and three quarters come from a hot bidder. There are 200 bids a millisecond.
BIDS = """SELECT CASE WHEN r % 2 = 0 THEN n / 1500 * 100 ELSE n / 15 + r / 8 % 100 END AS auction,
  CASE WHEN r / 2 % 4 > 0 THEN n / 5000 * 100 ELSE n / 50 + r / 800 % 1000 END AS bidder, 100 + r % 10000000 AS price,
  timestamp '2026-01-01' + n / 200 * interval '1 millisecond' AS bid_time
  FROM (SELECT n, n * 48271 % 2147483647 * 48271 % 2147483647 AS r FROM generate_series({}::bigint, {}) AS n) AS numbers"""
FLINK_PROGRAM = """
import sys
from pyflink.table import EnvironmentSettings, TableEnvironment
tables = TableEnvironment.create(EnvironmentSettings.in_streaming_mode())
tables.get_config().set("parallelism.default", "1")
tables.get_config().set("pipeline.object-reuse", "true")
tables.execute_sql("CREATE TABLE bids (auction BIGINT, bidder BIGINT, price BIGINT, bid_time TIMESTAMP(3), WATERMARK FOR bid_time AS "
                   f"bid_time - INTERVAL '4' SECOND) WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '{sys.argv[1]}')")
tables.execute_sql(f"CREATE TABLE results WITH ('connector' = 'blackhole') AS {sys.argv[2]}").wait()
from pyflink.java_gateway import get_gateway
print(get_gateway().jvm.java.lang.management.ManagementFactory.getRuntimeMXBean().getName().split("@")[0], flush=True)
sys.stdin.read()
"""


def processor_seconds(pid: int) -> float:
    return sum(map(int, Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[11:13])) / os.sysconf("SC_CLK_TCK")


def view_process(cluster: LocalCluster) -> int:
    gateway = cluster.processes()["sqlgateway"]["pid"]
    children = [child for file in Path(f"/proc/{gateway}/task").glob("*/children") for child in file.read_text().split()]
    return next(int(child) for child in children if Path(f"/proc/{child}/comm").read_text() == "tusk_sqlviews\n")


def tusk_seconds(cluster: LocalCluster, query: str, bids: int, batch: int) -> float:
    def batches() -> int:
        return int(cluster.sql("root", "SELECT batches FROM pg_continuous_views"))

    watermark = ", watermark = '4 seconds'" if "DESCRIPTOR" in query else ""
    cluster.sql("root", f"CREATE TABLE bids WITH (autovacuum_enabled = false) AS {BIDS.format(1, 0)}",
                f"CREATE MATERIALIZED VIEW results WITH (refresh = 'continuous'{watermark}) AS {query}")
    wait_until(lambda: batches() == 1, "the view to start")
    pid = view_process(cluster)
    before = processor_seconds(pid)
    for number, first in enumerate(range(0, bids, batch)):
        cluster.sql("root", "INSERT INTO bids " + BIDS.format(first, min(first + batch, bids) - 1))
        wait_until(lambda number=number: batches() == number + 2, "the micro-batch", 600)
    seconds = processor_seconds(pid) - before
    if not watermark:
        assert cluster.sql("root", "SELECT count(*) FROM results") == cluster.sql("root", f"SELECT count(*) FROM ({query}) AS q")
    assert cluster.sql("root", "SELECT recomputations FROM pg_continuous_views") == "1"
    cluster.sql("root", "DROP TABLE bids CASCADE")
    return seconds


def flink_seconds(python: Path, csv: Path, query: str) -> float:
    with subprocess.Popen([python, "-c", FLINK_PROGRAM, csv, query], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as flink:
        assert flink.stdout is not None
        return processor_seconds(int(next(line for line in flink.stdout if line.strip().isdigit())))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("queries", nargs="*", default=list(QUERIES))
    parser.add_argument("--bin", type=Path, default=Path("build/release/bin"))
    parser.add_argument("--subnet", default="127.0.189")
    parser.add_argument("--bids", type=int, default=10_000_000)
    parser.add_argument("--batch", type=int, default=1_000_000)
    parser.add_argument("--flink", type=Path, metavar="PYTHON", help="a Python that has the package apache-flink")
    options = parser.parse_args()
    with LocalCluster(nodes=1, subnet=options.subnet, binaries=options.bin) as cluster:
        csv, empty = cluster.scratch / "bids.csv", cluster.scratch / "empty.csv"
        if options.flink:
            empty.touch()
            csv.write_text(cluster.sql("root", f"COPY ({BIDS.format(0, options.bids - 1)}) TO STDOUT (FORMAT csv)") + "\n")
        for name in options.queries:
            query = QUERIES[name]
            figures = {"tusk_bids_per_core_second": round(options.bids / tusk_seconds(cluster, query, options.bids, options.batch))}
            if options.flink:
                seconds = flink_seconds(options.flink, csv, query) - flink_seconds(options.flink, empty, query)
                figures["flink_bids_per_core_second"] = round(options.bids / seconds)
            print(json.dumps({"query": name} | figures), flush=True)


if __name__ == "__main__":
    main()
