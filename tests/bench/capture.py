"""Measures subscriptions beside PostgreSQL's own subscriber.
usage: tests/bench/capture [changes] [lag] [insert] [update] [commit] [idle]     (default: all; needs built programs)"""
import os
import statistics
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "harness"))
from local_cluster import LocalCluster
from postgres_server import PostgresServer
from subscribed import (
    PGBENCH_SUMS,
    Session,
    pgbench,
    source_session,
    subscription_process,
    tusk_session,
)
from waiting import wait_until

SUBNET = "127.0.123"
# Further options of Tusk's subscription, each after a comma.
OPTIONS = os.environ.get("TUSK_BENCH_OPTIONS", "")
INSERT_ROWS = "INSERT INTO t SELECT i, i, md5(i::text) FROM generate_series(1, {}) i"


def tree_seconds(pid: int) -> float:
    """The processor time of a process and its descendants."""
    try:
        ticks = sum(map(int, Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]))
        children = [int(child) for file in Path(f"/proc/{pid}/task").glob("*/children") for child in file.read_text().split()]
    except OSError:
        return 0
    return ticks / os.sysconf("SC_CLK_TCK") + sum(map(tree_seconds, children))


class Subscriber:
    def __init__(self, name: str, session: Session, source: PostgresServer, daemons: list[int], applier: Callable[[], int | None]) -> None:
        self.name, self.session, self.source, self.daemons, self.applier = name, session, source_session(source), daemons, applier
        self.connection = source.connection

    def subscribe(self) -> None:
        options = OPTIONS if self.name == "tusk" else ""
        self.session(f"CREATE SUBSCRIPTION s CONNECTION '{self.connection}' PUBLICATION p WITH (slot_name = {self.name}{options})")
        wait_until(lambda: self.session.value("SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel"), "the initial copy", 600)
        self.catch_up()

    def catch_up(self) -> None:
        """Asks only the source, so that the subscriber does nothing else."""
        end = self.source.value("SELECT pg_current_wal_lsn()")
        query = f"SELECT confirmed_flush_lsn >= '{end}' FROM pg_replication_slots WHERE slot_name = '{self.name}'"
        wait_until(lambda: self.source.value(query), "the changes", 600, interval=0.05)

    def disable(self) -> None:
        self.session("ALTER SUBSCRIPTION s DISABLE")
        wait_until(lambda: not self.source.value(f"SELECT active FROM pg_replication_slots WHERE slot_name = '{self.name}'"), "the stop")

    def apply_backlog(self) -> str:
        began, used = time.monotonic(), sum(map(tree_seconds, self.daemons))
        self.session("ALTER SUBSCRIPTION s ENABLE")
        self.catch_up()
        return f"{time.monotonic() - began:.1f} s, {sum(map(tree_seconds, self.daemons)) - used:.2f} processor seconds"

    def peak_megabytes(self) -> float:
        lines = Path(f"/proc/{self.applier()}/status").read_text().splitlines()
        return next(int(line.split()[1]) for line in lines if line.startswith("VmHWM")) * 1024 / 1e6


@contextmanager
def subscribers(prepare: Callable[[PostgresServer, bool], object]) -> Iterator[tuple[PostgresServer, list[Subscriber]]]:
    """`prepare` creates the tables, with rows if its second argument is true."""
    with (PostgresServer(f"{SUBNET}.200") as source, PostgresServer(f"{SUBNET}.201") as peer,
          LocalCluster("--set", f"sql.allowed_databases={source.host}", nodes=1, subnet=SUBNET) as cluster):
        prepare(source, True)
        prepare(peer, False)
        source.query("GRANT pg_read_all_data TO writer; CREATE PUBLICATION p FOR ALL TABLES")
        peer.query("ALTER SYSTEM SET wal_retrieve_retry_interval = 100")
        peer.query("SELECT pg_reload_conf()")
        processes, session = cluster.processes(), source_session(peer)
        postmaster = int((peer.root / "data/postmaster.pid").read_text().split()[0])
        yield source, [
            Subscriber("tusk", tusk_session(cluster), source, [one["pid"] for one in processes.values()],
                       lambda: subscription_process(processes["sqlgateway"]["pid"])),
            Subscriber("postgres", session, source, [postmaster], lambda: session.value("SELECT pid FROM pg_stat_subscription"))]


def accounts(scale: int) -> Callable[[PostgresServer, bool], object]:
    return lambda server, has_rows: pgbench(server, "-i", "-s", str(scale), "-I", "dtGvp" if has_rows else "dtp").wait()


def changes() -> None:
    with subscribers(accounts(10)) as (source, both):
        for subscriber in both:
            subscriber.subscribe()
            subscriber.disable()
        for _ in range(3):
            assert pgbench(source, "-n", "-M", "prepared", "-t", "50000").wait() == 0
            source.query("CHECKPOINT")
            for subscriber in both:
                print(f"200,000 changes of pgbench into 1 M rows, {subscriber.name}: {subscriber.apply_backlog()}", flush=True)
                subscriber.disable()
                assert subscriber.session(PGBENCH_SUMS) == subscriber.source(PGBENCH_SUMS)


