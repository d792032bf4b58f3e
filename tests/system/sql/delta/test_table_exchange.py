"""Tables that deltalake and the SQL gateway's library have written, read by the other one."""

import datetime as dt
import decimal
import json
import subprocess
import sys
from pathlib import Path
from typing import Any
from urllib.parse import unquote_to_bytes

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from deltalake import DeltaTable, write_deltalake
from local_cluster import BIN

pytestmark = pytest.mark.ci
CONVERTER = f"{sys.executable} {Path(__file__).with_name('checkpoint.py').resolve()}"


def exchange(table: Path, commits: list[list[dict[str, Any]]] | None = None, version: int | None = None) -> dict[str, Any]:
    """What our library finds in a table, after it has added these commits."""
    text = "\n".join("".join(json.dumps(action) + "\n" for action in commit) for commit in commits or [])
    words = [str(BIN / "table_exchange"), str(table), CONVERTER] + ([] if version is None else [str(version)])
    done = subprocess.run(words, input=text, capture_output=True, text=True, timeout=100, check=False)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def expect_same(table: Path, version: int | None = None) -> None:
    theirs = DeltaTable(table, version=version)
    ours = exchange(table, version=version)
    assert ours["version"] == theirs.version(), (ours["version"], theirs.version())
    assert json.loads(ours["schema"]) == json.loads(theirs.schema().to_json())
    assert ours["configuration"] == theirs.metadata().configuration
    assert (ours["reader"], ours["writer"]) == (theirs.protocol().min_reader_version, theirs.protocol().min_writer_version)
    names = {Path(file["path"]).name for file in ours["files"]}
    assert names == {Path(uri).name for uri in theirs.file_uris()}
    columns = theirs.metadata().partition_columns
    adds = pa.table(theirs.get_add_actions(flatten=True)).to_pylist()
    for file, add in zip(ours["files"], sorted(adds, key=lambda add: unquote_to_bytes(add["path"])), strict=True):
        assert (table / file["path"]).stat().st_size == file["size"]
        for column in columns:
            value = add[f"partition.{column}"]
            assert file["partition"].get(column) == (None if value is None else str(value)), (file, add)
        assert json.loads(file["stats"])["numRecords"] == add["num_records"]


def many_types() -> pa.Table:
    time = dt.datetime(2024, 1, 1, 12, 0, 0, 123456, tzinfo=dt.UTC)
    return pa.table(
        {
            "a": pa.array([1, 2, 3, 4], pa.int64()),
            "p": ["x y", "ü%/=:+", None, "__"],
            "d": [dt.date(2024, 1, 1)] * 4,
            "t": pa.array([time] * 4, pa.timestamp("us", "UTC")),
            "f": [1.5, float("nan"), 2.5, 0.0],
            "l": [[1], [2], None, []],
            "s": [{"x": 1, "y": [{"z": "b"}]}] * 4,
            "m": pa.array([[("k", 1)]] * 4, pa.map_(pa.string(), pa.int32())),
            "n": pa.array([decimal.Decimal("12345678901234567890.25")] * 4, pa.decimal128(38, 2)),
            "b": [True, False, None, True],
        }
    )


def test_what_deltalake_has_written_is_read_the_same(tmp_path: Path) -> None:
    table = tmp_path / "theirs"
    write_deltalake(table, many_types(), partition_by=["p", "d"])
    for _ in range(12):
        write_deltalake(table, many_types(), mode="append")
    DeltaTable(table).delete("a = 2")
    expect_same(table)
    DeltaTable(table).create_checkpoint()
    DeltaTable(table).alter.add_constraint({"positive": "a > 0"})
    DeltaTable(table).optimize.compact()
    for version in (None, 0, 7, 13, 14):
        expect_same(table, version)
    local_times = tmp_path / "local_times"
    write_deltalake(local_times, pa.table({"t": pa.array([dt.datetime(2024, 1, 1)], pa.timestamp("us"))}))
    expect_same(local_times)


