"""Compares what a script prints and its exit code with those of Apache Pig in NAME.out. As a program, it runs Apache Pig, which needs Java and Maven.

The order of lines and within bags and maps is ignored, unless a script has the line "-- ordered".
A script with "-- fails: TEXT" must fail in both, and Tusk's message must contain the text.
"""
from __future__ import annotations

import argparse
import difflib
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import maven
import random_scripts
from local_cluster import BIN, seeded_random

HERE = Path(__file__).resolve().parent
CASES = HERE / "cases"
APACHE_PIG = ("org.apache.hadoop:hadoop-client:3.4.1", "org.apache.pig:pig:0.18.0", "org.apache.pig:piggybank:0.17.0:",
              "org.python:jython-standalone:2.7.3", "commons-lang:commons-lang:2.6", "com.googlecode.json-simple:json-simple:1.1",
              "com.google.guava:guava:27.0-jre")


def record(directory: Path, scripts: list[str]) -> None:
    """Has Apache Pig write NAME.out beside each script."""
    with tempfile.TemporaryDirectory() as scratch:
        settings = {"user.timezone": "UTC", "java.io.tmpdir": scratch, "hadoop.tmp.dir": scratch, "pig.temp.dir": scratch,
                    "python.cachedir.skip": "true", "mapreduce.client.completion.pollinterval": "50", "pig.jobcontrol.sleep": "50"}
        class_path = maven.compiled(maven.libraries("pig", *APACHE_PIG), HERE / "RunScripts.java")
        command = maven.java(class_path, *(f"-D{name}={value}" for name, value in settings.items()), "RunScripts", *scripts)
        result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
        if result.returncode:
            sys.exit(f"Apache Pig failed:\n{result.stderr[-3000:]}")


def sort_collections(line: str) -> str:
    """Sorts the elements of each bag and map."""
    levels = [[""]]
    for character in line:
        opener = levels[-1][0]
        if character in "({[":
            levels.append([character, ""])
        elif len(levels) > 1 and character == ",":
            levels[-1].append("")
        elif len(levels) > 1 and opener + character in ("()", "{}", "[]"):
            elements = levels.pop()[1:]
            levels[-1][-1] += opener + ",".join(elements if opener == "(" else sorted(elements)) + character
        else:
            levels[-1][-1] += character
    return levels[0][0] if len(levels) == 1 else line


def run_locally(script: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([BIN / "tusk_pig", "-x", "local", script.name], cwd=script.parent, capture_output=True, text=True, timeout=300, check=False)


def difference(script: Path, result: subprocess.CompletedProcess[str]) -> str:
    """Returns nothing if Tusk does what Apache Pig has done."""
    text = script.read_text()
    expected = script.with_suffix(".out").read_text().splitlines()
    if failure := re.search(r"^-- fails: (.*)", text, re.MULTILINE):
        if expected[-1] != "exit 0" and result.returncode and failure[1] in result.stderr:
            return ""
        return f"Apache Pig ended with {expected[-1]}, and Tusk with exit {result.returncode}:\n{result.stderr}"
    found = [*result.stdout.splitlines(), f"exit {result.returncode}"]
    if "-- ordered" not in text.splitlines():
        expected, found = (sorted(map(sort_collections, lines)) for lines in (expected, found))
    lines = list(difflib.unified_diff(expected, found, "Apache Pig", "Tusk", lineterm="", n=1))
    return "\n".join([*lines[:40], result.stderr[-2000:]]) if lines else ""


def compare_random_scripts(directory: Path, count: int) -> int:
    for name, text in random_scripts.files(seeded_random("random scripts"), count).items():
        (directory / name).write_text(text)
    record(directory, sorted(script.name for script in directory.glob("*.pig")))
    # Apache Pig's optimizer fails on some valid scripts.
    scripts = [script for script in sorted(directory.glob("*.pig")) if script.with_suffix(".out").read_text().endswith("exit 0\n")]
    if not scripts or len(scripts) < count / 2:
        sys.exit(f"Apache Pig ran only {len(scripts)} of the scripts")
    failed = 0
    for script in scripts:
        if problem := difference(script, run_locally(script)):
            failed += 1
            print(f"FAILED {script.stem}\n{script.read_text()}{problem}", flush=True)
    print(f"{len(scripts) - failed} passed, {failed} failed")
    return 1 if failed else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    task = parser.add_mutually_exclusive_group(required=True)
    task.add_argument("--record", nargs="*", metavar="NAME", help="write cases/NAME.out for these scripts, or for all")
    task.add_argument("--random", type=int, metavar="N", help="compare N random scripts")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        directory = Path(scratch)
        if arguments.random is not None:
            return compare_random_scripts(directory, arguments.random)
        shutil.copytree(CASES, directory, dirs_exist_ok=True)
        names = arguments.record or sorted(script.stem for script in CASES.glob("*.pig"))
        record(directory, [f"{name}.pig" for name in names])
        for name in names:
            shutil.copy(directory / f"{name}.out", CASES)
    return 0


if __name__ == "__main__":
    sys.exit(main())
