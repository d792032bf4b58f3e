"""HBase's Thrift API, with happybase. The results of the scenario are those of HBase; the other tests cover what Tusk adds or refuses."""
import itertools
import re
import socket
import struct
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import happybase
import hbase_scenario
import pytest
from bigtable import Server, Table, put
from google.api_core import exceptions
from Hbase_thrift import AlreadyExists, IllegalArgument, IOError, Mutation
from local_cluster import ROOT, LocalCluster
from thriftpy2.thrift import TApplicationException

pytestmark = pytest.mark.ci
NAMES = (f"t{n}" for n in itertools.count())


def setUpModule():
    global cluster, bigtable, port
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", nodes=2))
    bigtable = Server(cluster, 1)
    port = int(cluster.setting("tablets.thrift_address").removeprefix(":") or 9090)


def connect(node=1, **options):
    return happybase.Connection(f"{cluster.subnet}.{node}", port, timeout=120_000, **options)


class Scenario(unittest.TestCase):
    def test_gives_the_results_of_hbase(self):
        forms = itertools.cycle(itertools.product((1, 2), ("buffered", "framed"), ("binary", "compact")))

        def connect_in_turns():
            node, transport, protocol = next(forms)
            return connect(node, transport=transport, protocol=protocol)

        expected = Path(__file__).with_name("hbase_results.txt").read_text().splitlines()
        for line, of_hbase in zip(hbase_scenario.run(connect_in_turns), expected, strict=True):
            with self.subTest(line):
                self.assertEqual(line, of_hbase)

    def test_the_example_of_the_manual_prints_what_it_says(self):
        code, expected = re.findall(r"```(?:python|text)\n(.*?)```", (ROOT / "docs/tablets/hbase.md").read_text(), re.DOTALL)
        self.assertEqual(cluster.output(sys.executable, "-c", code.replace('"127.0.1.1"', f'"{cluster.subnet}.1", {port}')), expected)


class Case(unittest.TestCase):
    """Each test has a table of three tablets, which is created through Bigtable's API."""

    def setUp(self):
        self.name = next(NAMES)
        self.other_api = bigtable.create(self.name, {"f": {}}, (b"h", b"p"))
        self.connection = connect(2)
        self.addCleanup(self.connection.close)
        self.table, self.client = self.connection.table(self.name), self.connection.client

    def assertRefused(self, kind, reason, call, *arguments, **options):
        with self.assertRaises(kind) as caught:
            list(call(*arguments, **options) or ())
        self.assertIn(reason, repr(caught.exception.message))


