"""Tablet servers as an operator meets them: their metrics, and one that is started by hand."""
from __future__ import annotations

import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress

from local_cluster import LocalCluster, set_flags
from waiting import wait_until


def page(cluster: LocalCluster, node: int, path: str) -> str:
    """An empty text if there is no good answer."""
    with suppress(OSError), urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{cluster.subnet}.{node}:16030{path}", timeout=30) as answer:
        return str(answer.read().decode())
    return ""


def metric(cluster: LocalCluster, node: int, name: str) -> float:
    [value] = [line.split()[1] for line in page(cluster, node, "/metrics").splitlines() if line.startswith(f"{name} ")]
    return float(value)


def server_command(cluster: LocalCluster, node: int, settings: Mapping[str, str]) -> list[str]:
    host = f"{cluster.subnet}.{node}"
    return ["tabletserver", *set_flags({"tablets.address": f"{host}:8086", "tablets.http_address": f"{host}:16030", **settings})]


@contextmanager
def running_server(cluster: LocalCluster, node: int, settings: Mapping[str, str]) -> Iterator[None]:
    process = cluster.spawn("tusk", *server_command(cluster, node, settings), log=cluster.directory / f"logs/by-hand-{node}.log")
    try:
        wait_until(lambda: page(cluster, node, "/readyz"), "the server is ready")
        yield
    finally:
        process.terminate()
        process.wait()
