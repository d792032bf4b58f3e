"""Counts how many of the Pig scripts in a directory Tusk compiles, prints each refusal, and compares outputs with Apache Pig's.

The directory has a subdirectory for each project. A script runs without its shell verbs, with 1 for undefined parameters, and with its
paths replaced: an input is the first 2,000 lines of the project's file of that name, or else empty. Scripts that start programs are
only compiled, but Python files that a script registers are executed. Apache Pig needs Java and Maven.
"""
from __future__ import annotations

import argparse
import hashlib
import math
import os
import re
import shutil
import struct
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from apache_pig import record, sort_collections
from local_cluster import BIN

NUMBER = re.compile(r"\d+\.\d+(?:E-?\d+)?")
SCRIPTS_PER_JVM = 40


@dataclass
class Script:
    name: str
    directory: Path
    text: str = ""  # The names of its outputs and imports begin with @RUNNER@.
    inputs: list[bool] = field(default_factory=list)  # Whether each was found.
    starts_programs: bool = False


def read_script(path: Path) -> str:
    """Returns the text without its comments."""
    text = path.read_bytes().decode(errors="replace").replace("\r\n", "\n")
    return re.sub(r"('(?:\\.|[^'\\\n])*')|/\*.*?\*/|--[^\n]*", lambda match: match[1] or "\n" * match[0].count("\n"), text, flags=re.DOTALL)


def needs_java(text: str) -> bool:
    """Whether it registers a jar other than Piggybank, or names a class outside of Pig."""
    jars = [name for name in re.findall(r"(?im)^\s*register\s+(\S+)", text) if ".py" not in name and "piggybank" not in name]
    classes = re.findall(r"\b(?:com|org|varaha|pigudf)\.[\w.]+", re.sub(r"'[^'\n]*'", "", text))
    own = ("org.apache.pig.", "org.apache.hive.hcat", "org.apache.hcat")
    return bool(jars or any(not name.startswith(own) for name in classes) or re.search(r"(?i)InvokeFor|=\s*mapreduce\b", text))


def prepare(path: Path, text: str, project: Path, script: Script) -> None:
    files: dict[str, Path] = {}
    for file in sorted(project.rglob("*"), key=lambda file: (-len(os.path.commonprefix([str(file), str(path)])), file)):
        if file.is_file() and file.stat().st_size:
            for name in (file.name, file.stem if file.suffix in (".txt", ".csv", ".tsv") else file.name):
                files.setdefault(name.lower(), file)
    outputs: dict[str, str] = {}
    texts: dict[str, str] = {}  # Of the imported files.

    def find(name: str) -> Path | None:
        return files.get(name.rstrip("/").rpartition("/")[2].lower())

    def replace_path(match: re.Match[str]) -> str:
        if match[1].lower() == "into":
            outputs[match[3]] = f"{script.directory}/@RUNNER@-output{match.start()}"
        if match[3] in outputs:
            return f"{match[1]}{match[2]}'{outputs[match[3]]}'"
        source, copy = find(match[3]), script.directory / f"in{len(script.inputs)}"
        copy.write_bytes(b"".join(source.read_bytes().splitlines(keepends=True)[:2000]) if source else b"")
        script.inputs.append(source is not None)
        return f"{match[1]}{match[2]}'{copy}'"

    def replace_import(match: re.Match[str]) -> str:
        source = find(match[2])
        if source is None:
            return match[0]
        if source.name not in texts:
            texts[source.name] = ""
            texts[source.name] = rewrite(read_script(source))
        return f"{match[1]}'{script.directory}/@RUNNER@-{source.name}'"

    def rewrite(text: str) -> str:
        text = re.sub(r"(?im)^[ \t]*(sh|fs|rmf?|cat|ls|cd|mkdir|cp|mv|copyToLocal|copyFromLocal|run|exec)[ \t]+[^=\s].*", "", text)
        text = re.sub(r"(?im)^[ \t]*(register\s+\S*piggybank\S*|set\s+'?fs\..*)", "", text)
        text = re.sub(r"(?i)(%(?:declare|default)\s+\w+\s+)`[^`]*`", r"\g<1>1", text)
        text = re.sub(r"(?i)\b(load|into)(\s*)'([^'\n]*)'", replace_path, text)
        text = re.sub(r"(?i)(\bregister\s+)'([^']*)'", lambda match: f"{match[1]}'{find(match[2]) or match[2]}'", text)
        text = re.sub(r"(?i)(\bimport\s+)'([^']*)'", replace_import, text)
        return re.sub(r"\b(hdfs|s3[an]?|wasbs?|hbase|ivy|jdbc:\w+)://", "file:///none/", text)

    script.directory.mkdir(parents=True, exist_ok=True)
    text = rewrite(text)
    of_macros = re.findall(r"\w+", " ".join(re.findall(r"(?i)\bdefine\s+\w+\s*(\([^)]*\)\s*returns[\w\s,]+)", text)))
    undefined = set(re.findall(r"\$\{?([A-Za-z_]\w*)", text)) - {*re.findall(r"(?i)%(?:declare|default)\s+(\w+)", text), *of_macros}
    script.text = "".join(f"%default {name} 1\n" for name in sorted(undefined)) + text
    script.starts_programs = "`" in script.text + "".join(texts.values())
    for runner in ("tusk", "pig"):
        for name, content in {f"{runner}.pig": script.text, **{f"{runner}-{name}": macros for name, macros in texts.items()}}.items():
            file, content = script.directory / name, content.replace("@RUNNER@", runner)
            if not file.exists() or file.read_bytes() != content.encode():
                file.write_text(content)
                (script.directory / f"{runner}.out").unlink(missing_ok=True)


