"""A cluster of a master and four workers, each in a network namespace."""

import json
import subprocess
import time
from pathlib import Path
from typing import Any

from hosts import NETWORK, Daemon, make, remove

WORKERS = ["w1", "w2", "w3", "w4"]

Finding = dict[str, str]


class FiveMachines:
    """Five machines and their daemons, which are started one by one, because `tusk cluster start` has only one network namespace."""

    def __init__(self, tusk: Path, work: Path) -> None:
        self.tusk, self.work = tusk, work
        self.hosts = make(["master", *WORKERS], work)
        self.file = work / "tusk.toml"
        self.file.write_text(
            '[dfs]\nnamenode_address = "master:8020"\nnamenode_http_address = "master:9870"\n'
            '[mapreduce]\njobtracker_address = "master:8021"\njobtracker_http_address = "master:50030"\n'
            f'[access]\ntrusted_networks = "{NETWORK}"\n'
        )
        self.daemons: dict[str, Daemon] = {}
        self.start("master", "namenode", "dfs.namenode_dir")
        self.start("master", "jobtracker", "mapreduce.jobtracker_dir")
        for name in WORKERS:
            self.start(name, "datanode", "dfs.datanode_dir", "dfs.datanode_host")
            self.start(name, "tasktracker", "mapreduce.tasktracker_dir", "mapreduce.tasktracker_host")

    def close(self) -> None:
        for daemon in self.daemons.values():
            daemon.end()
        remove(self.hosts)

    def start(self, host: str, role: str, folder: str, *names: str) -> None:
        words: list[str | Path] = [self.tusk, role, "--conf", self.file, "--set", f"{folder}={self.work / host / role}"]
        for setting in (*names, "dfs.node_name") if names else ():
            words += ["--set", f"{setting}={host}"]
        self.daemons[f"{host}/{role}"] = Daemon(self.hosts[host], words, self.work / f"{host}-{role}.log")

    def check(self) -> tuple[list[Finding], float]:
        """What is wrong, without advice, and how long it took to find out."""
        begin = time.monotonic()
        answer = subprocess.run([self.tusk, "net", "check", "--json"], stdout=subprocess.PIPE, text=True, check=False)
        took = time.monotonic() - begin
        return [finding for finding in json.loads(answer.stdout)["findings"] if finding["weight"] != "advice"], took

    def answers(self) -> bool:
        """All daemons do; whether the cluster is well is another question."""
        return bool(self.doctor()["answering"] == len(self.daemons))

    def doctor(self) -> dict[str, Any]:
        answer = subprocess.run([self.tusk, "doctor", "--json", "--patience", "30000"], stdout=subprocess.PIPE, text=True, check=False)
        report: dict[str, Any] = json.loads(answer.stdout)
        return report

    def is_whole(self) -> bool:
        doctor = self.doctor()
        ill = [finding for finding in doctor["findings"] if finding["weight"] != "advice" and finding["kind"] != "space"]
        return doctor["answering"] == len(self.daemons) and not ill
