"""Prints the median time of 2,000 reads through HBase's Thrift API, which includes that of the Python client."""
import statistics
import timeit
from functools import partial

import happybase
from local_cluster import LocalCluster

COLUMN = b"f:050000"


def main() -> None:
    with LocalCluster("--tablets", nodes=1) as cluster:
        connection = happybase.Connection(f"{cluster.subnet}.1")
        connection.create_table("t", {"f": {}})
        table = connection.table("t")
        table.put(b"narrow", {COLUMN: b"value"})
        for first in range(0, 100_000, 20_000):
            table.put(b"wide", {b"f:%06d" % number: b"value" for number in range(first, first + 20_000)})
        for row in b"narrow", b"wide":
            read = partial(table.row, row, [COLUMN])
            assert read() == {COLUMN: b"value"}
            print(f"{row.decode()}: {1000 * statistics.median(timeit.repeat(read, number=1, repeat=2000)):.2f} ms")


if __name__ == "__main__":
    main()
