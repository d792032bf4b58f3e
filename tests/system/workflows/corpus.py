#!/usr/bin/env python3
"""Counts how many of the Oozie files in a directory pass `tusk flow check`, and prints each refusal with its reason.

The directory has a subdirectory for each project. Oozie's own classes say which files cannot be submitted; that needs Java and Maven.
"""
from __future__ import annotations

import argparse
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "harness"))
import maven
from local_cluster import BIN

OOZIE = [f"{artifact}:" for artifact in (
    "org.apache.oozie:oozie-core:5.2.1", "org.apache.oozie:oozie-client:5.2.1", "org.apache.oozie:oozie-sharelib-oozie:5.2.1",
    "org.apache.hadoop:hadoop-client-api:3.3.6", "org.apache.hadoop:hadoop-client-runtime:3.3.6", "org.mortbay.jasper:apache-el:8.0.33",
    "org.mortbay.jasper:apache-jsp:8.0.33", "commons-lang:commons-lang:2.6", "org.apache.commons:commons-lang3:3.3.2",
    "commons-io:commons-io:2.16.1", "commons-logging:commons-logging:1.2", "com.google.guava:guava:11.0.2", "org.jdom:jdom:1.1",
    "com.googlecode.json-simple:json-simple:1.1", "log4j:log4j:1.2.17", "org.quartz-scheduler:quartz:2.3.1", "org.slf4j:slf4j-api:1.7.36",
    "xerces:xercesImpl:2.11.0", "xml-apis:xml-apis:1.4.01", "org.apache.openjpa:openjpa:2.4.2", "javax.mail:mail:1.4.7", "javax.activation:activation:1.1",
    "commons-collections:commons-collections:3.2.2")]
COMMANDS = ",".join(f"{kind}=true" for kind in ("java", "spark", "email", "ssh", "git", "map-reduce"))
INVALID, UNDEFINED, VALID = "rejected by Oozie", "with a variable that nobody defines", "that Oozie accepts"


def text_of(path: Path) -> str:
    return path.read_text(errors="replace")


def properties_of(file: Path, project: Path) -> list[Path]:
    """The project's files that could hold a job's properties, the nearest first."""
    found = [*project.rglob("*.properties"), *(path for path in project.rglob("*.xml") if re.search(r"job|config-default", path.name) and
                                               re.search(r"<configuration>\s*\Z", text_of(path).partition("<property>")[0]))]
    return sorted(found, key=lambda path: (-len(os.path.commonprefix([path.parent.parts, file.parent.parts])), path.stem != file.stem, path))[:20]


def verdicts_of_oozie(files: dict[Path, Path]) -> list[str]:
    """`files` gives the project of each file."""
    class_path = maven.compiled(maven.libraries("oozie", *OOZIE), HERE / "JudgeOozie.java")
    lines = "".join("\t".join(map(str, [file, *properties_of(file, project)])) + "\n" for file, project in files.items())
    with tempfile.TemporaryDirectory() as home:
        (Path(home) / "conf").mkdir()
        done = subprocess.run(maven.java(class_path, f"-Doozie.home.dir={home}", f"-Djava.io.tmpdir={home}", "JudgeOozie"), input=lines,
                              capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"Oozie's classes failed:\n{done.stderr[-3000:]}")
    return done.stdout.splitlines()


def category_of(verdict: str, file: Path, project: Path) -> str:
    """A file counts as valid if another file of its project, such as a bundle, sets the variables that Oozie misses."""
    if verdict == "accepted":
        return VALID
    missing = re.search(r"variable \[(.*?)\] cannot be resolved|E0738: .* are available: (.*)", verdict)
    if not missing:
        return INVALID
    others = "".join(text_of(path) for path in project.rglob("*.xml") if path != file)
    names = missing[missing.lastindex or 0].split(", ")
    return VALID if all(re.search(rf"<name>\s*{re.escape(name)}\s*</name>\s*<value>", others) for name in names) else UNDEFINED


def check(file: Path, commands: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([BIN / "tusk", "--set", f"scheduler.oozie_commands={commands}", "flow", "check", file], capture_output=True,
                          text=True, errors="replace", timeout=60, check=False)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path)
    parser.add_argument("--only", type=Path, metavar="LIST", help="a file that names the files to count, one per line, relative to the directory")
    arguments = parser.parse_args()
    root = arguments.directory.resolve()
    paths = [root / line for line in arguments.only.read_text().splitlines()] if arguments.only else [
        path for path in root.rglob("*.xml") if re.search(r"<(\w+:)?(workflow|coordinator|bundle)-app", text_of(path))]
    files = {path: root / path.relative_to(root).parts[0] for path in sorted(paths)}
    if not files:
        parser.error(f"{root} has no workflow, coordinator or bundle")
    counts: Counter[tuple[str, str]] = Counter()
    crashes = 0
    for (file, project), verdict in zip(files.items(), verdicts_of_oozie(files), strict=True):
        category = category_of(verdict, file, project)
        plain, with_commands = check(file, ""), check(file, COMMANDS)
        passes = with_commands.returncode == 0
        crashes += any(done.returncode not in (0, 1) for done in (plain, with_commands))
        for column, holds in (("files", True), ("pass", plain.returncode == 0), ("pass with commands", passes),
                              ("of those, note an undefined variable", passes and "is not defined" in with_commands.stderr),
                              ("note a file that was not found", passes and "was not found" in with_commands.stderr)):
            counts[category, column] += holds
            counts["in all", column] += holds
        if plain.returncode or verdict != "accepted":
            print(f"{file.relative_to(root)} ({category})")
        if plain.returncode:
            reason = (plain if passes else with_commands).stderr.strip().rpartition("\n")[2].replace(f"{file}: ", "").replace(f"{root}/", "")
            print(f"  {'needs a command' if passes else 'refused'}: {reason.removeprefix('tusk flow: ')}")
        if verdict != "accepted":
            print(f"  Oozie: {verdict[:300]}")
    print(f"\n{len(files)} files of {len(set(files.values()))} projects")
    for category in ("in all", VALID, UNDEFINED, INVALID):
        print(f"{category}: " + "; ".join(f"{count} {column}" for (row, column), count in counts.items() if row == category))
    return 1 if crashes or not files else 0


if __name__ == "__main__":
    sys.exit(main())
