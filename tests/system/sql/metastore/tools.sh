# Sourced in the repository's root, so that build/metastore-tools/bin/python has the clients.
tests/harness/python_tools build/metastore-tools pymetastore==0.4.2 thrift==0.22.0 trino==0.341.0 "psycopg[binary]==3.3.10"
. tests/harness/python_path.sh
