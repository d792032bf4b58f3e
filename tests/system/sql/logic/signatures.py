"""Calls every declaration of the signature files, and compares the answers with PostgreSQL's."""

import argparse
import random
import re
import sys
from collections import Counter
from contextlib import ExitStack
from functools import cache

from outcomes import exceeds_ceiling
from server_options import add_server_options, open_servers
from signature_calls import ROWS, CallWriter, Signature, read_signatures
from sql_servers import Answer, Client

NUMBERS = f"(VALUES {', '.join(f'({row + 1})' for row in range(ROWS))}) AS numbers (n)"
# The values of these depend on the server, the clock or chance, so only their types are compared.
UNREPEATABLE = re.compile(r"system: .*|\w+: function (now|\w+_timestamp\(\)|timeofday|random|gen_random_uuid|current_|local).*")
# These are called only with NULL.
HAS_EFFECTS = re.compile(r"pg_(sleep\w*|cancel_backend|terminate_backend|\w*advisory\w+)|set_config|setseed")
# These need a column definition list, a row type or a sequence, so json.test and sequences.test call them.
NEEDS_CONTEXT = re.compile(r"jsonb?_(to|populate)_record(set)?|(next|curr|set)val")
# Tusk refuses these calls with this SQLSTATE, although PostgreSQL answers.
STRICTER = [
    (r"age", "22008"),  # A value is infinite, for which PostgreSQL 15 returns an interval that has overflowed.
    (r"array_fill", "0A000"),  # The number of dimensions is not that of the type, or a lower bound is not 1.
    (r"date_trunc|date_part|extract", "22023"),  # The unit is unknown, and the value is infinite.
    (r"jsonb?_object_agg", "42601"),  # It has both DISTINCT and ORDER BY.
    (r"to_char", "22007"),  # The pattern asks for a week or a weekday of an interval.
    (r"timezone", "22009"),  # The offset is 16 hours or more.
]
# PostgreSQL lacks these aggregates, whose last argument must be a constant. sawzall.test has their values.
NEED_CONSTANTS = ("top", "quantiles")
NOT_IN_POSTGRES = ("42883", "42846", "42725", "42704", "42809")
NUMERIC_OID = 1700
EXPRESSIONS_PER_JOB = 150
# The first two rounds have fewer refusals than the later ones, which reach 4.8 %.
MOST_REFUSED_PERCENT = 5


def query_of(signature: Signature, columns: str, source: str = NUMBERS) -> str:
    is_scalar = signature.kind not in ("aggregate", "ordered", "window")
    return f"SELECT {columns} FROM {source}" + (" WHERE n = 1" if is_scalar else "")


def summarize(answer: Answer) -> object:
    return answer.sqlstate or (answer.types, Counter(answer.rows))


def describe(answer: Answer) -> str:
    return f"{answer.sqlstate} {answer.message[:300]}" if answer.sqlstate else f"{answer.rows[:6]} of type {answer.types}"


