"""Pig's runtime: files as users have them, warnings, failures and interrupts, then jobs, tables and rights on a secured cluster."""
import bz2
import collections
import gzip
import os
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import pytest
from local_cluster import BIN, LocalCluster
from waiting import wait_until

TYPED = "a = LOAD 'in' AS (name:chararray, n:int);"
EXCEL = "org.apache.pig.piggybank.storage.CSVExcelStorage"


class InDirectory(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, content):
        (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
        (self.directory / name).write_bytes(content.encode() if isinstance(content, str) else content)

    def start(self, script):
        self.write("script.pig", script)
        return subprocess.Popen([BIN / "tusk_pig", "-x", "local", "script.pig"], cwd=self.directory, text=True, stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def pig(self, script):
        process = self.start(script)
        rows, messages = process.communicate(timeout=180)
        self.assertEqual(process.returncode, 0, messages)
        return rows, messages

    def assert_fails(self, script, message):
        process = self.start(script)
        self.assertIn(message, process.communicate(timeout=180)[1])
        self.assertGreater(process.returncode, 0)

    def names(self, directory="."):
        return sorted(os.listdir(self.directory / directory))


@pytest.mark.ci
class Local(InDirectory):
    def test_line_ends_and_byte_order_marks_change_no_value(self):
        clean = "é\t1\nb\t2\n"
        forms = [clean, clean[:-1], "\ufeff" + clean, clean.replace("\n", "\r\n"), clean.replace("\n", "\r")]
        for number, form in enumerate(forms):
            self.write(f"in/{number}", form)
        self.write("in/deep/5.gz", gzip.compress(clean.encode()))
        self.write("in/deep/6.bz2", bz2.compress(clean.encode()))
        for hidden in ("_SUCCESS", ".crc", "_logs/history"):
            self.write(f"in/{hidden}", "hidden\t0\n")
        self.assertEqual(self.pig(TYPED + "DUMP a;"), ("(é,1)\n(b,2)\n" * 7, ""))

    def test_a_newline_as_the_delimiter_gives_whole_lines(self):
        self.write("in", "a\t1\n")
        self.assertEqual(self.pig(r"a = LOAD 'in' USING PigStorage('\n'); DUMP a;"), ("(a\t1)\n", ""))

    def test_other_encodings_are_named(self):
        self.write("in", "a\t1\n".encode("utf-16"))
        self.assert_fails(TYPED + "DUMP a;", "UTF-16")
        self.write("in", "a\t1\ncafé\t2\n".encode("latin-1"))
        rows, messages = self.pig(TYPED + "DUMP a;")
        self.assertEqual(rows, "(a,1)\n(caf\ufffd,2)\n")
        self.assertRegex(messages, r"1 value had bytes that are not UTF-8.*/in, line 2")
        self.assert_fails("a = LOAD 'in'; DUMP a;", "/in, line 2: the bytearray $0 is not UTF-8")

    def test_lost_values_are_counted_with_the_line_of_the_first(self):
        # The first bad value is beyond the first split of 4 MiB.
        self.write("in", "".join(f"{'x' * 100}\t{'bad' if line in (50000, 50007, 90000) else line}\n" for line in range(1, 90001)))
        count = "b = FOREACH (GROUP a ALL) GENERATE COUNT(a.n); DUMP b;"
        rows, messages = self.pig(TYPED + count)
        self.assertEqual(rows, "(89997)\n")
        self.assertRegex(messages, r'3 values of n:int became NULL; the first is "bad" in /.*/in, line 50000\n')
        rows, messages = self.pig("r = LOAD 'in'; a = FOREACH r GENERATE (int)$1 AS n;" + count)
        self.assertRegex(messages, r'3 values became NULL in a cast to int; the first is "bad", which occurs in /.*/in, line 50000\n')

    def test_unnamed_fields_get_the_names_that_pig_gives_them(self):
        self.write("in", "a\t1\n")
        self.pig(TYPED + f"""b = FOREACH a GENERATE name, TOBAG(n), n + 1; STORE b INTO 'json' USING JsonStorage();
            STORE b INTO 'csv' USING {EXCEL}(';', 'NO_MULTILINE', 'UNIX', 'WRITE_OUTPUT_HEADER');""")
        self.assertEqual((self.directory / "csv/part-m-00000").read_text(), "name;bag_0;val_0\na;{(1)};2\n")
        self.assertRegex((self.directory / "json/part-m-00000").read_text(), r'^\{"name":"a","bag_0":\[.*\],"val_0":2\}$')

    def test_hadoops_properties_compress_the_output(self):
        self.write("in", "a\t1\n")
        name = "mapreduce.output.fileoutputformat.compress"
        self.pig(f"SET {name} true; SET {name}.codec org.apache.hadoop.io.compress.GzipCodec;" + TYPED + "STORE a INTO 'out';")
        self.assertEqual(gzip.decompress((self.directory / "out/part-m-00000.gz").read_bytes()), b"a\t1\n")

    def test_two_stores_into_one_directory_are_refused_before_either_runs(self):
        self.write("in", "a\t1\n")
        self.assert_fails(TYPED + "STORE a INTO 'out'; STORE a INTO './out/';", "an earlier STORE writes to")
        self.assertNotIn("out", self.names())

    def test_doubtful_json_and_csv_are_reported(self):
        self.write("in", '{"b":1,"a":2}\n')
        self.assertIn("reads by position", self.pig("a = LOAD 'in' USING JsonLoader('a:int, b:int'); DUMP a;")[1])
        self.write("in", 'a,b\nc,"d\ne,f\n')
        self.assertIn("in, line 2", self.pig(f"a = LOAD 'in' USING {EXCEL}(); DUMP a;")[1])
        self.assert_fails(f"a = LOAD 'in' USING {EXCEL}(',', 'YES_MULTILINE'); DUMP a;", "in, line 2: a quote is not closed")

    def test_what_is_unsupported_is_refused_by_name(self):
        self.write("in", "a\t1\n")
        for script, message in [("a = LOAD 'in' USING BinStorage(); DUMP a;", "BinStorage is not supported"),
                                ("a = LOAD 'in' USING PigStorage('::'); DUMP a;", "cannot take '::'"),
                                ("a = LOAD 'in' USING PigStorage(',', '-header'); DUMP a;", "cannot take '-header'"),
                                ("a = LOAD 's3://bucket/in'; DUMP a;", "s3://bucket/in"),
                                ("a = LOAD 'in,missing'; DUMP a;", "/missing does not exist"),
                                ("a = LOAD '/dev/null'; DUMP a;", "a pipe or a device"),
                                (TYPED + "DEFINE c `cat` OUTPUT('file'); b = STREAM a THROUGH c; DUMP b;", "only use stdin and stdout")]:
            with self.subTest(script):
                self.assert_fails(script, message)

    def test_a_failed_store_leaves_nothing_and_keeps_what_it_would_overwrite(self):
        self.write("in", b"a\t1\n" * 10000 + b"\xff\t2\n")
        self.write("old/part", "kept\n")
        for target in ("'new'", "'old' USING PigStorage(',', '-overwrite true')"):
            self.assert_fails(f"a = LOAD 'in'; STORE a INTO {target};", "line 10001")
        self.assertEqual((self.names(), self.names("old")), (["in", "old", "script.pig"], ["part"]))
        self.pig(TYPED + "STORE a INTO 'old' USING PigStorage(',', '-overwrite true');")
        self.assertEqual((self.names(), self.names("old")), (["in", "old", "script.pig"], ["_SUCCESS", "part-m-00000"]))

    def test_a_failing_command_fails_the_script(self):
        self.write("in", "a\t1\n")
        self.write("fail.sh", "cat; echo out of luck >&2; exit 3\n")
        self.assert_fails(TYPED + "b = STREAM a THROUGH `sh fail.sh`; STORE b INTO 'out';", "exit code 3; its last words: out of luck")
        self.assertNotIn("out", self.names())
        dump = self.start(TYPED + "b = STREAM a THROUGH `false`; DUMP b;")
        dump.communicate(timeout=180)
        self.assertEqual(dump.returncode, 6)

    def test_python_errors_name_their_line_and_python_2(self):
        self.write("in", "a\t1\n")
        script = "REGISTER 'f.py' USING jython AS my;" + TYPED + "b = FOREACH a GENERATE my.f(n); DUMP b;"
        for source, message in [("def f(n):\n  print 'n'\n", "written for Python 2"),
                                ("def f(n):\n  return {}.has_key(n)\n", "written for Python 2"),
                                ("def f(n):\n  return str('a'.encode('ascii'))\n", "written for Python 2"),
                                ("def f(n):\n  return 1 / (n - 1)\n", "f.py, line 2: ZeroDivisionError"),
                                ("@outputSchema('n:int')\ndef f(n):\n  return 2 ** 31\n", "does not fit the type int"),
                                ("import os\ndef f(n):\n  os._exit(7)\n", "exit code 7")]:
            with self.subTest(source):
                self.write("f.py", source)
                self.assert_fails(script, message)
        self.write("f.py", "def f(n):\n  return str(filter(str.isalpha, 'a1')) + str(map(abs, range(-1, n)))\n")
        self.assertEqual(self.pig(script), ("(a[1, 0])\n", ""))
        self.write("f.py", "from pig_util import outputSchema\n@outputSchema('x:double')\ndef f(n):\n  print('noise')\n  return n / 2\n")
        self.assertEqual(self.pig(script.replace("jython", "streaming_python")), ("(0.5)\n", "noise\n"))

    def test_an_interrupt_ends_a_store_and_its_interpreter(self):
        self.write("in", "a\t1\n")
        self.write("f.py", "import os, time\ndef f(n):\n  open('pid.new', 'w').write(str(os.getpid()))\n  os.rename('pid.new', 'pid')\n  time.sleep(600)\n")
        process = self.start("REGISTER 'f.py' USING jython AS my;" + TYPED + "b = FOREACH a GENERATE my.f(n); STORE b INTO 'out';")
        wait_until((self.directory / "pid").exists, "the call of the function")
        process.send_signal(signal.SIGINT)
        self.assertIn("interrupted", process.communicate(timeout=120)[1])
        self.assertEqual(self.names(), ["f.py", "in", "pid", "script.pig"])
        self.assertFalse(Path("/proc", (self.directory / "pid").read_text()).exists())


class Spilling(InDirectory):
    def test_a_sort_spills_beyond_its_memory(self):
        self.write("in", "".join(f"{'x' * 200}{i}\t{i * 7919 % 600000}\n" for i in range(600000)))
        self.pig("SET tusk.memory '100m';" + TYPED + "b = ORDER a BY n; STORE b INTO 'out';")
        with (self.directory / "out/part-r-00000").open() as lines:
            self.assertTrue([int(line.split()[1]) for line in lines] == list(range(600000)))

    def test_a_bag_cannot_spill_but_may_use_the_memory_of_a_task(self):
        with LocalCluster("--set", "mapreduce.task_memory=8g", nodes=1) as cluster:
            with (cluster.scratch / "in").open("w") as lines:
                lines.writelines(f"{'x' * 1000}\t{i}\n" for i in range(150000))
            cluster.tusk("dfs", "-put", "in", "/in")
            script = """SET tusk.mode 'batch'; a = LOAD '/in' AS (name:chararray, n:int);
                b = FOREACH (GROUP a BY n / 150000) GENERATE SIZE(BagToString(a.name, ',')); DUMP b;"""
            self.assertEqual(cluster.expect("tusk_pig", "-e", script).stdout, f"({150000 * 1001 - 1})\n")


class Cluster(unittest.TestCase):
    ROWS = tuple((f"k{i * i % 97}", i) for i in range(1, 20001))
    LOAD = "a = LOAD '/data/in' AS (k:chararray, n:int);"
    BATCH = "SET tusk.mode 'batch'; SET tusk.split_bytes '4m';"

    @classmethod
    def setUpClass(cls):
        cls.cluster = cluster = cls.enterClassContext(LocalCluster("--secure", nodes=2))
        # The third field makes the file large enough for four tasks.
        (cluster.scratch / "in").write_text("".join(f"{k}\t{n}\t{'x' * 700}\r\n" for k, n in cls.ROWS) + "k0\tbad\r\n")
        cluster.tusk("dfs", "-mkdir", "-p", "/data", "/secret", "/user/ann")
        cluster.tusk("dfs", "-chown", "ann", "/user/ann")
        for directory in ("/data", "/secret"):
            cluster.tusk("dfs", "-put", "in", directory)
        cluster.tusk("dfs", "-chmod", "700", "/secret")

    def pig(self, script, **options):
        return self.cluster.expect("tusk_pig", "-e", script, **{"user": "ann"} | options)

    def refused(self, script):
        done = self.cluster.run("tusk_pig", "-e", script, user="ann")
        self.assertGreater(done.returncode, 0)
        return done.stderr

    def dfs(self, *words):
        return self.cluster.tusk("dfs", *words, user="ann")

    def tearDown(self):
        self.assertNotRegex(self.dfs("-ls", "/user/ann"), r"[._]pig-")

    def test_tasks_share_a_text_file_and_write_parts(self):
        done = self.pig(self.BATCH + self.LOAD + "b = FILTER a BY n > 0; STORE b INTO 'parts';")
        self.assertIn("job_", done.stderr)
        self.assertIn('1 value of n:int became NULL; the first is "bad" in /data/in, line 20001', done.stderr)
        listing = self.dfs("-ls", "/user/ann/parts")
        self.assertRegex(listing, r"(?s)ann .*_SUCCESS.*part-m-00000.*part-m-00003")
        self.assertEqual(self.dfs("-cat", "/user/ann/parts/part-*"), "".join(f"{k}\t{n}\n" for k, n in self.ROWS))

    def test_a_file_that_is_read_in_two_ways_is_counted_once(self):
        script = self.LOAD + "m = FOREACH (GROUP a ALL) GENERATE MAX(a.n) AS top; b = FILTER a BY n == m.top; DUMP b;"
        done = self.pig(self.BATCH + script)
        self.assertEqual(done.stdout, "({},{})\n".format(*self.ROWS[-1]))
        self.assertIn("warning: 1 value of n:int", done.stderr)

    def test_shuffles_and_shared_relations_give_the_same_rows_in_both_modes(self):
        sums = collections.Counter()
        for key, number in self.ROWS:
            sums[key] += number
        best = sorted(self.ROWS, key=lambda row: (-sums[row[0]], row[1]))[:3]
        script = self.LOAD + """s = FOREACH (GROUP a BY k) GENERATE group, SUM(a.n) AS total; j = JOIN a BY k, s BY group;
            f = FILTER j BY n > 0; p = FOREACH f GENERATE k, n, total; o = ORDER p BY total DESC, n; l = LIMIT o 3;
            t = ORDER s BY group; DUMP l; DUMP t;"""
        expected = "".join(f"({k},{n},{sums[k]})\n" for k, n in best) + "".join(f"({k},{n})\n" for k, n in sorted(sums.items()))
        for mode in ("", self.BATCH):
            done = self.pig(mode + script)
            self.assertEqual(done.stdout, expected)
            self.assertEqual("job_" in done.stderr, mode != "")
            self.assertNotIn("instead of a job", done.stderr)

    def test_tasks_run_shipped_commands_and_python_functions(self):
        (self.cluster.scratch / "tag.sh").write_text('#!/bin/sh\nsed "s/^k/$(cat prefix)/"\n')
        (self.cluster.scratch / "f.py").write_text("@outputSchema('n:long')\ndef twice(n):\n  return n and 2 * n\n")
        self.cluster.tusk("dfs", "-put", "-", "/data/word", stdin="key")
        done = self.pig(self.BATCH + self.LOAD + """REGISTER 'f.py' USING jython AS my; DEFINE tag `tag.sh` SHIP('tag.sh') CACHE('/data/word#prefix');
            b = STREAM a THROUGH tag AS (k:chararray, n:int); c = FOREACH b GENERATE k, my.twice(n) AS n;
            d = FOREACH (GROUP c ALL) GENERATE MIN(c.k), SUM(c.n); DUMP d;""")
        self.assertEqual(done.stdout, f"(key0,{20000 * 20001})\n")
        self.assertNotIn("instead of a job", done.stderr)
        self.assertIn("exit code 1", self.refused(self.BATCH + self.LOAD + "b = STREAM a THROUGH `false`; STORE b INTO 'failed';"))

    def test_an_interrupt_kills_the_job_and_stores_nothing(self):
        script = self.BATCH + self.LOAD + "SET job.name 'sleeper'; b = STREAM a THROUGH `sleep 600`; STORE b INTO 'never';"
        process = subprocess.Popen([BIN / "tusk_pig", "-e", script], env=self.cluster.environment("ann"), stderr=subprocess.PIPE, text=True)
        self.assertIn("job_", process.stderr.readline())
        process.send_signal(signal.SIGINT)
        self.assertIn("interrupted", process.communicate(timeout=120)[1])
        self.assertRegex(self.cluster.tusk("job", "list", "--all"), "KILLED.*sleeper|sleeper.*KILLED")
        self.assertNotIn("never", self.dfs("-ls", "/user/ann"))

    def test_a_script_has_only_the_rights_of_its_user(self):
        for mode in ("", self.BATCH):
            self.assertRegex(self.refused(mode + "a = LOAD '/secret/in'; DUMP a;"), "(?i)permission")
            self.assertRegex(self.refused(mode + self.LOAD + "STORE a INTO '/data/out';"), "(?i)permission")

    def test_hcatalog_means_tables(self):
        self.cluster.csv_rows("""CREATE TABLE visits (n int NOT NULL, k text, day date, price numeric(5,2), tags int[]);
            INSERT INTO visits VALUES (0, '', '2020-01-01', 1.5, '{1,2}')""")
        load = "v = LOAD 'default.visits' USING org.apache.hive.hcatalog.pig.HCatLoader(); w = FILTER v BY n < 2; o = ORDER w BY n; DUMP o;"
        store = " INTO 'visits' USING org.apache.hive.hcatalog.pig.HCatStorer('day=2020-01-02');"
        self.assertRegex(self.refused(self.LOAD + "STORE a" + store), "(?i)permission")
        self.assertIn("null", self.cluster.run("tusk_pig", "-e", self.LOAD + "STORE a" + store).stderr)
        # As a step of a workflow that is started twice, the script appends once.
        self.cluster.tusk("dfs", "-mkdir", "/markers")
        for _ in range(2):
            self.pig(self.BATCH + self.LOAD + "b = FILTER a BY n > 0; STORE b" + store, user=None, env={"TUSK_COMMIT_MARKERS": "/markers"})
        self.assertEqual(self.cluster.csv_rows("SELECT count(*), sum(n), count(k) FROM visits"), [f"20001,{10000 * 20001},20001"])
        for mode in ("", self.BATCH):
            self.assertEqual(self.pig(mode + load, user=None).stdout, "(0,,2020-01-01T00:00:00.000Z,1.50,{(1),(2)})\n(1,k1,2020-01-02T00:00:00.000Z,,)\n")

    def test_decimals_are_numbers_in_aggregates_and_microseconds_are_dropped(self):
        self.cluster.csv_rows("""CREATE TABLE prices (p numeric(20,4), q numeric, t timestamp);
            INSERT INTO prices VALUES (100.5, 100.5, '2020-01-01 23:59:59.9996'), (9, 9, '1969-12-31 23:59:59.9996')""")
        done = self.pig("a = LOAD 'prices' USING HCatLoader(); b = FOREACH (GROUP a ALL) GENERATE MAX(a.p), MAX(a.q), MIN(a.t), MAX(a.t); DUMP b;", user=None)
        self.assertEqual(done.stdout, "(100.5,100.5,1969-12-31T23:59:59.999Z,2020-01-01T23:59:59.999Z)\n")
        self.assertIn("the numeric column p of prices", done.stderr)

    def test_a_restarted_step_skips_what_it_has_done(self):
        self.dfs("-mkdir", "/user/ann/markers")
        markers = {"TUSK_COMMIT_MARKERS": "/user/ann/markers"}
        script = self.LOAD + "rmf first;\nSTORE a INTO 'first'; b = LOAD 'late'; STORE b INTO 'second';"
        self.assertIn("late does not exist", self.cluster.run("tusk_pig", "-e", script, user="ann", env=markers).stderr)
        self.dfs("-touchz", "/user/ann/first/witness", "/user/ann/late")
        for _ in range(2):
            self.pig(script, env=markers)
        self.assertRegex(self.dfs("-ls", "-R", "/user/ann"), r"(?s)first/witness.*second/_SUCCESS")
