"""Which way queries take through a gateway, and that it shows, can be stopped, and survives lost tasks."""
import contextlib
import hashlib
import os
import pathlib
import signal
import threading
import time
from collections.abc import Iterator

import psycopg
import pytest
from local_cluster import LocalCluster, set_flags
from sql_servers import USER
from waiting import wait_until

# As many pairs as keep the tasks of a small cluster at work for some seconds.
LONG = "SELECT a.k, sum(length(md5(a.t || b.t))) FROM large a JOIN large b ON a.k = b.k WHERE a.id % 100 = 0 GROUP BY a.k ORDER BY 1"
WAREHOUSE = "/user/tusk/warehouse"
STOPPED = "57014"
SETTINGS = {"sql.interactive_bytes": "1m", "sql.worker_memory": "256m", "mapreduce.queues": "reports:weight=1"}


def connect(made: LocalCluster, schema: str, user: str = USER) -> psycopg.Connection:
    return psycopg.connect(host=f"{made.subnet}.254", user=user, dbname="tusk", autocommit=True, options=f"-c search_path={schema},public")


@pytest.fixture(scope="module")
def made() -> Iterator[LocalCluster]:
    """A cluster with the tables `small` and `large`, which the tests only read."""
    with LocalCluster(*set_flags(SETTINGS), nodes=2) as cluster:
        with connect(cluster, "public") as session:
            session.execute("CREATE TABLE small AS SELECT i AS id FROM generate_series(1, 10) AS g(i)")
            # More than each task reads whole.
            session.execute("CREATE TABLE large AS SELECT i AS id, i % 997 AS k, md5(i::text) AS t FROM generate_series(1, 600000) AS g(i)")
            session.execute("SET tusk.mode = interactive")
            session.execute("INSERT INTO large SELECT id + 600000, k, md5(t) FROM large")
        yield cluster
        cluster.stop()


@pytest.fixture
def schema(request: pytest.FixtureRequest) -> str:
    return request.node.name.removeprefix("test_")


@pytest.fixture
def session(made: LocalCluster, schema: str) -> Iterator[psycopg.Connection]:
    with connect(made, schema) as connection:
        connection.execute(f"CREATE SCHEMA {schema}".encode())
        yield connection


def job_processes(made: LocalCluster, node: str) -> dict[int, int]:
    """The parent of each task host and task of a node. A task has the command line of its host."""
    parents = {}
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if f"{made.directory}/data/{node}/tasktracker/jobs/".encode() in (process / "cmdline").read_bytes():
                parents[int(process.name)] = int((process / "stat").read_text().rpartition(")")[2].split()[1])
    return parents


def tasks(made: LocalCluster, node: str) -> list[int]:
    parents = job_processes(made, node)
    return [process for process, parent in parents.items() if parent in parents]


def idle_hosts(made: LocalCluster) -> set[int]:
    """Waits until the nodes have deleted the files of all jobs, after which only idle task hosts may be left."""
    wait_until(lambda: not list(made.directory.glob("data/*/tasktracker/jobs/*")), "the end of all jobs", interval=0.02)
    assert not tasks(made, "node1") + tasks(made, "node2"), "a task has outlived its job"
    return {*job_processes(made, "node1"), *job_processes(made, "node2")}


def kill_a_task(made: LocalCluster, node: str) -> bool:
    for task in tasks(made, node):
        with contextlib.suppress(ProcessLookupError):
            os.kill(task, signal.SIGKILL)
            return True
    return False


def plan(session: psycopg.Connection, query: str) -> list[str]:
    return [row[0] for row in session.execute(f"EXPLAIN {query}".encode()).fetchall()]


