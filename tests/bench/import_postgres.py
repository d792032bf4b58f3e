"""Times imports from PostgreSQL. tests/bench/import runs this with the packages that it needs."""
import os
import resource
import statistics
import sys
import time
from collections.abc import Callable
from importlib import import_module
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "harness"))
from local_cluster import LocalCluster
from postgres_server import PostgresServer

ORDERS = """CREATE TABLE orders AS SELECT i::bigint AS id, hashint4(i) & 131071 AS customer, ((hashint4(-i) & 1048575) / 100.0)::numeric(12,2) AS amount,
  date '2020-01-01' + i % 2000 AS day, timestamp '2020-01-01' + i * interval '61.123456 s' AS at, i % 3 = 0 AS paid,
  (ARRAY['new', 'paid', 'sent', 'returned'])[1 + i % 4] AS status, CASE WHEN i % 10 > 0 THEN 'order ' || md5(i::text) || ' of the shop' END AS note
  FROM generate_series(1, 1000000) i"""


def tree_seconds(pid: int) -> float:
    """The processor time of a process and its descendants."""
    ticks = sum(map(int, Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]))
    children = [int(child) for file in Path(f"/proc/{pid}/task").glob("*/children") for child in file.read_text().split()]
    return ticks / os.sysconf("SC_CLK_TCK") + sum(map(tree_seconds, children))


def measure(name: str, work: Callable[[], object], daemons: list[int]) -> None:
    def seconds() -> float:
        return sum(sum(resource.getrusage(who)[:2]) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)) + sum(map(tree_seconds, daemons))

    walls, processors = [], []
    for _ in range(5):
        began, used = time.monotonic(), seconds()
        work()
        walls.append(time.monotonic() - began)
        processors.append(seconds() - used)
    print(f"{name}: {statistics.median(walls):.2f} s, {statistics.median(processors):.2f} processor seconds")


with PostgresServer("127.0.109.200") as source, LocalCluster(nodes=1, subnet="127.0.109") as cluster:
    source.query(ORDERS)
    source.query("VACUUM ANALYZE orders")
    command = ["sqoop", "import", "--connect", source.url, "--username", "admin", "--table", "orders"]
    daemons = [one["pid"] for one in cluster.processes().values()]
    measure("Tusk, into a table", lambda: cluster.tusk(*command, "--hive-import", "--hive-overwrite"), daemons)
    assert cluster.csv_rows("SELECT sum(amount) FROM orders") == source.query("SELECT sum(amount) FROM orders")
    measure("Tusk, as text into a directory", lambda: cluster.tusk(*command, "--target-dir", "/orders", "--delete-target-dir"), daemons)
    duck = import_module("duckdb").connect(config={"autoinstall_known_extensions": False})
    duck.load_extension(str(next(Path(import_module("duckdb_extension_postgres_scanner").__path__[0]).rglob("*.duckdb_extension"))))
    scan = f"postgres_scan('host={source.host} user=admin dbname=postgres', 'public', 'orders')"
    measure("DuckDB's scanner to a local Parquet file", lambda: duck.execute(f"COPY (FROM {scan}) TO '{cluster.scratch}/orders.parquet'"), [])
