"""What the Prometheus and Alertmanager of a local cluster at work make of it, and what operators see of it (tests/system/cluster/monitoring/run)."""

import argparse
import concurrent.futures
import json
import re
import shutil
import socket
import struct
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from resource import RLIMIT_NOFILE, getrlimit, setrlimit

import acceptance
import dashboards
from drill import drill
from local_cluster import BIN, CommandFailed
from measure import measure
from waiting import poll, wait_until
from world import PATIENCE_S, World, delay_of_alert, monitored, run

RULES = sorted((dashboards.MONITORING / "rules").glob("*.yml"))
ROUTES = [("severity=page", "pager"), ("severity=warning", "team"), ("alertname=Watchdog", "watcher"), ("alertname=New", "team")]
# Length, version, last change seen, timeout in ms, session, password: a client that wants a new session.
ZOOKEEPER_HELLO = struct.pack(">iiqiqi16x", 44, 0, 0, 600_000, 0, 16)


def dashboards_are_what_their_description_says(_: World) -> None:
    run(dashboards.MONITORING / "grafana/write_dashboards.py", "--check")
    assert not dashboards.faults(), "\n".join(dashboards.faults())


def rules_and_routes_are_valid(_: World) -> None:
    run("promtool", "check", "config", dashboards.MONITORING / "prometheus.yml")
    run("promtool", "check", "rules", *RULES)
    alertmanager = dashboards.MONITORING / "alertmanager.yml"
    run("amtool", "check-config", alertmanager)
    for labels, receiver in ROUTES:
        run("amtool", "config", "routes", "test", f"--config.file={alertmanager}", f"--verify.receivers={receiver}", labels)


def every_alert_has_a_case_in_which_it_fires_and_one_in_which_it_does_not(_: World) -> None:
    tests = sorted(Path(__file__).parent.glob("*_test.yml"))
    names = set(re.findall(r"alert: (\w+)", "".join(file.read_text() for file in RULES)))
    cases = "".join(file.read_text() for file in tests)
    forgotten = [name for name in names if f'alertname="{name}"' not in cases]
    assert not forgotten, f"alerts without a case: {forgotten}"
    manual = (dashboards.MONITORING.parents[1] / "docs/cluster/monitoring.md").read_text()
    assert all(f"`{name}`" in manual for name in names), f"docs/cluster/monitoring.md lacks {[name for name in names if f'`{name}`' not in manual]}"
    run("promtool", "test", "rules", *tests)


def prometheus_finds_every_daemon(world: World) -> None:
    def answering() -> set[str]:
        targets = world.get("targets")["activeTargets"]
        return {target["scrapeUrl"] for target in targets if target["health"] == "up"}

    wanted = {f"{process['url']}/metrics" for process in world.processes.values()}
    wait_until(lambda: wanted <= answering(), "all daemons answer Prometheus", PATIENCE_S)
    wait_until(lambda: len(answering()) > len(wanted), "the stream, too", PATIENCE_S)
    with urllib.request.urlopen(f"{world.prometheus}/-/healthy", timeout=10) as answer:
        assert answer.status == 200
    assert "tusk" in world.get("status/config")["yaml"]
    rules = [rule for group in world.get("rules")["groups"] for rule in group["rules"]]
    assert all(rule["name"] and rule["type"] for rule in rules)
    shipped = {path.name for path in (Path(__file__).resolve().parents[4] / "cluster/monitoring/rules").glob("*.yml")}
    assert {Path(group["file"]).name for group in world.get("rules")["groups"]} == shipped
    assert {rule["state"] for rule in rules if rule["type"] == "alerting"} <= {"inactive", "pending", "firing"}
    wait_until(lambda: world.value("up") == len(world.get("targets")["activeTargets"]), "the query up has every target", PATIENCE_S)
    wait_until(lambda: world.value("prometheus_tsdb_head_samples_appended_total") > 0, "samples are stored", PATIENCE_S)


def promtool_finds_nothing_in_the_metrics_of_any_daemon(world: World) -> None:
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


def every_metric_that_an_alert_reads_exists(world: World) -> None:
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


def every_panel_shows_data(world: World) -> None:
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

    assert poll(all_have, PATIENCE_S, interval=0.25), f"panels without data after {PATIENCE_S} s: {without}; {world.problems}"


def a_healthy_cluster_gives_no_alarm(world: World) -> None:
    groups = world.get("rules")["groups"]
    broken = [f"{rule['name']}: {rule['lastError']}" for group in groups for rule in group["rules"] if rule.get("lastError")]
    assert not broken, f"rules that cannot be evaluated: {broken}"
    firing = {alert["labels"]["alertname"] for alert in world.get("alerts")["alerts"] if alert["state"] == "firing"}
    assert firing == {"Watchdog"}, f"fires without a reason: {firing}"
    assert not world.problems, world.problems


def a_killed_datanode_reaches_the_receiver(world: World) -> None:
    print(f"       {delay_of_alert(world):.1f} s from SIGKILL to the receiver")


def more_than_1500_connections_reach_the_receiver(world: World) -> None:
    begin = time.monotonic()
    setrlimit(RLIMIT_NOFILE, (getrlimit(RLIMIT_NOFILE)[1],) * 2)
    with ExitStack() as connections:
        for _ in range(1501):
            connections.enter_context(socket.create_connection((f"{world.subnet}.253", 2181), timeout=30)).sendall(ZOOKEEPER_HELLO)
        came, labels = world.await_alert("ManyConnections", begin)
        assert (labels["job"], labels["severity"]) == ("coordinator", "warning"), labels
        firing = [alert["labels"] for alert in world.get("alerts")["alerts"] if alert["state"] == "firing"]
        assert labels in firing, firing
    print(f"       {came - begin:.1f} s from the load to the receiver")


