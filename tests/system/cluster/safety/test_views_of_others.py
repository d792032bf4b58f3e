"""A reader's view neither stops the owner of a table, nor gives that owner anything. The outcomes are those of PostgreSQL 15, except for concurrent changes."""
import pytest
from local_cluster import LocalCluster

pytestmark = [pytest.mark.ci, pytest.mark.cluster("--secure", nodes=1)]

WAREHOUSE = "/user/tusk/warehouse"


def share(cluster: LocalCluster, schema: str, *views: str) -> None:
    """Ann's table has a view of Bob that Eve may read."""
    cluster.sql("ann", f"CREATE SCHEMA {schema}", f"CREATE TABLE {schema}.t AS SELECT 1 AS a", f"GRANT SELECT ON {schema}.t TO bob")
    for view in views:
        cluster.sql("bob", f"CREATE VIEW {view} AS SELECT * FROM {schema}.t", f"GRANT SELECT ON {view} TO eve")


def assert_fails(cluster: LocalCluster, user: str, code: str, *statements: str) -> None:
    assert f"ERROR:  {code}" in cluster.psql(user, *statements).stderr, statements


def hidden_places(cluster: LocalCluster) -> set[str]:
    """A table whose creation is rolled back stays in one of these until VACUUM deletes it."""
    return {word for word in cluster.tusk("dfs", "-ls", "-R", WAREHOUSE).split() if ".transaction-" in word}


def test_views_follow_and_go_with_the_table(cluster: LocalCluster) -> None:
    cluster.sql("bob", "CREATE SCHEMA shut", "REVOKE ALL ON SCHEMA shut FROM PUBLIC", "GRANT USAGE ON SCHEMA shut TO eve")
    share(cluster, "dw", "open", "shut.v")
    cluster.sql("eve", "CREATE VIEW top AS SELECT a + 1 AS b FROM shut.v")
    rights = "SELECT relname, pg_get_userbyid(relowner), relacl FROM pg_class WHERE relname IN ('open', 'v') ORDER BY 1"
    before = cluster.sql("bob", rights)
    for change in ("ALTER TABLE dw.t RENAME TO u", "ALTER TABLE dw.u RENAME a TO c", "ALTER TABLE dw.u ADD d int", "ALTER SCHEMA dw RENAME TO mart"):
        cluster.sql("ann", change)
        assert cluster.sql("eve", "TABLE open", "SELECT a FROM shut.v", "TABLE top").split() == ["1", "1", "2"], change
        assert cluster.sql("bob", rights) == before
        assert_fails(cluster, "ann", "42501", "TABLE open")
    cluster.sql("ann", "REVOKE SELECT ON mart.u FROM bob")
    assert_fails(cluster, "ann", "2BP01", "DROP TABLE mart.u")
    cluster.sql("ann", "DROP TABLE mart.u CASCADE")
    for view in ("open", "shut.v", "top"):
        assert_fails(cluster, "eve", "42P01", f"TABLE {view}")
    assert ".transaction-" not in cluster.tusk("dfs", "-ls", "-R", WAREHOUSE)


def test_a_table_is_swapped_as_dbt_does(cluster: LocalCluster) -> None:
    share(cluster, "built", "on_built")
    swap = ("BEGIN", "CREATE TABLE built.new AS SELECT 2 AS a", "ALTER TABLE built.t RENAME TO old", "ALTER TABLE built.new RENAME TO t",
            "GRANT SELECT ON built.t TO bob")
    cluster.sql("ann", *swap, "DROP TABLE built.old CASCADE", "ROLLBACK")
    cluster.sql("ann", *swap, "ALTER TABLE built.old RENAME TO older", "COMMIT")
    assert cluster.sql("bob", "TABLE on_built", "TABLE built.t").split() == ["1", "2"]
    cluster.sql("ann", "BEGIN", "ALTER TABLE built.older RENAME TO old", "DROP TABLE built.old CASCADE", "CREATE VIEW on_built AS SELECT 3", "COMMIT")
    assert cluster.sql("ann", "TABLE on_built") == "3"
    assert_fails(cluster, "eve", "42501", "TABLE on_built")


