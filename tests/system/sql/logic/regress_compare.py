"""Decides whether Tusk's answer to a statement is PostgreSQL's."""

import re
from collections import Counter
from collections.abc import Callable
from enum import Enum

from regress_causes import documented_cause
from regress_script import TOKEN, Statement
from sql_servers import Answer

Row = tuple[str | None, ...]
FIRST_USER_OID = 16384

# These statements are not run. They show plans, or use the server's files, extensions or roles.
NOT_RUN = re.compile(
    r"""explain\b | copy\b.*\b(to|from)\s+(program\s+)?(''|:) | load\b | checkpoint\b | alter\s+system\b
      | (create|alter|drop)\s+(role|user|group|database|tablespace)\b | (re)?set\s+(role|session\s+authorization)\b""",
    re.VERBOSE | re.DOTALL,
)
INTERNALS = re.compile(
    r"""\b(ctid|xmin|xmax|cmin|cmax|tableoid|reltoastrelid|relpages|reltuples|relfilenode|pg_stat\w*|pg_locks|pg_\w+_size|pg_node_tree
         |pg_get_(view|rule|function|trigger|index)def|pg_column_compression|pg_current_xact_id|txid_\w+|\w*_hash(_extended)?)\b""",
    re.VERBOSE,
)
UNREPEATABLE = re.compile(
    r"\b(random|gen_random_uuid|now|timeofday|(clock|statement|transaction)_timestamp)\s*\(|\b(current_|local)time(stamp)?\b|'now'", re.IGNORECASE
)
CREATED_NAME = re.compile(
    r"""(?: ^create\s.*?\b(?:table|view|function|procedure|aggregate|type|domain|sequence|index|schema|collation|trigger|rule|server|statistics)
          | ^declare | ^prepare | ^savepoint | ^select\b.*\binto(?:\s+temp\w*)?(?:\s+table)?
          | ^alter\b.*?\b(?:add\s+(?:column|constraint|attribute)|add|rename\b.*\bto))
        \s+(?:if\s+not\s+exists\s+)?(?:\w+\.)?"?(\w+)""",
    re.VERBOSE | re.DOTALL,
)


class Outcome(Enum):
    MATCH = "match"
    UNSUPPORTED = "unsupported"
    ERROR = "error"  # where PostgreSQL answers
    ACCEPTED = "accepted"  # where PostgreSQL refuses
    TYPE = "type"  # equal values in a column of another type
    DOCUMENTED = "documented"  # another value, for a cause that the manual lists
    SILENT = "SILENT"  # another value


Verdict = tuple[Outcome, str]


def outer_words(sql: str) -> list[tuple[str, int]]:
    """Returns the tokens outside all parentheses, in lower case, with their positions."""
    depth, words = 0, []
    for token in TOKEN.finditer(sql):
        depth += (token[0] in "([") - (token[0] in ")]")
        if depth == 0:
            words.append((token[0].lower(), token.start()))
    return words


def same_rows(statement: Statement, expected: Answer, found: Answer, ask_postgres: Callable[[str], Answer]) -> bool:
    """Compares the rows as far as the statement determines them."""
    if expected.rows == found.rows or len(expected.rows) != len(found.rows):
        return expected.rows == found.rows
    words = outer_words(statement.sql)
    order = next((position for word, position in words if word == "order"), None)
    limit = next((position for word, position in words if word in ("limit", "offset", "fetch") and position > (order or 0)), None)
    if order is None and Counter(expected.rows) == Counter(found.rows):
        return True
    if order is None and limit is None:
        return False
    # PostgreSQL breaks the ties in both directions. Wherever its two results have had the same rows so far, Tusk must have had them too.
    end = limit or next((position for word, position in words if word == "for" and position > (order or 0)), len(statement.sql))
    extremes = []
    for direction in ("ASC", "DESC"):
        keys = ", ".join(f"{column + 1} {direction}" for column in range(len(expected.types)))
        extremes.append(ask_postgres(f"{statement.sql[:end]} {',' if order else 'ORDER BY'} {keys} {statement.sql[end:]}").rows)
    if any(len(rows) != len(found.rows) for rows in extremes):
        return False
    between_extremes = from_tusk = 0  # These are differences of the sums of the rows' hashes.
    for first, last, row in zip(extremes[0], extremes[1], found.rows, strict=True):
        between_extremes += hash(repr(first)) - hash(repr(last))
        from_tusk += hash(repr(first)) - hash(repr(row))
        if between_extremes == 0 and from_tusk != 0:
            return False
    return True


