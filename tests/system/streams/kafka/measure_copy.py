"""Prints how long a record takes from one topic to another, and how many go through in a second.

usage: tests/harness/python tests/system/streams/kafka/measure_copy.py
"""

import signal
import subprocess
import time
from contextlib import ExitStack, closing

from kafka_servers import Broker, Topics
from local_cluster import BIN, LocalCluster

RECORDS = 2_000_000

with LocalCluster("--set", "dfs.replication=1", nodes=1) as cluster, ExitStack() as stack:
    broker = Broker(cluster.scratch, f"{cluster.subnet}.200")
    stack.callback(broker.kill)
    broker.start()
    topics = stack.enter_context(closing(Topics(cluster.scratch, broker.address)))

    def prepare_copy(name: str) -> list[str]:
        for topic in (name, f"{name}-copy", f"{name}-copy-counts"):
            topics.do("create", topic, 4)
        return [str(BIN / "copy_topic"), broker.address, name, f"{name}-copy", "--name", name, "--local"]

    with subprocess.Popen(prepare_copy("timed"), env=cluster.environment()) as stream:
        for rate in (10, 100, 500):
            print(topics.do("time", "timed", "timed-copy", 10 * rate, rate), end="", flush=True)
        stream.send_signal(signal.SIGINT)
    command = prepare_copy("many")
    topics.do("write", "many", 0, RECORDS, 100_000_000)
    begin = time.monotonic()
    cluster.expect(*command, "--bounded")
    print(f"{RECORDS / (time.monotonic() - begin):.0f} records a second, copied and counted")
