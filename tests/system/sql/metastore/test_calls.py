"""Single calls of Thrift's client."""
import socket
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest
from metastore_case import MetastoreCase
from metastore_client import PORT, columns, connect, partition, text_table
from pymetastore.hive_metastore import ttypes
from pymetastore.hive_metastore.ttypes import (
    AlreadyExistsException,
    InvalidObjectException,
    InvalidOperationException,
    MetaException,
    NoSuchObjectException,
)
from pymetastore.metastore import HMS
from thrift.Thrift import TApplicationException
from thrift.transport.TTransport import TFramedTransport


@pytest.mark.ci
class Calls(MetastoreCase):
    def test_only_committed_names_show(self):
        client, db = self.client, self.db
        self.sql("BEGIN; CREATE TABLE t (id serial)")
        self.assertEqual(client.get_all_tables(db), [])
        self.sql("COMMIT")
        table = client.get_table_req(ttypes.GetTableRequest(f"@hive#{db}", "t")).table
        self.assertEqual((table.parameters["spark.sql.sources.provider"], table.sd.serdeInfo.parameters["path"]), ("delta", f"{self.files}/user/tusk/warehouse/{db}/t"))
        self.assertIn("SequenceFile", table.sd.inputFormat)
        self.sql("ALTER TABLE t RENAME TO u")
        self.assertEqual([(one.dbName, one.tableName) for one in client.get_table_meta(db, "*", [])], [(db, "u")])
        self.assertRaises(NoSuchObjectException, client.get_table, db, "t")
        self.sql("DROP TABLE u")
        self.assertEqual(client.get_all_tables(db), [])

    def test_names_that_differ_in_case_are_not_confused(self):
        self.sql('CREATE TABLE "T" (id int); CREATE TABLE "U" (id int); CREATE TABLE u (id int)')
        self.assertEqual(self.client.get_tables(self.db, "t|U*"), ["u"])
        self.assertRaises(NoSuchObjectException, self.client.drop_table, self.db, "T", True)
        self.assertTrue(self.client.get_table(self.db.upper(), "U").sd.location.endswith("/u"))

    def test_what_others_would_misread_is_refused(self):
        self.put(f"{self.directory}/a.csv", "id\n1\n")
        self.sql(f"""CREATE TABLE parent (id int) PARTITION BY LIST (id); CREATE TABLE child PARTITION OF parent DEFAULT; CREATE VIEW v AS TABLE child;
            CREATE TABLE f (id int) WITH (format = 'csv', location = 'dfs://{self.directory}'); CREATE MATERIALIZED VIEW m AS TABLE child WITH NO DATA""")
        for name, reason in {"parent": "attached partitions", "v": "dialect", "f": "own options", "m": "populated"}.items():
            self.assertRaisesRegex(MetaException, reason, self.client.get_table, self.db, name)
        for options, reason in (({"parameters": {"transactional": "true"}}, "ACID"), ({"parameters": {"table_type": "ICEBERG"}}, "ICEBERG"), ({"location": "hdfs://other/t"}, "other")):
            self.assertRaisesRegex(InvalidObjectException, reason, self.client.create_table, text_table(self.db, "t", **options))

    def test_one_of_concurrent_creations_wins(self):
        def create(number):
            with connect(self.host, "ann") as client:
                try:
                    client.create_table(text_table(self.db, "t", location=f"{self.directory}/{number}"))
                except AlreadyExistsException:
                    return None
                return f"{self.files}{self.directory}/{number}"
        with ThreadPoolExecutor(6) as pool:
            self.assertEqual(list(filter(None, pool.map(create, range(6)))), [self.client.get_table(self.db, "t").sd.location])

    def test_only_managed_files_go_with_their_table(self):
        client, db, managed = self.client, self.db, f"/user/hive/warehouse/{self.db}.db"
        client.create_table(text_table(db, "e", location=self.directory))
        client.create_table(text_table(db, "m"))
        self.hive("INSERT INTO e VALUES (1); INSERT INTO m VALUES (2)")
        self.sql("CREATE VIEW v AS TABLE m; CREATE TABLE own (id int)")
        table = client.get_table(db, "m")
        table.tableName = "n"
        client.alter_table(db, "m", table)
        client.create_table(text_table(db, "m"))
        self.assertRaisesRegex(MetaException, "depend", client.drop_table, db, "n", True)
        self.assertRaisesRegex(MetaException, "keep its files", client.drop_table, db, "own", False)
        self.assertEqual([self.sql(f"TABLE {name}") for name in "mnv"], [[], [(2,)], [(2,)]])
        self.assertRaises(InvalidOperationException, client.drop_database, db, True, False)
        client.drop_database(db, True, True)
        self.assertFalse(self.exists(managed))
        self.assertEqual(self.cluster.tusk("dfs", "-cat", f"{self.directory}/*"), "1\n")

    def test_parameters_and_columns_come_back(self):
        client, db = self.client, f"{self.db}x"
        client.create_database(ttypes.Database(db, "a comment", self.directory, {"team": "ä"}))
        database = client.get_database(db)
        self.assertEqual((database.description, database.locationUri, database.parameters, database.ownerName), ("a comment", self.files + self.directory, {"team": "ä"}, "ann"))
        self.assertRaises(AlreadyExistsException, client.create_database, database)
        client.create_table(text_table(db, "t", parameters={"Mixed": "'\n", "old": ""}))
        table = client.get_table(db, "t")
        del table.parameters["old"]
        table.sd.cols += columns(["s struct<date:varchar(3),n:map<int,decimal(4,1)>> remark"])
        table.sd.serdeInfo.parameters["own"] = "1"
        client.alter_table(db, "t", table)
        self.assertEqual(client.get_table(db, "t"), table)
        self.assertEqual((table.parameters, table.sd.location), ({"Mixed": "'\n"}, f"{self.files}{self.directory}/t"))

    def test_filters_compare_by_type(self):
        self.client.create_table(text_table(self.db, "t", "n int", "s string"))
        self.hive("INSERT INTO t VALUES (1, 9, '9'), (2, 10, '10'), (3, NULL, 'a/b=%')")
        null = "__HIVE_DEFAULT_PARTITION__"
        for condition, expected in {"n < 10": ["9"], 's < "9"': ["10"], "9 < N": ["10"], "n != 9": ["10"], '(n = 9 or s like ".*=%") and s <> "x"': ["9", null],
                                    "n between 9 and 10 and (n) not in (9, 8)": ["10"], 's = ""': [], "n = 9 and n = 10": []}.items():
            self.assertCountEqual([one.values[0] for one in self.client.get_partitions_by_filter(self.db, "t", condition, -1)], expected, condition)
        for condition in "n <", "id = 1", 'n = "x"', "s > 1", "n = 1 xor n = 2", "(" * 100_000:
            self.assertRaisesRegex(MetaException, "filter", self.client.get_partitions_by_filter, self.db, "t", condition, -1)
        self.assertEqual(self.client.get_partition_names_ps(self.db, "t", ["", "a/b=%"], -1), [f"n={null}/s=a%2Fb%3D%25"])

    def test_pymetastore_reads_partitions(self):
        self.client.create_table(text_table(self.db, "t", "n int"))
        self.client.add_partition(partition(self.db, "t", "1"))
        metastore = HMS(self.client)
        self.assertEqual([(one.values, one.cat_name) for one in metastore.get_partitions(self.db, "t")], [(["1"], "hive")])
        self.assertEqual(metastore.get_partition(self.db, "t", "n=1").cat_name, "hive")
        self.assertEqual([column.name for column in metastore.get_table(self.db, "t").partition_columns], ["n"])

    def test_partitions_are_added_moved_and_dropped(self):
        client, db, root = self.client, self.db, self.directory
        client.create_table(text_table(db, "t", "n int", location=f"{root}/t"))
        self.put(f"{root}/t/n=01/f", "1\n")
        self.put(f"{root}/far/f", "2\n")
        self.assertEqual(client.add_partitions([partition(db, "t", "01"), partition(db, "t", "2", location=f"{root}/far"), partition(db, "t", "3")]), 3)
        self.assertEqual(client.get_partition_names(db, "t", -1), ["n=01", "n=2", "n=3"])
        self.assertRaises(AlreadyExistsException, client.add_partition, partition(db, "t", "01", location=f"{root}/other"))
        self.assertEqual([one.sd.location for one in client.get_partitions_by_names(db, "t", ["n=01", "n=1", "n=2"])], [f"{self.files}{root}/{name}" for name in ("t/n=01", "far")])
        own = client.get_partition(db, "t", ["3"])
        own.sd.serdeInfo.parameters["field.delim"] = ","
        self.assertRaisesRegex(InvalidOperationException, "format of its own", client.alter_partition, db, "t", own)
        client.rename_partition(db, "t", ["2"], partition(db, "t", "5"))
        client.drop_partition(db, "t", ["01"], True)
        self.assertRaises(NoSuchObjectException, client.get_partition, db, "t", ["01"])
        self.assertEqual(self.sql("TABLE t"), [(2, 5)])
        client.add_partition(partition(db, "t", "01"))
        self.assertCountEqual(self.sql("TABLE t"), [(1, 1), (2, 5)])
        self.put(f"{root}/t/n=1/f", "3\n")
        self.assertEqual([one.values for one in client.get_partitions_by_filter(db, "t", "n = 1", -1)], [["01"], ["1"]])
        self.assertEqual(client.get_partition_names_ps(db, "t", ["01"], -1), ["n=01"])
        self.assertRaisesRegex(MetaException, "in both", client.drop_partition, db, "t", ["01"], False)
        for version in 6, 7:
            self.put(f"{root}/t/n=6/v{version}/f", f"{version}\n")
        client.add_partitions_req(ttypes.AddPartitionsRequest(db, "t", [partition(db, "t", "6", location=f"{root}/t/n=6/v7")], True))
        self.assertEqual(self.sql("SELECT id FROM t WHERE n = 6"), [(7,)])

    def test_a_failed_read_is_no_missing_table(self):
        # The damaged files would fail the dumps of other tests.
        self.addCleanup(self.cluster.tusk, "dfs", "-rm", "-r", "-skipTrash", f"/user/tusk/warehouse/{self.db}")
        self.sql("CREATE TABLE t (id int)")
        self.put(f"/user/tusk/warehouse/{self.db}/t/_delta_log/{1:020}.json", "{")
        self.put(f"/user/tusk/warehouse/{self.db}/u", "{")
        for name in "tu":
            self.assertRaises(MetaException, self.client.get_table, self.db, name)

    def test_a_registered_view_lends_no_privileges(self):
        self.sql("CREATE TABLE t AS SELECT 1 AS id; REVOKE ALL ON t FROM PUBLIC")
        self.hive(f"REGISTER VIEW v (id int) AS 'SELECT id FROM {self.db}.t'; REGISTER VIEW w (id int) PROPERTIES ('presto_view' = 'true') AS 'text'")
        self.sql("GRANT SELECT ON v TO bob")
        self.assertEqual(self.sql("TABLE v"), [(1,)])
        self.assertRaises(psycopg.errors.InsufficientPrivilege, self.session(user="bob"), "TABLE v")
        for query in "TABLE w", "SELECT count(*) FROM w WHERE id = 1", "SELECT id FROM t JOIN w USING (id)":
            self.assertRaisesRegex(psycopg.NotSupportedError, "dialect of Trino", self.sql, query)

    def test_privileges_reach_the_files_of_a_managed_table(self):
        self.cluster.tusk("dfs", "-mkdir", "-p", self.directory, user="ann")
        self.client.create_table(text_table(self.db, "e", location=self.directory))
        self.client.create_table(text_table(self.db, "m"))
        self.hive("INSERT INTO e VALUES (1); INSERT INTO m VALUES (2)")
        warnings, files = [], f"/user/hive/warehouse/{self.db}.db/m/*"
        self.cluster.refused("dfs", "-cat", files, user="bob")
        self.sql.connection.add_notice_handler(lambda notice: warnings.append(notice.message_primary))
        self.sql("REVOKE ALL ON e, m FROM PUBLIC; GRANT SELECT ON m TO bob")
        self.assertEqual([self.directory in warning for warning in warnings], [True])
        self.hive("INSERT INTO m VALUES (2)")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", files, user="bob"), "2\n2\n")
        self.cluster.refused("dfs", "-cat", files, user="eve")
        self.hive("INSERT OVERWRITE TABLE m VALUES (3)")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", files, user="bob"), "3\n")
        self.cluster.refused("dfs", "-cat", files, user="eve")
        self.cluster.csv_rows(f"ALTER TABLE {self.db}.m OWNER TO eve")
        self.session(user="eve")("REVOKE SELECT ON m FROM bob")
        for user in "ann", "bob":
            self.cluster.refused("dfs", "-cat", files, user=user)

    def test_a_dump_restores_a_table_that_only_spark_reads(self):
        self.hive(f"CREATE EXTERNAL TABLE t (col array<string>) LOCATION '{self.directory}'")
        table = self.client.get_table(self.db, "t")
        table.parameters["spark.sql.sources.provider"], table.sd.inputFormat = "csv", "org.apache.hadoop.mapred.SequenceFileInputFormat"
        self.client.alter_table(self.db, "t", table)
        self.dump_and_restore()

    def test_a_dump_keeps_moved_and_dropped_partitions(self):
        for number, directory in enumerate(["t/k=A", "t/k=B", "elsewhere"]):
            self.put(f"{self.directory}/{directory}/rows", f"{number}\n")
        self.hive(f"""CREATE EXTERNAL TABLE t (id int) PARTITIONED BY (k string) LOCATION '{self.directory}/t' TBLPROPERTIES ('{'long' * 20}' = 'x');
            ALTER TABLE t DROP PARTITION (k = 'A'); ALTER TABLE t PARTITION (k = 'B') SET LOCATION '{self.directory}/elsewhere'""")
        self.dump_and_restore()
        self.assertEqual(self.sql("TABLE t"), [(2, "B")])

    def test_a_dump_keeps_nested_columns_and_a_closed_table(self):
        self.put(f"{self.directory}/rows", "k\3x\4y\x011\2b\n")
        self.hive(f"CREATE EXTERNAL TABLE t (m map<string,array<string>>, s struct<a:int,b:string>) LOCATION '{self.directory}'")
        self.sql("REVOKE ALL ON t FROM PUBLIC")
        self.dump_and_restore()
        self.assertEqual(self.hive("SELECT m['k'][1], s.b FROM t"), [("y", "b")])
        self.assertRaises(psycopg.errors.InsufficientPrivilege, self.session(user="bob"), "TABLE t")

    def test_a_dump_keeps_a_database_and_the_views_of_engines(self):
        client, db = self.client, self.db
        client.alter_database(db, ttypes.Database(db, "a comment", self.directory, {"team": "ä'"}))
        self.sql("CREATE TABLE t AS SELECT 1 AS id; REVOKE ALL ON t FROM PUBLIC")
        self.hive(f"""REGISTER VIEW v (id int) AS 'SELECT id FROM {db}.t';
            REGISTER VIEW w (id tinyint, m map<string,int>, s struct<a:int>) PROPERTIES ('presto_view' = 'true') AS 'text'""")
        before = client.get_database(db), client.get_table(db, "v"), client.get_table(db, "w")
        dump = self.cluster.expect("pg_dump", "--schema", db, self.sql.text).stdout
        self.sql(f"DROP SCHEMA {db} CASCADE")
        self.cluster.expect("psql", "-v", "ON_ERROR_STOP=1", self.sql.text, stdin=dump)
        self.assertEqual((client.get_database(db), client.get_table(db, "v"), client.get_table(db, "w")), before)
        self.assertEqual(self.sql("TABLE v"), [(1,)])
        self.assertRaisesRegex(psycopg.NotSupportedError, "dialect of Trino", self.sql, "TABLE w")
        for statement in "TABLE v", "SECURITY LABEL FOR tusk ON VIEW v IS '{}'", f"SECURITY LABEL FOR tusk ON SCHEMA {db} IS '{{}}'":
            self.assertRaises(psycopg.errors.InsufficientPrivilege, self.session(user="bob"), statement)
        self.assertRaisesRegex(psycopg.DataError, "does not fit", self.sql, "SECURITY LABEL FOR tusk ON VIEW v IS '{}'")

    def dump_and_restore(self):
        before = self.client.get_table(self.db, "t")
        dump = self.cluster.expect("pg_dump", "--table", f"{self.db}.t", self.sql.text).stdout
        self.sql("DROP TABLE t")
        self.cluster.expect("psql", "-v", "ON_ERROR_STOP=1", self.sql.text, stdin=dump)
        self.assertEqual(self.client.get_table(self.db, "t"), before)

    def test_the_connection_outlasts_an_unknown_call(self):
        with socket.create_connection((self.host, PORT)) as other:
            other.sendall(b"GET / HTTP/1.1\r\n\r\n")
            self.assertEqual(other.recv(1), b"")
        with connect(self.host, wrap=TFramedTransport) as client:
            with self.assertRaises(TApplicationException) as raised:
                client.get_open_txns()
            self.assertEqual(raised.exception.type, TApplicationException.UNKNOWN_METHOD)
            self.assertEqual(client.get_databases("@hive#def*"), ["default"])
