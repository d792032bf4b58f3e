"""What tests and benchmarks of subscriptions to PostgreSQL share."""
from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Any

import psycopg
from local_cluster import LocalCluster
from postgres_server import PostgresServer

Rows = list[tuple[Any, ...]]
# pgbench adds the same amount to an account, a teller and a branch, and writes it to the history.
PGBENCH_SUMS = """SELECT (SELECT sum(abalance) FROM pgbench_accounts), (SELECT sum(tbalance) FROM pgbench_tellers),
  (SELECT sum(bbalance) FROM pgbench_branches), (SELECT coalesce(sum(delta), 0) FROM pgbench_history), (SELECT count(*) FROM pgbench_history)"""


class Session:
    """Connects again when the server has gone away."""

    def __init__(self, connection: str) -> None:
        self.text = connection
        self.connection: psycopg.Connection | None = None

    def __call__(self, statement: str) -> Rows:
        if self.connection is None or self.connection.closed:
            self.connection = psycopg.connect(self.text, autocommit=True)
            self.connection.execute("SET TIME ZONE 'UTC'")
        cursor = self.connection.execute(statement.encode(), prepare=False)
        return cursor.fetchall() if cursor.description else []

    def value(self, statement: str) -> Any:
        rows = self(statement)
        return rows[0][0] if rows else None

    def close(self) -> None:
        if self.connection:
            self.connection.close()


def tusk_session(cluster: LocalCluster) -> Session:
    host, port = cluster.sql_address()
    return Session(f"host={host} port={port} user={cluster.tusk('sql', '--csv', '-c', 'SELECT current_user').split()[-1]} dbname=tusk")


def source_session(source: PostgresServer, database: str = "postgres") -> Session:
    return Session(f"host={source.host} user=admin dbname={database} options='-c synchronous_commit=on'")


def pgbench(source: PostgresServer, *flags: str) -> subprocess.Popen[bytes]:
    """The caller waits for it, or ends it."""
    return subprocess.Popen([source.programs / "pgbench", "-h", source.host, "-U", "admin", *flags, "postgres"],
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def subscription_process(gateway: int) -> int | None:
    """The id of the gateway's process that runs subscriptions, if it is alive."""
    for children in Path(f"/proc/{gateway}/task").glob("*/children"):
        for child in children.read_text().split():
            name, state = Path(f"/proc/{child}/stat").read_text().split()[1:3]
            if name.startswith("(tusk_sqlsubscr") and state != "Z":
                return int(child)
    return None
