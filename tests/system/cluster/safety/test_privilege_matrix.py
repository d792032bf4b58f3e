"""What the holder of each privilege can do on a secured cluster, through SQL, the DFS, S3, jobs, streams, ingest and the metastore.

PostgreSQL gets the same grants. Each statement must end as it does there, and each other way must be open exactly if PostgreSQL allows the
statement that it amounts to.
"""
import itertools
import re
from contextlib import ExitStack, closing
from getpass import getuser

import botocore.exceptions
import metastore_client
import psycopg
import pytest
import sql_servers
from local_cluster import BIN, LocalCluster, set_flags
from pymetastore.hive_metastore.ttypes import MetaException
from s3_gateway import list_keys, read_object, s3_client
from waiting import wait_until

pytestmark = pytest.mark.skipif(not (BIN / "tusk_sqlworker").exists(), reason="this build has no SQL")

WAREHOUSE = "/user/tusk/warehouse"
SECRET = "secret-7001"
SETTINGS = {"s3gateway.buckets": f"warehouse={WAREHOUSE}", "metastore.port": str(metastore_client.PORT), "login.hadoop_protection": "authentication",
            "sql.autovacuum": "false"}
SCHEMA_NUMBERS = itertools.count()

OBJECTS = ["CREATE SCHEMA {s}", "REVOKE ALL ON SCHEMA {s} FROM PUBLIC", "CREATE TABLE {s}.t (url text, bytes bigint PRIMARY KEY)",
           f"INSERT INTO {{s}}.t VALUES ('{SECRET}', 1), ('b', 2), ('c', 3)", "CREATE VIEW {s}.v AS SELECT count(*) FROM {s}.t", "CREATE SEQUENCE {s}.q"]
READ, INSERT, ALTER, DROP = "SELECT * FROM {s}.t ORDER BY 2", "INSERT INTO {s}.t VALUES ('new', 4)", "ALTER TABLE {s}.t ADD more int", "DROP TABLE {s}.t CASCADE"
CREATE, LIST = "CREATE TABLE {s}.own (a int)", "SELECT to_regclass('{s}.t') IS NULL"
STATEMENTS = [
    READ, "SELECT max(bytes) FROM {s}.t", "TABLE {s}.v",
    "SELECT count(*) FROM information_schema.tables WHERE table_schema = '{s}' AND table_name = 't' AND has_schema_privilege('{s}', 'usage')",
    INSERT, "INSERT INTO {s}.t VALUES ('again', 1)", "INSERT INTO {s}.t VALUES ('shown', 5) RETURNING url",
    "INSERT INTO {s}.t SELECT url, bytes + 100 FROM {s}.t", "INSERT INTO {s}.t VALUES ('upsert', 2) ON CONFLICT (bytes) DO UPDATE SET url = excluded.url",
    "UPDATE {s}.t SET url = url || '!' WHERE bytes = 3", "UPDATE {s}.t SET url = 'same' RETURNING 1", "DELETE FROM {s}.t WHERE bytes = 3",
    "MERGE INTO {s}.t USING (SELECT 2 AS n) AS m ON bytes = n WHEN MATCHED THEN DELETE", "DELETE FROM {s}.t RETURNING url", "DELETE FROM {s}.t", "TRUNCATE {s}.t",
    "SELECT nextval('{s}.q')", "SELECT last_value FROM {s}.q", "SELECT setval('{s}.q', 50)", "ALTER SEQUENCE {s}.q RESTART",
    ALTER, "COMMENT ON TABLE {s}.t IS 'mine'", "CREATE OR REPLACE VIEW {s}.v AS SELECT 0::bigint AS count", DROP, CREATE, "DROP SCHEMA {s} CASCADE",
]
WITH_USAGE = ["INSERT ON {s}.t", "SELECT, UPDATE ON {s}.t", "SELECT ON {s}.t", "UPDATE ON {s}.t", "DELETE ON {s}.t", "TRUNCATE ON {s}.t", "REFERENCES ON {s}.t",
              "TRIGGER ON {s}.t", "ALL ON {s}.t", "SELECT (bytes) ON {s}.t", "SELECT ON {s}.v", "USAGE ON SEQUENCE {s}.q", "SELECT ON SEQUENCE {s}.q",
              "UPDATE ON SEQUENCE {s}.q", "CREATE ON SCHEMA {s}"]
USAGE = "USAGE ON SCHEMA {s} TO bob"
GRANTS = [[USAGE, f"{grant} TO bob"] for grant in WITH_USAGE] + [[USAGE], ["ALL ON {s}.t TO bob"], [USAGE, "INSERT, DELETE ON {s}.t TO PUBLIC"]]
SHORT_SLICE = 2


def outcome(connection, statement):
    try:
        cursor = connection.execute(statement)
    except psycopg.Error as error:
        return error.sqlstate, error.diag.message_detail if error.sqlstate == "23505" else None
    return "done", cursor.statusmessage, cursor.fetchall() if cursor.description else None


def succeeds(call, *arguments, **options):
    """Only a refusal counts as a failure."""
    try:
        call(*arguments, **options)
    except botocore.exceptions.ClientError as error:
        assert error.response["Error"]["Code"] == "AccessDenied", error
        return False
    except MetaException as error:
        assert "permission denied" in error.message.lower() or "must be owner" in error.message, error
        return False
    return True


