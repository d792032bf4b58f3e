# Sourced in the repository's root, so that build/sql-scale/bin/python can import tpch_tables.py.
tests/harness/python_tools build/sql-scale "psycopg[binary]==3.3.10" "duckdb==$(cat build/duckdb/version)" tpchgen-cli==4.0.0 trino==0.341.0
. tests/harness/python_path.sh
PYTHONPATH+=:tests/bench/sql:tests/system/sql/logic
