"""asyncpg: binary values only, types read from the catalogue, cursors, COPY of records, cancelling by timeout, a pool that resets its connections."""
from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from decimal import Decimal

import asyncpg
import pytest
from checks import COLUMNS, ENDLESS, ROW, SCHEMA, TABLE, database, expect

pytestmark = pytest.mark.usefixtures("schema")


@asynccontextmanager
async def connected() -> AsyncIterator[asyncpg.Connection]:
    connection = await asyncpg.connect(database=database(), timeout=20)
    try:
        yield connection
    finally:
        await connection.close(timeout=5)


async def test_a_table_takes_and_gives_every_type() -> None:
    async with connected() as connection:
        await connection.execute(TABLE.format(schema=SCHEMA))
        marks = ", ".join(f"${number + 1}" for number in range(len(ROW)))
        expect("tag", await connection.execute(f"INSERT INTO {SCHEMA}.things VALUES ({marks})", *ROW), "INSERT 0 1")
        found = await connection.fetchrow(f"SELECT * FROM {SCHEMA}.things")
        expect("names", list(found.keys()), COLUMNS)
        expect("values", list(found.values()), ROW)


async def test_a_statement_knows_its_types_before_it_runs() -> None:
    async with connected() as connection:
        await connection.execute(TABLE.format(schema=SCHEMA))
        await connection.execute(f"INSERT INTO {SCHEMA}.things (id, name, price) VALUES (1, 'Zoë''s', 12.30)")
        statement = await connection.prepare(f"SELECT id, price, tags FROM {SCHEMA}.things WHERE id = $1 AND name = $2")
        expect("parameters", [kind.name for kind in statement.get_parameters()], ["int8", "text"])
        expect("columns", [(column.name, column.type.name) for column in statement.get_attributes()], [("id", "int8"), ("price", "numeric"), ("tags", "text[]")])
        for _ in range(10):
            expect("answer", await statement.fetchval(1, "Zoë's", column=1), Decimal("12.30"))


async def test_a_row_as_a_value_is_read_with_the_catalogue() -> None:
    async with connected() as connection:
        expect("row", tuple(await connection.fetchval("SELECT row(1, 'a'::text, NULL::int)")), (1, "a", None))


async def test_a_cursor_gives_rows_in_slices() -> None:
    async with connected() as connection, connection.transaction():
        total = 0
        async for row in connection.cursor("SELECT n::int FROM generate_series(1, 1000) AS n", prefetch=50):
            total += row[0]
        expect("sum", total, 1000 * 1001 // 2)


async def test_records_are_copied_in_and_out() -> None:
    async with connected() as connection:
        await connection.execute(f"CREATE TABLE {SCHEMA}.copied (n int, word text)")
        tag = await connection.copy_to_table("copied", schema_name=SCHEMA, source=_lines(), format="csv")
        expect("tag", tag, "COPY 100")
        pieces: list[bytes] = []

        async def keep(piece: bytes) -> None:
            pieces.append(piece)

        await connection.copy_from_query(f"SELECT * FROM {SCHEMA}.copied WHERE n < $1 ORDER BY n", 2, output=keep, format="csv")
        expect("out", b"".join(pieces), b"0,w0\n1,w1\n")


async def _lines() -> AsyncIterator[bytes]:
    for number in range(100):
        yield f"{number},w{number}\n".encode()


async def test_many_rows_go_with_one_statement() -> None:
    async with connected() as connection:
        await connection.execute(f"CREATE TABLE {SCHEMA}.copied (n int, word text)")
        await connection.executemany(f"INSERT INTO {SCHEMA}.copied VALUES ($1, $2)", [(1000 + n, None) for n in range(20)])
        expect("rows", await connection.fetchval(f"SELECT count(*) FROM {SCHEMA}.copied WHERE word IS NULL"), 20)


async def test_a_timeout_cancels_the_query() -> None:
    async with connected() as connection:
        statement = await connection.prepare(ENDLESS)
        try:
            await statement.fetchval(timeout=1)
        except TimeoutError:
            pass
        else:
            raise AssertionError("the query ended by itself")
        expect("afterwards", await connection.fetchval("SELECT 1"), 1)


async def test_errors_have_their_classes() -> None:
    async with connected() as connection:
        for statement, error in (("SELECT * FROM no_such_table", asyncpg.UndefinedTableError), ("SELECT 1 / 0", asyncpg.DivisionByZeroError),
                                 ("SELECT ''::int", asyncpg.InvalidTextRepresentationError)):
            try:
                await connection.fetch(statement)
            except error:
                continue
            raise AssertionError(f"{statement} did not fail")


async def test_a_pool_lends_clean_connections() -> None:
    async with asyncpg.create_pool(database=database(), min_size=2, max_size=4) as pool:
        found = await asyncio.gather(*(pool.fetchval("SELECT $1::int * 2", number) for number in range(20)))
        expect("answers", found, [number * 2 for number in range(20)])
        async with pool.acquire() as connection:
            await connection.execute("SET application_name = 'dirty'")
        for _ in range(4):
            expect("name afterwards", await pool.fetchval("SHOW application_name") == "dirty", False)


async def test_all_is_removed() -> None:
    async with connected() as connection:
        await connection.execute(TABLE.format(schema=SCHEMA))
        await connection.execute(f"DROP SCHEMA {SCHEMA} CASCADE")
