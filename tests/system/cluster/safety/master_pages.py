"""What the tests of backups, directories and full disks ask of a local cluster's masters."""
from __future__ import annotations

import json
import urllib.request
from typing import Any

from local_cluster import LocalCluster

MASTERS = ("namenode", "jobtracker", "coordinator")
DIRECTORY_SETTING = {"namenode": "dfs.namenode_dir", "jobtracker": "mapreduce.jobtracker_dir", "coordinator": "coordination.dir"}
PAGES = {"namenode": "251:9870", "jobtracker": "252:50030", "coordinator": "253:50081"}


def page(cluster: LocalCluster, master: str, path: str) -> str:
    """Returns an empty text while the master does not answer."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(f"http://{cluster.subnet}.{PAGES[master]}{path}", timeout=30) as answer:
            return str(answer.read().decode())
    except OSError:
        return ""


def status(cluster: LocalCluster, master: str) -> dict[str, Any]:
    return dict(json.loads(page(cluster, master, "/status.json") or "{}"))
