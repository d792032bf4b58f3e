"""Snapshots of sorted tables, and the SQL statements and jobs that read them.

TUSK_TEST_SNAPSHOT_FAULTS is the number of faults during the queries, and TUSK_TEST_KEY_CONDITIONS that of random WHERE clauses.
"""
import collections
import contextlib
import getpass
import itertools
import os
import re
import struct
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor

import pytest
from bigtable import Server, Table, put, status_of
from google.api_core import exceptions
from local_cluster import BIN, LocalCluster, seeded_random, set_flags
from snapshot_calls import SnapshotCalls
from tablet_daemons import metric
from waiting import wait_until

pytestmark = pytest.mark.ci
NODES = 3
FAULTS = int(os.environ.get("TUSK_TEST_SNAPSHOT_FAULTS", "1"))
CONDITIONS = int(os.environ.get("TUSK_TEST_KEY_CONDITIONS", "10"))
SETTINGS = {"tablets.split_size": "64k", "tablets.log_segment": "16k", "tablets.collect_interval": "300ms"}
UNKNOWN = (exceptions.ServiceUnavailable, exceptions.DeadlineExceeded, exceptions.Cancelled)
ONE_VERSION = {"gc_rule": {"max_num_versions": 1}}
USER = getpass.getuser()
cluster = None


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", *set_flags(SETTINGS), nodes=NODES))
    cluster.sql(USER, "CREATE EXTENSION tablets_fdw", "CREATE SERVER tablets FOREIGN DATA WRAPPER tablets_fdw")


def create(name, families, splits=(), rows=()):
    table = Server(cluster, 1).create(name, families, splits)
    write(table, rows)
    return table


def write(table, rows):
    if rows:
        wait_until(lambda: not any(table.mutate_rows(rows)), "a write", retry_on=UNKNOWN)


def calls_to(node):
    return SnapshotCalls(Server(cluster, node))


def snapshots():
    return re.findall("[0-9a-f]{16}", cluster.tusk("coord", "ls", "/tablets/snapshots"))


def table_files():
    return set(re.findall(r"\S+\.sst", cluster.tusk("dfs", "-ls", "-R", "/tablets/tables")))


def rows_read():
    return sum(metric(cluster, node, "tusk_tablets_rows_read_total") for node in range(1, NODES + 1))


def tablets_of(table):
    return [tablet for node in range(1, NODES + 1) for tablet in status_of(cluster, node)["tablets"] if tablet["table"] == table]


def rows_of(*statements):
    return cluster.sql(USER, *statements).splitlines()


def link(name, columns, options=""):
    rows_of(f"CREATE FOREIGN TABLE {name} ({columns}) SERVER tablets" + (f" OPTIONS ({options})" if options else ""))


