"""Delta's features in SQL. Expected values come from the protocol, from deltalake, and from files that pyarrow writes."""
import datetime as dt
import json
import shutil
import unittest
import urllib.parse
from decimal import Decimal

import psycopg
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from deltalake import DeltaTable, QueryBuilder, write_deltalake
from local_cluster import LocalCluster

pytestmark = pytest.mark.ci
VECTORS, FEED, MAPPING = "delta.enableDeletionVectors = true", "delta.enableChangeDataFeed = true", "\"delta.columnMapping.mode\" = 'name'"
NOON = dt.datetime(2026, 6, 1, 12, tzinfo=dt.UTC)
cluster: LocalCluster
session: psycopg.Connection


def connect():
    host, port = cluster.sql_address()
    return psycopg.connect(host=host, port=port, dbname="tusk", autocommit=True, prepare_threshold=None)


@pytest.fixture(scope="module", autouse=True)
def cluster_and_session():
    global cluster, session
    with LocalCluster("--ingest", nodes=1) as cluster, connect() as session:
        cluster.tusk("dfs", "-mkdir", "/lake")
        sql("SET timezone = 'America/New_York'")
        yield


def sql(*statements):
    for statement in statements:
        cursor = session.execute(statement.encode())
    return cursor.fetchall() if cursor.description else cursor.rowcount


def create(name, columns, *options, clause=""):
    sql(f"CREATE TABLE {name} ({columns}) {clause} WITH ({', '.join([f'location = {chr(39)}dfs:///lake/{name}{chr(39)}', *options])})")


def download(name):
    shutil.rmtree(cluster.scratch / name, ignore_errors=True)
    cluster.tusk("dfs", "-get", f"/lake/{name}", cluster.scratch / name)
    return cluster.scratch / name


def upload(name):
    cluster.tusk("dfs", "-rm", "-r", "-f", "-skipTrash", f"/lake/{name}")
    cluster.tusk("dfs", "-put", cluster.scratch / name, f"/lake/{name}")


def last_commit(name, kind):
    lines = max((download(name) / "_delta_log").glob("*.json")).read_text().splitlines()
    return [action[kind] for action in map(json.loads, lines) if kind in action]


def theirs(name, query):
    found = QueryBuilder().register(name, DeltaTable(download(name))).execute(query).read_all()
    return [tuple(row.values()) for row in pa.table(found).to_pylist()]


def feed(name):
    """The changes of the last version, as deltalake reads them."""
    table = DeltaTable(download(name))
    changes = pa.table(table.load_cdf(starting_version=table.version()).read_all())
    return sorted((row["_change_type"], row["id"], row["n"]) for row in changes.to_pylist())


def column(name, kind, **metadata):
    return {"name": name, "type": kind, "nullable": True, "metadata": {f"delta.{key.replace('_', '.')}": value for key, value in metadata.items()}}


def array(element):
    return {"type": "array", "elementType": element, "containsNull": True}


def struct(*fields):
    return {"type": "struct", "fields": fields}


def foreign(name, columns, rows, *, path="a.parquet", partition=None, configuration=None, protocol=None, edit_footer=None, **options):
    """Makes a table with one data file, as another engine would."""
    file = cluster.scratch / name / path
    file.parent.mkdir(parents=True)
    pq.write_table(rows, file, store_schema=False, **options)
    if edit_footer:
        data = file.read_bytes()
        start = len(data) - 8 - int.from_bytes(data[-8:-4], "little")
        footer = edit_footer(data[start:-8])
        file.write_bytes(data[:start] + footer + len(footer).to_bytes(4, "little") + b"PAR1")
    actions = [{"protocol": protocol or {"minReaderVersion": 1, "minWriterVersion": 3}},
               {"metaData": {"id": "5fba94ed-9794-4965-ba6e-6ee3c0d22af9", "format": {"provider": "parquet", "options": {}}, "createdTime": 1,
                             "schemaString": json.dumps(struct(*columns)), "partitionColumns": list(partition or {}), "configuration": configuration or {}}},
               {"add": {"path": path, "partitionValues": partition or {}, "size": file.stat().st_size, "modificationTime": 1, "dataChange": True}}]
    (cluster.scratch / name / "_delta_log").mkdir()
    (cluster.scratch / name / "_delta_log" / f"{0:020}.json").write_text("".join(json.dumps(action) + "\n" for action in actions))
    upload(name)
    create(name, "")


class Case(unittest.TestCase):
    def refused(self, code, statement, text=""):
        with self.assertRaises(psycopg.Error) as caught:
            sql(statement)
        self.assertEqual(caught.exception.sqlstate, code, caught.exception)
        self.assertIn(text, str(caught.exception))


