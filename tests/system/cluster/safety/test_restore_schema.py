"""RESTORE SCHEMA names a copy of a schema's directory, and nothing in the copy may change the original."""
import pytest
from local_cluster import LocalCluster

pytestmark = pytest.mark.ci

WAREHOUSE = "/user/tusk/warehouse"


@pytest.fixture(scope="module")
def cluster():
    with LocalCluster("--secure", "--no-console", nodes=1) as started:
        yield started


def rows(cluster, *statements, user="ann"):
    return cluster.sql(user, *statements).split()


def error(cluster, *statements, user="ann"):
    done = cluster.psql(user, *statements)
    assert done.returncode != 0
    return done.stderr


def copy(cluster, schema):
    path = f"{WAREHOUSE}/.restored-{schema}"
    cluster.tusk("dfs", "-cp", "-ptopax", f"{WAREHOUSE}/{schema}", path)
    return path


def restore(cluster, name, path, original):
    """Runs the statement as the superuser, as `tusk backups` does, and returns the notices."""
    return cluster.expect("tusk", "sql", "-c", f"RESTORE SCHEMA {name} FROM '{path}' ORIGINALLY {original}").stderr


def test_the_copy_refers_to_its_own_objects(cluster):
    rows(cluster, "CREATE SCHEMA shop", "SET search_path = shop", "CREATE TYPE mood AS ENUM ('sad')", "CREATE SEQUENCE tickets",
         "CREATE DOMAIN ticket AS bigint DEFAULT nextval('tickets')",
         "CREATE TABLE orders (id int) PARTITION BY RANGE (id)", "CREATE TABLE orders_1 PARTITION OF orders FOR VALUES FROM (0) TO (100)",
         "INSERT INTO orders VALUES (1), (2)", "CREATE TABLE people (id serial PRIMARY KEY, m mood, a bigint DEFAULT nextval('tickets'), b ticket)",
         "INSERT INTO people (m) VALUES ('sad')", "CREATE TABLE pets (owner int REFERENCES people ON DELETE CASCADE)", "INSERT INTO pets VALUES (1)",
         "CREATE FUNCTION counted() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM shop.orders'",
         "CREATE VIEW v AS SELECT shop.people.m, counted() FROM people", "CREATE MATERIALIZED VIEW total AS SELECT sum(id) FROM orders")
    path = copy(cluster, "shop")
    rows(cluster, "INSERT INTO shop.orders VALUES (3)", "ALTER SEQUENCE shop.people_id_seq RESTART")
    live = ("TABLE shop.orders ORDER BY 1", "TABLE shop.people", "TABLE shop.pets", "TABLE shop.v", "TABLE shop.tickets", "TABLE shop.people_id_seq")
    before = rows(cluster, *live)
    assert "left out" not in restore(cluster, '"Old shop"', path, "shop")

    def in_copy(*statements):
        return rows(cluster, 'SET search_path = "Old shop"', *statements)

    assert in_copy("TABLE orders ORDER BY 1", "TABLE v") == ["1", "2", "sad|2"]
    assert in_copy("DELETE FROM orders WHERE id > 1", "REFRESH MATERIALIZED VIEW total", "TABLE total") == ["1"]
    assert in_copy("ALTER TYPE mood ADD VALUE 'glad'", "INSERT INTO people (m) VALUES ('glad') RETURNING id, a + b") == ["2|7"]
    assert in_copy("DELETE FROM people WHERE id = 1", "SELECT count(*) FROM pets") == ["0"]
    assert in_copy("SELECT atttypid = 'mood'::regtype FROM pg_attribute WHERE attrelid = 'v'::regclass AND attname = 'm'") == ["t"]
    assert rows(cluster, *live) == before
    rows(cluster, "DROP SCHEMA shop CASCADE")
    assert in_copy("INSERT INTO people DEFAULT VALUES RETURNING id", "TABLE orders", "SELECT count(*) FROM v") == ["3", "1", "2"]


def test_hive_views_and_earlier_versions_follow(cluster):
    rows(cluster, "CREATE SCHEMA logs", "CREATE TABLE logs.t (n int)", "INSERT INTO logs.t VALUES (1)", "INSERT INTO logs.t VALUES (2)",
         'CREATE VIEW logs.first AS TABLE logs."t@1"')
    cluster.tusk("hive", "-e", "CREATE VIEW logs.h AS SELECT sum(nvl(n, 0)) AS logs FROM logs.t", user="ann")
    assert restore(cluster, "old_logs", copy(cluster, "logs"), "logs") == ""
    assert rows(cluster, "DROP SCHEMA logs CASCADE", "TABLE old_logs.h", "TABLE old_logs.first") == ["3", "1"]
    assert rows(cluster, "UNDROP SCHEMA logs", "TABLE logs.h", "TABLE logs.first") == ["3", "1"]