class Snapshots(unittest.TestCase):
    def test_a_snapshot_outlasts_changes_compactions_and_all_servers(self):
        rng, others = seeded_random("outlasts"), table_files()
        keys = [b"%03d" % n for n in range(60)]
        table = create("kept", {"f": ONE_VERSION, "g": {}}, (b"030",), [(key, [put("f:a", rng.randbytes(50)), put("g:b", key)]) for key in keys])
        calls_to(1).call("Snapshots.Release", snapshot=calls_to(1).take("kept").snapshot)
        table.admin.drop_row_range({"name": table.name, "row_key_prefix": b"02"})
        table.mutate(b"040", {"delete_from_row": {}})
        before, calls = list(table.cells()), calls_to(2)
        self.assertEqual(len(before), 2 * 49)
        snapshot = calls.take("kept").snapshot
        directories = {path.rsplit("/", 1)[0] for path in others}
        own_files = lambda: {path for path in table_files() if path.rsplit("/", 1)[0] not in directories}
        first_files, later_files, times = own_files(), set(), itertools.count(2)
        table.modify_families({"id": "g", "drop": True})

        def is_collecting():
            write(table, [(key, [put("f:a", rng.randbytes(50), next(times))]) for key in keys])
            calls.call("Snapshots.Release", snapshot=calls.take("kept").snapshot)
            now = own_files()
            later_files.update(now - first_files)
            return len(later_files - now) >= 8

        wait_until(is_collecting, "the deletion of files that were written after the snapshot")
        for node in range(1, NODES + 1):
            cluster.kill(f"node{node}/tabletserver")
        cluster.restart("down")
        calls = calls_to(3)
        self.assertEqual(calls.cells(snapshot, "kept"), before)
        calls.call("Snapshots.Release", snapshot=snapshot)
        self.assertRaisesRegex(exceptions.FailedPrecondition, "has ended", calls.cells, snapshot, "kept")
        wait_until(lambda: not first_files & own_files(), "the deletion of the snapshot's files")

    def test_a_lease_ends_by_itself(self):
        create("leased", {"f": {}})
        calls = calls_to(1)
        snapshot = calls.take("leased", lease_ms=1000).snapshot
        wait_until(lambda: snapshot not in snapshots(), "the end of the lease")
        self.assertRaisesRegex(exceptions.FailedPrecondition, "has ended", calls.cells, snapshot, "leased")
        self.assertRaisesRegex(exceptions.FailedPrecondition, "has ended", calls.call, "Snapshots.Renew", snapshot=snapshot)

    def test_writes_go_on_when_the_taker_has_gone_and_its_cut_is_refused(self):
        table = create("held", {"f": {}}, rows=[(b"a", [put("f:a", b"1")])])

        def hold():
            for node in range(1, NODES + 1):
                for tablet in status_of(cluster, node)["tablets"]:
                    calls, step = calls_to(node), {"snapshot": "0" * 16, "parts": [{"tablet": tablet["id"]}]}
                    if tablet["table"] == "held" and not calls.call("TabletServer.StepSnapshot", kind="HOLD", **step).failure.code:
                        return calls, step
            return None

        calls, step = wait_until(hold, "a hold")
        table.mutate(b"a", put("f:a", b"2"))
        self.assertRegex(calls.call("TabletServer.StepSnapshot", kind="CAPTURE", **step).failure.message, "held any longer|not open")

    def test_bad_requests_are_refused(self):
        table, calls = create("again", {"f": {}}), calls_to(1)
        self.assertRaisesRegex(exceptions.NotFound, "does not exist", calls.take, "again", "missing")
        self.assertRaisesRegex(exceptions.InvalidArgument, "1 to 100 tables", calls.take)
        for lease_ms in 0, -1, 3_600_001, 2**63 - 1:
            self.assertRaisesRegex(exceptions.InvalidArgument, "1 second to 1 hour", calls.take, "again", lease_ms=lease_ms)
        self.assertRaisesRegex(exceptions.InvalidArgument, "no id of a snapshot", calls.call, "Snapshots.Release", snapshot="")
        snapshot = calls.take("again", "again").snapshot
        for ranges in [], [{"start": b"b", "end": b"a"}], [{}, {"start": b"a"}], [{"start": b"b", "end": b"c"}, {"end": b"a"}]:
            self.assertRaisesRegex(exceptions.InvalidArgument, "ascending", calls.read, snapshot, "again", ranges)
        self.assertEqual(calls.cells(snapshot, "again"), [])
        table.admin.delete_table({"name": table.name})
        self.assertRaisesRegex(exceptions.NotFound, "does not exist", calls.cells, snapshot, "again")
        create("again", {"f": {}})
        self.assertRaisesRegex(exceptions.FailedPrecondition, "created again", calls.cells, snapshot, "again")
        calls.call("Snapshots.Release", snapshot=snapshot)


