"""Streams that have been divided into windows."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Self

from tusk._runtime.graph import Role
from tusk._runtime.windows import WindowHead
from tusk.common.typeinfo import TypeInformation, checked_type
from tusk.datastream import functions
from tusk.datastream._arguments import call_of, checked, name_of
from tusk.datastream.output_tag import OutputTag
from tusk.datastream.window import MergingWindowAssigner, Trigger, WindowAssigner
from tusk.errors import StreamError

if TYPE_CHECKING:
    from tusk.datastream.data_stream import DataStream, KeyedStream
    from tusk.datastream.stream_execution_environment import StreamExecutionEnvironment

OptionalType = TypeInformation | None
AnyWindowFunction = (functions.WindowFunction[Any, Any, Any, Any] | functions.ProcessWindowFunction[Any, Any, Any, Any]
                     | functions.AllWindowFunction[Any, Any, Any] | functions.ProcessAllWindowFunction[Any, Any, Any])


def _definition(part: Any) -> str:
    """Describes an assigner or a trigger by its class and its plain attributes."""
    attributes = [f"{name}={_definition(value) if isinstance(value, Trigger) else repr(value)}"
                  for name, value in sorted(getattr(part, "__dict__", {}).items()) if isinstance(value, int | float | str | Trigger)]
    return f"{type(part).__name__}({', '.join(attributes)})"


class WindowedStream:
    _applied: type = functions.WindowFunction
    _processed: type = functions.ProcessWindowFunction

    def __init__(self, keyed_stream: KeyedStream, window_assigner: WindowAssigner[Any, Any]) -> None:
        self._stream, self._assigner = keyed_stream, checked(window_assigner, "window", WindowAssigner)
        if window_assigner.is_event_time() and not keyed_stream._has_time():
            raise StreamError(f"{type(window_assigner).__name__} needs event times, but the records have none; "
                              "give the stream a WatermarkStrategy with a timestamp assigner")
        self._trigger = window_assigner.get_default_trigger(keyed_stream.get_execution_environment())
        self._lateness_ms = 0
        self._late_tag: str | None = None

    def get_execution_environment(self) -> StreamExecutionEnvironment:
        return self._stream.get_execution_environment()

    def get_input_type(self) -> TypeInformation:
        return self._stream.get_type()

    def trigger(self, trigger: Trigger[Any, Any]) -> Self:
        if isinstance(self._assigner, MergingWindowAssigner) and not checked(trigger, "trigger", Trigger).can_merge():
            raise TypeError(f"session windows need a trigger that can merge, and {type(trigger).__name__} cannot")
        self._trigger = checked(trigger, "trigger", Trigger)
        return self

    def allowed_lateness(self, time_ms: int) -> Self:
        if checked(time_ms, "allowed_lateness", int) < 0:
            raise ValueError(f"the allowed lateness must not be negative, but it is {time_ms} ms")
        self._lateness_ms = time_ms
        return self

    def side_output_late_data(self, output_tag: OutputTag) -> Self:
        self._late_tag = checked(output_tag, "side_output_late_data", OutputTag).tag_id
        return self

    def reduce(self, reduce_function: Callable[[Any, Any], Any] | functions.ReduceFunction, window_function: AnyWindowFunction | None = None,
               output_type: OptionalType = None) -> DataStream:
        head = self._head(window_function)
        head.reduce = call_of(reduce_function, "reduce", functions.ReduceFunction, "reduce")
        if window_function is None and output_type is None:
            output_type = self.get_input_type()
        return self._add(head, reduce_function, f"reduce of {self.get_input_type().stored_as()}", output_type)

    def aggregate(self, aggregate_function: functions.AggregateFunction, window_function: AnyWindowFunction | None = None,
                  accumulator_type: OptionalType = None, output_type: OptionalType = None) -> DataStream:
        head = self._head(window_function)
        head.aggregate = checked(aggregate_function, "aggregate", functions.AggregateFunction)
        return self._add(head, aggregate_function, f"aggregate in {checked_type(accumulator_type, 'accumulator_type').stored_as()}", output_type)

    def apply(self, window_function: AnyWindowFunction, output_type: OptionalType = None) -> DataStream:
        return self._keep_records(checked(window_function, "apply", self._applied), output_type)

    def process(self, process_window_function: AnyWindowFunction, output_type: OptionalType = None) -> DataStream:
        return self._keep_records(checked(process_window_function, "process of a window", self._processed), output_type)

    def _keep_records(self, function: AnyWindowFunction, output_type: OptionalType) -> DataStream:
        return self._add(self._head(function), function, f"records of {self.get_input_type().stored_as()}", output_type)

    def _head(self, function: AnyWindowFunction | None) -> WindowHead:
        if function is not None:
            checked(function, "the window", self._applied, self._processed)
        return WindowHead(self._assigner, self._trigger, self._lateness_ms, self._late_tag, function=function)

    def _add(self, head: WindowHead, named: Any, contents: str, output_type: OptionalType) -> DataStream:
        identity = self._stream._identity("window", named, f"{_definition(self._assigner)} with {_definition(self._trigger)}, {contents}")
        identity.lateness_ms = self._lateness_ms
        return self._stream._add(Role.HEAD, f"window({name_of(named)})", head, [self._stream._input()], output_type, identity)


class AllWindowedStream(WindowedStream):
    _applied = functions.AllWindowFunction
    _processed = functions.ProcessAllWindowFunction
