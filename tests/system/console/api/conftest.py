"""The tests of the console's SQL interface (docs/console/api.md) run on a secured cluster with several users, and on an open one."""
import pytest
from local_cluster import LocalCluster
from sql_client import Client, running_console


@pytest.fixture(scope="module", params=[("--secure",), ()], ids=["secured", "open"])
def cluster(request):
    with LocalCluster(*request.param, nodes=1) as started:
        yield started


@pytest.fixture
def console(cluster):
    """A console with default settings, which ends with the test."""
    with running_console(cluster):
        yield


@pytest.fixture
def ann(cluster, console):
    return Client(cluster, "ann")
