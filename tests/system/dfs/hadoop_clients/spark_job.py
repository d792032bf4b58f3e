"""An ordinary Spark program. usage: spark_job.py hdfs://HOST:PORT DELTA_CLASS_PATH [TABLE_OF_TUSK]"""
import sys

from apache_spark import DELTA, SMALL
from hadoop_target import expect
from pyspark.sql import SparkSession

url, delta, *tables = sys.argv[1:]
spark = SparkSession.builder.master("local[2]").config(map=DELTA | SMALL | {"spark.driver.extraClassPath": delta}).getOrCreate()


def totals(frame):
    return tuple(frame.selectExpr("count(*)", "sum(id)").first())


rows = spark.range(10_000).selectExpr("id", "id % 4 AS part", "sha2(string(id), 256) AS text")
parquet = f"{url}/spark/parquet"
rows.limit(10).write.partitionBy("part").parquet(parquet)
rows.write.mode("overwrite").partitionBy("part").parquet(parquet)
expect("Parquet", totals(spark.read.parquet(parquet).where("part = 1 AND text = sha2(string(id), 256)")), (2500, sum(range(1, 10_000, 4))))

# The second run must learn from its checkpoint that it has read every file.
table = f"{url}/spark/delta"
for _ in range(2):
    source = spark.readStream.schema(rows.schema).parquet(parquet)
    source.writeStream.format("delta").option("checkpointLocation", f"{url}/spark/checkpoint").trigger(availableNow=True).start(table).awaitTermination()
spark.sql(f"DELETE FROM delta.`{table}` WHERE id < 1000")
expect("Delta", totals(spark.read.format("delta").load(table)), (9000, sum(range(1000, 10_000))))
expect("Delta's first version", totals(spark.read.format("delta").option("versionAsOf", 0).load(table)), (10_000, sum(range(10_000))))

for table in tables:
    expect("Tusk's table", totals(spark.read.format("delta").load(table)), (1000, sum(range(1, 1001))))
    spark.sql(f"INSERT INTO delta.`{table}` SELECT id, 'spark' FROM range(1001, 1501)")
    spark.sql(f"DELETE FROM delta.`{table}` WHERE id <= 100")
