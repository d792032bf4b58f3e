"""What `tusk net connections`, `test`, `monitor` and `tune` show of a cluster of five machines; profiles; a daemon that drains."""

import http.client
import json
import re
import signal
import socket
import subprocess
import sys
import threading
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from five_machines import WORKERS, FiveMachines
from hosts import PREFIX, Daemon
from waiting import wait_until

PROFILES = Path(__file__).resolve().parents[4] / "cluster/packaging/profiles"
KERNEL = {
    "ipv4.tcp_keepalive_time": "7200", "ipv4.tcp_keepalive_intvl": "75", "ipv4.tcp_keepalive_probes": "9", "ipv4.tcp_tw_reuse": "1",
    "ipv4.tcp_fin_timeout": "60", "core.somaxconn": "65535", "ipv4.tcp_max_syn_backlog": "65535", "ipv4.tcp_no_metrics_save": "1",
    "ipv4.tcp_moderate_rcvbuf": "1", "core.rmem_default": "262144", "core.wmem_default": "262144", "core.rmem_max": "16777216",
    "core.wmem_max": "16777216", "ipv4.tcp_congestion_control": "bbr", "ipv4.tcp_rmem": "16777216", "ipv4.tcp_wmem": "16777216",
}  # fmt: skip
# The side that closes first keeps the connection in TIME_WAIT; each has an address of its own, so that none takes another's place.
LEAVE_IN_TIME_WAIT = """
import socket
with open("/proc/sys/net/ipv4/tcp_max_tw_buckets", "w") as limit:
    limit.write("20000")
with socket.create_server(("", 7000)) as server:
    for number in range(10_100):
        with socket.create_connection((f"127.1.{number // 250}.{number % 250 + 1}", 7000)) as client:
            server.accept()[0].close()
            client.recv(1)
"""


def tusk(cluster: FiveMachines, *words: str | Path, codes: tuple[int, ...] = (0,)) -> str:
    """What it printed, errors too; it must end with one of the codes."""
    done = subprocess.run([cluster.tusk, *words], capture_output=True, text=True, check=False)
    assert done.returncode in codes, done
    return done.stdout + done.stderr


def machine_with(machines: list[dict[str, Any]], daemon: str) -> dict[str, Any]:
    return next(machine for machine in machines if daemon in machine["daemons"])


def test_connections_are_counted_by_state_port_and_daemon(cluster: FiveMachines) -> None:
    with ExitStack() as connections:
        for _ in range(60):
            connections.enter_context(socket.create_connection(("w1", 9866)))

        def machines() -> list[dict[str, Any]]:
            return json.loads(tusk(cluster, "net", "connections", "--json"))

        wait_until(lambda: machine_with(machines(), "w1/datanode")["daemons"]["w1/datanode"]["ESTABLISHED"] >= 60, "the DataNode has taken all", 30)
        every = machines()
        text = tusk(cluster, "net")
    w1 = machine_with(every, "w1/datanode")
    assert len(every) == 5 and all(0 < len(machine["busiest_ports"]) <= 10 for machine in every), every
    assert w1["states"]["ESTABLISHED"] >= 60 and w1["ports_in_use"] > 0, w1
    assert next(port["connections"] for port in w1["busiest_ports"] if port["port"] == 9866) >= 60, w1
    assert w1["daemons"]["w1/tasktracker"]["ESTABLISHED"] < 60 and w1["daemons"]["w1/tasktracker"]["LISTEN"] == 3, w1
    for part in ("in TIME_WAIT", "states: ", "busiest ports: ", "(32768 to 60999)", "w1/datanode"):
        assert part in text, text


def test_a_port_is_tested_with_five_connections_and_then_a_thousand(cluster: FiveMachines) -> None:
    tested = json.loads(tusk(cluster, "net", "test", "w2/datanode", "--pause", "1", "--json"))
    assert [tested[field] for field in ("one_by_one", "connections", "succeeded", "failed", "success_ratio")] == [5, 1000, 1000, 0, 1], tested
    assert tested["median_ms"] > 0, tested
    assert re.search(r"--pause.*?1000", tusk(cluster, "net", "test", "--help"), re.DOTALL)


def test_a_port_that_refuses_most_connections_is_warned_of(cluster: FiveMachines) -> None:
    server = socket.create_server((f"{PREFIX}254", 7001), backlog=2)

    def serve_two() -> None:
        with server:
            for _ in range(2):
                server.accept()[0].close()

    threading.Thread(target=serve_two, daemon=True).start()
    said = tusk(cluster, "net", "test", f"{PREFIX}254:7001", "--pause", "50", "-n", "200", codes=(4,))
    assert "more than a tenth" in said and "200 connections, 100 at once" in said, said


def test_the_monitor_shows_states_ports_and_load_of_every_machine(cluster: FiveMachines) -> None:
    samples = [json.loads(line) for line in tusk(cluster, "net", "monitor", "--seconds", "1", "--every", "1", "--json").splitlines()]
    assert len(samples) == 2 * 5, samples
    for sample in samples:
        assert sample["connections"] == sum(sample["states"].values()) and 0 < len(sample["busiest_ports"]) <= 5 and sample["load"] >= 0, sample
    assert re.search(r"--seconds.*?60.*--every.*?10", tusk(cluster, "net", "monitor", "--help"), re.DOTALL)


