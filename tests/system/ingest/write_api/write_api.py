"""The service BigQueryWrite with nothing between a test and the wire: no retries, no headers, no reconnects."""
from __future__ import annotations

import queue
from collections.abc import Iterable, Sequence
from typing import Any, Self

import grpc
from google.cloud.bigquery_storage_v1 import types
from shapes import Row, Shape

SERVICE = "/google.cloud.bigquery.storage.v1.BigQueryWrite/"
DEADLINE = 90  # seconds, for a call as for a whole connection
CHANNEL_OPTIONS = {
    "grpc.enable_http_proxy": 0, "grpc.use_local_subchannel_pool": 1, "grpc.max_send_message_length": -1,
    "grpc.initial_reconnect_backoff_ms": 100, "grpc.max_reconnect_backoff_ms": 100,
}
KINDS = ("COMMITTED", "BUFFERED", "PENDING")
Request, Reply = types.AppendRowsRequest.pb(), types.AppendRowsResponse.pb()
Metadata = Sequence[tuple[str, str]]


def plain_channel(address: str, options: dict[str, object] | None = None) -> grpc.Channel:
    return grpc.insecure_channel(address, list((CHANNEL_OPTIONS | (options or {})).items()))


def table_path(table: str, schema: str = "public") -> str:
    return f"projects/tests/datasets/{schema}/tables/{table}"


def storage_code(error: Any) -> str:
    """The name of a StorageError's code."""
    return types.StorageError.StorageErrorCode(error.code).name


class Client:
    """Errors of calls are raised as grpc.RpcError."""

    def __init__(self, channel: grpc.Channel, metadata: Metadata = ()) -> None:
        self.channel, self.metadata = channel, tuple(metadata)
        self.connections: set[Connection] = set()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for connection in list(self.connections):
            connection.cancel()
        self.channel.close()

    def call(self, method: str, answer: Any, **fields: object) -> Any:
        request = getattr(types, f"{method}Request").pb()
        stub = self.channel.unary_unary(SERVICE + method, request.SerializeToString, answer.pb().FromString)
        return stub(request(**fields), timeout=DEADLINE, metadata=self.metadata, wait_for_ready=True)

    def create_stream(self, table: str, kind: str) -> Any:
        return self.call("CreateWriteStream", types.WriteStream, parent=table, write_stream={"type_": kind})

    def create(self, table: str, kind: str) -> str:
        return self.create_stream(table, kind).name

    def get(self, stream: str, view: str = "FULL") -> Any:
        return self.call("GetWriteStream", types.WriteStream, name=stream, view=view)

    def finalize(self, stream: str) -> int:
        return self.call("FinalizeWriteStream", types.FinalizeWriteStreamResponse, name=stream).row_count

    def flush(self, stream: str, offset: int | None) -> int:
        return self.call("FlushRows", types.FlushRowsResponse, write_stream=stream, offset=None if offset is None else {"value": offset}).offset

    def commit(self, table: str, streams: Sequence[str]) -> Any:
        return self.call("BatchCommitWriteStreams", types.BatchCommitWriteStreamsResponse, parent=table, write_streams=streams)

    def connect(self, stream: str, shape: Shape) -> Connection:
        return Connection(self, stream, shape)


class Connection:
    """One call of AppendRows. The stream's name and the rows' descriptor go with the first request, and with the first after `switch`."""

    def __init__(self, client: Client, stream: str, shape: Shape) -> None:
        self.client, self.requests = client, queue.SimpleQueue()
        self.new_stream, self.new_shape, self.shape = stream, shape, shape
        stub = client.channel.stream_stream(SERVICE + "AppendRows", None, Reply.FromString)
        self.call = stub(iter(self.requests.get, None), timeout=DEADLINE, metadata=client.metadata, wait_for_ready=True)
        client.connections.add(self)

    def switch(self, stream: str = "", shape: Shape | None = None) -> None:
        self.new_stream, self.new_shape, self.shape = stream or self.new_stream, shape or self.new_shape, shape or self.shape

    def request(self, rows: Iterable[Row], offset: int | None = None, **fields: object) -> Any:
        request = Request(write_stream=self.new_stream, offset=None if offset is None else {"value": offset}, **fields)
        if self.new_shape:
            request.proto_rows.writer_schema.proto_descriptor.CopyFrom(self.new_shape.descriptor)
        request.proto_rows.rows.serialized_rows.extend(map(self.shape.encode, rows))
        self.new_stream, self.new_shape = "", None
        return request

    def put(self, request: Any) -> None:
        self.requests.put(request if isinstance(request, bytes) else request.SerializeToString())

    def send(self, rows: Iterable[Row], offset: int | None = None, **fields: object) -> None:
        self.put(self.request(rows, offset, **fields))

    def reply(self) -> Any:
        reply = next(self.call, None)
        assert reply is not None, "the server has ended the call with OK, and has not answered"
        return reply

    def ask(self, request: Any) -> Any:
        self.put(request)
        return self.reply()

    def append(self, rows: Iterable[Row], offset: int | None = None, **fields: object) -> Any:
        return self.ask(self.request(rows, offset, **fields))

    def close(self) -> list[Any]:
        """Says that no more will come; the replies that were not read yet."""
        self.requests.put(None)
        return list(self.call)

    def cancel(self) -> None:
        self.requests.put(None)
        self.call.cancel()
        self.client.connections.discard(self)
