"""A table whose log is damaged keeps its name in listings, and gives an error instead of a part of its definition or rows."""
import shutil

import psycopg
import pytest

pytestmark = [pytest.mark.ci, pytest.mark.cluster(nodes=1)]
WAREHOUSE = "/user/tusk/warehouse"


def remove_entry(version):
    return lambda log: (log / f"{version:020}.json").unlink()


def cut_newest_entry(log):
    newest = max(log.glob("*.json"))
    newest.write_text("".join(newest.read_text().splitlines(keepends=True)[:-1]))


DAMAGES = {"gap": remove_entry(1), "no_start": remove_entry(0), "cut": cut_newest_entry}


@pytest.fixture
def session(cluster):
    host, port = cluster.sql_address()
    with psycopg.connect(host=host, port=port, dbname="tusk", autocommit=True, prepare_threshold=None) as connection:
        yield connection


@pytest.fixture(params=DAMAGES)
def schema(request, cluster, session, tmp_path):
    """A schema with the tables `ok` and `t`. The latter is a damaged copy, of which the gateway has nothing in its caches."""
    name = request.param
    for statement in ("CREATE SCHEMA sound", f"CREATE SCHEMA {name}", f"CREATE TABLE {name}.ok (i int)",
                      "CREATE TABLE sound.t (i int PRIMARY KEY, j int DEFAULT 1)", "INSERT INTO sound.t VALUES (1)",
                      "INSERT INTO sound.t VALUES (2)"):
        session.execute(statement)
    cluster.tusk("dfs", "-get", f"{WAREHOUSE}/sound/t", tmp_path / "t")
    DAMAGES[name](tmp_path / "t" / "_delta_log")
    cluster.tusk("dfs", "-put", tmp_path / "t", f"{WAREHOUSE}/{name}/t")
    yield name
    session.execute(f"DROP SCHEMA sound, {name} CASCADE")


def test_a_damaged_table_is_listed_and_can_be_dropped(session, schema):
    listings = (f"SELECT tablename FROM pg_tables WHERE schemaname = '{schema}' ORDER BY 1",
                f"SELECT table_name FROM information_schema.tables WHERE table_schema = '{schema}' ORDER BY 1")
    for listing in listings:
        assert session.execute(listing).fetchall() == [("ok",), ("t",)]
    assert session.execute(f"SELECT pg_total_relation_size('{schema}.t')").fetchall() == [(None,)]
    session.execute(f"DROP TABLE {schema}.t")
    assert session.execute(listings[0]).fetchall() == [("ok",)]


def test_only_what_needs_the_damaged_log_fails(session, schema):
    for query in ("SELECT i FROM {}.t",
                  "SELECT column_name FROM information_schema.columns WHERE table_schema = '{}'",
                  "SELECT constraint_name FROM information_schema.table_constraints WHERE table_schema = '{}'",
                  "SELECT indexname FROM pg_indexes WHERE schemaname = '{}'",
                  "SELECT adnum FROM pg_attrdef WHERE adrelid = '{}.t'::regclass"):
        assert session.execute(query.format("sound")).fetchall()
        with pytest.raises(psycopg.Error, match="restore it from a copy"):
            session.execute(query.format(schema))


@pytest.mark.skipif(not shutil.which("pg_dump"), reason="needs pg_dump")
def test_a_dump_fails_only_if_it_includes_the_damaged_table(cluster, schema):
    host, port = cluster.sql_address()
    dump = ("pg_dump", "-h", host, "-p", str(port), "-d", "tusk", "--schema-only", "-n")
    assert "j integer DEFAULT 1" in cluster.output(*dump, "sound")
    assert "restore it from a copy" in cluster.expect(*dump, schema, code=1).stderr
