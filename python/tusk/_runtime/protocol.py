"""The worker's side of the messages that python/bridge/message.h describes."""

from __future__ import annotations

import io
import socket
from array import array
from collections.abc import Iterable, Sequence
from enum import IntEnum

VERSION = 1


class Kind(IntEnum):
    RUN = 0
    ENTRIES = 1
    FETCH = 2
    RESULT = 3
    FAILURE = 4


class Table(IntEnum):
    """The task keeps three tables of entries for each stateful stage. Only KEYED is fetched by key; the others are fetched whole."""

    KEYED = 0
    TIMERS = 1
    SHARED = 2


def numbers(values: Iterable[int]) -> bytes:
    return array("q", values).tobytes()


def read_numbers(part: bytes) -> Sequence[int]:
    return memoryview(part).cast("q")


def column(values: Sequence[bytes]) -> tuple[bytes, bytes]:
    return numbers([*map(len, values)]), b"".join(values)


def read_column(sizes: bytes, data: bytes) -> list[bytes]:
    return [*map(io.BytesIO(data).read, read_numbers(sizes))]


class Channel:
    def __init__(self, connection: socket.socket) -> None:
        self._connection = connection
        self._reader = connection.makefile("rb", buffering=1 << 16)

    def send(self, parts: Sequence[bytes]) -> None:
        body = b"".join([numbers([len(parts), *map(len, parts)]), *parts])
        self._connection.sendall(numbers([len(body)]) + body)

    def receive(self) -> list[bytes]:
        """Raises EOFError when the task has ended."""
        _, count = read_numbers(self._read(16))
        return [self._read(size) for size in read_numbers(self._read(8 * count))]

    def _read(self, size: int) -> bytes:
        data = self._reader.read(size)
        if len(data) != size:
            raise EOFError
        return data

    def fetch(self, table: Table, keys: Sequence[bytes] = ()) -> Iterable[tuple[bytes, bytes, bytes]]:
        """Returns the entries of the running stage as (key, cell, value)."""
        self.send([numbers([Kind.FETCH, table]), *column(keys)])
        parts = self.receive()
        return zip(read_column(*parts[1:3]), read_column(*parts[3:5]), read_column(*parts[5:7]), strict=True)
