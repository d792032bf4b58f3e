"""Schedules whose commits are sent at the same moment, and in which the gateway may be killed just after that.

The transactions that have committed must have the answers and final rows that PostgreSQL gives them in some interleaving. Of those
whose connections were lost, any may have committed.
"""

import contextlib
import itertools
import os
import random
import signal
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import psycopg
from change_schedules import TABLES_AND_CATALOG, random_schedule
from interleavings import CONFLICT, Step
from local_cluster import LocalCluster
from outcomes import MismatchError, outcome
from psycopg import pq
from sql_servers import Answer, Client

LOST = "08006"
# The other errors are those of a statement that is wrong by itself: a violated check, a column that exists, a dependent view.
EXPECTED_ERRORS = {"", CONFLICT, "25P02", "23514", "42701", "2BP01", "0A000"}
# A commit takes about so long.
MOST_SECONDS_BEFORE_KILL = 0.04


def with_simultaneous_ends(steps: list[Step], sessions: set[int]) -> tuple[list[Step], list[Step], list[Step]]:
    """Returns the steps before the last end of these sessions' transactions, these ends, and the steps after them."""
    ends = [step for step in steps if step.session in sessions and step.sql in ("COMMIT", "ROLLBACK")]
    last = steps.index(ends[-1])
    return [step for step in steps[:last] if step not in ends], ends, steps[last + 1:]


def await_end(client: Client) -> Answer:
    try:
        result = client.last_result()
    except (psycopg.Error, AssertionError):
        return Answer(sqlstate=LOST)
    if result.status != pq.ExecStatus.FATAL_ERROR:
        return Answer(tag=(result.command_status or b"").decode())
    return Answer(sqlstate=(result.error_field(pq.DiagnosticField.SQLSTATE) or LOST.encode()).decode())


def gateway_and_workers(cluster: LocalCluster) -> list[int]:
    gateway = cluster.processes()["sqlgateway"]["pid"]
    processes = [gateway]
    for thread in Path(f"/proc/{gateway}/task").iterdir():
        with contextlib.suppress(OSError):
            processes += [int(pid) for pid in (thread / "children").read_text().split()]
    return processes


def serial_orders(steps: list[Step]) -> Iterator[list[Step]]:
    for order in itertools.permutations({step.session for step in steps}):
        yield [step for session in order for step in steps if step.session == session]


def is_possible(postgres: Sequence[Client], candidates: list[list[Step]], answers: dict[Step, Answer]) -> bool:
    """Each candidate has the steps of some transactions. The search comes last, because it takes long."""
    def agrees(steps: list[Step]) -> bool:
        replayed = TABLES_AND_CATALOG.replay(postgres, steps + TABLES_AND_CATALOG.final_rows())
        return all(outcome(answer) == outcome(answers[step]) for step, answer in replayed)

    return (any(agrees(order) for steps in candidates for order in (steps, *serial_orders(steps)))
            or any(TABLES_AND_CATALOG.has_interleaving(postgres, [], steps, answers) for steps in candidates))


def candidates_of(steps: list[Step], answers: dict[Step, Answer]) -> list[list[Step]]:
    """Returns the steps of each set of transactions that may have committed."""
    failed = {step.session for step in steps if answers[step].sqlstate not in ("", LOST)}
    commits = [step for step in steps if step.sql == "COMMIT" and step.session not in failed]
    certain = {step.session for step in commits if answers[step].tag == "COMMIT"}
    unknown = [step.session for step in commits if answers[step].sqlstate == LOST]
    return [[step for step in steps if step.session in certain or step.session in chosen]
            for count in range(len(unknown) + 1) for chosen in itertools.combinations(unknown, count)]


def compare_simultaneous(seed: int, tusk: list[Client], postgres: Sequence[Client], log: list[str], notes: Counter[str],
                         kills: tuple[LocalCluster, Callable[[], list[Client]]] | None = None) -> None:
    """With `kills`, the gateway of that cluster is killed and restarted, and the function gives the new clients for `tusk`."""
    rng = random.Random(f"{seed} ends")
    steps = random_schedule(seed, repeats_keys=False, changes_catalog=True)
    sessions = sorted({step.session for step in steps})
    before, ends, after = with_simultaneous_ends(steps, set(sessions if kills else rng.sample(sessions, rng.randint(2, len(sessions)))))
    answers = dict(TABLES_AND_CATALOG.replay(tusk, before))
    victims = gateway_and_workers(kills[0]) if kills else []
    for step in ends:
        tusk[step.session].wire.send_query(step.sql.encode())
    if kills:
        time.sleep(rng.random() ** 2 * MOST_SECONDS_BEFORE_KILL)
    for victim in victims:
        with contextlib.suppress(ProcessLookupError):
            os.kill(victim, signal.SIGKILL)
    answers |= {step: await_end(tusk[step.session]) for step in ends}
    if kills:
        kills[0].restart("sqlgateway")
        tusk[:] = kills[1]()
        tusk[0].ask("SET search_path = changes")
    answers |= {step: tusk[step.session].ask(step.sql) for step in after + TABLES_AND_CATALOG.final_rows()}
    log.extend(f"/* {step.session} */ {step.sql} /* {answer.sqlstate or answer.tag} {answer.rows or ''} */" for step, answer in answers.items())
    steps = before + ends + after
    for step in steps:
        if answers[step].sqlstate not in EXPECTED_ERRORS | ({LOST} if kills else set()):
            raise MismatchError(f"{step.sql}\n  fails with {answers[step].sqlstate}: {answers[step].message}")
    notes.update(f"simultaneous ends with {answers[step].sqlstate or answers[step].tag}" for step in ends)
    candidates = candidates_of(steps, answers)
    if not is_possible(postgres, candidates, answers | {step: Answer(tag="COMMIT") for step in ends}):
        raise MismatchError("no interleaving in PostgreSQL gives these answers")
