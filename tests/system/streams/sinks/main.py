"""What tests/system/streams/sinks/run runs."""
import argparse
import random
import time
from functools import partial
from pathlib import Path

import https_sink
import postgres_sink
import selection
from local_cluster import LocalCluster
from postgres_server import PostgresServer


def main() -> None:
    parser = argparse.ArgumentParser(prog="tests/system/streams/sinks/run")
    parser.add_argument("--bin", type=Path, default=Path("build/release/bin"))
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--kills", type=int, default=3)
    parser.add_argument("--only", default="", help="tests whose name has this")
    parser.add_argument("--subnet", default="127.0.188")
    options = parser.parse_args()
    print("seed", options.seed, flush=True)
    with LocalCluster(nodes=1, subnet=options.subnet, binaries=options.bin) as cluster, PostgresServer(f"{options.subnet}.201") as server:
        tests: list[partial[None]] = [partial(test, cluster) for test in https_sink.TESTS]
        tests += [partial(test, cluster, server) for test in postgres_sink.TESTS]
        tests.append(partial(postgres_sink.rows_arrive_once_through_kills, cluster, server, random.Random(options.seed), options.kills))
        selection.require_matches([options.only], (test.func.__name__ for test in tests))
        for test in tests:
            if options.only in test.func.__name__:
                begun = time.monotonic()
                test()
                print(f"ok: {test.func.__name__.replace('_', ' ')} ({time.monotonic() - begun:.1f} s)", flush=True)


if __name__ == "__main__":
    main()
