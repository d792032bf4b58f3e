"""How connectors turn bytes into records and back. Unlike in PyFlink, you can write subclasses of the two schemas in Python."""

from __future__ import annotations

import codecs
from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, Any

from tusk import _unsupported
from tusk.common.typeinfo import PICKLED, TypeInformation, Types


class SerializationSchema(ABC):
    @abstractmethod
    def serialize(self, element: Any) -> bytes: ...


class DeserializationSchema(ABC):
    @abstractmethod
    def deserialize(self, message: bytes) -> Any:
        """Returns the record, or None to leave the message out."""

    def get_produced_type(self) -> TypeInformation:
        return PICKLED


class SimpleStringSchema(SerializationSchema, DeserializationSchema):
    def __init__(self, charset: str = "UTF-8", *, errors: str = "strict") -> None:
        """`errors` means what it does in bytes.decode. PyFlink does not have it, and always replaces."""
        codecs.lookup_error(errors)
        self._charset, self._errors = codecs.lookup(charset).name, errors

    def serialize(self, element: Any) -> bytes:
        if not isinstance(element, str):
            raise TypeError(f"SimpleStringSchema writes strings, but the record is of type {type(element).__name__}")
        return element.encode(self._charset, self._errors)

    def deserialize(self, message: bytes) -> str:
        return message.decode(self._charset, self._errors)

    def get_produced_type(self) -> TypeInformation:
        return Types.STRING()


class ByteArraySchema(SerializationSchema, DeserializationSchema):
    def serialize(self, element: Any) -> bytes:
        if not isinstance(element, bytes | bytearray):
            raise TypeError(f"ByteArraySchema writes bytes, but the record is of type {type(element).__name__}")
        return bytes(element)

    def deserialize(self, message: bytes) -> bytes:
        return message

    def get_produced_type(self) -> TypeInformation:
        return Types.PRIMITIVE_ARRAY(Types.BYTE())


class RowFieldExtractorSchema(SerializationSchema):
    """Writes one field of a row, which must be bytes."""

    def __init__(self, field_index: int) -> None:
        self._field_index = field_index

    def serialize(self, element: Any) -> bytes:
        return ByteArraySchema().serialize(element[self._field_index])


class Encoder:
    """Writes each record of a file sink as a line of text."""

    def __init__(self, charset: str) -> None:
        self.charset = codecs.lookup(charset).name
        if "\n".encode(self.charset) != b"\n":
            raise _unsupported.UnsupportedError(f"The charset {charset} of a text file", "use one that extends ASCII, such as UTF-8")

    @staticmethod
    def simple_string_encoder(charset_name: str = "UTF-8") -> Encoder:
        return Encoder(charset_name)


if not TYPE_CHECKING:
    __getattr__ = _unsupported.lacking_names(__name__, {"BulkWriterFactory RowDataBulkWriterFactory": "write Parquet with a TableSink"})
