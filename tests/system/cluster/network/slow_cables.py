"""Delays the packets that hosts send. Not every kernel has netem, so a process carries them between TAP devices."""
import collections
import contextlib
import fcntl
import multiprocessing
import os
import select
import struct
import subprocess
import time

from hosts import Host

TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x400454CA, 0x0002, 0x1000
# Large frames keep the cost of this process low.
MTU = 60_000


def open_tap(name: str) -> int:
    tap = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TAP | IFF_NO_PI))
    return tap


def carry(outward: dict[int, int], delay: float) -> None:
    inward = {bridge: host for host, bridge in outward.items()}
    waiting: collections.deque[tuple[float, int, bytes]] = collections.deque()

    def deliver(tap: int, frame: bytes) -> None:
        with contextlib.suppress(OSError):  # The link is down.
            os.write(tap, frame)

    while True:
        for tap in select.select([*outward, *inward], [], [], max(waiting[0][0] - time.monotonic(), 0) if waiting else None)[0]:
            frame = os.read(tap, 1 << 16)
            if tap in inward:
                deliver(inward[tap], frame)
            else:
                waiting.append((time.monotonic() + delay, outward[tap], frame))
        while waiting and waiting[0][0] <= time.monotonic():
            deliver(*waiting.popleft()[1:])


def install(hosts: list[Host], delay: float) -> None:
    """Replaces the cables that hosts.make has laid."""
    outward = {}
    for number, host in enumerate(hosts):
        host.run("ip link del eth0")
        outward[open_tap("eth0")] = open_tap(f"cable{number}")
        for command in (f"ip link set eth0 netns {host.keeper.pid}", f"ip link set cable{number} mtu {MTU} master tusk0 up"):
            subprocess.run(command.split(), check=True)
        host.run(f"ip addr add {host.address}/24 dev eth0")
        host.run(f"ip link set eth0 mtu {MTU} up")
    multiprocessing.get_context("fork").Process(target=carry, args=(outward, delay), daemon=True).start()
