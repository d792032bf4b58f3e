#!/usr/bin/env python3
"""Runs the suites of tests/suites.toml: their slices for .ci/run, or their full forms for tests/release."""

import argparse
import concurrent.futures
import os
import re
import signal
import subprocess
import sys
import time
import tomllib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from clean_environment import IS_CLEAN, clean_environment
from release_record import ReleaseRecord, SuiteResult

ROOT = Path(__file__).resolve().parents[2]
# The phases of .ci/run, each with the seconds after which a command counts as hung. The limits allow for empty caches.
PHASE_TIMEOUTS = {"build": 4500, "tests": 1800, "suites": 1800}
CLOSING_LINE = re.compile(r"^(\d+) passed, (\d+) failed$", re.MULTILINE)
# What our own runners, unittest and GoogleTest print after a filter has selected nothing.
EMPTY_RUN = re.compile(r"^(0 passed, 0 failed$|Ran 0 tests |\[=+\] 0 tests from )", re.MULTILINE)
SHELL = ["bash", "-euo", "pipefail", "-c"]
# .ci/run starts its suites with these variables, so that it notices a suite that does not remove the user's settings by itself.
NONSENSE = dict.fromkeys(["TUSK_CONF", "TUSK_DFS_REPLICATION", "TUSK_DFS_USER", "HADOOP_CONF_DIR", "HADOOP_HOME", "HADOOP_USER_NAME", "PGHOST",
                          "PGOPTIONS", "PGUSER", "AWS_ENDPOINT_URL", "AWS_PROFILE", "KRB5_CONFIG", "KRB5CCNAME"], "/nonsense")
BEGIN = time.monotonic()


