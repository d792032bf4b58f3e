"""Tables WITH (dead_letters = true), and `tusk ingest retry`."""
import json

import pyarrow as pa
import pytest
from answers import accepted, bad_rows, expect, refused
from place import NUMBERED, Site, Table, rows
from shapes import Row, Shape
from test_ingest_arrow_rows import request
from write_api import KINDS


def lenient(site: Site) -> Table:
    return site.table("n bigint NOT NULL CHECK (n < 100), note varchar(10)", "WITH (dead_letters = true)")


def long(n: int) -> Row:
    return {"n": n, "note": "eleven long"}


def offsets(table: Table) -> list[int]:
    return [int(offset) for (offset,) in table.site.sql(f"SELECT row_offset FROM {table}_dead_letters ORDER BY 1")]


def retry(table: Table) -> dict[str, int]:
    return json.loads(table.site.cluster.tusk("ingest", "retry", f"public.{table}", "--json"))


@pytest.mark.parametrize("kind", KINDS)
def test_bad_rows_keep_their_offsets_and_are_noted_once(site: Site, kind: str) -> None:
    table = lenient(site)
    stream, connection = table.open(kind)
    accepted(connection.append([*rows(0), long(1), *rows(2)], 0), 0)
    refused(connection.append([*rows(0), long(1), *rows(2)], 0), "ALREADY_EXISTS", None, "expected offset 3")
    accepted(connection.append([long(3)], 3), 3)
    accepted(connection.append(rows(4), 4), 4)
    table.publish(stream, kind, 5)
    expect("offsets", offsets(table), [1, 3])
    table.has([0, 2, 4])


def test_a_flush_counts_them_as_rows(site: Site) -> None:
    table = lenient(site)
    stream, connection = table.open("BUFFERED")
    accepted(connection.append([long(0), *rows(1), long(2), *rows(3, 2)], 0), 0)
    site.client.flush(stream, 2)
    table.has([1])
    site.client.flush(stream, 3)
    table.has([1, 3])


def test_a_letter_tells_when_and_where_and_why_and_what(site: Site) -> None:
    table = lenient(site)
    stream, connection = table.open("COMMITTED")
    accepted(connection.append([long(0), {"n": 100}, {"note": "no n"}, b"\x08"], 0), 0)
    letters = site.sql(f"SELECT abs(extract(epoch FROM now() - received)) < 60, stream, reason, data FROM {table}_dead_letters ORDER BY row_offset")
    expect("letters that are recent", [letter[0] for letter in letters], ["t"] * 4)
    assert all(letter[1] and stream.endswith(letter[1]) and letter[2] for letter in letters) and "note" in letters[0][2], letters
    data = [{name: str(value) for name, value in json.loads(letter[3]).items() if value is not None} for letter in letters[:3]]
    expect("data", data, [{"n": "0", "note": "eleven long"}, {"n": "100"}, {"note": "no n"}])
    table.has([])


def test_the_default_stream_has_them_too_also_from_arrow_rows(site: Site) -> None:
    table = lenient(site)
    accepted(table.connect().ask(request(pa.record_batch({"n": [0, 1], "note": ["row", "eleven long"]}), table.default)))
    expect("letters", site.sql(f"SELECT data->>'n', data->>'note' FROM {table}_dead_letters"), [("1", "eleven long")])
    table.has([0])


def test_they_can_be_turned_on_and_off(site: Site) -> None:
    table = site.table()
    bad_rows(table.connect().append([long(0)]), [0])
    site.sql(f"ALTER TABLE {table} SET (dead_letters = true)")
    accepted(table.connect().append([long(1), *rows(2)]))
    site.sql(f"ALTER TABLE {table} SET (dead_letters = false)")
    bad_rows(table.connect().append([long(3)]), [0])
    expect("letters", site.sql(f"SELECT data->>'n' FROM {table}_dead_letters"), [("1",)])
    table.has([2])


def test_reset_turns_them_off_and_a_misspelt_option_is_refused(site: Site) -> None:
    table = lenient(site)
    for option in ("dead_letters = 'ture'", "dead_leters = true", "ingest_rate = 'fast'"):
        for statement in (f"ALTER TABLE {table} SET ({option})", f"CREATE TABLE {table}_other (n bigint) WITH ({option})"):
            expect(statement, site.ask(statement).sqlstate, "22023")
    site.sql(f"ALTER TABLE {table} RESET (dead_letters)")
    bad_rows(table.connect().append([long(0)]), [0])