class Promises(Case):
    def test_a_null_that_a_nested_type_forbids_is_refused(self):
        required = pa.field("n", pa.int64(), nullable=False)
        schema = pa.schema({"tags": pa.list_(required.with_name("element")), "parts": pa.list_(pa.struct([required])), "sizes": pa.map_(pa.string(), required)})
        write_deltalake(cluster.scratch / "strict", schema.empty_table())
        upload("strict")
        create("strict", "")
        for name, template in (("tags", "ARRAY[2, {}]"), ("parts", "ARRAY[NULL, struct_pack(n := {})]"), ("sizes", "map(ARRAY['a'], ARRAY[{}])")):
            self.refused("23514", f"INSERT INTO strict ({name}) VALUES ({template.format('NULL::bigint')})", name)
            sql(f"INSERT INTO strict ({name}) VALUES ({template.format('3::bigint')})")
        self.refused("23514", "UPDATE strict SET tags = tags || NULL::bigint", "tags")
        self.assertEqual(theirs("strict", "SELECT tags FROM strict WHERE tags IS NOT NULL"), [([2, 3],)])

    def test_other_engines_refuse_the_parent_of_attached_partitions(self):
        create("parent", "id int, n int", clause="PARTITION BY RANGE (id)")
        sql("CREATE TABLE child PARTITION OF parent FOR VALUES FROM (0) TO (9)", "INSERT INTO parent VALUES (1, 2)")
        self.assertEqual(sql("TABLE parent"), [(1, 2)])
        with self.assertRaisesRegex(Exception, "tuskAttachedPartitions"):
            theirs("parent", "SELECT * FROM parent")


