"""Runs files of records against a server; see ../run_logic."""
import argparse
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import records
from records import Record
from servers import OTHERS, USER, Answer, Client, Server, gateway, postgres

FOLDER = Path(__file__).resolve().parents[1] / "statements"


class File:
    """A run of one file, in a schema of its own."""

    def __init__(self, path: Path, server: Server) -> None:
        self.path, self.server = path, server
        self.schema = "test_" + path.stem.replace("-", "_")
        self.connections: dict[str, Client] = {}
        self.labels: dict[str, list[str]] = {}
        self.threshold = 0
        self.passed = 0
        self.failures: list[str] = []

    def client(self, name: str) -> Client:
        if name not in self.connections or self.connections[name].lost():
            self.connections[name] = self.server.connect(name if name in OTHERS else USER)
            self.connections[name].ask(f"SET search_path = {self.schema}, public")
        return self.connections[name]

    def run(self, write: bool) -> None:
        begun = time.monotonic()
        for sql in (f"DROP SCHEMA IF EXISTS {self.schema} CASCADE", f"CREATE SCHEMA {self.schema}"):
            self.client("").ask(sql)
        all_records = records.read(self.path)
        for record in all_records:
            if record.kind == "halt" and record.runs_on(self.server.name):
                break
            if record.kind == "hash-threshold":
                self.threshold = int(record.word(0))
            if record.kind not in ("statement", "query") or not record.runs_on(self.server.name):
                continue
            answer = self.client(record.note("connection")).ask(record.statement(), "".join(line + "\n" for line in record.expected))
            if write:
                self.take(record, answer)
            if problem := self.judge(record, answer):
                self.failures.append(f"{self.path.name}:{record.line}: {problem}\n  {record.sql[:500]}")
            else:
                self.passed += 1
        for connection in self.connections.values():
            connection.close()
        if write:
            self.path.write_text("\n\n".join("\n".join(record.lines()) for record in all_records) + "\n")
        print(f"{self.path.name}: {self.passed} passed, {len(self.failures)} failed, {time.monotonic() - begun:.1f} s", flush=True)

    def take(self, record: Record, answer: Answer) -> None:
        """Makes the answer the expected one."""
        record.comments = [line for line in record.comments if not line.startswith("# SQLSTATE ")]
        if answer.sqlstate:
            record.comments.append(f"# SQLSTATE {answer.sqlstate}")
            if record.kind == "query":
                record.expected, record.separated = [], False
            record.kind, record.words = "statement", ["error"]
        elif record.kind == "statement":
            record.words = ["ok"]
        else:
            known = record.word(0) != "?" and len(record.word(0)) == len(answer.types)
            record.words = [record.word(0) if known else records.letters(answer.types), *record.words[1:]]
            record.expected = records.values(answer.rows, record.word(0), record.word(1))
            record.separated = True
            if self.threshold and len(record.expected) > self.threshold:
                record.expected = [records.digest(record.expected)]

    def judge(self, record: Record, answer: Answer) -> str:
        """What is wrong with the answer, or nothing."""
        failure = f"{answer.sqlstate} {answer.message[:300]}"
        if record.kind == "statement" and record.word(0) == "error":
            code = record.note("SQLSTATE")
            if not answer.sqlstate:
                return f"no error {code}"
            return "" if code in ("", answer.sqlstate) else f"not {code} but {failure}"
        if answer.sqlstate:
            return failure
        if record.kind == "statement":
            return ""
        types = record.word(0)
        if len(types) != len(answer.types):
            return f"{len(answer.types)} columns, not {len(types)}"
        found = records.values(answer.rows, types, record.word(1))
        if (label := record.word(2)) and self.labels.setdefault(label, found) != found:
            return f"differs from the earlier query {label}"
        hashed = len(record.expected) == 1 and "values hashing to" in record.expected[0]
        if ([records.digest(found)] if hashed else found) == record.expected:
            return ""
        return f"found {' | '.join(found)[:400]}, not {' | '.join(record.expected)[:400]}"


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("files", nargs="*", type=Path)
    parser.add_argument("--postgres", action="store_true")
    parser.add_argument("--write", action="store_true")
    parser.add_argument("--subnet", default="127.0.15")
    parser.add_argument("--against", help="HOST:PORT of a server that runs")
    options = parser.parse_args()
    if options.write and not options.postgres:
        parser.error("what is expected comes from PostgreSQL: add --postgres")
    files = [File(path, Server("", "", 0)) for path in options.files or sorted(FOLDER.glob("*.test"))]

    def run(server: Server) -> None:
        for file in files:
            file.server = server
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(lambda file: file.run(options.write), files))

    if options.against:
        host, port = options.against.rsplit(":", 1)
        run(Server("postgresql" if options.postgres else "tusk", host, int(port)))
    else:
        with (postgres if options.postgres else gateway)(options.subnet) as server:
            run(server)
    failures = [failure for file in files for failure in file.failures]
    passed = sum(file.passed for file in files)
    print("".join(f"FAILED: {failure}\n" for failure in failures) + f"{passed} passed, {len(failures)} failed")
    return 1 if failures or not passed else 0


sys.exit(main())
