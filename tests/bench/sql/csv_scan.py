"""Measures scans of a CSV file with detection beside DuckDB's own reader, and prints a table in Markdown."""

import argparse
import functools
import getpass
import pathlib

import duckdb
import psycopg
from local_cluster import LocalCluster
from measure import THREADS, seconds
from targets import fetch_rows

ROWS = """SELECT i AS id, hash(i) % 50 AS quantity, (hash(i, 1) % 10000000) / 100 AS price, DATE '2020-01-01' + (hash(i, 2) % 2000)::INTEGER AS day,
                 TIMESTAMP '2020-01-01' + to_seconds(hash(i, 3) % 100000000) AS moment, ['AIR', 'RAIL', 'TRUCK'][1 + i % 3] AS mode,
                 CASE WHEN i % 10 = 0 THEN 'fragile, ' ELSE '' END || md5(i::VARCHAR) AS note FROM range({rows}) AS numbers(i)"""
QUERIES = {"All seven columns": "SELECT max(id), sum(quantity), max(price), max(day), max(moment), max(mode), max(note) FROM '{file}'",
           "Two columns": "SELECT mode, max(price) FROM '{file}' GROUP BY mode ORDER BY mode"}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, default=2_000_000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--subnet", default="127.0.23")
    parser.add_argument("--bin", type=pathlib.Path, default="build/release/bin")
    given = parser.parse_args()
    plain = duckdb.connect(config={"threads": THREADS})
    with LocalCluster(nodes=1, subnet=given.subnet, binaries=given.bin) as cluster, psycopg.connect(
            host=cluster.sql_address()[0], user=getpass.getuser(), dbname="postgres", autocommit=True) as gateway:
        local, name = cluster.scratch / "rows.csv", "/rows.csv"
        plain.execute(f"COPY ({ROWS.format(rows=given.rows)}) TO '{local}'")
        cluster.tusk("dfs", "-put", local, name, timeout=None)
        print(f"| Scan of {local.stat().st_size / 1e6:.0f} MB | Tusk | DuckDB | Relative speed |\n|-|-|-|-|")
        for title, query in QUERIES.items():
            ours, theirs = [], []
            for _ in range(given.rounds):
                # Under a new name, the file's columns must be detected again.
                cluster.tusk("dfs", "-mv", name, name := "/x" + name[1:])
                runs = [functools.partial(fetch_rows, gateway, query.format(file=f"dfs://{name}")),
                        functools.partial(fetch_rows, plain, query.format(file=local))]
                ours.append(seconds(runs[0]))
                theirs.append(seconds(runs[1]))
            if runs[0]() != runs[1]():
                raise SystemExit(f"{title}: the rows differ from DuckDB's")
            print(f"| {title} | {min(ours):.2f} s | {min(theirs):.2f} s | {min(theirs) / min(ours):.2f} |")


if __name__ == "__main__":
    main()
