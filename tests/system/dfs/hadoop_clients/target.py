"""The file system under test, which is Tusk or a real HDFS, and the ways to run clients against it."""
import getpass
import os
import subprocess
import tempfile
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from unittest import mock

import maven
from apache_hadoop import RealHdfs, write_configuration
from local_cluster import LocalCluster

JAVA = Path(__file__).resolve().parent / "java"
USER = getpass.getuser()


@dataclass
class Target:
    url: str
    scratch: Path
    cluster: LocalCluster | None = None
    settings: dict = field(default_factory=dict)

    def configuration(self, log_level="WARN"):
        """A new directory with Hadoop's site files for a client."""
        return write_configuration(Path(tempfile.mkdtemp(dir=self.scratch)), {"fs.defaultFS": self.url} | self.settings, log_level)

    def java(self, class_path, *words, log_level="WARN"):
        return maven.java(f"{self.configuration(log_level)}:{class_path}", *words)

    def run(self, *command, code=0, timeout=900, env=None):
        """Runs a client that must end with this exit code."""
        environment = os.environ | {"HADOOP_CONF_DIR": str(self.configuration()), "HADOOP_USER_NAME": USER} | (env or {})
        done = subprocess.run(command, cwd=self.scratch, env=environment, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8",
                              errors="replace", timeout=timeout, check=False)
        assert done.returncode == code, f"{command[0]} ... {command[-3:]} ended with code {done.returncode}:\n{done.stdout[-6000:]}{done.stderr[-6000:]}"
        return done


def expect(what, found, expected):
    assert found == expected, f"{what}: found {str(found)[:2000]}, expected {str(expected)[:2000]}"


@contextmanager
def tusk(subnet, *flags):
    with LocalCluster(*flags, subnet=subnet) as cluster:
        yield Target(f"hdfs://{cluster.setting('dfs.namenode_address').split(',')[0]}", cluster.scratch, cluster)
        if cluster.run("tusk", "fsck", "/").returncode != 0:
            raise AssertionError(f"the clients have left a damaged file system:\n{cluster.run('tusk', 'fsck', '/').stdout}")


@contextmanager
def tusk_with_token(subnet, *flags):
    with tusk(subnet, "--secure", "--set", "login.hadoop_protection=privacy", *flags) as target:
        target.cluster.tusk("security", "token", USER, "--hadoop", "login")
        target.cluster.tusk("security", "token", "ann", "--hadoop", "ann")
        target.settings = {"hadoop.rpc.protection": "privacy", "dfs.encrypt.data.transfer.cipher.suites": "AES/CTR/NoPadding",
                           "test.tokens.of.ann": target.scratch / "ann/tokens"}
        with mock.patch.dict(os.environ, HADOOP_TOKEN_FILE_LOCATION=str(target.scratch / "login/tokens")):
            yield target


@contextmanager
def real_hdfs():
    # Hadoop's own tests also lift the limit on small blocks.
    with RealHdfs({"dfs.namenode.fs-limits.min-block-size": 0}) as hdfs, tempfile.TemporaryDirectory(prefix="tusk-test-") as scratch:
        yield Target(hdfs.url, Path(scratch))