class FilesOfOtherEngines(Case):
    def test_int96_is_the_same_instant_in_every_zone(self):
        instant = pa.timestamp("us", "UTC")
        rows = pa.table({"id": [1, 2], "t": pa.array([NOON, None], instant), "l": pa.array([[NOON], None], pa.list_(instant)),
                         "s": pa.array([{"t": NOON}, None], pa.struct([("t", instant)]))})
        foreign("int96", [column("id", "long"), column("t", "timestamp"), column("l", array("timestamp")), column("s", struct(column("t", "timestamp")))],
                rows, use_deprecated_int96_timestamps=True)
        query = "SELECT t, l[1], (s).t FROM int96 WHERE t = '2026-06-01 12:00+00' AND (s).t = '2026-06-01 12:00+00'"
        self.assertEqual(sql(query), [(NOON,) * 3])
        self.assertEqual(sql("SET tusk.mode = batch", query), [(NOON,) * 3])
        sql("RESET tusk.mode", "UPDATE int96 SET id = 3 WHERE id = 2")
        self.assertEqual(theirs("int96", "SELECT t, l FROM int96 WHERE id = 1"), [(NOON, [NOON])])

    def test_a_removal_spells_the_path_as_the_addition_did(self):
        foreign("spelled", [column("id", "long"), column("dept", "string")], pa.table({"id": [1]}), path="dept=R&D/a.parquet", partition={"dept": "R&D"})
        sql("BEGIN", "DELETE FROM spelled WHERE dept = 'R&D'", "COMMIT")
        self.assertEqual([action["path"] for action in last_commit("spelled", "remove")], ["dept=R&D/a.parquet"])
        self.assertEqual(theirs("spelled", "SELECT id FROM spelled"), [])

    def test_legacy_lists_have_their_elements(self):
        rows = pa.table({"l": [[1, None]], "ll": [[[2], [3]]], "m": pa.array([[(1, [4])]], pa.map_(pa.int64(), pa.list_(pa.int64())))})
        map_type = {"type": "map", "keyType": "long", "valueType": array("long"), "valueContainsNull": True}
        foreign("legacy", [column("l", array("long")), column("ll", array(array("long"))), column("m", map_type)], rows,
                edit_footer=lambda footer: footer.replace(b"\x07element", b"\x05array").replace(b"\x04list", b"\x03bag"))
        self.assertEqual(sql("SELECT l, ll, map_values(m) FROM legacy"), [([1, None], [[2], [3]], [[4]])])

    def test_nan_is_found_whatever_the_statistics_say(self):
        foreign("nan_read", [column("f", "double")], pa.table({"f": [1.0, float("nan")]}))
        self.assertEqual(sql("SELECT count(*) FROM nan_read WHERE f > 5"), [(1,)])
        create("nan_written", "f float8")
        sql("INSERT INTO nan_written VALUES (1::float8), ('NaN')")
        self.assertEqual(json.loads(last_commit("nan_written", "add")[0]["stats"])["maxValues"], {})
        self.assertEqual(theirs("nan_written", "SELECT count(*) FROM nan_written WHERE f > 5"), [(1,)])

    def test_filters_find_every_value_within_the_bounds(self):
        times = [dt.datetime(2026, 1, 1, 10), dt.datetime(2026, 1, 1, 10, 0, 0, 80758), dt.datetime(1969, 12, 31, 23, 59, 59, 999500), dt.datetime.min, dt.datetime.max]
        texts = ["", "a" * 70, "a" * 63 + "é", "b" * 64 + "\U0010ffffz", "c" * 1000]
        cases = {"timestamp": times, "timestamptz": [time.replace(tzinfo=dt.UTC) for time in times], "boolean": [True, False], "text": texts}
        for kind, values in cases.items():
            name = f"bounds_{kind}"
            create(name, f"v {kind}")
            for value in values:
                session.execute(f"INSERT INTO {name} VALUES (%s)", [value])
            session.execute(f"INSERT INTO {name} VALUES (NULL){', (%s)' * len(values)}", values)
            table = DeltaTable(download(name))
            for value in values:
                with self.subTest(kind=kind, value=value):
                    self.assertEqual(table.to_pyarrow_table(filters=[("v", "=", value)]).num_rows, 2)
                    self.assertEqual(session.execute(f"SELECT count(*) FROM {name} WHERE v = %s", [value]).fetchall(), [(2,)])

    def test_widened_bounds_are_not_taken_for_values(self):
        create("widened_bounds", "id int, t timestamp, s text", VECTORS)
        time, text = dt.datetime(2026, 1, 1, 10, 0, 0, 80758), "a" * 70
        session.execute("INSERT INTO widened_bounds SELECT g, %s, %s FROM generate_series(1, 9) AS g", [time, text])
        extremes = "SELECT min(t), max(t), min(s), max(s) FROM widened_bounds"
        self.assertEqual(sql(extremes), [(time, time, text, text)])
        self.assertEqual(theirs("widened_bounds", extremes), [(time, time, text, text)])
        sql("DELETE FROM widened_bounds WHERE id = 1")
        self.assertEqual(theirs("widened_bounds", f"SELECT count(*) FROM widened_bounds WHERE t = '{time}' AND s = '{text}'"), [(8,)])

    def test_a_partition_may_be_called_as_hives_default(self):
        create("named", "id int, p text", clause="PARTITION BY LIST (p)")
        sql("INSERT INTO named VALUES (1, '__HIVE_DEFAULT_PARTITION__'), (2, NULL)")
        self.assertEqual(sql("SELECT * FROM named ORDER BY id"), [(1, "__HIVE_DEFAULT_PARTITION__"), (2, None)])

    def test_a_partition_value_must_fit_the_name_of_a_directory(self):
        create("long_names", "id int, p text", clause="PARTITION BY LIST (p)")
        sql("INSERT INTO long_names VALUES (1, repeat('x', 253))")
        self.refused("22023", "INSERT INTO long_names VALUES (2, 'a'), (3, repeat('x', 254))")
        self.assertEqual(sql("SELECT id, length(p) FROM long_names"), [(1, 253)])

    def test_widened_columns_have_the_new_type(self):
        def widened(name, before, after):
            return column(name, after, typeChanges=[{"fromType": before, "toType": after}])

        protocol = {"minReaderVersion": 3, "minWriterVersion": 7} | {key: ["typeWidening", "timestampNtz"] for key in ["readerFeatures", "writerFeatures"]}
        rows = pa.table({"i": pa.array([7], pa.int16()), "f": pa.array([0.1], pa.float32()), "d": [dt.date(2026, 3, 8)], "m": [Decimal("1.25")],
                         "k": pa.array([3], pa.int32()), "l": pa.array([[1]], pa.list_(pa.int32()))})
        foreign("widened", [widened("i", "short", "long"), widened("f", "float", "double"), widened("d", "date", "timestamp_ntz"),
                            widened("m", "decimal(3,2)", "decimal(20,4)"), widened("k", "integer", "decimal(12,2)"), column("l", array("long"))], rows, protocol=protocol)
        expected = [(7, 0.10000000149011612, dt.datetime(2026, 3, 8), Decimal("1.2500"), Decimal("3.00"), [1])]
        self.assertEqual(sql("SELECT * FROM widened WHERE i < 5000000000 AND d < '2026-03-08 00:00:01' AND m > 1.2499 AND k > 2.99"), expected)
        self.assertEqual(sql("UPDATE widened SET i = i + 5000000000", "SELECT i FROM widened"), [(5000000007,)])
        foreign("narrowed", [widened("i", "long", "short")], rows, protocol=protocol)
        self.refused("0A000", "SELECT * FROM narrowed", "long to short")

    def test_columns_are_found_by_id(self):
        def mapped(name, kind, number):
            return column(name, kind, columnMapping_id=number, columnMapping_physicalName=f"col-{number}")

        def stored(name, kind, number):
            return pa.field(name, kind, metadata={"PARQUET:field_id": str(number)})

        schema = pa.schema([stored("col-2", pa.int64(), 1), stored("x", pa.struct([stored("y", pa.int64(), 4)]), 3)])
        foreign("by_id", [mapped("a", "long", 1), mapped("b", "long", 2), mapped("s", struct(mapped("c", "long", 4)), 3)],
                pa.table([[10], [{"y": 40}]], schema=schema), protocol={"minReaderVersion": 2, "minWriterVersion": 5},
                configuration={"delta.columnMapping.mode": "id", "delta.columnMapping.maxColumnId": "4"})
        sql("INSERT INTO by_id SELECT a + 1, 20, s FROM by_id")
        self.assertEqual(sql("SELECT a, b, (s).c FROM by_id ORDER BY a"), [(10, None, 40), (11, 20, 40)])
        written = pq.read_schema(cluster.scratch / "by_id" / last_commit("by_id", "add")[0]["path"])
        self.assertEqual([(one.name, one.metadata[b"PARQUET:field_id"]) for one in [*written, written[2].type[0]]],
                         [(f"col-{number}", b"%d" % number) for number in (1, 2, 3, 4)])


