"""Users and their jobs on a secured local cluster."""
from __future__ import annotations

import contextlib
import itertools
import subprocess
from collections.abc import Iterator
from pathlib import Path

from local_cluster import LocalCluster
from waiting import wait_until

_numbers = itertools.count()


def add_user(cluster: LocalCluster, user: str) -> None:
    """Gives the user a private home directory with a file `in` of one line."""
    cluster.tusk("dfs", "-mkdir", "-p", f"/user/{user}")
    cluster.tusk("dfs", "-chown", user, f"/user/{user}")
    cluster.tusk("dfs", "-chmod", "700", f"/user/{user}")
    cluster.tusk("dfs", "-put", "-", "in", user=user, stdin=f"words of {user}\n")


def run_mapper(cluster: LocalCluster, user: str, mapper: str, *files: Path) -> str:
    """Returns the output of a job with this one map task."""
    output = f"out{next(_numbers)}"
    sent = [word for file in files for word in ("-file", file)]
    cluster.tusk("job", "streaming", "-input", "in", "-output", output, "-numReduceTasks", "0", "-mapper", mapper, *sent, user=user)
    return cluster.tusk("dfs", "-cat", f"{output}/part-*", user=user)


@contextlib.contextmanager
def waiting_job(cluster: LocalCluster, user: str, mapper: Path | None = None) -> Iterator[Path]:
    """Runs a job whose map has ended and whose reducer waits, and yields its directory on the one node. The job succeeds at the end of the block."""
    script = cluster.scratch / "wait.sh"
    script.write_text("cat; touch ../waiting; while [ ! -e ../go ]; do sleep 0.05; done\n")
    command = [cluster.binaries / "tusk", "job", "streaming", "-input", "in", "-output", f"out{next(_numbers)}", "-reducer", "sh wait.sh", "-file", script,
               *(["-mapper", f"sh {mapper.name}", "-file", mapper] if mapper else ["-mapper", "cat"])]
    jobs = cluster.directory / "data/node1/tasktracker/jobs"
    with subprocess.Popen(command, env=cluster.environment(user), stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as client:
        try:
            wait_until(lambda: any(jobs.glob("*/attempts/waiting")) or client.poll() is not None, "the reducer waits")
            assert client.poll() is None, client.communicate()[1]
            waiting = next(jobs.glob("*/attempts/waiting"))
            waiting.unlink()
            try:
                yield waiting.parents[1]
            finally:
                (waiting.parent / "go").touch()
            errors = client.communicate(timeout=120)[1]
            assert client.returncode == 0, errors
        finally:
            client.kill()
