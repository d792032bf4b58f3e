"""Generated CSV and JSON files give the same rows through every way in, and every export reads back equal.

TUSK_TEST_ROUNDS is the number of files for each test. TUSK_TEST_LARGE=1 grows some files beyond the sample.
"""
import csv
import getpass
import io
import itertools
import json
import os
import random
import re
from pathlib import Path

import pytest
from local_cluster import CommandFailed, LocalCluster
from saved_files import COLUMNS, Row, Style, generate_rows

ROUNDS = int(os.environ.get("TUSK_TEST_ROUNDS", "6"))
IS_LARGE = os.environ.get("TUSK_TEST_LARGE") == "1"
pytestmark = pytest.mark.cluster("--ingest", nodes=1)

DECLARED = "(" + ", ".join(f"{name} {kind}" for name, kind in COLUMNS.items()) + ")"
TYPED = ", ".join(f"{name}::{kind} AS {name}" for name, kind in COLUMNS.items())
EXPORTED_VALUES = {
    "text": ["", " ", "a,b", "a;b;c", '"', "\\N", "\\", "\\.", "two\r\nlines", "sep=;", "\ufeffmark", " x ", "NULL", "1.500", "=1", "\x01", "€"],
    "bigint": ["0", "-9223372036854775808", "1500"],
    "float8": ["1.5", "1.234", "-0", "1e300", "0.1234567890123456", "NaN", "-Infinity"],
    "numeric(12,3)": ["1.500", "-0.001", "123456789.125"],
    "numeric": ["1.5", "100000000000000000000.00000000000000001"],
    "boolean": ["t", "f"],
    "date": ["2026-01-02", "0044-03-15 BC", "infinity"],
    "timestamp": ["2026-01-02 03:04:05.000006", "1900-01-01 00:00:00"],
    "timestamptz": ["2026-07-01 12:00:00.5+05:30"],
    "time": ["00:00:00", "23:59:59.999999"],
    "interval": ["1 year 2 days 03:04:05.006"],
    "bytea": ["\\x", "\\x00ff5c22"],
    "uuid": ["a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"],
    "jsonb": ['{"a": [1, 2.50, "x\\n"]}', '"text"', "5"],
    "text[]": ["{}", '{"a,b",NULL,"NULL","\\"",""}'],
    "integer[]": ["{1,NULL,3}"],
}


class Site:
    """No two tables or files have the same name, whichever test makes them."""

    numbers = itertools.count(1)

    def __init__(self, cluster: LocalCluster, rng: random.Random) -> None:
        self.cluster, self.rng = cluster, rng
        self.address = cluster.sql_address()

    def new_name(self) -> str:
        return f"t{next(self.numbers)}"

    def sql(self, *statements: str, stdin: str = "") -> str:
        commands = [word for statement in statements for word in ("-c", statement)]
        return self.cluster.output("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-h", self.address[0], "-p", str(self.address[1]), "-U", getpass.getuser(),
                                   "-d", "tusk", *commands, stdin=stdin)

    def save(self, style: Style, text: str) -> Path:
        """The local file is also in the root of the DFS. Its name does not always tell its format."""
        file = self.cluster.scratch / (self.new_name() + self.rng.choice(["", (".jsonl" if style.is_json else ".csv") + style.compression]))
        file.write_bytes(style.encode(text))
        self.cluster.tusk("dfs", "-put", file, "/")
        return file

    def read(self, way: str, file: Path, style: Style) -> str:
        table, url = self.new_name(), f"'dfs:///{file.name}'"
        before = [f"CREATE TABLE {table} {DECLARED}"]
        if way == "path":
            table, before = url, []
        elif way in ("external table", "stages"):
            before = [f"{before[0]} WITH (location = {url})", f"SET tusk.mode = {'batch' if way == 'stages' else 'interactive'}"]
        elif way == "COPY":
            before.append(f"COPY {table} FROM {url}")
        else:
            self.sql(before.pop())
            self.cluster.tusk(*(("ingest", "load", table, file) if way == "load" else ("collect", "--once", self.flow(table, file, style))))
        return self.sql(*before, f"COPY (SELECT {TYPED} FROM {table} ORDER BY id) TO STDOUT" if way != "stages" else
                        f"CREATE TABLE {table}_copy AS SELECT * FROM {table}; COPY (SELECT {TYPED} FROM {table}_copy ORDER BY id) TO STDOUT")

    def flow(self, table: str, file: Path, style: Style) -> Path:
        spelling = f'decimal = "{style.decimal}"\ndates = "{"mdy" if style.date_format.startswith("%m") else "dmy"}"'
        settings = self.cluster.scratch / f"{table}.toml"
        settings.write_text(f'spool = "{table}-spool"\n[flows.rows]\nfiles = "{file}"\ntable = "public.{table}"\n'
                            + ('format = "json"' if style.is_json else f'format = "csv"\n{spelling}'))
        return settings


