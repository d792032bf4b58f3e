"""Spark SQL over the same Parquet files: the sum of each query's median, in seconds.

usage: spark.py FOLDER ROUNDS [MEMORY]
"""

import pathlib
import statistics
import sys
import time

from pyspark.sql import SparkSession


def main() -> None:
    data, rounds = pathlib.Path(sys.argv[1]), int(sys.argv[2])
    memory = sys.argv[3] if len(sys.argv) > 3 else "8g"
    # Two cores, as everybody has here, and no more pieces than they can use.
    session = (SparkSession.builder.master("local[2]").config("spark.driver.memory", memory).config("spark.ui.enabled", "false")
               .config("spark.ui.showConsoleProgress", "false")
               .config("spark.sql.shuffle.partitions", "4").config("spark.driver.bindAddress", "127.0.0.1").config("spark.driver.host", "127.0.0.1")
               .getOrCreate())
    for table in data.glob("*.parquet"):
        session.read.parquet(str(table)).createOrReplaceTempView(table.stem)
    total = 0.0
    for query in sorted(data.glob("q*.sql")):
        times = []
        for _ in range(rounds):
            begin = time.perf_counter()
            session.sql(query.read_text()).collect()
            times.append(time.perf_counter() - begin)
        total += statistics.median(times)
    print(f"{total:.2f}")


if __name__ == "__main__":
    main()
