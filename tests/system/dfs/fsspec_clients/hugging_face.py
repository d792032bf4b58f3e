"""Hugging Face's `datasets` reads and writes dfs://. It runs offline, where it loads remote files only as streams."""

import multiprocessing

import datasets
import pytest

IDS = list(range(500))


def ids_of(rows):
    return [row["id"] for row in rows]


@pytest.mark.parametrize("kind", ["parquet", "json", "csv"])
def test_files_are_written_and_loaded(directory, kind):
    for part, ids in enumerate([IDS[:200], IDS[200:]]):
        getattr(datasets.Dataset.from_dict({"id": ids}), f"to_{kind}")(f"dfs://{directory}/{part}.{kind}")
    rows = datasets.load_dataset(kind, data_files=f"dfs://{directory}/*.{kind}", split="train", streaming=True)
    assert ids_of(rows) == IDS
    with multiprocessing.get_context("fork").Pool(2) as workers:
        assert workers.map_async(ids_of, [rows.shard(2, 0), rows.shard(2, 1)]).get(60) == [IDS[:200], IDS[200:]]


def test_a_data_set_is_saved_and_loaded(directory):
    datasets.Dataset.from_dict({"id": IDS}).save_to_disk(f"dfs://{directory}/saved")
    assert ids_of(datasets.load_from_disk(f"dfs://{directory}/saved")) == IDS
