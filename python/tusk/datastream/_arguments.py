"""Checks the functions that the API is given, and names them."""

import difflib
from typing import Any

from tusk._runtime.steps import Call

_CALLBACKS = ("open", "close", "on_timer", "timeout", "clear")


def name_of(function: Any) -> str:
    return getattr(function, "__name__", type(function).__name__)


def checked(function: Any, operation: str, *kinds: type) -> Any:
    """Also catches a misspelt optional method, such as onTimer, which would otherwise never be called."""
    if not isinstance(function, kinds):
        hint = "; pass an object of the class" if isinstance(function, type) else ""
        raise TypeError(f"{operation} takes a {' or a '.join(kind.__name__ for kind in kinds)} here, but it has got {function!r}{hint}")
    for callback in _CALLBACKS:
        inherited = next((getattr(kind, callback) for kind in kinds if hasattr(kind, callback) and isinstance(function, kind)), None)
        if inherited is None or getattr(type(function), callback) is not inherited:
            continue
        for name in dir(function):
            if name != callback and name[0] != "_" and difflib.SequenceMatcher(None, name.lower(), callback).ratio() > 0.92:
                raise TypeError(f"{name_of(function)} has a method {name}, which is never called; did you mean {callback}?")
    return function


def call_of(function: Any, operation: str, kind: type, method: str) -> Call:
    """Takes an object of `kind`, or any callable."""
    if callable(function) and not isinstance(function, kind) and not (isinstance(function, type) and issubclass(function, kind)):
        return Call(function)
    return Call(checked(function, operation, kind), method)
