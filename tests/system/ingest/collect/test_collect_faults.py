"""Numbered lines go into a log that logrotate turns, while the collector and daemons are killed and disks are full: each arrives once."""
import collections
import contextlib
import json
import os
import pathlib
import random
import subprocess
import threading
import time

import pytest
from collector import Collector, IngestServer, lines_in
from local_cluster import LocalCluster
from waiting import poll, wait_until

pytestmark = pytest.mark.ci

ROTATIONS = ("create", "create\ncompress", "create\ncompress\ndelaycompress", "copytruncate", "copytruncate\ncompress")
LONGEST_ROW = 200
KILLS = int(os.environ.get("TUSK_TEST_KILLS", "15"))


def line(number: int) -> str:
    return f"{number} {'x' * (number % 150 if number % 997 else 2 * LONGEST_ROW)}"


class Program(threading.Thread):
    """Writes nothing while logrotate runs, whose copytruncate would itself lose those lines."""

    def __init__(self, log: pathlib.Path, chance: random.Random) -> None:
        super().__init__()
        self.log, self.chance, self.ending = log, chance, threading.Event()
        self.written = self.rotations = 0

    def run(self) -> None:
        while not self.ending.wait(0.02):
            count = self.chance.randrange(400)
            text = "".join(f"{line(number)}\n" for number in range(self.written, self.written + count))
            middle = self.chance.randrange(len(text) + 1)
            for part in (text[:middle], text[middle:]):
                with self.log.open("a") as log:
                    log.write(part)
                time.sleep(0.005)
            self.written += count
            if self.chance.randrange(15) == 0:
                self.rotate()

    def rotate(self) -> None:
        rules = self.log.with_name("rules")
        # Old files keep their names: logrotate with `compress` passes those by that were not compressed.
        rules.write_text(f"{self.log} {{\nrotate 9999\ndateext\ndateformat -%s-{self.rotations:04}\n{self.chance.choice(ROTATIONS)}\n}}\n")
        rules.chmod(0o644)
        subprocess.run(["/usr/sbin/logrotate", "--force", "--state", self.log.with_name("turned"), rules], check=True)
        self.rotations += 1


def fill(folder: pathlib.Path) -> None:
    with contextlib.suppress(OSError), (folder / "ballast").open("wb", buffering=0) as ballast:
        while True:
            ballast.write(bytes(1 << 16))


def strike(collector: Collector, chance: random.Random, kills: int, has_small_disk: bool, server: IngestServer | None) -> collections.Counter[str]:
    cluster, spool = collector.cluster, collector.folder / "spool"
    state = spool / collector.name / "state"
    blows: collections.Counter[str] = collections.Counter()

    def go_on_and_kill() -> None:
        # Counted from its first batch, however slowly it starts; one that can store nothing is killed all the same.
        begun = time.time()
        poll(lambda: state.exists() and state.stat().st_mtime > begun, 1, interval=0.01)
        time.sleep(chance.uniform(0, 0.3))
        assert collector.process.poll() is None, collector.said()
        collector.kill()
        blows["kills of the collector"] += 1
        collector.start()

    while blows["kills of the collector"] < kills:
        blow = chance.choice(("none", "none", "none", "full spool", "full DFS", "daemon", *(("server", "server") if server else ())))
        if blow == "full spool" and has_small_disk:
            fill(spool)
            go_on_and_kill()
            (spool / "ballast").unlink()
            blows["full spools"] += 1
        elif blow == "full DFS":
            cluster.tusk("dfsadmin", "-setSpaceQuota", "1", collector.target)
            go_on_and_kill()
            cluster.tusk("dfsadmin", "-clrSpaceQuota", collector.target)
            blows["full quotas"] += 1
        elif blow == "daemon":
            daemon = chance.choice(("namenode", "node1/datanode", "node2/datanode", "node3/datanode"))
            cluster.kill(daemon)
            go_on_and_kill()
            cluster.restart(daemon)
            blows["kills of daemons"] += 1
        elif blow == "server" and server:
            time.sleep(chance.uniform(0.2, 0.6))  # for the collector to be sending again
            server.kill()
            server.start()
            blows["kills of tusk ingest"] += 1
        go_on_and_kill()
    return blows


def nothing_is_lost_or_doubled(cluster: LocalCluster, seed: int, server: IngestServer | None) -> None:
    """With a server into a table, which refuses the longest lines."""
    collector = Collector(cluster, "table_faults" if server else "faults", 'files = "logs/app.log"\nroll_bytes = "1m"\nspool_bytes = "16m"',
                          columns=f"(line varchar({LONGEST_ROW}))" if server else "")

    def sent() -> list[str]:
        return cluster.csv_rows(f"SELECT line FROM {collector.name}") if server else lines_in(cluster, collector.target)

    spool, log = collector.folder / "spool", collector.folder / "logs/app.log"
    for folder in (spool, log.parent):
        folder.mkdir(mode=0o755)
    cluster.tusk("dfs", "-mkdir", "-p", collector.target)
    program = Program(log, random.Random(seed + 1))
    with contextlib.ExitStack() as ends:
        has_small_disk = subprocess.run(["mount", "-t", "tmpfs", "-o", "size=32m", "spool", spool], capture_output=True, check=False).returncode == 0
        if has_small_disk:  # it takes the rights of root
            ends.callback(subprocess.run, ["umount", spool])
        else:
            print("left out: full spools, since no small disk can be mounted")
        with collector:
            program.start()
            try:
                blows = strike(collector, random.Random(seed), KILLS, has_small_disk, server)
                wait_until(sent, "a collector that was killed so often sends")
                assert program.is_alive(), "the program that writes the log has failed"
            finally:
                program.ending.set()
                program.join()
        if server:
            with log.open("a") as last:  # so that the last run has one to refuse, whatever the others have done
                last.write(line(0) + "\n")
        collector.once(code=1 if server else 0)
        refused = (spool / collector.name / "refused.jsonl").read_text().splitlines() if server else []
    arrived = collections.Counter(sent() + [json.loads(row)["line"] for row in refused])
    written = collections.Counter(map(line, [*range(program.written), *([0] if server else [])]))
    lost, doubled = written - arrived, arrived - written
    assert not lost and not doubled, f"seed {seed}: {len(lost)} lost, as {list(lost)[:3]}; {len(doubled)} doubled or changed, as {list(doubled)[:3]}"
    print(f"seed {seed}: {program.written} lines, {program.rotations} rotations, " + ", ".join(f"{count} {what}" for what, count in blows.items()))


def test_nothing_is_lost_or_doubled_in_files(cluster: LocalCluster, seed: int) -> None:
    nothing_is_lost_or_doubled(cluster, seed, None)


def test_nothing_is_lost_or_doubled_in_a_table(cluster: LocalCluster, seed: int) -> None:
    with IngestServer(cluster) as server:
        nothing_is_lost_or_doubled(cluster, seed, server)
