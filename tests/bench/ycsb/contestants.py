"""The stores that tests/bench/ycsb/run compares, each with its load generator and the processes whose time counts."""
from __future__ import annotations

import json
import os
import subprocess
import tempfile
import time
import urllib.request
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import apache_hbase
import maven
from apache_hadoop import RealHdfs
from local_cluster import BIN, LocalCluster, set_flags
from waiting import wait_until

TABLETS = 12
CACHE_MIB = int(os.environ.get("TUSK_BENCH_CACHE_MIB", "768"))
HEAP_MIB = max(1920, CACHE_MIB * 5 // 2)
NOT_COUNTED = ("compiler", "client", "others")


def stat_seconds(stat: Path) -> float:
    return sum(map(int, stat.read_text().rsplit(")", 1)[1].split()[11:13])) / os.sysconf("SC_CLK_TCK")


def compiler_seconds(pid: int) -> float:
    seconds = 0.0
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with suppress(OSError):
            seconds += stat_seconds(thread / "stat") if "CompilerThre" in (thread / "comm").read_text() else 0
    return seconds


def machine_seconds() -> float:
    """The time in which the processors ran programs or were taken by the host."""
    user, nice, system, _idle, _waiting, *rest = map(int, Path("/proc/stat").read_text().split()[1:9])
    return (user + nice + system + sum(rest)) / os.sysconf("SC_CLK_TCK")


def resident_mb(pid: int) -> float:
    return int(Path(f"/proc/{pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6


@dataclass
class Figures:
    per_second: float
    per_processor_second: float
    read_p99_ms: float
    write_p99_ms: float
    # Of each kind of server process, and of those in NOT_COUNTED. Much time of "others" means that the machine was not idle.
    microseconds_per_operation: dict[str, float]


class Contestant:
    def __init__(self, client: subprocess.Popen[str], roles: Mapping[int, str]) -> None:
        self.client, self.roles = client, roles

    def processor_seconds(self) -> Counter[str]:
        seconds: Counter[str] = Counter()
        for pid, role in {self.client.pid: "client", **self.roles}.items():
            compiling = compiler_seconds(pid) if role in ("hbase", "hdfs") else 0
            seconds.update({role: stat_seconds(Path(f"/proc/{pid}/stat")) - compiling, "compiler": compiling})
        return seconds

    def run(self, *command: object) -> Figures:
        assert self.client.stdout
        before, machine_before = self.processor_seconds(), machine_seconds()
        print(*command, file=self.client.stdin, flush=True)
        answer = self.client.stdout.readline()
        if not answer:
            raise RuntimeError(f"the load generator failed at {command}; it says above why")
        operations, seconds, read_p99_ms, write_p99_ms = map(float, answer.split())
        used = self.processor_seconds() - before
        counted = sum(own for role, own in used.items() if role not in NOT_COUNTED)
        used.update({"others": max(0, machine_seconds() - machine_before - used.total())})
        return Figures(operations / seconds, operations / counted, read_p99_ms, write_p99_ms,
                       {role: round(1e6 * own / operations, 1) for role, own in used.items()})

    def await_idle(self) -> None:
        """Waits for the compactions and the unwritten pages that a load has left behind."""
        def is_idle() -> bool:
            before = self.processor_seconds()
            time.sleep(0.5)
            return (self.processor_seconds() - before).total() < 0.1

        wait_until(is_idle, "the end of compactions", interval=0)
        os.sync()


@contextmanager
def running(command: Sequence[object]) -> Iterator[subprocess.Popen[str]]:
    with subprocess.Popen(list(map(str, command)), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.kill()


def open_tablets(cluster: LocalCluster, node: int) -> int:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{cluster.subnet}.{node}:16030/status.json", timeout=30) as page:
        return len(json.load(page)["tablets"])


@contextmanager
def tusk_cluster(subnet: str, servers: int) -> Iterator[tuple[LocalCluster, dict[int, str]]]:
    """Three DataNodes and so many tablet servers, with the role of each process."""
    with LocalCluster(*apache_hbase.PORT_FLAGS, *set_flags({"tablets.block_cache": str((CACHE_MIB << 20) // servers)}), subnet=subnet) as cluster:
        processes = cluster.processes()
        for node in range(servers + 1, 4):
            cluster.kill(f"node{node}/tabletserver")
            del processes[f"node{node}/tabletserver"]
        yield cluster, {process["pid"]: process["role"] for process in processes.values()}


@contextmanager
def tusk(subnet: str, servers: int) -> Iterator[Contestant]:
    nodes = range(1, servers + 1)
    with tusk_cluster(subnet, servers) as (cluster, roles), running([BIN / "ycsb_load", "tusk", TABLETS, *(f"{subnet}.{n}:8086" for n in nodes)]) as client:
        wait_until(lambda: all(open_tablets(cluster, node) == TABLETS // servers for node in nodes), "balanced tablets")
        yield Contestant(client, roles)


@contextmanager
def rocksdb() -> Iterator[Contestant]:
    with tempfile.TemporaryDirectory(prefix="tusk-bench-") as directory, running([BIN / "ycsb_load", "rocksdb", CACHE_MIB << 20, directory]) as client:
        yield Contestant(client, {client.pid: "rocksdb"})


def java_load(configuration: Path) -> list[object]:
    libraries = f"{apache_hbase.libraries()}:{maven.libraries('ycsb', 'site.ycsb:core:0.17.0:')}"
    class_path = maven.compiled(libraries, Path(__file__).with_name("HBaseLoad.java"))
    return [*maven.java(f"{configuration}:{class_path}", *apache_hbase.JVM_OPTIONS, "-XX:+UseParallelGC", "-XX:TieredStopAtLevel=1", "-Xmx512m",
                        "HBaseLoad", quick_start=False), TABLETS]


@contextmanager
def tusk_with_java_client(subnet: str, servers: int) -> Iterator[Contestant]:
    with tusk_cluster(subnet, servers) as (cluster, roles), running(java_load(apache_hbase.configuration_for(cluster))) as client:
        yield Contestant(client, roles)


@contextmanager
def hbase(hdfs: RealHdfs | None = None) -> Iterator[Contestant]:
    """Its log is synced only on an HDFS."""
    heap = [f"-Xm{bound}{HEAP_MIB}m" for bound in "sx"]
    cache = {"hfile.block.cache.size": CACHE_MIB / HEAP_MIB}
    with (apache_hbase.real_hbase("-XX:+UseParallelGC", "-XX:-UseDynamicNumberOfCompilerThreads", *heap, hdfs=hdfs.url if hdfs else "",
                                  settings=cache) as (configuration, pid),
          running(java_load(configuration)) as client):
        yield Contestant(client, {pid: "hbase"} | {daemon.pid: "hdfs" for daemon in (hdfs.daemons.values() if hdfs else ())})


@contextmanager
def synced_hbase() -> Iterator[Contestant]:
    with RealHdfs(quick_start=False) as hdfs, hbase(hdfs) as contestant:
        yield contestant
