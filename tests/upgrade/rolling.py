"""The main program of tests/upgrade/rolling. It follows the steps of docs/cluster/upgrading.md."""
from __future__ import annotations

import argparse
import filecmp
import json
import random
import subprocess
import sys
from pathlib import Path

from findings import Run
from loads import SERVICES, FileLoad, Loads
from testbed import MASTER_HOSTS, MASTER_ROLES, TRUST_THE_NETWORK, WORKER_HOSTS, Testbed

STORED_LINES = 300_000


def await_work(step: str, files: FileLoad, loads: Loads) -> None:
    loads.await_work(files)
    print(f"ok     {step}", flush=True)


def run_released_job(testbed: Testbed, name: str, *command: str | Path) -> None:
    """`command` starts the release's tusk_streaming, which is a job binary like any other."""
    done = subprocess.run([*command, "-input", "/small", "-output", f"/{name}", "-mapper", "cat", "-reducer", "cat"], capture_output=True, text=True,
                          timeout=300, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert testbed.tusk("dfs", "-cat", f"/{name}/part-*").split() == ["a", "b"]


def count_words(testbed: Testbed, name: str, programs: Path, *flags: str) -> None:
    """Runs the wordcount of this directory over a file with several blocks."""
    testbed.tusk("job", "submit", programs / "wordcount", "/stored", f"/{name}", *flags)
    counts = dict(line.split("\t") for line in testbed.tusk("dfs", "-cat", f"/{name}/part-r-*").splitlines())
    assert counts == {str(number): "1" for number in range(STORED_LINES)} | {"line": str(STORED_LINES)}


def list_trusted_networks(testbed: Testbed, files: FileLoad, loads: Loads) -> None:
    """The setting goes into the daemons' environment, because the release refuses it in the file."""
    testbed.shared_variables = TRUST_THE_NETWORK
    for role in "datanode", "tasktracker":
        testbed.restart(f"{WORKER_HOSTS[0]}/{role}")
    await_work("the release's daemons start with the trusted networks in their environment", files, loads)


def upgrade_masters(testbed: Testbed, files: FileLoad, loads: Loads) -> None:
    """Each upgraded master becomes active, so that the release's standbys have to follow it."""
    for number, host in enumerate(MASTER_HOSTS, start=1):
        for role in MASTER_ROLES:
            testbed.restart(f"{host}/{role}")
        testbed.tusk("haadmin", "status", "--wait", "120")
        for role in MASTER_ROLES:
            testbed.tusk("haadmin", "-transitionToActive", f"{role}{number}")
        await_work(f"today's masters on {host} serve the release's daemons and clients", files, loads)
        testbed.await_ready(*testbed.daemons)


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/upgrade/rolling")
    parser.add_argument("--work", type=Path, required=True)
    parser.add_argument("--release-bin", type=Path, required=True)
    parser.add_argument("--bin", type=Path, default=Path("build/release/bin"))
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--loads", default="files,jobs,sql,ingest")
    parser.add_argument("--secured", action="store_true")
    options = parser.parse_args()
    kinds = options.loads.split(",")
    print(f"seed {options.seed}", flush=True)
    today = options.bin.resolve()
    assert not filecmp.cmp(options.release_bin / "tusk", today / "tusk"), "--release-bin has today's programs"

    run, testbed = Run(), Testbed(options.release_bin, options.work, MASTER_HOSTS, options.secured)
    testbed.shared_variables = {}
    testbed.start_all(MASTER_HOSTS, sorted({name for kind in kinds for name in SERVICES.get(kind, [])}))
    stored = "".join(f"line {number}\n" for number in range(STORED_LINES))
    testbed.tusk("dfs", "-put", "-", "/stored", stdin=stored)
    testbed.tusk("dfs", "-put", "-", "/small", stdin="b\na\n")
    released_job = options.release_bin.resolve() / "tusk_streaming"
    files, loads = FileLoad(run, today, options.work, options.seed), Loads(run, testbed, options.seed, kinds)
    await_work("the release serves", files, loads)

    if not options.secured:
        list_trusted_networks(testbed, files, loads)
    others = [name for name in testbed.daemons if name.split("/")[0] not in MASTER_HOSTS]
    testbed.daemon_programs = today
    upgrade_masters(testbed, files, loads)
    count_words(testbed, "counted_by_old_nodes", options.release_bin.resolve(), "--reduces", "2")
    for name in others:
        testbed.restart(name)
    testbed.programs = today
    await_work("all daemons are upgraded", files, loads)
    findings = json.loads(testbed.run("doctor", "--json", "--patience", "30000").stdout)["findings"]
    assert any(one["kind"] == "open-to-networks" for one in findings) != options.secured, findings
    count_words(testbed, "counted_by_new_nodes", options.release_bin.resolve())
    count_words(testbed, "counted_in_a_wide_shuffle", options.release_bin.resolve(), "--reduces", "400", "--set", "mapreduce.split_bytes=4k")
    await_work("a job in C++ that the release has built runs on today's daemons", files, loads)

    files.finish()
    testbed.tusk("dfs", "-rm", "-r", "-skipTrash", "/files", "/histories")
    files = FileLoad(run, today, options.work, options.seed + 1)
    for role in MASTER_ROLES:
        testbed.tusk("haadmin", "-transitionToActive", f"{role}1")
    run_released_job(testbed, "direct", released_job)
    await_work("a job binary of the release runs when it is started directly", files, loads)
    for role in MASTER_ROLES:
        testbed.daemons[f"{MASTER_HOSTS[0]}/{role}"].end()
    await_work("the first master's machine is lost", files, loads)
    run_released_job(testbed, "submitted", today / "tusk", "job", "submit", released_job)
    await_work("`tusk job submit` leads that binary to the active masters", files, loads)

    loads.finish()
    files.finish()
    assert testbed.tusk("dfs", "-cat", "/stored") == stored, "the file that the release stored has changed"
    assert "is HEALTHY" in testbed.tusk("fsck", "/")
    print(f"{len(run.findings)} findings, seed {options.seed}")
    return 1 if run.findings else 0


if __name__ == "__main__":
    sys.exit(main())
