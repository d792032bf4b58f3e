"""Several users, queues and streams on one secured cluster."""
import json
import urllib.request

import pytest
from local_cluster import BIN
from shell_jobs import ShellJob
from waiting import wait_until

pytestmark = pytest.mark.cluster("--secure", nodes=2)


@pytest.mark.ci
def test_a_waiting_job_says_why_and_a_new_minimum_makes_room_for_it(cluster):
    assert "may not" in cluster.refused("job", "queues", "--define", "mine", user="bob")
    assert "may not" in cluster.refused("job", "drain", "node1", user="bob")
    cluster.tusk("dfs", "-chmod", "1777", "/tmp")
    cluster.tusk("job", "queues", "--define", "prod")
    hog = ShellJob(cluster, "hog", "sleep 1000", maps=4, user="ann")
    wait_until(lambda: hog.status()["running_attempts"] == 2, "a full cluster")
    small = ShellJob(cluster, "small", "cat", "--queue", "prod", user="bob")
    holder = f"{hog.id} (ann, queue default) holds 2 map slots"
    assert holder in cluster.tusk("job", "status", small.id, user="bob")
    assert holder in cluster.expect("tusk", "job", "diagnose", small.id, code=4, user="bob").stdout
    queues = {queue["name"]: queue for queue in json.loads(cluster.tusk("job", "queues", "--json", user="bob"))["queues"]}
    assert [(user["name"], user["map_slots"], user["waiting_slots"]) for user in queues["default"]["users"]] == [("ann", 2, 2)]
    assert small.id in cluster.refused("job", "queues", "--reset")

    cluster.tusk("job", "queues", "--define", "prod:min=1")
    assert small.wait()["state"] == "SUCCEEDED"
    assert holder in small.log.read_text()
    assert (hog.status()["killed_attempts"], hog.status()["failed_attempts"]) == (1, 0)
    hog.kill()
    cluster.tusk("job", "queues", "--reset")


def test_a_stream_that_loses_a_node_gives_its_slots_back_and_can_be_rescaled(start_cluster):
    cluster = start_cluster(nodes=2)
    cluster.expect(BIN / "stream_numbers", "3000", "/numbers", "--rate", "100", "--name", "numbers", "--parallelism", "2")
    wait_until(lambda: cluster.run("tusk", "dfs", "-cat", "/numbers/ids/*").stdout, "the first numbers")
    cluster.kill("node2/tasktracker")
    assert ShellJob(cluster, "small", "cat").wait()["state"] == "SUCCEEDED"
    lack = "the whole cluster has room for 1; 1 TaskTracker is dead"
    assert lack in cluster.run("tusk", "stream", "why-stuck", "numbers").stdout
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{cluster.subnet}.252:50030/") as page:
        assert lack in page.read().decode()
    cluster.tusk("stream", "restart", "numbers", "--parallelism", "1")
    wait_until(lambda: "STOPPED" in cluster.tusk("stream", "status", "numbers"), "the end of the stream")
    assert sorted(map(int, cluster.tusk("dfs", "-cat", "/numbers/ids/*").split())) == list(range(3000))
