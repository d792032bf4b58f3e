"""Generated statements, run by both servers, whose answers are compared; see ../differential."""
import argparse
import collections
import contextlib
import random
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import causes
from generate import Generated, Generator
from outcomes import exceeds_ceiling, is_loosely_accepted
from server_options import add_server_options, open_servers
from sql_servers import Answer, Client, Server

SCHEMA = "differential"
FLOATS = {700, 701}
# Of the known causes, one lets Tusk raise an error where PostgreSQL answers.
MOST_REFUSED_PERCENT = 0.3


@dataclass
class Difference:
    cause: str
    known: bool
    refused: bool  # only by Tusk
    sql: str
    ours: str
    theirs: str


def close(ours: str | None, theirs: str | None, kind: int) -> bool:
    if ours == theirs or ours is None or theirs is None or kind not in FLOATS:
        return ours == theirs
    one, other = float(ours), float(theirs)
    return abs(one - other) <= 1e-12 * max(abs(one), abs(other))


def brief(answer: Answer) -> str:
    if answer.sqlstate:
        return f"{answer.sqlstate} {answer.message[:200]}"
    return f"{answer.names} {answer.types} {[list(row) for row in answer.rows[:6]]}"[:600]


def general(message: str) -> str:
    return re.sub(r'"[^"]*"|\'[^\']*\'|-?\d[\d.]*', "_", message)[:90]


def compare(ordered: bool, ours: Answer, theirs: Answer) -> str:
    """A cause, as far as answers tell one, or nothing."""
    if ours.sqlstate or theirs.sqlstate:
        if ours.sqlstate[:2] == theirs.sqlstate[:2]:
            return ""
        return f"error {theirs.sqlstate or 'none'} {general(theirs.message)} | {ours.sqlstate or 'none'} {general(ours.message)}"
    if ours.names != theirs.names:
        return "names of columns"
    if ours.types != theirs.types:
        at = next(i for i, pair in enumerate(zip(ours.types, theirs.types, strict=True)) if pair[0] != pair[1])
        return f"type {theirs.types[at]} | {ours.types[at]}"
    if len(ours.rows) != len(theirs.rows):
        return "number of rows"

    def in_order(rows: list[tuple[str | None, ...]]) -> list[tuple[str | None, ...]]:
        return rows if ordered else sorted(rows, key=lambda row: [(value is None, value or "") for value in row])

    for one, other in zip(in_order(ours.rows), in_order(theirs.rows), strict=True):
        for column, kind in enumerate(theirs.types):
            if not close(one[column], other[column], kind):
                return f"value of type {kind}"
    return ""


class Pair:
    def __init__(self, ours: Server, theirs: Server) -> None:
        self.servers = (ours, theirs)
        self.clients: list[Client] = []

    def ask(self, statement: Generated) -> tuple[Answer, Answer]:
        answers = []
        if not self.clients or any(client.lost() for client in self.clients):
            self.clients = [server.connect() for server in self.servers]
            for client in self.clients:
                client.ask(f"set search_path = {SCHEMA}")
        for client in self.clients:
            if statement.changes:
                client.ask("begin")
            answers.append(client.ask(statement.sql))
            if statement.changes:
                client.ask("rollback")
        return answers[0], answers[1]


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 31))
    parser.add_argument("--statements", type=int, default=20000)
    parser.add_argument("--examples", type=int, default=1, help="of each cause")
    add_server_options(parser)
    options = parser.parse_args()
    if missing := causes.undocumented():
        parser.error(f"{causes.SENTENCES.name} has no line for: {missing[0]}")
    print(f"seed {options.seed}", flush=True)
    generator = Generator(options.seed)
    tables = generator.tables()
    statements = [generator.statement() for _ in range(options.statements)]
    with contextlib.ExitStack() as stack:
        ours, theirs = open_servers(options, stack)
        for server in (ours, theirs):
            client = server.connect()
            for sql in (f"drop schema if exists {SCHEMA} cascade", f"create schema {SCHEMA}", f"set search_path = {SCHEMA}", *tables):
                answer = client.ask(sql)
                if answer.sqlstate:
                    raise SystemExit(f"{sql[:200]}: {brief(answer)}")
            client.close()
        begun = time.monotonic()
        differences = run(statements, ours, theirs)
    seconds = time.monotonic() - begun
    return report(differences, len(statements), options.examples, seconds)


def run(statements: list[Generated], ours: Server, theirs: Server) -> list[Difference]:
    def part(number: int) -> list[Difference]:
        pair, found = Pair(ours, theirs), []
        for statement in statements[number::3]:
            one, other = pair.ask(statement)
            if not is_loosely_accepted(one, other) and (cause := compare(statement.ordered, one, other)):
                sentence = causes.known(statement.sql, one, other)
                found.append(Difference(sentence or cause, bool(sentence), bool(one.sqlstate and not other.sqlstate), statement.sql, brief(one), brief(other)))
        return found

    with ThreadPoolExecutor(3) as pool:
        return [difference for found in pool.map(part, range(3)) for difference in found]


def report(differences: list[Difference], count: int, examples: int, seconds: float) -> int:
    groups: dict[str, list[Difference]] = collections.defaultdict(list)
    for difference in differences:
        groups[difference.cause].append(difference)
    for cause, members in sorted(groups.items(), key=lambda group: -len(group[1])):
        print(f"\n{len(members)} x {'known: ' if members[0].known else ''}{cause}")
        for example in sorted(members, key=lambda member: len(member.sql))[:examples]:
            print(f"  {example.sql}\n  PostgreSQL: {example.theirs}\n  gateway:    {example.ours}")
    failed = sum(not difference.known for difference in differences)
    print(f"\n{count} statements in {seconds:.0f} s, {len(differences) - failed} with a known difference")
    passed, refused = count - failed, sum(difference.refused for difference in differences)
    failed += exceeds_ceiling("statements that only Tusk refuses", refused, count, MOST_REFUSED_PERCENT)
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


sys.exit(main())
