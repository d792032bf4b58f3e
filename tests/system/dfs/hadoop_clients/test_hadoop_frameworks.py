"""Spark, Flink and HBase keep their data, checkpoints and logs in the file system."""
import subprocess
from contextlib import contextmanager
from pathlib import Path

import apache_hbase
import maven
import pytest
from apache_hadoop import client_libraries, free_address, write_site
from apache_spark import delta_libraries, spark_tools
from hadoop_target import JAVA, JavaShell, expect, tusk, tusk_with_token
from waiting import wait_until

pytestmark = pytest.mark.parametrize("target", [tusk, tusk_with_token], indirect=True)

HALTED = 42


def test_spark_with_parquet_delta_a_stream_and_the_warehouse(target):
    tools, delta = spark_tools(), delta_libraries()
    table = []
    if cluster := target.cluster:
        cluster.csv_rows("CREATE TABLE orders AS SELECT i::bigint AS id, 'tusk' AS writer FROM generate_series(1, 1000) AS s(i)")
        table = [f"{target.url}{cluster.setting('sql.warehouse')}/public/orders"]
    target.run(tools / "bin/python", Path(__file__).with_name("spark_job.py"), target.url, delta, *table)
    if cluster:
        expect("Tusk's table after Spark's changes", cluster.csv_rows("SELECT writer, count(*), sum(id) FROM orders GROUP BY 1 ORDER BY 1"),
               [f"spark,500,{sum(range(1001, 1501))}", f"tusk,900,{sum(range(101, 1001))}"])
        expect("Spark's Delta table in Tusk", cluster.csv_rows("SELECT count(*), sum(id) FROM 'dfs:///spark/delta'"), [f"9000,{sum(range(1000, 10000))}"])


def test_flink_writes_exactly_once_across_a_crash(target):
    count = 200_000
    flink = maven.libraries("flink", *(f"org.apache.flink:flink-{name}:2.3.0" for name in ("clients", "streaming-java", "connector-datagen", "connector-files", "hadoop-fs")))
    class_path = maven.compiled(f"{client_libraries()}:{flink}", JAVA / "FlinkJob.java")
    target.run(*target.java(class_path, "FlinkJob", target.url, count, "halt"), code=HALTED)
    restored = target.run(*target.java(class_path, "FlinkJob", target.url, count, "restore")).stdout
    assert 1 < int(restored.split()[-1]) < count, f"the job did not resume in the middle: {restored}"
    with JavaShell(target) as shell:
        lines = shell.output("-cat /flink/output/*/part-*").split()
    expect("the output", sorted(tuple(map(int, line.split(b","))) for line in lines), [(n, n * (n + 1) // 2) for n in range(1, count + 1)])


@contextmanager
def hbase_server(target, class_path):
    """Runs a master, a region server and ZooKeeper in one process, and kills it at the end."""
    log = target.scratch / "hbase.log"
    with log.open("wb") as output:
        server = subprocess.Popen(maven.java(class_path, "-Xmx1g", "org.apache.hadoop.hbase.master.HMaster", "start"), cwd=target.scratch,
                                  stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    try:
        wait_until(lambda: server.poll() is not None or "Master has completed initialization" in log.read_text(), "HBase's master", 240, interval=0.5)
        assert server.poll() is None, f"HBase ended with code {server.returncode}"
        yield
    except Exception:
        print(*[line[:300] for line in log.read_text().splitlines() if " INFO " not in line and not line.startswith("\t")][-30:], sep="\n")
        raise
    finally:
        server.kill()
        server.wait()


def test_hbase_rows_survive_kills_with_both_writers_of_the_log(target):
    hbase = apache_hbase.libraries()
    configuration = target.configuration(log_level="INFO")
    class_path = f"{configuration}:{maven.compiled(hbase, JAVA / 'HBaseRows.java')}"
    settings = {"hbase.rootdir": f"{target.url}/hbase", "hbase.tmp.dir": target.scratch / "hbase", "hbase.wal.hsync": "true",
                "hbase.zookeeper.quorum": "localhost", "hbase.zookeeper.property.clientPort": free_address().split(":")[1],
                "hbase.master.hostname": "localhost", "hbase.unsafe.regionserver.hostname": "localhost",
                "hbase.master.ipc.address": "127.0.0.1", "hbase.regionserver.ipc.address": "127.0.0.1",
                "hbase.master.info.port": -1, "hbase.regionserver.info.port": -1,
                "hbase.master.start.timeout.localHBaseCluster": 240_000, "hbase.master.init.timeout.localHBaseCluster": 240_000}
    # Each server finds the rows of those before it. The default writer, asyncfs, sends the log to all DataNodes itself; the other uses a pipeline.
    rows = 0
    for provider, added in (("asyncfs", 2000), ("filesystem", 2000), ("asyncfs", 0)):
        write_site(configuration / "hbase-site.xml", settings | {"hbase.wal.provider": provider})
        with hbase_server(target, class_path):
            target.run(*maven.java(class_path, "HBaseRows", rows, added), timeout=300)
        rows += added