class Servers:
    def __init__(self, stack):
        self.cluster = stack.enter_context(LocalCluster("--secure", "--s3", "--ingest", "--no-console", *set_flags(SETTINGS), nodes=1))
        self.reference = stack.enter_context(sql_servers.postgres(self.cluster.subnet))
        for statement in "CREATE ROLE eve", "GRANT CREATE ON DATABASE postgres TO ann":
            self.reference.connect().connection.execute(statement)
        self.postgres = {user: self.reference.connect(user).connection for user in ("ann", "bob")}
        self.cluster.tusk("security", "token", "bob", "--hadoop", "bob")
        self.stack = stack
        self.log_in()
        self.s3 = s3_client(self.cluster, "bob")
        self.cluster.tusk("dfs", "-mkdir", "-p", "/user/bob")
        self.cluster.tusk("dfs", "-chown", "bob", "/user/bob")
        self.cluster.tusk("dfs", "-put", "-", "/user/bob/visits", stdin='by "job",\t900\n', user="bob")

    def log_in(self):
        self.tusk = {user: self.stack.enter_context(closing(self.connect(user))) for user in ("ann", "bob", "eve", getuser())}
        wrap = metastore_client.with_token(self.cluster.scratch / "bob/tokens")
        self.metastore = self.stack.enter_context(metastore_client.connect(self.cluster.sql_address()[0], wrap=wrap))

    def restart_gateway(self):
        self.cluster.kill("sqlgateway")
        self.cluster.restart("sqlgateway")
        wait_until(lambda: self.cluster.psql("ann", "SELECT 1").returncode == 0, "the gateway")
        self.log_in()

    def directory_of_sequence(self, schema):
        return re.search(r'/[^"]*\.sequence-[^"]*', self.cluster.tusk("dfs", "-cat", f"{WAREHOUSE}/{schema}/q"))[0]

    def connect(self, user):
        host, port = self.cluster.sql_address()
        return psycopg.connect(host=host, port=port, user=user, password=self.cluster.token_file(user).read_text().strip(), dbname="tusk",
                               sslmode="require", autocommit=True)

    def run(self, user, *statements):
        for statement in statements:
            cursor = self.tusk[user].execute(statement)
        return cursor.fetchall() if cursor.description else None

    def new_schema(self, grants):
        schema = f"s{next(SCHEMA_NUMBERS)}"
        for connection in self.postgres["ann"], self.tusk["ann"]:
            for statement in OBJECTS + [f"GRANT {grant}" for grant in grants]:
                connection.execute(statement.format(s=schema))
        return schema

    def postgres_allows(self, statement, schema):
        with self.postgres["bob"].transaction(force_rollback=True):
            return outcome(self.postgres["bob"], statement.format(s=schema))[0] == "done"

    def bob_can(self, *command, stdin=""):
        done = self.cluster.run("tusk", *command, user="bob", stdin=stdin)
        said = (done.stdout + done.stderr).lower()
        assert done.returncode == 0 or any(words in said for words in ("permission denied", "permission_denied", "not the owner")), (command, said)
        return done.returncode == 0

    def files_in(self, directory):
        return [line.split()[-1] for line in self.cluster.tusk("dfs", "-ls", "-R", directory).splitlines() if line.startswith("-")]


@pytest.fixture(scope="module")
def servers():
    with ExitStack() as stack:
        yield Servers(stack)


def each_grant(test):
    cases = [pytest.param(grants, id=grants[-1].format(s="s"), marks=[pytest.mark.ci] * (number < SHORT_SLICE)) for number, grants in enumerate(GRANTS)]
    return pytest.mark.parametrize("grants", cases)(test)


@each_grant
def test_statements_end_as_in_postgresql(servers, grants):
    schema = servers.new_schema(grants)
    servers.run("ann", f"ALTER TABLE {schema}.t SET (enforce_keys = true)")
    for statement in STATEMENTS:
        for user, text in ("bob", statement), ("ann", READ):
            got, expected = (outcome(side[user], text.format(s=schema)) for side in (servers.tusk, servers.postgres))
            assert got == expected, f"{user}: {text}, at {statement}"


