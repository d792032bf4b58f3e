"""Generates rows, and saves them as people and programs do."""
import bz2
import datetime
import gzip
import json
import random
from dataclasses import dataclass
from decimal import Decimal

COLUMNS = {"id": "integer", "name": "text", "code": "text", "quantity": "bigint", "price": "numeric(12,2)", "day": "date", "paid": "boolean"}
NAMES = ["Ann", "Müller", "a,b", "a;b", 'say "hi"', "two\nlines", "#1", "it's", "5\\", "a|b\tc", "€ 5", "NULL", "=1+1"]
CODES = ["007", "192.168.100.200", "1.10.2024", "(030)", "1.500", "2,50", "15.02.26", "1e5"]
COMPRESSIONS = {"": bytes, ".gz": lambda data: gzip.compress(data, 1), ".bz2": bz2.compress}
Row = dict[str, object]


def generate_rows(rng: random.Random, count: int) -> list[Row]:
    """The first row proves how numbers and dates are spelled."""
    def maybe(value: object) -> object:
        return None if rng.random() < 0.15 else value

    rows: list[Row] = [{"id": 1, "name": "first", "code": "007", "quantity": 1500, "price": Decimal("1210.50"), "day": datetime.date(2026, 12, 31),
                        "paid": True}]
    for number in range(2, count + 1):
        rows.append({"id": number, "name": maybe(rng.choice(NAMES)), "code": maybe(rng.choice(CODES)),
                     "quantity": maybe(rng.randrange(-5000, 10 ** rng.randrange(1, 9))),
                     "price": maybe(Decimal(rng.randrange(-10**4, 10 ** rng.randrange(1, 9))).scaleb(-2)),
                     "day": maybe(datetime.date(1990, 1, 1) + datetime.timedelta(rng.randrange(15000))), "paid": maybe(rng.random() < 0.5)})
    return rows


@dataclass
class Style:
    is_json: bool
    order: list[str]
    delimiter: str
    decimal: str
    has_thousands: bool
    date_format: str
    quotes_all: bool
    upper_case: bool
    title: bool
    line_end: str
    encoding: str
    compression: str

    @staticmethod
    def choose(rng: random.Random) -> "Style":
        def chance(share: float) -> bool:
            return rng.random() < share

        return Style(chance(0.25), rng.sample(list(COLUMNS), len(COLUMNS)), rng.choice(",;\t|"), rng.choice(["point", "comma"]), chance(0.5),
                     rng.choice(["%Y-%m-%d", "%d.%m.%Y", "%d/%m/%Y", "%m/%d/%Y", "%d %b %Y"]), chance(0.3), chance(0.3), chance(0.3),
                     rng.choice(["\n", "\r\n"]), rng.choice(["utf-8", "utf-8", "utf-8-sig", "utf-16", "cp1252"]), rng.choice(list(COMPRESSIONS)))

    def field(self, value: object) -> str:
        if value is None:
            return ""
        if isinstance(value, bool):
            text = str(value).upper() if self.upper_case else str(value).lower()
        elif isinstance(value, int | Decimal):
            text = f"{value:,}" if self.has_thousands else str(value)
            text = text.translate(str.maketrans(",.", ".,")) if self.decimal == "comma" else text
        else:
            text = value.strftime(self.date_format) if isinstance(value, datetime.date) else str(value)
        needs_quotes = self.quotes_all or any(c in text for c in f'{self.delimiter}"\n')
        return '"' + text.replace('"', '""') + '"' if needs_quotes else text

    def record(self, row: Row) -> str:
        if not self.is_json:
            return self.delimiter.join(self.field(row[name]) for name in self.order) + self.line_end
        members = [(name, row[name]) for name in self.order if row[name] is not None or self.quotes_all]
        texts = [f'"{name}": ' + (str(value) if isinstance(value, Decimal) else json.dumps(value, default=str, ensure_ascii=self.upper_case))
                 for name, value in members]
        return "{" + ", ".join(texts) + "}" + self.line_end

    def header(self) -> str:
        if self.is_json:
            return ""
        names = self.delimiter.join(self.field(name.upper() if self.upper_case else name) for name in self.order)
        return (f"Sales of May{self.line_end * 2}" if self.title else "") + names + self.line_end

    def encode(self, text: str) -> bytes:
        return COMPRESSIONS[self.compression](text.encode(self.encoding))
