"""Descriptors of rows, in the form that Google's libraries give them: no package, and all types inside the root message."""
from __future__ import annotations

import functools
from dataclasses import dataclass

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from google.protobuf.message import Message

Field = descriptor_pb2.FieldDescriptorProto
Row = dict[str, object] | bytes  # bytes go as they are
COLOURS = {"RED": 0, "GREEN": 1, "BLUE": 7}  # the values of a field of the type "enum"
WELL_KNOWN = {
    "BoolValue": {"value": "bool"}, "BytesValue": {"value": "bytes"}, "DoubleValue": {"value": "double"}, "FloatValue": {"value": "float"},
    "Int32Value": {"value": "int32"}, "Int64Value": {"value": "int64"}, "UInt32Value": {"value": "uint32"}, "StringValue": {"value": "string"},
    "Timestamp": {"seconds": "int64", "nanos": "int32"}, "Duration": {"seconds": "int64", "nanos": "int32"},
}


@dataclass
class Repeated:
    element: str | Shape
    packed: bool = False


class Shape:
    """Shape(n="int64", at="Timestamp", tags=Repeated("string"), place=Shape(x="double")); fields are numbered from 1."""

    def __init__(self, **fields: str | Shape | Repeated) -> None:
        self.fields, self.descriptor = fields, descriptor_pb2.DescriptorProto(name="Row")
        self.describe(self.descriptor, self.descriptor)

    def describe(self, message: descriptor_pb2.DescriptorProto, root: descriptor_pb2.DescriptorProto) -> None:
        for number, (name, given) in enumerate(self.fields.items(), 1):
            field, kind = message.field.add(name=name, number=number, label=Field.LABEL_OPTIONAL), given
            if isinstance(given, Repeated):
                field.label, kind = Field.LABEL_REPEATED, given.element
                if given.packed:
                    field.options.packed = True
            if kind == "enum":
                holder = root.nested_type.add(name=f"{message.name}_{name}_E")
                holder.enum_type.add(name="Colour", value=[{"name": word, "number": value} for word, value in COLOURS.items()])
                field.type, field.type_name = Field.TYPE_ENUM, f"{holder.name}.Colour"
            elif isinstance(kind, Shape) or kind in WELL_KNOWN:
                field.type, field.type_name = Field.TYPE_MESSAGE, f"{message.name}_{name}" if isinstance(kind, Shape) else f"google_protobuf_{kind}"
                if all(nested.name != field.type_name for nested in root.nested_type):
                    (kind if isinstance(kind, Shape) else Shape(**WELL_KNOWN[kind])).describe(root.nested_type.add(name=field.type_name), root)
            else:
                field.type = Field.Type.Value(f"TYPE_{kind.upper()}")

    @functools.cached_property
    def message(self) -> type[Message]:
        pool = descriptor_pool.DescriptorPool()
        pool.Add(descriptor_pb2.FileDescriptorProto(name="row.proto", message_type=[self.descriptor]))
        return message_factory.GetMessageClass(pool.FindMessageTypeByName("Row"))

    def encode(self, row: Row) -> bytes:
        return row if isinstance(row, bytes) else self.message(**row).SerializePartialToString()