def lag(seconds: int = 30) -> None:
    """A transaction's lag lasts from its start until a query of the subscriber has returned a count of the history that includes it."""
    with subscribers(accounts(100)) as (source, both):
        for subscriber in both:
            subscriber.subscribe()
            # The first changes build Tusk's indexes.
            pgbench(source, "-n", "-R", "200", "-T", "60" if subscriber.name == "tusk" else "1").wait()
            subscriber.catch_up()
            # The servers do not sync, and the kernel would write their new tables during the measurement.
            os.sync()
            before = subscriber.source.value("SELECT count(*) FROM pgbench_history")
            seen, used = [], sum(map(tree_seconds, subscriber.daemons))
            with pgbench(source, "-n", "-M", "prepared", "-c", "2", "-R", "1000", "-T", str(seconds)) as load:
                while load.poll() is None:
                    seen.append((subscriber.session.value("SELECT count(*) FROM pgbench_history"), time.time()))
                    time.sleep(0.05)
            times = [float(row[0]) for row in subscriber.source("SELECT extract(epoch FROM mtime AT TIME ZONE 'Asia/Tokyo') FROM pgbench_history ORDER BY 1")]
            while seen[-1][0] < len(times):
                time.sleep(0.05)
                seen.append((subscriber.session.value("SELECT count(*) FROM pgbench_history"), time.time()))
            lags = [next(at for count, at in seen if count > number) - times[number] for number in range(before, len(times))]
            cuts = statistics.quantiles(lags, n=100)
            print(f"{len(lags) / seconds:.0f} transactions/s into 10 M rows, {subscriber.name}: lag p50 {cuts[49]:.2f} s, p99 {cuts[98]:.2f} s; "
                  f"{(sum(map(tree_seconds, subscriber.daemons)) - used) / seconds:.2f} processors with the queries", flush=True)
            subscriber.session("DROP SUBSCRIPTION s")


def transaction(change: str, rows_before: int) -> None:
    """Most of the elapsed time is PostgreSQL's, which decodes the transaction."""
    with subscribers(lambda server, _: server.query("CREATE TABLE t (id int PRIMARY KEY, n int, s text)")) as (source, both):
        source.query(INSERT_ROWS.format(rows_before))
        for subscriber in both:
            subscriber.subscribe()
            subscriber.disable()
        both[0].source(change)
        for subscriber in both:
            os.sync()
            print(f"{change.split()[0]} of 5 M rows, {subscriber.name}: {subscriber.apply_backlog()}, {subscriber.peak_megabytes():.0f} MB", flush=True)
            assert subscriber.session("SELECT count(*), sum(n) FROM t") == subscriber.source("SELECT count(*), sum(n) FROM t")


def commit(rows: int, rounds: int = 20) -> None:
    """The first rounds build the indexes, and do not count."""
    with subscribers(lambda server, _: server.query("CREATE TABLE t (id uuid, n int, s text)")) as (_, (tusk, _)):
        tusk.source(f"INSERT INTO t SELECT md5(i::text)::uuid, 0, md5(i || 's') FROM generate_series(1, {rows}) i; ALTER TABLE t ADD PRIMARY KEY (id)")
        tusk.subscribe()
        process, used = tusk.applier() or 0, []
        for number in range(rounds + 30):
            tusk.source(f"UPDATE t SET n = 1 WHERE id IN (SELECT md5((i * {rows // 20} - {number})::text)::uuid FROM generate_series(1, 20) i)")
            tusk.catch_up()
            used.append((int(Path(f"/proc/{process}/io").read_text().split()[1]), tree_seconds(process)))
        read, seconds = ((last - first) / rounds for first, last in zip(used[-rounds - 1], used[-1], strict=True))
        print(f"a commit of 20 rows into {rows:,}, tusk: {read / 1e6:.2f} MB read, {seconds * 1000:.0f} ms of processor time", flush=True)


def commits() -> None:
    commit(100_000)
    commit(10_000_000)


def idle(seconds: int = 20) -> None:
    with subscribers(lambda server, _: server.query("".join(f"CREATE TABLE t{n} (id int PRIMARY KEY, s text);" for n in range(300)))) as (source, (tusk, _)):
        tusk.subscribe()
        backends = [int(pid) for pid in source.query("SELECT pid FROM pg_stat_activity WHERE usename = 'writer'")]
        used = sum(map(tree_seconds, backends))
        time.sleep(seconds)
        print(f"an idle subscription to 300 tables, tusk: {100 * (sum(map(tree_seconds, backends)) - used) / seconds:.2f} % of a processor at the source", flush=True)


WORKS: dict[str, Callable[[], None]] = {"changes": changes, "lag": lag, "commit": commits, "idle": idle, "insert": lambda: transaction(INSERT_ROWS.format(5_000_000), 0),
                                        "update": lambda: transaction("UPDATE t SET n = n + 1", 5_000_000)}
for work in sys.argv[1:] or WORKS:
    WORKS[work]()
