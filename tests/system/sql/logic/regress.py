"""Runs each statement of PostgreSQL's regression files on PostgreSQL 15 and on Tusk, and compares the answers."""

import argparse
import re
import sys
from collections import Counter
from contextlib import ExitStack
from pathlib import Path
from typing import TextIO

from outcomes import exceeds_ceiling
from psycopg import pq
from regress_causes import fingerprint, undocumented_causes
from regress_compare import CREATED_NAME, NOT_RUN, Judge, Outcome, Verdict
from regress_script import Statement, read_statements
from server_options import add_server_options, open_servers
from sql_servers import Answer, Client, Server

TYPE_FILES = """boolean char name varchar text int2 int4 int8 oid float4 float8 numeric numerology uuid enum strings date time timetz timestamp
                timestamptz interval horology arrays json jsonb"""
QUERY_FILES = """select select_distinct select_distinct_on select_having select_implicit select_into join subselect union case aggregates window
                 groupingsets with limit insert update delete"""
GROUPS = {"types": TYPE_FILES.split(), "queries": QUERY_FILES.split()}
# The outcomes `unsupported` and `error`, in a run of a whole group.
MOST_REFUSED_PERCENT = {"types": 9.4, "queries": 33.6}
# These files read the tables that other files leave behind.
PREREQUISITES = {"horology": ["date", "time", "timetz", "timestamp", "timestamptz", "interval"]}
SHARED_SCHEMA = "regress_shared"
# PostgreSQL needs the indexes of its file create_index to answer some queries in time.
INDEXED_COLUMNS = ("unique1", "unique2", "hundred", "thousand, tenthous")
TRANSACTION_CONTROL = re.compile(r"(begin|start|commit|end|rollback|abort|savepoint|release|vacuum|discard|set\s+transaction)\b|.*\bconcurrently\b")
QUERY = re.compile(r"(\(|select\b|values\b|table\b|show\b)(?!.*\binto\b)", re.DOTALL)


class Pair:
    """A session on each server. A statement takes effect on both or on neither, so that one refusal does not change later answers."""

    def __init__(self, servers: tuple[Server, Server], schemas: list[str], timeout_s: int) -> None:
        self.servers = servers
        self.settings = [f"search_path = {', '.join(schemas)}", f"statement_timeout = '{timeout_s}s'", "timezone = 'America/Los_Angeles'"]
        self.connect()

    def connect(self) -> None:
        self.postgres, self.tusk = (server.connect() for server in self.servers)
        for setting in self.settings:
            self.ask_both(f"SET {setting}")

    def close(self) -> None:
        self.postgres.close()
        self.tusk.close()

    def ask_both(self, sql: str) -> list[Answer]:
        return [self.postgres.ask(sql), self.tusk.ask(sql)]

    def ask_postgres_aside(self, sql: str) -> Answer:
        self.postgres.ask("SAVEPOINT regress_aside")
        answer = self.postgres.ask(sql)
        self.postgres.ask("ROLLBACK TO regress_aside")
        return answer

    def run(self, statement: Statement, judge: Judge) -> Verdict:
        if NOT_RUN.match(statement.code):
            return Outcome.UNSUPPORTED, "not run"
        status = self.postgres.wire.transaction_status
        if TRANSACTION_CONTROL.match(statement.code) or status == pq.TransactionStatus.INERROR:
            expected, found = self.ask_both(statement.sql)
            if status == pq.TransactionStatus.IDLE and found.sqlstate and not expected.sqlstate and self.postgres.wire.transaction_status != status:
                self.tusk.ask("ROLLBACK; BEGIN")
        else:
            verdict = self.run_reversibly(statement, judge, in_transaction=status != pq.TransactionStatus.IDLE)
            if self.tusk.lost():
                self.close()
                self.connect()
            return verdict
        return judge.classify(statement, expected, found, lambda sql: Answer())

    def run_reversibly(self, statement: Statement, judge: Judge, in_transaction: bool) -> Verdict:
        begin, commit, rollback = ("BEGIN", "COMMIT", "ROLLBACK")
        if in_transaction:
            begin, commit, rollback = ("SAVEPOINT regress_step", "RELEASE regress_step", "ROLLBACK TO regress_step")
        self.postgres.ask(begin)
        expected = ask(self.postgres, statement)
        guard_tusk = in_transaction or bool(expected.sqlstate and not QUERY.match(statement.code))
        if guard_tusk:
            self.tusk.ask(begin)
        found = ask(self.tusk, statement)
        verdict = judge.classify(statement, expected, found, self.ask_postgres_aside)
        end = rollback if expected.sqlstate or found.sqlstate else commit
        self.postgres.ask(end)
        if guard_tusk:
            self.tusk.ask(end)
        if in_transaction and expected.sqlstate and verdict[0] in (Outcome.MATCH, Outcome.ACCEPTED):
            self.ask_both("SELECT 1 / 0")  # The file expects a failed transaction.
        return verdict


def ask(client: Client, statement: Statement) -> Answer:
    return Answer("08006", "the connection was lost") if client.lost() else client.ask(statement.sql, statement.data)


