"""Random statements of PostgreSQL's language over random small tables: the same seed gives the same ones."""
import random
import re
from dataclasses import dataclass

TABLES = ("t1", "t2", "t3")
COLUMNS = {
    "id": "int", "small": "smallint", "big": "bigint", "amount": "numeric(8,2)", "ratio": "float8", "name": "text",
    "day": "date", "moment": "timestamp", "flag": "bool",
}  # fmt: skip
TYPES = ("int", "smallint", "bigint", "numeric", "float8", "text", "date", "timestamp", "bool", "interval")
COMPARED = ("int", "numeric", "float8", "text", "date", "timestamp", "bigint")
LITERALS = {
    "int": ["0", "1", "2", "3", "-1", "7", "10", "100", "2147483647", "null::int"],
    "smallint": ["1::smallint", "(-3)::smallint", "32767::smallint"],
    "bigint": ["5::bigint", "3000000000", "(-1)::bigint"],
    "numeric": ["0.5", "1.10", "2.00", "100.0", "-3.75", "0.001", "null::numeric"],
    "float8": ["0.5::float8", "1e3::float8", "(-2.25)::float8", "0::float8"],
    "text": ["''", "'a'", "'Abc'", "'b c'", "'ä'", "' x '", "'10'", "null::text"],
    "date": ["date '2024-02-29'", "date '1999-12-31'", "date '2024-01-01'"],
    "timestamp": ["timestamp '2024-02-29 12:30:15'", "timestamp '2000-01-01'", "timestamp '2023-12-31 23:59:59.5'"],
    "bool": ["true", "false", "null::bool"],
    "interval": ["interval '1 day'", "interval '2 hours 30 minutes'", "interval '1 month'", "interval '-3 days'"],
}
# How a value of each type comes about; {int} is a further expression of that type, {same} one of the type at hand, {any} one of any.
ANY_TYPE = ["case when {bool} then {same} else {same} end", "coalesce({same}, {same})", "nullif({same}, {same})", "greatest({same}, {same})",
            "least({same}, {same})"]  # fmt: skip
RULES = {
    "int": ["{int} + {int}", "{int} - {int}", "{int} * {int}", "{int} / {int}", "{int} % {int}", "-{int}", "abs({int})", "length({text})",
            "{numeric}::int", "{float8}::int", "{bool}::int", "{day} - {day}", "position({text} in {text})", "{int} & {int}", "ascii({text})",
            "{small} + {int}", "'12'::int", "{text}::int", "mod({int}, {int})", "sign({int})::int", "{int} # {int}", "{int} << 2"],
    "smallint": ["{smallint} + 1::smallint", "{int}::smallint", "abs({smallint})", "{smallint} / {smallint}"],
    "bigint": ["{bigint} + {int}", "{bigint} * {int}", "{int}::bigint", "{bigint} / {int}", "abs({bigint})", "{bigint} % {int}"],
    "numeric": ["{numeric} + {numeric}", "{numeric} - {int}", "{numeric} * {numeric}", "{numeric} / {numeric}", "{numeric} / {int}",
                "round({numeric}, 1)", "round({numeric})", "trunc({numeric})", "floor({numeric})", "ceil({numeric})", "abs({numeric})",
                "{int}::numeric", "{numeric}::numeric(10,1)", "{numeric} % {int}", "sign({numeric})", "-{numeric}", "{int} * {numeric}",
                "extract(year from {date})", "extract(epoch from {timestamp})", "extract(hour from {timestamp})", "{float8}::numeric(12,4)"],
    "float8": ["{float8} + {float8}", "{float8} * {float8}", "{float8} / {float8}", "{float8} - {int}", "{int}::float8", "{numeric}::float8",
               "round({float8})", "floor({float8})", "sqrt(abs({float8}))", "abs({float8})", "power({float8}, 2)", "{float8} * {numeric}"],
    "text": ["{text} || {text}", "upper({text})", "lower({text})", "substring({text}, 1, 2)", "substr({text}, {int})", "left({text}, {int})",
             "right({text}, 2)", "trim({text})", "replace({text}, 'a', 'x')", "{any}::text", "concat({any}, {any})", "{text} || {int}",
             "repeat({text}, 2)", "lpad({text}, 5, '*')", "reverse({text})", "initcap({text})", "split_part({text}, ' ', 1)", "md5({text})",
             "concat_ws('-', {any}, {any})", "to_char({timestamp}, 'YYYY-MM-DD HH24:MI')", "translate({text}, 'ab', 'xy')",
             "{text}::varchar(2)", "strpos({text}, 'a')::text", "regexp_replace({text}, '[a-c]', '_')"],
    "date": ["{date} + {int}", "{date} - 7", "{timestamp}::date", "'2024-05-06'::date"],
    "timestamp": ["{timestamp} + {interval}", "{date}::timestamp", "{date} + {interval}", "date_trunc('month', {timestamp})",
                  "date_trunc('day', {timestamp})", "{timestamp} - {interval}"],
    "bool": ["{bool} and {bool}", "{bool} or {bool}", "not {bool}", "{text} like '%a%'", "{text} ~ '^[a-z]'", "{any} is null",
             "{any} is not null", "{int} between {int} and {int}", "{int} in ({int}, {int})", "{bool} is true", "{text} in ({text}, 'a')",
             "{compared}", "{compared}", "{compared}", "{int} = {numeric}", "{bigint} > {float8}", "{date} < {timestamp}"],
    "interval": ["{interval} * 2", "{interval} + {interval}", "{timestamp} - {timestamp}", "-{interval}"],
}  # fmt: skip
AGGREGATES = {
    "count(*)": "bigint", "count({any})": "bigint", "count(distinct {any})": "bigint", "sum({int})": "bigint", "sum({bigint})": "numeric",
    "sum({numeric})": "numeric", "sum({float8})": "float8", "avg({int})": "numeric", "avg({numeric})": "numeric", "avg({float8})": "float8",
    "min({any_ordered})": "", "max({any_ordered})": "", f"string_agg({{text}}, ',' order by {', '.join(COLUMNS)})": "text", "bool_and({bool})": "bool",
    "bool_or({bool})": "bool", f"array_agg({{int}} order by {', '.join(COLUMNS)})": "", "sum({smallint})": "bigint", "min({text})": "text", "max({date})": "date",
    "count(*) filter (where {bool})": "bigint", "sum({int}) filter (where {bool})": "bigint", "sum({interval})": "interval",
}  # fmt: skip
WINDOWS = ["row_number()", "rank()", "dense_rank()", "sum({int})", "avg({numeric})", "count({any})", "lag({any})", "lead({any})",
           "first_value({any})", "max({int})", "ntile(2)", "min({text})"]  # fmt: skip
