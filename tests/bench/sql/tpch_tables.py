"""The tables of TPC-H at any scale, as directories FOLDER/TABLE.parquet, with the queries and plain DuckDB's answers."""
import math
import subprocess
import sys
from pathlib import Path

import duckdb
import psycopg
from local_cluster import ROOT
from measure import comparable


def make_queries(folder: Path, scale: float) -> None:
    subprocess.run([ROOT / "tests/bench/sql/data", "0", folder], check=True)
    for empty in folder.glob("*.parquet"):
        empty.unlink()
    # The specification divides this fraction by the scale.
    query = folder / "q11.sql"
    query.write_text(query.read_text().replace("0.0001000000", f"{0.0001 / scale:.10f}"))


def make_tables(folder: Path, scale: float) -> None:
    subprocess.run([Path(sys.executable).with_name("tpchgen-cli"), "parquet", "--quiet", f"--scale-factor={scale}", f"--parts={math.ceil(scale)}",
                    f"--output-dir={folder}"], check=True)
    for table in [path for path in folder.iterdir() if path.is_dir()]:
        table.rename(table.with_suffix(".parquet"))


def plain_engine(folder: Path) -> duckdb.DuckDBPyConnection:
    plain = duckdb.connect(config={"memory_limit": "8GB", "temp_directory": f"{folder}.spill"})
    plain.execute("SET enable_progress_bar = false")
    for table in folder.glob("*.parquet"):
        plain.execute(f"CREATE VIEW {table.stem} AS FROM '{table / '*.parquet' if table.is_dir() else table}'")
    return plain


def convert(session: psycopg.Connection, folder: Path, copy_in_dfs: str) -> None:
    for table in folder.glob("*.parquet"):
        session.execute(f"CREATE TABLE {table.stem} () WITH (convert_from = 'dfs://{copy_in_dfs}/{table.name}', autovacuum_enabled = false)".encode())


def run_as_job(session: psycopg.Connection, sql: str) -> list[tuple[str, ...]]:
    """Returns comparable rows, and fails if a worker has answered."""
    notices: list[str] = []

    def note(notice: psycopg.errors.Diagnostic) -> None:
        notices.append(str(notice.message_primary))
        print(f"    {notices[-1]}", flush=True)

    session.execute("SET tusk.mode = batch")
    session.add_notice_handler(note)
    try:
        rows = session.execute(sql.encode()).fetchall()
    finally:
        session.remove_notice_handler(note)
    assert not any("in one worker" in notice for notice in notices), notices
    return comparable(rows)
