"""Spark and Trino use Tusk's tables by name, and Tusk theirs."""
import datetime
from decimal import Decimal

import psycopg
from apache_spark import SparkError, spark_session
from metastore_case import MetastoreCase
from metastore_client import PORT
from trino.exceptions import TrinoQueryError
from trino_server import trino_server

MOMENT = datetime.datetime(2026, 5, 1, 1, 2, 3, 456000, datetime.UTC)
# Each type with a literal, and the value that other engines read.
TYPES = {"boolean": ("t", True), "smallint": ("-1", -1), "integer": ("2", 2), "bigint": (2**62, 2**62), "real": ("1.5", 1.5), "float8": ("0.1", 0.1),
         "numeric(9,2)": ("1.25", Decimal("1.25")), "numeric": ("1.5", Decimal("1.5")), "text": ("ä", "ä"), "varchar(3)": ("a", "a"), "char(2)": ("ab", "ab"),
         "bytea": (r"\x00ff", b"\0\xff"), "date": ("2026-05-01", MOMENT.date()), "timestamp": (MOMENT, MOMENT), "timestamptz": (MOMENT, MOMENT),
         "time": ("01:02:03", "01:02:03"), "interval": ("1 day", "1 day"), "json": ("[1]", "[1]"), "jsonb": ("[1]", "[1]"), "int[]": ("{1,NULL}", [1, None]),
         "uuid": ("00000000-0000-0000-0000-000000000001",) * 2}


