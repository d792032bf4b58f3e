"""SQL, ingest and streams delete only what is proven unneeded, and recover from a full quota and from a failed engine."""
import ctypes
import getpass
import http.server
import json
import threading
import unittest
import urllib.request

import pytest
from local_cluster import BIN, LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci

ADMIN = getpass.getuser()
PUBLIC = "/user/tusk/warehouse/public"
cluster: LocalCluster


def setUpModule():
    global cluster
    # The warehouse has a doubled slash on purpose. With the long interval, only readers flush ingested rows.
    cluster = LocalCluster("--ingest", "--set", "sql.warehouse=/user/tusk//warehouse", "--set", "ingest.move_interval=1h",
                           "--set", "dfs.trash_interval=1h", nodes=1)
    unittest.enterModuleContext(cluster)


def sql(*statements, user=ADMIN):
    return cluster.sql(user, *statements)


def error_of(*statements, user=ADMIN):
    done = cluster.psql(user, *statements)
    assert done.returncode != 0, f"{statements} succeeded: {done.stdout}"
    return done.stderr


def age(*patterns):
    cluster.tusk("dfs", "-touch", "-m", "-t", "20200101:000000", *patterns)


def put(path):
    cluster.tusk("dfs", "-put", "-", path, stdin="x\n")


def exists(path):
    return cluster.run("tusk", "dfs", "-test", "-e", path).returncode == 0


class Vacuum(unittest.TestCase):
    def test_keeps_live_files_and_deletes_orphans_however_the_location_is_written(self):
        sql("CREATE TABLE sales (id int) WITH (location = 'dfs:///lake//sales/')", "INSERT INTO sales VALUES (1), (2)")
        # An earlier release stored the location as it was written.
        cluster.tusk("dfs", "-put", "-", f"{PUBLIC}/old_sales", stdin=json.dumps({"kind": "table", "location": "/lake//sales"}))
        for table in ("sales", "old_sales"):
            put("/lake/sales/orphan.parquet")
            age("/lake/sales/*.parquet")
            self.assertEqual(sql(f"VACUUM {table}", f"SELECT sum(id) FROM {table}"), "3")
            self.assertFalse(exists("/lake/sales/orphan.parquet"))

    def test_obeys_a_retention_period_that_was_set_in_sql(self):
        sql("CREATE TABLE at_creation (id int) WITH (delta.deletedFileRetentionDuration = 'interval 5000 weeks')",
            "CREATE TABLE altered (id int)", """ALTER TABLE altered SET ("delta.deletedFileRetentionDuration" = 'interval 5000 weeks')""")
        for table in ("at_creation", "altered"):
            # Other engines know the property only by the spelling of Delta's specification.
            self.assertIn('"delta.deletedFileRetentionDuration":"interval 5000 weeks"', cluster.tusk("dfs", "-cat", f"{PUBLIC}/{table}/_delta_log/*.json"))
            orphan = f"{PUBLIC}/{table}/orphan.parquet"
            put(orphan)
            age(orphan)
            sql(f"VACUUM {table}")
            self.assertTrue(exists(orphan))
            sql(f"ALTER TABLE {table} RESET (delta.deletedFileRetentionDuration)", f"VACUUM {table}")
            self.assertFalse(exists(orphan))
        self.assertIn("22023", error_of("ALTER TABLE altered SET (delta.logRetentionDuration = 'a while')"))
        self.assertIn("0A000", error_of("ALTER TABLE altered SET (delta.enableRowTracking = true)"))

    def test_keeps_the_files_of_tables_in_subdirectories(self):
        sql("CREATE TABLE parent (id int) WITH (location = 'dfs:///lake/parent')",
            "CREATE TABLE child WITH (location = 'dfs:///lake/parent/child') AS SELECT 7 AS id",
            "COPY child TO 'dfs:///lake/parent/export/a.parquet'")
        age("/lake/parent/*/*.parquet")
        self.assertEqual(sql("VACUUM parent", "SELECT id FROM child", "SELECT id FROM 'dfs:///lake/parent/export/a.parquet'"), "7\n7")

    def test_a_table_is_not_created_among_other_files(self):
        sql("COPY (SELECT 1 AS id) TO 'dfs:///lake/taken/a.parquet'")
        self.assertIn("not empty", error_of("CREATE TABLE taken WITH (location = 'dfs:///lake/taken') AS SELECT 2 AS id"))

    def test_keeps_a_sequence_that_was_not_used_for_a_week(self):
        sql("CREATE SEQUENCE numbers", "SELECT nextval('numbers')")
        age("/user/tusk/warehouse/.sequence-*")
        self.assertEqual(sql("VACUUM", "SELECT nextval('numbers')"), "2")


