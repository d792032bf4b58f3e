"""HBase's Java client, and a real HBase to compare with."""
from __future__ import annotations

import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import maven
from apache_hadoop import free_address, write_configuration, write_site
from local_cluster import LocalCluster
from waiting import wait_until

PORT_FLAGS = ("--tablets", "--set", "hbase.port=16020")
JVM_OPTIONS = (*(f"--add-opens=java.base/jdk.internal.{package}=ALL-UNNAMED" for package in ("misc", "ref")),
               "-Dorg.apache.hbase.thirdparty.io.netty.tryReflectionSetAccessible=true")


def libraries() -> str:
    return maven.libraries("hbase", "org.apache.hbase:hbase-server:2.6.4-hadoop3", "org.slf4j:slf4j-reload4j:1.7.36")


def configuration_for(cluster: LocalCluster) -> Path:
    """A directory for the class path, with which a client finds the cluster's tablet servers through their znodes."""
    directory = write_configuration(cluster.scratch / "hbase-client", {}, "ERROR")
    write_site(directory / "hbase-site.xml", {"hbase.zookeeper.quorum": cluster.setting("coordination.client_address")})
    return directory


@contextmanager
def real_hbase(*jvm_options: str, hdfs: str = "", settings: Mapping[str, object] | None = None) -> Iterator[tuple[Path, int]]:
    """Runs a master, a region server and ZooKeeper in one process, and yields its clients' configuration and the process ID.

    It uses local files, or else the URL `hdfs`, on which it syncs its log.
    """
    with tempfile.TemporaryDirectory(prefix="tusk-hbase-") as directory:
        configuration, log = write_configuration(Path(directory, "conf"), {}, "INFO"), Path(directory, "hbase.log")
        write_site(configuration / "hbase-site.xml", {
            "hbase.rootdir": f"{hdfs}/hbase" if hdfs else f"file://{directory}/data", "hbase.wal.hsync": str(bool(hdfs)).lower(),
            "hbase.tmp.dir": f"{directory}/tmp", "hbase.unsafe.stream.capability.enforce": "false",
            "hbase.zookeeper.quorum": "127.0.0.1", "hbase.zookeeper.property.clientPort": free_address().split(":")[1],
            "hbase.master.hostname": "localhost", "hbase.unsafe.regionserver.hostname": "localhost", "hbase.master.ipc.address": "127.0.0.1",
            "hbase.regionserver.ipc.address": "127.0.0.1", "hbase.master.info.port": -1, "hbase.regionserver.info.port": -1,
            "zookeeper.session.timeout.localHBaseCluster": 40_000, **(settings or {})})
        command = maven.java(f"{configuration}:{libraries()}", *JVM_OPTIONS, *jvm_options, "org.apache.hadoop.hbase.master.HMaster", "start",
                             quick_start=not jvm_options)
        with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output) as server:
            try:
                wait_until(lambda: server.poll() is not None or "Master has completed initialization" in log.read_text(), "HBase's master", 300)
                if server.poll() is not None:
                    raise RuntimeError(f"HBase did not start:\n{log.read_text()[-3000:]}")
                yield write_configuration(configuration, {}, "ERROR"), server.pid
            finally:
                server.kill()
