from enum import Enum


class TimeDomain(Enum):
    """The clock by which a timer fires."""

    EVENT_TIME = 0
    PROCESSING_TIME = 1
