"""The protocol itself: messages in an order that drivers may choose, though none of those here does."""
from __future__ import annotations

import os
import socket
import struct
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from checks import SCHEMA, database, expect

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("schema")]


def message(kind: str, body: bytes = b"") -> bytes:
    return kind.encode() + struct.pack(">i", len(body) + 4) + body


def query(sql: str) -> bytes:
    return message("Q", sql.encode() + b"\0")


def begin(sql: str) -> bytes:
    """Parse and Bind, of an unnamed portal."""
    return message("P", b"\0" + sql.encode() + b"\0\0\0") + message("B", bytes(8))


def execute(most: int) -> bytes:
    return message("E", b"\0" + struct.pack(">i", most))


DESCRIBE, SYNC = message("D", b"P\0"), message("S")


class Wire:
    def __init__(self, connection: socket.socket) -> None:
        self.connection, self.stream = connection, connection.makefile("rb")

    def ask(self, *messages: bytes) -> list[str]:
        """The values of the first column, `...` where more rows wait, and SQLSTATEs, up to ReadyForQuery."""
        self.connection.sendall(b"".join(messages))
        heard: list[str] = []
        while True:
            kind, length = struct.unpack(">ci", self.stream.read(5))
            body = self.stream.read(length - 4)
            if kind == b"D":
                heard.append(body[6 : 6 + struct.unpack(">i", body[2:6])[0]].decode())
            elif kind == b"s":
                heard.append("...")
            elif kind == b"E":
                heard.append(next(field[1:].decode() for field in body.split(b"\0") if field.startswith(b"C")))
            elif kind == b"Z":
                return heard


@contextmanager
def connected(user: str = "") -> Iterator[Wire]:
    with socket.create_connection((os.environ["PGHOST"], int(os.environ["PGPORT"])), 20) as connection:
        wire = Wire(connection)
        body = struct.pack(">i", 3 << 16) + f"user\0{user or os.environ['PGUSER']}\0database\0{database()}\0\0".encode()
        expect("greeting", wire.ask(struct.pack(">i", len(body) + 4) + body), [])
        yield wire


def test_rows_in_parts_are_read_with_the_rights_of_their_user() -> None:
    with connected() as owner, connected("ann") as ann:
        for sql in (f"GRANT USAGE ON SCHEMA {SCHEMA} TO public",
                    f"CREATE TABLE {SCHEMA}.secrets AS SELECT 1 AS n", f"REVOKE ALL ON {SCHEMA}.secrets FROM public"):
            expect(sql, owner.ask(query(sql)), [])
        select = begin(f"SELECT n FROM {SCHEMA}.secrets")
        for _ in range(5):  # whatever worker it gets
            expect("the owner's rows", owner.ask(select, execute(5), SYNC), ["1"])
            expect("another's rows", ann.ask(select, execute(5), SYNC), ["42501"])


def test_a_failed_transaction_gives_no_rows_in_parts() -> None:
    with connected() as wire:
        expect("failure", wire.ask(query("BEGIN")) + wire.ask(query("SELECT 1/0")), ["22012"])
        expect("rows", wire.ask(begin("SELECT 1"), execute(5), SYNC), ["25P02"])


def test_a_query_runs_once_whose_rows_are_fetched_in_parts() -> None:
    with connected() as wire:
        wire.ask(query(f"CREATE SEQUENCE {SCHEMA}.numbers"))
        select = begin(f"SELECT nextval('{SCHEMA}.numbers') FROM generate_series(1, 3)")
        expect("begin", wire.ask(query("BEGIN")), [])
        expect("first part", wire.ask(select, DESCRIBE, execute(2), SYNC), ["1", "2", "..."])
        expect("another statement in between", wire.ask(query("SELECT 'x'")), ["x"])
        expect("last part", wire.ask(execute(2), SYNC), ["3"])
        expect("next number", wire.ask(query(f"SELECT nextval('{SCHEMA}.numbers')")), ["4"])


def test_a_portal_may_be_described_long_before_its_rows_are_fetched() -> None:
    with connected() as wire:
        wire.ask(query("BEGIN"))
        expect("description", wire.ask(begin("SELECT n FROM generate_series(1, 3) AS t(n)"), DESCRIBE, SYNC), [])
        expect("rows", wire.ask(execute(0), SYNC), ["1", "2", "3"])
