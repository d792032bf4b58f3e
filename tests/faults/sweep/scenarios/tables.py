"""Scenarios of SQL statements, VACUUM and ingest."""
from scenario import Scenario, WrongResult, expect_equal, write_tree

WAREHOUSE = "/user/tusk/warehouse"
ROWS = ("1|10", "2|20", "3|30", "5|50")
UNKNOWN_OUTCOME = "has not answered whether"


class OnTable(Scenario):
    """Each trial has a copy of a schema, so that no cache hides a read. Its table `t` has a deletion vector and a removed file."""
    daemons: tuple[str, ...] = ("tusk_sqlworker",)
    # Version 10 has a checkpoint.
    version = 12

    def set_up(self):
        self.template = f"{WAREHOUSE}/{self.name}"
        self.resources.callback(self.dfs, "-rm", "-r", self.template)
        self.sql(f"CREATE SCHEMA {self.name}",
                 """CREATE TABLE t (k integer, v integer) WITH (delta.enableDeletionVectors = true,
                    delta.deletedFileRetentionDuration = 'interval 0 seconds')""",
                 "INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40)", "INSERT INTO t VALUES (9, 90)", "DELETE FROM t WHERE k = 4",
                 *(f"COMMENT ON TABLE t IS 'version {version}'" for version in range(4, self.version - 1)),
                 "DELETE FROM t WHERE k = 9", "INSERT INTO t VALUES (5, 50)")

    def prepare(self):
        self.schema = f"{WAREHOUSE}/{self.name}"
        self.dfs("-cp", "-p", self.template, self.schema)

    def rows(self, table="t"):
        return tuple(self.sql(f"SELECT * FROM {table} ORDER BY 1, 2"))

    def clean_up(self):
        self.dfs("-rm", "-r", "-f", self.schema)


class Select(OnTable):
    is_idempotent = True
    statements: tuple[str, ...] = ("SELECT * FROM t ORDER BY k",)
    expected: tuple[str, ...] = ROWS

    def operate(self):
        return tuple(self.sql(*self.statements))

    def check(self, result):
        expect_equal("the rows", result, self.expected)


class SelectAsJob(Select):
    statements = ("SET tusk.mode = batch", "SELECT k, sum(v) FROM t GROUP BY k ORDER BY k")


class SelectCatalog(Select):
    statements = ("SELECT table_name, column_name FROM information_schema.columns WHERE table_schema LIKE 'trial%' ORDER BY 2",)
    expected = ("t|k", "t|v")


class SelectShadowing(Select):
    """A failed look-up must not lead to the table of the same name in the next schema of the search path."""

    def set_up(self):
        super().set_up()
        self.sql("CREATE TABLE public.t (k integer, v integer)")
        self.resources.callback(self.sql, "DROP TABLE public.t")


class SelectFiles(Select):
    """An external table reads two closed files and an open one."""

    def set_up(self):
        self.source = self.leave_open_file("5,50\n")
        self.dfs("-put", "-", f"{self.source}/a.log", stdin="1,10\n2,20\n")
        self.dfs("-put", "-", f"{self.source}/b.log", stdin="3,30\n")

    def prepare(self):
        self.schema = f"{WAREHOUSE}/{self.name}"
        self.sql(f"CREATE SCHEMA {self.name}",
                 f"CREATE TABLE t (k integer, v integer) WITH (format = csv, header = false, location = 'dfs://{self.source}/*.log')")


class Export(OnTable):
    def operate(self):
        self.sql(f"COPY (SELECT * FROM t ORDER BY k) TO 'dfs://{self.remote}/t.csv' (FORMAT csv, DELIMITER '|')")

    def repeat(self):
        self.dfs("-rm", "-f", f"{self.remote}/t.csv")
        self.operate()

    def check(self, result):
        expect_equal("the file", tuple(self.dfs("-cat", f"{self.remote}/t.csv").splitlines()), ROWS)


class Change(OnTable):
    """After an error nothing has changed, unless the error says that the outcome is unknown."""
    statements: tuple[str, ...]
    expected: tuple[str, ...]

    def operate(self):
        self.sql(*self.statements)

    def stored_rows(self):
        """A copy of the table, which no cache knows, must have the same rows."""
        rows = self.rows()
        self.copies += 1
        self.dfs("-cp", f"{self.schema}/t", f"{self.schema}/copy_{self.copies}")
        expect_equal("the rows of a copy", self.rows(f"copy_{self.copies}"), rows)
        return rows

    def prepare(self):
        super().prepare()
        self.copies = 0

    def check(self, result):
        expect_equal("the rows", self.stored_rows(), self.expected)

    def check_failure(self, error):
        rows = self.stored_rows()
        expect_equal(f"the rows after {error}", rows, ROWS, self.expected if UNKNOWN_OUTCOME in str(error) else ROWS)
        return rows != ROWS


