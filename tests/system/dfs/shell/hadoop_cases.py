"""Runs the test cases of Hadoop's shell, as its CLITestHelper does, with Tusk's command.

A case holds when the output of its last command fits all its comparators. expected_differences.toml names the others, with the reason; one that is
listed and holds is told too. Exit code 1 if anything is other than expected.
"""
import argparse
import os
import re
import subprocess
import sys
import time
import tomllib
import xml.etree.ElementTree as ET
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from glob import glob
from pathlib import Path

import maven
from local_cluster import LocalCluster

SOURCES = "org.apache.hadoop:hadoop-hdfs:3.4.1:test-sources"
FILES = ("testHDFSConf.xml", "testAclCLIWithPosixAclInheritance.xml", "testXAttrConf.xml", "testDeleteConf.xml")
WORD = re.compile(r"""'([^']*)'|"([^"]*)"|(\S+)""")
LINE_ENDS = re.compile(r"[\n\r]+")


def lines(output: str) -> list[str]:
    """Errors also without the advice at their end: "...: File exists; use -f to replace it"."""
    whole = [line for line in LINE_ENDS.split(output) if line]
    return whole + [line.split("; ")[0] for line in whole if "; " in line]


# Whether an output is the expected one. Java's patterns that occur here mean the same in Python.
COMPARATORS: dict[str, Callable[[str, str], bool]] = {
    "ExactComparator": lambda output, expected: output == expected,
    "ExactLineComparator": lambda output, expected: expected in lines(output),
    "SubstringComparator": lambda output, expected: expected in output,
    "TokenComparator": lambda output, expected: all(token in output for token in re.split(r"[,\n\r]+", expected)),
    "RegexpComparator": lambda output, expected: any(re.fullmatch(expected, line) for line in lines(output)),
    "RegexpAcrossOutputComparator": lambda output, expected: re.search(expected, output) is not None,
}


@dataclass
class Case:
    name: str
    commands: list[list[str]] = field(default_factory=list)
    cleanup: list[list[str]] = field(default_factory=list)
    comparators: list[tuple[str, str, int | None]] = field(default_factory=list)


class Shell:
    """Runs commands, and knows what the words NAMENODE, CLITEST_DATA and USERNAME of the cases stand for."""

    def __init__(self, cluster: LocalCluster, data: Path) -> None:
        self.cluster = cluster
        self.names = {"NAMENODE": f"hdfs://{cluster.setting('dfs.namenode_address')}", "CLITEST_DATA": f"file:{data.resolve()}", "USERNAME": os.environ.get("USER", "root"), "#LF#": "\n"}

    def expand(self, text: str) -> str:
        for name, value in self.names.items():
            text = text.replace(name, value)
        return text

    def run(self, words: list[str]) -> tuple[str, int]:
        ended = subprocess.run([self.cluster.program("tusk"), *words], cwd=self.cluster.scratch, env=self.cluster.environment(),
                               stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return ended.stdout.decode("utf-8", "replace"), ended.returncode


def commands_of(shell: Shell, element: ET.Element | None) -> Iterator[list[str]]:
    for command in element if element is not None else ():
        program = "dfsadmin" if command.tag == "dfs-admin-command" else "dfs"
        words = [next(group for group in match.groups() if group is not None) for match in WORD.finditer(command.text or "")]
        if words:
            yield [program, *map(shell.expand, words)]


def cases_of(shell: Shell, file: Path) -> Iterator[Case]:
    seen: Counter[str] = Counter()
    for test in ET.parse(file).getroot().iter("test"):
        name = " ".join((test.findtext("description") or "").split())
        seen[name] += 1
        case = Case(name if seen[name] == 1 else f"{name} ({seen[name]})")
        case.commands.extend(commands_of(shell, test.find("test-commands")))
        case.cleanup.extend(commands_of(shell, test.find("cleanup-commands")))
        for comparator in test.iter("comparator"):
            code = comparator.findtext("expected-exit-code")
            expected = shell.expand(comparator.findtext("expected-output") or "")
            case.comparators.append((comparator.findtext("type") or "", expected, None if code is None else int(code)))
        yield case


def differences(shell: Shell, case: Case) -> list[str]:
    """What did not fit; empty when the case holds."""
    output, code = "", 0
    for command in case.commands:
        output, code = shell.run(command)
    found = []
    for kind, expected, expected_code in case.comparators:
        if not COMPARATORS[kind](output, expected):
            found.append(f"{kind}: {expected}")
        if expected_code is not None and code != expected_code:
            found.append(f"exit code {expected_code}, not {code}")
    for command in case.cleanup:
        shell.run(command)
    if found:
        found += [f"after: {' '.join(command)}" for command in case.commands] + [f"output: {line}" for line in output.splitlines()[:12]]
    return found


def run_cases(shell: Shell, cases: Path, arguments: argparse.Namespace) -> int:
    expected = tomllib.loads((Path(__file__).parent / "expected_differences.toml").read_text(encoding="utf-8"))
    begin, held, differing, wrong = time.monotonic(), 0, 0, 0
    for file in FILES:
        reasons = {name: why for why, names in expected.get(file, {}).items() for name in names}
        for case in cases_of(shell, cases / file):
            if not re.search(arguments.filter, case.name):
                continue
            found, reason = differences(shell, case), reasons.get(case.name)
            held += not found
            differing += bool(found) and reason is not None
            if found and (reason is None or arguments.verbose):
                print(f"{file}: {case.name}" + (f" (expected: {reason})" if reason else ""), *found, sep="\n    ")
            if bool(found) == (reason is None):
                wrong += 1
                if not found:
                    print(f"{file}: {case.name}\n    holds now; take it out of expected_differences.toml")
    print(f"Hadoop's shell cases: {held} hold, {differing} differ as expected, in {time.monotonic() - begin:.0f} s")
    print(f"{held + differing} passed, {wrong} failed")
    return 1 if wrong or not held + differing else 0


def unpack_cases(directory: Path) -> None:
    [jar] = glob(maven.libraries("hdfs-test-sources-3.4.1", SOURCES) + ".jar")
    with zipfile.ZipFile(jar) as archive:
        archive.extractall(directory, [name for name in archive.namelist() if re.fullmatch(r"test[^/]*\.xml|data.*", name)])


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/system/dfs/shell/run", description="Runs the test cases of Hadoop's shell with Tusk's command.")
    parser.add_argument("--filter", default="", help="only cases whose name matches")
    parser.add_argument("--verbose", action="store_true", help="also what was found where a case differs as expected")
    arguments = parser.parse_args()
    cases = maven.cached("hadoop-shell-cases", SOURCES, unpack_cases)
    with LocalCluster("--set", "dfs.replication=1", nodes=2) as cluster:
        return run_cases(Shell(cluster, cases), cases, arguments)


if __name__ == "__main__":
    sys.exit(main())
