"""The options with which a comparison uses running servers, or starts its own."""

import argparse
import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from local_cluster import ROOT, LocalCluster
from sql_servers import Server, postgres


def add_settings_option(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--default-settings", action="store_true", help="leaves out the settings that make Tusk as strict as PostgreSQL")


def add_server_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--tusk", metavar="HOST:PORT", help="a running gateway, in which the test replaces its schemas and tables")
    parser.add_argument("--postgres", metavar="HOST:PORT", help="likewise, a running PostgreSQL 15 with the locale C.UTF-8")
    add_settings_option(parser)


@contextmanager
def gateway(default_settings: bool) -> Iterator[Server]:
    if not os.environ.get("TUSK_TEST_BIN"):
        subprocess.run([ROOT / "cluster/build", "release", "tusk", "sql_programs", "tusk_sql_batch"], check=True, stdout=subprocess.DEVNULL)
    with LocalCluster(nodes=1) as cluster:
        yield Server("tusk", *cluster.sql_address(), default_settings, cluster)


def open_servers(options: argparse.Namespace, stack: ExitStack) -> list[Server]:
    """Returns Tusk and PostgreSQL."""
    servers = []
    for name, address, own in (("tusk", options.tusk, gateway(options.default_settings)), ("postgresql", options.postgres, postgres())):
        host, _, port = (address or "").partition(":")
        servers.append(Server(name, host, int(port or 5432), options.default_settings) if address else stack.enter_context(own))
    return servers
