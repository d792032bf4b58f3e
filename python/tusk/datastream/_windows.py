"""The kinds of windows."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tusk.datastream.window import MergingWindowAssigner

MAX_TIME = 2**63 - 1
MIN_TIME = -(2**63)


class Window(ABC):
    @abstractmethod
    def max_timestamp(self) -> int:
        """Returns the last time that belongs to the window, which is also the time of its results."""


@dataclass(order=True, unsafe_hash=True)
class TimeWindow(Window):
    """Has the times from `start` to `end - 1`."""

    start: int
    end: int

    def max_timestamp(self) -> int:
        return self.end - 1

    def intersects(self, other: TimeWindow) -> bool:
        """Windows that only touch also intersect."""
        return other.start <= self.end and self.start <= other.end

    def cover(self, other: TimeWindow) -> TimeWindow:
        return TimeWindow(min(self.start, other.start), max(self.end, other.end))

    @staticmethod
    def get_window_start_with_offset(timestamp: int, offset: int, window_size: int) -> int:
        return timestamp - (timestamp - offset) % window_size

    @staticmethod
    def merge_windows(windows: Iterable[TimeWindow], callback: MergingWindowAssigner.MergeCallback[TimeWindow]) -> None:
        """Tells `callback` of each run of windows that intersect."""
        runs: list[tuple[list[TimeWindow], TimeWindow]] = []
        for window in sorted(windows):
            if runs and runs[-1][1].intersects(window):
                runs[-1] = ([*runs[-1][0], window], runs[-1][1].cover(window))
            else:
                runs.append(([window], window))
        for members, whole in runs:
            if len(members) > 1:
                callback.merge(members, whole)


@dataclass(order=True, unsafe_hash=True)
class CountWindow(Window):
    """Count windows of a key are numbered from 0."""

    id: int

    def max_timestamp(self) -> int:
        return MAX_TIME


@dataclass(unsafe_hash=True)
class GlobalWindow(Window):
    @staticmethod
    def get() -> GlobalWindow:
        return GlobalWindow()

    def max_timestamp(self) -> int:
        return MAX_TIME
