"""Bigtable's calls. The expected values are those of Google's emulator, or of the API's documentation where the two differ."""
import itertools
import os
import unittest
import warnings
from unittest import mock

import grpc
import pytest
from bigtable import (
    INSTANCE,
    BigtableGrpcTransport,
    Server,
    Table,
    bigtable_v2,
    number,
    put,
)
from google.api_core import exceptions
from google.cloud.bigtable import Client, column_family
from google.cloud.bigtable.data import (
    BigtableDataClient,
    ReadRowsQuery,
    RowMutationEntry,
    SetCell,
    row_filters,
)
from local_cluster import LocalCluster

pytestmark = pytest.mark.ci
NAMES = (f"t{n}" for n in itertools.count())
YEAR_2100 = 4_102_444_800_000


def setUpModule():
    global cluster, servers
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", nodes=2))
    servers = [Server(cluster, 1), Server(cluster, 2)]


def chain(*filters):
    return {"chain": {"filters": filters}}


def interleave(*filters):
    return {"interleave": {"filters": filters}}


class Case(unittest.TestCase):
    """Each test has a table of two tablets, so that calls are forwarded. It is created at one server and used at the other."""

    def setUp(self):
        self.table = Table(servers[1], servers[0].create(next(NAMES), {"f": {}, "g": {}}, (b"b",)).id)
        self.table.mutate(b"a", put("f:x", b"2", 2), put("f:x", b"1"), put("f:y", b"3"), put("g:z", b"4"))
        self.table.mutate(b"b", put("f:x", b"5"))
        self.table.mutate(b"c", put("g:z", b"6", 3))

    def expect(self, values, **request):
        self.assertEqual(self.table.values(**request), values)

    def refuses_read(self, error, text, **request):
        with self.assertRaisesRegex(error, text):
            self.table.values(**request)


class Reads(Case):
    def test_all_rows_in_both_directions(self):
        self.expect("2 1 3 4 5 6")
        self.expect("6 5 2 1 3 4", reversed=True)
        self.expect("6 5", reversed=True, rows_limit=2)

    def test_keys_and_ranges_are_a_union(self):
        rows = {"row_keys": [b"c", b"b", b"b", b"q"], "row_ranges": [{"start_key_closed": b"b"}]}
        self.expect("5 6", rows=rows)
        self.expect("6 2 1 3 4", rows={"row_keys": [b"a", b"c"]}, reversed=True)

    def test_bounds_of_ranges(self):
        self.expect("5 6", rows={"row_ranges": [{"start_key_open": b"a", "end_key_closed": b"c"}]})
        self.expect("", rows={"row_ranges": [{"start_key_closed": b"b", "end_key_open": b"b"}]})
        self.expect("2 1 3 4", rows={"row_ranges": [{"end_key_open": b"b"}]}, reversed=True)
        self.refuses_read(exceptions.InvalidArgument, "after its end", rows={"row_ranges": [{"start_key_closed": b"c", "end_key_open": b"a"}]})

    def test_the_limit_counts_rows_that_pass(self):
        self.expect("4 6", filter={"family_name_regex_filter": "g"}, rows_limit=2)

    def test_timestamp_range(self):
        self.expect("1 3 4 5", filter={"timestamp_range_filter": {"start_timestamp_micros": 1000, "end_timestamp_micros": 2000}})

    def test_the_order_of_a_chain_matters(self):
        self.expect("1", filter=chain({"value_regex_filter": b"1"}, {"cells_per_column_limit_filter": 1}))
        self.expect("", filter=chain({"cells_per_column_limit_filter": 1}, {"value_regex_filter": b"1"}))

    def test_offset_and_limit_of_cells(self):
        self.expect("1 3", filter=chain({"cells_per_row_offset_filter": 1}, {"cells_per_row_limit_filter": 2}))

    def test_an_interleave_duplicates_and_labels(self):
        cells = self.table.cells(rows={"row_keys": [b"b"]}, filter=interleave({"pass_all_filter": True}, {"apply_label_transformer": "l"}))
        self.assertCountEqual([cell[4:] for cell in cells], [(b"5", ()), (b"5", ("l",))])

    def test_condition(self):
        self.expect("3", filter={"condition": {"predicate_filter": {"value_regex_filter": b"4"}, "true_filter": {"column_qualifier_regex_filter": b"y"}}})

    def test_a_sink_passes_later_filters(self):
        self.expect("5", filter=chain({"value_regex_filter": b"5"}, {"sink": True}, {"block_all_filter": True}))

    def test_a_dot_does_not_match_a_newline(self):
        self.table.mutate(b"a\n", put("f:x", b"7"))
        self.expect("", filter={"row_key_regex_filter": b"a."})
        self.expect("7", filter={"row_key_regex_filter": b"a\\C"})

    def test_ranges_of_columns_and_values(self):
        self.expect("3", filter={"column_range_filter": {"family_name": "f", "start_qualifier_open": b"x"}})
        self.expect("2 3", filter={"value_range_filter": {"start_value_closed": b"2", "end_value_open": b"4"}})
        self.expect("4 5 6", filter={"value_bitmask_filter": {"mask": b"\x04"}})

    def test_keys_sort_as_unsigned_bytes(self):
        keys = [b"\0", b"\0\0", b"\0\x01", b"\0\xff", b"d", b"d\0", b"d\0\0", b"d\x01", b"\x7f", b"\x80", b"\xff", b"\xff" * 4096]
        self.assertEqual(set(self.table.mutate_rows([(key, [put("f:k", b"k")]) for key in reversed(keys)])), {0})
        only_these = {"column_qualifier_regex_filter": b"k"}
        self.assertEqual([cell[0] for cell in self.table.cells(filter=only_these)], keys)
        self.assertEqual([cell[0] for cell in self.table.cells(filter=only_these, reversed=True)], keys[::-1])
        for key in keys:
            self.assertEqual([cell[0] for cell in self.table.cells(rows={"row_keys": [key]})], [key])

    def test_samples_end_with_the_empty_key(self):
        samples = list(self.table.data.sample_row_keys({"table_name": self.table.name}))
        self.assertEqual([sample.row_key for sample in samples], [b"b", b""])


