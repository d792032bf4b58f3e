"""Hive directories become Delta tables, which deltalake reads too."""
from datetime import UTC, date, datetime
from decimal import Decimal

import deltalake
import pyarrow as pa
import pytest
from format_site import avro_bytes, equal, orc_bytes, parquet_bytes, record

pytestmark = pytest.mark.ci
DIRECTORIES = {"shop=01": "01", "shop=a%3Ab c": "a:b c", "shop=__HIVE_DEFAULT_PARTITION__": None}
EXPECTED = [(number, f"item {number}", shop) for number, shop in enumerate(DIRECTORIES.values())]


def put_partitions(site, root, encode):
    for number, directory in enumerate(DIRECTORIES):
        site.put(f"{root}/{directory}/000000_0", encode(number, f"item {number}"))
    site.put(f"{root}/_SUCCESS", b"")


def files_in(site, root):
    return [path for path in site.cluster.tusk("dfs", "-ls", "-R", "-C", root).splitlines() if "_delta_log" not in path]


def read_by_deltalake(site, path):
    copy = site.cluster.scratch / ("copy" + path.replace("/", "_"))
    site.cluster.tusk("dfs", "-get", path, copy)
    table = deltalake.DeltaTable(copy)
    return table.metadata().partition_columns, sorted(tuple(row.values()) for row in table.to_pyarrow_table().to_pylist())


def check_copied(site, name, encode, columns="", options=""):
    put_partitions(site, f"/{name}", encode)
    before = files_in(site, f"/{name}")
    site.sql(f"CREATE TABLE {name} ({columns}) WITH (convert_from = 'dfs:///{name}'{options})")
    equal(site.sql(f"SELECT * FROM {name} ORDER BY id"), EXPECTED)
    equal(read_by_deltalake(site, f"/user/tusk/warehouse/public/{name}"), (["shop"], EXPECTED))
    equal(files_in(site, f"/{name}"), before)


def as_table(number, item):
    return pa.table({"id": [number], "item": [item]})


def test_convert_text(site):
    check_copied(site, "from_text", lambda number, item: f"{number}\1{item}\n".encode(), "id bigint NOT NULL, item varchar(10), shop text",
                 ", format = csv, delimiter = E'\\x01', quote = '', header = false")


def test_convert_avro(site):
    check_copied(site, "from_avro", lambda number, item: avro_bytes(record({"id": "long", "item": "string"}), [{"id": number, "item": item}]))


def test_convert_orc(site):
    check_copied(site, "from_orc", lambda number, item: orc_bytes(as_table(number, item)))


def test_convert_parquet_by_copying(site):
    check_copied(site, "from_parquet", lambda number, item: parquet_bytes(as_table(number, item)), options=", in_place = false")


def test_convert_parquet_in_place(site):
    put_partitions(site, "/adopted", lambda number, item: parquet_bytes(as_table(number, item)))
    before, statement = files_in(site, "/adopted"), "CREATE TABLE adopted () WITH (convert_from = 'dfs:///adopted')"
    with site.connection.transaction(force_rollback=True):
        site.sql(statement)
    site.cluster.refused("dfs", "-test", "-e", "/adopted/_delta_log")
    site.sql(statement)
    equal(files_in(site, "/adopted"), before)
    equal(site.sql("SELECT * FROM adopted ORDER BY id"), EXPECTED)
    equal(read_by_deltalake(site, "/adopted"), (["shop"], EXPECTED))
    site.sql("UPDATE adopted SET item = 'new' WHERE shop = '01'")
    site.sql("VACUUM adopted")
    equal(site.sql("SELECT item FROM adopted ORDER BY id"), [("new",), ("item 1",), ("item 2",)])
    site.fails(statement.replace("TABLE adopted", "TABLE again"), "already", "Delta")


def test_convert_in_place_keeps_many_small_files(site):
    for number in range(5):
        site.put(f"/small/{number}.parquet", parquet_bytes(as_table(number, "a") if number else pa.table({"id": [0]})))
    before = files_in(site, "/small")
    site.sql("CREATE TABLE small () WITH (convert_from = 'dfs:///small', delta.enableDeletionVectors = true)")
    site.sql("CREATE TABLE IF NOT EXISTS small () WITH (convert_from = 'dfs:///small')")
    equal(site.sql("SELECT count(*), count(item) FROM small"), [(5, 4)])
    site.sql("DROP TABLE small")
    equal(files_in(site, "/small"), before)


def test_convert_copies_into_a_location_with_constraints_and_defaults(site):
    put_partitions(site, "/checked", lambda number, item: parquet_bytes(as_table(number, item)))
    create = ("CREATE TABLE checked (id integer CHECK (id < %d), item text, shop text, level integer DEFAULT 7)"
              " WITH (convert_from = 'dfs:///checked', location = 'dfs:///checked_copy%d')")
    site.fails(create % (2, 2), "check constraint")
    site.sql(create % (3, 3))
    equal(read_by_deltalake(site, "/checked_copy3"), (["shop"], [(*row, 7) for row in EXPECTED]))


