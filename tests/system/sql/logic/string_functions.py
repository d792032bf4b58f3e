"""Compares string, pattern and JSON functions with PostgreSQL's on random arguments."""

import argparse
import random
import re
import sys
from contextlib import ExitStack

from server_options import add_server_options, open_servers
from sql_servers import Answer

# Each name in braces is a method of Arguments.
CALLS = """
{subject} ~ {regex}; {subject} ~* {regex}; regexp_match({subject}, {regex}, {flags}); regexp_matches({subject}, {regex}, 'g')
regexp_replace({subject}, {regex}, {replacement}); regexp_replace({subject}, {regex}, {replacement}, 'g')
regexp_replace({subject}, {chain}, {replacement}); regexp_replace({subject}, {chain}, {replacement}, 'g')
regexp_replace({subject}, {regex}, {replacement}, {number}, {number}, {flags}); regexp_split_to_array({subject}, {regex})
regexp_count({subject}, {regex}, {number}); regexp_instr({subject}, {regex}, 1, {number}, 1, {flags}, {number})
regexp_substr({subject}, {regex}, {number}); substring({subject} from {regex})
{subject} like {like}; {subject} not ilike {like}; {subject} like {like} escape 'b'; {subject}::char(5) like {like}
{subject} similar to {similar}; substring({subject} similar {similar} escape '#')
substr({text}, {number}); substr({text}, {number}, {number}); left({text}, {number}); right({text}, {number})
overlay({text} placing {text} from {number} for {number}); strpos({text}, {piece}); replace({text}, {piece}, {piece})
translate({text}, {text}, {piece}); btrim({text}, {text}); rtrim({text}); lpad({text}, {number}, {piece}); rpad({text}, {number})
split_part({text}, {piece}, {number}); string_to_array({text}, {piece}, {piece}); repeat({text}, {number}); reverse({text})
upper({text}); lower({text}); initcap({text}); ascii({text}); md5({text}); quote_ident({text}); quote_nullable({text})
format({format}, {number}, {text}, {text}); concat_ws({piece}, {text}, {number}, {number} > 2); parse_ident({text})
{text}::char(4); {text}::varchar(3); {text}::char(4) < {text}::char(6); {text}::char(4) || '.'; octet_length({text}::char(4))
{text}::"char"; {text}::"char" < {text}::"char"; {text}::bytea; convert_to({text}, 'latin1')
encode({bytes}, 'escape'); encode({bytes}, 'base64'); decode({encoded}, 'base64'); decode({encoded}, 'hex'); sha224({bytes})
substr({bytes}, {number}, {number}); position({bytes} in {bytes}); btrim({bytes}, {bytes}); set_bit({bytes}, {number}, 1)
get_byte({bytes}, {number}); {bytes} || {bytes}; {bytes} < {bytes}; convert_from({bytes}, 'utf8')
{jsonb}; {damaged}::json; {damaged}::jsonb; {jsonb} < {jsonb}; {jsonb} = {jsonb}; {jsonb} @> {jsonb}; {jsonb} ? {key}
{jsonb} ?& {path}; {jsonb} ?| {path}; {jsonb} || {jsonb}; {jsonb} - {key}; {jsonb} - {number}; {jsonb} - {path}; {jsonb} #- {path}
{json} -> {key}; {json} ->> {number}; {json} #> {path}; {jsonb} ->> {key}; {jsonb} -> {number}; {jsonb} #>> {path}
jsonb_set({jsonb}, {path}, {jsonb}, {number} > 0); jsonb_insert({jsonb}, {path}, {jsonb}, {number} > 1); jsonb_pretty({jsonb})
json_strip_nulls({json}); jsonb_strip_nulls({jsonb}); json_typeof({json}); jsonb_array_length({jsonb}); json_object_keys({json})
json_array_elements({json}); jsonb_array_elements_text({jsonb}); {jsonb}::int; {jsonb}::bool; json_object({path})
json_build_object({key}, {json}, 1.50, {text}); jsonb_build_array({json}, {path}, {bytes}); to_json(row({text}, {path}, {jsonb}))
"""


