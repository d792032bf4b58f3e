"""What must be equal in two servers' answers, if the order of rows does not matter, and how much may be excused."""

import math

from sql_servers import Answer, Client

NOT_SUPPORTED = "0A000"


class MismatchError(Exception):
    """Tusk and PostgreSQL differ."""


def outcome(answer: Answer) -> str:
    # Which of several bad rows or values is met first is up to the planner.
    if answer.sqlstate.startswith(("22", "23")):
        return "a bad value"
    return answer.sqlstate or f"{answer.tag} {answer.names} {answer.types} {sorted(answer.rows, key=repr)}"


def require_same(sql: str, ours: Answer, theirs: Answer) -> None:
    if outcome(ours) != outcome(theirs):
        raise MismatchError(f"{sql}\n  PostgreSQL: {outcome(theirs)[:700]} {theirs.message}\n  Tusk:       {outcome(ours)[:700]} {ours.message}")


def is_loosely_accepted(ours: Answer, theirs: Answer) -> bool:
    """By default, Tusk only warns of some mixtures of types that PostgreSQL refuses (docs/sql/types.md)."""
    return bool(theirs.sqlstate) and ours.has_notice("PostgreSQL would refuse this statement")


def exceeds_ceiling(what: str, count: int, total: int, percent: float) -> bool:
    """Prints how many cases were excused. The ceiling is a share of all cases, plus four standard deviations for the luck of the seed."""
    share = percent / 100
    ceiling = math.floor(total * share + 4 * math.sqrt(total * share * (1 - share)))
    print(f"{'FAILED: ' if count > ceiling else ''}{what}: {count} of {total}; the ceiling is {ceiling}")
    return count > ceiling


def prepare(client: Client, sql: str) -> None:
    if (answer := client.ask(sql)).sqlstate:
        raise MismatchError(f"{sql}\n  fails with {answer.sqlstate} {answer.message}")


def reset_schema(client: Client, schema: str) -> None:
    for sql in ("ROLLBACK", f"DROP SCHEMA IF EXISTS {schema} CASCADE", f"CREATE SCHEMA {schema}; SET search_path = {schema}"):
        prepare(client, sql)