@each_grant
def test_no_other_way_gives_more(servers, grants):
    schema = servers.new_schema(grants)
    table, s3, metastore, bob_can = f"{WAREHOUSE}/{schema}/t", servers.s3, servers.metastore, servers.bob_can
    servers.cluster.tusk("ingest", "load", f"{schema}.t", "-", stdin='{"url": "unflushed", "bytes": 800}', user="ann")
    files = servers.files_in(table)
    data, entry = (next(file for file in files if file.endswith(ending)) for ending in (".parquet", "1.json"))
    position = f"{servers.directory_of_sequence(schema)}/before=1"
    key = data.removeprefix(f"{WAREHOUSE}/")

    def in_sql(statement):
        result = outcome(servers.tusk["bob"], statement)
        assert result[0] in ("done", "42501"), (statement, result)
        return result[0] == "done"

    def sees_objects():
        listed = []
        return succeeds(lambda: listed.extend(list_keys(s3, "warehouse", Prefix=f"{schema}/t/"))) and bool(listed)

    def change_in_metastore():
        changed = metastore.get_table(schema, "t")
        changed.tableName = "renamed"
        metastore.alter_table(schema, "t", changed)

    ways = [
        (READ, "list the files", lambda: bob_can("dfs", "-ls", table)),
        (READ, "learn whether a file exists", lambda: bob_can("dfs", "-stat", data)),
        (READ, "read a data file", lambda: bob_can("dfs", "-cat", data)),
        (READ, "read the statistics in the log", lambda: bob_can("dfs", "-cat", entry)),
        (READ, "list the row log", lambda: bob_can("dfs", "-ls", "-R", f"{table}/_row_log")),
        (READ, "name a file in FROM", lambda: in_sql(f"SELECT * FROM 'dfs://{data}'")),
        (READ, "name the directory in FROM", lambda: in_sql(f"SELECT * FROM 'dfs://{table}'")),
        (READ, "read an old version", lambda: in_sql(f'SELECT * FROM {schema}."t@1"')),
        (READ, "get an object", lambda: succeeds(read_object, s3, "warehouse", key)),
        (READ, "list the objects", sees_objects),
        (READ, "ask the metastore for the table", lambda: succeeds(metastore.get_table, schema, "t")),
        (INSERT, "ingest", lambda: bob_can("ingest", "load", f"{schema}.t", "-", stdin='{"url": "ingested", "bytes": 901}')),
        (INSERT, "write in a job", lambda: bob_can("job", "submit", BIN / "good_visits", "/user/bob/visits", f"{schema}.t")),
        (ALTER, "write a log entry", lambda: bob_can("dfs", "-touchz", f"{table}/_delta_log/{9:020}.json")),
        (ALTER, "add a file", lambda: bob_can("dfs", "-touchz", f"{table}/more.parquet")),
        (ALTER, "append to a file", lambda: bob_can("dfs", "-appendToFile", "-", data, stdin="x")),
        (ALTER, "grant through an attribute", lambda: bob_can("dfs", "-setfattr", "-n", "user.tusk.privileges.bob", "-v", "arwd!", table)),
        (ALTER, "export over a file", lambda: in_sql(f"COPY (SELECT 1) TO 'dfs://{table}/_delta_log/{9:020}.json'")),
        (ALTER, "put an object", lambda: succeeds(s3.put_object, Bucket="warehouse", Key=key, Body=b"x")),
        (ALTER, "rename the table in the metastore", lambda: succeeds(change_in_metastore)),
        ("ALTER SEQUENCE {s}.q RESTART", "move a sequence", lambda: bob_can("dfs", "-mv", position, position + "0")),
        (DROP, "delete a file", lambda: bob_can("dfs", "-rm", "-skipTrash", data)),
        (DROP, "delete an object", lambda: succeeds(s3.delete_object, Bucket="warehouse", Key=key)),
        (DROP, "move the table", lambda: bob_can("dfs", "-mv", table, "/user/bob/taken")),
        (DROP, "delete the view", lambda: bob_can("dfs", "-rm", "-skipTrash", f"{WAREHOUSE}/{schema}/v")),
        (DROP, "drop the table in the metastore", lambda: succeeds(metastore.drop_table, schema, "t", True)),
        ("COMMENT ON SCHEMA {s} IS 'mine'", "set an attribute of the schema", lambda: bob_can("dfs", "-setfattr", "-n", "user.comment", "-v", "mine", f"{WAREHOUSE}/{schema}")),
        (LIST, "list the schema", lambda: bob_can("dfs", "-ls", f"{WAREHOUSE}/{schema}")),
        (CREATE, "make a directory in the schema", lambda: bob_can("dfs", "-mkdir", f"{WAREHOUSE}/{schema}/own")),
    ]
    assert {name: attempt() for _, name, attempt in ways} == {name: servers.postgres_allows(statement, schema) for statement, name, _ in ways}
    added = [('by "job",',), ("ingested",)] * servers.postgres_allows(INSERT, schema)
    assert servers.run("ann", f"SELECT url FROM {schema}.t ORDER BY bytes") == [(SECRET,), ("b",), ("c",), ("unflushed",), *added]
    assert owners_in(servers, table) == {"ann"}


@pytest.mark.ci
def test_a_statement_that_writes_does_not_read_with_the_owners_rights(servers):
    schema = servers.new_schema([USAGE, "INSERT, UPDATE ON {s}.t TO bob"])
    table, bob = f"{WAREHOUSE}/{schema}/t", servers.tusk["bob"]
    data = next(file for file in servers.files_in(table) if file.endswith(".parquet"))
    for source in f"'dfs://{data}'", f"'dfs://{table}'", f"'dfs://{table}/*.parquet'", f"read_parquet('dfs://{data}')", f"{schema}.t":
        with bob.transaction(force_rollback=True):
            bob.execute(f"INSERT INTO {schema}.t VALUES ('first', 10)")
            assert outcome(bob, f"UPDATE {schema}.t SET url = (SELECT max(url) FROM {source} AS other)")[0] == "42501", source
    with bob.transaction(force_rollback=True):
        bob.execute(f"INSERT INTO {schema}.t VALUES ('first', 10)")
        assert bob.execute(f"SELECT count(*) FROM pg_table_versions WHERE relid = '{schema}.t'::regclass").fetchall() == [(0,)]
        assert outcome(bob, f"COPY {schema}.t FROM 'dfs://{data}' (FORMAT parquet)")[0] == "42501"


