"""Operators without state, which are chained: each calls the next one with each record. A chain ends in writers, which make bytes for the task."""

import itertools
import pickle
from abc import ABC, abstractmethod
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from tusk._runtime.context import Emit, OperatorContext, ProcessContext, checked_time
from tusk._runtime.failures import record_failure
from tusk._runtime.keys import PLAIN_ENCODERS, encode_key
from tusk.common.typeinfo import PICKLED, TypeInformation
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream._windows import MIN_TIME
from tusk.datastream.output_tag import OutputTag

# A flat list of key, value, time and step for each record that leaves the stage.
Rows = list[Any]
# Returns the key and the value that a sink gets for a record.
Encode = Callable[[Any], tuple[bytes, bytes]]
_IMMUTABLE = frozenset((str, bytes, int, float, bool, type(None)))


def copy_of(value: Any) -> Any:
    if type(value) in _IMMUTABLE or (type(value) is tuple and _IMMUTABLE.issuperset(map(type, value))):
        return value
    return pickle.loads(pickle.dumps(value))


@dataclass
class Call:
    """A method of a function, or a plain callable if `method` is empty."""

    function: Any
    method: str = ""

    def bound(self) -> Callable[..., Any]:
        return getattr(self.function, self.method) if self.method else self.function

    def open(self, context: OperatorContext) -> Callable[..., Any]:
        if not any(self.function is other for other in context.task.opened):
            context.open(self.function)
        return self.bound()


class Step(ABC):
    @abstractmethod
    def open(self, context: OperatorContext, process_context: ProcessContext) -> Emit:
        """Returns the function that takes each record."""


@dataclass
class Map(Step):
    call: Call
    drops_none: bool = False

    def open(self, context: OperatorContext, process_context: ProcessContext) -> Emit:
        function, name, emit = self.call.open(context), context.name, context.emit
        if self.drops_none or context.outputs.keys() - {None}:
            collect = context.collector()

            def emit(result: Any) -> None:
                if result is not None or not self.drops_none:
                    collect((result,))

        def take(value: Any) -> None:
            try:
                emit(function(value))
            except Exception as error:
                raise record_failure(error, name, value) from error

        return take


@dataclass
class Filter(Step):
    call: Call

    def open(self, context: OperatorContext, process_context: ProcessContext) -> Emit:
        function, name, emit = self.call.open(context), context.name, context.emit

        def take(value: Any) -> None:
            try:
                if function(value):
                    emit(value)
            except Exception as error:
                raise record_failure(error, name, value) from error

        return take


@dataclass
class FlatMap(Step):
    call: Call

    def open(self, context: OperatorContext, process_context: ProcessContext) -> Emit:
        function, name, collect = self.call.open(context), context.name, context.collector()

        def take(value: Any) -> None:
            try:
                collect(function(value))
            except Exception as error:
                raise record_failure(error, name, value) from error

        return take


@dataclass
class Process(Step):
    call: Call

    def open(self, context: OperatorContext, process_context: ProcessContext) -> Emit:
        function, name, emit, collect = self.call.open(context), context.name, context.emit, context.collector()

        def take(value: Any) -> None:
            try:
                results = function(value, process_context)
                if results is not None:
                    for result in results:
                        # Only side outputs take the detour through the collector.
                        if type(result) is tuple and result and type(result[0]) is OutputTag:
                            collect((result,))
                        else:
                            emit(result)
            except Exception as error:
                raise record_failure(error, name, value) from error

        return take


class Forward(Step):
    def open(self, context: OperatorContext, process_context: ProcessContext) -> Emit:
        return context.emit


def fan_out(consumers: list[Emit], type_info: TypeInformation) -> Emit:
    """Gives each consumer its own copy, because one of them may change the record."""
    if len(consumers) == 1:
        return consumers[0]

    def take(value: Any) -> None:
        value = type_info.convert(value)
        for consumer in consumers:
            consumer(copy_of(value))

    return take


class Writer(ABC):
    """Makes the bytes at once, because a function may change an object after it has emitted it."""

    @abstractmethod
    def open(self, context: OperatorContext, rows: Rows) -> Emit: ...


class RecordWriter(Writer):
    def open(self, context: OperatorContext, rows: Rows) -> Emit:
        convert, cursor = context.input_type.convert, context.cursor
        return lambda value: rows.extend((b"", pickle.dumps(convert(value)), cursor.time, cursor.step))


class RoundRobinWriter(Writer):
    def open(self, context: OperatorContext, rows: Rows) -> Emit:
        convert, cursor, keys = context.input_type.convert, context.cursor, itertools.cycle([b"%d" % number for number in range(4096)])
        return lambda value: rows.extend((next(keys), pickle.dumps(convert(value)), cursor.time, cursor.step))


@dataclass
class KeyedWriter(Writer):
    selector: Call
    key_type: TypeInformation = PICKLED

    def open(self, context: OperatorContext, rows: Rows) -> Emit:
        select, convert, cursor, dumps = self.selector.open(context), context.input_type.convert, context.cursor, pickle.dumps
        is_typed, value_class, convert_key = context.input_type != PICKLED, context.input_type.exact_class, self.key_type.convert
        # Keys of these classes need no conversion, and their encoders are built into Python.
        encoders = {kind: encode for kind, encode in PLAIN_ENCODERS.items() if self.key_type == PICKLED or kind is self.key_type.exact_class}

        def take(value: Any) -> None:
            if is_typed and type(value) is not value_class:
                value = convert(value)
            try:
                key = select(value)
                encode = encoders.get(type(key))
                key = encode_key(convert_key(key)) if encode is None else encode(key)
            except Exception as error:
                raise record_failure(error, "the key selector", value) from error
            rows.extend((key, dumps(value), cursor.time, cursor.step))

        return take


@dataclass
class TimestampWriter(Writer):
    assigner: TimestampAssigner | None

    def open(self, context: OperatorContext, rows: Rows) -> Emit:
        convert, cursor, has_time = context.input_type.convert, context.cursor, context.has_time
        extract = self.assigner.extract_timestamp if self.assigner else lambda value, time: time

        def take(value: Any) -> None:
            value = convert(value)
            try:
                time = checked_time(extract(value, cursor.time if has_time else MIN_TIME))
            except Exception as error:
                raise record_failure(error, "the timestamp assigner", value) from error
            rows.extend((b"", pickle.dumps(value), time, cursor.step))

        return take


@dataclass
class SinkWriter(Writer):
    make_encoder: Callable[[TypeInformation], Encode]

    def open(self, context: OperatorContext, rows: Rows) -> Emit:
        convert, encode, name = context.input_type.convert, self.make_encoder(context.input_type), context.name

        def take(value: Any) -> None:
            value = convert(value)
            try:
                key, data = encode(value)
            except Exception as error:
                raise record_failure(error, name, value) from error
            # A sink needs neither the time of a record nor its place between the watermarks.
            rows.extend((key, data, 0, 0))

        return take
