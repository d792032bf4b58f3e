"""The first operator of a stage, which gets bytes from the task. Only this operator can have state."""

import pickle
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from tusk._runtime import states
from tusk._runtime.backend import INTERNAL, Backend
from tusk._runtime.context import Emit, OperatorContext, ProcessContext
from tusk._runtime.failures import record_failure
from tusk._runtime.steps import Call, Process, Step
from tusk.datastream.state import MapStateDescriptor
from tusk.datastream.time_domain import TimeDomain

# Takes the key and the value of a record. The stage has already selected the key in the store.
Port = Callable[[bytes, bytes], None]
# Returns the records for the key and the value that a source has read: one, or none.
Decode = Callable[[bytes, bytes], Iterable[Any]]


class Head(ABC):
    @abstractmethod
    def open(self, context: OperatorContext, backend: Backend) -> list[Port]:
        """Returns a port for each input."""

    def prepare(self, values: Sequence[bytes]) -> None:
        """Sees a chunk before the ports get its records."""

    def on_timer(self, time: int, namespace: bytes, domain: TimeDomain) -> None:
        raise NotImplementedError

    def fires_clock_timers_at_end(self) -> bool:
        return False


def _unpickling(take: Emit) -> Port:
    loads = pickle.loads
    return lambda key, data: take(loads(data))


@dataclass
class SourceHead(Head):
    decode: Decode

    def open(self, context: OperatorContext, backend: Backend) -> list[Port]:
        decode, emit, name = self.decode, context.emit, context.name

        def port(key: bytes, data: bytes) -> None:
            value: Any = data
            try:
                for value in decode(key, data):
                    emit(value)
            except Exception as error:
                raise record_failure(error, name, value) from error

        return [port]


@dataclass
class StepsHead(Head):
    """Has a step for each input. `on_timer_call` is None for a function that has no timers."""

    steps: Sequence[Step]
    is_keyed: bool = False
    on_timer_call: Call | None = None

    def open(self, context: OperatorContext, backend: Backend) -> list[Port]:
        self._context = self._make_context(context, backend)
        self._collect = context.collector()
        return [_unpickling(step.open(context, self._context)) for step in self.steps]

    def _make_context(self, context: OperatorContext, backend: Backend) -> ProcessContext:
        return ProcessContext(context, backend if self.is_keyed else None)

    def on_timer(self, time: int, namespace: bytes, domain: TimeDomain) -> None:
        if self.on_timer_call is not None:
            self._context.domain = domain
            self._collect(self.on_timer_call.bound()(time, self._context))
            self._context.domain = None


class _BroadcastContext(ProcessContext):
    def __init__(self, context: OperatorContext, keyed_backend: Backend | None, by_name: dict[str, Any]) -> None:
        super().__init__(context, keyed_backend)
        self._by_name = by_name

    def get_broadcast_state(self, state_descriptor: MapStateDescriptor) -> Any:
        if state_descriptor.name not in self._by_name:
            raise ValueError(f"the state {state_descriptor.name!r} was not passed to broadcast(), which got {list(self._by_name)}")
        return self._by_name[state_descriptor.name]


class BroadcastHead(StepsHead):
    def __init__(self, function: Any, descriptors: Sequence[MapStateDescriptor], is_keyed: bool) -> None:
        super().__init__([Process(Call(function, "process_element"))], is_keyed, Call(function, "on_timer") if is_keyed else None)
        self._function, self._descriptors = function, descriptors

    def _make_context(self, context: OperatorContext, backend: Backend) -> ProcessContext:
        return _BroadcastContext(context, backend if self.is_keyed else None, self._views)

    def open(self, context: OperatorContext, backend: Backend) -> list[Port]:
        writable = {descriptor.name: backend.broadcast_state(descriptor) for descriptor in self._descriptors}
        self._views = {name: states.BroadcastView(whole) for name, whole in writable.items()}
        ports = super().open(context, backend)
        take = Process(Call(self._function, "process_broadcast_element")).open(context, _BroadcastContext(context, None, writable))

        def broadcast_port(key: bytes, data: bytes) -> None:
            backend.keyed.deselect()
            take(pickle.loads(data))
            for view in self._views.values():
                view.invalidate()

        return [*ports, broadcast_port]


@dataclass
class ReduceHead(Head):
    call: Call

    def open(self, context: OperatorContext, backend: Backend) -> list[Port]:
        reduced = states.Reducing(states.Value(backend.keyed, INTERNAL + b"reduced"), self.call.open(context))
        emit, name = context.emit, context.name

        def port(key: bytes, data: bytes) -> None:
            try:
                reduced.add(pickle.loads(data))
                result = reduced.get()
                # The next operator gets a copy, so that it cannot change the state.
                emit(pickle.loads(pickle.dumps(result)))
            except Exception as error:
                raise record_failure(error, name, pickle.loads(data)) from error

        return [port]
