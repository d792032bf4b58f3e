"""YARN's ResourceManager and one NodeManager, with the configuration and the processes of a RealHdfs."""
from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

from apache_hadoop import RealHdfs, free_address
from waiting import wait_until

OPENS = "--add-opens=java.base/java.lang=ALL-UNNAMED"


def yarn_settings() -> dict[str, object]:
    addresses = [f"yarn.resourcemanager.{name}address" for name in ("", "scheduler.", "resource-tracker.", "admin.", "webapp.")]
    addresses += [f"yarn.nodemanager.{name}address" for name in ("", "localizer.", "webapp.")]
    return {name: free_address() for name in addresses} | {
        "mapreduce.framework.name": "yarn", "mapreduce.client.completion.pollinterval": 100, "mapreduce.client.progressmonitor.pollinterval": 100,
        "yarn.app.mapreduce.am.command-opts": f"-Xmx768m {OPENS}", "yarn.app.mapreduce.am.resource.mb": 1024,
        "yarn.resourcemanager.scheduler.class": "org.apache.hadoop.yarn.server.resourcemanager.scheduler.fifo.FifoScheduler",
        "yarn.nodemanager.hostname": "127.0.0.1", "yarn.nodemanager.resource.memory-mb": 9216, "yarn.nodemanager.vmem-check-enabled": "false",
        "yarn.nodemanager.disk-health-checker.enable": "false", "yarn.nodemanager.env-whitelist": "JAVA_HOME,PATH",
        "yarn.nodemanager.log-dirs": "${hadoop.tmp.dir}/logs", "yarn.nodemanager.aux-services": "mapreduce_shuffle", "mapreduce.shuffle.port": 0,
    }


def start_yarn(hdfs: RealHdfs) -> None:
    java = Path(shutil.which("java") or "java").resolve()
    os.environ["JAVA_HOME"] = str(java.parents[1])
    for name in ("ResourceManager", "NodeManager"):
        hdfs.spawn(name, OPENS, f"org.apache.hadoop.yarn.server.{name.lower()}.{name}")
    listing = hdfs.command("org.apache.hadoop.yarn.client.cli.NodeCLI", "-list")
    wait_until(lambda: b"RUNNING" in subprocess.run(listing, capture_output=True, check=False).stdout, "YARN's NodeManager", 300)