class Arguments:
    """Draws arguments from small alphabets, so that patterns match and keys are found."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)

    def draw(self, kind: str) -> tuple[str, str]:
        """Returns a value and its type."""
        types = {"number": "int", "bytes": "bytea", "json": "json", "jsonb": "jsonb", "path": "text[]"}
        return getattr(self, kind)(), types.get(kind, "text")

    def joined(self, pieces: list[str], longest: int) -> str:
        return "".join(self.random.choices(pieces, k=self.random.randint(0, longest)))

    def number(self) -> str:
        return str(self.random.choice([-7, -2, -1, 0, 1, 1, 1, 2, 2, 3, 5, 9]))

    def text(self) -> str:
        return self.joined([*"aabB1  .'\"\\\téßÉǆ€🐘\u00a0", "e\u0301"], 6)

    def piece(self) -> str:
        return self.joined([*"ab é"], 2)

    def subject(self) -> str:
        return self.joined([*"aaaabbbcAé \n1"], 8)

    def like(self) -> str:
        return self.joined([*"%%%__aabÉ ", "\\%", "\\a"], 4) + self.random.choice("a%_")

    def similar(self) -> str:
        return self.joined([*"%%_aab.|*", "(a|bb)", "[ab]", "[^a%]", "b+", '#"', "a{2}"], 5)

    def flags(self) -> str:
        return self.joined([*"icnpwsx"], 2)

    def replacement(self) -> str:
        return self.random.choice(["", "x", "<\\&>", "\\1", "<\\1|\\2>", "\\\\", "\\x"])

    def format(self) -> str:
        return self.joined(["%s", "%I", "%L", "%%", "%2$s", "%-4s", "%*s", "%3$*1$L", "%5I", "x", "%"], 3)

    def regex(self, depth: int = 0) -> str:
        branches = ["".join(self.regex_piece(depth) for _ in range(self.random.randint(1, 3))) for _ in range(self.random.choice([1, 1, 1, 2]))]
        return "|".join(branches)

    def regex_piece(self, depth: int) -> str:
        chance = self.random.random()
        if chance < 0.08:
            return self.random.choice(["^", "$", "\\m", "\\M", "\\y", "\\Y", "(?=a)", "(?!b+)", "(?<=a|bb)", "(?<!a)"])
        if chance < 0.4 and depth < 2:
            atom = self.random.choice(["(", "(", "(?:"]) + self.regex(depth + 1) + ")"
        else:
            atom = self.random.choice([*"aaabbc.É", "[ab]", "[^a]", "[A-b]", "\\w", "\\W", "\\s", "\\d", "[[:upper:]]"])
        return atom + self.random.choice(["", "", "", "", "*", "+", "?", "*?", "+?", "??", "{2}", "{1,2}", "{0,2}?", "{2,}"])

    def chain(self) -> str:
        """Returns one of the patterns that are replaced with the engine's library, or one that is close to them."""
        pieces = ["a", "b", "a*", "b?", ".+", "[ab]{1,2}", "(a?b*)", "([^c]+)", "(.*)", "(?:ab)?", "\\w+"]
        return self.random.choice(["", "^"]) + self.joined(pieces, 4) + self.random.choice(["", "$"])

    def bytes(self) -> str:
        return "\\x" + self.joined(["00", "5c", "61", "61", "c3a9", "ff"], self.random.choice([3, 3, 3, 70]))

    def encoded(self) -> str:
        return self.joined(["YWJj", "61", "6F", "YQ==", "YWI=", " ", "=", "a", "\n"], 4)

    def key(self) -> str:
        return self.random.choice(["a", "a", "b", "ab", "é", "", "0", "1", "-1"])

    def path(self) -> str:
        steps = [self.random.choice([f'"{self.key()}"'] * 8 + ["NULL", "5", "-5"]) for _ in range(self.random.randint(0, 3))]
        return "{" + ",".join(steps) + "}"

    def json(self, depth: int = 0) -> str:
        chance, size = self.random.random() + depth * 0.25, self.random.randint(0, 3)
        if chance < 0.4:
            return "{" + " ,".join(f'"{self.key()}":{self.json(depth + 1)}' for _ in range(size)) + "}"
        if chance < 0.8:
            return "[ " + ",".join(self.json(depth + 1) for _ in range(size)) + "]"
        numbers = ["0", "-0.0", "1", "1.0", "10", "9", "1e1", "-2.5", "-25E-1", "-3", "1.50e-3"]
        return self.random.choice([*numbers, "null", "null", "true", "false", '"a"', '"b"', '"\\u00e9"', '"é"', '"\\n\\/\\u0001"', '""'])

    def jsonb(self) -> str:
        return self.json()

    def damaged(self) -> str:
        text = self.json()
        at = self.random.randrange(len(text))
        return text[:at] + self.joined([*',:"[}0.e-\\\t', "\\ud83d", "\\ud83d\\udc18", "\\u0000"], 1) + text[at + self.random.randint(0, 1) :]


def make_query(arguments: Arguments, call: str) -> str:
    """Passes the arguments as constants or as columns, for which Tusk has different code."""
    are_columns = arguments.random.random() < 0.5
    columns: list[str] = []

    def fill(match: re.Match[str]) -> str:
        value, type_name = arguments.draw(match[1])
        literal = "NULL" if arguments.random.random() < 0.02 else "'" + value.replace("'", "''") + "'"
        columns.append(f"{literal}::{type_name} AS c{len(columns)}")
        return f"c{len(columns) - 1}" if are_columns else f"({literal}::{type_name})"

    expression = re.sub(r"\{(\w+)\}", fill, call)
    return f"SELECT {expression}" + (f" FROM (SELECT {', '.join(columns)}) AS t" if are_columns else "")


def summarize(answer: Answer) -> object:
    return answer.sqlstate or (answer.types, answer.rows)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--calls", type=int, default=50000)
    add_server_options(parser)
    options = parser.parse_args()
    print(f"seed {options.seed}")
    arguments, calls, failed = Arguments(options.seed), re.split(r"; |\n", CALLS.strip()), 0
    with ExitStack() as stack:
        clients = [server.connect() for server in open_servers(options, stack)]
        for number in range(options.calls):
            query = make_query(arguments, calls[number % len(calls)])
            ours, theirs = (client.ask(query) for client in clients)
            if summarize(ours) != summarize(theirs):
                failed += 1
                print(f"{query!r}\n  Tusk:       {summarize(ours)!r} {ours.message}\n  PostgreSQL: {summarize(theirs)!r} {theirs.message}")
    print(f"{options.calls - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
