"""Event times and watermarks."""

from __future__ import annotations

from abc import ABC, abstractmethod
from dataclasses import dataclass, replace
from typing import Any

from tusk._unsupported import lacking_methods
from tusk.common.time import Duration, milliseconds_of


class TimestampAssigner(ABC):
    @abstractmethod
    def extract_timestamp(self, value: Any, record_timestamp: int) -> int:
        """Returns the record's event time, in milliseconds since 1970. `record_timestamp` is the time that the record has so far."""


@lacking_methods({"with_watermark_alignment": "the splits of a source are read in turn, and are not held back by their watermarks"})
@dataclass(frozen=True)
class WatermarkStrategy:
    """Each split of a source has its own watermark, which follows each record."""

    # None means that there are no watermarks before the end of the input.
    out_of_orderness_ms: int | None = None
    timestamp_assigner: TimestampAssigner | None = None
    idle_after_ms: int | None = None
    future_limit_ms: int | None = None

    @staticmethod
    def for_monotonous_timestamps() -> WatermarkStrategy:
        return WatermarkStrategy(0)

    @staticmethod
    def for_bounded_out_of_orderness(max_out_of_orderness: Duration) -> WatermarkStrategy:
        bound = milliseconds_of(max_out_of_orderness, "max_out_of_orderness")
        if bound < 0:
            raise ValueError(f"max_out_of_orderness must not be negative, but it is {bound} ms")
        return WatermarkStrategy(bound)

    @staticmethod
    def no_watermarks() -> WatermarkStrategy:
        return WatermarkStrategy()

    def with_timestamp_assigner(self, timestamp_assigner: TimestampAssigner) -> WatermarkStrategy:
        if not hasattr(timestamp_assigner, "extract_timestamp"):
            raise TypeError(f"with_timestamp_assigner takes a TimestampAssigner, not {timestamp_assigner!r}")
        return replace(self, timestamp_assigner=timestamp_assigner)

    def with_idleness(self, idle_timeout: Duration) -> WatermarkStrategy:
        """A split that has had no record for so long no longer holds the watermark back. Without this call, it does so for ever, as in Flink."""
        timeout = milliseconds_of(idle_timeout, "idle_timeout")
        if timeout <= 0:
            raise ValueError(f"idle_timeout must be positive, but it is {timeout} ms")
        return replace(self, idle_after_ms=timeout)

    def with_future_limit(self, limit: Duration) -> WatermarkStrategy:
        """A record that is so far ahead of the clock does not move the watermark. PyFlink does not have this method."""
        return replace(self, future_limit_ms=milliseconds_of(limit, "limit"))
