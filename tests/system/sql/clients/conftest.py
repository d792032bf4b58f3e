"""The SQL gateway with clients and tools that others wrote. All find the server by PostgreSQL's environment variables.

With TUSK_TEST_AGAINST=postgresql://USER@HOST:PORT/DATABASE, the tests use that server instead, such as PostgreSQL 15.
"""
import asyncio
import getpass
import inspect
import os
import signal
import urllib.parse

import psycopg
import pytest
from checks import SCHEMA, give_up
from local_cluster import LocalCluster

# test_client_programs.py runs dbt's suite in an environment of its own.
collect_ignore = ["dbt"]
AGAINST = os.environ.get("TUSK_TEST_AGAINST")


@pytest.fixture(scope="session")
def server_variables():
    if AGAINST:
        url = urllib.parse.urlsplit(AGAINST)
        yield {"PGHOST": url.hostname, "PGPORT": str(url.port or 5432), "PGUSER": url.username or getpass.getuser(), "PGDATABASE": url.path[1:] or "postgres"}
        return
    with LocalCluster(nodes=1) as cluster:
        host, port = cluster.sql_address()
        yield {"PGHOST": host, "PGPORT": str(port), "PGUSER": getpass.getuser(), "PGDATABASE": "postgres", "TUSK_CONF": str(cluster.directory / "tusk.toml")}


@pytest.fixture(autouse=True)
def server(server_variables, monkeypatch):
    for name, value in server_variables.items():
        monkeypatch.setenv(name, value)


@pytest.fixture
def only_tusk():
    if AGAINST:
        pytest.skip("this is a test of Tusk alone")


@pytest.fixture
def time_limit():
    previous = signal.signal(signal.SIGALRM, give_up)
    signal.alarm(60)
    yield
    signal.alarm(0)
    signal.signal(signal.SIGALRM, previous)


@pytest.fixture
def schema(server, time_limit):
    """SCHEMA is empty when the test begins, and is dropped after it."""
    def execute(statement):
        with psycopg.connect(autocommit=True, connect_timeout=20) as connection:
            connection.execute(statement)

    execute(f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE; CREATE SCHEMA {SCHEMA}")
    yield
    execute(f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE")


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem):
    """Runs a test that is a coroutine function."""
    if not inspect.iscoroutinefunction(pyfuncitem.obj):
        return None
    asyncio.run(asyncio.wait_for(pyfuncitem.obj(), 50))
    return True
