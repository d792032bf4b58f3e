"""TPC-DS over small tables whose Delta logs claim the row counts of scale 1,000, so that queries are planned as for that size."""
import json
import re
import subprocess
import time

import psycopg
import tpch_tables
from local_cluster import ROOT, LocalCluster
from measure import comparable

# From table 3-2 of the specification. The other tables are small at any scale.
ROWS = {"store_sales": 2_879_987_999, "store_returns": 287_999_764, "catalog_sales": 1_439_980_416, "catalog_returns": 143_996_756,
        "web_sales": 720_000_376, "web_returns": 71_997_522, "inventory": 783_000_000, "customer": 12_000_000, "customer_address": 6_000_000,
        "customer_demographics": 1_920_800, "item": 300_000}


def claim_rows(cluster: LocalCluster, table: str) -> None:
    """Makes public.TABLE of seeds.TABLE."""
    warehouse = cluster.setting("sql.warehouse")
    cluster.tusk("dfs", "-get", f"{warehouse}/seeds/{table}", ".")
    for log in (cluster.scratch / table / "_delta_log").glob("*.json") if table in ROWS else ():
        actions = [json.loads(line) for line in log.read_text().splitlines()]
        files = [action["add"] for action in actions if "add" in action]
        for file in files:
            rows = ROWS[table] // len(files)
            file["size"] = file["size"] * rows // json.loads(file["stats"])["numRecords"]
            file["stats"] = json.dumps({"numRecords": rows})
        log.write_text("".join(json.dumps(action) + "\n" for action in actions))
    cluster.tusk("dfs", "-put", table, f"{warehouse}/public/")


def measure(cluster: LocalCluster, session: psycopg.Connection) -> None:
    data = cluster.scratch / "tpcds"
    subprocess.run([ROOT / "tests/bench/sql/data", "0.1", data, "tpcds"], check=True)
    cluster.tusk("dfs", "-put", data, "/tpcds")
    session.execute("CREATE SCHEMA seeds")
    for table in data.glob("*.parquet"):
        session.execute(f"CREATE TABLE seeds.{table.stem} AS SELECT * FROM 'dfs:///tpcds/{table.name}'".encode())
        claim_rows(cluster, table.stem)
    session.execute("SET tusk.mode = batch")
    distributed, times = 0, {}
    for query in sorted(data.glob("q*.sql")):
        begin = time.perf_counter()
        plan = "\n".join(row[0] for row in session.execute(f"EXPLAIN {query.read_text()}".encode()))
        times[query.stem] = time.perf_counter() - begin
        marks = re.findall(r"not distributed: [^*]*|Mode: interactive", plan)
        distributed += not marks
        if marks:
            print(f"  {query.stem}: {', '.join(marks)}", flush=True)
    print(f"{distributed} of {len(times)} plans are fully distributed; the slowest took {max(times.values()):.2f} s, and q85's {times['q85']:.2f} s", flush=True)
    text, begin = (data / "q85.sql").read_text(), time.perf_counter()
    rows = tpch_tables.run_as_job(session, text)
    print(f"q85 has {len(rows)} rows after {time.perf_counter() - begin:.1f} s")
    assert rows == comparable(tpch_tables.plain_engine(data).execute(text).fetchall()), "DuckDB gives other rows"