def a_dead_letter_reaches_the_receiver_and_a_first_refusal_is_an_increase(world: World) -> None:
    if not world.takes_rows:
        return
    begin = time.monotonic()
    world.append("rounds", '{"n": "many"}')
    with suppress(CommandFailed):
        world.append("nowhere", "{}")
    wait_until(lambda: world.value('increase(tusk_ingest_refused_total{code="not_found"}[5m])') > 0, "the refusal is seen", PATIENCE_S)
    assert world.await_alert("IngestDeadLetters", begin)[1]["job"] == "ingest"


def a_dead_namenode_silences_its_datanodes(world: World) -> None:
    alertmanager = world.processes["alertmanager"]["url"]

    def silenced() -> set[str]:
        with urllib.request.urlopen(f"{alertmanager}/api/v2/alerts", timeout=10) as answer:
            return {alert["labels"]["alertname"] for alert in json.load(answer) if alert["status"]["state"] == "suppressed"}

    assert not silenced()
    run("amtool", "alert", "add", f"--alertmanager.url={alertmanager}", "alertname=NameNodeDown", "severity=page", "area=dfs")
    wait_until(lambda: "DataNodeDown" in silenced(), "the killed DataNode's alert is silenced", PATIENCE_S)
    assert not silenced() & {"NameNodeDown", "Watchdog"}


def services_that_are_dead_when_prometheus_starts_are_reported(world: World) -> None:
    alerts = {"namenode": "NameNodeDown", "jobtracker": "JobTrackerDown", "coordinator": "CoordinatorsUnknown", "sqlgateway": "SqlGatewayDown",
              "ingest": "IngestDown", "node1/tabletserver": "NoTabletServer", "scheduler": "SchedulerDown"}
    expected = {alert for service, alert in alerts.items() if service in world.processes}
    world.cluster.kill("all")
    shutil.rmtree(world.cluster.directory / "data/prometheus")
    world.cluster.restart("prometheus")

    def firing() -> set[str]:
        return {alert["labels"]["alertname"] for alert in world.get("alerts")["alerts"] if alert["state"] == "firing"}

    wait_until(lambda: expected <= firing(), f"the alerts {expected}", PATIENCE_S)


FILES = [
    dashboards_are_what_their_description_says,
    rules_and_routes_are_valid,
    every_alert_has_a_case_in_which_it_fires_and_one_in_which_it_does_not,
]
LIVE = [
    prometheus_finds_every_daemon,
    promtool_finds_nothing_in_the_metrics_of_any_daemon,
    every_metric_that_an_alert_reads_exists,
    every_panel_shows_data,
    a_healthy_cluster_gives_no_alarm,
]
OUTAGE = [a_killed_datanode_reaches_the_receiver]
LOAD = [more_than_1500_connections_reach_the_receiver]
BAD_ROWS = [a_dead_letter_reaches_the_receiver_and_a_first_refusal_is_an_increase]
# The NameNode's alert silences that of dead letters too, so it comes when that one has arrived.
LAST = [
    a_dead_namenode_silences_its_datanodes,
    acceptance.health_names_the_service_that_is_down,
    services_that_are_dead_when_prometheus_starts_are_reported,
]


def check(cases: list[Callable[[World], None]], world: World) -> int:
    """How many of them fail."""
    failed = 0
    for case in cases:
        name, begin = case.__name__.replace("_", " "), time.monotonic()
        try:
            case(world)
        except (AssertionError, RuntimeError, OSError, subprocess.SubprocessError) as error:
            failed += 1
            print(f"FAILED {name}: {error}", flush=True)
        else:
            print(f"ok     {name} ({time.monotonic() - begin:.1f} s)", flush=True)
    return failed


def check_all(world: World, *, short: bool) -> int:
    """Returns the exit code."""
    world.user.start()
    # Lists of one stage run beside each other, as most of their time is waiting.
    stages = [[FILES, LIVE, acceptance.OF_A_HEALTHY_CLUSTER], [OUTAGE, LOAD, BAD_ROWS], [LAST]]
    if short:
        del stages[1:]
    failed = 0
    with concurrent.futures.ThreadPoolExecutor() as beside:
        for stage in stages:
            failed += sum(beside.map(lambda cases: check(cases, world), stage))
            world.stop()
    if failed:
        world.cluster.print_logs()
    print(f"{sum(len(cases) for stage in stages for cases in stage) - failed} passed, {failed} failed")
    return 1 if failed else 0


def main() -> int:
    """Runs the cases, or measures."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--subnet", required=True)
    parser.add_argument("--short", action="store_true")
    parser.add_argument("--measure", action="store_true")
    parser.add_argument("--drill", type=int, metavar="SEED")
    options = parser.parse_args()
    flags = ["--ingest"] if (BIN / "tusk_ingest").exists() and not options.measure else []
    flags += ["--tablets"] if (BIN / "tusk_tablets").exists() and not options.measure and options.drill is None else []
    flags += ["--flows"] if (BIN / "tusk_flow").exists() and not options.measure and options.drill is None else []
    with monitored(options.subnet, 5 if options.measure or options.drill is not None else 2, *flags) as world:
        if options.drill is not None:
            return drill(world, options.drill)
        if options.measure:
            measure(world)
            return 0
        return check_all(world, short=options.short)


if __name__ == "__main__":
    sys.exit(main())
