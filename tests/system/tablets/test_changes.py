"""Change streams through Bigtable's API, and Tusk's streams that follow and write tables. Expected values are from the API's documentation."""
import collections
import contextlib
import itertools
import os
import pathlib
import random
import signal
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

import happybase
from bigtable import Message, Server, Table, number, put, status_of
from google.api_core import exceptions
from google.protobuf import json_format
from local_cluster import BIN, LocalCluster, seeded_random, set_flags
from waiting import wait_until

NODES = 2
KILLS = int(os.environ.get("TUSK_TEST_KILLS", "4"))
SMALL = {"tablets.split_size": "32k", "tablets.log_segment": "64k", "tablets.collect_interval": "1s", "mapreduce.map_slots": "2"}
UNKNOWN = (exceptions.ServiceUnavailable, exceptions.DeadlineExceeded, exceptions.Cancelled)
NAMES = (f"t{n}" for n in itertools.count())
DAY = {"retention_period": {"seconds": 86400}}
SUM: Message = {"value_type": {"aggregate_type": {"input_type": {"int64_type": {"encoding": {"big_endian_bytes": {}}}}, "sum": {}}}}
FAMILIES = {"f": {}, "g": {}, "s": SUM}
OUT_OF_RANGE = 11


def setUpModule():
    global cluster, servers
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", *set_flags(SMALL), nodes=NODES))
    servers = [Server(cluster, node + 1) for node in range(NODES)]


def now():
    return dict(zip(("seconds", "nanos"), divmod(time.time_ns(), 10**9), strict=True))


def partition(start=b"", end=b""):
    return {"row_range": {"start_key_closed": start, "end_key_open": end}}


def add(amount):
    return {"add_to_cell": {"family_name": "s", "column_qualifier": {"raw_value": b"n"}, "timestamp": {"raw_timestamp_micros": 0}, "input": {"int_value": amount}}}


def drop_family(name):
    return {"delete_from_family": {"family_name": name}}


def as_dict(message):
    return {field.name: as_dict(value) if field.message_type else value for field, value in message.ListFields()}


def replies(table, **request):
    for reply in table.data.read_change_stream({"table_name": table.name, "partition": partition(), **request}, **table.options):
        yield type(reply).pb(reply)


def partitions(table):
    found = table.data.generate_initial_change_stream_partitions({"table_name": table.name}, **table.options)
    return [partition(reply.partition.row_range.start_key_closed, reply.partition.row_range.end_key_open) for reply in found]


def resume(rows, token):
    return {"partition": rows, "continuation_tokens": {"tokens": [{"partition": rows, "token": token}]}}


class Follower:
    """Reads all partitions as Beam does: from the last token after an error, and the new partitions after a split."""

    def __init__(self, name, start):
        self.tables, self.changes, self.splits = [Table(server, name) for server in servers], collections.defaultdict(list), 0
        self.requests = [{"partition": rows, "start_time": start} for rows in partitions(self.tables[0])]

    def catch_up(self, rng=random):
        """Returns the mutations of each change up to now, by row."""
        end, waiting, self.requests = now(), self.requests, []
        while waiting:
            with contextlib.suppress(*UNKNOWN):
                self.read(rng.choice(self.tables), waiting, end)
        return self.changes

    def read(self, table, waiting, end):
        rows = waiting[-1]["partition"]
        for reply in replies(table, **waiting[-1], end_time=end, heartbeat_duration={"nanos": 20_000_000}):
            if reply.HasField("data_change"):
                assert reply.data_change.done
                self.changes[reply.data_change.row_key].append([as_dict(chunk.mutation) for chunk in reply.data_change.chunks])
                waiting[-1] = resume(rows, reply.data_change.token)
            elif reply.HasField("heartbeat"):
                waiting[-1] = resume(rows, reply.heartbeat.continuation_token.token)
            elif reply.close_stream.status.code == OUT_OF_RANGE:
                waiting[-1:] = [resume(as_dict(token.partition), token.token) for token in reply.close_stream.continuation_tokens]
                self.splits += 1
                return
            else:
                self.requests.append(waiting.pop())
                return


