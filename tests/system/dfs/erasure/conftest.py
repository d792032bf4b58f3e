"""Erasure coding on clusters of real processes."""
import contextlib
import sys
from pathlib import Path

import pytest

pytest.register_assert_rewrite("erasure_cluster")
sys.path.append(str(Path(__file__).parents[1] / "hadoop_clients"))


@pytest.fixture
def start_cluster():
    """Starts clusters with the arguments of ErasureCluster, which end with the test."""
    from erasure_cluster import ErasureCluster

    with contextlib.ExitStack() as stack:
        yield lambda *flags, **options: stack.enter_context(ErasureCluster(*flags, **options))


@pytest.fixture
def contents(rng):
    """`contents(count, size)` gives the bytes of so many files."""
    return lambda count, size: [rng.randbytes(size) for _ in range(count)]