@dataclass(frozen=True)
class Suite:
    """One entry of tests/suites.toml, which explains the fields."""

    name: str
    area: str
    ci: str = ""
    full: str = ""
    setup: str = ""
    phase: str = "suites"
    slots: int = 1
    alone: bool = False
    always: bool = False
    locks: Sequence[str] = ()

    def __post_init__(self) -> None:
        if self.phase not in PHASE_TIMEOUTS or not (self.ci or self.full):
            raise ValueError(f'the suite "{self.name}" needs a command, and one of the phases {", ".join(PHASE_TIMEOUTS)}')
        if self.always and not self.ci:
            raise ValueError(f'the suite "{self.name}" is to run always, but has no command `ci`')

    def full_command(self, share: int) -> str:
        return re.sub(r"\{(\d+)\}", lambda count: str((int(count[1]) + share - 1) // share), self.full or self.ci)

    def log_name(self) -> str:
        return "-".join(re.findall(r"[a-z0-9]+", self.name.lower())) + ".log"


def read_suites() -> list[Suite]:
    return [Suite(**entry) for entry in tomllib.loads((ROOT / "tests/suites.toml").read_text(encoding="utf-8"))["suite"]]


@dataclass(frozen=True)
class Invocation:
    """One form of a suite. A timeout of 0 is no limit."""

    suite: Suite
    command: str
    timeout_seconds: int
    log: Path


@dataclass(frozen=True)
class Outcome:
    suite: Suite
    exit_code: int
    output: str
    seconds: float

    def counts(self) -> tuple[int, int]:
        """Returns the cases that passed and failed. A command that fails without counting its cases, or selects none, is one failure."""
        lines = CLOSING_LINE.findall(self.output)
        failed = sum(int(line[1]) for line in lines)
        return sum(int(line[0]) for line in lines), max(failed, int(self.exit_code != 0), len(EMPTY_RUN.findall(self.output)))

    def first_errors(self) -> list[str]:
        lines = self.output.splitlines()
        starts = [number for number, line in enumerate(lines) if re.search(r"FAIL|^ERROR", line) or EMPTY_RUN.match(line)][:3]
        return [lines[number] for number in sorted({n for start in starts for n in range(start, min(start + 5, len(lines)))})] or lines[-10:]


def print_heading(text: str) -> None:
    minutes, seconds = divmod(int(time.monotonic() - BEGIN), 60)
    print(f"\n== {text} (at {minutes}:{seconds:02})", flush=True)


def print_failure(outcome: Outcome) -> None:
    print(f"FAILED: {outcome.suite.name}", *(f"  | {line[:300]}" for line in outcome.first_errors()), sep="\n", flush=True)


def install_packages(suites: list[Suite]) -> None:
    """Installs everything beforehand, because only one apt can run at a time."""
    print_heading("packages")
    exit_code = subprocess.call(["cluster/setup", *sorted({option for suite in suites for option in suite.setup.split()})])
    if exit_code != 0:
        sys.exit(exit_code)
    # With this variable, the suites neither install nor build by themselves.
    os.environ["TUSK_TEST_BIN"] = os.environ.get("TUSK_TEST_BIN") or str(ROOT / "build/release/bin")


def run_logged(invocation: Invocation, processes: list[subprocess.Popen[bytes]]) -> Outcome:
    begin = time.monotonic()
    invocation.log.parent.mkdir(parents=True, exist_ok=True)
    # The output goes to a new file, because a daemon that a failed suite leaves behind would keep a pipe or the old file open.
    invocation.log.unlink(missing_ok=True)
    with invocation.log.open("w+b") as output:
        command = ["timeout", "--verbose", "--kill-after=30", str(invocation.timeout_seconds), *SHELL, invocation.command]
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)
        processes.append(process)
        exit_code = process.wait()
        output.seek(0)
        return Outcome(invocation.suite, exit_code, output.read().decode(errors="replace"), time.monotonic() - begin)


def next_to_start(waiting: list[Invocation], running: list[Invocation], slots: int) -> Invocation | None:
    """A suite that waits for a lock is overtaken. One that waits for slots is not, so that it gets them."""
    first = next((one for one in waiting if not any(set(one.suite.locks) & set(other.suite.locks) for other in running)), None)
    if first is None or not running:
        return first
    needed = sum(slots if one.suite.alone else one.suite.slots for one in [*running, first])
    return first if needed <= slots else None


def run_concurrently(invocations: list[Invocation], slots: int, on_start: Callable[[Invocation], None] = lambda _: None) -> Iterator[Outcome]:
    """Starts the suites in their order as slots become free, and yields each outcome when its suite ends."""
    waiting = list(invocations)
    running: dict[concurrent.futures.Future[Outcome], Invocation] = {}
    processes: list[subprocess.Popen[bytes]] = []
    with concurrent.futures.ThreadPoolExecutor(slots) as pool:
        try:
            while waiting or running:
                while invocation := next_to_start(waiting, list(running.values()), slots):
                    waiting.remove(invocation)
                    on_start(invocation)
                    running[pool.submit(run_logged, invocation, processes)] = invocation
                for ended in concurrent.futures.wait(running, return_when=concurrent.futures.FIRST_COMPLETED).done:
                    del running[ended]
                    yield ended.result()
        finally:
            # `timeout` has a process group of its own, which an interrupt from the terminal does not reach.
            for process in processes:
                process.terminate()


def processor_ticks() -> tuple[int, int]:
    """Returns the idle and the total time of all processors since the machine started."""
    ticks = [int(field) for field in Path("/proc/stat").read_text(encoding="ascii").split()[1:9]]
    return ticks[3] + ticks[4], sum(ticks)


def run_ci(suites: list[Suite], slots: int) -> int:
    install_packages(suites)
    if not any(suite.phase == "build" for suite in suites) and subprocess.call(["cluster/build", "release"]) != 0:
        return 1
    os.environ.update(NONSENSE)
    del os.environ[IS_CLEAN]
    outcomes: list[Outcome] = []
    for phase, timeout in PHASE_TIMEOUTS.items():
        idle_before, total_before = processor_ticks()
        slices = [Invocation(suite, suite.ci, timeout, ROOT / "build/logs/ci" / suite.log_name()) for suite in suites if suite.phase == phase]
        for outcome in run_concurrently(slices, slots):
            outcomes.append(outcome)
            print_heading(f"{outcome.suite.name}: {outcome.seconds:.0f} s" + (f", FAILED with code {outcome.exit_code}" if outcome.exit_code else ""))
            print(outcome.output, end="", flush=True)
        idle, total = processor_ticks()
        print_heading(f'end of the phase "{phase}"; the processors were idle for {(idle - idle_before) / max(1, total - total_before):.0%} of it')
        if phase == "build" and any(outcome.exit_code for outcome in outcomes):
            break
    # Failures are repeated for readers who see only the end of the output.
    for outcome in outcomes:
        if outcome.counts()[1]:
            print_failure(outcome)
    failed = sum(outcome.counts()[1] for outcome in outcomes)
    print(f"{sum(outcome.counts()[0] for outcome in outcomes)} passed, {failed} failed")
    return 1 if failed else 0


def run_release(suites: list[Suite], share: int, resume: bool, slots: int, timeout_seconds: int) -> int:
    record = ReleaseRecord(ROOT / "build/release-results.jsonl")
    remaining = [suite for suite in suites if not (resume and record.has_passed(suite.name, suite.full_command(share)))]
    install_packages(remaining)
    if subprocess.call(["cluster/build", "release"]) != 0:
        return 1
    commit = subprocess.run(["git", "describe", "--always", "--dirty"], capture_output=True, text=True, check=False).stdout.strip() or "unknown"
    # The build's programs come last, because its example `grep` would hide the system's.
    os.environ["PATH"] += f":{ROOT / 'build/release/bin'}"

    def note_start(invocation: Invocation) -> None:
        print_heading(f"{invocation.suite.area}: {invocation.suite.name}, logged to {invocation.log.relative_to(ROOT)}")
        # This result remains if the run is interrupted.
        record.add(SuiteResult(invocation.suite.name, invocation.command, commit, passed=False, seconds=0))

    for phase in PHASE_TIMEOUTS:
        invocations = [Invocation(suite, suite.full_command(share), timeout_seconds, ROOT / "build/logs/release" / suite.log_name())
                       for suite in remaining if suite.phase == phase]
        for outcome in run_concurrently(invocations, slots, note_start):
            passed = outcome.counts()[1] == 0
            record.add(SuiteResult(outcome.suite.name, outcome.suite.full_command(share), commit, passed, round(outcome.seconds)))
            if passed:
                print(f"ok: {outcome.suite.name} ({outcome.seconds:.0f} s)", flush=True)
            else:
                print_failure(outcome)
    print_heading("done")
    results = [record.latest[suite.name] for suite in suites]
    for suite, result in zip(suites, results, strict=True):
        print(f"{'passed' if result.passed else 'FAILED'}: {suite.area}: {suite.name} ({result.seconds} s, commit {result.commit})")
    failed = sum(not result.passed for result in results)
    print(f"{len(suites) - failed} passed, {failed} failed")
    return 1 if failed else 0


def name_matches(name: str, pattern: str) -> bool:
    try:
        return re.search(pattern, name, re.IGNORECASE) is not None
    except re.error as error:
        sys.exit(f"--match {pattern!r} is not a regular expression: {error}")


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text} is less than 1")
    return int(text)