def describe_rows(expected: list[Row], found: list[Row]) -> str:
    def show(rows: list[Row]) -> str:
        return "; ".join("|".join("NULL" if value is None else value for value in row) for row in rows[:4])[:500]

    missing, extra = list(Counter(expected) - Counter(found)), list(Counter(found) - Counter(expected))
    if not missing and not extra:
        return f"another order\n  PostgreSQL: {show(expected)}\n  Tusk:       {show(found)}"
    return f"{len(expected)} rows in PostgreSQL, {len(found)} in Tusk\n  only PostgreSQL: {show(missing)}\n  only Tusk:       {show(extra)}"


class Judge:
    """Classifies the statements of one file, and remembers the objects that they failed to create."""

    def __init__(self, missing: dict[str, Outcome]) -> None:
        self.missing = missing

    def classify(self, statement: Statement, expected: Answer, found: Answer, ask_postgres: Callable[[str], Answer]) -> Verdict:
        outcome, reason = self.compare(statement, expected, found, ask_postgres)
        if outcome not in (Outcome.MATCH, Outcome.UNSUPPORTED) and (internal := INTERNALS.search(statement.code)):
            outcome, reason = Outcome.UNSUPPORTED, f"server internals: {internal[0]}"
        if created := CREATED_NAME.match(statement.code):
            if not found.sqlstate and not expected.sqlstate:
                self.missing.pop(created[1], None)
            elif outcome in (Outcome.UNSUPPORTED, Outcome.ERROR):
                self.missing[created[1]] = outcome
        if statement.code.startswith(("fetch", "move")):
            # A rollback does not take back the move that PostgreSQL has made.
            cursor = statement.code.split()[-1].rstrip(";")
            if outcome == Outcome.UNSUPPORTED:
                self.missing[cursor] = outcome
            elif cursor in self.missing and outcome != Outcome.MATCH:
                return self.missing[cursor], f"depends on a move of {cursor}, which was refused"
        return outcome, reason

    def compare(self, statement: Statement, expected: Answer, found: Answer, ask_postgres: Callable[[str], Answer]) -> Verdict:
        failure = f"{found.sqlstate} {found.message[:300]}"
        if found.sqlstate == "0A000" and expected.sqlstate != "0A000":
            return Outcome.UNSUPPORTED, failure
        if expected.sqlstate == "57014":
            return Outcome.UNSUPPORTED, "PostgreSQL needs longer than the timeout"
        if expected.sqlstate[:2] in ("42", "3F", "34", "26", "3B"):
            for name in re.findall(r"\w+", expected.message.lower()):
                if name in self.missing and name in statement.words():
                    return self.missing[name], f"depends on {name}, which was refused"
        if found.sqlstate[:2] in ("XX", "57", "08") or (found.sqlstate and not expected.sqlstate):
            return Outcome.ERROR, failure
        if expected.sqlstate:
            refusal = f"PostgreSQL: {expected.sqlstate} {expected.message[:300]}"
            if not found.sqlstate:
                return Outcome.ACCEPTED, refusal
            return Outcome.MATCH, "" if found.sqlstate == expected.sqlstate else f"another SQLSTATE: {failure}\n  {refusal}"
        if not same_rows(statement, expected, found, ask_postgres):
            return self.explain(statement, describe_rows(expected.rows, found.rows))
        if re.match("INSERT|UPDATE|DELETE|MERGE|COPY", expected.tag) and expected.tag != found.tag:
            return self.explain(statement, f"{expected.tag} in PostgreSQL, {found.tag} in Tusk")
        if [min(oid, FIRST_USER_OID) for oid in expected.types] != [min(oid, FIRST_USER_OID) for oid in found.types]:
            return Outcome.TYPE, f"type OIDs {expected.types} in PostgreSQL, {found.types} in Tusk"
        return Outcome.MATCH, ""

    def explain(self, statement: Statement, difference: str) -> Verdict:
        if UNREPEATABLE.search(statement.sql):
            return Outcome.UNSUPPORTED, f"depends on the clock or on chance: {difference}"
        if cause := documented_cause(statement.sql):
            return Outcome.DOCUMENTED, f"{cause}: {difference}"
        return Outcome.SILENT, difference
