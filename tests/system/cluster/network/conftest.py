import os
from contextlib import closing

import pytest
from five_machines import FiveMachines
from waiting import wait_until


@pytest.fixture(scope="module", autouse=True)
def private_network():
    """These tests make networks and mount a file over /etc/hosts."""
    if not os.environ.get("TUSK_TEST_PRIVATE_NETWORK"):
        pytest.skip("needs the namespaces of tests/system/cluster/network/run")


@pytest.fixture
def cluster(programs, tmp_path, monkeypatch):
    with closing(FiveMachines(programs / "tusk", tmp_path)) as machines:
        monkeypatch.setenv("TUSK_CONF", str(machines.file))
        wait_until(machines.is_whole, "the cluster is whole")
        yield machines