MISTAKES = 0.01  # how often an expression has a type that does not fit


@dataclass
class Generated:
    sql: str
    ordered: bool  # by all columns
    changes: bool = False


class Generator:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.scope: list[tuple[str, str]] = []

    def tables(self) -> list[str]:
        columns = ", ".join(f"{name} {kind}" for name, kind in COLUMNS.items())
        statements = []
        for table in TABLES:
            rows = [f"({', '.join(self.value(kind) for kind in COLUMNS.values())})" for _ in range(self.random.randint(3, 14))]
            statements += [f"create table {table} ({columns})", f"insert into {table} values {', '.join(rows)}"]
        return statements

    def value(self, kind: str) -> str:
        pick, number = self.random.choice, self.random.randint
        if number(1, 6) == 1:
            return "null"
        values = {
            "int": str(number(-3, 12)), "smallint": str(number(-5, 300)), "bigint": str(pick([0, 1, -7, 4000000000, number(-99, 99)])),
            "numeric(8,2)": f"{number(-5000, 99999) / 100:.2f}", "float8": str(pick([0, 0.5, -1.25, 1000000, number(-99, 99) / 8])),
            "text": pick(["''", "'a'", "'abc'", "'Abc'", "'b c'", "'12'", "'ä'", "'zz top'", "' pad '"]),
            "date": f"'{number(1999, 2025)}-{number(1, 12):02}-{number(1, 28):02}'",
            "timestamp": f"'{number(1999, 2025)}-{number(1, 12):02}-{number(1, 28):02} {number(0, 23):02}:{number(0, 59):02}:30'",
            "bool": pick(["true", "false"]),
        }  # fmt: skip
        return values[kind]

    def statement(self) -> Generated:
        shapes = [(self.plain, 30), (self.grouped, 18), (self.joined, 14), (self.windowed, 10), (self.combined, 8), (self.nested, 12), (self.change, 2)]
        shape = self.random.choices([shape for shape, _ in shapes], [weight for _, weight in shapes])[0]
        return shape()

    def see(self, *tables: tuple[str, str]) -> None:
        self.scope = [(f"{alias}.{name}" if alias else name, kind.split("(")[0]) for _, alias in tables for name, kind in COLUMNS.items()]

    def expression(self, kind: str, depth: int) -> str:
        if self.random.random() < MISTAKES:
            kind = self.random.choice(TYPES)
        if depth <= 0 or self.random.random() < 0.25:
            columns = [name for name, known in self.scope if known == kind]
            return self.random.choice(columns if columns and self.random.random() < 0.7 else LITERALS[kind])
        rules = RULES[kind] + (ANY_TYPE if self.random.random() < 0.5 else [])
        return self.fill(self.random.choice(rules), kind, depth - 1)

    def fill(self, rule: str, kind: str, depth: int) -> str:
        def part(found: re.Match[str]) -> str:
            wanted = {"same": kind, "any": self.random.choice(TYPES), "any_ordered": self.random.choice(COMPARED), "small": "smallint", "day": "date"}
            if found[1] == "compared":
                compared = self.random.choice(COMPARED)
                operator = self.random.choice(["=", "<", ">", "<=", ">=", "<>", "is distinct from"])
                return f"{self.expression(compared, depth)} {operator} {self.expression(compared, depth)}"
            inner = self.expression(wanted.get(found[1], found[1]), depth)
            return inner if re.fullmatch(r"[\w.]+|'[^']*'|\w+\([^()]*\)", inner) else f"({inner})"

        return re.sub(r"\{(\w+)\}", part, rule)

    def items(self, count: int, depth: int = 2) -> list[str]:
        return [self.expression(self.random.choice(TYPES), depth) for _ in range(count)]

    def finish(self, sql: str, columns: int) -> Generated:
        """An order by all columns, mostly, and perhaps a limit."""
        if self.random.random() < 0.4:
            return Generated(sql, False)
        order = ", ".join(f"{column}{self.random.choice(['', '', ' desc', ' nulls first'])}" for column in range(1, columns + 1))
        limit = f" limit {self.random.randint(0, 5)}" if self.random.random() < 0.3 else ""
        return Generated(f"{sql} order by {order}{limit}", True)

    def where(self, depth: int = 2) -> str:
        return f" where {self.expression('bool', depth)}" if self.random.random() < 0.5 else ""

    def plain(self) -> Generated:
        table = self.random.choice(TABLES)
        self.see((table, ""))
        items = self.items(self.random.randint(1, 3))
        distinct = "distinct " if self.random.random() < 0.1 else ""
        return self.finish(f"select {distinct}{', '.join(items)} from {table}{self.where()}", len(items))

    def grouped(self) -> Generated:
        table = self.random.choice(TABLES)
        self.see((table, ""))
        keys = self.items(self.random.randint(0, 2), 1)
        keys = [key for key in keys if re.search("[a-z]", re.sub("'.*?'|null::|::[a-z]+|date|timestamp|interval", "", key))]
        aggregates = [self.fill(self.random.choice(list(AGGREGATES)), "int", 1) for _ in range(self.random.randint(1, 2))]
        group = f" group by {', '.join(str(key + 1) for key in range(len(keys)))}" if keys else ""
        having = f" having {self.fill('count(*) > 1', 'int', 0)}" if self.random.random() < 0.2 else ""
        return self.finish(f"select {', '.join(keys + aggregates)} from {table}{self.where(1)}{group}{having}", len(keys + aggregates))

    def joined(self) -> Generated:
        left, right = self.random.choice(TABLES), self.random.choice(TABLES)
        self.see((left, "a"), (right, "b"))
        kind = self.random.choice(["join", "left join", "right join", "full join"])
        column = self.random.choice(["id", "small", "name", "flag"])
        items = self.items(self.random.randint(1, 3), 1)
        return self.finish(f"select {', '.join(items)} from {left} a {kind} {right} b on a.{column} = b.{column}{self.where(1)}", len(items))

    def windowed(self) -> Generated:
        table = self.random.choice(TABLES)
        self.see((table, ""))
        keys = ", ".join(COLUMNS)  # so that no two rows are equal in the order, unless in everything
        partition = self.random.choice(["", "partition by flag ", "partition by id "])
        function = self.fill(self.random.choice(WINDOWS), "int", 1)
        return self.finish(f"select id, {function} over ({partition}order by {keys}) from {table}", 2)

    def combined(self) -> Generated:
        kinds = [self.random.choice(TYPES) for _ in range(self.random.randint(1, 2))]
        halves = []
        for _ in range(2):
            table = self.random.choice(TABLES)
            self.see((table, ""))
            halves.append(f"select {', '.join(self.expression(kind, 1) for kind in kinds)} from {table}")
        operator = self.random.choice(["union", "union all", "intersect", "except", "except all", "intersect all"])
        return self.finish(f" {operator} ".join(halves), len(kinds))

    def nested(self) -> Generated:
        outer, inner = self.random.choice(TABLES), self.random.choice(TABLES)
        self.see((outer, "a"), (inner, "b"))
        condition = self.expression("bool", 1)
        self.see((outer, "a"))
        items = self.items(2, 1)
        forms = [
            f"select {items[0]}, {items[1]} from {outer} a where exists (select 1 from {inner} b where {condition})",
            f"select {items[0]}, (select count(*) from {inner} b where {condition}) from {outer} a",
            f"select {items[0]}, {items[1]} from {outer} a where a.id in (select b.id from {inner} b where {condition})",
            f"with a as (select * from {outer}) select {items[0]}, {items[1]} from a",
            f"select {items[0]}, {items[1]} from (select * from {outer} where id > 1) a",
            f"select {items[0]}, (select max(b.amount) from {inner} b where b.id = a.id) from {outer} a",
        ]
        return self.finish(self.random.choice(forms), 2)

    def change(self) -> Generated:
        table = self.random.choice(TABLES)
        self.see((table, ""))
        column, kind = self.random.choice(list(COLUMNS.items()))
        value = self.expression(kind.split("(")[0], 2)
        forms = [
            f"update {table} set {column} = {value}{self.where(1)} returning *",
            f"delete from {table}{self.where(1)} returning id, name",
            f"insert into {table} ({column}) select {value} from {table} returning {column}",
        ]
        return Generated(self.random.choice(forms), False, True)
