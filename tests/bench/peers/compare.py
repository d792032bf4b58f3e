"""Times whole commands of Tusk, Hadoop on YARN and Spark in turns, and prints their medians.

Tusk and Hadoop have three DataNodes on this machine, and Spark uses local files. Jobs have default settings, except that
Hadoop's terasort gets as many reducers as Tusk's chooses. HDFS syncs at close, as Tusk does. Each command writes a new output,
and none is deleted before the end, because DataNodes reuse the files of deleted blocks. All outputs must have the same size.
"""
import argparse
import glob
import itertools
import os
import random
import statistics
import subprocess
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import maven
from apache_hadoop import NEWEST, RealHdfs, server_libraries
from apache_yarn import start_yarn, yarn_settings
from local_cluster import BIN, ROOT, LocalCluster

SPARK = "4.3.0"
WORKS = ("write", "read", "ls", "smallest", "wordcount", "terasort")
Command = Sequence[str | Path]


@dataclass
class System:
    name: str
    shell: Command | None
    # Each is followed by its input and its output, which have `root` in front.
    jobs: dict[str, Command]
    root: str = ""

    def command(self, work: str, text: Path, output: str) -> Command | None:
        if work in self.jobs:
            return [*self.jobs[work], f"{self.root}/{work}", self.root + output]
        if self.shell is None:
            return None
        return [*self.shell, *{"write": ["-put", str(text), output], "read": ["-cat", "/wordcount"], "ls": ["-ls", "/"]}[work]]

    def size_of(self, output: str) -> int:
        if self.shell is None:
            return sum(part.stat().st_size for part in Path(self.root + output).glob("part-*"))
        return sum(int(line.split()[0]) for line in subprocess.check_output([*self.shell, "-du", f"{output}/part-*"], text=True).splitlines())


def timed(command: Command) -> float:
    begun = time.perf_counter()
    done = subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, errors="replace", check=False)
    if done.returncode != 0:
        raise SystemExit(f"{command[0]} ... {command[-3:]} ended with code {done.returncode}:\n{done.stderr[-3000:]}")
    return time.perf_counter() - begun


def write_text(path: Path, megabytes: int) -> None:
    """Lines of ten words, drawn by Zipf's law from a million. The text repeats after 300,000 lines."""
    generator = random.Random(1)
    words = [f"{generator.getrandbits(generator.randint(16, 40)):x}" for _ in range(1_000_000)]
    weights = list(itertools.accumulate(1 / rank for rank in range(1, len(words) + 1)))
    block = "".join(" ".join(generator.choices(words, cum_weights=weights, k=10)) + "\n" for _ in range(300_000)).encode()
    with path.open("wb") as file:
        while (end := block.rfind(b"\n", 0, megabytes * 1_000_000 - file.tell())) > 0:
            file.write(block[:end + 1])


def prepare(tusk: LocalCluster, hdfs: RealHdfs, megabytes: int) -> list[System]:
    os.environ.update(tusk.environment())
    spark = ROOT / "build/peer-spark"
    subprocess.run([ROOT / "tests/harness/python_tools", spark, f"pyspark=={SPARK}"], check=True)
    jar = glob.glob(maven.libraries("hadoop-examples", "org.apache.hadoop:hadoop-mapreduce-examples:3.4.2:") + ".jar")[0]
    examples = hdfs.command("org.apache.hadoop.util.RunJar", jar)
    shells: list[Command] = [[BIN / "tusk", "dfs"], hdfs.command("org.apache.hadoop.fs.FsShell")]
    local = tusk.scratch
    write_text(local / "wordcount", megabytes)
    (local / "smallest").write_text("one line\n")
    timed([BIN / "teragen", str(megabytes * 10_000), "/terasort"])
    timed([*shells[0], "-getmerge", "/terasort", local / "rows"])
    timed([*shells[1], "-put", local / "rows", "/terasort"])
    timed([BIN / "tera_lines", local / "rows", local / "terasort"])
    (local / "rows").unlink()
    for shell in shells:
        timed([*shell, "-put", local / "wordcount", local / "smallest", "/"])
    reducers = max(1, min(tusk.nodes, megabytes * 1_000_000 >> 28))
    spark_job = [spark / "bin/python", Path(__file__).with_name("spark_job.py")]
    return [System("Tusk", shells[0], {"smallest": [BIN / "wordcount"], "wordcount": [BIN / "wordcount"], "terasort": [BIN / "terasort"]}),
            System(f"Hadoop {NEWEST}", shells[1], {"smallest": [*examples, "wordcount"], "wordcount": [*examples, "wordcount"],
                                                   "terasort": [*examples, "terasort", f"-Dmapreduce.job.reduces={reducers}"]}),
            System(f"Spark {SPARK}", None, {work: [*spark_job, work] for work in ("wordcount", "terasort")}, str(local))]


def compare(systems: list[System], work: str, rounds: int, text: Path) -> None:
    seconds: dict[str, list[float]] = {system.name: [] for system in systems}
    sizes = {}
    for turn, system in itertools.product(range(rounds), systems):
        output = f"/out-{work}-{turn}"
        if command := system.command(work, text, output):
            os.sync()
            seconds[system.name].append(timed(command))
            print(f"{work}, {system.name}: {seconds[system.name][-1]:.3f} s", file=sys.stderr, flush=True)
            if work in system.jobs:
                sizes[system.name, turn] = system.size_of(output)
    if len(set(sizes.values())) > 1:
        raise SystemExit(f"the outputs of {work} differ in size: {sizes}")
    print(f"| {work} | " + " | ".join(f"{statistics.median(taken):.3g} s" if taken else "" for taken in seconds.values()) + " |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--mb", type=int, default=1000, help="of text and of rows; the disk needs 14 times that, and 9 times for each round")
    parser.add_argument("--only", nargs="+", choices=WORKS, default=WORKS)
    options = parser.parse_args()
    settings = yarn_settings() | {"dfs.datanode.synconclose": "true", "yarn.application.classpath": server_libraries(),
                                  "mapreduce.application.classpath": server_libraries()}
    with LocalCluster() as tusk, RealHdfs(settings, quick_start=False) as hdfs:
        start_yarn(hdfs)
        print("writing the inputs", file=sys.stderr, flush=True)
        systems = prepare(tusk, hdfs, options.mb)
        print("| Work | " + " | ".join(system.name for system in systems) + " |\n|-|-|-|-|")
        for work in options.only:
            compare(systems, work, options.rounds, tusk.scratch / "wordcount")


if __name__ == "__main__":
    main()
