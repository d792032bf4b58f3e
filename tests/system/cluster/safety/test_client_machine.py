"""What a client makes of its own machine's resolver and disk. The failure sweep fails each of their calls in turn."""
import socket
import subprocess
from pathlib import Path

import pytest
from local_cluster import LocalCluster

pytestmark = pytest.mark.ci


@pytest.fixture(scope="module")
def cluster():
    with LocalCluster("--no-console", nodes=1) as started:
        subprocess.run(["cc", "-shared", "-fPIC", "-o", started.root / "machine.so", Path(__file__).with_name("client_machine.c")], check=True)
        started.tusk("dfs", "-put", "-", "/file", stdin="new\n")
        yield started


def machine(cluster, **variables):
    return {"LD_PRELOAD": str(cluster.root / "machine.so")} | variables


def with_addresses(cluster, *numbers):
    addresses = " ".join(f"{cluster.subnet}.{number}" for number in numbers)
    return machine(cluster, MASTER_ADDRESSES=addresses, TUSK_DFS_NAMENODE_ADDRESS="master.test:8020")


def test_requests_go_to_the_next_address_if_one_refuses(cluster):
    assert cluster.tusk("dfs", "-cat", "/file", env=with_addresses(cluster, 200, 201, 251)) == "new\n"


def test_requests_go_to_the_next_address_if_one_is_silent(cluster):
    # The kernel does not answer for a listener whose queue is full.
    silent = f"{cluster.subnet}.200", 8020
    with socket.create_server(silent, backlog=0), socket.create_connection(silent):
        assert cluster.tusk("dfs", "-cat", "/file", env=with_addresses(cluster, 200, 251)) == "new\n"


def test_the_network_test_goes_to_the_next_address(cluster):
    cluster.tusk("net", "test", "master.test:8020", env=with_addresses(cluster, 200, 251))


def test_a_download_that_fails_at_close_keeps_the_old_file(cluster, tmp_path):
    (tmp_path / "file").write_text("old\n")
    assert "the local disk is full" in cluster.refused("dfs", "-get", "-f", "/file", tmp_path, env=machine(cluster, FULL_DIRECTORY=str(tmp_path)))
    assert {file.name: file.read_text() for file in tmp_path.iterdir()} == {"file": "old\n"}


def test_redirected_output_that_fails_at_close_is_an_error(cluster, tmp_path):
    environment = cluster.environment() | machine(cluster, FULL_DIRECTORY=str(tmp_path))
    with (tmp_path / "output").open("w") as output:
        done = subprocess.run([cluster.program("tusk"), "dfs", "-cat", "/file"], stdout=output, stderr=subprocess.PIPE, text=True, env=environment,
                              timeout=120, check=False)
    assert (done.returncode, done.stderr) == (1, "tusk dfs: cannot close the standard output: Disk quota exceeded\n")
