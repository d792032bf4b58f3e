"""What Prometheus and operators see of a healthy cluster at work: services, metrics, panels, the data source, logs, health."""

import getpass
import http.client
import json
import re
import socket
import subprocess
import time
import urllib.request
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import dashboards
import pytest
from local_cluster import BIN
from waiting import poll, wait_until
from world import PATIENCE_S, RULES, World, built_services, monitored

pytestmark = pytest.mark.ci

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


@pytest.fixture(scope="module")
def world() -> Iterator[World]:
    with monitored(2, *built_services()) as world:
        world.prepare()
        world.user.start()
        try:
            world.await_targets()
            yield world
        finally:
            world.stop()


def test_prometheus_finds_every_daemon(world: World) -> None:
    assert {f"{process['url']}/metrics" for process in world.processes.values()} < world.answering()
    with urllib.request.urlopen(f"{world.prometheus}/-/healthy", timeout=10) as answer:
        assert answer.status == 200
    assert "tusk" in world.get("status/config")["yaml"]
    rules = [rule for group in world.get("rules")["groups"] for rule in group["rules"]]
    assert all(rule["name"] and rule["type"] for rule in rules)
    assert {Path(group["file"]).name for group in world.get("rules")["groups"]} == {file.name for file in RULES}
    assert {rule["state"] for rule in rules if rule["type"] == "alerting"} <= {"inactive", "pending", "firing"}
    wait_until(lambda: world.value("up") == len(world.get("targets")["activeTargets"]), "the query up has every target", PATIENCE_S)
    wait_until(lambda: world.value("prometheus_tsdb_head_samples_appended_total") > 0, "samples are stored", PATIENCE_S)


def test_promtool_finds_nothing_in_the_metrics_of_any_daemon(world: World) -> None:
    for target in world.get("targets")["activeTargets"]:
        if target["labels"]["job"] in ("prometheus", "alertmanager"):
            continue
        with urllib.request.urlopen(target["scrapeUrl"], timeout=10) as answer:
            text = answer.read().decode()
        said = subprocess.run(["promtool", "check", "metrics"], input=text, capture_output=True, text=True, check=False)
        assert said.returncode == 0, f"{target['scrapeUrl']}: {said.stdout}{said.stderr}"
        assert not said.stdout + said.stderr, f"{target['scrapeUrl']}: {said.stdout}{said.stderr}"
        for metric in ("process_cpu_seconds_total", "process_resident_memory_bytes", "process_open_fds", "process_threads", "tusk_build_info"):
            assert f"\n{metric}" in text, f"{target['scrapeUrl']} has no {metric}"


def test_every_metric_that_an_alert_reads_exists(world: World) -> None:
    wanted = set(re.findall(r"(?<![:\w])tusk_\w+", "".join(file.read_text() for file in RULES)))
    wanted.remove("tusk_certificate_expiry_timestamp_seconds")  # tests/system/cluster/safety/test_doctor.py checks it on a secured cluster
    if not world.takes_rows:
        wanted = {name for name in wanted if not name.startswith(("tusk_sql_", "tusk_ingest_"))}
    if not world.has_tablets:
        wanted = {name for name in wanted if not name.startswith("tusk_tablets_")}
    if "scheduler" not in world.processes:
        wanted = {name for name in wanted if not name.startswith("tusk_scheduler_")}

    def missing() -> list[str]:
        return sorted(wanted - set(world.get("label/__name__/values")))

    poll(lambda: not missing(), PATIENCE_S)
    assert not missing(), f"no daemon exports {missing()}"


def panels_without_data(world: World) -> list[tuple[str, str]]:
    """Waits for all of them, and returns those that stay empty."""
    without = list(dashboards.queries())
    if "sqlgateway" not in world.processes:
        without = [(where, query) for where, query in without if not where.startswith("sql:")]
    if not world.takes_rows:
        without = [(where, query) for where, query in without if not where.startswith("ingest:")]
    if not world.has_tablets:
        without = [(where, query) for where, query in without if not where.startswith("tablets:")]

    def all_have() -> bool:
        without[:] = [(where, query) for where, query in without if not world.has_data(query)]
        return not without

    poll(all_have, PATIENCE_S, interval=0.25)
    return without


def test_every_panel_shows_data(world: World) -> None:
    assert not panels_without_data(world), world.problems


