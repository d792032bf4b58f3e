#!/usr/bin/env python3
"""Runs mypy on the Python files that are newer than this check (new_files.py). Tools and shared test code must have annotations; tests need none."""

import argparse
import os
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

sys.dont_write_bytecode = True
from new_files import BASELINE, ROOT, new_files


def is_python(path: Path) -> bool:
    if path.suffix:
        return path.suffix == ".py"
    with path.open("rb") as file:
        first_line = file.readline(100)
    return first_line.startswith(b"#!") and b"python" in first_line


def needs_annotations(name: str) -> bool:
    is_test = name.endswith("_test.py") or Path(name).name.startswith("test_")
    return not is_test and (not name.startswith("tests/") or name.startswith(("tests/harness/", "tests/lint/")))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--mypy", type=Path, default=ROOT / "build/python-tools/bin/mypy", help="default: the one that tests/lint/python installs")
    parser.add_argument("--root", type=Path, default=ROOT, help="another repository, for the tests of this check")
    parser.add_argument("--baseline", default=BASELINE, help="the commit whose files are exempt")
    options = parser.parse_args()
    # Each directory is checked by itself, because the same module name can occur in several.
    groups: dict[tuple[Path, bool], list[str]] = defaultdict(list)
    for name in new_files(options.root, options.baseline):
        if is_python(options.root / name):
            groups[Path(name).parent, needs_annotations(name)].append(name)
    # Old modules provide their types but report nothing. The suites' third-party packages are not installed here.
    command = [str(options.mypy), "--python-version=3.11", "--follow-imports=silent", "--ignore-missing-imports", "--scripts-are-modules",
               "--no-error-summary", "--cache-dir=build/mypy-cache"]
    failed = False
    for (_, annotated), names in groups.items():
        strictness = ["--disallow-untyped-defs"] if annotated else []
        failed |= subprocess.call([*command, *strictness, *names], cwd=options.root, env=os.environ | {"MYPYPATH": "tests/harness"}) != 0
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
