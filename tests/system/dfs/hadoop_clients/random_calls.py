"""Java's client makes the same random calls to Tusk's NameNode and to a real one, which must answer alike."""
import maven
from apache_hadoop import RealHdfs, client_libraries
from local_cluster import seeded_random
from target import JAVA


def check(target, rounds=200):
    classes = maven.compiled(client_libraries(), JAVA / "SameAsHdfs.java")
    seed = seeded_random("random-calls").randrange(2**32)
    with RealHdfs({"dfs.replication": 1}, nodes=0) as hdfs:
        return target.run(*target.java(classes, "SameAsHdfs", hdfs.url, target.url, seed, rounds)).stdout.splitlines()[-1]
