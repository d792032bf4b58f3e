"""The three parties of a history. Tusk's table is in the DFS, and the others work on a local copy."""
import datetime as dt
import json
import shutil
from collections import Counter
from pathlib import Path

import psycopg
import pyarrow as pa
from deltalake import DeltaTable, QueryBuilder, write_deltalake
from local_cluster import ROOT, LocalCluster
from statements import EPOCH, Row, Statement, quoted

ZONE = "America/St_Johns"
GAINS = ("insert", "update_postimage")


class Table:
    """`n` is the current name of the last column."""

    def __init__(self, cluster: LocalCluster, name: str):
        self.cluster, self.name, self.n = cluster, name, "n"
        self.remote, self.local = f"/lake/{name}", cluster.scratch / name

    def download(self):
        shutil.rmtree(self.local, ignore_errors=True)
        self.cluster.tusk("dfs", "-get", "-p", self.remote, self.local)

    def upload(self):
        self.cluster.tusk("dfs", "-rm", "-r", "-skipTrash", self.remote)
        self.cluster.tusk("dfs", "-put", "-p", self.local, self.remote)

    def has_spark_omitted_a_partition(self):
        """Spark leaves a NULL out of the partition values of `remove`."""
        for entry in self.local.glob("_delta_log/*.json"):
            actions = [json.loads(line) for line in entry.read_text().splitlines()]
            is_of_spark = any(action.get("commitInfo", {}).get("engineInfo", "").startswith("Apache-Spark") for action in actions)
            if is_of_spark and any(action.get("remove", {}).get("partitionValues") == {} for action in actions):
                return True
        return False


def row_of(key, partition, moment, number, n):
    if isinstance(moment, int):
        moment = EPOCH + dt.timedelta(microseconds=moment)
    return Row(key, partition, moment and moment.astimezone(dt.UTC), repr(number), n)


def replay(changes):
    """The rows that a change data feed leads to. Each change is a row followed by its type."""
    rows = Counter()
    for *values, kind in changes:
        rows[row_of(*values)] += 1 if kind in GAINS else -1
    assert min(rows.values(), default=0) >= 0, "the feed deletes a row that it has not inserted"
    return list(rows.elements())


def sql_of(statement: Statement, table: str, n: str, timestamp: str, text: str):
    """The statement for Tusk or Spark, whose names of two types differ."""
    values = ", ".join(f"(CAST({row.id} AS bigint), CAST({quoted(row.p)} AS {text}), CAST({quoted(row.moment)} AS {timestamp}), "
                       f"CAST('{row.f.replace('nan', 'NaN')}' AS {'double' if text == 'string' else 'float8'}), CAST({quoted(row.n)} AS int))" for row in statement.rows)
    if statement.kind == "insert":
        return f"INSERT INTO {table} VALUES {values}"
    if statement.kind == "merge":
        return f"""MERGE INTO {table} AS t USING (SELECT * FROM (VALUES {values}) AS v(id, p, moment, f, n)) AS s ON t.id = s.id
                   WHEN MATCHED THEN UPDATE SET p = s.p, moment = s.moment, f = s.f, {n} = s.n
                   WHEN NOT MATCHED THEN INSERT (id, p, moment, f, {n}) VALUES (s.id, s.p, s.moment, s.f, s.n)"""
    if statement.kind == "delete":
        return f"DELETE FROM {table} WHERE {statement.condition()}"
    return f"UPDATE {table} SET {' = '.join(statement.assignment(n))} WHERE {statement.condition()}"


class Tusk:
    name = "Tusk"

    def __init__(self, cluster: LocalCluster):
        host, port = cluster.sql_address()
        self.connection = psycopg.connect(host=host, port=port, dbname="tusk", autocommit=True, prepare_threshold=None)
        self.execute(f"SET timezone = '{ZONE}'")

    def execute(self, sql):
        return self.connection.execute(sql.encode())

    def run(self, table: Table, statement: Statement):
        self.execute(f"VACUUM {table.name}" if statement.kind == "compact" else sql_of(statement, table.name, table.n, "timestamptz", "text"))

    def rows(self, table: Table, condition):
        return [row_of(*row) for row in self.execute(f"SELECT * FROM {table.name} WHERE {condition}")]


class Deltalake:
    name = "deltalake"

    def run(self, table: Table, statement: Statement):
        delta = DeltaTable(table.local)
        schema = pa.schema([("id", pa.int64()), ("p", pa.string()), ("moment", pa.timestamp("us", "UTC")), ("f", pa.float64()), (table.n, pa.int32())])
        rows = pa.Table.from_pylist([dict(zip(schema.names, (*row[:3], float(row.f), row.n), strict=True)) for row in statement.rows], schema)
        if statement.kind == "insert":
            write_deltalake(delta, rows, mode="append")
        elif statement.kind == "merge":
            delta.merge(rows, "t.id = s.id", source_alias="s", target_alias="t").when_matched_update_all().when_not_matched_insert_all().execute()
        elif statement.kind == "delete":
            delta.delete(statement.condition())
        elif statement.kind == "compact":
            delta.create_checkpoint()
        else:
            delta.update(dict([statement.assignment(table.n)]), predicate=statement.condition())

    def rows(self, table: Table, condition):
        found = QueryBuilder().register("t", DeltaTable(table.local)).execute(f"SELECT id, p, moment, f, {table.n} FROM t WHERE {condition}")
        return [row_of(*row.values()) for row in pa.table(found.read_all()).to_pylist()]

    def feed(self, table: Table):
        changes = pa.table(DeltaTable(table.local).load_cdf(starting_version=0).read_all())
        return replay(row.values() for row in changes.select(["id", "p", "moment", "f", table.n, "_change_type"]).to_pylist())


class Spark:
    name = "Spark"

    def __init__(self, scratch: Path):
        from pyspark.sql import SparkSession

        settings = {"spark.driver.extraClassPath": f"{ROOT}/build/delta-jars/*", "spark.sql.extensions": "io.delta.sql.DeltaSparkSessionExtension",
                    "spark.sql.catalog.spark_catalog": "org.apache.spark.sql.delta.catalog.DeltaCatalog", "spark.sql.session.timeZone": ZONE,
                    "spark.driver.host": "127.0.0.1", "spark.driver.bindAddress": "127.0.0.1", "spark.ui.enabled": "false",
                    "spark.ui.showConsoleProgress": "false", "spark.sql.warehouse.dir": str(scratch / "spark"),
                    # These make Spark faster on tables of a few rows.
                    "spark.sql.shuffle.partitions": "1", "spark.databricks.delta.snapshotPartitions": "1", "spark.sql.codegen.wholeStage": "false",
                    "spark.driver.extraJavaOptions": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}
        self.session = SparkSession.builder.master("local[1]").config(map=settings).getOrCreate()
        self.session.sparkContext.setLogLevel("OFF")

    def run(self, table: Table, statement: Statement):
        name = f"delta.`{table.local}`"
        self.session.sql(f"OPTIMIZE {name}" if statement.kind == "compact" else sql_of(statement, name, table.n, "timestamp", "string")).collect()

    def rows(self, table: Table, condition):
        return [row_of(*row) for row in self.session.sql(f"SELECT id, p, unix_micros(moment), f, {table.n} FROM delta.`{table.local}` WHERE {condition}").collect()]

    def feed(self, table: Table):
        changes = self.session.read.format("delta").option("readChangeFeed", "true").option("startingVersion", 0).load(str(table.local))
        return replay(changes.selectExpr("id", "p", "unix_micros(moment)", "f", table.n, "_change_type").collect())
