"""A client's connection that is made again when it breaks, and what it knows of a change that it asked for."""
from __future__ import annotations

import enum
import logging
import time
from collections.abc import Callable
from typing import Any, LiteralString

import psycopg
from findings import Run
from waiting import wait_until

logging.getLogger("psycopg").setLevel(logging.ERROR)  # it warns of each connection that breaks

PATIENCE = 90.0  # seconds without any answer, after which a gateway counts as gone for good
# What a server says when it cannot know whether a change was made: 57P02 crash_shutdown, 08007 transaction_resolution_unknown.
UNSURE = {"57P02", "08007"}
COLLISION = {"40001"}

Rows = list[tuple[Any, ...]]


class Outcome(enum.Enum):
    DONE = "answered"
    REFUSED = "answered with an error"
    UNKNOWN = "without an answer"


class Session:
    def __init__(self, run: Run, address: str, user: str) -> None:
        self.run, self.address, self.user = run, address, user
        self.connection: psycopg.Connection[tuple[Any, ...]] | None = None

    def connect(self) -> psycopg.Connection[tuple[Any, ...]]:
        if self.connection is not None and not self.connection.closed:
            return self.connection
        self.connection = wait_until(lambda: psycopg.connect(host=self.address, user=self.user, dbname="kills", autocommit=True, connect_timeout=10),
                                     "a connection to the gateway", PATIENCE, interval=0.05, retry_on=(psycopg.OperationalError,))
        return self.connection

    def close(self) -> None:
        if self.connection is not None:
            self.connection.close()
        self.connection = None

    def change(self, what: str, work: Callable[[psycopg.Connection[tuple[Any, ...]]], None]) -> Outcome:
        """Runs statements that change something together; `work` raises what the driver does."""
        connection = self.connect()
        try:
            work(connection)
        except psycopg.Error as error:
            state = error.sqlstate
            lost = connection.closed or connection.broken or state is None
            if not lost and state not in COLLISION and state not in UNSURE:
                self.run.refused(f"{what}: {state} {str(error).splitlines()[0][:200]}")
            if lost:
                self.close()
            elif connection.info.transaction_status != psycopg.pq.TransactionStatus.IDLE:
                self.roll_back(connection)
            outcome = Outcome.UNKNOWN if lost or state in UNSURE else Outcome.REFUSED
        else:
            outcome = Outcome.DONE
            self.run.changed()
        self.run.count(f"{what} {outcome.value}")
        return outcome

    def roll_back(self, connection: psycopg.Connection[tuple[Any, ...]]) -> None:
        try:
            connection.execute("ROLLBACK")
        except psycopg.Error:
            self.close()

    def read(self, query: LiteralString, *values: object) -> Rows:
        """Asks until there is an answer."""
        begin = time.monotonic()
        while True:
            connection = self.connect()
            try:
                return connection.execute(query, values).fetchall()
            except psycopg.Error as error:
                if connection.closed or connection.broken:
                    self.close()
                elif error.sqlstate not in UNSURE:
                    self.run.refused(f"SELECT: {error.sqlstate} {str(error).splitlines()[0][:200]}")
                if time.monotonic() - begin > PATIENCE:
                    raise TimeoutError(f"no answer to {query} for {PATIENCE:.0f} s: {error}") from error
                time.sleep(0.05)
