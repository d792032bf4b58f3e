"""dfs:// and libhdfs under third-party packages. The other files here are tests too, which run in environments with these packages."""

import re
import subprocess
from pathlib import Path

import pytest
from local_cluster import ROOT, set_flags

HERE = Path(__file__).resolve().parent
ENVIRONMENTS = {"fsspec": (), "datasets": ("datasets",)}
pytestmark = pytest.mark.cluster("--secure", *set_flags({"dfs.replication": "1", "dfs.block_size": "1m"}), nodes=1)


def passes(cluster, environment, file, **variables):
    tools = ROOT / "build/fsspec-clients" / environment
    subprocess.run([ROOT / "tests/harness/python_tools", tools, "pytest", "cloudpickle", "fsspec", "pyarrow", *ENVIRONMENTS[environment]], check=True)
    cluster.tusk("dfs", "-mkdir", "-p", "/user/ann")
    cluster.tusk("dfs", "-chown", "ann", "/user/ann")
    printed = cluster.output(tools / "bin/python", "-m", "pytest", "-q", "--tb=short", "-p", "no:cacheprovider", "-p", "dfs_fixtures", HERE / file,
                             user="ann", env={"PYTHONPATH": f"{HERE}:{ROOT / 'python'}", **variables}, timeout=900)
    print(printed)
    assert re.search(r"(?m)^\d+ passed(, \d+ warnings?)? in ", printed)


@pytest.mark.ci
def test_the_abstract_tests_of_fsspec(cluster):
    passes(cluster, "fsspec", "abstract_suite.py")


@pytest.mark.ci
def test_paths_and_connections(cluster):
    passes(cluster, "fsspec", "paths_and_connections.py")


@pytest.mark.ci
@pytest.mark.parametrize("local_reads", ["true", "false"])
def test_forked_children(cluster, local_reads):
    passes(cluster, "fsspec", "forked_children.py", TUSK_DFS_LOCAL_READS=local_reads)


def test_hugging_face_datasets(cluster, tmp_path):
    passes(cluster, "datasets", "hugging_face.py", HF_HOME=str(tmp_path), HF_HUB_OFFLINE="1", HF_HUB_DISABLE_TELEMETRY="1", HF_UPDATE_DOWNLOAD_COUNTS="0")
