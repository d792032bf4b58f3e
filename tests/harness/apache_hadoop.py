"""Apache Hadoop as a peer: its Java clients, and a real HDFS on the loopback interface."""
from __future__ import annotations

import atexit
import json
import shutil
import socket
import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Self
from xml.sax.saxutils import escape

import maven
from waiting import wait_until

# The two lines of clients that are in use. The servers are of the newer one.
VERSIONS = ("3.3.6", "3.4.3")
NEWEST = VERSIONS[-1]
LOG_SETTINGS = """log4j.rootLogger={level},stderr
log4j.logger.org.apache.hadoop.util.NativeCodeLoader=ERROR
log4j.logger.org.apache.hadoop.hdfs.server.namenode.FSNamesystem.audit=WARN
log4j.appender.stderr=org.apache.log4j.ConsoleAppender
log4j.appender.stderr.target=System.err
log4j.appender.stderr.layout=org.apache.log4j.PatternLayout
log4j.appender.stderr.layout.ConversionPattern=%d %p %c{{1}}: %m%n
"""


def client_libraries(version: str = NEWEST) -> str:
    """The class path of the client that Spark and most applications bundle. It has FsShell, but not `hdfs dfsadmin`."""
    return maven.libraries(f"hadoop-client-{version}", f"org.apache.hadoop:hadoop-client-api:{version}",
                           f"org.apache.hadoop:hadoop-client-runtime:{version}", "org.slf4j:slf4j-reload4j:1.7.36")


def server_libraries() -> str:
    """The class path of HDFS, YARN, MapReduce and the tools, such as DFSAdmin and DistCp."""
    artifacts = ("common", "hdfs", "hdfs-client", "distcp", "mapreduce-client-jobclient", "mapreduce-client-app", "mapreduce-client-shuffle",
                 "yarn-server-resourcemanager", "yarn-server-nodemanager", "yarn-server-timelineservice")
    return maven.libraries(f"hadoop-{NEWEST}", *(f"org.apache.hadoop:hadoop-{artifact}:{NEWEST}" for artifact in artifacts),
                           "org.bouncycastle:bcpkix-jdk18on:1.82")


def write_site(file: Path, settings: Mapping[str, object]) -> None:
    properties = "".join(f"<property><name>{name}</name><value>{escape(str(value))}</value></property>\n" for name, value in settings.items())
    file.write_text(f"<configuration>\n{properties}</configuration>\n")


def write_configuration(directory: Path, settings: Mapping[str, object], log_level: str = "WARN") -> Path:
    """Makes a directory that serves as HADOOP_CONF_DIR, or at the front of a class path."""
    directory.mkdir(parents=True, exist_ok=True)
    # Each component's defaults override the site files that were read before them, so every site file has all settings.
    for component in ("core", "hdfs", "mapred", "yarn"):
        write_site(directory / f"{component}-site.xml", settings)
    (directory / "log4j.properties").write_text(LOG_SETTINGS.format(level=log_level))
    return directory


def free_address() -> str:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


class RealHdfs:
    """`with RealHdfs() as hdfs:` runs a NameNode and DataNodes, each in a JVM of its own, on free ports. At the end it removes their files.

    `url` is the hdfs:// address, and `web_url` the webhdfs:// address. `settings` are Hadoop's, for the daemons and for `command`.
    """

    def __init__(self, settings: Mapping[str, object] | None = None, nodes: int = 3, quick_start: bool = True) -> None:
        self.nodes, self.quick_start, self.libraries = nodes, quick_start, server_libraries()
        self.root = Path(tempfile.mkdtemp(prefix="tusk-test-hdfs-"))
        self.http_address = free_address()
        self.url, self.web_url = f"hdfs://{free_address()}", f"webhdfs://{self.http_address}"
        self.daemons: dict[str, subprocess.Popen[bytes]] = {}
        self.configuration = write_configuration(self.root / "conf", {
            "fs.defaultFS": self.url, "hadoop.tmp.dir": self.root / "tmp", "dfs.replication": min(nodes, 3),
            "dfs.namenode.http-address": self.http_address, "dfs.datanode.hostname": "127.0.0.1", "dfs.datanode.address": "127.0.0.1:0",
            "dfs.datanode.http.address": "127.0.0.1:0", "dfs.datanode.ipc.address": "127.0.0.1:0",
        } | dict(settings or {}))
        # Maven's jars lack the daemons' pages, and the HTTP servers do not start without their directories.
        for pages in ("hdfs", "datanode", "static"):
            (self.configuration / "webapps" / pages).mkdir(parents=True)
        atexit.register(self.close)

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self.__exit__(*sys.exc_info())
            raise
        return self

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> None:
        if isinstance(error, Exception):
            for name in self.daemons:
                lines = (self.root / f"{name}.log").read_text(errors="replace").splitlines()[-10:]
                print(f"the end of the log of HDFS's {name}:", *lines, sep="\n  | ", file=sys.stderr, flush=True)
        self.close()

    def command(self, *words: str | Path) -> list[str]:
        """The command that runs one of Hadoop's main classes with this cluster's configuration."""
        return maven.java(f"{self.configuration}:{self.libraries}", *words, quick_start=self.quick_start)

    def spawn(self, name: str, *words: str | Path) -> None:
        """Starts a daemon, which `close` ends."""
        with (self.root / f"{name}.log").open("ab") as log:
            self.daemons[name] = subprocess.Popen(self.command("-Xmx1g", *words), stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self.root)

    def start(self) -> None:
        namenode = "org.apache.hadoop.hdfs.server.namenode.NameNode"
        self.spawn("namenode", namenode, "-format", "-nonInteractive")
        if self.daemons["namenode"].wait() != 0:
            raise RuntimeError("HDFS's NameNode could not format its directory")
        self.spawn("namenode", namenode)
        for node in range(1, self.nodes + 1):
            self.spawn(f"datanode{node}", "org.apache.hadoop.hdfs.server.datanode.DataNode", f"-Ddfs.datanode.data.dir={self.root}/data{node}")
        wait_until(self.is_ready, "HDFS's DataNodes", seconds=240, interval=0.5, retry_on=(OSError, LookupError))

    def is_ready(self) -> bool:
        for name, daemon in self.daemons.items():
            if daemon.poll() is not None:
                raise RuntimeError(f"HDFS's {name} ended with code {daemon.returncode}")
        url = f"http://{self.http_address}/jmx?qry=Hadoop:service=NameNode,name=NameNodeInfo"
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=30) as reply:
            state: dict[str, Any] = json.load(reply)["beans"][0]
        return not state["Safemode"] and sum(node["capacity"] > 0 for node in json.loads(state["LiveNodes"]).values()) == self.nodes

    def close(self) -> None:
        for daemon in self.daemons.values():
            daemon.kill()
            daemon.wait()
        atexit.unregister(self.close)
        shutil.rmtree(self.root, ignore_errors=True)