class OneCut(unittest.TestCase):
    """A writer puts n into the first row, then into the last, then into another table, and counts up. Others make tablets split."""

    def write_counters(self, rng):
        for n in itertools.count(1):
            for table, key in ("cut", b"!first"), ("cut", b"~last"), ("other", b"only"):
                # A write that has failed may still take effect later, but its timestamp keeps it from hiding a newer one.
                write(Table(rng.choice(self.servers), table), [(key, [put("f:n", b"%d" % n, n)])])
            self.acknowledged = n
            if self.stop.is_set():
                return

    def write_filler(self, rng):
        for _ in range(200):
            write(Table(rng.choice(self.servers), "cut"), [(rng.randbytes(4).hex().encode(), [put("f:filler", rng.randbytes(1000))]) for _ in range(3)])
            if self.stop.wait(0.02):
                return

    def query(self):
        in_two_scans = "SELECT a.n, b.n, c.n FROM cut a, cut b, other c WHERE a.key = '!first' AND b.key = '~last'"
        in_one_scan = "SELECT max(n) FILTER (WHERE key = '!first'), max(n) FILTER (WHERE key = '~last'), (SELECT n FROM other) FROM cut"
        while not self.stop.is_set():
            least = self.acknowledged
            for row in rows_of(in_two_scans, in_one_scan):
                first, last, other = map(int, row.split("|"))
                self.assertTrue(first >= last >= other >= max(least, first - 1), f"{row} after {least} was acknowledged")
                self.seen.append(first)

    def await_queries(self):
        count = len(self.seen)
        wait_until(lambda: any(future.done() and future.result() for future in self.futures) or len(self.seen) >= count + 4, "queries")

    def test_case_27_while_tablets_split_and_move_and_servers_die(self):
        rng = seeded_random("one cut")
        create("cut", {"f": ONE_VERSION}, (b"4", b"8"))
        create("other", {"f": ONE_VERSION})
        for name in "cut", "other":
            link(name, "key text, n bigint OPTIONS (column_name 'f:n')")
        self.servers, self.stop = [Server(cluster, node) for node in range(1, NODES + 1)], threading.Event()
        self.acknowledged, self.seen = 0, []
        with ThreadPoolExecutor(4) as pool, contextlib.ExitStack() as at_end:
            at_end.callback(self.stop.set)
            self.futures = [pool.submit(self.write_counters, rng), pool.submit(self.write_filler, rng)]
            wait_until(lambda: self.acknowledged, "the first writes")
            self.futures += [pool.submit(self.query) for _ in range(2)]
            for fault in ["kill", "restart", *rng.choices(["restart", "kill", "kill", "freeze"], k=FAULTS)][:FAULTS]:
                self.await_queries()
                node = rng.randint(1, NODES)
                server = f"node{node}/tabletserver"
                if fault == "freeze":
                    cluster.pause(server)
                    wait_until(lambda node=node: status_of(cluster, node % NODES + 1)["servers"] < NODES, "a takeover", retry_on=(OSError,))
                    cluster.resume(server)
                    continue
                if fault == "kill":
                    cluster.kill(server)
                    self.await_queries()
                # A restart moves the server's tablets away and back.
                cluster.restart(server)
            wait_until(lambda: self.await_queries() or len(tablets_of("cut")) > 4, "splits", retry_on=(OSError,))
        for future in self.futures:
            future.result()
        print(f"{FAULTS} faults, {len(self.seen)} queries, {self.acknowledged} rounds of writes")
        self.assertGreater(len(set(self.seen)), 1)