class Drop(unittest.TestCase):
    def test_refuses_to_delete_a_table_that_is_stored_inside_the_dropped_one(self):
        sql("CREATE SCHEMA s", "CREATE TABLE s.host (id int)",
            "CREATE TABLE guest WITH (location = 'dfs:///user/tusk/warehouse/s/host/guest') AS SELECT 7 AS id")
        for statement in ("DROP TABLE s.host", "DROP SCHEMA s CASCADE", "ALTER TABLE s.host RENAME TO other", "ALTER TABLE s.host SET SCHEMA public",
                          "ALTER SCHEMA s RENAME TO other"):
            self.assertIn("table public.guest has the location", error_of(statement))
        self.assertEqual(sql("SELECT id FROM guest", "DROP TABLE s.host, guest", "DROP SCHEMA s"), "7")

    def test_refuses_to_delete_a_directory_that_another_table_shares(self):
        sql("CREATE TABLE shared AS SELECT 7 AS id", f"CREATE TABLE second_name () WITH (location = 'dfs://{PUBLIC}/shared')")
        self.assertIn("table public.second_name has the location", error_of("DROP TABLE shared"))
        self.assertEqual(sql("DROP TABLE second_name", "SELECT id FROM shared", "DROP TABLE shared"), "7")

    def test_a_stray_file_hides_no_table(self):
        sql("CREATE SCHEMA stray", "CREATE TABLE stray.host (id int)",
            "CREATE TABLE stray.guest WITH (location = 'dfs:///user/tusk/warehouse/stray/host/guest') AS SELECT 7 AS id")
        put("/user/tusk/warehouse/stray/README.txt")
        self.addCleanup(cluster.tusk, "dfs", "-rm", "/user/tusk/warehouse/stray/README.txt")
        self.assertEqual(sql("SELECT table_name FROM information_schema.tables WHERE table_schema = 'stray' ORDER BY 1"), "guest\nhost")
        self.assertIn("table stray.guest has the location", error_of("DROP TABLE stray.host"))

    def test_a_table_and_its_sequence_come_back_from_the_trash(self):
        sql("CREATE TABLE tickets (id serial, note text)", "INSERT INTO tickets (note) VALUES ('a')", "DROP TABLE tickets")
        for name in ("tickets", "tickets_id_seq"):
            cluster.tusk("dfs", "-mv", f"/user/{ADMIN}/.Trash/Current{PUBLIC}/.transaction-*-{name}", f"{PUBLIC}/{name}")
        self.assertEqual(sql("INSERT INTO tickets (note) VALUES ('b')", "SELECT count(DISTINCT id) FROM tickets"), "2")


