"""The calls of tablets/load/bulk_load.proto, encoded as docs/developing/formats/tablets.md describes them."""
from __future__ import annotations

import grpc
from bigtable import Table
from google.api_core import exceptions


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def text(value: bytes) -> bytes:
    return varint(len(value)) + value


def loaded_row(key: bytes, value: bytes) -> bytes:
    """A row with the one cell f:x at 1 ms."""
    return text(key) + varint(1) + text(b"f") + text(b"x") + varint(2 * 1000) + text(value) + text(b"")


def call_load(table: Table, method: str, load: int = 1, rows: bytes = b"") -> None:
    request = b"\x0a" + text(table.name.encode()) + b"\x10" + varint(load) + b"\x1a" + text(rows)
    try:
        table.data.transport.grpc_channel.unary_unary(f"/tusk.tablets.wire.BulkLoad/{method}")(request, timeout=120)
    except grpc.RpcError as error:
        raise exceptions.from_grpc_error(error) from error
