"""Runs the parts of the suite, each against a new cluster. The head of `run` has the usage."""
import argparse
import sys
import time
import traceback
from functools import partial

import contract
import frameworks
import masters
import native_clients
import random_calls
import shell
from apache_hadoop import VERSIONS
from target import real_hdfs, tusk, tusk_with_token

SHORT = "contract-short"
PARTS = {
    SHORT: contract.check_short,
    **{f"contract-{version[:3]}": partial(contract.check, version=version) for version in VERSIONS},
    "shell": shell.check,
    "hdfs-native": native_clients.check_hdfs_native,
    "hdfs-cli": native_clients.check_hdfs_cli,
    "rclone": native_clients.check_rclone,
    "spark": frameworks.check_spark,
    "flink": frameworks.check_flink,
    "hbase": frameworks.check_hbase,
}
# These need Tusk, started with these flags.
TUSK_PARTS = {
    "random-calls": (random_calls.check, ()),
    "hdfs-native-recovery": (native_clients.check_hdfs_native_recovery, ()),
    "failover": (masters.check_failover, ("--masters", "3")),
    "exactly-once": (masters.check_exactly_once, ("--masters", "3")),
    "image-window": (masters.check_image_window, ()),
    "secured": (masters.check_refusal, ("--secure",)),
}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hdfs", action="store_true")
    parser.add_argument("--token", action="store_true")
    parser.add_argument("--subnet", default="127.0.12")
    parser.add_argument("parts", nargs="*")
    options = parser.parse_args()
    known = {name: (check, ()) for name, check in PARTS.items()} | ({} if options.hdfs else TUSK_PARTS)
    if unknown := set(options.parts) - set(known):
        parser.error(f"unknown parts: {' '.join(unknown)}; choose from: {' '.join(known)}")
    names = options.parts or [name for name in known if name != SHORT]
    failed = 0
    for name in names:
        check, flags = known[name]
        print(f"{name} ...", flush=True)
        began = time.monotonic()
        try:
            with real_hdfs() if options.hdfs else (tusk_with_token if options.token else tusk)(options.subnet, *flags) as target:
                print(f"ok     {name}: {check(target)}, {time.monotonic() - began:.0f} s", flush=True)
        except Exception:  # noqa: BLE001 (The other parts still run.)
            print(f"FAILED {name}: {traceback.format_exc()}", flush=True)
            failed += 1
    print(f"{len(names) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
