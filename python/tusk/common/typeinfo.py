"""Declared types of records and state.

Types are optional, because every value is pickled. A declared type is checked where a record leaves its chain of operators, decides how
the record is printed, and is part of what a changed program is compared by.
"""

from __future__ import annotations

import datetime
import decimal
import math
import operator
import struct
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from tusk._unsupported import JAVA, lacking_methods, lacking_names
from tusk.common.time import Instant
from tusk.common.types import Row, make_row

_FLOAT32 = struct.Struct("f")


@lacking_methods({"get_java_type_info need_conversion to_internal_type from_internal_type": JAVA})
class TypeInformation:
    """Any value that can be pickled. The subclasses are narrower."""

    # Values of exactly this class need no conversion.
    exact_class: type | None = None

    def convert(self, value: Any) -> Any:
        """Returns the value as this type has it, or raises TypeError. None fits every type."""
        return value

    def text(self, value: Any) -> str:
        """Writes a value that is not None as Flink's print() and text sinks do."""
        return str(value)

    def stored_as(self) -> str:
        """Names the type in the check of a changed program. Types with the same Python values have the same name."""
        return "pickled"

    def _misfit(self, value: Any) -> TypeError:
        return TypeError(f"the declared type is {self!r}, but the value is {value!r:.200} of type {type(value).__name__}")

    def __repr__(self) -> str:
        return "PICKLED_BYTE_ARRAY"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, TypeInformation) and repr(self) == repr(other)

    def __hash__(self) -> int:
        return hash(repr(self))


def text_of(type_info: TypeInformation, value: Any) -> str:
    return "null" if value is None else type_info.text(value)


class BasicTypeInfo(TypeInformation):
    def __init__(self, name: str, value_class: type) -> None:
        self._name, self.value_class = name, value_class
        self.exact_class = None if name == "FLOAT" else value_class

    def convert(self, value: Any) -> Any:
        if value is None or type(value) is self.exact_class:
            return value
        if self.value_class is int and hasattr(value, "__index__"):
            return int(operator.index(value))
        if self.value_class is float and hasattr(value, "__float__"):
            return _FLOAT32.unpack(_FLOAT32.pack(value))[0] if self._name == "FLOAT" else float(value)
        if isinstance(value, self.value_class):
            return value
        raise self._misfit(value)

    def text(self, value: Any) -> str:
        if self.value_class is bool:
            return "true" if value else "false"
        return _float_text(value, self._name == "FLOAT") if self.value_class is float else str(value)

    def stored_as(self) -> str:
        return self.value_class.__name__

    def __repr__(self) -> str:
        return self._name


def _float_text(value: float, is_single: bool) -> str:
    """Follows the specification of Java's Double.toString: the fewest digits that identify the number, with an exponent outside of [1e-3, 1e7)."""
    if not math.isfinite(value):
        return "NaN" if math.isnan(value) else "Infinity" if value > 0 else "-Infinity"
    shortest = repr(value)
    if is_single:
        candidates = (f"{value:.{digits}g}" for digits in range(1, 10))
        shortest = next((text for text in candidates if abs(float(text)) < 3.4028236e38 and _FLOAT32.pack(float(text)) == _FLOAT32.pack(value)), shortest)
    if value == 0 or 1e-3 <= abs(value) < 1e7:
        return repr(float(shortest))
    mantissa, exponent = f"{decimal.Decimal(shortest).normalize():e}".split("e")
    return f"{mantissa}{'' if '.' in mantissa else '.0'}E{int(exponent)}"


class _CompositeTypeInfo(TypeInformation):
    def __init__(self, field_types: Sequence[TypeInformation]) -> None:
        self._field_types = [checked_type(field, "the type of a field") for field in field_types]
        self._exact_classes = [field.exact_class for field in self._field_types]

    def get_field_types(self) -> list[TypeInformation]:
        return self._field_types

    def _convert_fields(self, values: Sequence[Any], whole: Any) -> list[Any]:
        if len(values) != len(self._field_types):
            raise self._misfit(whole)
        return [field.convert(value) for field, value in zip(self._field_types, values, strict=True)]

    def _field_texts(self, values: Sequence[Any]) -> list[str]:
        return [text_of(field, value) for field, value in zip(self._field_types, values, strict=True)]


