"""Tusk, deltalake and Spark change one table in turn. After each step, the rows that they read must be those of a model."""
import argparse
import random
from collections import Counter

from engines import Deltalake, Spark, Table, Tusk
from local_cluster import LocalCluster
from statements import Generator, Model

FEATURES = {"vectors": "delta.enableDeletionVectors = true", "feed": "delta.enableChangeDataFeed = true", "mapping": "\"delta.columnMapping.mode\" = 'name'"}
COMBINATIONS = ["", "feed", "vectors", "mapping", "vectors,feed", "vectors,feed,mapping"]


class History:
    def __init__(self, rng: random.Random, table: Table, features: str, tusk: Tusk, others: list[Deltalake | Spark]):
        self.rng, self.table, self.features, self.tusk, self.others = rng, table, features, tusk, others
        self.generator = Generator(rng, with_spark=any(isinstance(engine, Spark) for engine in others))
        self.model: Model = {}
        self.log: list[str] = []

    def run(self, steps: int):
        options = "".join(f", {option}" for name, option in FEATURES.items() if name in self.features)
        self.tusk.execute(f"""CREATE TABLE {self.table.name} (id bigint, p text, moment timestamptz, f float8, n int CHECK (n > 0))
                              PARTITION BY LIST (p) WITH (location = 'dfs://{self.table.remote}'{options})""")
        self.apply(self.tusk, "insert")
        for step in range(steps):
            if step % 2 == 0:
                self.step_of_tusk()
                self.table.download()
            else:
                self.apply(self.others[step // 2 % len(self.others)])
                self.table.upload()
            # Spark is slow, so it reads only what it is about to change.
            is_last = step == steps - 1
            for engine in [self.tusk, *self.others]:
                if engine.name != "Spark" or is_last or step % 4 == 0:
                    self.compare(engine)
        for engine in self.others if "feed" in self.features else []:
            # deltalake cannot read the feed of a table with column mapping, nor Spark's removal of a file whose partition is NULL.
            if engine.name == "Spark" or not ("mapping" in self.features or self.table.has_spark_omitted_a_partition()):
                self.expect(f"the change data feed in {engine.name}", engine.feed(self.table), list(self.model.values()))

    def apply(self, engine, kind=None):
        statement = self.generator.statement(self.model, kind)
        self.log.append(f"{engine.name}: {statement.kind} {statement.condition() if not statement.rows else [row.id for row in statement.rows]}")
        engine.run(self.table, statement)
        statement.apply(self.model)

    def step_of_tusk(self):
        choice = self.rng.random()
        # A change data feed cannot be read across a renaming.
        if "mapping" in self.features and "feed" not in self.features and choice < 0.4:
            name = f"n{len(self.log)}"
            self.execute(f"ALTER TABLE {self.table.name} RENAME COLUMN {self.table.n} TO {name}")
            self.table.n = name
        if choice < 0.25:
            self.execute("BEGIN")
            for _ in range(3):
                self.apply(self.tusk, self.rng.choice(["insert", "merge", "update", "move", "delete"]))
            self.execute("COMMIT")
        elif choice > 0.8:
            self.execute("SET tusk.mode = batch")
            self.apply(self.tusk)
            self.execute("RESET tusk.mode")
        else:
            self.apply(self.tusk)

    def execute(self, sql):
        self.log.append(f"Tusk: {sql}")
        self.tusk.execute(sql)

    def compare(self, engine):
        rows = list(self.model.values())
        self.expect(f"the table in {engine.name}", engine.rows(self.table, "true"), rows)
        # The statistics that deltalake writes leave out NaN, which is the largest number. Only Tusk finds it in spite of them.
        if engine is self.tusk:
            self.expect("the query for NaN", engine.rows(self.table, "f > 2000"), [row for row in rows if row.f == "nan"])

    @staticmethod
    def expect(what, found, expected):
        extra, missing = Counter(found) - Counter(expected), Counter(expected) - Counter(found)
        assert not extra and not missing, f"{what} has the extra rows {list(extra)[:3]} and lacks {list(missing)[:3]}"


def share_scaled_numbers(table: Table, tusk: Tusk, spark: Spark):
    """The data files of such a table have a column that its schema lacks."""
    tusk.execute(f"CREATE TABLE {table.name} (id int, n numeric) WITH (location = '{table.remote}')")
    tusk.execute(f"INSERT INTO {table.name} VALUES (1, 1.50), (2, 1 / 8.0)")
    table.download()
    rows = spark.session.sql(f"SELECT * FROM delta.`{table.local}` ORDER BY id").collect()
    assert rows == [(1, 1.5), (2, 0.125)], rows
    spark.session.sql(f"UPDATE delta.`{table.local}` SET n = n + 0.001 WHERE id = 1").collect()
    table.upload()
    rows = tusk.execute(f"SELECT n::text FROM {table.name} ORDER BY id").fetchall()
    assert rows == [("1.501",), ("0.125",)], rows


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=random.SystemRandom().randrange(2**32))
    parser.add_argument("--steps", type=int, default=12)
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--only", action="append", help="the features of a table, such as vectors,feed")
    parser.add_argument("--spark", action="store_true")
    options = parser.parse_args()
    if unknown := set(",".join(options.only or []).split(",")) - {"", *FEATURES, *",".join(COMBINATIONS).split(",")}:
        parser.error(f"unknown features: {' '.join(sorted(unknown))}")
    with LocalCluster(nodes=1) as cluster:
        tusk = Tusk(cluster)
        others = [Spark(cluster.scratch), Deltalake()] if options.spark else [Deltalake()]
        if options.spark:
            share_scaled_numbers(Table(cluster, "scaled"), tusk, others[0])
        for seed in range(options.seed, options.seed + options.rounds):
            for number, features in enumerate(options.only or COMBINATIONS):
                print(f"seed {seed}, features {features or 'none'}", flush=True)
                history = History(random.Random(f"{seed} {features}"), Table(cluster, f"t{seed}_{number}"), features, tusk, others)
                try:
                    history.run(options.steps)
                except BaseException:
                    print(*history.log, sep="\n")
                    raise
    print("all engines have the same rows")


if __name__ == "__main__":
    main()
