"""What the tests of `tusk sqoop import` share: a source, a cluster, and the command that joins them."""
import subprocess
import unittest
from contextlib import contextmanager

from free_subnet import free_subnet
from local_cluster import LocalCluster
from postgres_server import PASSWORD, PostgresServer
from sql_servers import USER
from waiting import wait_until

APPEND = ("--incremental", "append", "--check-column", "id")
MODIFIED = ("--incremental", "lastmodified", "--check-column", "at")
MERGE = (*MODIFIED, "--merge-key", "id")


class ImportCase(unittest.TestCase):
    server: type = PostgresServer
    nodes = 1
    target: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls):
        cls.source = cls.enterClassContext(cls.server(f"{free_subnet()}.1"))
        cls.cluster = cls.enterClassContext(LocalCluster(nodes=cls.nodes))
        cls.cluster.tusk("dfs", "-put", "-", "/password", stdin=PASSWORD + "\n")
        cls.log = cls.cluster.scratch / "log"

    def command(self, *flags, login=("--password-file", "/password"), tool="import"):
        return ["sqoop", tool, "--connect", self.source.url, "--username", "writer", *login, *self.target, *flags]

    def load(self, table, *flags):
        return int(self.cluster.tusk(*self.command("--table", table, *flags)).split()[-1])

    def refused(self, table, *flags):
        return self.cluster.refused(*self.command("--table", table, *flags))

    def background(self, *command):
        process = self.cluster.spawn(*command, log=self.log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def start(self, table, *flags, **options):
        return self.background("tusk", *self.command("--table", table, *flags, **options))

    def rows(self, query):
        return self.cluster.sql(USER, query).splitlines()

    def names(self, directory):
        return [path.rpartition("/")[2] for path in self.cluster.tusk("dfs", "-ls", "-C", directory).splitlines()]

    def lines(self, path):
        return self.cluster.tusk("dfs", "-text", path).splitlines()


class PostgresImports(ImportCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.source.query("GRANT pg_read_all_data TO writer")

    def assert_equal_rows(self, query, source_query=None):
        self.assertEqual(self.rows(query), self.source.query(f"SET TIME ZONE 'UTC'; {source_query or query}"))

    def await_session(self, condition):
        wait_until(lambda: self.source.query(f"SELECT pid FROM pg_stat_activity WHERE {condition}"), condition, interval=0.02)

    @contextmanager
    def open_transaction(self, sql):
        with subprocess.Popen(["psql", "-XqAt", "-h", self.source.host, "-U", "admin", "postgres"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                              text=True) as session:
            print(f"BEGIN; {sql}; SET application_name = held;", file=session.stdin, flush=True)
            self.await_session("application_name = 'held' AND state = 'idle in transaction'")
            yield
            session.communicate("COMMIT;")

    def gated_view(self, name):
        """Readers of the view stop at its row 1 while the advisory lock 1 is held."""
        self.source.query(f"""CREATE TABLE {name}_rows AS SELECT i AS id, 100 AS balance FROM generate_series(1, 40000) i;
            CREATE VIEW {name} AS SELECT id, balance, CASE WHEN id = 1 THEN (SELECT pg_advisory_xact_lock_shared(id)::text) END AS gate FROM {name}_rows""")
