"""Scenarios of continuous views and subscriptions. They retry by themselves, so they must show only right states, and reach the last one."""
from postgres_server import PostgresServer
from scenario import Scenario, expect_equal


class Follower(Scenario):
    """Only the calls of the daemon fail, not those of the test's changes and queries."""
    query = "SELECT * FROM f ORDER BY 1"

    def concerns(self, call):
        return call.program in self.daemons and super().concerns(call)

    def await_rows(self, before, after):
        def has_arrived():
            rows = self.sql(self.query)
            expect_equal("the rows", rows, before, after)
            return rows == after

        self.wait_until(has_arrived, f"the rows {after}")

    def check_failure(self, error):
        raise error

    def clean_up(self):
        self.wait_until(lambda: self.sql(f"DROP SCHEMA IF EXISTS {self.name} CASCADE") == [], "the end of the schema")


class ViewOfTable(Follower):
    daemons = ("tusk_sqlviews",)

    def prepare(self):
        self.sql(f"CREATE SCHEMA {self.name}", "CREATE TABLE t AS SELECT * FROM (VALUES (1, 10), (1, 11), (2, 20)) AS s (k, v)")

    def create_view(self):
        self.sql("CREATE MATERIALIZED VIEW f WITH (refresh = 'continuous') AS SELECT k, sum(v), max(v) FROM t GROUP BY k")

    def operate(self):
        self.create_view()
        self.sql("UPDATE t SET k = 2 WHERE v = 11")
        self.await_rows(["1|21|11", "2|20|20"], ["1|10|10", "2|31|20"])

    def check(self, result):
        """A further change shows whether the view's state is right too."""
        self.sql("INSERT INTO t VALUES (1, 1), (2, 2)")
        self.await_rows(["1|10|10", "2|31|20"], ["1|11|10", "2|33|20"])


class ViewOfFiles(ViewOfTable):
    def prepare(self):
        self.upload({"in/a.csv": "1,10\n2,20\n", "b.csv": "1,11\n", "c.csv": "1,1\n2,2\n"})
        self.sql(f"CREATE SCHEMA {self.name}",
                 f"CREATE TABLE t (k integer, v integer) WITH (format = csv, header = false, location = 'dfs://{self.remote}/in')")

    def operate(self):
        self.create_view()
        self.dfs("-mv", f"{self.remote}/b.csv", f"{self.remote}/in")
        self.await_rows(["1|10|10", "2|20|20"], ["1|21|11", "2|20|20"])

    def check(self, result):
        self.dfs("-mv", f"{self.remote}/c.csv", f"{self.remote}/in")
        self.await_rows(["1|21|11", "2|20|20"], ["1|22|11", "2|22|20"])


class Subscription(Follower):
    """The faults hit the first copy and a transaction that follows it."""
    daemons = ("tusk_sqlsubscriptions",)

    def set_up(self):
        self.source = self.resources.enter_context(PostgresServer(f"{self.cluster.subnet}.200"))
        self.source.query("CREATE TABLE f (k integer PRIMARY KEY, v integer); GRANT SELECT ON f TO writer; CREATE PUBLICATION p FOR TABLE f")

    def prepare(self):
        self.source.query("TRUNCATE f; INSERT INTO f VALUES (1, 10), (2, 20), (3, 30)")

    def operate(self):
        self.sql(f"""CREATE SUBSCRIPTION {self.name} CONNECTION '{self.source.connection}' PUBLICATION p
                     WITH (schema = '{self.name}', commit_interval = '50ms')""")
        self.await_rows(None, ["1|10", "2|20", "3|30"])
        self.source.query("DELETE FROM f WHERE k = 1; UPDATE f SET v = 21 WHERE k = 2; INSERT INTO f VALUES (4, 40)")
        self.await_rows(["1|10", "2|20", "3|30"], ["2|21", "3|30", "4|40"])

    def check(self, result):
        self.source.query("UPDATE f SET v = 31 WHERE k = 3")
        self.await_rows(["2|21", "3|30", "4|40"], ["2|21", "3|31", "4|40"])

    def clean_up(self):
        self.sql(f"DROP SUBSCRIPTION IF EXISTS {self.name}")
        super().clean_up()