class Rows(Case):
    def test_both_apis_see_the_same_cells(self):
        self.other_api.mutate(b"a", put("f:x", b"1", 5))
        self.table.put(b"z", {b"f:\xff": b"\0"}, timestamp=7)
        self.assertEqual(self.table.row(b"a", include_timestamp=True), {b"f:x": (b"1", 5)})
        self.assertEqual(list(self.other_api.cells())[1], (b"z", "f", b"\xff", 7000, b"\0", ()))

    def test_a_timestamp_covers_all_microseconds_of_its_millisecond(self):
        precise = bigtable.create("precise", {"f": {}}, granularity="MICROS")
        precise.mutate(b"a", *({"set_cell": {"family_name": "f", "timestamp_micros": at, "value": b"%d" % at}} for at in (999, 1999, 2000)))
        table = self.connection.table("precise")
        self.assertEqual(table.cells(b"a", b"f:", timestamp=2, include_timestamp=True), [(b"1999", 1), (b"999", 0)])
        table.delete(b"a", timestamp=1)
        self.assertEqual(precise.values(), "2000")

    def test_scans_cross_tablets_and_pages(self):
        keys = [b"%c%03d" % (letter, n) for letter in b"ahz" for n in range(300)]
        with self.table.batch() as batch:
            for key in keys:
                batch.put(key, {b"f:x": key * 2000})
        self.assertEqual(list(self.table.scan(batch_size=211)), [(key, {b"f:x": key * 2000}) for key in keys])
        found = self.table.scan(filter="ValueFilter(=, 'substring:299') AND KeyOnlyFilter()", reverse=True, batch_size=1)
        self.assertEqual([key for key, _ in found], [b"z299", b"h299", b"a299"])
        self.assertEqual([key for key, _ in self.table.rows(keys[::-7])], keys[::-7])

    def test_filters_that_hbase_cannot_parse_follow_the_order_of_the_operators(self):
        for key, value in ((b"a", b"1"), (b"ab", b"0"), (b"b", b"1")):
            self.table.put(key, {b"f:x": value, b"f:y": b"1"})
        for text, keys in (("(PrefixFilter('a') AND SKIP ValueFilter(=, 'binary:1'))", [b"a"]),
                           ("(PrefixFilter('b') OR PrefixFilter('a') AND ValueFilter(=, 'binary:0'))", [b"ab", b"b"])):
            self.assertEqual([key for key, _ in self.table.scan(filter=text)], keys)

    def test_a_large_value_arrives_whole(self):
        value = bytes(range(256)) * 40_000
        self.table.put(b"a", {b"f:x": value})
        self.assertTrue(self.table.row(b"a") == {b"f:x": value})

    def test_counters_lose_no_increment(self):
        def count(node):
            connection = connect(node)
            self.addCleanup(connection.close)
            return [connection.table(self.name).counter_inc(b"a", b"f:n") for _ in range(25)]

        with ThreadPoolExecutor(4) as pool:
            self.assertEqual(sorted(itertools.chain(*pool.map(count, (1, 2, 1, 2)))), list(range(1, 101)))

    def test_a_deletion_does_not_hide_a_later_put(self):
        self.table.put(b"a", {b"f:x": b"old"}, timestamp=1)
        with self.table.batch(timestamp=5) as batch:
            batch.delete(b"a")
            batch.put(b"a", {b"f:y": b"new"})
        self.table.put(b"a", {b"f:z": b"late"}, timestamp=2)
        self.assertEqual(self.table.row(b"a"), {b"f:y": b"new", b"f:z": b"late"})

    def test_an_invalid_batch_changes_nothing(self):
        batch = self.table.batch()
        batch.put(b"a", {b"f:x": b"1"})
        batch.put(b"z" * 5000, {b"f:x": b"1"})
        self.assertRefused(IllegalArgument, "the limit is 4096", batch.send)
        self.assertEqual(self.other_api.values(), "")


class Tables(Case):
    def test_regions_are_the_tablets(self):
        regions = self.table.regions()
        self.assertEqual([(region["start_key"], region["end_key"]) for region in regions], [(b"", b"h"), (b"h", b"p"), (b"p", b"")])
        self.assertEqual(len({region["id"] for region in regions}), 3)
        self.other_api.mutate(b"a", put("f:x", b"1"))
        self.assertIn((self.table.regions()[0]["server_name"].decode(), 8086), [(f"{cluster.subnet}.{node}", 8086) for node in (1, 2)])

    def test_a_disabled_table_is_closed_to_both_apis_and_to_open_scanners(self):
        self.table.put(b"a", {b"f:x": b"1"})
        scanner = self.client.scannerOpen(self.name, b"", [], {})
        self.connection.disable_table(self.name)
        self.assertRefused(IOError, "TableNotEnabledException", self.table.row, b"a")
        self.assertRefused(IOError, "is disabled", self.client.scannerGet, scanner)
        self.assertRefused(exceptions.FailedPrecondition, "is disabled", self.other_api.mutate, b"a", put("f:x", b"2"))
        self.assertRefused(exceptions.FailedPrecondition, "is disabled", self.other_api.values)
        self.connection.enable_table(self.name)
        self.assertEqual(self.other_api.values(), "1")

    def test_a_major_compaction_removes_expired_versions_for_good(self):
        def keep(versions):
            self.other_api.modify_families({"id": "f", "update": {"gc_rule": {"max_num_versions": versions}}})

        for key in (b"a", b"i", b"z"):
            self.other_api.mutate(key, put("f:x", key + b"1", 1), put("f:x", key + b"2", 2))
        self.connection.compact_table(self.name)
        for name, left in ((self.table.regions()[1]["name"], "a2 a1 i2 z2 z1"), (self.name, "a2 i2 z2")):
            keep(1)
            self.client.majorCompact(name)
            keep(2)
            self.assertEqual(self.other_api.values(), left)

    def test_options_of_families_become_rules(self):
        self.connection.create_table("options", {"f": {"max_versions": 2, "time_to_live": 60, "compression": "lz4", "bloom_filter_type": "ROW"}})
        table = Table(bigtable, "options")
        versions, age = table.admin.get_table(name=table.name).column_families["f"].gc_rule.union.rules
        self.assertEqual((versions.max_num_versions, age.max_age.seconds), (2, 60))
        self.assertEqual(self.table.families()[b"f"]["max_versions"], 2**31 - 1)


