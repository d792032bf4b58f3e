"""A stream with every kind of state, for the test that kills it. Each line of /ledger/in is a number, which is also its event time."""

from tusk.common import Duration, Encoder, Time, Types, WatermarkStrategy
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream import (
    KeyedBroadcastProcessFunction,
    ProcessAllWindowFunction,
    StreamExecutionEnvironment,
)
from tusk.datastream.connectors.file_system import FileSink, FileSource, StreamFormat
from tusk.datastream.state import (
    ListStateDescriptor,
    MapStateDescriptor,
    ValueStateDescriptor,
)
from tusk.datastream.window import TumblingEventTimeWindows

KEYS, DELAY, WINDOW = 17, 40, 100
FACTORS = MapStateDescriptor("factors", Types.LONG(), Types.LONG())


class OwnTime(TimestampAssigner):
    def extract_timestamp(self, value, record_timestamp):
        return value


class Ledger(KeyedBroadcastProcessFunction):
    def open(self, runtime_context):
        self.count = runtime_context.get_state(ValueStateDescriptor("count", Types.LONG()))
        self.seen = runtime_context.get_list_state(ListStateDescriptor("seen", Types.LONG()))
        self.waiting = runtime_context.get_map_state(MapStateDescriptor("waiting", Types.LONG(), Types.LONG()))

    def process_broadcast_element(self, value, ctx):
        ctx.get_broadcast_state(FACTORS).put(value, value + 2)

    def process_element(self, value, ctx):
        self.count.update((self.count.value() or 0) + 1)
        self.seen.add(value)
        self.waiting.put(value + DELAY, value)
        ctx.timer_service().register_event_time_timer(value + DELAY)
        yield f"record {value} {self.count.value()} {sum(self.seen.get())}"

    def on_timer(self, timestamp, ctx):
        yield f"timer {timestamp} {self.waiting.get(timestamp) * ctx.get_broadcast_state(FACTORS).get(ctx.get_current_key())}"
        self.waiting.remove(timestamp)


class Total(ProcessAllWindowFunction):
    def process(self, context, elements):
        yield f"window {context.window().start} {sum(elements)}"


def expected(count):
    """Returns the results for the numbers below `count`, after which the watermark is `count - 2`."""
    records = [f"record {number} {number // KEYS + 1} {sum(range(number % KEYS, number + 1, KEYS))}" for number in range(count)]
    timers = [f"timer {number + DELAY} {number * (number % KEYS + 2)}" for number in range(count - 1 - DELAY)]
    windows = [f"window {start} {sum(range(start, start + WINDOW))}" for start in range(0, count - WINDOW, WINDOW)]
    return sorted(records + timers + windows)


def main():
    env = StreamExecutionEnvironment.get_execution_environment()
    source = FileSource.for_record_stream_format(StreamFormat.text_line_format(), "/ledger/in").follow().build()
    strategy = WatermarkStrategy.for_bounded_out_of_orderness(Duration.of_millis(0)).with_timestamp_assigner(OwnTime())
    numbers = env.from_source(source, WatermarkStrategy.no_watermarks(), "numbers").map(int).assign_timestamps_and_watermarks(strategy)
    entries = numbers.key_by(lambda number: number % KEYS).connect(env.from_collection(range(KEYS)).broadcast(FACTORS)).process(Ledger())
    totals = numbers.window_all(TumblingEventTimeWindows.of(Time.milliseconds(WINDOW))).process(Total())
    entries.union(totals).sink_to(FileSink.for_row_format("/ledger/out", Encoder.simple_string_encoder()).build())
    env.execute("ledger")


if __name__ == "__main__":
    main()
