"""CREATE MODEL and the ML functions on a local cluster."""
import pytest
from learning_session import Session
from local_cluster import LocalCluster


@pytest.fixture(scope="module")
def cluster():
    with LocalCluster("--set", "sql.worker_memory=512m", nodes=2) as started:
        yield started


@pytest.fixture
def session(cluster, request):
    """A connection with a schema that is named after the test."""
    schema = request.node.name.removeprefix("test_")
    with Session(cluster) as session:
        session.run(f"CREATE SCHEMA {schema}; SET search_path = {schema}, public")
        yield session