class Checks(Case):
    def test_of_another_engine_refuse_null_and_have_sparks_meaning(self):
        foreign("checked", [column("qty", "long"), column("s", "string")], pa.table({"qty": [5], "s": ["a"]}),
                configuration={"delta.constraints.half": "`Qty` / 2 > 0", "delta.constraints.word": 's != "no"'})
        sql("INSERT INTO checked VALUES (1, 'b')")
        for values in ("NULL, 'b'", "0, 'b'", "1, 'no'"):
            self.refused("23514", f"INSERT INTO checked VALUES ({values})")
        sql("ALTER TABLE checked RENAME qty TO amount")
        self.refused("23514", "INSERT INTO checked VALUES (NULL, 'b')", "half")

    def test_that_cannot_be_evaluated_stop_only_new_rows(self):
        foreign("unknown", [column("s", "string")], pa.table({"s": ["a", "b"]}), configuration={"delta.constraints.c": "s RLIKE '[a-z]'"})
        self.refused("0A000", "INSERT INTO unknown VALUES ('c')", "RLIKE")
        self.assertEqual(sql("DELETE FROM unknown WHERE s = 'a'", "ALTER TABLE unknown DROP CONSTRAINT c", "INSERT INTO unknown VALUES ('c')"), 1)

    def test_made_in_sql_mean_the_same_to_deltalake(self):
        create("shared", """qty bigint CHECK (qty > 0), "Odd name" text CHECK ("Odd name" IN ('a', 'b') AND length("Odd name") BETWEEN 1 AND 2)""")
        sql("INSERT INTO shared VALUES (NULL, NULL)")
        folder, schema = download("shared"), pa.schema([("qty", pa.int64()), ("Odd name", pa.string())])
        write_deltalake(folder, pa.table([[None, 1], ["a", None]], schema=schema), mode="append")
        for row in ([[0], ["a"]], [[1], ["c"]]):
            self.assertRaisesRegex(Exception, "failed validation", write_deltalake, folder, pa.table(row, schema=schema), mode="append")
        DeltaTable(folder).delete("qty IS NULL")
        DeltaTable(folder).alter.add_constraint({"small": "qty < 10"})
        upload("shared")
        self.refused("23514", "INSERT INTO shared VALUES (NULL, 'a')", "small")

    def test_that_others_could_misread_stop_them(self):
        create("own", "n bigint CHECK (n / 2 = 1)")
        sql("INSERT INTO own VALUES (3), (NULL)")
        self.assertRaisesRegex(Exception, "tusk_only_check", write_deltalake, download("own"), pa.table({"n": [2]}), mode="append")
        self.assertEqual(theirs("own", "SELECT count(*) FROM own"), [(2,)])


