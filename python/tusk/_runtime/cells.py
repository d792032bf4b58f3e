"""One state of one key, as the worker caches it.

The task stores a cell as entries, each with a suffix and a pickled value. An object that a function has read may be changed in place, so at
the end of a batch it is pickled again and compared with what is stored. The state after a restart is therefore the state before it.
"""

import pickle
from collections.abc import Iterator
from typing import Any

# Pairs of a suffix and its new value. An empty value removes the entry.
Changes = list[tuple[bytes, bytes]]
ABSENT: Any = object()


class Cell:
    """Entries as they were fetched. The first use in this worker turns them into one of the subclasses."""

    __slots__ = ("is_touched", "stored")

    def __init__(self, stored: dict[bytes, bytes]) -> None:
        self.stored = stored
        self.is_touched = False

    def save(self) -> Changes:
        return []


class ValueCell(Cell):
    __slots__ = ("value",)

    def __init__(self, stored: dict[bytes, bytes]) -> None:
        self.stored = stored
        self.value: Any = pickle.loads(stored[b""]) if stored else None

    def save(self) -> Changes:
        if self.value is None:
            return [(b"", b"")] if self.stored.pop(b"", None) else []
        data = pickle.dumps(self.value)
        if data == self.stored.get(b""):
            return []
        self.stored[b""] = data
        return [(b"", data)]


class ListCell(Cell):
    """The elements that one batch adds are one entry, so appending does not write the list again."""

    __slots__ = ("_removed", "added")

    def __init__(self, stored: dict[bytes, bytes]) -> None:
        self.stored = dict(sorted(stored.items()))
        self.added: list[bytes] = []
        self._removed: list[bytes] = []

    def elements(self) -> list[bytes]:
        return [element for segment in self.stored.values() for element in pickle.loads(segment)] + self.added

    def clear(self) -> None:
        self._removed += self.stored
        self.stored, self.added = {}, []

    def save(self) -> Changes:
        changes = [(suffix, b"") for suffix in self._removed]
        if self.added:
            suffix = len(self.stored).to_bytes(4, "big")
            self.stored[suffix] = pickle.dumps(self.added)
            changes.append((suffix, self.stored[suffix]))
        self._removed, self.added = [], []
        return changes


class MapCell(Cell):
    """The suffix of an entry is its encoded key. `live` has the entries that this batch has used, with ABSENT for removed ones."""

    __slots__ = ("live",)

    def __init__(self, stored: dict[bytes, bytes]) -> None:
        self.stored = stored
        self.live: dict[bytes, Any] = {}

    def get(self, suffix: bytes) -> Any:
        if suffix not in self.live:
            if suffix not in self.stored:
                return ABSENT
            self.live[suffix] = pickle.loads(self.stored[suffix])
        return self.live[suffix]

    def contains(self, suffix: bytes) -> bool:
        return self.live[suffix] is not ABSENT if suffix in self.live else suffix in self.stored

    def remove(self, suffix: bytes) -> None:
        if suffix in self.stored:
            self.live[suffix] = ABSENT
        else:
            self.live.pop(suffix, None)

    def suffixes(self) -> Iterator[bytes]:
        """The order does not depend on when the cell was fetched. Entries may be removed during the iteration."""
        return filter(self.contains, sorted(self.stored.keys() | self.live.keys()))

    def is_empty(self) -> bool:
        return not any(map(self.contains, self.live)) and not any(map(self.contains, self.stored))

    def clear(self) -> None:
        self.live = dict.fromkeys(self.stored, ABSENT)

    def save(self) -> Changes:
        changes = []
        for suffix, value in self.live.items():
            if value is ABSENT:
                del self.stored[suffix]
                changes.append((suffix, b""))
            elif (data := pickle.dumps(value)) != self.stored.get(suffix):
                self.stored[suffix] = data
                changes.append((suffix, data))
        self.live = {}
        return changes
