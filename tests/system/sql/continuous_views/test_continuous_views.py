"""Random continuous views over random histories, while processes are killed.

One client makes all changes, and runs each view's query after each of them. Whenever it reads a view, the rows must be one of
those results, and none older than the one it saw before. At intervals, every view must reach the newest result.
"""

import json
import os
import random
import re
import signal
import time
from collections import Counter
from collections.abc import Callable
from functools import partial
from pathlib import Path

import psycopg
import pytest
from local_cluster import LocalCluster, set_flags
from nested_views import ORDINARY_VIEW, nested_view
from random_views import Rows, View, definitions, random_view
from waiting import wait_until

KILLS = int(os.environ.get("TUSK_TEST_KILLS", "2"))
VIEWS = int(os.environ.get("TUSK_TEST_VIEWS", "13"))
# Views with several steps; such views that run on TaskTrackers; and views whose steps are jobs, too.
NESTED_VIEWS = int(os.environ.get("TUSK_TEST_NESTED_VIEWS", "10"))
MOVED_VIEWS = int(os.environ.get("TUSK_TEST_MOVED_VIEWS", "4"))
VIEWS_WITH_JOBS = int(os.environ.get("TUSK_TEST_VIEWS_WITH_JOBS", "8"))
KILLS_PER_ROUND = 15
NESTED_VIEWS_PER_ROUND = 20


class Client:
    def __init__(self, cluster: LocalCluster) -> None:
        self.address = cluster.sql_address()
        self.connection: psycopg.Connection | None = None

    def run(self, statement: str) -> Counter[tuple[object, ...]]:
        if self.connection is None or self.connection.closed:
            self.connection = psycopg.connect(host=self.address[0], port=self.address[1], user="root", dbname="tusk", autocommit=True)
        cursor = self.connection.execute(statement.encode(), prepare=False)
        return Counter(cursor.fetchall() if cursor.description else [])

    def status(self, view: str) -> tuple[object, ...]:
        return next(iter(self.run(f"SELECT state, error, recomputations FROM pg_continuous_views WHERE matviewname = '{view}'")))


class Round:
    """Has tables and views of its own, so that the tables stay small."""

    def __init__(self, cluster: LocalCluster, client: Client, chance: random.Random, views: list[View]) -> None:
        self.cluster, self.client, self.chance, self.rows = cluster, client, chance, Rows(chance)
        self.views = {f"v{index}": view for index, view in enumerate(views)}
        self.results: dict[str, list[Counter[tuple[object, ...]]]] = {name: [] for name in self.views}
        self.files: list[str] = []
        cluster.tusk("dfs", "-mkdir", "/drops")
        for statement in [*definitions(chance), ORDINARY_VIEW, self.rows.insert("orders"), "INSERT INTO shops VALUES (1, 'N'), (2, 'S')"]:
            client.run(statement)
        for name, view in self.views.items():
            client.run(f"CREATE MATERIALIZED VIEW {name} WITH (refresh = 'continuous', refresh_interval = '20 ms'{view.options}) "
                       f"AS {view.query}")
        self.record()

    def close(self) -> None:
        self.client.run("DROP TABLE orders, shops, clicks, drops CASCADE")
        left = self.client.run("SELECT * FROM pg_continuous_views")
        assert not left, left
        self.cluster.tusk("dfs", "-rm", "-r", "-skipTrash", "/drops")

    def record(self) -> None:
        for name, view in self.views.items():
            self.results[name].append(self.client.run(view.reference or view.query))

    def change(self) -> None:
        luck = self.chance.random()
        if luck < 0.15:
            # A file appears in one step, as a version of a table does.
            self.files.append(f"/drops/{self.rows.last_id}.json")
            self.cluster.tusk("dfs", "-put", "-", "/drop.json", stdin="".join(json.dumps(row) + "\n" for row in self.rows.some()))
            self.cluster.tusk("dfs", "-mv", "/drop.json", self.files[-1])
        elif luck < 0.18 and self.files:
            self.cluster.tusk("dfs", "-rm", "-skipTrash", self.files.pop(self.chance.randrange(len(self.files))))
        elif luck < 0.22:
            self.client.run("VACUUM orders")
        else:
            # The statements of one query are one transaction, of which no view may show a part.
            self.client.run("; ".join(self.rows.change() for _ in range(self.chance.choice([1, 1, 3]))))

    def is_current(self, name: str) -> bool:
        rows, results = self.client.run(f"SELECT * FROM {name}"), self.results[name]
        assert rows in results, (f"{name} ({self.views[name].query}) equals its query over no version since it was last read; "
                                 f"it has {rows - results[-1]} instead of {results[-1] - rows}")
        del results[:results.index(rows)]
        return rows == results[-1]

    def check(self) -> None:
        for name in self.views:
            self.is_current(name)

    def catch_up(self) -> None:
        for name, view in self.views.items():
            try:
                self.client.run(f"WAIT FOR VIEW {name}")
            except psycopg.Error as error:
                raise AssertionError(f"{view.query}: {self.client.status(name)}") from error
            assert self.is_current(name), f"{name} ({view.query}) is behind after WAIT"
            del self.results[name][:-1]

    def wait_until_current(self) -> None:
        for name, view in self.views.items():
            try:
                wait_until(partial(self.is_current, name), f"{name} ({view.query}) to be current", interval=0.03)
            except AssertionError:
                print(name, self.client.status(name))
                raise
            del self.results[name][:-1]