class Run:
    def __init__(self, directory: Path, servers: tuple[Server, Server], timeout_s: int, report: TextIO) -> None:
        self.directory, self.servers, self.timeout_s, self.report = directory, servers, timeout_s, report
        self.counts: dict[str, Counter[Outcome]] = {}
        self.missing: dict[str, dict[str, Outcome]] = {"test_setup": {}}
        # The statements of test_setup that make each shared object, until a file needs it.
        self.shared: dict[str, list[Statement]] = {}
        group: list[Statement] = []
        for statement in read_statements(directory / "sql/test_setup.sql"):
            if statement.code.startswith("create"):
                created = CREATED_NAME.match(statement.code)
                group = self.shared.setdefault(created[1], []) if created else []
            if not statement.code.startswith("vacuum"):
                group.append(statement)

    def share(self, words: set[str]) -> None:
        """Creates the shared objects that the words name. Tables that an earlier run has left on both servers are kept."""
        for name in [name for name in self.shared if name in words]:
            statements = self.shared.pop(name, [])
            self.share({word for statement in statements for word in statement.words()})
            pair = Pair(self.servers, [SHARED_SCHEMA], 60)
            pair.ask_both(f"CREATE SCHEMA IF NOT EXISTS {SHARED_SCHEMA}")
            expected, found = pair.ask_both(f"SELECT count(*) FROM {name}")
            if statements and (found.sqlstate or found.rows != expected.rows or found.rows == [("0",)]):
                pair.ask_both(f"DROP {statements[0].code.split()[1]} IF EXISTS {name} CASCADE")
                judge = Judge(self.missing["test_setup"])
                for statement in statements:
                    self.note("test_setup", statement, pair.run(statement, judge))
                for columns in INDEXED_COLUMNS:
                    pair.postgres.ask(f"CREATE INDEX ON {name} ({columns})")
                pair.postgres.ask(f"ANALYZE {name}")
            pair.close()

    def note(self, file: str, statement: Statement, verdict: Verdict) -> None:
        outcome, reason = verdict
        if reason and reason != "not run":
            self.report.write(f"{outcome.value} {file}:{statement.line} [{fingerprint(statement.sql)}]: {' '.join(statement.sql.split())[:700]}\n  {reason}\n")

    def run_file(self, file: str) -> None:
        if file in self.counts:
            return
        earlier = PREREQUISITES.get(file, [])
        for other in earlier:
            self.run_file(other)
        statements = list(read_statements(self.directory / f"sql/{file}.sql"))
        self.share({word for statement in statements for word in re.findall(r"\w+", statement.code)})
        pair = Pair(self.servers, [f"regress_{name}" for name in (file, *earlier)] + [SHARED_SCHEMA], self.timeout_s)
        pair.ask_both(f"DROP SCHEMA IF EXISTS regress_{file} CASCADE")
        pair.ask_both(f"CREATE SCHEMA regress_{file}")
        self.missing[file] = {name: outcome for other in ("test_setup", *earlier) for name, outcome in self.missing[other].items()}
        judge, counts = Judge(self.missing[file]), self.counts.setdefault(file, Counter())
        for statement in statements:
            verdict = pair.run(statement, judge)
            counts[verdict[0]] += 1
            self.note(file, statement, verdict)
        pair.close()
        self.report.flush()
        print_counts(file, counts)


def print_counts(name: str, counts: Counter[Outcome]) -> None:
    supported = counts.total() - counts[Outcome.UNSUPPORTED]
    share = f"{counts[Outcome.MATCH] / supported:.1%}" if supported else ""
    print(f"{name:20}{counts.total():12}{''.join(f'{counts[outcome]:12}' for outcome in Outcome)}{share:>14}", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/system/sql/regress", description=__doc__)
    parser.add_argument("directory", type=Path, help="src/test/regress of PostgreSQL 15's sources")
    parser.add_argument("files", nargs="*", help="names such as int4, or the groups types and queries; default: both groups")
    parser.add_argument("--report", type=Path, default=Path("build/regress.txt"), help="receives every mismatch (default: %(default)s)")
    parser.add_argument("--timeout", type=int, default=10, metavar="SECONDS", help="for each statement (default: %(default)s)")
    add_server_options(parser)
    options = parser.parse_intermixed_args()
    files = [file for name in options.files or GROUPS for file in GROUPS.get(name, [Path(name).stem])]
    for file in ("test_setup", *files):
        if not (options.directory / f"sql/{file}.sql").exists():
            parser.error(f"{options.directory} has no sql/{file}.sql")
    options.report.parent.mkdir(parents=True, exist_ok=True)
    with ExitStack() as stack:
        tusk, oracle = open_servers(options, stack)
        run = Run(options.directory, (oracle, tusk), options.timeout, stack.enter_context(options.report.open("w")))
        print(f"{'file':20}{'statements':>12}{''.join(f'{outcome.value:>12}' for outcome in Outcome)}{'of supported':>14}")
        for file in files:
            run.run_file(file)
    refuses_too_many = False
    for group, members in GROUPS.items():
        if set(members) <= set(run.counts):
            counts: Counter[Outcome] = sum((run.counts[file] for file in members), Counter())
            print_counts(f"all {group}", counts)
            refused = counts[Outcome.UNSUPPORTED] + counts[Outcome.ERROR]
            refuses_too_many |= exceeds_ceiling("unsupported or an error", refused, counts.total(), MOST_REFUSED_PERCENT[group])
    total: Counter[Outcome] = sum(run.counts.values(), Counter())
    print_counts("all", total)
    print(f"The mismatches are in {options.report}.")
    for words in undocumented_causes():
        print(f"FAILED: docs/sql/differences.md does not contain the cause: {words}")
    if total[Outcome.SILENT]:
        print(f"FAILED: {total[Outcome.SILENT]} statements return another value for no documented cause")
    return 1 if total[Outcome.SILENT] or refuses_too_many or undocumented_causes() or not total[Outcome.MATCH] else 0


if __name__ == "__main__":
    sys.exit(main())