class Engines(MetastoreCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        uri = f"thrift://{cls.host}:{PORT}"
        cls.spark = staticmethod(cls.enterClassContext(spark_session(cls.cluster.scratch, {"spark.hadoop.hive.metastore.uris": uri}, {"HADOOP_USER_NAME": "ann"})))
        both = {"hive.metastore.uri": uri, "hive.metastore.thrift.impersonation.enabled": "true", "hive.hdfs.impersonation.enabled": "true"}
        catalogs = {"hive": {"connector.name": "hive", "hive.security": "allow-all"} | both, "delta": {"connector.name": "delta_lake"} | both}
        cls.trino = cls.enterClassContext(trino_server(cls.cluster.scratch / "trino", catalogs, "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=256m", "-Duser.timezone=UTC"))

    def setUp(self):
        super().setUp()
        self.spark(f"USE {self.db}", "SET hive.exec.dynamic.partition.mode=nonstrict", "SET spark.sql.hive.convertInsertingPartitionedTable=false")

    def assert_rows(self, catalog, table, expected, query="SELECT * FROM {}"):
        self.assertCountEqual(self.sql(query.format(table)), expected, "in Tusk")
        self.assertCountEqual(self.spark(f"REFRESH TABLE {table}", query.format(table)), expected, "in Spark")
        self.assertCountEqual(self.trino(query.format(f"{catalog}.{self.db}.{table}")), expected, "in Trino")

    def test_tables_of_tusk_are_read_after_changes(self):
        options = {"plain": "", "vectors": "WITH (delta.enableDeletionVectors = true)", "mapped": """WITH ("delta.columnMapping.mode" = 'name')"""}
        for name, option in options.items():
            with self.subTest(name):
                for statement in (f"CREATE TABLE {name} {option} AS SELECT i AS id, 0 AS old FROM generate_series(1, 1000) i", f"ALTER TABLE {name} RENAME old TO n",
                                  f"DELETE FROM {name} WHERE id <= 100", f"UPDATE {name} SET n = 1 WHERE id % 10 = 0"):
                    self.sql(statement)
                self.assert_rows("delta", name, [(900, 90)], "SELECT count(*), sum(n) FROM {}")
        self.assertCountEqual([row[1] for row in self.spark("SHOW TABLES")], options)
        self.assertCountEqual([row[0] for row in self.trino(f"SHOW TABLES FROM delta.{self.db}")], options)
        self.assertRaisesRegex(TrinoQueryError, "Delta Lake table", self.trino, f"TABLE hive.{self.db}.plain")

    def test_every_type_is_read(self):
        self.sql("CREATE TABLE t AS SELECT " + ", ".join(f"'{literal}'::{kind} AS c{i}" for i, (kind, (literal, _)) in enumerate(TYPES.items())))
        for (row,) in self.spark("TABLE t"), self.trino(f"TABLE delta.{self.db}.t"):
            self.assertEqual([value.replace(tzinfo=datetime.UTC) if isinstance(value, datetime.datetime) else value for value in row], [value for _, value in TYPES.values()])

    def test_spark_creates_and_changes_delta_tables(self):
        self.sql("CREATE TABLE own (id bigint, s text)")
        self.spark("CREATE TABLE t (id bigint, s string) USING delta PARTITIONED BY (s)", "spark.range(1, 3).write.format('delta').saveAsTable('saved')")
        for name in "t", "own":
            self.spark(f"INSERT INTO {name} VALUES (1, 'a')", f"MERGE INTO {name} d USING saved ON d.id = saved.id WHEN MATCHED THEN UPDATE SET s = 'b' "
                       "WHEN NOT MATCHED THEN INSERT (id, s) VALUES (saved.id, 'c')", f"ALTER TABLE {name} RENAME TO moved")
            self.sql("INSERT INTO moved VALUES (3, 'd')")
            self.assert_rows("delta", "moved", [(1, "b"), (2, "c"), (3, "d")])
            self.spark("CREATE OR REPLACE TABLE moved USING delta COMMENT 'new' TBLPROPERTIES (k = 'v') AS SELECT 7 AS n")
            self.assertEqual(self.sql("TABLE moved"), [(7,)])
            self.spark("DROP TABLE moved")
            self.assertFalse(self.exists(f"/user/hive/warehouse/{self.db}.db/moved"))

    def test_four_formats_give_equal_rows(self):
        row = "1, 'ä', 1.25, date '2026-05-01', timestamp '2026-05-01 01:02:03.456', array(1, 2)"
        expected = [(1, "ä", Decimal("1.25"), MOMENT.date(), MOMENT.replace(tzinfo=None), [1, 2])]
        for name in "textfile", "parquet", "orc", "avro":
            with self.subTest(name):
                delimiters = "ROW FORMAT DELIMITED FIELDS TERMINATED BY ',' COLLECTION ITEMS TERMINATED BY '|'" if name == "textfile" else ""
                self.hive(f"CREATE EXTERNAL TABLE {name} (id int, s string, n decimal(9,2), d date, t timestamp, a array<int>) {delimiters} STORED AS {name} LOCATION '{self.directory}/{name}'")
                writers = [self.spark, self.hive] if name in ("textfile", "parquet") else [self.spark]
                for write in writers:
                    write(f"INSERT INTO {name} SELECT {row}")
                self.assert_rows("hive", name, expected * len(writers))

    def test_partition_values_survive_and_only_those_written_are_replaced(self):
        values = ["a/b", "c=d", "50%", "e f", "{ä}", None]
        rows = ", ".join(f"({i}, {'NULL' if value is None else repr(value)})" for i, value in enumerate(values))
        for name, storage in {"serde": "STORED AS parquet", "source": "USING parquet"}.items():
            with self.subTest(name):
                self.spark(f"CREATE TABLE {name} (id int) {storage} PARTITIONED BY (p string)", f"INSERT INTO {name} VALUES {rows}",
                           "SET spark.sql.sources.partitionOverwriteMode=dynamic", f"INSERT OVERWRITE {name} VALUES (7, 'a/b'), (8, 'new')",
                           f"ALTER TABLE {name} DROP PARTITION (p = 'new')", "RESET spark.sql.sources.partitionOverwriteMode")
                self.hive(f"INSERT INTO {name} VALUES (9, 'e f')")
                self.assert_rows("hive", name, [(7, "a/b"), *enumerate(values[1:], 1), (9, "e f")])
                self.assert_rows("hive", name, [(2,), (3,), (9,)], "SELECT id FROM {} WHERE p IN ('50%', 'e f')")
        self.spark("INSERT OVERWRITE source VALUES (1, 'only')")
        self.assert_rows("hive", "source", [(1, "only")])

    def test_an_overwrite_may_change_the_spelling_of_a_partition(self):
        self.spark(f"spark.range(1).write.parquet('{self.files}{self.directory}/month=01')",
                   f"CREATE TABLE t (id bigint, month int) USING parquet PARTITIONED BY (month) LOCATION '{self.files}{self.directory}'", "INSERT INTO t VALUES (1, 1)")
        self.assert_rows("hive", "t", [(0, 1), (1, 1)])
        # With Hive Metastore, this statement succeeds and leaves the table empty.
        self.assertRaisesRegex(SparkError, "succeeds when repeated", self.spark, "INSERT OVERWRITE t VALUES (2, 1)")
        self.assert_rows("hive", "t", [(2, 1)])
        self.spark("INSERT OVERWRITE t VALUES (2, 1)")
        self.spark("CREATE TABLE u STORED AS orc PARTITIONED BY (month) AS TABLE t", "INSERT OVERWRITE u PARTITION (month = 1) SELECT id FROM t WHERE id < 0")
        self.assert_rows("hive", "u", [])

    def test_what_one_engine_would_misread_is_refused(self):
        self.spark("CREATE TABLE mixed USING parquet PARTITIONED BY (Day) AS SELECT 1 AS id, 1 AS Day", "CREATE TABLE buckets (id int) USING parquet CLUSTERED BY (id) INTO 4 BUCKETS",
                   "CREATE TABLE filled USING parquet AS SELECT 1 AS id", "ALTER TABLE filled ADD COLUMNS (n int DEFAULT 42)")
        self.assertRaisesRegex(SparkError, "upper case", self.spark, "ALTER TABLE mixed PARTITION (Day = 1) RENAME TO PARTITION (Day = 9)")
        self.assert_rows("hive", "mixed", [(1, 1)])
        for statement, reason in {"INSERT INTO buckets VALUES (3)": "into buckets", "SELECT * FROM filled": "DEFAULT", "INSERT INTO filled (id) VALUES (2)": "DEFAULT"}.items():
            self.assertRaisesRegex(psycopg.NotSupportedError, reason, self.hive, statement)
        self.assertEqual((self.spark("TABLE buckets"), self.spark("TABLE filled")), ([], [(1, 42)]))

    def test_text_beyond_its_type_reads_as_in_spark(self):
        self.put(f"{self.directory}/rows", "abcde,abcde,200\na,a,-128\n")
        self.spark(f"CREATE EXTERNAL TABLE t (v varchar(3), c char(3), n tinyint) ROW FORMAT DELIMITED FIELDS TERMINATED BY ',' LOCATION '{self.files}{self.directory}'")
        self.assertEqual(self.sql("TABLE t"), self.spark("TABLE t"))

    def test_old_dates_are_not_shifted(self):
        values = "1 AS id, date '0600-01-01' AS day, timestamp '1000-01-01 00:00:00' AS old, timestamp '2000-01-01 00:00:00' AS new"
        for mode in "LEGACY", "CORRECTED":
            self.spark(*(f"SET spark.sql.parquet.{kind}RebaseModeInWrite={mode}" for kind in ("datetime", "int96")), f"CREATE TABLE {mode} USING parquet AS SELECT {values}")
        self.spark(f"CREATE TABLE avro STORED AS avro AS SELECT {values}")
        self.assertEqual(self.sql("SELECT day FROM avro UNION SELECT day FROM corrected"), [(datetime.date(600, 1, 1),)])
        self.assertEqual(self.sql("SELECT a.new::date::text, b.old::date::text FROM legacy a, corrected b"), [("2000-01-01", "1000-01-01")])
        for column in "day", "old":
            self.assertRaisesRegex(psycopg.NotSupportedError, "legacy calendar", self.sql, f"SELECT {column} FROM legacy")

    def test_old_dates_are_not_shifted_in_nested_columns_or_by_path(self):
        values = "1 AS id, date '0600-01-01' AS day, array(named_struct('d', date '0600-01-01')) AS list, map('k', date '0600-01-01') AS pairs, array(date '2000-01-01') AS new"
        self.spark("SET spark.sql.parquet.datetimeRebaseModeInWrite=LEGACY", f"CREATE TABLE t USING parquet AS SELECT {values}",
                   "SET spark.sql.parquet.datetimeRebaseModeInWrite=CORRECTED")
        files = f"'dfs:///user/hive/warehouse/{self.db}.db/t/*.parquet'"
        for source in "t", files, f"read_parquet({files})":
            self.assertEqual(self.sql(f"SELECT id, new FROM {source}"), [(1, [datetime.date(2000, 1, 1)])])
            for query in "list FROM {}", "pairs FROM {}", "min(day) FROM {}", "id FROM {} WHERE day = '0600-01-01'":
                with self.subTest(query.format(source)):
                    self.assertRaisesRegex(psycopg.NotSupportedError, "legacy calendar", self.sql, "SELECT " + query.format(source))

    def test_privileges_outlast_an_overwrite(self):
        for directory, name, form in ("t", "t", "STORED AS parquet"), ("u", "renamed", "USING parquet"), ("p", "p", "USING parquet PARTITIONED BY (k)"):
            self.spark(f"CREATE TABLE {directory} (id int, k int) {form}")
            self.sql(f"REVOKE ALL ON {directory} FROM PUBLIC; GRANT SELECT ON {directory} TO bob")
            if name != directory:
                self.sql(f"ALTER TABLE {directory} RENAME TO {name}")
            self.spark(f"INSERT OVERWRITE {name} VALUES (42, 1)")
            self.cluster.tusk("dfs", "-ls", f"/user/hive/warehouse/{self.db}.db/{directory}", user="bob")
            self.cluster.refused("dfs", "-ls", f"/user/hive/warehouse/{self.db}.db/{directory}", user="eve")
            self.assertEqual(self.session(user="bob")(f"TABLE {name}"), [(42, 1)])
        self.sql("GRANT SELECT ON t TO PUBLIC")
        self.spark("INSERT OVERWRITE t VALUES (1, 1)", "CREATE TABLE other USING parquet AS TABLE t")
        self.cluster.tusk("dfs", "-ls", f"/user/hive/warehouse/{self.db}.db/t", user="eve")
        self.cluster.refused("dfs", "-ls", f"/user/hive/warehouse/{self.db}.db/other", user="eve")

    def test_a_quote_that_hive_pairs_across_fields_is_an_error(self):
        self.put(f"{self.directory}/rows", 'ab"c,d"e,f\n')
        self.spark(f"CREATE EXTERNAL TABLE t (a string, b string) ROW FORMAT SERDE 'org.apache.hadoop.hive.serde2.OpenCSVSerde' LOCATION '{self.files}{self.directory}'")
        self.assertEqual(self.spark("SELECT b FROM t"), [("f",)])
        self.assertRaisesRegex(psycopg.Error, "unpaired quote", self.sql, "SELECT b FROM t")

    def test_comparisons_ignore_the_padding_of_char(self):
        self.spark("CREATE TABLE t (id int, c char(4)) USING parquet", "INSERT INTO t VALUES (1, 'ab'), (2, 'abc')")
        self.assert_rows("hive", "t", [(1,)], "SELECT id FROM {} WHERE c = 'ab'")

    def test_everyday_statements_of_spark(self):
        db = f"{self.db}x"
        self.assertRaisesRegex(SparkError, "spark.sql.warehouse.dir", self.spark, f"CREATE DATABASE {db}")
        self.spark(f"CREATE DATABASE {db} LOCATION '{self.files}{self.directory}'", f"USE {db}", "spark.range(9, 11).selectExpr('id', 'id AS Day').write.partitionBy('Day').saveAsTable('t')",
                   "ALTER TABLE t ADD COLUMNS (s string)", "ALTER TABLE t SET TBLPROPERTIES (k = 'v')", "ANALYZE TABLE t COMPUTE STATISTICS", "MSCK REPAIR TABLE t",
                   "ALTER TABLE t RENAME TO u", "CREATE VIEW v AS SELECT 1 AS id", "CREATE OR REPLACE VIEW v AS SELECT id FROM u WHERE Day < 10",
                   "CREATE TABLE c USING csv OPTIONS (header true) AS TABLE v", "SHOW FUNCTIONS", "SHOW TABLE EXTENDED LIKE '*'")
        self.assertEqual(self.spark("TABLE c"), [(9,)])
        self.assertCountEqual(self.sql(f"TABLE {db}.u"), [(9, None, 9), (10, None, 10)])
        for name in "cv":
            self.assertRaisesRegex(psycopg.NotSupportedError, "Spark", self.sql, f"TABLE {db}.{name}")
        self.assertIn(("u",), self.sql(f"SELECT table_name FROM information_schema.columns WHERE table_schema = '{db}'"))
        self.assertEqual(self.spark("TRUNCATE TABLE u", "TABLE u"), [])
        self.spark("USE default", f"DROP DATABASE {db} CASCADE")
        self.assertFalse(self.exists(self.directory))

    def test_everyday_statements_of_trino(self):
        db = f"hive.{self.db}"
        for statement in (f"CREATE TABLE {db}.t WITH (partitioned_by = ARRAY['p']) AS SELECT 1 AS id, 9 AS p", f"INSERT INTO {db}.t VALUES (2, 9), (3, 10), (4, 11)",
                          f"DELETE FROM {db}.t WHERE p = 11", f"ANALYZE {db}.t", f"ALTER TABLE {db}.t ADD COLUMN s varchar", f"ALTER TABLE {db}.t RENAME TO u",
                          f"CREATE VIEW {db}.v AS SELECT id FROM {db}.u WHERE p > 9", f"CREATE SCHEMA {db}x", f"CREATE TABLE {db}x.t AS TABLE {db}.v",
                          f"INSERT INTO {db}x.t VALUES 4", f"CREATE TABLE delta.{self.db}.d AS TABLE {db}x.t", f"DROP SCHEMA {db}x CASCADE"):
            self.trino(statement)
        self.assert_rows("hive", "u", [(1, None, 9), (2, None, 9), (3, None, 10)])
        self.assert_rows("delta", "d", [(3,), (4,)])
        self.sql("CREATE VIEW own AS SELECT 1 AS id")
        self.assertLessEqual({("u",), ("v",)}, set(self.trino(f"SELECT table_name FROM hive.information_schema.columns WHERE table_schema = '{self.db}'")))
