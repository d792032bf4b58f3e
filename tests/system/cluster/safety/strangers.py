"""Those whom a cluster must not serve unasked: other local accounts, and another machine.

Both machines are network namespaces of the test, so the cluster's sockets are the only ones there, and no packet leaves them.
"""
from __future__ import annotations

import contextlib
import ctypes
import os
import pwd
import socket
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

CLONE_NEWNET = 0x40000000
OWN_ADDRESS, OTHER_ADDRESSES = "192.0.2.1", ("192.0.2.2", "192.0.2.3")
# The ports that the kernel chooses here, apart from those of all daemons.
CHOSEN_PORTS = range(20000, 30000)
LIBC = ctypes.CDLL(None, use_errno=True)


def check_call(result: int) -> None:
    if result != 0:
        raise OSError(ctypes.get_errno(), "cannot change the network namespace")


@contextlib.contextmanager
def in_network(namespace: int | None) -> Iterator[int]:
    """Moves this thread, and the processes that it starts, into a namespace, or into a new one. Yields its descriptor."""
    with open("/proc/thread-self/ns/net", "rb") as home:
        check_call(LIBC.unshare(CLONE_NEWNET) if namespace is None else LIBC.setns(namespace, CLONE_NEWNET))
        try:
            with open("/proc/thread-self/ns/net", "rb") as here:
                yield here.fileno()
        finally:
            check_call(LIBC.setns(home.fileno(), CLONE_NEWNET))


def configure_network(commands: str) -> None:
    subprocess.run(["ip", "-batch", "-"], input=commands.replace("; ", "\n"), text=True, check=True)
    # With this setting, the other machine reaches the loopback addresses of a local cluster.
    Path("/proc/sys/net/ipv4/conf/all/route_localnet").write_text("1")


@contextlib.contextmanager
def two_machines() -> Iterator[int]:
    """Runs the block on the first machine, and yields the namespace of the second."""
    with in_network(None) as other, in_network(None):
        Path("/proc/sys/net/ipv4/ip_local_port_range").write_text(f"{CHOSEN_PORTS[0]} {CHOSEN_PORTS[-1]}")
        configure_network(f"link set lo up; link add here type veth peer name there netns /proc/{os.getpid()}/fd/{other}; "
                          f"address add {OWN_ADDRESS}/24 dev here; link set here up")
        with in_network(other):
            configure_network("".join(f"address add {address}/24 dev there; " for address in OTHER_ADDRESSES) +
                              f"link set there up; route add 127.0.0.0/8 via {OWN_ADDRESS}")
        yield other


@contextlib.contextmanager
def as_account(name: str) -> Iterator[None]:
    account, group, groups = pwd.getpwnam(name), os.getegid(), os.getgroups()
    try:
        os.setgroups([])
        os.setegid(account.pw_gid)
        os.seteuid(account.pw_uid)
        yield
    finally:
        os.seteuid(0)
        os.setegid(group)
        os.setgroups(groups)


@dataclass(frozen=True)
class Caller:
    """An account of this machine, or with `network` and `address`, of the other one."""

    account: str = "root"
    network: int | None = None
    address: str = ""

    def connect(self, server: tuple[str, int] | str) -> socket.socket:
        with contextlib.nullcontext() if self.network is None else in_network(self.network), as_account(self.account):
            if isinstance(server, tuple):
                return socket.create_connection(server, 30, (self.address, 0))
            connection = socket.socket(socket.AF_UNIX)
            try:
                connection.connect(server)
            except OSError:
                connection.close()
                raise
            return connection
