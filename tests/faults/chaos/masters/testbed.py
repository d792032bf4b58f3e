"""A cluster on six machines, which are network namespaces: three for the masters and three for the workers. Clients are outside and reach all."""
from __future__ import annotations

import http.client
import json
import math
import os
import signal
import subprocess
import time
from pathlib import Path
from typing import Any

from hosts import NETWORK, Daemon, Host, make
from waiting import wait_until

MASTER_HOSTS = ["m1", "m2", "m3"]
WORKER_HOSTS = ["w1", "w2", "w3"]
MASTER_ROLES = ["namenode", "jobtracker"]
PORTS = {"namenode": 8020, "jobtracker": 8021}
PAGES = {"namenode": 9870, "jobtracker": 50030, "datanode": 9864, "tasktracker": 50060, "sqlgateway": 5480, "ingest": 9061}
TRUST_THE_NETWORK = {"TUSK_ACCESS_TRUSTED_NETWORKS": NETWORK}
SQL_USERS = ["root", "ann", "bob"]
SETTINGS = """
[dfs]
namenode_address = "{namenodes}"
namenode_http_address = "0.0.0.0:9870"
block_size = "1m"
packet_bytes = "64k"
datanode_reserved = "16m"
[mapreduce]
jobtracker_address = "{jobtrackers}"
jobtracker_http_address = "0.0.0.0:50030"
map_slots = 2
[sql]
address = "w1:5432"
http_address = "w1:5480"
workers = 2
[ingest]
address = "w2:9060"
http_address = "w2:9061"
"""


class Testbed:
    """Daemons are named HOST/ROLE, such as m2/namenode. Commands run from the directory `programs`, and daemons start from `daemon_programs`."""

    def __init__(self, programs: Path, work: Path, masters: list[str], secured: bool = False) -> None:
        # The first process of a PID namespace would ignore the signal, and keep the cluster running.
        signal.signal(signal.SIGTERM, signal.default_int_handler)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        self.programs = self.daemon_programs = programs.resolve()
        self.work = work
        self.hosts: dict[str, Host] = make(MASTER_HOSTS + WORKER_HOSTS, work)
        self.daemons: dict[str, Daemon] = {}
        # The environment variables that daemons get when they start, by host.
        self.variables: dict[str, dict[str, str]] = {}
        # Those that all daemons get, as from /etc/default/tusk.
        self.shared_variables = {} if secured else TRUST_THE_NETWORK
        self.security_section = ""
        # The last moment at which all masters of a role were down.
        self.all_down_until = -math.inf
        os.environ["TUSK_CONF"] = str(work / "tusk.toml")
        self.configure(masters)
        if secured:
            self.secure(masters)

    def secure(self, masters: list[str]) -> None:
        """Makes the keys, and gives the SQL clients of this process their users' tokens as passwords."""
        names = [word for host in self.hosts.values() for word in ("--host", host.name, "--host", host.address)]
        self.security_section = self.tusk("security", "init", self.work / "security", *names)
        self.configure(masters)
        tokens = {user: self.tusk("security", "token", user).strip().replace(":", "\\:") for user in SQL_USERS}
        passwords = self.work / "pgpass"
        passwords.touch(0o600)
        passwords.write_text("".join(f"*:*:*:{user}:{token}\n" for user, token in tokens.items()))
        os.environ["PGPASSFILE"] = str(passwords)

    def configure(self, masters: list[str]) -> None:
        """Writes the one configuration file, for all processes that start from now on."""
        lists = {f"{role}s": ",".join(f"{host}:{port}" for host in masters) for role, port in PORTS.items()}
        (self.work / "tusk.toml.new").write_text(SETTINGS.format(**lists) + self.security_section)
        (self.work / "tusk.toml.new").replace(self.work / "tusk.toml")

    def start_all(self, masters: list[str], services: list[str]) -> None:
        for name in [f"{host}/{role}" for host in masters for role in MASTER_ROLES]:
            self.start(name)
        for name in [f"{host}/{role}" for host in WORKER_HOSTS for role in ("datanode", "tasktracker")] + services:
            self.start(name)
        self.await_ready(*self.daemons)

    def start(self, name: str, *settings: str) -> None:
        host, role = name.split("/")
        section = "dfs" if role.endswith("node") else "mapreduce"
        if role in (*MASTER_ROLES, "datanode", "tasktracker"):
            settings += (f"{section}.{role}_dir={self.work / host / role}",)
        if role in ("datanode", "tasktracker"):
            settings += (f"{section}.{role}_host={host}", f"dfs.node_name={host}")
        words: list[str | Path] = ["env", *(f"{variable}={value}" for variable, value in (self.shared_variables | self.variables.get(host, {})).items())]
        words += [self.daemon_programs / "tusk", role, *(word for setting in settings for word in ("--set", setting))]
        self.daemons[name] = Daemon(self.hosts[host], words, self.log_file(name))

    def restart(self, name: str) -> None:
        """Stops a daemon as systemd does, and starts it with the present programs and configuration."""
        self.daemons[name].end(signal.SIGTERM)
        self.start(name)
        self.await_ready(name)

    def send_signal(self, name: str, number: int) -> None:
        process = self.daemons[name].process
        assert process is not None
        process.send_signal(number)

    def log_file(self, name: str) -> Path:
        return self.work / f"{name.replace('/', '-')}.log"

    def page(self, name: str, path: str) -> bytes | None:
        """Returns the body of a page, or None unless its status is 200."""
        host, role = name.split("/")
        connection = http.client.HTTPConnection(self.hosts[host].address, PAGES[role], timeout=5)
        try:
            connection.request("GET", path)
            answer = connection.getresponse()
            return answer.read() if answer.status == 200 else None
        except (OSError, http.client.HTTPException):
            return None
        finally:
            connection.close()

    def status(self, name: str) -> dict[str, Any]:
        return dict(json.loads(wait_until(lambda: self.page(name, "/status.json"), f"the status of {name}", interval=0.03)))

    def check_alive(self, name: str) -> bool:
        process = self.daemons[name].process
        assert process is not None and process.poll() is None, f"{name} has ended:\n{self.log_file(name).read_text(errors='replace')[-3000:]}"
        return True

    def await_ready(self, *names: str) -> None:
        for name in names:
            wait_until(lambda name=name: self.check_alive(name) and self.page(name, "/readyz") is not None,  # type: ignore[misc]
                       f"{name} is ready", interval=0.03)

    def masters(self, role: str) -> list[str]:
        return [name for name in self.daemons if name.endswith(f"/{role}")]

    def leader(self, role: str, without: str = "") -> str:
        """Waits until a master other than `without` is active."""
        candidates = [name for name in self.masters(role) if name != without]
        return wait_until(lambda: next((name for name in candidates if self.page(name, "/isActive") is not None), None), f"an active {role}", interval=0.03)

    def run(self, *words: str | Path, stdin: str = "") -> subprocess.CompletedProcess[str]:
        """A command that starts while no master of a role runs fails within seconds, as the manual says. Only then is it repeated."""
        while True:
            begun = time.monotonic()
            done = subprocess.run([self.programs / "tusk", *words], input=stdin, capture_output=True, text=True, timeout=300, check=False)
            if done.returncode == 0 or begun > self.all_down_until or "nothing listens there" not in done.stderr:
                return done

    def tusk(self, *words: str | Path, stdin: str = "") -> str:
        """The output of a command that must succeed."""
        done = self.run(*words, stdin=stdin)
        assert done.returncode == 0, f"tusk {' '.join(map(str, words))} ended with code {done.returncode}:\n{done.stdout[-2000:]}{done.stderr[-2000:]}"
        return done.stdout
