#!/usr/bin/env python3
"""Makes the counts of cases in docs/conformance.md, and the lists of what differs, from the report of a run of conformance_integration_test.

usage: table.py REPORT.xml            writes the table into docs/conformance.md
       table.py REPORT.xml --check    exit code 1 when the document's table is another one
"""
import re
import sys
import xml.etree.ElementTree as ET
from pathlib import Path

DOORS = {"Cpp": "C++", "WebHDFS": "WebHDFS", "C": "libhdfs", "FUSE": "Mount"}
DOCUMENT = Path(__file__).resolve().parents[3] / "docs/conformance.md"
BEGIN, END = "<!-- the table: made by tests/integration/conformance/table.py -->\n", "<!-- its end -->\n"


def sentence(name):
    """AFileIsNotReplaced -> a file is not replaced"""
    return re.sub(r"(?<!^)(?=[A-Z])", " ", name).lower()


def difference(case):
    """how one case differs through one door, and why; nothing where it holds"""
    if case.find("failure") is not None:
        return "fails"
    skipped = case.find("skipped")
    if skipped is not None:
        lines = skipped.get("message", "").strip().splitlines()
        return lines[-1] if lines else "skipped"
    for prop in case.iter("property"):
        if prop.get("name") == "difference":
            return "another error: " + prop.get("value")
    return ""


def table(report):
    suites = {}  # suite -> case -> door -> difference
    for case in ET.parse(report).getroot().iter("testcase"):
        suite = case.get("classname").split("/")[-1]
        name, door = case.get("name").split("/")
        suites.setdefault(suite, {}).setdefault(sentence(name), {})[door] = difference(case)
    text = "Cases: " + ", ".join(f"{suite} {len(cases)}" for suite, cases in suites.items()) + ".\n"
    for door, title in DOORS.items():
        reasons = {}  # reason -> suite -> cases
        for suite, cases in suites.items():
            for name, doors in cases.items():
                why = doors.get(door, "not run")
                if why:
                    reasons.setdefault(why, {}).setdefault(suite, []).append(name)
        if reasons:
            text += f"\n### {title}\n\n"
        for why, found in reasons.items():
            which = [f"all of {suite}" if len(names) == len(suites[suite]) else f"{suite}: {', '.join(names)}" for suite, names in found.items()]
            text += f"- {'; '.join(which)} (*{why}*)\n"
    return text


def main():
    made = BEGIN + table(sys.argv[1]) + END
    document = DOCUMENT.read_text(encoding="utf-8")
    begin, end = document.index(BEGIN), document.index(END) + len(END)
    if "--check" in sys.argv:
        if document[begin:end] == made:
            return 0
        print(f"{DOCUMENT.name} does not show what the suite has found; run {sys.argv[0]} {sys.argv[1]} and look at the difference")
        return 1
    DOCUMENT.write_text(document[:begin] + made + document[end:], encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
