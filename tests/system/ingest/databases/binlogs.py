"""What the tests of subscriptions to MariaDB and MySQL share. Each test has a database and a subscription of the same name."""
import getpass
import itertools
import subprocess
import threading
import unittest
from contextlib import contextmanager, suppress
from pathlib import Path

from free_subnet import free_subnet
from local_cluster import CommandFailed, LocalCluster
from mariadb_server import IS_MYSQL, MariadbServer
from waiting import poll, wait_until

SUPERUSER = getpass.getuser()
NUMBERS = itertools.count(1)
only_mariadb = unittest.skipIf(IS_MYSQL, "needs MariaDB")
only_mysql = unittest.skipUnless(IS_MYSQL, "needs MySQL")


class BinlogCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.other_host = f"{free_subnet()}.1"
        # MySQL logs cascades from 9.6 on. With this it behaves like its older versions.
        cls.source = cls.enterClassContext(MariadbServer(f"{free_subnet()}.1", "--loose-innodb-native-foreign-keys=ON"))
        cls.cluster = cls.enterClassContext(LocalCluster("--set", f"sql.allowed_databases={cls.source.host},{cls.other_host}", nodes=1))

    def setUp(self):
        self.name = f"db{next(NUMBERS)}"
        self.source.query(f"CREATE DATABASE {self.name}")
        self.write("CREATE TABLE marks (id int AUTO_INCREMENT PRIMARY KEY)")

    def write(self, sql):
        return self.source.query(sql, self.name)

    @contextmanager
    def load(self, statements):
        """Runs statements(1), statements(2) and so on at the source while the block runs, also through the source's crashes."""
        numbers, has_ended, has_begun = itertools.count(1), threading.Event(), threading.Event()

        def run():
            while not has_ended.is_set():
                script = "".join(statements(next(numbers)) + "DO SLEEP(0.002);" for _ in range(50))
                if subprocess.run([*self.source.client, self.name], input=script, capture_output=True, encoding="utf-8", check=False).returncode == 0:
                    has_begun.set()
                else:
                    has_ended.wait(0.1)
        thread = threading.Thread(target=run)
        thread.start()
        try:
            self.assertTrue(has_begun.wait(120))
            yield
        finally:
            has_ended.set()
            thread.join()

    def running_job(self):
        """Returns the id of the process that runs this cluster's subscriptions, if the status names one that is alive."""
        pid = self.status("pid")
        with suppress(OSError):
            if pid and str(self.cluster.directory).encode() in Path(f"/proc/{pid}/environ").read_bytes():
                return int(pid)
        return None

    def rows(self, query):
        return self.cluster.sql(SUPERUSER, f"SET search_path = {self.name}; SET timezone = 'UTC'", query).splitlines()

    def statement(self, connection=None, options=""):
        return (f"CREATE SUBSCRIPTION {self.name} CONNECTION '{connection or self.source.connection}' PUBLICATION {self.name} "
                f"WITH (commit_interval = '100ms'{options})")

    def subscribe(self, connection=None, options=""):
        self.rows(self.statement(connection, options))
        self.addCleanup(self.rows, f"DROP SUBSCRIPTION {self.name}")
        self.catch_up()

    def refusal(self, connection=None, options=""):
        done = self.cluster.psql(SUPERUSER, self.statement(connection, options))
        self.assertNotEqual(done.returncode, 0)
        return done.stderr

    def alter(self, action):
        self.rows(f"ALTER SUBSCRIPTION {self.name} {action}")

    def disable(self):
        self.alter("DISABLE")
        wait_until(lambda: not self.source.query("SELECT id FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%'"), "the job's end")

    def status(self, columns="state, error"):
        return "".join(self.rows(f"SELECT {columns} FROM pg_stat_subscription WHERE subname = '{self.name}'"))

    def table_status(self, table, columns="state, error"):
        return "".join(self.rows(f"SELECT {columns} FROM pg_stat_subscription_tables WHERE subname = '{self.name}' AND tablename = '{table}'"))

    def await_text(self, read, pattern):
        """Statuses are published a moment after the commit that they describe."""
        wait_until(lambda: self.assertRegex(read(), pattern) is None, pattern, retry_on=(AssertionError,))

    def catch_up(self):
        mark = self.write("INSERT INTO marks VALUES (); SELECT LAST_INSERT_ID()")

        def has_arrived():
            try:
                return self.rows("SELECT max(id) FROM marks") == mark
            except CommandFailed:
                return False
        self.assertTrue(poll(has_arrived, 120), f"{self.status()} {self.table_status('marks')}")

    def assert_same(self, *tables):
        """The values must be written alike by both servers, as integers and texts are."""
        self.catch_up()
        for table in tables:
            expected = sorted(row.replace("NULL", "") for row in self.write(f"SELECT 0, t.* FROM {table} t"))
            self.assertEqual(sorted(self.rows(f"SELECT 0, t.* FROM {table} t")), expected, f"{table}: {self.table_status(table)}")

    def assert_never_copied(self, *tables):
        """The tables must have been empty at the start, and have rows now."""
        batches = int(self.status("batches"))
        self.catch_up()
        wait_until(lambda: int(self.status("batches")) > batches, "a new status")
        for table in tables:
            self.assertEqual(self.table_status(table, "state, copied_rows"), "ready|0", table)
