"""A drill of operators' mistakes on one cluster, in seeded order, with acknowledged writes between them.

A mistake is a function `mistake_NAME(drill)` in a module mistakes_*.py. It makes the mistake, checks with `drill.expect_message` that the operator is
told the cause and the remedy, and applies the remedy. The drill then reads back every byte that was ever acknowledged.
TUSK_TEST_MISTAKES, a regular expression, selects mistakes by name.
"""
import importlib
import os
import re
import time
import unittest
from pathlib import Path

import pytest
from local_cluster import LocalCluster, seeded_random
from mistake_drill import Drill

pytestmark = pytest.mark.ci

FLAGS = ("--folders", "2", "--set", "dfs.heartbeat_interval=100ms", "--set", "dfs.replication_interval=100ms", "--set", "dfs.namenode_log_segment=256k")


def find_mistakes():
    modules = [importlib.import_module(file.stem) for file in sorted(Path(__file__).parent.glob("mistakes_*.py"))]
    return [function for module in modules for name, function in sorted(vars(module).items()) if name.startswith("mistake_")]


class Mistakes(unittest.TestCase):
    def test_no_mistake_loses_an_acknowledged_byte_and_each_is_explained(self):
        mistakes = find_mistakes()
        self.assertGreaterEqual(len(mistakes), 20)
        mistakes = [mistake for mistake in mistakes if re.search(os.environ.get("TUSK_TEST_MISTAKES", ""), mistake.__name__)]
        rng = seeded_random("mistakes")
        rng.shuffle(mistakes)
        with LocalCluster(*FLAGS) as cluster:
            drill = Drill(cluster, rng)
            for mistake in mistakes:
                print(f"  {mistake.__name__}", end="", flush=True)
                begun, checked = time.monotonic(), drill.messages_checked
                drill.write(replicas=rng.choice((1, 3)))
                mistake(drill)
                self.assertGreater(drill.messages_checked, checked, "the mistake has checked no message")
                drill.wait_until_healthy()
                drill.verify()
                print(f": {time.monotonic() - begun:.1f} s", flush=True)
