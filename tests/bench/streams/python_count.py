"""A keyed count with state, for Tusk or PyFlink, with a checkpoint each second. tests/bench/streams/python runs it.

usage: python_count.py tusk|pyflink RECORDS [OPTION=VALUE...]

It prints the time at which a fifth of the records has been counted, and that of the last one, so that neither the start nor Java's warm-up counts.
"""

import importlib
import sys
import time

package, records = sys.argv[1], int(sys.argv[2])
common, datastream, state, number_seq = (importlib.import_module(f"{package}.{name}") for name in (
    "common", "datastream", "datastream.state", "datastream.connectors.number_seq"))
Types, Descriptor = common.Types, state.ValueStateDescriptor
KEYS = 10_000
MARKS = (records // 5, records)


class Count(datastream.KeyedProcessFunction):  # type: ignore[name-defined]
    def open(self, runtime_context):
        self.count = runtime_context.get_state(Descriptor("count", Types.LONG()))

    def process_element(self, value, ctx):
        count = (self.count.value() or 0) + 1
        self.count.update(count)
        yield value, count


def stamp(pair):
    number, count = pair
    assert count == (number - 1) // KEYS + 1
    return f"counted {number} at {time.monotonic()}"


options = common.Configuration()
for option in sys.argv[3:]:
    options.set_string(*option.split("=", 1))
env = datastream.StreamExecutionEnvironment.get_execution_environment(options)
env.set_parallelism(1)
env.enable_checkpointing(1000)
numbers = env.from_source(number_seq.NumberSequenceSource(1, records), common.WatermarkStrategy.no_watermarks(), "numbers", Types.LONG())
counts = numbers.key_by(lambda number: number % KEYS, Types.LONG()).process(Count(), Types.TUPLE([Types.LONG(), Types.LONG()]))
counts.filter(lambda pair: pair[0] in MARKS).map(stamp, Types.STRING()).print()
env.execute(f"count-{time.time_ns()}")
