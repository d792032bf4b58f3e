"""Plays the task for one keyed stage, in this process. The worker is replaced after every step, so all state must survive being stored."""

import pickle

from tusk._runtime import protocol
from tusk._runtime.context import TaskInfo
from tusk._runtime.keys import encode_key
from tusk._runtime.plan import make_plan
from tusk._runtime.stage import Stage
from tusk.common import WatermarkStrategy
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream import StreamExecutionEnvironment

MIN = -(2**63)


class NoTime(TimestampAssigner):
    def extract_timestamp(self, value, record_timestamp):
        return 0


class FakeTask:
    """`define` takes a keyed stream, and returns the streams whose records the steps return, in this order."""

    def __init__(self, define):
        env = StreamExecutionEnvironment.get_execution_environment()
        timed = env.from_collection([]).assign_timestamps_and_watermarks(WatermarkStrategy.no_watermarks().with_timestamp_assigner(NoTime()))
        for stream in define(timed.key_by(lambda value: "")):
            stream.rebalance()
        self.plan = next(stage for stage in make_plan(env._operations).stages.values() if stage.is_keyed)
        self.entries = {}
        self.watermark, self.clock, self.dropped = MIN, 0, 0

    def add(self, value, time=0, key="k"):
        return self._run([], [(encode_key(key), pickle.dumps(value), time)])

    def advance(self, watermark):
        return self._run([watermark], [])

    def tick(self, clock):
        self.clock = clock
        return self._run([], [])

    def is_empty(self):
        return all(table == protocol.Table.SHARED for table, _, _ in self.entries)

    def _fetch(self, table, keys):
        return [(key, cell, value) for (own, key, cell), value in self.entries.items() if own == table and (not keys or key in keys)]

    def _run(self, watermarks, records):
        stage = Stage(self.plan, TaskInfo(0, 1, {}), self._fetch, self.clock)
        stage.open()
        keys, values, times = ([record[field] for record in records] for field in range(3))
        zeros = protocol.numbers([0] * len(records))
        result = stage.run([protocol.numbers([protocol.Kind.RUN, 0, self.clock, self.watermark, 1, 1]), protocol.numbers(watermarks), zeros,
                            protocol.numbers(times), zeros, *protocol.column(keys), *protocol.column(values)])
        self.watermark = max([self.watermark, *watermarks])
        self.dropped += protocol.read_numbers(result[0])[4]
        columns = (protocol.read_column(*result[at:at + 2]) for at in (2, 4, 6))
        for table, key, cell, value in zip(protocol.read_numbers(result[1]), *columns, strict=True):
            if value:
                self.entries[table, key, cell] = value
            else:
                del self.entries[table, key, cell]
        return [pickle.loads(value) for at in range(12, len(result), 6) for value in protocol.read_column(*result[at:at + 2])]