class FullQuota(unittest.TestCase):
    def ingest(self, table, *ids):
        cluster.tusk("ingest", "load", table, "-", stdin="".join(f'{{"id": {n}}}\n' for n in ids))

    def fill(self, table, columns="", quota="-setQuota"):
        """Leaves rows 1 to 1000 in Parquet and the row 1001 in the row log, under a full quota."""
        sql(f"CREATE TABLE {table} (id bigint{columns})")
        self.ingest(table, *range(1, 1001))
        self.assertEqual(sql(f"SELECT count(*) FROM {table}"), "1000")
        self.ingest(table, 1001)
        directories, files = cluster.tusk("dfs", "-count", f"{PUBLIC}/{table}").split()[:2]
        cluster.tusk("dfsadmin", quota, str(int(directories) + int(files)), f"{PUBLIC}/{table}")

    def test_every_acknowledged_row_is_read_and_later_flushed_once(self):
        for table, quota in (("names", "-setQuota"), ("space", "-setSpaceQuota")):
            self.fill(table, ", note text DEFAULT 'none', span interval", quota)
            for query in (f"SELECT count(*) FROM {table} WHERE note = 'none' AND span IS NULL",
                          f"SELECT count(*) FROM {table} a JOIN {table} b USING (id)", f"SELECT max(id) FROM 'dfs://{PUBLIC}/{table}'"):
                self.assertEqual(sql(query), "1001", query)
            self.assertEqual(sql("SET tusk.mode = batch", f"SELECT count(*) FROM {table}"), "1001")
            self.assertIn("53100", error_of(f"DELETE FROM {table} WHERE id IN (SELECT max(id) FROM {table})"))
            cluster.tusk("dfsadmin", quota.replace("set", "clr"), f"{PUBLIC}/{table}")
            self.assertEqual(sql(f"SELECT count(*), count(DISTINCT id) FROM {table}"), "1001|1001")

    def test_a_default_that_has_no_value_yet_is_not_invented(self):
        self.fill("tokens", ", token uuid DEFAULT gen_random_uuid()")
        self.assertEqual(sql("SELECT max(id) FROM tokens"), "1001")
        self.assertIn('the default of column "token"', error_of("SELECT token FROM tokens WHERE id = 1001"))

    def test_truncate_removes_all_rows_for_good(self):
        for table, quota in (("emptied", "-setQuota"), ("emptied_space", "-setSpaceQuota")):
            self.fill(table, "", quota)
            self.assertIn("53100", error_of("BEGIN", f"TRUNCATE {table}", "COMMIT"))
            self.assertEqual(sql(f"TRUNCATE {table}", f"SELECT count(*) FROM {table}"), "0")
            cluster.tusk("dfsadmin", quota.replace("set", "clr"), f"{PUBLIC}/{table}")
            self.ingest(table, 5)
            self.assertEqual(sql(f"SELECT id FROM {table}"), "5")

    def test_vacuum_and_drop_free_space(self):
        self.fill("crowded")
        cluster.tusk("dfsadmin", "-clrQuota", f"{PUBLIC}/crowded")
        put(f"{PUBLIC}/crowded/orphan.parquet")
        age(f"{PUBLIC}/crowded/orphan.parquet")
        cluster.tusk("dfsadmin", "-setQuota", "1", f"{PUBLIC}/crowded")
        sql("VACUUM crowded")
        self.assertFalse(exists(f"{PUBLIC}/crowded/orphan.parquet"))
        sql("DROP TABLE crowded")
        self.assertFalse(exists(f"{PUBLIC}/crowded"))

    def test_a_user_whose_own_quota_is_full_can_drop_a_table(self):
        sql("CREATE TABLE anns AS SELECT 1 AS id", user="ann")
        cluster.tusk("dfsadmin", "-setUserQuota", "1", "ann")
        wait_until(lambda: "53100" in cluster.psql("ann", "INSERT INTO anns VALUES (2)").stderr, "the quota counts")
        sql("DROP TABLE anns", user="ann")
        self.assertFalse(exists(f"{PUBLIC}/anns"))


