"""Points dbt's test fixtures at the server at PGHOST:PGPORT, and reports each test as the other programs of test_client_programs.py do."""
import os

import psycopg2
import pytest

pytest_plugins = ["dbt.tests.fixtures.project"]
GRANTEES = {"DBT_TEST_USER_1": "ann", "DBT_TEST_USER_2": "bob", "DBT_TEST_USER_3": "cat"}
os.environ.update(GRANTEES, DBT_SEND_ANONYMOUS_USAGE_STATS="false", DO_NOT_TRACK="1")


@pytest.fixture(scope="class")
def dbt_profile_target():
    return {"type": "postgres", "threads": 4, "host": os.environ["PGHOST"], "port": int(os.environ["PGPORT"]), "user": os.environ["PGUSER"], "pass": "",
            "dbname": os.environ["PGDATABASE"]}


@pytest.fixture(scope="session", autouse=True)
def grantees():
    """Tusk takes any name for a user's, whereas PostgreSQL needs roles."""
    with psycopg2.connect("") as connection, connection.cursor() as cursor:
        for user in GRANTEES.values():
            cursor.execute("SELECT to_regrole(%s) IS NULL", (user,))
            if cursor.fetchone()[0]:
                cursor.execute(f"CREATE ROLE {user}")
    connection.close()


def pytest_runtest_logreport(report):
    name = report.nodeid.split("::", 1)[-1]
    if report.failed:
        errors = [line for line in report.capstdout.splitlines() if "Error" in line or line.startswith("  ")]
        print(f"\nFAILED: dbt: {name}: {' '.join(' '.join([*report.longreprtext.splitlines()[-1:], *errors]).split())[:600]}", flush=True)
    elif report.passed and report.when == "call":
        print(f"\npassed: dbt: {name}", flush=True)
