"""Sends random values of every type into Tusk and PostgreSQL in every way, reads them back in every way, and compares the bytes."""

import argparse
import random
import re
import sys
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from urllib.parse import quote

from psycopg import pq
from random_values import ZONES, Draw, Values
from server_options import add_server_options, open_servers
from sql_servers import Client

Row = Sequence[str | None]
TEXT, BINARY = 0, 1
# A damaged date can have both a wrong format and a field out of range. The servers need not find the same fault first.
EQUIVALENT_SQLSTATES = {"22008": "22007"}


@dataclass
class Outcome:
    sqlstate: str = ""
    types: list[int] = field(default_factory=list)
    rows: list[list[bytes | None]] = field(default_factory=list)
    message: str = field(default="", compare=False)


def execute(client: Client, sql: str, parameters: Sequence[bytes | None] = (), sent: int = TEXT, wanted: int = TEXT, data: bytes = b"") -> Outcome:
    """The parameters have no declared types. `data` is for COPY FROM, and each message of a COPY TO becomes a row."""
    wire = client.wire
    result = wire.exec_params(sql.encode(), parameters, param_formats=[sent] * len(parameters), result_format=wanted)
    rows: list[list[bytes | None]] = []
    if result.status == pq.ExecStatus.COPY_IN:
        wire.put_copy_data(data)
        wire.put_copy_end()
        result = client.last_result()
    elif result.status == pq.ExecStatus.COPY_OUT:
        while (piece := wire.get_copy_data(0))[0] > 0:
            rows.append([bytes(piece[1])])
        result = client.last_result()
    if result.status == pq.ExecStatus.FATAL_ERROR:
        sqlstate = (result.error_field(pq.DiagnosticField.SQLSTATE) or b"08006").decode()
        return Outcome(EQUIVALENT_SQLSTATES.get(sqlstate, sqlstate), message=result.error_message.decode(errors="replace"))
    columns = range(result.nfields)
    rows += [[result.get_value(row, column) for column in columns] for row in range(result.ntuples)]
    return Outcome("", [result.ftype(column) for column in columns], rows)


def literal(value: str | None) -> str:
    return "NULL" if value is None else "'" + value.replace("'", "''") + "'"


def encoded(row: Row) -> list[bytes | None]:
    return [None if value is None else value.encode() for value in row]


def copy_line(row: Row, is_csv: bool) -> bytes:
    if is_csv:
        return (",".join("" if value is None else '"' + value.replace('"', '""') + '"' for value in row) + "\n").encode()
    escapes = str.maketrans({"\\": "\\\\", "\t": "\\t", "\n": "\\n", "\r": "\\015"})
    return ("\t".join("\\N" if value is None else value.translate(escapes) for value in row) + "\n").encode()


class Difference(Exception):
    pass


