#!/usr/bin/env python3
"""Chooses loopback addresses for a test's servers, so that tests can run side by side. As a program, it prints the subnet."""

import random
from pathlib import Path

# Users' clusters are in 127.0, and those of the C++ tests from 127.100 upwards (process_cluster.cc).
SUBNETS = [f"127.{second}.{third}" for second in range(1, 100) for third in range(1, 255)]
chosen_by_this_process: set[str] = set()


def subnets_of_sockets(table: str) -> set[str]:
    """Reads the local addresses in the format of /proc/net/tcp, such as 0A03027F:1F90 for 127.2.3.10:8080."""
    addresses = [bytes.fromhex(line.split()[1].split(":")[0]) for line in table.splitlines()[1:]]
    return {f"{address[3]}.{address[2]}.{address[1]}" for address in addresses}


def free_subnet() -> str:
    """Returns the first three numbers of addresses that no socket has, such as 127.2.3. The choice does not follow the test's seed."""
    taken = chosen_by_this_process | subnets_of_sockets(Path("/proc/net/tcp").read_text(encoding="ascii"))
    subnet = random.SystemRandom().choice([one for one in SUBNETS if one not in taken])
    chosen_by_this_process.add(subnet)
    return subnet


if __name__ == "__main__":
    print(free_subnet())
