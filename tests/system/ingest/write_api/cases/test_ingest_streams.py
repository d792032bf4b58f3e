"""CreateWriteStream and GetWriteStream: names, times, and the table's schema."""
import time
from typing import Any

import pytest
from answers import accepted, expect, fails, refused
from google.cloud.bigquery_storage_v1 import types
from place import NUMBERED, Site, rows
from write_api import KINDS, table_path

TYPES = {
    "boolean": "BOOL", "smallint": "INT64", "integer": "INT64", "bigint": "INT64", "real": "DOUBLE", "double precision": "DOUBLE", "text": "STRING",
    "varchar(7)": "STRING", "uuid": "STRING", "bytea": "BYTES", "date": "DATE", "time": "TIME", "timestamp": "DATETIME", "timestamptz": "TIMESTAMP",
    "interval": "INTERVAL", "json": "JSON", "jsonb": "JSON", "numeric": "NUMERIC", "numeric(38,9)": "NUMERIC", "numeric(10,2)": "NUMERIC",
    "numeric(20,10)": "BIGNUMERIC", "numeric(30,0)": "BIGNUMERIC",
}


def described(field: Any) -> str:
    inner = f"({', '.join(map(described, field.fields))})" if field.fields else ""
    return f"{field.name} {types.TableFieldSchema.Mode(field.mode).name} {types.TableFieldSchema.Type(field.type_).name}{inner}"


@pytest.mark.parametrize("kind", KINDS)
def test_a_new_stream_tells_its_name_and_kind_and_time_and_schema(site: Site, kind: str) -> None:
    table = site.table()
    made = site.client.create_stream(table.path, kind)
    assert made.name.startswith(f"{table.path}/streams/") and made.name != table.stream(kind), made
    assert abs(made.create_time.seconds - time.time()) < 60 and made.location, made
    expect("kind and mode", (made.type_, made.write_mode), (types.WriteStream.Type[kind], types.WriteStream.WriteMode.INSERT))
    expect("columns", [described(field) for field in made.table_schema.fields], ["n REQUIRED INT64", "note NULLABLE STRING"])
    expect("GetWriteStream", site.client.get(made.name), made)


def test_a_stream_needs_a_kind(site: Site) -> None:
    fails(lambda: site.client.create(site.table().path, "TYPE_UNSPECIFIED"), "INVALID_ARGUMENT")


@pytest.mark.parametrize("name", ["_default", "streams/_default"])
def test_the_default_stream_has_both_names_and_a_location_and_the_time_of_its_table(site: Site, name: str) -> None:
    before, table, after = time.time(), site.table(), time.time()
    found = site.client.get(f"{table.path}/{name}")
    assert found.location and found.name.startswith(table.path) and found.name.endswith("/_default"), found
    assert before - 1 <= found.create_time.ToMilliseconds() / 1000 <= after, f"{found.create_time} is not between {before} and {after}"
    expect("kind", found.type_, types.WriteStream.Type.COMMITTED)
    accepted(site.client.connect(f"{table.path}/{name}", NUMBERED).append(rows(0)))
    table.has([0])


def test_only_the_full_view_has_the_schema(site: Site) -> None:
    table = site.table()
    found = {view: site.client.get(table.default, view) for view in ("WRITE_STREAM_VIEW_UNSPECIFIED", "BASIC", "FULL")}
    expect("views with a schema", [view for view, stream in found.items() if stream.HasField("table_schema")], ["FULL"])
    assert all(stream.location for stream in found.values()), found


def test_each_type_of_a_column_has_its_name_in_the_schema(site: Site) -> None:
    table = site.table(", ".join(f"c{number} {kind}" for number, kind in enumerate(TYPES)))
    fields = dict(zip(TYPES, site.client.get(table.default).table_schema.fields, strict=True))
    expect("types", {kind: types.TableFieldSchema.Type(field.type_).name for kind, field in fields.items()}, TYPES)
    expect("max_length", (fields["varchar(7)"].max_length, fields["text"].max_length), (7, 0))
    expect("precision and scale", [(fields[kind].precision, fields[kind].scale) for kind in ("numeric(10,2)", "numeric(20,10)")], [(10, 2), (20, 10)])


def test_the_schema_has_modes_and_defaults(site: Site) -> None:
    fields = site.client.get(site.table("n bigint NOT NULL, tags text[], size integer DEFAULT 42").default).table_schema.fields
    expect("columns", [described(field) for field in fields], ["n REQUIRED INT64", "tags REPEATED STRING", "size NULLABLE INT64"])
    assert "42" in fields[2].default_value_expression and not fields[0].default_value_expression, fields


def test_the_schema_has_the_fields_of_structs(site: Site) -> None:
    table = site.table_like("struct_pack(a := 1::bigint, b := ARRAY[struct_pack(c := 'x'::text)]) AS place")
    expect("columns", [described(field) for field in site.client.get(table.default).table_schema.fields],
           ["place NULLABLE STRUCT(a NULLABLE INT64, b REPEATED STRUCT(c NULLABLE STRING))"])


def test_the_dataset_is_the_schema_and_any_project_will_do(site: Site) -> None:
    site.sql("CREATE SCHEMA shop; CREATE TABLE shop.sales (n bigint, note text)")
    for n, project in enumerate(("one", "example.com:other-7")):
        stream = site.client.create(f"projects/{project}/datasets/shop/tables/sales", "COMMITTED")
        assert stream.startswith(f"projects/{project}/datasets/shop/tables/sales/streams/"), stream
        accepted(site.client.connect(stream, NUMBERED).append(rows(n), 0), 0)
    expect("rows", site.sql("SELECT n FROM shop.sales ORDER BY n"), [("0",), ("1",)])


def test_every_call_tells_of_an_unknown_stream(site: Site) -> None:
    table = site.table()
    for unknown in (f"{table.path}/streams/unknown", f"{table.path}/streams/{site.table().stream('BUFFERED').rsplit('/', 1)[1]}"):
        for call in (site.client.get, site.client.finalize, lambda name: site.client.flush(name, 0)):
            fails(lambda call=call, unknown=unknown: call(unknown), "NOT_FOUND", "STREAM_NOT_FOUND")
        refused(site.client.connect(unknown, NUMBERED).append(rows(0)), "NOT_FOUND", "STREAM_NOT_FOUND")


@pytest.mark.parametrize("schema", ["public", "absent"])
def test_every_call_tells_of_an_unknown_table(site: Site, schema: str) -> None:
    path = table_path("nowhere", schema)
    fails(lambda: site.client.create(path, "PENDING"), "NOT_FOUND", "TABLE_NOT_FOUND", "nowhere")
    fails(lambda: site.client.get(f"{path}/_default"), "NOT_FOUND", "TABLE_NOT_FOUND")
    fails(lambda: site.client.finalize(f"{path}/streams/a"), "NOT_FOUND")
    fails(lambda: site.client.flush(f"{path}/streams/a", 0), "NOT_FOUND")
    fails(lambda: site.client.commit(path, [f"{path}/streams/a"]), "NOT_FOUND", "TABLE_NOT_FOUND")
    refused(site.client.connect(f"{path}/_default", NUMBERED).append(rows(0)), "NOT_FOUND", "TABLE_NOT_FOUND", "nowhere")