@pytest.mark.ci
def test_one_transaction_changes_the_tables_of_several_owners(servers):
    schema = servers.new_schema([USAGE, "INSERT ON {s}.t TO bob"])
    servers.run("eve", f"CREATE TABLE {schema}_of_eve (id serial, a int)", f"GRANT INSERT ON {schema}_of_eve TO bob")
    for ending, rows in ("ROLLBACK", 0), ("COMMIT", 1):
        servers.run("bob", "BEGIN", "CREATE TEMP TABLE staged AS SELECT 7 AS a", f"CREATE TABLE {schema}_of_bob AS TABLE staged",
                    f"INSERT INTO {schema}.t SELECT 'staged', a FROM staged", f"INSERT INTO {schema}_of_eve (a) TABLE staged", "DROP TABLE staged", ending)
        assert servers.run(getuser(), f"SELECT (SELECT count(*) - 3 FROM {schema}.t), (SELECT count(*) FROM {schema}_of_eve), "
                                      f"count(to_regclass('{schema}_of_bob'))") == [(rows, rows, rows)]
    servers.run("bob", "BEGIN", f"INSERT INTO {schema}.t VALUES ('lost', 8)", f"GRANT SELECT ON {schema}_of_bob TO eve")
    assert outcome(servers.tusk["bob"], "COMMIT")[0] == "0A000"
    assert servers.run("ann", f"SELECT count(*) FROM {schema}.t") == [(4,)]


@pytest.mark.parametrize("options", ["WITH (delta.enableDeletionVectors = true)",
                                     "WITH (delta.enableChangeDataFeed = true)", "PARTITION BY LIST (kind)"])
@pytest.mark.parametrize("begin", ["SET tusk.mode = batch", "BEGIN", "BEGIN ISOLATION LEVEL REPEATABLE READ"])
def test_a_grantee_changes_each_kind_of_table(servers, options, begin):
    table = f"kinds{next(SCHEMA_NUMBERS)}"
    servers.run("ann", f"CREATE TABLE {table} (id bigint PRIMARY KEY, kind int, note text) {options}", f"ALTER TABLE {table} SET (enforce_keys = true)",
                f"INSERT INTO {table} SELECT n, n % 2, 'old' FROM generate_series(1, 20) AS n", f"GRANT INSERT, UPDATE, DELETE ON {table} TO bob",
                f"GRANT SELECT (id) ON {table} TO bob")
    with servers.connect("bob") as bob:
        for statement in (begin, f"UPDATE {table} SET note = 'new' WHERE id < 3", f"DELETE FROM {table} WHERE id = 20", f"INSERT INTO {table} VALUES (30, 2, 'new')",
                          f"INSERT INTO {table} VALUES (3, 1, 'x') ON CONFLICT (id) DO UPDATE SET note = 'new'", f"DELETE FROM {table} WHERE id = 19", "COMMIT"):
            bob.execute(statement)
    assert servers.run("ann", f"SELECT count(*), sum(id) FILTER (WHERE note = 'new') FROM {table}") == [(19, 36)]


@pytest.mark.ci
def test_a_path_that_the_grantee_controls_lends_nothing(servers):
    schema = servers.new_schema([USAGE, "INSERT ON {s}.t TO bob", "SELECT ON {s}.t TO bob"])
    servers.cluster.tusk("dfs", "-ln", "-s", f"{WAREHOUSE}/{schema}/t", f"/user/bob/{schema}", user="bob")
    servers.run("bob", f"CREATE TABLE {schema}_link () WITH (location = 'dfs:///user/bob/{schema}')")
    with pytest.raises(psycopg.errors.InsufficientPrivilege, match="symlink"):
        servers.run("bob", f"INSERT INTO {schema}_link VALUES ('linked', 9)")


def table_in_schema_of_eve(servers):
    """Ann has a table in Eve's schema that Bob may change, and one like it elsewhere that nobody else may touch."""
    schema = f"of_eve{next(SCHEMA_NUMBERS)}"
    servers.run("eve", f"CREATE SCHEMA {schema}", f"GRANT CREATE ON SCHEMA {schema} TO ann")
    servers.run("ann", f"CREATE TABLE {schema}.t AS SELECT 'granted' AS a", f"GRANT ALL ON {schema}.t TO bob, eve",
                f"CREATE TABLE {schema}_secret AS SELECT '{SECRET}' AS a")
    return schema, f"{WAREHOUSE}/{schema}/t", f"{WAREHOUSE}/public/{schema}_secret"


def replace_by_symlink(servers, path, target):
    servers.cluster.tusk("dfs", "-mv", path, f"{path}_moved", user="eve")
    servers.cluster.tusk("dfs", "-ln", "-s", target, path, user="eve")


