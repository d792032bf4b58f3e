"""The options with which a comparison uses running servers, or starts its own."""

import argparse
from contextlib import ExitStack

from servers import Server, gateway, postgres


def add_server_options(parser: argparse.ArgumentParser, subnet: str) -> None:
    parser.add_argument("--tusk", metavar="HOST:PORT", help="a running gateway")
    parser.add_argument("--postgres", metavar="HOST:PORT", help="a running PostgreSQL 15 with the locale C.UTF-8")
    parser.add_argument("--subnet", default=subnet, help="for the servers that it starts")


def open_servers(options: argparse.Namespace, stack: ExitStack) -> list[Server]:
    """Returns Tusk and PostgreSQL."""
    servers = []
    for name, address, start in (("tusk", options.tusk, gateway), ("postgresql", options.postgres, postgres)):
        host, _, port = (address or "").partition(":")
        servers.append(Server(name, host, int(port or 5432)) if address else stack.enter_context(start(options.subnet)))
    return servers
