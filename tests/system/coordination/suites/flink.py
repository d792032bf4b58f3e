"""Flink's JobManager keeps its leadership and its jobs' checkpoints in three coordinators, whose leader is killed again and again.

usage: flink.py SUBNET JARS NUMBERS.JAR FOLDER     SUBNET: such as 127.2.3; FOLDER: for what the programs write
Environment: TUSK, the program. The job writes 0, 1, 2 ... into a file: it went on if no number is missing and the first came once.
"""
import json
import os
import pathlib
import socket
import subprocess
import sys
import urllib.request

import coordinators
from waiting import WaitTimeout, wait_until

KILLS = 3
WAIT_S = 120
# What Flink's own scripts give a Java of today.
OPENS = [f"--add-opens=java.base/java.{package}=ALL-UNNAMED" for package in ("lang", "util", "util.concurrent", "time", "nio")]
MEMORY = {
    "framework.heap.size": "64m",
    "framework.off-heap.size": "64m",
    "task.heap.size": "64m",
    "task.off-heap.size": "0m",
    "managed.size": "0m",
    "network.min": "16m",
    "network.max": "16m",
    "jvm-metaspace.size": "128m",
    "jvm-overhead.min": "64m",
    "jvm-overhead.max": "64m",
}
# What a server that is not there yet, or a file that is not written yet, raises.
NOT_YET = (OSError, ValueError, IndexError)


class Ensemble:
    """Three coordinators."""

    def __init__(self, subnet: str, folder: pathlib.Path) -> None:
        self.hosts = [f"{subnet}.{number}" for number in (1, 2, 3)]
        self.folder = folder
        self.servers = {host: self.start(host) for host in self.hosts}

    def start(self, host: str) -> subprocess.Popen[bytes]:
        members = ",".join(f"{one}:2888" for one in self.hosts)
        return coordinators.start(self.folder / host, client_address=f"{host}:2181", address=f"{host}:2888", http_address=f"{host}:0", members=members)

    def mode(self, host: str) -> str:
        with socket.create_connection((host, 2181), 2) as connection:
            connection.sendall(b"srvr")
            answer = b"".join(iter(lambda: connection.recv(4096), b"")).decode()
        return next((line.removeprefix("Mode: ") for line in answer.splitlines() if line.startswith("Mode: ")), "none")

    def is_whole(self) -> bool:
        return sorted(map(self.mode, self.hosts)) == ["follower", "follower", "leader"]

    def kill_leader(self) -> None:
        leader = next(host for host in self.hosts if self.mode(host) == "leader")
        self.servers[leader].kill()
        self.servers[leader].wait()
        wait_until(lambda: "leader" in [self.mode(host) for host in self.hosts if host != leader], "another coordinator leads", retry_on=NOT_YET)
        self.servers[leader] = self.start(leader)

    def stop(self) -> None:
        for server in self.servers.values():
            server.terminate()
            server.wait()


