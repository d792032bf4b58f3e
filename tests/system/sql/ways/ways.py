"""Makes tables and queries, and has sql_ways compare what the three ways answer; see ./run."""
import argparse
import collections
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import time

import duckdb
import random_queries
import star_schema
import typed_queries

ROOT = pathlib.Path(__file__).resolve().parents[4]
PROGRAM = pathlib.Path(os.environ.get("TUSK_TEST_BIN", ROOT / "build/release/bin")).resolve() / "sql_ways"
TPCH_SCALE = "0.03"  # two groups of rows in the largest table, which tasks can share
TPCDS_SCALE = "0.03"
TPCDS_PARTITIONS = 3


def write_star_schema(folder: pathlib.Path, seed: int) -> None:
    database = duckdb.connect()
    folder.mkdir()
    for name, sql in star_schema.tables(seed).items():
        (folder / name).mkdir()
        database.execute(f'CREATE TABLE "{name}" AS {sql}')
        files = 3 if name == "lineorder" else 1
        write_files(database, name, folder / name, files)
    for name, sql in star_schema.QUERIES.items():
        if not database.execute(sql).fetchall():
            raise SystemExit(f"seed {seed}: query {name} of the star schema has no rows, and would show nothing")
        (folder / f"ssb{name.replace('.', '_')}.sql").write_text(sql)


def write_random(folder: pathlib.Path, seed: int, numbers: list[int]) -> None:
    database = duckdb.connect()
    folder.mkdir()
    for name in random_queries.SIZES:
        (folder / name).mkdir()
        sql, files = random_queries.table(name, seed)
        database.execute(f"CREATE TABLE {name} AS {sql}")
        write_files(database, name, folder / name, files if random_queries.SIZES[name] > 0 else 0)
    for number in numbers:
        (folder / f"q{number:05}.sql").write_text(random_queries.Queries(seed, number).query())


def write_typed(folder: pathlib.Path, seed: int, count: int) -> None:
    """Writes a random choice of so many queries."""
    database = duckdb.connect()
    (folder / "typed").mkdir(parents=True)
    database.execute(f"CREATE TABLE typed AS {typed_queries.table()}")
    write_files(database, "typed", folder / "typed", 5)
    queries = list(typed_queries.queries().items())
    for name, sql in random.Random(seed).sample(queries, min(count, len(queries))):
        (folder / f"{name}.sql").write_text(sql)


def write_tpcds(folder: pathlib.Path) -> None:
    subprocess.run([ROOT / "tests/bench/sql/data", TPCDS_SCALE, folder, "tpcds"], check=True)
    for query in folder.glob("*.sql"):
        # Query 77 has a cross join of two aggregates, each with one row for each call center.
        mark = "" if query.stem == "q77" else "-- distributed\n"
        query.write_text(f"{typed_queries.MARK}\n{mark}{query.read_text()}")


def write_files(database: duckdb.DuckDBPyConnection, table: str, folder: pathlib.Path, files: int) -> None:
    database.execute(f"COPY (SELECT * FROM \"{table}\" LIMIT 0) TO '{folder}/columns.parquet'")
    for file in range(files):
        database.execute(f"COPY (SELECT * FROM \"{table}\" WHERE rowid % {files} = {file}) TO '{folder}/{file}.parquet'")


def compare(folder: pathlib.Path, partitions: int) -> tuple[int, int]:
    """Passed and failed; queries are shared out among as many processes as there are processors."""
    shards = len(os.sched_getaffinity(0))
    running = []
    for shard in range(shards):
        environment = dict(os.environ, GTEST_TOTAL_SHARDS=str(shards), GTEST_SHARD_INDEX=str(shard), GTEST_BRIEF="1", GLOG_minloglevel="2")
        output = (folder.parent / f"{folder.name}.{shard}").open("w+")
        running.append((subprocess.Popen([PROGRAM, folder, "--partitions", str(partitions)], env=environment, stdout=output, stderr=output), output))
    passed = failed = 0
    events: collections.Counter[str] = collections.Counter()
    for process, output in running:
        code = process.wait()
        output.seek(0)
        text = output.read()
        events.update({event: int(count) for count, event in re.findall(r"^event: (\d+) (.*)", text, re.MULTILINE)})
        failures = len(re.findall(r"^\[  FAILED  \] Queries\.\S+ \(\d+ ms\)$", text, re.MULTILINE))
        passed += int(found[1]) if (found := re.search(r"^\[  PASSED  \] (\d+) test", text, re.MULTILINE)) else 0
        failed += failures or (1 if code != 0 else 0)
        if code != 0:
            print(text if failures else f"{PROGRAM.name} ended with code {code}:\n{text[-3000:]}")
    if events:
        print(f"{folder.name}: {dict(sorted(events.items()))}")
    if "TUSK_DYING_TASKS" in os.environ and passed > 10 and not events["failed attempts"]:
        raise SystemExit("no task has died")
    return passed, failed


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 31))
    parser.add_argument("--queries", type=int, default=500)
    parser.add_argument("--query", type=int, help="only this one of the random ones, with 1 to 5 partitions")
    parser.add_argument("--thorough", action="store_true", help="each query with 1, 2, 3, 4 and 5 partitions, not with one of these numbers; and TPC-H and TPC-DS")
    parser.add_argument("--typed-percent", type=int, default=100, help="with --thorough: this share of the typed queries")
    parser.add_argument("--kill", action="store_true", help="only the random queries, on a cluster whose tasks spill and die")
    given = parser.parse_args()
    if given.kill:
        os.environ["TUSK_DYING_TASKS"] = str(PROGRAM.with_name("sql_dying_tasks"))
    print(f"seed {given.seed}; one query again: tests/system/sql/ways/run --seed {given.seed} --query N", flush=True)
    begun = time.monotonic()
    partitions = 6 if given.thorough or given.query is not None else 0
    with tempfile.TemporaryDirectory(prefix="tusk-sql-ways.") as name:
        work = pathlib.Path(name)
        folders = [work / "random"]
        write_random(folders[0], given.seed, list(range(given.queries)) if given.query is None else [given.query])
        if given.query is None and not given.kill:
            folders.append(work / "star_schema")
            write_star_schema(folders[-1], given.seed)
            folders.append(work / "typed")
            write_typed(folders[-1], given.seed, len(typed_queries.queries()) * given.typed_percent // 100 if given.thorough else given.queries)
        if given.query is None and given.thorough:
            folders.append(work / "tpch")
            subprocess.run([ROOT / "tests/bench/sql/data", TPCH_SCALE, folders[-1]], check=True)
            folders.append(work / "tpcds")
            write_tpcds(folders[-1])
        results = [compare(folder, TPCDS_PARTITIONS if folder.name == "tpcds" else partitions) for folder in folders]
    passed, failed = (sum(result[i] for result in results) for i in (0, 1))
    print(", ".join(f"{folder.name}: {sum(result)}" for folder, result in zip(folders, results, strict=True)))
    print(f"{passed + failed} comparisons in {time.monotonic() - begun:.0f} s\n{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