@pytest.mark.ci
def test_grantees_write_a_table_in_the_schema_of_a_third_user(servers):
    schema, _, _ = table_in_schema_of_eve(servers)
    for user in "bob", "eve":
        servers.run(user, f"INSERT INTO {schema}.t VALUES ('{user}')", f"UPDATE {schema}.t SET a = a || '!' WHERE a = '{user}'")
        servers.cluster.tusk("ingest", "load", f"{schema}.t", "-", stdin='{"a": "ingested"}', user=user)
    assert servers.run("ann", f"TABLE {schema}.t ORDER BY 1") == [("bob!",), ("eve!",), ("granted",), ("ingested",), ("ingested",)]


@pytest.mark.ci
def test_a_table_that_is_replaced_during_a_statement_takes_no_file_elsewhere(servers):
    schema, _, secret = table_in_schema_of_eve(servers)
    # The file of a partition is created only when its first row has arrived.
    servers.run("ann", f"CREATE TABLE {schema}.parts (a text, kind int) PARTITION BY LIST (kind)", f"GRANT INSERT ON {schema}.parts TO bob")
    before = servers.files_in(secret)
    # On a busy machine, the statement may look the table up only while it is being replaced, or afterwards.
    refusals = psycopg.errors.SerializationFailure, psycopg.errors.UndefinedTable, psycopg.errors.InsufficientPrivilege
    with servers.connect("bob") as bob, pytest.raises(refusals):
        bob.execute("BEGIN")
        with bob.cursor().copy(f"COPY {schema}.parts FROM STDIN") as copy:
            replace_by_symlink(servers, f"{WAREHOUSE}/{schema}/parts", secret)
            copy.write("planted\t1\n")
    assert servers.files_in(secret) == before


@pytest.mark.ci
@pytest.mark.parametrize("statement", ["TABLE {}", "SELECT count(*) FROM {}", "DELETE FROM {} RETURNING a", "ALTER TABLE {} ADD b int", "COMMIT"])
def test_a_table_that_is_replaced_during_a_transaction_lends_nothing_of_another(servers, statement):
    schema, table, secret = table_in_schema_of_eve(servers)
    before = servers.files_in(secret)
    with servers.connect("eve") as eve:
        eve.execute(f"BEGIN; DELETE FROM {schema}.t WHERE {statement == 'COMMIT'}")
        # This directory is Eve's own, but its log is that of the secret table.
        servers.cluster.tusk("dfs", "-mv", table, f"{table}_moved", user="eve")
        servers.cluster.tusk("dfs", "-mkdir", table, user="eve")
        servers.cluster.tusk("dfs", "-ln", "-s", f"{secret}/_delta_log", f"{table}/_delta_log", user="eve")
        assert outcome(eve, statement.format(f"{schema}.t"))[0] in ("40001", "42501")
    assert servers.files_in(secret) == before
    assert servers.run("ann", f"TABLE {schema}_secret UNION ALL TABLE {schema}.t_moved ORDER BY 1") == [("granted",), (SECRET,)]


@pytest.mark.ci
def test_ingest_writes_nothing_into_what_has_replaced_the_table(servers):
    schema, table, secret = table_in_schema_of_eve(servers)
    before = servers.files_in(secret)
    servers.cluster.tusk("ingest", "load", f"{schema}.t", "-", stdin='{"a": "first"}', user="bob")
    replace_by_symlink(servers, table, secret)
    assert "symlink" in servers.cluster.refused("ingest", "load", f"{schema}.t", "-", stdin='{"a": "planted"}', user="bob")
    assert servers.run("ann", f"TABLE {schema}.t_moved ORDER BY 1") == [("first",), ("granted",)]
    assert servers.files_in(secret) == before


def view_over_schema_of_eve(servers, source="{schema}.t"):
    """Eve may read Ann's view, but not its table."""
    schema, table, secret = table_in_schema_of_eve(servers)
    view = f"{schema}_view"
    servers.run("ann", f"REVOKE ALL ON {schema}.t FROM eve", f"CREATE VIEW {view} AS SELECT a FROM {source.format(schema=schema, table=table)}",
                f"GRANT SELECT ON {view} TO eve")
    assert servers.run("eve", f"TABLE {view}") == [("granted",)]
    return view, schema, table, secret


def assert_view_refuses_eve(servers, view, reason):
    for statement in f"TABLE {view}", f"SELECT count(*) FROM {view}":
        with pytest.raises(psycopg.errors.InsufficientPrivilege, match=reason):
            servers.run("eve", statement)


@pytest.mark.ci
@pytest.mark.parametrize("source", ["{schema}.t", '{schema}."t@0"', "'dfs://{table}'"])
def test_a_view_lends_nothing_through_a_symlink_in_the_place_of_its_table(servers, source):
    view, _, table, secret = view_over_schema_of_eve(servers, source)
    replace_by_symlink(servers, table, secret)
    assert_view_refuses_eve(servers, view, "symlink")
    assert servers.run("ann", f"TABLE {view}") == [(SECRET,)]