class Sql(unittest.TestCase):
    KEYS = tuple(sorted([*(f"{letter}{n:02}" for letter in "abc" for n in range(20)), "b", "B", "é1", "é2", "ê"], key=str.encode))

    @classmethod
    def setUpClass(cls):
        create("words", {"f": {}}, (b"a10", b"b", b"c05"), [(key.encode(), [put("f:a", key.upper().encode())]) for key in cls.KEYS])
        link("words", "key text, raw bytea OPTIONS (column_name 'key'), \"f:a\" text")
        values = ", ".join(f"('{key}', convert_to('{key}', 'UTF8'), '{key.upper()}')" for key in cls.KEYS)
        rows_of('CREATE TABLE plain (key text, raw bytea, "f:a" text)', f"INSERT INTO plain VALUES {values}")

    def error(self, *statements):
        done = cluster.psql(USER, *statements)
        self.assertNotEqual(done.returncode, 0, statements)
        return done.stderr

    def rows_and_reads(self, *statements):
        before = rows_read()
        return rows_of(*statements), rows_read() - before

    def random_condition(self, rng, depth):
        if depth > 0 and rng.random() < 0.7:
            one, other = self.random_condition(rng, depth - 1), self.random_condition(rng, depth - 1)
            return rng.choice([f"({one} AND {other})", f"({one} OR {other})", f"(NOT {one} OR {other})"])
        a, b = (rng.choice(self.KEYS)[:rng.randint(0, 4)] for _ in range(2))
        operator = rng.choice(["=", "<", "<=", ">", ">=", "<>"])
        return rng.choice([f"key {operator} '{a}'", f"'{a}' {operator} key", f"raw {operator} '\\x{a.encode().hex()}'", f"key BETWEEN '{a}' AND '{b}'",
                           f"key IN ('{a}', '{b}')", f"key LIKE '{a}%'", f"key LIKE '{a}%1'", f"\"f:a\" {operator} '{a.upper()}'"])

    def test_conditions_on_the_key_read_only_their_rows(self):
        for condition in ("key = 'a05'", "key = 'none'", "key > 'c15'", "key >= 'c15'", "'a02' > key", "key <= 'a02'", "key < ''",
                          "key BETWEEN 'a08' AND 'a12'", "key > 'a19' AND key < 'b01'", "key IN ('c01', 'a01', 'b', 'x')", f"key IN {self.KEYS[::3]}", "key LIKE 'b1%'",
                          "starts_with(key, 'é')", "key = 'B' OR (key >= 'c18' AND key < 'd') OR key LIKE 'c1%'", r"raw >= '\xc3'"):
            with self.subTest(condition):
                rows, reads = self.rows_and_reads(f"SELECT * FROM words WHERE {condition} ORDER BY key")
                self.assertEqual(rows, rows_of(f"SELECT * FROM plain WHERE {condition} ORDER BY key"))
                self.assertEqual(reads, len(rows))
        prepared = "PREPARE p(text) AS SELECT \"f:a\" FROM words WHERE key = $1"
        self.assertEqual(self.rows_and_reads(prepared, "EXECUTE p('a01')", "EXECUTE p('c02')"), (["A01", "C02"], 2))

    def test_other_conditions_lose_no_rows(self):
        queries = [f"SELECT key FROM TABLE_NAME WHERE {condition}" for condition in (
            "key <> 'b'", "NOT key < 'c'", "key NOT IN ('a01', 'b')", "key = 'a01' OR \"f:a\" = 'C01'", "lower(key) = 'b'", "key ILIKE 'b'",
            "key LIKE '_01'", "key IN ('a01', NULL, lower(\"f:a\"))", "\"f:a\" = 'A01'", "key NOT BETWEEN 'a01' AND 'c18'", "starts_with('b01x', key)",
            "key IS DISTINCT FROM 'b'", "key::char(1) = 'b'")]
        queries += [f"WITH w AS {how} (SELECT key FROM TABLE_NAME) SELECT key FROM w WHERE key = 'a01' UNION ALL SELECT key FROM w WHERE key = 'c01'"
                    for how in ("MATERIALIZED", "NOT MATERIALIZED")]
        queries += ["SELECT a.key || coalesce(b.key, '-') FROM TABLE_NAME a LEFT JOIN TABLE_NAME b ON b.key = a.key AND b.key < 'a03' WHERE a.key < 'a05'",
                    "SELECT key FROM (SELECT key FROM TABLE_NAME ORDER BY key LIMIT 3) first WHERE key > 'a00'",
                    ("WITH w AS NOT MATERIALIZED (SELECT key, count(*) n FROM TABLE_NAME GROUP BY key) "
                     "SELECT a.key || b.key || a.n FROM w a, w b WHERE a.key = 'a01' AND b.key = 'c01'"),
                    "SELECT key FROM (SELECT key, row_number() OVER (ORDER BY key) n FROM TABLE_NAME) w WHERE key > 'b' AND n < 25",
                    "SELECT key FROM (SELECT key, count(*) OVER (PARTITION BY left(key, 1)) n FROM TABLE_NAME) w WHERE key > 'b17' AND n > 20",
                    "SELECT key FROM TABLE_NAME a WHERE key < 'a03' AND NOT EXISTS (SELECT 1 FROM TABLE_NAME b WHERE b.key > 'c' AND b.key = a.key)"]
        rng = seeded_random("conditions")
        queries += [f"SELECT key FROM TABLE_NAME WHERE {self.random_condition(rng, 3)}" for _ in range(CONDITIONS)]
        statements = [f"SELECT coalesce(string_agg(k, ',' ORDER BY k), 'no rows') FROM ({query}) q(k)" for query in queries]
        found, expected = (rows_of(*(statement.replace("TABLE_NAME", name) for statement in statements)) for name in ("words", "plain"))
        self.assertEqual(dict(zip(queries, found, strict=True)), dict(zip(queries, expected, strict=True)))

    def test_rows_have_the_newest_values_and_cells_all_versions(self):
        create("people", {"p": {}, "v": {}}, rows=[
            (b"ann", [put("p:city", b"Oslo", 1), put("p:city", b"\\N\t\\.\n", 2), put("v:count", struct.pack(">q", -2)), put("p:born", b"1990-01-02")]),
            (b"bob", [put("p:city", b""), put("p:photo", b"\0\xff")]), (b"cy", [put("v:other", b"x")])])
        link("people", "key text, city text OPTIONS (column_name 'p:city'), visits bigint OPTIONS (column_name 'v:count#b'), "
                       '"p:born" date, "p:photo" bytea')
        self.assertEqual(rows_of('SELECT key, to_json(city), visits, "p:born" + 1, "p:photo" FROM people ORDER BY key', "SELECT count(city), count(*) FROM people"),
                         [r'ann|"\\N\t\\.\n"|-2|1990-01-03|', r'bob|""|||\x00ff', "cy||||", "2|3"])
        link("cells", 'key text, family text, qualifier text, "timestamp" bigint, value bytea', "table_name 'people', layout 'cells'")
        self.assertEqual(rows_of("SELECT key, family, \"timestamp\", length(value) FROM cells WHERE qualifier = 'city' ORDER BY 1, 3", "SELECT count(*) FROM cells"),
                         ["ann|p|1000|4", "ann|p|2000|6", "bob|p|1000|0", "7"])
        link("wrong", '"p:photo" text, "p:born#b" integer, "p:city" integer, "none:x" text', "table_name 'people'")
        for column, words in (("p:photo", r'22021.*\n.*row "bob", column p:photo'), ("p:born#b", "22P03.*no integer of 4 bytes"), ("p:city", "22P02"),
                              ("none:x", "family not found")):
            self.assertRegex(self.error(f'SELECT "{column}" FROM wrong'), words)

    def test_a_cursor_keeps_its_snapshot_and_the_next_statement_takes_another(self):
        create("many", {"f": {}}, (b"2",), [(b"%04d" % n, [put("f:a", b"x" * 100)]) for n in range(100)])
        link("many", 'key text, "f:a" text')
        add_row = f"\\! {BIN}/tusk tablets put many 9999 f:a new"
        self.assertEqual(rows_of("BEGIN", "DECLARE c CURSOR FOR SELECT key FROM many", "FETCH 1 FROM c", add_row, "SELECT max(key) FROM many",
                                 "FETCH ALL FROM c", "COMMIT"), ["0000", "9999", *(f"{n:04}" for n in range(1, 100))])

    def test_a_table_may_have_more_columns_than_a_filter_can_name(self):
        names = [f"f:{n:060}" for n in range(400)]
        create("wide", {"f": {}}, rows=[(b"a", [put(names[0], b"old", 1), put(names[0], b"1", 2), put(names[-1], b"2")]), (b"b", [put("f:other", b"3")])])
        link("wide", ", ".join(f'"{name}" integer' for name in names))
        self.assertEqual(rows_of("SELECT * FROM wide"), ["1" + "|" * 399 + "2", "|" * 399])

    def test_a_statement_releases_its_snapshot_and_runs_in_one_worker(self):
        before = set(snapshots())
        done = cluster.psql(USER, "SET tusk.mode = 'batch'", "CREATE TABLE copied AS SELECT * FROM words", "SELECT count(*) FROM words JOIN copied USING (key)",
                            "SELECT 1 FROM words LIMIT 1")
        self.assertEqual(done.stdout.split(), [str(len(self.KEYS)), "1"], done.stderr)
        self.assertIn("a foreign table is read by one worker", done.stderr)
        wait_until(lambda: set(snapshots()) <= before, "the release of the snapshots, long before their leases end", 40)

    def test_what_cannot_work_is_refused_by_name(self):
        table = "CREATE FOREIGN TABLE bad ({}) SERVER tablets OPTIONS ({})"
        link("absent", "key text")
        for statement, words in {
            table.format("city text", "layout 'rows'"): '"city" names no part', table.format('"f:a" text', "layout 'cells'"): '"f:a" names no part',
            table.format('"f:a#b" text', "layout 'rows'"): "cannot be read as text", table.format("key text", "layout 'wide'"): 'option "layout"',
            table.format("key text", "schema_name 'a'"): 'invalid option "schema_name"', "ALTER SERVER tablets OPTIONS (host 'a')": 'invalid option "host"',
            "CREATE USER MAPPING FOR PUBLIC SERVER tablets": "a user mapping is not supported", "INSERT INTO absent VALUES ('a')": "INSERT is not supported",
            "IMPORT FOREIGN SCHEMA a FROM SERVER tablets INTO public": "IMPORT FOREIGN SCHEMA is not supported", "DELETE FROM absent": "foreign table",
            "UPDATE absent SET key = 'a'": "foreign table", "TRUNCATE absent": "foreign table", "COPY absent FROM STDIN": "foreign table",
            "MERGE INTO absent USING plain ON true WHEN MATCHED THEN DELETE": "foreign table",
            "SELECT * FROM absent": 'table "absent" does not exist',
        }.items():
            self.assertIn(words, self.error(statement))


