"""Runs Python programs on a cluster: kills, changed programs, bad records, and the connectors that need no Kafka."""

import contextlib
import gzip
import http.server
import json
import os
import signal
import subprocess
import sys
import threading
import unittest
from pathlib import Path

import ledger
import pytest
from local_cluster import BIN, ROOT, LocalCluster, seeded_random, set_flags
from memory_test import HERE, example_of_manual, peer_results
from postgres_server import PostgresServer
from waiting import wait_until

HEADER = """
from tusk.common import *
from tusk.datastream import *
from tusk.datastream.connectors.file_system import *
from tusk.datastream.connectors.http import *
from tusk.datastream.connectors.table import *
env = StreamExecutionEnvironment.get_execution_environment()
def lines(path, *format): return env.from_source(FileSource.for_record_stream_format(StreamFormat.text_line_format(*format), path).build(),
                                                 WatermarkStrategy.no_watermarks(), "lines")
def files(path): return FileSink.for_row_format(path, Encoder.simple_string_encoder()).build()
"""
WINDOWS = """
from tusk.common.watermark_strategy import TimestampAssigner
from tusk.datastream.window import TumblingEventTimeWindows
class LineAsTime(TimestampAssigner):
    def extract_timestamp(self, line, previous): return int(line)
times = WatermarkStrategy.for_monotonous_timestamps().with_timestamp_assigner(LineAsTime())
def count_by_tens(stream, path):
    windows = stream.map(lambda line: (int(line) // 10, 1)).key_by(lambda pair: pair[0]).window(TumblingEventTimeWindows.of(Time.milliseconds(10)))
    windows.reduce(lambda a, b: (a[0], a[1] + b[1])).map(str).sink_to(files(path))
"""
OPEN_FILE = """
import fsspec, sys
with fsspec.filesystem("dfs").open(sys.argv[1], "wb") as file:
    for line in sys.stdin.buffer:
        file.write(line)
        file.flush()
"""
# The tests replace sys.executable by an interpreter without fsspec.
PYTHON_WITH_FSSPEC = sys.executable
cluster: LocalCluster


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(LocalCluster(*set_flags({"dfs.replication": "1", "mapreduce.map_slots": "3"}), nodes=1))


def run(*words, **options):
    return cluster.expect(sys.executable, "-m", "tusk.run", *words, **options)


def script(name, text):
    (cluster.scratch / f"{name}.py").write_text(text)
    return f"{name}.py"


def program(name, body):
    return script(name, f"{HEADER}{body}\nenv.execute()\n")


def lines_in(directory):
    return sorted(cluster.run("tusk", "dfs", "-cat", f"{directory}/*").stdout.splitlines())


def put(path, data):
    (cluster.scratch / "upload").write_bytes(data)
    cluster.tusk("dfs", "-mkdir", "-p", os.path.dirname(path))
    cluster.tusk("dfs", "-put", "upload", path)


def figure(stream, name):
    return (json.loads(cluster.tusk("stream", "status", stream, "--json"))["driver"] or {}).get(name)


def open_file(path):
    """Returns a process that keeps the file open, and flushes each line of its input."""
    return subprocess.Popen([PYTHON_WITH_FSSPEC, "-c", OPEN_FILE, path], stdin=subprocess.PIPE, bufsize=0, env=cluster.environment())


def append_and_wait(stream, path, data, records):
    cluster.tusk("dfs", "-appendToFile", "-", path, stdin=data)
    wait_until(lambda: figure(stream, "records") == records, f"{records} records")


