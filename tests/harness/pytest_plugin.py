"""The fixtures that all tests in Python share, and what tests/pytest does before and after them."""

import contextlib
import os
import random
import re
import subprocess
import unittest
from collections.abc import Callable, Generator, Iterator
from pathlib import Path
from typing import Any

import pytest
from free_subnet import free_subnet
from local_cluster import BIN, ROOT, LocalCluster
from run_suites import read_suites

# Set before the tests' modules are imported, so that all of them, and the programs that they start, have the seed that the header shows.
os.environ["TUSK_TEST_SEED"] = os.environ.get("TUSK_TEST_SEED") or str(random.SystemRandom().randrange(2**32))


@pytest.fixture(scope="session")
def programs() -> Path:
    """The directory of Tusk's programs."""
    return BIN


@pytest.fixture(scope="session")
def seed() -> int:
    return int(os.environ["TUSK_TEST_SEED"])


@pytest.fixture
def rng(seed: int, request: pytest.FixtureRequest) -> random.Random:
    """Gives a test the same numbers for the same seed, whichever other tests run."""
    return random.Random(f"{seed} {request.node.name}")


@pytest.fixture
def subnet() -> str:
    """Addresses for servers that a test starts by itself: f"{subnet}.1" to f"{subnet}.254"."""
    return free_subnet()


@pytest.fixture(scope="module")
def cluster(request: pytest.FixtureRequest) -> Iterator[LocalCluster]:
    """A cluster that the tests of one module share. `pytestmark = pytest.mark.cluster("--secure", nodes=1)` gives it arguments."""
    mark = request.node.get_closest_marker("cluster") or pytest.mark.cluster.mark
    with LocalCluster(*mark.args, **mark.kwargs) as started:
        yield started


@pytest.fixture
def start_cluster() -> Iterator[Callable[..., LocalCluster]]:
    """Starts clusters with the arguments of LocalCluster, which end with the test."""
    with contextlib.ExitStack() as stack:
        def start(*flags: str, **options: Any) -> LocalCluster:
            return stack.enter_context(LocalCluster(*flags, **options))

        yield start


@pytest.fixture(scope="module", autouse=True)
def module_cleanups() -> Iterator[None]:
    """pytest calls unittest's setUpModule, but not what that has registered with enterModuleContext."""
    yield
    unittest.doModuleCleanups()


def setup_options(files: set[Path]) -> list[str]:
    """The options of cluster/setup for those suites whose commands name a directory with one of these files, or a file in it."""
    options = set()
    for suite in read_suites():
        named = [ROOT / path for path in re.findall(r"\btests/\w+/[\w/.]+", f"{suite.ci} {suite.full}")]
        paths = [path if path.is_dir() else path.parent for path in named]
        if any(file.is_relative_to(path) for file in files for path in paths):
            options |= set(suite.setup.split())
    return sorted(options)


def pytest_report_header() -> str:
    return f"TUSK_TEST_SEED={os.environ['TUSK_TEST_SEED']}, programs in {BIN}"


@pytest.hookimpl(tryfirst=True)
def pytest_runtestloop(session: pytest.Session) -> None:
    if session.config.option.collectonly or session.testsfailed or not session.items or os.environ.get("TUSK_TEST_BIN"):
        return
    for command in (["cluster/setup", *setup_options({item.path for item in session.items})], ["cluster/build", "release"]):
        if subprocess.call(command, cwd=ROOT) != 0:
            pytest.exit(f"{' '.join(command)} failed", returncode=1)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if report.failed:
        report.sections += [(f"the cluster at {one.subnet}", one.log_ends()) for one in LocalCluster.unclosed]
    return report


def pytest_unconfigure(config: pytest.Config) -> None:
    reporter = config.pluginmanager.get_plugin("terminalreporter")
    if reporter and not (config.option.collectonly or config.option.help):
        passed, failed, errors = (len(reporter.stats.get(outcome, [])) for outcome in ("passed", "failed", "error"))
        print(f"{passed} passed, {failed + errors} failed")