class Jobs(unittest.TestCase):
    def refusal(self, table, *options):
        done = cluster.run(BIN / "count_values", table, "/never", "f:city", *options)
        self.assertNotEqual(done.returncode, 0)
        return done.stderr

    def test_a_job_has_one_map_for_each_tablet_in_its_range(self):
        rows = {b"%03d" % n: b"city%d" % (n % 7) for n in range(300)}
        create("towns", {"f": {}}, (b"100", b"200"), [(key, [put("f:city", b"old", 1), put("f:city", city, 2)]) for key, city in rows.items()])
        before = set(snapshots())
        for number, (options, maps, first, after) in enumerate([((), 3, b"", b"9"), (("--start-row", "150", "--stop-row", r"20\x35"), 2, b"150", b"205"),
                                                                (("--row-prefix", "01"), 1, b"01", b"02")]):
            done = cluster.expect(BIN / "count_values", "towns", f"/counts{number}", "f:city", *options)
            self.assertIn(f"{maps} maps", done.stderr)
            expected = collections.Counter(city.decode() for key, city in rows.items() if first <= key < after)
            self.assertEqual(cluster.tusk("dfs", "-cat", f"/counts{number}/part-*").splitlines(), [f"{city}\t{n}" for city, n in sorted(expected.items())])
        self.assertLessEqual(set(snapshots()), before)
        self.assertIn("does not exist", self.refusal("missing"))
        self.assertIn("must come after", self.refusal("towns", "--start-row", "b", "--stop-row", "a"))

    def test_a_job_reads_several_tables_and_files(self):
        create("one", {"f": {}}, (b"b",), [(key, [put("f:a", b"")]) for key in (b"ka", b"kd", b"z")])
        create("three", {"f": {}}, rows=[(key, [put("f:a", b"")]) for key in (b"a", b"kc")])
        cluster.tusk("dfs", "-put", "-", "/lines", stdin="kb\nx\n")
        cluster.expect(BIN / "union_of_inputs", "one", "/lines", "three", "/union", "--row-prefix", "k")
        self.assertEqual(cluster.tusk("dfs", "-cat", "/union/part-*"), "ka\t1\nkb\t2\nkc\t3\nkd\t1\nx\t2\n")
