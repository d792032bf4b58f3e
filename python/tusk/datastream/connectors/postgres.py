"""A table of a PostgreSQL server."""

from collections.abc import Sequence
from typing import Any

from tusk.datastream.connectors._rows import RowSink


class PostgresSink(RowSink):
    """Writes each batch in one transaction, exactly once. `connection` is a libpq connection string. Records are as for TableSink."""

    def __init__(self, connection: str, table: str, columns: Sequence[str], *, upsert_key: Sequence[str] = ()) -> None:
        super().__init__("postgres", table, columns, upsert_key)
        self._connection = connection

    def settings(self) -> dict[str, Any]:
        return super().settings() | {"connection": self._connection}