def test_convert_keeps_the_instants_and_typed_partitions_of_hive(site):
    noon = datetime(2026, 7, 1, 12, tzinfo=UTC)
    site.put("/instants/n=007/price=1.5/0", parquet_bytes(pa.table({"at": [noon]}), use_deprecated_int96_timestamps=True, store_schema=False))
    site.sql("CREATE TABLE external_instants (at timestamptz) WITH (format = parquet, location = 'dfs:///instants')")
    equal(site.sql("SELECT * FROM external_instants"), [(noon,)])
    site.sql("CREATE TABLE instants (at timestamptz, n integer, price numeric(4,2)) WITH (convert_from = 'dfs:///instants')")
    equal(site.sql("SELECT * FROM instants WHERE n = 7 AND price = 1.50"), [(noon, 7, Decimal("1.50"))])
    equal(read_by_deltalake(site, "/instants"), (["n", "price"], [(noon, 7, Decimal("1.50"))]))
    site.cluster.tusk("dfs", "-rm", "-r", "/instants/_delta_log")
    for number, options in enumerate([", in_place = false", ""]):
        site.sql(f"CREATE TABLE instants{number} () WITH (convert_from = 'dfs:///instants'{options})")
        equal(site.sql(f"SELECT at FROM instants{number}"), [(noon,)])


def test_convert_mixed_timestamps_only_in_place(site):
    noon = datetime(2026, 7, 1, 12, tzinfo=UTC)
    for is_int96 in (True, False):
        site.put(f"/mixed/{is_int96}", parquet_bytes(pa.table({"at": [noon]}), use_deprecated_int96_timestamps=is_int96, store_schema=False))
    site.fails("CREATE TABLE mixed () WITH (convert_from = 'dfs:///mixed', in_place = false)", "INT96", "/mixed/False")
    site.sql("CREATE TABLE mixed () WITH (convert_from = 'dfs:///mixed')")
    equal(site.sql("SELECT * FROM mixed"), [(noon,), (noon,)])


def test_convert_reads_values_as_their_declared_types(site):
    site.put("/prices/0.csv", b"item;price;day\n007;1.210,50;31.12.2026\n")
    site.sql("CREATE TABLE prices (item text, price numeric(6,2), day date) WITH (convert_from = 'dfs:///prices')")
    equal(site.sql("SELECT * FROM prices"), [("007", Decimal("1210.50"), date(2026, 12, 31))])
    site.fails("CREATE TABLE rounded (item text, price integer, day date) WITH (convert_from = 'dfs:///prices')", 'line 2: column "price"')


def test_convert_refuses_what_it_cannot_do_in_place(site):
    site.put("/unfit/n=x/0", parquet_bytes(pa.table({"Id": [1], "s": ["a"]})))
    create = "CREATE TABLE unfit (%s) WITH (convert_from = 'dfs:///unfit')"
    for columns, word in [('"Id" integer, s text, n text', "bigint"), ("id bigint, s text, n text", '"Id"'), ('"Id" bigint, n text', '"s"'),
                          ('"Id" bigint NOT NULL, s text, n text', "constraint"), ('"Id" bigint, s varchar(1), n text', '"s"'),
                          ('"Id" bigint, s text, n integer', '"x"')]:
        site.fails(create % columns, word)
    for option, word in [("location = 'dfs:///elsewhere', in_place = true", "location"), ("\"delta.columnMapping.mode\" = 'name'", "column mapping"),
                         ("binary_as_string = true", "binary_as_string"), ("location = 'dfs:///unfit'", "empty directory"),
                         ("location = 'dfs:///unfit/copy'", "outside"), ("fromat = csv", "fromat"), ("format = delta", "no file format")]:
        site.fails(f"CREATE TABLE unfit () WITH (convert_from = 'dfs:///unfit', {option})", word)
    site.fails(create % '"Id" bigint, s text', 'partition key "n"')
    site.fails(create % '"Id" bigint, s text, more text, n text', '"more"')
    site.fails("CREATE TABLE unfit () WITH (convert_from = 'dfs:///missing')", "must name a directory")
    site.fails("CREATE TABLE unfit (a integer) WITH (in_place = true)", "convert_from")
    site.put("/unfit/n=y/0", parquet_bytes(pa.table({"Id": pa.array([1], pa.int32())})))
    site.fails(create % "", "/unfit/n=y/0", "in_place = false")
    site.put("/unfit/stray", parquet_bytes(pa.table({"Id": [2]})))
    site.fails("CREATE TABLE unfit () WITH (convert_from = 'dfs:///unfit', in_place = false)", 'partition key "n"')
    site.cluster.refused("dfs", "-test", "-e", "/unfit/_delta_log")
