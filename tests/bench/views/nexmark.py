"""Bids per second of processor time in continuous views, for the queries of Nexmark.

Both systems read the same events as CSV. In Tusk they are directories that appear in turn, each of which is one micro-batch. The
time is that of the process tusk_sqlviews, which also commits the view and its state. With --flink, the same queries run in Flink
SQL with a parallelism of 1, into the sink `blackhole` and without checkpoints. Each follows a run that warms up the JVM, and the
time of a job over no bids is subtracted.
"""

import argparse
import json
import os
import re
import statistics
import subprocess
from contextlib import ExitStack
from pathlib import Path

from local_cluster import LocalCluster
from nexmark_queries import COMPARED, FLINK, LABELS, Q12, QUERIES, TABLES, TUSK

NUMBERS = "(SELECT n, n * 48271 % 2147483647 * 48271 % 2147483647 AS r FROM generate_series({}::bigint, {}) AS n WHERE n % {} = 0) AS numbers"
# It prints the process id of its JVM, and then runs the statements of each line of its input.
FLINK_PROGRAM = """
import sys
from pyflink.java_gateway import get_gateway
from pyflink.table import EnvironmentSettings, TableEnvironment
print("pid", get_gateway().jvm.java.lang.management.ManagementFactory.getRuntimeMXBean().getName().split("@")[0], flush=True)
for line in sys.stdin:
    tables = TableEnvironment.create(EnvironmentSettings.in_streaming_mode())
    tables.get_config().set("parallelism.default", "1")
    tables.get_config().set("pipeline.object-reuse", "true")
    for statement in line.split(";"):
        tables.execute_sql(statement).wait()
    print("done", flush=True)
"""
WARM_UP_BIDS = 100_000
MIN_FLINK_SECONDS = 0.1


def processor_seconds(pid: int) -> float:
    return sum(map(int, Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[11:13])) / os.sysconf("SC_CLK_TCK")


def view_process(cluster: LocalCluster) -> int:
    gateway = cluster.processes()["sqlgateway"]["pid"]
    children = [child for file in Path(f"/proc/{gateway}/task").glob("*/children") for child in file.read_text().split()]
    return next(int(child) for child in children if Path(f"/proc/{child}/comm").read_text() == "tusk_sqlviews\n")


def write_events(cluster: LocalCluster, directory: Path, first: int, end: int) -> None:
    directory.mkdir(parents=True)
    for table, (_, every, values) in TABLES.items():
        numbers = NUMBERS.format(first, (min(end, LABELS) if table == "labels" else end) - 1, every)
        text = cluster.sql("root", f"COPY (SELECT {values} FROM {numbers}) TO STDOUT (FORMAT csv)")
        (directory / f"{table}.csv").write_text(text and text + "\n")


def tusk_seconds(cluster: LocalCluster, name: str, batches: int) -> float:
    query = QUERIES[name].format_map(TUSK)
    watermark = ", watermark = '4 seconds'" if "DESCRIPTOR" in query else ""
    cluster.sql("root", f"CREATE MATERIALIZED VIEW results WITH (refresh = 'continuous'{watermark}) AS {query}", "WAIT FOR VIEW results")
    pid = view_process(cluster)
    before = processor_seconds(pid)
    for number in range(batches):
        cluster.tusk("dfs", "-mv", f"/waiting/part{number}", "/events")
        cluster.sql("root", "WAIT FOR VIEW results")
    seconds = processor_seconds(pid) - before
    closed = re.sub(r"\(TABLE (\w+).*?GROUP BY .*?window_end", r"\g<0> HAVING window_end <= (SELECT max(ts) FROM \1) - interval '4 seconds'", query)
    stored, computed = (f"SELECT {COMPARED.get(name, '*')} FROM {rows}" for rows in ("results", f"({closed})"))
    assert cluster.sql("root", f"SELECT count(*) FROM ({stored} EXCEPT ALL {computed})") == "0"
    assert cluster.sql("root", f"SELECT count(*) FROM ({stored})") == cluster.sql("root", f"SELECT count(*) FROM ({computed})")
    assert cluster.sql("root", "SELECT recomputations FROM pg_continuous_views") == "1"
    cluster.sql("root", "DROP MATERIALIZED VIEW results")
    cluster.tusk("dfs", "-mv", "/events/part*", "/waiting")
    return seconds


