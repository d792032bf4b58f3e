"""Tables of a PostgreSQL server. This takes the place of PyFlink's JdbcSink."""

from collections.abc import Sequence
from typing import Any

from tusk.datastream.connectors._rows import RowSink


class PostgresSink(RowSink):
    """Writes records as TableSink does, exactly once. `connection` is a connection string or URI of libpq.

    `upsert_key` must be the columns of a unique index. The sink records its last batch in `progress_table`, by default tusk_stream_progress.
    """

    def __init__(self, connection: str, table: str, columns: Sequence[str], *, upsert_key: Sequence[str] = (), progress_table: str = "") -> None:
        super().__init__("postgres", table, columns, upsert_key)
        self._connection, self._progress_table = connection, progress_table

    def settings(self) -> dict[str, Any]:
        return super().settings() | {"connection": self._connection, "progress_table": self._progress_table}
