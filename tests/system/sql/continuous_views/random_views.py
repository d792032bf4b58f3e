"""The tables of the suite, random changes of their rows, and random views over them."""

import random
from dataclasses import dataclass

COLUMNS = "id bigint, shop int, item text, amount int, price numeric(8,2), weight float8, at timestamptz"


@dataclass
class View:
    query: str
    options: str = ""
    # The ordinary query that the view must equal, if that is not its own.
    reference: str = ""


def definitions(chance: random.Random) -> list[str]:
    """`orders` and `shops` change in every way. `clicks` only grows, and `drops` is a directory."""
    def properties() -> str:
        feed, vectors = (chance.choice(["true", "false"]) for _ in range(2))
        return f"WITH (delta.enableChangeDataFeed = {feed}, delta.enableDeletionVectors = {vectors})"

    return [f"CREATE TABLE orders ({COLUMNS}) {properties()}", f"CREATE TABLE shops (shop int, region text) {properties()}",
            f"CREATE TABLE clicks ({COLUMNS})", f"CREATE TABLE drops ({COLUMNS}) WITH (format = json, location = 'dfs:///drops')"]


class Rows:
    """Event times advance, but not in order. Weights are multiples of 1/4, so that their sums are exact in any order."""

    def __init__(self, chance: random.Random) -> None:
        self.chance, self.last_id = chance, 0

    def some(self) -> list[dict[str, object]]:
        return [self.one() for _ in range(self.chance.choice([1, 3, 20]))]

    def one(self) -> dict[str, object]:
        chance = self.chance
        self.last_id += 1
        second = max(0, self.last_id * 2 - chance.choice([0, 0, 5, 40])) % 86400
        row = {"shop": chance.randrange(6), "item": chance.choice("abcd"), "amount": chance.randrange(-5, 50),
               "price": chance.randrange(10000) / 100, "weight": chance.randrange(40) / 4,
               "at": f"2026-01-01 {second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}+00"}
        return {"id": self.last_id} | {name: None if chance.random() < 0.08 else value for name, value in row.items()}

    def insert(self, table: str) -> str:
        rows = (", ".join("NULL" if value is None else repr(value) for value in row.values()) for row in self.some())
        return f"INSERT INTO {table} VALUES " + ", ".join(f"({row})" for row in rows)

    def change(self) -> str:
        chance = self.chance
        some = f"id % {chance.randrange(3, 12)} = {chance.randrange(3)}"
        return chance.choice([
            lambda: self.insert("orders"), lambda: self.insert("orders"), lambda: self.insert("clicks"), lambda: self.insert("clicks"),
            lambda: f"UPDATE orders SET amount = amount + 1, shop = {chance.randrange(6)} WHERE {some}",
            lambda: f"UPDATE orders SET at = at + interval '7 seconds', item = NULL WHERE {some}",
            lambda: f"DELETE FROM orders WHERE {some}",
            lambda: f"INSERT INTO shops VALUES ({chance.randrange(6)}, '{chance.choice('NSE')}')",
            lambda: f"UPDATE shops SET region = '{chance.choice('NSE')}' WHERE shop = {chance.randrange(6)}",
            lambda: f"DELETE FROM shops WHERE shop = {chance.randrange(6)}",
        ])()


def aggregates(chance: random.Random) -> str:
    invertible = ["count(*)", "count(item)", "sum(amount)", "sum(price)", "round(avg(amount), 6)", "sum(id)",
                  "count(*) FILTER (WHERE amount > 20)", "sum(amount) - count(*)"]
    others = ["min(amount)", "max(item)", "max(at)", "sum(weight)", "avg(weight)", "bool_or(amount > 40)", "bit_or(amount)", "sum(price * amount)"]
    chosen = chance.sample(invertible + (others if chance.random() < 0.6 else []), 3)
    return ", ".join(f"{aggregate} AS a{index}" for index, aggregate in enumerate(chosen))


def random_view(chance: random.Random, kind: int) -> View:
    """Consecutive kinds cover all shapes of a plan."""
    table = chance.choice(["orders", "orders", "orders", "clicks", "drops"])
    where = chance.choice(["", "", "WHERE amount > 10", "WHERE item IN ('a', 'b') OR price < 30"])
    key = chance.choice(["shop", "item", "shop, item", "amount / 10"])
    join = chance.choice(["JOIN", "JOIN", "LEFT JOIN"])
    window = chance.choice(["TUMBLE(TABLE {}, DESCRIPTOR(at), INTERVAL '20' SECOND)",
                            "HOP(TABLE {}, DESCRIPTOR(at), INTERVAL '10' SECOND, INTERVAL '30' SECOND)"])
    session = "SESSION(TABLE {} PARTITION BY shop, DESCRIPTOR(at), INTERVAL '15' SECOND)"
    windowed = "SELECT shop, window_start, window_end, " + aggregates(chance) + " FROM TABLE({}) GROUP BY shop, window_start, window_end"
    closing = windowed.format(chance.choice([window, session]).format("clicks"))
    views = [
        View(f"SELECT {key}, {aggregates(chance)} FROM {table} {where} GROUP BY {key} " + chance.choice(["", "HAVING count(*) > 2"])),
        View(f"SELECT region, {aggregates(chance)} FROM orders {join} shops USING (shop) {where} GROUP BY 1"),
        View(f"SELECT item, amount * 2 AS twice FROM {table} {where}"),
        View(f"SELECT id, shop, place FROM (SELECT *, row_number() OVER (PARTITION BY {key} ORDER BY amount DESC, id) AS place "
             f"FROM {table} {where}) AS ranked WHERE place <= {chance.choice([1, 3])}"),
        View(windowed.format(session.format(table))),
        View(closing, ", watermark = '10 seconds'",
             closing + " HAVING window_end <= (SELECT max(at) FROM clicks) - interval '10 seconds'"),
        View(windowed.format(window.format(table))),
        View(f"SELECT DISTINCT shop, item FROM {table} {where}"),
        View(f"SELECT DISTINCT ON (item) item, id, at FROM {table} {where} ORDER BY item, at DESC NULLS LAST, id"),
        View(f"SELECT {aggregates(chance)} FROM {table} {where}"),
        View(f"SELECT o.id, s.region FROM orders AS o {join} shops AS s ON s.shop = o.shop {where}"),
        View("SELECT a.shop, count(*) AS pairs FROM orders AS a JOIN orders AS b ON a.amount = b.amount GROUP BY a.shop"),
        View(f"SELECT c.shop, region, count(o.id) AS n, max(o.price) AS top FROM clicks AS c LEFT JOIN shops AS s USING (shop) "
             f"{join} orders AS o ON o.shop = s.shop AND o.item = c.item GROUP BY 1, 2"),
    ]
    return views[kind % len(views)]
