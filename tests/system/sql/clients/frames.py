"""The table and the rows that the checks of data frame libraries share. psycopg makes and inspects them, so that each library is checked against another client."""
import getpass
import os
from datetime import UTC, date, datetime
from decimal import Decimal

import psycopg
from checks import database

COLUMNS = "id bigint, small smallint, number integer, half real, whole double precision, price numeric(10,2), name text, code varchar(8), good boolean, born date, changed timestamp, seen timestamptz, raw bytea"
NAMES = [column.split()[0] for column in COLUMNS.split(", ")]
ROWS = [
    (1, -32768, 2147483647, 0.5, 1.1, Decimal("12.30"), "Zoë's", "a\tb\\", True, date(1999, 12, 31), datetime(1969, 7, 20, 20, 17, 40),
     datetime(2024, 2, 29, 12, 30, 0, 123456, UTC), b"\x00\xff'\\"),
    (2, 7, -1, -2.25, 1e100, Decimal("-0.05"), "", "NULL", False, date(2026, 5, 1), datetime(2026, 5, 1), datetime(2026, 5, 1, tzinfo=UTC), b""),
    (3, *[None] * 12),
]
# More than a batch of any of the libraries, and of the engine.
MANY = 100_000


def url(scheme="postgresql"):
    return f"{scheme}://{os.environ.get('PGUSER', getpass.getuser())}@{os.environ['PGHOST']}:{os.environ['PGPORT']}/{database()}"


def ask(statement):
    with psycopg.connect(url(), autocommit=True) as connection:
        cursor = connection.execute(statement)
        return cursor.fetchall() if cursor.description else None


def column_types(table):
    rows = ask(f"SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = '{table}'::regclass AND attnum > 0 ORDER BY attnum")
    return [name for (name,) in rows]


def with_tables(schema, checks):
    """Returns the checks between one that makes SCHEMA.things and SCHEMA.many, and one that removes the schema."""

    def the_tables_are_made():
        ask(f"DROP SCHEMA IF EXISTS {schema} CASCADE; CREATE SCHEMA {schema}; CREATE TABLE {schema}.things ({COLUMNS})")
        ask(f"CREATE TABLE {schema}.many AS SELECT n, n % 10 AS digit, 'row ' || n AS word FROM generate_series(1, {MANY}) AS n")
        with psycopg.connect(url()) as connection:
            connection.cursor().executemany(f"INSERT INTO {schema}.things VALUES ({', '.join(['%s'] * len(NAMES))})", ROWS)

    def all_is_removed():
        ask(f"DROP SCHEMA {schema} CASCADE")

    return [the_tables_are_made, *checks, all_is_removed]