def data_file(table: Path, number: int, partition: str | None) -> dict[str, Any]:
    """A data file of one row, and the action that adds it."""
    name = f"p={number} %ü/part-{number}.parquet"
    (table / name).parent.mkdir(parents=True, exist_ok=True)
    pq.write_table(pa.table({"a": pa.array([number], pa.int64())}), table / name)
    return {
        "path": name.replace("%", "%25"),
        "partitionValues": {"p": partition},
        "size": (table / name).stat().st_size,
        "modificationTime": 1,
        "dataChange": True,
        "stats": json.dumps({"numRecords": 1, "minValues": {"a": number}, "maxValues": {"a": number}, "nullCount": {"a": 0}}),
    }


def rows_of(table: Path, version: int | None = None) -> list[tuple[int, Any]]:
    rows = DeltaTable(table, version=version).to_pyarrow_table(engine="datafusion").to_pylist()
    return sorted((row["a"], row["p"]) for row in rows)


def metadata_of(partition_type: str, configuration: dict[str, str]) -> dict[str, Any]:
    """Of a table of a number and a column that divides it."""
    columns = [{"name": name, "type": kind, "nullable": True, "metadata": {}} for name, kind in (("a", "long"), ("p", partition_type))]
    return {
        "id": "6f1e6f0c-0000-4000-8000-000000000001",
        "format": {"provider": "parquet", "options": {}},
        "schemaString": json.dumps({"type": "struct", "fields": columns}),
        "partitionColumns": ["p"],
        "configuration": configuration,
    }


def test_deltalake_reads_our_partitions(tmp_path: Path) -> None:
    """Values that the gateway hands over as SQL writes them."""
    time = dt.datetime(2024, 1, 1, 11, 30, 0, 500, tzinfo=dt.UTC)
    cases = {
        "timestamp": ("2024-01-01 12:30:00.0005+01", time),
        "timestamp_ntz": ("2024-01-01 11:30:00.0005", time.replace(tzinfo=None)),
        "date": ("2024-02-29", dt.date(2024, 2, 29)),
        "boolean": ("true", True),
        "decimal(10,2)": ("-1.50", decimal.Decimal("-1.50")),
        "double": ("1.5", 1.5),
    }
    for kind, (text, value) in cases.items():
        table = tmp_path / kind
        exchange(table, [[{"metaData": metadata_of(kind, {})}], [{"add": data_file(table, 1, text)}]])
        assert rows_of(table) == [(1, value)], (kind, rows_of(table))


def test_deltalake_reads_and_continues_what_we_have_written(tmp_path: Path) -> None:
    table = tmp_path / "ours"
    metadata = metadata_of("string", {"delta.constraints.positive": "a > 0"})
    partitions = ["x", "a b", 'ü"\\', None]
    adds = [data_file(table, number, partitions[number % 4]) for number in range(1, 16)]
    expected = [(number, partitions[number % 4]) for number in range(1, 16)]
    exchange(table, [[{"commitInfo": {"operation": "CREATE TABLE"}}, {"metaData": metadata}], *([{"add": add}] for add in adds)])
    (table / "_delta_log" / ".tusk-0000000000000001").write_text("left by a dead writer")
    assert (table / "_delta_log" / f"{10:020}.checkpoint.parquet").exists()
    assert rows_of(table) == expected
    assert rows_of(table, 4) == expected[:4]
    exchange(table, [[{"remove": {"path": adds[2]["path"]}}]])
    del expected[2]
    assert rows_of(table) == expected
    for version in range(10):  # so that it is read from the checkpoint
        (table / "_delta_log" / f"{version:020}.json").unlink()
    assert rows_of(table) == expected
    history = next(iter(DeltaTable(table).history(1)))
    assert history["userName"] == "ann", history

    # Both in turn, and deltalake makes a checkpoint of what we have written.
    write_deltalake(table, pa.table({"a": pa.array([99], pa.int64()), "p": ["x"]}), mode="append")
    DeltaTable(table).create_checkpoint()
    exchange(table, [[{"add": data_file(table, 100, "x")}]])
    assert rows_of(table) == [*expected, (99, "x"), (100, "x")]
    expect_same(table)