class TupleTypeInfo(_CompositeTypeInfo):
    def convert(self, value: Any) -> Any:
        if value is None or (type(value) is tuple and [*map(type, value)] == self._exact_classes):
            return value
        if not isinstance(value, tuple | list | Row):
            raise self._misfit(value)
        return tuple(self._convert_fields(list(value), value))

    def text(self, value: Any) -> str:
        return f"({','.join(self._field_texts(value))})"

    def stored_as(self) -> str:
        return f"tuple[{', '.join(field.stored_as() for field in self._field_types)}]"

    def __repr__(self) -> str:
        return f"TUPLE({self._field_types})"


class RowTypeInfo(_CompositeTypeInfo):
    def __init__(self, field_types: Sequence[TypeInformation], field_names: Sequence[str] | None = None) -> None:
        super().__init__(field_types)
        self._field_names = [f"f{i}" for i in range(len(field_types))] if field_names is None else list(field_names)
        if len(set(self._field_names)) != len(self._field_names) or len(self._field_names) != len(field_types):
            raise ValueError(f"a row of {len(field_types)} fields needs as many different names, but has {self._field_names}")

    def get_field_names(self) -> list[str]:
        return self._field_names

    def get_field_index(self, field_name: str) -> int:
        return self._field_names.index(field_name) if field_name in self._field_names else -1

    def convert(self, value: Any) -> Any:
        if value is None:
            return None
        kind = 0
        if isinstance(value, Row):
            values, kind = value.get_fields_by_names(self._field_names), value.get_row_kind().value
        elif isinstance(value, dict):
            values = [value.get(name) for name in self._field_names]
        elif isinstance(value, tuple | list):
            values = list(value)
        else:
            raise self._misfit(value)
        return make_row(self._field_names, self._convert_fields(values, value), kind)

    def text(self, value: Any) -> str:
        return f"{value.get_row_kind()}[{', '.join(self._field_texts(value))}]"

    def stored_as(self) -> str:
        return f"Row[{', '.join(f'{name}: {field.stored_as()}' for name, field in zip(self._field_names, self._field_types, strict=True))}]"

    def __repr__(self) -> str:
        return f"ROW_NAMED({self._field_names}, {self._field_types})"


class ListTypeInfo(TypeInformation):
    def __init__(self, element_type: TypeInformation) -> None:
        self.elem_type = checked_type(element_type, "the type of an element")

    def convert(self, value: Any) -> Any:
        if isinstance(value, str | dict) or not (value is None or hasattr(value, "__iter__")):
            raise self._misfit(value)
        return None if value is None else [self.elem_type.convert(element) for element in value]

    def text(self, value: Any) -> str:
        return f"[{', '.join(text_of(self.elem_type, element) for element in value)}]"

    def stored_as(self) -> str:
        return f"list[{self.elem_type.stored_as()}]"

    def __repr__(self) -> str:
        return f"LIST({self.elem_type!r})"


class BytesTypeInfo(TypeInformation):
    exact_class = bytes

    def convert(self, value: Any) -> Any:
        if not (value is None or isinstance(value, bytes | bytearray | memoryview | list)):
            raise self._misfit(value)
        return None if value is None else bytes(value)

    def stored_as(self) -> str:
        return "bytes"

    def __repr__(self) -> str:
        return "PRIMITIVE_ARRAY(BYTE)"


