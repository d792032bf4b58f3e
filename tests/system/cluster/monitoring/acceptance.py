"""What operators try before they accept a monitoring, beside alerts and panels: services, metrics, the data source, logs, health."""

import getpass
import http.client
import json
import re
import socket
import time
import urllib.request
from datetime import UTC, datetime
from typing import Any

import dashboards
from local_cluster import BIN
from waiting import wait_until
from world import PATIENCE_S, World

# What ten writes and reads of a file and a znode, and ten reads of what is not there, add at least.
GROWTH = {
    "tusk_namenode_request_seconds_count": 30,
    "tusk_namenode_request_seconds_sum": 1e-6,
    "tusk_coordination_read_hits_total": 10,
    "tusk_coordination_read_misses_total": 10,
    "tusk_coordination_znodes": 10,
    "tusk_namenode_used_bytes": 10,
    "tusk_namenode_requests_failed_total": 10,
}


def every_service_runs_and_its_port_answers(world: World) -> None:
    ports = {"namenode": 8020, "jobtracker": 8021, "coordinator": 2181, "sqlgateway": 5432, "ingest": 9060, "datanode": 9866, "tasktracker": 13562,
             "tabletserver": 8086}
    for process in world.processes.values():
        if process["role"] in ports:
            host = process["url"].removeprefix("http://").rpartition(":")[0]
            socket.create_connection((host, ports[process["role"]]), timeout=10).close()
            for path in ("/", "/healthz", "/readyz"):
                with urllib.request.urlopen(process["url"] + path, timeout=10) as answer:
                    assert answer.status == 200, process["url"] + path


def the_overview_answers_a_thousand_times_of_a_thousand(world: World) -> None:
    connection = http.client.HTTPConnection(world.processes["namenode"]["url"].removeprefix("http://"), timeout=30)
    for _ in range(1000):
        connection.request("GET", "/status.json")
        assert json.load(connection.getresponse())["live_nodes"] == 2


def seven_metrics_grow_with_ten_writes_and_reads(world: World) -> None:
    wait_until(lambda: all(world.value(name) >= 0 for name in GROWTH), "all seven have values", PATIENCE_S)
    before = {name: world.value(name) for name in GROWTH}
    (world.work / "value").write_text("value")
    coord = ("coord", "--server", f"zookeeper://{world.subnet}.253:2181")
    for number in range(10):
        world.tusk("dfs", "-put", world.work / "value", f"/key{number}")
        world.tusk(*coord, "create", f"/key{number}", "value")
        assert world.tusk("dfs", "-cat", f"/key{number}") == world.tusk(*coord, "get", f"/key{number}") == "value"
        for words in (("dfs", "-cat", "/nothing"), (*coord, "get", "/nothing")):
            assert world.cluster.run("tusk", *words).returncode == 1
        time.sleep(0.5)
    for name, growth in GROWTH.items():
        wait_until(lambda name=name, growth=growth: world.value(name) >= before[name] + growth, f"{name} has grown by {growth}", PATIENCE_S)


def grafanas_data_source_is_this_prometheus(world: World) -> None:
    provisioning = dashboards.MONITORING / "grafana/provisioning/datasources/tusk.yml"
    sources = provisioning.read_text().split("\n  - ")[1:]
    assert len(sources) == 1, sources
    source = dict(re.findall(r"(\w+): ([^\s,{}]+)", sources[0]))
    assert (source["name"], source["type"], source["access"]) == ("Prometheus", "prometheus", "proxy"), source
    prometheus = (dashboards.MONITORING / "prometheus.yml").read_text()
    assert f'"{source["url"].removeprefix("http://")}"' in prometheus, f"Prometheus is not at {source['url']}"
    assert f"scrape_interval: {source['timeInterval']}" in world.get("status/config")["yaml"]
    with urllib.request.urlopen(f"{world.prometheus}/api/v1/query", data=b"query=1%2B1", timeout=10) as answer:
        assert (source["httpMethod"], json.load(answer)["data"]["result"][1]) == ("POST", "2")


def logs_are_counted_and_errors_sorted_by_pattern(world: World) -> None:
    # A healthy cluster has no errors, so these are put into the log of a daemon that says little.
    now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
    messages = [f"block {number} is damaged" for number in range(6)] + ["cannot write /data/1"]
    record = {"ts": now, "component": "coordinator", "file": "a.cc", "line": 1}
    records = [record | {"level": "INFO", "message": "well"}] * 100 + [record | {"level": "ERROR", "message": message} for message in messages]
    with (world.cluster.directory / "logs/coordinator.log").open("a") as log:
        log.write("".join(json.dumps(one) + "\n" for one in records) + "    @ 0x1 Frame\n")
    summary = json.loads(world.tusk("logs", "--summary", "--json"))
    assert set(summary["daemons"]) == set(world.processes) - {"prometheus", "alertmanager", "console"}, summary["daemons"]
    assert all(0 < counts["json"] == counts["with_time"] for counts in summary["daemons"].values()), summary["daemons"]
    counts = summary["daemons"]["coordinator"]
    assert (counts["lines"], counts["with_time"], counts["errors"], counts["warnings"] + counts["info"]) == (101, 100, 7, 93), counts
    assert len(summary["errors"]) == 5, summary["errors"]
    kinds = [json.loads(line) for line in world.tusk("logs", "coordinator", "--level", "error", "--kinds", "--json").splitlines()]
    assert [kind["count"] for kind in kinds] == [6, 1], kinds


