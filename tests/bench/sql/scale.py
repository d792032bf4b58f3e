"""Batch SQL as its data grows; see ./scale."""
import argparse
import contextlib
import functools
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import claimed_tpcds
import psycopg
import tpch_tables
import trino_peer
from local_cluster import ROOT, LocalCluster, set_flags
from measure import comparable, seconds


@contextlib.contextmanager
def two_nodes(given: argparse.Namespace) -> Iterator[tuple[LocalCluster, psycopg.Connection]]:
    each = f"{given.gib * 512}m"
    settings = {"dfs.replication": "1", "mapreduce.task_memory": each, "mapreduce.tasktracker_memory": each}
    with LocalCluster(*set_flags(settings), nodes=2, subnet=given.subnet) as cluster:
        host, port = cluster.sql_address()
        with psycopg.connect(host=host, port=port, dbname="tusk", autocommit=True) as session:
            yield cluster, session


def measure_queries(given: argparse.Namespace, scale: float, work: Path) -> None:
    data = work / "tpch"
    tpch_tables.make_queries(data, scale)
    tpch_tables.make_tables(data, scale)
    queries = {query.stem: query.read_text() for query in sorted(data.glob("q*.sql"))}
    with tpch_tables.plain_engine(data) as plain:
        begin = time.perf_counter()
        expected = {name: comparable(plain.execute(text).fetchall()) for name, text in queries.items()}
        print(f"scale {scale:g}: DuckDB with 8 GB {time.perf_counter() - begin:.1f} s", flush=True)
    total = 0.0
    with two_nodes(given) as (cluster, session):
        cluster.tusk("dfs", "-put", data, "/tpch", timeout=None)
        tpch_tables.convert(session, data, "/tpch")
        for name, text in queries.items():
            begin = time.perf_counter()
            assert tpch_tables.run_as_job(session, text) == expected[name], f"{name}: DuckDB gives other rows"
            took = time.perf_counter() - begin
            total += took
            print(f"  {name}: {took:.2f} s", flush=True)
    print(f"scale {scale:g}, {given.gib} GiB: Tusk {total:.1f} s, {total / scale:.2f} s per GB", flush=True)
    if given.peers:
        spark = subprocess.check_output([ROOT / "build/spark-tools/bin/python", ROOT / "tests/bench/sql/spark.py", data, "1", f"{given.gib}g"], cwd=work)
        print(f"Spark SQL {float(spark):.1f} s", flush=True)
        print(f"Trino {trino_peer.measure(data, work / 'trino', given.gib):.1f} s", flush=True)


def measure_skew(session: psycopg.Connection) -> None:
    """Both tables are too large to broadcast, and neither is in the order of the key."""
    keys, rows = 12_000_017, 24_000_000
    scattered = f"i::bigint * 7919 % {keys}"
    session.execute(f"CREATE TABLE users AS SELECT {scattered} AS id, i::bigint AS score FROM generate_series(1, {keys}) AS g(i)".encode())
    for table, key in (("uniform", scattered), ("skewed", f"CASE WHEN i % 2 = 0 THEN 42 ELSE {scattered} END")):
        session.execute(f"CREATE TABLE {table} AS SELECT {key} AS k, i::bigint AS v FROM generate_series(1, {rows}) AS g(i)".encode())

    def join(table: str, key: str) -> None:
        assert tpch_tables.run_as_job(session, f"SELECT count(*), max(v + score) FROM {table} JOIN users ON {key} = id")[0][0] == str(rows)

    for key in ("k", f"(k + 1) % {keys}"):
        uniform, skewed = (statistics.median(seconds(functools.partial(join, table, key)) for _ in range(3)) for table in ("uniform", "skewed"))
        print(f"a join on {key}: uniform {uniform:.2f} s, skewed {skewed:.2f} s, {skewed / uniform:.2f} times", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=["queries", "skew", "claimed"])
    parser.add_argument("--scale", type=float, nargs="+", default=[3, 30])
    parser.add_argument("--gib", type=int, default=2)
    parser.add_argument("--peers", action="store_true")
    parser.add_argument("--subnet", default="127.0.23")
    given = parser.parse_args()
    if given.part == "queries":
        for scale in given.scale:
            with tempfile.TemporaryDirectory(prefix="tusk-bench-scale.") as work:
                measure_queries(given, scale, Path(work))
        return
    with two_nodes(given) as (cluster, session):
        if given.part == "skew":
            measure_skew(session)
        else:
            claimed_tpcds.measure(cluster, session)


if __name__ == "__main__":
    main()
