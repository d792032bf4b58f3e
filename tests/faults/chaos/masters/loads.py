"""The clients that work while masters fail. Each knows what it was promised, and reports a broken promise as a finding of the run."""
from __future__ import annotations

import random
import select
import subprocess
import threading
from collections import Counter
from collections.abc import Callable
from pathlib import Path

from findings import Run
from reader import Reader
from session import Session
from tables import create_tables
from testbed import Testbed
from waiting import wait_until
from writer import Writer

SERVICES = {"sql": ["w1/sqlgateway"], "ingest": ["w1/sqlgateway", "w2/ingest"]}
TIMEOUT_S = 300
INGESTED_ROWS = 50


class FileLoad:
    """The program master_chaos_load, which file_load.cc describes."""

    def __init__(self, run: Run, programs: Path, work: Path, seed: int) -> None:
        self.run = run
        with (work / "file_load.log").open("ab") as log:
            self.process = subprocess.Popen([programs / "master_chaos_load", "--seed", str(seed)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log,
                                            text=True, bufsize=1)

    def await_progress(self) -> None:
        """Returns when the NameNodes have acknowledged further changes."""
        assert self.process.stdin is not None and self.process.stdout is not None
        self.process.stdin.write("\n")
        assert select.select([self.process.stdout], [], [], TIMEOUT_S)[0], f"no change was acknowledged for {TIMEOUT_S} s"
        line = self.process.stdout.readline()
        assert line == "progress\n", line + self.process.stdout.read()

    def finish(self) -> None:
        summary = self.process.communicate(timeout=TIMEOUT_S)[0].strip()
        if self.process.returncode == 0:
            print(summary, flush=True)
        else:
            self.run.found(summary or f"master_chaos_load ended with code {self.process.returncode}")


class PacedWriter(Writer):
    """Pauses between its changes, so that the processors are left to the masters."""

    def new_ids(self, count: int) -> list[int]:
        self.shared.stopping.wait(0.3)
        return super().new_ids(count)


class Loads:
    """Jobs, SQL and ingest, each on threads of its own."""

    def __init__(self, run: Run, testbed: Testbed, seed: int, kinds: list[str]) -> None:
        self.run, self.testbed, self.random = run, testbed, random.Random(f"{seed} jobs")
        self.session, self.kinds = Session(run, "w1", "ann"), kinds
        self.threads: list[threading.Thread] = []
        self.jobs = self.ingested_batches = 0
        self.words: Counter[str] = Counter()
        if "jobs" in kinds:
            self.write_job_input()
            self.threads.append(self.repeat(self.run_job, 0))
        if "sql" in kinds:
            create_tables(self.session, 1)
            self.threads += [PacedWriter(run, "w1", 0, seed), Reader(run, "w1", 0, seed, 1, pause_s=2)]
        if "ingest" in kinds:
            Session(run, "w1", "root").connect().execute("CREATE TABLE ingested (id bigint); GRANT SELECT ON ingested TO ann")
            self.threads.append(self.repeat(self.ingest_batch, 0.5))
        for thread in self.threads:
            thread.start()

    def progress(self) -> dict[str, int]:
        """How much each kind of load has had acknowledged."""
        counts = {"jobs": self.jobs, "sql": self.run.changes, "ingest": self.ingested_batches}
        return {kind: count for kind, count in counts.items() if kind in self.kinds}

    def await_work(self, files: FileLoad) -> None:
        """Waits until every kind of client has made progress."""
        before = self.progress()
        files.await_progress()
        wait_until(lambda: self.run.findings or all(count > before[kind] for kind, count in self.progress().items()), "work of every client", TIMEOUT_S)
        assert not self.run.findings, self.run.findings

    def repeat(self, step: Callable[[], None], pause_s: float) -> threading.Thread:
        def loop() -> None:
            try:
                step()
                while not self.run.stopping.wait(pause_s):
                    step()
            except Exception as error:  # noqa: BLE001 - a thread that ends silently would look like one that found nothing
                self.run.found(f"{step.__name__}: {type(error).__name__}: {error}")

        return threading.Thread(target=loop, name=step.__name__, daemon=True)

    def write_job_input(self) -> None:
        self.testbed.tusk("dfs", "-mkdir", "-p", "/jobs/input")
        for part in range(4):
            words = [f"word{self.random.randrange(40)}" for _ in range(200)]
            self.words.update(words)
            self.testbed.tusk("dfs", "-put", "-", f"/jobs/input/{part}", stdin="".join(f"{word}\n" for word in words))

    def run_job(self) -> None:
        """The tasks sleep, so that a job is running at almost any time without using the processors."""
        output = f"/jobs/output{self.jobs}"
        self.testbed.tusk("job", "streaming", "-input", "/jobs/input", "-output", output, "-numReduceTasks", "2",
                          "-mapper", f"sh -c 'sleep {self.random.random():.2f}; cat'", "-reducer", f"sh -c 'uniq -c; sleep {self.random.random():.2f}'")
        lines = self.testbed.tusk("dfs", "-cat", f"{output}/_SUCCESS", f"{output}/part-*").splitlines()
        counts = sorted((line.split()[1], int(line.split()[0])) for line in lines)
        assert counts == sorted(self.words.items()), f"{output} has wrong counts: {counts}"
        self.jobs += 1
        self.run.count("jobs with the right output")

    def ingest_batch(self) -> None:
        """A load that fails is resumed by the same command, as the manual says. The failure is counted as an error."""
        first = self.ingested_batches * INGESTED_ROWS
        file = self.testbed.work / f"rows{first}.csv"
        file.write_text("id\n" + "".join(f"{number}\n" for number in range(first, first + INGESTED_ROWS)))
        words: list[str | Path] = ["ingest", "load", "ingested", file, "--state", file.with_suffix(".state")]
        for _ in range(5):
            done = self.testbed.run(*words)
            if done.returncode == 0:
                break
            self.run.refused(f"ingest load: {done.stderr.strip()[-300:]}")
        else:
            self.testbed.tusk(*words)
        self.ingested_batches += 1
        self.run.count("ingested batches")
        if self.ingested_batches % 5 == 0:
            self.check_ingested()

    def check_ingested(self) -> None:
        rows = self.ingested_batches * INGESTED_ROWS
        found = self.session.read("SELECT count(*), count(DISTINCT id), max(id) + 1 FROM ingested")[0]
        assert found == (rows, rows, rows), f"{rows} rows were ingested, but count, distinct count and maximum + 1 are {found}"

    def finish(self) -> None:
        self.run.stopping.set()
        for thread in self.threads:
            thread.join(TIMEOUT_S)
            assert not thread.is_alive(), f"{thread.name} has had no answer for {TIMEOUT_S} s"
        for what, count in self.run.errors.most_common(20):
            print(f"{count:7} errors: {what}")
        if self.run.findings:
            return
        if self.ingested_batches:
            self.check_ingested()
        if self.jobs:
            # A job that was submitted twice fails, because its output exists.
            listed = self.testbed.tusk("job", "list", "--all")
            assert "FAILED" not in listed, f"a job has failed:\n{listed[-2000:]}"
        for what, count in sorted(self.run.counts.items()):
            print(f"{count:7} {what}")
