"""The same numerics pass through every pair of a writer and a reader of tables. Expected texts are PostgreSQL's."""
from collections.abc import Iterator
from functools import partial

import psycopg
import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster
from postgres_server import PostgresServer
from subscribed import source_session, tusk_session
from waiting import wait_until

pytestmark = pytest.mark.ci

NUMBERS = ["19.90", "19.9", "5.00", "0.000", "100", "-7.50", "0.00000000000000010", "123456789012345678901.10", "0.25000000000000000000", "null"]
ROWS = [(index, number, f"[{number},1.0,null]") for index, number in enumerate(NUMBERS, 1)]
VALUES = "VALUES " + ", ".join(f"({index}, {number}::numeric, ARRAY{array}::numeric[])" for index, number, array in ROWS)
COLUMNS = "(id int, n numeric, a numeric[])"
VECTORS = "WITH (delta.enableDeletionVectors = true)"
CONTINUOUS = "WITH (refresh = 'continuous')"
SHOWN = "id, n::text AS n, a::text AS a, md5(id || '-' || n) AS key, (n * 2)::text AS twice, scale(n) AS scale"
# These are the given values without their zeros, so that replacing them changes nothing but scales.
TRIMMED = "SELECT id, trim_scale(n), ARRAY[trim_scale(n), 1, NULL] FROM given"
MERGE = "MERGE INTO {t} t USING given g ON t.id = g.id WHEN MATCHED THEN UPDATE SET n = g.n, a = g.a WHEN NOT MATCHED THEN INSERT VALUES (g.id, g.n, g.a)"

# Each of these leaves the given rows in the empty table {t}.
CHANGES = {
    "insert": [f"INSERT INTO {{t}} {VALUES}"],
    "delete": ["INSERT INTO {t} TABLE given UNION ALL SELECT 0, 1.10, NULL", "DELETE FROM {t} WHERE id = 0"],
    "update": [f"INSERT INTO {{t}} {TRIMMED} WHERE id < 3 UNION ALL SELECT * FROM given WHERE id >= 3",
               "UPDATE {t} t SET n = g.n, a = g.a FROM given g WHERE g.id = t.id AND t.id < 3"],
    "merge": [f"INSERT INTO {{t}} {TRIMMED} WHERE id < 3 UNION ALL SELECT * FROM given WHERE id > 5", MERGE.replace("given", "(SELECT * FROM given WHERE id < 6)")],
}
REWRITES = {
    "compaction": ["INSERT INTO {t} SELECT * FROM given WHERE id < 5", "INSERT INTO {t} SELECT * FROM given WHERE id >= 5", "OPTIMIZE {t}"],
    "zorder": [*CHANGES["delete"], "OPTIMIZE {t} ZORDER BY (n, id)"],
    "alter": [*CHANGES["delete"], "ALTER TABLE {t} ALTER id TYPE bigint"],
    "restore": [*CHANGES["insert"], "DELETE FROM {t} WHERE id < 3", "RESTORE TABLE {t} TO VERSION AS OF 1"],
}
STATEMENTS = {
    **{name: [f"CREATE TABLE {{t}} {COLUMNS}", *steps] for name, steps in CHANGES.items()},
    **{f"{name}_with_vectors": [f"CREATE TABLE {{t}} {COLUMNS} {VECTORS}", *steps] for name, steps in (CHANGES | REWRITES).items()},
    "merge_as_stages": [f"CREATE TABLE {{t}} {COLUMNS}", "SET tusk.mode = batch", *CHANGES["merge"], "RESET tusk.mode"],
    "on_conflict": ["CREATE TABLE {t} (id int PRIMARY KEY, n numeric, a numeric[])", f"INSERT INTO {{t}} {TRIMMED}",
                    "INSERT INTO {t} TABLE given ON CONFLICT (id) DO UPDATE SET n = excluded.n, a = excluded.a"],
    "create_as": ["CREATE TABLE {t} AS TABLE given"],
    "mapped_columns": [f"CREATE TABLE {{t}} {COLUMNS} WITH (\"delta.columnMapping.mode\" = 'name')", *CHANGES["update"]],
    "materialized_view": ["CREATE MATERIALIZED VIEW {t} AS TABLE given", "REFRESH MATERIALIZED VIEW {t}"],
    **{f"view_{name}": [f"CREATE TABLE {{t}}_input {COLUMNS} {options}", f"CREATE MATERIALIZED VIEW {{t}} {CONTINUOUS} AS {query}",
                        *(part for step in CHANGES["update"] for part in (step.replace("{t}", "{t}_input"), "WAIT FOR VIEW {t}"))]
       for name, options, query in [
           ("of_rows", VECTORS, "SELECT * FROM {t}_input"),
           ("of_change_feed", "WITH (delta.enableChangeDataFeed = true)", "SELECT * FROM {t}_input"),
           ("of_groups", "", "SELECT id, sum(n) AS n, max(a) AS a FROM {t}_input GROUP BY id"),
           ("of_steps", "", "SELECT DISTINCT * FROM (SELECT * FROM {t}_input ORDER BY id LIMIT 50) AS first")]},
}


