"""Random scripts and data whose rows do not depend on the order of bags or on rounding."""
from __future__ import annotations

import random

NUMBERS = ("int", "long", "double")
VALUES = {"int": ["0", "1", "2", "-3", "7", "2147483647", "x"], "long": ["1", "2", "-5", "4000000000"], "double": ["0.5", "1", "2.25", "8"],
          "chararray": ["a", "b", "B", "a b", "é", "10"]}
TABLES = {"random-1.txt": ["chararray", "int", "long", "double"], "random-2.txt": ["int", "chararray", "chararray"]}
# With this optimization, Apache Pig's COGROUP merges the NULL keys of its inputs, contrary to its manual.
SETTINGS = "SET pig.exec.nosecondarykey true;"


def table(rng: random.Random, types: list[str]) -> str:
    return "".join("\t".join("" if rng.random() < 0.2 else rng.choice(VALUES[kind]) for kind in types) + "\n" for _ in range(14))


class Script:
    """A relation is its alias and the types of its fields, which are named f0, f1 and so on."""

    def __init__(self, rng: random.Random) -> None:
        self.rng = rng
        self.lines: list[str] = []

    def assign(self, text: str) -> str:
        self.lines.append(f"r{len(self.lines)} = {text};")
        return f"r{len(self.lines) - 1}"

    def field(self, types: list[str], *kinds: str) -> str | None:
        fields = [f"f{i}" for i, kind in enumerate(types) if kind in kinds]
        return self.rng.choice(fields) if fields else None

    def value(self, types: list[str], kind: str, depth: int = 2) -> str:
        rng = self.rng
        if depth == 0 or rng.random() < 0.35:
            return self.field(types, kind) or {"int": "2", "long": "3L", "double": "1.5", "chararray": "'b'"}[kind]

        def of(other: str) -> str:
            return self.value(types, other, depth - 1)

        if rng.random() < 0.25:
            return f"({self.condition(types, depth - 1)} ? {of(kind)} : {of(kind)})"
        return rng.choice({
            "int": [lambda: f"({of('int')} {rng.choice('+-*/%')} {of('int')})", lambda: f"((int){of(rng.choice(NUMBERS))})"],
            "long": [lambda: f"({of('long')} {rng.choice('+-*/%')} {of('int')})", lambda: f"SIZE({of('chararray')})"],
            "double": [lambda: f"({of('double')} + {of('double')})", lambda: f"({of('double')} / 4)"],
            "chararray": [lambda: f"CONCAT({of('chararray')}, {of('chararray')})", lambda: f"((chararray){of(rng.choice(NUMBERS))})"],
        }[kind])()

    def condition(self, types: list[str], depth: int = 2) -> str:
        rng = self.rng
        if depth and rng.random() < 0.4:
            return f"({rng.choice(['', 'NOT '])}{self.condition(types, depth - 1)} {rng.choice(['AND', 'OR'])} {self.condition(types, depth - 1)})"
        index = rng.randrange(len(types))
        if rng.random() < 0.2:
            return f"f{index} IS {rng.choice(['', 'NOT '])}NULL"
        other = rng.choice(NUMBERS) if types[index] in NUMBERS else "chararray"
        return f"f{index} {rng.choice(['==', '!=', '!=', '<', '>=', '>='])} {self.value(types, other, depth)}"

    def generate(self, source: str, items: list[tuple[str, list[str]]], block: str = "") -> tuple[str, list[str]]:
        """Each item is an expression and the types of the fields that it makes."""
        types: list[str] = []
        texts = []
        for text, kinds in items:
            texts.append(f"{text} AS ({', '.join(f'f{len(types) + i}' for i in range(len(kinds)))})")
            types += kinds
        generate = f"GENERATE {', '.join(texts)}"
        return self.assign(f"FOREACH {source} " + (f"{{ {block}{generate}; }}" if block else generate)), types

    def total_order(self, types: list[str]) -> str:
        return ", ".join(f"f{i}{self.rng.choice(['', ' DESC'])}" for i in self.rng.sample(range(len(types)), len(types)))

    def nested(self, bag: str, types: list[str], block: list[str]) -> tuple[str, list[str]]:
        """Adds nested operators to the block, and returns an item that reads the last."""
        rng = self.rng

        def add(text: str) -> str:
            block.append(f"n{len(self.lines)}_{len(block)} = {text}; ")
            return block[-1].split()[0]

        for _ in range(rng.randrange(4)):
            step = rng.randrange(4)
            if step == 0:
                bag = add(f"FILTER {bag} BY {self.condition(types, 1)}")
            elif step == 1:
                bag = add(f"DISTINCT {bag}")
            elif step == 2:
                bag = add(f"LIMIT {add(f'ORDER {bag} BY {self.total_order(types)}')} {rng.randrange(1, 4)}")
            else:
                before, types = types, [rng.choice(list(VALUES)) for _ in range(rng.randrange(1, 3))]
                bag = add(f"FOREACH {bag} GENERATE " + ", ".join(f"{self.value(before, kind, 1)} AS f{i}" for i, kind in enumerate(types)))
        index = rng.randrange(len(types))
        column, kind = f"{bag}.f{index}", types[index]
        items = [(f"COUNT({bag})", ["long"]), (f"COUNT_STAR({bag})", ["long"]), (f"{rng.choice(['MIN', 'MAX'])}({column})", [kind]),
                 (f"FLATTEN({column})", [kind]), (f"(IsEmpty({bag}) ? 1 : 0)", ["int"])]
        if kind in NUMBERS:
            items += [(f"SUM({column})", ["double" if kind == "double" else "long"]), (f"(chararray)AVG({column})", ["chararray"])]
        return rng.choice(items)

    def group(self, inputs: list[tuple[str, list[str]]]) -> tuple[str, list[str]]:
        rng = self.rng
        keys = [rng.choice(["int", "chararray"]) for _ in range(rng.choice([0, 1, 1, 2]))]
        groups = self.assign("COGROUP " + ", ".join(
            f"{alias} BY ({', '.join(self.value(types, kind, 0) for kind in keys)})" if keys else f"{alias} ALL" for alias, types in inputs))
        if rng.random() < 0.3:
            groups = self.assign(f"FILTER {groups} BY COUNT_STAR({inputs[0][0]}) != 2")
        block: list[str] = []
        items = [self.nested(*rng.choice(inputs), block) for _ in range(3)]
        return self.generate(groups, [("FLATTEN(group)", keys or ["chararray"]), *items], "".join(block))

    def relation(self, depth: int) -> tuple[str, list[str]]:
        rng = self.rng
        if depth == 0:
            path, types = rng.choice(list(TABLES.items()))
            return self.assign(f"LOAD '{path}' AS ({', '.join(f'f{i}:{kind}' for i, kind in enumerate(types))})"), types
        alias, types = self.relation(depth - 1)
        step = rng.choice(["filter", "foreach", "group", "group", "group", "cogroup", "join", "distinct", "limit", "union"])
        if step == "filter":
            return self.assign(f"FILTER {alias} BY {self.condition(types)}"), types
        if step == "foreach":
            return self.generate(alias, [(self.value(types, kind), [kind]) for kind in rng.choices(list(VALUES), k=4)])
        if step == "group":
            return self.group([(alias, types)])
        if step == "distinct":
            return self.assign(f"DISTINCT {alias}"), types
        if step == "limit":
            return self.assign(f"LIMIT {self.assign(f'ORDER {alias} BY {self.total_order(types)}')} 6"), types
        other, others = self.relation(0)
        if step == "cogroup":
            return self.group([(alias, types), (other, others)])
        if step == "union":
            other, _ = self.generate(other, [(self.value(others, kind, 1), [kind]) for kind in types])
            return self.assign(f"UNION {alias}, {other}"), types
        kind = rng.choice(["int", "chararray"])
        joined = self.assign(f"JOIN {alias} BY {self.value(types, kind, 0)} {rng.choice(['', 'LEFT', 'RIGHT', 'FULL'])}, "
                             f"{other} BY {self.value(others, kind, 0)}")
        return self.generate(joined, [(f"${i}", [kind]) for i, kind in rng.sample(list(enumerate(types + others)), 4)])


def files(rng: random.Random, count: int) -> dict[str, str]:
    """Returns the text of each file, by name."""
    result = {name: table(rng, types) for name, types in TABLES.items()}
    for number in range(count):
        script = Script(rng)
        alias, _ = script.relation(rng.randrange(2, 4))
        result[f"random-{number}.pig"] = "\n".join([SETTINGS, *script.lines, f"DUMP {alias};\n"])
    return result
