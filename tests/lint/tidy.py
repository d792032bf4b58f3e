#!/usr/bin/env python3
"""Runs clang-tidy on the C++ sources and headers that are newer than this check (new_files.py), with the flags of an existing build.

Parsing the libraries' headers takes most of the time, so the new files of one batch (cmake/TuskTargets.cmake) are checked as one unit. A unit that has
passed is not checked again until its files, the project's headers that they include, its flags or the checks change.
"""

import argparse
import concurrent.futures
import hashlib
import itertools
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path

sys.dont_write_bytecode = True
from new_files import BASELINE, ROOT, new_files

CLANG_TIDY = "clang-tidy-15"
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)


class Tree:
    """The project's files and the build's generated headers, by the names that include them."""

    def __init__(self, root: Path, build: Path) -> None:
        self.root, self.build = root, build
        self._texts: dict[str, str] = {}
        self._includes: dict[str, list[str]] = {}

    def text(self, name: str) -> str:
        if name not in self._texts:
            path = next((path for path in (self.root / name, self.build / "gen" / name) if path.is_file()), None)
            self._texts[name] = path.read_text(encoding="utf-8", errors="replace") if path else ""
        return self._texts[name]

    def with_includes(self, names: Iterable[str]) -> set[str]:
        """Returns the files and all that they include, directly or not."""
        found: set[str] = set()
        pending = list(names)
        while pending:
            name = pending.pop()
            if name not in found:
                found.add(name)
                if name not in self._includes:
                    self._includes[name] = INCLUDE.findall(self.text(name))
                pending += self._includes[name]
        return found


@dataclass
class Unit:
    """One command of the compile database, and the new files that are checked with its flags."""

    flags: list[str]
    precompiled_headers: list[str]
    sources: list[str]
    files: list[str] = field(default_factory=list)


def read_units(tree: Tree) -> list[Unit]:
    units = []
    for entry in json.loads((tree.build / "compile_commands.json").read_text(encoding="utf-8")):
        file, words = Path(entry["file"]), shlex.split(entry["command"])
        if not file.is_relative_to(tree.build):
            sources = [os.path.relpath(file, tree.root)]
        elif "_batch_" in file.name:
            sources = INCLUDE.findall(file.read_text(encoding="utf-8"))
        else:
            continue
        # Only the flags that change the meaning of the code are kept, because clang does not know all the others of g++.
        flags = [word for before, word in itertools.pairwise(words) if before == "-isystem" or re.match(r"-([DUIm]|std=|isystem|pthread)", word)]
        units.append(Unit(flags, sorted({word for word in words if word.endswith("cmake_pch.hxx")}), sources))
    return units


def assign_files(tree: Tree, units: list[Unit], files: list[str]) -> list[str]:
    """Gives each file to a unit, and returns the files that the build does not compile."""
    remaining = set(files)
    for unit in units:
        unit.files = [source for source in unit.sources if source in remaining]
        remaining -= set(unit.files)
    # A header needs no place of its own if a new source includes it. Otherwise it joins a unit whose old sources do.
    remaining -= tree.with_includes(source for unit in units for source in unit.files)
    for unit in sorted(units, key=lambda unit: not unit.files):
        headers = remaining & tree.with_includes(unit.sources) if remaining else set()
        unit.files += sorted(headers)
        remaining -= headers
    return sorted(remaining)


def cache_key(tree: Tree, settings: list[str], files: Iterable[str]) -> str:
    """The key is the same in every clone."""
    parts = [setting.replace(str(tree.root), "") for setting in settings] + [name + tree.text(name) for name in sorted(files)]
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()