class Comparison:
    def __init__(self, tusk: Client, oracle: Client) -> None:
        self.tusk, self.oracle = tusk, oracle
        self.passed = self.failed = 0

    def same(self, sql: str, parameters: Sequence[bytes | None] = (), sent: int = TEXT, wanted: int = TEXT, data: bytes = b"") -> Outcome:
        ours, theirs = (execute(client, sql, parameters, sent, wanted, data) for client in (self.tusk, self.oracle))
        if ours == theirs:
            self.passed += 1
            return theirs
        shown: list[object] = [ours, theirs]
        if ours.types == theirs.types and len(ours.rows) == len(theirs.rows) > 0:
            shown = next([a, b] for a, b in zip(ours.rows, theirs.rows, strict=True) if a != b)
        raise Difference(f"{sql!r} {list(parameters) or data or ''!r}\n  Tusk:       {shown[0]!r}\n  PostgreSQL: {shown[1]!r}")

    def report(self, names: Sequence[str], difference: Difference) -> None:
        self.failed += 1
        print(f"{', '.join(names)}: {difference}")

    def table(self, definition: str, only_in_tusk: str = "") -> None:
        for client, more in ((self.tusk, only_in_tusk), (self.oracle, "")):
            execute(client, "DROP TABLE IF EXISTS t")
            if (created := execute(client, f"CREATE TABLE t ({definition}) {more}")).sqlstate:
                raise Difference(f"{definition!r}: {created.message}")

    def expressions(self, names: Sequence[str], rows: Sequence[Row]) -> None:
        casts = ", ".join(f"${i}::{name}" for i, name in enumerate(names, 1))
        for row in rows:
            self.same("SELECT " + ", ".join(f"{literal(value)}::{name}" for value, name in zip(row, names, strict=True)))
            binary = self.same(f"SELECT {casts}", encoded(row), wanted=BINARY)
            if not binary.sqlstate:
                self.same(f"SELECT {casts}", binary.rows[0], sent=BINARY)

    def read_back(self) -> None:
        for wanted in (TEXT, BINARY):
            self.same("SELECT * FROM t ORDER BY id", wanted=wanted)

    def columns(self, names: Sequence[str], rows: Sequence[Row]) -> None:
        """The first digit of a row's id tells the way in which it was written."""
        self.table("id integer, " + ", ".join(f"c{i} {name} DEFAULT {literal(rows[0][i])}" for i, name in enumerate(names)))

        def numbered(way: int) -> list[Row]:
            return [[str(way * 1000 + i), *row] for i, row in enumerate(rows)]

        width = len(names) + 1
        places = ", ".join("(" + ", ".join(f"${row * width + i + 1}" for i in range(width)) + ")" for row in range(len(rows)))
        self.same("INSERT INTO t VALUES " + ", ".join("(" + ", ".join(map(literal, row)) + ")" for row in numbered(1)))
        self.same(f"INSERT INTO t VALUES {places}", [value for row in numbered(2) for value in encoded(row)])
        self.same("COPY t FROM STDIN", data=b"".join(copy_line(row, False) for row in numbered(3)))
        self.same("COPY t FROM STDIN (FORMAT csv)", data=b"".join(copy_line(row, True) for row in numbered(4)))
        first = ", ".join(f"c{i}" for i in range(len(names))) + " FROM t WHERE id < 2000"
        binary = execute(self.oracle, f"SELECT id + 4000, {first}", wanted=BINARY).rows
        self.same(f"INSERT INTO t VALUES {places}", [value for row in binary for value in row], sent=BINARY)
        messages = execute(self.oracle, f"COPY (SELECT id + 5000, {first}) TO STDOUT (FORMAT binary)").rows
        self.same("COPY t FROM STDIN (FORMAT binary)", data=b"".join(message[0] or b"" for message in messages))
        self.same("INSERT INTO t (id) VALUES (7000), (8000), (8001)")
        self.read_back()
        self.same("UPDATE t SET " + ", ".join(f"c{i} = {literal(value)}" for i, value in enumerate(rows[-1])) + " WHERE id IN (1000, 8000)")
        self.same("UPDATE t SET " + ", ".join(f"c{i} = ${i + 1}" for i in range(len(names))) + " WHERE id = 8001", encoded(rows[1]))
        self.same(f"INSERT INTO t SELECT id + 8000, {first}")
        self.read_back()
        for options in ("text", "csv", "binary", "csv, DELIMITER '0', QUOTE '''', ESCAPE '\\', NULL 'a', HEADER"):
            self.same(f"COPY (SELECT * FROM t ORDER BY id) TO STDOUT (FORMAT {options})")

    def searches(self, names: Sequence[str], rows: Sequence[Row], partitioned: bool = False) -> None:
        """Statistics and partitions must not hide a row. Each half of the rows is a file of its own."""
        self.table("id integer, " + ", ".join(f"c{i} {name}" for i, name in enumerate(names)), "PARTITION BY LIST (c0)" if partitioned else "")
        lines = [copy_line([str(i), *row], False) for i, row in enumerate(rows)]
        for part in (lines[::2], lines[1::2]):
            self.same("COPY t FROM STDIN", data=b"".join(part))
        self.read_back()
        for i, name in enumerate(names):
            if re.fullmatch(r"json(\[\])?|.*\[\]\[\]", name):
                continue
            conditions = [f"c{i} {operator} {literal(row[i])}" for operator, row in zip(("=", ">=", "<"), rows, strict=False)]
            search = " UNION ALL ".join(f"SELECT {n}, id FROM t WHERE {test}" for n, test in enumerate(conditions)) + " ORDER BY 1, 2"
            self.same(search)
            self.same(f"SELECT id, dense_rank() OVER (ORDER BY c{i}), count(*) OVER (PARTITION BY c{i}) FROM t ORDER BY c{i}, id")

    def partitions(self, names: Sequence[str], rows: Sequence[Row]) -> None:
        """Delta Lake has no partition for an empty value, and none for a time outside the years 1 to 9999. A directory's name has 255 bytes."""
        texts = [execute(self.oracle, f"SELECT ({literal(row[0])}::{names[0]})::text").rows[0][0] or b"" for row in rows]
        excluded = re.compile(rb"|\\x|-?infinity|.* BC|(\d{5,}|9999|0001)-.*")
        fits = [not excluded.fullmatch(text) and len("c0=" + quote(text, safe="")) <= 255 for text in texts]
        self.searches(names, [row if is_fit else [None] for row, is_fit in zip(rows, fits, strict=True)], True)

    def refusal(self, names: Sequence[str], rows: Sequence[Row]) -> None:
        """A row that PostgreSQL refuses must leave the table empty."""
        self.table(f"id integer, c0 {names[0]}")
        self.same("COPY t FROM STDIN", data=copy_line(["1", *rows[0]], False))
        self.same(f"INSERT INTO t VALUES (2, {literal(rows[0][0])})")
        self.read_back()

    def run(self, check: str, names: Sequence[str], rows: Sequence[Row]) -> None:
        """Checks all types at once, and after a difference looks for the types that cause it."""
        try:
            getattr(self, check)(names, rows)
        except Difference as difference:
            before, middle = self.failed, len(names) // 2
            for part in (slice(middle), slice(middle, None)) if middle else ():
                self.run(check, names[part], [row[part] for row in rows])
            if self.failed == before:
                self.report(names, difference)

    def accepts(self, name: str, value: str) -> bool:
        """Whether PostgreSQL takes the value for a column. An explicit cast would cut a long string."""
        table = "column_" + name.encode().hex()
        execute(self.oracle, f"CREATE TEMPORARY TABLE IF NOT EXISTS {table} (v {name})")
        return not execute(self.oracle, f"COPY {table} FROM STDIN", data=copy_line([value], False)).sqlstate


