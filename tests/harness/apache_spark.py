"""Spark with Delta Lake and Hive's catalog, and the Hive Metastore 2.3 among Spark's jars. As a program, this is the driver of `spark_session`."""
import json
import os
import pickle
import signal
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import maven
from apache_hadoop import write_configuration, write_site
from local_cluster import ROOT
from waiting import wait_until

DELTA = {"spark.sql.extensions": "io.delta.sql.DeltaSparkSessionExtension", "spark.sql.catalog.spark_catalog": "org.apache.spark.sql.delta.catalog.DeltaCatalog"}
# These keep Spark on this machine, and make it faster on small tables.
SMALL = {"spark.driver.host": "127.0.0.1", "spark.driver.bindAddress": "127.0.0.1", "spark.ui.enabled": "false", "spark.ui.showConsoleProgress": "false",
         "spark.sql.shuffle.partitions": "1", "spark.databricks.delta.snapshotPartitions": "1", "spark.sql.codegen.wholeStage": "false",
         "spark.driver.extraJavaOptions": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ReservedCodeCacheSize=256m"}


class SparkError(Exception):
    pass


def spark_tools() -> Path:
    tools = ROOT / "build/spark-tools"
    subprocess.run([ROOT / "tests/harness/python_tools", tools, "pyspark==4.0.1"], check=True)
    return tools


def delta_libraries() -> str:
    return maven.libraries("delta", "io.delta:delta-spark_2.13:4.0.1:", "io.delta:delta-storage:4.0.1:")


@contextmanager
def spark_session(work: Path, settings: Mapping[str, str], env: Mapping[str, str]) -> Iterator[Callable[..., list[tuple[Any, ...]]]]:
    """The function runs statements, and returns the rows of the last. One that begins with `spark.` is Python."""
    ours, theirs = socket.socketpair()
    with (work / "spark.log").open("ab") as log, theirs:
        driver = subprocess.Popen([spark_tools() / "bin/python", __file__, json.dumps({"spark.driver.extraClassPath": delta_libraries(), **settings})], cwd=work,
                                  env={**os.environ, "TZ": "UTC", "LC_ALL": "C.UTF-8", **env}, stdin=theirs.fileno(), stdout=log, stderr=log, start_new_session=True)
    with ours, ours.makefile("rb") as replies:
        def run(*statements: str) -> list[tuple[Any, ...]]:
            rows: list[tuple[Any, ...]] = []
            for statement in statements:
                ours.sendall(pickle.dumps(statement))
                rows, error = pickle.load(replies)
                if error:
                    raise SparkError(f"{statement}: {error}")
            return rows
        try:
            yield run
        finally:
            os.killpg(driver.pid, signal.SIGKILL)
            driver.wait()


@contextmanager
def hive_metastore(work: Path, port: int, settings: Mapping[str, object], quick_start: bool = True) -> Iterator[None]:
    """Keeps its database in Derby. `settings` are Hadoop's and Hive's."""
    write_site(write_configuration(work, settings) / "hive-site.xml", {
        "datanucleus.schema.autoCreateAll": "true", "hive.metastore.schema.verification": "false", "hive.metastore.try.direct.sql": "false",
        "hive.async.log.enabled": "false", **settings})
    jars = next(spark_tools().glob("lib/*/site-packages/pyspark/jars"))
    with (work / "log").open("wb") as log:
        server = subprocess.Popen(maven.java(f"{work}:{jars}/*", "--add-opens=java.base/java.net=ALL-UNNAMED", "org.apache.hadoop.hive.metastore.HiveMetaStore", "-p", str(port), quick_start=quick_start),
                                  cwd=work, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def listens() -> bool:
        assert server.poll() is None, (work / "log").read_text()[-3000:]
        socket.create_connection(("127.0.0.1", port)).close()
        return True
    try:
        wait_until(listens, "Hive Metastore", 240, interval=0.5, retry_on=(OSError,))
        yield
    finally:
        server.kill()
        server.wait()


def drive(settings: dict[str, str]) -> None:
    from py4j.protocol import Py4JError
    from pyspark.errors import PySparkException
    from pyspark.sql import SparkSession

    spark = SparkSession.builder.master("local[2]").enableHiveSupport().config(map=DELTA | SMALL | settings).getOrCreate()
    parent = socket.socket(fileno=0)
    while True:
        statement = pickle.load(sys.stdin.buffer)
        try:
            frame = eval(statement, {"spark": spark}) if statement.startswith("spark.") else spark.sql(statement)
            parent.sendall(pickle.dumps(([] if frame is None else [tuple(row.asDict(True).values()) for row in frame.collect()], "")))
        except (Py4JError, PySparkException) as error:
            parent.sendall(pickle.dumps(([], "\n".join(line for line in str(error).splitlines() if not line.startswith("\t")))))


if __name__ == "__main__":
    drive(json.loads(sys.argv[1]))
