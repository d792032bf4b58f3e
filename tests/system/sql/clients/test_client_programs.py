"""Clients that need a language or an environment of their own. Each is a program that prints `passed: ...` or `FAILED: ...` for each of its checks."""
import os
import platform
import re
import subprocess
import sys
from pathlib import Path

import maven
import pytest
from local_cluster import ROOT

HERE = Path(__file__).resolve().parent
SAMPLES = os.environ.get("TUSK_TEST_SAMPLES", "")
ENVIRONMENTS = {
    "frames": "psycopg[binary] sqlalchemy pyarrow pandas polars connectorx adbc-driver-postgresql ibis-framework[postgres] sqlglot packaging",
    # Installing dbt-core 1.12 downloads a program from outside the package registry.
    "dbt": "dbt-core dbt-postgres dbt-tests-adapter pytest",
    "loaders": "dlt sqlmesh psycopg2-binary",
    "superset": "apache-superset flask-caching cachelib cachetools psycopg2-binary",
}


def python_of(environment):
    tools = ROOT / "build/sql-clients" / environment
    subprocess.run([ROOT / "tests/harness/python_tools", tools, *ENVIRONMENTS[environment].split()], check=True)
    return tools / "bin/python"


def installed(name, script):
    """A directory of the cache, in which this shell script has run."""
    return maven.cached(name, script, lambda directory: subprocess.check_call(["bash", "-ec", script], cwd=directory))


def passes(*command, **variables):
    done = subprocess.run(command, env=os.environ | variables, stdout=subprocess.PIPE, text=True, timeout=1200, check=False)
    print(done.stdout)
    assert re.findall(r"(?m)^FAILED: .*", done.stdout) == []
    assert done.returncode == 0
    assert re.search(r"(?m)^passed: ", done.stdout)


@pytest.mark.ci
def test_psql():
    passes(HERE / "psql_client.sh")


@pytest.mark.ci
def test_pg_dump(only_tusk):
    passes(HERE / "pg_dump_client.sh")


@pytest.mark.skipif(not SAMPLES, reason="TUSK_TEST_SAMPLES does not name the directory that samples_client.sh describes")
def test_sample_databases(only_tusk, start_cluster):
    """They replace the schema public, so they get a cluster of their own."""
    host, port = start_cluster(nodes=1).sql_address()
    passes(HERE / "samples_client.sh", SAMPLES, PGHOST=host, PGPORT=str(port))


def test_jdbc():
    passes(*maven.java(maven.compiled(maven.libraries("pgjdbc", "org.postgresql:postgresql:42.7.7"), HERE / "jdbc/JdbcChecks.java"), "JdbcChecks"))


def test_odbc():
    """The driver and its libraries are unpacked, not installed."""
    root = installed("odbc", "apt-get -o APT::Sandbox::User=root download -qq odbc-postgresql libodbc2 libodbcinst2 libltdl7\n"
                             'for package in *.deb; do dpkg -x "$package" .; done')
    libraries = f"{root}/usr/lib/{platform.machine()}-linux-gnu"
    passes(sys.executable, HERE / "odbc_client.py", LD_LIBRARY_PATH=libraries, ODBC_DRIVER=f"{libraries}/odbc/psqlodbcw.so")


def test_node():
    root = installed("node-postgres", "npm install --silent --no-fund --no-audit --prefix . pg@8.23.1 pg-cursor@2.22.1 pg-copy-streams@7.0.0")
    passes("node", HERE / "node_client.js", NODE_PATH=f"{root}/node_modules")


def test_pgx(tmp_path):
    subprocess.run(["go", "build", "-buildvcs=false", "-o", tmp_path / "pgx", "."], cwd=HERE / "pgx", check=True)
    passes(tmp_path / "pgx")


@pytest.mark.parametrize("name", ["pandas", "polars", "adbc", "ibis"])
def test_data_frames(name):
    passes(python_of("frames"), HERE / f"{name}_client.py")


def test_dbt(tmp_path):
    passes(python_of("dbt"), "-m", "pytest", "-qq", "--tb=line", "--show-capture=no", "--disable-warnings", "-p", "no:cacheprovider",
           "--rootdir", tmp_path, "--basetemp", tmp_path / "dbt", "--confcutdir", HERE / "dbt", HERE / "dbt")


@pytest.mark.parametrize("name", ["dlt", "sqlmesh"])
def test_loaders(name):
    passes(python_of("loaders"), HERE / f"{name}_client.py", SQLMESH__DISABLE_ANONYMIZED_ANALYTICS="true")


def test_superset():
    passes(python_of("superset"), HERE / "superset_client.py")