class Writes(Case):
    def test_a_cell_with_the_same_timestamp_is_replaced(self):
        self.table.mutate(b"b", put("f:x", b"7"))
        self.expect("2 1 3 4 7 6")

    def test_delete_a_range_of_versions(self):
        span = {"start_timestamp_micros": 2000, "end_timestamp_micros": 3000}
        self.table.mutate(b"a", {"delete_from_column": {"family_name": "f", "column_qualifier": b"x", "time_range": span}})
        self.expect("1 3 4 5 6")

    def test_a_deletion_does_not_hide_later_writes(self):
        self.table.mutate(b"a", {"delete_from_row": {}}, put("f:x", b"7", 0))
        self.expect("7 5 6")

    def test_a_deletion_sees_earlier_mutations_of_its_request(self):
        self.table.mutate_rows([(b"a", [put("f:new", b"8")]), (b"a", [put("f:newer", b"9"), {"delete_from_family": {"family_name": "f"}}])])
        self.expect("4 5 6")

    def test_a_refused_row_is_unchanged(self):
        with self.assertRaisesRegex(exceptions.NotFound, "Requested column family not found"):
            self.table.mutate(b"b", put("f:y", b"7"), put("unknown:y", b"8"))
        self.expect("2 1 3 4 5 6")

    def test_entries_of_a_batch_fail_singly(self):
        codes = self.table.mutate_rows([(b"e", [put("f:x", b"7")]), (b"d", [put("unknown:x", b"8")]), (b"0", [put("f:x", b"9")])])
        self.assertEqual(codes, [0, 5, 0])
        self.expect("9 2 1 3 4 5 6 7")

    def test_set_if_absent(self):
        matched = [self.table.check_and_mutate(b"d", false_mutations=[put("f:x", value)]) for value in (b"7", b"8")]
        self.assertEqual(matched, [False, True])
        self.expect("7", rows={"row_keys": [b"d"]})

    def test_a_predicate_sees_old_versions(self):
        self.assertTrue(self.table.check_and_mutate(b"a", predicate_filter={"value_regex_filter": b"1"}, true_mutations=[{"delete_from_row": {}}]))
        self.expect("5 6")

    def test_increments(self):
        self.assertEqual(number(self.table.modify_row(b"d", "f:n", increment_amount=5).value), 5)
        self.assertEqual(self.table.modify_row(b"d", "f:n", increment_amount=-7).value, b"\xff" * 7 + b"\xfe")
        with self.assertRaisesRegex(exceptions.InvalidArgument, "has 1 bytes"):
            self.table.modify_row(b"b", "f:x", increment_amount=1)

    def test_an_append_keeps_a_later_timestamp(self):
        self.table.mutate(b"d", put("f:x", b"7", YEAR_2100))
        cell = self.table.modify_row(b"d", "f:x", append_value=b"8")
        self.assertEqual((cell.value, cell.timestamp_micros), (b"78", YEAR_2100 * 1000))

    def test_aggregates(self):
        for name, field, expected in ("sum", "sum", 7), ("min", "min_", 3), ("max", "max_", 4):
            self.table.modify_families({"id": name, "create": {"value_type": {"aggregate_type": {"input_type": {"int64_type": {}}, field: {}}}}})
            for amount in 3, 4:
                self.table.mutate(b"d", {"add_to_cell": {"family_name": name, "column_qualifier": {"raw_value": b"n"},
                                                         "timestamp": {"raw_timestamp_micros": 0}, "input": {"int_value": amount}}})
            self.assertEqual([number(cell[4]) for cell in self.table.cells(filter={"family_name_regex_filter": name})], [expected])

    def test_generated_timestamps_are_truncated_and_given_ones_refused(self):
        cell = {"set_cell": {"family_name": "f", "timestamp_micros": 1500, "value": b"7"}}
        with self.assertRaisesRegex(exceptions.InvalidArgument, "Timestamp granularity mismatch"):
            self.table.mutate(b"d", cell)
        self.table.mutate(b"d", cell | {"timestamp_origin": "CLIENT_AUTO_GENERATED"})
        self.assertEqual([cell[3] for cell in self.table.cells(rows={"row_keys": [b"d"]})], [1000])


