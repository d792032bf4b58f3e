"""Random texts of values for each type that a column can have. Most are valid, and they favor the edges of a type's range."""

import random
import struct
import uuid
from collections.abc import Callable
from typing import Any

from string_functions import Arguments

Draw = Callable[[], str]
MONTHS = ["Jan", "february", "MAR", "Apr", "May", "June", "Jul", "Aug", "Sept", "Oct", "Nov", "Dec"]
ZONES = ["UTC", "America/New_York", "Asia/Kathmandu", "Australia/Lord_Howe", "Europe/Amsterdam"]


class Values:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.documents = Arguments(seed)

    def types(self) -> dict[str, Draw]:
        scalars: dict[str, Draw] = {
            "boolean": lambda: self.pick("t", "f", "TRUE", " false ", "yes", "n", "on", "of", "1", "0", "tr"),
            "smallint": lambda: self.integer(16),
            "integer": lambda: self.integer(32),
            "bigint": lambda: self.integer(64),
            "oid": lambda: self.integer(33),
            "real": lambda: self.floating("f"),
            "double precision": lambda: self.floating("d"),
            "numeric": self.stored_numeric,
            "numeric(4,2)": lambda: self.decimal(2, 4),
            "numeric(9)": lambda: self.decimal(9, 2),
            "numeric(18,6)": lambda: self.decimal(12, 8),
            "numeric(38,17)": lambda: self.decimal(21, 19),
            "numeric(38,20)": lambda: self.decimal(18, 22),
            "numeric(38,38)": lambda: self.decimal(0, 40),
            "numeric(78,0)": lambda: self.pick(self.decimal(78, 1), self.decimal(78, 1), "NaN"),
            "numeric(60,30)": lambda: self.decimal(30, 32),
            "numeric(3,-2)": lambda: self.decimal(5, 1),
            "text": lambda: self.text(self.pick(3, 8, 8, 90)),
            "varchar": lambda: self.text(8),
            "varchar(6)": lambda: self.text(4) + self.pick("", "    "),
            "char(6)": lambda: self.text(4) + self.pick("", "    "),
            "name": lambda: self.text(self.pick(8, 70)),
            '"char"': lambda: self.pick("a", "", "xyz", "\\101", "\\377", "é", "'"),
            "bytea": self.bytea,
            "date": lambda: self.moment(lambda: "", 5_874_897),
            "time": self.time,
            "time(2)": self.time,
            "timetz": lambda: self.time() + self.offset(),
            "timestamp": lambda: self.moment(lambda: " " + self.time(), 294_000),
            "timestamp(0)": lambda: self.moment(lambda: " " + self.time(), 294_000),
            "timestamptz": lambda: self.moment(self.zoned_time, 294_000),
            "timestamptz(3)": lambda: self.moment(self.zoned_time, 294_000),
            "interval": self.interval,
            "interval day to second(1)": self.interval,
            "uuid": self.uuid,
            "json": self.documents.json,
            "jsonb": self.documents.json,
        }
        arrays = {f"{name}[]": self.arrays(draw, 1) for name, draw in scalars.items()}
        return scalars | arrays | {f"{name}[][]": self.arrays(scalars[name], 2) for name in ("integer", "text", "numeric", "interval")}

    def pick(self, *choices: Any) -> Any:
        return self.random.choice(choices)

    def digits(self, most: int) -> str:
        return "".join(self.random.choices(self.pick("0123456789", "0123456789", "9", "05"), k=self.pick(most, self.random.randint(0, most))))

    def integer(self, bits: int) -> str:
        limit = 1 << (bits - 1)
        number = self.pick(0, -1, -limit, limit - 1, self.random.randrange(-limit, limit), self.random.randrange(-100, 100))
        return self.pick("{}", "{}", " {} ", "{:+}", "{:05}").format(number)

    def floating(self, code: str) -> str:
        (any_bits,) = struct.unpack(code, self.random.randbytes(struct.calcsize(code)))
        edges = ["NaN", "Infinity", "-inf", "-0", "0", "1e15", "1e-5", "123456.7", "1e-45", "3.4028235e38"]
        return self.pick(repr(any_bits), repr(any_bits), self.decimal(6, 4), self.pick(*edges))

    def decimal(self, whole: int, fraction: int) -> str:
        return self.pick("", "", "-", "+") + (self.digits(whole) or "0") + "." + self.digits(fraction)

    def stored_numeric(self) -> str:
        """A column without a precision has 21 digits before the point and 17 after it, and keeps no zeros at the end."""
        return self.decimal(21, 17).rstrip("0")

    def any_numeric(self) -> str:
        return self.pick(self.decimal(60, 60), self.decimal(5, 5), f"{self.decimal(3, 3)}e{self.random.randint(-99, 99)}", "NaN", "-Infinity")

    def text(self, longest: int) -> str:
        pieces = [*"aZ0 ,;'\"\\\t\n\r{}()%=/\x01\x7féß€🐘\ufeff", "\\N", "\\.", "NULL"]
        return "".join(self.random.choices(pieces, k=self.random.randint(0, longest)))

    def bytea(self) -> str:
        data = self.random.randbytes(self.pick(0, 1, 4, 40))
        return self.pick("\\x" + data.hex(), "\\x" + data.hex(" ").upper(), "".join(f"\\{byte:03o}" for byte in data) + "a\\\\")

    def time(self) -> str:
        hour, minute, second = self.random.randrange(24), self.random.randrange(60), self.random.randrange(60)
        exact = f"{hour:02}:{minute:02}:{second:02}.{self.digits(7) or 0}"
        return self.pick(exact, exact, f"{hour}:{minute:02}", f"{hour % 12 + 1}:{minute:02} {self.pick('AM', 'pm')}", "24:00:00", "23:59:59.999999")

    def offset(self) -> str:
        return self.pick("", "Z", "+02", "-0330", "+05:45", "-15:59:59", "+15:59:59", " PST")

    def zoned_time(self) -> str:
        return " " + self.time() + self.pick(self.offset(), " " + self.pick(*ZONES))

    def moment(self, time: Draw, last_year: int) -> str:
        year = self.pick(self.random.randint(1900, 2100), self.random.randint(1, 4000), self.random.randint(1, last_year), 1582, 9999)
        month, day = self.random.randint(1, 12), self.random.randint(1, 28)
        date = self.pick(f"{year:04}-{month:02}-{day:02}", f"{MONTHS[month - 1]} {day}, {year:04}", f"{month}/{day}/{year:04}")
        era = self.pick("", "", "", " BC") if year < 4700 else ""
        return self.pick(*[date + time() + era] * 8, "infinity", "-infinity", "epoch")

    def interval(self) -> str:
        units = self.random.sample(["years", "mons", "weeks", "days", "hours", "min", "seconds", "us"], self.random.randint(1, 4))
        words = " ".join(f"{self.pick(self.random.randint(-99, 99), self.decimal(2, 2) + '5', self.random.randrange(10**7))} {unit}" for unit in units)
        edges = ["0", "P1Y2M3DT4H5M6.5S", "1-2 -3 +4:05:06", "2147483647 mons -2147483648 days", "2562047788:00:54.7", "-00:00:00.000001"]
        return self.pick(words, words, words + " ago", self.pick(*edges))

    def uuid(self) -> str:
        value = uuid.UUID(int=self.pick(0, (1 << 128) - 1, *[self.random.getrandbits(128)] * 6))
        return self.pick(str(value), str(value).upper(), value.hex, f"{{{value}}}")

    def arrays(self, draw: Draw, dimensions: int) -> Draw:
        def element() -> str:
            text = draw()
            escaped = "".join("\\" + c if c in '\\"' else c for c in text)
            unquoted = "".join("\\" + c if c in '\\"{}, \t\n\r' else c for c in text) or '""'
            return self.pick(f'"{escaped}"', f' "{escaped}" ', unquoted, unquoted, self.pick("NULL", "null"))

        def level(lengths: list[int]) -> str:
            return "{" + ",".join(level(lengths[1:]) for _ in range(lengths[0])) + "}" if lengths else element()

        return lambda: self.pick("{}", *[level([self.random.randint(1, 3) for _ in range(dimensions)])] * 5)

    def damaged(self, text: str) -> str:
        at = self.random.randint(0, len(text))
        return text[:at] + self.pick("", "x", "9", "-", ".", " ", ",", '"', "\\", "é") + text[at + self.random.randint(0, 1) :]
