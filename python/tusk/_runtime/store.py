"""The worker's write-back cache of a stage's state. The task owns the state, and gets the changes at the end of each batch."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NoReturn, TypeVar

from tusk._runtime.cells import Cell
from tusk._runtime.failures import failure
from tusk._runtime.keys import decode_key
from tusk._runtime.protocol import Table

C = TypeVar("C", bound=Cell)
Fetch = Callable[[Table, Sequence[bytes]], Iterable[tuple[bytes, bytes, bytes]]]
# A flat list of table, key, cell and value for each changed entry.
EntryChanges = list[Any]

# The cache has two generations. When the newer one reaches one of these limits, the older one is dropped.
GENERATION_KEYS = 100_000
GENERATION_BYTES = 32 << 20


def cell_prefix(state: bytes, namespace: bytes) -> bytes:
    """Begins the cell of each entry of a state. The namespace is a window, or empty. Neither part contains NUL."""
    return b"%b\0%b\0" % (state, namespace)


class _NoKey(dict[bytes, Cell]):
    def get(self, *arguments: Any) -> NoReturn:
        raise RuntimeError("keyed state can be used only while a keyed record or a timer is processed, not in open() or for a broadcast record")


class Store:
    def __init__(self, table: Table, fetch: Fetch) -> None:
        self._table, self._fetch = table, fetch
        self.key = b""
        # The cells of the current key, by their prefix.
        self.cells: dict[bytes, Cell] = _NoKey()
        self.cached: dict[bytes, dict[bytes, Cell]] = {}
        self._older: dict[bytes, dict[bytes, Cell]] = {}
        self._bytes = 0
        self._touched: list[tuple[bytes, dict[bytes, Cell], bytes, Cell]] = []

    def load(self, keys: Iterable[bytes]) -> None:
        """Puts the keys into `cached`, with at most one request to the task."""
        missing = []
        for key in set(keys).difference(self.cached):
            cells = self._older.pop(key, None)
            if cells is None:
                missing.append(key)
                cells = {}
            self.cached[key] = cells
        if not missing:
            return
        for key, cell, value in self._fetch(self._table, missing):
            end = cell.index(0, cell.index(0) + 1) + 1
            cells, prefix = self.cached[key], cell[:end]
            if prefix not in cells:
                cells[prefix] = Cell({})
            cells[prefix].stored[cell[end:]] = value
            self._bytes += len(value)

    def select(self, key: bytes) -> None:
        self.key, self.cells = key, self.cached[key]

    def deselect(self) -> None:
        self.cells = _NoKey()

    def touch(self, prefix: bytes, kind: type[C]) -> C:
        """Returns a cell of the current key, which will be saved at the end of the batch."""
        cell: Any = self.cells.get(prefix)
        if type(cell) is not kind:
            cell = self.cells[prefix] = kind({} if cell is None else cell.stored)
        elif cell.is_touched:
            return cell
        cell.is_touched = True
        self._touched.append((self.key, self.cells, prefix, cell))
        return cell

    def save(self, changes: EntryChanges, operator: str) -> None:
        for key, cells, prefix, cell in self._touched:
            cell.is_touched = False
            try:
                entries = cell.save()
            except Exception as error:
                state = prefix.partition(b"\0")[0].decode(errors="ignore")
                raise failure(error, operator, f"while its state {state!r} was saved for the key", decode_key(key)) from error
            for suffix, value in entries:
                changes += (self._table, key, prefix + suffix, value)
                self._bytes += len(value)
            if not cell.stored:
                del cells[prefix]
        self._touched = []

    def evict(self) -> None:
        """Must follow `save`."""
        if len(self.cached) > GENERATION_KEYS or self._bytes > GENERATION_BYTES:
            self._older, self.cached, self._bytes = self.cached, {}, 0
