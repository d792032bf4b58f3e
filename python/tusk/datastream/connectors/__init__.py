"""Sources and sinks. The task reads and writes the bytes; Python only decodes and encodes them."""

from typing import TYPE_CHECKING

from tusk import _unsupported
from tusk.datastream.connectors.base import DeliveryGuarantee, Sink, Source
from tusk.datastream.connectors.file_system import (
    BucketAssigner,
    FileSink,
    FileSource,
    FileSourceBuilder,
    RollingPolicy,
    StreamFormat,
)
from tusk.datastream.connectors.kafka import KafkaSource
from tusk.datastream.connectors.number_seq import NumberSequenceSource

__all__ = [
    "BucketAssigner", "DeliveryGuarantee", "FileSink", "FileSource", "FileSourceBuilder", "KafkaSource", "NumberSequenceSource", "RollingPolicy", "Sink",
    "Source", "StreamFormat",
]

if not TYPE_CHECKING:
    __getattr__ = _unsupported.lacking_names(__name__, {
        "FileEnumeratorProvider FileSplitAssignerProvider OutputFileConfig StreamingFileSink": "use FileSource and FileSink without it",
        "FlinkKafkaConsumer FlinkKafkaProducer Semantic DynamicKafkaSource": "use KafkaSource and KafkaSink",
        "JdbcSink JdbcConnectionOptions JdbcExecutionOptions PulsarSource PulsarSourceBuilder StartCursor StopCursor RMQSource RMQSink "
        "RMQConnectionConfig": _unsupported.CONNECTORS,
    })
