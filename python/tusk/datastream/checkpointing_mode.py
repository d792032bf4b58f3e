from enum import Enum


class CheckpointingMode(Enum):
    """A stream is always exactly once, which satisfies both."""

    EXACTLY_ONCE = 0
    AT_LEAST_ONCE = 1
