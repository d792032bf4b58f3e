"""The reduce functions of sum, min, max, min_by and max_by."""

import copy
import operator
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from tusk.common.types import Row, RowKind
from tusk.datastream.functions import ReduceFunction


@dataclass
class FieldAggregate(ReduceFunction):
    """Combines one field. The other fields are those of the first record or, with `chooses_record`, of the record whose field wins."""

    combine: Callable[[Any, Any], Any]
    position: int | str
    chooses_record: bool = False

    def as_insert(self, value: Any) -> Any:
        """Turns a row of a change feed into an insert that has the same effect."""
        if not isinstance(value, Row) or value.get_row_kind() == RowKind.INSERT:
            return value
        row = copy.copy(value)
        row.set_row_kind(RowKind.INSERT)
        if value.get_row_kind() == RowKind.UPDATE_AFTER:
            return row
        if self.combine is not operator.add:
            raise ValueError(f"a minimum or maximum cannot take back a row of the kind {value.get_row_kind().name}; use a continuous view")
        row[self.position] = -row[self.position]
        return row

    def reduce(self, value1: Any, value2: Any) -> Any:
        if not isinstance(value1, tuple | list | Row | dict):
            if self.position != 0:
                raise TypeError(f"a record of type {type(value1).__name__} has no field {self.position!r}")
            return self.combine(value1, value2)
        fields: Any = list(value1) if isinstance(value1, tuple) else value1
        combined = self.combine(fields[self.position], value2[self.position])
        if self.chooses_record:
            return value1 if combined is fields[self.position] else value2
        fields[self.position] = combined
        return tuple(fields) if isinstance(value1, tuple) else fields
