"""The timers of a stage. The worker has all of them in memory, and the task stores each as an entry."""

import heapq

from tusk._runtime.protocol import Table
from tusk._runtime.store import EntryChanges

# The time, the key, and the namespace. Timers fire in this order.
Timer = tuple[int, bytes, bytes]
EVENT_TIME, PROCESSING_TIME = b"e", b"p"
_PREFETCHED = 4096


class TimerQueue:
    def __init__(self, domain: bytes) -> None:
        self._domain = domain
        # A deleted timer stays in the heap until it reaches the top.
        self.heap: list[Timer] = []
        self._waiting: set[Timer] = set()
        # The timers that have changed in this batch, each with whether it is stored.
        self._changed: dict[Timer, bool] = {}

    def load(self, key: bytes, cell: bytes) -> None:
        if cell[:1] == self._domain:
            time, _, namespace = cell[1:].partition(b"\0")
            timer = (int(time), key, namespace)
            self._waiting.add(timer)
            heapq.heappush(self.heap, timer)

    def add(self, timer: Timer) -> None:
        if timer not in self._waiting:
            self._waiting.add(timer)
            self._changed.setdefault(timer, False)
            heapq.heappush(self.heap, timer)

    def remove(self, timer: Timer) -> None:
        if timer in self._waiting:
            self._waiting.remove(timer)
            self._changed.setdefault(timer, True)

    def first_time(self) -> int | None:
        while self.heap and self.heap[0] not in self._waiting:
            heapq.heappop(self.heap)
        return self.heap[0][0] if self.heap else None

    def take_due(self, until: int) -> Timer | None:
        first = self.first_time()
        if first is None or first > until:
            return None
        timer = heapq.heappop(self.heap)
        self.remove(timer)
        return timer

    def keys_due_soon(self, until: int) -> list[bytes]:
        return [key for time, key, _ in self.heap[:_PREFETCHED] if time <= until]

    def save(self, changes: EntryChanges) -> None:
        for timer, is_stored in self._changed.items():
            if (timer in self._waiting) != is_stored:
                time, key, namespace = timer
                changes += (Table.TIMERS, key, b"%b%d\0%b" % (self._domain, time, namespace), b"" if is_stored else b"1")
        self._changed = {}
        if len(self.heap) > 2 * len(self._waiting) + 1000:
            self.heap[:] = sorted(self._waiting)
