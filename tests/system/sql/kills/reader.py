"""A client that looks for what no snapshot may show: half of a transaction, or a change that was made twice."""
from __future__ import annotations

import random
import threading
from typing import LiteralString

from findings import Run
from session import Session
from writer import FIRST_AMOUNT


class Reader(threading.Thread):
    def __init__(self, run: Run, address: str, number: int, seed: int, clients: int, pause_s: float = 0.1) -> None:
        super().__init__(name=f"reader {number}", daemon=True)
        self.shared, self.random, self.clients = run, random.Random(f"{seed} reader {number}"), clients
        self.session, self.pause_s = Session(run, address, "bob"), pause_s

    def run(self) -> None:
        questions: list[tuple[LiteralString, object]] = [
            ("SELECT (SELECT sum(amount) FROM left_side) + (SELECT sum(amount) FROM right_side)", 2 * FIRST_AMOUNT * self.clients),
            ("SELECT count(*) - count(DISTINCT id) FROM ledger", 0),
            ("SELECT count(*) FROM heads h FULL JOIN (SELECT batch, count(*) AS size FROM batches GROUP BY batch) b ON h.batch = b.batch WHERE h.size IS DISTINCT FROM b.size", 0),
            ("SELECT (SELECT count(*) FROM ledger) - (SELECT count(*) FROM ledger)", 0),
            ("SELECT count(*) - 10 * count(DISTINCT version) FROM refreshed_0", 0),
        ]
        try:
            while not self.shared.stopping.wait(self.random.random() * self.pause_s):
                question, expected = self.random.choice(questions)
                answer = self.session.read(question)[0][0]
                self.shared.count("reads")
                if answer != expected:
                    self.shared.found(f"{self.name}: {question} is {answer}, not {expected}")
        except Exception as error:  # noqa: BLE001 - a thread that ends without a word would look like one that found nothing
            self.shared.found(f"{self.name}: {type(error).__name__}: {error}")
