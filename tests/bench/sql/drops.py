"""Drops a table beside many other relations, of which half are tables and half are views of them; see ./drops."""
import argparse
import statistics
import time

from local_cluster import LocalCluster
from outcomes import prepare
from sql_servers import Client, Server, postgres


def drop_ms(client: Client) -> float:
    prepare(client, "CREATE TABLE dropped (id int)")
    began = time.monotonic()
    prepare(client, "DROP TABLE dropped")
    return (time.monotonic() - began) * 1000


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--relations", type=int, nargs="+", default=[0, 1000, 10_000])
    parser.add_argument("--subnet", default="127.0.23")
    options = parser.parse_args()
    with LocalCluster(nodes=1, subnet=options.subnet) as cluster, postgres(options.subnet) as peer:
        for server in (Server("tusk", *cluster.sql_address()), peer):
            client, made = server.connect(), 0
            for relations in sorted(options.relations):
                for number in range(made, relations // 2):
                    prepare(client, f"CREATE TABLE t{number} (id int); CREATE VIEW v{number} AS TABLE t{number}")
                made = relations // 2
                times = [drop_ms(client) for _ in range(41)]
                print(f"{server.name}, {relations} relations: first {times[0]:.1f} ms, median {statistics.median(times):.1f} ms", flush=True)


main()
