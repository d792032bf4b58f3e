"""The tests use the package as pip installs it, and its programs and tasks get only what the package requires."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from local_cluster import BIN, ROOT
from maven import cached

HERE = Path(__file__).resolve().parent
# It needs a network of its own, which the script `examples` gives it.
collect_ignore = ["examples_test.py"]


def install(directory: Path) -> None:
    # pip builds in the directory that it is given.
    source = shutil.copytree(ROOT / "python", directory / "source")
    subprocess.run([sys.executable, "-m", "pip", "install", "-q", "--disable-pip-version-check", "--no-index", "--no-deps", "--no-build-isolation",
                    "--target", directory / "installed", source], check=True)
    assert (directory / "installed/tusk/py.typed").exists()


# The modules of the tests import the package, so this cannot wait for a fixture. It downloads nothing, and is repeated only after a change.
SOURCES = [(path.relative_to(ROOT), path.read_bytes()) for path in sorted((ROOT / "python").rglob("*")) if path.is_file()]
INSTALLED = cached("tusk-streams", repr((sys.version, SOURCES)), install) / "installed"
sys.path += [str(INSTALLED), str(HERE.with_name("kafka"))]


def pytest_itemcollected(item: pytest.Function) -> None:
    """Tasks import the module that defines their classes, and have no pytest. So such a module has `in_ci` instead of the mark."""
    if getattr(item.cls, "in_ci", False):
        item.add_marker("ci")


@pytest.fixture(scope="module", autouse=True)
def environment_of_a_user(bare_python: Path) -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        # The package starts its workers with this interpreter, and the tests their programs.
        patch.setattr(sys, "executable", str(bare_python))
        patch.setenv("PYTHONPATH", f"{INSTALLED}:{HERE}")
        patch.setenv("PATH", f"{os.environ['PATH']}:{BIN}")
        yield
