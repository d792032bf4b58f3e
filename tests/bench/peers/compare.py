"""Times whole commands of Tusk and its peers in turns, checks that their outputs are equal, and prints the medians.

Tusk and Hadoop have three DataNodes on this machine, and the others use local files. Jobs have default settings, except that
Hadoop's terasort gets as many reducers as Tusk's chooses. HDFS syncs at close, as Tusk does, and the native peers sync their
output. Each command writes a new output, and none in a DFS is deleted before the end, because DataNodes reuse deleted files.
"""
import argparse
import contextlib
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import systems
from apache_hadoop import RealHdfs, server_libraries
from apache_yarn import start_yarn, yarn_settings
from local_cluster import BIN, LocalCluster
from systems import Command, System

# The title and the input of each piece of work, in the two tables.
TABLES = ({"write": ("Write, synced at close", "/text"), "read": ("Read", "/text"), "ls": ("`dfs -ls /`", "/"), "smallest": ("The smallest job", "/line")},
          {"terasort": ("Terasort", "/rows"), "wordcount": ("Wordcount", "/text"), "distinct": ("Distinct lines", "/text"),
           "streaming": ("Hadoop Streaming with `cat`", "/text")})
JOBS = ("smallest", *TABLES[1])


def timed(command: Command) -> float:
    begun = time.perf_counter()
    done = subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, errors="replace", check=False)
    if done.returncode != 0:
        raise SystemExit(f"{command[0]} ... {command[-3:]} ended with code {done.returncode}:\n{done.stderr[-3000:]}")
    return time.perf_counter() - begun


def write_text(path: Path, megabytes: int) -> None:
    """Repeats this machine's documents and headers, as far as all peers read them alike: printable ASCII in short lines, none of them empty."""
    files = "find -L /usr/share/doc /usr/include -type f -print0 | xargs -0 grep -slIZ '' -- | sort -z | xargs -0 cat --"
    clean = r"tr '\t' ' ' | tr -cd '\n -~' | cut -c -100000 | grep -v '^$'"
    block = subprocess.check_output(["bash", "-c", f"export LC_ALL=C; {files} | {clean}"], stderr=subprocess.DEVNULL)
    print(f"the text repeats after {len(block) // 1_000_000} MB", file=sys.stderr, flush=True)
    with path.open("wb") as file:
        while (end := block.rfind(b"\n", 0, megabytes * 1_000_000 - file.tell())) > 0:
            file.write(block[:end + 1])


def write_inputs(local: Path, shells: list[Command], megabytes: int) -> None:
    """The first shell is Tusk's. The local rows are lines of text, because their binary keys may hold line feeds."""
    write_text(local / "text", megabytes)
    (local / "line").write_text("one line\n")
    timed([BIN / "teragen", str(megabytes * 10_000), "/rows"])
    timed([*shells[0], "-getmerge", "/rows", local / "records"])
    timed([BIN / "tera_lines", local / "records", local / "rows"])
    for shell in shells[1:]:
        timed([*shell, "-put", local / "records", "/rows"])
    (local / "records").unlink()
    for shell in shells:
        timed([*shell, "-put", local / "text", local / "line", "/"])


def measure(peers: list[System], work: str, source: str, options: argparse.Namespace) -> list[str]:
    seconds: dict[str, list[float]] = {system.name: [] for system in peers}
    digests = {}
    for turn in range(options.rounds):
        for system in peers:
            if work not in system.commands or (system.needs_jvm and turn >= options.jvm_rounds):
                continue
            output = f"/out-{work}-{turn}"
            os.sync()
            seconds[system.name].append(timed(system.command(work, source, output)))
            print(f"{work}, {system.name}: {seconds[system.name][-1]:.3f} s", file=sys.stderr, flush=True)
            if work in JOBS and turn == 0:
                digests[system.name] = system.digest(work, output)
            if system.shell is None:
                timed(["rm", "-r", system.root + output])
    if len(set(digests.values())) > 1:
        raise SystemExit(f"the outputs of {work} differ; their checksums and sizes are {digests}")
    return [f"{statistics.median(taken):.3g} s" if taken else "" for taken in seconds.values()]


def check_free_space(options: argparse.Namespace) -> None:
    needed = options.mb * (20 + 8 * options.rounds) // 1000
    free = shutil.disk_usage(tempfile.gettempdir()).free // 10**9
    if free < needed:
        raise SystemExit(f"this needs {needed} GB in {tempfile.gettempdir()}, which has {free} GB free; lower --mb or --rounds, or set TMPDIR")


def main() -> None:
    works = [work for table in TABLES for work in table]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--jvm-rounds", type=int, default=1, help="of Hadoop and Spark, which take minutes; 0 leaves them out")
    parser.add_argument("--mb", type=int, default=1000, help="of text and of rows; the disk needs 20 times that, and 8 times for each round")
    parser.add_argument("--nodes", type=int, default=3, help="of Tusk")
    parser.add_argument("--only", nargs="+", choices=works, default=works)
    options = parser.parse_args()
    check_free_space(options)
    with contextlib.ExitStack() as stack:
        cluster = stack.enter_context(LocalCluster(nodes=options.nodes))
        os.environ.update(cluster.environment())
        local = cluster.scratch
        peers = [systems.tusk(local), *systems.native(local)]
        if options.jvm_rounds > 0:
            settings = yarn_settings() | {"dfs.datanode.synconclose": "true", "yarn.application.classpath": server_libraries(),
                                          "mapreduce.application.classpath": server_libraries()}
            hdfs = stack.enter_context(RealHdfs(settings, quick_start=False))
            start_yarn(hdfs)
            peers += [systems.hadoop(hdfs, local, max(1, min(options.nodes, options.mb * 1_000_000 >> 28))), systems.spark(local)]
        print("writing the inputs", file=sys.stderr, flush=True)
        write_inputs(local, [system.shell for system in peers if system.shell is not None], options.mb)
        for table in TABLES:
            chosen = [work for work in table if work in options.only]
            columns = [system for system in peers if any(work in system.commands for work in chosen)]
            rows = [[table[work][0], *measure(columns, work, table[work][1], options)] for work in chosen]
            if rows:
                print("\n| Work | " + " | ".join(system.name for system in columns) + " |\n" + "|-" * (len(columns) + 1) + "|")
                print("\n".join("| " + " | ".join(row) + " |" for row in rows), flush=True)


if __name__ == "__main__":
    main()
