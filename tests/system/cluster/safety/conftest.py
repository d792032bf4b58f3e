import unittest

import pytest


@pytest.fixture(scope="module", autouse=True)
def module_cleanups():
    """pytest calls setUpModule, but not the cleanups that it registers."""
    yield
    unittest.doModuleCleanups()
