"""HTTP servers as sinks. PyFlink has no such connector."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from tusk.common.serialization import SerializationSchema, SimpleStringSchema
from tusk.common.typeinfo import TypeInformation
from tusk.datastream.connectors.base import Sink

if TYPE_CHECKING:
    from tusk._runtime.steps import Encode


class HttpSink(Sink):
    """Posts each committed record until the server accepts it. A record that is sent again has the same Idempotency-Key header.

    Without a `schema`, the records must be strings. `ca_file` names a PEM file on the machines of the cluster, with the certificates to trust.
    """

    def __init__(self, url: str, schema: SerializationSchema | None = None, *, headers: Mapping[str, str] | None = None, ca_file: str = "") -> None:
        if not url.startswith(("http://", "https://")):
            raise ValueError(f"the address of an HttpSink must begin with http:// or https://, but it is {url!r}")
        self._schema = schema or SimpleStringSchema()
        self._node = {"connector": "http", "url": url, "headers": {name: str(value) for name, value in (headers or {}).items()}, "ca_file": ca_file}

    def settings(self) -> dict[str, Any]:
        return self._node

    def encoder(self, type_info: TypeInformation) -> Encode:
        serialize = self._schema.serialize
        return lambda record: (b"", b"" + serialize(record))
