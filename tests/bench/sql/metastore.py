"""Fills Hive Metastore with tables, imports them, and asks both for random ones. Then lists the partitions of a large table in Tusk."""
import argparse
import random
import statistics
import time
from collections.abc import Callable
from functools import partial

from apache_hadoop import free_address
from apache_spark import hive_metastore
from local_cluster import LocalCluster
from metastore_client import PORT, connect, text_table


def seconds(work: Callable[[], object]) -> float:
    begin = time.perf_counter()
    work()
    return time.perf_counter() - begin


def compare_tables(cluster: LocalCluster, count: int) -> None:
    port, files = int(free_address().split(":")[1]), cluster.scratch / "old"
    with (hive_metastore(cluster.scratch / "hive", port, {"hive.metastore.warehouse.dir": f"file:{files}"}, quick_start=False),
          connect("127.0.0.1", port=port) as hive, connect(cluster.sql_address()[0], "bob") as tusk):
        for number in range(count):
            hive.create_table(text_table("default", f"t{number}"))
        cluster.tusk("dfs", "-put", files, "/old")
        script = f"tusk hive --import thrift://127.0.0.1:{port} --map file:{files}=/old >all.hql && tusk hive -S -f all.hql"
        print(f"import of {count} tables: {seconds(lambda: cluster.expect('bash', '-c', script, timeout=None)):.1f} s")
        cluster.csv_rows("CREATE TABLE delta AS SELECT 1 AS id")
        names = [f"t{random.randrange(count)}" for _ in range(1000)]
        for label, client, asked in ("Hive", hive, names), ("Tusk", tusk, names), ("Tusk, a Delta table", tusk, ["delta"] * len(names)):
            times = [1000 * seconds(partial(client.get_table, "default", name)) for name in asked]
            print(f"get_table, {label}: median {statistics.median(times):.2f} ms, p99 {statistics.quantiles(times, n=100)[-1]:.2f} ms")
        for label, client in ("Hive", hive), ("Tusk", tusk):
            print(f"get_all_tables, {label}: {statistics.median(seconds(partial(client.get_all_tables, 'default')) for _ in range(3)):.3f} s")


def list_partitions(cluster: LocalCluster, count: int) -> None:
    cluster.expect("xargs", "-P16", "-n1000", "tusk", "dfs", "-mkdir", "-p", stdin="\n".join(f"/large/n={n}" for n in range(count)), timeout=None)
    with connect(cluster.sql_address()[0]) as tusk:
        tusk.create_table(text_table("default", "large", "n int", location="/large"))
        names = tusk.get_partition_names("default", "large", -1)
        assert len(names) == count
        print(f"{count} partition names: {seconds(lambda: tusk.get_partition_names('default', 'large', -1)):.2f} s")
        print(f"100 partitions by name: {seconds(lambda: tusk.get_partitions_by_names('default', 'large', names[:100])):.3f} s")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tables", type=int, default=10_000)
    parser.add_argument("--partitions", type=int, default=100_000)
    given = parser.parse_args()
    with LocalCluster("--set", f"metastore.port={PORT}") as running:
        compare_tables(running, given.tables)
        list_partitions(running, given.partitions)
