"""Windows, the assigners that put records into them, and triggers."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Generic, Self, TypeVar

from tusk import _unsupported
from tusk.common.time import Time, milliseconds_of
from tusk.common.typeinfo import Types
from tusk.datastream._triggers import (
    ContinuousEventTimeTrigger,
    ContinuousProcessingTimeTrigger,
    CountTrigger,
    EventTimeTrigger,
    NeverTrigger,
    ProcessingTimeTrigger,
    PurgingTrigger,
    Trigger,
    TriggerResult,
    positive,
)
from tusk.datastream._windows import CountWindow, GlobalWindow, TimeWindow, Window
from tusk.datastream.functions import RuntimeContext
from tusk.datastream.state import ValueStateDescriptor

__all__ = [
    "ContinuousEventTimeTrigger", "ContinuousProcessingTimeTrigger", "CountSlidingWindowAssigner", "CountTrigger", "CountTumblingWindowAssigner",
    "CountWindow", "DynamicEventTimeSessionWindows", "DynamicProcessingTimeSessionWindows", "EventTimeSessionWindows", "EventTimeTrigger",
    "GlobalWindow", "GlobalWindows", "MergingWindowAssigner", "NeverTrigger", "ProcessingTimeSessionWindows", "ProcessingTimeTrigger", "PurgingTrigger",
    "SessionWindowTimeGapExtractor", "SlidingEventTimeWindows", "SlidingProcessingTimeWindows", "TimeWindow", "Trigger", "TriggerResult",
    "TumblingEventTimeWindows", "TumblingProcessingTimeWindows", "Window", "WindowAssigner",
]

T = TypeVar("T")
W = TypeVar("W")
M = TypeVar("M")
_SERIALIZERS = "windows need no serializer, and must be of the classes TimeWindow, CountWindow or GlobalWindow"


@_unsupported.lacking_methods({"get_window_serializer": _SERIALIZERS})
class WindowAssigner(ABC, Generic[T, W]):
    """The class and the plain attributes of an assigner define its windows. A program that changes them cannot use the stored windows."""

    class WindowAssignerContext(ABC):
        @abstractmethod
        def get_current_processing_time(self) -> int: ...

        @abstractmethod
        def get_runtime_context(self) -> RuntimeContext: ...

    @abstractmethod
    def assign_windows(self, element: T, timestamp: int, context: WindowAssigner.WindowAssignerContext) -> Collection[W]: ...

    @abstractmethod
    def get_default_trigger(self, env: Any) -> Trigger[T, W]: ...

    @abstractmethod
    def is_event_time(self) -> bool: ...


class MergingWindowAssigner(WindowAssigner[T, W]):
    class MergeCallback(ABC, Generic[M]):
        @abstractmethod
        def merge(self, to_be_merged: Iterable[M], merge_result: M) -> None: ...

    @abstractmethod
    def merge_windows(self, windows: Iterable[W], callback: MergingWindowAssigner.MergeCallback[W]) -> None: ...


class _TimeWindows(WindowAssigner[Any, TimeWindow]):
    _by_event_time = True

    def is_event_time(self) -> bool:
        return self._by_event_time

    def get_default_trigger(self, env: Any) -> Trigger[Any, TimeWindow]:
        return EventTimeTrigger() if self._by_event_time else ProcessingTimeTrigger()


@dataclass
class _SlidingWindows(_TimeWindows):
    size_ms: int
    slide_ms: int
    offset_ms: int = 0

    def __post_init__(self) -> None:
        positive(self.size_ms, "the size of a window")
        if abs(self.offset_ms) >= positive(self.slide_ms, "the slide of a window"):
            raise ValueError(f"the offset of a window must be less than {self.slide_ms} ms, but it is {self.offset_ms} ms")

    @classmethod
    def of(cls, size: Time, slide: Time, offset: Time | None = None) -> Self:
        return cls(milliseconds_of(size, "size"), milliseconds_of(slide, "slide"), milliseconds_of(offset or Time(0), "offset"))

    def assign_windows(self, element: Any, timestamp: int, context: WindowAssigner.WindowAssignerContext) -> list[TimeWindow]:
        time = timestamp if self._by_event_time else context.get_current_processing_time()
        newest = time - (time - self.offset_ms) % self.slide_ms
        return [TimeWindow(start, start + self.size_ms) for start in range(newest, time - self.size_ms, -self.slide_ms)]


class SlidingEventTimeWindows(_SlidingWindows):
    pass


class SlidingProcessingTimeWindows(_SlidingWindows):
    _by_event_time = False


@dataclass
class _TumblingWindows(_TimeWindows):
    size_ms: int
    offset_ms: int = 0

    def __post_init__(self) -> None:
        _SlidingWindows(self.size_ms, self.size_ms, self.offset_ms)

    @classmethod
    def of(cls, size: Time, offset: Time | None = None) -> Self:
        return cls(milliseconds_of(size, "size"), milliseconds_of(offset or Time(0), "offset"))

    def assign_windows(self, element: Any, timestamp: int, context: WindowAssigner.WindowAssignerContext) -> list[TimeWindow]:
        time = timestamp if self._by_event_time else context.get_current_processing_time()
        start = time - (time - self.offset_ms) % self.size_ms
        return [TimeWindow(start, start + self.size_ms)]


class TumblingEventTimeWindows(_TumblingWindows):
    pass


class TumblingProcessingTimeWindows(_TumblingWindows):
    _by_event_time = False


class SessionWindowTimeGapExtractor(ABC):
    @abstractmethod
    def extract(self, element: Any) -> int:
        """Returns the gap after this record, in milliseconds."""


@dataclass
class _SessionWindows(_TimeWindows, MergingWindowAssigner[Any, TimeWindow]):
    gap: int | SessionWindowTimeGapExtractor

    @classmethod
    def with_gap(cls, size: Time) -> Self:
        return cls(positive(milliseconds_of(size, "the gap"), "the gap of a session"))

    @classmethod
    def with_dynamic_gap(cls, extractor: SessionWindowTimeGapExtractor) -> Self:
        return cls(extractor)

    def assign_windows(self, element: Any, timestamp: int, context: WindowAssigner.WindowAssignerContext) -> list[TimeWindow]:
        time = timestamp if self._by_event_time else context.get_current_processing_time()
        gap = self.gap if isinstance(self.gap, int) else self.gap.extract(element)
        return [TimeWindow(time, time + positive(gap, "the gap of a session"))]

    def merge_windows(self, windows: Iterable[TimeWindow], callback: MergingWindowAssigner.MergeCallback[TimeWindow]) -> None:
        TimeWindow.merge_windows(windows, callback)


class EventTimeSessionWindows(_SessionWindows):
    pass


class ProcessingTimeSessionWindows(_SessionWindows):
    _by_event_time = False


DynamicEventTimeSessionWindows = EventTimeSessionWindows
DynamicProcessingTimeSessionWindows = ProcessingTimeSessionWindows

_RECORDS = ValueStateDescriptor("count of the window assigner", Types.LONG())


@dataclass
class CountSlidingWindowAssigner(WindowAssigner[Any, CountWindow]):
    """Window `n` has the `size` records of a key from number `n * slide` on, and fires when it is complete."""

    size: int
    slide: int

    def __post_init__(self) -> None:
        positive(self.size, "the size of a window")
        positive(self.slide, "the slide of a window")

    @staticmethod
    def of(window_size: int, window_slide: int) -> CountSlidingWindowAssigner:
        return CountSlidingWindowAssigner(window_size, window_slide)

    def assign_windows(self, element: Any, timestamp: int, context: WindowAssigner.WindowAssignerContext) -> list[CountWindow]:
        records = context.get_runtime_context().get_state(_RECORDS)
        number = records.value() or 0
        records.update(number + 1)
        return [CountWindow(window) for window in range(number // self.slide, max((number - self.size) // self.slide, -1), -1)]

    def get_default_trigger(self, env: Any) -> Trigger[Any, CountWindow]:
        # A complete window gets no further record, so its contents can go.
        return PurgingTrigger(CountTrigger(self.size))

    def is_event_time(self) -> bool:
        return False


class CountTumblingWindowAssigner(CountSlidingWindowAssigner):
    def __init__(self, window_size: int) -> None:
        super().__init__(window_size, window_size)

    @staticmethod
    def of(window_size: int) -> CountTumblingWindowAssigner:  # type: ignore[override]
        return CountTumblingWindowAssigner(window_size)


class GlobalWindows(WindowAssigner[Any, GlobalWindow]):
    """Puts all records of a key into one window, which fires only with a trigger of your choice."""

    @staticmethod
    def create() -> GlobalWindows:
        return GlobalWindows()

    def assign_windows(self, element: Any, timestamp: int, context: WindowAssigner.WindowAssignerContext) -> list[GlobalWindow]:
        return [GlobalWindow()]

    def get_default_trigger(self, env: Any) -> Trigger[Any, GlobalWindow]:
        return NeverTrigger()

    def is_event_time(self) -> bool:
        return False


if not TYPE_CHECKING:
    __getattr__ = _unsupported.lacking_names(__name__, {"TimeWindowSerializer CountWindowSerializer GlobalWindowSerializer": _SERIALIZERS})
