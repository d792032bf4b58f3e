# Sourced in the repository's root, so that build/metastore-tools/bin/python has the clients.
tests/harness/python_tools build/metastore-tools pymetastore thrift trino "psycopg[binary]"
. tests/harness/python_path.sh
