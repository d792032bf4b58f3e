from enum import Enum


class RuntimeExecutionMode(Enum):
    """Only STREAMING is supported."""

    STREAMING = 0
    BATCH = 1
    AUTOMATIC = 2
