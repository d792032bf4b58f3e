"""A reader's view neither stops the owner of a table, nor gives that owner anything. The outcomes are those of PostgreSQL 15, except in the last test."""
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
    cluster.sql("bob", "CREATE MATERIALIZED VIEW kept AS TABLE raced.t")
    assert "Let bob drop it first" in cluster.psql("ann", "DROP TABLE raced.t CASCADE").stderr