class Flink:
    """A JobManager and a TaskManager."""

    def __init__(self, subnet: str, jars: str, folder: pathlib.Path, ensemble: Ensemble) -> None:
        host = f"{subnet}.9"
        self.pages = f"http://{host}:8081"
        self.jars, self.folder = jars, folder
        settings = {
            "high-availability.type": "zookeeper",
            "high-availability.zookeeper.quorum": ",".join(f"{one}:2181" for one in ensemble.hosts),
            "high-availability.storageDir": (folder / "ha").as_uri(),
            "state.checkpoints.dir": (folder / "checkpoints").as_uri(),
            "restart-strategy.type": "fixed-delay",
            "restart-strategy.fixed-delay.attempts": "100",
            "restart-strategy.fixed-delay.delay": "100 ms",
            **dict.fromkeys(("jobmanager.rpc.address", "jobmanager.bind-host", "rest.address", "rest.bind-address"), host),
            **dict.fromkeys(("taskmanager.host", "taskmanager.bind-host"), host),
            # Flink's scripts compute these from the memory of the machine.
            "taskmanager.cpu.cores": "1",
            **{f"taskmanager.memory.{part}": size for part, size in MEMORY.items()},
        }
        # Flink calls its own JobManager localhost when a job's jar is uploaded.
        (folder / "hosts").write_text(f"{host} localhost {socket.gethostname()}\n")
        (folder / "config.yaml").write_text("".join(f"{name}: {value}\n" for name, value in settings.items()))
        self.jobmanager = self.java("jobmanager", "runtime.entrypoint.StandaloneSessionClusterEntrypoint", "--configDir", str(folder))
        self.taskmanager = self.java("taskmanager", "runtime.taskexecutor.TaskManagerRunner", "--configDir", str(folder))

    def java(self, name: str, program: str, *arguments: str) -> subprocess.Popen[bytes]:
        temporary = self.folder / "tmp"  # Flink leaves some there
        temporary.mkdir(exist_ok=True)
        own = [f"-Djdk.net.hosts.file={self.folder}/hosts", f"-Djava.io.tmpdir={temporary}"]
        options = ["-Xmx256m", "-XX:TieredStopAtLevel=1", *own, *OPENS, "-cp", f"{self.jars}/*"]
        with (self.folder / f"{name}.log").open("wb") as log:
            environment = {**os.environ, "FLINK_CONF_DIR": str(self.folder)}
            return subprocess.Popen(["java", *options, f"org.apache.flink.{program}", *arguments], stdout=log, stderr=log, env=environment)

    def why(self, name: str) -> str:
        """The last errors in a program's log, on one line."""
        lines = (self.folder / f"{name}.log").read_text().splitlines()
        return " / ".join([line for line in lines if " ERROR " in line or line.startswith("Caused by")][-2:])

    def check(self) -> None:
        """Raises RuntimeError if one of the two has ended."""
        for name, process in (("jobmanager", self.jobmanager), ("taskmanager", self.taskmanager)):
            if process.poll() is not None:
                raise RuntimeError(f"the {name} ended with code {process.returncode}: {self.why(name)}")

    def ask(self, page: str) -> dict[str, list[dict[str, object]]]:
        self.check()
        with urllib.request.urlopen(self.pages + page, timeout=5) as answer:
            return json.load(answer)  # type: ignore[no-any-return]

    def submit(self, jar: str, *arguments: str) -> None:
        if self.java("client", "client.cli.CliFrontend", "run", "-d", "-c", "Numbers", jar, *arguments).wait(WAIT_S) != 0:
            raise RuntimeError(f"Flink's client could not submit the job: {self.why('client')}")

    def runs(self) -> bool:
        return [job["status"] for job in self.ask("/jobs")["jobs"]] == ["RUNNING"]

    def stop(self) -> None:
        for process in (self.taskmanager, self.jobmanager):
            process.kill()
            process.wait()


def last_number(file: pathlib.Path) -> int:
    """The last whole line's."""
    return int(file.read_text().rpartition("\n")[0].rpartition("\n")[2])


def wait_for_more(file: pathlib.Path, after: str) -> None:
    reached = last_number(file) if file.exists() else 0
    wait_until(lambda: last_number(file) > reached + 100, f"after {after} the job goes on from {reached}", retry_on=NOT_YET)


def check(subnet: str, jars: str, jar: str, folder: pathlib.Path) -> None:
    """Raises what went wrong."""
    out = folder / "numbers"
    ensemble = Ensemble(subnet, folder)
    try:
        wait_until(ensemble.is_whole, "three coordinators are a group", retry_on=NOT_YET)
        flink = Flink(subnet, jars, folder, ensemble)
        try:
            wait_until(lambda: len(flink.ask("/taskmanagers")["taskmanagers"]) == 1, "the JobManager has a TaskManager", retry_on=NOT_YET)
            flink.submit(jar, str(out))
            for kill in range(KILLS + 1):
                wait_for_more(out, f"{kill} killed leaders")
                flink.check()
                if kill < KILLS:
                    ensemble.kill_leader()
                    wait_until(ensemble.is_whole, "three coordinators are a group again", retry_on=NOT_YET)
            wait_until(flink.runs, "the JobManager says that the job runs", retry_on=NOT_YET)
        finally:
            flink.stop()
    finally:
        ensemble.stop()
    numbers = [int(line) for line in out.read_text().splitlines()]
    if numbers.count(0) != 1 or set(numbers) != set(range(max(numbers) + 1)):
        raise RuntimeError(f"the job began anew or left numbers out: {numbers.count(0)} times 0, {len(set(numbers))} numbers up to {max(numbers)}")


def main(subnet: str, jars: str, jar: str, folder: str) -> int:
    try:
        check(subnet, jars, jar, pathlib.Path(folder).resolve())
    except (OSError, RuntimeError, WaitTimeout, subprocess.TimeoutExpired) as failure:
        print(f"FAILED flink: {failure}")
        print("flink: 0 passed, 1 failed")
        return 1
    print("flink: 1 passed, 0 failed")
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
