"""Machines of a cluster as network namespaces on one bridge, each with its own /etc/hosts."""

import os
import signal
import subprocess
from pathlib import Path

PREFIX = "10.77.0."
NETWORK = f"{PREFIX}0/24"
NOWHERE = "02:00:00:00:00:99"  # nobody's address: what is sent there vanishes


class Host:
    def __init__(self, name: str, address: str, work: Path) -> None:
        self.name, self.address = name, address
        self.names = work / f"hosts.{name}"
        self.names.write_text("")
        # The namespaces are there for as long as this process.
        keeper = f"mount --bind {self.names} /etc/hosts && echo ready && exec sleep infinity"
        self.keeper = subprocess.Popen(["unshare", "--net", "--mount", "sh", "-c", keeper], stdout=subprocess.PIPE)
        assert self.keeper.stdout is not None
        assert self.keeper.stdout.readline() == b"ready\n"

    def within(self, *words: str | Path) -> list[str | Path]:
        return ["nsenter", f"--net=/proc/{self.keeper.pid}/ns/net", f"--mount=/proc/{self.keeper.pid}/ns/mnt", "--wd=/", "--", *words]

    def run(self, command: str) -> None:
        subprocess.run(self.within(*command.split()), check=True)

    def cut(self, other: "Host") -> None:
        """What this host sends to the other one is lost."""
        self.run(f"ip neigh replace {other.address} lladdr {NOWHERE} dev eth0 nud permanent")

    def heal(self, other: "Host") -> None:
        self.run(f"ip neigh del {other.address} dev eth0")


def make(names: list[str], work: Path) -> dict[str, Host]:
    """Hosts that know each other by name, and so does this process, which is on the bridge, too."""
    hosts = {name: Host(name, f"{PREFIX}{number + 1}", work) for number, name in enumerate(names)}
    everybody = "127.0.0.1 localhost\n" + "".join(f"{host.address} {host.name}\n" for host in hosts.values())
    here = work / "hosts"
    here.write_text(everybody)
    for command in (f"mount --bind {here} /etc/hosts", "ip link add tusk0 type bridge", f"ip addr add {PREFIX}254/24 dev tusk0", "ip link set tusk0 up"):
        subprocess.run(command.split(), check=True)
    for number, host in enumerate(hosts.values()):
        host.names.write_text(everybody)
        cable = f"cable{number}"
        subprocess.run(f"ip link add {cable} type veth peer name eth0 netns {host.keeper.pid}".split(), check=True)
        subprocess.run(f"ip link set {cable} master tusk0 up".split(), check=True)
        host.run("ip link set lo up")
        host.run(f"ip addr add {host.address}/24 dev eth0")
        host.run("ip link set eth0 up")
    return hosts


def remove(hosts: dict[str, Host]) -> None:
    """Undoes `make`."""
    for host in hosts.values():
        host.run("ip link del eth0")
        host.keeper.kill()
        host.keeper.communicate()
    for command in ("ip link del tusk0", "umount /etc/hosts"):
        subprocess.run(command.split(), check=True)


class Daemon:
    """A process of Tusk on a host, which can be killed and started again."""

    def __init__(self, host: Host, words: list[str | Path], log: Path) -> None:
        self.host, self.words, self.log = host, words, log
        self.process: subprocess.Popen[bytes] | None = None
        self.start()

    def start(self, environment: dict[str, str] | None = None) -> None:
        with self.log.open("ab") as log:
            self.process = subprocess.Popen(
                self.host.within(*self.words), stdout=log, stderr=log, env={**os.environ, **(environment or {})}
            )

    def end(self, how: int = signal.SIGKILL) -> None:
        assert self.process is not None
        self.process.send_signal(how)
        self.process.wait()
