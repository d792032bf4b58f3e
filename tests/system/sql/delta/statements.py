"""Random statements on one table, each with its effect on a model of the rows."""
import datetime as dt
import random
from dataclasses import dataclass, field
from typing import NamedTuple

PARTITIONS = ["plain", "R&D", "a b", "100%", "%41", "x=y", "a/b", "ü€", "c:d+e", "q?#[1]*", "01", "NULL", " pad ", None]
# deltalake respells these in the paths of Spark's files when it removes them, and then still reads their rows itself.
RESPELLED_BY_DELTALAKE = {"R&D", "ü€", "c:d+e"}
EPOCH = dt.datetime(1970, 1, 1, tzinfo=dt.UTC)
# The second of these is in the hour that St. John's repeats.
INSTANTS = [dt.datetime(2026, 6, 1, 12, 0, 0, 123456, dt.UTC), dt.datetime(2026, 11, 1, 4, 45, tzinfo=dt.UTC), dt.datetime(1969, 12, 31, 23, 59, tzinfo=dt.UTC)]


class Row(NamedTuple):
    id: int
    p: str | None
    moment: dt.datetime | None
    # This is the text of a double, so that NaN equals itself.
    f: str
    n: int | None


Model = dict[int, Row]


def quoted(text):
    return "NULL" if text is None else f"'{text}'"


@dataclass
class Statement:
    """`kind` is insert, merge, update, move, delete or compact. The condition is id % modulus = remainder, or p = partition."""
    kind: str
    rows: list[Row] = field(default_factory=list)
    modulus: int = 0
    remainder: int = 0
    partition: str | None = None
    new_partition: str | None = None

    def condition(self):
        if self.modulus:
            return f"id % {self.modulus} = {self.remainder}"
        return "p IS NULL" if self.partition is None else f"p = {quoted(self.partition)}"

    def assignment(self, n):
        return (n, f"{n} + 1") if self.kind == "update" else ("p", quoted(self.new_partition))

    def apply(self, model: Model):
        model.update({row.id: row for row in self.rows})
        if self.kind not in ("update", "move", "delete"):
            return
        for row in list(model.values()):
            if not (row.id % self.modulus == self.remainder if self.modulus else row.p == self.partition):
                continue
            if self.kind == "delete":
                del model[row.id]
            elif self.kind == "move":
                model[row.id] = row._replace(p=self.new_partition)
            elif row.n is not None:
                model[row.id] = row._replace(n=row.n + 1)


class Generator:
    def __init__(self, rng: random.Random, with_spark: bool):
        self.partitions = [value for value in PARTITIONS if not with_spark or value not in RESPELLED_BY_DELTALAKE]
        self.rng, self.next_id = rng, 0

    def row(self, key, partitions):
        rng = self.rng
        return Row(key, rng.choice(partitions), rng.choice([*INSTANTS, None]), rng.choice(["nan", "1.5", "-2.25", "1000.0", "0.0"]), rng.choice([None, 1, 5, 70]))

    def new_rows(self, count, partitions):
        self.next_id += count
        return [self.row(key, partitions) for key in range(self.next_id - count, self.next_id)]

    def statement(self, model: Model, kind=None):
        rng = self.rng
        kind = kind or rng.choice(["insert", "insert", "merge", "merge", "update", "update", "move", "delete", "delete", "compact"])
        partitions = rng.sample(self.partitions, 3)
        if kind == "insert" or not model:
            return Statement("insert", self.new_rows(30, partitions))
        if kind == "merge":
            return Statement(kind, [self.row(key, partitions) for key in rng.sample(sorted(model), min(4, len(model)))] + self.new_rows(3, partitions))
        modulus = rng.choice([0, 2, 7, 7, 11])
        return Statement(kind, [], modulus, rng.randrange(modulus or 1), model[rng.choice(sorted(model))].p, rng.choice(self.partitions[:-1]))
