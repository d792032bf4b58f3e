"""What the tests of subscriptions to PostgreSQL share."""
import unittest

from free_subnet import free_subnet
from local_cluster import LocalCluster
from postgres_server import PostgresServer
from subscribed import source_session, tusk_session
from waiting import poll, wait_until

# It does not compress, so PostgreSQL stores it outside its row.
LARGE = "(SELECT string_agg(md5(i::text), '') FROM generate_series(1, 313) i)"


class CaptureCase(unittest.TestCase):
    """Each test has a schema, a publication and a subscription of one name."""

    count = 0

    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(PostgresServer(f"{free_subnet()}.1"))
        cls.cluster = cls.enterClassContext(LocalCluster("--set", f"sql.allowed_databases={cls.server.host}", nodes=1))
        cls.source, cls.tusk = source_session(cls.server), tusk_session(cls.cluster)
        cls.addClassCleanup(cls.source.close)
        cls.addClassCleanup(cls.tusk.close)
        cls.source("GRANT pg_read_all_data TO writer")

    def setUp(self):
        CaptureCase.count += 1
        self.name = f"s{self.count}"
        self.source(f"CREATE SCHEMA {self.name}; SET search_path = {self.name}")
        self.tusk(f"SET search_path = {self.name}")

    def subscribe(self, options="", publication=None):
        self.source(f"CREATE PUBLICATION {self.name} {publication or f'FOR TABLES IN SCHEMA {self.name}'}")
        self.addCleanup(self.tusk, f"DROP SUBSCRIPTION IF EXISTS {self.name}")
        self.tusk(f"CREATE SUBSCRIPTION {self.name} CONNECTION '{self.server.connection}' PUBLICATION {self.name} "
                  f"WITH (commit_interval = '100ms', slot_name = {self.name}{options})")
        self.catch_up()

    def status(self, columns):
        return self.tusk(f"SELECT {columns} FROM pg_stat_subscription WHERE subname = '{self.name}'")[0]

    def table_status(self, table, columns="state, error"):
        rows = self.tusk(f"SELECT {columns} FROM pg_stat_subscription_tables WHERE subname = '{self.name}' AND tablename = '{table}'")
        return rows[0] if rows else (None, None)

    def catch_up(self):
        end = self.source.value("SELECT pg_current_wal_flush_lsn()")

        def has_arrived():
            position, state = self.status("latest_end_lsn, state")
            return state == "running" and self.source.value(f"SELECT '{position}'::pg_lsn >= '{end}'")
        self.assertTrue(poll(has_arrived, 120, interval=0.1), self.status("state, error"))

    def assert_follows(self, *tables):
        self.catch_up()
        for table in tables:
            self.assertEqual(self.table_status(table), ("ready", None))
            copy, original = (self.text_rows(session, f"SELECT * FROM {table}") for session in (self.tusk, self.source))
            self.assertEqual(copy, original)

    @staticmethod
    def text_rows(session, query):
        result = session.connection.pgconn.exec_(query.encode())
        assert not result.error_message, result.error_message
        rows = [[result.get_value(row, column) for column in range(result.nfields)] for row in range(result.ntuples)]
        return [result.fname(column) for column in range(result.nfields)], sorted(rows, key=repr)

    def await_stop(self, table):
        return wait_until(lambda: (status := self.table_status(table))[0] == "stopped" and status[1], f"{table} to stop")

    def refresh(self, table):
        self.tusk(f"ALTER SUBSCRIPTION {self.name} REFRESH PUBLICATION")
        wait_until(lambda: self.table_status(table)[0] == "ready" and self.status("state") == ("running",), f"a new copy of {table}")

    def disable(self):
        self.tusk(f"ALTER SUBSCRIPTION {self.name} DISABLE")
        wait_until(lambda: not self.source(f"SELECT 1 FROM pg_replication_slots WHERE slot_name = '{self.name}' AND active"), "the job to stop")