@pytest.mark.ci
@pytest.mark.parametrize("replaced", ["table", "schema"])
def test_a_view_lends_nothing_through_a_symlink_to_another_view(servers, replaced):
    view, schema, table, _ = view_over_schema_of_eve(servers)
    servers.run("ann", f"CREATE SCHEMA {schema}_own", f"CREATE VIEW {schema}_own.t AS TABLE {schema}_secret")
    path, target = (table, f"{schema}_own/t") if replaced == "table" else (f"{WAREHOUSE}/{schema}", f"{schema}_own")
    replace_by_symlink(servers, path, f"{WAREHOUSE}/{target}")
    assert_view_refuses_eve(servers, view, "symlink")


@pytest.mark.ci
def test_a_view_lends_nothing_to_a_log_that_is_a_symlink(servers):
    view, _, table, secret = view_over_schema_of_eve(servers)
    servers.cluster.tusk("dfs", "-mv", table, f"{table}_moved", user="eve")
    servers.cluster.tusk("dfs", "-mkdir", table, user="eve")
    servers.cluster.tusk("dfs", "-ln", "-s", f"{secret}/_delta_log", f"{table}/_delta_log", user="eve")
    assert_view_refuses_eve(servers, view, "eve owns its log but cannot read it")


@pytest.mark.ci
@pytest.mark.parametrize("kind", ["TABLE {} () WITH (location = 'dfs://{}')", "TABLE {} (a text) WITH (location = 'dfs://{}/*.parquet', format = 'parquet')",
                                  "VIEW {} AS SELECT a FROM 'dfs://{}'"])
def test_a_view_lends_nothing_to_a_definition_that_another_user_has_written(servers, kind):
    view, schema, table, secret = view_over_schema_of_eve(servers)
    own = f"{WAREHOUSE}/{schema}/own"
    servers.run("eve", f"CREATE TABLE {schema}.own AS SELECT 'own' AS a", "CREATE " + kind.format(f"{schema}.model", own))
    text = servers.cluster.tusk("dfs", "-cat", f"{WAREHOUSE}/{schema}/model", user="eve").replace(own, secret)
    servers.cluster.tusk("dfs", "-mv", table, f"{table}_moved", user="eve")
    servers.cluster.tusk("dfs", "-put", "-", table, stdin=text, user="eve")
    # Eve cannot read her own file, so it is read with Ann's rights.
    servers.cluster.tusk("dfs", "-chmod", "044", table, user="eve")
    assert_view_refuses_eve(servers, view, "(?i)permission denied" if kind.startswith("VIEW") else "who does not own that location")


@pytest.mark.ci
@pytest.mark.parametrize("granted, has_location", [("SELECT", False), ("SELECT (a)", False), ("SELECT", True)])
def test_a_view_lends_what_a_third_user_has_granted_to_its_owner(servers, granted, has_location):
    schema = f"of_bob{next(SCHEMA_NUMBERS)}"
    options = f"WITH (location = 'dfs:///user/bob/{schema}')" * has_location
    servers.run("bob", f"CREATE SCHEMA {schema}", f"CREATE TABLE {schema}.t {options} AS SELECT 'granted' AS a", f"GRANT {granted} ON {schema}.t TO ann")
    servers.run("ann", f"CREATE VIEW {schema}_view AS SELECT a FROM {schema}.t", f"GRANT SELECT ON {schema}_view TO eve")
    assert servers.run("eve", f"TABLE {schema}_view") == [("granted",)]


@pytest.mark.ci
@pytest.mark.parametrize("source", ["{s}.t", "{s}.v"])
def test_a_view_lends_nothing_to_the_body_of_a_function(servers, source):
    schema = servers.new_schema([USAGE, "CREATE ON SCHEMA {s} TO bob"])
    function = "CREATE OR REPLACE FUNCTION {s}.f() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM %s'"
    steps = [("bob", function % "(SELECT 1) AS one"), ("ann", "CREATE VIEW {s}.calls AS SELECT {s}.f(), (SELECT count(*) FROM {s}.t)"),
             ("ann", "GRANT SELECT ON {s}.calls TO bob"), ("bob", "TABLE {s}.calls"), ("ann", f"GRANT SELECT ON {source} TO bob"),
             ("bob", function % source), ("bob", "TABLE {s}.calls"), ("ann", f"REVOKE SELECT ON {source} FROM bob"), ("ann", "TABLE {s}.calls"),
             ("bob", "TABLE {s}.calls")]
    for user, text in steps:
        got, expected = (outcome(side[user], text.format(s=schema)) for side in (servers.tusk, servers.postgres))
        assert got == expected, f"{user}: {text}"
    assert got[0] == "42501"


@pytest.mark.ci
def test_a_view_lends_nothing_through_a_symlink_that_only_the_transaction_remembers(servers):
    view, _, table, secret = view_over_schema_of_eve(servers)
    replace_by_symlink(servers, table, secret)
    with servers.connect("eve") as eve:
        eve.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SAVEPOINT before")
        assert outcome(eve, f"TABLE {view}")[0] == "42501"
        eve.execute("ROLLBACK TO before")
        servers.cluster.tusk("dfs", "-mv", table, f"{table}_link", user="eve")
        assert outcome(eve, f"TABLE {view}")[0] in ("40001", "42P01")


