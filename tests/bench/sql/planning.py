"""Plans queries of a table whose log claims many files of 256 MiB. The files do not exist; see ./planning."""
import argparse
import functools
import json
import uuid
from pathlib import Path

import psycopg
from local_cluster import LocalCluster
from measure import processor_seconds, seconds

FILE_ROWS, DAY_FILES = 5_000_000, 100
QUERIES = {
    "Reading the log, once for each worker": "EXPLAIN SELECT id FROM {} WHERE day = 0",
    "One partition": "EXPLAIN SELECT sum(id) FROM {} WHERE day = 5",
    "One file by its statistics": "EXPLAIN SELECT * FROM {} WHERE id = 123456789",
    "The same again": "EXPLAIN SELECT * FROM {} WHERE id = 987654321",
    "`count(*)`, with its result": "SELECT count(*) FROM {}",
    "A join with a filtered dimension": "EXPLAIN SELECT sum(id) FROM {} JOIN days USING (day) WHERE is_free",
    "A scan of all files, up to the job's submission": "SELECT sum(id * day) FROM {}",
    "Grouping by ranges of a key, up to the job's submission": "SELECT id, count(*) FROM {} GROUP BY id",
}


def write_log(table: Path, files: int) -> None:
    fields: list[dict[str, object]] = [{"name": name, "type": "long", "nullable": True, "metadata": {}} for name in ("id", "day")]
    metadata = {"id": str(uuid.uuid4()), "format": {"provider": "parquet", "options": {}}, "partitionColumns": ["day"], "configuration": {},
                "schemaString": json.dumps({"type": "struct", "fields": fields})}
    (table / "_delta_log").mkdir(parents=True)
    with (table / "_delta_log" / f"{0:020}.json").open("w") as log:
        print(json.dumps({"protocol": {"minReaderVersion": 1, "minWriterVersion": 2}}), json.dumps({"metaData": metadata}), sep="\n", file=log)
        for file in range(files):
            stats = {"numRecords": FILE_ROWS, "minValues": {"id": file * FILE_ROWS}, "maxValues": {"id": (file + 1) * FILE_ROWS - 1}, "nullCount": {"id": 0}}
            add = {"path": f"day={file // DAY_FILES}/part-{file:036}.parquet", "partitionValues": {"day": str(file // DAY_FILES)}, "size": 256 << 20,
                   "modificationTime": 0, "dataChange": True, "stats": json.dumps(stats)}
            print(json.dumps({"add": add}), file=log)


def plan(session: psycopg.Connection, query: str) -> None:
    """The session's queue does not exist, so a query that needs a job ends when the JobTracker has received it."""
    try:
        session.execute(query.encode())
    except psycopg.errors.InvalidParameterValue as refusal:
        if "nowhere" not in str(refusal):
            raise


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--files", type=int, nargs="+", default=[100_000, 400_000])
    parser.add_argument("--subnet", default="127.0.23")
    given = parser.parse_args()
    with LocalCluster("--set", "sql.workers=1", "--set", "mapreduce.queues=reports:weight=1", nodes=1, subnet=given.subnet) as cluster:
        gateway = cluster.processes()["sqlgateway"]["pid"]
        host, port = cluster.sql_address()
        with psycopg.connect(host=host, port=port, dbname="tusk", autocommit=True) as session:
            session.execute("CREATE TABLE days AS SELECT i AS day, i % 7 = 0 AS is_free FROM generate_series(0, 999) AS t (i)")
            session.execute("SET tusk.queue = nowhere")
            for files in given.files:
                table = f"files{files}"
                write_log(cluster.scratch / table, files)
                cluster.tusk("dfs", "-put", table, f"{cluster.setting('sql.warehouse')}/public/")
                for name, query in QUERIES.items():
                    before = processor_seconds(gateway)
                    elapsed = seconds(functools.partial(plan, session, query.format(table)))
                    print(f"{files:,} files: {name}: {processor_seconds(gateway) - before:.2f} processor seconds, {elapsed:.2f} s", flush=True)


if __name__ == "__main__":
    main()
