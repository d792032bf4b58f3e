"""The command `tusk pig` in local mode: flags, parameters, macros, shell verbs, messages and exit codes.

The exit codes are those of Apache Pig 0.18.
"""
import os
import pty
import subprocess
import tempfile
import unittest
from pathlib import Path

import pytest
from local_cluster import BIN

pytestmark = pytest.mark.ci
PROGRAM = BIN / "tusk_pig"
LOAD = "a = LOAD 'in.txt' AS (k:chararray, n:int);\n"
ROWS = "(x,1)\n(y,2)\n"


class PigTest(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.write("in.txt", "x\t1\ny\t2\n")

    def write(self, name, content):
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_bytes(content if isinstance(content, bytes) else content.encode())

    def pig(self, *arguments, stdin=""):
        return subprocess.run([PROGRAM, "-x", "local", *arguments], cwd=self.home, input=stdin, capture_output=True, text=True,
                              timeout=120, check=False)

    def script(self, text, *arguments):
        self.write("s.pig", text)
        return self.pig(*arguments, "s.pig")

    def prints(self, result, expected):
        self.assertEqual((result.returncode, result.stdout), (0, expected), result.stderr)

    def fails(self, result, code, *parts):
        self.assertEqual(result.returncode, code, result.stderr)
        for part in parts:
            self.assertIn(part, result.stderr)


class CommandLine(PigTest):
    def test_statements_come_from_a_file_an_argument_or_standard_input(self):
        self.write("s.pig", LOAD + "DUMP a")
        for arguments in (["s.pig"], ["-f", "s.pig"], ["-file", "s.pig", "-useHCatalog", "-F"], ["-e", LOAD + "DUMP a;"]):
            self.prints(self.pig(*arguments), ROWS)
        self.prints(self.pig(stdin=LOAD + "DUMP a;"), ROWS)
        self.prints(self.pig("-e", "fs", "-cat", "in.txt"), "x\t1\ny\t2\n")

    def test_a_script_may_have_any_encoding_and_line_end(self):
        text = "%declare w 'é'\n-- note\n" + LOAD + "b = FOREACH a GENERATE '$w';\nDUMP b\n"
        for data in (text.encode("utf-8-sig"), text.replace("\n", "\r\n").encode("utf-16"), text.replace("\n", "\r").encode("latin-1")):
            self.prints(self.script(data), "(é)\n(é)\n")

    def test_check_and_dryrun_run_nothing(self):
        text = "sh touch ran\n" + LOAD + "STORE a INTO '$out';"
        self.fails(self.script(text, "-check", "-p", "out=o"), 0, "s.pig syntax OK")
        self.fails(self.script(text, "-dryrun", "-p", "out=o"), 0)
        self.assertEqual((self.home / "s.pig.substituted").read_text(), text.replace("$out", "o"))
        self.assertFalse((self.home / "ran").exists() or (self.home / "o").exists())

    def test_exit_codes_are_pigs(self):
        self.fails(self.script("a = LOAD 'none'; STORE a INTO 'o';"), 2, "none")
        self.fails(self.script(LOAD + "STORE a INTO 'p'; b = LOAD 'none'; STORE b INTO 'q';"), 3, "none")
        self.fails(self.pig("-check", "-e", "pwd"), 4)
        self.fails(self.script("sh false"), 5, "exited with code 1")
        self.fails(self.script("a = LOAD 'none'; DUMP a;"), 6, "none")
        self.fails(self.pig("-nonsense"), 7)

    def test_an_existing_output_is_refused_before_any_store(self):
        self.write("second/kept", "")
        self.fails(self.script(LOAD + "STORE a INTO 'first';\nSTORE a INTO 'second';"), 6, "line 3", "already exists")
        self.assertFalse((self.home / "first").exists())

    def test_properties_that_change_rows_are_refused(self):
        self.fails(self.script("set default_parallel 5;\n" + LOAD), 0)
        self.fails(self.script("sh touch ran\nSET pig.datetime.default.tz '+02:00';"), 6, "line 2", "pig.datetime.default.tz")
        self.assertFalse((self.home / "ran").exists())
        self.fails(self.script(LOAD, "-Dtextinputformat.record.delimiter=;"), 4, "textinputformat.record.delimiter")

    def test_a_terminal_goes_on_after_an_error(self):
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, theirs)
        os.write(ours, (LOAD + "b = FILTER a BY;\nb = FOREACH a {\nGENERATE $1;\n}\ndump b\nquit\n").encode())
        result = subprocess.run([PROGRAM, "-x", "local"], cwd=self.home, stdin=theirs, capture_output=True, text=True,
                              timeout=120, check=False)
        self.prints(result, "grunt> grunt> grunt> >> >> grunt> (1)\n(2)\ngrunt> ")
        self.assertIn("line 1, column 16", result.stderr)


class Parameters(PigTest):
    def test_declare_beats_flags_which_beat_files_which_beat_defaults(self):
        self.write("p.txt", "# note\nb = file\nc=file # note\nd='file'\ne = \"$b two\"\n")
        text = "%default a default\n%default b default\n%declare d `echo de clared`\nsh echo $a $b $c ${d}s $e"
        self.prints(self.script(text, "-param", "c=flag", "-p", "d=flag", "-param_file", "p.txt"), "default file flag de clareds file two\n")

    def test_positions_are_those_before_substitution(self):
        self.fails(self.script("%declare p 'a long\npath'\na = LOAD '$p' USING;"), 6, "s.pig, line 3, column 20")
        self.fails(self.script("\n  a = LOAD '$none';"), 5, "line 2, column 13", "Undefined parameter : none")

    def test_a_failed_command_is_an_error(self):
        self.fails(self.script("%declare a `exit 3`"), 5, "line 1, column 12", "exited with code 3")