class Administration(Case):
    def test_garbage_is_hidden_at_once(self):
        rules = {"rules": [{"max_num_versions": 1}, {"max_age": {"seconds": 3600}}]}
        for rule, expected in ({"max_num_versions": 1}, "2 3 4 5 6"), ({"union": rules}, "4 6"), ({"intersection": rules}, "2 3 4 5 6"):
            Table(servers[0], self.table.id).modify_families({"id": "f", "update": {"gc_rule": rule}})
            self.expect(expected)

    def test_a_hidden_version_does_not_return_after_a_deletion(self):
        self.table.modify_families({"id": "f", "update": {"gc_rule": {"max_num_versions": 1}}})
        self.table.mutate(b"a", {"delete_from_column": {"family_name": "f", "column_qualifier": b"x", "time_range": {"start_timestamp_micros": 2000}}})
        self.expect("3 4 5 6")

    def test_a_family_that_is_created_again_is_empty(self):
        self.table.modify_families({"id": "g", "drop": True}, {"id": "g", "create": {}})
        self.expect("2 1 3 5")

    def test_drop_rows(self):
        self.table.admin.drop_row_range({"name": self.table.name, "row_key_prefix": b"a"})
        self.expect("5 6")
        self.table.mutate(b"\xff" * 4096, put("f:x", b"7"))
        self.table.admin.drop_row_range({"name": self.table.name, "delete_all_data_from_table": True})
        self.expect("")

    def test_a_table_that_is_created_again_is_empty(self):
        with self.assertRaises(exceptions.AlreadyExists):
            servers[0].create(self.table.id, {})
        servers[0].admin.delete_table({"name": self.table.name})
        self.refuses_read(exceptions.NotFound, "does not exist")
        servers[0].create(self.table.id, {"f": {}})
        self.expect("")

    def test_tables_are_listed_in_pages(self):
        servers[0].create(next(NAMES), {})
        names = [table.name for table in self.table.admin.list_tables({"parent": INSTANCE})]
        self.assertIn(self.table.name, names)
        self.assertEqual([table.name for table in self.table.admin.list_tables({"parent": INSTANCE, "page_size": 1})], names)


