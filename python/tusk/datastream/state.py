"""Keyed state and broadcast state. A state is stored under the name in its descriptor."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import Enum
from typing import TYPE_CHECKING, Any, Generic, Self, TypeVar

from tusk import _unsupported
from tusk.common.time import Time, milliseconds_of
from tusk.common.typeinfo import TypeInformation, checked_type
from tusk.datastream.functions import AggregateFunction, ReduceFunction

T = TypeVar("T")
K = TypeVar("K")
V = TypeVar("V")
IN = TypeVar("IN")
OUT = TypeVar("OUT")


class State(ABC):
    @abstractmethod
    def clear(self) -> None: ...


class ValueState(State, Generic[T]):
    @abstractmethod
    def value(self) -> T | None: ...

    @abstractmethod
    def update(self, value: T | None) -> None: ...


class AppendingState(State, Generic[IN, OUT]):
    @abstractmethod
    def get(self) -> OUT: ...

    @abstractmethod
    def add(self, value: IN) -> None: ...


class MergingState(AppendingState[IN, OUT]):
    pass


class ReducingState(MergingState[T, T | None]):
    pass


class AggregatingState(MergingState[IN, OUT | None]):
    pass


class ListState(MergingState[T, Iterable[T]]):
    """`add` stores a copy of the element, and `get` returns copies."""

    @abstractmethod
    def update(self, values: Iterable[T]) -> None: ...

    def add_all(self, values: Iterable[T]) -> None:
        for value in values:
            self.add(value)

    def __iter__(self) -> Iterator[T]:
        return iter(self.get())


class ReadOnlyBroadcastState(State, Generic[K, V]):
    """The order of the entries is the same after a restart, but has no meaning."""

    @abstractmethod
    def get(self, key: K) -> V | None: ...

    @abstractmethod
    def contains(self, key: K) -> bool: ...

    @abstractmethod
    def items(self) -> Iterable[tuple[K, V]]: ...

    @abstractmethod
    def keys(self) -> Iterable[K]: ...

    @abstractmethod
    def is_empty(self) -> bool: ...

    def values(self) -> Iterable[V]:
        return (value for _, value in self.items())

    def __getitem__(self, key: K) -> V | None:
        return self.get(key)

    def __contains__(self, key: K) -> bool:
        return self.contains(key)

    def __iter__(self) -> Iterator[K]:
        return iter(self.keys())


class MapState(ReadOnlyBroadcastState[K, V]):
    @abstractmethod
    def put(self, key: K, value: V) -> None: ...

    @abstractmethod
    def remove(self, key: K) -> None: ...

    def put_all(self, dict_value: Mapping[K, V]) -> None:
        for key, value in dict_value.items():
            self.put(key, value)

    def __setitem__(self, key: K, value: V) -> None:
        self.put(key, value)

    def __delitem__(self, key: K) -> None:
        self.remove(key)


BroadcastState = MapState


class StateDescriptor:
    kind = ""

    def __init__(self, name: str, *types: TypeInformation) -> None:
        if not isinstance(name, str) or not name or "\0" in name:
            raise ValueError(f"a state needs a name that is a string, not empty, and without NUL, but it has {name!r}")
        self.name = name
        self.types = [checked_type(one, f"the type of the state {name!r}") for one in types]
        self.ttl_config: StateTtlConfig | None = None

    def get_name(self) -> str:
        return self.name

    def enable_time_to_live(self, ttl_config: StateTtlConfig) -> None:
        self.ttl_config = ttl_config if ttl_config.is_enabled() else None

    def stored_as(self) -> str:
        """Stored state is read only by a state with the same name for which this returns the same text."""
        return f"{self.kind}[{', '.join(one.stored_as() for one in self.types)}]{' with a time to live' if self.ttl_config else ''}"


class ValueStateDescriptor(StateDescriptor):
    kind = "ValueState"

    def __init__(self, name: str, value_type_info: TypeInformation) -> None:
        super().__init__(name, value_type_info)


class ListStateDescriptor(StateDescriptor):
    kind = "ListState"

    def __init__(self, name: str, elem_type_info: TypeInformation) -> None:
        super().__init__(name, elem_type_info)


class MapStateDescriptor(StateDescriptor):
    kind = "MapState"

    def __init__(self, name: str, key_type_info: TypeInformation, value_type_info: TypeInformation) -> None:
        super().__init__(name, key_type_info, value_type_info)


class ReducingStateDescriptor(StateDescriptor):
    kind = "ReducingState"

    def __init__(self, name: str, reduce_function: ReduceFunction | Callable[[Any, Any], Any], type_info: TypeInformation) -> None:
        super().__init__(name, type_info)
        self._function = reduce_function

    def get_reduce_function(self) -> ReduceFunction | Callable[[Any, Any], Any]:
        return self._function


class AggregatingStateDescriptor(StateDescriptor):
    kind = "AggregatingState"

    def __init__(self, name: str, agg_function: AggregateFunction, state_type_info: TypeInformation) -> None:
        super().__init__(name, state_type_info)
        self._function = agg_function

    def get_agg_function(self) -> AggregateFunction:
        return self._function


@_unsupported.lacking_methods({"get_cleanup_strategies CleanupStrategies": "there is one strategy, which removes expired state within one more time to live"})
@dataclass(frozen=True)
class StateTtlConfig:
    """A time to live in processing time. Each element of a list and each entry of a map expires by itself. An expired value is never returned."""

    class UpdateType(Enum):
        Disabled = 0
        OnCreateAndWrite = 1
        OnReadAndWrite = 2

    class StateVisibility(Enum):
        ReturnExpiredIfNotCleanedUp = 0
        NeverReturnExpired = 1

    class TtlTimeCharacteristic(Enum):
        ProcessingTime = 0

    _ttl: Time
    _update_type: UpdateType = UpdateType.OnCreateAndWrite
    _visibility: StateVisibility = StateVisibility.NeverReturnExpired
    cleans_in_background: bool = True

    @staticmethod
    def new_builder(ttl: Time) -> StateTtlConfig.Builder:
        return StateTtlConfig.Builder(ttl)

    def get_ttl(self) -> Time:
        return self._ttl

    def get_update_type(self) -> StateTtlConfig.UpdateType:
        return self._update_type

    def get_state_visibility(self) -> StateTtlConfig.StateVisibility:
        return self._visibility

    def get_ttl_time_characteristic(self) -> StateTtlConfig.TtlTimeCharacteristic:
        return StateTtlConfig.TtlTimeCharacteristic.ProcessingTime

    def is_enabled(self) -> bool:
        return self._update_type != StateTtlConfig.UpdateType.Disabled

    @_unsupported.lacking_methods({
        "cleanup_full_snapshot cleanup_incrementally cleanup_in_rocksdb_compact_filter": "expired state is removed by timers; remove the call"})
    class Builder:
        def __init__(self, ttl: Time) -> None:
            self._config = StateTtlConfig(ttl)

        def set_ttl(self, ttl: Time) -> Self:
            self._config = replace(self._config, _ttl=ttl)
            return self

        def set_update_type(self, update_type: StateTtlConfig.UpdateType) -> Self:
            self._config = replace(self._config, _update_type=update_type)
            return self

        def update_ttl_on_create_and_write(self) -> Self:
            return self.set_update_type(StateTtlConfig.UpdateType.OnCreateAndWrite)

        def update_ttl_on_read_and_write(self) -> Self:
            return self.set_update_type(StateTtlConfig.UpdateType.OnReadAndWrite)

        def set_state_visibility(self, state_visibility: StateTtlConfig.StateVisibility) -> Self:
            self._config = replace(self._config, _visibility=state_visibility)
            return self

        def return_expired_if_not_cleaned_up(self) -> Self:
            return self.set_state_visibility(StateTtlConfig.StateVisibility.ReturnExpiredIfNotCleanedUp)

        def never_return_expired(self) -> Self:
            return self.set_state_visibility(StateTtlConfig.StateVisibility.NeverReturnExpired)

        def set_ttl_time_characteristic(self, ttl_time_characteristic: StateTtlConfig.TtlTimeCharacteristic) -> Self:
            return self

        def use_processing_time(self) -> Self:
            return self

        def disable_cleanup_in_background(self) -> Self:
            """Expired values are then removed only when they are read."""
            self._config = replace(self._config, cleans_in_background=False)
            return self

        def build(self) -> StateTtlConfig:
            if milliseconds_of(self._config.get_ttl(), "a time to live") <= 0:
                raise ValueError("a time to live must be positive")
            return self._config


if not TYPE_CHECKING:
    __getattr__ = _unsupported.lacking_names(__name__, {"OperatorStateStore": "use keyed state or broadcast state"})
