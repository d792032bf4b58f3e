# Sourced by the suite, its benchmark and tests/system/ingest/databases/run. It makes build/format-tools, the Python environment with the other implementations.
tests/harness/python_tools build/format-tools fastavro cramjam backports.zstd pyarrow deltalake openpyxl xlsxwriter "psycopg[binary]"
. tests/harness/python_path.sh
