"""Prints the median milliseconds in which HBase's Java client reads a slice of a row with 200,000 columns, from Tusk and from HBase."""
import subprocess
from pathlib import Path

import apache_hbase
import maven
from local_cluster import LocalCluster


def measure(configuration: Path) -> dict[str, str]:
    class_path = maven.compiled(apache_hbase.libraries(), Path(__file__).with_name("WideRow.java"))
    command = maven.java(f"{configuration}:{class_path}", *apache_hbase.JVM_OPTIONS, "WideRow")
    return dict(line.split("\t") for line in subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines())


def main() -> None:
    with LocalCluster(*apache_hbase.PORT_FLAGS, nodes=1) as cluster:
        ours = measure(apache_hbase.configuration_for(cluster))
    with apache_hbase.real_hbase("-XX:+UseParallelGC", "-Xmx2g") as (configuration, _):
        theirs = measure(configuration)
    print("| Selection | Tusk | HBase |\n|-|-|-|")
    for selection, milliseconds in ours.items():
        print(f"| {selection} | {milliseconds} ms | {theirs[selection]} ms |")


if __name__ == "__main__":
    main()