def test_kernel_settings_are_shown_written_once_and_taken_back(cluster: FiveMachines) -> None:
    file = cluster.work / "60-tusk.conf"
    tune = ("net", "tune", "--folder", cluster.work)
    settings = {setting["name"]: setting for setting in json.loads(tusk(cluster, *tune, "--json", codes=(4,)))}
    wrong = {name: settings.get(f"net.{name}") for name, value in KERNEL.items() if settings.get(f"net.{name}", {}).get("wanted", "").rpartition(" ")[2] != value}
    assert not wrong and not file.exists(), wrong
    tusk(cluster, *tune, "--write")
    written = file.read_text()
    tusk(cluster, *tune, "--write", codes=(1,))
    assert file.read_text() == written
    lines = [line for line in written.splitlines() if line and not line.startswith("#")]
    assert lines == [f"{name} = {setting['wanted']}" for name, setting in settings.items() if not setting["fits"]], written
    assert f'net.core.somaxconn="{settings["net.core.somaxconn"]["found"]}"' in tusk(cluster, *tune, "--undo")
    assert not file.exists()


def test_profiles_have_the_connections_workers_and_pool_of_their_kind(cluster: FiveMachines) -> None:
    names = ("sql.max_connections", "sql.workers", "dfs.webhdfs_requests", "log.level", "daemon.log_days")
    for profile, wanted in {"development": "100 2 10 0 30", "staging": "500 4 50 0 30", "production": "2000 8 200 0 30"}.items():
        values = {one["name"]: one["value"] for one in json.loads(tusk(cluster, "--conf", PROFILES / f"{profile}.toml", "config", "--json"))}
        assert " ".join(values[name] for name in names) == wanted, profile
    for profile, times in {"development": ("3600", "30"), "staging": ("7200", "60"), "production": ("7200", "60")}.items():
        said = tusk(cluster, "--conf", PROFILES / f"{profile}.toml", "net", "tune", "--json", codes=(4,))
        kernel = {setting["name"]: setting["wanted"] for setting in json.loads(said)}
        assert (kernel["net.ipv4.tcp_keepalive_time"], kernel["net.ipv4.tcp_fin_timeout"]) == times, profile


def test_a_daemon_logs_its_requests_for_debugging_when_told_to(cluster: FiveMachines) -> None:
    def debug_records() -> dict[str, int]:
        return {name: counts["debug"] for name, counts in json.loads(tusk(cluster, "logs", "--summary", "--json"))["daemons"].items() if counts["debug"]}

    assert not debug_records()
    daemon: Daemon = cluster.daemons["w3/datanode"]
    daemon.end()
    daemon.start({"TUSK_DAEMON_LOG_DEBUG": "true"})
    wait_until(cluster.is_whole, "the cluster is whole", 30)
    wait_until(lambda: list(debug_records()) == ["w3/datanode"], "it alone has debug records", 30)
    assert re.search(r" D w3/datanode +GET /log.json from ", tusk(cluster, "logs", "w3", "--level", "debug"))
    assert " D w3/datanode" not in tusk(cluster, "logs", "w3")


def test_a_daemon_that_drains_is_not_ready_and_still_serves(cluster: FiveMachines) -> None:
    def status(path: str) -> int:
        connection = http.client.HTTPConnection("w3", 9864, timeout=10)
        connection.request("GET", path)
        return connection.getresponse().status

    daemon: Daemon = cluster.daemons["w3/datanode"]
    daemon.end()
    daemon.start({"TUSK_DAEMON_DRAIN_TIME": "60s"})
    wait_until(cluster.is_whole, "the cluster is whole", 30)
    assert status("/readyz") == 200 and daemon.process is not None
    daemon.process.send_signal(signal.SIGTERM)
    wait_until(lambda: status("/readyz") == 503, "it is not ready", 30)
    assert status("/healthz") == status("/status.json") == 200
    assert any("told to stop" in finding["cause"] for finding in cluster.doctor()["findings"])
    daemon.process.send_signal(signal.SIGTERM)  # cuts it short
    assert daemon.process.wait(30) == 0


def test_more_than_ten_thousand_in_time_wait_are_warned_of(cluster: FiveMachines) -> None:
    subprocess.run(cluster.hosts["w4"].within(sys.executable, "-c", LEAVE_IN_TIME_WAIT), check=True)
    machines = json.loads(tusk(cluster, "net", "connections", "--json", codes=(4,)))
    assert [(finding["kind"], finding["subject"]) for machine in machines for finding in machine["findings"]] == [("time-wait", "w4")], machines
    assert machine_with(machines, "w4/datanode")["states"]["TIME_WAIT"] > 10_000


def test_round_trips_pools_and_breakers_name_every_node(cluster: FiveMachines) -> None:
    for command in ("matrix", "pools"):
        said = tusk(cluster, "net", command)
        assert all(host in said for host in WORKERS), said
    assert "no daemon has cut off a peer" in tusk(cluster, "net", "breakers")
