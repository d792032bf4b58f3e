#!/usr/bin/env python3
"""Checks the product's sources with another compiler, without generating code.

usage: check_syntax.py BUILD_DIRECTORY COMPILER [FLAG...]
"""
import concurrent.futures
import json
import os
import pathlib
import shlex
import subprocess
import sys


def product_units(build: pathlib.Path) -> list[dict[str, str]]:
    units = json.loads((build / "compile_commands.json").read_text())
    skipped = (str(build / "tests"), str(build.parent.parent / "tests"), str(build / "gen"), str(build / "CMakeFiles"))
    return [unit for unit in units if not unit["file"].startswith(skipped) and os.path.exists(unit["file"])]


def check(unit: dict[str, str], compiler: list[str]) -> bool:
    # Processor flags belong to the compiler that the directory was configured for, and so does the binary form of the precompiled header.
    flags, words = [], iter(shlex.split(unit["command"]))
    for word in words:
        if word in ("-isystem", "-include"):
            flags += [word, next(words)]
        elif word.startswith(("-D", "-I", "-W", "-std=")) and word != "-Winvalid-pch":
            flags.append(word)
    result = subprocess.run([*compiler, *flags, "-fsyntax-only", unit["file"]], cwd=unit["directory"], capture_output=True, text=True, check=False)
    print("ok    " if result.returncode == 0 else "FAILED", os.path.relpath(unit["file"]), flush=True)
    sys.stdout.write(result.stderr)
    return result.returncode == 0


def main() -> int:
    units = product_units(pathlib.Path(sys.argv[1]).resolve())
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda unit: check(unit, sys.argv[2:]), units))
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