@pytest.mark.ci
def test_large_tables_go_to_the_cluster(made: LocalCluster, session: psycopg.Connection) -> None:
    small, large = "SELECT count(*) FROM small", "SELECT k, count(*), sum(id) FROM large GROUP BY k ORDER BY k"
    assert plan(session, small)[-1] == "Mode: interactive", plan(session, small)
    shown = plan(session, large)
    assert shown[0].startswith("MapReduce Job") and shown[-1] == "Mode: batch", shown
    before = jobs(made)
    rows = session.execute(large).fetchall()
    assert jobs(made) == before + 1
    session.execute("SET tusk.mode = interactive")
    assert plan(session, large)[-1] == "Mode: interactive"
    assert session.execute(large).fetchall() == rows
    assert jobs(made) == before + 1
    session.execute("SET tusk.mode = batch")
    session.execute(f"EXPLAIN ANALYZE {small}".encode())
    assert jobs(made) == before + 2, "EXPLAIN ANALYZE runs the query in its way"


@pytest.mark.ci
def test_stages_have_the_types_and_the_time_of_their_session(made: LocalCluster, session: psycopg.Connection) -> None:
    notices: list[str | None] = []
    session.add_notice_handler(lambda notice: notices.append(notice.message_primary))
    session.execute("SET timezone = 'America/St_Johns'; SET IntervalStyle = iso_8601")
    session.execute("CREATE TABLE typed (n numeric, c char(3), j jsonb, u uuid, i interval, t time, z timestamptz, a numeric[], b bytea)")
    values = """SELECT id / 4.0, chr(97 + id % 2), jsonb_build_object('k', id % 3), md5(id::text)::uuid, id * interval '13 hours',
                time '10:00' + id * interval '1 min', timestamptz '2026-11-01' + id * interval '1 hour', ARRAY[id, 0.5], int4(id)::text::bytea FROM small"""
    session.execute("CREATE VIEW keyed AS SELECT x.c, y.j, x.n * y.n AS product FROM typed x JOIN typed y USING (c, j, n, i)")
    queries = ["SELECT typed::text, z::date, extract(hour FROM z), c || '|', j -> 'k' FROM typed ORDER BY n, u",
               "SELECT c, j, avg(product), sum(product / 3) FROM keyed GROUP BY c, j ORDER BY c, j",
               "SELECT now(), current_date, localtime, age(z)::text, 'today'::timestamptz, %s + n, c = ANY (%s) FROM typed ORDER BY n"]  # fmt: skip
    session.execute("SET tusk.mode = batch")
    before = jobs(made)
    session.execute(f"INSERT INTO typed {values}".encode())
    with session.transaction():
        for query in queries:
            results = []
            for mode in ("batch", "interactive"):
                session.execute(f"SET tusk.mode = {mode}".encode())
                results.append(session.execute(query.encode(), (1, ["a"]) if "%s" in query else None).fetchall())
            assert results[0] and results[0] == results[1], (query, results)
    assert (notices, jobs(made)) == ([], before + 1 + len(queries)), notices
    session.execute("SET tusk.mode = batch")
    session.execute("UPDATE typed SET n = n / 7")
    assert len(notices) == 1 and "rounded" in str(notices[0]), notices


@pytest.mark.ci
def test_rewrites_run_as_jobs(made: LocalCluster, session: psycopg.Connection) -> None:
    session.execute("CREATE TABLE rewritten (id int, k int, t text) PARTITION BY LIST (k) WITH (autovacuum_enabled = false)")
    for part in range(4):
        session.execute(f"INSERT INTO rewritten SELECT id, id % 5, t FROM large WHERE id % 4 = {part}".encode())
    for statement in ("VACUUM rewritten", "OPTIMIZE rewritten ZORDER BY (t)", "ALTER TABLE rewritten ALTER id TYPE text"):
        before = jobs(made)
        session.execute(statement.encode())
        assert jobs(made) > before, statement
        assert session.execute("SELECT count(DISTINCT id), sum(id::int), sum(k) FROM rewritten").fetchone() == (1200000, 600000 * 1200001, 2400000)
        assert session.execute("SELECT count(DISTINCT filename) < 20 FROM rewritten").fetchone() == (True,), statement
    try:
        session.execute("ALTER TABLE rewritten ADD CHECK (id <> '777777')")
        raise AssertionError("a check is added that a row violates")
    except psycopg.errors.CheckViolation:
        session.execute("DROP TABLE rewritten")