@pytest.mark.parametrize("statement", ["TABLE {}", "CREATE OR REPLACE VIEW {} AS SELECT 5 AS a", "GRANT SELECT ON {} TO ann", "DROP VIEW {}",
                                       "ALTER VIEW {} RENAME TO taken", "ALTER VIEW {} RENAME a TO b", "COMMENT ON VIEW {} IS 'x'"])
@pytest.mark.parametrize("view", ["unreadable", "readable"])
def test_the_renaming_transaction_does_not_own_the_view(cluster: LocalCluster, view: str, statement: str) -> None:
    if not cluster.sql("ann", "SELECT 1 FROM pg_namespace WHERE nspname = 'held'"):
        share(cluster, "held", "unreadable", "readable")
        cluster.sql("bob", "GRANT SELECT ON readable TO ann")
    statements = ("BEGIN", "ALTER TABLE held.t RENAME TO u", statement.format(view))
    if (view, statement) == ("readable", "TABLE {}"):
        assert cluster.sql("ann", *statements) == "1"
    else:
        assert_fails(cluster, "ann", "42501", *statements)


def test_a_view_that_is_replaced_meanwhile_stays_as_its_owner_left_it(cluster: LocalCluster) -> None:
    share(cluster, "raced", "on_raced")
    host, port = cluster.sql_address()
    token = cluster.token_file("bob")
    for change in ("ALTER TABLE raced.t RENAME TO u", "DROP TABLE raced.t CASCADE"):
        replace = f"""\\! PGPASSWORD=$(cat {token}) psql -Xq -h {host} -p {port} -U bob -d tusk -c 'CREATE OR REPLACE VIEW on_raced AS SELECT a + 1 AS a FROM raced.t'"""
        done = cluster.psql("ann", "BEGIN", change, replace, "COMMIT")
        assert "ERROR:  40001" in done.stderr, done.stderr
        assert cluster.sql("bob", "TABLE on_raced", "TABLE raced.t").split() == ["2", "1"]


@pytest.mark.parametrize("refresh", ["manual", "continuous"])
def test_materialized_views_follow_and_go_with_the_table(cluster: LocalCluster, refresh: str) -> None:
    source, shut = f"source_{refresh}", f"shut_{refresh}"
    left_by_other_tests = hidden_places(cluster)
    share(cluster, source)
    cluster.sql("ann", f"GRANT CREATE ON SCHEMA {source} TO bob")
    cluster.sql("bob", f"CREATE SCHEMA {shut}", f"REVOKE ALL ON SCHEMA {shut} FROM PUBLIC", f"GRANT USAGE ON SCHEMA {shut} TO eve")
    views = [f"public.open_{refresh}", f"{shut}.m", f"{source}.m"]
    for view in views:
        cluster.sql("bob", f"CREATE MATERIALIZED VIEW {view} WITH (refresh = '{refresh}') AS SELECT * FROM {source}.t", f"GRANT SELECT ON {view} TO eve")
    cluster.sql("eve", f"CREATE VIEW top_{refresh} AS TABLE {shut}.m")
    renamed = f"renamed_{refresh}"
    changes = [(f"ALTER TABLE {source}.t RENAME TO u", source), (f"ALTER TABLE {source}.u RENAME a TO c", source),
               (f"ALTER TABLE {source}.u ADD d int", source), (f"ALTER SCHEMA {source} RENAME TO {renamed}", renamed)]
    for rows, (change, schema) in enumerate(changes, 2):
        cluster.sql("ann", change, f"INSERT INTO {schema}.u VALUES (1)")
        views[2] = f"{schema}.m"
        for view in views:
            cluster.sql("bob", f"REFRESH MATERIALIZED VIEW {view}" if refresh == "manual" else f"WAIT FOR VIEW {view}")
            assert cluster.sql("eve", f"SELECT sum(a) FROM {view}") == str(rows), change
            assert_fails(cluster, "ann", "42501", f"TABLE {view}")
    assert {line.split()[2] for line in cluster.tusk("dfs", "-ls", "-R", f"{WAREHOUSE}/{shut}").splitlines()} == {"bob"}
    assert_fails(cluster, "ann", "2BP01", f"DROP TABLE {renamed}.u")
    cluster.sql("ann", "BEGIN", f"DROP TABLE {renamed}.u CASCADE", "ROLLBACK")
    assert cluster.sql("eve", f"SELECT count(*) FROM top_{refresh}") == "5"
    cluster.sql("ann", "BEGIN", f"ALTER TABLE {renamed}.u RENAME TO old", f"DROP TABLE {renamed}.old CASCADE", "COMMIT")
    for view in (*views, f"top_{refresh}"):
        assert_fails(cluster, "eve", "42P01", f"TABLE {view}")
    assert hidden_places(cluster) == left_by_other_tests
    cluster.sql("bob", f"DROP SCHEMA {shut}")