def descendants(parents):
    listed = (line.split() for line in cluster.output("ps", "-e", "-o", "pid=,ppid=").splitlines())
    parent_of, found = {int(pid): int(parent) for pid, parent in listed}, []
    while parents := [pid for pid, parent in parent_of.items() if parent in parents]:
        found += parents
    return found


def update(table, *paths, **fields):
    return table.admin.update_table({"table": {"name": table.name, **fields}, "update_mask": {"paths": paths}}).result()


class Api(unittest.TestCase):
    def setUp(self):
        self.table = Table(servers[1], servers[0].create(next(NAMES), FAMILIES, change_stream_config=DAY).id)
        self.start = now()

    def changes(self):
        return dict(Follower(self.table.id, self.start).catch_up())

    def test_each_kind_of_write_is_reported_as_its_effect(self):
        column = {"delete_from_column": {"family_name": "f", "column_qualifier": b"x", "time_range": {"end_timestamp_micros": 2000}}}
        self.table.mutate(b"a", put("f:x", b"1"), column, add(3), put("g:y", b"2"))
        self.table.check_and_mutate(b"a", true_mutations=[put("g:y", b"yes")], false_mutations=[put("g:y", b"no")])
        self.table.check_and_mutate(b"absent", true_mutations=[put("g:y", b"yes")])
        self.assertEqual(self.table.mutate_rows([(b"a", [put("f:x", b"3"), put("missing:x", b"")]), (b"a", [{"delete_from_row": {}}])]), [5, 0])
        self.table.mutate(b"b", {"set_cell": {**put("f:x", b"4")["set_cell"], "timestamp_micros": -1}})
        stamp = next(self.table.cells())[3]
        cell = self.table.modify_row(b"b", "f:x", append_value=b"5")
        self.table.admin.drop_row_range({"name": self.table.name, "row_key_prefix": b"b"})
        self.assertEqual(self.changes(), {
            b"a": [[put("f:x", b"1"), column, add(3), put("g:y", b"2")], [put("g:y", b"yes")], [drop_family("g"), drop_family("s")]],
            b"b": [[put("f:x", b"4", stamp // 1000)], [put("f:x", b"45", cell.timestamp_micros // 1000)], [drop_family("f")]]})

    def test_times_are_inclusive_and_a_token_resumes_after_its_change(self):
        for key in b"a", b"b", b"c":
            self.table.mutate(key, put("f:x", key))
        *found, close = replies(self.table, start_time=self.start, end_time=now())
        self.assertEqual(json_format.MessageToDict(close), {"closeStream": {"status": {}}})
        a, b, _ = (reply.data_change for reply in found)
        self.assertEqual((a.type_, a.source_cluster_id, a.estimated_low_watermark), (1, "tusk", a.commit_timestamp))

        def keys(**request):
            return [reply.data_change.row_key for reply in replies(self.table, **request) if reply.HasField("data_change")]

        self.assertEqual(keys(start_time=b.commit_timestamp, end_time=b.commit_timestamp), [b"b"])
        self.assertEqual(keys(**resume(partition(), a.token), end_time=now()), [b"b", b"c"])
        self.assertEqual(keys(partition=partition(b"b", b"c"), start_time=self.start, end_time=now()), [b"b"])

    def test_heartbeats_advance_in_an_idle_table(self):
        first, second = (reply.heartbeat for reply in itertools.islice(replies(self.table, heartbeat_duration={"nanos": 50_000_000}), 2))
        self.assertLess(first.estimated_low_watermark.ToMicroseconds(), second.estimated_low_watermark.ToMicroseconds())
        self.assertEqual(as_dict(second.continuation_token.partition), partition())
        self.table.mutate(b"a", put("f:x", b"1"))
        self.assertEqual(next(replies(self.table, **resume(partition(), second.continuation_token.token))).data_change.row_key, b"a")

    def test_a_large_value_arrives_in_chunks(self):
        value = random.Random(1).randbytes(5 << 20 | 1)
        self.table.mutate(b"a", put("f:x", value), put("f:y", b"small"))
        parts = [reply.data_change for reply in replies(self.table, start_time=self.start, end_time=now()) if reply.HasField("data_change")]
        self.assertEqual([(part.type_, part.done, bool(part.token)) for part in parts], [(1, False, False)] + [(3, False, False)] * 4 + [(3, True, True)])
        *chunks, small = (chunk for part in parts for chunk in part.chunks)
        self.assertEqual([(c.chunk_info.chunked_value_size, c.chunk_info.chunked_value_offset, c.chunk_info.last_chunk) for c in chunks],
                         [(len(value), n << 20, n == 5) for n in range(6)])
        self.assertTrue(b"".join(chunk.mutation.set_cell.value for chunk in chunks) == value)
        self.assertEqual(as_dict(small), {"mutation": put("f:y", b"small")})

    def test_a_partition_of_several_tablets_is_closed_with_a_token_for_each(self):
        table = servers[0].create(next(NAMES), FAMILIES, (b"m",), change_stream_config=DAY)
        halves = [partition(b"", b"m"), partition(b"m")]
        self.assertEqual(partitions(table), halves)
        (reply,) = replies(table)
        close = reply.close_stream
        self.assertEqual((close.status.code, [as_dict(rows) for rows in close.new_partitions]), (OUT_OF_RANGE, halves))
        tokens = [as_dict(token) for token in close.continuation_tokens]
        self.assertEqual(list(replies(table, continuation_tokens={"tokens": tokens[::-1]})), [reply])
        with self.assertRaisesRegex(exceptions.InvalidArgument, "cover exactly"):
            list(replies(table, continuation_tokens={"tokens": tokens[:1]}))

    def test_bad_requests_are_refused(self):
        for message, request in [("start_time", {"start_time": {"seconds": self.start["seconds"] - 3600}}), ("start_time", {"start_time": {"seconds": 2**33}}),
                                 ("end_time", {"start_time": self.start, "end_time": {"seconds": 1}}), ("heartbeat_duration", {"heartbeat_duration": {}}),
                                 ("partition", {"partition": partition(b"b", b"a")}), ("no token", resume(partition(), "1.2.3"))]:
            with self.subTest(request), self.assertRaisesRegex(exceptions.InvalidArgument, message):
                list(replies(self.table, **request))
        for seconds in 86399, 7 * 86400 + 1:
            with self.assertRaisesRegex(exceptions.InvalidArgument, "1 to 7 days"):
                servers[0].create("other", {}, change_stream_config={"retention_period": {"seconds": seconds}})
        for error, paths in (exceptions.InvalidArgument, []), (exceptions.InvalidArgument, ["*"]), (exceptions.MethodNotImplemented, ["column_families"]):
            with self.assertRaisesRegex(error, "update_mask"):
                update(self.table, *paths)

    def test_a_token_outlasts_a_new_retention_but_not_a_new_stream(self):
        self.table.mutate(b"a", put("f:x", b"1"))
        position = resume(partition(), next(replies(self.table, start_time=self.start)).data_change.token)
        updated = update(self.table, "change_stream_config.retention_period", change_stream_config={"retention_period": {"seconds": 7 * 86400}})
        self.assertEqual(updated.change_stream_config.retention_period.days, 7)
        self.assertEqual(updated, self.table.admin.get_table({"name": self.table.name}))
        self.assertTrue(list(replies(self.table, **position, end_time=now()))[-1].HasField("close_stream"))
        self.assertNotIn("change_stream_config", update(self.table, "change_stream_config"))
        with self.assertRaisesRegex(exceptions.FailedPrecondition, "has no change stream"):
            partitions(self.table)
        self.table.mutate(b"b", put("f:x", b"unrecorded"))
        update(self.table, "change_stream_config", change_stream_config=DAY)
        with self.assertRaisesRegex(exceptions.FailedPrecondition, "disabled"):
            list(replies(self.table, **position))
        self.start = now()
        self.table.mutate(b"c", put("f:x", b"2"))
        self.assertEqual(self.changes(), {b"c": [[put("f:x", b"2")]]})

    def test_deletion_protection_keeps_the_table_and_its_families(self):
        table = servers[0].create(next(NAMES), FAMILIES, deletion_protection=True)
        self.assertTrue(table.admin.get_table({"name": table.name}).deletion_protection)
        for deletion in lambda: table.modify_families({"id": "f", "drop": True}), lambda: table.admin.delete_table({"name": table.name}):
            self.assertRaisesRegex(exceptions.FailedPrecondition, "deletion_protection", deletion)
        with contextlib.closing(happybase.Connection(f"{cluster.subnet}.1")) as hbase:
            self.assertRaisesRegex(Exception, "deletion_protection", hbase.delete_table, table.id, disable=True)
            self.assertTrue(hbase.is_table_enabled(table.id))
        update(table, "deletion_protection")
        table.admin.delete_table({"name": table.name})


class Streams(unittest.TestCase):
    """tests/system/tablets/mirror_table.cc is the stream."""

    def create(self, copy_families=FAMILIES):
        self.name = next(NAMES)
        self.table = servers[0].create(self.name, FAMILIES, change_stream_config=DAY)
        self.copy = servers[0].create(f"{self.name}-copy", copy_families, change_stream_config=DAY)
        self.counts = servers[0].create(f"{self.name}-counts", FAMILIES, (b"4",))

    def mirror(self, *words):
        return [BIN / "mirror_table", self.name, "--name", self.name, *words]

    def await_counts(self, expected):
        def counted():
            return {cell[0]: number(cell[4]) for cell in self.counts.cells()}

        wait_until(lambda: sum(counted().values()) >= sum(expected.values()), "the counts of all changes", retry_on=UNKNOWN)
        self.assertEqual(counted(), expected)

    @contextlib.contextmanager
    def running(self, *words):
        process = cluster.spawn(*self.mirror("--local", *words), log=cluster.scratch / f"{self.name}.log")
        try:
            yield
        finally:
            process.kill()
            process.wait()

    def stopped(self, *words):
        return cluster.expect(*self.mirror("--local", *words), code=1).stderr

    def test_a_stream_stops_at_what_it_cannot_do_exactly_once(self):
        self.create({"f": {}})
        self.table.mutate_rows([(b"a", [put("f:x", b"1")]), (b"b", [put("g:x", b"2")]), (b"c", [put("f:x", b"3")])])
        self.assertIn('has no family "g"', self.stopped())
        self.copy.modify_families({"id": "g", "create": {}})
        with self.running():
            self.await_counts({b"a": 1, b"b": 1, b"c": 1})
        self.assertEqual(self.copy.values(), "1 2 3")
        self.table.mutate_rows([(b"d", [add(1)]), (b"e", [put("f:x", b"4")])])
        with self.running("--skip-bad-records", "1"):
            wait_until(lambda: self.copy.values() == "1 2 3 4", "the record after the bad one")
        self.assertIn("option splits", self.stopped("--skip-bad-records", "1", "--split", "m"))
        update(self.table, "change_stream_config")
        self.assertIn("has no change stream", self.stopped())
        update(self.table, "change_stream_config", change_stream_config=DAY)
        self.assertIn("not in the present change stream", self.stopped("--skip-bad-records", "1"))

    def test_only_new_leaves_out_earlier_changes(self):
        self.create()
        self.table.mutate(b"old", put("f:x", b"1"))
        with self.running("--only-new"):
            wait_until(lambda: self.table.mutate(b"new", put("f:x", b"2")) or self.copy.values(), "a copied change")
        self.assertEqual(self.copy.values(), "2")

    def test_a_missing_table_is_refused_at_submission(self):
        self.name = next(NAMES)
        servers[0].create(self.name, FAMILIES, change_stream_config=DAY)
        self.assertRegex(cluster.expect(*self.mirror(), code=1).stderr, f"{self.name}-copy.* does not exist")

    def kill_task(self, number):
        """Task 0 drives the others."""
        trackers = [process["pid"] for name, process in cluster.processes().items() if name.endswith("/tasktracker")]
        for pid in descendants(trackers):
            with contextlib.suppress(OSError):
                if pathlib.Path(f"/proc/{pid}/comm").read_text() == f"map {number}\n":
                    os.kill(pid, signal.SIGKILL)
                    return True
        return False

    def write(self, writer, rng, stop, attempts):
        """Each writer has rows of its own, so the order of a row's changes is known. `attempts` gets them, and whether they were acknowledged."""
        keys, tables = [b"%02x/%d" % (n, writer) for n in range(0, 256, 2)], [Table(server, self.name) for server in servers]
        for step in itertools.count():
            if stop.wait(0.02):
                return
            entries = [(key, rng.choice([[], [], [drop_family("f")]]) + [put("f:x", b"%d/" % step + rng.randbytes(300), step % 2 + 1), add(1)]) for key in rng.sample(keys, 6)]
            codes = [14] * len(entries)
            with contextlib.suppress(*UNKNOWN):
                codes = rng.choice(tables).mutate_rows(entries)
            for (key, mutations), code in zip(entries, codes, strict=True):
                assert code in (0, 14), code
                attempts[key].append((mutations, code == 0))

    def test_each_change_arrives_once_whatever_is_killed(self):
        rng, stop, attempts = seeded_random("changes"), threading.Event(), collections.defaultdict(list)
        self.create()
        start = now()
        follower = Follower(self.name, start)
        cluster.output(*self.mirror("--parallelism", "2", "--split", "55"))

        def progress():
            return sum(number(cell[4]) for cell in self.counts.cells())

        def follow(own):
            while not stop.wait(0.2):
                follower.catch_up(own)

        with ThreadPoolExecutor(3) as pool:
            work = [pool.submit(self.write, n, random.Random(rng.random()), stop, attempts) for n in range(2)] + [pool.submit(follow, random.Random(rng.random()))]
            try:
                faults = [fault for _ in range(KILLS) for fault in rng.sample(["driver", "server", "task", "move"], 4)][:min(KILLS, 100)]
                for fault in [*faults, None]:
                    before = wait_until(lambda: progress() + 1, "a count", retry_on=UNKNOWN)
                    wait_until(lambda before=before: progress() > before, "the stream's progress", retry_on=UNKNOWN)
                    server = f"node{rng.randint(1, NODES)}/tabletserver"
                    print(fault, server, flush=True)
                    if fault == "server":
                        cluster.kill(server)
                        cluster.restart("down")
                    elif fault == "move":
                        cluster.restart(server)
                    elif fault:
                        wait_until(lambda fault=fault: self.kill_task(0 if fault == "driver" else 1), f"the {fault}")
                wait_until(lambda: follower.splits and sum(t["table"] == self.copy.id for n in range(NODES) for t in status_of(cluster, n + 1)["tablets"]) > 1,
                           "splits of both tables", retry_on=(OSError,))
            finally:
                stop.set()
        for future in work:
            future.result()

        changes = follower.catch_up()
        for key, attempted in attempts.items():
            found = changes.get(key, [])
            certain = [mutations for mutations, is_acknowledged in attempted if is_acknowledged]
            self.assertEqual([change for change in found if change in certain], certain, key)
            self.assertEqual(sum(mutations in found for mutations, _ in attempted), len(found), key)
        expected = {key: len(found) for key, found in changes.items()}
        self.assertEqual({cell[0]: number(cell[4]) for cell in self.table.cells() if cell[1] == "s"}, expected)
        self.await_counts(expected)
        cluster.tusk("stream", "stop", self.name)
        self.await_counts(expected)
        self.assertTrue(Follower(self.copy.id, start).catch_up() == changes, "the copy has had other changes")
        self.assertTrue(list(self.copy.cells()) == list(self.table.cells()), "the copy has other cells")
        print(f"{len(faults)} faults, {sum(expected.values())} changes, {follower.splits} partitions divided")