@pytest.fixture
def site(cluster: LocalCluster, rng: random.Random) -> Site:
    cluster.env = {"XDG_STATE_HOME": str(cluster.scratch / "state")}
    return Site(cluster, rng)


def copy_text(rows: list[Row] | list[dict[str, str | None]]) -> str:
    """The text format of PostgreSQL's COPY."""
    def field(value: object) -> str:
        if value is None or isinstance(value, bool):
            return {None: "\\N", True: "t", False: "f"}[value]
        return str(value).replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t")

    return "".join("\t".join(map(field, row.values())) + "\n" for row in rows)


def assert_same_lines(got: str, expected: str, what: object) -> None:
    differing = [pair for pair in zip(got.split("\n"), expected.split("\n"), strict=False) if pair[0] != pair[1]]
    assert got == expected, f"{what}: {got.count(chr(10))} rows for {expected.count(chr(10))}; got and expected: {differing[:1]}"


@pytest.mark.ci
@pytest.mark.parametrize("_round", range(ROUNDS))
def test_all_ways_in_give_the_saved_rows(site: Site, _round: int) -> None:
    style = Style.choose(site.rng)
    rows = generate_rows(site.rng, 120_000 if IS_LARGE and site.rng.random() < 0.1 else site.rng.choice([1, 3, 50, 300]))
    file = site.save(style, style.header() + "".join(map(style.record, rows)))
    ways = ["path", "external table", "COPY", "load"] + ["stages"] * (site.rng.random() < 0.3)
    # The collector reports a title as a record that it cannot parse.
    for way in ways + ["collector"] * (style.is_json or not style.title):
        try:
            assert_same_lines(site.read(way, file, style), copy_text(rows), (way, style))
        except CommandFailed as error:
            # Without a declaration, codes such as 2,50 make it doubtful that the point is the decimal mark.
            assert way == "path" and "may have thousands or a fraction" in str(error), (way, style, error)


@pytest.mark.ci
@pytest.mark.parametrize("_round", range(ROUNDS))
def test_all_ways_in_name_the_line_of_a_bad_row(site: Site, _round: int) -> None:
    style, rows = Style.choose(site.rng), generate_rows(site.rng, 40)
    records, bad = list(map(style.record, rows)), site.rng.randrange(1, len(rows))
    damage = site.rng.choice(["fraction", "no such day", "extra field"])
    if damage == "extra field":
        records[bad] = records[bad].rstrip("\r\n") + f"{style.delimiter}x{style.line_end}"
    else:
        fraction = "19,99" if style.decimal == "comma" and not style.is_json else "19.99"
        records[bad] = style.record(rows[bad] | ({"quantity": fraction} if damage == "fraction" else {"day": "2026-02-30"}))
    file = site.save(style, style.header() + "".join(records))
    line = (style.header() + "".join(records[:bad])).count("\n") + 1
    for way in ["external table", "COPY", "load"]:
        try:
            site.read(way, file, style)
        except CommandFailed as error:
            assert re.search(rf"{re.escape(file.name)}(, line |:){line}:", str(error)), (way, damage, line, style, error)
        else:
            raise AssertionError(f"{way} took a row with the damage '{damage}': {style}")