def test_a_descriptor_that_does_not_fit_is_still_refused(site: Site) -> None:
    refused(lenient(site).connect(shape=Shape(n="int64", surplus="bool")).append([{"n": 0}]), "INVALID_ARGUMENT", "SCHEMA_MISMATCH_EXTRA_FIELDS")


def test_only_the_owner_reads_them_until_they_are_granted(site: Site) -> None:
    table = lenient(site)
    site.sql(f"GRANT SELECT, INSERT ON {table} TO ann")
    accepted(site.client_of("ann").connect(table.default, NUMBERED).append([long(0), *rows(1)]))
    expect("ann's rows", site.sql(f"SELECT n FROM {table}", "ann"), [("1",)])
    expect("sqlstate", site.ask(f"SELECT * FROM {table}_dead_letters", "ann").sqlstate, "42501")
    site.sql(f"GRANT SELECT ON {table}_dead_letters TO ann")
    expect("letters", site.sql(f"SELECT count(*) FROM {table}_dead_letters", "ann"), [("1",)])


def test_they_outlast_the_server(site: Site) -> None:
    table = lenient(site)
    stream, connection = table.open("COMMITTED")
    accepted(connection.append([long(0), *rows(1)], 0), 0)
    site.server.restart()
    accepted(site.client.connect(stream, NUMBERED).append([long(2)], 2), 2)
    expect("offsets", offsets(table), [0, 2])
    table.has([1])


def test_retry_moves_the_repaired_ones_and_leaves_the_rest(site: Site) -> None:
    table = lenient(site)
    accepted(table.connect("COMMITTED").append([long(0), *rows(1), long(2), {"n": 100}, b"\x08"], 0), 0)
    expect("before any repair", retry(table), {"rows": 0, "left": 4})
    site.sql(f"""UPDATE {table}_dead_letters SET data = '{{"n": 2, "note": "short"}}' WHERE row_offset = 2""")
    expect("after one", retry(table), {"rows": 1, "left": 3})
    expect("once more", retry(table), {"rows": 0, "left": 3})
    expect("rows", table.select("n, note"), [("1", "row"), ("2", "short")])
    expect("offsets", offsets(table), [0, 3, 4])


def test_retry_brings_back_all_values_of_a_row_when_the_table_has_been_changed_to_fit(site: Site) -> None:
    columns = {"n": "bigint CONSTRAINT small CHECK (n < 100)", "raw": "bytea", "day": "date", "seen": "timestamptz", "clock": "time", "price": "numeric(10,2)",
               "doc": "json", "share": "double precision"}
    table = site.table(", ".join(f"{name} {kind}" for name, kind in columns.items()), "WITH (dead_letters = true)")
    shape = Shape(n="int64", raw="bytes", day="int32", seen="int64", clock="int64", price="bytes", doc="string", share="double")
    values = {"raw": b"\x00\xff", "day": 19782, "seen": 1709209801123456, "clock": 12 << 32, "price": (12340000000).to_bytes(8, "little"), "doc": '{"a":[1]}', "share": 0.1}
    accepted(table.connect(shape=shape).append([{"n": 1} | values, {"n": 2**62 + 1} | values]))
    site.sql(f"ALTER TABLE {table} DROP CONSTRAINT small")
    expect("retry", retry(table), {"rows": 1, "left": 0})
    direct, retried = table.select("*")
    expect("the row", retried, (str(2**62 + 1), *direct[1:]))


def test_retry_says_so_if_there_is_no_such_table(site: Site) -> None:
    done = site.cluster.run("tusk", "ingest", "retry", "public.nowhere")
    assert done.returncode != 0 and "nowhere" in done.stderr, done


def test_they_are_renamed_given_away_and_dropped_with_their_table(site: Site) -> None:
    site.own_server({"ingest.move_interval": "1h"})  # a move that loses to a statement has used up numbers
    table = site.table("n bigint, note varchar(10), id serial", "WITH (dead_letters = true)")
    connection = table.connect()
    accepted(connection.append([long(0), *rows(1)]))
    site.sql(f"ALTER TABLE {table} OWNER TO ann")
    accepted(site.client_of("ann").connect(table.default, NUMBERED).append([long(2), *rows(3)]))
    site.sql(f"ALTER TABLE {table} RENAME TO {table}_new", "ann")
    expect("rows", site.sql(f"SELECT n, id FROM {table}_new ORDER BY n", "ann"), [("1", "1"), ("3", "2")])
    expect("letters", site.sql(f"SELECT count(*) FROM {table}_new_dead_letters", "ann"), [("2",)])
    site.sql(f"DROP TABLE {table}_new", "ann")
    expect("sqlstate", site.ask(f"SELECT * FROM {table}_new_dead_letters").sqlstate, "42P01")
