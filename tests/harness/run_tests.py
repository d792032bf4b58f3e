#!/usr/bin/env python3
"""Runs the test programs that CTest knows, and counts single test cases. As many run at a time as there are processors; each has addresses of its own.
Integration and chaos tests mostly wait, so one more unit test or simulation runs concurrently with them.
Those with the label `patient` take as long as they like: they run beside these, with the time that is left over.

usage: run_tests.py BUILD_DIR [--label REGEX] [--filter REGEX] [--build]

--build builds the preset of BUILD_DIR in stages. The unit tests of the lowest layers run as soon as they are built. No test runs during a build.

Prints one line for each program, the output of those that fail, and at the end `N passed, N failed`. Exit code 1 if any failed.
"""
import argparse
import collections
import concurrent.futures
import json
import os
import re
import subprocess
import sys
import threading
import time
import xml.etree.ElementTree as ET

BUILD = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "cluster", "build")
# The stages before the full build, as prefixes of unit tests.
EARLY_STAGES = [("common_",), ("coordination_", "dfs_")]


def cases_of(report, returncode):
    """(passed, failed, names of failures) from a GoogleTest XML report; a crashed program leaves none or a partial one."""
    passed, failures = 0, []
    cases = list(ET.parse(report).getroot().iter("testcase")) if os.path.exists(report) else []
    for case in cases:
        if case.get("status") == "notrun" or case.get("result") in ("suppressed", "skipped"):
            continue
        if case.find("failure") is not None:
            failures.append(f'{case.get("classname")}.{case.get("name")}')
        else:
            passed += 1
    if returncode == 0 and not cases:
        failures.append("the program selected no test")
    if returncode != 0 and not failures:
        failures.append(f"the program ended with code {returncode}")
    return passed, failures


def properties_of(test):
    return {p["name"]: p["value"] for p in test.get("properties", [])}


def is_patient(test):
    return "patient" in properties_of(test).get("LABELS", [])


def needs_no_real_clock(test):
    return bool({"unit", "simulation"} & set(properties_of(test).get("LABELS", [])))


def run(build, test):
    """(cases passed, names of failures, text to print) of one program."""
    properties = properties_of(test)
    report = os.path.join(build, "reports", test["name"] + ".xml")
    os.makedirs(os.path.dirname(report), exist_ok=True)
    if os.path.exists(report):
        os.remove(report)
    command = (["nice", "-n", "10"] if is_patient(test) else []) + test["command"]
    gtest = "googletest" in properties.get("LABELS", [])
    if gtest:
        command.append(f"--gtest_output=xml:{os.path.abspath(report)}")
    environment = dict(os.environ)
    for setting in properties.get("ENVIRONMENT", []):
        key, _, value = setting.partition("=")
        environment[key] = value
    begin = time.monotonic()
    try:
        ended = subprocess.run(command, cwd=build, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL,
                               timeout=float(properties.get("TIMEOUT", 600)), check=False)
        output, code = ended.stdout, ended.returncode
    except subprocess.TimeoutExpired as expired:
        output, code = (expired.stdout or b"") + b"\n(timed out)\n", -1
    if gtest:
        passed, failures = cases_of(report, code)
    else:
        passed, failures = (1, []) if code == 0 else (0, [test["name"]])
    text = f'{"FAILED" if failures else "ok":6} {test["name"]}: {passed} passed, {len(failures)} failed, {time.monotonic() - begin:.1f} s'
    if failures:
        lines = output.decode(errors="replace").splitlines()[-150:]
        text = "\n".join([text] + ["  | " + line for line in lines] + [f"  failed: {name}" for name in failures])
    return passed, failures, text


def selected_tests(options):
    listing = subprocess.run(["ctest", "--show-only=json-v1"], cwd=options.build, capture_output=True, text=True, check=True)
    tests = []
    for test in json.loads(listing.stdout)["tests"]:
        properties = properties_of(test)
        labels = properties.get("LABELS", [])
        if options.label and not any(re.fullmatch(options.label, label) for label in labels):
            continue
        if options.filter and not re.search(options.filter, test["name"]):
            continue
        tests.append(test)
    return tests


def run_all(build, tests):
    """Returns the numbers of cases that passed and failed."""
    together, alone = [], []
    for test in tests:
        (alone if properties_of(test).get("RUN_SERIAL") else together).append(test)
    # The longest first, so that no processor waits for one at the end; they are those that may take long.
    together.sort(key=lambda test: -float(properties_of(test).get("TIMEOUT", 0)))

    patient = collections.deque(test for test in together if is_patient(test))
    units = collections.deque(test for test in together if needs_no_real_clock(test) and not is_patient(test))
    others = collections.deque(test for test in together if not needs_no_real_clock(test) and not is_patient(test))
    passed, failed, lock = 0, 0, threading.Lock()

    def work(*queues):
        """Runs the tests of the queues, in their order, until all are empty."""
        nonlocal passed, failed
        while True:
            with lock:
                test = next((queue.popleft() for queue in queues if queue), None)
            if test is None:
                return
            ok, failures, text = run(build, test)
            with lock:
                passed, failed = passed + ok, failed + len(failures)
                print(text, flush=True)

    workers = [(others, units, patient)] * os.cpu_count() + [(units,) if others else ()] + [(patient,)] * max(1, os.cpu_count() // 2)
    with concurrent.futures.ThreadPoolExecutor(max_workers=len(workers)) as pool:
        try:
            for worker in [pool.submit(work, *queues) for queues in workers]:
                worker.result()
        finally:
            with lock:  # After an interrupt, no further test starts.
                for queue in (others, units, patient):
                    queue.clear()
    work(collections.deque(alone))
    return passed, failed


def build_targets(build, targets):
    subprocess.run([BUILD, os.path.basename(os.path.abspath(build)), *targets], check=True)
    os.sync()  # Otherwise the disk writes the build while tests wait for their own syncs.


def built_stages(options):
    """Builds one stage at a time, and yields its tests. They are listed after the build, because CTest has no command for a missing program."""
    build_targets(options.build, ["build.ninja"])
    remaining = {test["name"]: set(properties_of(test).get("LABELS", [])) for test in selected_tests(options)}
    for prefixes in EARLY_STAGES:
        # tusk_test gives a test the name of its target.
        names = [name for name, labels in remaining.items() if name.startswith(prefixes) and labels >= {"unit", "googletest"}]
        if names:
            build_targets(options.build, names)
            yield [test for test in selected_tests(options) if test["name"] in names]
        for name in names:
            del remaining[name]
    if remaining:
        build_targets(options.build, [])
        yield [test for test in selected_tests(options) if test["name"] in remaining]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("build")
    parser.add_argument("--label", default="")
    parser.add_argument("--filter", default="")
    parser.add_argument("--build", dest="builds", action="store_true")
    options = parser.parse_args()

    passed, failed = 0, 0
    try:
        for tests in built_stages(options) if options.builds else [selected_tests(options)]:
            stage_passed, stage_failed = run_all(options.build, tests)
            passed += stage_passed
            failed += stage_failed
    except subprocess.CalledProcessError as error:
        print(f"FAILED: {os.path.basename(error.cmd[0])} ended with code {error.returncode}", error.stderr or "")
        failed += 1
    if not passed and not failed:
        print("FAILED: no test has run; check --label and --filter")
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
