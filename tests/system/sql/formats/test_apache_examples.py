"""The example files of Apache Avro and Apache ORC. Their values come from fastavro, and from the JSON that ORC has beside them.

TUSK_TEST_APACHE_EXAMPLES names a directory with checkouts of apache/avro and apache/orc, called avro and orc.
"""
import gzip
import io
import json
import math
import os
from datetime import date, datetime
from decimal import ROUND_DOWN, Decimal
from pathlib import Path

import fastavro
import pyarrow.orc
import pytest
from format_site import equal

CHECKOUTS = os.environ.get("TUSK_TEST_APACHE_EXAMPLES", "")
pytestmark = pytest.mark.skipif(not CHECKOUTS, reason="TUSK_TEST_APACHE_EXAMPLES is not set")
REFUSED_ORC = {"version1999.orc": "version", "sample1.orc": "encrypted", "sample2.orc": "encrypted"}


def matches(actual, expected):
    """Compares a value with ORC's JSON for it."""
    if isinstance(actual, dict) and isinstance(expected, dict):
        if expected.keys() == {"tag", "value"}:
            expected = dict.fromkeys(actual) | {f"member{expected['tag']}": expected["value"]}
        return actual.keys() == expected.keys() and all(matches(actual[key], expected[key]) for key in actual)
    if isinstance(actual, tuple):
        return matches(list(actual), [expected["key"], expected["value"]])
    if isinstance(actual, list | bytes):
        return expected is not None and len(actual) == len(expected) and all(map(matches, actual, expected))
    if isinstance(actual, date) and expected is not None:
        return actual == (datetime.fromisoformat(expected[:26]) if isinstance(actual, datetime) else date.fromisoformat(expected))
    if isinstance(actual, float) and expected is not None:
        return math.isclose(actual, expected, rel_tol=1e-6)
    return actual == expected


def check_orc(site, file):
    name = site.put(f"/examples/{file.name}", file.read_bytes())
    expected = file.parent / "expected" / file.with_suffix(".jsn.gz").name
    if file.name in REFUSED_ORC:
        site.fails(f"SELECT * FROM {name}", REFUSED_ORC[file.name])
    elif file.name.startswith("demo-"):
        equal(site.sql(f"SELECT count(*), sum(_col0), count(DISTINCT _col3) FROM {name}"), [(1_920_800, 1_920_800 * 1_920_801 // 2, 7)])
    elif file.name == "TestOrcFile.testWithoutCompressionBlockSize.orc":
        # pyarrow reads no file whose rows are numbers. These are the values that ORC's own test expects.
        equal(site.sql(f"SELECT value FROM {name}"), [(number,) for number in range(1, 101)])
    elif expected.exists():
        lines, rows = gzip.decompress(expected.read_bytes()).splitlines(), site.rows(f"SELECT * FROM {name}")
        equal(len(rows), len(lines))
        for row, line in zip(rows, lines, strict=True):
            value = json.loads(line, parse_float=Decimal)
            if file.name == "orc-file-11-format.orc":
                # Its decimals have no declared scale, and the tool that wrote the JSON has cut them to six digits.
                row["decimal1"] = row["decimal1"].quantize(Decimal("0.000001"), ROUND_DOWN)
            assert matches(row, value if isinstance(value, dict) else {"value": value}), f"{row} is not {value}"
    else:
        equal(site.rows(f"SELECT * FROM {name}"), pyarrow.orc.read_table(file).to_pylist())


def without_unions(value):
    """Replaces the struct that stands for a union, whose members are named after their types, by its value."""
    if not isinstance(value, dict):
        return value
    if "string" in value:
        return without_unions(next(member for member in value.values() if member is not None))
    return {key: without_unions(field) for key, field in value.items()}


def check_avro(site, file):
    name = site.put(f"/examples/{file.parent.name}-{file.name}", file.read_bytes())
    rows = site.rows(f"SELECT * FROM {name}")
    if file.name == "syncInMeta.avro":
        # fastavro refuses a header that is not UTF-8. The key "avro.sync" has the marker, which is replaced by text there.
        content = file.read_bytes()
        content = content.replace(content[-16:], b"x" * 16, 1)
    else:
        content = file.read_bytes()
    expected = list(fastavro.reader(io.BytesIO(content)))
    if file.parent.name == "withUnion":
        rows = [without_unions(row) for row in rows]
    equal(rows, expected)
    if file.name.startswith("weather") and "sorted" not in file.name:
        equal(rows, [json.loads(line) for line in file.with_name("weather.json").read_text().splitlines()])


def examples(directory, pattern):
    files = sorted(Path(CHECKOUTS, directory).rglob(pattern))
    assert files, f"{CHECKOUTS} does not have {directory}"
    return files


def test_avro_examples(site, subtests):
    for file in examples("avro/share/test/data", "*.avro"):
        with subtests.test(f"{file.parent.name}/{file.name}"):
            check_avro(site, file)


def test_orc_examples(site, subtests):
    """The deliberately corrupt files, and the empty one, are left out."""
    for file in examples("orc/examples", "*.orc"):
        if file.parent.name != "corrupt" and file.stat().st_size > 0:
            with subtests.test(file.name):
                check_orc(site, file)
