"""A client that sends too much, or reads nothing, gets Bigtable's error code, and other clients do not notice. The limits are Bigtable's."""
import collections
import concurrent.futures
import itertools
import unittest

import grpc
from bigtable import Server, Table, bigtable_v2, number, put
from google.api_core import exceptions
from local_cluster import LocalCluster
from tablet_daemons import metric, running_server
from waiting import wait_until

NAMES = (f"t{n}" for n in itertools.count())
MIB = 1 << 20
WAITERS_PER_ROW = 1000


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", nodes=1))


def bare_call(kind, method, node=1):
    """A connection of its own, whose window does not grow, so that the server soon has to wait for a reader."""
    options = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1), ("grpc.http2.bdp_probe", 0)]
    channel = grpc.insecure_channel(f"{cluster.subnet}.{node}:8086", options)
    return getattr(channel, kind)(f"/google.bigtable.v2.Bigtable/{method}", lambda request: type(request).serialize(request))


class Case(unittest.TestCase):
    """`other` is the same table for another client."""

    def setUp(self):
        self.table = Server(cluster, 1).create(next(NAMES), {"f": {}})
        self.other = Table(Server(cluster, 1), self.table.id)

    def assert_other_client_is_served(self):
        value = next(NAMES)
        self.other.mutate(b"other", put("f:x", value.encode()))
        self.assertEqual(self.other.values(rows={"row_keys": [b"other"]}), value)

    def stall_scans(self, count, node):
        self.table.mutate_rows([(b"%02d" % n, [put("f:x", bytes(MIB))]) for n in range(16)])
        read_rows = bare_call("unary_stream", "ReadRows", node)
        scans = [read_rows(bigtable_v2.ReadRowsRequest(table_name=self.table.name), timeout=300) for _ in range(count)]
        for scan in scans:
            self.addCleanup(scan.cancel)
            next(scan)
        return scans


class Oversized(Case):
    def test_headers_are_refused_with_a_code_that_clients_do_not_retry(self):
        with self.assertRaises(grpc.RpcError) as refusal:
            bare_call("unary_unary", "PingAndWarm")(bigtable_v2.PingAndWarmRequest(), metadata=[("long", "x" * 40_000)], timeout=60)
        self.assertEqual(refusal.exception.code(), grpc.StatusCode.INVALID_ARGUMENT)

    def test_a_key_qualifier_or_value_is_refused_with_its_whole_row_change(self):
        for key, mutation, limit in ((b"k" * 4097, put("f:x", b""), 4096), (b"k", put("f:" + "q" * 16385, b""), 16384),
                                     (b"k", put("f:x", bytes(100 * MIB + 1)), 100 * MIB)):
            with self.subTest(limit), self.assertRaisesRegex(exceptions.InvalidArgument, f"limit is {limit}"):
                self.table.mutate(key, put("f:good", b"1"), mutation)
            self.assert_other_client_is_served()
        self.assertEqual([cell[0] for cell in self.other.cells()], [b"other"])

    def test_the_other_entries_of_a_batch_are_written(self):
        codes = self.table.mutate_rows([(b"a", [put("f:x", b"1")]), (b"k" * MIB, [put("f:x", b"2")]), (b"l", [put("unknown:x", b"3")]),
                                        (b"z" * 4096, [put("f:" + "q" * 16384, b"4")])])
        self.assertEqual(codes, [code.value[0] for code in (grpc.StatusCode.OK, grpc.StatusCode.INVALID_ARGUMENT, grpc.StatusCode.NOT_FOUND, grpc.StatusCode.OK)])
        self.assertEqual(self.other.values(), "1 4")

    def test_a_filter_is_refused_in_reads_and_as_a_predicate(self):
        self.assert_other_client_is_served()
        deep = {"pass_all_filter": True}
        for _ in range(21):
            deep = {"chain": {"filters": [deep]}}
        doubling = {"chain": {"filters": [{"interleave": {"filters": [{"pass_all_filter": True}] * 2}}] * 60}}
        for bad, text in (({"value_regex_filter": b"x" * MIB}, "20480"), (deep, "20 levels"), (doubling, "more than"),
                          ({"value_regex_filter": b"((x{1000}){1000}){1000}"}, "no RE2")):
            with self.subTest(text):
                with self.assertRaisesRegex(exceptions.InvalidArgument, text):
                    self.table.values(filter=bad)
                with self.assertRaisesRegex(exceptions.InvalidArgument, text):
                    self.table.check_and_mutate(b"other", predicate_filter=bad, true_mutations=[put("f:y", b"1")], false_mutations=[put("f:y", b"0")])
                self.assert_other_client_is_served()


