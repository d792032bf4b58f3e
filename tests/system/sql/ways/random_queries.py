"""Random queries over random tables: the same seed and number give the same query.

They are valid in DuckDB's dialect and, unless they have a SEMI JOIN or an ANTI JOIN, in PostgreSQL's.

Their answers do not depend on who computes them: sums of floats are exact, as all are small multiples of 1/8, and where rows are numbered or cut off they are in an
order that only equal rows share.
"""
import random
from dataclasses import dataclass

KINDS = {"id": "BIGINT", "k": "INTEGER", "g": "INTEGER", "x": "DECIMAL(9,2)", "f": "FLOAT8", "s": "VARCHAR", "d": "DATE", "b": "BOOLEAN"}
TEXTS = ["", "a", "A", "abc", "b c", "ä", "zz top", "12", "O'Hara"]
SIZES = {"zero": 0, "one": 1, "few": 9, "dozens": 120, "hundreds": 900, "thousands": 5000}  # rows of each table; a chunk of the engine has 2,048
MOST_ROWS = 20_000  # of a result, about
NUMBERS = ("BIGINT", "INTEGER", "DECIMAL(9,2)", "FLOAT8")


@dataclass
class Column:
    name: str
    kind: str
    distinct: int  # about


@dataclass
class Relation:
    """What stands behind FROM, under a name of its own."""

    sql: str
    columns: list[Column]
    rows: int


def table(name: str, seed: int) -> tuple[str, int]:
    """The query that makes its rows, and among how many files they go."""
    rows, chance = SIZES[name], random.Random(f"{seed} {name}")
    texts = ", ".join("'" + text.replace("'", "''") + "'" for text in TEXTS)

    def draw(column: int, choices: int) -> str:
        return f"(hash(i, {seed}, {column}, '{name}') % {choices})::BIGINT"

    def sometimes_null(column: int, value: str) -> str:
        return f"CASE WHEN {draw(column + 100, chance.choice([4, 10, 50]))} = 0 THEN NULL ELSE {value} END"

    columns = {
        "id": "i",
        "k": sometimes_null(1, f"{draw(1, max(rows // 3, 2))} - 3"),
        "g": sometimes_null(2, f"{draw(2, 7)} - 1"),
        "x": sometimes_null(3, f"{draw(3, 20000)} / 100 - 50"),
        "f": sometimes_null(4, f"{draw(4, 4000)} / 8 - 100"),
        "s": sometimes_null(5, f"[{texts}][1 + {draw(5, len(TEXTS))}]"),
        "d": sometimes_null(6, f"DATE '2024-02-20' + {draw(6, 40)}::INTEGER"),
        "b": sometimes_null(7, f"{draw(7, 2)} = 0"),
    }
    listed = ", ".join(f"({value})::{KINDS[column]} AS {column}" for column, value in columns.items())
    return f"SELECT {listed} FROM range({rows}) AS r(i)", chance.randint(1, 4)


def is_positional(window: str) -> bool:
    return any(word in window for word in ("row_number", "ntile", "lag", "ROWS"))


