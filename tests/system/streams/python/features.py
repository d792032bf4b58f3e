"""Operators and types that the exercises do not use. The suite runs this file on PyFlink too, with `pyflink` in the imports."""

import asyncio
import decimal
import random

from connectors import write
from tusk.common import Row, Time, Types, WatermarkStrategy
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream import (
    AggregateFunction,
    AsyncDataStream,
    AsyncFunction,
    CoMapFunction,
    KeyedCoProcessFunction,
    KeyedProcessFunction,
    ProcessWindowFunction,
    StreamExecutionEnvironment,
    WindowFunction,
)
from tusk.datastream.functions import ProcessAllWindowFunction
from tusk.datastream.state import (
    AggregatingStateDescriptor,
    ReducingStateDescriptor,
    ValueStateDescriptor,
)
from tusk.datastream.window import (
    CountTrigger,
    EventTimeSessionWindows,
    GlobalWindows,
    PurgingTrigger,
    SessionWindowTimeGapExtractor,
    TumblingEventTimeWindows,
)

READING = Types.TUPLE([Types.STRING(), Types.INT(), Types.LONG()])


class LastField(TimestampAssigner):
    def extract_timestamp(self, value, record_timestamp):
        return value[2]


class GapByValue(SessionWindowTimeGapExtractor):
    def extract(self, element):
        return 5 + element[1] * 3


class Values(WindowFunction):
    def apply(self, key, window, inputs):
        return [(key, [reading[1] for reading in inputs])]


class Bounds(ProcessWindowFunction):
    def process(self, key, context, elements):
        yield key, context.window().start, context.window().end, len(list(elements))


class Total(ProcessAllWindowFunction):
    def process(self, context, elements):
        yield context.window().start, sum(reading[1] for reading in elements)


class Mean(AggregateFunction):
    def create_accumulator(self):
        return 0, 0

    def add(self, value, accumulator):
        return accumulator[0] + value, accumulator[1] + 1

    def get_result(self, accumulator):
        return accumulator[0] / accumulator[1]

    def merge(self, acc_a, acc_b):
        return acc_a[0] + acc_b[0], acc_a[1] + acc_b[1]


class Statistics(KeyedProcessFunction):
    def open(self, runtime_context):
        self.highest = runtime_context.get_reducing_state(ReducingStateDescriptor("highest", max, Types.INT()))
        self.mean = runtime_context.get_aggregating_state(AggregatingStateDescriptor("mean", Mean(), Types.PICKLED_BYTE_ARRAY()))

    def process_element(self, value, ctx):
        self.highest.add(value[1])
        self.mean.add(value[1])
        yield ctx.get_current_key(), ctx.timestamp(), self.highest.get(), self.mean.get()


class Balance(KeyedCoProcessFunction):
    def open(self, runtime_context):
        self.balance = runtime_context.get_state(ValueStateDescriptor("balance", Types.LONG()))

    def add(self, amount, ctx):
        self.balance.update((self.balance.value() or 0) + amount)
        ctx.timer_service().register_event_time_timer(10_000)

    def process_element1(self, value, ctx):
        self.add(value[1], ctx)

    def process_element2(self, value, ctx):
        self.add(-value[1], ctx)

    def on_timer(self, timestamp, ctx):
        yield ctx.get_current_key(), timestamp, self.balance.value()


class Sides(CoMapFunction):
    def map1(self, value):
        return "even", value[2]

    def map2(self, value):
        return "odd", value[2]


class Square(AsyncFunction):
    async def async_invoke(self, value):
        await asyncio.sleep(0.001 * (value[1] % 3))
        return [f"{value[2]}:{value[1] ** 2}"]


def readings():
    chance = random.Random(2)
    return [(chance.choice("abc"), chance.randrange(10), number * 7 + chance.randrange(7)) for number in range(24)]


def define_keyed(keyed):
    for name in ("sum", "min", "max", "min_by", "max_by"):
        write(getattr(keyed, name)(1), name)
    write(keyed.process(Statistics()), "statistics")
    write(keyed.count_window(3).apply(Values()), "counted")
    write(keyed.count_window(3, 2).apply(Values()), "counted sliding")
    write(keyed.window(GlobalWindows.create()).trigger(PurgingTrigger.of(CountTrigger.of(4))).apply(Values()), "purged")
    write(keyed.window(EventTimeSessionWindows.with_dynamic_gap(GapByValue())).process(Bounds()), "dynamic sessions")
    write(keyed.window(TumblingEventTimeWindows.of(Time.milliseconds(50), Time.milliseconds(10))).process(Bounds()), "offset")


def define_printed(env):
    env.from_collection([("a", 1, 2.5, True), ("b", -1, 1e10, False)], Types.TUPLE([Types.STRING(), Types.INT(), Types.DOUBLE(), Types.BOOLEAN()])).print("tuple")
    env.from_collection([Row(1, "x"), Row(2, None)], Types.ROW_NAMED(["id", "name"], [Types.INT(), Types.STRING()])).print("row")
    numbers = env.from_collection([1, 3], Types.INT())
    numbers.map(lambda number: number / 10, Types.FLOAT()).print("float")
    numbers.map(lambda number: decimal.Decimal(number) / 8, Types.BIG_DEC()).print("decimal")
    numbers.map(lambda number: [number, 2], Types.LIST(Types.INT())).print("list")
    numbers.map(lambda number: {"n": number}, Types.MAP(Types.STRING(), Types.INT())).print("map")


def main():
    env = StreamExecutionEnvironment.get_execution_environment()
    env.set_parallelism(1)
    strategy = WatermarkStrategy.for_monotonous_timestamps().with_timestamp_assigner(LastField())
    stream = env.from_collection(readings(), READING).assign_timestamps_and_watermarks(strategy)
    define_keyed(stream.key_by(lambda reading: reading[0], Types.STRING()))
    even, odd = stream.filter(lambda reading: reading[2] % 2 == 0), stream.filter(lambda reading: reading[2] % 2 == 1)
    write(even.connect(odd).map(Sides()), "sides")
    write(even.connect(odd).key_by(lambda reading: reading[0], lambda reading: reading[0]).process(Balance()), "balance")
    write(even.union(odd).window_all(TumblingEventTimeWindows.of(Time.milliseconds(40))).process(Total()), "total")
    write(AsyncDataStream.ordered_wait(stream, Square(), Time.seconds(60), 5, Types.STRING()), "square")
    define_printed(env)
    env.execute("features")


if __name__ == "__main__":
    main()
