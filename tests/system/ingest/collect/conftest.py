from collections.abc import Iterator

import pytest
from collector import ingest_cluster
from local_cluster import LocalCluster


@pytest.fixture(scope="module")
def cluster() -> Iterator[LocalCluster]:
    with ingest_cluster() as started:
        yield started
