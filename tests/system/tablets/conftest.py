import unittest
from collections.abc import Iterator

import pytest

# They need a network of their own, which clients/run gives them.
collect_ignore = ["clients"]


@pytest.fixture(scope="module", autouse=True)
def module_cleanups() -> Iterator[None]:
    """pytest calls setUpModule, but does not end what that has given to unittest.enterModuleContext."""
    yield
    unittest.doModuleCleanups()