def run_clang_tidy(tree: Tree, unit: Unit, new_headers: Iterable[str]) -> str:
    """Returns the findings, or nothing if the unit is clean."""
    lines = [f'#include "{header}"' for header in unit.precompiled_headers]
    origins = ["precompiled header:1"] * len(lines)
    for name in unit.files:
        # Sources are copied rather than included, because some checks look only at the main file.
        text = [f'#include "{name}"'] if name.endswith(".h") else tree.text(name).split("\n")
        lines += text
        origins += [f"{name}:{number + 1}" for number in range(len(text))]
    with tempfile.NamedTemporaryFile("w", prefix="tusk-tidy-", suffix=".cc", encoding="utf-8") as source:
        source.write("\n".join(lines))
        source.flush()
        header_filter = "/(" + "|".join(name.replace(".", r"\.") for name in new_headers) + ")$"
        command = [CLANG_TIDY, "--quiet", f"--config-file={tree.root / '.clang-tidy'}", f"--header-filter={header_filter}", source.name]
        done = subprocess.run([*command, "--", *unit.flags, "-Wno-everything"], capture_output=True, text=True, errors="replace", check=False)
    if done.returncode == 0:
        return ""
    output = done.stdout or done.stderr or f"{CLANG_TIDY} ended with code {done.returncode}"
    return re.sub(re.escape(source.name) + r":(\d+)", lambda place: origins[int(place[1]) - 1], output).replace(f"{tree.root}/", "")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="*", metavar="PREFIX", help="only new files whose path begins with one of these")
    parser.add_argument("--build", default="build/release", help="the directory of the compile database")
    parser.add_argument("--seconds", type=float, help="checks one unit at a time and starts none after this time; later runs continue")
    parser.add_argument("--root", type=Path, default=ROOT, help="another repository, for the tests of this check")
    parser.add_argument("--baseline", default=BASELINE, help="the commit whose files are exempt")
    options = parser.parse_args()
    begin = time.monotonic()
    tree = Tree(options.root.resolve(), (options.root / options.build).resolve())
    if not (tree.build / "compile_commands.json").exists():
        sys.exit(f"tidy: {tree.build} has no compile_commands.json; run `cluster/build release` first")
    new = [name for name in new_files(tree.root, options.baseline) if name.endswith((".h", ".cc")) and "/forwarding_headers/" not in name]
    for prefix in options.files:
        if not any(name.startswith(prefix) for name in new):
            parser.error(f"no new file begins with {prefix}")
    units = read_units(tree)
    if uncompiled := assign_files(tree, units, [name for name in new if name.startswith(tuple(options.files or [""]))]):
        print(f"tidy: not checked, because this build does not compile them: {' '.join(uncompiled)}")
    units = [unit for unit in units if unit.files]

    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "tusk-tests/tidy"
    cache.mkdir(parents=True, exist_ok=True)
    checks = [subprocess.check_output([CLANG_TIDY, "--version"], text=True), tree.text(".clang-tidy"), Path(__file__).read_text(encoding="utf-8")]

    def stamp(unit: Unit, files: Iterable[str]) -> Path:
        return cache / cache_key(tree, checks + unit.flags, files)

    def new_files_of(unit: Unit) -> list[str]:
        return sorted(tree.with_includes(unit.files).intersection(new))

    def check(unit: Unit) -> str | None:
        if options.seconds is not None and time.monotonic() - begin >= options.seconds:
            return None
        findings = run_clang_tidy(tree, unit, [name for name in new_files_of(unit) if name.endswith(".h")])
        if findings:
            print(f"FAILED {' '.join(unit.files)}\n{findings}", flush=True)
        else:
            stamp(unit, tree.with_includes(unit.files)).touch()
            stamp(unit, new_files_of(unit)).touch()
        return findings

    # Units whose new files have changed come before those in which only an old header has.
    stale = [unit for unit in units if not stamp(unit, tree.with_includes(unit.files)).exists()]
    stale.sort(key=lambda unit: (stamp(unit, new_files_of(unit)).exists(), -len(unit.files)))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count() if options.seconds is None else 1) as pool:
        results = list(pool.map(check, stale))
    failed, postponed = sum(map(bool, results)), results.count(None)
    print(f"tidy: {len(new)} new files in {len(units)} units; {len(units) - len(stale)} unchanged, {results.count('')} clean, {failed} with findings")
    if postponed:
        print(f"tidy: no time was left for {postponed} units; the next run continues with them, and tests/lint/tidy.py without --seconds checks all")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
