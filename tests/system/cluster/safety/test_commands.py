"""Commands escape other users' names on a terminal but not in a pipe, and refuse a duration whose unit is unclear."""

import contextlib
import os
import pty
import subprocess
import unittest

from local_cluster import LocalCluster

NAME = "red\x1b[31m\x07"
ESCAPED = r"red\x1b[31m\x07"


class Commands(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster(nodes=1))
        cls.cluster.tusk("dfs", "-mkdir", "/d")
        cls.cluster.tusk("dfs", "-put", "-", "/d/content", stdin=NAME)
        cls.cluster.tusk("dfs", "-cp", "/d/content", "/d/" + NAME.replace("[", r"\["))

    def on_terminal(self, *words):
        """What a `tusk` command writes to a terminal that is its standard output and standard error."""
        ours, theirs = pty.openpty()
        shown = b""
        command = [self.cluster.binaries / "tusk", *words]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs, env=self.cluster.environment()):
            os.close(theirs)
            with contextlib.suppress(OSError):  # Reading fails once the command has closed the terminal.
                while part := os.read(ours, 65536):
                    shown += part
        os.close(ours)
        return shown.decode().replace("\r\n", "\n")

    def assert_escaped_only_on_a_terminal(self, *words):
        with self.subTest(words):
            shown = self.on_terminal(*words)
            self.assertIn(ESCAPED, shown)
            self.assertNotIn("\x1b", shown)
            piped = self.cluster.run("tusk", *words)
            self.assertIn(NAME, piped.stdout + piped.stderr)

    def test_lists_of_files(self):
        for verb in (["-ls"], ["-ls", "-C"], ["-du"], ["-count"], ["-stat", "%n"], ["-checksum"], ["-getfacl"], ["-find"]):
            self.assert_escaped_only_on_a_terminal("dfs", *verb, "/d/red*")
        self.assert_escaped_only_on_a_terminal("fsck", "/d", "-files")

    def test_errors_that_quote_a_name(self):
        self.assert_escaped_only_on_a_terminal("dfs", "-rmdir", "/d/red*")

    def test_lists_of_jobs(self):
        self.cluster.tusk("job", "streaming", "-D", f"mapreduce.job.name={NAME}", "-input", "/d/content", "-output", "/out", "-mapper", "cat")
        self.assert_escaped_only_on_a_terminal("job", "list", "--all")

    def test_a_newline_in_a_name_does_not_look_like_a_second_file(self):
        self.cluster.tusk("dfs", "-mkdir", "-p", "/lines/one\ntwo")
        self.assertEqual(self.on_terminal("dfs", "-ls", "-C", "/lines"), "/lines/one\\x0atwo\n")
        self.assertEqual(self.cluster.tusk("dfs", "-ls", "-C", "/lines"), "/lines/one\ntwo\n")

    def test_content_is_printed_as_it_is(self):
        for verb in ("-cat", "-text", "-head", "-tail"):
            self.assertEqual(self.on_terminal("dfs", verb, "/d/content"), NAME, verb)
        self.cluster.tusk("coord", "create", "/content", NAME)
        self.assertEqual(self.on_terminal("coord", "get", "/content"), NAME + "\n")

    def test_a_duration_needs_a_unit(self):
        self.assertIn("must have a unit (ms, s, m, h or d)", self.cluster.refused("config", "set", "dfs.trash_interval", "1440"))
        self.assertEqual(self.cluster.run("tusk", "--set", "dfs.trash_interval=1440", "config").returncode, 2)
        self.cluster.tusk("config", "set", "dfs.trash_interval", "0")
        self.assertIn(" 5s ", self.cluster.tusk("--set", "dfs.client_timeout=5000", "config", "dfs.client_timeout"))
