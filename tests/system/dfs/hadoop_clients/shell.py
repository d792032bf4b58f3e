"""Java's `hadoop fs` runs the same commands against the target and a real HDFS. Exit codes and output must be equal."""
import base64
import gzip
import os
import random
import re
import shlex
import subprocess
from pathlib import Path
from typing import NamedTuple

import maven
from apache_hadoop import client_libraries
from target import JAVA, real_hdfs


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


def transcript(target, commands):
    (target.scratch / "text").write_text("one\ntwo\n")
    (target.scratch / "text.gz").write_bytes(gzip.compress(b"unpacked\n", mtime=0))
    (target.scratch / "large").write_bytes(random.Random(1).randbytes(3 * 2**20 + 17))

    def normalized(text):
        text = text.replace(target.url.encode(), b"hdfs://NAMENODE").replace(bytes(target.scratch), b"SCRATCH")
        text = re.sub(rb"(?m)^\.* done$", b"done", text)  # -setrep -w prints a dot for each wait.
        # The times that the commands set are in 2020, and are compared.
        return re.sub(rb"(?!2020)\d{4}-\d\d-\d\d \d\d:\d\d", b"NOW", text)

    with JavaShell(target) as shell:
        return [Result(code, normalized(output), normalized(error)) for code, output, error in map(shell.run, commands)]


def check(target):
    commands = [line for line in (Path(__file__).parent / "shell_commands.txt").read_text().splitlines() if line and not line.startswith("#")]
    with real_hdfs() as hdfs:
        expected = transcript(hdfs, commands)
    differences, reworded = [], 0
    for command, ours, theirs in zip(commands, transcript(target, commands), expected, strict=True):
        # Tusk has its own wording for the errors that the NameNode reports.
        if (ours.code, ours.output, bool(ours.error)) != (theirs.code, theirs.output, bool(theirs.error)):
            differences.append(f"hadoop fs {command}\n  found    {str(ours)[:900]}\n  expected {str(theirs)[:900]}")
        else:
            reworded += ours.error != theirs.error
    assert not differences, "\n".join(differences)
    return f"{len(commands)} commands have HDFS's exit code and output; {reworded} word their error differently"
