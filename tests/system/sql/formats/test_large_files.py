"""Files that are so large that a job splits them, and a large workbook."""
import re

import pyarrow as pa
from format_site import avro_bytes, equal, orc_bytes, record
from test_xlsx_files import workbook


def test_large_avro_file_is_split_among_threads_and_tasks(site):
    count = 100_000
    file = site.put("/large.avro", avro_bytes(record({"id": "long", "note": "string"}), ({"id": i, "note": "x" * 1000} for i in range(count))))
    query, expected = "SELECT count(*), sum(id), min(length(note)) FROM ", [(count, count * (count - 1) // 2, 1000)]
    assert re.search(r"level 0, \d+ tasks", site.plan(query + file, is_batch=True))
    equal(site.sql(f"SELECT id FROM {file}"), [(i,) for i in range(count)])
    equal(site.in_batch_mode(query + file), expected)
    site.in_batch_mode(f"COPY (SELECT * FROM {file}) TO 'dfs:///large_parts/' (FORMAT avro)")
    equal(site.sql(query + '"dfs:///large_parts"'), expected)


def test_large_orc_file_is_split_among_threads_and_tasks(site):
    count = 100_000
    table = pa.table({"id": range(count), "note": [f"{i:01000}" for i in range(count)]})
    file = site.put("/large.orc", orc_bytes(table, stripe_size=5 << 20))
    query = f"SELECT count(*), sum(id), min(length(note)) FROM {file}"
    assert re.search(r"level 0, \d+ tasks", site.plan(query, is_batch=True))
    equal(site.sql(f"SELECT id FROM {file}"), [(i,) for i in range(count)])
    equal(site.in_batch_mode(query), [(count, count * (count - 1) // 2, 1000)])


def test_large_xlsx_has_all_its_rows(site):
    path = site.put("/large.xlsx", workbook({"a": [("n", "word"), *((n, f"word {n}") for n in range(500_000))]}))
    equal(site.sql(f"SELECT sum(n), count(DISTINCT word) FROM {path}"), [(sum(range(500_000)), 500_000)])
