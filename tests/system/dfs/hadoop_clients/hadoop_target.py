"""The file system under test, which is Tusk or a real HDFS, and the ways to run clients against it."""
import base64
import getpass
import os
import random
import shlex
import subprocess
import tempfile
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple
from unittest import mock

import maven
from apache_hadoop import RealHdfs, client_libraries, write_configuration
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


class Result(NamedTuple):
    code: int
    output: bytes
    error: bytes


class JavaShell:
    """`with JavaShell(target) as shell:` keeps one client for all its commands."""

    def __init__(self, target):
        command = target.java(maven.compiled(client_libraries(), JAVA / "Shell.java"), "Shell")
        self.process = subprocess.Popen(command, cwd=target.scratch, env=os.environ | {"LC_ALL": "C.UTF-8"}, stdin=subprocess.PIPE,
                                        stdout=subprocess.PIPE, encoding="utf-8")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def run(self, command):
        print(*shlex.split(command), sep="\t", file=self.process.stdin, flush=True)
        code, output, error = self.process.stdout.readline().split(" ")
        return Result(int(code), base64.b64decode(output), base64.b64decode(error))

    def output(self, command):
        result = self.run(command)
        assert result.code == 0, f"hadoop fs {command} ended with code {result.code}: {result.error.decode()}"
        return result.output


def content(size):
    return random.Random(size).randbytes(size)


def expect(what, found, expected):
    assert found == expected, f"{what}: found {str(found)[:2000]}, expected {str(expected)[:2000]}"


@contextmanager
def tusk(*flags):
    with LocalCluster(*flags) as cluster:
        yield Target(f"hdfs://{cluster.setting('dfs.namenode_address').split(',')[0]}", cluster.scratch, cluster)
        if cluster.run("tusk", "fsck", "/").returncode != 0:
            raise AssertionError(f"the clients have left a damaged file system:\n{cluster.run('tusk', 'fsck', '/').stdout}")


@contextmanager
def tusk_with_token(*flags):
    with tusk("--secure", "--set", "login.hadoop_protection=privacy", *flags) as target:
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