class UsualSchemas(Case):
    def test_each_codec_stores_rows_in_the_default_namespace(self):
        for codec in "LZ4", "SNAPPY", "GZ", "ZSTD":
            self.connection.create_table(f"default:{codec}", {"f": {"compression": codec, "in_memory": True, "bloom_filter_type": "ROWCOL"}})
            table = self.connection.table(codec)
            table.put(b"a", {b"f:x": bytes(100_000)})
            self.connection.compact_table(f"default:{codec}", major=True)
            self.assertEqual(table.row(b"a"), {b"f:x": bytes(100_000)})
            self.assertEqual(table.families()[b"f"]["compression"], codec.encode())

    def test_check_and_put_compares_a_document(self):
        self.table.put(b"a", {b"f:x": bytes(100_000)})
        swapped = [self.client.checkAndPut(self.name, b"a", b"f:x", bytes(size), Mutation(column=b"f:x", value=b"1"), {}) for size in (99_999, 100_000, 100_000)]
        self.assertEqual(swapped, [False, True, False])


class Refusals(Case):
    def test_what_is_not_supported_is_named(self):
        self.assertRefused(TApplicationException, "getRowOrBefore", self.client.getRowOrBefore, self.name, b"a", b"f")
        self.assertRefused(IOError, "_ttl", self.client.getRow, self.name, b"a", {b"_ttl": b"1"})
        self.assertRefused(IllegalArgument, "too large", self.table.put, b"a", {b"f:x": b"1"}, timestamp=2**62)
        self.assertRefused(IOError, "TableNotFoundException", self.connection.table("missing").row, b"a")
        self.assertRefused(AlreadyExists, self.name, self.connection.create_table, self.name, {"f": {}})
        self.assertRefused(IllegalArgument, "cannot be the name", self.connection.create_table, "a,b", {"f": {}})
        for option, value, name in (("compression", "LZO", "LZO"), ("bloom_filter_type", "ROWPREFIX_FIXED_LENGTH", "ROWPREFIX")):
            self.assertRefused(IllegalArgument, name, self.connection.create_table, "refused", {"f": {option: value}})
        for text, reason in (("ColumnCountGetFilter(1)", "ColumnCountGetFilter"), ("ValueFilter(=, 'regexstring:(?=a)')", "RE2"),
                             ("ValueFilter(=, 'regexstring:[a-z&&[^b]]')", "nested character classes"), ("RowFilter(=, 'regexstring:(a)\\12')", "backreferences"),
                             ("SKIP " * 21 + "KeyOnlyFilter()", "20 levels"),
                             ("PageFilter(1) OR " * 2000, "20480"), ("PrefixFilter('a', 2)", "PrefixFilter: it has too many")):
            self.assertRefused(IOError, reason, self.table.scan, filter=text)

    def test_a_scanner_belongs_to_its_connection(self):
        other = connect(2)
        self.addCleanup(other.close)
        other.client.scannerOpen(self.name, b"", [], {})
        self.assertRefused(IllegalArgument, "another connection", other.client.scannerGet, self.client.scannerOpen(self.name, b"", [], {}))

    def test_a_bad_client_disturbs_nobody(self):
        with socket.create_connection((f"{cluster.subnet}.2", port), 60) as stalled, socket.create_connection((f"{cluster.subnet}.2", port), 60) as web:
            stalled.sendall(struct.pack(">II", 0x80010001, 200 << 20))
            web.sendall(b"GET / HTTP/1.1\r\n\r\n")
            self.assertEqual(web.recv(100), b"")
            self.assertEqual(self.table.row(b"a"), {})


class WhileServersFail(Case):
    def test_a_scan_goes_on_when_the_other_server_is_killed(self):
        keys = [b"a", b"b", b"i", b"j", b"y", b"z"]
        for key in keys:
            self.table.put(key, {b"f:x": key})
        scan = self.table.scan(batch_size=1)
        first = next(scan)
        cluster.kill("node1/tabletserver")
        self.addCleanup(cluster.restart, "down")
        self.assertEqual([first, *scan], [(key, {b"f:x": key}) for key in keys])