class Merge(Change):
    statements = ("""MERGE INTO t USING (VALUES (1), (5), (6)) AS s (k) ON t.k = s.k WHEN MATCHED AND t.k = 1 THEN DELETE
                     WHEN MATCHED THEN UPDATE SET v = v + 1 WHEN NOT MATCHED THEN INSERT VALUES (s.k, 60)""",)
    expected = ("2|20", "3|30", "5|51", "6|60")


class Checkpoint(Change):
    version = 9
    statements = ("INSERT INTO t VALUES (6, 60)",)
    expected = (*ROWS, "6|60")


class Replace(Change):
    statements = ("BEGIN", "CREATE TABLE u AS SELECT k, v + 1 AS v FROM t", "DROP TABLE IF EXISTS t", "ALTER TABLE u RENAME TO t", "COMMIT")
    expected = ("1|11", "2|21", "3|31", "5|51")


class Upsert(Change):
    statements = ("INSERT INTO t VALUES (5, 0), (6, 60) ON CONFLICT (k) DO UPDATE SET v = t.v + 1",)
    expected = (*ROWS[:-1], "5|51", "6|60")

    def set_up(self):
        super().set_up()
        self.sql("SET tusk.enforce_keys = on", "ALTER TABLE t ADD PRIMARY KEY (k)")


class InsertAsJob(Change):
    statements = ("SET tusk.mode = batch", "INSERT INTO t SELECT 6, sum(v) FROM t")
    expected = (*ROWS, "6|110")


class Import(Change):
    expected = (*ROWS, "6|60", "7|70")

    def set_up(self):
        super().set_up()
        self.upload({"a.csv": "6,60\n", "b.csv": "7,70\n"})
        self.statements = (f"COPY t FROM 'dfs://{self.remote}/*.csv' (FORMAT csv)",)


class Vacuum(Change):
    statements = ("VACUUM t",)
    expected = ROWS

    def set_up(self):
        super().set_up()
        [removed] = self.sql("SELECT filename FROM \"t@2\" WHERE k = 9")
        self.removed = removed.rpartition("/")[2]

    def check(self, result):
        super().check(result)
        if self.removed in self.dfs("-ls", "-R", f"{self.schema}/t"):
            raise WrongResult(f"VACUUM has succeeded, but has left {self.removed}")


class VacuumAll(Change):
    """Without a table's name, VACUUM also cleans the warehouse, and may skip a table."""
    statements = ("VACUUM",)
    expected = ROWS

    def set_up(self):
        super().set_up()
        self.dfs("-cp", "-p", self.template, self.remote)
        self.dfs("-rm", "-r", f"{self.template}/t")
        self.template = self.remote


class Load(OnTable):
    """A load is all or nothing, and its repetition goes on where it has stopped. The query flushes the row log."""
    daemons = ("tusk_ingest", "tusk_sqlworker")
    expected = (*ROWS, "6|60", "7|70")

    def prepare(self):
        super().prepare()
        write_tree(self.local, {"a.jsonl": '{"k": 6, "v": 60}\n', "b.csv": "k,v\n7,70\n"})

    def load(self, *files):
        self.tusk("ingest", "load", f"{self.name}.t", "--state", self.local / f"{files[0]}.state", *(self.local / file for file in files))

    def operate(self):
        self.load("a.jsonl", "b.csv")
        return self.rows()

    def check(self, result):
        expect_equal("the rows", result, self.expected)
        expect_equal("the rows of a second query", self.rows(), self.expected)

    def check_failure(self, error):
        expect_equal("the rows", self.rows(), ROWS, self.expected)


class LoadAfterKill(Load):
    """A new server takes over a row log with rows that are not yet flushed."""

    def prepare(self):
        super().prepare()
        self.load("a.jsonl")
        self.cluster.restart("ingest")

    def operate(self):
        self.load("b.csv")
        return self.rows()

    def check_failure(self, error):
        expect_equal("the rows", self.rows(), self.expected[:-1], self.expected)
