"""Imports from PostgreSQL into directories. Expected text is what Sqoop 1.4.7 writes."""
import datetime
import getpass
import time
from decimal import Decimal
from uuid import UUID

import fastavro
import pyarrow.parquet
import pytest
from imports import APPEND, MERGE, MODIFIED, PostgresImports
from local_cluster import seeded_random
from waiting import wait_until

QUOTED = ("--optionally-enclosed-by", '\\"', "--escaped-by", "\\\\")


class DirectoryImports(PostgresImports):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.source.query("""CREATE TABLE s (id int PRIMARY KEY, name text, price numeric(10,2), k int);
            INSERT INTO s VALUES (1, 'a,b', 1.5, 1), (2, NULL, NULL, NULL), (3, 'c', 0, 1000)""")

    def text(self, *flags):
        self.cluster.tusk(*self.command("-m", "1", "--target-dir", "/text", "--delete-target-dir", *flags))
        return self.cluster.tusk("dfs", "-cat", "/text/*")

    def typed_rows(self, path):
        """What fastavro or pyarrow reads."""
        local = self.cluster.scratch / "typed"
        self.cluster.tusk("dfs", "-get", "-f", path, local)
        with local.open("rb") as file:
            records = list(fastavro.reader(file)) if path.endswith(".avro") else pyarrow.parquet.read_table(local).to_pylist()
        return sorted((tuple(record.values()) for record in records), key=lambda row: row[0])

    def test_the_default_is_text_in_the_home_directory_which_is_not_overwritten(self):
        command = self.command("--table", "s", "--m", "1")
        self.assertIn("1 rows have a delimiter inside a value", self.cluster.expect("tusk", *command).stderr)
        home = f"/user/{getpass.getuser()}/s"
        self.assertEqual(self.names(home), ["_SUCCESS", "part-m-00000"])
        self.assertEqual(self.lines(f"{home}/*"), ["1,a,b,1.50,1", "2,null,null,null", "3,c,0.00,1000"])
        self.assertIn("already exists", self.cluster.expect("tusk", *command, code=1).stderr)
        self.load("s", "-m", "1", "--append", "--where", "id = 3")
        self.assertEqual(self.lines(f"{home}/part-m-00001"), ["3,c,0.00,1000"])
        self.assertIn("home directory", self.refused("s", "--target-dir", "/user", "--delete-target-dir"))

    @pytest.mark.ci
    def test_delimiters_are_those_of_sqoop(self):
        for flags, expected in [
            (("--optionally-enclosed-by", '\\"', "--null-string", "\\\\N", "--null-non-string", "\\\\N"), '1,"a,b",1.50,1\n2,\\N,\\N,\\N\n'),
            (("--enclosed-by", "'", "-fields-terminated-by", "\\t"), "'1'\t'a,b'\t'1.50'\t'1'\n'2'\t'null'\t'null'\t'null'\n"),
            (("--escaped-by", "\\\\", "--null-string", "\\\\N", "--lines-terminated-by", "\\001"), "1,a\\,b,1.50,1\x012,\\\\N,null,null\x01"),
            (("--mysql-delimiters",), "1,'a,b',1.50,1\n2,null,null,null\n"),
        ]:
            self.assertEqual(self.text("--table", "s", "--where", "id < 3", *flags), expected)

    def test_values_are_spelled_as_in_java(self):
        query = """SELECT timestamp '2026-01-02 03:04:05' a, 1e10::float8 b, '\\x00ff10'::bytea c, true d, 0.0001::real e, 100::float8 f,
            timestamptz '2026-01-02 03:04:05.12+01' g, date '2026-01-02' h, E'x\\ny' i WHERE $CONDITIONS"""
        self.assertEqual(self.text("--query", query, "--hive-delims-replacement", " "),
                         "2026-01-02 03:04:05.0,1.0E10,00 ff 10,true,1.0E-4,100.0,2026-01-02 02:04:05.12,2026-01-02,x y\n")

    def test_splits_keep_nulls_and_rows_outside_the_boundaries(self):
        for flags in ((), ("--boundary-query", "SELECT 5, 100")):
            self.load("s", "--split-by", "k", "-m", "4", "--columns", "id", "--target-dir", "/split", "--delete-target-dir", *flags)
            self.assertEqual(sorted(self.lines("/split/*")), ["1", "2", "3"])
        self.assertEqual(len(self.names("/split")), 5)

    def test_splits_are_even_despite_a_skewed_key(self):
        self.source.query("CREATE TABLE skewed (id bigint PRIMARY KEY); INSERT INTO skewed SELECT generate_series(1, 100000) UNION ALL SELECT 1e15")
        for flags in ((), ("--split-by", "id")):
            self.load("skewed", "--warehouse-dir", "/house", "--delete-target-dir", *flags)
            sizes = [len(self.lines(f"/house/skewed/part-m-0000{i}")) for i in range(4)]
            self.assertEqual(sum(sizes), 100001)
            self.assertLess(max(sizes), 40000)

    def test_files_have_the_users_umask_in_every_format(self):
        for flag in ("--as-textfile", "--as-avrodatafile", "--as-parquetfile"):
            self.cluster.tusk(*self.command("--table", "s", "--target-dir", "/masked", "--delete-target-dir", flag), env={"TUSK_DFS_UMASK": "027"})
            self.assertEqual(set(self.cluster.tusk("dfs", "-stat", "%a", "/masked/*").split()), {"640"}, flag)
            self.assertEqual(self.cluster.tusk("dfs", "-stat", "%a", "/masked"), "750\n")

    def test_avro_parquet_and_compressed_text_have_the_same_rows(self):
        for flags, name in [(("--as-avrodatafile",), "part-m-00000.avro"), (("--as-avrodatafile", "-z"), "part-m-00000.avro"),
                            (("--as-parquetfile", "--compression-codec", "zstd"), "part-m-00000.parquet")]:
            self.load("s", "--target-dir", "/typed", "--delete-target-dir", *flags)
            self.assertEqual(self.names("/typed"), ["_SUCCESS", name])
            self.assertEqual(self.typed_rows(f"/typed/{name}"), [(1, "a,b", Decimal("1.50"), 1), (2, None, None, None), (3, "c", Decimal("0.00"), 1000)])
        for flags, name in [(("-z",), "part-m-00000.gz"), (("--compression-codec", "org.apache.hadoop.io.compress.SnappyCodec"), "part-m-00000.snappy")]:
            self.load("s", "--target-dir", "/typed", "--delete-target-dir", "-m", "1", "--columns", "id", *flags)
            self.assertEqual(self.lines(f"/typed/{name}"), ["1", "2", "3"])

    def test_fastavro_and_pyarrow_read_values_of_every_type(self):
        key = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"
        values = [("boolean", "t", True), ("smallint", "-32768", -32768), ("bigint", "9223372036854775807", 2**63 - 1), ("real", "1.5", 1.5), ("float8", "0.1", 0.1),
                  ("numeric(10,2)", "-1.5", Decimal("-1.5")), ("numeric(38,0)", "9" * 38, Decimal("9" * 38)), ("numeric", "0.12345678901234567", Decimal("0.12345678901234567")),
                  ("numeric(50,25)", "0." + "1" * 25, "0." + "1" * 25), ("text", "ä🐘\n", "ä🐘\n"), ("varchar(3)", "", ""), ("char(3)", "a ", "a"),
                  ("bytea", "\\x00ff10", b"\x00\xff\x10"), ("uuid", key, UUID(key)), ("json", '{"a":  1}', '{"a":  1}'), ("jsonb", '{"b":1.50}', '{"b": 1.50}'),
                  ("date", "0001-01-01", datetime.date(1, 1, 1)), ("time", "03:04:05.000001", datetime.time(3, 4, 5, 1)),
                  ("timestamp", "1969-12-31 23:59:59.999999", datetime.datetime.fromisoformat("1969-12-31 23:59:59.999999")),
                  ("timestamptz", "2026-01-02 12:04:05.000001+09", datetime.datetime(2026, 1, 2, 3, 4, 5, 1, datetime.UTC)),
                  ("int[]", "{1,NULL}", [1, None]), ("text[]", "{}", []), ("inet", "10.0.0.0/8", "10.0.0.0/8")]
        self.source.query(f"""CREATE TABLE every (id int, {", ".join(f"c{i} {one[0]}" for i, one in enumerate(values))});
            INSERT INTO every VALUES (1, {", ".join(f"'{one[1]}'" for one in values)}); INSERT INTO every VALUES (2)""")
        for flag, extension in (("--as-avrodatafile", "avro"), ("--as-parquetfile", "parquet")):
            self.load("every", "--target-dir", "/every", "--delete-target-dir", flag)
            full, empty = self.typed_rows(f"/every/part-m-00000.{extension}")
            self.assertEqual(empty, (2, *[None] * len(values)))
            for (kind, _, expected), read in zip(values, full[1:], strict=True):
                with self.subTest(extension, kind=kind):
                    self.assertEqual(read, expected)

    def test_a_value_that_a_format_cannot_hold_is_refused_with_its_column(self):
        self.source.query("CREATE TABLE spans AS SELECT 1 AS id, interval '1 day' AS fine, interval '-00:00:01' AS span, 2 AS last")
        for flag, extension in (("--as-avrodatafile", "avro"), ("--as-parquetfile", "parquet")):
            flags = (flag, "--target-dir", f"/spans/{extension}")
            self.assertRegex(self.refused("spans", *flags), 'column "span" does not fit the format; .* --map-column-java span=String')
            self.load("spans", *flags, "--columns", "id,span", "--map-column-java", "span=String")
            self.assertEqual(self.typed_rows(f"/spans/{extension}/part-m-00000.{extension}"), [(1, "-00:00:01")])

    def test_a_value_that_is_spelled_like_null_is_counted(self):
        command = self.command("-e", "SELECT 'null' a, NULL b, 0 c", "-m", "1", "--target-dir", "/lookalike", "--delete-target-dir")
        self.assertIn("1 values are spelled like NULL", self.cluster.expect("tusk", *command).stderr)
        self.assertNotIn("like NULL", self.cluster.expect("tusk", *command, "--null-string", "@").stderr)

    def test_files_of_another_layout_are_not_added(self):
        self.source.query("CREATE TABLE laid (id int, v text, at timestamp); INSERT INTO laid VALUES (1, 'a', '2026-01-01')")
        for name, mode in (("merged", MERGE), ("appended", APPEND)):
            flags = ("--target-dir", f"/laid/{name}", "-m", "1")
            self.load("laid", *flags, *mode)
            for other in (("--columns", "v,id,at"), ("--null-string", "@"), ("--fields-terminated-by", ";")):
                self.assertIn("other columns, delimiters or NULL markers", self.refused("laid", *flags, *mode, *other))
            self.assertIn("other columns", self.refused("laid", *flags, "--append", "--columns", "id"))
            self.assertIn("has another format", self.refused("laid", *flags, *mode, "--as-parquetfile"))
            self.assertEqual(self.lines(f"/laid/{name}/*"), ["1,a,2026-01-01 00:00:00.0"])
        self.source.query("ALTER TABLE laid ADD z int; INSERT INTO laid VALUES (2, 'b', '2026-01-02', 7)")
        self.cluster.tusk("dfs", "-rm", "/laid/appended/_sqoop_layout*")
        self.assertEqual(self.load("laid", "--target-dir", "/laid/appended", *APPEND), 1)

    def test_the_bare_command_reads_an_options_file(self):
        options = self.cluster.scratch / "options"
        options.write_text("# The source\n" + "\n".join(self.command()[1:]) + "\n\n--where\nid > 1 AND \\\n  id < 3\n--target-dir\n'/from options'\n")
        self.cluster.output(self.cluster.binaries.parent / "lib/tusk/hadoop/bin/sqoop", "--options-file", options, "--table", "s")
        self.assertEqual(self.lines("/from options/*"), ["2,null,null,null"])

    def test_an_append_can_be_killed_anywhere_and_repeated(self):
        random = seeded_random("kills")
        flags = (*APPEND, "--target-dir", "/grown/events")
        self.source.query("CREATE TABLE events (id serial PRIMARY KEY, note text); INSERT INTO events (note) VALUES ('a'), ('b'), ('c')")
        began = time.monotonic()
        self.assertEqual(self.load("events", *flags), 3)
        duration = time.monotonic() - began
        self.assertEqual(self.load("events", *flags), 0)
        self.source.query("INSERT INTO events (note) VALUES ('d')")
        self.assertEqual(self.load("events", *flags, "--last-value", "0"), 1)
        for _ in range(15):
            self.source.query("INSERT INTO events (note) SELECT md5(i::text) FROM generate_series(1, 2000) i")
            run = self.start("events", *flags)
            time.sleep(random.uniform(0, 1.5 * duration))
            run.kill()
            run.wait()
        wait_until(lambda: self.cluster.run("tusk", *self.command("--table", "events", *flags)).returncode == 0, "an import")
        self.assertEqual(sorted(self.lines("/grown/events/*")), sorted(self.source.query("SELECT id || ',' || note FROM events")))
        self.source.query("INSERT INTO events VALUES (0, 'late')")
        self.assertIn("the source has 30005 rows and the last import saw only 30004", self.refused("events", *flags))
        self.assertEqual(self.load("events", *flags, "--last-value", "30004"), 0)
        self.cluster.tusk("dfs", "-rm", "/grown/events/part-*")
        self.assertEqual(self.load("events", *flags), 0)
        self.assertIn("go on from there with --last-value '30004'", self.refused("events", *flags, "--where", "id > 0", "--last-value", "0"))
        self.assertEqual(self.load("events", *flags, "--where", "id > 0", "--last-value", "30004"), 0)

    def test_of_two_concurrent_appends_only_one_commits(self):
        self.gated_view("race")
        self.cluster.tusk("dfs", "-mkdir", "/race")
        flags = (*APPEND, "-m", "1", "--target-dir", "/race")
        with self.open_transaction("SELECT pg_advisory_xact_lock(1)"):
            runs = []
            for count in (1, 2):
                runs.append(self.start("race", *flags))
                self.await_session(f"(SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'advisory') = {count}")
        self.assertEqual(sorted(run.wait(120) for run in runs), [0, 1])
        self.assertEqual(len(self.lines("/race/*")), 40000)

    def test_a_merge_replaces_rows_in_every_format(self):
        for name, flags in [("text", (*QUOTED, "-z")), ("avro", ("--as-avrodatafile",)), ("parquet", ("--as-parquetfile",))]:
            with self.subTest(name):
                table, flags = f"merged_{name}", (*flags, *MERGE, "--warehouse-dir", "/merged")
                self.source.query(f"""CREATE TABLE {table} (id int PRIMARY KEY, v text, at timestamp);
                    INSERT INTO {table} VALUES (1, E'a,"b"\\nc', '2026-01-01'), (2, 'old', '2026-01-02'), (3, 'same', '2026-01-03')""")
                if name != "text":
                    self.source.query(f"ALTER TABLE {table} ADD wide numeric(65,30) DEFAULT 1e-30")
                self.assertEqual(self.load(table, *flags), 3)
                with self.open_transaction(f"UPDATE {table} SET v = 'late', at = '2026-01-04' WHERE id = 2"):
                    self.source.query(f"INSERT INTO {table} VALUES (4, 'new', '2026-01-05')")
                    self.assertEqual(self.load(table, *flags), 2)
                self.assertEqual(self.load(table, *flags), 3)
                if name != "text":
                    [file] = [one for one in self.names(f"/merged/{table}") if one.startswith("part")]
                    self.assertEqual([(key, value, at.day, Decimal(wide).scaleb(30)) for key, value, at, wide in self.typed_rows(f"/merged/{table}/{file}")],
                                     [(1, 'a,"b"\nc', 1, 1), (2, "late", 4, 1), (3, "same", 3, 1), (4, "new", 5, 1)])
                self.assertIn("import all again", self.refused(table, *flags, "--columns", "id,at"))
        self.assertEqual(sorted(self.lines("/merged/merged_text/*")), ['1,"a,\\"b\\"', "2,late,2026-01-04 00:00:00.0", "3,same,2026-01-03 00:00:00.0",
                                                                      "4,new,2026-01-05 00:00:00.0", 'c",2026-01-01 00:00:00.0'])
        self.assertIn("cannot be read back", self.refused("merged_text", *MERGE))
        self.assertIn("--append or --merge-key", self.refused("merged_text", *MODIFIED, "--warehouse-dir", "/merged"))
