"""Keys as bytes. Equal keys must have equal bytes in every process and release, which pickle does not promise (docs/developing/formats/streams.md)."""

import dataclasses
import datetime
import decimal
import enum
import importlib
import operator
import uuid
from collections.abc import Callable, Iterable
from typing import Any

from tusk.common.types import Row, make_row

# No text in UTF-8 contains this byte. A string is its own key, and all other keys begin with this byte and a letter.
_OTHER = b"\xff"

_FROM_TEXT: dict[bytes, Callable[[str], Any]] = {
    b"i": int,
    b"f": float,
    b"n": lambda text: None,
    b"?": lambda text: text == "True",
    b"D": decimal.Decimal,
    b"u": uuid.UUID,
    b"T": datetime.datetime.fromisoformat,
    b"d": datetime.date.fromisoformat,
    b"h": datetime.time.fromisoformat,
}

# These do what encode_key does, without a call of Python code.
PLAIN_ENCODERS: dict[type, Callable[[Any], bytes]] = {str: operator.methodcaller("encode", "utf-8", "surrogatepass"), int: b"\xffi%d".__mod__}


def encode_key(key: Any) -> bytes:
    kind = type(key)
    if kind is str:
        return key.encode("utf-8", "surrogatepass")
    if kind is int:
        return b"\xffi%d" % key
    if kind is tuple:
        return b"\xfft" + _join(key)
    if isinstance(key, str) and not isinstance(key, enum.Enum):
        return str.encode(key, "utf-8", "surrogatepass")
    return _OTHER + _encode_other(key)


def _join(parts: Iterable[Any]) -> bytes:
    return b"".join([b"%d:%b" % (len(part), part) for part in map(encode_key, parts)])


def _object(key: Any, parts: Iterable[Any]) -> bytes:
    return b"o" + _join([type(key).__module__, type(key).__qualname__, *parts])


def _encode_other(key: Any) -> bytes:
    if key is None:
        return b"n"
    if isinstance(key, bool):
        return b"?%r" % key
    if isinstance(key, enum.Enum):
        return _object(key, [key.value])
    if isinstance(key, float):
        return b"f%r" % (float(key) + 0.0)  # The sum turns -0.0 into 0.0.
    if isinstance(key, bytes):
        return b"b" + key
    if isinstance(key, list):
        return b"l" + _join(key)
    if isinstance(key, Row):
        return b"r" + _join([key._fields, *key])
    if isinstance(key, tuple) and hasattr(key, "_fields"):
        return _object(key, key)
    if dataclasses.is_dataclass(key) and not isinstance(key, type):
        return _object(key, [getattr(key, field.name) for field in dataclasses.fields(key)])
    if isinstance(key, decimal.Decimal):
        return _decimal(key)
    if isinstance(key, uuid.UUID):
        return b"u" + key.hex.encode()
    if isinstance(key, datetime.datetime):
        return b"T" + (key if key.tzinfo is None else key.astimezone(datetime.UTC)).isoformat().encode()
    if isinstance(key, datetime.date | datetime.time):
        return (b"d" if isinstance(key, datetime.date) else b"h") + key.isoformat().encode()
    if hasattr(key, "__index__"):
        return b"i%d" % operator.index(key)
    raise TypeError(f"a value of type {type(key).__name__} cannot be a key; use strings, numbers, bytes, dates, enums, or tuples, rows and "
                    "dataclasses of these")


def _decimal(key: decimal.Decimal) -> bytes:
    return b"D" + (f"{key.normalize(decimal.Context(prec=decimal.MAX_PREC)):f}" if key else "0").encode()


def _split(data: bytes) -> list[Any]:
    parts, at = [], 0
    while at < len(data):
        begin = data.index(b":", at) + 1
        at = begin + int(data[at:begin - 1])
        parts.append(decode_key(data[begin:at]))
    return parts


def _decode_object(module: str, name: str, *parts: Any) -> Any:
    cls = operator.attrgetter(name)(importlib.import_module(module))
    if issubclass(cls, enum.Enum | tuple):
        return cls(*parts)
    key = object.__new__(cls)
    for field, part in zip(dataclasses.fields(cls), parts, strict=True):
        object.__setattr__(key, field.name, part)
    return key


def decode_key(data: bytes) -> Any:
    if data[:1] != _OTHER:
        return data.decode("utf-8", "surrogatepass")
    letter, rest = data[1:2], data[2:]
    if letter in _FROM_TEXT:
        return _FROM_TEXT[letter](rest.decode())
    if letter == b"b":
        return rest
    parts = _split(rest)
    if letter == b"o":
        return _decode_object(*parts)
    if letter == b"r":
        return make_row(parts[0], parts[1:])
    return tuple(parts) if letter == b"t" else parts
