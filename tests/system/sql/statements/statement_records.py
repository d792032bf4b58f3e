"""Files in the format of sqllogictest: records that blank lines separate, with values one a line.

What others' runners take for comments says more here, of the record that it stands before:
  # SQLSTATE 22P02      the error's code
  # connection NAME     a further connection, which is kept for the rest of the file
Below the `----` of a statement are the lines that a COPY from the client gets. {3*abc} in a statement stands for abcabcabc.
"""
import hashlib
import re
from dataclasses import dataclass, field
from pathlib import Path

INTEGERS, REALS = {20, 21, 23, 26}, {700, 701}
REPEATED = re.compile(r"\{(\d+)\*(.+?)\}")


@dataclass
class Record:
    """One block of lines; `kind` is empty where it has only comments."""

    line: int
    comments: list[str]
    conditions: list[str]  # skipif and onlyif
    kind: str = ""
    words: list[str] = field(default_factory=list)  # behind the kind
    sql: str = ""
    expected: list[str] = field(default_factory=list)
    separated: bool = False

    def note(self, key: str) -> str:
        """What a comment says beyond the format."""
        return next((line.removeprefix(f"# {key} ") for line in self.comments if line.startswith(f"# {key} ")), "")

    def runs_on(self, database: str) -> bool:
        for condition in self.conditions:
            word, name = condition.split()[:2]
            if (name.lower() == database) == (word == "skipif"):
                return False
        return True

    def statement(self) -> str:
        return REPEATED.sub(lambda found: found[2] * int(found[1]), self.sql)

    def word(self, index: int) -> str:
        return self.words[index] if index < len(self.words) else ""

    def lines(self) -> list[str]:
        head = [" ".join([self.kind, *self.words]).rstrip()] if self.kind else []
        body = self.sql.split("\n") if self.sql else []
        return [*self.comments, *self.conditions, *head, *body, *(["----", *self.expected] if self.separated else [])]


def read(path: Path) -> list[Record]:
    records: list[Record] = []
    lines: list[str] = []
    for number, line in enumerate([*path.read_text().split("\n"), ""], 1):
        if line.strip():
            lines.append(line)
        elif lines:
            records.append(parse(lines, number - len(lines)))
            lines = []
    return records


def parse(lines: list[str], number: int) -> Record:
    record = Record(number, [], [])
    at = 0
    while at < len(lines) and (lines[at].startswith("#") or lines[at].split()[0] in ("skipif", "onlyif")):
        (record.comments if lines[at].startswith("#") else record.conditions).append(lines[at])
        at += 1
    for condition in record.conditions:
        if condition.split()[1:2] not in (["tusk"], ["postgresql"]):
            raise ValueError(f"line {number}: {condition} names no server; there are tusk and postgresql")
    if at == len(lines):
        return record
    record.kind, *record.words = lines[at].split()
    if record.kind not in ("statement", "query", "halt", "hash-threshold"):
        raise ValueError(f"line {number + at}: {record.kind} is no kind of record; there are statement, query, hash-threshold and halt")
    body = lines[at + 1 :]
    if "----" in body:
        end = body.index("----")
        body, record.expected, record.separated = body[:end], body[end + 1 :], True
    record.sql = "\n".join(body)
    return record


def letters(types: list[int]) -> str:
    return "".join("I" if oid in INTEGERS else "R" if oid in REALS else "T" for oid in types)


def show(value: str | None, letter: str) -> str:
    if value is None:
        return "NULL"
    if letter == "I" and re.fullmatch(r"-?\d+(\.\d+)?", value):
        return str(int(float(value))) if "." in value else value
    if letter == "R" and re.fullmatch(r"-?[\d.]+(e[+-]?\d+)?", value):
        return f"{float(value):.3f}"
    return "".join(letter if letter.isprintable() else "@" for letter in value) or "(empty)"


def values(rows: list[tuple[str | None, ...]], types: str, sort: str) -> list[str]:
    shown = [[show(value, letter) for value, letter in zip(row, types, strict=True)] for row in rows]
    if sort == "rowsort":
        shown.sort()
    all_values = [value for row in shown for value in row]
    return sorted(all_values) if sort == "valuesort" else all_values


def digest(found: list[str]) -> str:
    """What stands for many values."""
    return f"{len(found)} values hashing to {hashlib.md5(''.join(value + chr(10) for value in found).encode()).hexdigest()}"
