"""For tests/system/streams/kafka: copies a topic of numbers with their keys, and writes how many records each key has had. usage: copy_topic.py SERVERS TOPIC"""

import sys

from tusk.common import SerializationSchema, SimpleStringSchema, WatermarkStrategy
from tusk.datastream import StreamExecutionEnvironment
from tusk.datastream.connectors.kafka import (
    KafkaRecordSerializationSchema,
    KafkaSink,
    KafkaSource,
)

# As in tests/system/streams/kafka/Topics.java.
KEYS = 97
servers, topic = sys.argv[1:]


class Field(SerializationSchema):
    def __init__(self, position):
        self.position = position

    def serialize(self, element):
        return str(element[self.position]).encode()


def sink(name):
    records = KafkaRecordSerializationSchema.builder().set_topic(name).set_key_serialization_schema(Field(0)).set_value_serialization_schema(Field(1))
    return KafkaSink.builder().set_bootstrap_servers(servers).set_transactional_id_prefix("python-").set_record_serializer(records.build()).build()


env = StreamExecutionEnvironment.get_execution_environment()
source = KafkaSource.builder().set_bootstrap_servers(servers).set_topics(topic).set_value_only_deserializer(SimpleStringSchema()).build()
pairs = env.from_source(source, WatermarkStrategy.for_monotonous_timestamps(), topic).map(lambda number: (f"key {int(number) % KEYS}", number))
pairs.sink_to(sink(f"{topic}-copy"))
pairs.map(lambda pair: (pair[0], 1)).key_by(lambda pair: pair[0]).sum(1).sink_to(sink(f"{topic}-copy-counts"))
env.execute()
