"""Flink's four training exercises, and windows of other kinds. The suite runs this file on PyFlink too, with `pyflink` in the imports."""

import random
from dataclasses import dataclass

from connectors import write
from tusk.common import Duration, Time, Types, WatermarkStrategy
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream import (
    AggregateFunction,
    CoFlatMapFunction,
    KeyedProcessFunction,
    OutputTag,
    ProcessWindowFunction,
    StreamExecutionEnvironment,
)
from tusk.datastream.state import (
    ListStateDescriptor,
    MapStateDescriptor,
    ValueStateDescriptor,
)
from tusk.datastream.window import (
    EventTimeSessionWindows,
    SlidingEventTimeWindows,
    TumblingEventTimeWindows,
)

TWO_HOURS = 7_200_000
REPEATS = OutputTag("repeats")


@dataclass
class Ride:
    id: int
    is_start: bool
    at: int
    longitude: float


@dataclass
class Fare:
    id: int
    driver: int
    at: int
    tip: int


class ByField(TimestampAssigner):
    def extract_timestamp(self, value, record_timestamp):
        return value.at


class PairRideAndFare(CoFlatMapFunction):
    def open(self, runtime_context):
        self.ride = runtime_context.get_state(ValueStateDescriptor("ride", Types.PICKLED_BYTE_ARRAY()))
        self.fare = runtime_context.get_state(ValueStateDescriptor("fare", Types.PICKLED_BYTE_ARRAY()))

    def flat_map1(self, value):
        if (fare := self.fare.value()) is None:
            self.ride.update(value)
        else:
            self.fare.clear()
            yield value.id, value.at, fare.tip

    def flat_map2(self, value):
        if (ride := self.ride.value()) is None:
            self.fare.update(value)
        else:
            self.ride.clear()
            yield ride.id, ride.at, value.tip


class SumTips(AggregateFunction):
    def create_accumulator(self):
        return 0

    def add(self, value, accumulator):
        return accumulator + value.tip

    def get_result(self, accumulator):
        return accumulator

    def merge(self, acc_a, acc_b):
        return acc_a + acc_b


class WithWindow(ProcessWindowFunction):
    def process(self, key, context, elements):
        yield context.window().end, key, sum(getattr(element, "tip", element) for element in elements)


class LongRides(KeyedProcessFunction):
    def open(self, runtime_context):
        self.first = runtime_context.get_state(ValueStateDescriptor("first", Types.PICKLED_BYTE_ARRAY()))

    def process_element(self, value, ctx):
        if (first := self.first.value()) is None:
            self.first.update(value)
            if value.is_start:
                ctx.timer_service().register_event_time_timer(value.at + TWO_HOURS)
            return
        start, end = (value, first) if value.is_start else (first, value)
        ctx.timer_service().delete_event_time_timer(start.at + TWO_HOURS)
        self.first.clear()
        if end.at - start.at > TWO_HOURS:
            yield value.id

    def on_timer(self, timestamp, ctx):
        self.first.clear()
        yield ctx.get_current_key()


class TipHistory(KeyedProcessFunction):
    def open(self, runtime_context):
        self.tips = runtime_context.get_list_state(ListStateDescriptor("tips", Types.LONG()))
        self.seen = runtime_context.get_map_state(MapStateDescriptor("seen", Types.LONG(), Types.LONG()))

    def process_element(self, value, ctx):
        self.tips.add(value.tip)
        self.seen.put(value.tip, (self.seen.get(value.tip) or 0) + 1)
        if self.seen.get(value.tip) > 1:
            yield REPEATS, value.id
        yield value.id, sum(self.tips.get()), len(list(self.seen.keys()))


def taxi_data():
    chance = random.Random(1)
    rides, fares = [], []
    for number in range(150):
        start, longitude = number * 240_000, chance.uniform(-74.2, -73.7)
        rides.append(Ride(number, True, start, longitude))
        if chance.random() < 0.95:
            rides.append(Ride(number, False, start + chance.randrange(1, 9_000_000), longitude))
        fares.append(Fare(number, chance.randrange(5), start, chance.randrange(40)))
    return sorted(rides, key=lambda ride: ride.at + chance.randrange(60_000)), fares


def main():
    env = StreamExecutionEnvironment.get_execution_environment()
    env.set_parallelism(1)
    strategy = WatermarkStrategy.for_bounded_out_of_orderness(Duration.of_seconds(60)).with_timestamp_assigner(ByField())
    rides, fares = (env.from_collection(records).assign_timestamps_and_watermarks(strategy) for records in taxi_data())
    write(rides.filter(lambda ride: ride.longitude >= -74.05).map(lambda ride: (ride.id, ride.is_start)), "cleansed")
    starts = rides.filter(lambda ride: ride.is_start)
    write(starts.connect(fares).key_by(lambda ride: ride.id, lambda fare: fare.id).flat_map(PairRideAndFare()), "paired")
    by_driver, hours = fares.key_by(lambda fare: fare.driver), TumblingEventTimeWindows.of(Time.hours(1))
    hourly = by_driver.window(hours).aggregate(SumTips(), WithWindow())
    write(hourly.window_all(hours).reduce(lambda a, b: max(a, b, key=lambda tips: (tips[2], tips[1]))), "tips")
    write(rides.key_by(lambda ride: ride.id).process(LongRides()), "long")
    write(by_driver.window(EventTimeSessionWindows.with_gap(Time.minutes(18))).process(WithWindow()), "sessions")
    write(by_driver.window(SlidingEventTimeWindows.of(Time.hours(2), Time.hours(1))).aggregate(SumTips(), WithWindow()), "sliding")
    history = by_driver.process(TipHistory())
    write(history, "history")
    write(history.get_side_output(REPEATS), "repeats")
    env.execute("exercises")


if __name__ == "__main__":
    main()