class DeletionVectors(Case):
    def test_hide_the_same_rows_from_deltalake(self):
        create("hidden", "id int, n int", VECTORS)
        sql("INSERT INTO hidden SELECT g, 0 FROM generate_series(0, 599999) AS g")
        (file,) = last_commit("hidden", "add")
        left = set(range(600_000))
        # These make containers with a list, with bits and with runs.
        for condition, rows in [("id % 1000 = 0", range(0, 600_000, 1000)), ("id % 7 = 0 AND id < 100000", range(0, 100_000, 7)),
                                ("id BETWEEN 200000 AND 340000", range(200_000, 340_001))]:
            sql(f"DELETE FROM hidden WHERE {condition}")
            left -= set(rows)
            (kept,) = last_commit("hidden", "add")
            self.assertEqual((kept["path"], kept["deletionVector"]["cardinality"]), (file["path"], 600_000 - len(left)))
            query = "SELECT count(*), sum(id), min(id) FROM hidden"
            self.assertEqual([sql(query), theirs("hidden", query)], [[(len(left), sum(left), 1)]] * 2)
        self.assertEqual(sql('SELECT count(*) FROM "hidden@2"'), [(599_400,)])
        sql("DELETE FROM hidden WHERE id > 400000")
        self.assertEqual([action.get("deletionVector") for action in last_commit("hidden", "add")], [None], "a file with half of its rows is rewritten")

    def test_need_the_owners_choice(self):
        create("plain", "id int")
        sql("INSERT INTO plain SELECT generate_series(1, 9)", "DELETE FROM plain WHERE id = 1")
        self.assertEqual(DeltaTable(download("plain")).protocol().min_reader_version, 1)
        sql(f"ALTER TABLE plain SET ({VECTORS})", "DELETE FROM plain WHERE id = 2")
        self.assertIn("deletionVector", last_commit("plain", "add")[0])
        sql("ALTER TABLE plain RESET (delta.enableDeletionVectors)", "DELETE FROM plain WHERE id = 3")
        self.assertNotIn("deletionVector", last_commit("plain", "add")[0])
        self.assertEqual(theirs("plain", "SELECT min(id) FROM plain"), [(4,)])

    def test_follow_transactions_and_keys(self):
        create("keyed", "id int PRIMARY KEY, n int", VECTORS, "enforce_keys = true")
        sql("INSERT INTO keyed SELECT g, 0 FROM generate_series(1, 100) AS g", "DELETE FROM keyed WHERE id = 1", "INSERT INTO keyed VALUES (1, 1)")
        self.refused("23505", "UPDATE keyed SET id = 3 WHERE id = 2")
        with connect() as other:
            sql("BEGIN", "UPDATE keyed SET n = 1 WHERE id = 2", "SAVEPOINT s", "DELETE FROM keyed WHERE id = 3", "ROLLBACK TO s")
            other.execute("INSERT INTO keyed VALUES (101, 0)")
            sql("UPDATE keyed SET n = n + 1 WHERE id IN (2, 4, 101)", "COMMIT")
            self.assertEqual(theirs("keyed", "SELECT count(*), sum(n) FROM keyed"), [(101, 5)])
            sql("BEGIN", "DELETE FROM keyed WHERE id = 5")
            other.execute("DELETE FROM keyed WHERE id = 6")
            self.refused("40001", "DELETE FROM keyed WHERE id = 7")
            sql("COMMIT")
        self.assertEqual(sql("SELECT id FROM keyed WHERE id BETWEEN 5 AND 7 ORDER BY id"), [(5,), (7,)])


class ColumnMapping(Case):
    def test_renames_and_drops_without_rewriting(self):
        create("mapped", "a int, b int CHECK (b > 0), c int, p text", clause="PARTITION BY LIST (p)")
        sql("INSERT INTO mapped VALUES (1, 2, 3, 'x')", f"ALTER TABLE mapped SET ({MAPPING})")
        for change in ("RENAME a TO t", "RENAME b TO a", "RENAME t TO b", "DROP c", "RENAME p TO c", "ADD p int"):
            sql(f"ALTER TABLE mapped {change}")
            self.assertEqual(last_commit("mapped", "add") + last_commit("mapped", "remove"), [], change)
        sql("INSERT INTO mapped VALUES (-4, 5, 'y', 6)")
        self.refused("23514", "INSERT INTO mapped (a) VALUES (0)")
        query = "SELECT b, a, c, p FROM mapped WHERE c > 'a' ORDER BY a"
        self.assertEqual([sql(query), theirs("mapped", query)], [[(1, 2, "x", None), (-4, 5, "y", 6)]] * 2)
        self.assertEqual(sql('SELECT a, b, c, p FROM "mapped@1"'), [(1, 2, 3, "x")])
        sql("ALTER TABLE mapped ALTER a TYPE bigint", "CREATE TABLE alike (LIKE mapped)", "INSERT INTO alike SELECT * FROM mapped")
        self.assertEqual(sql(query.replace("mapped", "alike")), theirs("mapped", query))
        self.refused("0A000", "ALTER TABLE mapped RESET (\"delta.columnMapping.mode\")")

    def test_maps_the_fields_of_structs(self):
        def mapped(name, kind, number):
            return column(name, kind, columnMapping_id=number, columnMapping_physicalName=f"col-{number}")

        map_type = {"type": "map", "keyType": "string", "valueType": struct(mapped("y", "long", 5)), "valueContainsNull": True}
        rows = pa.table({"col-1": [1, 2], "col-2": [[{"col-3": 3}, None], None],
                         "col-4": pa.array([[("k", {"col-5": 5})], None], pa.map_(pa.string(), pa.struct([("col-5", pa.int64())])))})
        foreign("nested", [mapped("id", "long", 1), mapped("l", array(struct(mapped("x", "long", 3))), 2), mapped("m", map_type, 4)], rows,
                protocol={"minReaderVersion": 2, "minWriterVersion": 5}, configuration={"delta.columnMapping.mode": "name", "delta.columnMapping.maxColumnId": "5"})
        for mode in ("interactive", "batch", "auto"):
            sql(f"SET tusk.mode = {mode}", "UPDATE nested SET id = id")
            self.assertEqual(pq.read_table(cluster.scratch / "nested" / last_commit("nested", "add")[0]["path"]).to_pylist(), rows.to_pylist())
        self.assertEqual(sql("SELECT (l[1]).x, ((map_values(m))[1]).y FROM nested WHERE id = 1"), [(3, 5)])