def view_process(cluster: LocalCluster) -> int | None:
    gateway = cluster.processes()["sqlgateway"]["pid"]
    for children in Path(f"/proc/{gateway}/task").glob("*/children"):
        for child in children.read_text().split():
            if Path(f"/proc/{child}/stat").read_text().split()[1:3] in (["(tusk_sqlviews)", state] for state in "RSD"):
                return int(child)
    return None


def wait_until_views_have_moved(client: Client) -> None:
    wait_until(lambda: not client.run("SELECT 1 FROM pg_continuous_views WHERE coalesce(gateway, '') NOT LIKE 'attempt%'"), "the views to move")


def kill_something(cluster: LocalCluster, client: Client, chance: random.Random) -> None:
    victim = chance.choices(["views", "sqlgateway", "namenode", "node1/datanode"], [36, 2, 1, 1])[0]
    if victim == "views":
        os.kill(wait_until(lambda: view_process(cluster), "the process of the views", retry_on=(OSError,)), signal.SIGKILL)
        return
    cluster.kill(victim)
    cluster.restart(victim)
    wait_until(lambda: client.run("INSERT INTO probes VALUES (1)") is not None, "writes to work again", retry_on=(psycopg.Error,))


@pytest.fixture
def cluster(start_cluster: Callable[..., LocalCluster], request: pytest.FixtureRequest) -> LocalCluster:
    """Each test has its own. A test that gives settings gets three nodes, as all do in a long run."""
    settings = getattr(request, "param", {})
    return start_cluster(*set_flags(settings), nodes=3 if settings or NESTED_VIEWS > NESTED_VIEWS_PER_ROUND else 1)


@pytest.fixture
def client(cluster: LocalCluster) -> Client:
    client = Client(cluster)
    client.run("CREATE TABLE probes (n int)")
    return client


@pytest.mark.ci
def test_views_equal_their_queries(cluster: LocalCluster, client: Client, rng: random.Random) -> None:
    for number, done in enumerate(range(0, max(KILLS, 1), KILLS_PER_ROUND)):
        played = Round(cluster, client, rng, [random_view(rng, number * VIEWS + kind) for kind in range(VIEWS)])
        for _ in range(min(KILLS_PER_ROUND, KILLS - done)):
            # The jobs that were killed go on with this change, or begin with it.
            played.change()
            played.record()
            played.wait_until_current()
            played.change()
            time.sleep(rng.random() * 0.1)
            kill_something(cluster, client, rng)
            played.record()
            played.check()
        played.wait_until_current()
        played.close()
        print(f"{min(done + KILLS_PER_ROUND, KILLS)} kills", flush=True)


