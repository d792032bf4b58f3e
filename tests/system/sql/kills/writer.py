"""A client that changes rows of its own in tables that all share, and knows what must have come of it."""
from __future__ import annotations

import copy
import random
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import psycopg
from findings import Run
from session import Outcome, Session

Connection = psycopg.Connection[tuple[Any, ...]]
FIRST_AMOUNT = 1000
MOST_ROWS = 150
LATE = 2.0  # seconds in which a change without an answer may still come
CHECK_EVERY = 8  # changes


@dataclass
class Known:
    """The rows of one client."""

    ledger: dict[int, int] = field(default_factory=dict)
    batches: dict[int, int] = field(default_factory=dict)  # the number of rows of each
    left: int = FIRST_AMOUNT
    right: int = FIRST_AMOUNT
    refreshed: int = 0  # the version of the table that is replaced as a whole


class WrongCountError(Exception):
    """A statement was answered with another number of rows than it has changed."""


def expect_count(cursor: psycopg.Cursor[tuple[Any, ...]], expected: int) -> None:
    if cursor.rowcount != expected:
        raise WrongCountError(f"{cursor.statusmessage} where {expected} rows were expected")


class Writer(threading.Thread):
    def __init__(self, run: Run, address: str, number: int, seed: int) -> None:
        super().__init__(name=f"client {number}", daemon=True)
        self.shared, self.number, self.random = run, number, random.Random(f"{seed} {number}")
        self.session = Session(run, address, "ann")
        self.known = Known()
        self.next_id = number * 1_000_000

    def run(self) -> None:
        changes = [self.insert_one, self.insert_many, self.update, self.delete, self.merge, self.copy, self.batch, self.copy_batch, self.move, self.move_at_once, self.undo, self.refresh, self.vacuum]
        weights = [10, 6, 8, 6, 5, 5, 8, 5, 10, 6, 4, 5, 1]
        try:
            for turn in range(1, 1_000_000_000):
                if self.shared.stopping.is_set():
                    break
                self.random.choices(changes, weights)[0]()
                if turn % CHECK_EVERY == 0:
                    self.check("")
            if not self.shared.findings:
                self.check("at the end: ")
        except WrongCountError as error:
            self.shared.found(f"{self.name}: {error}")
        except Exception as error:  # noqa: BLE001 - a thread that ends without a word would look like one that found nothing
            self.shared.found(f"{self.name}: {type(error).__name__}: {error}")

    # --- What it knows, and what there is

    def look(self) -> Known:
        rows = self.session.read("SELECT id, value FROM ledger WHERE client = %s ORDER BY id", self.number)
        ledger = {int(row[0]): int(row[1]) for row in rows}
        if len(ledger) != len(rows):
            twice = sorted({int(row[0]) for row in rows if sum(other[0] == row[0] for other in rows) > 1})
            self.shared.found(f"{self.name}: the ledger has rows twice: {twice[:10]}")
        batches = self.session.read("SELECT batch, count(*) FROM batches WHERE client = %s GROUP BY batch", self.number)
        amounts = self.session.read("SELECT l.amount, r.amount FROM left_side l JOIN right_side r ON l.client = r.client WHERE l.client = %s", self.number)
        if len(amounts) != 1:
            self.shared.found(f"{self.name}: {len(amounts)} rows with its amounts")
            return copy.deepcopy(self.known)
        refreshed = self.session.read(f"SELECT max(version) FROM refreshed_{self.number}")
        return Known(ledger, {int(row[0]): int(row[1]) for row in batches}, int(amounts[0][0]), int(amounts[0][1]), int(refreshed[0][0]))

    def check(self, when: str) -> None:
        found = self.look()
        if found != self.known:
            self.shared.found(f"{self.name}: {when}{difference(found, self.known)}")

    def make(self, what: str, after: Known, work: Callable[[Connection], None]) -> None:
        outcome = self.session.change(what, work)
        if outcome is Outcome.DONE:
            self.known = after
        if outcome is not Outcome.UNKNOWN:
            return
        found = self.look()
        if found == self.known:
            time.sleep(LATE)
            found = self.look()
        if found not in (self.known, after):
            self.shared.found(f"{self.name}: {what} had no answer, and is neither whole nor not there: {difference(found, after)}")
        self.shared.count("unknown, and made" if found == after else "unknown, and not made")
        self.known = found

    def new_ids(self, count: int) -> list[int]:
        self.next_id += count
        return list(range(self.next_id - count, self.next_id))

    def copied(self) -> Known:
        return copy.deepcopy(self.known)

    # --- Changes. Without parameters they go as a simple query, which another worker may run again until it commits.

    def insert_one(self) -> None:
        after, (new,), value = self.copied(), self.new_ids(1), self.random.randrange(100)
        after.ledger[new] = value
        self.make("INSERT", after, lambda c: expect_count(c.execute(f"INSERT INTO ledger VALUES ({new}, {self.number}, {value})"), 1))

    def insert_many(self) -> None:
        after, ids = self.copied(), self.new_ids(self.random.randrange(2, 30))
        after.ledger |= dict.fromkeys(ids, 7)
        statement = "INSERT INTO ledger SELECT g, %s, 7 FROM generate_series(%s::bigint, %s::bigint) AS s(g)"
        self.make("INSERT of many", after, lambda c: expect_count(c.execute(statement, (self.number, ids[0], ids[-1])), len(ids)))

    def update(self) -> None:
        after, part = self.copied(), self.random.randrange(3)
        touched = [key for key in after.ledger if key % 3 == part]
        for key in touched:
            after.ledger[key] += 1
        statement = f"UPDATE ledger SET value = value + 1 WHERE client = {self.number} AND id % 3 = {part}"
        self.make("UPDATE", after, lambda c: expect_count(c.execute(statement), len(touched)))

    def delete(self) -> None:
        after = self.copied()
        gone = list(after.ledger) if len(after.ledger) > MOST_ROWS else [key for key in after.ledger if key % 7 == self.random.randrange(7)]
        for key in gone:
            del after.ledger[key]
        statement = "DELETE FROM ledger WHERE client = %s AND id = ANY(%s::bigint[])"
        self.make("DELETE", after, lambda c: expect_count(c.execute(statement, (self.number, gone)), len(gone)))

    def merge(self) -> None:
        after, new = self.copied(), self.new_ids(3)
        old = self.random.sample(sorted(after.ledger), min(5, len(after.ledger)))
        for key in old:
            after.ledger[key] += 10
        after.ledger |= dict.fromkeys(new, 10)
        statement = """MERGE INTO ledger t USING (SELECT unnest(%s::bigint[]) AS id) s ON t.id = s.id
            WHEN MATCHED THEN UPDATE SET value = t.value + 10 WHEN NOT MATCHED THEN INSERT (id, client, value) VALUES (s.id, %s, 10)"""
        self.make("MERGE", after, lambda c: expect_count(c.execute(statement, (old + new, self.number)), len(old + new)))

    def copy(self) -> None:
        after, ids = self.copied(), self.new_ids(self.random.randrange(1, 200))
        after.ledger |= dict.fromkeys(ids, 3)

        def work(connection: Connection) -> None:
            cursor = connection.cursor()
            with cursor.copy("COPY ledger FROM STDIN") as rows:
                for key in ids:
                    rows.write_row((key, self.number, 3))
            expect_count(cursor, len(ids))

        self.make("COPY", after, work)

    def batch(self) -> None:
        """Rows in two tables, which say of each other how many there are."""
        after, size = self.copied(), self.random.randrange(1, 20)
        (number,) = self.new_ids(1)
        after.batches[number] = size

        def work(connection: Connection) -> None:
            with connection.transaction():
                connection.execute("INSERT INTO heads VALUES (%s, %s, %s)", (number, self.number, size))
                connection.execute("INSERT INTO batches SELECT %s, %s, g FROM generate_series(1, %s::bigint) AS s(g)", (number, self.number, size))

        self.make("INSERT into two tables", after, work)

    def copy_batch(self) -> None:
        """The same, but a MapReduce job writes the rows of one table."""
        if not self.known.batches:
            return self.batch()
        after, source = self.copied(), self.random.choice(sorted(self.known.batches))
        (number,), size = self.new_ids(1), self.known.batches[source]
        after.batches[number] = size

        def work(connection: Connection) -> None:
            with connection.transaction():
                connection.execute("SET LOCAL tusk.mode = batch")
                connection.execute("INSERT INTO heads VALUES (%s, %s, %s)", (number, self.number, size))
                expect_count(connection.execute(f"INSERT INTO batches SELECT {number}, client, row FROM batches WHERE batch = {source}"), size)

        return self.make("INSERT as a job", after, work)

    def move(self) -> None:
        after, amount = self.copied(), self.random.randrange(1, 100)
        after.left -= amount
        after.right += amount

        def work(connection: Connection) -> None:
            with connection.transaction():
                expect_count(connection.execute("UPDATE left_side SET amount = amount - %s WHERE client = %s", (amount, self.number)), 1)
                expect_count(connection.execute("UPDATE right_side SET amount = amount + %s WHERE client = %s", (amount, self.number)), 1)

        self.make("UPDATE of two tables", after, work)

    def move_at_once(self) -> None:
        after, amount = self.copied(), self.random.randrange(1, 100)
        after.left -= amount
        after.right += amount
        statement = f"""WITH taken AS (UPDATE left_side SET amount = amount - {amount} WHERE client = {self.number} RETURNING client)
            UPDATE right_side SET amount = amount + {amount} FROM taken WHERE right_side.client = taken.client"""
        self.make("UPDATE of two tables in WITH", after, lambda c: expect_count(c.execute(statement), 1))

    def undo(self) -> None:
        (new,) = self.new_ids(1)

        def work(connection: Connection) -> None:
            with connection.transaction(force_rollback=True):
                connection.execute("INSERT INTO ledger VALUES (%s, %s, 0)", (new, self.number))
                connection.execute("DELETE FROM batches WHERE client = %s", (self.number,))

        self.make("ROLLBACK", self.copied(), work)

    def refresh(self) -> None:
        """A table is made anew, and takes the place of the old one."""
        after = self.copied()
        after.refreshed += 1
        name = f"refreshed_{self.number}"
        statements = [f"CREATE TABLE {name}_new AS SELECT {after.refreshed} AS version, g AS row FROM generate_series(1, 10) AS s(g)",
                      f"GRANT SELECT ON {name}_new TO bob", f"DROP TABLE {name}", f"ALTER TABLE {name}_new RENAME TO {name}"]

        def work(connection: Connection) -> None:
            with connection.transaction():
                for statement in statements:
                    connection.execute(statement)

        self.make("CREATE TABLE AS, DROP and RENAME", after, work)

    def vacuum(self) -> None:
        table = self.random.choice(["ledger", "batches", "heads"])

        def work(connection: Connection) -> None:
            connection.execute(f"VACUUM {table}")

        self.make("VACUUM", self.copied(), work)


def difference(found: Known, expected: Known) -> str:
    parts = []
    if found.ledger != expected.ledger:
        lacks = {key: value for key, value in expected.ledger.items() if found.ledger.get(key) != value}
        extra = {key: value for key, value in found.ledger.items() if expected.ledger.get(key) != value}
        parts.append(f"ledger should have {dict(list(lacks.items())[:8])}, has {dict(list(extra.items())[:8])}")
    if found.batches != expected.batches:
        parts.append(f"batches: {sorted(found.batches.items() ^ expected.batches.items())[:8]} differ")
    if (found.left, found.right) != (expected.left, expected.right):
        parts.append(f"amounts are {found.left} and {found.right}, should be {expected.left} and {expected.right}")
    if found.refreshed != expected.refreshed:
        parts.append(f"the replaced table has version {found.refreshed}, should have {expected.refreshed}")
    return "; ".join(parts)
