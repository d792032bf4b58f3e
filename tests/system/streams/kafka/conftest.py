from collections.abc import Iterator
from contextlib import closing

import pytest
from kafka_servers import Broker, Topics
from local_cluster import LocalCluster


@pytest.fixture(scope="module")
def broker(cluster: LocalCluster) -> Iterator[Broker]:
    server = Broker(cluster.scratch, f"{cluster.subnet}.200")
    try:
        server.start()
        yield server
    finally:
        server.kill()


@pytest.fixture(scope="module")
def topics(cluster: LocalCluster, broker: Broker) -> Iterator[Topics]:
    with closing(Topics(cluster.scratch, broker.address)) as client:
        yield client
