"""Grows the one coordinator of a local cluster into a group of three, and replaces its members, as docs/coordination/operating.md says."""
from __future__ import annotations

import shutil
import subprocess

from local_cluster import CommandFailed, LocalCluster, set_flags
from waiting import wait_until

MEMBER_PORT, CLIENT_PORT, HTTP_PORT = 2888, 2181, 50081


def addresses(subnet: str, port: int) -> list[str]:
    """The second and third members share the hosts of NameNodes."""
    return [f"{subnet}.{host}:{port}" for host in (253, 232, 233)]


class Coordinators:
    """The cluster's supervisor runs member 0."""

    def __init__(self, cluster: LocalCluster) -> None:
        self.cluster = cluster
        self.members, self.clients, self.pages = (addresses(cluster.subnet, port) for port in (MEMBER_PORT, CLIENT_PORT, HTTP_PORT))
        self.others: dict[int, subprocess.Popen[bytes]] = {}

    def grow(self) -> None:
        for index in 1, 2:
            self.start(index, self.members[:index + 1])
            self.add(self.members[index])

    def add(self, member: str) -> None:
        wait_until(lambda: self.cluster.expect("tusk", "coord", "member", "add", member), f"{member} votes", interval=1, retry_on=(CommandFailed,))

    def start(self, index: int, members: list[str]) -> None:
        settings = {"members": ",".join(members), "dir": f"{self.cluster.directory}/data/coordinator{index}", "address": self.members[index], "log_segment": "4m",
                    "client_address": self.clients[index], "http_address": self.pages[index]}
        flags = set_flags({f"coordination.{name}": value for name, value in settings.items()})
        self.others[index] = self.cluster.spawn("tusk", "coordinator", *flags, log=self.cluster.directory / f"logs/coordinator{index}.log")

    def kill(self, index: int) -> None:
        process = self.others.pop(index)
        process.kill()
        process.wait()

    def replace(self, index: int) -> None:
        """The member returns with an empty directory."""
        if index == 0:
            self.cluster.kill("coordinator")
            shutil.rmtree(self.cluster.directory / "data/coordinator")
            self.configure_members()
            self.cluster.restart("coordinator")
        else:
            self.kill(index)
            shutil.rmtree(self.cluster.directory / f"data/coordinator{index}")
            self.start(index, self.members)
        wait_until(lambda: self.cluster.tusk("coord", "--server", self.clients[index], "ls", "/"), "the new member serves", interval=1, retry_on=(CommandFailed,))

    def configure_members(self) -> None:
        file, line = self.cluster.directory / "tusk.toml", f'members = "{",".join(self.members)}"\n'
        new = file.with_suffix(".new")
        shutil.copy(file, new)
        new.write_text(file.read_text().replace(line, "").replace("[coordination]\n", "[coordination]\n" + line))
        new.replace(file)

    def close(self) -> None:
        for index in list(self.others):
            self.kill(index)
