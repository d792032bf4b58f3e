"""Google's library for Python, used as its samples use it."""
import itertools
from collections.abc import Iterable
from typing import Any

import pyarrow as pa
import pytest
from answers import expect
from google.api_core import exceptions
from google.cloud.bigquery_storage_v1 import BigQueryWriteClient, types
from google.cloud.bigquery_storage_v1.services.big_query_write.transports import (
    BigQueryWriteGrpcTransport,
)
from google.cloud.bigquery_storage_v1.writer import AppendRowsStream
from place import BAD, NUMBERED, Site, rows
from shapes import Repeated, Row, Shape
from waiting import wait_until
from write_api import DEADLINE, plain_channel

pytestmark = pytest.mark.ci


def library(site: Site) -> BigQueryWriteClient:
    """With a channel of the caller's it looks for no credentials."""
    return site.enter_context(BigQueryWriteClient(transport=BigQueryWriteGrpcTransport(host=site.server.address, channel=plain_channel(site.server.address))))


def create(client: BigQueryWriteClient, table: str, kind: str) -> str:
    return client.create_write_stream(parent=client.table_path("tests", "public", table), write_stream=types.WriteStream(type_=kind)).name


class Writer(AppendRowsStream):
    def __init__(self, site: Site, client: BigQueryWriteClient, stream: str, shape: Shape = NUMBERED) -> None:
        schema = types.ProtoSchema(proto_descriptor=shape.descriptor)
        super().__init__(client, types.AppendRowsRequest(write_stream=stream, proto_rows=types.AppendRowsRequest.ProtoData(writer_schema=schema)))
        self.shape = shape
        site.callback(lambda: self.is_active and self.close())

    def append(self, given: Iterable[Row], offset: int | None = None) -> Any:
        data = types.AppendRowsRequest.ProtoData(rows=types.ProtoRows(serialized_rows=[self.shape.encode(row) for row in given]))
        return self.send(types.AppendRowsRequest(proto_rows=data, offset=offset))


def error_of(future: Any, kind: type[Exception]) -> Any:
    error = future.exception(DEADLINE)
    assert isinstance(error, kind), f"found {error!r}, expected {kind.__name__}"
    return error


def test_rows_of_the_default_stream_are_read_at_once(site: Site) -> None:
    table = site.table()
    writer = Writer(site, library(site), table.default)
    for future in [writer.append(rows(first, 10)) for first in range(0, 100, 10)]:
        future.result(DEADLINE)
    table.has(range(100))


def test_offsets_give_each_row_once(site: Site) -> None:
    table, client = site.table(), library(site)
    stream = create(client, table.name, "COMMITTED")
    writer = Writer(site, client, stream)
    expect("offset", writer.append(rows(0, 3), 0).result(DEADLINE).append_result.offset, 0)
    error_of(writer.append(rows(0, 3), 0), exceptions.AlreadyExists)
    error_of(writer.append(rows(5), 5), exceptions.OutOfRange)
    expect("bad rows", [error.index for error in error_of(writer.append([*rows(3), BAD], 3), exceptions.InvalidArgument).response.row_errors], [1])
    expect("offset", writer.append(rows(3, 2), 3).result(DEADLINE).append_result.offset, 3)
    expect("row_count", client.finalize_write_stream(name=stream).row_count, 5)
    table.has(range(5))


def test_pending_streams_with_rows_of_many_types_are_committed_together(site: Site) -> None:
    table = site.table("n bigint, good boolean, raw bytea, share double precision, day date, changed timestamp, place text, price numeric(10,2), clock time, "
                       "seen timestamptz, sizes bigint[]")
    shape = Shape(n="int64", good="bool", raw="bytes", share="double", day="int32", changed="string", place="string", price="string", clock="string",
                  seen="int64", sizes=Repeated("int64"))
    row = {"good": True, "raw": b"\x01", "share": 0.5, "day": 19782, "changed": "2024-02-29 12:30:01.500000", "place": "POINT(1 2)", "price": "1.25",
           "clock": "11:13:48.000009", "seen": 1709209801000000, "sizes": [1, 2]}
    client = library(site)
    streams = [create(client, table.name, "PENDING") for _ in range(2)]
    for n, stream in enumerate(streams):
        Writer(site, client, stream, shape).append([{"n": n} | row], 0).result(DEADLINE)
        client.finalize_write_stream(name=stream)
    table.has([])
    reply = client.batch_commit_write_streams(types.BatchCommitWriteStreamsRequest(parent=table.path, write_streams=streams))
    assert reply.commit_time and not reply.stream_errors, reply
    texts = ("t", r"\x01", "0.5", "2024-02-29", "2024-02-29 12:30:01.5", "POINT(1 2)", "1.25", "11:13:48.000009", "2024-02-29 12:30:01+00", "{1,2}")
    expect("rows", table.select("*"), [("0", *texts), ("1", *texts)])


def test_a_buffered_stream_shows_what_is_flushed(site: Site) -> None:
    table, client = site.table(), library(site)
    stream = create(client, table.name, "BUFFERED")
    Writer(site, client, stream).append(rows(0, 5), 0).result(DEADLINE)
    expect("offset", client.flush_rows(types.FlushRowsRequest(write_stream=stream, offset=2)).offset, 2)
    table.has(range(3))


def test_a_writer_is_told_of_a_new_column_and_a_new_writer_fills_it(site: Site) -> None:
    table, client, counter = site.table(), library(site), itertools.count(1)
    writer = Writer(site, client, table.default)
    writer.append(rows(0)).result(DEADLINE)
    site.sql(f"ALTER TABLE {table} ADD COLUMN size integer")
    wait_until(lambda: len(writer.append(rows(next(counter))).result(DEADLINE).updated_schema.fields) == 3, "a reply has the schema", 10)
    last = next(counter)
    Writer(site, client, table.default, Shape(n="int64", size="int64")).append([{"n": last, "size": 7}]).result(DEADLINE)
    expect("sizes", table.select("size"), [(None,)] * last + [("7",)])


def test_a_table_of_pyarrow_is_written_as_arrow_rows(site: Site) -> None:
    table, data = site.table(), pa.table({"n": list(range(1000)), "note": ["row", None] * 500})
    template = types.AppendRowsRequest(write_stream=table.default)
    template.arrow_rows.writer_schema.serialized_schema = data.schema.serialize().to_pybytes()
    writer = AppendRowsStream(library(site), template)
    site.callback(lambda: writer.is_active and writer.close())
    requests = [types.AppendRowsRequest(arrow_rows={"rows": {"serialized_record_batch": batch.serialize().to_pybytes()}}) for batch in data.to_batches(300)]
    for future in [writer.send(request) for request in requests]:
        future.result(DEADLINE)
    expect("rows", table.select("n, note"), [(str(n), None if n % 2 else "row") for n in range(1000)])