@pytest.mark.ci
@pytest.mark.parametrize("_round", range(2 * ROUNDS))
def test_every_export_reads_back_equal(site: Site, _round: int) -> None:
    rng = site.rng
    kinds = ["text", *rng.sample(list(EXPORTED_VALUES), rng.choice([0, 1, 5, 12]))]
    form = rng.choice(["csv", "csv", "json", "parquet"])
    options = [f"FORMAT {form}"]
    if form == "csv":
        options += rng.choice([[], ["HEADER"], ["HEADER", "NULL 'NULL'"], ["DELIMITER E'\\t'", "QUOTE ''''", "ESCAPE '\\'"],
                               ["DELIMITER E'\\x01'", "QUOTE ''", "ESCAPE '\\'", "NULL '\\N'"]])
    # Only quotes protect the first bytes of a file from being taken for a byte order mark or a line that names the delimiter.
    texts = {"text": [text for text in EXPORTED_VALUES["text"] if "QUOTE ''" not in options or not text.startswith(("\ufeff", "sep="))]}
    rows = [{f"c{i}": rng.choice([None, *(EXPORTED_VALUES | texts)[kind]]) for i, kind in enumerate(kinds)} for _ in range(rng.choice([1, 2, 60]))]
    layout = rng.choice(["file", "directory", "partitions", "stages"][:4 if len(kinds) > 1 else 2])
    more = ["PARTITION_BY (c0)"] * (layout == "partitions") + [f"COMPRESSION {rng.choice(['gzip', 'zstd'])}"] * (rng.random() < 0.3)
    table, columns = site.new_name(), ", ".join(f"c{i} {kind}" for i, kind in enumerate(kinds))
    url = f"'dfs:///{table}{'' if layout == 'file' else '/'}'"
    site.sql(f"CREATE TABLE {table} ({columns}); CREATE TABLE {table}_again ({columns})", f"COPY {table} FROM STDIN", stdin=copy_text(rows))
    site.sql("SET TimeZone = 'America/St_Johns'; SET DateStyle = 'SQL, DMY'", f"SET tusk.mode = {'batch' if layout == 'stages' else 'auto'}",
             f"COPY {table} TO {url} ({', '.join(options + more)})")
    site.sql(f"COPY {table}_again FROM {url} ({', '.join(options)})")
    again, first = ("\n".join(sorted(site.sql(f"COPY {name} TO STDOUT").split("\n"))) for name in (f"{table}_again", table))
    assert_same_lines(again, first, (options, more, layout, kinds))
    if layout != "file" or more or len(options) > 1 or form == "parquet":
        return
    site.cluster.tusk("dfs", "-get", f"/{table}", table)
    text = (site.cluster.scratch / table).read_bytes().decode()
    peer = ([json.loads(line)["c0"] for line in text.split("\n")[:-1]] if form == "json" else
            [record[0] if record else "" for record in csv.reader(io.StringIO(text, newline=""))])
    assert sorted(value or "" for value in peer) == sorted(row["c0"] or "" for row in rows), text


@pytest.mark.ci
def test_formulas_are_escaped_for_the_client(site: Site) -> None:
    got = site.sql("""COPY (SELECT '=1+1' AS "@a", -5 AS b, '-x' AS c) TO STDOUT (FORMAT csv, HEADER, ESCAPE_FORMULAS)""")
    assert list(csv.reader(io.StringIO(got))) == [["'@a", "b", "c"], ["'=1+1", "-5", "'-x"]], got


def test_a_large_file_is_split_among_tasks_and_exported_by_them(site: Site) -> None:
    note, count, table = "x" * 150 + '\n"", 1,' + "y" * 150, 330_000, site.new_name()
    (site.cluster.scratch / table).write_text("id,note\n" + "".join(f'{i},"{note}"\n' for i in range(count)))
    site.cluster.tusk("dfs", "-put", table, "/")
    query = f"SELECT count(*), sum(id), min(length(note)) FROM 'dfs:///{table}%s'"
    assert re.search(r"level 0, \d+ tasks", site.sql("SET tusk.mode = batch", "EXPLAIN " + query % ""))
    site.sql("SET tusk.mode = batch", f"COPY (SELECT * FROM 'dfs:///{table}') TO 'dfs:///{table}_out/' (FORMAT json)")
    assert site.cluster.tusk("dfs", "-ls", f"/{table}_out").count("/part-") > 1
    assert site.sql("SET tusk.mode = batch", query % "_out") == f"{count}|{count * (count - 1) // 2}|{len(note) - 1}\n"
