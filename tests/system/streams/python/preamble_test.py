"""The calls with which PyFlink's programs begin: each is obeyed, refused by name, or noted if it cannot change a result."""

import contextlib
import io
import subprocess
import sys
import unittest

import pytest
from tusk import UnsupportedError
from tusk.common import Configuration, RestartStrategies
from tusk.datastream import StreamExecutionEnvironment, TimeCharacteristic

pytestmark = pytest.mark.ci
PROGRAM = """
from tusk.common import *
from tusk.datastream import *
class Counted(MapFunction):
    def open(self, context): self.context = context
    def map(self, value):
        counter = self.context.get_metrics_group().add_group("shop").counter("seen")
        counter.inc(value)
        return counter.get_count()
env = StreamExecutionEnvironment.get_execution_environment(Configuration().set_string("state.backend.type", "rocksdb"))
env.add_jars("file:///a.jar")
env.add_jars("file:///b.jar")
env.get_checkpoint_config().set_min_pause_between_checkpoints(500).set_checkpoint_interval(20)
print(env.get_checkpoint_config().get_min_pause_between_checkpoints(), env.get_checkpoint_interval())
env.from_collection([1, 2]).map(Counted()).disable_chaining().print()
env.execute()
"""


class Preamble(unittest.TestCase):
    def test_each_call_without_an_effect_gets_one_note(self):
        done = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, timeout=120, check=True)
        self.assertEqual(done.stdout, "500 20\n1\n3\n")
        self.assertEqual([line.removeprefix("note: ").partition(" has no effect: ")[0] for line in done.stderr.splitlines()],
                         ["The option state.backend.type", "add_jars", "set_min_pause_between_checkpoints", "disable_chaining", "A metric"])

    def test_options_that_can_change_a_result_are_refused(self):
        for key, value, name in [("restart-strategy.type", "none", "restart-strategy"), ("pipeline.auto-watermark-interval", "0", "watermark"),
                                 ("execution.checkpointing.interval", "soon", "soon"), ("table.exec.state.ttl", "1 s", "ttl")]:
            self.assertRaisesRegex(UnsupportedError, name, StreamExecutionEnvironment.get_execution_environment, Configuration().set_string(key, value))

    def test_the_preamble_of_pyflink_1_is_noted_or_refused(self):
        env = StreamExecutionEnvironment.get_execution_environment()
        with contextlib.redirect_stderr(io.StringIO()) as notes:
            env.set_stream_time_characteristic(TimeCharacteristic.EventTime)
            env.set_restart_strategy(RestartStrategies.fixed_delay_restart(3, 1000))
            env.configure(Configuration().set_string("rest.port", "8081").set_string("python.client.executable", "python3"))
        self.assertRegex(notes.getvalue(), "(?s)set_restart_strategy.*rest.port.*python.client.executable.*runs this script")
        for strategy in RestartStrategies.no_restart(), RestartStrategies.fixed_delay_restart(0, 1000):
            self.assertRaisesRegex(UnsupportedError, "RestartStrategies", env.set_restart_strategy, strategy)
        for time in TimeCharacteristic.ProcessingTime, TimeCharacteristic.IngestionTime:
            self.assertRaisesRegex(UnsupportedError, time.name, env.set_stream_time_characteristic, time)