class BadInput(Case):
    def test_limits_of_a_row(self):
        for key, mutations, text in ((b"", [put("f:x", b"")], "row key is empty"), (b"k" * 4097, [put("f:x", b"")], "limit is 4096"),
                                     (b"k", [], "0 mutations"), (b"k", [put("f:" + "q" * 16385, b"")], "limit is 16384"),
                                     (b"k", [put("f:x", b"", -2)], "negative"), (b"k", [{}], "mutation is empty")):
            with self.subTest(text), self.assertRaisesRegex(exceptions.InvalidArgument, text):
                self.table.mutate(key, *mutations)
        self.expect("2 1 3 4 5 6")

    def test_bad_filters(self):
        deep = {"pass_all_filter": True}
        for _ in range(21):
            deep = chain(deep)
        twice = interleave({"pass_all_filter": True}, {"pass_all_filter": True})
        for bad, text in ((deep, "20 levels"), ({"value_regex_filter": b"("}, "no RE2"), ({"value_regex_filter": b"x" * 20481}, "20480"),
                          ({"row_sample_filter": 1.5}, "less than 1"), ({"apply_label_transformer": "L"}, "lowercase"),
                          ({"cells_per_row_limit_filter": 0}, "positive"), (chain(*[twice] * 40), "more than")):
            with self.subTest(text):
                self.refuses_read(exceptions.InvalidArgument, text, filter=bad)
        self.refuses_read(exceptions.NotFound, "Requested column family not found", filter={"family_name_regex_filter": "unknown"})

    def test_options_that_are_not_supported_are_named(self):
        with self.assertRaisesRegex(exceptions.MethodNotImplemented, "automated_backup_policy"):
            servers[0].create("other", {}, automated_backup_policy={"retention_period": {"seconds": 3 * 86400}})
        self.refuses_read(exceptions.MethodNotImplemented, "request_stats_view", request_stats_view="REQUEST_STATS_FULL")


class OfficialClients(unittest.TestCase):
    """With the variable below, both use anonymous credentials and export no metrics."""

    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, BIGTABLE_EMULATOR_HOST=f"{cluster.subnet}.1:8086", no_grpc_proxy=f"{cluster.subnet}.1"))
        warnings.filterwarnings("ignore", "Connecting to Bigtable emulator")

    def test_the_data_client_reads_a_value_of_10_mib(self):
        name = servers[0].create(next(NAMES), {"f": {}}, (b"m",)).id
        large = os.urandom(10 << 20)
        with BigtableDataClient(project="p") as client, client.get_table("i", name) as table:
            table.bulk_mutate_rows([RowMutationEntry(key, SetCell("f", b"q", large)) for key in (b"a", b"z")])
            self.assertEqual([(row.row_key, row.cells[0].value == large) for row in table.read_rows(ReadRowsQuery())], [(b"a", True), (b"z", True)])
            self.assertTrue(table.row_exists(b"z"))
            self.assertEqual(table.read_rows(ReadRowsQuery(row_filter=row_filters.BlockAllFilter(True))), [])

    def test_both_clients_read_rows_that_span_replies_after_other_rows(self):
        table = servers[0].create(next(NAMES), {"f": {}})
        rows = {b"a": [b"small"], b"b": [os.urandom(40_000) for _ in range(40)], b"c": [os.urandom(5 << 20), b"x"], b"d": [b"last"]}
        table.mutate_rows([(key, [put(f"f:{n:02}", value) for n, value in enumerate(values)]) for key, values in rows.items()])
        with BigtableDataClient(project="p") as client, client.get_table("i", table.id) as data:
            self.assertTrue({row.row_key: [cell.value for cell in row.cells] for row in data.read_rows(ReadRowsQuery())} == rows)
        classic = Client(project="p").instance("i").table(table.id).read_rows()
        self.assertTrue({row.row_key: [cells[0].value for cells in row.cells["f"].values()] for row in classic} == rows)

    def test_every_reply_for_go_ends_with_a_row(self):
        table = servers[0].create(next(NAMES), {"f": {}})
        table.mutate_rows([(key, [put(f"f:{n}", bytes(size)) for n, size in enumerate((1_500_000, 1_000_000, 9))]) for key in (b"a", b"b")])
        with grpc.insecure_channel(f"{cluster.subnet}.1:8086", [("grpc.primary_user_agent", "grpc-go/1.83.2")]) as channel:
            replies = bigtable_v2.BigtableClient(transport=BigtableGrpcTransport(channel=channel)).read_rows({"table_name": table.name})
            self.assertEqual([reply.chunks[-1].commit_row for reply in replies], [True, True])

    def test_the_classic_client(self):
        table = Client(project="p", admin=True).instance("i").table(next(NAMES))
        table.create(column_families={"f": column_family.MaxVersionsGCRule(2)})
        self.assertEqual(table.list_column_families()["f"].gc_rule, column_family.MaxVersionsGCRule(2))
        row = table.direct_row(b"k")
        row.set_cell("f", b"q", b"v")
        self.assertEqual(row.commit().code, 0)
        self.assertEqual(table.read_row(b"k").cell_value("f", b"q"), b"v")
        table.delete()
        self.assertFalse(table.exists())
