"""What the Python clients' tests share.

`run` is for the programs of test_client_programs.py, whose environments have no pytest. A check is a function whose name is a sentence.
One that fails does not stop those after it; the process then ends with 1.
"""
from __future__ import annotations

import os
import signal
import sys
import traceback
from collections.abc import Callable
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from uuid import UUID

SCHEMA = "client_checks"
TABLE = """CREATE TABLE {schema}.things (
  id bigint NOT NULL, name varchar(20) NOT NULL, price numeric(10,2), born date, seen timestamptz, changed timestamp, note text DEFAULT 'none', good boolean,
  raw bytea, tags text[], small smallint, number integer, half real, whole double precision, code uuid, span interval, clock time)"""
COLUMNS = ["id", "name", "price", "born", "seen", "changed", "note", "good", "raw", "tags", "small", "number", "half", "whole", "code", "span", "clock"]
TYPE_OIDS = [20, 1043, 1700, 1082, 1184, 1114, 25, 16, 17, 1009, 21, 23, 700, 701, 2950, 1186, 1083]
ROW: list[object] = [
    1, "Zoë's", Decimal("12.30"), date(1999, 12, 31), datetime(2024, 2, 29, 12, 30, 0, 123456, UTC), datetime(1969, 7, 20, 20, 17, 40), "a\nb\\c\t\"d\"", True,
    b"\x00\xff'\\", ["one", None, 'two "2"', "NULL", ""], -32768, 2147483647, 0.5, 1.1, UUID("6f9619ff-8b86-d011-b42d-00c04fc964ff"), timedelta(days=3, seconds=4000), time(23, 59, 59, 1),
]
# Counts for hours: something to cancel.
ENDLESS = "SELECT count(*) FROM generate_series(1, 1000000) a, generate_series(1, 1000000) b, generate_series(1, 1000000) c WHERE a + b + c < 0"


def expect(what: str, found: object, expected: object) -> None:
    if found != expected:
        raise AssertionError(f"{what}: found {found!r}, expected {expected!r}")


def database() -> str:
    return os.environ.get("PGDATABASE", "postgres")


def give_up(*_: object) -> None:
    raise TimeoutError("no answer within 60 seconds")


def run(client: str, checks: list[Callable[[], object]]) -> None:
    failed = 0
    signal.signal(signal.SIGALRM, give_up)
    for check in checks:
        sentence = check.__name__.replace("_", " ")
        signal.alarm(60)
        try:
            check()
            print(f"passed: {client}: {sentence}", flush=True)
        except Exception as error:  # noqa: BLE001 - whatever a driver raises is the result
            failed += 1
            line = traceback.extract_tb(error.__traceback__)[1].lineno
            print(f"FAILED: {client}: {sentence}: line {line}: {type(error).__name__}: {' '.join(str(error).split())[:400]}", flush=True)
    sys.exit(1 if failed else 0)