class ChangeDataFeed(Case):
    def test_has_the_changes_of_each_commit(self):
        create("fed", "id int, n int, p int", FEED, clause="PARTITION BY LIST (p)")
        sql("INSERT INTO fed SELECT g, 0, g % 2 FROM generate_series(1, 9) AS g")
        sql("""MERGE INTO fed USING (VALUES (1), (2), (10)) AS s(id) ON fed.id = s.id WHEN MATCHED AND s.id = 1 THEN DELETE
               WHEN MATCHED THEN UPDATE SET n = 5 WHEN NOT MATCHED THEN INSERT VALUES (s.id, 7, 0)""")
        self.assertEqual(feed("fed"), [("delete", 1, 0), ("insert", 10, 7), ("update_postimage", 2, 5), ("update_preimage", 2, 0)])
        sql("BEGIN", "UPDATE fed SET n = 1 WHERE id = 3", "INSERT INTO fed VALUES (11, 1, 1)", "UPDATE fed SET n = 2 WHERE n = 1", "COMMIT")
        self.assertEqual(feed("fed"), [("delete", 3, 0), ("insert", 3, 2), ("insert", 11, 2)])
        self.refused("42701", "ALTER TABLE fed ADD _change_type text")

    def test_keeps_its_files_through_vacuum_while_a_version_needs_them(self):
        create("swept", "id int, n int", FEED, VECTORS)
        sql("INSERT INTO swept SELECT g, 0 FROM generate_series(1, 9) AS g", "DELETE FROM swept WHERE id = 1", "DELETE FROM swept WHERE id = 2")
        cluster.tusk("dfs", "-touch", "-m", "-t", "20200101:000000", "/lake/swept/_change_data/*", "/lake/swept/*.*", "/lake/swept/_delta_log/*[012].json")
        sql("VACUUM swept")
        self.assertEqual([file.name for file in (download("swept") / "_change_data").iterdir()], [last_commit("swept", "cdc")[0]["path"].split("/")[1]])
        self.assertEqual([sql("SELECT min(id) FROM swept"), sql('SELECT min(id) FROM "swept@2"')], [[(3,)], [(2,)]])


class OtherWriters(Case):
    def test_ingest_follows_all_features(self):
        def ingest(*rows):
            cluster.tusk("ingest", "load", "ingested", "-", stdin="".join(json.dumps(row) + "\n" for row in rows))

        create("ingested", "id int, old int, p text", VECTORS, FEED, MAPPING, clause="PARTITION BY LIST (p)")
        ingest(*({"id": key, "old": 1, "p": "a"} for key in range(10)))
        sql("DELETE FROM ingested WHERE id = 0", "ALTER TABLE ingested DROP old", "ALTER TABLE ingested ADD old int", "ALTER TABLE ingested RENAME p TO q")
        ingest({"id": 10, "old": 2, "q": "b"})
        query = "SELECT q, count(*), sum(old) FROM ingested GROUP BY q ORDER BY q"
        self.assertEqual([sql(query), theirs("ingested", query)], [[("a", 9, None), ("b", 1, 2)]] * 2)

    def test_compaction_keeps_rows_hidden_and_adds_nothing_to_the_feed(self):
        create("compacted", "id int, n int", VECTORS, FEED)
        for first in (1, 11, 21):
            sql(f"INSERT INTO compacted SELECT g, 0 FROM generate_series({first}, {first + 9}) AS g")
        sql("DELETE FROM compacted WHERE id % 10 = 0", "VACUUM compacted")
        self.assertEqual([(action["dataChange"], "deletionVector" in action) for action in last_commit("compacted", "add")], [(False, False)])
        self.assertEqual([theirs("compacted", "SELECT count(*) FROM compacted"), feed("compacted")], [[(27,)], []])