class Queries:
    def __init__(self, seed: int, number: int) -> None:
        self.random = random.Random(f"{seed} {number}")
        self.names = 0

    def alias(self) -> str:
        self.names += 1
        return f"t{self.names}"

    def query(self) -> str:
        relation = self.relation(2)
        if self.random.random() < 0.4:
            return f"SELECT * FROM {relation.sql}"
        order = ", ".join(f"{i + 1}{self.random.choice(['', ' DESC', ' NULLS FIRST', ' DESC NULLS LAST'])}" for i in range(len(relation.columns)))
        limit = self.random.choice(["", "", f" LIMIT {self.random.randint(0, 30)}", f" LIMIT 20 OFFSET {self.random.randint(0, relation.rows + 5)}",
                                    f" OFFSET {self.random.randint(0, relation.rows + 5)}", " LIMIT 100000 OFFSET 3"])
        return f"-- in order\nSELECT * FROM {relation.sql} ORDER BY {order}{limit}"

    def relation(self, depth: int) -> Relation:
        if depth == 0:
            name = self.random.choices(list(SIZES), [1, 1, 4, 6, 6, 6])[0]
            distinct = {"id": SIZES[name], "k": SIZES[name] // 3, "g": 7, "x": 5000, "f": 4000, "s": 9, "d": 40, "b": 2}
            alias = self.alias()
            return Relation(f"{name} AS {alias}", [Column(f"{alias}.{column}", kind, distinct[column] + 1) for column, kind in KINDS.items()], SIZES[name])
        shapes = [self.joined, self.joined, self.grouped, self.grouped, self.windowed, self.combined, self.chosen, self.filtered, self.distinct,
                  self.shared, self.ranked, self.marked, self.concatenated]
        made = self.random.choice(shapes)(self.relation(depth - self.random.randint(1, depth)))
        alias = self.alias()
        names = [f"c{i}" for i in range(len(made.columns))]
        columns = [Column(f"{alias}.{name}", column.kind, column.distinct) for name, column in zip(names, made.columns, strict=True)]
        return Relation(f"({made.sql}) AS {alias}({', '.join(names)})", columns, made.rows)

    # Each of these makes a query of a relation; its columns are those of the query.

    def joined(self, left: Relation) -> Relation:
        for _ in range(20):
            right = self.relation(self.random.choice([0, 0, 1]))
            on, distinct = self.condition(left, right)
            rows = left.rows * right.rows // max(distinct, 1)
            if rows < MOST_ROWS:
                break
        else:
            return self.grouped(left)
        kind = self.random.choice(["JOIN", "JOIN", "LEFT JOIN", "RIGHT JOIN", "FULL JOIN", "SEMI JOIN", "ANTI JOIN"])
        if distinct == 1 and kind == "FULL JOIN":
            kind = "LEFT JOIN"  # the engine has no full join without equal keys
        both = left.columns if kind in ("SEMI JOIN", "ANTI JOIN") else left.columns + right.columns
        columns = self.some(both, 5)
        return Relation(f"SELECT {self.listed(columns)} FROM {left.sql} {kind} {right.sql} ON {on}{self.where(columns, 0.3)}", columns,
                        max(rows, left.rows, right.rows))

    def condition(self, left: Relation, right: Relation) -> tuple[str, int]:
        """What two relations are joined on, and how many different keys there are."""
        pairs = [(a, b) for a in left.columns for b in right.columns if a.kind == b.kind or (a.kind in NUMBERS and b.kind in NUMBERS)]
        if not pairs or self.random.random() < 0.1:
            comparable = [(a, b) for a, b in pairs if a.kind != "BOOLEAN"]
            if not comparable:
                return "true", 1
            a, b = self.random.choice(comparable)
            return f"{a.name} {self.random.choice(['<', '>=', '<>'])} {b.name}", 1
        chosen = self.random.sample(pairs, min(len(pairs), self.random.choice([1, 1, 2])))
        operators = [self.random.choice(["=", "=", "=", "IS NOT DISTINCT FROM"]) for _ in chosen]
        parts = [f"{a.name} {operator} {b.name}" for (a, b), operator in zip(chosen, operators, strict=True)]
        if self.random.random() < 0.2:
            parts.append(self.predicate(self.random.choice(left.columns + right.columns)))
        return " AND ".join(parts), min(max(a.distinct, b.distinct) for a, b in chosen) * len(chosen)

    def grouped(self, source: Relation) -> Relation:
        keys = self.some(source.columns, self.random.choice([0, 1, 1, 2, 3]))
        made = [self.aggregate(source) for _ in range(self.random.randint(1, 4))]
        sets = self.random.choice(["plain"] * 4 + ["ROLLUP", "CUBE", "GROUPING SETS"]) if keys else "plain"
        names = [key.name for key in keys]
        if sets == "GROUPING SETS":
            by = f"GROUPING SETS (({', '.join(names)}), ({names[0]}), {self.random.choice(['()', '(), ()', f'({names[0]})'])})"
        else:
            by = ", ".join(names) if sets == "plain" else f"{sets} ({', '.join(names)})"
        if sets != "plain" and self.random.random() < 0.5:
            made.append(Column(f"grouping({self.listed(self.some(keys, 2))})", "BIGINT", 2))
        having = f" HAVING count(*) > {self.random.randint(0, 3)}" if self.random.random() < 0.2 else ""
        groups = 1
        for key in keys:
            groups *= key.distinct
        sql = f"SELECT {self.listed(keys + made)} FROM {source.sql}{self.where(source.columns, 0.3)}{' GROUP BY ' + by if keys else ''}{having}"
        return Relation(sql, keys + made, min(groups, source.rows) + 1)

    def aggregate(self, source: Relation) -> Column:
        column = self.random.choice(source.columns)
        only = f" FILTER (WHERE {self.predicate(self.random.choice(source.columns))})" if self.random.random() < 0.15 else ""
        forms = [("count(*)", "BIGINT"), (f"count({column.name})", "BIGINT"), (f"count(DISTINCT {column.name})", "BIGINT"),
                 (f"min({column.name})", column.kind), (f"max({column.name})", column.kind)]  # fmt: skip
        if column.kind in NUMBERS:
            total = "FLOAT8" if column.kind == "FLOAT8" else "DECIMAL(38,2)"
            # Cast, as PostgreSQL's types of sums are not plain DuckDB's.
            forms += [(f"sum({column.name})::{total}", total), (f"sum(DISTINCT {column.name})::{total}", total),
                      (f"floor(avg({column.name}) * 64)::BIGINT", "BIGINT")]  # fmt: skip
        if column.kind == "BOOLEAN":
            forms += [(f"bool_and({column.name})", "BOOLEAN"), (f"bool_or({column.name})", "BOOLEAN")]
        if column.kind == "VARCHAR":
            forms += [(f"string_agg({column.name}, ',' ORDER BY {column.name})", "VARCHAR")]
        within = f"({self.random.choice([0, 0.25, 0.5, 1])}) WITHIN GROUP (ORDER BY {column.name})"
        forms += [(f"percentile_disc{within}", column.kind)]
        if column.kind == "FLOAT8":
            forms += [(f"percentile_cont{within}", "FLOAT8")] * 2
        form, kind = self.random.choice(forms)
        if only:
            call = len(form) if within in form else form.index(")") + 1
            form = form[:call] + only + form[call:]
        return Column(form, kind, max(source.rows // 2, 1))

    def windowed(self, source: Relation) -> Relation:
        kept = self.some(source.columns, 3)
        windows = []
        for _ in range(self.random.choice([1, 1, 2, 3])):
            column, partition = self.random.choice(source.columns), self.some(source.columns, self.random.choice([0, 1, 1, 2]))
            by = f"PARTITION BY {', '.join(key.name for key in partition)} " if partition else ""
            order = f"ORDER BY {', '.join(each.name + self.random.choice(['', ' DESC']) for each in source.columns)}"
            forms = [(f"row_number() OVER ({by}{order})", "BIGINT"), (f"rank() OVER ({by}ORDER BY {column.name})", "BIGINT"),
                     (f"dense_rank() OVER ({by}ORDER BY {column.name} DESC)", "BIGINT"),
                     (f"floor({self.random.choice(['percent_rank', 'cume_dist'])}() OVER ({by}ORDER BY {column.name}) * 4096)::BIGINT", "BIGINT"),
                     (f"ntile({self.random.choice([1, 4, 7, 200])}) OVER ({by}{order})::BIGINT", "BIGINT"),
                     (f"lag({column.name}) OVER ({by}{order})", column.kind), (f"count({column.name}) OVER ({by})", "BIGINT"),
                     (f"max({column.name}) OVER ({by}{order} ROWS BETWEEN 2 PRECEDING AND CURRENT ROW)", column.kind)]  # fmt: skip
            # Two windows that tell equal rows apart could do so in different orders.
            form, kind = self.random.choice([each for each in forms if not (windows and is_positional(each[0]))])
            windows.append(Column(form, kind, max(source.rows // 3, 1)))
        # Of equal rows only whole ones can be told apart by nobody.
        columns = (source.columns if any(is_positional(window.name) for window in windows) else kept) + windows
        return Relation(f"SELECT {self.listed(columns)} FROM {source.sql}{self.where(source.columns, 0.2)}", columns, source.rows)

    def combined(self, left: Relation) -> Relation:
        right = self.relation(self.random.choice([0, 1]))
        pairs = [(a, b) for a in left.columns for b in right.columns if a.kind == b.kind]
        if not pairs:
            return self.distinct(left)
        chosen = self.random.sample(pairs, min(len(pairs), self.random.randint(1, 3)))
        operator = self.random.choice(["UNION", "UNION ALL", "INTERSECT", "EXCEPT", "INTERSECT ALL", "EXCEPT ALL"])
        halves = [f"SELECT {self.listed([pair[side] for pair in chosen])} FROM {source.sql}{self.where(source.columns, 0.3)}"
                  for side, source in enumerate((left, right))]  # fmt: skip
        return Relation(f" {operator} ".join(halves), [a for a, _ in chosen], left.rows + right.rows)

    def chosen(self, source: Relation) -> Relation:
        """The first rows in an order that only equal ones share."""
        columns = self.some(source.columns, 4)
        order = ", ".join(f"{i + 1}{self.random.choice(['', ' DESC'])}" for i in range(len(columns)))
        rows = self.random.randint(0, max(source.rows, 1))
        sql = f"SELECT {self.listed(columns)} FROM {source.sql}{self.where(source.columns, 0.3)} ORDER BY {order} LIMIT {rows}"
        sql += self.random.choice(["", f" OFFSET {self.random.randint(0, 9)}"])
        return Relation(sql, columns, min(rows, source.rows) + 1)

    def distinct(self, source: Relation) -> Relation:
        columns = self.some(source.columns, 3)
        if self.random.random() < 0.3:
            rest = ", ".join(column.name for column in source.columns)
            return Relation(f"SELECT DISTINCT ON ({columns[0].name}) {self.listed(columns)} FROM {source.sql} ORDER BY {columns[0].name}, {rest}", columns,
                            min(columns[0].distinct, source.rows) + 1)
        return Relation(f"SELECT DISTINCT {self.listed(columns)} FROM {source.sql}{self.where(source.columns, 0.3)}", columns, source.rows)

    def filtered(self, source: Relation) -> Relation:
        """By a subquery, which may look at the row at hand."""
        other, columns, mine = self.relation(self.random.choice([0, 0, 1])), self.some(source.columns, 4), self.random.choice(source.columns)
        same = [column for column in other.columns if column.kind == mine.kind]
        theirs = self.random.choice(same or other.columns)
        equal = f"{theirs.name} = {mine.name}" if same else "true"
        if source.rows * other.rows > MOST_ROWS * 50 and not same:
            return self.distinct(source)
        extra = f" AND {self.predicate(self.random.choice(other.columns))}" if self.random.random() < 0.5 else ""
        forms = [f"{negated}EXISTS (SELECT 1 FROM {other.sql} WHERE {equal}{extra})" for negated in ("", "NOT ")]
        forms += [f"(SELECT count(*) FROM {other.sql} WHERE {equal}{extra}) {self.random.choice(['>', '='])} {self.random.randint(0, 2)}"]
        if same:
            forms += [f"{mine.name} {negated}IN (SELECT {theirs.name} FROM {other.sql} WHERE true{extra})" for negated in ("", "NOT ")]
            forms += [f"{mine.name} >= (SELECT max({theirs.name}) FROM {other.sql} WHERE true{extra})"]
        condition = self.random.choice(forms)
        if self.random.random() < 0.2:
            condition = f"({condition} OR {self.predicate(mine)})"
        return Relation(f"SELECT {self.listed(columns)} FROM {source.sql} WHERE {condition}", columns, source.rows)

    def shared(self, source: Relation) -> Relation:
        """A WITH query whose readers need different numbers of stages."""
        name, column = self.alias(), self.random.choice(source.columns)
        rows = self.random.choice([f"SELECT {column.name}, 1::BIGINT FROM {source.sql}", f"SELECT {column.name}, count(*) FROM {source.sql} GROUP BY 1",
                                   f"SELECT {column.name}, 2::BIGINT FROM {source.sql} ORDER BY 1 LIMIT 50"])  # fmt: skip
        readers = [f"SELECT v, n FROM {name}", f"SELECT v, n FROM {name} WHERE n = (SELECT max(n) FROM {name})", f"SELECT min(v), count(DISTINCT v) FROM {name}",
                   f"SELECT v, m FROM {name} LEFT JOIN (SELECT v, count(*) AS m FROM {name} GROUP BY v) AS g USING (v)"]  # fmt: skip
        chosen = self.random.choices(readers, k=self.random.randint(1, 3))
        return Relation(f"WITH {name}(v, n) AS MATERIALIZED ({rows}) {' UNION ALL '.join(chosen)}", [column, Column("n", "BIGINT", 2)], source.rows * len(chosen) + 1)

    def ranked(self, source: Relation) -> Relation:
        """The first rows of each partition. Only the keys are returned, so it does not matter how ties are broken."""
        columns = self.some(source.columns, self.random.randint(1, 3))
        by = f"PARTITION BY {self.listed(columns[1:])} " if columns[1:] else ""
        rank = f"{self.random.choice(['row_number', 'rank', 'dense_rank'])}() OVER ({by}ORDER BY {columns[0].name}{self.random.choice(['', ' DESC'])})"
        condition = f"n {self.random.choice(['<', '<=', '=', '>'])} {self.random.randint(1, 5)}"
        values = ", ".join(f"{column.name} AS v{i}" for i, column in enumerate(columns))
        return Relation(f"SELECT * FROM (SELECT {values}, {rank} AS n FROM {source.sql}) AS r WHERE {condition}", [*columns, Column("n", "BIGINT", 2)], source.rows)

    def marked(self, source: Relation) -> Relation:
        """With the result of IN as a column, which shows NULL apart from false."""
        other = self.relation(0)
        pairs = [(a, b) for a in source.columns for b in other.columns if a.kind == b.kind]
        if not pairs:
            return self.distinct(source)
        (mine, theirs), (outer, inner) = self.random.choices(pairs, k=2)
        condition = self.random.choice(["true", self.predicate(theirs), f"{outer.name} = {inner.name}", f"{other.columns[0].name} % 9999 = {self.random.randint(-1, 2)}"])
        columns = [mine, Column(f"{mine.name} IN (SELECT {theirs.name} FROM {other.sql} WHERE {condition})", "BOOLEAN", 2)]
        return Relation(f"SELECT {self.listed(columns)} FROM {source.sql}", columns, source.rows)

    def concatenated(self, first: Relation) -> Relation:
        """UNION ALL of inputs that are distributed in different ways."""
        column, rows = self.random.choice(first.columns), first.rows + 1
        inputs = [f"SELECT {column.name} FROM {first.sql}", f"SELECT NULL::{column.kind}"]
        for other in (self.relation(0), self.relation(1)):
            inputs += [f"SELECT {each.name} FROM {other.sql}" for each in other.columns if each.kind == column.kind][:1]
            rows += other.rows
        self.random.shuffle(inputs)
        return Relation(" UNION ALL ".join(inputs), [column], rows)

    def some(self, columns: list[Column], most: int) -> list[Column]:
        return self.random.sample(columns, min(most, len(columns)))

    @staticmethod
    def listed(columns: list[Column]) -> str:
        return ", ".join(column.name for column in columns)

    def where(self, columns: list[Column], chance: float) -> str:
        return f" WHERE {self.predicate(self.random.choice(columns))}" if self.random.random() < chance else ""

    def predicate(self, column: Column) -> str:
        if self.random.random() < 0.2:
            return f"{column.name} IS {self.random.choice(['', 'NOT '])}NULL"
        if column.kind == "BOOLEAN":
            return column.name
        value = {"VARCHAR": "'b'", "DATE": "DATE '2024-03-05'"}.get(column.kind, str(self.random.randint(-5, 60)))
        return f"{column.name} {self.random.choice(['<', '>', '<=', '<>'])} {value}"