class LostRowLog(unittest.TestCase):
    def test_is_an_error_until_the_operator_gives_the_rows_up(self):
        sql("CREATE TABLE restored (id int)")
        cluster.tusk("ingest", "load", "restored", "-", stdin='{"id": 1}\n')
        # A NameNode that is restored from a copy of its directory closes a segment without a byte if its open block was deleted since.
        segment = cluster.tusk("dfs", "-ls", "-C", f"{PUBLIC}/restored/_row_log/*").split()[-1]
        cluster.tusk("dfs", "-put", "-f", "-", segment + ".empty")
        cluster.tusk("dfs", "-rm", "-skipTrash", segment)
        cluster.tusk("dfs", "-mv", segment + ".empty", segment)
        log = segment.rpartition("/")[0]
        self.assertRegex(error_of("SELECT count(*) FROM restored"), f"has lost its data.*tusk dfs -rm -r .*{log.rpartition('/')[2]}")
        cluster.tusk("dfs", "-rm", "-r", log)
        self.assertEqual(sql("INSERT INTO restored VALUES (2)", "SELECT id FROM restored"), "2")


class Values(unittest.TestCase):
    """The ways into a table that tests/system/sql/statements/stored_values.test cannot take. The expected values are PostgreSQL 15's."""

    def execute(self, statement, values, types):
        """Sends text parameters in the extended protocol, and returns the error message."""
        pq = ctypes.CDLL("libpq.so.5")
        pq.PQconnectdb.restype = pq.PQexecParams.restype = ctypes.c_void_p
        pq.PQerrorMessage.restype = ctypes.c_char_p
        host, port = cluster.setting("sql.address").split(":")
        connection = ctypes.c_void_p(pq.PQconnectdb(f"host={host} port={port} user={ADMIN} dbname=tusk".encode()))
        self.addCleanup(pq.PQfinish, connection)
        pq.PQexecParams(connection, statement.encode(), len(values), (ctypes.c_uint * len(values))(*types),
                        (ctypes.c_char_p * len(values))(*(value.encode() for value in values)), None, None, 0)
        return pq.PQerrorMessage(connection).decode()

    def test_parameters(self):
        sql("CREATE TABLE bound (b bytea, i interval)")
        insert = "INSERT INTO bound VALUES ($1, $2)"
        for types in ((0, 0), (17, 1186)):
            self.assertEqual(self.execute(insert, (r"\xdeadbeef", "-1 days +02:00:00"), types), "")
            self.assertEqual(self.execute(insert, (r"a\\\001", "P-1DT2H"), types), "")
            self.assertIn("invalid hexadecimal", self.execute(insert, (r"\xdea", "1 day"), types))
            self.assertIn("invalid input syntax for type interval", self.execute(insert, ("", "soon"), types))
        self.assertEqual(sql("SELECT b, i, count(*) FROM bound GROUP BY b, i ORDER BY b").splitlines(),
                         [r"\x615c01|-1 days +02:00:00|2", r"\xdeadbeef|-1 days +02:00:00|2"])

    def test_ingest_files_partitions_and_jobs(self):
        row = r"\xdeadbeef|\x5c783030|-1 days +02:00:00"
        sql(r"CREATE TABLE sent (b bytea, d bytea DEFAULT '\x5c783030', i interval)")
        cluster.tusk("ingest", "load", "sent", "-", stdin='{"b": "3q2+7w==", "i": "-1 days +02:00:00"}\n')
        self.assertEqual(sql("SELECT * FROM sent"), row)
        for form in ("csv", "json"):
            self.assertEqual(sql(f"COPY sent TO 'dfs:///sent.{form}' (FORMAT {form})", f"CREATE TABLE from_{form} (LIKE sent)",
                                 f"COPY from_{form} FROM 'dfs:///sent.{form}' (FORMAT {form})", f"SELECT * FROM from_{form}"), row, form)
        for column in ("b", "i"):
            self.assertEqual(sql(f"CREATE TABLE by_{column} (b bytea, d bytea, i interval) PARTITION BY LIST ({column})",
                                 f"INSERT INTO by_{column} SELECT * FROM sent", f"SELECT * FROM by_{column}"), row, column)
        self.assertEqual(sql("SET tusk.mode = batch", r"SELECT * FROM sent WHERE b = '\xdeadbeef' AND i = '-1 days +02:00:00'"), row)


