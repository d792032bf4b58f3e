"""Reports an exception of the user's code with its traceback and the record."""

import os
import traceback
from typing import Any

_PACKAGE = os.path.dirname(os.path.dirname(__file__)) + os.sep
_LONGEST_RECORD = 1000
_MOST_FRAMES = 30
_LONGEST_TRACEBACK = 8000


class FunctionFailure(BaseException):
    """Carries the finished report. It is no Exception, so that the operators earlier in the chain do not report it again."""


def _shown(value: Any) -> str:
    try:
        has_repr = type(value).__repr__ is not object.__repr__
        text = repr(value) if has_repr or not hasattr(value, "__dict__") else f"{type(value).__name__}({vars(value)})"
    except Exception:  # noqa: BLE001  A broken __repr__ must not hide the first error.
        text = f"an object of type {type(value).__name__}"
    return text if len(text) <= _LONGEST_RECORD else text[:_LONGEST_RECORD] + "..."


def traceback_text(error: BaseException) -> str:
    """Leaves out the frames of this package."""
    report = traceback.TracebackException.from_exception(error)
    report.stack[:] = [frame for frame in report.stack if not frame.filename.startswith(_PACKAGE)][-_MOST_FRAMES:]
    text = "".join(report.format()).rstrip()
    half = _LONGEST_TRACEBACK // 2
    return text if len(text) <= _LONGEST_TRACEBACK else f"{text[:half]}\n...\n{text[-half:]}"


def failure(error: BaseException, operator: str, occasion: str, value: Any) -> FunctionFailure:
    return FunctionFailure(f"{operator} failed {occasion} {_shown(value)}\n{traceback_text(error)}\n")


def record_failure(error: BaseException, operator: str, record: Any) -> FunctionFailure:
    return failure(error, operator, "on the record", record)
