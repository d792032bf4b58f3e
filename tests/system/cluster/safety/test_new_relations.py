"""New relations belong to their owner alone, default privileges open them, and nobody else reads their passwords.

tests/system/sql/privileges compares the statements themselves with PostgreSQL.
"""
import json
from getpass import getuser

import pytest
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = [pytest.mark.ci, pytest.mark.cluster("--secure", nodes=1)]

ADMIN = getuser()
WAREHOUSE = "/user/tusk/warehouse"
DEFAULTS = "SELECT pg_get_userbyid(defaclrole), nspname, defaclobjtype, defaclacl FROM pg_default_acl LEFT JOIN pg_namespace n ON n.oid = defaclnamespace"


def assert_denied(cluster: LocalCluster, user: str, *statements: str) -> None:
    assert "ERROR:  42501" in cluster.psql(user, *statements).stderr, statements


def files_in(cluster: LocalCluster, *directories: str) -> list[str]:
    return [line.split()[-1] for line in cluster.tusk("dfs", "-ls", "-R", *directories).splitlines() if line.startswith("-")]


def read_by(cluster: LocalCluster, user: str, *directories: str) -> str:
    """The contents of all files in the directories that the user can read."""
    files = files_in(cluster, *directories)
    assert files
    return cluster.run("tusk", "dfs", "-cat", *files, user=user).stdout


def give_home(cluster: LocalCluster, user: str) -> str:
    cluster.tusk("dfs", "-mkdir", "-p", f"/user/{user}")
    cluster.tusk("dfs", "-chown", user, f"/user/{user}")
    return f"/user/{user}"


def create_one_of_each(cluster: LocalCluster, user: str, schema: str) -> list[str]:
    """Returns the names of the relations."""
    home = give_home(cluster, user)
    (cluster.scratch / "loaded.csv").write_text("n\n1\n")
    cluster.sql(user, f"CREATE SCHEMA {schema}", f"SET search_path = {schema}", "CREATE TABLE t (id serial, n int)", "INSERT INTO t (n) VALUES (1), (2)",
                "CREATE TABLE copied AS TABLE t", "SELECT * INTO selected FROM t", "CREATE VIEW v AS TABLE t", "CREATE OR REPLACE VIEW v AS TABLE t",
                "CREATE MATERIALIZED VIEW m AS TABLE t", "CREATE MATERIALIZED VIEW c WITH (refresh = 'continuous') AS SELECT sum(n) FROM t",
                "CREATE SEQUENCE q", f"CREATE TABLE elsewhere WITH (location = 'dfs://{home}/{schema}/elsewhere') AS TABLE t",
                "CREATE MODEL model OPTIONS (model_type = 'linear_reg', input_label_cols = ['n']) AS SELECT id::float8, n::float8 FROM t",
                "CREATE TABLE parts (n int, k int) PARTITION BY RANGE (k)", "CREATE TABLE part PARTITION OF parts DEFAULT", "INSERT INTO parts VALUES (1, 1)",
                "CREATE TABLE undropped AS TABLE t", "DROP TABLE undropped", "UNDROP TABLE undropped")
    cluster.tusk("load", "loaded.csv", "--table", f"{schema}.loaded", user=user)
    cluster.tusk("dfs", "-mkdir", f"{home}/{schema}/adopted", user=user)
    cluster.tusk("dfs", "-put", "-", f"{home}/{schema}/adopted/rows", stdin="1\n", user=user)
    cluster.tusk("hive", "-e", f"CREATE TABLE {schema}.adopted (n int) LOCATION '{home}/{schema}/adopted'", user=user)
    cluster.tusk("hive", "-e", f"USE {schema}; CREATE TABLE h AS SELECT * FROM t; CREATE VIEW hv AS SELECT * FROM t; "
                               f"CREATE EXTERNAL TABLE he (n int) LOCATION '{home}/{schema}/he'; INSERT INTO he VALUES (1); "
                               f"INSERT OVERWRITE TABLE he SELECT 2; CREATE TABLE hm LOCATION '{home}/{schema}/hm' AS SELECT * FROM t", user=user)
    names = "t t_id_seq copied selected v m c q elsewhere model parts part undropped loaded adopted h hv he hm"
    return [f"{schema}.{name}" for name in names.split()]


