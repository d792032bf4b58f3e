"""Repeated fields, structs and ranges; names of columns; values that a row leaves out."""
import base64
import json
import time

import pytest
from answers import accepted, bad_rows, expect, refused
from place import Site, Table
from shapes import Field, Repeated, Shape

pytestmark = pytest.mark.ci

COLUMN_NAME_OPTION = bytes.fromhex("aa9bbcc70d")  # the tag of the extension 454943157, a string
WITH_DEFAULTS = "n bigint, size integer DEFAULT 42, note text DEFAULT 'none'"
SIZED = Shape(n="int64", size="int32", note="string")


def as_json(table: Table, column: str) -> list[object]:
    return [text and json.loads(text) for (text,) in table.select(f"to_json({column})")]


def test_repeated_fields_become_arrays_whether_packed_or_not(site: Site) -> None:
    table = site.table("n bigint, tags text[], sizes integer[], days date[], shares double precision[]")
    shape = Shape(n="int64", tags=Repeated("string"), sizes=Repeated("int64", packed=True), days=Repeated("int32"), shares=Repeated("double", packed=True))
    accepted(table.connect(shape=shape).append([{"n": 0, "tags": ["a", "", "b c"], "sizes": [1, -2], "days": [0, 1], "shares": [0.5]}, {"n": 1}]))
    expect("rows", table.select("tags, sizes, days, shares"), [('{a,"","b c"}', "{1,-2}", "{1970-01-01,1970-01-02}", "{0.5}"), ("{}",) * 4])


def test_one_bad_element_is_an_error_of_its_row(site: Site) -> None:
    table = site.table("n bigint, sizes smallint[]")
    connection = table.connect(shape=Shape(n="int64", sizes=Repeated("int32")))
    bad_rows(connection.append([{"n": 0, "sizes": [1]}, {"n": 1, "sizes": [2, 40000, 3]}]), [1], "sizes", "40000")
    accepted(connection.append([{"n": 2, "sizes": [4]}]))
    expect("rows", table.select("n, sizes"), [("2", "{4}")])


def test_a_repeated_field_does_not_go_into_a_single_column(site: Site) -> None:
    table = site.table()
    refused(table.connect(shape=Shape(n="int64", note=Repeated("string"))).append([{"n": 0, "note": ["a", "b"]}]), "INVALID_ARGUMENT", None, "note")


def test_messages_become_structs_at_any_depth(site: Site) -> None:
    table = site.table_like("1::bigint AS n, struct_pack(city := 'x'::text, zip := 1, stops := ARRAY[struct_pack(day := DATE '2020-01-01', tags := ARRAY['x'::text])]) AS place")
    shape = Shape(n="int64", place=Shape(stops=Repeated(Shape(tags=Repeated("string"), day="int32")), CITY="string"))
    stops = [{"day": 1, "tags": ["a", "b"]}, {}]
    accepted(table.connect(shape=shape).append([{"n": 0, "place": {"CITY": "Ulm", "stops": stops}}, {"n": 1}, {"n": 2, "place": {}}]))
    expect("places", as_json(table, "place"), [{"city": "Ulm", "zip": None, "stops": [{"day": "1970-01-02", "tags": ["a", "b"]}, {"day": None, "tags": []}]}, None,
                                               {"city": None, "zip": None, "stops": []}])


def test_errors_inside_a_struct_name_the_field(site: Site) -> None:
    table = site.table_like("1::bigint AS n, struct_pack(born := DATE '2020-01-01') AS person")
    bad_rows(table.connect(shape=Shape(n="int64", person=Shape(born="int32"))).append([{"n": 0, "person": {"born": 2**30}}]), [0], "born")
    connection = table.connect(shape=Shape(n="int64", person=Shape(height="int32")))
    refused(connection.append([{"n": 0, "person": {"height": 1}}]), "INVALID_ARGUMENT", "SCHEMA_MISMATCH_EXTRA_FIELDS", "height")
    table.has([])


