"""Exports, saved jobs, eval and the lists, against PostgreSQL and MariaDB. Expected values are written by hand, or are the databases' own."""
import datetime
import gzip
import io
import itertools
import subprocess
import time
import unittest
from decimal import Decimal

import pyarrow.orc
import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster, seeded_random
from mariadb_server import IS_MYSQL, MariadbServer
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

UPSERT = ("--update-key", "id", "--update-mode", "allowinsert")
NUMBERS = itertools.count()


class Target:
    """A database as one of the drivers reaches it."""

    def __init__(self, name, server, url):
        self.name, self.server = name, server
        self.flags = ("--connect", url, "--username", "writer", "--password-file", "/password")

    def query(self, sql):
        return self.server.query(sql if self.name == "mariadb" else f"SET ROLE writer; SET TIME ZONE 'UTC'; {sql}")

    def table(self, columns, rows=""):
        name = f"t{next(NUMBERS)}"
        self.query(f"CREATE TABLE {name} ({columns});" + (rows and f"INSERT INTO {name} VALUES {rows}"))
        return name

    def rows(self, table):
        return self.query(f"SELECT * FROM {table} ORDER BY 1")


class Exports(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        postgres = cls.enterClassContext(PostgresServer(f"{free_subnet()}.1"))
        mariadb = cls.enterClassContext(MariadbServer(f"{free_subnet()}.1", "--sql-mode="))
        cls.cluster = cls.enterClassContext(LocalCluster(nodes=1))
        cls.cluster.tusk("dfs", "-put", "-", "/password", stdin=PASSWORD + "\n")
        cls.postgres, cls.mariadb = Target("postgres", postgres, postgres.url), Target("mariadb", mariadb, mariadb.url)
        cls.odbc = Target("odbc", postgres, f"odbc:DRIVER=PostgreSQL Unicode;SERVER={postgres.host};DATABASE=postgres")
        cls.targets = (cls.postgres, cls.mariadb, cls.odbc)

    def directory(self, *texts, suffix=""):
        name = f"files{next(NUMBERS)}"
        (local := self.cluster.scratch / name).mkdir()
        (local / "_SUCCESS").write_text("not data")
        for number, text in enumerate(texts):
            (local / f"part-m-{number:05}{suffix}").write_bytes(text.encode() if isinstance(text, str) else text)
        self.cluster.tusk("dfs", "-put", local, "/")
        return "--export-dir", f"/{name}"

    def export(self, target, table, *flags):
        return self.cluster.tusk("sqoop", "export", *target.flags, "--table", table, *flags).strip()

    def refused(self, target, table, *flags, code=1):
        return self.cluster.expect("tusk", "sqoop", "export", *target.flags, "--table", table, *flags, code=code).stderr

    def sql(self, statements):
        return self.cluster.tusk("sql", "-qAt", "-c", statements).splitlines()

    def job(self, *words):
        return self.cluster.tusk("sqoop", "job", *words)

    @pytest.mark.ci
    def test_a_collision_in_row_25000_leaves_none(self):
        source = self.directory(*("".join(f"{i},new\n" for i in range(first, first + 10000)) for first in (1, 10001, 20001)))
        for target in self.targets:
            with self.subTest(target.name):
                table = target.table("id int PRIMARY KEY, v text", "(25000, 'old')")
                self.assertRegex(self.refused(target, table, *source, "-m", "4"), r"(?s)nothing was exported.*25000")
                self.assertEqual(target.rows(table), ["25000|old"])
                if target is not self.odbc:
                    self.assertIn("30000 (1 updated, 29999 inserted)", self.export(target, table, *source, *UPSERT))
                    self.assertEqual(target.query(f"SELECT count(*), sum(id), max(v) FROM {table}"), ["30000|450015000|new"])

    @pytest.mark.ci
    def test_update_and_upsert_go_by_the_named_key(self):
        source, repeated, null = self.directory("1,new\n2,b\n"), self.directory("1,x\n3,y\n", "3,z\n"), self.directory("null,x\n")
        for target, key in zip(self.targets * 2, ["PRIMARY KEY"] * 3 + [""] * 3, strict=True):
            with self.subTest(target.name, key=key):
                table = target.table(f"id int {key}, v text", "(1, 'old')")
                self.assertIn(": 1 (1 more had no matching key)", self.export(target, table, *source, "--update-key", "ID"))
                self.assertEqual(target.rows(table), ["1|new"])
                self.assertIn("(1 updated, 1 inserted)", self.export(target, table, *source, *UPSERT))
                self.assertIn("(2 updated, 0 inserted)", self.export(target, table, *source, *UPSERT))
                self.assertIn("several rows have the key id=3", self.refused(target, table, *repeated, *UPSERT))
                self.assertIn('line 1: column "id" is NULL', self.refused(target, table, *null, *UPSERT))
                self.assertEqual(target.rows(table), ["1|new", "2|b"])

    def test_an_upsert_does_not_match_by_another_unique_key(self):
        source = self.directory("2,taken\n")
        for target in self.targets:
            table = target.table("id int, v varchar(9) UNIQUE", "(1, 'taken')")
            self.assertRegex(self.refused(target, table, *source, *UPSERT), "(?i)duplicate")
            self.assertEqual(target.rows(table), ["1|taken"])

    def test_keys_of_several_columns_and_of_all_columns(self):
        source, keys = self.directory("1,1,new\n1,2,b\n"), self.directory("1,1\n5,5\n")
        upsert = ("--update-key", "id,k", "--update-mode", "allowinsert")
        for target in self.targets:
            table = target.table("id int, k int, v varchar(9) DEFAULT 'none'", "(1, 1, 'old'), (2, 1, 'other')")
            self.export(target, table, *source, *upsert)
            self.assertIn("(1 updated, 1 inserted)", self.export(target, table, *keys, "--columns", "id,k", *upsert))
            self.assertEqual(sorted(target.rows(table)), ["1|1|new", "1|2|b", "2|1|other", "5|5|none"])

    def test_a_value_that_would_change_is_refused(self):
        common = [("decimal(10,2)", "1.255"), ("int", "1.5"), ("int", "12abc"), ("varchar(3)", "abc  "), ("date", "2026-01-02 03:04:05.0"), ("date", "01/02/2026"),
                  ("timestamp(3)", "2026-01-02 03:04:05.0001"), ("timestamp(6)", "2026-01-02 03:04:05.123456789"), ("timestamp(0)", "2026-01-02 03:04:05+02"),
                  ("timestamp(0)", "1767323045000"), ("time(0)", "03:04:05.5"), ("time(0)", "2026-01-02 03:04:05"), ("float4", "0.123456789"),
                  ("float8", "9007199254740993"), ("float8", "1e-400")]
        self.postgres.query("CREATE DOMAIN cents AS numeric(6,2); CREATE DOMAIN prices AS cents[]")
        own = {self.postgres: [("cents", "0.001"), ("prices", '{{1.5},{"1.255"}}'), ("varchar(2)[]", '{"a  "}'), ("interval(1)", "00:00:01.25"), ("money", "1.255")],
               self.mariadb: [("binary(4)", "61"), ("enum('a','b')", "1"), ("enum('a','b')", "A"), ("set('a','b')", "a,3"), ("year", "26"), ("float(5,1)", "1.25"),
                              ("bit(64)", "-1")], self.odbc: []}
        sources = {}
        for target in self.targets:
            for kind, value in common + own[target]:
                with self.subTest(target.name, kind=kind, value=value):
                    source = sources[value] = sources.get(value) or self.directory(f"1;null\n2;{value}\n")
                    table = target.table(f"id int, v {kind} NULL")
                    self.assertRegex(self.refused(target, table, *source, "--input-fields-terminated-by", ";"), r'00000, line 2: .* does not fit column "v"')
                    self.assertEqual(target.rows(table), [])

    def test_what_only_the_database_notices_is_an_error(self):
        self.postgres.query("CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'")
        skipping = self.postgres.table("id int, v text")
        self.postgres.query(f"CREATE TRIGGER skip BEFORE INSERT ON {skipping} FOR EACH ROW WHEN (NEW.id = 2) EXECUTE FUNCTION skip()")
        cases = [(self.mariadb, "tinyint", "300", "Out of range"), (self.mariadb, "tinytext", "a" + " " * 300, "warns: Data truncated"),
                 (self.mariadb, "text CHARACTER SET latin1", "日", "Incorrect string"), (self.mariadb, "date", "2026-02-30", "Incorrect date"),
                 (self.mariadb, "timestamp NOT NULL", "null", "is NULL"), (self.mariadb, "double", "NaN", "(?i)Incorrect double"),
                 (self.postgres, "smallint", "70000", "out of range"), (self.postgres, "interval day", "03:00:00", "cuts its values"),
                 (self.postgres, "int UNIQUE DEFERRABLE INITIALLY DEFERRED", "1\n3,1", "nothing was exported.*duplicate key")]
        for target, kind, value, message in cases:
            with self.subTest(target.name, kind=kind):
                table = target.table(f"id int, v {kind}")
                self.assertRegex(self.refused(target, table, *self.directory(f"2,{value}\n")), message)
                self.assertEqual(target.rows(table), [])
        source = self.directory("1,a\n2,b\n")
        for target, flags in itertools.product((self.postgres, self.odbc), ((), UPSERT)):
            self.assertIn("a trigger", self.refused(target, skipping, *source, *flags))
        self.assertEqual(self.postgres.rows(skipping), [])

    def test_tables_that_cannot_roll_back_are_refused(self):
        source = self.directory("1\n")
        engine = "MEMORY" if IS_MYSQL else "Aria"
        self.mariadb.query(f"CREATE TABLE plain (id int) ENGINE = MyISAM; CREATE TABLE other (id int) ENGINE = {engine}; CREATE VIEW seen AS SELECT * FROM plain")
        for table, message in (("plain", "MyISAM, which cannot roll back"), ("other", "cannot roll back"), ("seen", "is a view"), ("absent", "no table")):
            self.assertIn(message, self.refused(self.mariadb, table, *source))
        self.assertEqual(self.mariadb.rows("plain"), [])

    @pytest.mark.ci
    def test_values_of_tables_and_typed_files_arrive_equal(self):
        # Each has Tusk's and PostgreSQL's type, a value, MariaDB's type, and what MariaDB then shows.
        values = [("boolean", "true", "boolean", "1"), ("bigint", "-9223372036854775808", "bigint", None), ("numeric(20,0)", "18446744073709551615", "bigint unsigned", None),
                  ("numeric(10,2)", "-0.50", "decimal(10,2)", None), ("real", "0.1", "float", None), ("float8", "0.30000000000000004", "double", None),
                  ("text", "ä😀 ''\\N\\", "text", "ä😀 '\\N\\"), ("text", "null", "text", None), ("text", "", "varchar(3)", None), ("bytea", "\\x6127", "blob", "a'"),
                  ("date", "2026-01-02", "date", None), ("time(1)", "03:04:05.5", "time(1)", None), ("timestamp", "2026-01-02 03:04:05.000001", "datetime(6)", None),
                  ("timestamptz", "2026-01-02 03:04:05+02", "timestamp NULL", "2026-01-02 10:04:05"), ("uuid", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "char(36)" if IS_MYSQL else "uuid", None)]
        columns = "id int, " + ", ".join(f"c{i} {value[0]}" for i, value in enumerate(values))
        rows = "(1, " + ", ".join(f"'{value[1]}'" for value in values) + "), (2" + ", NULL" * len(values) + ")"
        self.sql(f"""CREATE SCHEMA mart; CREATE TABLE mart.typed ({columns}); INSERT INTO mart.typed VALUES {rows}""")
        self.sql("COPY mart.typed TO 'dfs:///parquet/' (FORMAT parquet); COPY mart.typed TO 'dfs:///avro/' (FORMAT avro)")
        expected = self.postgres.rows(self.postgres.table(columns, rows))
        for source in (("--hcatalog-database", "mart", "--hcatalog-table", "Typed"), ("--export-dir", "/parquet"), ("--export-dir", "/avro"),
                       ("--export-dir", "/user/tusk/warehouse/mart/typed")):
            with self.subTest(source):
                for target in (self.postgres, self.odbc):
                    table = target.table(columns)
                    self.export(target, table, *source)
                    self.assertEqual(target.rows(table), expected)
                table = self.mariadb.table(", ".join(f"c{i} {value[2]}" for i, value in enumerate(values)) + ", id int AUTO_INCREMENT PRIMARY KEY")
                self.export(self.mariadb, table, *source)
                self.assertEqual(self.mariadb.rows(table), ["NULL|" * len(values) + "2", "".join(f"{value[3] or value[1]}|" for value in values) + "1"])

    def test_orc_files_of_pyarrow_arrive_equal(self):
        columns = {"id": ("bigint", -2**63), "ok": ("boolean", True), "x": ("float8", 0.1), "price": ("decimal(10,2)", Decimal("-1.50")), "note": ("text", "ä,🐘"),
                   "day": ("date", datetime.date(2026, 1, 2)), "at": ("timestamp(6)", datetime.datetime.fromisoformat("2026-01-02 03:04:05.000001"))}
        definition = ", ".join(f"{name} {kind}" for name, (kind, _) in reversed(columns.items()))
        files = []
        for values, compression in (([value for _, value in columns.values()], "zlib"), ([2, *[None] * 6], "uncompressed")):
            schema = pyarrow.table({name: [value] for name, (_, value) in columns.items()}).schema
            pyarrow.orc.write_table(pyarrow.table([[value] for value in values], schema=schema), file := io.BytesIO(), compression=compression)
            files.append(file.getvalue())
        for source, target in itertools.product((self.directory(*files, suffix=".orc"), self.directory(*files)), (self.postgres, self.mariadb)):
            with self.subTest(target.name, source=source):
                own = definition if target is self.postgres else definition.replace("timestamp", "datetime")
                table = target.table(own)
                self.export(target, table, *source)
                expected = target.table(own, "('2026-01-02 03:04:05.000001', '2026-01-02', 'ä,🐘', -1.5, 0.1, true, -9223372036854775808), (" + "NULL, " * 6 + "2)")
                self.assertEqual(target.rows(table), target.rows(expected))

    def test_the_largest_float_reaches_mariadb(self):
        table = self.mariadb.table("f float")
        self.export(self.mariadb, table, *self.directory("3.4028235E38\n"))
        self.assertEqual(self.mariadb.query(f"SELECT f = 3.4028234663852886e38 FROM {table}"), ["1"])

    def test_an_upsert_of_known_keys_needs_no_defaults_and_no_safe_updates(self):
        table = self.mariadb.table("id int, v text, w int NOT NULL", "(1, 'old', 7)")
        self.mariadb.query("SET GLOBAL sql_safe_updates = 1")
        self.addCleanup(self.mariadb.query, "SET GLOBAL sql_safe_updates = 0")
        self.assertIn("(1 updated, 0 inserted)", self.export(self.mariadb, table, *self.directory("1,new\n"), "--columns", "id,v", *UPSERT))
        self.assertEqual(self.mariadb.rows(table), ["1|new|7"])

    def test_types_of_one_database_only(self):
        columns = "id int, a int[], b numeric(5,2)[], c interval, d jsonb, e timestamp, f date, g float8, h numeric"
        rows = """(1, '{1,NULL}', '{1.5}', '1 mon -2 days 03:00:00', '{"a": 1.50}', 'infinity', '0044-03-15 BC', 'NaN', 0.12345678901234567)"""
        self.sql(f"CREATE TABLE own ({columns}); INSERT INTO own VALUES {rows}")
        table = self.postgres.table(columns.replace("id int", "id int GENERATED ALWAYS AS IDENTITY"))
        self.export(self.postgres, table, "--hcatalog-table", "own", *UPSERT)
        self.assertEqual(self.postgres.rows(table), self.postgres.rows(self.postgres.table(columns, rows)))
        table = self.mariadb.table("id int AUTO_INCREMENT PRIMARY KEY, a bit(9), b year, c enum('1','it''s'), d set('x','y'), e time, f int AS (a + 1)")
        self.export(self.mariadb, table, *self.directory("0;257;0;it's;x,y;-838:00:00\n"), "--fields-terminated-by", ";")
        self.assertEqual(self.mariadb.query(f"SELECT id, a + 0, b, c, d, e, f FROM {table}"), ["0|257|0000|it's|x,y|-838:00:00|258"])

    def test_columns_and_partitions_of_a_table_are_chosen(self):
        self.sql("CREATE TABLE parted (id int, v numeric(5,3), k text) PARTITION BY LIST (k); INSERT INTO parted VALUES (1, 1.5, 'a'), (2, 1.255, 'b')")
        table, source = self.postgres.table("v numeric(5,2), id int"), ("--hcatalog-table", "parted")
        self.assertIn('has no column "k"', self.refused(self.postgres, table, *source))
        self.assertIn('the row with id=2: "1.255" does not fit', self.refused(self.postgres, table, *source, "--columns", "id,v"))
        self.export(self.postgres, table, *source, "--columns", "id,v", "--hcatalog-partition-keys", "k", "--hcatalog-partition-values", "a")
        self.assertEqual(self.postgres.rows(table), ["1.50|1"])

    def test_text_formats_of_sqoop(self):
        null = ("--input-null-string", "\\\\N", "--input-null-non-string", "\\\\N")
        cases = [("1,,\r\n2,null,null\r\n3,a\rb,1.0E2", (), ["1|<>|", "2||", "3|<a~b>|100.00"]),
                 ('1,"a,b",1.50\n2,\\N,\\N\n3,null,0\n', ("--input-optionally-enclosed-by", '\\"', *null), ["1|<a,b>|1.50", "2||", "3|<null>|0.00"]),
                 ('"1","a\\"\n\\\\","2"\n"2","\\\\N","\\\\N"\n', ("--input-enclosed-by", '"', "--input-escaped-by", "\\\\", *null), ['1|<a"~\\>|2.00', "2||"]),
                 ("1\x01a\\\x01\x012|2\x01\\N\x01\\N|", ("--input-fields-terminated-by", "\\001", "--lines-terminated-by", "|", "--escaped-by", "\\", *null),
                  ["1|<a~>|2.00", "2||"]),
                 ("1,'it\\'s',3\n", ("--mysql-delimiters",), ["1|<it's>|3.00"]),
                 ('\ufeff"1","\ufeff","3"\r\n', ("--input-enclosed-by", '"'), ["1|<\ufeff>|3.00"]),
                 ('1,"a""b",3\n', ("--input-optionally-enclosed-by", '"', "--input-escaped-by", '"'), ['1|<a"b>|3.00'])]
        for text, flags, expected in cases:
            with self.subTest(text):
                table = self.postgres.table("id int, v text, n numeric(5,2)")
                self.export(self.postgres, table, *self.directory(text), *flags)
                self.assertEqual(self.postgres.query(f"SELECT id, '<' || translate(v, E'\\n\\r\\001', '~~~') || '>', n FROM {table} ORDER BY 1"), expected)
        table = self.postgres.table("at timestamp(0), x float8, b bytea, f boolean")
        packed = gzip.compress(b"2026-01-02 03:04:05.0,1.0E10,00 ff 10,true\n" * 50000)
        self.assertIn("part-m-00000.gz", self.refused(self.postgres, table, *self.directory(packed[:-4], suffix=".gz")))
        self.export(self.postgres, table, *self.directory(packed, suffix=".gz"))
        self.assertEqual(self.postgres.query(f"SELECT *, count(*) FROM {table} GROUP BY 1, 2, 3, 4"), ["2026-01-02 03:04:05|10000000000|\\x00ff10|t|50000"])

    def test_bad_files_and_flags_are_refused(self):
        table, quoted = self.postgres.table("id int, v text"), ("--input-optionally-enclosed-by", '"')
        for text, flags, message in (("1,a\n2,a,b\n", (), "line 2: the record has 3 fields"), ('1,"a\nb"\n2,"c', quoted, "line 3: the file ends inside"),
                                     ('1,"a"b\n', quoted, "goes on after"), ("1,a\n", ("--input-enclosed-by", '"'), "not enclosed"), (b"1,\xe4\n", (), "not UTF-8"),
                                     ("1,a\n\n", (), "line 2: the line is blank"), ('1,"a"\r2,b\r', quoted, "a carriage return follows"),
                                     (b"SEQ\x06...", (), "SequenceFile"), ("1,a\n", ("--update-key", "absent"), "not among the columns")):
            self.assertIn(message, self.refused(self.postgres, table, *self.directory(text), *flags))
        source = self.directory("1,a\n")
        self.cluster.tusk("dfs", "-mkdir", f"{source[1]}/inner")
        self.assertIn("inner is a subdirectory", self.refused(self.postgres, table, *source))
        for flags in (("--call", "p"), ("--update-mode", "allowinsert"), ("--hcatalog-table", "t"), ("--staging-table", table, "--clear-staging-table"), ("-m", "0")):
            self.assertIn(flags[0], self.refused(self.postgres, table, *source, *flags, code=2))
        self.assertEqual(self.postgres.rows(table), [])

    def test_what_an_import_writes_is_exported_unchanged(self):
        columns = "id int, v text, n decimal(10,2), x float8, at timestamp(6) NULL"
        rows = "(1, 'a,\"b\"\nc', 1.5, 1e-300, '2026-01-02 03:04:05.678'), (2, NULL, NULL, NULL, NULL), (3, '', 0, 1e10, '2026-01-02')"
        formats = (("--optionally-enclosed-by", '"', "--escaped-by", "\\\\", "--null-string", "\\\\N"), ("--as-parquetfile",), ("--as-avrodatafile",))
        for target, flags in itertools.product((self.postgres, self.mariadb), formats):
            with self.subTest(target.name, flags=flags):
                original, copy = target.table(columns, rows), target.table(columns)
                self.cluster.tusk("sqoop", "import", *target.flags, "--table", original, "--target-dir", original, "-m", "1", *flags)
                self.export(target, copy, "--export-dir", original, *(flags if len(flags) > 1 else ()))
                self.assertEqual(target.rows(copy), target.rows(original))

    def test_an_empty_field_is_null_only_if_the_type_has_no_empty_value(self):
        table = self.postgres.table("b bytea, v varbit, w tsvector, n int, f boolean, u uuid, j jsonb, a bytea[]")
        source = self.directory(",,,,,,,\n")
        self.export(self.postgres, table, *source)
        self.export(self.postgres, table, *source, "--input-null-non-string", "")
        self.assertEqual(self.postgres.query(f"SELECT t FROM {table} t ORDER BY b"), ['("\\\\x","","",,,,,)', "(,,,,,,,)"])
        table = self.mariadb.table("b varbinary(9), j json")
        self.export(self.mariadb, table, *self.directory(",null\n"))
        self.assertEqual(self.mariadb.rows(table), ["|NULL"])

    def test_a_staging_table_must_be_empty_and_ends_empty(self):
        source = self.directory("1\n")
        for target in self.targets:
            table, staging = target.table("id int"), target.table("id int", "(7)")
            self.assertIn("is not empty", self.refused(target, table, *source, "--staging-table", staging))
            self.export(target, table, *source, "--staging-table", staging, "--clear-staging-table")
            self.assertEqual((target.rows(table), target.rows(staging)), (["1"], []))

    def test_a_killed_or_cut_export_leaves_nothing(self):
        server, table, source = self.postgres.server, self.postgres.table("id int PRIMARY KEY"), self.directory("".join(f"{i}\n" for i in range(5000)))
        sessions = "FROM pg_stat_activity WHERE usename = 'writer'"
        for is_cut in (False, True):
            # The export waits at its last row for this transaction.
            with subprocess.Popen(["psql", "-Xq", "-h", server.host, "-U", "admin", "postgres"], stdin=subprocess.PIPE, text=True) as session:
                print(f"BEGIN; INSERT INTO {table} VALUES (4999);", file=session.stdin, flush=True)
                wait_until(lambda: server.query("SELECT 1 FROM pg_stat_activity WHERE state = 'idle in transaction' AND query LIKE 'INSERT%'"), "the insert")
                run = self.cluster.spawn("tusk", "sqoop", "export", *self.postgres.flags, "--table", table, *source, log=self.cluster.scratch / "log")
                self.addCleanup(run.kill)
                wait_until(lambda: server.query(f"SELECT 1 {sessions} AND wait_event_type = 'Lock'"), "the export's last row")
                if is_cut:
                    server.query(f"SELECT pg_terminate_backend(pid) {sessions}")
                else:
                    run.kill()
                self.assertNotEqual(run.wait(60), 0)
                session.communicate("ROLLBACK;")
            wait_until(lambda: not server.query(f"SELECT 1 {sessions}"), "the end of the export's session")
            self.assertEqual(self.postgres.rows(table), [])

    def test_a_saved_append_job_imports_each_row_once_wherever_it_is_killed(self):
        random = seeded_random("kills of saved jobs")
        for target, is_table in itertools.product((self.postgres, self.mariadb), (True, False)):
            with self.subTest(target.name, is_table=is_table):
                table = target.table("id int PRIMARY KEY", "(1), (2), (3)")
                self.job("--create", table, "--", "import", *target.flags, "--table", table, "--incremental", "append", "--check-column", "id", "--last-value", "0",
                         *(("--hive-import",) if is_table else ("--target-dir", f"/{table}")))

                def imported(table=table, is_table=is_table):
                    rows = self.sql(f"SELECT id FROM {table}") if is_table else self.cluster.tusk("dfs", "-cat", f"/{table}/part*").split()
                    return sorted(map(int, rows))

                for _ in range(2):
                    began = time.monotonic()
                    self.job("--exec", table)
                    seconds = time.monotonic() - began
                    self.assertEqual(imported(), [1, 2, 3])
                for key in range(4, 9):
                    target.query(f"INSERT INTO {table} VALUES ({key})")
                    run = self.cluster.spawn("tusk", "sqoop", "job", "--exec", table, log=self.cluster.scratch / "log")
                    time.sleep(random.uniform(0, 1.5 * seconds))
                    run.kill()
                    run.wait()
                    # A commit that was under way can make the next run conflict.
                    wait_until(lambda table=table: self.cluster.run("tusk", "sqoop", "job", "--exec", table).returncode == 0, "a whole run")
                    self.assertEqual(imported(), list(range(1, key + 1)))

    def test_a_saved_append_job_goes_on_when_its_target_is_emptied_or_changed(self):
        """As in Sqoop, whose jobs store incremental.last.value."""
        table = self.postgres.table("id int PRIMARY KEY", "(1), (2)")
        self.job("--create", table, "--", "import", *self.postgres.flags, "--table", table, "--incremental", "append", "--check-column", "id",
                 "--target-dir", f"/{table}/a")

        def run(key, *flags):
            self.postgres.query(f"INSERT INTO {table} VALUES ({key})")
            return int(self.job("--exec", table, "--", *flags).split()[-1])

        self.assertEqual(run(3), 3)
        self.assertEqual(run(4, "--target-dir", f"/{table}/b"), 1)
        self.assertEqual(run(5), 1)
        self.cluster.tusk("dfs", "-rm", "-r", f"/{table}/a")
        self.assertEqual(run(6), 1)
        self.assertEqual([run(7, "--hive-import"), run(8, "--hive-import")], [1, 1])
        self.assertIn("incremental.last.value = 8", self.job("--show", table))
        self.assertIn("--last-value '8'", self.cluster.refused("sqoop", "job", "--exec", table, "--", "--where", "id > 1", "--target-dir", f"/{table}/c"))
        self.assertEqual(run(9, "--target-dir", f"/{table}/c", "--last-value", "2"), 7)
        self.postgres.query(f"INSERT INTO {table} VALUES (0)")
        self.assertIn("accept the gap", self.cluster.refused("sqoop", "job", "--exec", table, "--", "--target-dir", f"/{table}/d"))

    def test_jobs_are_kept_without_passwords(self):
        table = self.postgres.table("id int, v text")
        export = ("export", *self.postgres.flags[:4], "--table", table, *self.directory("1,a b\n"), "--input-null-string", "a b")
        for secret in (("--password", PASSWORD), (f"--password={PASSWORD}",), ("--connect", f"postgresql://writer:{PASSWORD}@{self.postgres.server.host}/postgres")):
            message = self.cluster.refused("sqoop", "job", "--create", "nightly", "--", *export, *secret)
            self.assertIn("stores no password", message)
            self.assertNotIn(PASSWORD, message)
        self.assertIn("--call is not supported", self.cluster.refused("sqoop", "job", "--create", "nightly", "--", *export, "--call", "p"))
        self.assertIn("a job's name", self.cluster.refused("sqoop", "job", "--create", "../nightly", "--", *export))
        self.job("--create", "nightly", "--", *export)
        self.assertIn("exists", self.cluster.refused("sqoop", "job", "--create", "nightly", "--", *export))
        self.assertIn("  nightly\n", self.job("--list"))
        self.assertNotIn("nightly", self.cluster.tusk("sqoop", "job", "--list", user="ann"))
        self.assertRegex(self.job("--show", "nightly"), r"(?s)Tool: export\n.*  --input-null-string 'a b'\n")
        self.job("--exec", "nightly", "--", "--password", PASSWORD)
        self.assertEqual(self.postgres.rows(table), ["1|"])
        self.job("--delete", "nightly")
        self.assertIn("no job nightly", self.cluster.refused("sqoop", "job", "--exec", "nightly"))

    def test_each_metastore_has_its_own_jobs(self):
        stores = [(), *(("--meta-connect", f"jdbc:hsqldb:hsql://{host}:16000/sqoop") for host in ("test", "production"))]
        tables = [self.postgres.table("id int") for _ in stores]
        for store, table in zip(stores, tables, strict=True):
            self.assertIn("no job load", self.cluster.refused("sqoop", "job", *store, "--exec", "load"))
            self.job(*store, "--create", "load", "--", "export", *self.postgres.flags[:4], "--table", table, *self.directory("1\n"))
        self.job("--exec", "load", *stores[1], "--", "--password", PASSWORD)
        self.assertEqual([self.postgres.rows(table) for table in tables], [[], ["1"], []])
        self.job(*stores[1], "--delete", "load")
        self.assertEqual(["  load\n" in self.job(*store, "--list") for store in stores], [True, False, True])
        for address in (f"jdbc:mysql://db/sqoop?password={PASSWORD}", f"jdbc:mysql://ann:{PASSWORD}@db/sqoop", "..", ""):
            message = self.cluster.refused("sqoop", "job", "--meta-connect", address, "--list")
            self.assertIn("--meta-connect needs an address", message)
            self.assertNotIn(PASSWORD, message)
        self.assertIn("--meta-username is not supported", self.cluster.refused("sqoop", "job", *stores[1], "--meta-username", "SA", "--list"))

    def test_eval_and_the_lists(self):
        for target in self.targets:
            with self.subTest(target.name):
                table = target.table("id int, name text")

                def tool(*words, target=target):
                    return self.cluster.tusk("sqoop", words[0], *target.flags, *words[1:]).splitlines()

                self.assertEqual(tool("eval", "-e", f"INSERT INTO {table} VALUES (1, 'ä'), (200, NULL)"), ["2 row(s) updated."])
                self.assertEqual(tool("eval", "--query", f"SELECT * FROM {table} ORDER BY id"),
                                 ["-" * 16, "| id  | name   | ", "-" * 16, "| 1   | ä      | ", "| 200 | (null) | ", "-" * 16])
                self.assertIn("absent", self.cluster.refused("sqoop", "eval", *target.flags, "-e", "SELECT * FROM absent"))
                self.assertIn(table, tool("list-tables"))
                self.assertIn("shop" if target is self.mariadb else "postgres", tool("list-databases"))
