#!/usr/bin/env python3
"""Runs the scripts in tests/system/sql/pig/cases, and compares what they print and their exit codes with those of Apache Pig in NAME.out.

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
from collections.abc import Callable
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[2] / "harness"))
import maven
import random_scripts
import selection
from local_cluster import BIN, SUBNET, LocalCluster, seeded_random

CASES = HERE / "cases"
APACHE_PIG = ("org.apache.hadoop:hadoop-client:3.4.1", "org.apache.pig:pig:0.18.0", "org.apache.pig:piggybank:0.17.0:",
              "org.python:jython-standalone:2.7.3", "commons-lang:commons-lang:2.6", "com.googlecode.json-simple:json-simple:1.1",
              "com.google.guava:guava:27.0-jre")
Run = Callable[[str], subprocess.CompletedProcess[str]]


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


def difference(script: Path, run: Run) -> str:
    """Returns nothing if Tusk does what Apache Pig has done."""
    text = script.read_text()
    expected = script.with_suffix(".out").read_text().splitlines()
    result = run(script.name)
    if failure := re.search(r"^-- fails: (.*)", text, re.MULTILINE):
        if expected[-1] != "exit 0" and result.returncode and failure[1] in result.stderr:
            return ""
        return f"Apache Pig ended with {expected[-1]}, and Tusk with exit {result.returncode}:\n{result.stderr}"
    found = [*result.stdout.splitlines(), f"exit {result.returncode}"]
    if "-- ordered" not in text.splitlines():
        expected, found = (sorted(map(sort_collections, lines)) for lines in (expected, found))
    lines = list(difflib.unified_diff(expected, found, "Apache Pig", "Tusk", lineterm="", n=1))
    return "\n".join([*lines[:40], result.stderr[-2000:]]) if lines else ""


def compare(scripts: list[Path], run: Run) -> int:
    failures = 0
    for script in scripts:
        if problem := difference(script, run):
            failures += 1
            print(f"FAILED {script.stem}\n{script.read_text() if script.stem.startswith('random') else ''}{problem}", flush=True)
    print(f"{len(scripts) - failures} of {len(scripts)} scripts agree with Apache Pig")
    return failures


def compare_on_cluster(directory: Path, scripts: list[Path], subnet: str) -> int:
    """Each query that can be a job is one. Scripts with `sh` are left out, since it sees only local files."""
    with LocalCluster(nodes=2, subnet=subnet) as cluster:
        shutil.copytree(directory, cluster.scratch, dirs_exist_ok=True)
        cluster.tusk("fs", "-mkdir", "-p", "/cases")
        cluster.tusk("fs", "-put", *sorted(directory.glob("*.txt")), "/cases")

        def run(name: str) -> subprocess.CompletedProcess[str]:
            (cluster.scratch / name).write_text("SET tusk.mode batch; cd /cases; " + (directory / name).read_text())
            return cluster.run(BIN / "tusk_pig", name)

        return compare([script for script in scripts if "\nsh " not in script.read_text()], run)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", help="run only the scripts whose names contain one of these")
    parser.add_argument("--cluster", action="store_true", help="run them as jobs on a local cluster")
    parser.add_argument("--subnet", default=SUBNET)
    parser.add_argument("--record", action="store_true", help="first write NAME.out with Apache Pig, which needs Java and Maven")
    parser.add_argument("--random", type=int, metavar="N", help="compare N random scripts with Apache Pig instead")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        directory = Path(scratch)
        if arguments.random:
            for name, text in random_scripts.files(seeded_random("random scripts"), arguments.random).items():
                (directory / name).write_text(text)
        else:
            shutil.copytree(CASES, directory, dirs_exist_ok=True)
        scripts = [path for path in sorted(directory.glob("*.pig")) if not arguments.names or any(name in path.stem for name in arguments.names)]
        selection.require_matches(arguments.names or [""], (script.stem for script in scripts))
        if arguments.record or arguments.random:
            record(directory, [script.name for script in scripts])
        if arguments.random:
            # Apache Pig's optimizer fails on some valid scripts.
            scripts = [script for script in scripts if script.with_suffix(".out").read_text().endswith("exit 0\n")]
            if len(scripts) < arguments.random / 2:
                sys.exit(f"Apache Pig ran only {len(scripts)} of the scripts")
        elif arguments.record:
            for script in scripts:
                shutil.copy(script.with_suffix(".out"), CASES)
        if arguments.cluster:
            return 1 if compare_on_cluster(directory, scripts, arguments.subnet) else 0
        return 1 if compare(scripts, lambda name: subprocess.run([BIN / "tusk_pig", "-x", "local", name], cwd=directory, capture_output=True,
                                                                 text=True, timeout=300, check=False)) else 0


if __name__ == "__main__":
    sys.exit(main())
