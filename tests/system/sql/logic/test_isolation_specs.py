"""Runs specifications of PostgreSQL's isolation suite on Tusk and PostgreSQL 15, by the rules of interleavings.py.

TUSK_TEST_ISOLATION_SUITE names src/test/isolation of PostgreSQL 15's sources, which Debian has as the source package postgresql-15.
TUSK_TEST_PERMUTATIONS is the most that are run of each specification.
"""

import os
import random
import re
from collections import Counter
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from interleavings import NEEDLESS_CONFLICTS, Scenario, Step
from outcomes import MismatchError, prepare
from sql_servers import Server, postgres

SUITE = os.environ.get("TUSK_TEST_ISOLATION_SUITE", "")
PERMUTATIONS = int(os.environ.get("TUSK_TEST_PERMUTATIONS", "20"))
pytestmark = [pytest.mark.cluster(nodes=1), pytest.mark.skipif(not SUITE, reason="TUSK_TEST_ISOLATION_SUITE is not set")]

# The others need triggers, PL/pgSQL, system columns, row locks, enforced foreign keys or sequences that roll back, change attached
# partitions, or test PostgreSQL's indexes, plans and maintenance.
APPLICABLE = """
    aborted-keyrevoke alter-table-1 alter-table-2 classroom-scheduling delete-abort-savept delete-abort-savept-2 fk-contention fk-deadlock
    fk-deadlock2 insert-conflict-do-nothing insert-conflict-do-nothing-2 insert-conflict-do-update insert-conflict-do-update-3
    insert-conflict-do-update-4 lock-update-traversal merge-insert-update multixact-no-deadlock multixact-no-forget partial-index
    predicate-lock-hot-tuple project-manager read-only-anomaly read-only-anomaly-2 read-only-anomaly-3 read-write-unique read-write-unique-2
    read-write-unique-4 referential-integrity serializable-parallel serializable-parallel-2 simple-write-skew total-cash tuplelock-conflict
    tuplelock-upgrade-no-deadlock two-ids update-conflict-out update-locked-tuple"""
TOKEN = re.compile(r'#[^\n]*|\{.*?\}|"[^"]*"|\([^)]*\)|\w+', re.DOTALL)
LIST_TABLES = "SELECT quote_ident(relname) FROM pg_class WHERE relnamespace = 'changes'::regnamespace AND relkind = 'r' ORDER BY 1"


class Specification:
    """Tusk refuses SERIALIZABLE, so both servers run such transactions with REPEATABLE READ."""

    def __init__(self, text: str) -> None:
        self.setup: list[str] = []
        self.sessions: list[dict[str, str]] = []
        self.steps: dict[str, tuple[int, str]] = {}
        self.permutations: list[list[str]] = []
        text = re.sub(r"(?i)\bserializable\b", "repeatable read", text)
        tokens = (token.strip('{}"').strip() for token in TOKEN.findall(text) if token[0] not in "#(")
        for token in tokens:
            if token == "permutation":
                self.permutations.append([])
            elif self.permutations:
                self.permutations[-1].append(token)
            elif token == "session":
                self.sessions.append({"name": next(tokens)})
            elif token == "step":
                name = next(tokens)
                self.steps[name] = (len(self.sessions) - 1, next(tokens))
            elif self.sessions:
                self.sessions[-1][token] = next(tokens)
            elif token == "setup":
                self.setup.append(next(tokens))

    def random_permutation(self, rng: random.Random) -> list[str]:
        names = [iter([name for name, (owner, _) in self.steps.items() if owner == session]) for session in range(len(self.sessions))]
        return [next(names[session]) for session, _ in rng.sample(list(self.steps.values()), len(self.steps))]

    def schedule(self, permutation: list[str]) -> list[Step]:
        first = [(number, session["setup"]) for number, session in enumerate(self.sessions) if "setup" in session]
        last = [(number, "ROLLBACK") for number in range(len(self.sessions))]
        return [Step(session, position, sql) for position, (session, sql) in enumerate([*first, *map(self.steps.__getitem__, permutation), *last])]


@pytest.fixture(scope="module")
def servers(cluster):
    with postgres() as peer:
        yield Server("tusk", *cluster.sql_address()), peer


@pytest.mark.parametrize("name", APPLICABLE.split())
def test_specification(name, servers, rng):
    specification = Specification(Path(SUITE, f"specs/{name}.spec").read_text())
    permutations = specification.permutations or [specification.random_permutation(rng) for _ in range(PERMUTATIONS)]
    notes = Counter()
    with ExitStack() as sessions:
        tusk, peer = ([sessions.enter_context(closing(server.connect())) for _ in specification.sessions] for server in servers)
        for client in tusk + peer:
            prepare(client, "SET tusk.enforce_keys = on; SET lock_timeout = '10ms'; SET statement_timeout = '20s'")
        (_, tables), = Scenario(specification.setup, ()).replay(peer, [Step(0, 0, LIST_TABLES)])
        scenario = Scenario(specification.setup, [str(row[0]) for row in tables.rows])
        for permutation in rng.sample(permutations, min(len(permutations), PERMUTATIONS)):
            log = []
            try:
                scenario.compare(specification.schedule(permutation), tusk, peer, log, notes)
            except MismatchError as mismatch:
                pytest.fail("\n    ".join([str(mismatch), *log]), pytrace=False)
    print(notes[NEEDLESS_CONFLICTS], NEEDLESS_CONFLICTS)