class Databases:
    def __init__(self, server, cluster):
        self.server, self.cluster = server, cluster
        self.postgres, self.tusk = source_session(server), tusk_session(cluster)
        self.postgres("GRANT pg_read_all_data TO writer")
        for session in self.postgres, self.tusk:
            session(f"CREATE TABLE given {COLUMNS}")
            session(f"INSERT INTO given {VALUES}")

    def run(self, statements, table):
        for statement in statements:
            self.tusk(statement.replace("{t}", table))


@pytest.fixture(scope="module")
def databases() -> Iterator[Databases]:
    with PostgresServer(f"{free_subnet()}.1") as server, LocalCluster("--ingest", "--set", f"sql.allowed_databases={server.host}", nodes=1) as cluster:
        both = Databases(server, cluster)
        yield both
        both.postgres.close()
        both.tusk.close()


def copied_lines(session, table):
    with session.connection.cursor().copy(f"COPY {table} TO STDOUT") as copy:
        return sorted(b"".join(copy).decode().splitlines(keepends=True))


def write_by_statements(statements, databases, table):
    databases.run(statements, table)


def write_by_copy(databases, table):
    databases.tusk(f"CREATE TABLE {table} {COLUMNS}")
    with databases.tusk.connection.cursor().copy(f"COPY {table} FROM STDIN") as copy:
        copy.write("".join(copied_lines(databases.postgres, "given")))


def write_by_ingest(databases, table):
    databases.tusk(f"CREATE TABLE {table} {COLUMNS}")
    databases.tusk(f"ALTER TABLE {table} ADD CHECK (id <> 1 OR scale(n) = 2)")
    databases.cluster.tusk("ingest", "load", table, "-", stdin="".join('{{"id": {}, "n": {}, "a": {}}}\n'.format(*row) for row in ROWS))


def write_by_ingested_upserts(databases, table):
    databases.run(["CREATE TABLE {t} (id int PRIMARY KEY, n numeric, a numeric[]) WITH (enforce_keys = false)", f"INSERT INTO {{t}} {TRIMMED}"], table)
    lines = "".join('{{"id": {}, "n": {}, "a": {}, "_CHANGE_TYPE": "UPSERT"}}\n'.format(*row) for row in ROWS)
    databases.cluster.tusk("ingest", "load", table, "-", stdin=lines)


def write_by_subscription(databases, table, key="ADD PRIMARY KEY (id)"):
    """Some rows are copied, and the others come from the log. Row 1 has a twin that differs only in its scales."""
    postgres, tusk = databases.postgres, databases.tusk
    postgres(f"CREATE TABLE {table} AS SELECT * FROM given WHERE id < 6; ALTER TABLE {table} {key}; CREATE PUBLICATION {table} FOR TABLE {table}")
    if "KEY" not in key:
        postgres(f"INSERT INTO {table} {TRIMMED} WHERE id = 1")
    tusk(f"CREATE SUBSCRIPTION {table} CONNECTION '{databases.server.connection}' PUBLICATION {table} WITH (commit_interval = '100ms', history)")
    wait_until(lambda: tusk.value(f"SELECT state FROM pg_stat_subscription_tables WHERE subname = '{table}'") == "ready", "the first copy")
    postgres(f"""DELETE FROM {table} WHERE id = 1 AND scale(n) = 1; UPDATE {table} SET n = n * 1.0 WHERE id = 2;
        UPDATE {table} SET n = trim_scale(n) WHERE id = 2; INSERT INTO {table} SELECT * FROM given WHERE id >= 6""")
    wait_until(lambda: tusk(f"SELECT 1 FROM {table} WHERE id = 6"), "the changes")


def write_by_keyless_subscription(databases, table):
    write_by_subscription(databases, table, "REPLICA IDENTITY FULL")


WRITERS = {
    **{name: partial(write_by_statements, steps) for name, steps in STATEMENTS.items()},
    "copy": write_by_copy,
    "ingest": write_by_ingest,
    "ingested_upserts": write_by_ingested_upserts,
    "subscription": write_by_subscription,
    "keyless_subscription": write_by_keyless_subscription,
}
# The statements of a reader end with the one that returns the rows.
READERS = {
    "query": [f"SELECT {SHOWN} FROM {{t}}"],
    "stages": ["SET tusk.mode = batch", f"SELECT {SHOWN} FROM {{t}}"],
    "time travel": [f'SELECT {SHOWN} FROM "{{t}}@{{version}}"'],
    "view": [f"CREATE VIEW {{t}}_plain AS SELECT {SHOWN} FROM {{t}}", "TABLE {t}_plain"],
    "continuous view": [f"CREATE MATERIALIZED VIEW {{t}}_live {CONTINUOUS} AS SELECT {SHOWN} FROM {{t}}", "WAIT FOR VIEW {t}_live", "TABLE {t}_live"],
    "returning": [f"DELETE FROM {{t}} RETURNING {SHOWN}"],
}