def check_q12(cluster: LocalCluster, batches: int) -> None:
    """A view cannot read the time of processing, so a default of a table records it. That load is not the view's, so q12 is not timed."""
    cluster.sql("root", "CREATE TABLE arrivals (bidder bigint, ts timestamp DEFAULT clock_timestamp())",
                f"CREATE MATERIALIZED VIEW results WITH (refresh = 'continuous') AS {Q12}", "WAIT FOR VIEW results")
    for number in range(batches):
        cluster.tusk("dfs", "-mv", f"/waiting/part{number}", "/events")
        cluster.sql("root", "INSERT INTO arrivals (bidder) SELECT bidder FROM bids", "WAIT FOR VIEW results")
        cluster.tusk("dfs", "-mv", f"/events/part{number}", "/waiting")
    assert cluster.sql("root", f"SELECT count(*) FROM (TABLE results EXCEPT ALL {Q12})") == "0"
    assert cluster.sql("root", "SELECT sum(n) FROM results") == cluster.sql("root", "SELECT count(*) FROM arrivals")
    cluster.sql("root", "DROP TABLE arrivals CASCADE")


class Flink(subprocess.Popen[str]):
    def __init__(self, python: Path, events: Path) -> None:
        super().__init__([python, "-c", FLINK_PROGRAM], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.jvm, self.events = int(self.line_with("pid").split()[1]), events
        self.overhead = min(self.job_seconds("none", "q17") for _ in range(3))

    def line_with(self, word: str) -> str:
        assert self.stdout is not None
        return next(line for line in self.stdout if line.startswith(word))

    def job_seconds(self, events: str, name: str) -> float:
        watermark = ", WATERMARK FOR ts AS ts - INTERVAL '4' SECOND"
        tables = [f"CREATE TABLE {table} ({columns}{'' if table == 'labels' else watermark}) WITH ('connector' = 'filesystem', 'format' = 'csv', "
                  f"'path' = '{self.events / events / table}.csv')" for table, (columns, _, _) in TABLES.items()]
        before = processor_seconds(self.jvm)
        print(*tables, f"CREATE TABLE results WITH ('connector' = 'blackhole') AS {QUERIES[name].format_map(FLINK)}", sep=";", file=self.stdin, flush=True)
        self.line_with("done")
        return processor_seconds(self.jvm) - before

    def seconds(self, name: str) -> float:
        self.job_seconds("few", name)
        return self.job_seconds("all", name) - self.overhead


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("queries", nargs="*", default=[*QUERIES, "q12"])
    parser.add_argument("--bin", type=Path, default=Path("build/release/bin"))
    parser.add_argument("--subnet", default="127.0.189")
    parser.add_argument("--bids", type=int, default=2_000_000)
    parser.add_argument("--batch", type=int, default=500_000)
    parser.add_argument("--flink", type=Path, metavar="PYTHON", help="a Python that has the package apache-flink")
    options = parser.parse_args()
    with LocalCluster("--set", "views.handover_time=1h", nodes=1, subnet=options.subnet, binaries=options.bin) as cluster, ExitStack() as stack:
        events, firsts = cluster.scratch / "events", range(0, options.bids, options.batch)
        for name, end in {"none": 0, "few": WARM_UP_BIDS, "all": options.bids if options.flink else 0}.items():
            write_events(cluster, events / name, 0, end)
        for number, first in enumerate(firsts):
            write_events(cluster, events / f"waiting/part{number}", first, min(first + options.batch, options.bids))
        cluster.tusk("dfs", "-mkdir", "/events")
        cluster.tusk("dfs", "-put", events / "none", "/events")
        cluster.tusk("dfs", "-put", events / "waiting", "/")
        for table, (columns, _, _) in TABLES.items():
            cluster.sql("root", f"CREATE TABLE {table} ({columns}) WITH (format = csv, header = false, location = 'dfs:///events/*/{table}.csv')")
        flink = stack.enter_context(Flink(options.flink, events)) if options.flink else None
        ratios = []
        for name in options.queries:
            if name == "q12":
                check_q12(cluster, len(firsts))
                print(json.dumps({"query": name, "is_right": True}), flush=True)
                continue
            figures = {"tusk_bids_per_core_second": round(options.bids / tusk_seconds(cluster, name, len(firsts)))}
            # A query that reads no bids can take less time than the subtracted cost of a job varies.
            if flink and (seconds := flink.seconds(name)) > MIN_FLINK_SECONDS:
                figures["flink_bids_per_core_second"] = round(options.bids / seconds)
                ratios.append(figures["tusk_bids_per_core_second"] / figures["flink_bids_per_core_second"])
            print(json.dumps({"query": name} | figures), flush=True)
        if ratios:
            print(json.dumps({"geometric_mean_of_ratios": round(statistics.geometric_mean(ratios), 2)}))


if __name__ == "__main__":
    main()