def test_nobody_else_reads_a_new_relation_before_a_grant(cluster: LocalCluster) -> None:
    names = create_one_of_each(cluster, "ann", "fresh")
    cluster.sql("ann", "BEGIN", "CREATE TABLE fresh.never AS SELECT 1 AS n", "ROLLBACK")
    for name in names:
        assert_denied(cluster, "bob", f"TABLE {name}")
    assert_denied(cluster, "bob", "SELECT nextval('fresh.q')")
    cluster.sql("ann", "GRANT CREATE ON SCHEMA fresh TO bob")
    assert "42P07" in cluster.psql("bob", "CREATE TABLE fresh.v (n int)").stderr
    markers = '{"kind":"marker","options":{},"columns":[]}'
    assert read_by(cluster, "bob", f"{WAREHOUSE}/fresh", "/user/ann/fresh").replace(markers, "").strip() == ""
    assert cluster.sql("ann", "SELECT count(*) FROM pg_class WHERE relnamespace = 'fresh'::regnamespace AND relname <> 'elsewhere' AND relacl IS NOT NULL") == "0"
    cluster.sql("ann", "GRANT SELECT ON ALL TABLES IN SCHEMA fresh TO bob", "GRANT SELECT ON ALL SEQUENCES IN SCHEMA fresh TO bob")
    for name in names:
        assert cluster.sql("bob", f"SELECT count(*) > 0 FROM {name}") == "t", name
        assert_denied(cluster, "eve", f"TABLE {name}")
    cluster.sql("ann", "DROP SCHEMA fresh CASCADE")


def test_default_privileges_reach_every_kind_of_relation(cluster: LocalCluster) -> None:
    cluster.sql("cem", "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO bob", "ALTER DEFAULT PRIVILEGES GRANT SELECT ON SEQUENCES TO bob")
    for name in create_one_of_each(cluster, "cem", "opened"):
        assert cluster.sql("bob", f"SELECT count(*) > 0 FROM {name}") == "t", name
        assert_denied(cluster, "eve", f"TABLE {name}")
    assert "bob=r/cem" in cluster.sql("eve", r"\ddp")
    cluster.sql("cem", "DROP SCHEMA opened CASCADE")


def test_a_rolled_back_table_leaves_its_location_free(cluster: LocalCluster) -> None:
    create = f"CREATE TABLE retried (n int) WITH (location = 'dfs://{give_home(cluster, 'ann')}/retried')"
    assert cluster.sql("ann", "BEGIN", create, "ROLLBACK", create, "INSERT INTO retried VALUES (1)", "TABLE retried") == "1"


def test_default_privileges_follow_their_schema_and_stay_with_their_role(cluster: LocalCluster) -> None:
    cluster.sql("dan", "CREATE SCHEMA first")
    # Fay may not create anything there yet.
    cluster.sql("fay", "ALTER DEFAULT PRIVILEGES IN SCHEMA first GRANT SELECT ON TABLES TO bob")
    cluster.sql("dan", "GRANT CREATE ON SCHEMA first TO fay", "ALTER SCHEMA first RENAME TO second", "CREATE SCHEMA first", "GRANT CREATE ON SCHEMA first TO fay",
                "DROP SCHEMA second", "UNDROP SCHEMA second")
    for user in ("dan", "fay"):
        cluster.tusk("owned", user, "--give-to", "gus")
    assert cluster.sql("eve", f"{DEFAULTS} WHERE pg_get_userbyid(defaclrole) IN ('fay', 'gus')") == "fay|second|r|{bob=r/fay}"
    cluster.sql("fay", "CREATE TABLE first.t AS SELECT 1 AS n", "CREATE TABLE second.t AS SELECT 2 AS n")
    assert cluster.sql("bob", "TABLE second.t") == "2"
    assert_denied(cluster, "bob", "TABLE first.t")
    dump = cluster.output("pg_dump", "-h", cluster.sql_address()[0], "-p", str(cluster.sql_address()[1]), "-U", ADMIN, "-s", "-n", "second", "tusk", user=ADMIN)
    assert "ALTER DEFAULT PRIVILEGES FOR ROLE fay IN SCHEMA second GRANT SELECT ON TABLES" in dump


def test_nobody_forges_the_default_privileges_of_another_user(cluster: LocalCluster) -> None:
    assert_denied(cluster, "eve", "ALTER DEFAULT PRIVILEGES FOR ROLE hal GRANT SELECT ON TABLES TO eve")
    cluster.sql("eve", "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC")
    cluster.tusk("dfs", "-mv", f"{WAREHOUSE}/.defaults-eve", f"{WAREHOUSE}/.defaults-hal", user="eve")
    cluster.sql("hal", "CREATE TABLE of_hal AS SELECT 1 AS n", "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO bob", "CREATE TABLE for_bob AS SELECT 2 AS n")
    assert cluster.sql("bob", "TABLE for_bob") == "2"
    for table in ("of_hal", "for_bob"):
        assert_denied(cluster, "eve", f"TABLE {table}")
    assert "ermission denied" in cluster.refused("dfs", "-setfattr", "-x", "user.tusk.default_privileges", f"{WAREHOUSE}/.defaults-hal", user="eve")


def options_of(cluster: LocalCluster, user: str, table: str) -> str:
    return cluster.sql(user, f"SELECT ftoptions FROM pg_foreign_table WHERE ftrelid = '{table}'::regclass")