@pytest.mark.parametrize("writer", WRITERS)
def test_every_reader_returns_what_a_writer_was_given(databases, writer):
    table, tusk = f"by_{writer}", databases.tusk
    WRITERS[writer](databases, table)
    expected = sorted(databases.postgres(f"SELECT {SHOWN} FROM given"))
    assert copied_lines(tusk, f"(TABLE {table})" if "view" in writer else table) == copied_lines(databases.postgres, "given")
    version = max(int(name[-25:-5]) for name in databases.cluster.tusk("dfs", "-ls", "-C", f"/user/tusk/warehouse/public/{table}/_delta_log").split()
                  if name.endswith(".json"))
    for reader, statements in READERS.items():
        if reader == "returning" and ("view" in writer or "subscription" in writer):
            continue
        results = [tusk(statement.format(t=table, version=version)) for statement in statements]
        tusk("RESET tusk.mode")
        assert sorted(results[-1]) == expected, reader
    tusk(f"DROP MATERIALIZED VIEW {table}_live")


def test_a_stored_quotient_stays_inexact_and_a_long_value_stays_exact(databases):
    tusk = databases.tusk
    databases.run([f"CREATE TABLE {{t}} (id int, n numeric) {VECTORS}", "INSERT INTO {t} VALUES (1, 10.00 / 3), (2, 3.3333333333333333), (3, 1)",
                   "DELETE FROM {t} WHERE id = 3", "OPTIMIZE {t} ZORDER BY (id)", "CREATE TABLE {t}_copy AS TABLE {t}"], "thirds")
    notices = []
    tusk.connection.add_notice_handler(lambda notice: notices.append(notice.message_primary))
    tusk("CREATE TABLE gross AS SELECT n * 1.19 AS n FROM thirds_copy WHERE id = 1")
    assert tusk("SELECT n::text FROM gross") == databases.postgres("SELECT round(10.00 / 3 * 1.19, 17)::text")
    assert "rounded" in notices[0]
    with pytest.raises(psycopg.errors.NumericValueOutOfRange):
        tusk("INSERT INTO gross SELECT n * 1.19 FROM thirds_copy WHERE id = 2")


def test_a_view_goes_on_with_the_averages_of_another(databases):
    databases.run(["CREATE TABLE sales (shop int, amount numeric(10,2))", "INSERT INTO sales VALUES (1, 1.00), (1, 2.00)",
                   f"CREATE MATERIALIZED VIEW means {CONTINUOUS} AS SELECT shop, avg(amount) AS mean, sum(amount) AS total FROM sales GROUP BY shop",
                   f"CREATE MATERIALIZED VIEW taxed {CONTINUOUS} AS SELECT mean * 1.19 AS mean, total FROM means"], "")
    for amounts in "(1.00), (2.00), (2.00)", "(1.00), (2.00), (2.00), (2.00)":
        databases.run(["INSERT INTO sales VALUES (1, 2.00)", "WAIT FOR VIEW taxed"], "")
        assert databases.tusk("SELECT round(mean, 17)::text, total::text FROM taxed") == databases.postgres(
            f"SELECT round(avg(amount) * 1.19, 17)::text, sum(amount)::text FROM (VALUES {amounts}) AS sales(amount)")


@pytest.mark.parametrize("kind, query", [("rows", "SELECT n FROM {t}"), ("groups", "SELECT DISTINCT n FROM {t}"), ("first", "SELECT n FROM {t} ORDER BY n LIMIT 5")])
@pytest.mark.parametrize("removed", [1, 2])
def test_a_view_removes_the_right_one_of_two_equal_values(databases, kind, query, removed):
    table = f"twins_{kind}_{removed}"
    changes = [f"CREATE TABLE {table} AS SELECT id, n FROM given WHERE id < 3", f"DELETE FROM {table} WHERE id = {removed}"]
    databases.run([changes[0], f"CREATE MATERIALIZED VIEW {{t}}_live {CONTINUOUS} AS {query}", "WAIT FOR VIEW {t}_live", changes[1],
                   "WAIT FOR VIEW {t}_live"], table)
    databases.postgres("; ".join(changes))
    assert databases.tusk(f"SELECT n::text FROM {table}_live") == databases.postgres(f"SELECT n::text FROM ({query.format(t=table)}) AS query")


def test_comparisons_may_need_more_than_38_digits(databases):
    large = "9" * 37
    queries = [("SELECT sum(n) > 0.555, sum(n) = sum(small), 0.555 < sum(n), sum(n) IN (0.555, 1), sum(n) BETWEEN 0.555 AND 1 FROM wide", ()),
               ("SELECT total > small FROM wide, (SELECT sum(n) AS total FROM wide) AS totals", ()),
               ("SELECT n > %s::numeric, small < %s::numeric, n IN (%s::numeric, 1) FROM wide", ("0.555", large, "0.555")),
               ("SELECT n > %s, small < %s, n IN (%s, 1), small IN (%s, 1) FROM wide", ("0.555", large, "0.555", large))]
    for session in databases.postgres, databases.tusk:
        session(f"CREATE TABLE wide AS SELECT {large}::numeric(38,0) AS n, 0.555::numeric(5,3) AS small")
    for query, values in queries:
        assert databases.tusk.connection.execute(query, values).fetchall() == databases.postgres.connection.execute(query, values).fetchall(), query
