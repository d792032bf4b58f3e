"""What tests/system/ingest/write_api/run runs: a cluster and its server, all cases, and the programs in other languages."""
import argparse
import importlib
import os
import re
import subprocess
import sys
import time
import traceback
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from daemons import Server
from local_cluster import LocalCluster, set_flags
from place import Site
from register import CASES
from servers import USER

HERE = Path(__file__).resolve().parent
MODULES = ("python_library", "appends", "flushes", "commits", "streams", "connections", "conversions", "nested_values", "arrow_rows", "row_errors", "bad_input",
           "upserts", "schema_changes", "readers", "limits", "dead_letters", "users", "restarts", "pages", "secure_cluster")
PROGRAMS = {"node": ["node", HERE / "../node/samples.js"], "java": ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dslf4j.internal.verbosity=ERROR", "Samples"]}
SETTINGS = {"dfs.heartbeat_interval": "200ms"}  # a NameNode that was killed is soon back


@contextmanager
def serving(options: argparse.Namespace, counts: Counter[str], *flags: str, nodes: int) -> Iterator[Server]:
    failed_before = counts["failed"]
    cluster = LocalCluster(*flags, *set_flags(SETTINGS), nodes=nodes, subnet=options.subnet, binaries=options.bin)
    cluster.keep = options.keep
    with cluster:
        with Server(cluster, 253) as server:
            yield server
        if counts["failed"] > failed_before:
            cluster.print_logs()
        cluster.stop()


def run_cases(cases: list[tuple[str, Callable[[Site], None]]], server: Server, counts: Counter[str]) -> None:
    for sentence, work in cases:
        begin = time.monotonic()
        try:
            with Site(server.cluster, server) as site:
                work(site)
            assert server.running(), "the server has ended"
        except Exception as error:  # noqa: BLE001 - whatever a library raises is the result
            frames = [frame for frame in traceback.extract_tb(error.__traceback__)[1:] if Path(frame.filename).parent == HERE]
            where = " ".join(f"{Path(frame.filename).name}:{frame.lineno}" for frame in frames)
            counts["failed"] += 1
            print(f"FAILED: {sentence}: {where}: {type(error).__name__}: {' '.join(str(error).split())[:1000]}", flush=True)
        else:
            counts["passed"] += 1
            seconds = time.monotonic() - begin
            print(f"passed: {sentence}{f' [{seconds:.0f} s]' if seconds > 2 else ''}", flush=True)
        if not server.running():
            print(f"the server has ended with {server.process.returncode}: {server.last_words()}", flush=True)
            server.start()


def run_program(name: str, only: str, server: Server, counts: Counter[str]) -> None:
    """It prints lines as those above. After its line "restart" the server is killed and started again, and the program gets a line."""
    given = {"INGEST_ADDRESS": server.address, "PGHOST": f"{server.cluster.subnet}.254", "PGPORT": "5432", "PGUSER": USER, "PGDATABASE": "postgres", "ONLY": only}
    command = ["timeout", "300", *PROGRAMS[name]]
    with subprocess.Popen(command, env=os.environ | given, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as program:
        for line in program.stdout:
            if line == "restart\n":
                server.restart()
                print(file=program.stdin, flush=True)
                continue
            print(line, end="", flush=True)
            counts.update(passed=line.startswith("passed: "), failed=line.startswith("FAILED: "))
    if program.returncode != 0:
        counts["failed"] += 1
        print(f"FAILED: {name}: ended with status {program.returncode}", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/system/ingest/write_api/run")
    parser.add_argument("--only", default="")
    parser.add_argument("--python-only", action="store_true")
    parser.add_argument("--keep", action="store_true")
    parser.add_argument("--subnet", default="127.0.84")
    parser.add_argument("--bin", type=Path, default=Path("build/release/bin"))
    options = parser.parse_args()
    for module in MODULES:
        importlib.import_module(module)
    chosen = [one for one in CASES if re.search(options.only, one[0])]
    secure = [one for one in chosen if one[0].startswith("secure cluster:")]

    counts: Counter[str] = Counter()
    with serving(options, counts, nodes=3) as server:
        for name in () if options.python_only else PROGRAMS:
            run_program(name, options.only, server, counts)
        run_cases([one for one in chosen if one not in secure], server, counts)
    if secure:
        with serving(options, counts, "--secure", nodes=1) as server:
            run_cases(secure, server, counts)
    print(f"{counts['passed']} passed, {counts['failed']} failed")
    return 0 if counts["passed"] and not counts["failed"] else 1


if __name__ == "__main__":
    sys.exit(main())
