"""Tests .ci/run, tests/release, tests/run and tests/pytest in a small project whose suites are shell commands."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from free_subnet import subnets_of_sockets
from run_suites import ROOT, Invocation, Suite, next_to_start

PROJECT = """
cmake_minimum_required(VERSION 3.20)
project(small NONE)
enable_testing()
foreach(name common_test dfs_test sql_test)
  add_custom_target(${name} ALL COMMAND cp ${CMAKE_SOURCE_DIR}/program ${name}.sh)
  add_test(NAME ${name} COMMAND ${CMAKE_BINARY_DIR}/${name}.sh)
  set_tests_properties(${name} PROPERTIES LABELS "unit;googletest")
endforeach()
"""


class SmallProject(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "tests/harness", self.root / "tests/harness")
        for name in (".ci/run", "tests/release", "tests/run", "tests/pytest"):
            self.write(name, (ROOT / name).read_text())
        self.write("cluster/setup", "#!/bin/sh\n")
        self.write("cluster/build", "#!/bin/sh\nmkdir -p build\n")

    def write(self, name: str, text: str) -> None:
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)
        (self.root / name).chmod(0o755)

    def expect(self, exit_code: int, *command: str) -> str:
        done = subprocess.run(command, cwd=self.root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, exit_code, done.stdout)
        return done.stdout


class Suites(SmallProject):
    def define(self, **commands: str) -> None:
        self.write("tests/suites.toml", "".join(f'[[suite]]\nname = "{name}"\narea = "a"\nalways = true\nci = "{line}"\n'
                                               for name, line in commands.items()))

    def test_a_command_that_selects_no_test_fails_its_suite(self) -> None:
        self.define(own="echo 0 passed, 0 failed", unittest="echo Ran 0 tests in 0.000s", good="echo 10 passed, 0 failed",
                    googletest="echo '[==========] 0 tests from 0 test suites ran. (0 ms total)'")
        self.assertRegex(self.expect(1, ".ci/run"), "10 passed, 3 failed$")
        self.assertRegex(self.expect(1, "tests/release"), "1 passed, 3 failed$")

    def test_other_slices_run_only_when_they_are_asked_for(self) -> None:
        self.write("tests/suites.toml", '[[suite]]\nname = "core"\narea = "a"\nalways = true\nci = "echo 1 passed, 0 failed"\n'
                                        '[[suite]]\nname = "other"\narea = "b"\nci = "echo 10 passed, 0 failed"\n')
        for words, passed in {(): 1, ("b",): 10, ("--match", "other"): 10, ("--all",): 11}.items():
            self.assertRegex(self.expect(0, ".ci/run", *words), f"\n{passed} passed, 0 failed$")

    def test_matching_suites_run_concurrently_with_their_own_logs(self) -> None:
        os.mkfifo(self.root / "pipe")
        self.define(reader="cat pipe", writer="echo sent >pipe; echo done", other="false")
        self.expect(0, "tests/release", "--slots", "2", "--timeout", "60", "--match", "^READ", "--match", "writ")
        logs = {log.name: log.read_text() for log in (self.root / "build/logs/release").iterdir()}
        self.assertEqual(logs, {"reader.log": "sent\n", "writer.log": "done\n"})

    def test_each_pattern_must_match_a_suite(self) -> None:
        self.define(one="true")
        self.assertIn("no test matches 'two'", self.expect(1, "tests/release", "--match", "one", "--match", "two"))


class Pytest(SmallProject):
    def setUp(self) -> None:
        super().setUp()
        self.enterContext(mock.patch.dict(os.environ, TUSK_TEST_BIN="", TUSK_TEST_SEED=""))
        self.write("tests/suites.toml", '[[suite]]\nname = "a"\narea = "a"\nsetup = "--sql"\nci = "tests/pytest tests/system/a -m ci"\n'
                                        '[[suite]]\nname = "b"\narea = "b"\nsetup = "--kafka"\nci = "tests/pytest tests/system/b"\n')

    def test_failures_and_errors_count_in_the_closing_line(self) -> None:
        self.write("tests/system/a/test_a.py", "def test_good(): pass\ndef test_bad(): assert False\ndef test_broken(no_such_fixture): pass\n")
        self.assertRegex(self.expect(1, "tests/pytest", "tests/system/a"), "\n1 passed, 2 failed$")

    def test_a_slice_without_tests_fails(self) -> None:
        self.write("tests/system/a/test_a.py", "def test_good(): pass\n")
        self.assertRegex(self.expect(1, ".ci/run", "a"), "\n0 passed, 1 failed$")

    def test_the_packages_of_the_chosen_suite_are_installed_and_a_failed_build_ends_the_run(self) -> None:
        self.write("tests/system/a/test_a.py", "def test_good(): pass\n")
        self.write("tests/system/b/test_b.py", "")
        self.write("cluster/setup", '#!/bin/sh\necho "setup $*."\n')
        self.assertIn("setup --sql.", self.expect(0, "tests/pytest", "tests/system/a/test_a.py"))
        self.write("cluster/build", "#!/bin/sh\nexit 1\n")
        self.assertNotIn("1 passed", self.expect(1, "tests/pytest", "tests/system/a"))

    def test_the_printed_seed_repeats_a_test_that_runs_alone(self) -> None:
        self.write("tests/system/a/test_a.py", "def test_one(rng): rng.random()\ndef test_two(rng): print(f'drew {rng.random()}')\n")
        first = self.expect(0, "tests/pytest", "tests/system/a", "-s")
        os.environ["TUSK_TEST_SEED"] = re.findall(r"TUSK_TEST_SEED=(\d+)", first)[0]
        self.assertIn(re.findall(r"drew [\d.]+", first)[0], self.expect(0, "tests/pytest", "tests/system/a", "-s", "-k", "two"))


class Stages(SmallProject):
    def setUp(self) -> None:
        super().setUp()
        self.write("CMakeLists.txt", PROJECT)
        self.write("program", '#!/bin/sh\nbasename "$0" >>../../events\necho "<all><testcase/></all>" >"${1#*xml:}"\n')
        self.write("cluster/build", '#!/bin/sh\nshift\necho build "$@" >>events\ncmake -G Ninja -B build/release && ninja -C build/release "$@"\n')

    def test_builds_and_tests_alternate_and_each_test_runs_once(self) -> None:
        self.assertRegex(self.expect(0, "tests/run"), "3 passed, 0 failed$")
        self.assertEqual((self.root / "events").read_text().splitlines(),
                         ["build build.ninja", "build common_test", "common_test.sh", "build dfs_test", "dfs_test.sh", "build", "sql_test.sh"])

    def test_a_later_build_failure_is_in_the_tally(self) -> None:
        self.write("CMakeLists.txt", PROJECT + "add_custom_target(broken ALL COMMAND false)")
        self.assertRegex(self.expect(1, "tests/run"), "2 passed, 1 failed$")

    def test_an_empty_selection_of_programs_or_cases_fails(self) -> None:
        self.assertIn("no test has run", self.expect(1, "tests/run", "--filter", "absent"))
        self.write("program", '#!/bin/sh\necho "<all/>" >"${1#*xml:}"\n')
        self.assertIn("selected no test", self.expect(1, "tests/run", "--filter", "common"))


def invocation(command: str, *locks: str, alone: bool = False) -> Invocation:
    return Invocation(Suite(command, "area", command, locks=locks, alone=alone), command, 0, Path())


class Scheduling(unittest.TestCase):
    def test_suites_that_wait_for_a_lock_are_overtaken(self) -> None:
        waiting = [invocation("a", "ports"), invocation("b", "files")]
        self.assertIs(next_to_start(waiting, [invocation("c", "ports")], 2), waiting[1])

    def test_a_suite_that_runs_alone_has_no_neighbor(self) -> None:
        alone, other = invocation("a", alone=True), invocation("b")
        self.assertIsNone(next_to_start([alone, other], [other], 8))
        self.assertIsNone(next_to_start([other], [alone], 8))
        self.assertIs(next_to_start([alone], [], 8), alone)


def test_the_subnets_in_use_are_read_from_the_kernels_table():
    table = "sl local_address rem_address st\n 0: 0A03027F:1F90 00000000:0000 0A\n 1: 0100007F:0016 0504637F:C000 01\n"
    assert subnets_of_sockets(table) == {"127.2.3", "127.0.0"}
