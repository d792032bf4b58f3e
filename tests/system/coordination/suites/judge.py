"""Reads what a suite of others has reported, and says what differs from what is expected.

usage: judge.py SUITE DIFFERENCES REPORT...
DIFFERENCES has one line a test that does not hold here: its name, and why; with a ~ before the name, it holds now and then. REPORTs are JUnit's XML, which
pytest writes, too. Exit code 1: another test failed, or none ran.
"""
import re
import sys
import xml.etree.ElementTree as xml


def read_differences(path: str) -> dict[str, str]:
    """The reason by the test's name."""
    with open(path, encoding="utf-8") as file:
        lines = [line.split(maxsplit=1) for line in file if line.strip() and not line.startswith("#")]
    return {name: reason.strip() for name, reason in lines}


def read_report(path: str) -> dict[str, str | None]:
    """Why each test of a report failed; None: it did not. Tests that were left out are not there."""
    found: dict[str, str | None] = {}
    for case in xml.parse(path).iter("testcase"):
        if case.find("skipped") is not None:
            continue
        # Kazoo's `kazoo.tests.test_x.Class.test` and Curator's `org.apache.curator.x.Class.test` without their folders; JUnit adds `()` to a method.
        name = ".".join([*case.get("classname", "").split(".")[-1:], re.sub(r"\(.*?\)", "", case.get("name", ""))])
        failure = next((one for kind in ("failure", "error") if (one := case.find(kind)) is not None), None)
        why = None if failure is None else (failure.get("message") or failure.text or "no reason").strip().splitlines()[0][:200]
        found[name] = found.get(name) or why
    return found


def main(suite: str, differences: str, reports: list[str]) -> int:
    reasons = read_differences(differences)
    expected = {name.removeprefix("~"): reason for name, reason in reasons.items()}
    found: dict[str, str | None] = {}
    for report in reports:
        found |= read_report(report)
    failed = {name: why for name, why in found.items() if why is not None and name not in expected}
    for name, why in sorted(failed.items()):
        print(f"FAILED {suite}: {name}: {why}")
    for name in sorted(set(expected) & set(found)):
        if found[name] is None and name in reasons:
            print(f"{suite}: {name} holds, although {differences} says that it does not: {expected[name]}")
    differ = sum(1 for name in expected if found.get(name) is not None)
    print(f"{suite}: {len(found) - differ - len(failed)} passed, {len(failed)} failed" + (f"; {differ} differ as expected" if differ else ""))
    return 1 if failed or not found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2], sys.argv[3:]))
