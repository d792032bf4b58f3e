"""Splits a psql script, as PostgreSQL's regression files are, into statements."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

TOKEN = re.compile(
    r"""(?P<comment>--[^\n]*|/\*)
      | (?P<string>[eE]'(?:[^'\\]|\\.|'')*'|'[^']*'|(?P<tag>\$(?:[A-Za-z_]\w*)?\$).*?(?P=tag))
      | (?P<command>\\;|\\[^\n]*)
      | (?P<variable>:'\w+'|:[A-Za-z_]\w*)
      | "[^"]*" | \w[\w$]* | :: | \s+ | .""",
    re.VERBOSE | re.DOTALL,
)
COMMENT_MARK = re.compile(r"/\*|\*/")
END_OF_DATA = re.compile(r"^\\\.$\n?", re.MULTILINE)


@dataclass
class Statement:
    line: int
    sql: str  # without comments
    code: str  # the same in lower case, with every string emptied
    data: str = ""  # the input of a COPY

    def words(self) -> set[str]:
        return set(re.findall(r"\w+", self.sql.lower()))


def skip_block_comment(text: str, position: int) -> int:
    depth = 1
    for mark in COMMENT_MARK.finditer(text, position):
        depth += 1 if mark[0] == "/*" else -1
        if depth == 0:
            return mark.end()
    return len(text)


def set_variable(command: str, variables: dict[str, str]) -> None:
    if found := re.match(r"\\set\s+(\w+)(.*)", command):
        parts = re.findall(r"'([^']*)'|:(\w+)|(\S+)", found[2])
        variables[found[1]] = "".join(quoted or variables.get(name, "") or word for quoted, name, word in parts)


def read_statements(path: Path) -> Iterator[Statement]:
    """Yields the statements. A COPY from a file of the server becomes a COPY from the client. psql's own commands are left out."""
    text = path.read_text(errors="replace")
    variables = {"abs_srcdir": str(path.resolve().parents[1])}
    sql: list[str] = []
    code: list[str] = []
    position = start = depth = blocks = 0
    while token := TOKEN.match(text, position):
        position, piece, kind = token.end(), token[0], token.lastgroup
        if kind == "comment":
            position, piece = skip_block_comment(text, position) if piece == "/*" else position, " "
        elif kind == "command":
            set_variable(piece, variables)
            piece = ";" if re.match(r"\\(;|g|crosstabview)(?!etenv)", piece) else " "
        elif kind == "variable" and (name := piece.strip(":'")) in variables:
            piece = f"'{variables[name]}'" if "'" in piece else variables[name]
        word = piece.lower()
        # The body of a function between BEGIN ATOMIC and END contains semicolons.
        blocks += (word == "atomic" or (blocks > 0 and word == "case")) - (blocks > 0 and word == "end")
        depth += (piece == "(") - (piece == ")" and depth > 0)
        if piece != ";" or depth or blocks:
            if sql or not piece.isspace():
                start = start if sql else token.start()
                sql.append(piece)
                code.append("''" if kind == "string" or piece.startswith("'") else word)
            continue
        statement = Statement(text.count("\n", 0, start) + 1, "".join(sql).strip(), "".join(code).strip())
        sql, code = [], []
        if re.match(r"copy\b.*\bfrom\s+stdin", statement.code, re.DOTALL) and (end := END_OF_DATA.search(text, position)):
            statement.data, position = text[text.index("\n", position) + 1 : end.start()], end.end()
        elif (copy := re.match(r"(?is)(copy\b.*\bfrom\s+)'([^']*/data/[^']*)'(.*)", statement.sql)) and Path(copy[2]).exists():
            statement.sql, statement.data = f"{copy[1]}STDIN{copy[3]}", Path(copy[2]).read_text()
            statement.code = statement.sql.lower()
        if statement.sql:
            yield statement
