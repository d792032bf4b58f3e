"""What was written for Hadoop runs unchanged: a script, and mrjob, luigi and pyarrow, which find `hadoop`, its streaming jar and libhdfs by themselves."""
import os
import subprocess
from pathlib import Path

import pytest
from local_cluster import BIN, ROOT

pytestmark = pytest.mark.ci

HERE = Path(__file__).parent
HADOOP_HOME = BIN.parent / "lib/tusk/hadoop"


@pytest.fixture(scope="module")
def python():
    """luigi is pinned, because its newer packages lack luigi.contrib.mrrunner."""
    tools = ROOT / "build/hadoop-tools"
    subprocess.run([ROOT / "tests/harness/python_tools", tools, "mrjob", "luigi", "pyarrow"], env=os.environ | {"PYTHON": "/usr/bin/python3"}, check=True)
    return tools / "bin/python"


def run(cluster, *command, **variables):
    cluster.expect(*command, env={"HADOOP_HOME": str(HADOOP_HOME), "PATH": f"{HADOOP_HOME}/bin:{os.environ['PATH']}"} | variables, timeout=900)


def test_a_script_with_hadoops_commands(cluster, tmp_path):
    run(cluster, HERE / "script.sh", tmp_path)


def test_mrjob(cluster, python, tmp_path):
    run(cluster, python, HERE / "mrjob_client.py", tmp_path)


def test_luigi(cluster, python, tmp_path):
    settings = tmp_path / "luigi.cfg"
    settings.write_text(f"[hadoop]\nstreaming-jar = {HADOOP_HOME}/share/hadoop/tools/lib/hadoop-streaming.jar\npython-executable = {python}\n")
    run(cluster, python, HERE / "luigi_client.py", LUIGI_CONFIG_PATH=str(settings))


def test_pyarrow(cluster, python):
    host, port = cluster.tusk("getconf", "-nnRpcAddresses").strip().split(":")
    run(cluster, python, HERE / "pyarrow_client.py", host, port, JAVA_HOME=f"{HADOOP_HOME}/lib/native")
