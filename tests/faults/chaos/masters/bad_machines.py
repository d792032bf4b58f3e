"""The main program of tests/faults/chaos/masters/bad_machines."""
from __future__ import annotations

import argparse
import contextlib
import random
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

from findings import Run
from loads import SERVICES, FileLoad, Loads
from testbed import MASTER_HOSTS, MASTER_ROLES, Testbed
from waiting import wait_until

HERE = Path(__file__).resolve().parent
CASES = ["clocks", "one_way_link", "full_disk", "slow_disk"]
RESERVE_BYTES = 32 << 20


class BadMachines:
    def __init__(self, testbed: Testbed) -> None:
        """Each master's machine gets a small disk of its own, and a library that can slow it down or shift the clock."""
        self.testbed = testbed
        self.await_work: Callable[[], None] = lambda: None
        library = testbed.work / "faults.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, HERE / "slow_disk.c", HERE.parents[2] / "system/cluster/network/clock_ahead.c"], check=True)
        for host in MASTER_HOSTS:
            (testbed.work / host).mkdir()
            testbed.hosts[host].run(f"mount -t tmpfs -o size=256m tmpfs {testbed.work / host}")
            testbed.variables[host] = {"LD_PRELOAD": str(library), "SLOW_DISK_SWITCH": str(self.switch(host)),
                                       "TUSK_DAEMON_METADATA_RESERVE": str(RESERVE_BYTES), "TUSK_DFS_NAMENODE_LOG_SEGMENT": "1m"}

    def switch(self, host: str) -> Path:
        return self.testbed.work / f"{host}.slow"

    def activate(self, host: str) -> None:
        for role in MASTER_ROLES:
            wait_until(lambda role=role: self.testbed.run("haadmin", f"--{role}", "-transitionToActive", host).returncode == 0,  # type: ignore[misc]
                       f"{host}/{role} is active")
        self.await_work()

    def await_message(self, pattern: str) -> None:
        """Waits until the status of both groups has a problem that matches."""
        def check(role: str) -> bool:
            text = self.testbed.run("haadmin", f"--{role}", "status").stdout
            assert re.search(f"^problem: .*{pattern}", text, re.MULTILINE), text
            return True

        for role in MASTER_ROLES:
            wait_until(lambda role=role: check(role), f"the {role}s report {pattern}", interval=0.3, retry_on=(AssertionError,))  # type: ignore[misc]

    def await_handover(self, host: str) -> None:
        for role in MASTER_ROLES:
            self.testbed.leader(role, without=f"{host}/{role}")
        self.await_work()

    def set_clock(self, host: str, ahead_s: int) -> None:
        self.testbed.variables[host]["CLOCK_AHEAD_SECONDS"] = str(ahead_s)
        for role in MASTER_ROLES:
            self.testbed.restart(f"{host}/{role}")

    def clocks(self) -> None:
        self.set_clock("m2", 3600)
        self.set_clock("m3", -3600)
        self.await_message(r"clock .* m2:\d+ is 3[56]\d\d s ahead.*timedatectl")
        for host in ("m2", "m3", "m1"):
            self.activate(host)
            # SQL's snapshots need times that tell which of two changes came first.
            paths = [f"/{host}_earlier", f"/{host}_later"]
            for path in paths:
                self.testbed.tusk("dfs", "-mkdir", path)
                time.sleep(0.005)
            earlier, later = map(int, self.testbed.tusk("dfs", "-stat", "%Y", *paths).split())
            assert earlier < later, f"the time of the namespace stands still at {later} while {host} is active"
        self.set_clock("m2", 0)
        self.set_clock("m3", 0)

    def one_way_link(self) -> None:
        hosts = self.testbed.hosts
        self.activate("m1")
        hosts["m3"].cut(hosts["m1"])
        self.await_message("m3.*tusk net check")
        self.await_work()
        hosts["m3"].heal(hosts["m1"])

    def full_disk(self) -> None:
        self.activate("m1")
        disk = Path(f"/proc/{self.testbed.hosts['m1'].keeper.pid}/root{self.testbed.work}/m1")
        with (disk / "filler").open("wb", buffering=0) as filler:
            while shutil.disk_usage(disk).free > RESERVE_BYTES * 3 // 4:
                filler.write(bytes(1 << 20))
            self.await_handover("m1")
            self.await_message("m1.*disk is full.*free space")
            assert "disk is full" in self.testbed.run("haadmin", "-transitionToActive", "m1").stderr
            # A standby goes on writing its log, so it ends when even the reserve is gone. The others still are a majority.
            with contextlib.suppress(OSError):
                while True:
                    filler.write(bytes(1 << 20))
        self.await_work()
        (disk / "filler").unlink()
        for role in MASTER_ROLES:
            self.testbed.restart(f"m1/{role}")
        self.activate("m1")

    def slow_disk(self) -> None:
        self.activate("m1")
        self.switch("m1").touch()
        self.await_handover("m1")
        self.await_message("disk of .*m1.*iostat")
        self.switch("m1").unlink()


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/faults/chaos/masters/bad_machines")
    parser.add_argument("--work", type=Path, required=True)
    parser.add_argument("--cases", default=",".join(CASES))
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--loads", default="files,jobs,sql,ingest")
    parser.add_argument("--bin", type=Path, required=True)
    options = parser.parse_args()
    kinds, cases = options.loads.split(","), options.cases.split(",")
    if not set(cases) <= set(CASES):
        parser.error(f"--cases takes any of {', '.join(CASES)}")
    # A master notices a slow disk only when it writes.
    if not {"files", "jobs"} <= set(kinds):
        parser.error("--loads takes files, jobs, and any of sql and ingest")
    print(f"seed {options.seed}", flush=True)

    run, testbed = Run(), Testbed(options.bin, options.work, MASTER_HOSTS)
    machines = BadMachines(testbed)
    testbed.start_all(MASTER_HOSTS, sorted({name for kind in kinds for name in SERVICES.get(kind, [])}))
    files, loads = FileLoad(run, testbed.programs, options.work, options.seed), Loads(run, testbed, options.seed, kinds)
    machines.await_work = lambda: loads.await_work(files)
    # A master remembers a slow disk for half a minute, so that case comes last.
    for case in sorted(cases, key=CASES.index):
        testbed.tusk("haadmin", "status", "--wait", "120")
        begin = time.monotonic()
        getattr(machines, case)()
        loads.await_work(files)
        print(f"ok     {case} ({time.monotonic() - begin:.0f} s)", flush=True)

    loads.finish()
    files.finish()
    for name in testbed.daemons:
        testbed.check_alive(name)
    if run.errors:
        run.found(f"{run.errors.total()} statements or loads saw an error instead of a pause")
    print(f"{len(run.findings)} findings, seed {options.seed}")
    return 1 if run.findings else 0


if __name__ == "__main__":
    sys.exit(main())