def move_into_shared_directory(servers, name):
    """Eve moves her table's files to a directory of the superuser in which everybody may write, and links its name to that."""
    table, shared = f"{WAREHOUSE}/public/{name}", f"/{name}"
    servers.cluster.tusk("dfs", "-mkdir", shared)
    servers.cluster.tusk("dfs", "-chmod", "1777", shared)
    servers.cluster.tusk("dfs", "-mv", f"{table}/*", shared, user="eve")
    replace_by_symlink(servers, table, shared)
    return shared


def owners_in(servers, directory):
    return {line.split()[2] for line in servers.cluster.tusk("dfs", "-ls", "-R", directory).splitlines()}


@pytest.mark.ci
def test_a_log_in_the_directory_of_another_user_grants_no_columns(servers):
    servers.run("eve", f"CREATE TABLE forged AS SELECT '{SECRET}' AS a", "GRANT SELECT (a) ON forged TO PUBLIC")
    assert servers.run("bob", "SELECT a FROM forged") == [(SECRET,)]
    shared = move_into_shared_directory(servers, "forged")
    # Eve's log now names a private file of the superuser.
    servers.cluster.tusk("dfs", "-chown", getuser(), f"{shared}/*.parquet")
    servers.cluster.tusk("dfs", "-chmod", "600", f"{shared}/*.parquet")
    servers.cluster.tusk("dfs", "-chmod", "000", f"{shared}/_delta_log", user="eve")
    assert outcome(servers.tusk["eve"], "SELECT a FROM forged")[0] == "42501"


@pytest.mark.ci
@pytest.mark.parametrize("loads_again", [False, True])
def test_a_log_in_the_directory_of_another_user_gets_ingested_rows_as_its_own_user(servers, loads_again):
    name = f"planted{next(SCHEMA_NUMBERS)}"
    servers.run("eve", f"CREATE TABLE {name} (a text)")
    servers.cluster.tusk("ingest", "load", name, "-", stdin='{"a": "row"}', user="eve")
    shared = move_into_shared_directory(servers, name)
    if loads_again:
        servers.cluster.tusk("ingest", "load", name, "-", stdin='{"a": "row"}', user="eve")
    assert servers.run("eve", f"TABLE {name}") == [("row",)] * (1 + loads_again)
    assert owners_in(servers, shared) == {"eve"}


@pytest.mark.ci
def test_autovacuum_works_only_on_the_directory_and_log_of_its_user(servers):
    # The gateway sends this as the user who owned the directory when the table was found to need it.
    upkeep = "VACUUM (upkeep 'idle') {}"
    for name in "swapped", "linked":
        servers.run("eve", f"CREATE TABLE {name} (a int)", *[f"INSERT INTO {name} VALUES (1)"] * 10)
    table = f"{WAREHOUSE}/public/swapped"
    for name, directory in ("linked", move_into_shared_directory(servers, "linked")), ("swapped", table):
        before = servers.files_in(directory)
        assert outcome(servers.tusk[getuser()], upkeep.format(name))[0] == "42501"
        assert servers.files_in(directory) == before
    servers.run("eve", upkeep.format("swapped"))
    assert len(servers.files_in(table)) > len(before)


@pytest.mark.ci
def test_ingest_replaces_and_deletes_rows_only_with_those_privileges(servers):
    servers.run("ann", "CREATE TABLE stock (id bigint PRIMARY KEY, n int) WITH (enforce_keys = false)", "INSERT INTO stock VALUES (1, 1), (2, 2)")
    for granted, allowed, rows in (("INSERT", [False, False], [(1, 1), (2, 2)]), ("UPDATE", [True, False], [(1, 9), (2, 2)]), ("DELETE", [True, True], [(1, 9)])):
        servers.run("ann", f"GRANT {granted} ON stock TO bob")
        lines = '{"id": 1, "n": 9, "_CHANGE_TYPE": "UPSERT"}', '{"id": 2, "_CHANGE_TYPE": "DELETE"}'
        assert [servers.bob_can("ingest", "load", "stock", "-", stdin=line) for line in lines] == allowed
        assert servers.run("ann", "TABLE stock ORDER BY 1") == rows


@pytest.mark.ci
def test_a_ticket_lets_only_one_attempt_of_a_job_commit(servers):
    schema = servers.new_schema([USAGE, "INSERT ON {s}.t TO bob"])
    servers.cluster.tusk("dfs", "-mkdir", "/user/bob/ticket", user="bob")
    with servers.connect("bob") as first, servers.connect("bob") as second:
        for attempt in first, second:
            attempt.execute(f"SET tusk.commit_ticket = '/user/bob/ticket'; BEGIN; INSERT INTO {schema}.t VALUES ('once', 9)")
        assert [outcome(attempt, "COMMIT")[0] for attempt in (first, second)] == ["done", "40001"]
    assert servers.bob_can("dfs", "-stat", "/user/bob/ticket.used")
    assert servers.run("ann", f"SELECT count(*) FROM {schema}.t") == [(4,)]


