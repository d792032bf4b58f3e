"""Alerts and counts from the events of users, as JSON lines. This is mapreduce/examples/log_alerts in Python, and gives the same results.

    python -m tusk.run --detached log_alerts.py /logs/events /alerts                   follows the files of a directory
    python log_alerts.py /logs/events /alerts --once                                   reads what is there now
    python -m tusk.run --detached log_alerts.py events /alerts --kafka kafka-1:9092    follows a Kafka topic

OUT gets the directories alerts, minutes and counts; rejected, for lines that are no events; and late, for events whose window had closed.
"""

import argparse
import json
from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple

from tusk.common import (
    Duration,
    Encoder,
    SimpleStringSchema,
    Time,
    Types,
    WatermarkStrategy,
)
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream import (
    AggregateFunction,
    DataStream,
    KeyedProcessFunction,
    OutputTag,
    ProcessWindowFunction,
    RuntimeContext,
    StreamExecutionEnvironment,
)
from tusk.datastream.connectors import Source
from tusk.datastream.connectors.file_system import FileSink, FileSource, StreamFormat
from tusk.datastream.connectors.kafka import KafkaOffsetsInitializer, KafkaSource
from tusk.datastream.state import (
    ListStateDescriptor,
    MapStateDescriptor,
    StateTtlConfig,
    ValueStateDescriptor,
)
from tusk.datastream.window import TimeWindow, TumblingEventTimeWindows

MAX_FAILURES = 5
FAILURES_WITHIN_MS = 5 * 60_000
LOGIN_HOLDS_MS = 24 * 3_600_000
# Smaller timestamps are taken for seconds, because as milliseconds they would be before 1974.
FIRST_MILLISECONDS = 100_000_000_000
REJECTED, LATE = OutputTag("rejected"), OutputTag("late")
Json = dict[str, Any]


class Event(NamedTuple):
    user: str
    session: str
    action: str
    at: int
    is_failed_login: bool
    # The time since the first event of the session.
    session_ms: int = 0


def parse_time(value: Any) -> int:
    if isinstance(value, str):
        time = datetime.fromisoformat(value)
        return (time.replace(tzinfo=time.tzinfo or UTC) - datetime.fromtimestamp(0, UTC)) // timedelta(milliseconds=1)
    if type(value) not in (int, float) or not abs(value) < 1e15:
        raise ValueError("the timestamp is neither a time in ISO 8601 nor a number of seconds or milliseconds")
    return int(value * 1000 if value < FIRST_MILLISECONDS else value)


def text_field(fields: Json, name: str) -> str:
    if type(fields.get(name)) not in (str, int):
        raise ValueError(f"{name} is missing or is no text")
    return str(fields[name])


def parse_event(line: str) -> Iterator[Event | tuple[OutputTag, Json]]:
    try:
        fields = json.loads(line)
        if not isinstance(fields, dict):
            raise TypeError("it is no JSON object")
        action, metadata = text_field(fields, "action"), fields.get("metadata")
        is_failed_login = action == "login_failed" or (action == "login" and isinstance(metadata, dict) and metadata.get("success") is False)
        session = text_field(fields, "session_id") if "session_id" in fields else ""
        yield Event(text_field(fields, "user_id"), session, action, parse_time(fields.get("timestamp")), is_failed_login)
    except (ValueError, TypeError, RecursionError) as error:
        yield REJECTED, {"reason": str(error), "line": line}


class EventTime(TimestampAssigner):
    def extract_timestamp(self, value: Event, record_timestamp: int) -> int:
        return value.at


class Suspicions(KeyedProcessFunction):
    """Events arrive out of order, and a login between two failures matters. So they wait for the watermark, and are then examined by time."""

    def open(self, runtime_context: RuntimeContext) -> None:
        self.waiting = runtime_context.get_map_state(MapStateDescriptor("waiting", Types.LONG(), Types.PICKLED_BYTE_ARRAY()))
        self.failures = runtime_context.get_list_state(ListStateDescriptor("failures", Types.LONG()))
        self.last_login = runtime_context.get_state(ValueStateDescriptor("last login", Types.LONG()))

    def process_element(self, value: Event, ctx: KeyedProcessFunction.Context) -> None:
        self.waiting.put(value.at, [*(self.waiting.get(value.at) or []), value])
        ctx.timer_service().register_event_time_timer(value.at)

    def on_timer(self, timestamp: int, ctx: KeyedProcessFunction.OnTimerContext) -> Iterator[Json]:
        for event in self.waiting.get(timestamp) or []:
            if (alert := self.examine(event)) is not None:
                yield {"user_id": event.user, "alert": alert, "timestamp": event.at}
        self.waiting.remove(timestamp)

    def examine(self, event: Event) -> str | None:
        if event.is_failed_login:
            failures = [*(at for at in self.failures if at > event.at - FAILURES_WITHIN_MS), event.at]
            self.failures.update(failures if len(failures) < MAX_FAILURES else [])
            return f"{MAX_FAILURES} failed logins within 5 minutes" if len(failures) == MAX_FAILURES else None
        if event.action == "login":
            self.failures.clear()
            self.last_login.update(event.at)
        elif (login := self.last_login.value()) is not None and event.at - login > LOGIN_HOLDS_MS:
            # There is one alert for each login.
            self.last_login.clear()
            return f"{event.action} more than 24 hours after the last login"
        return None