class HotRow(Case):
    def test_writes_beyond_its_queue_are_refused_without_effect_and_other_rows_go_on(self):
        self.other.mutate(b"cold", put("f:x", b"1"))
        # One connection has at most 1,000 calls.
        increments = [bare_call("unary_unary", "ReadModifyWriteRow") for _ in range(2)]
        request = bigtable_v2.ReadModifyWriteRowRequest(table_name=self.table.name, row_key=b"hot", rules=[{"family_name": "f", "increment_amount": 1}])
        surplus = 40
        # The first write keeps the row locked for as long as the log cannot be synced.
        cluster.pause("node1/datanode")
        with concurrent.futures.ThreadPoolExecutor() as pool:
            try:
                calls = [increments[i % 2].future(request, timeout=300) for i in range(1 + WAITERS_PER_ROW + surplus)]
                wait_until(lambda: sum(call.done() for call in calls) >= surplus, "the surplus is refused")
                self.assertEqual(self.other.values(), "1")
                cold_write = pool.submit(self.other.mutate, b"cold", put("f:x", b"2"))
            finally:
                cluster.resume("node1/datanode")
            cold_write.result()
        self.assertEqual(collections.Counter(call.code() for call in calls), {grpc.StatusCode.OK: 1 + WAITERS_PER_ROW, grpc.StatusCode.RESOURCE_EXHAUSTED: surplus})
        self.assertEqual({call.details() for call in calls if call.exception()}, {'too many writes are waiting for row "hot"; spread them over more rows'})
        self.assertEqual(number(next(self.other.cells(rows={"row_keys": [b"hot"]}))[4]), 1 + WAITERS_PER_ROW)

    def test_each_write_of_a_group_gets_its_own_result(self):
        self.other.mutate(b"hot", put("f:text", b"no counter"))
        increment = bare_call("unary_unary", "ReadModifyWriteRow")
        rules = [{"family_name": "f", "increment_amount": 1}, {"family_name": "f", "column_qualifier": b"text", "increment_amount": 1}]
        good, bad = (bigtable_v2.ReadModifyWriteRowRequest(table_name=self.table.name, row_key=b"hot", rules=rules[:count]) for count in (1, 2))
        calls = [increment.future(good if i % 10 else bad, timeout=300) for i in range(300)]
        self.assertEqual([call.code() for call in calls], ([grpc.StatusCode.INVALID_ARGUMENT] + [grpc.StatusCode.OK] * 9) * 30)
        rows = [bigtable_v2.ReadModifyWriteRowResponse.deserialize(call.result()).row for call in calls if not call.exception()]
        self.assertEqual(sorted(number(row.families[0].columns[0].cells[0].value) for row in rows), list(range(1, 271)))


class StalledReader(Case):
    def test_it_holds_up_neither_writes_nor_the_deletion_of_the_table(self):
        scans = self.stall_scans(20, node=1)
        self.assert_other_client_is_served()
        self.other.admin.drop_row_range({"name": self.other.name, "delete_all_data_from_table": True})
        self.other.admin.delete_table({"name": self.other.name})
        self.assertGreaterEqual(metric(cluster, 1, "tusk_tablets_calls_in_progress"), len(scans))
        for scan in scans:
            scan.cancel()
        wait_until(lambda: metric(cluster, 1, "tusk_tablets_calls_in_progress") == 0, "the cancelled calls have ended")

    def test_its_call_is_ended_after_the_send_timeout_and_does_not_look_complete(self):
        with running_server(cluster, 9, {"tablets.send_timeout": "2s"}):
            [scan] = self.stall_scans(1, node=9)
            wait_until(lambda: metric(cluster, 9, "tusk_tablets_stalled_calls_total") == 1, "the server gives up", 50)
            wait_until(lambda: metric(cluster, 9, "tusk_tablets_calls_in_progress") == 0, "the call has ended")
            with self.assertRaisesRegex(grpc.RpcError, r"has not read its reply for 2000 ms \(tablets.send_timeout\)"):
                list(scan)
            self.assertEqual(scan.code(), grpc.StatusCode.ABORTED)
        self.assert_other_client_is_served()
