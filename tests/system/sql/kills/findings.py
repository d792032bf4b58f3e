"""What the threads of a run share: whether it goes on, what was found, and what was counted."""
from __future__ import annotations

import threading
import time
from collections import Counter


class Run:
    def __init__(self) -> None:
        self.stopping = threading.Event()
        self.findings: list[str] = []
        self.counts: Counter[str] = Counter()
        self.errors: Counter[str] = Counter()
        self._lock = threading.Lock()
        self.changes = 0  # that were answered
        self._began = time.monotonic()

    def found(self, what: str) -> None:
        """A broken promise: the run ends with it."""
        with self._lock:
            self.findings.append(what)
        print(f"FOUND at {time.monotonic() - self._began:.1f} s: {what}", flush=True)
        self.stopping.set()

    def count(self, what: str) -> None:
        with self._lock:
            self.counts[what] += 1

    def changed(self) -> None:
        with self._lock:
            self.changes += 1

    def refused(self, what: str) -> None:
        """A statement that was answered with an error; the summary lists them."""
        with self._lock:
            self.errors[what] += 1
