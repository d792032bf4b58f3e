"""The calls of tablets/protocol/snapshots.proto on a channel to one tablet server, with messages that protoc describes."""
from __future__ import annotations

import functools
import subprocess
from typing import Any

import grpc
from bigtable import INSTANCE, Cell, Server, Table
from google.api_core import exceptions
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from local_cluster import ROOT


@functools.cache
def descriptors() -> descriptor_pool.DescriptorPool:
    command = ["protoc", f"-I{ROOT}", "--include_imports", "--descriptor_set_out=/dev/stdout", "tablets/protocol/snapshots.proto"]
    pool = descriptor_pool.DescriptorPool()
    for file in descriptor_pb2.FileDescriptorSet.FromString(subprocess.run(command, capture_output=True, check=True).stdout).file:
        pool.Add(file)
    return pool


def decode_page(page: bytes) -> list[Cell]:
    """Reads what tablets/model/row_page.h describes."""
    position = 0

    def number() -> int:
        nonlocal position
        value, shift = 0, 0
        while True:
            byte, position = page[position], position + 1
            value, shift = value | (byte & 127) << shift, shift + 7
            if byte < 128:
                return value

    def text() -> bytes:
        nonlocal position
        size = number()
        position += size
        return page[position - size:position]

    cells = []
    while position < len(page):
        key = text()
        cells += [(key, text().decode(), text(), number() // 2, text(), tuple(text().decode().split())) for _ in range(number())]
    return cells


class SnapshotCalls:
    """Errors are those of Google's clients."""

    def __init__(self, server: Server | Table) -> None:
        self.channel = server.data.transport.grpc_channel

    def call(self, name: str, **fields: Any) -> Any:
        method = descriptors().FindMethodByName(f"tusk.tablets.wire.{name}")
        request, reply = message_factory.GetMessageClass(method.input_type), message_factory.GetMessageClass(method.output_type)
        send = self.channel.unary_unary(f"/{method.containing_service.full_name}/{method.name}", request.SerializeToString, reply.FromString)
        try:
            return send(request(**fields), timeout=120, wait_for_ready=True)
        except grpc.RpcError as error:
            raise exceptions.from_grpc_error(error) from None

    def take(self, *tables: str, lease_ms: int = 600_000) -> Any:
        return self.call("Snapshots.Take", table_names=[f"{INSTANCE}/tables/{table}" for table in tables], lease_ms=lease_ms)

    def read(self, snapshot: str, table: str, ranges: list[dict[str, bytes]]) -> Any:
        return self.call("Snapshots.Read", snapshot=snapshot, table_name=f"{INSTANCE}/tables/{table}", ranges=ranges)

    def cells(self, snapshot: str, table: str) -> list[Cell]:
        cells: list[Cell] = []
        start = b""
        while True:
            reply = self.read(snapshot, table, [{"start": start}])
            cells, start = cells + decode_page(reply.rows), reply.next_row
            if not start:
                return cells
