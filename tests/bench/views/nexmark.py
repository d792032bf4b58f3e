"""Bids per second of processor time in continuous views, for queries in the manner of Nexmark.

Both systems read the same bids as CSV. In Tusk they are files that appear in a directory, each of which is one micro-batch. The
time is that of the process tusk_sqlviews, which also commits the view and its state. With --flink, the same queries run in Flink
SQL with a parallelism of 1, into the sink `blackhole` and without checkpoints. Each follows a run that warms up the JVM, and the
time of a job over no bids is subtracted.
"""

import argparse
import json
import os
import subprocess
from contextlib import ExitStack
from functools import partial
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
# As in Nexmark, half of the bids go to a hot auction and three quarters come from a hot bidder. There are 10 bids a millisecond.
BIDS = """SELECT CASE WHEN r % 2 = 0 THEN n / 1500 * 100 ELSE n / 15 + r / 8 % 100 END AS auction,
  CASE WHEN r / 2 % 4 > 0 THEN n / 5000 * 100 ELSE n / 50 + r / 800 % 1000 END AS bidder, 100 + r % 10000000 AS price,
  timestamp '2026-01-01' + n / 10 * interval '1 millisecond' AS bid_time
  FROM (SELECT n, n * 48271 % 2147483647 * 48271 % 2147483647 AS r FROM generate_series({}::bigint, {}) AS n) AS numbers"""
# It prints the process id of its JVM, and then runs the file and the query of each line of its input.
FLINK_PROGRAM = """
import sys
from pyflink.java_gateway import get_gateway
from pyflink.table import EnvironmentSettings, TableEnvironment
print("pid", get_gateway().jvm.java.lang.management.ManagementFactory.getRuntimeMXBean().getName().split("@")[0], flush=True)
for line in sys.stdin:
    path, query = line.split(" ", 1)
    tables = TableEnvironment.create(EnvironmentSettings.in_streaming_mode())
    tables.get_config().set("parallelism.default", "1")
    tables.get_config().set("pipeline.object-reuse", "true")
    tables.execute_sql("CREATE TABLE bids (auction BIGINT, bidder BIGINT, price BIGINT, bid_time TIMESTAMP(3), WATERMARK FOR bid_time "
                       f"AS bid_time - INTERVAL '4' SECOND) WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '{path}')")
    tables.execute_sql(f"CREATE TABLE results WITH ('connector' = 'blackhole') AS {query}").wait()
    print("done", flush=True)
"""
WARM_UP_BIDS = 100_000


def processor_seconds(pid: int) -> float:
    return sum(map(int, Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[11:13])) / os.sysconf("SC_CLK_TCK")


def view_process(cluster: LocalCluster) -> int:
    gateway = cluster.processes()["sqlgateway"]["pid"]
    children = [child for file in Path(f"/proc/{gateway}/task").glob("*/children") for child in file.read_text().split()]
    return next(int(child) for child in children if Path(f"/proc/{child}/comm").read_text() == "tusk_sqlviews\n")


def tusk_seconds(cluster: LocalCluster, query: str, files: int) -> float:
    def has_committed(batches: int) -> bool:
        state, error, count = cluster.sql("root", "SELECT state, error, batches FROM pg_continuous_views").split("|")
        assert state != "failing", error
        return int(count) == batches

    watermark = ", watermark = '4 seconds'" if "DESCRIPTOR" in query else ""
    cluster.sql("root", "CREATE TABLE bids (auction bigint, bidder bigint, price bigint, bid_time timestamp) "
                        "WITH (format = csv, header = false, location = 'dfs:///bids')",
                f"CREATE MATERIALIZED VIEW results WITH (refresh = 'continuous'{watermark}) AS {query}")
    wait_until(partial(has_committed, 1), "the view to start")
    pid = view_process(cluster)
    before = processor_seconds(pid)
    for number in range(files):
        cluster.tusk("dfs", "-mv", f"/waiting/{number}.csv", "/bids")
        wait_until(partial(has_committed, number + 2), "the micro-batch", 600)
    seconds = processor_seconds(pid) - before
    closed = " WHERE window_end <= (SELECT max(bid_time) FROM bids) - interval '4 seconds'" if watermark else ""
    assert cluster.sql("root", "SELECT count(*) FROM results") == cluster.sql("root", f"SELECT count(*) FROM ({query}) AS q{closed}")
    assert cluster.sql("root", "SELECT recomputations FROM pg_continuous_views") == "1"
    cluster.sql("root", "DROP TABLE bids CASCADE")
    cluster.tusk("dfs", "-mv", "/bids/*", "/waiting")
    return seconds


class Flink(subprocess.Popen[str]):
    def __init__(self, python: Path, csv: Path) -> None:
        super().__init__([python, "-c", FLINK_PROGRAM], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.jvm = int(self.line_with("pid").split()[1])
        self.csv, self.warm_up, empty = csv, csv.with_name("warm_up.csv"), csv.with_name("empty.csv")
        with csv.open() as lines:
            self.warm_up.write_text("".join(line for _, line in zip(range(WARM_UP_BIDS), lines, strict=False)))
        empty.touch()
        self.overhead = min(self.job_seconds(empty, QUERIES["q17"]) for _ in range(2))

    def line_with(self, word: str) -> str:
        assert self.stdout is not None
        return next(line for line in self.stdout if line.startswith(word))

    def job_seconds(self, csv: Path, query: str) -> float:
        before = processor_seconds(self.jvm)
        print(csv, query, file=self.stdin, flush=True)
        self.line_with("done")
        return processor_seconds(self.jvm) - before

    def seconds(self, query: str) -> float:
        self.job_seconds(self.warm_up, query)
        return max(self.job_seconds(self.csv, query) - self.overhead, 0.01)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("queries", nargs="*", default=list(QUERIES))
    parser.add_argument("--bin", type=Path, default=Path("build/release/bin"))
    parser.add_argument("--subnet", default="127.0.189")
    parser.add_argument("--bids", type=int, default=2_000_000)
    parser.add_argument("--batch", type=int, default=500_000)
    parser.add_argument("--flink", type=Path, metavar="PYTHON", help="a Python that has the package apache-flink")
    options = parser.parse_args()
    with LocalCluster(nodes=1, subnet=options.subnet, binaries=options.bin) as cluster, ExitStack() as stack:
        csv, firsts = cluster.scratch / "bids.csv", range(0, options.bids, options.batch)
        cluster.tusk("dfs", "-mkdir", "/bids", "/waiting")
        with csv.open("w") as all_bids:
            for number, first in enumerate(firsts):
                bids = BIDS.format(first, min(first + options.batch, options.bids) - 1)
                text = cluster.sql("root", f"COPY ({bids}) TO STDOUT (FORMAT csv)") + "\n"
                all_bids.write(text)
                cluster.tusk("dfs", "-put", "-", f"/waiting/{number}.csv", stdin=text)
        flink = stack.enter_context(Flink(options.flink, csv)) if options.flink else None
        for name in options.queries:
            figures = {"tusk_bids_per_core_second": round(options.bids / tusk_seconds(cluster, QUERIES[name], len(firsts)))}
            if flink:
                figures["flink_bids_per_core_second"] = round(options.bids / flink.seconds(QUERIES[name]))
            print(json.dumps({"query": name} | figures), flush=True)


if __name__ == "__main__":
    main()
