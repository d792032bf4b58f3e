"""Hadoop Streaming jobs whose maps are shell commands, for tests of the scheduler and the TaskTracker."""
import json
import subprocess

from local_cluster import LocalCluster
from waiting import wait_until

ONE_MAP_PER_FILE = ("--set", "mapreduce.pack_bytes=0")


class ShellJob:
    """Submits a job with one line of input for each map, and returns when the JobTracker has it."""

    def __init__(self, cluster: LocalCluster, name: str, command: str, *flags: str, maps: int = 1, reducers: int = 0, user: str | None = None) -> None:
        self.cluster, self.user, self.output = cluster, user, f"/tmp/{name}.out"
        local = cluster.scratch / name
        local.mkdir()
        for number in range(maps):
            (local / str(number)).write_text(f"{number}\n")
        script = cluster.scratch / f"{name}.sh"
        script.write_text(command + "\n")
        cluster.tusk("dfs", "-put", local, f"/tmp/{name}", user=user)
        self.log = cluster.scratch / f"{name}.log"
        words = ["job", "streaming", *ONE_MAP_PER_FILE, "--name", name, *flags, "-input", f"/tmp/{name}", "-output", self.output,
                 "-file", str(script), "-mapper", f"sh {script.name}", "-numReduceTasks", str(reducers)]
        with self.log.open("w") as log:
            self.client = subprocess.Popen([cluster.program("tusk"), *words], stdout=log, stderr=log, env=cluster.environment(user))
        self.id = wait_until(lambda: self.find(name), f"the job {name}")

    def find(self, name: str) -> str | None:
        assert self.client.poll() is None or "job_" in self.log.read_text(), self.log.read_text()
        return next((job["id"] for job in json.loads(self.cluster.tusk("job", "list", "--all", "--json")) if job["name"] == name), None)

    def status(self) -> dict:
        return json.loads(self.cluster.tusk("job", "status", self.id, "--json", user=self.user))

    def wait(self) -> dict:
        self.client.wait(timeout=180)
        return self.status()

    def kill(self) -> None:
        self.cluster.tusk("job", "kill", self.id)
        self.wait()

    def lines(self) -> list[str]:
        return self.cluster.tusk("dfs", "-cat", f"{self.output}/part-*", user=self.user).split()


def trackers(cluster: LocalCluster) -> dict[str, dict]:
    return {tracker["name"]: tracker for tracker in json.loads(cluster.tusk("job", "trackers", "--json"))}