def a_slow_request_is_logged_with_its_id(world: World) -> None:
    def upload() -> bool:
        connection = http.client.HTTPConnection(world.processes["namenode"]["url"].removeprefix("http://"), timeout=30)
        connection.putrequest("PUT", f"/webhdfs/v1/slow?op=CREATE&overwrite=true&user.name={getpass.getuser()}")
        connection.putheader("traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
        connection.putheader("Transfer-Encoding", "chunked")
        connection.endheaders(b"1\r\nx\r\n")
        time.sleep(1.2)
        connection.send(b"0\r\n\r\n")
        assert connection.getresponse().status == 201
        summary = json.loads(world.tusk("logs", "--summary", "--request", "0e0e4736", "--json"))
        return any(line["message"].startswith("slow request: ") for line in summary["speed"])

    wait_until(upload, "the request is in the log", PATIENCE_S)  # again if another slow one has taken the record of that second


def a_job_is_followed_in_logs_and_traces_as_it_runs(world: World) -> None:
    traceparent = "00-0123456789abcdef0123456789abcdef-00f067aa0ba902b7-01"
    followed = world.work / "followed"
    with world.cluster.spawn("tusk", "logs", "jobtracker", "--follow", log=followed) as follower:
        try:
            wait_until(followed.read_text, "the log so far", PATIENCE_S)
            job = world.cluster.expect(BIN / "wordcount", "/key0", "/traced", env={"TRACEPARENT": traceparent})
            name = re.findall(r"job_\d+_\d+", job.stdout + job.stderr)[0]
            wait_until(lambda: re.search(f"has ended.* job={name}", followed.read_text()), "its end, with the job as a field", PATIENCE_S)
        finally:
            follower.kill()
    trace = world.tusk("trace", traceparent)
    assert "jobtracker" in trace and "namenode" in trace, trace


def health_of(world: World, code: int) -> dict[str, dict[str, Any]]:
    """What `tusk health` says, which must end with this code."""
    done = world.cluster.run("tusk", "health", "--json", "--patience", "30000")
    assert done.returncode == code, done
    return json.loads(done.stdout)


def health_uses_every_service_and_leaves_nothing(world: World) -> None:
    health = health_of(world, 0)
    wanted = {
        "dfs": ["ping_ms", "write_read_delete_ms", "used_bytes", "capacity_bytes"],
        "jobs": ["ping_ms", "trackers", "slots"],
        "coordination": ["ping_ms", "write_read_delete_ms"],
    }
    if "sqlgateway" in world.processes:
        world.tusk("sql", "-c", "CREATE TABLE sized AS SELECT 1 AS one")
        health = health_of(world, 0)
        wanted["sql"] = ["select_1_ms", "size_bytes", "connections"]
        assert health["sql"]["version"].startswith("15"), health
    if "ingest" in world.processes:
        wanted["ingest"] = ["ping_ms", "connect_ms"]
    if world.has_tablets:
        wanted["tablets"] = ["ping_ms", "connect_ms", "servers"]
    assert set(health) == set(wanted), health
    for service, figures in wanted.items():
        assert health[service]["healthy"] and all(health[service][figure] > 0 for figure in figures), health
        assert 0 < health[service]["memory_bytes"] < health[service]["memory_limit_bytes"], health
    assert "tusk-health" not in world.tusk("dfs", "-ls", "/", "/tmp") + world.tusk("coord", "ls", "/")


def health_names_the_service_that_is_down(world: World) -> None:
    world.cluster.restart("node2/datanode")
    world.cluster.kill("coordinator")
    health = health_of(world, 4)
    # Tablet servers need the coordinator, and notice within a second that it is gone.
    assert [service for service in health if not health[service]["healthy"] and service != "tablets"] == ["coordination"], health
    assert f"{world.subnet}.253" in health["coordination"]["error"], health


OF_A_HEALTHY_CLUSTER = [
    every_service_runs_and_its_port_answers,
    the_overview_answers_a_thousand_times_of_a_thousand,
    grafanas_data_source_is_this_prometheus,
    seven_metrics_grow_with_ten_writes_and_reads,
    logs_are_counted_and_errors_sorted_by_pattern,
    a_slow_request_is_logged_with_its_id,
    a_job_is_followed_in_logs_and_traces_as_it_runs,
    health_uses_every_service_and_leaves_nothing,
]
