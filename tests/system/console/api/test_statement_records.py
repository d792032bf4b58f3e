"""What jobs and commits record of their statements, and the sources that the lineage page draws."""
import json

import pytest
from many_tables import WAREHOUSE


def sources(cluster, table, user="ann"):
    return cluster.sql(user, f"SELECT source_name FROM pg_table_sources WHERE relname = '{table}' ORDER BY 1").split()


def last_statement(cluster, table, user="ann"):
    return cluster.sql(user, f"SELECT statement FROM pg_table_versions WHERE relid = '{table}'::regclass ORDER BY version DESC LIMIT 1")


def build_as_dbt(cluster, table, query):
    cluster.sql("ann", "BEGIN", f"CREATE TABLE {table}__dbt_tmp AS ({query})", f"ALTER TABLE IF EXISTS {table} RENAME TO {table}__dbt_backup",
                f"ALTER TABLE {table}__dbt_tmp RENAME TO {table}", "COMMIT", f"DROP TABLE IF EXISTS {table}__dbt_backup CASCADE")


@pytest.mark.ci
def test_sources_follow_views_renames_and_rebuilds(cluster, ann):
    cluster.sql("ann", "CREATE TABLE raw AS SELECT 1 AS n", "CREATE VIEW staged AS TABLE raw")
    build_as_dbt(cluster, "middle", "TABLE staged")
    build_as_dbt(cluster, "mart", "SELECT * FROM middle WHERE false")
    assert (sources(cluster, "middle"), sources(cluster, "mart")) == (["raw"], ["middle"])
    build_as_dbt(cluster, "middle", "TABLE staged")
    assert sources(cluster, "mart") == ["middle"]
    cluster.sql("ann", "ALTER TABLE raw RENAME TO old_raw", "CREATE TABLE raw (n int)")
    assert sources(cluster, "middle") == ["old_raw"]
    drawn = {(row["source_name"], row["name"]) for row in ann.get("/lineage")["table_sources"]}
    assert {("old_raw", "middle"), ("middle", "mart")} <= drawn


def test_each_table_of_a_transaction_gets_its_own_statements_and_sources(cluster):
    cluster.sql("ann", "CREATE TABLE a AS SELECT 1 AS n; CREATE TABLE b AS SELECT 2 AS n; CREATE TABLE x (n int); CREATE TABLE y (n int)")
    cluster.sql("ann", "BEGIN", "SELECT * FROM b", "INSERT INTO x SELECT * FROM a", "INSERT INTO x VALUES (7)", "INSERT INTO x VALUES (8)",
                "SAVEPOINT s", "INSERT INTO x TABLE b", "ROLLBACK TO s", "CREATE TABLE made AS TABLE b",
                "PREPARE p (int) AS INSERT INTO y SELECT n + $1 FROM made", "EXECUTE p(1)", "ALTER TABLE made RENAME TO kept", "COMMIT")
    assert last_statement(cluster, "x") == "INSERT INTO x SELECT * FROM a;\nINSERT INTO x VALUES (?)"
    assert last_statement(cluster, "y") == "INSERT INTO y SELECT n + $1 FROM made"
    assert [sources(cluster, table) for table in ("x", "y", "kept", "a")] == [["a"], ["kept"], ["b"], []]
    cluster.sql("ann", "MERGE INTO x USING b ON x.n = b.n WHEN NOT MATCHED THEN INSERT VALUES (b.n)")
    assert sources(cluster, "x") == ["a", "b"]
    cluster.sql("ann", "TRUNCATE x, y", "INSERT INTO y SELECT * FROM a ON CONFLICT DO NOTHING")
    assert (sources(cluster, "x"), sources(cluster, "y")) == ([], ["a"])


def test_the_first_commit_counts_after_many_others(cluster):
    cluster.sql("ann", "CREATE TABLE seed AS SELECT 1 AS n", "CREATE TABLE grown AS TABLE seed", *["INSERT INTO grown VALUES (1)"] * 25)
    assert sources(cluster, "grown") == ["seed"]


def test_temporary_partitioned_and_external_tables_as_sources(cluster):
    cluster.sql("ann", "CREATE TABLE p (n int, k int) PARTITION BY LIST (k)", "CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1)",
                "INSERT INTO p VALUES (1, 1)", f"COPY (SELECT 'a' AS line) TO 'dfs://{WAREHOUSE}/public/.lines.txt' (FORMAT csv)",
                f"CREATE TABLE lines (line text) WITH (format = 'text', location = '{WAREHOUSE}/public/.lines.txt')", "CREATE TABLE increments (n int)",
                "CREATE TEMP TABLE tmp AS SELECT n FROM p", "INSERT INTO tmp SELECT length(line) FROM lines", "INSERT INTO increments TABLE tmp")
    assert (sources(cluster, "increments"), sources(cluster, "p1")) == (["lines", "p"], [])


def test_only_readers_see_statements_and_sources(cluster):
    cluster.sql("ann", "CREATE TABLE open_one AS SELECT 1 AS n", "CREATE TABLE closed AS TABLE open_one",
                "GRANT INSERT ON closed TO bob", "CREATE TABLE joined AS SELECT * FROM open_one UNION TABLE closed", "GRANT SELECT ON open_one, joined TO bob")
    assert (sources(cluster, "joined", "bob"), sources(cluster, "closed", "bob")) == (["open_one"], [])
    assert last_statement(cluster, "closed", "bob") == "" and last_statement(cluster, "closed") == "CREATE TABLE closed AS TABLE open_one"


def test_a_job_has_its_statement_and_no_password(cluster):
    statement = "CREATE TABLE cities AS SELECT k, count(*), 'Oslo'::text AS city, 'mysql://u:hush@h'::text AS url FROM visits GROUP BY k"
    cluster.sql("ann", "CREATE TABLE visits AS SELECT 1 AS k", "SET tusk.mode = batch", statement)
    [job] = [job for job in json.loads(cluster.tusk("job", "list", "--all", "--json")) if job["name"].startswith("SQL: CREATE TABLE cities from visits #")]
    status = json.loads(cluster.tusk("job", "status", "--json", job["id"]))
    assert status["statement"] == statement[:statement.index(":hush")] + " <hidden>"
    assert status["stages"][0] == {"name": "x0 (scan visits, aggregate, write)", "tasks": 1, "tasks_done": 1}
    assert sources(cluster, "cities") == ["visits"]
    log = cluster.tusk("dfs", "-cat", f"{WAREHOUSE}/public/cities/_delta_log/{0:020}.json").splitlines()[0]
    assert "FROM visits" in json.loads(log)["commitInfo"]["operationParameters"]["statement"] and "Oslo" not in log
    assert "hush" not in log + cluster.tusk("job", "history", "--json", job["id"])
