"""Random literals for every type of MariaDB and MySQL."""
import json
import struct
import uuid

from mariadb_server import IS_MYSQL

ALPHABETS = {"utf8mb4": "a \\'\t\n€ß漢🐘", "utf8mb3": "aß€ ", "latin1": "aé€Ÿ\x81", "latin2": "ałő", "cp1251": "aЖя", "swe7": "aäÖ", "ascii": "a~",
             "ucs2": "aß漢", "utf16": "a🐘漢", "utf16le": "a🐘漢", "utf32": "a🐘", "sjis": "aｱ表ソ", "cp932": "a①表", "ujis": "aｱ漢丂", "eucjpms": "aｱ丂",
             "gbk": "a汉乗", "gb2312": "a汉", "big5": "a功許", "euckr": "a한"} | ({"gb18030": "a汉🐘À"} if IS_MYSQL else {})


def text_literal(text):
    return f"_utf8mb4 X'{text.encode().hex()}'"


class RandomValues:
    def __init__(self, random):
        self.random = random

    def integer(self, low, high):
        return self.random.choice([low, high, 0, self.random.randint(low, high)])

    def digits(self, count):
        return "".join(self.random.choices(self.random.choice(["0", "9", "0001", "0123456789"]), k=count))

    def decimal(self, precision, scale):
        return f"{self.random.choice(['', '-'])}0{self.digits(self.random.randint(0, precision - scale))}.{self.digits(scale)}"

    def floating(self, code="d"):
        number = struct.unpack(code, self.random.randbytes(struct.calcsize(code)))[0]
        if self.random.random() < 0.6 or not abs(number) < float("inf"):
            return float(f"{self.random.randint(-10 ** self.random.randint(0, 17), 10 ** 3)}e{self.random.randint(-20, 18)}")
        return number

    def clock(self, hours):
        return f"{self.integer(0, hours):02}:{self.integer(0, 59):02}:{self.integer(0, 58):02}.{self.digits(6)}"

    def date(self, first=1, last=9998):
        return self.random.choice(["0000-00-00", *[f"{self.random.randint(first, last):04}-{self.random.randint(1, 12):02}-{self.random.randint(1, 28):02}"] * 5])

    def text(self, alphabet, most):
        return "".join(self.random.choices(alphabet, k=self.integer(0, most)))

    def bytes(self, most):
        return "X'" + bytes(self.random.choices([0, 0, 32, 92, 255], k=self.integer(0, most))).hex() + "'"

    def document(self, depth=0):
        kind = self.random.randrange(7 if depth < 3 else 5)
        if kind == 5:
            return [self.document(depth + 1) for _ in range(self.random.randrange(5))]
        if kind == 6:
            return {self.text("ab\"é\n", 4): self.document(depth + 1) for _ in range(self.random.randrange(5))}
        bits = self.random.choice([15, 16, 31, 32, 63])
        return [self.random.choice([None, True, False, 2 ** 64 - 1]), self.integer(-2 ** bits, 2 ** bits), self.floating(), self.floating(),
                self.text("a\"\\/\b\f\r\t\x01\x1f\x7f🐘", 200)][kind]

    def json(self):
        if self.random.random() < 0.2:
            return (f"JSON_ARRAY({self.decimal(30, 10)}, DATE'2026-01-02', TIME'-{self.clock(99)}', TIMESTAMP'2026-01-02 {self.clock(23)}', "
                    + (f"{self.bytes(50)})" if IS_MYSQL else "0)"))
        # Beyond 64 KiB, MySQL's offsets are longer.
        padding = "x" * 70000 if self.random.random() < 0.02 else ""
        return text_literal(json.dumps({"d": [self.document(), -7, 70000, padding]} if padding else self.document()))

    def columns(self):
        """Maps each type to a function that returns a literal of it."""
        choice, kinds = self.random.choice, {}
        for name, bits in {"tinyint": 8, "smallint": 16, "mediumint": 24, "int": 32, "bigint": 64}.items():
            kinds[name] = lambda bits=bits: self.integer(-2 ** (bits - 1), 2 ** (bits - 1) - 1)
            kinds[f"{name} unsigned"] = lambda bits=bits: self.integer(0, 2 ** bits - 1)
        for bits in (1, 8, self.random.randint(9, 63), 64):
            kinds[f"bit({bits})"] = lambda bits=bits: self.integer(0, 2 ** bits - 1)
        for precision in (1, 9, 38, 65, *self.random.sample(range(2, 65), 4)):
            scale = self.integer(0, min(precision, 30))
            kinds[f"decimal({precision},{scale})"] = lambda precision=precision, scale=scale: f"'{self.decimal(precision, scale)}'"
        for scale in range(7):
            kinds[f"time({scale})"] = lambda: f"'{choice(['', '-'])}{self.clock(838)}'"
            kinds[f"datetime({scale})"] = lambda: f"'{self.date()} {self.clock(23)}'"
            kinds[f"timestamp({scale}) NULL"] = lambda: f"'{self.date(1971, 2037)} {self.clock(23)}'"
        for charset, alphabet in ALPHABETS.items():
            kind, most = choice([("char(5)", 5), ("char(70)", 70), ("varchar(9)", 9), ("varchar(130)", 130), ("tinytext", 9), ("longtext", 300)])
            kinds[f"{kind} CHARSET {charset}"] = lambda alphabet=alphabet, most=most: text_literal(self.text(alphabet, most))
        for kind, most in {"binary(4)": 4, "binary(255)": 255, "varbinary(300)": 300, "blob": 300, "mediumblob": 9}.items():
            kinds[kind] = lambda most=most: self.bytes(most)
        labels = ",".join(f"'l{i}'" for i in range(300))
        kinds |= {
            "int(5) zerofill": lambda: self.integer(0, 999), "decimal(9,2) zerofill": lambda: self.integer(0, 999), "boolean": lambda: self.integer(0, 5),
            "float": lambda: repr(self.floating("f")), "double": lambda: repr(self.floating()), "float(7,3)": lambda: self.decimal(7, 3),
            "double(20,5)": lambda: self.decimal(19, 5), "year": lambda: choice([0, 1901, 2026, 2155]), "date": lambda: f"'{self.date()}'",
            f"enum({labels})": lambda: self.integer(0, 300), "enum('é','漢') CHARSET utf16": lambda: self.integer(0, 2),
            "enum('é','€') CHARSET latin1": lambda: self.integer(0, 2), "set('','é','b') CHARSET ucs2": lambda: self.integer(0, 7),
            f"set({','.join(labels.split(',')[:64])})": lambda: self.integer(0, 2 ** 63 - 1), "json": self.json,
            "point": lambda: f"ST_GeomFromText('POINT({self.decimal(4, 3)} 80)', {choice([0, 4326])})",
            "geometry": lambda: f"ST_GeomFromText('LINESTRING(0 1e-7, {self.floating()!r} 2)')", "varchar(3) CHARSET latin1 COLLATE latin1_bin": lambda: "'é'"}
        if IS_MYSQL:
            return kinds | {"vector(2)": lambda: f"STRING_TO_VECTOR('[1.5, {self.integer(0, 9)}]')"}
        return kinds | {
            "uuid": lambda: f"'{uuid.UUID(int=self.random.getrandbits(128) >> 16 << choice([0, 16]), version=choice([1, 4]))}'",
            "inet4": lambda: choice(["'10.0.0.0'", "'0.0.0.0'"]), "inet6": lambda: choice(["'::'", "'2001:db8::'", "'::ffff:1.2.3.4'"]),
            "text COMPRESSED CHARSET latin1": lambda: text_literal(self.text("aé", 400)), "varbinary(255) COMPRESSED": lambda: self.bytes(255),
            "varchar(9) COLLATE utf8mb4_uca1400_ai_ci": lambda: "'ß'"}