def test_programs_that_write_files_themselves_name_the_remedy(servers):
    hive = ("hive", "-e")
    servers.cluster.tusk(*hive, "CREATE EXTERNAL TABLE plain (a int) STORED AS TEXTFILE", user="ann")
    servers.run("ann", "GRANT SELECT, INSERT ON plain TO bob")
    assert "-setfacl" in servers.cluster.refused(*hive, "INSERT INTO plain VALUES (1)", user="bob")
    servers.run("ann", "CREATE TABLE of_pig (a int)", "GRANT SELECT, INSERT ON of_pig TO bob")
    script = "rows = LOAD 'of_pig' USING org.apache.hive.hcatalog.pig.HCatLoader(); STORE rows INTO 'of_pig' USING org.apache.hive.hcatalog.pig.HCatStorer();"
    assert "-setfacl" in servers.cluster.refused("pig", "-e", script, user="bob")


def test_a_grantees_stream_writes_each_change_once(servers):
    cluster = servers.cluster
    servers.run("ann", "CREATE TABLE accounts (id bigint, owner text) WITH (delta.enableChangeDataFeed = true)", "INSERT INTO accounts VALUES (0, 'a')",
                "CREATE TABLE mirror (id bigint, owner text)", "CREATE TABLE history (id bigint, owner text, _change_type text)",
                "GRANT SELECT ON accounts TO bob", "GRANT INSERT ON mirror, history TO bob")
    command = (BIN / "mirror_accounts", "accounts", "mirror", "history")
    assert "permission denied for table mirror" in cluster.run(*command, user="bob").stderr
    servers.run("ann", "GRANT UPDATE, DELETE ON mirror TO bob")
    cluster.output(*command, user="bob")
    wait_until(lambda: servers.run("ann", "TABLE history"), "the first row")
    for number in range(1, 5):
        servers.run("ann", f"INSERT INTO accounts VALUES ({number}, 'a')", f"UPDATE accounts SET owner = 'b' WHERE id = {number - 1}")
        if number == 2:
            servers.restart_gateway()
        if number == 3:
            cluster.tusk("stream", "restart", "mirror_accounts", user="bob")
    wait_until(lambda: servers.run("ann", "SELECT count(*) >= 13 FROM history") == [(True,)], "all changes")
    wait_until(lambda: servers.run("ann", "TABLE mirror ORDER BY 1") == servers.run("ann", "TABLE accounts ORDER BY 1"), "the copy")
    cluster.tusk("stream", "stop", "mirror_accounts", user="bob")
    assert servers.run("ann", "SELECT count(*) FROM history") == [(13,)]


@pytest.mark.ci
def test_a_gateway_that_starts_narrows_the_grants_of_earlier_releases(servers):
    schema, cluster = servers.new_schema([USAGE, "USAGE ON SCHEMA {s} TO eve", "SELECT ON {s}.q TO bob"]), servers.cluster
    servers.run("ann", f"CREATE TABLE {schema}.second (a int)", f"GRANT INSERT ON {schema}.t TO eve")
    servers.run("eve", *(f"INSERT INTO {schema}.t VALUES ('for a checkpoint', -{number})" for number in range(10)))
    table, second, sequence = f"{WAREHOUSE}/{schema}/t", f"{WAREHOUSE}/{schema}/second", servers.directory_of_sequence(schema)
    # This is what GRANT of 0.3.0 stored. The second release stored no attribute, and no entry for OWNER@.
    for directory, letters in (table, "a"), (sequence, "U"), (second, ""):
        cluster.tusk("dfs", "-setfacl", "-R", "-m", "user:bob:rwx,default:user:bob:rwx", directory)
        cluster.tusk("dfs", "-setfattr", "-x", "user.tusk.narrow_access", directory)
        if letters:
            cluster.tusk("dfs", "-setfattr", "-n", "user.tusk.privileges.bob", "-v", letters, directory)
    cluster.tusk("dfs", "-setfacl", "-R", "-x", "default:user:OWNER@", second)
    held = f"SELECT relname, relacl::text FROM pg_class WHERE relnamespace = '{schema}'::regnamespace ORDER BY 1"
    before = servers.run("ann", held)
    assert servers.bob_can("dfs", "-ls", table)
    # A symlink in the schema must not keep its tables open.
    for name, target in ("to_directory", "/"), ("loop", "loop"):
        cluster.tusk("dfs", "-ln", "-s", target, f"{WAREHOUSE}/{schema}/{name}")
    servers.restart_gateway()
    for directory in table, sequence, second:
        wait_until(lambda directory=directory: "narrow_access" in cluster.tusk("dfs", "-getfattr", "-d", directory), f"the narrowing of {directory}")
        assert "user:bob:rw" not in cluster.tusk("dfs", "-getfacl", "-R", directory)
    assert servers.run("ann", held) == before
    assert not servers.bob_can("dfs", "-ls", table)
    # The new worker has to read the checkpoint, which Bob cannot.
    assert any(file.endswith(".checkpoint.parquet") for file in servers.files_in(table))
    servers.run("bob", f"INSERT INTO {schema}.t VALUES ('after', nextval('{schema}.q') + 10)", f"INSERT INTO {schema}.second VALUES (1)")
    assert servers.run("ann", f"SELECT max(bytes) FROM {schema}.t") == [(11,)]
