"""Runs the files of this directory on the SQL gateway. What they expect is what PostgreSQL 15 answers.

TUSK_TEST_ANSWERS=check runs them on PostgreSQL instead. With TUSK_TEST_ANSWERS=write, its answers replace those in the files, and `query` and
`statement` alone get their types and outcome. TUSK_TEST_AGAINST=HOST:PORT uses a server that is running.
"""
import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import statement_records as records
from sql_servers import OTHERS, USER, Answer, Client, Server, postgres
from statement_records import Record

ANSWERS = os.environ.get("TUSK_TEST_ANSWERS", "")
pytestmark = [pytest.mark.ci, pytest.mark.cluster(nodes=1)]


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

    def run(self, write: bool) -> "File":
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
        return self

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


@pytest.fixture(scope="module")
def server(request):
    assert ANSWERS in ("", "check", "write"), "TUSK_TEST_ANSWERS must be check or write"
    if against := os.environ.get("TUSK_TEST_AGAINST"):
        host, port = against.rsplit(":", 1)
        yield Server("postgresql" if ANSWERS else "tusk", host, int(port))
    elif ANSWERS:
        with postgres() as peer:
            yield peer
    else:
        yield Server("tusk", *request.getfixturevalue("cluster").sql_address())


@pytest.fixture(scope="module")
def runs(request, server):
    """Runs the selected files, four at a time."""
    paths = [item.callspec.params["path"] for item in request.session.items if item.path == request.path]
    pool = ThreadPoolExecutor(4)
    yield {path: pool.submit(File(path, server).run, ANSWERS == "write") for path in paths}
    pool.shutdown(cancel_futures=True)


@pytest.mark.parametrize("path", sorted(Path(__file__).parent.glob("*.test")), ids=lambda path: path.name)
def test_file(path, runs):
    file = runs[path].result()
    print(f"{file.passed} records passed")
    if file.failures:
        pytest.fail("\n".join(file.failures), pytrace=False)
    assert file.passed or file.server.name == "postgresql", "no record has run"
