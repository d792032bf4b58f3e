"""The states that functions use. Each is a handle to the cell of the store's current key, in the namespace that was last chosen."""

import pickle
from collections.abc import Callable, Iterable, Iterator
from typing import Any, NoReturn

from tusk._runtime.cells import ABSENT, ListCell, MapCell, ValueCell
from tusk._runtime.keys import decode_key, encode_key
from tusk._runtime.store import Store, cell_prefix
from tusk.datastream import state
from tusk.datastream.functions import AggregateFunction


class Handle:
    def __init__(self, store: Store, name: bytes) -> None:
        self.store, self._name = store, name
        self.prefix = cell_prefix(name, b"")

    def enter(self, namespace: bytes) -> None:
        self.prefix = cell_prefix(self._name, namespace)


class Value(Handle, state.ValueState[Any]):
    # The two methods that most records pass take a shortcut around Store.touch.
    def value(self) -> Any:
        cell: Any = self.store.cells.get(self.prefix)
        return (cell if cell is not None and cell.is_touched else self.store.touch(self.prefix, ValueCell)).value

    def update(self, value: Any) -> None:
        cell: Any = self.store.cells.get(self.prefix)
        (cell if cell is not None and cell.is_touched else self.store.touch(self.prefix, ValueCell)).value = value

    def clear(self) -> None:
        self.update(None)


class List(Handle, state.ListState[Any]):
    def cell(self) -> ListCell:
        return self.store.touch(self.prefix, ListCell)

    def get(self) -> list[Any]:
        return [*map(pickle.loads, self.cell().elements())]

    def add(self, value: Any) -> None:
        self.cell().added.append(pickle.dumps(value))

    def update(self, values: Iterable[Any]) -> None:
        elements = [*map(pickle.dumps, values)]
        self.clear()
        self.cell().added = elements

    def clear(self) -> None:
        self.cell().clear()

    def move(self, sources: Iterable[bytes], target: bytes) -> None:
        for source in sources:
            self.enter(source)
            elements = self.cell().elements()
            self.clear()
            self.enter(target)
            self.cell().added += elements


class Map(Handle, state.MapState[Any, Any]):
    def cell(self) -> MapCell:
        return self.store.touch(self.prefix, MapCell)

    def get(self, key: Any) -> Any:
        value = self.cell().get(encode_key(key))
        return None if value is ABSENT else value

    def put(self, key: Any, value: Any) -> None:
        self.cell().live[encode_key(key)] = value

    def remove(self, key: Any) -> None:
        self.cell().remove(encode_key(key))

    def contains(self, key: Any) -> bool:
        return self.cell().contains(encode_key(key))

    def keys(self) -> Iterator[Any]:
        return map(decode_key, self.cell().suffixes())

    def items(self) -> Iterator[tuple[Any, Any]]:
        cell = self.cell()
        return ((decode_key(suffix), cell.get(suffix)) for suffix in cell.suffixes())

    def is_empty(self) -> bool:
        return self.cell().is_empty()

    def clear(self) -> None:
        self.cell().clear()


class _Folding:
    """Keeps one accumulator in a value state, which may have a time to live."""

    def __init__(self, accumulator: Any, merge: Callable[[Any, Any], Any]) -> None:
        self._accumulator, self._merge = accumulator, merge
        self.enter = accumulator.enter

    def clear(self) -> None:
        self._accumulator.clear()

    def has_value(self) -> bool:
        return self._accumulator.value() is not None

    def merge_in(self, other: Any) -> None:
        own = self._accumulator.value()
        merged = other if own is None else self._merge(own, other)
        if merged is None and own is not None:
            raise TypeError("a reduce or merge function has returned None; it must return the combined value")
        self._accumulator.update(merged)

    def move(self, sources: Iterable[bytes], target: bytes) -> None:
        for source in sources:
            self.enter(source)
            other = self._accumulator.value()
            self.clear()
            self.enter(target)
            if other is not None:
                self.merge_in(other)


class Reducing(_Folding, state.ReducingState[Any]):
    def get(self) -> Any:
        return self._accumulator.value()

    def add(self, value: Any) -> None:
        self.merge_in(value)


class Aggregating(_Folding, state.AggregatingState[Any, Any]):
    def __init__(self, accumulator: Any, function: AggregateFunction) -> None:
        super().__init__(accumulator, function.merge)
        self._function = function

    def get(self) -> Any:
        accumulator = self._accumulator.value()
        return None if accumulator is None else self._function.get_result(accumulator)

    def add(self, value: Any) -> None:
        accumulator = self._accumulator.value()
        accumulator = self._function.add(value, self._function.create_accumulator() if accumulator is None else accumulator)
        if accumulator is None:
            raise TypeError(f"{type(self._function).__name__}.add has returned None; it must return the accumulator")
        self._accumulator.update(accumulator)


class BroadcastView(state.ReadOnlyBroadcastState[Any, Any]):
    """Gives out copies, so that a function which changes one cannot make the stored state differ between the tasks."""

    def __init__(self, whole: Map) -> None:
        self._whole = whole
        self.invalidate()

    def invalidate(self) -> None:
        self._values: dict[bytes, Any] = {}
        self._items: list[tuple[Any, Any]] | None = None

    def get(self, key: Any) -> Any:
        suffix = encode_key(key)
        if suffix not in self._values:
            value = self._whole.cell().get(suffix)
            if value is ABSENT:
                return None
            self._values[suffix] = pickle.loads(pickle.dumps(value))
        return self._values[suffix]

    def contains(self, key: Any) -> bool:
        return self._whole.contains(key)

    def items(self) -> Iterator[tuple[Any, Any]]:
        if self._items is None:
            self._items = [(key, self.get(key)) for key in self._whole]
        return iter(self._items)

    def keys(self) -> Iterator[Any]:
        return (key for key, _ in self.items())

    def is_empty(self) -> bool:
        return self._whole.is_empty()

    def clear(self, *arguments: Any) -> NoReturn:
        raise RuntimeError("broadcast state can be changed only in process_broadcast_element")

    put = put_all = remove = __setitem__ = __delitem__ = clear
