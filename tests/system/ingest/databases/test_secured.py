"""Foreign tables, subscriptions and `tusk sqoop` on a secured cluster, where users have tokens and privileges hold."""
import getpass
import unittest

import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

ADMIN = getpass.getuser()
STORE = "/user/tusk/warehouse/.databases"
DENIED = "(?i)permission denied"


class Secured(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.source = cls.enterClassContext(PostgresServer(f"{free_subnet()}.1"))
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--set", f"sql.allowed_databases={cls.source.host}", nodes=1))
        cls.source.query("""GRANT pg_read_all_data, pg_write_all_data TO writer; CREATE TABLE items (id int PRIMARY KEY, v text);
            INSERT INTO items VALUES (1, 'a'), (2, 'b')""")
        cls.cluster.tusk("dfs", "-mkdir", "-p", "/user/ann")
        cls.cluster.tusk("dfs", "-chown", "ann", "/user/ann")
        cls.login = ("--connect", cls.source.url, "--username", "writer", "--password", PASSWORD)

    def error(self, user, *statements):
        done = self.cluster.psql(user, *statements)
        self.assertNotEqual(done.returncode, 0, statements)
        return done.stderr

    def assert_passwords_are_hidden_from(self, user):
        self.assertIn(PASSWORD, self.cluster.tusk("dfs", "-cat", f"{STORE}/catalog.json"))
        for words in (("-cat", f"{STORE}/catalog.json"), ("-ls", STORE), ("-chmod", "777", STORE), ("-mv", STORE, f"{STORE}-moved")):
            self.assertRegex(self.cluster.refused("dfs", *words, user=user), f"{DENIED}|owner")
        self.assertRegex(self.error(user, f"SELECT * FROM 'dfs://{STORE}/catalog.json'"), DENIED)
        self.assertNotIn(PASSWORD, self.cluster.sql(user, "TABLE pg_user_mappings", "TABLE pg_subscription", "TABLE pg_stat_subscription", "TABLE pg_stat_activity"))
        self.assertEqual([log.name for log in self.cluster.directory.rglob("logs/**/*.log") if PASSWORD in log.read_text(errors="replace")], [])

    @pytest.mark.ci
    def test_foreign_tables_need_privileges(self):
        self.source.query("CREATE TABLE far (LIKE items); INSERT INTO far TABLE items")
        self.cluster.sql(ADMIN, "CREATE EXTENSION postgres_fdw",
                         f"CREATE SERVER pg FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '{self.source.host}', dbname 'postgres')")
        define = (f"CREATE USER MAPPING FOR ann SERVER pg OPTIONS (user 'writer', password '{PASSWORD}')",
                  "IMPORT FOREIGN SCHEMA public LIMIT TO (far) FROM SERVER pg INTO public")
        self.assertRegex(self.error("ann", *define), DENIED)
        self.cluster.sql(ADMIN, "GRANT USAGE ON FOREIGN SERVER pg TO ann")
        self.assertEqual(self.cluster.sql("ann", *define, "INSERT INTO far VALUES (3, 'c')", "CREATE TABLE near AS TABLE far", "SELECT count(*) FROM near"), "3")
        self.addCleanup(self.cluster.sql, ADMIN, "DROP USER MAPPING FOR ann SERVER pg")  # she can read her own password in it
        self.assertRegex(self.error("bob", "TABLE far"), DENIED)
        self.cluster.sql("ann", "CREATE VIEW opened AS SELECT v FROM far WHERE id = 1", "GRANT SELECT ON far, opened TO bob")
        self.assertIn("user mapping not found", self.error("bob", "TABLE far"))
        self.assertEqual(self.cluster.sql("bob", "TABLE opened"), "a")
        self.assert_passwords_are_hidden_from("bob")

    def test_a_subscription_is_for_superusers_and_its_tables_have_privileges(self):
        self.source.query("CREATE PUBLICATION pub FOR TABLE items")
        create = f"CREATE SUBSCRIPTION sub CONNECTION '{self.source.connection}' PUBLICATION pub WITH (schema = 'followed')"
        self.assertIn("must be superuser", self.error("ann", create))
        self.cluster.sql(ADMIN, "CREATE SCHEMA followed", "ALTER DEFAULT PRIVILEGES IN SCHEMA followed GRANT SELECT ON TABLES TO ann", create)
        self.addCleanup(self.cluster.sql, ADMIN, "DROP SUBSCRIPTION sub")
        wait_until(lambda: self.cluster.psql("ann", "SELECT count(*) FROM followed.items").stdout == "2\n", "the copy")
        self.assertRegex(self.error("ann", "DELETE FROM followed.items"), DENIED)
        for change in ("UPDATE items SET v = 'changed'", "TRUNCATE items; INSERT INTO items VALUES (1, 'a'), (2, 'b')"):
            self.source.query(change)
            expected = self.source.query("TABLE items ORDER BY id")
            wait_until(lambda expected=expected: self.cluster.sql("ann", "TABLE followed.items ORDER BY id").split() == expected, "the change")
            self.assertRegex(self.error("bob", "TABLE followed.items"), DENIED)
            self.assertRegex(self.cluster.refused("dfs", "-cat", "/user/tusk/warehouse/followed/items/*.parquet", user="bob"), DENIED)
        self.assertIn(": equal", self.cluster.tusk("verify", "--subscription", "sub"))
        self.assertIn("only the user who runs the SQL gateway", self.cluster.refused("verify", "--subscription", "sub", user="ann"))
        self.assert_passwords_are_hidden_from("ann")

    def test_sqoop_acts_as_the_user_of_the_token(self):
        self.source.query("CREATE TABLE back (LIKE items)")
        load = ("sqoop", "import", *self.login, "--table", "items")
        self.cluster.tusk(*load, "--hive-import", user="ann")
        self.assertEqual(self.cluster.sql("ann", "SELECT tableowner FROM pg_tables WHERE schemaname = 'public' AND tablename = 'items'"), "ann")
        self.assertIn(": equal", self.cluster.tusk("verify", *self.login, "--table", "items", user="ann"))
        for flags in ((), ("--as-parquetfile", "--delete-target-dir")):
            self.cluster.tusk(*load, *flags, user="ann")
            self.assertEqual(set(self.cluster.tusk("dfs", "-stat", "%u", "/user/ann/items/*").split()), {"ann"})
        export = ("sqoop", "export", *self.login, "--table", "back")
        for flags in (("--export-dir", "/user/ann/items"), ("--hcatalog-table", "items")):
            self.cluster.tusk(*export, *flags, user="ann")
        self.cluster.tusk("dfs", "-chmod", "700", "/user/ann", user="ann")
        self.cluster.refused(*load, "--hive-import", user="bob")
        for words in ((*load, "--target-dir", "/user/ann/bobs"), (*export, "--hcatalog-table", "items"),
                      (*export, "--export-dir", "/user/ann/items"), ("verify", *self.login, "--table", "items")):
            self.assertRegex(self.cluster.refused(*words, user="bob"), DENIED)
        self.assertEqual((self.source.query("SELECT count(*) FROM back"), self.cluster.sql("ann", "SELECT count(*) FROM items")), (["4"], "2"))