class Properties(Case):
    def test_keep_their_spelling(self):
        create("spelling", "id int", "delta.appendonly = on")
        sql("""ALTER TABLE spelling SET ("myApp.Owner" = 'ann', etl.step = 2)""", "INSERT INTO spelling VALUES (1)")
        self.assertLessEqual({("delta.appendOnly", "true"), ("myApp.Owner", "ann"), ("etl.step", "2")}, DeltaTable(download("spelling")).metadata().configuration.items())
        self.assertRaisesRegex(psycopg.Error, "appendOnly", sql, "DELETE FROM spelling")

    def test_of_constraints_are_checks(self):
        create("constrained", "id int")
        sql("INSERT INTO constrained VALUES (1)")
        self.refused("23514", """ALTER TABLE constrained SET ("delta.constraints.c" = 'id < 0')""")
        sql("""ALTER TABLE constrained SET ("delta.constraints.c" = 'id > 0')""")
        self.refused("23514", "INSERT INTO constrained VALUES (0)")
        sql("""ALTER TABLE constrained RESET ("delta.constraints.c")""", "INSERT INTO constrained VALUES (0)")


class Jobs(Case):
    def test_change_rows_as_one_worker_does(self):
        notices = []
        session.add_notice_handler(lambda notice: notices.append(notice.message_primary))
        sql("CREATE TABLE source AS SELECT g * 3 AS id FROM generate_series(1, 1000) AS g")
        for name, options in [("rewritten", []), ("featured", [VECTORS, FEED, MAPPING])]:
            create(name, "id int NOT NULL, n int CHECK (n < 100), span interval, word varchar(3)", *options)
            sql(f"INSERT INTO {name} SELECT g, 0, '1 day', 'abc' FROM generate_series(1, 2000) AS g", "SET tusk.mode = batch")
            self.assertEqual(sql(f"UPDATE {name} AS t SET n = 1, span = span * 2 FROM source WHERE t.id = source.id"), 666)
            self.assertEqual(sql(f"DELETE FROM {name} AS t USING source WHERE t.id = source.id * 2"), 333)
            self.assertEqual(sql(f"""MERGE INTO {name} AS t USING source AS s ON t.id = s.id WHEN MATCHED THEN UPDATE SET n = n + 1
                                     WHEN NOT MATCHED THEN INSERT (id, n) VALUES (s.id, 10)"""), 1000)
            self.refused("23514", f"UPDATE {name} SET n = 100 WHERE id = 1")
            self.refused("21000", f"MERGE INTO {name} AS t USING source AS s ON t.id = s.id / 100 WHEN MATCHED THEN DELETE")
            sql("RESET tusk.mode")
            query = f"SELECT count(*), sum(n) FROM {name}"
            self.assertEqual([sql(query), theirs(name, query)], [[(2334, 333 * 2 + 667 * 10)]] * 2)
            self.assertEqual(sql(f"SELECT count(*) FROM {name} WHERE span = '2 days'"), [(333,)])
        self.assertGreaterEqual(cluster.tusk("job", "-list", "all").count("SQL: "), 2 * 5 * 2)
        self.assertEqual(notices, [], "no statement falls back to one worker")
        self.assertNotIn(".transaction-", cluster.tusk("dfs", "-ls", "/user/tusk/warehouse"))

    def test_store_the_same_values_of_each_type_as_one_worker(self):
        notices, results = [], []
        session.add_notice_handler(lambda notice: notices.append(notice.message_primary))
        for mode in ("interactive", "batch"):
            create(mode, "id int, n numeric DEFAULT 1.5, c char(3), j jsonb, t time, z timestamptz, a text[], u uuid, day date", FEED, clause="PARTITION BY LIST (day)")
            sql(f"""INSERT INTO {mode} SELECT g, g / 8.0, 'a', '{{"k": 1.0}}', '10:00', '2026-11-01 01:30', '{{it''s,NULL}}', md5(g::text)::uuid,
                    date '2026-01-01' + g % 2 FROM generate_series(1, 6) AS g""", f"SET tusk.mode = {mode}")
            sql(f"""UPDATE {mode} SET n = n * 1.25, c = c || 'b', j = j || '{{"a": 2}}', t = t + '1 hour', z = z + '1 day', a[3] = 'x', day = day + 1 WHERE id > 3""",
                f"""MERGE INTO {mode} AS t USING (SELECT id + 1 AS id, j, n FROM {mode}) AS s ON t.id = s.id WHEN MATCHED AND t.j = s.j THEN UPDATE SET n = DEFAULT
                    WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT (id, j, z) VALUES (s.id, s.j, '2026-06-01')""", "RESET tusk.mode")
            results.append(sql(f"SELECT {mode}::text FROM {mode} ORDER BY id"))
        self.assertEqual([results[1], len(results[1]), notices], [results[0], 6, []])


