"""Runs a Containerfile and the services of a Compose file with overlay mounts and namespaces, in place of a container engine."""
from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import tempfile
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Self

BOOT = Path(__file__).resolve().parents[1] / "debian/boot"
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
# This is process 1, which collects the processes that end.
INIT = "mkdir -m 1777 /dev/shm; ln -s /proc/self/fd /dev/fd; hostname -F /etc/hostname; trap exit TERM; echo ready; sleep infinity & wait"


@dataclass(frozen=True)
class Image:
    layers: tuple[Path, ...]  # from the top to the bottom
    user: str = "root"
    environment: dict[str, str] = field(default_factory=dict)
    command: tuple[str, ...] = ()


def add_network(name: str) -> None:
    subprocess.run(["sh", "-ec", f"ip netns add {name}; ip -n {name} link set lo up"], check=True)


def add_bridged_networks(addresses: dict[str, str]) -> None:
    add_network("bridge")
    subprocess.run(["ip", "-n", "bridge", "link", "add", "name", "switch", "up", "type", "bridge"], check=True)
    for name, address in addresses.items():
        add_network(name)
        subprocess.run(["sh", "-ec", f"""ip -n bridge link add {name} type veth peer name eth0 netns {name}
            ip -n bridge link set {name} master switch up
            ip -n {name} address add {address}/24 dev eth0
            ip -n {name} link set eth0 up"""], check=True)


def _child_of(process: subprocess.Popen[str]) -> int:
    return int(subprocess.check_output(["pgrep", "--parent", str(process.pid)]))


class Container:
    """Without a network it has this machine's, which is for apt alone."""

    def __init__(self, image: Image, work: Path, network: str | None = None) -> None:
        self.image = image
        directory = Path(tempfile.mkdtemp(dir=work)) / (network or "builder")
        self.changes = directory / "changes"
        words = ["nsenter", f"--net=/run/netns/{network}"] if network else []
        words += ["unshare", "--mount", "--pid", "--uts", "--ipc", "--cgroup", "--fork", "--kill-child"]
        words += [str(BOOT), ":".join(map(str, image.layers)), str(directory), "bash", "-ec", INIT]
        self._namespaces = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        assert self._namespaces.stdout is not None and self._namespaces.stdout.readline() == "ready\n"
        self._init = _child_of(self._namespaces)
        self._main: subprocess.Popen[str] | None = None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        os.kill(self._init, signal.SIGTERM)
        self._namespaces.communicate()
        if self._main is not None:
            self._main.wait()

    def _words(self, *command: str) -> list[str]:
        user = self.image.user
        variables = [f"{name}={value}" for name, value in {"PATH": PATH, **self.image.environment}.items()]
        return ["nsenter", f"--target={self._init}", "--all", "setpriv", f"--reuid={user}", f"--regid={user}", "--init-groups",
                "env", "-i", *variables, *command]

    def path(self, inside: str) -> Path:
        return Path(f"/proc/{self._init}/root{inside}")

    def copy(self, files: list[Path], directory: str) -> None:
        assert files, f"there is nothing to copy to {directory}"
        self.path(directory).mkdir(parents=True, exist_ok=True)
        for file in files:
            shutil.copy(file, self.path(directory))

    def run(self, script: str) -> str:
        done = subprocess.run(self._words("sh", "-ec", script), stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=900, check=False)
        assert done.returncode == 0, f"{script}: code {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
        return done.stdout

    def start(self) -> None:
        self._main = subprocess.Popen(self._words(*self.image.command), stdin=subprocess.DEVNULL, text=True)

    def stop(self) -> int:
        """Returns the exit status of the image's command."""
        assert self._main is not None
        os.kill(_child_of(self._main), signal.SIGTERM)
        return self._main.wait(60)

    def commit(self) -> Image:
        """The result can be used once this container has ended."""
        return replace(self.image, layers=(self.changes, *self.image.layers))


def build_image(containerfile: Path, context: Path, debian_12: Image, work: Path) -> Image:
    with Container(debian_12, work) as builder:
        for line in containerfile.read_text().replace("\\\n", "").splitlines():
            instruction, _, rest = line.partition(" ")
            match instruction:
                case "FROM":
                    assert rest == "debian:12-slim", line
                case "COPY":
                    *patterns, directory = rest.split()
                    for pattern in patterns:
                        builder.copy(list(context.glob(pattern)), directory)
                case "RUN":
                    builder.run(rest)
                case "ENV":
                    name, value = rest.split("=")
                    builder.image = replace(builder.image, environment={**builder.image.environment, name: value})
                case "USER":
                    builder.image = replace(builder.image, user=rest)
                case "VOLUME":
                    builder.run(f"test -w {rest}")
                case "CMD":
                    builder.image = replace(builder.image, command=tuple(json.loads(rest)))
                case _:
                    assert instruction in ("", "#", "EXPOSE"), f"this test cannot run: {line}"
        return builder.commit()
