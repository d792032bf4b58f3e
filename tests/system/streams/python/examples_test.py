"""Compares the output of PyFlink's own examples on PyFlink and on Tusk. The script `examples` runs this."""

import contextlib
import os
import re
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import flink_jars
import maven
from kafka_servers import Broker, Topics
from local_cluster import ROOT, LocalCluster, set_flags
from waiting import wait_until

PEER = ROOT / "build/pyflink"
LACKING = re.compile(r"pyflink\.table|connectors\.(elasticsearch|pulsar)")
READING = "start reading data from kafka\n"


def examples(with_kafka):
    texts = {path.stem: path.read_text() for path in sorted(PEER.glob("lib/*/site-packages/pyflink/examples/datastream/**/*.py"))}
    return {name: text for name, text in texts.items() if not LACKING.search(text) and ("connectors.kafka" in text) == with_kafka}


def output_of(python, name, text, environment, is_complete):
    """Returns the sorted lines, without the numbers of tasks. A program that never ends is stopped when its output `is_complete`."""
    with tempfile.TemporaryDirectory() as directory:
        script, output, errors = (Path(directory) / f"{name}.{suffix}" for suffix in ("py", "out", "err"))
        script.write_text(text)
        with output.open("w") as stdout, errors.open("w") as stderr:
            process = subprocess.Popen([python, "-u", script], stdout=stdout, stderr=stderr, env=environment | {"TMPDIR": directory}, start_new_session=True)
        try:
            wait_until(lambda: process.poll() is not None or (is_complete and is_complete(output.read_text())), f"the output of {name}", 180, interval=0.5)
            assert not process.poll(), f"{name} has failed with {python}:\n{errors.read_text()[-3000:]}"
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        return sorted(re.sub(r"^\d+> ", "", line) for line in output.read_text().splitlines())


def on_pyflink(name, text, is_complete=None):
    environment = os.environ | {"PATH": f"{PEER}/bin:{os.environ['PATH']}", "JVM_ARGS": " ".join(maven.QUICK_START), "PYTHONPATH": "",
                                "HADOOP_CLASSPATH": flink_jars.class_path()}
    # The paths of the JAR files are placeholders, and the logging would print the messages of PyFlink's libraries.
    text = re.sub(r"env\.add_jars\([^)]*\)|logging\.basicConfig.*", "pass", text)
    return output_of(PEER / "bin/python", name, text, environment, is_complete)


def on_tusk(name, text, is_complete=None, cluster=None):
    environment = cluster.environment() if cluster else dict(os.environ)
    return output_of(sys.executable, name, re.sub(r"(?m)^from pyflink\.", "from tusk.", text), environment, is_complete)


class Local(unittest.TestCase):
    maxDiff = None

    def test_each_example_prints_what_it_prints_on_pyflink(self):
        self.assertEqual(len(examples(with_kafka=False)), 10)
        for name, text in examples(with_kafka=False).items():
            with self.subTest(name):
                expected, found = on_pyflink(name, text), on_tusk(name, text)
                if name == "event_time_timer":
                    # Its sums depend on when the watermarks come. PyFlink reads all records first, which Tusk does with a larger bound.
                    self.assertEqual(*([line.split(",")[0] for line in lines] for lines in (found, expected)))
                    found = on_tusk(name, text.replace("Duration.of_seconds(2)", "Duration.of_seconds(20)"))
                self.assertTrue(expected)
                self.assertEqual(found, expected)


class Kafka(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.assertIn("TUSK_TEST_OWN_NETWORK", os.environ, "run this with the script `examples`")
        self.cluster = self.enterContext(LocalCluster(*set_flags({"dfs.replication": "1"}), nodes=1))
        broker = Broker(self.cluster.scratch, "127.0.0.1")
        self.addCleanup(broker.kill)
        broker.start()
        self.topics = self.enterContext(contextlib.closing(Topics(self.cluster.scratch, broker.address)))

    def results(self, run, name, text, **options):
        """Returns the printed lines and the messages in the topic."""
        topic = re.search(r"set_topic\(.([\w-]+)", text)[1]

        def messages():
            self.topics.do("read", topic, self.topics.answers)
            return sorted(re.split(rb"(?m)^0\t", self.topics.answers.read_bytes())[1:])

        self.topics.do("create", topic, 1)
        lines = run(name, text, lambda output: (printed := output.partition(READING)[2].count("\n")) and printed >= len(messages()), **options)
        written = messages()
        self.topics.do("delete", topic)
        self.assertTrue(written)
        # On a cluster, what a function prints goes to the stream's log, and the client names the job.
        return [line for line in lines if not line.startswith(("Sending: ", "the stream "))], written

    def test_each_example_prints_and_writes_what_it_does_on_pyflink(self):
        self.assertEqual(len(examples(with_kafka=True)), 5)
        for name, text in examples(with_kafka=True).items():
            with self.subTest(name):
                self.assertEqual(self.results(on_tusk, name, text, cluster=self.cluster), self.results(on_pyflink, name, text))