def main() -> int:
    clean_environment()
    os.chdir(ROOT)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # The suites are then stopped as after an interrupt.
    suites = read_suites()
    is_ci = sys.argv[1:2] == ["ci"]
    if is_ci:
        suites = [suite for suite in suites if suite.ci]
        parser = argparse.ArgumentParser(prog=".ci/run", description="Runs what must be green before a change lands.")
        parser.add_argument("--slots", type=positive, default=len(os.sched_getaffinity(0)) + 1, help="suites at a time (default: processors + 1)")
        parser.add_argument("--all", action="store_true", help="runs the slices of all areas")
    else:
        parser = argparse.ArgumentParser(prog="tests/release", description="Runs every suite in full, and the long runs. Use a quiet machine.")
        parser.add_argument("--share", type=positive, default=1, metavar="N", help="divides the seeds, kills and inputs of the long runs by N")
        parser.add_argument("--resume", action="store_true", help="skips the suites whose last run in this checkout passed with the same command")
        parser.add_argument("--slots", type=positive, default=1, help="suites at a time (default: 1)")
        parser.add_argument("--timeout", type=positive, default=0, metavar="SECONDS", help="fails a suite that takes longer (default: no limit)")
    parser.add_argument("--match", action="append", metavar="REGEX", help="only suites whose name matches, ignoring case; may be repeated")
    areas = sorted({suite.area for suite in suites})
    parser.add_argument("areas", nargs="*", metavar="AREA", help=f"all suites of these areas: {' '.join(areas)}")
    parser.add_argument("--list", action="store_true", help="prints the commands instead of running them")
    options = parser.parse_args(sys.argv[2:])
    if unknown := set(options.areas) - set(areas):
        parser.error(f"there is no area {', '.join(sorted(unknown))}; the areas are {' '.join(areas)}")
    suites = [suite for suite in suites if not options.areas or suite.area in options.areas]
    if is_ci and not (options.all or options.areas or options.match):
        suites = [suite for suite in suites if suite.always]
    if options.match:
        for pattern in options.match:
            if not any(name_matches(suite.name, pattern) for suite in suites):
                sys.exit(f"FAILED: no test matches {pattern!r}")
        suites = [suite for suite in suites if any(name_matches(suite.name, pattern) for pattern in options.match)]
    if options.list:
        for suite in suites:
            print(f"# {suite.area}: {suite.name}\n{suite.ci if is_ci else suite.full_command(options.share)}")
        return 0
    return run_ci(suites, options.slots) if is_ci else run_release(suites, options.share, options.resume, options.slots, options.timeout)


if __name__ == "__main__":
    sys.exit(main())
