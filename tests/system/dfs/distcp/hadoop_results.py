"""What Hadoop's DistCp makes of each scenario on a real HDFS. The results are kept in a file, so that most tests need no Java.

usage: tests/harness/python tests/system/dfs/distcp/hadoop_results.py     records them again
"""
from __future__ import annotations

import json
import subprocess
import unittest
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import maven
from apache_hadoop import RealHdfs
from distcp_scenarios import SCENARIOS, Scenario
from local_cluster import LocalCluster
from web_files import WebFiles

FILE = Path(__file__).with_name("hadoop_results.json")
# One DataNode is enough. Listings have small pages, so that every directory takes several.
HDFS_SETTINGS = {"dfs.replication": 3, "dfs.client.block.write.replace-datanode-on-failure.policy": "NEVER", "dfs.ls.limit": 3,
                 "mapreduce.client.completion.pollinterval": 50, "mapreduce.client.progressmonitor.pollinterval": 50}


def web_files(cluster: LocalCluster) -> WebFiles:
    return WebFiles(cluster.setting("dfs.namenode_http_address"))


def run_hadoop(hdfs: RealHdfs) -> dict[str, Any]:
    files, lines = WebFiles(hdfs.http_address), []
    for number, scenario in enumerate(SCENARIOS):
        root = files.below(f"/hadoop/{number}")
        scenario.setup(root, root)
        lines.append("\t".join(scenario.arguments(root.root, root.root, hdfs.root)) + "\n")
    class_path = maven.compiled(hdfs.libraries, Path(__file__).with_name("DistCpRuns.java"))
    done = subprocess.run(maven.java(f"{hdfs.configuration}:{class_path}", "DistCpRuns"), input="".join(lines), capture_output=True, text=True, check=False)
    codes = [line.split()[-1] for line in done.stdout.splitlines() if line.startswith("exit code ")]
    if len(codes) != len(SCENARIOS):
        raise RuntimeError(f"Hadoop's DistCp did not run:\n{done.stderr}")
    return {scenario.name: {"succeeds": code == "0", "tree": files.tree(f"/hadoop/{number}/t")}
            for number, (scenario, code) in enumerate(zip(SCENARIOS, codes, strict=True))}


def record() -> None:
    with RealHdfs(HDFS_SETTINGS, nodes=1) as hdfs:
        FILE.write_text(json.dumps(run_hadoop(hdfs), indent=1, ensure_ascii=False) + "\n")


def recorded() -> dict[str, Any]:
    return dict(json.loads(FILE.read_text()))


def check_scenarios(test: unittest.TestCase, cluster: LocalCluster, sides: tuple[WebFiles, WebFiles], prefix: Callable[[WebFiles], str],
                    scenarios: Sequence[Scenario] = SCENARIOS) -> None:
    """Runs `tusk distcp` from the first side to the second. `prefix` says how its command line names the root of a side."""
    def run(number: int) -> tuple[subprocess.CompletedProcess[str], dict[str, str]]:
        source, target = (side.below(f"/{number}") for side in sides)
        scenarios[number].setup(source, target)
        scratch = cluster.scratch / str(number)
        scratch.mkdir(exist_ok=True)
        return cluster.run("tusk", "distcp", *scenarios[number].arguments(prefix(source), prefix(target), scratch)), target.tree("/t")

    expected = recorded()
    with ThreadPoolExecutor(3) as pool:
        for scenario, (done, tree) in zip(scenarios, pool.map(run, range(len(scenarios))), strict=True):
            with test.subTest(scenario.name):
                test.assertEqual(done.returncode == 0, expected[scenario.name]["succeeds"], done.stderr)
                test.assertEqual(tree, expected[scenario.name]["tree"])


if __name__ == "__main__":
    record()