def test_a_materialized_view_follows_a_type_and_goes_with_it(cluster: LocalCluster) -> None:
    cluster.sql("ann", "CREATE TYPE mood AS ENUM ('calm')")
    cluster.sql("bob", "CREATE MATERIALIZED VIEW moods AS SELECT 'calm'::mood AS a")
    cluster.sql("ann", "ALTER TYPE mood RENAME TO temper")
    assert cluster.sql("bob", "REFRESH MATERIALIZED VIEW moods", "SELECT a, pg_typeof(a) FROM moods") == "calm|temper"
    cluster.sql("ann", "DROP TYPE temper CASCADE")
    assert_fails(cluster, "bob", "42P01", "TABLE moods")


def test_the_renaming_transaction_does_not_own_the_materialized_view(cluster: LocalCluster) -> None:
    share(cluster, "lent")
    cluster.sql("bob", "CREATE MATERIALIZED VIEW kept AS TABLE lent.t")
    # This is a second name for the view's directory, whose file Ann owns.
    cluster.sql("bob", "GRANT SELECT ON kept TO ann")
    cluster.sql("ann", f"CREATE TABLE lent.alias () WITH (location = 'dfs://{WAREHOUSE}/public/kept')")
    cluster.sql("bob", "REVOKE SELECT ON kept FROM ann")
    for name in ("kept", "lent.alias"):
        for statement in ("TABLE {}", "SELECT count(*) FROM {}", "REFRESH MATERIALIZED VIEW {}", "GRANT SELECT ON {} TO eve",
                          "ALTER MATERIALIZED VIEW {} RENAME a TO b", "COMMENT ON MATERIALIZED VIEW {} IS 'x'"):
            assert_fails(cluster, "ann", "42501", "BEGIN", "ALTER TABLE lent.t RENAME TO u", statement.format(name))
    assert_fails(cluster, "ann", "42501", "BEGIN", "ALTER TABLE lent.t RENAME TO u", "DROP MATERIALIZED VIEW kept")
    cluster.sql("ann", "BEGIN", "ALTER TABLE lent.t RENAME TO u", "DROP MATERIALIZED VIEW lent.alias", "COMMIT")
    assert cluster.sql("bob", "REFRESH MATERIALIZED VIEW kept", "TABLE kept") == "1"


def test_dropping_a_second_name_keeps_the_changes_of_the_table(cluster: LocalCluster) -> None:
    cluster.sql("ann", "CREATE TABLE named (a int)", f"CREATE TABLE named_again () WITH (location = 'dfs://{WAREHOUSE}/public/named')")
    assert cluster.sql("ann", "BEGIN", "INSERT INTO named VALUES (1)", "DROP TABLE named_again", "COMMIT", "TABLE named") == "1"