def jobs(made: LocalCluster, having: str = '"id"') -> int:
    return made.tusk("job", "list", "--all", "--json").count(having)


@pytest.mark.ci
def test_stages_wait_in_the_queue_of_their_session(made: LocalCluster, session: psycopg.Connection) -> None:
    session.execute("SET tusk.queue = reports")
    session.execute("SELECT sum(id) FROM large")
    assert jobs(made, '"reports"') == 1
    session.execute("SET tusk.queue = nowhere")
    try:
        session.execute("SELECT sum(id) FROM large")
        raise AssertionError("a query got past the queues")
    except psycopg.errors.InvalidParameterValue as refused:
        assert "reports" in str(refused), refused


@pytest.mark.ci
def test_tables_are_filled_by_tasks(made: LocalCluster, session: psycopg.Connection) -> None:
    before = jobs(made)
    session.execute("CREATE TABLE copied AS SELECT * FROM large")
    assert jobs(made) == before + 1
    same = "SELECT count(*), sum(id), min(t) FROM "
    assert session.execute(f"{same} copied".encode()).fetchone() == session.execute(f"{same} large".encode()).fetchone()
    session.execute("CREATE TABLE checked (id bigint NOT NULL, k int CHECK (k < 996), t varchar(40)) PARTITION BY LIST (k)")
    for query, error in (("SELECT * FROM large", "23514"), ("SELECT NULL, 1, t FROM large", "23502"), ("SELECT id, 1, t || t || t FROM large", "22001")):
        try:
            session.execute(f"INSERT INTO checked {query}".encode())
            raise AssertionError(f"{query} was taken")
        except psycopg.Error as refused:
            assert refused.sqlstate == error, refused
    assert session.execute("SELECT count(*) FROM checked").fetchone() == (0,)
    session.execute("INSERT INTO checked SELECT * FROM large WHERE k < 3")
    expected = session.execute("SELECT k, count(*) FROM large WHERE k < 3 GROUP BY k ORDER BY k").fetchall()
    assert session.execute("SELECT k, count(*) FROM checked GROUP BY k ORDER BY k").fetchall() == expected


@pytest.mark.ci
def test_what_has_no_room_goes_on_as_stages(made: LocalCluster, session: psycopg.Connection) -> None:
    # Lists do not go through files; a task has more memory than this gateway's workers.
    query = "SELECT count(*), max(length(texts)) FROM (SELECT i % 5 AS k, string_agg(repeat('x', 100), ',') AS texts FROM small, generate_series(1, 150000) AS g(i) GROUP BY 1) AS q"
    before = jobs(made)
    rows = session.execute(query.encode()).fetchall()
    assert jobs(made) == before + 1, "it had room"
    assert rows == [(5, 101 * 10 * 30000 - 1)], rows


def test_a_stage_without_room_is_divided_further(session: psycopg.Connection) -> None:
    notices: list[str] = []
    session.add_notice_handler(lambda notice: notices.append(str(notice.message_primary)))
    # Each of two tasks would hold 580 MB of lists.
    query = "SELECT sum(cardinality(texts)) FROM (SELECT array_agg(repeat(t, 30)) AS texts FROM large GROUP BY {}) AS q"
    assert session.execute(query.format("k").encode()).fetchall() == [(1_200_000,)]
    assert notices and all("another plan" in notice and "out of memory" in notice for notice in notices), notices
    try:
        session.execute(query.format("length(t)").encode())
        raise AssertionError("one group of 1.1 GB has fitted into a task")
    except psycopg.errors.OutOfMemory as error:
        assert "mapreduce.task_memory" in str(error), error
    assert not [notice for notice in notices if "one worker" in notice], notices


@pytest.mark.ci
def test_setseed_repeats_the_draws_of_a_job(made: LocalCluster, session: psycopg.Connection) -> None:
    def draw(seed: float) -> object:
        with session.transaction():
            session.execute("SELECT setseed(%s)", (seed,))
            return session.execute("SELECT sum(id) FROM large WHERE random() < 0.1").fetchone()

    before = jobs(made)
    assert draw(0.5) == draw(0.5) != draw(0.25)
    assert jobs(made) == before + 3


