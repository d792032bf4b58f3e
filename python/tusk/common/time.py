"""Lengths and points of time. Streams count in milliseconds."""

from __future__ import annotations

from dataclasses import dataclass


def _whole(milliseconds: float) -> int:
    if abs(milliseconds - round(milliseconds)) > 1e-6:
        raise ValueError(f"streams count time in whole milliseconds, but this is {milliseconds} ms")
    return round(milliseconds)


@dataclass(frozen=True)
class Time:
    """A length of time, as windows and state take it."""

    _milliseconds: int

    def to_milliseconds(self) -> int:
        return self._milliseconds

    @staticmethod
    def milliseconds(milliseconds: float) -> Time:
        return Time(_whole(milliseconds))

    @staticmethod
    def seconds(seconds: float) -> Time:
        return Time(_whole(seconds * 1000))

    @staticmethod
    def minutes(minutes: float) -> Time:
        return Time(_whole(minutes * 60_000))

    @staticmethod
    def hours(hours: float) -> Time:
        return Time(_whole(hours * 3_600_000))

    @staticmethod
    def days(days: float) -> Time:
        return Time(_whole(days * 86_400_000))


@dataclass(frozen=True)
class Duration:
    """A length of time, as watermark strategies and connectors take it."""

    _milliseconds: int

    def to_milliseconds(self) -> int:
        return self._milliseconds

    @staticmethod
    def of_nanos(nanos: int) -> Duration:
        return Duration(_whole(nanos / 1_000_000))

    @staticmethod
    def of_millis(millis: float) -> Duration:
        return Duration(_whole(millis))

    @staticmethod
    def of_seconds(seconds: float) -> Duration:
        return Duration(_whole(seconds * 1000))

    @staticmethod
    def of_minutes(minutes: float) -> Duration:
        return Duration(_whole(minutes * 60_000))

    @staticmethod
    def of_hours(hours: float) -> Duration:
        return Duration(_whole(hours * 3_600_000))

    @staticmethod
    def of_days(days: float) -> Duration:
        return Duration(_whole(days * 86_400_000))


@dataclass(frozen=True, order=True)
class Instant:
    """A point of time, since 1970 in UTC."""

    seconds: int
    nanos: int

    def to_epoch_milli(self) -> int:
        return self.seconds * 1000 + self.nanos // 1_000_000

    @staticmethod
    def of_epoch_milli(epoch_milli: int) -> Instant:
        return Instant(epoch_milli // 1000, epoch_milli % 1000 * 1_000_000)


def milliseconds_of(length: Time | Duration, what: str) -> int:
    if not isinstance(length, Time | Duration):
        raise TypeError(f"{what} must be a Time or a Duration, such as Time.seconds(5), but it is {length!r}")
    return length.to_milliseconds()
