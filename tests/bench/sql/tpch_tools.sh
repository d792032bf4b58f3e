# Sourced in the repository's root, so that build/sql-scale/bin/python can import tpch_tables.py.
tests/harness/python_tools build/sql-scale "psycopg[binary]" "duckdb==$(cat build/duckdb/version)" tpchgen-cli trino
. tests/harness/python_path.sh
PYTHONPATH+=:tests/bench/sql:tests/system/sql/logic