class MapTypeInfo(TypeInformation):
    def __init__(self, key_type: TypeInformation, value_type: TypeInformation) -> None:
        self.key_type, self.value_type = checked_type(key_type, "the type of a key"), checked_type(value_type, "the type of a value")

    def convert(self, value: Any) -> Any:
        if not (value is None or isinstance(value, dict)):
            raise self._misfit(value)
        return None if value is None else {self.key_type.convert(key): self.value_type.convert(item) for key, item in value.items()}

    def text(self, value: Any) -> str:
        return "{" + ", ".join(f"{text_of(self.key_type, key)}={text_of(self.value_type, item)}" for key, item in value.items()) + "}"

    def stored_as(self) -> str:
        return f"dict[{self.key_type.stored_as()}, {self.value_type.stored_as()}]"

    def __repr__(self) -> str:
        return f"MAP({self.key_type!r}, {self.value_type!r})"


PICKLED = TypeInformation()


def checked_type(type_info: TypeInformation | None, what: str) -> TypeInformation:
    """Without a declared type, any value is allowed."""
    if type_info is not None and not isinstance(type_info, TypeInformation):
        raise TypeError(f"{what} must come from Types, such as Types.STRING(), but it is {type_info!r}")
    return PICKLED if type_info is None else type_info


def _basic(name: str, value_class: type) -> Callable[[], TypeInformation]:
    return staticmethod(lambda: BasicTypeInfo(name, value_class))


class Types:
    """Makes types. All integer types are Python's int, which does not overflow. FLOAT rounds to single precision."""

    STRING = _basic("STRING", str)
    CHAR = _basic("CHAR", str)
    BOOLEAN = _basic("BOOLEAN", bool)
    BYTE = _basic("BYTE", int)
    SHORT = _basic("SHORT", int)
    INT = _basic("INT", int)
    LONG = _basic("LONG", int)
    BIG_INT = _basic("BIG_INT", int)
    FLOAT = _basic("FLOAT", float)
    DOUBLE = _basic("DOUBLE", float)
    BIG_DEC = _basic("BIG_DEC", decimal.Decimal)
    INSTANT = _basic("INSTANT", Instant)
    SQL_DATE = _basic("SQL_DATE", datetime.date)
    SQL_TIME = _basic("SQL_TIME", datetime.time)
    SQL_TIMESTAMP = _basic("SQL_TIMESTAMP", datetime.datetime)

    @staticmethod
    def PICKLED_BYTE_ARRAY() -> TypeInformation:
        return PICKLED

    @staticmethod
    def ROW(field_types: Sequence[TypeInformation]) -> RowTypeInfo:
        return RowTypeInfo(field_types)

    @staticmethod
    def ROW_NAMED(field_names: Sequence[str], field_types: Sequence[TypeInformation]) -> RowTypeInfo:
        return RowTypeInfo(field_types, field_names)

    @staticmethod
    def TUPLE(field_types: Sequence[TypeInformation]) -> TupleTypeInfo:
        return TupleTypeInfo(field_types)

    @staticmethod
    def PRIMITIVE_ARRAY(element_type: TypeInformation) -> TypeInformation:
        return BytesTypeInfo() if repr(element_type) == "BYTE" else ListTypeInfo(element_type)

    @staticmethod
    def BASIC_ARRAY(element_type: TypeInformation) -> TypeInformation:
        return ListTypeInfo(element_type)

    @staticmethod
    def OBJECT_ARRAY(element_type: TypeInformation) -> TypeInformation:
        return ListTypeInfo(element_type)

    @staticmethod
    def LIST(element_type_info: TypeInformation) -> TypeInformation:
        return ListTypeInfo(element_type_info)

    @staticmethod
    def MAP(key_type_info: TypeInformation, value_type_info: TypeInformation) -> TypeInformation:
        return MapTypeInfo(key_type_info, value_type_info)


if not TYPE_CHECKING:
    __getattr__ = lacking_names(__name__, {
        "BasicType InstantTypeInfo SqlTimeTypeInfo PrimitiveArrayTypeInfo BasicArrayTypeInfo ObjectArrayTypeInfo PickledBytesTypeInfo DateTypeInfo "
        "TimeTypeInfo TimestampTypeInfo LocalTimeTypeInfo ExternalTypeInfo": "use the methods of Types",
    })
