"""The tests that fsspec ships for every implementation of a file system."""

import pytest
from fsspec.tests import abstract

SUITES = [suite for name, suite in vars(abstract).items() if name.startswith("Abstract") and name.endswith("Tests")]


class TestDfs(abstract.AbstractFixtures, *SUITES):  # type: ignore[misc]
    @pytest.fixture
    def fs(self, files):
        return files

    @pytest.fixture
    def fs_path(self, directory):
        return directory
