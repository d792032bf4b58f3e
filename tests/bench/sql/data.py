"""The tables and queries of TPC-H or TPC-DS as DuckDB's extension makes them: FOLDER/TABLE.parquet and FOLDER/qNN.sql.

usage: data.py SCALE FOLDER tpch|tpcds
"""

import importlib.util
import pathlib
import sys

import duckdb

GENERATORS = {"tpch": "dbgen", "tpcds": "dsdgen"}


def main() -> None:
    scale, folder, name = float(sys.argv[1]), pathlib.Path(sys.argv[2]), sys.argv[3]
    package = importlib.util.find_spec(f"duckdb_extension_{name}")
    if package is None or package.origin is None:
        sys.exit(f"cannot make the tables: the Python package duckdb-extension-{name} is missing; tests/bench/sql/data installs it")
    extension = next(pathlib.Path(package.origin).parent.rglob("*.duckdb_extension"))
    database = duckdb.connect()
    database.execute(f"LOAD '{extension}'")
    database.execute(f"CALL {GENERATORS[name]}(sf={scale})")
    for (table,) in database.execute("SELECT table_name FROM information_schema.tables").fetchall():
        database.execute(f"COPY {table} TO '{folder}/{table}.parquet' (FORMAT parquet)")
    for number, text in database.execute(f"SELECT query_nr, query FROM {name}_queries()").fetchall():
        (folder / f"q{number:02}.sql").write_text(text.strip().rstrip(";"))


if __name__ == "__main__":
    main()
