"""Random files and conditions whose values lie where the statistics of a Delta log are cut, rounded or absent."""
import datetime as dt
import random
from decimal import Decimal
from typing import Any, NamedTuple

import pyarrow as pa


class Column(NamedTuple):
    sql_type: str
    arrow_type: pa.DataType
    # In ascending order, so that a file with neighbors has narrow bounds.
    values: list[Any]
    # Other types that it is cast to and compared with.
    casts: tuple[str, ...] = ()


def decimals(words: str) -> list[Decimal]:
    return [Decimal(word) for word in words.split()]


FLOATS = [float(number) for number in decimals("-inf -1e30 -0.1 -1e-44 -0.0 0.0 1e-44 0.1 0.7 16777217 inf nan")]
TIMES = [dt.datetime(1, 1, 2), dt.datetime(1500, 3, 1), dt.datetime(1969, 12, 31, 23, 59, 59, 999500), dt.datetime(1970, 1, 1),
         *(dt.datetime(2026, 3, 8) + dt.timedelta(microseconds=micros) for micros in (0, 1, 999, 1000, 9_000_000_000, 86_399_999_999)),
         dt.datetime(9999, 12, 30)]
TEXTS = sorted(["", " ", '"\\', "'", "A", "NULL", "Z", "a", "a ", "a\n", "b", "é" * 40, "é" * 200, "\U0010ffff" * 70,
                *("k" * length + end for length in (63, 64, 300) for end in ("", "z", "\ufffd", "😀"))])
NUMBERS = ("bigint", "numeric", "numeric(30,1)", "real", "float8")
COLUMNS = {
    "p": Column("integer", pa.int32(), list(range(-1, 6)), NUMBERS),
    "i": Column("smallint", pa.int16(), [-32768, -1, 0, 1, 2, 9, 10, 32767], (*NUMBERS, "text")),
    "l": Column("bigint", pa.int64(), [-2**63, -1, 0, 2**53, 2**53 + 1, 2**53 + 2, 2**63 - 2, 2**63 - 1], NUMBERS),
    "r": Column("real", pa.float32(), FLOATS, ("float8",)),
    "f": Column("float8", pa.float64(), FLOATS, ("real",)),
    "m": Column("numeric(10,2)", pa.decimal128(10, 2), decimals("-99999999.99 -0.07 0 0.07 0.1 0.55 1 99999999.99"), NUMBERS),
    "w": Column("numeric(38,20)", pa.decimal128(38, 20), decimals(f"-{'7' * 17}.5 -1e-20 0 1e-20 0.{'9' * 20} 1 1.{'0' * 19}1 {'7' * 17}.5"), NUMBERS),
    "h": Column("numeric(38,0)", pa.decimal128(38, 0), decimals(f"-{'3' * 30} -1 0 {2**53 + 1} {2**63} {'3' * 30} {'3' * 29}4"), ("float8",)),
    "b": Column("boolean", pa.bool_(), [False, False, False, True, True, True], ("integer",)),
    "s": Column("text", pa.string(), TEXTS, ("varchar(1)", "char(3)", 'text COLLATE "C"')),
    "d": Column("date", pa.date32(), [time.date() for time in TIMES], ("timestamp", "timestamptz")),
    "t": Column("timestamp", pa.timestamp("us"), TIMES, ("date", "timestamptz", "timestamp(0)")),
    "z": Column("timestamptz", pa.timestamp("us", "UTC"), [time.replace(tzinfo=dt.UTC) for time in TIMES], ("date", "timestamp")),
    # Tusk stores these as texts, whose order is not that of the values.
    "v": Column("interval", pa.string(), ["-1 day", "9 hours", "24 hours", "1 day", "2 days", "10 days"]),
    "c": Column("char(3)", pa.string(), ["", "a", "a ", "a\t", "a!", "b"], ("text",)),
}
PORTABLE = [name for name in COLUMNS if name not in "vc"]
OPERATORS = ["=", "=", "<>", "<", "<=", ">", ">=", "IS DISTINCT FROM", "IS NOT DISTINCT FROM"]


def literal(name: str, value: Any) -> str:
    text = "NULL" if value is None else "'" + str(value).replace("'", "''") + "'"
    return f"{text}::{COLUMNS[name].sql_type}"


def random_file(rng: random.Random, rows: int) -> dict[str, list[Any]]:
    file = {}
    for name, column in COLUMNS.items():
        first = rng.randrange(len(column.values))
        near = column.values[first:first + rng.randint(1, 3)]
        file[name] = rng.choices(rng.choice([near, near, near, [*near, None], [None]]), k=rows)
    file["p"] = file["p"][:1] * rows
    return file


def random_condition(rng: random.Random, names: list[str], depth: int = 2) -> str:
    if depth > 0 and rng.random() < 0.35:
        left, right = random_condition(rng, names, depth - 1), random_condition(rng, names, depth - 1)
        return rng.choice([f"({left} AND {right})", f"({left} OR {right})", f"({left} OR {right})", f"(NOT {left})", f"({left} IS NOT TRUE)"])
    name = rng.choice(names)
    column = COLUMNS[name]
    cast = f"::{rng.choice(column.casts)}" if column.casts and rng.random() < 0.3 else ""
    operand = f"({name}{cast})"

    def value() -> str:
        return f"({literal(name, rng.choice([*column.values, None]))}{cast})"

    listed = ", ".join(rng.choices([value(), value(), value()], k=rng.choice([2, 3, 3, 8, 70])))
    forms = [f"{operand} {rng.choice(OPERATORS)} {value()}", f"{value()} {rng.choice(OPERATORS)} {operand}"] * 3
    forms += [f"{operand} {rng.choice(['', 'NOT'])} {test}" for test in (f"IN ({listed})", f"BETWEEN {value()} AND {value()}")]
    forms += [f"{operand} IS {rng.choice(['', 'NOT'])} NULL"]
    forms += {"b": ["b", "NOT b"], "p": ["p % 2 = 0", "p < 1.5"], "i": [f"i < 1.{'0' * 22}1", "i = p"],
              "s": [f"s LIKE '{'k' * rng.choice([1, 64, 65])}%'", "s ILIKE 'a%'", f"starts_with(s, {literal('s', rng.choice(TEXTS))})"]}.get(name, [])
    return f"({rng.choice(forms)})"
