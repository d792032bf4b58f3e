"""Sends what clients send by themselves (*.sql here, see the head of each) and looks whether the server answers.

A file has statements, each closed by a line with only a semicolon. @customers@ stands for the oid of that table. Comments before a statement: `-- rows: N`, how many a
PostgreSQL answers, where that depends on the tables below alone; `-- parameters: [...]` for $1 and its like.
"""
from __future__ import annotations

import json
import re
from pathlib import Path

import psycopg
import pytest
from checks import database

TABLES = """
CREATE SCHEMA sales;
CREATE TABLE customers (id bigint NOT NULL, name varchar(40) NOT NULL, note text DEFAULT 'none', balance numeric(12,2) DEFAULT 0, born date, seen timestamptz, tags text[],
  data jsonb, CONSTRAINT customers_pkey PRIMARY KEY (id), CONSTRAINT balance_positive CHECK (balance >= 0));
COMMENT ON TABLE customers IS 'who buys';
COMMENT ON COLUMN customers.name IS 'as on the card';
CREATE TABLE sales.orders (id bigint, customer bigint, amount double precision, day date) PARTITION BY LIST (day);
CREATE TABLE plain (a int, b text);
CREATE VIEW big_customers AS SELECT id, name FROM customers WHERE balance > 1000;
"""
REMOVE = "DROP VIEW IF EXISTS big_customers; DROP TABLE IF EXISTS customers; DROP TABLE IF EXISTS plain; DROP SCHEMA IF EXISTS sales CASCADE"
OIDS = "SELECT relname, oid::bigint FROM pg_class WHERE relname IN ('customers', 'customers_pkey', 'orders', 'big_customers')"


def send(connection: psycopg.Connection, text: str) -> str:
    """What is wrong with the answer, if anything."""
    rows = re.search(r"^-- rows: (\d+)$", text, re.MULTILINE)
    parameters = re.search(r"^-- parameters: (.*)$", text, re.MULTILINE)
    statement = "\n".join(line for line in text.splitlines() if not line.startswith("-- "))
    cursor = psycopg.RawCursor(connection) if parameters else connection.cursor()
    try:
        cursor.execute(statement, json.loads(parameters[1]) if parameters else None)
    except psycopg.Error as error:
        return f"{error.sqlstate} {error}"
    if rows and cursor.rowcount != int(rows[1]):
        return f"{cursor.rowcount} rows, expected {rows[1]}"
    return ""


@pytest.mark.parametrize("path", sorted(Path(__file__).parent.glob("*.sql")), ids=lambda path: path.stem)
def test_each_statement_is_answered(path: Path) -> None:
    with psycopg.connect(dbname=database(), autocommit=True, connect_timeout=20) as connection:
        connection.execute("SET client_min_messages = warning")
        connection.execute(REMOVE)
        for statement in TABLES.strip().split(";\n"):
            connection.execute(statement)
        oids = {f"@{name}@": str(oid) for name, oid in connection.execute(OIDS).fetchall()}
        texts = re.split(r"^;$", re.sub(r"@\w+@", lambda word: oids[word[0]], path.read_text()), flags=re.MULTILINE)
        wrong = [f"statement {number}: {answer}" for number, text in enumerate(texts, 1) if text.strip() and (answer := send(connection, text))]
        connection.execute("RESET ALL")
        connection.execute(REMOVE)
    assert not wrong, "\n".join(wrong)
