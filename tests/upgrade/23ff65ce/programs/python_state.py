"""A stream with keyed state, timers and windows. It is written against the package of the release 23ff65ce and made the state in that release's
stored clusters, so it must not be changed to follow the API.

It follows the lines "KEY SECONDS VALUE" in the folder /python/events, and writes to the folder /python/results and the table python_sums.
"""
from typing import NamedTuple

from tusk.common import Encoder, Row, Time, Types, WatermarkStrategy
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream import KeyedProcessFunction, StreamExecutionEnvironment
from tusk.datastream.connectors.file_system import FileSink, FileSource, StreamFormat
from tusk.datastream.connectors.table import TableSink
from tusk.datastream.state import (
    ListStateDescriptor,
    MapStateDescriptor,
    ReducingStateDescriptor,
    ValueStateDescriptor,
)
from tusk.datastream.window import EventTimeSessionWindows, TumblingEventTimeWindows


class Event(NamedTuple):
    key: str
    seconds: int
    value: int


def parse_event(line):
    key, seconds, value = line.split()
    return Event(key, int(seconds), int(value))


def add_events(a, b):
    return Event(a.key, min(a.seconds, b.seconds), a.value + b.value)


class EventTime(TimestampAssigner):
    def extract_timestamp(self, value, record_timestamp):
        return value.seconds * 1000


class DescribeState(KeyedProcessFunction):
    """Describes all the state of a key after each of its events, and sets a timer 100 s after its first event."""

    def open(self, runtime_context):
        self.first = runtime_context.get_state(ValueStateDescriptor("first", Types.PICKLED_BYTE_ARRAY()))
        self.values = runtime_context.get_list_state(ListStateDescriptor("values", Types.LONG()))
        self.occurrences = runtime_context.get_map_state(MapStateDescriptor("occurrences", Types.LONG(), Types.LONG()))
        self.largest = runtime_context.get_reducing_state(ReducingStateDescriptor("largest", max, Types.LONG()))

    def process_element(self, value, ctx):
        if self.first.value() is None:
            self.first.update(value)
            ctx.timer_service().register_event_time_timer(ctx.timestamp() + 100_000)
        self.values.add(value.value)
        self.occurrences.put(value.value, (self.occurrences.get(value.value) or 0) + 1)
        self.largest.add(value.value)
        yield (f"state {value.key} {value.seconds} first={self.first.value().seconds} largest={self.largest.get()} values={list(self.values)} "
               f"occurrences={sorted(self.occurrences.items())}")

    def on_timer(self, timestamp, ctx):
        yield f"timer {ctx.get_current_key()} {timestamp // 1000}"


def write(lines):
    lines.sink_to(FileSink.for_row_format("/python/results", Encoder.simple_string_encoder()).build())


def sum_in(keyed, name, windows):
    write(keyed.window(windows).reduce(add_events).uid(name).map(lambda total: f"{name} {total.key} {total.seconds} sum={total.value}"))


env = StreamExecutionEnvironment.get_execution_environment()
files = FileSource.for_record_stream_format(StreamFormat.text_line_format(), "/python/events").follow().build()
events = env.from_source(files, WatermarkStrategy.no_watermarks(), "events").map(parse_event)
events = events.assign_timestamps_and_watermarks(WatermarkStrategy.for_monotonous_timestamps().with_timestamp_assigner(EventTime()))
by_key = events.key_by(lambda event: event.key, Types.STRING())
write(by_key.process(DescribeState()))
sum_in(by_key, "tumbling", TumblingEventTimeWindows.of(Time.minutes(1)))
sum_in(by_key, "session", EventTimeSessionWindows.with_gap(Time.seconds(45)))
sums = events.map(lambda event: Row(name=event.key, total=event.value)).key_by(lambda row: row.name).sum("total")
sums.sink_to(TableSink("python_sums", ["name", "total"], upsert_key=["name"]))
env.execute("python_state")