class Refusals(PigTest):
    def test_each_names_its_place_and_nothing_runs(self):
        for text, message in (
            ("b = FILTER a BY n = 1;", "column 19: syntax error"),
            ("b = FOREACH a GENERATE k\nDUMP b;", "line 4, column 1: syntax error"),
            ("b = FOREACH a GENERATE k AS input;", "the keyword 'input'"),
            ('b = FILTER a BY k == "x";', "texts have single quotes"),
            ("b = FILTER a BY k == ‘x’;", "which is not ASCII"),
            ("b = FILTER a BY k == 'x;", "column 22: this quote is not closed"),
            ("b = FILTER a BY k MATCHES '\\d';", "column 28: unknown escape"),
            ("b = FOREACH a GENERATE 2147483648;", "too large for an int"),
            ("b = CUBE a BY CUBE(k);", "CUBE and ROLLUP are not supported"),
            ("b = GROUP a BY k PARTITION BY my.Partitioner;", "PARTITION BY"),
            ("b = MAPREDUCE 'a.jar' STORE a INTO 'i' LOAD 'o';", "MAPREDUCE"),
            ("ILLUSTRATE a;", "ILLUSTRATE is not supported"),
            ("kill job_1", "the verb kill is not supported"),
            ("fs -nonsense", "fs has no verb -nonsense"),
            ("rmf ''", "is empty"),
            ("b = m(a);", "the macro m is not defined"),
            ("DEFINE m(r) RETURNS o { $o = m($r); }; b = m(a);", "the macro m uses itself"),
            ("DEFINE m(r) RETURNS o { t = LIMIT $r 1; }; b = m(a);", "does not assign its result $o"),
            ("DEFINE m(r) RETURNS o {\n$o = LIMIT $r; }; b = m(a);", "line 4, column 14: syntax error"),
            ("IMPORT 'none.pig';", "cannot read none.pig"),
            ("exec s.pig", "nested more than 32 deep"),
        ):
            with self.subTest(text):
                self.fails(self.script("sh touch ran\n" + LOAD + text), 6, "s.pig, line", message)
                self.assertFalse((self.home / "ran").exists())

    def test_sizes_and_depths_are_limited(self):
        for opening in ("(", "-(", "{", "[", "f(", "(int)", "CASE ", "([])-("):
            self.fails(self.script(LOAD + "b = FOREACH a GENERATE " + opening * 100_000), 6, "nested more than 100 levels")
        self.fails(self.script(LOAD + "b = FOREACH a GENERATE n" + "+n" * 100_000 + ";"), 6, "more than 300 operators")
        self.fails(self.script(" " * (5 << 20)), 5, "larger than 4 MiB")
        self.fails(self.script("%declare a x\n" + "%declare a '$a$a'\n" * 64), 5, "MiB")
        doubling = "".join(f"DEFINE m{i + 1}() RETURNS void {{ m{i}(); m{i}(); }};" for i in range(30))
        self.fails(self.script("DEFINE m0() RETURNS void { };" + doubling + "m30();"), 6, "expand to more than 4 MiB")


class Verbs(PigTest):
    def test_paths_begin_in_the_directory_of_cd(self):
        self.write("gone", "outer")
        text = ("mkdir d\ncp in.txt d/gone\nouter_rows = LOAD 'in.txt';\ncd d\npwd\nmv gone moved\nfs -cp moved gone\nrmf gone none\n"
                "a = LOAD 'moved';\nSTORE a INTO 'o';\ncat o\nDUMP outer_rows")
        self.prints(self.script(text), f"file:{self.home}/d\nx\t1\ny\t2\n" + ROWS)
        self.assertEqual(sorted(path.name for path in (self.home / "d").iterdir()), ["moved", "o"])
        self.assertEqual((self.home / "gone").read_text(), "outer")

    def test_rmf_takes_no_pattern_and_rm_needs_its_file(self):
        self.prints(self.script("rmf *.txt"), "")
        self.assertTrue((self.home / "in.txt").exists())
        self.fails(self.script("rm none"), 5, "does not exist")

    def test_rmf_makes_room_for_a_store(self):
        self.write("o/old", "")
        self.prints(self.script("rmf o\n" + LOAD + "STORE a INTO 'o';\nfs -cat o/part*"), "x\t1\ny\t2\n")

    def test_run_shares_aliases_and_exec_does_not(self):
        self.write("inner.pig", "a = LOAD 'in.txt' AS (k, n:int);\na = FILTER a BY n == $n;\nDUMP a;")
        self.prints(self.script(LOAD + "exec -param n=1 inner.pig\nDUMP a\nrun -param n=2 inner.pig\nDUMP a\nquit\nDUMP a"),
                    "(x,1)\n" + ROWS + "(y,2)\n(y,2)\n")

    def test_an_executed_script_is_compiled_before_anything_runs(self):
        self.write("inner.pig", "DUMP a;")
        self.fails(self.script("sh touch ran\n" + LOAD + "exec inner.pig"), 6, "inner.pig, line 1")
        self.assertFalse((self.home / "ran").exists())
