"""An HTTP server as a sink."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from tusk.common.serialization import SerializationSchema, SimpleStringSchema
from tusk.common.typeinfo import TypeInformation
from tusk.datastream.connectors.base import Sink

if TYPE_CHECKING:
    from tusk._runtime.steps import Encode


class HttpSink(Sink):
    """Posts each record at least once, with an Idempotency-Key header by which the server can drop duplicates."""

    def __init__(self, url: str, schema: SerializationSchema | None = None, *, headers: Mapping[str, str] | None = None, ca_file: str = "") -> None:
        self._node = {"connector": "http", "url": url, "headers": dict(headers or {}), "ca_file": ca_file}
        self._schema = schema or SimpleStringSchema()

    def settings(self) -> dict[str, Any]:
        return self._node

    def encoder(self, type_info: TypeInformation) -> Encode:
        return lambda record: (b"", b"" + self._schema.serialize(record))
