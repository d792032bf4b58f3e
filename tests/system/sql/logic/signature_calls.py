"""Reads the signature files of sqlgateway/language/functions, and writes calls of their declarations with sample arguments."""

import random
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

DIRECTORY = Path(__file__).resolve().parents[4] / "sqlgateway/language/functions"
DECLARATION = re.compile(r"(\w+) ([^(]*)\(([^)]*)\)(?: -> (\([^)]*\)|\S+))?(?: = (.*))?")
COMPARISONS = ["=", "<>", "<", "<=", ">", ">="]

# The first sample of each type is a valid argument of most functions. The others include limits and special values.
TEXTS = ["day", "", "a b ", "Éß€", "%a_", "1.50", "UTC", "hex", "epoch", "YYYY-MM-DD HH24:MI", "Asia/Kolkata", "S9990.99", "second"]
FLOATS = ["0.5", "0", "-0", "1", "-2.5", "3.5", "1e30", "1e-30", "NaN", "Infinity", "-Infinity"]
DOCUMENTS = ['{"day": [1, 2.0], "a": null}', '[1, "day", {"b": true}]', "1.50", '"x"', "null", "true", "{}", "[]"]
STAMPS = ["2024-03-10 02:30:00.5", "1999-12-31 23:59:59", "2023-11-05 01:30", "0044-03-15 12:00 BC", "infinity", "-infinity"]
SAMPLES = {
    "bool": ["t", "f"],
    "int2": ["2", "0", "1", "-1", "7", "-32768", "32767"],
    "int4": ["2", "0", "1", "-1", "7", "-3", "40"],
    "int8": ["2", "0", "1", "-1", "7", "-3", "40"],
    "float4": FLOATS,
    "float8": FLOATS,
    "numeric": ["1.50", "0", "1", "-2.5", "0.001", "12.345", "NaN"],
    "text": TEXTS,
    "varchar": TEXTS,
    "bpchar": ["day", "", "a b", "Éß€", "1"],
    "name": ["UTF8", "LATIN1", "day", ""],
    "char": ["r", "A", "", "\\351"],
    "bytea": ["\\x616263", "\\x", "\\x00ff", "\\x61"],
    "json": DOCUMENTS,
    "jsonb": DOCUMENTS,
    "date": ["2024-01-31", "2000-02-29", "1969-12-31", "0044-03-15 BC", "infinity", "-infinity"],
    "time": ["10:20:30.5", "00:00", "24:00", "23:59:59.999999"],
    "timetz": ["10:20:30.5+02", "08:20:30.5+00", "00:00-11:30", "24:00+00"],
    "timestamp": STAMPS,
    "timestamptz": STAMPS,
    "interval": ["36 hours", "1 mon -1 day", "30 days", "1 mon", "-1 year 00:00:00.5", "0", "-1 day +25:00"],
    "uuid": ["a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "00000000-0000-0000-0000-000000000001"],
    "oid": ["1259", "0", "4294967295"],
    "regclass": ["pg_class"],
    "regtype": ["int4"],
    "regproc": ["now"],
    "regprocedure": ["now()"],
    "regnamespace": ["pg_catalog"],
    "int4[]": ["{2,1}", "{}", "{1,NULL,2}", "{7}"],
    "float8[]": ["{0.5,0.25}", "{}", "{1,NULL,0}"],
    "text[]": ["{day,0}", "{}", "{a,NULL}", "{1}", '{"a b",""}'],
}
# Only operators, casts and aggregates get these, because as the argument of a function they may be the size of its result.
LARGE_SAMPLES = {
    "int4": ["2147483647", "-2147483648"],
    "int8": ["9223372036854775807", "-9223372036854775808"],
    "numeric": ["Infinity", "-Infinity", "123456789012345678901234567890123456789012.5"],
}
ELEMENT_TYPES = ["int4", "text", "numeric", "timestamptz", "interval", "jsonb", "bool", "bytea", "float8", "date", "timetz", "uuid"]
ROWS = 4


@dataclass(frozen=True)
class Signature:
    file: str
    kind: str
    name: str
    parameters: tuple[str, ...]
    result: str

    def __str__(self) -> str:
        return f"{self.file}: {self.kind} {self.name}({', '.join(self.parameters)})"


def parameter_types(text: str) -> Iterator[str]:
    for parameter in filter(str.strip, re.split("[,;]", text)):
        words = parameter.split(" default ")[0].split()
        yield from [words[-1]] * (2 if words[0] == "variadic" else 1)


def read_signatures() -> Iterator[Signature]:
    for path in sorted(DIRECTORY.glob("*.sig")):
        for line in re.sub(r"\n[ \t]+", " ", re.sub(r"(?m)^#.*", "", path.read_text())).split("\n"):
            if not line.strip():
                continue
            match = DECLARATION.fullmatch(line.strip())
            if match is None:
                raise SystemExit(f"{path.name} has a declaration that cannot be read: {line}")
            kind, names, parameters, result, body = match.groups()
            if kind == "compare":
                kind, names, result = "operator", " ".join(COMPARISONS), "bool"
            if kind != "stored" and body != "unsupported":
                yield from (Signature(path.stem, kind, name, tuple(parameter_types(parameters)), result) for name in names.split())


def quoted(text: str | None) -> str:
    return "NULL" if text is None else "'" + text.replace("'", "''") + "'"


def sql_type(name: str) -> str:
    """Without the quotes, char would mean char(1)."""
    return re.sub(r"^char\b", '"char"', name)


class CallWriter:
    """Writes expressions on a relation whose column n runs from 1 to ROWS.

    Round 0 passes the first samples through a column, round 1 passes NULL constants, and later rounds draw both at random.
    """

    def __init__(self, signature: Signature, round_number: int, seed: int) -> None:
        self.signature, self.round_number = signature, round_number
        self.random = random.Random(f"{seed} {round_number} {signature}")
        self.element = self.choose(ELEMENT_TYPES)

    def choose(self, choices: list[str]) -> str:
        return self.random.choice(choices) if self.round_number > 1 else choices[0]

    def sample(self, type_name: str, row: int = 0, has_modifier: bool = False) -> str | None:
        samples = SAMPLES.get(type_name, [])
        if type_name.endswith("[]") and not samples and type_name[:-2] in SAMPLES:
            elements = [self.sample(type_name[:-2], index) for index in range(2)]
            samples = ["{" + ",".join("NULL" if text is None else '"' + re.sub(r'["\\]', r"\\\g<0>", text) + '"' for text in elements) + "}"]
        if self.signature.name in ("sum", "avg"):
            samples = [text for text in samples if text != "-0"]  # Their results are never negative zero.
        if not samples or self.round_number == 1 or (self.round_number > 1 and self.random.random() < 0.1):
            return None
        if self.round_number == 0:
            return samples[row % len(samples)]
        is_size = self.signature.kind in ("function", "set", "window")
        return self.random.choice(samples + ([] if is_size or has_modifier else LARGE_SAMPLES.get(type_name, [])))

    def argument(self, declared: str, varies: bool, is_constant: bool = False) -> str:
        if declared == "record":
            return f"ROW({self.argument('int4', varies)}, {self.argument(self.element, varies)})"
        type_name = declared
        if declared.startswith("any"):
            type_name = self.element + ("[]" if declared.endswith("array") and declared != "anynonarray" else "")
        # Values with a modifier have representations of their own.
        target = self.choose([sql_type(type_name), *{"numeric": ["numeric(12,3)"], "bpchar": ["char(5)"]}.get(type_name, [])])
        has_modifier = "(" in target
        if varies:
            cases = " ".join(f"WHEN {row + 1} THEN {quoted(self.sample(type_name, row, has_modifier))}" for row in range(ROWS))
            return f"CAST(CASE n {cases} END AS {target})"
        value = quoted(self.sample(type_name, 0, has_modifier))
        if is_constant or self.round_number == 1 or self.choose(["column", "constant"]) == "constant":
            return f"CAST({value} AS {target})"
        return f"CAST(CASE WHEN n > 0 THEN {value} END AS {target})"

    def expression(self) -> str:
        kind, name, parameters = self.signature.kind, self.signature.name, self.signature.parameters
        if kind == "ordered":
            direct = ", ".join(self.argument(declared, False, is_constant=True) for declared in parameters[:-1])
            return f"{name}({direct}) WITHIN GROUP (ORDER BY {self.argument(parameters[-1], True)} {self.choose(['ASC', 'DESC'])})"
        arguments = [self.argument(declared, kind == "aggregate" or (kind == "window" and declared.startswith("any"))) for declared in parameters]
        listed = ", ".join(arguments)
        if kind == "cast":
            return f"CAST({listed} AS {sql_type(self.signature.result)})"
        if kind == "operator":
            return f"({''.join(arguments[:-1])} {name} {arguments[-1]})"
        if kind == "window":
            return f"{name}({listed}) OVER (ORDER BY n)"
        if kind == "aggregate" and arguments:
            forms = [f"({listed} ORDER BY n)", f"(DISTINCT {listed} ORDER BY {listed})", f"({listed} ORDER BY n) FILTER (WHERE n > 2)"]
            return name + self.choose([*forms, f"({listed}) OVER (ORDER BY n ROWS 1 PRECEDING)"])
        return f"{name}(*)" if kind == "aggregate" else f'"{name}"({listed})'