def collect(root: Path, work: Path, counts: Counter[str]) -> list[Script]:
    scripts, seen = [], {""}
    for path in sorted(path for path in root.rglob("*.pig") if path.is_file()):
        text = read_script(path)
        if (letters := re.sub(r"\s+", "", text)) in seen:
            continue
        seen.add(letters)
        if needs_java(text):
            counts["left out, because they need Java"] += 1
            continue
        scripts.append(Script(str(path.relative_to(root)), work / hashlib.sha256(f"{path}{text}".encode()).hexdigest()[:12]))
        prepare(path, text, root / path.relative_to(root).parts[0], scripts[-1])
    return scripts


def remove_outputs(script: Script, runner: str) -> None:
    for output in script.directory.glob(f"{runner}-output*"):
        shutil.rmtree(output)


def run_tusk(script: Script) -> subprocess.CompletedProcess[str]:
    remove_outputs(script, "tusk")
    return subprocess.run([BIN / "tusk_pig", "-x", "local", *(["-check"] if script.starts_programs else []), "tusk.pig"], cwd=script.directory,
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", timeout=100, check=False)


def printed_by_pig(script: Script) -> list[str]:
    """The last line has the exit code. There is none if Apache Pig has not run the script to its end."""
    path = script.directory / "pig.out"
    lines = path.read_text(errors="replace").splitlines() if path.exists() else []
    return lines if lines and re.fullmatch(r"exit -?\d+", lines[-1]) else []


def rows_of(script: Script, runner: str, printed: list[str]) -> list[str]:
    # The plans that EXPLAIN prints have nothing in common.
    rows = [row for row in printed if row.startswith("(")] if re.search(r"(?im)^\s*explain", script.text) else list(printed)
    for part in script.directory.glob(f"{runner}-output*/part*"):
        rows += [f"{part.parent.name.removeprefix(runner)} {row}" for row in part.read_text(errors="replace").splitlines()]
    return sorted(map(sort_collections, rows))


def compare(expected: list[str], found: list[str]) -> str:
    if expected == found:
        return "equal" if expected else "equal and empty"
    if [NUMBER.sub("", row) for row in expected] != [NUMBER.sub("", row) for row in found]:
        return "different"
    pairs = [(float(a), float(b)) for a, b in zip(NUMBER.findall(" ".join(expected)), NUMBER.findall(" ".join(found)), strict=True) if a != b]
    if all(math.isclose(a, b, rel_tol=1e-13) for a, b in pairs):
        return "equal to 13 digits"
    # Before version 19, Java prints some floats with more digits than they need.
    is_same_float = all(2 ** 24 < a < 1e38 and struct.pack("f", a) == struct.pack("f", min(b, 1e38)) for a, b in pairs)
    return "the same floats in other digits" if is_same_float else "different"


def judge(script: Script, done: subprocess.CompletedProcess[str]) -> tuple[str, str]:
    """Returns the script's category, and what to print about it."""
    printed = printed_by_pig(script)
    pig_fails = bool(printed) and printed[-1] != "exit 0"
    if done.returncode:
        reason = done.stderr.strip().rpartition("tusk pig: ")[2].partition("\n")[0]
        if re.search("tables of a cluster|cannot open|does not exist", reason):
            return "not judged, because they need a table or a file that is missing", reason
        if "not supported" in reason or "no Java" in reason:
            return "refused by name", reason
        return "fail in Tusk and in Apache Pig" if pig_fails else "fail only in Tusk", reason
    if pig_fails:
        return "compiled; Apache Pig fails", printed[-1]
    if not printed:
        return "compiled; not compared", ""
    expected, found = rows_of(script, "pig", printed[:-1]), rows_of(script, "tusk", done.stdout.splitlines())
    outcome = compare(expected, found)
    samples = [sorted(set(rows) - set(others))[:1] for rows, others in ((expected, found), (found, expected))]
    return f"compiled; {outcome}", "" if expected == found else f"Pig: {len(expected)} rows, {samples[0]!s:.150}; Tusk: {len(found)} rows, {samples[1]!s:.150}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path)
    parser.add_argument("work", type=Path, help="a directory for the prepared scripts and their outputs; those of Apache Pig are reused")
    arguments = parser.parse_args()
    counts: Counter[str] = Counter()
    scripts = collect(arguments.directory.resolve(), arguments.work.resolve(), counts)
    if not scripts:
        parser.error(f"{arguments.directory} has no Pig script without Java")
    results = [(script, run_tusk(script)) for script in scripts]
    due = [script for script, done in results if not script.starts_programs and not printed_by_pig(script) and
           (done.returncode or (script.inputs and all(script.inputs) and re.search(r"(?i)\b(dump|store)\s", script.text)))]
    for first in range(0, len(due), SCRIPTS_PER_JVM):
        print(f"Apache Pig has {len(due) - first} scripts left to run", file=sys.stderr, flush=True)
        batch = due[first:first + SCRIPTS_PER_JVM]
        for script in batch:
            remove_outputs(script, "pig")
        record(arguments.work, [str(script.directory / "pig.pig") for script in batch])
    for script, done in results:
        category, detail = judge(script, done)
        counts[category] += 1
        if detail:
            print(f"{script.name} ({script.directory.name}): {category}\n  {detail}")
    print(f"\n{len(scripts)} different scripts without Java, of {len({script.name.partition('/')[0] for script in scripts})} projects")
    for category, count in sorted(counts.items()):
        print(f"{count:5} {category}")
    return 1 if counts["fail only in Tusk"] else 0


if __name__ == "__main__":
    sys.exit(main())
