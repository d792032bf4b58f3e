"""Sources that need no other system. One task reads each of them, in order."""

from __future__ import annotations

import zlib
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any

from tusk._runtime.keys import encode_key
from tusk._runtime.steps import copy_of
from tusk.common.typeinfo import TypeInformation, Types
from tusk.datastream.connectors.base import Source

if TYPE_CHECKING:
    from tusk._runtime.heads import Decode


class _Indexed(Source):
    """The task counts from 0, and the worker looks up the record of each number."""

    def __init__(self, records: Sequence[Any], count: int, type_info: TypeInformation, definition: str) -> None:
        self._records, self._count, self._type, self._definition = records, count, type_info, definition

    def settings(self) -> list[dict[str, Any]]:
        return [{"connector": "numbers", "count": self._count, "definition": self._definition}]

    def decoder(self) -> Decode:
        records = self._records
        return lambda keys, numbers: map(records.__getitem__, map(int, numbers))

    def produced_type(self) -> TypeInformation:
        return self._type


class NumberSequenceSource(_Indexed):
    """The numbers from `start` to `end`, both included."""

    def __init__(self, start: int, end: int) -> None:
        if start > end:
            raise ValueError(f"a NumberSequenceSource cannot begin at {start} and end at {end}")
        super().__init__(range(start, end + 1), min(end - start + 1, 2**63 - 1), Types.LONG(), f"the numbers from {start} to {end}")


def _checksum(records: list[Any]) -> str:
    """Only values that could be keys have bytes that are the same in every process."""
    try:
        return f" with the checksum {zlib.crc32(encode_key(records)):08x}"
    except TypeError:
        return ""


class CollectionSource(_Indexed):
    def __init__(self, records: Iterable[Any], type_info: TypeInformation) -> None:
        converted = [type_info.convert(record) for record in records]
        super().__init__(converted, len(converted), type_info, f"a collection of {len(converted)} records{_checksum(converted)}")

    def decoder(self) -> Decode:
        records = self._records
        # A collection may hold one object several times, and a function may change it.
        return lambda keys, numbers: (copy_of(records[int(number)]) for number in numbers)
