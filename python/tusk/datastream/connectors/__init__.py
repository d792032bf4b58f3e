"""Sources and sinks. The task reads and writes the bytes; Python only decodes and encodes them."""

from tusk.datastream.connectors.base import DeliveryGuarantee, Sink, Source

__all__ = ["DeliveryGuarantee", "Sink", "Source"]
