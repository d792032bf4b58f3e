"""Runs Python programs in memory. The expected results of PeerResults were recorded with PyFlink (record_peer)."""

import asyncio
import os
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path

from tusk import StreamError, UnsupportedError
from tusk.common import Row, RowKind, Time, Types, WatermarkStrategy
from tusk.datastream import (
    AsyncDataStream,
    AsyncFunction,
    KeyedBroadcastProcessFunction,
    KeyedProcessFunction,
    StreamExecutionEnvironment,
)
from tusk.datastream.connectors import file_system, kafka
from tusk.datastream.connectors.number_seq import NumberSequenceSource
from tusk.datastream.state import MapStateDescriptor
from tusk.datastream.window import TumblingEventTimeWindows

HERE = Path(__file__).resolve().parent


def peer_results(program):
    return sorted((HERE / f"pyflink_{program}.txt").read_text().splitlines())


def example_of_manual(number):
    return (HERE / "../../../../docs/streams/python.md").read_text().split("```python")[number].split("```")[0]


def output_of(*words):
    return subprocess.check_output([sys.executable, *words], text=True, timeout=120).splitlines()


class PeerResults(unittest.TestCase):
    in_ci = True
    maxDiff = None

    def test_the_exercises_give_the_results_of_pyflink(self):
        self.assertEqual(sorted(output_of(HERE / "exercises.py")), peer_results("exercises"))

    def test_other_operators_give_the_results_of_pyflink(self):
        self.assertEqual(sorted(output_of(HERE / "features.py")), peer_results("features"))

    def test_batch_mode_gives_the_results_of_pyflink(self):
        self.assertEqual(sorted(output_of(HERE / "batch_mode.py")), peer_results("batch_mode"))

    def test_csv_and_avro_are_read_and_written_as_by_pyflink(self):
        self.assertEqual(sorted(output_of(HERE / "formats.py")), peer_results("formats"))

    def test_the_example_of_the_manual(self):
        self.assertEqual(output_of("-c", example_of_manual(1)), ["('to', 1)", "('be', 1)", "('to', 2)"])


