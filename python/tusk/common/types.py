"""Rows: records whose fields have positions and may have names."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from enum import Enum
from typing import Any

from tusk._unsupported import JAVA, lacking_methods


@lacking_methods({"to_j_row_kind": JAVA})
class RowKind(Enum):
    """What a row of a change feed means."""

    INSERT = 0
    UPDATE_BEFORE = 1
    UPDATE_AFTER = 2
    DELETE = 3

    def __str__(self) -> str:
        return ("+I", "-U", "+U", "-D")[self.value]


class Row:
    """`Row(1, "a")` has positions only. `Row(id=1, name="a")` also has `row["id"]` and `row.id`. `Row("id", "name")(1, "a")` is the same."""

    __slots__ = ("_fields", "_row_kind", "_values")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        if args and kwargs:
            raise ValueError("a Row takes its fields either by position or by name, not both")
        self._values: list[Any] = list(kwargs.values() if kwargs else args)
        self._fields: list[str] | None = list(kwargs) if kwargs else None
        self._row_kind = RowKind.INSERT

    @staticmethod
    def of_kind(row_kind: RowKind, *args: Any, **kwargs: Any) -> Row:
        row = Row(*args, **kwargs)
        row._row_kind = row_kind
        return row

    def get_row_kind(self) -> RowKind:
        return self._row_kind

    def set_row_kind(self, row_kind: RowKind) -> None:
        self._row_kind = row_kind

    def set_field_names(self, field_names: Sequence[str]) -> None:
        self._fields = list(field_names)

    def get_fields_by_names(self, names: Sequence[str]) -> list[Any]:
        """Returns the values in the order of `names`. A row without names is taken to have that order."""
        if self._fields is None or self._fields == names:
            return self._values
        return [self._values[self._position(name)] for name in names]

    def as_dict(self, recursive: bool = False) -> dict[str, Any]:
        if self._fields is None:
            raise TypeError(f"{self!r} has no field names, so it cannot become a dict")
        return dict(zip(self._fields, map(_plain, self._values) if recursive else self._values, strict=False))

    def _position(self, name: str) -> int:
        if self._fields is None or name not in self._fields:
            raise ValueError(f"{self!r} has no field {name!r}")
        return self._fields.index(name)

    def __call__(self, *values: Any) -> Row:
        if len(values) > len(self._values):
            raise ValueError(f"{len(values)} values do not fit the fields {self._values}")
        return make_row(self._values, list(values), self._row_kind.value)

    def __getitem__(self, item: int | slice | str) -> Any:
        return self._values[self._position(item) if isinstance(item, str) else item]

    def __setitem__(self, item: int | slice | str, value: Any) -> None:
        self._values[self._position(item) if isinstance(item, str) else item] = value

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or self._fields is None or name not in self._fields:
            raise AttributeError(f"the row has no field {name!r}")
        return self._values[self._fields.index(name)]

    def __contains__(self, item: Any) -> bool:
        return item in (self._values if self._fields is None else self._fields)

    def __iter__(self) -> Iterator[Any]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Row) or self._row_kind != other._row_kind or (self._fields is None) != (other._fields is None):
            return False
        return self._values == other._values if self._fields is None else self.as_dict() == other.as_dict()

    def __hash__(self) -> int:
        return hash(tuple(self._values) if self._fields is None else frozenset(self.as_dict().items()))

    def __reduce__(self) -> tuple[Any, ...]:
        return make_row, (self._fields, self._values, self._row_kind.value)

    def __copy__(self) -> Row:
        return make_row(self._fields, list(self._values), self._row_kind.value)

    def __repr__(self) -> str:
        if self._fields is None:
            return f"<Row({', '.join(map(repr, self._values))})>"
        return f"Row({', '.join(f'{name}={value!r}' for name, value in self.as_dict().items())})"


_KINDS = tuple(RowKind)


def make_row(fields: list[str] | None, values: list[Any], kind: int = 0) -> Row:
    """Stored state refers to this function by its name."""
    row = Row.__new__(Row)
    row._fields, row._values, row._row_kind = fields, values, _KINDS[kind]
    return row


def _plain(value: Any) -> Any:
    if isinstance(value, Row):
        return value.as_dict(True)
    if isinstance(value, list):
        return [_plain(item) for item in value]
    return {key: _plain(item) for key, item in value.items()} if isinstance(value, dict) else value
