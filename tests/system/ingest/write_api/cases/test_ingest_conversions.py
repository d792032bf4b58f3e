"""Which types of fields go into which columns, and where their values end."""
import math

import pytest
from answers import accepted, bad_rows, expect, refused
from place import Site
from shapes import Shape

pytestmark = pytest.mark.ci

INT32, INT64, UINT32, UINT64 = 2**31 - 1, 2**63 - 1, 2**32 - 1, 2**64 - 1
FIRST_DAY, LAST_DAY = -719162, 2932896
FIRST_MICROSECOND, LAST_MICROSECOND = FIRST_DAY * 86400 * 10**6, (LAST_DAY + 1) * 86400 * 10**6 - 1
LARGEST_NUMERIC = "9" * 29 + "." + "9" * 9
UUID = "6f9619ff-8b86-d011-b42d-00c04fc964ff"
NO = None  # a row error


def civil(year: int, month: int, day: int, hour: int = 0, minute: int = 0, second: int = 0, microsecond: int = 0) -> int:
    return (year << 26 | month << 22 | day << 17 | hour << 12 | minute << 6 | second) << 20 | microsecond


def scaled(number: int) -> bytes:
    return number.to_bytes((number + (number < 0)).bit_length() // 8 + 1, "little", signed=True)


def same(*values: object) -> list[tuple[object, str]]:
    return [(value, str(value)) for value in values]


# The column's type, then the types of fields, then what is sent and what a SELECT shows. A tuple is seconds and nanoseconds.
CONVERSIONS: dict[str, dict[str, list[tuple[object, str | None]]]] = {
    "boolean": {
        "bool BoolValue": [(True, "t"), (False, "f")],
        "int32 int64 uint32 uint64": [(1, "t"), (0, "f")],
        "string": [("true", "t"), ("false", "f"), ("perhaps", NO)],
    },
    "bytea": {
        "bytes BytesValue": [(b"\x00\xff'\\", r"\x00ff275c"), (b"", r"\x")],
        "string": [("é", r"\xc3a9")],
    },
    "date": {
        "int32 int64": [(0, "1970-01-01"), (-1, "1969-12-31"), (FIRST_DAY, "0001-01-01"), (LAST_DAY, "9999-12-31"), (FIRST_DAY - 1, NO), (LAST_DAY + 1, NO)],
        "int64": [(2**32, NO), (-INT64 - 1, NO)],
        "string": [*same("2024-02-29", "0001-01-01", "9999-12-31"), ("2024-2-9", "2024-02-09"), ("2023-02-29", NO), ("10000-01-01", NO), ("", NO), ("soon", NO)],
    },
    "timestamp": {
        "string": [*same("2024-02-29 12:30:01.123456", "0001-01-01 00:00:00", "9999-12-31 23:59:59.999999"), ("2024-02-29T12:30:01", "2024-02-29 12:30:01"),
                   ("2024-02-29", "2024-02-29 00:00:00"), ("2024-02-30 00:00:00", NO), ("2024-02-29 25:00:00", NO), ("10000-01-01 00:00:00", NO)],
        "int64": [(civil(2024, 2, 29, 12, 30, 1, 123456), "2024-02-29 12:30:01.123456"), (civil(1, 1, 1), "0001-01-01 00:00:00"),
                  (civil(9999, 12, 31, 23, 59, 59, 999999), "9999-12-31 23:59:59.999999"), (civil(2023, 2, 29), NO), (civil(2024, 13, 1), NO),
                  (civil(2024, 1, 1, 24), NO), (civil(2024, 1, 1, 0, 0, 0, 10**6), NO), (civil(10000, 1, 1), NO), (0, NO), (-1, NO)],
    },
    "time": {
        "string": [*same("00:00:00", "23:59:59.999999"), ("7:05:01.5", "07:05:01.5"), ("25:00:00", NO), ("12:60:00", NO), ("noon", NO)],
        "int64": [(0, "00:00:00"), (civil(0, 0, 0, 23, 59, 59, 999999), "23:59:59.999999"), (civil(0, 0, 0, 25), NO), (civil(0, 0, 0, 1, 60), NO),
                  (civil(2024, 1, 1), NO), (-1, NO)],
    },
    "timestamptz": {
        "int64": [(1709209801123456, "2024-02-29 12:30:01.123456+00"), (-1, "1969-12-31 23:59:59.999999+00"), (FIRST_MICROSECOND, "0001-01-01 00:00:00+00"),
                  (LAST_MICROSECOND, "9999-12-31 23:59:59.999999+00"), (FIRST_MICROSECOND - 1, NO), (LAST_MICROSECOND + 1, NO), (INT64, NO)],
        "int32": [(0, "1970-01-01 00:00:00+00"), (-1000000, "1969-12-31 23:59:59+00")],
        "uint32": [(UINT32, "1970-01-01 01:11:34.967295+00")],
        "Timestamp": [((1709209801, 123456000), "2024-02-29 12:30:01.123456+00"), ((-1, 500000000), "1969-12-31 23:59:59.5+00"),
                      ((0, 0), "1970-01-01 00:00:00+00"), ((LAST_MICROSECOND // 10**6 + 1, 0), NO), ((INT64, 0), NO)],
        "string": [("2024-02-29T12:30:01Z", "2024-02-29 12:30:01+00"), ("2024-02-29 12:30:01.5+02:00", "2024-02-29 10:30:01.5+00"),
                   ("2024-02-29 12:30:01", "2024-02-29 12:30:01+00"), ("then", NO)],
    },
    "interval": {
        "string": [("1-2 3 4:5:6.789", "1 year 2 mons 3 days 04:05:06.789"), ("-1-2 -3 -4:5:6", "-1 years -2 mons -3 days -04:05:06"), ("0-0 0 0:0:0", "00:00:00"),
                   ("3 days", "3 days"), ("a while", NO)],
        "Duration": [((3661, 500000000), "01:01:01.5"), ((-1, -500000000), "-00:00:01.5"), ((INT64, 0), NO)],
    },
    "double precision": {
        "double DoubleValue": [*same(0.1, -1.7976931348623157e308, 5e-324), (math.inf, "Infinity"), (math.nan, "NaN")],
        "float FloatValue": [*same(0.5, -1024.25), (-math.inf, "-Infinity")],
        "string": [("1.5e3", "1500"), ("1,5", NO)],
    },
    "real": {"float double": same(0.5, -1024.25), "double": [(1e300, NO)]},
    "bigint": {
        "int32 Int32Value sint32 sfixed32": same(0, INT32, -INT32 - 1),
        "int64 Int64Value sint64 sfixed64": same(0, INT64, -INT64 - 1),
        "uint32 UInt32Value fixed32": same(0, UINT32),
        "enum": [("RED", "0"), ("BLUE", "7")],
        "string": [*same(str(INT64), "-7"), (str(INT64 + 1), NO), ("seven", NO), ("", NO)],
    },
    "integer": {"int64": [*same(INT32, -INT32 - 1), (INT32 + 1, NO), (-INT32 - 2, NO)], "uint32": [*same(INT32), (UINT32, NO)]},
    "smallint": {"int32": [*same(32767, -32768), (32768, NO), (-32769, NO)]},
    "json": {"string": [*same('{"a": [1, null, "é"]}', "7", "null"), ('{"a": ', NO), ("", NO), ("{'a': 1}", NO)]},
    "jsonb": {"string": [*same('{"a": 1}'), ("[1] 2", NO)]},
    "numeric(38,9)": {
        "int32 int64": [(-INT32, f"-{INT32}.000000000")],
        "int64": [(-INT64 - 1, f"{-INT64 - 1}.000000000")],
        "uint32": [(UINT32, f"{UINT32}.000000000")],
        "uint64": [(UINT64, f"{UINT64}.000000000")],
        "double float": [(-1.25, "-1.250000000"), (1e30, NO), (math.nan, NO), (math.inf, NO)],
        "double": [(0.1, "0.100000000")],
        "string": [*same(LARGEST_NUMERIC, f"-{LARGEST_NUMERIC}", "0.000000001"), ("1.5e3", "1500.000000000"), ("1" + "0" * 29, NO), ("1.2.3", NO), ("", NO)],
        "bytes BytesValue": [(scaled(1500000000), "1.500000000"), (scaled(-1), "-0.000000001"), (scaled(0), "0.000000000"), (scaled(128), "0.000000128"),
                             (scaled(10**38 - 1), LARGEST_NUMERIC), (scaled(1 - 10**38), f"-{LARGEST_NUMERIC}"), (scaled(10**38), NO), (scaled(-(10**38)), NO),
                             (scaled(2**128), NO), (b"\x01" * 100, NO)],
    },
    "numeric(5,2)": {
        "string": [*same("999.99", "-999.99"), ("1.005", "1.01"), ("999.995", NO), ("1000", NO)],
        "bytes": [(scaled(12340000000), "12.34"), (scaled(-1005000000), "-1.01"), (scaled(1000 * 10**9), NO)],
        "int32": [(999, "999.00"), (1000, NO)],
    },
    "numeric(38,18)": {  # BIGNUMERIC
        "int32 int64 uint32 uint64": [(7, "7." + "0" * 18)],
        "double float": [(-1.25, "-1.25" + "0" * 16), (1e21, NO)],
        "string": [*same("9" * 20 + "." + "9" * 18), ("1" + "0" * 20, NO)],
        "bytes BytesValue": [(scaled(15 * 10**37), "1.5" + "0" * 17), (scaled(-(10**20)), "-0." + "0" * 17 + "1"),
                             (scaled((10**38 - 1) * 10**20), "9" * 20 + "." + "9" * 18), (scaled(10**58), NO), (scaled(2**255 - 1), NO), (scaled(-(2**255)), NO)],
    },
    "numeric(38,0)": {"bytes": [(scaled((10**38 - 1) * 10**38), "9" * 38), (scaled(10**76), NO)]},
    "text": {
        "string StringValue": same("", "Zoë's \U0001f418\n\t\\", "POINT(13.4 52.5)", '{"type": "Point", "coordinates": [13.4, 52.5]}'),
        "enum": same("RED", "BLUE"),
    },
    "varchar(3)": {"string": [*same("abc", "äöü", "\U0001f418" * 3), ("abcd", NO)]},
    "uuid": {"string": [(UUID, UUID), (UUID.upper(), UUID), (UUID[:-1], NO)]},
}


def as_field(kind: str, value: object) -> object:
    if isinstance(value, tuple):
        return {"seconds": value[0], "nanos": value[1]}
    return {"value": value} if kind.endswith("Value") else value


@pytest.mark.parametrize("column", CONVERSIONS)
def test_a_column_takes_the_values_of_its_types_of_fields_up_to_its_limits(site: Site, column: str) -> None:
    """All types of fields, one after the other, on one connection; a row without the field is NULL."""
    table = site.table(f"n bigint, payload {column}")
    connection, expected, wrong = table.connect(), {}, []
    for kinds, pairs in CONVERSIONS[column].items():
        for kind in kinds.split():
            connection.switch(shape=Shape(n="int64", payload=kind))
            for value, text in pairs:
                n = len(expected)
                expected[n] = (f"{kind} {value!r}", text)
                reply = connection.append([{"n": n, "payload": as_field(kind, value)}])
                try:
                    bad_rows(reply, [0], "payload") if text is NO else accepted(reply)
                except AssertionError as error:
                    wrong.append(f"{kind} {value!r}: {error}")
    accepted(connection.append([{"n": -1}]))
    found = {int(n): text for n, text in table.select("n, payload")}
    expect("the row without the field", found[-1], None)
    wrong += [f"{what} is {found.get(n)!r}, expected {text!r}" for n, (what, text) in expected.items() if found.get(n) != text]
    assert not wrong, "; ".join(wrong)


@pytest.mark.parametrize("pair", ["bigint from double", "date from double", "boolean from bytes", "timestamptz from bool", "bigint from Timestamp", "json from int64"])
def test_a_field_of_a_type_that_does_not_fit_is_refused_by_name(site: Site, pair: str) -> None:
    column, kind = pair.split(" from ")
    table = site.table(f"n bigint, payload {column}")
    refused(table.connect(shape=Shape(n="int64", payload=kind)).append([{"n": 0}]), "INVALID_ARGUMENT", None, "payload")
    table.has([])
