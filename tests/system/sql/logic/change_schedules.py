"""Random interleavings of two or three transactions. Tusk never waits, and runs each step in its turn. PostgreSQL then checks that:

1. All answers are equal up to the first step at which PostgreSQL would wait, or Tusk reports a conflict.
2. The transactions that Tusk has committed give the same answers and final rows. If PostgreSQL makes one of them wait, these must be
   its answers and rows in some other interleaving.
"""

import itertools
import random
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from outcomes import MismatchError, outcome, prepare, require_same, reset_schema
from servers import Answer, Client

WOULD_WAIT, CONFLICT = "55P03", "40001"
# Each table has two data files.
SETUP = ("CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int, n int); INSERT INTO t VALUES (1, 10), (2, 20); INSERT INTO u TABLE t",
         "INSERT INTO t VALUES (3, 30); INSERT INTO u VALUES (3, 30)")


class Step(NamedTuple):
    session: int
    position: int
    sql: str


FINAL_ROWS = [Step(0, -1, "TABLE t"), Step(0, -2, "TABLE u")]


def random_statement(rng: random.Random) -> str:
    table, key, number = rng.choice("tu"), rng.randint(1, 5), rng.randint(1, 9)
    where = rng.choice([f"id = {key}", f"id = {key}", f"n > {key * 7}"])
    return rng.choice([
        *[f"SELECT id, n FROM {table}", f"UPDATE {table} SET n = n + {number} WHERE {where} RETURNING id, n",
          f"INSERT INTO {table} (id, n) VALUES ({key + 2}, {number})"] * 3,
        *[f"DELETE FROM {table} WHERE {where}"] * 2,
        f"INSERT INTO t (id, n) VALUES ({key}, {number}) ON CONFLICT (id) DO {rng.choice(['NOTHING', 'UPDATE SET n = t.n * 2'])}",
        f"INSERT INTO u (id, n) SELECT {key}, sum(n) FROM {table}",
        f"MERGE INTO u USING t ON u.id = t.id WHEN MATCHED THEN UPDATE SET n = t.n + {number} WHEN NOT MATCHED THEN INSERT (id, n) VALUES (t.id, 0)",
        f"TRUNCATE {table}",
        f"ALTER TABLE {table} {rng.choice([f'ADD c{key} int DEFAULT {number}', 'ADD CHECK (n > 5)', 'ALTER n TYPE bigint USING n * 2'])}"])


def random_schedule(seed: int) -> list[Step]:
    rng = random.Random(seed)
    transactions = []
    for session in range(rng.randint(2, 3)):
        body = [random_statement(rng) for _ in range(rng.randint(1, 3))]
        body[0] = f"BEGIN ISOLATION LEVEL {rng.choice(['READ COMMITTED', 'READ COMMITTED', 'REPEATABLE READ'])}; {body[0]}"
        transactions.append([Step(session, *each) for each in enumerate([*body, rng.choice(["COMMIT"] * 7 + ["ROLLBACK"])])])
    turns = [step.session for steps in transactions for step in steps]
    rng.shuffle(turns)
    return [transactions[session].pop(0) for session in turns]


def replay(clients: Sequence[Client], steps: Sequence[Step]) -> Iterator[tuple[Step, Answer]]:
    for client in clients:
        prepare(client, "ROLLBACK; SET search_path = changes")
    reset_schema(clients[0], "changes")
    for sql in SETUP:
        prepare(clients[0], sql)
    return ((step, clients[step.session].ask(step.sql)) for step in steps)


def has_interleaving(postgres: Sequence[Client], done: list[Step], left: list[Step], expected: dict[Step, Answer]) -> bool:
    """Searches depth first for an order of the remaining steps in which PostgreSQL gives the expected answers."""
    if any(outcome(answer) != outcome(expected[step]) for step, answer in replay(postgres, done if left else done + FINAL_ROWS)):
        return False
    firsts = {step.session: step for step in reversed(left)}.values()
    return not left or any(has_interleaving(postgres, [*done, first], [step for step in left if step != first], expected) for first in firsts)


def run_schedule(seed: int, tusk: Sequence[Client], postgres: Sequence[Client], log: list[str], notes: Counter[str]) -> None:
    steps = random_schedule(seed)
    ours = dict(replay(tusk, steps + FINAL_ROWS))
    log.extend(f"/* {step.session} */ {step.sql} /* {answer.sqlstate or answer.tag} {answer.rows or ''} */" for step, answer in ours.items())
    for step, theirs in itertools.takewhile(lambda each: each[1].sqlstate != WOULD_WAIT, replay(postgres, steps)):
        if CONFLICT in (ours[step].sqlstate, theirs.sqlstate):
            notes["conflicts where PostgreSQL neither waits nor fails"] += theirs.sqlstate != CONFLICT
            break
        require_same(step.sql, ours[step], theirs)
    committed = {step.session for step in steps if ours[step].tag == "COMMIT"}
    survivors = [step for step in steps if step.session in committed]
    for step, theirs in replay(postgres, survivors + FINAL_ROWS):
        if theirs.sqlstate == WOULD_WAIT:
            if not has_interleaving(postgres, [], survivors, ours):
                raise MismatchError(f"{step.sql}\n  waits in PostgreSQL, and no interleaving there gives Tusk's answers")
            return
        require_same(step.sql, ours[step], theirs)
