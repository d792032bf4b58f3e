"""Runs inside the namespaces that ./racks has made."""
import argparse
import json
import os
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

import hosts
import psycopg
import slow_cables
import tpch_tables
from local_cluster import BIN, set_flags
from measure import comparable
from waiting import wait_until

T = TypeVar("T")
RACKS = 4
SETTINGS = f"""
[dfs]
namenode_address = "master:8020"
namenode_http_address = "master:9870"
block_size = "8m"
[mapreduce]
jobtracker_address = "master:8021"
jobtracker_http_address = "master:50030"
tasktracker_dead_after = "15s"
sort_bytes = "32m"
[sql]
address = "master:5432"
[access]
trusted_networks = "{hosts.NETWORK}"
"""


def run(program: str, *words: str | Path) -> str:
    done = subprocess.run([BIN / program, *words], capture_output=True, text=True, timeout=1200, check=False)
    assert done.returncode == 0, f"{program} {words}: {done.stdout[-2000:]}{done.stderr[-2000:]}"
    return done.stdout


def pin_neighbors(machines: list[hosts.Host]) -> None:
    """All namespaces share the kernel's limit of 1,024 learned neighbors, which permanent ones do not count against."""
    entries = ""
    for number, host in enumerate(machines):
        address = f"02:00:00:00:01:{number:02x}"
        host.run(f"ip link set eth0 address {address}")
        entries += f"neigh replace {host.address} lladdr {address} dev eth0 nud permanent\n"
    for host in machines:
        subprocess.run(host.within("ip", "-batch", "-"), input=entries, text=True, check=True)


class RackedCluster:
    def __init__(self, work: Path, nodes: int, delay_ms: float) -> None:
        self.work, self.nodes = work, nodes
        machines = list(hosts.make([*(f"node{number}" for number in range(nodes)), "master"], work).values())
        if delay_ms > 0:
            slow_cables.install(machines, delay_ms / 1000)
        pin_neighbors(machines)
        (work / "tusk.toml").write_text(SETTINGS)
        os.environ["TUSK_CONF"] = str(work / "tusk.toml")
        self.start(machines[-1], "namenode", {"dfs.namenode_dir": f"{work}/namenode"})
        self.start(machines[-1], "jobtracker", {"mapreduce.jobtracker_dir": f"{work}/jobtracker"})
        for number, host in enumerate(machines[:-1]):
            for section, role in (("dfs", "datanode"), ("mapreduce", "tasktracker")):
                self.start(host, role, {f"{section}.{role}_dir": f"{work}/{host.name}/{role}", f"{section}.{role}_host": host.address,
                                        "dfs.node_name": host.name, "dfs.rack": f"/rack{number % RACKS}"})
        self.await_all_nodes()
        self.start(machines[-1], "sqlgateway", {})

    def start(self, host: hosts.Host, role: str, settings: dict[str, str]) -> None:
        hosts.Daemon(host, [BIN / "tusk", role, *set_flags(settings)], self.work / f"{host.name}-{role}.log")

    def await_all_nodes(self) -> None:
        wait_until(lambda: run("tusk", "job", "trackers", "--json").count('"alive"') == self.nodes, "all TaskTrackers", interval=1, retry_on=(AssertionError,))
        wait_until(lambda: f"Live datanodes ({self.nodes})" in run("tusk", "dfsadmin", "-report"), "all DataNodes", interval=1, retry_on=(AssertionError,))

    def plug_rack(self, rack: int, how: str) -> None:
        commands = "".join(f"link set cable{number} {how}\n" for number in range(rack, self.nodes, RACKS))
        subprocess.run(["ip", "-batch", "-"], input=commands, text=True, check=True)

    def without_rack(self, rack: int, work: Callable[[], T]) -> T:
        """Cuts the rack off once a quarter of the job's maps are done, until the job has ended."""
        def is_under_way() -> bool:
            return any(job["maps"] <= 4 * job["maps_done"] and job["state"] == "RUNNING" for job in json.loads(run("tusk", "job", "list", "--json")))

        with ThreadPoolExecutor() as pool:
            result = pool.submit(work)
            wait_until(lambda: result.done() or is_under_way(), "the job's progress", 600, interval=0.05)
            self.plug_rack(rack, "nomaster")
            was_running = not result.done()
            value = result.result()
        assert was_running, "the job ended before the rack was lost"
        self.plug_rack(rack, "master tusk0")
        self.await_all_nodes()
        return value


def sort(cluster: RackedCluster, rows: int) -> None:
    run("teragen", "--replication", "3", str(rows), "/rows")
    run("teravalidate", "--checksum-only", "/rows", "/rows.report")
    begin = time.monotonic()
    cluster.without_rack(1, lambda: run("terasort", "--replication", "3", "--reduces", str(cluster.nodes), "/rows", "/sorted"))
    print(f"terasort: {time.monotonic() - begin:.1f} s", flush=True)
    run("teravalidate", "/sorted", "/sorted.report")
    assert run("tusk", "dfs", "-cat", "/sorted.report/part-r-00000") == run("tusk", "dfs", "-cat", "/rows.report/part-r-00000")


def query(cluster: RackedCluster, scale: float) -> int:
    data = cluster.work / "tpch"
    tpch_tables.make_queries(data, scale)
    tpch_tables.make_tables(data, scale)
    run("tusk", "dfs", "-put", data, "/tpch")
    plain, queries = tpch_tables.plain_engine(data), sorted(data.glob("q*.sql"))
    with psycopg.connect(host="master", dbname="tusk", autocommit=True) as session:
        tpch_tables.convert(session, data, "/tpch")
        for file in queries:
            text, begin = file.read_text(), time.monotonic()

            def ask(text: str = text) -> list[tuple[str, ...]]:
                return tpch_tables.run_as_job(session, text)

            rows = cluster.without_rack(2, ask) if file.stem == "q09" else ask()
            print(f"{file.stem}: {time.monotonic() - begin:.1f} s", flush=True)
            assert rows == comparable(plain.execute(text).fetchall()), f"{file.stem}: DuckDB gives other rows"
    return len(queries)


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--work", type=Path, required=True)
    parser.add_argument("--nodes", type=int, default=32)
    parser.add_argument("--delay-ms", type=float, default=0)
    parser.add_argument("--scale", type=float, default=1)
    parser.add_argument("--rows", type=int, default=5_000_000)
    given = parser.parse_args()
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    try:
        cluster = RackedCluster(given.work, given.nodes, given.delay_ms)
        sort(cluster, given.rows)
        print(f"{1 + query(cluster, given.scale)} passed, 0 failed")
    except Exception:
        subprocess.run(["tail", "-n", "25", *given.work.glob("master-*.log"), *given.work.glob("node0-*.log")], check=False)
        raise


if __name__ == "__main__":
    main()
