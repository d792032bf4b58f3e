import subprocess
from pathlib import Path

import pytest
from local_cluster import ROOT


@pytest.fixture(scope="session")
def bare_python() -> Path:
    """An interpreter that has only what the package tusk-streams requires."""
    subprocess.run([ROOT / "tests/harness/python_tools", ROOT / "build/python-streams", "cloudpickle"], check=True)
    return ROOT / "build/python-streams/bin/python"