@pytest.mark.ci
def test_progress_is_shown_and_a_cancel_heard(made: LocalCluster, schema: str, session: psycopg.Connection) -> None:
    failure: list[psycopg.Error] = []

    def ask() -> None:
        try:
            session.execute(LONG)
        except psycopg.Error as error:
            failure.append(error)

    asking = threading.Thread(target=ask)
    asking.start()
    with connect(made, schema) as other:
        process = session.info.backend_pid
        wait_until(lambda: (other.execute("SELECT progress FROM pg_stat_activity WHERE pid = %s", (process,)).fetchone() or (0,))[0] > 0, "progress", interval=0.05)
        begun = time.monotonic()
        other.execute("SELECT pg_cancel_backend(%s)", (process,))
        asking.join()
    print(f"  a cancel was answered after {(time.monotonic() - begun) * 1000:.0f} ms")
    assert failure and failure[0].sqlstate == STOPPED, failure


def test_lost_tasks_run_again(made: LocalCluster, session: psycopg.Connection, request: pytest.FixtureRequest) -> None:
    request.addfinalizer(lambda: made.restart("down"))
    expected, succeeded = session.execute(LONG).fetchall(), jobs(made, '"SUCCEEDED"')
    for victim in ("task", "TaskTracker"):
        rows: list[object] = []
        asking = threading.Thread(target=lambda rows=rows: rows.extend(session.execute(LONG).fetchall()))
        asking.start()
        if victim == "task":
            wait_until(lambda: kill_a_task(made, "node1"), "task on node1", interval=0.05)
        else:
            wait_until(lambda: tasks(made, "node1"), "task on node1", interval=0.05)
            made.kill("node1/tasktracker")
        asking.join()
        assert rows == expected, f"other rows after a {victim} was killed"
    assert jobs(made, '"SUCCEEDED"') == succeeded + 2, "a job has failed, and the gateway's worker has answered"


