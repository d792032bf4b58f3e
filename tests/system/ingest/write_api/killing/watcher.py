"""The reader, which compares each SELECT with what the writers knew before and after it."""
import random
import threading
from datetime import UTC, datetime

from findings import Run
from producer import HABITS, TABLE
from producers import Producers
from session import Session

QUESTION = f"""SELECT writer, count(*), count(DISTINCT n), min(n), max(n), count(*) FILTER (WHERE note IS DISTINCT FROM writer::text || '/' || n::text)
    FROM {TABLE} GROUP BY writer"""
PAUSE = 0.6  # seconds, at most. A reader moves rows to Parquet; the server shall get its turn at that, too


class Watcher(threading.Thread):
    def __init__(self, run: Run, session: Session, producers: Producers, seed: int) -> None:
        super().__init__(name="reader", daemon=True)
        self.shared, self.session, self.producers, self.random = run, session, producers, random.Random(f"{seed} reader")
        self.seen = [0] * len(HABITS)

    def run(self) -> None:
        try:
            while not self.shared.stopping.wait(self.random.random() * PAUSE):
                self.look()
        except Exception as error:  # noqa: BLE001 - a thread that ends without a word would look like one that found nothing
            self.shared.found(f"reader: {type(error).__name__}: {error}")

    def look(self) -> None:
        before, begin = self.producers.progress(), datetime.now(UTC)
        found = {writer: rest for writer, *rest in self.session.read(QUESTION)}
        after = self.producers.progress()
        self.shared.count("reads")
        for number, habit in enumerate(HABITS):
            count, different, first, last, damaged = found.pop(number, (0, 0, 1, 0, 0))
            broken = {
                f"{count - different} rows are there twice": count != different,
                f"{last - different} rows before the last are missing": (first, last) != (1, different),
                f"{damaged} rows have another note than was sent": damaged,
                f"{before[number].visible} were acknowledged before the SELECT": last < before[number].visible,
                f"{self.seen[number]} were in the SELECT before": last < self.seen[number],
                f"only {after[number].released} were appended, flushed or committed": last > after[number].released,
                f"that is no multiple of {habit.whole}, so a part of a request, flush or commit": last % habit.whole,
            }
            if any(broken.values()):
                self.shared.found(f"writer {number} ({habit.kind}) has rows {first} to {last} in the SELECT of {begin:%H:%M:%S.%f}: "
                                  + "; ".join(what for what, holds in broken.items() if holds))
            self.seen[number] = last
        if found:
            self.shared.found(f"rows of writers that there are not: {found}")
