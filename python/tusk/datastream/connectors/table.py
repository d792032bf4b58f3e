"""Tusk's SQL tables. PyFlink has no such connectors."""

from __future__ import annotations

import datetime
import decimal
import struct
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from tusk.common.typeinfo import RowTypeInfo, TypeInformation
from tusk.common.types import Row, make_row
from tusk.datastream.connectors._rows import CHANGE_TYPE, CHANGE_TYPES, RowSink
from tusk.datastream.connectors.base import Source
from tusk.errors import UnsupportedError

if TYPE_CHECKING:
    from tusk._runtime.heads import Decode

_EPOCH = datetime.datetime.fromisoformat("2000-01-01")


def _integer(data: bytes) -> int:
    return int.from_bytes(data, "big", signed=True)


# For each type, the kind of field that the task reads, and how PostgreSQL's binary form of it is decoded.
_FIELDS: dict[str, tuple[str, Callable[[bytes], Any]]] = {
    "BOOLEAN": ("boolean", lambda data: data != b"\0"),
    "SHORT": ("smallint", _integer),
    "INT": ("integer", _integer),
    "LONG": ("bigint", _integer),
    "FLOAT": ("real", lambda data: struct.unpack(">f", data)[0]),
    "DOUBLE": ("double", lambda data: struct.unpack(">d", data)[0]),
    "STRING": ("text", bytes.decode),
    "BIG_DEC": ("text", lambda data: decimal.Decimal(data.decode())),
    "SQL_DATE": ("date", lambda data: _EPOCH.date() + datetime.timedelta(days=_integer(data))),
    "SQL_TIMESTAMP": ("timestamp", lambda data: _EPOCH + datetime.timedelta(microseconds=_integer(data))),
}


class TableSource(Source):
    """Delivers the rows of a table, and then each row that is added. `row_type` names the columns to read.

    With `change_feed`, it also delivers updates and deletions, and `get_row_kind()` tells them apart.
    """

    def __init__(self, table: str, row_type: RowTypeInfo, *, only_new: bool = False, skip_changes: bool = False, change_feed: bool = False) -> None:
        if not isinstance(row_type, RowTypeInfo):
            raise TypeError(f"a TableSource needs a type from Types.ROW_NAMED, but it has {row_type!r}")
        self._type, self._is_change_feed = row_type, change_feed
        self._columns = dict(zip(row_type.get_field_names(), map(repr, row_type.get_field_types()), strict=True))
        for name, type_name in self._columns.items():
            if type_name not in _FIELDS:
                raise UnsupportedError(f"The type {type_name} of the column {name}", f"a TableSource reads {', '.join(_FIELDS)}")
        if change_feed:
            self._columns.setdefault(CHANGE_TYPE, "STRING")
        self._node = {"connector": "table", "table": table, "only_new": only_new, "skip_changes": skip_changes, "change_feed": change_feed,
                      "fields": [[name, _FIELDS[type_name][0]] for name, type_name in self._columns.items()]}

    def settings(self) -> list[dict[str, Any]]:
        return [self._node]

    def produced_type(self) -> TypeInformation:
        return self._type

    def decoder(self) -> Decode:
        names, type_names = self._type.get_field_names(), list(self._columns.values())
        kind_position = list(self._columns).index(CHANGE_TYPE) if self._is_change_feed else None
        kinds = {text: kind.value for kind, text in CHANGE_TYPES.items()}

        def decode(row: bytes) -> Row:
            values = _read_fields(type_names, row)
            return make_row(names, values[:len(names)], 0 if kind_position is None else kinds[values[kind_position]])

        return lambda keys, rows: map(decode, rows)


def _read_fields(type_names: list[str], row: bytes) -> list[Any]:
    """Each field is a length of four bytes, which is -1 for NULL, and that many bytes."""
    values, at = [], 0
    for type_name in type_names:
        size = _integer(row[at:at + 4])
        values.append(None if size < 0 else _FIELDS[type_name][1](row[at + 4:at + 4 + size]))
        at += 4 + max(size, 0)
    return values


class TableSink(RowSink):
    """Writes to a table, exactly once. With `upsert_key`, the last row of each key wins, and a Row of the kind DELETE removes it.

    A record is a tuple in the order of `columns`, or a Row, dict, named tuple or dataclass with these names.
    """

    def __init__(self, table: str, columns: Sequence[str], *, upsert_key: Sequence[str] = ()) -> None:
        super().__init__("table", table, columns, upsert_key)
