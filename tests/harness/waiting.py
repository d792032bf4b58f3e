"""The one way in which tests in Python wait for a condition."""
from __future__ import annotations

import time
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")


class WaitTimeout(AssertionError):
    """A condition has not become true before its deadline."""


def poll(condition: Callable[[], T], seconds: float, *, interval: float = 0.1) -> T:
    """Returns the first true result of `condition`, or its last result when the time is up."""
    deadline = time.monotonic() + seconds
    while not (result := condition()) and time.monotonic() < deadline:
        time.sleep(interval)
    return result


def wait_until(condition: Callable[[], T | None], what: str, seconds: float = 120, *, interval: float = 0.1,
               retry_on: tuple[type[Exception], ...] = ()) -> T:
    """Returns the first true result of `condition`, or raises WaitTimeout. The default deadline only guards against a hang, so it is generous.

    An exception of a type in `retry_on` counts as a false result, and the last one is reported. Any other exception ends the wait.
    """
    last_error = ""

    def attempt() -> T | None:
        nonlocal last_error
        try:
            return condition()
        except retry_on as error:
            last_error = f"; the last error was {type(error).__name__}: {error}"
            return None

    if result := poll(attempt, seconds, interval=interval):
        return result
    raise WaitTimeout(f"waited {seconds} s in vain for: {what}{last_error}")
