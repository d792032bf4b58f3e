"""Nodes are taken out of service as docs/cluster/maintenance.md says. TUSK_TEST_ROWS is the size of each sort."""
import json
import os
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from local_cluster import BIN, set_flags
from shell_jobs import ShellJob, trackers
from waiting import wait_until

ROWS = os.environ.get("TUSK_TEST_ROWS", "300000")


def sort_until(cluster, is_done):
    """The validation's checksum must be that of the input."""
    def report(path):
        return cluster.tusk("dfs", "-cat", f"{path}/part-*")

    cluster.expect(BIN / "teravalidate", "--checksum-only", "/rows", "/rows.report")
    while not is_done.is_set():
        cluster.expect(BIN / "terasort", "--reduces", "3", "--set", "mapreduce.split_bytes=2m", "/rows", "/sorted")
        cluster.expect(BIN / "teravalidate", "/sorted", "/sorted.report")
        assert report("/sorted.report") == report("/rows.report")
        cluster.tusk("dfs", "-rm", "-r", "-skipTrash", "/sorted", "/sorted.report")


def maintain(cluster, node):
    cluster.tusk("dfsadmin", "-maintenance", node, "-until", "2h")
    assert cluster.tusk("job", "drain", node) == f"{node} is drained\n"
    wait_until(lambda: node in cluster.tusk("dfsadmin", "-report", "-inmaintenance"), "the DataNode's maintenance")
    cluster.restart(node)
    assert trackers(cluster)[node]["running"] == 0
    cluster.tusk("dfsadmin", "-recommission", node)
    wait_until(lambda: trackers(cluster)[node]["state"] == "alive", f"the return of {node}")


@pytest.mark.ci
def test_every_node_of_a_busy_cluster_is_restarted_and_no_map_runs_twice(start_cluster):
    cluster = start_cluster(*set_flags({"mapreduce.map_slots": "2", "mapreduce.speculation": "false"}), nodes=3)
    cluster.expect(BIN / "teragen", "--replication", "3", ROWS, "/rows")
    cluster.expect(BIN / "stream_numbers", "10000000", "/numbers", "--rate", "200", "--splits", "1", "--name", "numbers", "--parallelism", "2")
    is_done = threading.Event()
    with ThreadPoolExecutor() as pool:
        sorting = pool.submit(sort_until, cluster, is_done)
        try:
            for node in ("node1", "node2", "node3"):
                wait_until(lambda: sorting.done() or "terasort" in cluster.tusk("job", "list"), "a sort")
                maintain(cluster, node)
        finally:
            is_done.set()
    sorting.result()
    for job in json.loads(cluster.tusk("job", "list", "--all", "--json")):
        if job["name"] == "stream numbers":
            continue
        attempts = json.loads(cluster.tusk("job", "status", job["id"], "--json"))["attempts"]
        maps = [attempt for attempt in attempts if "_m_" in attempt["id"]]
        assert [attempt for attempt in maps if attempt["state"] != "SUCCEEDED" or not attempt["id"].endswith("_0")] == []
        assert [attempt for attempt in attempts if attempt["state"] == "FAILED"] == []

    def numbers():
        return sorted(map(int, cluster.tusk("dfs", "-cat", "/numbers/ids/*").split()))

    before = len(numbers())
    wait_until(lambda: len(numbers()) > before, "more numbers")
    cluster.tusk("stream", "stop", "numbers")
    assert numbers() == list(range(len(numbers())))
    stream = next(job for job in json.loads(cluster.tusk("job", "list", "--all", "--json")) if job["name"] == "stream numbers")
    assert stream["killed_attempts"] >= 2 and stream["failed_attempts"] == 0


def test_a_drain_outlives_a_failover_and_kills_what_runs_at_its_deadline(start_cluster):
    cluster = start_cluster(nodes=2, masters=3)
    job = ShellJob(cluster, "long", "sleep 1000")
    node = wait_until(lambda: job.status()["attempts"], "an attempt")[0]["tracker"]
    cluster.tusk("job", "drain", node, "--no-wait")
    cluster.kill(cluster.leader("jobtracker"))
    wait_until(lambda: f"{node} waits until" in cluster.run("tusk", "job", "trackers").stdout, "the drain at the new leader")
    cluster.tusk("job", "drain", node, "--timeout", "1s")
    running = wait_until(lambda: [attempt for attempt in job.status()["attempts"] if attempt["state"] == "RUNNING"], "another attempt")
    assert running[0]["tracker"] != node and job.status()["failed_attempts"] == 0
    cluster.tusk("job", "undrain", node)
    assert trackers(cluster)[node]["state"] == "alive"
    job.kill()
