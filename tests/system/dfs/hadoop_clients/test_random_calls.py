"""Java's client makes the same random calls to Tusk's NameNode and to a real one, which must answer alike."""
import maven
import pytest
from apache_hadoop import RealHdfs, client_libraries
from hadoop_target import JAVA

ROUNDS = 200


@pytest.mark.cluster
def test_random_calls_are_answered_as_by_hdfs(target, rng):
    classes = maven.compiled(client_libraries(), JAVA / "SameAsHdfs.java")
    with RealHdfs({"dfs.replication": 1}, nodes=0) as hdfs:
        target.run(*target.java(classes, "SameAsHdfs", hdfs.url, target.url, rng.randrange(2**32), ROUNDS))
