"""The fixtures of the tests that test_dfs_scheme.py starts."""

import uuid

import fsspec
import pytest
from tusk.fs import DfsFileSystem

# The package is not installed, so fsspec does not find its entry point.
fsspec.register_implementation("dfs", DfsFileSystem, clobber=True)


@pytest.fixture
def files():
    return DfsFileSystem()


@pytest.fixture
def directory(files):
    path = f"/user/ann/{uuid.uuid4().hex}"
    files.mkdir(path)
    return path
