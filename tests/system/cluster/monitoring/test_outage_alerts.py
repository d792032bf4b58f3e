"""Outages, overload and bad rows reach the receiver of alerts. Each test has a cluster of its own."""

import json
import shutil
import socket
import struct
import time
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from resource import RLIMIT_NOFILE, getrlimit, setrlimit

import pytest
from local_cluster import CommandFailed
from waiting import wait_until
from world import PATIENCE_S, World, built_services, delay_of_alert, monitored, run

# Length, version, last change seen, timeout in ms, session, password: a client that wants a new session.
ZOOKEEPER_HELLO = struct.pack(">iiqiqi16x", 44, 0, 0, 600_000, 0, 16)


@pytest.fixture
def world() -> Iterator[World]:
    with monitored(2, *built_services()) as world:
        world.prepare()
        world.await_targets()
        yield world


def test_a_killed_datanode_reaches_the_receiver(world: World) -> None:
    print(f"{delay_of_alert(world):.1f} s from SIGKILL to the receiver")


def test_more_than_1500_connections_reach_the_receiver(world: World) -> None:
    begin = time.monotonic()
    setrlimit(RLIMIT_NOFILE, (getrlimit(RLIMIT_NOFILE)[1],) * 2)
    with ExitStack() as connections:
        for _ in range(1501):
            connections.enter_context(socket.create_connection((f"{world.subnet}.253", 2181), timeout=30)).sendall(ZOOKEEPER_HELLO)
        came, labels = world.await_alert("ManyConnections", begin)
        assert (labels["job"], labels["severity"]) == ("coordinator", "warning"), labels
        firing = [alert["labels"] for alert in world.get("alerts")["alerts"] if alert["state"] == "firing"]
        assert labels in firing, firing
    print(f"{came - begin:.1f} s from the load to the receiver")


def test_a_dead_letter_reaches_the_receiver_and_a_first_refusal_is_an_increase(world: World) -> None:
    if not world.takes_rows:
        pytest.skip("tusk ingest is not built")
    begin = time.monotonic()
    world.append("rounds", '{"n": "many"}')
    with suppress(CommandFailed):
        world.append("nowhere", "{}")
    wait_until(lambda: world.value('increase(tusk_ingest_refused_total{code="not_found"}[5m])') > 0, "the refusal is seen", PATIENCE_S)
    assert world.await_alert("IngestDeadLetters", begin)[1]["job"] == "ingest"


def test_a_dead_namenode_silences_its_datanodes(world: World) -> None:
    alertmanager = world.processes["alertmanager"]["url"]

    def silenced() -> set[str]:
        with urllib.request.urlopen(f"{alertmanager}/api/v2/alerts", timeout=10) as answer:
            return {alert["labels"]["alertname"] for alert in json.load(answer) if alert["status"]["state"] == "suppressed"}

    delay_of_alert(world)
    assert not silenced()
    run("amtool", "alert", "add", f"--alertmanager.url={alertmanager}", "alertname=NameNodeDown", "severity=page", "area=dfs")
    wait_until(lambda: "DataNodeDown" in silenced(), "the killed DataNode's alert is silenced", PATIENCE_S)
    assert not silenced() & {"NameNodeDown", "Watchdog"}


def test_services_that_are_dead_when_prometheus_starts_are_reported(world: World) -> None:
    alerts = {"namenode": "NameNodeDown", "jobtracker": "JobTrackerDown", "coordinator": "CoordinatorsUnknown", "sqlgateway": "SqlGatewayDown",
              "ingest": "IngestDown", "node1/tabletserver": "NoTabletServer", "scheduler": "SchedulerDown", "s3gateway": "S3GatewayDown"}
    expected = {alert for service, alert in alerts.items() if service in world.processes}
    world.cluster.kill("all")
    shutil.rmtree(world.cluster.directory / "data/prometheus")
    world.cluster.restart("prometheus")

    def firing() -> set[str]:
        return {alert["labels"]["alertname"] for alert in world.get("alerts")["alerts"] if alert["state"] == "firing"}

    wait_until(lambda: expected <= firing(), f"the alerts {expected}", PATIENCE_S)


def test_health_names_the_service_that_is_down(world: World) -> None:
    world.cluster.kill("coordinator")
    health = world.health(4)
    # Tablet servers need the coordinator, and notice within a second that it is gone.
    assert [service for service in health if not health[service]["healthy"] and service != "tablets"] == ["coordination"], health
    assert f"{world.subnet}.253" in health["coordination"]["error"], health
