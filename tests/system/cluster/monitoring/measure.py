"""The figures of monitoring in docs/performance.md, of a cluster with five nodes.

usage: tests/harness/python tests/system/cluster/monitoring/measure.py
"""

import http.client
import re
import statistics
import time
from collections.abc import Callable
from functools import partial

import dashboards
from local_cluster import BIN
from waiting import wait_until
from world import PATIENCE_S, World, delay_of_alert, monitored, run

SCRAPE_INTERVAL_S = 5
SCRAPES = 300
AT_WORK_S = 10
KILLS = 3


def milliseconds(work: Callable[[], object], times: int) -> list[float]:
    """How long each time took."""
    took = []
    for _ in range(times):
        begin = time.perf_counter()
        work()
        took.append((time.perf_counter() - begin) * 1000)
    return took


def p99(values: list[float]) -> float:
    """What 99 of 100 stay below."""
    return statistics.quantiles(values, n=100, method="inclusive")[98]


class Daemon:
    """Its pages, over a connection that stays open as those of Prometheus and browsers do."""

    def __init__(self, url: str) -> None:
        self.connection = http.client.HTTPConnection(url.removeprefix("http://"))

    def get(self, path: str) -> str:
        """The page."""
        self.connection.request("GET", path)
        return self.connection.getresponse().read().decode()

    def total(self, metric: str) -> float:
        """Of all that the pattern names, whatever their labels."""
        return sum(float(value) for value in re.findall(rf"^{metric}(?:{{.*}})? (\S+)$", self.get("/metrics"), re.MULTILINE))


def answers(world: World, daemons: list[Daemon]) -> float:
    """Prints times of pages and commands; returns the seconds of processor that one scrape of all daemons takes."""
    before = sum(daemon.total("process_cpu_seconds_total") for daemon in daemons)
    scrapes = [p99(milliseconds(partial(daemon.get, "/metrics"), SCRAPES)) for daemon in daemons]
    scrape_s = (sum(daemon.total("process_cpu_seconds_total") for daemon in daemons) - before) / SCRAPES
    print(f"scrape, p99 of the slowest of {len(daemons)} daemons: {max(scrapes):.2f} ms")
    print(f"/healthz, the same: {max(p99(milliseconds(partial(daemon.get, '/healthz'), SCRAPES)) for daemon in daemons):.2f} ms")
    pages = [max(milliseconds(lambda daemon=daemon: (daemon.get("/"), daemon.get("/status.json")), 50)) for daemon in daemons]
    print(f"a daemon's page with its figures, the slowest: {max(pages):.1f} ms")
    for command in (["doctor"], ["health"], ["logs", "--summary"]):
        took = milliseconds(partial(world.cluster.run, "tusk", *command), 10)
        print(f"tusk {' '.join(command)}, the slowest of 10: {max(took):.0f} ms", flush=True)
    return scrape_s


def cost(world: World, daemons: list[Daemon], scrape_s: float) -> None:
    """Counts records and requests of a cluster at work; each has the price that observe_bench finds."""
    record_s, count_s = map(float, run(BIN / "observe_bench", world.work).split())

    def counts() -> list[float]:
        logged = sum(len(log.read_bytes().splitlines()) for log in (world.cluster.directory / "logs").glob("*.log") if "audit" not in log.name)
        patterns = ("tusk_namenode_audit_records_total", r"tusk_\w+_seconds_count", "process_cpu_seconds_total")
        return [logged, *(sum(daemon.total(pattern) for daemon in daemons) for pattern in patterns)]

    before = counts()
    world.prepare()
    world.user.start()
    time.sleep(AT_WORK_S)
    logged, audited, counted, busy = ((now - then) / AT_WORK_S for now, then in zip(counts(), before, strict=True))
    world.stop()
    assert not world.problems, world.problems
    shares = {"scrapes": scrape_s / SCRAPE_INTERVAL_S, "logs": logged * record_s, "audit log": audited * record_s, "counting": counted * count_s}
    print(f"at work: {logged:.1f} log records, {audited:.0f} of the audit log ({record_s * 1e6:.1f} us each) and {counted:.0f} timed events ({count_s * 1e9:.0f} ns) a second")
    parts = ", ".join(f"{name} {share:.3%}" for name, share in shares.items())
    print(f"metrics and logs of all daemons: {sum(shares.values()):.2%} of one processor ({parts}); the daemons took {busy:.0%} in all", flush=True)


def panels(world: World) -> None:
    """What Grafana would wait for."""
    took: dict[str, float] = {}
    for where, query in dashboards.queries():
        page = where.partition(":")[0]
        took[page] = took.get(page, 0) + milliseconds(partial(world.has_data, query), 1)[0]
    print(f"all queries of a dashboard, one after the other, the slowest: {max(took.values()):.0f} ms", flush=True)


def delays(world: World) -> None:
    """Of a metric and an alert. The worst moment for a metric is right after a scrape, which is when each round begins."""
    took = []
    for number in range(4):
        before = world.value("tusk_coordination_znodes")
        world.tusk("coord", "create", f"/seen{number}", "")
        begin = time.monotonic()
        wait_until(lambda before=before: world.value("tusk_coordination_znodes") > before, "a new znode is counted", PATIENCE_S)
        took.append(time.monotonic() - begin)
    print(f"a change until Prometheus has it: {min(took):.1f} to {max(took):.1f} s", flush=True)
    took = []
    for kill in range(KILLS):
        if kill > 0:
            world.cluster.restart("node2/datanode")
            wait_until(lambda: all(alert["labels"]["alertname"] != "DataNodeDown" for alert in world.get("alerts")["alerts"]), "the alert ends", PATIENCE_S)
        took.append(delay_of_alert(world))
    print(f"SIGKILL of a DataNode until the receiver has its alert, {KILLS} times: {min(took):.1f} to {max(took):.1f} s")


def measure(world: World) -> None:
    """All of them."""
    daemons = [Daemon(process["url"]) for name, process in world.processes.items() if name not in ("prometheus", "alertmanager")]
    cost(world, daemons, answers(world, daemons))
    wait_until(lambda: world.value("tusk_coordination_znodes") >= 0, "the first scrape", PATIENCE_S)
    panels(world)
    delays(world)


if __name__ == "__main__":
    with monitored(5) as started:
        measure(started)