@pytest.mark.parametrize("element", ["date", "timestamp", "timestamptz"])
def test_a_range_may_lack_either_bound(site: Site, element: str) -> None:
    kind, value, text = {"date": ("int32", 1, "1970-01-02"), "timestamp": ("string", "2024-02-29T12:00:00", "2024-02-29 12:00:00"),
                         "timestamptz": ("int64", 1000000, "1970-01-01 00:00:01+00")}[element]
    table = site.table_like(f"""1::bigint AS n, struct_pack(start := '2020-01-01'::{element}, "end" := '2020-01-01'::{element}) AS span""")
    spans = [{"start": value, "end": value}, {"start": value}, {"end": value}]
    accepted(table.connect(shape=Shape(n="int64", span=Shape(start=kind, end=kind))).append([{"n": n, "span": span} for n, span in enumerate(spans)]))
    expect("bounds", table.select('(span).start, (span)."end"'), [(text, text), (text, None), (None, text)])


def test_names_match_whatever_their_case(site: Site) -> None:
    table = site.table('n bigint, "userName" text')
    accepted(table.connect(shape=Shape(USERNAME="string", N="int64")).append([{"N": 0, "USERNAME": "ann"}]))
    expect("rows", table.select("*"), [("0", "ann")])


def test_a_name_that_no_field_can_have_travels_in_an_option(site: Site) -> None:
    name = "größe-1".encode()
    table = site.table(f'n bigint, "{name.decode()}" text')
    placeholder = "col_" + base64.urlsafe_b64encode(name).decode().rstrip("=").replace("-", "_")
    shape = Shape(**{"n": "int64", placeholder: "string"})
    row = shape.encode({"n": 0, placeholder: "large"})
    shape.descriptor.field[1].options.MergeFromString(COLUMN_NAME_OPTION + bytes([len(name)]) + name)
    accepted(table.connect(shape=shape).append([row]))
    expect("rows", table.select("*"), [("0", "large")])


def test_a_field_that_a_row_leaves_out_is_null_and_a_column_without_a_field_has_its_default(site: Site) -> None:
    table = site.table(WITH_DEFAULTS)
    accepted(table.connect(shape=Shape(n="int64", size="int32")).append([{"n": 0}, {"n": 1, "size": 0}]))
    expect("rows", table.select("size, note"), [(None, "none"), ("0", "none")])


def test_what_a_request_says_of_a_missing_value_holds_for_that_request(site: Site) -> None:
    table = site.table(WITH_DEFAULTS)
    connection = table.connect(shape=SIZED)
    accepted(connection.append([{"n": 0}, {"n": 1, "size": 7}], missing_value_interpretations={"size": "DEFAULT_VALUE"}))
    accepted(connection.append([{"n": 2}]))
    expect("rows", table.select("size, note"), [("42", None), ("7", None), (None, None)])


def test_what_a_request_says_of_all_missing_values_holds_for_the_connection(site: Site) -> None:
    table = site.table(WITH_DEFAULTS)
    connection = table.connect(shape=SIZED)
    accepted(connection.append([{"n": 0}], default_missing_value_interpretation="DEFAULT_VALUE"))
    accepted(connection.append([{"n": 1}]))
    accepted(connection.append([{"n": 2}], missing_value_interpretations={"note": "NULL_VALUE"}))
    accepted(connection.append([{"n": 3}], default_missing_value_interpretation="NULL_VALUE"))
    expect("rows", table.select("size, note"), [("42", "none"), ("42", "none"), ("42", None), (None, None)])


def test_a_default_is_worked_out_for_each_row_when_it_comes(site: Site) -> None:
    table = site.table("n bigint, received timestamptz NOT NULL DEFAULT now(), code uuid DEFAULT gen_random_uuid()")
    connection = table.connect(shape=Shape(n="int64"))
    accepted(connection.append([{"n": 0}]))
    ((between,),) = site.sql("SELECT now()")
    time.sleep(0.002)  # the time of a row is in milliseconds
    accepted(connection.append([{"n": 1}, {"n": 2}]))
    expect("rows", table.select(f"received > '{between}', received > now() - interval '5 minutes'"), [("f", "t"), ("t", "t"), ("t", "t")])
    expect("codes", site.sql(f"SELECT count(DISTINCT code) FROM {table}"), [("3",)])


def test_rows_are_read_as_proto2(site: Site) -> None:
    """Of a field that comes twice the last counts, and a required one may be described as such."""
    table, shape = site.table(), Shape(n="int64", note="string")
    shape.descriptor.field[0].label = Field.LABEL_REQUIRED
    accepted(table.connect(shape=shape).append([shape.encode({"note": "first", "n": 1}) + shape.encode({"note": "last", "n": 0})]))
    expect("rows", table.select("n, note"), [("0", "last")])
