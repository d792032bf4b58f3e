#!/usr/bin/env python3
"""Copies a folder of sources and plants the bugs of a table into the copy, each behind a switch.

usage: plant_bugs.py TABLE FOLDER[,FOLDER...] OUT   (paths from the repository's root, where it is called)

A FOLDER may also be a single source. OUT gets each FOLDER; planted.cc, to compile, which includes all its sources; and the table as a header of the table's name: the bug
whose number is in tusk::planted_bug is at work, 0 is none.
What the table looks like is said at its beginning.
"""
import pathlib
import re
import sys


class Bug:
    def __init__(self, name, about):
        self.name, self.about, self.file, self.old, self.new = name, about, "", "", ""
        self.beside = []


def read_table(path):
    bugs = []
    for number, line in enumerate(path.read_text().splitlines(), 1):
        line = line.rstrip()
        if not line or line.startswith("#"):
            continue
        if line.startswith("-"):
            bugs[-1].old += line[1:].strip() + " "
        elif line.startswith("+"):
            bugs[-1].new += line[1:].strip() + " "
        elif re.fullmatch(r"\w+\.(cc|h)", line):
            bugs[-1].file = line
        elif re.fullmatch(r"with \w+", line):
            if line.split()[1] not in [bug.name for bug in bugs]:
                sys.exit(f"{path}:{number}: no earlier bug has this name")
            bugs[-1].beside.append(line.split()[1])
        elif re.fullmatch(r"\w+: .+", line):
            bugs.append(Bug(*line.split(": ", 1)))
        else:
            sys.exit(f"{path}:{number}: neither a bug's name, nor its file, nor the text of one")
    return bugs


def find(bug, source, table):
    """Where in the source the replaced text begins and ends."""
    before, marked, after = bug.old.strip().split("`") if "`" in bug.old else ("", bug.old.strip(), "")

    def pattern(text):
        return r"\s+".join(re.escape(word) for word in text.split())

    gap = [r"\s*" if not a or not b or a[-1].isspace() or b[0].isspace() else "" for a, b in ((before, marked), (marked, after))]
    matches = list(re.finditer(f"{pattern(before)}{gap[0]}({pattern(marked)}){gap[1]}{pattern(after)}", source))
    if len(matches) != 1:
        sys.exit(f"{table}: {bug.name}: its text is {len(matches)} times in {bug.file}, not once; say what would be this bug now")
    return matches[0].span(1)


def plant(name, source, bugs, table):
    places = sorted((*find(bug, source, table), number, bug) for number, bug in bugs if bug.file == name)
    for (_, end, _, one), (begin, _, _, other) in zip(places, places[1:]):
        if begin < end:
            sys.exit(f"{table}: {one.name} and {other.name} replace the same text")
    for begin, end, number, bug in reversed(places):
        old, new = source[begin:end], bug.new.strip()
        numbers = [number] + [other_number for other_number, other in bugs if bug.name in other.beside]
        is_planted = " || ".join(f"::tusk::planted_bug == {one}" for one in numbers)
        if old[-1] in ";}":
            planted = f"{{ if ({is_planted}) {{ {new} }} else {{ {old} }} }}"
        else:
            planted = f"({is_planted} ? ({new}) : ({old}))"
        source = source[:begin] + planted + source[end:]
    return f'#include "{table.with_suffix(".h")}"\n' + source


def main():
    table, folders, out = pathlib.Path(sys.argv[1]), sys.argv[2], pathlib.Path(sys.argv[3])
    bugs = list(enumerate(read_table(table), 1))
    given = [pathlib.Path(folder) for folder in folders.split(",")]
    files = sorted(path for one in given for path in (one.iterdir() if one.is_dir() else [one]) if path.suffix in (".cc", ".h"))
    for _, bug in bugs:
        if bug.file not in [path.name for path in files]:
            sys.exit(f"{table}: {bug.name}: there is no {bug.file} in {folders}")
    for path in files:
        (out / path.parent).mkdir(parents=True, exist_ok=True)
        (out / path).write_text(plant(path.name, path.read_text(), bugs, table))
    sources = "".join(f'#include "{path}"\n' for path in files if path.suffix == ".cc")
    (out / "planted.cc").write_text(sources)
    rows = "".join(f'    {{"{bug.name}", "{bug.about}"}},\n' for _, bug in bugs)
    (out / table.parent).mkdir(parents=True, exist_ok=True)
    (out / table.with_suffix(".h")).write_text(f"""#pragma once
namespace tusk {{
struct PlantedBug {{
  const char* name;
  const char* about;
}};
inline int planted_bug = 0;  // 1: the first of kPlantedBugs
inline constexpr PlantedBug kPlantedBugs[] = {{
{rows}}};
}}  // namespace tusk
""")


if __name__ == "__main__":
    main()
