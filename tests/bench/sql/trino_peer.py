"""Trino on one node, over the local Parquet files of tpch_tables.py, with statistics."""
import re
import time
from pathlib import Path

import tpch_tables
from trino_server import trino_server


def measure(data: Path, work: Path, gib: int) -> float:
    """Returns the seconds for one run of all queries."""
    catalog = {"connector.name": "hive", "hive.metastore": "file", "hive.metastore.catalog.dir": f"file://{work}/metastore", "hive.security": "allow-all"}
    with trino_server(work, {"hive": catalog}, gib=gib) as server:
        cursor = server.cursor("bench", catalog="hive", schema="tpch")
        cursor.execute("CREATE SCHEMA tpch").fetchall()
        plain = tpch_tables.plain_engine(data)
        for table in data.glob("*.parquet"):
            columns = {name: kind for name, kind, *_ in plain.execute(f"DESCRIBE {table.stem}").fetchall()}
            declared = ", ".join(f"{name} {kind}" for name, kind in columns.items())
            cursor.execute(f"CREATE TABLE {table.stem} ({declared}) WITH (format = 'PARQUET', external_location = 'file://{table}')").fetchall()
            cursor.execute(f"ANALYZE {table.stem} WITH (columns = ARRAY{[name for name in columns if name != 'l_comment']})").fetchall()
        begin = time.perf_counter()
        for query in sorted(data.glob("q*.sql")):
            # Trino does not group by an alias.
            cursor.execute(re.sub(r"GROUP BY\s+supplier_no", "GROUP BY l_suppkey", query.read_text())).fetchall()
        return time.perf_counter() - begin