def play_nested_views(cluster: LocalCluster, client: Client, chance: random.Random, views: int, move: bool = False) -> None:
    """Each view sees inserts, updates and deletes, and a kill while it applies them. With several nodes, one is lost too."""
    for done in range(0, views, NESTED_VIEWS_PER_ROUND):
        played = Round(cluster, client, chance, [nested_view(chance) for _ in range(min(NESTED_VIEWS_PER_ROUND, views - done))])
        if move:
            wait_until_views_have_moved(client)
        played.catch_up()
        for turn in range(3):
            client.run("; ".join([played.rows.insert("orders"), *(played.rows.change() for _ in range(6))]))
            if turn == 1:
                time.sleep(chance.random() * 0.5)
                kill_something(cluster, client, chance)
                if cluster.nodes > 1:
                    cluster.kill(f"node{chance.randint(1, cluster.nodes)}")
                played.record()
                played.check()
                played.change()
            played.record()
            played.catch_up()
        played.close()
        if cluster.nodes > 1:
            cluster.restart("down")
        print(f"{done + len(played.views)} nested views", flush=True)
    # A view that fails recomputes itself, which would hide a wrong plan.
    assert not re.findall(r"the continuous view \S+/v\d+ fails: .*(?:lacks|Error|exist\b|syntax).*", cluster.log("sqlgateway"))


@pytest.mark.ci
def test_nested_views_equal_their_queries(cluster: LocalCluster, client: Client, rng: random.Random) -> None:
    play_nested_views(cluster, client, rng, NESTED_VIEWS)


@pytest.mark.parametrize("cluster", [{"views.handover_time": "0s"}], indirect=True, ids=["handover"])
def test_moved_views_equal_their_queries(cluster: LocalCluster, client: Client, rng: random.Random) -> None:
    play_nested_views(cluster, client, rng, MOVED_VIEWS, move=True)


@pytest.mark.parametrize("cluster", [{"views.handover_time": "0s", "views.local_bytes": "0"}], indirect=True, ids=["jobs"])
def test_views_run_on_the_cluster(cluster: LocalCluster, client: Client, rng: random.Random) -> None:
    """Each view moves to a task, each of its steps is a job, and then a machine is lost."""
    played = Round(cluster, client, rng, [nested_view(rng) if kind % 2 else random_view(rng, rng.randrange(100)) for kind in range(VIEWS_WITH_JOBS)])
    wait_until_views_have_moved(client)
    played.catch_up()
    attempts = [str(attempt) for attempt, in client.run("SELECT gateway FROM pg_continuous_views")]
    hosts = [node.name for node in (cluster.directory / "data").glob("node*") if any(list(node.rglob(f"{attempt}*")) for attempt in attempts)]
    assert len(hosts) > 1, hosts
    for turn in range(3):
        client.run("; ".join([played.rows.insert("orders"), played.rows.insert("clicks"), *(played.rows.change() for _ in range(2 * turn))]))
        if turn == 0:
            wait_until(lambda: "query-" in cluster.tusk("dfs", "-ls", "/user/tusk/warehouse"), "the directory of a job")
            assert not client.run("SELECT nspname FROM pg_namespace WHERE nspname ~ 'query'")
        if turn == 1:
            cluster.kill(hosts[0])
        played.record()
        played.catch_up()
    assert "step of a continuous view" in cluster.tusk("job", "list", "--all")
    played.close()
    wait_until(lambda: "continuous view" not in cluster.tusk("job", "list"), "the jobs to end")