def test_a_healthy_cluster_gives_no_alarm(world: World) -> None:
    panels_without_data(world)  # so that the rules have seen the cluster at work
    groups = world.get("rules")["groups"]
    broken = [f"{rule['name']}: {rule['lastError']}" for group in groups for rule in group["rules"] if rule.get("lastError")]
    assert not broken, f"rules that cannot be evaluated: {broken}"
    firing = {alert["labels"]["alertname"] for alert in world.get("alerts")["alerts"] if alert["state"] == "firing"}
    assert firing == {"Watchdog"}, f"fires without a reason: {firing}"
    assert not world.problems, world.problems


def test_every_service_runs_and_its_port_answers(world: World) -> None:
    ports = {"namenode": 8020, "jobtracker": 8021, "coordinator": 2181, "sqlgateway": 5432, "ingest": 9060, "datanode": 9866, "tasktracker": 13562,
             "tabletserver": 8086, "s3gateway": 9878}
    for process in world.processes.values():
        if process["role"] in ports:
            host = process["url"].removeprefix("http://").rpartition(":")[0]
            socket.create_connection((host, ports[process["role"]]), timeout=10).close()
            for path in ("/", "/healthz", "/readyz"):
                with urllib.request.urlopen(process["url"] + path, timeout=10) as answer:
                    assert answer.status == 200, process["url"] + path


def test_the_overview_answers_a_thousand_times_of_a_thousand(world: World) -> None:
    connection = http.client.HTTPConnection(world.processes["namenode"]["url"].removeprefix("http://"), timeout=30)
    for _ in range(1000):
        connection.request("GET", "/status.json")
        assert json.load(connection.getresponse())["live_nodes"] == 2


def test_seven_metrics_grow_with_ten_writes_and_reads(world: World) -> None:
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


def test_grafanas_data_source_is_this_prometheus(world: World) -> None:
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


def test_logs_are_counted_and_errors_sorted_by_pattern(world: World) -> None:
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


def test_a_slow_request_is_logged_with_its_id(world: World) -> None:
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


def test_a_job_is_followed_in_logs_and_traces_as_it_runs(world: World) -> None:
    traceparent = "00-0123456789abcdef0123456789abcdef-00f067aa0ba902b7-01"
    followed = world.work / "followed"
    world.cluster.tusk("dfs", "-put", "-", "/to_trace", stdin="value")
    with world.cluster.spawn("tusk", "logs", "jobtracker", "--follow", log=followed) as follower:
        try:
            wait_until(followed.read_text, "the log so far", PATIENCE_S)
            job = world.cluster.expect(BIN / "wordcount", "/to_trace", "/traced", env={"TRACEPARENT": traceparent})
            name = re.findall(r"job_\d+_\d+", job.stdout + job.stderr)[0]
            wait_until(lambda: re.search(f"has ended.* job={name}", followed.read_text()), "its end, with the job as a field", PATIENCE_S)
        finally:
            follower.kill()
    trace = world.tusk("trace", traceparent)
    assert "jobtracker" in trace and "namenode" in trace, trace


def test_health_uses_every_service_and_leaves_nothing(world: World) -> None:
    health = world.health(0)
    wanted = {
        "dfs": ["ping_ms", "write_read_delete_ms", "used_bytes", "capacity_bytes"],
        "jobs": ["ping_ms", "trackers", "slots"],
        "coordination": ["ping_ms", "write_read_delete_ms"],
    }
    if "sqlgateway" in world.processes:
        world.tusk("sql", "-c", "CREATE TABLE sized AS SELECT 1 AS one")
        health = world.health(0)
        wanted["sql"] = ["select_1_ms", "size_bytes", "connections"]
        assert health["sql"]["version"].startswith("15"), health
    if "ingest" in world.processes:
        wanted["ingest"] = ["ping_ms", "connect_ms"]
    if "s3gateway" in world.processes:
        wanted["s3"] = ["ping_ms", "connect_ms"]
    if world.has_tablets:
        wanted["tablets"] = ["ping_ms", "connect_ms", "servers"]
    assert set(health) == set(wanted), health
    for service, figures in wanted.items():
        assert health[service]["healthy"] and all(health[service][figure] > 0 for figure in figures), health
        assert 0 < health[service]["memory_bytes"] < health[service]["memory_limit_bytes"], health
    assert "tusk-health" not in world.tusk("dfs", "-ls", "/", "/tmp") + world.tusk("coord", "ls", "/")