def run_round(comparison: Comparison, values: Values, types: dict[str, Draw], singles: int) -> None:
    def valid(name: str) -> str | None:
        value = next(text for text in (types[name]() for _ in range(100)) if comparison.accepts(name, text))
        return None if values.random.random() < 0.08 else value

    comparison.same(f"SET TIME ZONE '{values.pick(*ZONES)}'")
    names = list(types)
    rows = [[valid(name) for name in names] for _ in range(6)]
    for check in ("expressions", "columns", "searches"):
        comparison.run(check, names, rows)
    comparison.run("expressions", ["numeric", "numeric[]"], [[values.any_numeric(), values.arrays(values.any_numeric, 1)()] for _ in range(6)])
    for name in names:
        comparison.run("expressions", [name], [[values.damaged(types[name]())]])
    scalars = [name for name in names if not name.endswith("]")]
    for name in values.random.sample(scalars, min(singles, len(scalars))):
        comparison.run("partitions", [name], [[row[names.index(name)]] for row in rows])
    for name in values.random.sample(names, min(singles, len(names))):
        invalid = [text for text in (values.damaged(types[name]()) for _ in range(20)) if not comparison.accepts(name, text)]
        if invalid:
            comparison.run("refusal", [name], [invalid[:1]])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--rounds", type=int, default=30)
    parser.add_argument("--singles", type=int, default=4, help="the types in each round that get a partitioned table, and a load that fails")
    parser.add_argument("--types", default=".*", help="a pattern for the names of the types")
    add_server_options(parser)
    options = parser.parse_args()
    print(f"seed {options.seed}")
    values = Values(options.seed)
    types = {name: draw for name, draw in values.types().items() if re.fullmatch(options.types, name)}
    with ExitStack() as stack:
        comparison = Comparison(*(server.connect() for server in open_servers(options, stack)))
        for _ in range(options.rounds):
            run_round(comparison, values, types, options.singles)
    print(f"{comparison.passed} passed, {comparison.failed} failed")
    return 1 if comparison.failed else 0


if __name__ == "__main__":
    sys.exit(main())
