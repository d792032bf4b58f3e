"""Each module gets a cluster with a server of `tusk ingest`, and each test a Site."""
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

sys.path.append(str(Path(__file__).parents[1]))
from ingest_server import Server
from local_cluster import LocalCluster, set_flags
from place import Site

SETTINGS = {"dfs.heartbeat_interval": "200ms"}  # a NameNode that was killed is soon back
# Every client is given its address and no credentials. Should one look for Google's all the same, it asks no metadata server.
ENVIRONMENT = {"NO_GCE_CHECK": "true", "METADATA_SERVER_DETECTION": "none", "GOOGLE_CLOUD_DISABLE_DIRECT_PATH": "true", "GOOGLE_CLOUD_PROJECT": "tests",
               "GRPC_VERBOSITY": "NONE", "GRPC_ENABLE_FORK_SUPPORT": "0"}


@pytest.fixture(scope="module")
def server(request: pytest.FixtureRequest) -> Iterator[Server]:
    mark = request.node.get_closest_marker("cluster") or pytest.mark.cluster.mark
    with pytest.MonkeyPatch.context() as patch, LocalCluster(*mark.args, *set_flags(SETTINGS), **mark.kwargs) as cluster:
        for name, value in ENVIRONMENT.items():
            patch.setenv(name, value)
        with Server(cluster, 253) as started:
            yield started
        cluster.stop()


@pytest.fixture
def site(server: Server) -> Iterator[Site]:
    if not server.running():
        server.start()
    with Site(server.cluster, server) as opened:
        yield opened
    assert server.running(), f"the server has ended with {server.process.returncode}: {server.last_words()}"
