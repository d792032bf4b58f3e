"""The tables that writers and readers expect."""
from __future__ import annotations

from session import Session
from writer import FIRST_AMOUNT

TABLES = """CREATE TABLE ledger (id bigint, client int, value bigint);
CREATE TABLE heads (batch bigint, client int, size bigint);
CREATE TABLE batches (batch bigint, client int, row bigint);
CREATE TABLE left_side (client int, amount bigint);
CREATE TABLE right_side (client int, amount bigint)"""


def create_tables(session: Session, clients: int) -> None:
    connection = session.connect()
    for statement in TABLES.split(";"):
        connection.execute(statement)
    connection.execute("GRANT SELECT ON ledger, heads, batches, left_side, right_side TO bob")
    for table in ("left_side", "right_side"):
        connection.execute(f"INSERT INTO {table} SELECT g, {FIRST_AMOUNT} FROM generate_series(0, {clients - 1}) AS s(g)")
    for client in range(clients):
        connection.execute(f"CREATE TABLE refreshed_{client} AS SELECT 0 AS version, g AS row FROM generate_series(1, 10) AS s(g)")
        connection.execute(f"GRANT SELECT ON refreshed_{client} TO bob")