def workers():
    """Returns the Python workers of this cluster, each with its task."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            words, stat = Path(f"/proc/{pid}/cmdline").read_bytes(), Path(f"/proc/{pid}/stat").read_text()
        except OSError:
            continue
        if bytes(cluster.directory) in words and b"\0serve\0" in words:
            found.append((int(pid), int(stat.rpartition(")")[2].split()[1])))
    return sorted(found)


class Addresses(unittest.TestCase):
    def test_sources_and_sinks_take_a_uri_only_of_this_cluster(self) -> None:
        put("/uri/in/a", b"one\n")
        here = f"hdfs://{cluster.setting('dfs.namenode_address')}"
        run("--local", program("uri", f"lines('{here}/uri/in').sink_to(files('{here}/uri/out'))"))
        self.assertEqual(lines_in("/uri/out"), ["one"])
        refused = run("--local", program("foreign", f"lines('/uri/in').sink_to(files('hdfs://{cluster.subnet}.1:1/uri/other'))"), code=1)
        self.assertIn("another cluster", refused.stderr)
        self.assertEqual(lines_in("/uri/other"), [])


@pytest.mark.ci
class Kills(unittest.TestCase):
    def test_results_are_exactly_once_through_kills_and_rescaling(self):
        chance, count = seeded_random("kills"), 0

        def append(more):
            nonlocal count
            cluster.tusk("dfs", "-appendToFile", "-", "/ledger/in/numbers", stdin="".join(f"{number}\n" for number in range(count, count + more)))
            count += more

        def wait_for_results():
            expected = ledger.expected(count)
            wait_until(lambda: len(lines_in("/ledger/out")) >= len(expected), f"the results of {count} numbers", interval=0.05)
            self.assertEqual(lines_in("/ledger/out"), expected)

        put("/ledger/in/numbers", b"")
        run("--detached", "--parallelism", "2", "--checkpoint-interval", "1", "--restart-attempts", "100", HERE / "ledger.py")
        self.addCleanup(cluster.run, "tusk", "stream", "cancel", "ledger")
        append(30)
        wait_for_results()
        for kill in range(int(os.environ.get("TUSK_TEST_KILLS", "3"))):
            append(chance.randrange(1, 600))
            if kill % 5 == 2:
                cluster.tusk("stream", "restart", "ledger", "--parallelism", str((1, 3, 2)[kill // 5 % 3]))
            else:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(chance.choice(wait_until(workers, "a Python worker"))[kill % 2], signal.SIGKILL)
            append(chance.randrange(1, 50))
            wait_for_results()


class Programs(unittest.TestCase):
    def test_the_exercises_give_the_results_of_pyflink_and_a_changed_program_is_refused(self):
        results = {"RESULTS": "/exercises"}
        run("--parallelism", "2", HERE / "exercises.py", env=results)
        self.assertEqual(lines_in("/exercises"), peer_results("exercises"))
        script("connectors", (HERE / "connectors.py").read_text())
        source = (HERE / "exercises.py").read_text()
        for old, new, reason in [('"tips", Types.LONG()', '"tips", Types.DOUBLE()', "is stored as ListState[int]"),
                                 ('"first"', '"earliest"', 'no longer has the state "first"'),
                                 ("Time.minutes(18)", "Time.minutes(19)", "gap=1140000"),
                                 ("random.Random(1)", "random.Random(2)", "a collection of")]:
            self.assertIn(reason, run("--keep-state", script("exercises", source.replace(old, new)), code=1, env=results).stderr)

    def test_state_is_kept_when_states_and_steps_are_added_and_dropped_on_request(self):
        body = '''
from tusk.datastream.state import *
class Count(KeyedProcessFunction):
    def open(self, context):
        self.states = [context.get_state(ValueStateDescriptor(name, getattr(Types, kind)())) for name, kind in {states}]
    def process_element(self, value, ctx):
        for state in self.states:
            state.update((state.value() or 0) + 1)
        yield " ".join([value, *(str(state.value()) for state in self.states)])
source = FileSource.for_record_stream_format(StreamFormat.text_line_format(), "/changed/in").follow().build()
env.from_source(source, WatermarkStrategy.no_watermarks(), "in"){steps}.key_by(len).process(Count()).sink_to(files("/changed/out"))'''
        versions = [("a", [("old", "INT")], "", []), ("b", [("new", "INT"), ("old", "LONG")], ".map(str.upper)", []),
                    ("c", [("new", "INT"), ("old", "DOUBLE")], "", ["--allow-non-restored-state"])]
        for number, (line, states, steps, flags) in enumerate(versions, 1):
            put(f"/changed/in/{line}", f"{line}\n".encode())
            run("--detached", *flags, program("changed", body.format(states=states, steps=steps)))
            wait_until(lambda number=number: len(lines_in("/changed/out")) >= number, "a result")
            cluster.tusk("stream", "stop", "changed")
        self.assertEqual(lines_in("/changed/out"), ["B 1 2", "a 1", "c 2 1"])

    def test_time_goes_on_after_a_source_has_ended(self):
        body = WINDOWS + '''
live = FileSource.for_record_stream_format(StreamFormat.text_line_format(), "/paused/live"){mode}.build()
count_by_tens(lines("/paused/history").assign_timestamps_and_watermarks(times).union(env.from_source(live, times, "live")), "/paused/out")'''
        put("/paused/history/a", b"1\n2\n11\n")
        put("/paused/live/a", b"12\n")
        # The first program reads both directories to their end, which leaves its watermark at the end of time.
        run("--parallelism", "2", program("paused", body.format(mode="")))
        run("--detached", "--parallelism", "2", program("paused", body.format(mode=".follow()")))
        expected = ["(0, 2)", "(1, 2)"]
        for name, data, counts in [("b", b"51\n52\n99\n", ["(5, 2)"]), ("c", b"99\n120\n", ["(9, 2)"])]:
            put(f"/paused/live/{name}", data)
            expected += counts
            wait_until(lambda expected=expected: lines_in("/paused/out") == expected, f"the windows that the file {name} closes")
        self.assertIn("has repaired it", cluster.tusk("stream", "status", "paused"))
        cluster.tusk("stream", "stop", "paused")

    def test_the_windows_of_a_history_close_when_the_live_source_is_idle(self):
        body = WINDOWS + '''
live = FileSource.for_record_stream_format(StreamFormat.text_line_format(), "/idle/live").follow().build()
live = env.from_source(live, times.with_idleness(Duration.of_seconds(1)), "live")
count_by_tens(lines("/idle/history").assign_timestamps_and_watermarks(times).union(live), "/idle/out")'''
        put("/idle/history/a", b"1\n2\n11\n35\n")
        run("--detached", "--parallelism", "2", program("idle", body))
        wait_until(lambda: lines_in("/idle/out") == ["(0, 2)", "(1, 1)"], "the windows that the history has passed")
        put("/idle/live/a", b"36\n99\n")
        wait_until(lambda: lines_in("/idle/out") == ["(0, 2)", "(1, 1)", "(3, 2)"], "the window of both sources")
        cluster.tusk("stream", "restart", "idle")
        wait_until(lambda: "nothing is stuck" in cluster.run("tusk", "stream", "why-stuck", "idle").stdout, "the restart")
        self.assertNotRegex(cluster.tusk("stream", "why-stuck", "idle"), "ended it|failed")
        cluster.tusk("stream", "stop", "idle")

    def test_each_batch_of_a_union_is_the_same_in_a_replay(self):
        body = WINDOWS + '''
def followed(name): return env.from_source(FileSource.for_record_stream_format(StreamFormat.text_line_format(), f"/again/{name}").follow().build(), times, name)
count_by_tens(followed("left").union(followed("right")), "/again/out")'''
        put("/again/left/a", b"1\n50\n")
        cluster.tusk("dfs", "-mkdir", "/again/right")
        run("--detached", "--parallelism", "1", program("again", body))
        self.addCleanup(cluster.run, "tusk", "stream", "cancel", "again")
        append_and_wait("again", "/again/right/a", "20\n", 3)
        # This file is behind the watermark that its source has already had.
        slow = self.enterContext(open_file("/again/left/slow"))
        slow.stdin.write(b"21\n")
        wait_until(lambda: figure("again", "records") == 4, "the slow file's record")
        append_and_wait("again", "/again/right/a", "45\n", 5)
        for batch in range(1, figure("again", "batch") + 1):
            self.assertIn("output and state are the same", cluster.tusk("stream", "replay", "again", str(batch)))

    def test_a_file_that_began_under_one_task_holds_the_watermark_after_a_rescaling(self):
        body = WINDOWS + '''
live = FileSource.for_record_stream_format(StreamFormat.text_line_format(), "/{name}/in").follow().build()
count_by_tens(env.from_source(live, times, "live"), "/{name}/out")'''
        # A file's inode chooses its task, so the two files have different tasks in only some of the rounds.
        for name in ("scaled1", "scaled2", "scaled3"):
            put(f"/{name}/in/fast", b"1\n")
            run("--detached", "--parallelism", "3", program(name, body.format(name=name)))
            self.addCleanup(cluster.run, "tusk", "stream", "cancel", name)
            append_and_wait(name, f"/{name}/in/fast", "50\n", 2)
            wait_until(lambda name=name: lines_in(f"/{name}/out") == ["(0, 1)"], "the first window")
            cluster.tusk("stream", "restart", name, "--parallelism", "1")
            with open_file(f"/{name}/in/slow") as slow:
                slow.stdin.write(b"10\n")
                wait_until(lambda name=name: figure(name, "records") == 3, "the slow file's first record")
                cluster.tusk("stream", "restart", name, "--parallelism", "3")
                append_and_wait(name, f"/{name}/in/fast", "200\n", 4)
                slow.stdin.write(b"60\n200\n")
            wait_until(lambda name=name: figure(name, "records") == 6, "all records")
            self.assertEqual(figure(name, "late_records"), 1)
            wait_until(lambda name=name: lines_in(f"/{name}/out") == ["(0, 1)", "(5, 1)", "(6, 1)"], "the window of the slow file")
            cluster.tusk("stream", "stop", name)

    def test_a_bounded_program_that_keeps_its_state_gives_new_records_their_windows(self):
        nightly = program("nightly", WINDOWS + 'count_by_tens(lines("/nightly/in").assign_timestamps_and_watermarks(times), "/nightly/out")')
        for name, data, tasks in [("a", b"1\n2\n11\n", "1"), ("b", b"12\n13\n25\n", "1"), ("c", b"41\n", "2")]:
            put(f"/nightly/in/{name}", data)
            self.assertNotIn("warning", run("--keep-state", "--parallelism", tasks, nightly).stderr)
        self.assertEqual(lines_in("/nightly/out"), ["(0, 2)", "(1, 1)", "(1, 2)", "(2, 1)", "(4, 1)"])

    def test_a_bad_record_stops_the_stream_with_its_traceback_or_is_set_aside(self):
        put("/bad/in/numbers", b"1\nx\n3\n")
        bad = program("bad", 'lines("/bad/in").map(lambda line: int(line)).sink_to(files("/bad/out"))')
        self.assertRegex(run("--restart-attempts", "1", bad, code=1).stderr, r"(?s)on the record 'x'.*bad.py.*int\(line\).*ValueError")
        run("--restart-attempts", "1", "--skip-bad-records", "1", bad)
        self.assertEqual(lines_in("/bad/out"), ["1", "3"])

    def test_log_alerts_gives_the_results_of_the_program_in_cpp(self):
        events = cluster.output(BIN / "log_events", "3000", "0", "1700000000000", "100").splitlines(keepends=True)
        put("/events/1", "".join([*events, events[0]]).encode())
        cluster.expect(BIN / "log_alerts", "/events", "/cpp", "--once", "--local", "--name", "cpp")
        run("--local", ROOT / "python/examples/log_alerts.py", "/events", "/python", "--once")
        for kind in ("alerts", "minutes", "counts", "late", "rejected"):
            # The two JSON parsers word their reasons differently.
            cpp, python = (sorted(json.dumps(json.loads(line) | {"reason": ""}, sort_keys=True) for line in lines_in(f"/{language}/{kind}"))
                           for language in ("cpp", "python"))
            self.assertTrue(cpp, kind)
            self.assertEqual(python, cpp, kind)


class Connectors(unittest.TestCase):
    def test_files_are_decompressed_and_converted(self):
        put("/encoded/a.gz", gzip.compress("née\n".encode("latin-1")))
        self.assertEqual(run(program("encoded", 'lines("/encoded", "ISO-8859-1").print()')).stdout, "née\n")

    def test_rows_go_from_a_change_feed_to_an_upserted_table(self):
        columns = "(id bigint, name text, price numeric(8, 2), at timestamp, weight float8, sold boolean)"
        cluster.csv_rows(f"CREATE TABLE items {columns} WITH (delta.enableChangeDataFeed = true)")
        cluster.csv_rows(f"CREATE TABLE copies {columns}")
        cluster.csv_rows("""INSERT INTO items VALUES (1, 'a,"b"', 1.50, '2026-01-02 03:04:05.678', 0.1, true), (2, '', NULL, NULL, 'NaN', NULL),
                            (3, NULL, 0, '1969-12-31', -1e300, false)""")
        run("--detached", program("copy_items", '''
row = Types.ROW_NAMED(["id", "name", "price", "at", "weight", "sold"],
                      [Types.LONG(), Types.STRING(), Types.BIG_DEC(), Types.SQL_TIMESTAMP(), Types.DOUBLE(), Types.BOOLEAN()])
changes = env.from_source(TableSource("items", row, change_feed=True), WatermarkStrategy.no_watermarks(), "items")
changes.sink_to(TableSink("copies", row.get_field_names(), upsert_key=["id"]))'''))
        self.addCleanup(cluster.run, "tusk", "stream", "cancel", "copy_items")
        for statement in ("SELECT 1", "UPDATE items SET price = price + 1 WHERE id = 1", "DELETE FROM items WHERE id = 3"):
            cluster.csv_rows(statement)
            rows = cluster.csv_rows("SELECT *, name IS NULL FROM items ORDER BY id")
            wait_until(lambda rows=rows: cluster.csv_rows("SELECT *, name IS NULL FROM copies ORDER BY id") == rows, f"the copy after {statement}")
        refused = run(program("no_column", 'env.from_collection([1]).sink_to(TableSink("copies", ["colour"]))'), code=1)
        self.assertIn("colour", refused.stderr)

    def test_rows_that_a_table_refuses_become_bad_records(self):
        cluster.csv_rows("CREATE TABLE small (n smallint CHECK (n <> 4), note text, data bytea, span interval)")
        job = program("small", '''
import datetime
rows = [(n, "two\\nlines", bytearray(b"x"), datetime.timedelta(seconds=-1.5)) for n in (1, 32768, 3, 4, 5)]
env.from_collection(rows).sink_to(TableSink("small", ["n", "note", "data", "span"]))''')
        refused = run("--local", "--restart-attempts", "1", job, code=1)
        self.assertRegex(refused.stderr, "(?s)out of range.*--skip-bad-records|--skip-bad-records.*out of range")
        run("--local", "--skip-bad-records", "2", job)
        self.assertEqual(cluster.csv_rows("SELECT n, data, extract(epoch FROM span)::float8 FROM small ORDER BY n"), [rf"{n},\x78,-1.5" for n in (1, 3, 5)])

    def test_an_upsert_key_is_compared_by_its_value(self):
        cluster.csv_rows("CREATE TABLE spelled (j jsonb, i interval, n integer)")
        cluster.csv_rows("""INSERT INTO spelled VALUES ('{"a": 1.00}', '1440 minutes', 0)""")
        run("--local", program("spelled", '''
rows = [({"a": 1}, "1 day", 1), ({"a": 1.0}, "24 hours", 2), ({"a": 2}, "1 day", 3)]
env.from_collection(rows).sink_to(TableSink("spelled", ["j", "i", "n"], upsert_key=["j", "i"]))'''))
        self.assertEqual(cluster.csv_rows("SELECT n FROM spelled ORDER BY n"), ["2", "3"])

    def test_a_deletion_in_postgresql_rounds_its_key_as_the_column_does(self):
        with PostgresServer(f"{cluster.subnet}.250") as server:
            server.query("CREATE TABLE rounded (n numeric(3, 1), s varchar(1), PRIMARY KEY (n, s)); GRANT ALL ON rounded TO writer; "
                         "INSERT INTO rounded VALUES (1.04, 'a'), (2, 'b')")
            run("--local", program("rounded", f'''
from tusk.datastream.connectors.postgres import PostgresSink
rows = [Row.of_kind(RowKind.DELETE, 1.04, "a"), Row.of_kind(RowKind.DELETE, 2, "bb")]
env.from_collection(rows).sink_to(PostgresSink("{server.connection}", "rounded", ["n", "s"], upsert_key=["n", "s"]))'''))
            self.assertEqual(server.query("TABLE rounded"), ["2.0|b"])

    def test_records_are_posted_with_headers(self):
        received = {}

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                received[self.headers["Idempotency-Key"]] = self.headers["X-Team"], self.rfile.read(int(self.headers["Content-Length"]))
                self.send_response(204)
                self.end_headers()

            def log_message(self, *arguments):
                pass

        with http.server.HTTPServer((f"{cluster.subnet}.250", 0), Handler) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            self.addCleanup(server.shutdown)
            url = f"http://{cluster.subnet}.250:{server.server_port}/alerts"
            run("--local", program("posted", f'env.from_collection(["a\\nb", ""]).sink_to(HttpSink("{url}", headers={{"X-Team": "ops"}}))'))
        self.assertEqual(list(received.values()), [("ops", b"a\nb"), ("ops", b"")])

    def test_the_example_of_the_manual_keeps_a_table_of_totals(self):
        for statement in ("CREATE TABLE sales (item text, amount bigint)", "CREATE TABLE totals (item text, amount bigint)",
                          "INSERT INTO sales VALUES ('a', 1), ('b', 2), ('a', 4)"):
            cluster.csv_rows(statement)
        run("--detached", script("totals", example_of_manual(2)))
        self.addCleanup(cluster.run, "tusk", "stream", "cancel", "totals")
        wait_until(lambda: cluster.csv_rows("SELECT * FROM totals ORDER BY item") == ["a,5", "b,2"], "the totals")

    def test_rows_are_upserted_and_deleted_in_postgresql(self):
        with PostgresServer(f"{cluster.subnet}.250") as server:
            server.query("CREATE TABLE notes (name text PRIMARY KEY, tags jsonb, data bytea); GRANT ALL ON notes TO writer")
            run("--local", program("notes", f'''
from tusk.datastream.connectors.postgres import PostgresSink
rows = [("a", None, None), ("b", [], b""), {{"name": "a", "tags": {{"x": ['"']}}, "data": bytes(2)}}, Row.of_kind(RowKind.DELETE, "b", None, None)]
env.from_collection(rows).sink_to(PostgresSink("{server.connection}", "notes", ["name", "tags", "data"], upsert_key=["name"]))'''))
            self.assertEqual(server.query("TABLE notes"), [r'a|{"x": ["\""]}|\x0000'])
