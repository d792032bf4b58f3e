"""Runs Python programs in memory and on a cluster. The expected results of exercises.py were recorded with PyFlink."""

import asyncio
import subprocess
import sys
import unittest
from pathlib import Path

from local_cluster import LocalCluster
from tusk import StreamError, UnsupportedError
from tusk.common import Time, Types
from tusk.datastream import (
    AsyncDataStream,
    AsyncFunction,
    KeyedBroadcastProcessFunction,
    StreamExecutionEnvironment,
)
from tusk.datastream.state import MapStateDescriptor
from waiting import wait_until

HERE = Path(__file__).resolve().parent
PRICES = MapStateDescriptor("prices", Types.STRING(), Types.LONG())


def peer_results():
    return sorted((HERE / "pyflink_results.txt").read_text().splitlines())


class Priced(KeyedBroadcastProcessFunction):
    def process_broadcast_element(self, value, ctx):
        ctx.get_broadcast_state(PRICES).put(*value)

    def process_element(self, value, ctx):
        yield value, ctx.get_broadcast_state(PRICES).get(value)


class SlowSquare(AsyncFunction):
    async def async_invoke(self, value):
        await asyncio.sleep(3600 if value == 3 else 0)
        return [value * value]

    def timeout(self, value):
        return [-1]


class InMemory(unittest.TestCase):
    def setUp(self):
        self.env = StreamExecutionEnvironment.get_execution_environment()

    def test_the_exercises_give_the_results_of_pyflink(self):
        output = subprocess.check_output([sys.executable, HERE / "exercises.py"], text=True, timeout=120)
        self.assertEqual(sorted(output.splitlines()), peer_results())

    def test_the_example_of_the_manual(self):
        example = (HERE / "../../docs/streams/python.md").read_text().split("```python")[1].split("```")[0]
        output = subprocess.check_output([sys.executable, "-c", example], text=True, timeout=120)
        self.assertEqual(output.splitlines(), ["('to', 1)", "('be', 1)", "('to', 2)"])

    def test_an_exception_shows_its_traceback_and_the_record(self):
        with self.assertRaisesRegex(StreamError, r"(?s)on the record \('b', 0\).*streams_test.py.*ZeroDivisionError"):
            list(self.env.from_collection([("a", 1), ("b", 0)]).map(lambda pair: 1 / pair[1]).execute_and_collect())

    def test_every_task_gets_the_broadcast_records(self):
        self.env.set_parallelism(3)
        items, prices = self.env.from_collection("abcd"), self.env.from_collection(zip("abcd", range(4), strict=True))
        priced = items.key_by(lambda item: item).connect(prices.broadcast(PRICES)).process(Priced())
        self.assertEqual(sorted(priced.execute_and_collect()), [("a", 0), ("b", 1), ("c", 2), ("d", 3)])

    def test_look_ups_keep_their_order_and_time_out(self):
        squares = AsyncDataStream.ordered_wait(self.env.from_collection(range(5)), SlowSquare(), Time.milliseconds(500))
        self.assertEqual(list(squares.execute_and_collect()), [0, 1, 4, -1, 16])

    def test_what_tusk_lacks_is_refused_by_name(self):
        with self.assertRaisesRegex(UnsupportedError, "add_jars"):
            self.env.add_jars("file:///connector.jar")
        with self.assertRaisesRegex(UnsupportedError, "tusk.table"):
            __import__("tusk.table")


class OnCluster(unittest.TestCase):
    def test_the_exercises_survive_a_kill_and_a_changed_program_is_refused(self):
        with LocalCluster(nodes=1) as cluster:
            cluster.env["RESULTS"] = "/results"
            submit = [sys.executable, "-m", "tusk.run", "--parallelism", "2", "--checkpoint-interval", "1"]

            def results():
                return sorted(cluster.run("tusk", "dfs", "-cat", "/results/*").stdout.splitlines())

            cluster.expect(*submit, "--detached", HERE / "exercises.py")
            wait_until(results, "the first results", interval=0.01)
            cluster.kill("node1/tasktracker")
            self.assertLess(len(results()), len(peer_results()), "the kill came after the end")
            cluster.restart("down")
            cluster.tusk("stream", "restart", "exercises", "--parallelism", "1")
            wait_until(lambda: len(results()) >= len(peer_results()), "all results")
            self.assertEqual(results(), peer_results())

            cluster.run("tusk", "stream", "stop", "exercises")
            (cluster.scratch / "connectors.py").write_text((HERE / "connectors.py").read_text())
            source = (HERE / "exercises.py").read_text()
            for old, new, reason in [('"tips", Types.LONG()', '"tips", Types.DOUBLE()', "is stored as ListState[int]"),
                                     ("Time.minutes(18)", "Time.minutes(19)", "gap=1140000")]:
                (cluster.scratch / "exercises.py").write_text(source.replace(old, new))
                self.assertIn(reason, cluster.expect(*submit, "exercises.py", code=1).stderr)


if __name__ == "__main__":
    unittest.main()