class Checker:
    def __init__(self, tusk: Client, postgres: Client) -> None:
        self.tusk, self.postgres = tusk, postgres
        self.type_names = {int(oid or 0): name for oid, name in postgres.ask("SELECT oid, format_type(oid, -1) FROM pg_type").rows}
        self.engine_type = cache(self.ask_engine_type)
        self.passed = self.failed = self.calls = self.refused = 0
        for client in (tusk, postgres):
            client.ask("SET timezone = 'America/Los_Angeles'")
            client.ask("SET statement_timeout = '60s'")

    def note(self, subject: object, query: str, fault: str) -> None:
        self.passed += not fault
        self.failed += bool(fault)
        if fault:
            print(f"{subject}\n  {query}\n  {fault}")

    def ask_engine_type(self, oid: int) -> str | None:
        """Returns None for the types that have no single engine type."""
        name = self.type_names.get(oid) or "record"
        if name.startswith(("record", "numeric", "void")):
            return None
        answer = self.tusk.ask(f"SELECT typeof(CAST(CASE WHEN n < 0 THEN '' END AS {name})) FROM {NUMBERS}")
        return answer.rows[0][0] if answer.rows else f"that of {name}, which is unknown: {describe(answer)}"

    def engine_type_fault(self, signature: Signature, expression: str, oid: int) -> str:
        answer = self.tusk.ask(f"SELECT typeof(value) FROM ({query_of(signature, expression + ' AS value')}) AS result")
        found = answer.rows[0][0] if answer.rows else answer.sqlstate and describe(answer)
        expected = self.engine_type(oid)
        if oid == NUMERIC_OID:
            # A function of the engine gets numbers of arbitrary precision as DOUBLE.
            expected = found if re.match("DECIMAL|TUSK_NUMERIC|HUGEINT|DOUBLE", found or "") else "a numeric type"
        return f"the engine type is {found}, not {expected}" if found and expected and found != expected else ""

    def check(self, signature: Signature, expression: str, checks_engine_type: bool) -> Answer:
        query = query_of(signature, expression)
        ours, theirs = self.tusk.ask(query), self.postgres.ask(query)
        if ours.sqlstate[:2] in ("XX", "08", "57"):
            agrees = False
        elif theirs.sqlstate in NOT_IN_POSTGRES:
            needs_constant = signature.name in NEED_CONSTANTS and "must be a constant" in ours.message
            agrees = ours.sqlstate == theirs.sqlstate or not ours.sqlstate.startswith("42") or needs_constant
        elif UNREPEATABLE.fullmatch(str(signature)):
            agrees = bool(theirs.sqlstate) or ours.sqlstate not in NOT_IN_POSTGRES
        elif any(re.fullmatch(names, signature.name) and ours.sqlstate == code for names, code in STRICTER):
            agrees = True
        else:
            agrees = summarize(ours) == summarize(theirs) or (ours.sqlstate == "0A000" and not checks_engine_type)
        self.calls += 1
        self.refused += agrees and ours.sqlstate not in ("", theirs.sqlstate)
        fault = "" if agrees else f"Tusk:       {describe(ours)}\n  PostgreSQL: {describe(theirs)}"
        if checks_engine_type and not fault and not ours.sqlstate and not signature.result.startswith("reg"):
            fault = self.engine_type_fault(signature, expression, ours.types[0])
        self.note(signature, query, fault)
        return ours

    def check_stages(self, calls: list[tuple[Signature, str]]) -> None:
        """Runs the calls as one job, and halves them until it finds those whose results differ from the session's."""
        if calls[0][0].kind == "set":
            parts = [f"SELECT {index}, value::text FROM ({query_of(call, text + ' AS value', 'numbers')}) AS t" for index, (call, text) in enumerate(calls)]
            query = " UNION ALL ".join(parts)
        else:
            query = query_of(calls[0][0], ", ".join(text for _, text in calls), "numbers")
        answers = []
        for mode in ("batch", "interactive"):
            self.tusk.ask(f"SET tusk.mode = {mode}")
            answers.append(self.tusk.ask(query))
        if not answers[0].sqlstate and summarize(answers[0]) == summarize(answers[1]):
            self.passed += len(calls)
        elif len(calls) == 1:
            self.note(calls[0][0], query, f"as stages:      {describe(answers[0])}\n  in the session: {describe(answers[1])}")
        else:
            self.check_stages(calls[: len(calls) // 2])
            self.check_stages(calls[len(calls) // 2 :])


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/system/sql/signatures", description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--rounds", type=int, default=20, help="calls of each signature (default: %(default)s)")
    parser.add_argument("--only", default="", metavar="PATTERN", help="selects signatures, such as 'times: operator'")
    parser.add_argument("--stages", action="store_true", help="also runs the first call of each signature as stages")
    add_server_options(parser)
    options = parser.parse_args()
    print(f"seed {options.seed}")
    with ExitStack() as stack:
        checker = Checker(*(server.connect() for server in open_servers(options, stack)))
        for_stages: dict[str, list[tuple[Signature, str]]] = {}
        for signature in filter(lambda signature: re.search(options.only, str(signature)), read_signatures()):
            if NEEDS_CONTEXT.fullmatch(signature.name):
                continue
            for round_number in [1] if HAS_EFFECTS.fullmatch(signature.name) else range(options.rounds):
                expression, failed = CallWriter(signature, round_number, options.seed).expression(), checker.failed
                answer = checker.check(signature, expression, checks_engine_type=round_number == 0)
                if checker.failed > failed:
                    break
                if round_number == 0 and not answer.sqlstate and not UNREPEATABLE.fullmatch(str(signature)):
                    for_stages.setdefault(signature.kind, []).append((signature, expression))
        if options.stages:
            checker.tusk.ask(f"CREATE TABLE IF NOT EXISTS numbers AS SELECT n FROM {NUMBERS}")
            for calls in for_stages.values():
                for start in range(0, len(calls), EXPRESSIONS_PER_JOB):
                    checker.check_stages(calls[start : start + EXPRESSIONS_PER_JOB])
    # The refusals gather at a few signatures, so the share says nothing about a selection.
    if not options.only:
        checker.failed += exceeds_ceiling("excused refusals", checker.refused, checker.calls, MOST_REFUSED_PERCENT)
    print(f"{checker.passed} passed, {checker.failed} failed")
    return 1 if checker.failed or not checker.passed else 0


if __name__ == "__main__":
    sys.exit(main())
