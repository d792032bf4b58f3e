"""Jobs load sorted tables. Google's client reads the rows, which must equal the input. TUSK_TEST_SLOW switches the slow tests on."""
import collections
import itertools
import json
import os
import re
import unittest

import happybase
from bigtable import Server, Table, put, status_of
from google.api_core import exceptions
from load_calls import call_load, loaded_row
from local_cluster import BIN, LocalCluster, seeded_random, set_flags
from waiting import wait_until

NAMES = (f"t{n}" for n in itertools.count())
IMPORT = BIN / "import_tsv"
SETTINGS = {"tablets.split_size": "3m", "tablets.collect_interval": "300ms"}
slow = unittest.skipUnless(os.environ.get("TUSK_TEST_SLOW"), "only in the full suite")
random = seeded_random("test_bulk_load")


def random_lines(count, value_bytes):
    """The keys are in no order, and have bytes that must be escaped in table files."""
    keys = [random.randbytes(3).translate(bytes.maketrans(b"\t\n\r", b"\0\0\xff")) + b"%d" % n for n in range(count)]
    return [(key, random.randbytes(value_bytes // 2).hex().encode(), b"%d" % n if n % 7 else b"") for n, key in enumerate(keys)]


def cells_of(lines, timestamp=5000):
    return {(key, family, qualifier, timestamp): value for key, x, y in lines for family, qualifier, value in (("f", b"x", x), ("g", b"", y))}


def stored(table):
    def read():
        return [{cell[:4]: cell[4] for cell in table.cells()}]
    return wait_until(read, "a scan", retry_on=(exceptions.ServiceUnavailable,))[0]


class LoadTest(unittest.TestCase):
    flags: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--tablets", *cls.flags, *set_flags(SETTINGS)))
        cls.cluster.tusk("dfs", "-mkdir", "-p", "/tmp")
        cls.cluster.tusk("dfs", "-chmod", "777", "/tmp")

    def new_table(self, *splits):
        return Server(self.cluster, 1).create(next(NAMES), {"f": {}, "g": {}}, splits)

    def upload(self, lines, user=None):
        name = next(NAMES)
        (self.cluster.scratch / name).write_bytes(b"".join(b"\t".join(line) + b"\n" for line in lines))
        self.cluster.tusk("dfs", "-put", name, f"/tmp/{name}", user=user)
        return f"/tmp/{name}"

    def command(self, path, table, *flags, columns="KEY,f:x,g:"):
        return IMPORT, path, table.id, columns, "--json", *flags, *(() if "--timestamp" in flags else ("--timestamp", "5000"))

    def assert_cells(self, table, expected):
        found = stored(table)
        wrong = [key for key in found.keys() | expected.keys() if found.get(key) != expected.get(key)]
        self.assertEqual(wrong[:3], [], f"{len(wrong)} of {len(expected)} cells differ")

    def tablets(self, table):
        return [tablet for node in (1, 2, 3) for tablet in status_of(self.cluster, node)["tablets"] if tablet["table"] == table.id]


class Loads(LoadTest):
    def test_rows_replace_unflushed_ones_and_survive_splits_and_the_death_of_all_servers(self):
        table, lines = self.new_table(b"\x01", b"\x80"), random_lines(4000, 2000)
        old = [line[0] for line in lines[:300]]
        self.assertEqual(set(table.mutate_rows([(key, [put("f:x", b"same", 5), put("f:x", b"older", 4), put("f:x", b"newer", 6)]) for key in old])), {0})
        table.mutate_rows([(key, [{"delete_from_row": {}}]) for key in old[200:]])
        table.mutate(b"other", put("f:z", b"kept"))
        expected = cells_of(lines) | {(key, "f", b"x", time): value for key in old[:200] for time, value in ((4000, b"older"), (6000, b"newer"))}
        expected[b"other", "f", b"z", 1000] = b"kept"

        jobs = self.cluster.output(*self.command(self.upload(lines), table, "--reduces", "2")).splitlines()
        self.assertEqual(json.loads(jobs[-1])["counters"]["ROWS_LOADED"], len(lines))
        table.mutate(old[0], put("f:x", b"after the load", 5))
        expected[old[0], "f", b"x", 5000] = b"after the load"
        for node in (1, 2, 3):
            self.cluster.kill(f"node{node}/tabletserver")
        self.cluster.restart("down")
        self.assert_cells(table, expected)
        wait_until(lambda: len(self.tablets(table)) > 3, "a split", retry_on=(OSError,))
        self.assert_cells(table, expected)

    def test_a_job_with_reducers_loads_its_output_at_the_time_of_its_start(self):
        words = [b"w%d" % random.randrange(300) for _ in range(2000)]
        table = Server(self.cluster, 2).create(next(NAMES), {"words": {}})
        self.cluster.output(BIN / "load_word_counts", self.upload([(word,) for word in words]), table.id, "--reduces", "3")
        cells = stored(table)
        self.assertEqual({key[0]: int(value) for key, value in cells.items()}, collections.Counter(words))
        (timestamp,) = {key[3] for key in cells}
        self.assertAlmostEqual(timestamp / 1e6, (self.cluster.directory / "tusk.toml").stat().st_mtime, delta=3600)

    def test_bad_input_is_named_and_loads_nothing(self):
        table, good = self.new_table(), (b"a", b"1", b"2")
        for line, flags, message in (
                ((b"b", b"1"), (), r"the line has 2 fields, and COLUMNS names 3 \(at offset 6 of /tmp/t"),
                ((b"b", b"1"), ("--local",), r"the line has 2 fields, and COLUMNS names 3 \(at offset 6 of /tmp/t"),
                ((b"", b"1", b"2"), ("--local",), r"key is empty \(at offset 6 of"),
                (("\ufeffb\t1\t2".encode("utf-16-le"),), ("--local",), "the file is in UTF-16"),
                (("\ufeffb\t1\t2".encode("utf-16-be"),), ("--local",), "the file is in UTF-16"),
                (("\ufeffb".encode(), b"1", b"2"), ("--local",), "byte order mark"),
                ((b"k" * 4097, b"1", b"2"), ("--local",), 'row "kkk.*the row key has 4097 bytes'),
                ((b"a", b"1", b"3"), ("--local",), 'row "a": column "g:" has two values'),
                (good, ("--local", "--skip-bad-records", "1"), "does not take --skip-bad-records"),
                (good, ("--timestamp", "1500"), "--timestamp: Timestamp granularity mismatch"),
                (good, ("--timestamp", "noon"), "timestamp.*noon")):
            with self.subTest(message):
                self.assertRegex(self.cluster.expect(*self.command(self.upload([good, line]), table, *flags), code=1).stderr, message)
        path = self.upload([good, (), (b"", b"", b""), (b"a", b"1", b"2\r\r")])
        self.assertIn('has no family "h"', self.cluster.expect(*self.command(path, table, "--local", columns="KEY,f:x,h:y"), code=1).stderr)
        self.assertIn("needs one KEY", self.cluster.expect(*self.command(path, table, columns="f:x,f:y,g:"), code=2).stderr)
        self.assertIn('"none" does not exist', self.cluster.expect(IMPORT, path, "none", "KEY,f:x,g:", code=1).stderr)
        self.cluster.output(*self.command(self.upload([]), table, "--local"))
        self.assertEqual(stored(table), {})
        self.cluster.output(*self.command(path, table, "--local"))
        self.assert_cells(table, cells_of([good]))

    def test_a_disabled_table_is_refused(self):
        table = self.new_table()
        hbase = happybase.Connection(f"{self.cluster.subnet}.1")
        self.addCleanup(hbase.close)
        hbase.disable_table(table.id)
        self.assertIn("is disabled", self.cluster.expect(*self.command(self.upload([(b"a", b"1", b"2")]), table), code=1).stderr)

    def test_servers_take_only_valid_rows_of_an_open_load(self):
        table = self.new_table(b"m")
        rows = loaded_row(b"a", b"1") + loaded_row(b"z", b"2")
        call_load(table, "BeginLoad")
        for bad in (rows + loaded_row(b"y", b"3"), rows[:-1]):
            with self.assertRaises(exceptions.InvalidArgument):
                call_load(table, "LoadRows", rows=bad)
        self.assertEqual(table.values(), "")
        call_load(table, "LoadRows", rows=rows)
        call_load(table, "EndLoad")
        for node, key in itertools.product((1, 2, 3), (b"a", b"z")):
            with self.assertRaisesRegex(exceptions.FailedPrecondition, "the load has ended"):
                call_load(Table(Server(self.cluster, node), table.id), "LoadRows", rows=loaded_row(key, b"late"))
        self.assertEqual(table.values(), "1 2")


@slow
class Faults(LoadTest):
    def interrupted_loads(self, fault):
        """Yields a table, its input and the outcome of a load during which `fault` was called, when the first rows had arrived."""
        lines = random_lines(12000, 4000)
        path = self.upload(lines)
        for _ in range(10):
            table, log = self.new_table(), self.cluster.scratch / next(NAMES)
            with self.cluster.spawn(*self.command(path, table, "--set", "mapreduce.split_bytes=2m"), log=log) as load:
                wait_until(lambda table=table, load=load: load.poll() is not None or table.values(rows_limit=1), "the first rows", interval=0.01)
                fault(table)
            self.cluster.restart("down")
            yield table, lines, path, load.returncode, log.read_text()
        self.fail("no fault came in time")

    def test_a_load_outlasts_its_tasks(self):
        def kill_tasks(_table):
            for node in (1, 2):
                self.cluster.kill(f"node{node}/tasktracker")
        for table, lines, _, code, output in self.interrupted_loads(kill_tasks):
            self.assertEqual(code, 0, output)
            self.assert_cells(table, cells_of(lines))
            job = json.loads(output.splitlines()[-1])
            self.assertEqual(job["counters"]["ROWS_LOADED"], len(lines))
            if len(set(re.findall(r"attempt_\w+", self.cluster.tusk("job", "status", job["id"], "--all", "--json")))) > job["maps"]:
                break

    def test_a_load_outlasts_tablet_servers(self):
        was_partial = []

        def kill_servers(table):
            for node in (2, 3):
                self.cluster.kill(f"node{node}/tabletserver")
            self.cluster.restart("down")
            self.cluster.kill("node1/tabletserver")
            was_partial.append(" RUNNING " in self.cluster.tusk("job", "list"))
        for table, lines, _, code, output in self.interrupted_loads(kill_servers):
            self.assertEqual(code, 0, output)
            self.assert_cells(table, cells_of(lines))
            if was_partial[-1]:
                break

    def test_a_killed_job_leaves_whole_rows_and_is_completed_by_repeating_it(self):
        def kill_job(_table):
            for job in re.findall(r"job_\w+", self.cluster.tusk("job", "list")):
                self.cluster.run("tusk", "job", "kill", job)
        for table, lines, path, code, output in self.interrupted_loads(kill_job):
            keys = {cell[0] for cell in stored(table)}
            self.assert_cells(table, cells_of(line for line in lines if line[0] in keys))
            if len(keys) < len(lines):
                self.assertEqual(code, 1)
                self.assertIn("repeat the load with --timestamp 5000", output)
                self.cluster.output(*self.command(path, table))
                self.assert_cells(table, cells_of(lines))
                break


@slow
class Secured(LoadTest):
    flags = ("--secure",)

    def test_a_job_loads_with_the_permissions_of_its_user(self):
        self.cluster.tusk("tablets", "create", "anns", "f", user="ann")
        command = (IMPORT, self.upload([(b"a", b"1")], user="bob"), "anns", "KEY,f:x", "--timestamp", "1000")
        self.assertIn("bob lacks the permission", self.cluster.expect(*command, user="bob", code=1).stderr)
        self.cluster.tusk("tablets", "grant", "anns", "bob", "read", user="ann")
        self.assertIn("bob lacks the permission write", self.cluster.expect(*command, user="bob", code=1).stderr)
        self.assertEqual(self.cluster.tusk("tablets", "scan", "anns", user="ann"), "")
        self.cluster.tusk("tablets", "grant", "anns", "bob", "write", user="ann")
        self.cluster.output(*command, user="bob")
        self.assertEqual(self.cluster.tusk("tablets", "scan", "anns", user="ann"), "a\tf:x\t1000\t1\n")
