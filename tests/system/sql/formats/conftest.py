"""Avro, ORC, Parquet and .xlsx files in SQL and in dfs -text, with fastavro, pyarrow, openpyxl, XlsxWriter and deltalake as the other party."""
import getpass

import pytest
from format_site import Site
from local_cluster import LocalCluster


@pytest.fixture(scope="module")
def cluster():
    with LocalCluster("--ingest", nodes=1) as started:
        yield started


@pytest.fixture
def site(cluster, request):
    site = Site(cluster, getpass.getuser())
    with site.connection:
        if "orc" in request.node.name and not site.has_orc():
            pytest.skip("this build refuses ORC by name")
        yield site