@pytest.mark.ci
def test_task_hosts_serve_further_queries_of_their_user(made: LocalCluster, schema: str, session: psycopg.Connection) -> None:
    def hosts_after_a_query(connection: psycopg.Connection) -> set[int]:
        before = jobs(made, '"SUCCEEDED"')
        assert connection.execute("SELECT count(*), sum(id) FROM large").fetchone() == (1_200_000, 1_200_000 * 1_200_001 // 2)
        assert jobs(made, '"SUCCEEDED"') == before + 1
        return idle_hosts(made)

    for host in idle_hosts(made):
        os.kill(host, signal.SIGKILL)
    wait_until(lambda: not idle_hosts(made), "the end of the idle hosts", interval=0.02)
    hosts = hosts_after_a_query(session)
    assert hosts
    for _ in range(3):
        hosts, earlier = hosts_after_a_query(session), hosts
        assert earlier <= hosts and len(hosts) <= made.nodes, (earlier, hosts)
    session.execute("GRANT SELECT ON large TO ann")
    with connect(made, schema, "ann") as other:
        assert hosts_after_a_query(other) > hosts, "another user's job must get hosts of its own"


@pytest.mark.ci
def test_many_scans_fit_into_a_worker(session: psycopg.Connection) -> None:
    # The number of rows is a prime, so each column is a permutation of the row numbers.
    rows, scans, columns = 1_000_003, 10, [f"c{i}" for i in range(20)]
    values = ", ".join(f"(i::bigint * {7919 * (n + 1)} % {rows})::float8 AS {name}" for n, name in enumerate(columns))
    session.execute("SET tusk.mode = interactive")
    session.execute(f"CREATE TABLE wide AS SELECT {values} FROM generate_series(0, {rows - 1}) AS g(i)".encode())
    union = " UNION ALL ".join(["SELECT * FROM wide"] * scans)
    total = session.execute(f"SELECT sum({' + '.join(columns)}) FROM ({union}) AS q".encode()).fetchone()
    assert total == (scans * len(columns) * rows * (rows - 1) // 2,), total


@pytest.mark.ci
def test_single_inserts_store_files_of_any_size(session: psycopg.Connection) -> None:
    # A file of up to 64 KiB is stored concurrently with its log entry.
    session.execute("CREATE TABLE sized (n int PRIMARY KEY, b bytea) WITH (enforce_keys = true)")
    rows = [(n, hashlib.shake_128(str(n).encode()).digest(n)) for n in (0, 1, *range(63_000, 66_000, 250), 3_000_000)]
    for row in rows:
        session.execute("INSERT INTO sized VALUES (%s, %s)", row)
    session.execute("INSERT INTO sized SELECT 2, NULL WHERE false")
    for values in ("(1, 'x')", "(5, 'x'), (5, 'y')"):
        with contextlib.suppress(psycopg.errors.UniqueViolation):
            session.execute(f"INSERT INTO sized VALUES {values}".encode())
    session.execute("SET tusk.mode = interactive")
    assert session.execute("SELECT n, b FROM sized ORDER BY n").fetchall() == rows


@pytest.mark.ci
def test_an_insert_whose_file_is_refused_commits_nothing(made: LocalCluster, schema: str, session: psycopg.Connection) -> None:
    session.execute("CREATE TABLE refusing (n int); GRANT INSERT ON refusing TO ann")
    folder = f"{WAREHOUSE}/{schema}/refusing"
    with connect(made, schema, "ann") as writer:
        writer.execute("INSERT INTO refusing VALUES (1)")
        # This leaves room for either the data file or the log entry.
        names = len(made.tusk("dfs", "-ls", "-R", "-C", folder).split()) + 1
        made.tusk("dfsadmin", "-setQuota", str(names + 1), folder)
        try:
            writer.execute("INSERT INTO refusing VALUES (2)")
            raise AssertionError("the row was acknowledged")
        except psycopg.errors.DiskFull:
            made.tusk("dfsadmin", "-clrQuota", folder)
        writer.execute("INSERT INTO refusing VALUES (3)")
    assert session.execute("SELECT n FROM refusing ORDER BY n").fetchall() == [(1,), (3,)]


@pytest.mark.ci
def test_a_schema_that_cannot_be_listed_is_not_taken_for_empty(made: LocalCluster, session: psycopg.Connection) -> None:
    session.execute("CREATE SCHEMA kept; CREATE TABLE kept.t AS SELECT 1 AS n; CREATE SEQUENCE kept.numbers")
    made.tusk("dfs", "-touch", "-t", "20200101:000000", *made.tusk("dfs", "-ls", "-C", "-d", f"{WAREHOUSE}/.sequence-*").split())
    made.tusk("dfs", "-put", "-", f"{WAREHOUSE}/kept/stray", stdin="no definition of a view")
    try:
        session.execute("DROP SCHEMA kept")
        raise AssertionError("it was dropped with its table")
    except psycopg.Error as refused:
        assert "kept/stray" in str(refused), refused
    assert session.execute("SELECT n FROM kept.t").fetchall() == [(1,)]
    session.execute("VACUUM")
    assert session.execute("SELECT nextval('kept.numbers')").fetchall() == [(1,)]
    session.execute("DROP SCHEMA kept CASCADE")


@pytest.mark.ci
def test_a_table_that_is_dropped_under_a_writer_stays_away(made: LocalCluster, schema: str, session: psycopg.Connection) -> None:
    for partitions in ("PARTITION BY LIST (k)", ""):
        session.execute(f"CREATE TABLE gone (n int, k int) {partitions}".encode())
        try:
            with session.cursor().copy("COPY gone FROM STDIN") as rows, connect(made, schema) as other:
                other.execute("DROP TABLE gone")
                rows.write_row((1, 2))
            raise AssertionError("the rows were taken")
        except psycopg.errors.SerializationFailure:
            assert f"{WAREHOUSE}/{schema}/gone" not in made.tusk("dfs", "-ls", "-C", f"{WAREHOUSE}/{schema}").split(), partitions
