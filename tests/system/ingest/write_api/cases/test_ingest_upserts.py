"""Rows with the field _CHANGE_TYPE, as Protocol Buffers and as Arrow."""
from typing import Any

import pyarrow as pa
import pytest
from answers import accepted, bad_rows, expect
from place import Site, Table
from shapes import Shape
from test_ingest_arrow_rows import request

CHANGES = Shape(n="int64", note="string", _CHANGE_TYPE="string")
ARROW_CHANGES = pa.schema([("n", pa.int64()), ("note", pa.string()), ("_CHANGE_TYPE", pa.string())])
Change = tuple[int | None, str | None, str | None]


def keyed_table(site: Site) -> Table:
    table = site.table("n bigint PRIMARY KEY, note text NOT NULL", "WITH (enforce_keys = false)")
    site.sql(f"INSERT INTO {table} VALUES (1, 'old'), (2, 'old'), (3, 'old')")
    return table


def send(table: Table, encoding: str, changes: list[Change], stream: str = "") -> Any:
    records = [{name: value for name, value in zip(ARROW_CHANGES.names, change, strict=True) if value is not None} for change in changes]
    connection = table.site.client.connect(stream or table.default, CHANGES)
    if encoding == "protobuf":
        return connection.append(records)
    return connection.ask(request(pa.RecordBatch.from_pylist(records, ARROW_CHANGES), stream or table.default))


@pytest.mark.parametrize("encoding", ["protobuf", "Arrow"])
def test_upserts_and_deletes_apply_in_their_order(site: Site, encoding: str) -> None:
    table = keyed_table(site)
    accepted(send(table, encoding, [(1, "new", "UPSERT"), (2, None, "DELETE"), (4, "first", None), (4, "second", "UPSERT"),
                                    (5, "gone", "UPSERT"), (5, None, "DELETE"), (6, None, "DELETE"), (6, "back", "INSERT")]))
    expect("rows", table.select("*"), [("1", "new"), ("3", "old"), ("4", "second"), ("6", "back")])
    accepted(send(table, encoding, [(4, None, "DELETE"), (2, "again", "UPSERT")]))
    expect("rows", table.select("*"), [("1", "new"), ("2", "again"), ("3", "old"), ("6", "back")])


@pytest.mark.parametrize("encoding", ["protobuf", "Arrow"])
def test_upserts_of_a_pending_stream_apply_at_its_commit(site: Site, encoding: str) -> None:
    table = keyed_table(site)
    stream = table.stream("PENDING")
    assert not send(table, encoding, [(1, "pending", "UPSERT"), (3, None, "DELETE")], stream).HasField("error")
    accepted(send(table, encoding, [(1, "at once", "UPSERT")]))
    expect("rows", table.select("*"), [("1", "at once"), ("2", "old"), ("3", "old")])
    table.publish(stream, "PENDING", 2)
    expect("rows", table.select("*"), [("1", "pending"), ("2", "old")])


@pytest.mark.parametrize("encoding", ["protobuf", "Arrow"])
def test_a_bad_change_keeps_its_request_out(site: Site, encoding: str) -> None:
    table = keyed_table(site)
    bad_rows(send(table, encoding, [(1, None, "DELETE"), (2, "new", "MERGE")]), [1], "UPSERT, DELETE")
    bad_rows(send(table, encoding, [(None, None, "DELETE"), (1, None, "DELETE"), (2, None, "UPSERT")]), [0, 2], "REQUIRED")
    table.has([1, 2, 3])


@pytest.mark.parametrize("encoding", ["protobuf", "Arrow"])
def test_a_table_without_a_key_refuses_changes(site: Site, encoding: str) -> None:
    table = site.table()
    assert "_CHANGE_TYPE" in str(send(table, encoding, [(1, "new", "UPSERT")]).error)
    table.has([])
