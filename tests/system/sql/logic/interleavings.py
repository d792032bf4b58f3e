"""Compares the steps of concurrent sessions. Tusk never waits, and runs each step in its turn. PostgreSQL then checks that:

1. All answers are equal up to the first step at which PostgreSQL would wait, or Tusk reports a conflict.
2. The transactions that Tusk has committed give the same answers and final rows. If PostgreSQL makes one of them wait, these must be
   its answers and rows in some other interleaving.
"""

import itertools
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from outcomes import MismatchError, outcome, prepare, require_same, reset_schema
from psycopg import pq
from sql_servers import Answer, Client

WOULD_WAIT, CONFLICT = "55P03", "40001"
NEEDLESS_CONFLICTS = "conflicts where PostgreSQL neither waits nor fails"


def is_warned(answer: Answer) -> bool:
    """Without tusk.strict_reads, a transaction that has changed nothing goes on with its old rows, and is told so."""
    return answer.has_notice("another transaction has altered or truncated")


class Step(NamedTuple):
    session: int
    position: int
    sql: str


@dataclass
class Scenario:
    setup: Sequence[str]
    tables: Sequence[str]
    final_queries: Sequence[str] = ()

    def final_rows(self) -> list[Step]:
        return [Step(0, -1, query) for query in (*(f"TABLE {table}" for table in self.tables), *self.final_queries)]

    def replay(self, clients: Sequence[Client], steps: Sequence[Step]) -> Iterator[tuple[Step, Answer]]:
        for client in clients:
            prepare(client, "ROLLBACK; SET search_path = changes; RESET default_transaction_isolation")
        # PostgreSQL's autovacuum may hold a lock for a moment. Only the steps themselves must not wait.
        prepare(clients[0], "SET lock_timeout = '20s'")
        reset_schema(clients[0], "changes")
        for sql in (*self.setup, "SET lock_timeout = '10ms'"):
            prepare(clients[0], sql)
        return ((step, clients[step.session].ask(step.sql)) for step in steps)

    def has_interleaving(self, postgres: Sequence[Client], done: list[Step], left: list[Step], expected: dict[Step, Answer]) -> bool:
        """Searches depth first for an order of the remaining steps in which PostgreSQL gives the expected answers."""
        if any(outcome(answer) != outcome(expected[step]) for step, answer in self.replay(postgres, done if left else done + self.final_rows())):
            return False
        firsts = {step.session: step for step in reversed(left)}.values()
        return not left or any(self.has_interleaving(postgres, [*done, first], [step for step in left if step != first], expected) for first in firsts)

    def run(self, tusk: Sequence[Client], steps: list[Step]) -> tuple[dict[Step, Answer], list[Step]]:
        """Returns all answers, and the steps of the transactions that have committed."""
        answers: dict[Step, Answer] = {}
        committed: set[Step] = set()
        pending: dict[int, list[Step]] = defaultdict(list)
        for step, answer in self.replay(tusk, steps + self.final_rows()):
            answers[step] = answer
            pending[step.session].append(step)
            if tusk[step.session].wire.transaction_status == pq.TransactionStatus.IDLE:
                transaction = pending.pop(step.session)
                if not (answer.sqlstate or answer.tag == "ROLLBACK"):
                    committed.update(transaction)
        return answers, [step for step in steps if step in committed]

    def compare(self, steps: list[Step], tusk: Sequence[Client], postgres: Sequence[Client], log: list[str], notes: Counter[str]) -> None:
        ours, survivors = self.run(tusk, steps)
        log.extend(f"/* {step.session} */ {step.sql} /* {answer.sqlstate or answer.tag} {answer.rows or ''} */" for step, answer in ours.items())
        for step, theirs in itertools.takewhile(lambda each: each[1].sqlstate != WOULD_WAIT, self.replay(postgres, steps)):
            if CONFLICT in (ours[step].sqlstate, theirs.sqlstate) or is_warned(ours[step]):
                notes[NEEDLESS_CONFLICTS] += theirs.sqlstate != CONFLICT
                break
            require_same(step.sql, ours[step], theirs)
        for step, theirs in self.replay(postgres, survivors + self.final_rows()):
            if theirs.sqlstate == WOULD_WAIT or is_warned(ours[step]):
                if not self.has_interleaving(postgres, [], survivors, ours):
                    raise MismatchError(f"{step.sql}\n  waits in PostgreSQL, and no interleaving there gives Tusk's answers")
                return
            require_same(step.sql, ours[step], theirs)
