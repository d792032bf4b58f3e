"""The number of a shuffle's segments follows the data and the slots, not the number of splits."""

import collections
import json
import re
import urllib.request

import pytest
from local_cluster import BIN
from waiting import wait_until

pytestmark = pytest.mark.ci
REDUCERS, SLOTS = 50, 2


def sent_segments(cluster):
    with urllib.request.urlopen(cluster.processes()["node1/tasktracker"]["url"] + "/metrics", timeout=30) as page:
        return int(re.search(rb"^tusk_tasktracker_shuffle_sent_segments (\d+)$", page.read(), re.MULTILINE)[1])


@pytest.mark.parametrize(("segment_bytes", "fewest_maps", "most_maps"), [("0", 200, 200), ("256k", 1, 5 * SLOTS)])
def test_each_map_task_sends_one_segment_to_each_reducer(start_cluster, segment_bytes, fewest_maps, most_maps):
    cluster = start_cluster("--no-console", "--set", f"mapreduce.map_slots={SLOTS}", nodes=1)
    # These are 200 splits of 16 KiB, and each has words for all reducers.
    words = [f"{number * 7919 % 50_000:07}" for number in range(200 * 2048)]
    cluster.tusk("dfs", "-put", "-", "/in", stdin="".join(f"{word}\n" for word in words))
    cluster.output(BIN / "wordcount", "/in", "/out", "--reduces", str(REDUCERS), "--set", "mapreduce.split_bytes=16k",
                   "--set", f"mapreduce.segment_bytes={segment_bytes}")
    maps = json.loads(cluster.tusk("job", "list", "--all", "--json"))[0]["maps"]
    assert fewest_maps <= maps <= most_maps
    wait_until(lambda: sent_segments(cluster) >= maps * REDUCERS, "the metric has all segments")
    # A speculative attempt of a reducer fetches its segments again.
    assert sent_segments(cluster) < 1.5 * maps * REDUCERS
    expected = [f"{word}\t{count}" for word, count in collections.Counter(words).items()]
    assert sorted(cluster.tusk("dfs", "-cat", "/out/part-*").splitlines()) == sorted(expected)