class Optimize(Case):
    def files(self, name):
        return sql(f"SELECT count(DISTINCT filename) FROM {name}")[0][0]

    def test_small_files_are_merged_in_a_worker_and_in_a_job(self):
        for mode in ("interactive", "batch"):
            name = f"small_{mode}"
            create(name, "id int, day int", "autovacuum_enabled = false", VECTORS, FEED, clause="PARTITION BY LIST (day)")
            sql(*(f"INSERT INTO {name} SELECT {first} + i, i % 2 FROM generate_series(0, 9) i" for first in (0, 10, 20, 30)))
            sql(f"DELETE FROM {name} WHERE id = 3", f"SET tusk.mode = {mode}")
            self.addCleanup(sql, "RESET tusk.mode")
            sql(f"OPTIMIZE {name} WHERE {name}.day = (SELECT max(day) FROM {name})")
            self.assertEqual(self.files(name), 4 + 1)
            self.assertEqual({action["dataChange"] for kind in ("add", "remove") for action in last_commit(name, kind)}, {False})
            sql(f"OPTIMIZE {name}")
            self.assertEqual(self.files(name), 2)
            self.assertEqual(theirs(name, f"SELECT id, day FROM {name} ORDER BY id"), [(i, i % 2) for i in range(40) if i != 3])

    def test_zorder_lets_readers_skip_row_groups_by_either_column(self):
        for mode, options in (("interactive", [MAPPING]), ("batch", [])):
            name = f"points_{mode}"
            create(name, 'x int, "the y" text, day int', *options, clause="PARTITION BY LIST (day)")
            sql(f"INSERT INTO {name} SELECT i::bigint * 7919 % 1000003, md5((i % 5000)::text), 1 FROM generate_series(1, 2000000) i",
                f"INSERT INTO {name} VALUES (NULL, NULL, 1), (1, 'a', NULL)")
            summary = f'SELECT count(*), sum(x), sum(x::bigint * ascii("the y")), count(day) FROM {name}'
            before = sql(summary)
            self.addCleanup(sql, "RESET tusk.mode")
            sql(f"SET tusk.mode = {mode}", f'OPTIMIZE {name} ZORDER BY (x, "the y")', "RESET tusk.mode")
            self.assertEqual(sql(summary), before)
            added = last_commit(name, "add")
            self.assertLessEqual(len(added), 2 + 2, "one for each partition or task")
            footers = [pq.read_metadata(cluster.scratch / name / urllib.parse.unquote(action["path"])) for action in added]
            groups = [footer.row_group(i) for footer in footers for i in range(footer.num_row_groups)]
            self.assertGreater(len(groups), 16)
            # Unsorted, or sorted by one column alone, all row groups would span the values of the other.
            for place, value in ((0, 300000), (1, "5")):
                bounds = [group.column(place).statistics for group in groups]
                self.assertLess(sum(one.min <= value <= one.max for one in bounds), len(groups) * 2 / 3, (mode, place))

    def test_vacuum_keeps_the_files_of_a_zorder(self):
        create("kept", "id int")
        sql("INSERT INTO kept VALUES (2), (1)", "OPTIMIZE kept ZORDER BY id", "INSERT INTO kept VALUES (3)", "INSERT INTO kept VALUES (4)", "VACUUM kept")
        self.assertEqual(sql("SELECT array_agg(id ORDER BY id) FROM kept GROUP BY filename ORDER BY 1"), [([1, 2],), ([3, 4],)])

    def test_what_cannot_be_obeyed_is_refused(self):
        create("wide", "a int, b int, c int, d int, e int, f int, g int, day int", clause="PARTITION BY LIST (day)")
        self.refused("22023", "OPTIMIZE wide ZORDER BY (day)", "partition column")
        self.refused("42703", "OPTIMIZE wide ZORDER BY (nothing)")
        self.refused("42701", "OPTIMIZE wide ZORDER BY (a, a)")
        self.refused("54011", "OPTIMIZE wide ZORDER BY (a, b, c, d, e, f, g)", "at most 6")
        self.refused("42703", "OPTIMIZE wide WHERE nothing = 1")
        self.refused("42601", "OPTIMIZE wide WHERE a = 1) RETURNING (a")
        self.refused("42P01", "OPTIMIZE nothing")
        with session.transaction(force_rollback=True):
            self.refused("25001", "OPTIMIZE wide", "OPTIMIZE cannot run")

    def test_files_stay_if_their_rows_differ_from_the_log(self):
        create("miscounted", "id int")
        sql("INSERT INTO miscounted VALUES (2), (1)")
        entry = max((download("miscounted") / "_delta_log").glob("*.json"))
        entry.write_text(entry.read_text().replace(r'numRecords\":2', r'numRecords\":3'))
        shutil.move(cluster.scratch / "miscounted", cluster.scratch / "edited")
        upload("edited")
        create("edited", "")
        self.refused("XX001", "OPTIMIZE edited ZORDER BY (id)", "gave 2 rows")
