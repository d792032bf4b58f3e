"""Tables with deletion vectors: deltalake and the gateway find the same rows in them, before and after the gateway has changed some.

No program of Python writes deletion vectors, so these are made here as the Delta protocol describes them; that deltalake reads them shows that they are right.
"""
from __future__ import annotations

import json
import struct
import subprocess
import tempfile
import uuid
import zlib
from decimal import Decimal
from pathlib import Path
from typing import Any, LiteralString

import psycopg
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from checks import database, expect
from deltalake import DeltaTable
from local_cluster import BIN

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("only_tusk", "time_limit")]
TUSK = str(BIN / "tusk")
ROWS = 300_000  # so many that several tasks share a file
DIGITS = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#"
# As lists, as bits and as runs, in both parts of the file.
DELETED = [[1, 4, 70_000], [*range(0, ROWS, 3)], [*range(500, 60_000), *range(80_000, 80_010)]]


def z85(data: bytes) -> str:
    text = ""
    for at in range(0, len(data), 4):
        value = int.from_bytes(data[at : at + 4].ljust(4, b"\0"), "big")
        text += "".join(DIGITS[value // 85**power % 85] for power in range(4, -1, -1))
    return text


def runs_of(values: list[int]) -> list[tuple[int, int]]:
    runs: list[tuple[int, int]] = []
    for value in values:
        if runs and runs[-1][0] + runs[-1][1] + 1 == value:
            runs[-1] = (runs[-1][0], runs[-1][1] + 1)
        else:
            runs.append((value, 0))
    return runs


def bitmap_array(rows: list[int], with_runs: bool) -> bytes:
    containers: dict[int, list[int]] = {}
    for row in rows:
        containers.setdefault(row >> 16, []).append(row & 0xFFFF)
    heads = b"".join(struct.pack("<HH", key, len(values) - 1) for key, values in containers.items())
    bodies = []
    for values in containers.values():
        if with_runs:
            runs = runs_of(values)
            bodies.append(struct.pack("<H", len(runs)) + b"".join(struct.pack("<HH", *one) for one in runs))
        elif len(values) <= 4096:
            bodies.append(struct.pack(f"<{len(values)}H", *values))
        else:
            bodies.append(sum(1 << value for value in values).to_bytes(8192, "little"))
    if with_runs:
        bitmap = struct.pack("<I", 12347 | len(containers) - 1 << 16) + bytes([(1 << len(containers)) - 1]) + heads
    else:
        begin = 8 + 8 * len(containers)
        offsets = [begin + sum(map(len, bodies[:number])) for number in range(len(bodies))]
        bitmap = struct.pack("<II", 12346, len(containers)) + heads + struct.pack(f"<{len(offsets)}I", *offsets)
    return struct.pack("<IQI", 1681511377, 1, 0) + bitmap + b"".join(bodies)


def describe(folder: Path, number: int, rows: list[int]) -> dict[str, Any]:
    """Inline, in a file with a relative path, and in one with an absolute path."""
    data = bitmap_array(rows, with_runs=number == 2)
    found = {"sizeInBytes": len(data), "cardinality": len(rows)}
    if number == 0:
        return found | {"storageType": "i", "pathOrInlineDv": z85(data)}
    name = uuid.UUID(int=number)
    place = folder / ("ab" if number == 1 else "")
    place.mkdir(exist_ok=True)
    path = place / f"deletion_vector_{name}.bin"
    path.write_bytes(b"\1" + struct.pack(">I", len(data)) + data + struct.pack(">I", zlib.crc32(data)))
    where = {"storageType": "u", "pathOrInlineDv": "ab" + z85(name.bytes)} if number == 1 else {"storageType": "p", "pathOrInlineDv": f"file://{path}"}
    return found | where | {"offset": 1}


def make(folder: Path) -> None:
    (folder / "_delta_log").mkdir(parents=True)
    columns: list[dict[str, Any]] = [{"name": name, "type": "long", "nullable": True, "metadata": {}} for name in ("part", "row")]
    actions: list[dict[str, Any]] = [
        {"protocol": {"minReaderVersion": 3, "minWriterVersion": 7, "readerFeatures": ["deletionVectors"], "writerFeatures": ["deletionVectors"]}},
        {"metaData": {"id": str(uuid.UUID(int=9)), "format": {"provider": "parquet", "options": {}}, "schemaString": json.dumps({"type": "struct", "fields": columns}),
                      "partitionColumns": [], "configuration": {"delta.enableDeletionVectors": "true"}}},
    ]
    for number, rows in enumerate(DELETED):
        path = folder / f"{number}.parquet"
        pq.write_table(pa.table({"part": pa.array([number] * ROWS, pa.int64()), "row": pa.array(range(ROWS), pa.int64())}), path, row_group_size=30_000)
        actions.append({"add": {"path": path.name, "partitionValues": {}, "size": path.stat().st_size, "modificationTime": 1, "dataChange": True,
                                "stats": json.dumps({"numRecords": ROWS}), "deletionVector": describe(folder, number, rows)}})
    (folder / "_delta_log" / f"{0:020}.json").write_text("".join(json.dumps(action) + "\n" for action in actions))


def dfs(*words: str) -> None:
    subprocess.run([TUSK, "dfs", *words], check=True, capture_output=True, text=True)


def theirs(folder: Path) -> list[tuple[int, int, int]]:
    """How many rows each part has, and their sum."""
    table = DeltaTable(folder).to_pyarrow_table(engine="datafusion")
    found = table.group_by("part").aggregate([("row", "count"), ("row", "sum")]).to_pylist()
    return sorted((one["part"], one["row_count"], one["row_sum"]) for one in found)


OURS: LiteralString = "SELECT part, count(*), sum(row)::bigint FROM vectors GROUP BY part ORDER BY part"


def test_deletion_vectors_hide_the_same_rows() -> None:
    left = [set(range(ROWS)) - set(rows) for rows in DELETED]
    expected = [(number, len(rows), sum(rows)) for number, rows in enumerate(left)]
    with tempfile.TemporaryDirectory() as work, psycopg.connect(dbname=database(), autocommit=True, connect_timeout=20) as connection:
        folder = Path(work) / "vectors"
        make(folder)
        expect("rows that deltalake reads", theirs(folder), expected)

        # The absolute URI has to name the copy in the DFS.
        log = folder / "_delta_log" / f"{0:020}.json"
        log.write_text(log.read_text().replace("file://", "hdfs://"))
        dfs("-mkdir", "-p", str(folder.parent))
        dfs("-put", str(folder), str(folder))
        connection.execute(f"CREATE TABLE vectors () WITH (location = 'dfs://{folder}')")
        for mode in ("interactive", "batch"):
            connection.execute(f"SET tusk.mode = {mode}")
            expect(f"rows that the gateway reads, {mode}", connection.execute(OURS).fetchall(), expected)
            expect(f"all of them, {mode}", connection.execute("SELECT count(*) FROM vectors").fetchone(), (sum(map(len, left)),))
        connection.execute("RESET tusk.mode")

        expect("deleted", connection.execute("DELETE FROM vectors WHERE part = 0 AND row < 10").rowcount, 8)
        expect("updated", connection.execute("UPDATE vectors SET row = -row WHERE part = 2 AND row >= 80000").rowcount, ROWS - 80_010)
        changed = connection.execute(OURS).fetchall()
        expect("counts", [one[1] for one in changed], [expected[0][1] - 8, expected[1][1], expected[2][1]])
        dfs("-get", str(folder), str(Path(work) / "back"))
        expect("rows that deltalake reads of what the gateway has changed", theirs(Path(work) / "back"), changed)
        connection.execute("DROP TABLE vectors")
        dfs("-rm", "-r", "-skipTrash", str(folder))


def test_scales_and_void_columns_do_not_disturb_other_readers() -> None:
    with tempfile.TemporaryDirectory() as work, psycopg.connect(dbname=database(), autocommit=True) as connection:
        folder = Path(work, "shared")
        connection.execute(f"CREATE TABLE shared (p numeric) WITH (location = '{folder}'); INSERT INTO shared VALUES (1.50), (2)")
        dfs("-get", str(folder), work)
        expect("rows", DeltaTable(folder).to_pyarrow_table(filters=[("p", "<", Decimal(2))]).to_pylist(), [{"p": Decimal("1.5")}])
        action = next(json.loads(line) for line in (folder / f"_delta_log/{0:020}.json").read_text().splitlines() if '"metaData"' in line)
        schema = json.loads(action["metaData"]["schemaString"])
        schema["fields"].append({"name": "nothing", "type": "void", "nullable": True, "metadata": {}})
        action["metaData"]["schemaString"] = json.dumps(schema)
        commit = folder / f"_delta_log/{1:020}.json"
        commit.write_text(json.dumps(action))
        dfs("-put", str(commit), str(commit))
        connection.execute("INSERT INTO shared (p) VALUES (3)")
        dfs("-get", str(folder), f"{work}/later")
        expect("void in files", ["nothing" in pq.read_schema(file).names for file in Path(work, "later").glob("*.parquet")], [False, False])
        connection.execute("DROP TABLE shared")