def test_only_the_owner_and_superusers_see_the_password_of_a_table(cluster: LocalCluster) -> None:
    home = give_home(cluster, "ann")
    cluster.sql("ann", "CREATE SCHEMA keys", f"""CREATE TABLE keys.topic (url text) WITH (format = 'json', location = 'kafka://{cluster.subnet}.200:9092/t',
                "kafka.sasl.username" = 'ann', "kafka.sasl.password" = 'hush-1', "kafka.ssl.key.pem" = 'hush-2')""")
    cluster.tusk("hive", "-e", f"CREATE EXTERNAL TABLE keys.h (n int) LOCATION '{home}/keys' TBLPROPERTIES ('hive.sql.dbcp.password' = 'hush-3'); "
                               "ALTER TABLE keys.h SET TBLPROPERTIES ('team' = 'a')", user="ann")
    cluster.sql("ann", "GRANT SELECT ON keys.topic, keys.h TO bob", "ALTER TABLE keys.topic RENAME TO clicks")
    cluster.sql(ADMIN, "COMMENT ON TABLE keys.clicks IS 'x'")
    for user, sees in (("ann", True), (ADMIN, True), ("bob", False)):
        shown = options_of(cluster, user, "keys.clicks") + cluster.tusk("hive", "-e", "SHOW TBLPROPERTIES keys.h; SHOW CREATE TABLE keys.h", user=user)
        assert "kafka.sasl.username=ann" in shown and "team" in shown
        assert [f"hush-{number}" in shown for number in (1, 2, 3)] == [sees] * 3, shown
    seen = read_by(cluster, "bob", WAREHOUSE)
    assert "kafka.sasl.username" in seen and "hush" not in seen
    assert "hush" not in cluster.log("sqlgateway")

    cluster.tusk("dfs", "-cp", f"{WAREHOUSE}/keys/clicks", f"{WAREHOUSE}/public/taken", user="bob")
    assert "hush" not in options_of(cluster, "bob", "taken")
    cluster.sql(ADMIN, "ALTER TABLE taken OWNER TO eve", "ALTER TABLE keys.clicks OWNER TO joe")
    assert "hush" not in options_of(cluster, "eve", "taken")
    assert "hush-1" in options_of(cluster, "joe", "keys.clicks") and "hush-1" not in read_by(cluster, "ann", WAREHOUSE)
    cluster.tusk("owned", "joe", "--give-to", "kim")
    assert "hush-1" in options_of(cluster, "kim", "keys.clicks")
    assert "22023" in cluster.psql("ann", "CREATE TABLE keys.delta (n int)", "ALTER TABLE keys.delta SET (\"db.password\" = 'hush-4')").stderr


def test_vacuum_removes_only_the_passwords_that_no_table_names(cluster: LocalCluster) -> None:
    create = f"""CREATE TABLE {{0}} (url text) WITH (format = 'json', location = 'kafka://{cluster.subnet}.200:9092/t', "kafka.sasl.password" = 'of-{{0}}')"""
    cluster.sql("lea", create.format("kept"), create.format("gone"), "DROP TABLE gone")
    cluster.tusk("dfs", "-touch", "-t", "20200101:000000", f"{WAREHOUSE}/.passwords-*")
    cluster.sql(ADMIN, "VACUUM")
    stored = read_by(cluster, "lea", WAREHOUSE)
    assert "of-kept" in stored and "of-gone" not in stored


def test_a_gateway_moves_the_passwords_of_the_last_release(cluster: LocalCluster) -> None:
    # This is the file that 0.3.0 wrote, which everybody could read.
    definition = {"kind": "files", "location": f"kafka://{cluster.subnet}.200:9092/t", "format": "json",
                  "options": {"kafka.sasl.username": "ann", "kafka.sasl.password": "stored-hush"}, "columns": [{"name": "url", "type": "VARCHAR", "comment": ""}]}
    cluster.sql("ann", "CREATE SCHEMA released")
    cluster.tusk("dfs", "-put", "-", f"{WAREHOUSE}/released/clicks", stdin=json.dumps(definition), user="ann")
    cluster.sql("ann", "GRANT SELECT, TRIGGER ON released.clicks TO eve")
    assert "stored-hush" in read_by(cluster, "bob", WAREHOUSE) and "stored-hush" not in options_of(cluster, "bob", "released.clicks")
    privileges = "SELECT pg_get_userbyid(relowner), relacl FROM pg_class WHERE oid = 'released.clicks'::regclass"
    before = cluster.sql("ann", privileges)
    cluster.kill("sqlgateway")
    cluster.restart("sqlgateway")
    wait_until(lambda: "moved the passwords out of" in cluster.log("sqlgateway"), "the gateway to move the password")
    assert "stored-hush" not in read_by(cluster, "bob", WAREHOUSE)
    assert "stored-hush" in options_of(cluster, "ann", "released.clicks")
    assert cluster.sql("ann", privileges) == before
