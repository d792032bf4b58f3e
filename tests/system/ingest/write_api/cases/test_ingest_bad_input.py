"""Requests that make no sense, and tables that go away or take no rows."""
import grpc
import pytest
from answers import accepted, expect, fails, refusal_of_call, refused
from place import NUMBERED, Site, rows
from shapes import Field, Shape
from write_api import Request, table_path


def test_a_first_request_needs_a_stream_and_a_descriptor(site: Site) -> None:
    table = site.table()
    refused(site.client.connect("", NUMBERED).append(rows(0)), "INVALID_ARGUMENT")
    refused(table.connect().ask(Request(write_stream=table.default, proto_rows={"rows": {"serialized_rows": [b"\x08\x01"]}})), "INVALID_ARGUMENT")
    connection = table.connect()
    refused(connection.ask(Request()), "INVALID_ARGUMENT")
    accepted(connection.append(rows(1)))
    table.has([1])


def test_a_request_without_rows_moves_no_offset(site: Site) -> None:
    connection = site.table().connect("COMMITTED")
    reply = connection.append([], 0)
    refused(reply, "INVALID_ARGUMENT") if reply.HasField("error") else accepted(reply, 0)
    accepted(connection.append(rows(0), 0), 0)


def test_a_negative_offset_writes_nothing(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    for offset in (-2, -(2**63)):
        refused(connection.append(rows(0), offset), "INVALID_ARGUMENT|OUT_OF_RANGE")
    table.has([])


def test_bytes_that_are_no_request_are_an_invalid_argument(site: Site) -> None:
    connection = site.table().connect()
    try:
        refused(connection.ask(b"\x0a\xff\xff\x03 no request"), "INVALID_ARGUMENT")
    except grpc.RpcError as error:
        refusal_of_call(error).check("INVALID_ARGUMENT", None)


def test_names_that_are_not_of_the_form_are_refused(site: Site) -> None:
    table = site.table()
    for path in ("", table.name, f"projects/tests/tables/{table}", table_path(""), f"{table.path}/more"):
        fails(lambda path=path: site.client.create(path, "COMMITTED"), "INVALID_ARGUMENT")
    for name in ("", table.path, f"{table.path}/streams/", f"{table.default}/more"):
        fails(lambda name=name: site.client.get(name), "INVALID_ARGUMENT")
    for path in (table_path(".."), table_path("public", ".."), table_path(table.name, "."), table_path("x" * 5000), f"{table.path}$20240101", f"{table.path}@0"):
        fails(lambda path=path: site.client.create(path, "COMMITTED"), "INVALID_ARGUMENT|NOT_FOUND")


@pytest.mark.parametrize("flaw", ["a type that is not there", "a type within itself", "a number twice", "a name twice", "no fields"])
def test_a_descriptor_is_refused_that_has(site: Site, flaw: str) -> None:
    table = site.table_like("1::bigint AS n, struct_pack(n := 1::bigint) AS part")
    shape = Shape(n="int64")
    match flaw:
        case "a type that is not there":
            shape.descriptor.field.add(name="part", number=2, label=Field.LABEL_OPTIONAL, type=Field.TYPE_MESSAGE, type_name=".elsewhere.Part")
        case "a type within itself":
            shape.descriptor.field.add(name="part", number=2, label=Field.LABEL_OPTIONAL, type=Field.TYPE_MESSAGE, type_name="Row")
        case "a number twice":
            shape = Shape(n="int64", part=Shape(n="int64"))
            shape.descriptor.field[1].number = 1
        case "a name twice":
            shape = Shape(n="int64", N="int64")
        case "no fields":
            shape = Shape()
    connection = table.connect(shape=shape)
    refused(connection.append([b"\x08\x01"]), "INVALID_ARGUMENT")
    connection.switch(shape=Shape(n="int64"))
    accepted(connection.append([{"n": 0}]))
    table.has([0])


def test_views_and_tables_of_files_take_no_rows(site: Site) -> None:
    table = site.table()
    site.sql(f"CREATE VIEW {table}_view AS SELECT * FROM {table}")
    site.sql(f"COPY (SELECT 1, 'row') TO 'dfs:///tmp/{table}.csv' WITH (format csv)")
    site.sql(f"CREATE TABLE {table}_files (n bigint, note text) WITH (format = csv, location = 'dfs:///tmp/{table}.csv')")
    for name in (f"{table}_view", f"{table}_files"):
        refused(site.client.connect(f"{table_path(name)}/_default", NUMBERED).append(rows(0)), "INVALID_ARGUMENT|NOT_FOUND", None, name)
    table.has([])


@pytest.mark.parametrize("kind", ["default", "COMMITTED", "PENDING"])
def test_a_table_that_is_dropped_under_its_writer_is_not_found(site: Site, kind: str) -> None:
    table = site.table()
    stream, connection = table.open(kind)
    accepted(connection.append(rows(0)), None if kind == "default" else 0)
    site.sql(f"DROP TABLE {table}")
    refused(connection.append(rows(1)), "NOT_FOUND", "TABLE_NOT_FOUND", table.name)
    fails(lambda: site.client.get(stream), "NOT_FOUND")
    assert table.folder not in site.cluster.tusk("dfs", "-ls", table.folder.rsplit("/", 1)[0]).split(), "the table's folder is there again"


def test_a_new_table_of_the_same_name_has_neither_the_rows_nor_the_streams_of_the_old(site: Site) -> None:
    table = site.table()
    (stream, connection), default = table.open("COMMITTED"), table.connect()
    accepted(connection.append(rows(0), 0), 0)
    accepted(default.append(rows(1)))
    site.sql(f"DROP TABLE {table}")
    site.sql(f"CREATE TABLE {table} (n bigint, note text)")
    try:
        taken = not default.append(rows(2)).HasField("error")  # either answer is right, if it is true
    except grpc.RpcError as error:
        taken = not refusal_of_call(error).check("ABORTED", None)
    refused(connection.append(rows(3), 1), "NOT_FOUND")
    fails(lambda: site.client.finalize(stream), "NOT_FOUND")
    accepted(table.connect().append(rows(4)))
    table.has([2, 4] if taken else [4])


def test_a_table_that_is_renamed_takes_its_rows_along(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    accepted(connection.append(rows(0, 2)))
    site.sql(f"ALTER TABLE {table} RENAME TO {table}_new")
    reply = connection.append(rows(2))  # either answer is right, if it is true
    if reply.HasField("error"):
        refused(reply, "NOT_FOUND", "TABLE_NOT_FOUND")
    accepted(site.client.connect(f"{table.path}_new/_default", NUMBERED).append(rows(3)))
    expect("numbers", [int(n) for (n,) in site.sql(f"SELECT n FROM {table}_new ORDER BY n")], [0, 1, 3] if reply.HasField("error") else [0, 1, 2, 3])
