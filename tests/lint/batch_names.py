#!/usr/bin/env python3
"""Finds private names that change what another source of the same batch means, which the compiler lets pass as overloads or by hiding.

usage: batch_names.py BUILD_DIR
"""

import itertools
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
TYPE = re.compile(r"(?:struct|class|enum class|enum) (\w+)\b(?!::)")
VALUE = re.compile(r"(?!namespace|template|static_assert|using)[A-Za-z\[][^=(]*?[ &*](\w+)(?:\(| =|\{|\[)")


class Name(NamedTuple):
    word: str
    space: str
    private: bool
    file: str


def names_in(file: str) -> Iterator[Name]:
    """What a file declares at the level of namespaces: the formatter puts that, and nothing else, at the start of a line."""
    spaces: list[str] = []
    for line in (ROOT / file).read_text(encoding="utf-8").splitlines():
        if opened := re.match(r"namespace ([\w:]*) ?\{$", line):
            spaces.append(opened[1])
        elif line.startswith("}  // namespace"):
            del spaces[-1:]
        elif spaces and (found := TYPE.match(line) or VALUE.match(line)):
            yield Name(found[1], "::".join(filter(None, spaces)), "" in spaces, file)


def within(inner: str, outer: str) -> bool:
    return (inner + "::").startswith(outer + "::")


def clashes(sources: list[str], public: list[Name]) -> Iterator[str]:
    private = sorted({name for source in sources for name in names_in(source) if name.private})
    for word, same in itertools.groupby(private, key=lambda name: name.word):
        named = list(same)
        for one, other in itertools.combinations(named, 2):
            if one.file != other.file and one.space == other.space:
                yield f"{one.file}: {word} is private to {other.file} too, which is compiled with it; rename one"
        for name, hidden in itertools.product(named, (name for name in public if name.word == word)):
            if name.space == hidden.space or not within(name.space, hidden.space):
                continue
            for source in set(sources) - {own.file for own in named}:
                text = (ROOT / source).read_text(encoding="utf-8")
                if f"namespace {name.space}" in text and re.search(rf"^[^/\n]*(?<![\w.>:\"]){word}\b", text, re.MULTILINE):
                    yield f"{name.file}: {word} hides that of {hidden.file} from {source}, which is compiled with it; rename it"


def main() -> int:
    public = [name for header in ROOT.glob("[!bt]*/**/*.h") for name in names_in(str(header.relative_to(ROOT)))]
    batches = re.findall(r'"file": "(.*_batch_\w+\.cc)"', (Path(sys.argv[1]) / "compile_commands.json").read_text(encoding="utf-8"))
    targets: dict[str, list[str]] = {}
    for batch in batches:
        listed = re.findall(r'"((?!tests/).*)"', Path(batch).read_text(encoding="utf-8"))
        targets.setdefault(batch.rpartition("_batch_")[0], []).extend(listed)
    found = sorted({clash for sources in targets.values() for clash in clashes(sources, public)})
    print("\n".join(found) or f"no name of {len(targets)} targets clashes")
    return 1 if found or not targets else 0


if __name__ == "__main__":
    sys.exit(main())
