"""Runs the statements of this directory with `tusk hive` and compares the output with that of Apache Hive.

A record is a statement, a line `----` and the output, or a statement and the line `---- error`. Blank lines separate records.
"""
import re
from pathlib import Path

import pytest
from local_cluster import LocalCluster

RECORDS = Path(__file__).parent
FILES = [pytest.param(path, id=path.name, marks=[pytest.mark.ci] if path.stem in ("functions", "overwrite") else [])
         for path in sorted(RECORDS.glob("*.test"))]
pytestmark = pytest.mark.cluster(nodes=1)


def as_tusk_prints(statement: str, output: str) -> str:
    """Applies the differences in output that docs/sql/hive.md lists."""
    if statement.startswith("MSCK"):
        return ""
    if statement.startswith("DESCRIBE"):
        return "\n".join("\t".join(field.strip() for field in line.split("\t")) for line in output.split("\n"))
    return output.replace("\t__HIVE_DEFAULT_PARTITION__", "\tNULL")


@pytest.mark.parametrize("path", FILES)
def test_file(cluster: LocalCluster, path: Path) -> None:
    cluster.tusk("hive", "-S", "-e", f"CREATE DATABASE test_{path.stem}")
    failures = []
    session = f"USE test_{path.stem};"
    for record in re.split(r"\n\n(?=[A-Z]+ )", path.read_text().strip("\n"))[1:]:
        statement, _, answer = record.partition("\n----")
        result = cluster.run("tusk", "hive", "-S", "-d", f"dir=/{path.stem}", "-d", f"local={RECORDS / 'data'}", "-e", session + statement)
        expected = as_tusk_prints(statement, answer.removeprefix("\n"))
        passed = result.returncode == 2 if answer == " error" else result.returncode == 0 and result.stdout.removesuffix("\n") == expected
        if not passed:
            failures.append(f"{statement}\n  Hive: {expected!r}\n  Tusk: {result.stdout!r} {result.stderr}")
        if statement.startswith(("USE ", "SET ")):
            session += statement + ";"
    if failures:
        pytest.fail("\n".join(failures), pytrace=False)
