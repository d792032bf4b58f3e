"""A local cluster with `tusk cluster start --monitoring`, somebody who uses it, and a receiver of its alerts."""

import http.server
import json
import math
import subprocess
import threading
import time
import urllib.parse
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from dashboards import MONITORING
from free_subnet import free_subnet
from local_cluster import BIN, CommandFailed, LocalCluster, set_flags
from waiting import wait_until

APPEND_ROWS = Path(__file__).resolve().parents[3] / "harness/append_rows.py"
RULES = sorted((MONITORING / "rules").glob("*.yml"))
PATIENCE_S = 90  # until a scrape, a rule and a query have seen what happened, on a busy machine
SETTINGS = {"dfs.local_reads": "false", "mapreduce.map_slots": "2", "dfs.replication": "2", "log.format": "json", "coordination.max_session_timeout": "10m"}


class Receiver(http.server.ThreadingHTTPServer):
    """Takes Alertmanager's webhooks, with the time at which each came."""

    def __init__(self, host: str) -> None:
        super().__init__((host, 0), ReceiverRequest)
        self.alerts: list[tuple[float, dict[str, Any]]] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()


class ReceiverRequest(http.server.BaseHTTPRequestHandler):
    server: Receiver

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.alerts += [(time.monotonic(), alert) for alert in body["alerts"]]
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Nothing."""


def run(*words: str | Path, text: str | None = None) -> str:
    """What the command printed; a CommandFailed if it failed."""
    done = subprocess.run([str(word) for word in words], input=text, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        msg = f"{' '.join(str(word) for word in words)}: code {done.returncode}: {done.stderr[-2000:]}{done.stdout[-2000:]}"
        raise CommandFailed(msg)
    return done.stdout


class World:
    """The cluster, and somebody who uses it all the time."""

    def __init__(self, cluster: LocalCluster, receiver: Receiver) -> None:
        self.cluster, self.receiver, self.work, self.subnet = cluster, receiver, cluster.scratch, cluster.subnet
        self.processes = cluster.processes()
        self.prometheus = self.processes["prometheus"]["url"]
        self.takes_rows = {"ingest", "sqlgateway"} <= set(self.processes)  # SQL makes the table
        self.has_tablets = "node1/tabletserver" in self.processes
        self.at_work = True
        self.user = threading.Thread(target=self.use, daemon=True)
        self.problems: list[str] = []

    def tusk(self, *words: str | Path) -> str:
        """A command of this cluster."""
        return self.cluster.tusk(*words, timeout=600)

    def append(self, table: str, *rows: str) -> None:
        """Through the ingest server."""
        run(APPEND_ROWS, f"{self.subnet}.254:9060", table, *rows)

    def prepare(self) -> None:
        """Makes the files, the stream and the tables that `use` needs."""
        words = self.work / "words"
        words.write_text("to be or not to be\n" * 50_000)
        self.tusk("dfs", "-mkdir", "-p", "/events", "/in")
        self.tusk("dfs", "-put", words, "/in/words")
        self.tusk("job", "submit", BIN / "log_alerts", "/events", "/watched")
        if self.takes_rows:
            self.tusk("sql", "-c", "CREATE TABLE rounds (n bigint) WITH (dead_letters = true)")
        if self.has_tablets:
            self.tusk("tablets", "create", "rounds", "f")

    def use(self) -> None:
        """Files, jobs, a stream, statements, rows and znodes, so that there is something to see."""
        try:
            for round_ in range(1_000_000):
                if not self.at_work:
                    return
                if round_ % 10 == 0:
                    self.tusk("job", "submit", BIN / "wordcount", "/in", f"/out{round_}")
                events = self.work / "events"
                events.write_text(run(BIN / "log_events", "500", str(round_ * 500)))
                self.tusk("dfs", "-put", events, f"/events/{round_}")
                self.tusk("dfs", "-get", "/in/words", self.work / f"copy{round_}")
                (self.work / f"copy{round_}").unlink()
                self.tusk("coord", "--server", f"zookeeper://{self.subnet}.253:2181", "stat", "/")
                if "sqlgateway" in self.processes:
                    self.tusk("sql", "-c", "SELECT 42")
                if self.takes_rows:
                    self.append("rounds", json.dumps({"n": round_}))
                if self.has_tablets:
                    self.tusk("tablets", "incr", "rounds", "all", "f:count", "1")
                if "s3gateway" in self.processes:
                    run("curl", "--silent", "--noproxy", "*", f"http://{self.subnet}.254:9878/missing/key")
        except (CommandFailed, OSError, subprocess.TimeoutExpired) as error:
            self.problems.append(str(error))

    def get(self, path: str, **parameters: str | float) -> Any:
        """The data that Prometheus answers."""
        query = urllib.parse.urlencode(parameters)
        with urllib.request.urlopen(f"{self.prometheus}/api/v1/{path}?{query}", timeout=10) as answer:
            return json.load(answer)["data"]

    def value(self, query: str) -> float:
        """The sum of what the query gives now; NaN while it gives nothing."""
        found = self.get("query", query=f"sum({query})")["result"]
        return float(found[0]["value"][1]) if found else math.nan

    def answering(self) -> set[str]:
        return {target["scrapeUrl"] for target in self.get("targets")["activeTargets"] if target["health"] == "up"}

    def await_targets(self) -> None:
        wanted = {f"{process['url']}/metrics" for process in self.processes.values()}
        wait_until(lambda: wanted < self.answering(), "all daemons and the stream answer Prometheus", PATIENCE_S)

    def health(self, code: int) -> dict[str, dict[str, Any]]:
        """What `tusk health` says, which must end with this code."""
        return json.loads(self.cluster.expect("tusk", "health", "--json", "--patience", "30000", code=code).stdout)

    def await_alert(self, name: str, after: float) -> tuple[float, dict[str, str]]:
        """When it came to the receiver, and its labels."""

        def arrivals() -> list[tuple[float, dict[str, str]]]:
            firing = [(came, alert["labels"]) for came, alert in self.receiver.alerts if alert["status"] == "firing"]
            return [(came, labels) for came, labels in firing if came > after and labels["alertname"] == name]

        return wait_until(arrivals, f"the alert {name} at the receiver", PATIENCE_S)[0]

    def has_data(self, query: str) -> bool:
        """Whether a panel with this query would show a point of the last minute."""
        node = next(process["node"] for process in self.processes.values() if process["role"] == "datanode")
        for variable, value in (("$job", ".*"), ("$instance", ".*"), ("$node", node), ("$__rate_interval", "20s")):
            query = query.replace(variable, value)
        now = time.time()
        lines = self.get("query_range", query=query, start=now - 60, end=now, step=5)["result"]
        return any(not math.isnan(float(value)) for line in lines for _, value in line["values"])

    def stop(self) -> None:
        """Ends the user; the cluster is ended by who started this."""
        self.at_work = False
        self.user.join()


def built_services() -> list[str]:
    """The flags of `tusk cluster start` for the optional services whose programs exist."""
    programs = {"--ingest": "tusk_ingest", "--tablets": "tusk_tablets", "--flows": "tusk_flow", "--s3": "tusk_s3gateway"}
    return [flag for flag, program in programs.items() if (BIN / program).exists()]


@contextmanager
def monitored(nodes: int, *flags: str) -> Iterator[World]:
    """Starts the receiver and the cluster."""
    subnet = free_subnet()
    with Receiver(f"{subnet}.255") as receiver:
        alerts_to = f"http://{subnet}.255:{receiver.server_port}/"
        try:
            with LocalCluster("--monitoring", *flags, "--alerts-to", alerts_to, *set_flags(SETTINGS), nodes=nodes, subnet=subnet) as cluster:
                yield World(cluster, receiver)
        finally:
            receiver.shutdown()


def delay_of_alert(world: World) -> float:
    """Seconds from SIGKILL of a DataNode until its alert has reached the receiver."""
    begin = time.monotonic()
    world.cluster.kill("node2/datanode")
    came, labels = world.await_alert("DataNodeDown", begin)
    assert labels["node"] == "node2", labels
    return came - begin