class InvalidatedWorker(unittest.TestCase):
    def page(self, name):
        with urllib.request.urlopen(f"http://{cluster.setting('sql.http_address')}/{name}") as answer:
            return answer.read().decode()

    def test_is_replaced_and_counted(self):
        # DuckDB has an internal error when it maps a schema to a map of lists with the names of Spark's legacy format.
        # Scans of tables avoid that, so the test calls DuckDB's reader.
        sql("CREATE TABLE odd AS SELECT * FROM query('SELECT MAP {1: [1]} AS v')", "CREATE TABLE sound (id int)")
        (file,) = cluster.tusk("dfs", "-ls", "-C", f"{PUBLIC}/odd/*.parquet").split()
        local = cluster.scratch / "odd.parquet"
        cluster.tusk("dfs", "-get", file, local)
        data = local.read_bytes()
        start = len(data) - 8 - int.from_bytes(data[-8:-4], "little")
        footer = data[start:-8].replace(b"\x07element", b"\x05array").replace(b"\x04list", b"\x03bag")
        local.write_bytes(data[:start] + footer + len(footer).to_bytes(4, "little") + b"PAR1")
        cluster.tusk("dfs", "-put", "-f", local, file)
        host, port = cluster.setting("sql.address").split(":")
        element = "MAP {'list': {name: 'element', type: 'INTEGER', default_value: NULL}}"
        entry = f"""MAP {{'key': {{name: 'key', type: 'INTEGER', default_value: NULL, children: NULL}},
                         'value': {{name: 'value', type: 'INTEGER[]', default_value: NULL, children: {element}}}}}"""
        schema = f"MAP {{'v': {{name: 'v', type: 'MAP(INTEGER, INTEGER[])', default_value: NULL, children: {entry}}}}}"
        failing = f"SELECT * FROM query($$SELECT * FROM read_parquet('dfs://{file}', schema = {schema})$$)"
        script = f"""SET application_name = kept; BEGIN; INSERT INTO sound VALUES (1); SAVEPOINT s;
                    {failing};
                    ROLLBACK TO s; COMMIT; SHOW application_name;
                    {failing};
                    SELECT id FROM sound;"""
        done = cluster.run("psql", "-XqAt", "-h", host, "-p", port, "-U", ADMIN, "-d", "tusk", stdin=script)
        self.assertEqual((done.stdout, done.stderr.count("ERROR")), ("kept\n1\n", 2), done.stderr)
        status = json.loads(self.page("status.json"))
        self.assertEqual(status["workers_invalidated"], 2)
        self.assertGreater(status["last_worker_invalidated_ms"], 0)
        wait_until(lambda: "tusk_sql_workers_invalidated_total 2" in self.page("metrics"), "the metric counts both")


class Savepoint(unittest.TestCase):
    def test_is_refused_while_a_sink_is_away_and_loses_nothing_afterwards(self):
        taken, asked, is_back = set(), threading.Event(), threading.Event()

        class Sink(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                record, accepts = int(self.rfile.read(int(self.headers["Content-Length"]))), is_back.is_set()
                if accepts:
                    taken.add(record)
                asked.set()
                self.send_response(200 if accepts else 503)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_):
                pass

        server = http.server.HTTPServer((f"{cluster.subnet}.1", 0), Sink)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        submit = (BIN / "stream_numbers", "100000", "/numbers", "--rate", "2", "--name", "numbers", "--post", f"http://{cluster.subnet}.1:{server.server_port}/")
        cluster.output(*submit)
        wait_until(asked.is_set, "the stream has committed a record")
        self.assertIn("has not taken all records", cluster.refused("stream", "savepoint", "numbers", "/kept"))
        is_back.set()
        wait_until(lambda: taken, "the sink takes records")
        savepoint = json.loads(cluster.tusk("stream", "savepoint", "numbers", "/kept", "--json"))["savepoint"]
        cluster.tusk("stream", "cancel", "numbers")
        last = max(taken) + 8
        cluster.output(*submit, "--from-savepoint", savepoint)
        wait_until(lambda: taken >= set(range(last)), "every record has arrived")
        cluster.tusk("stream", "cancel", "numbers")