class SessionTimes(KeyedProcessFunction):
    def open(self, runtime_context: RuntimeContext) -> None:
        descriptor = MapStateDescriptor("begins", Types.STRING(), Types.LONG())
        descriptor.enable_time_to_live(StateTtlConfig.new_builder(Time.hours(24)).build())
        self.begins = runtime_context.get_map_state(descriptor)

    def process_element(self, value: Event, ctx: KeyedProcessFunction.Context) -> Iterator[Event]:
        begin = self.begins.get(value.session)
        if begin is None or value.at < begin:
            begin = self.begins[value.session] = value.at
        yield value._replace(session_ms=value.at - begin)


class Activity(AggregateFunction):
    """Counts each action, and finds the longest session."""

    def create_accumulator(self) -> tuple[Counter[str], int]:
        return Counter(), 0

    def add(self, value: Event, accumulator: tuple[Counter[str], int]) -> tuple[Counter[str], int]:
        actions, session_ms = accumulator
        actions[value.action] += 1
        return actions, max(session_ms, value.session_ms)

    def merge(self, acc_a: tuple[Counter[str], int], acc_b: tuple[Counter[str], int]) -> tuple[Counter[str], int]:
        return acc_a[0] + acc_b[0], max(acc_a[1], acc_b[1])

    def get_result(self, accumulator: tuple[Counter[str], int]) -> tuple[Counter[str], int]:
        return accumulator


class MinuteLine(ProcessWindowFunction[Any, Json, str, TimeWindow]):
    def process(self, key: str, context: ProcessWindowFunction.Context[TimeWindow], elements: Iterable[Any]) -> Iterator[Json]:
        for actions, session_ms in elements:
            yield {"user_id": key, "minute": context.window().start, "session_ms": session_ms, "actions": dict(sorted(actions.items()))}


class CountLine(ProcessWindowFunction[Any, Json, tuple[str, str], TimeWindow]):
    def process(self, key: tuple[str, str], context: ProcessWindowFunction.Context[TimeWindow], elements: Iterable[Any]) -> Iterator[Json]:
        for actions, _ in elements:
            yield {"user_id": key[0], "action": key[1], "from": context.window().start, "count": actions.total()}


def late_lines(windows: DataStream, name: str) -> DataStream:
    return windows.get_side_output(LATE).map(
        lambda event: {"missing_in": name, "user_id": event.user, "session_id": event.session, "action": event.action, "timestamp": event.at})


def source_of(options: argparse.Namespace) -> Source:
    if options.kafka:
        topic = KafkaSource.builder().set_bootstrap_servers(options.kafka).set_topics(options.IN)
        topic.set_value_only_deserializer(SimpleStringSchema(errors="backslashreplace"))
        return (topic.set_bounded(KafkaOffsetsInitializer.latest()) if options.once else topic).build()
    files = FileSource.for_record_stream_format(StreamFormat.text_line_format(errors="backslashreplace"), options.IN)
    return (files if options.once else files.follow()).build()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("IN", help="a directory of the DFS with files of events, or a topic")
    parser.add_argument("OUT", help="the directory for the results")
    parser.add_argument("--once", action="store_true", help="read what is there now, and end")
    parser.add_argument("--kafka", metavar="HOST:PORT", help="IN is a topic of these servers")
    options = parser.parse_args()

    def write(stream: DataStream, directory: str) -> None:
        stream.map(json.dumps).sink_to(FileSink.for_row_format(f"{options.OUT}/{directory}", Encoder.simple_string_encoder()).build())

    env = StreamExecutionEnvironment.get_execution_environment()
    parsed = env.from_source(source_of(options), WatermarkStrategy.no_watermarks(), "events").flat_map(parse_event)
    strategy = WatermarkStrategy.for_bounded_out_of_orderness(Duration.of_seconds(5)).with_timestamp_assigner(EventTime())
    events = parsed.assign_timestamps_and_watermarks(strategy.with_idleness(Duration.of_seconds(5)).with_future_limit(Duration.of_hours(24)))
    by_user = events.key_by(lambda event: event.user, Types.STRING())
    minutes = (by_user.process(SessionTimes()).key_by(lambda event: event.user, Types.STRING())
               .window(TumblingEventTimeWindows.of(Time.minutes(1))).side_output_late_data(LATE).aggregate(Activity(), MinuteLine()).uid("minutes"))
    counts = (events.key_by(lambda event: (event.user, event.action))
              .window(TumblingEventTimeWindows.of(Time.seconds(5))).side_output_late_data(LATE).aggregate(Activity(), CountLine()).uid("counts"))
    write(parsed.get_side_output(REJECTED), "rejected")
    write(by_user.process(Suspicions()), "alerts")
    write(minutes, "minutes")
    write(counts, "counts")
    write(late_lines(minutes, "minutes").union(late_lines(counts, "counts")), "late")
    env.execute("log_alerts")


if __name__ == "__main__":
    main()