def test_ties_to_other_schemas_are_cut(cluster):
    rows(cluster, "CREATE SCHEMA tied", "CREATE SEQUENCE shared", "CREATE DOMAIN numbered AS bigint DEFAULT nextval('shared')",
         "CREATE TABLE keys (id int PRIMARY KEY)", "CREATE TABLE pair (a int, b int)",
         "CREATE TABLE tied.t (id int REFERENCES keys, a bigint DEFAULT nextval('shared'), b numbered)",
         "CREATE TABLE tied.p (n int) PARTITION BY LIST (n)", "CREATE TABLE far PARTITION OF tied.p FOR VALUES IN (1)", "INSERT INTO far VALUES (1)",
         "CREATE TABLE above (n int) PARTITION BY LIST (n)", "CREATE TABLE tied.near PARTITION OF above FOR VALUES IN (1)",
         f"CREATE TABLE tied.placed (n int) WITH (location = '{WAREHOUSE}/.placed')", "INSERT INTO tied.placed VALUES (1)",
         "CREATE VIEW tied.z AS TABLE tied.placed", "CREATE VIEW tied.a AS TABLE tied.z", "CREATE VIEW tied.fits AS TABLE far",
         "CREATE MATERIALIZED VIEW tied.kept AS TABLE tied.placed",
         "CREATE MATERIALIZED VIEW tied.running WITH (refresh = 'continuous') AS SELECT count(*) FROM pair")
    notices = restore(cluster, "cut", copy(cluster, "tied"), "tied")
    for notice in ("t_id_fkey of t to public.keys is left out", '"a" of t loses its default', '"b" of t loses its default', "no longer has the partition public.far",
                   "near is no longer a partition", "placed is left out", "z is left out", " a is left out", "kept becomes a table", "no longer continuous"):
        assert notice in notices
    assert rows(cluster, "INSERT INTO cut.t (id) VALUES (9) RETURNING *", "SELECT nextval('shared')") == ["9||", "1"]
    assert rows(cluster, "DELETE FROM cut.p", "INSERT INTO cut.near VALUES (2)", "TABLE cut.fits", "TABLE cut.kept", "REFRESH MATERIALIZED VIEW cut.running") == ["1", "1"]
    assert rows(cluster, "DROP SCHEMA cut CASCADE", "TABLE tied.p", "TABLE tied.a") == ["1", "1"]


def test_a_sequence_whose_position_is_gone_goes_on_after_the_rows(cluster):
    rows(cluster, "CREATE SCHEMA lost", "CREATE TABLE lost.t (id serial, n int)", "INSERT INTO lost.t (n) VALUES (1), (2)")
    path = copy(cluster, "lost")
    definition = cluster.tusk("dfs", "-cat", f"{path}/t_id_seq")
    rows(cluster, "DROP SCHEMA lost CASCADE")
    cluster.tusk("dfs", "-rm", "-r", WAREHOUSE + "/.sequence-" + definition.split(".sequence-")[1].split('"')[0])
    assert "position of the sequence t_id_seq is gone" in error(cluster, "UNDROP SCHEMA lost")
    assert rows(cluster, f"RESTORE SCHEMA lost FROM '{path}'", "INSERT INTO lost.t (n) VALUES (3) RETURNING id") == ["3"]


def test_a_restore_opens_nothing(cluster):
    rows(cluster, "CREATE SCHEMA closed", "CREATE TABLE closed.t (id serial)", "INSERT INTO closed.t DEFAULT VALUES", "CREATE VIEW closed.v AS TABLE closed.t",
         "CREATE VIEW closed.open AS TABLE closed.t", "REVOKE ALL ON closed.t, closed.v, closed.t_id_seq FROM PUBLIC", "GRANT USAGE ON SCHEMA closed TO bob",
         "GRANT SELECT ON closed.open TO bob", "CREATE SCHEMA wide")
    path = copy(cluster, "closed")
    cluster.tusk("dfs", "-chmod", "700", path)
    restore(cluster, "shut", path, "closed")
    assert "42501" in error(cluster, "TABLE shut.open", user="bob")
    rows(cluster, "GRANT USAGE ON SCHEMA shut TO bob", "GRANT USAGE ON shut.t_id_seq TO carl")
    assert rows(cluster, "TABLE shut.open", user="bob") == ["1"]
    for statement in "TABLE shut.t", "TABLE shut.v", "SELECT nextval('shut.t_id_seq')":
        assert "42501" in error(cluster, statement, user="bob")

    table = f"{WAREHOUSE}/wide/.restored-t"
    cluster.tusk("dfs", "-cp", "-ptopax", f"{WAREHOUSE}/closed/t", table)
    cluster.tusk("dfs", "-setfacl", "-m", "user:bob:r-x,default:user:bob:r-x", f"{WAREHOUSE}/wide")
    acl = cluster.tusk("dfs", "-getfacl", table).splitlines()[1:]
    cluster.tusk("sql", "-c", f"RESTORE TABLE wide.t FROM '{table}'")
    assert cluster.tusk("dfs", "-getfacl", f"{WAREHOUSE}/wide/t").splitlines()[1:] == acl
    assert "42501" in error(cluster, "TABLE wide.t", user="bob")