@pytest.mark.ci
def test_an_error_is_shown_and_passes(client: Client) -> None:
    client.run("CREATE TABLE parts (n int)")
    client.run("CREATE MATERIALIZED VIEW shares WITH (refresh = 'continuous') AS SELECT 12 / n AS share FROM parts")
    wait_until(lambda: client.status("shares")[0] == "running", "the view to run")
    client.run("INSERT INTO parts VALUES (0), (4)")
    wait_until(lambda: "division by zero" in str(client.status("shares")[1]), "the error")
    assert client.status("shares")[0] == "failing"
    assert not client.run("SELECT * FROM shares")
    client.run("DELETE FROM parts WHERE n = 0")
    wait_until(lambda: client.run("SELECT * FROM shares") == Counter([(3,)]), "the row that is left")
    client.run("ALTER TABLE parts RENAME TO pieces; ALTER MATERIALIZED VIEW shares RENAME TO portions")
    client.run("INSERT INTO pieces VALUES (6)")
    wait_until(lambda: client.run("SELECT * FROM portions") == Counter([(3,), (2,)]), "a row after the renames")
    wait_until(lambda: client.status("portions")[:2] == ("running", None), "the error to be gone")
    client.run("REFRESH MATERIALIZED VIEW portions WITH NO DATA")
    wait_until(lambda: client.status("portions")[0] == "paused", "the view to pause")
    client.run("REFRESH MATERIALIZED VIEW portions")
    client.run("INSERT INTO pieces VALUES (12)")
    wait_until(lambda: client.run("SELECT * FROM portions") == Counter([(3,), (2,), (1,)]), "a row after the refresh")
    client.run("DROP TABLE pieces CASCADE")


def test_a_view_follows_its_new_owner(cluster: LocalCluster, client: Client) -> None:
    client.run("CREATE TABLE gifts (n int); GRANT SELECT ON gifts TO ann")
    client.run("CREATE MATERIALIZED VIEW given WITH (refresh = 'continuous') AS SELECT sum(n) FROM gifts")
    wait_until(lambda: client.status("given")[0] == "running", "the view to run")
    client.run("ALTER MATERIALIZED VIEW given OWNER TO ann")
    client.run("INSERT INTO gifts VALUES (2)")
    wait_until(lambda: client.run("SELECT * FROM given") == Counter([(2,)]), "a row under the new owner")
    client.run("GRANT INSERT ON given TO bob")
    client.run("INSERT INTO gifts VALUES (3)")
    wait_until(lambda: client.run("SELECT * FROM given") == Counter([(5,)]), "a row after a grant, which gives no access to files")
    cluster.tusk("dfs", "-setfacl", "-m", "user:bob:rwx", "/user/tusk/warehouse/public/given", user="ann")

    def fails_after_a_change() -> bool:
        client.run("INSERT INTO gifts VALUES (0)")
        return "bob may write" in str(client.status("given"))

    wait_until(fails_after_a_change, "the view to refuse a second writer", interval=0.5)
    client.run("DROP TABLE gifts CASCADE")


@pytest.mark.ci
def test_the_process_runs_only_for_views(cluster: LocalCluster, client: Client) -> None:
    client.run("SELECT 1")
    assert view_process(cluster) is None


def test_a_second_gateway_takes_over(cluster: LocalCluster, client: Client) -> None:
    """The first gateway's process is only paused, so that both run the job when it resumes."""
    def add_rows(first: int, last: int) -> None:
        for n in range(first, last + 1):
            client.run(f"INSERT INTO numbers VALUES ({n})")
        expected = Counter([(last, last * (last + 1) // 2)])
        wait_until(lambda: client.run("SELECT * FROM total") == expected, f"the view to count {last} rows")

    client.run("CREATE TABLE numbers (n int)")
    client.run("CREATE MATERIALIZED VIEW total WITH (refresh = 'continuous') AS SELECT count(*), sum(n) FROM numbers")
    add_rows(1, 3)
    address = f"{cluster.subnet}.240"
    second = cluster.spawn("tusk", "sqlgateway", *set_flags({"sql.address": f"{address}:5432", "sql.http_address": f"{address}:9432"}),
                           log=cluster.scratch / "second_gateway.log")
    first = view_process(cluster)
    assert first is not None
    os.kill(first, signal.SIGSTOP)
    try:
        add_rows(4, 6)
        assert address in str(client.run("SELECT gateway FROM pg_continuous_views"))
        os.kill(first, signal.SIGCONT)
        add_rows(7, 20)
    finally:
        os.kill(first, signal.SIGCONT)
        second.terminate()
        second.wait()
    add_rows(21, 22)
    client.run("DROP TABLE numbers CASCADE")