class Programs(unittest.TestCase):
    def setUp(self):
        self.env = StreamExecutionEnvironment.get_execution_environment()

    def test_a_sum_subtracts_deleted_rows(self):
        rows = [Row.of_kind(RowKind.DELETE, 1), Row(5), Row.of_kind(RowKind.UPDATE_BEFORE, 5), Row.of_kind(RowKind.UPDATE_AFTER, 7)]
        self.assertEqual(list(self.env.from_collection(rows).key_by(lambda _: 0).sum(0).execute_and_collect()), [Row(-1), Row(4), Row(-1), Row(6)])

    def test_a_maximum_refuses_deleted_rows(self):
        with self.assertRaisesRegex(StreamError, "kind DELETE"):
            list(self.env.from_collection([Row.of_kind(RowKind.DELETE, 1)]).key_by(lambda _: 0).max(0).execute_and_collect())

    def test_a_job_in_a_package_takes_the_package_along(self):
        package = Path(self.enterContext(tempfile.TemporaryDirectory())) / "shop"
        package.mkdir()
        (package / "__init__.py").write_text("def double(x): return 2 * x")
        (package / "job.py").write_text("import shop, tusk.datastream as d\nenv = d.StreamExecutionEnvironment.get_execution_environment()\n"
                                        "print(*env.from_collection([1]).map(shop.double).execute_and_collect())")
        self.assertEqual(subprocess.check_output([sys.executable, "-m", "shop.job"], cwd=package.parent, text=True, timeout=120), "2\n")

    def test_an_exception_shows_its_traceback_and_the_record(self):
        with self.assertRaisesRegex(StreamError, r"(?s)on the record \('b', 0\).*memory_test.py.*1 / pair\[1\].*ZeroDivisionError"):
            list(self.env.from_collection([("a", 1), ("b", 0)]).map(lambda pair: 1 / pair[1]).execute_and_collect())

    def test_a_stream_can_be_used_again_after_an_execution(self):
        numbers = self.env.from_collection([1, 2]).map(lambda number: number * 10)
        self.assertEqual([list(numbers.execute_and_collect()), numbers.map(str).execute_and_collect(limit=1)], [[10, 20], ["10"]])

    def test_a_worker_that_dies_fails_the_stream(self):
        with self.assertRaisesRegex(StreamError, "the Python worker .*7"):
            list(self.env.from_collection([7]).map(lambda code: os._exit(code)).execute_and_collect())

    def test_the_stream_ends_with_its_script(self):
        endless = example_of_manual(1).replace('from_collection(["to", "be", "to"])', "from_source(numbers, WatermarkStrategy.no_watermarks(), 'numbers')")
        header = "from tusk.common import *; from tusk.datastream.connectors import *; numbers = NumberSequenceSource(0, 2**62)"
        with subprocess.Popen([sys.executable, "-c", header + endless], stdout=subprocess.PIPE) as script:
            script.stdout.readline()
            script.terminate()
            # The output ends only when tusk_python has ended too.
            script.communicate(timeout=120)
        self.assertEqual(script.returncode, 143)

    def test_every_task_gets_the_broadcast_records(self):
        prices = MapStateDescriptor("prices", Types.STRING(), Types.LONG())

        class Priced(KeyedBroadcastProcessFunction):
            def process_broadcast_element(self, value, ctx):
                ctx.get_broadcast_state(prices).put(*value)

            def process_element(self, value, ctx):
                yield value, ctx.get_broadcast_state(prices).get(value), hash("a text")

        self.env.set_parallelism(3)
        items, changes = self.env.from_collection("abcdefgh"), self.env.from_collection(zip("abcdefgh", range(8), strict=True))
        priced = sorted(items.key_by(lambda item: item).connect(changes.broadcast(prices)).process(Priced()).execute_and_collect())
        self.assertEqual([result[:2] for result in priced], list(zip("abcdefgh", range(8), strict=True)))
        self.assertEqual(len({result[2] for result in priced}), 1, "hash() differs between the tasks")

    def test_look_ups_keep_their_order_and_time_out(self):
        class SlowSquare(AsyncFunction):
            async def async_invoke(self, value):
                await asyncio.sleep(3600 if value == 3 else 0)
                return [value * value]

            def timeout(self, value):
                return [-1]

        squares = AsyncDataStream.ordered_wait(self.env.from_collection(range(5)), SlowSquare(), Time.milliseconds(500))
        self.assertEqual(list(squares.execute_and_collect()), [0, 1, 4, -1, 16])

    def test_state_survives_leaving_the_cache_of_the_worker(self):
        def with_small_cache(number):
            sys.modules["tusk._runtime.store"].GENERATION_KEYS = 10
            return number % 5000, 1

        numbers = self.env.from_source(NumberSequenceSource(0, 29_999), WatermarkStrategy.no_watermarks(), "numbers")
        complete = numbers.map(with_small_cache).key_by(lambda pair: pair[0]).sum(1).filter(lambda pair: pair[1] >= 6)
        self.assertEqual(list(complete.execute_and_collect()), [(key, 6) for key in range(5000)])

    def test_mistakes_are_named_before_anything_runs(self):
        class Misspelt(KeyedProcessFunction):
            def process_element(self, value, ctx):
                pass

            def onTimer(self, timestamp, ctx):
                pass

        keyed, lock = self.env.from_collection([1]).key_by(abs), threading.Lock()
        self.assertRaisesRegex(TypeError, "onTimer.*did you mean on_timer", keyed.process, Misspelt())
        self.assertRaisesRegex(TypeError, "cannot be sent to the tasks.*open", keyed.map, lambda value: lock.locked())
        self.assertRaisesRegex(StreamError, "needs event times", keyed.window, TumblingEventTimeWindows.of(Time.seconds(1)))

    def test_what_tusk_lacks_is_refused_by_name(self):
        self.assertRaisesRegex(UnsupportedError, "add_source", self.env.add_source, None)
        self.assertRaisesRegex(UnsupportedError, "tusk.table", __import__, "tusk.table")
        self.assertRaisesRegex(UnsupportedError, "FlinkKafkaConsumer.*use KafkaSource", kafka.FlinkKafkaConsumer, "topic")
        self.assertRaisesRegex(UnsupportedError, "OutputFileConfig", lambda: file_system.OutputFileConfig.builder())
