"""Java's `hadoop fs` runs the same commands against the target and a real HDFS. Exit codes and output must be equal."""
import gzip
import random
import re
from pathlib import Path

from hadoop_target import JavaShell, Result, real_hdfs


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


def test_commands_have_the_exit_code_and_output_of_hdfs(target):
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
    print(f"{len(commands)} commands have HDFS's exit code and output; {reworded} word their error differently")
