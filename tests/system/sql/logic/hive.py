"""Runs the statements in tests/system/sql/hive with `tusk hive` and compares the output with that of Apache Hive. Then runs hive_checks.py.

A record is a statement, a line `----` and the output, or a statement and the line `---- error`. Blank lines separate records.
"""
import argparse
import os
import re
import subprocess
import sys
import traceback
from pathlib import Path

import hive_checks
import selection
from local_cluster import BIN, ROOT, LocalCluster

RECORDS = ROOT / "tests/system/sql/hive"


def as_tusk_prints(statement: str, output: str) -> str:
    """Applies the differences in output that docs/sql/hive.md lists."""
    if statement.startswith("MSCK"):
        return ""
    if statement.startswith("DESCRIBE"):
        return "\n".join("\t".join(field.strip() for field in line.split("\t")) for line in output.split("\n"))
    return output.replace("\t__HIVE_DEFAULT_PARTITION__", "\tNULL")


def run_records(cluster: LocalCluster, path: Path) -> list[bool]:
    outcomes = []
    session = ""
    for record in re.split(r"\n\n(?=[A-Z]+ )", path.read_text().strip("\n"))[1:]:
        statement, _, answer = record.partition("\n----")
        result = cluster.run("tusk", "hive", "-S", "-d", f"dir=/{path.stem}", "-d", f"local={RECORDS / 'data'}", "-e", session + statement)
        expected = as_tusk_prints(statement, answer.removeprefix("\n"))
        passed = result.returncode == 2 if answer == " error" else result.returncode == 0 and result.stdout.removesuffix("\n") == expected
        if not passed:
            print(f"FAILED {path.name}: {statement}\n  Hive: {expected!r}\n  Tusk: {result.stdout!r} {result.stderr}")
        if statement.startswith(("USE ", "SET ")):
            session += statement + ";"
        outcomes.append(passed)
    return outcomes


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("names", nargs="*", default=[""])
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--subnet", default="127.0.15")
    options = parser.parse_args()
    checks = hive_checks.QUICK + ([] if options.quick else hive_checks.SLOW)
    selection.require_matches(options.names, [path.name for path in RECORDS.glob("*.test")] + [check.__name__ for check in checks])
    binaries = os.environ.get("TUSK_BIN")
    if not binaries:
        subprocess.run([ROOT / "cluster/build", "release", "tusk", "sql_programs"], check=True, stdout=subprocess.DEVNULL)
    outcomes = []
    with LocalCluster(nodes=1, subnet=options.subnet, binaries=Path(binaries or BIN)) as cluster:
        for path in sorted(RECORDS.glob("*.test")):
            if any(name in path.name for name in options.names):
                outcomes += run_records(cluster, path)
        for check in checks:
            if not any(name in check.__name__ for name in options.names):
                continue
            try:
                hive_checks.run(check, cluster, Path(binaries or BIN))
                outcomes.append(True)
            except Exception:  # noqa: BLE001
                print(f"FAILED {check.__name__}\n{traceback.format_exc(limit=-3)}")
                outcomes.append(False)
    print(f"{sum(outcomes)} passed, {outcomes.count(False)} failed")
    return 0 if outcomes and all(outcomes) else 1


if __name__ == "__main__":
    sys.exit(main())