def test_only_a_hidden_copy_gets_a_free_name(cluster):
    rows(cluster, "CREATE SCHEMA plain", "CREATE TABLE plain.t (n int)")
    path = copy(cluster, "plain")
    for sqlstate, words in (("22023", f"other FROM '{WAREHOUSE}/plain'"), ("22023", "other FROM '/tmp/.restored-1'"), ("42P06", f"plain FROM '{path}'"),
                            ("42939", f"pg_temp FROM '{path}'"), ("42601", f"other FROM '{path}' ORIGINALLY"), ("42601", f"a.b FROM '{path}'")):
        assert sqlstate in error(cluster, f"RESTORE SCHEMA {words}")
    assert "42501" in error(cluster, f"RESTORE SCHEMA other FROM '{path}'", user="bob")
    assert "25001" in error(cluster, "BEGIN", f"RESTORE SCHEMA other FROM '{path}'")
    assert rows(cluster, f"restore schema Other from '{path}' originally PLAIN;", "SELECT count(*) FROM other.t") == ["0"]
    rows(cluster, "CREATE TABLE schema (n int)", "RESTORE schema TO VERSION AS OF 0")


def test_the_copy_has_passwords_of_its_own(cluster):
    rows(cluster, "CREATE SCHEMA keys", f"""CREATE TABLE keys.t (url text) WITH (format = 'json', location = 'kafka://{cluster.subnet}.200:9092/t',
                                            "kafka.sasl.password" = 'hush')""")
    restore(cluster, "spare", copy(cluster, "keys"), "keys")
    cluster.tusk("sql", "-c", "ALTER TABLE spare.t OWNER TO bob")
    for user, table in (("ann", "keys.t"), ("bob", "spare.t")):
        assert "hush" in cluster.sql(user, f"SELECT ftoptions FROM pg_foreign_table WHERE ftrelid = '{table}'::regclass")


@pytest.mark.parametrize("name", ["same", "renamed"])
def test_a_backup_brings_back_the_positions_and_passwords_that_vacuum_has_deleted(cluster, tmp_path, name):
    original = "same" if name == "same" else "first"
    topic = f"""(url text) WITH (format = 'json', location = 'kafka://{cluster.subnet}.200:9092/t', "kafka.sasl.password" = '{{}}')"""
    rows(cluster, f"CREATE SCHEMA {original}", f"CREATE SEQUENCE {original}.q", f"SELECT setval('{original}.q', 41)", f"GRANT USAGE ON {original}.q TO bob",
         f"CREATE TABLE {original}.t {topic.format('hush')}", f"CREATE TABLE unrelated {topic.format('forgotten')}")
    cluster.tusk("backups", "create", tmp_path, "files")
    rows(cluster, f"DROP SCHEMA {original} CASCADE", "DROP TABLE unrelated", "PURGE DROPPED")
    cluster.tusk("dfs", "-touch", "-t", "20200101:000000", f"{WAREHOUSE}/.passwords-*", f"{WAREHOUSE}/.sequence-*")
    cluster.tusk("sql", "-c", "VACUUM")
    cluster.tusk("backups", "restore", tmp_path, "--path", f"{WAREHOUSE}/{original}", "--to", f"{WAREHOUSE}/{name}")
    assert rows(cluster, f"SELECT nextval('{name}.q')", user="bob") == ["42"]
    assert "hush" in cluster.sql("ann", f"SELECT ftoptions FROM pg_foreign_table WHERE ftrelid = '{name}.t'::regclass")
    assert "forgotten" not in cluster.tusk("dfs", "-cat", f"{WAREHOUSE}/.passwords-*/*")
    assert "hush" not in cluster.run("tusk", "dfs", "-cat", f"{WAREHOUSE}/.passwords-*/options.json", user="bob").stdout
