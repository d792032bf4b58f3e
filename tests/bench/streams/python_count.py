"""Records a second of a keyed count with state, on Tusk or on PyFlink, on one core, with a checkpoint each second.

usage: python tests/bench/streams/python_count.py tusk|pyflink [RECORDS]

Use an interpreter that has the package. Tusk needs a running cluster. The time of a run with one record is subtracted, to leave out the start.
"""

import importlib
import os
import sys
import time

package = sys.argv[1]
common, datastream, state, number_seq = (importlib.import_module(f"{package}.{name}") for name in (
    "common", "datastream", "datastream.state", "datastream.connectors.number_seq"))
Types, Descriptor = common.Types, state.ValueStateDescriptor
KEYS = 10_000


class Count(datastream.KeyedProcessFunction):  # type: ignore[name-defined]
    def open(self, runtime_context):
        self.count = runtime_context.get_state(Descriptor("count", Types.LONG()))

    def process_element(self, value, ctx):
        count = (self.count.value() or 0) + 1
        self.count.update(count)
        yield value, count


def seconds_for(records):
    options = common.Configuration()
    options.set_string("execution.target", "local")
    env = datastream.StreamExecutionEnvironment.get_execution_environment(options)
    env.set_parallelism(1)
    env.enable_checkpointing(1000)
    numbers = env.from_source(number_seq.NumberSequenceSource(1, records), common.WatermarkStrategy.no_watermarks(), "numbers", Types.LONG())
    counts = numbers.key_by(lambda number: number % KEYS, Types.LONG()).process(Count(), Types.TUPLE([Types.LONG(), Types.LONG()]))
    counts.filter(lambda pair: pair[0] == records).print()
    began = time.monotonic()
    env.execute(f"count-{time.time_ns()}")
    return time.monotonic() - began


if __name__ == "__main__":
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    total = int(sys.argv[2]) if len(sys.argv) > 2 else 3_000_000
    start_up = min(seconds_for(1), seconds_for(1))
    print(f"{package}: {total / (seconds_for(total) - start_up):.0f} records/s/core")
