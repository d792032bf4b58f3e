"""Google's generated clients on a plain channel to one tablet server. They look for no credentials, and retry nothing."""
from __future__ import annotations

import json
import struct
import urllib.request
from collections.abc import Iterator
from typing import Any

import grpc
from google.cloud import bigtable_admin_v2, bigtable_v2
from google.cloud.bigtable_admin_v2.services.bigtable_table_admin.transports import (
    BigtableTableAdminGrpcTransport,
)
from google.cloud.bigtable_v2.services.bigtable.transports import BigtableGrpcTransport
from local_cluster import LocalCluster

INSTANCE = "projects/p/instances/i"
Message = dict[str, Any]
# Row key, family, qualifier, timestamp, value, labels.
Cell = tuple[bytes, str, bytes, int, bytes, tuple[str, ...]]


def put(column: str, value: bytes, milliseconds: int = 1) -> Message:
    family, qualifier = column.split(":")
    return {"set_cell": {"family_name": family, "column_qualifier": qualifier.encode(), "timestamp_micros": milliseconds * 1000, "value": value}}


def number(value: bytes) -> int:
    return int(struct.unpack(">q", value)[0])


def status_of(cluster: LocalCluster, node: int) -> Message:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{cluster.subnet}.{node}:16030/status.json", timeout=10) as page:
        return dict(json.load(page))


class Server:
    def __init__(self, cluster: LocalCluster, node: int) -> None:
        options = [("grpc.enable_http_proxy", 0), ("grpc.max_reconnect_backoff_ms", 200), ("grpc.initial_reconnect_backoff_ms", 100),
                   ("grpc.use_local_subchannel_pool", 1)]
        channel = grpc.insecure_channel(f"{cluster.subnet}.{node}:8086", options)
        self.data = bigtable_v2.BigtableClient(transport=BigtableGrpcTransport(channel=channel))
        self.admin = bigtable_admin_v2.BaseBigtableTableAdminClient(transport=BigtableTableAdminGrpcTransport(channel=channel))

    def create(self, name: str, families: Message, splits: tuple[bytes, ...] = (), **table: Any) -> Table:
        self.admin.create_table({"parent": INSTANCE, "table_id": name, "table": {"column_families": families, **table},
                                 "initial_splits": [{"key": key} for key in splits]})
        return Table(self, name)


class Table:
    def __init__(self, server: Server, name: str, timeout: float = 120) -> None:
        self.data, self.admin, self.id, self.name = server.data, server.admin, name, f"{INSTANCE}/tables/{name}"
        self.options = {"retry": None, "timeout": timeout}

    def mutate(self, key: bytes, *mutations: Message) -> None:
        self.data.mutate_row({"table_name": self.name, "row_key": key, "mutations": mutations}, **self.options)

    def mutate_rows(self, entries: list[tuple[bytes, list[Message]]]) -> list[int]:
        """Returns gRPC's code for each entry."""
        request = {"table_name": self.name, "entries": [{"row_key": key, "mutations": mutations} for key, mutations in entries]}
        codes = {entry.index: entry.status.code for reply in self.data.mutate_rows(request, **self.options) for entry in reply.entries}
        return [codes[index] for index in range(len(entries))]

    def check_and_mutate(self, key: bytes, **request: Any) -> bool:
        return bool(self.data.check_and_mutate_row({"table_name": self.name, "row_key": key, **request}, **self.options).predicate_matched)

    def modify_row(self, key: bytes, column: str, **rule: Any) -> Any:
        """Returns the new cell."""
        family, qualifier = column.split(":")
        rules = [{"family_name": family, "column_qualifier": qualifier.encode(), **rule}]
        reply = self.data.read_modify_write_row({"table_name": self.name, "row_key": key, "rules": rules}, **self.options)
        return reply.row.families[0].columns[0].cells[0]

    def modify_families(self, *modifications: Message) -> None:
        self.admin.modify_column_families({"name": self.name, "modifications": modifications})

    def cells(self, **request: Any) -> Iterator[Cell]:
        key, family, qualifier, first, value = b"", "", b"", None, b""
        for reply in self.data.read_rows({"table_name": self.name, **request}, **self.options):
            for chunk in type(reply).pb(reply).chunks:
                key = chunk.row_key or key
                family = chunk.family_name.value if chunk.HasField("family_name") else family
                qualifier = chunk.qualifier.value if chunk.HasField("qualifier") else qualifier
                first, value = chunk if first is None else first, value + chunk.value
                if not chunk.value_size:
                    yield key, family, qualifier, first.timestamp_micros, value, tuple(first.labels)
                    first, value = None, b""

    def values(self, **request: Any) -> str:
        return " ".join(cell[4].decode() for cell in self.cells(**request))
