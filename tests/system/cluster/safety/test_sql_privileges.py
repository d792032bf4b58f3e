"""SQL privileges on a secured cluster: what they mean for files, jobs and pages. tests/system/sql/privileges compares SQL itself with PostgreSQL."""
import base64
import json
import ssl
import subprocess
import unittest
import urllib.request
from getpass import getuser

import pytest
from local_cluster import BIN, LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci

ADMIN = getuser()
WAREHOUSE = "/user/tusk/warehouse"


@unittest.skipUnless((BIN / "tusk_sqlworker").exists(), "this build has no SQL")
class SqlPrivileges(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", nodes=1))
        cls.sql = cls.cluster.sql

    def assert_refused(self, user, statement, code="42501", words=""):
        done = self.cluster.psql(user, statement)
        self.assertRegex(done.stderr, f"ERROR: +{code}: .*{words}", statement)

    def owners_in(self, directory):
        return {line.split()[2] for line in self.cluster.tusk("dfs", "-ls", "-R", directory).splitlines() if WAREHOUSE in line}

    def held(self, user, table):
        calls = (f"CASE WHEN has_table_privilege('{user}', '{table}', '{name}') THEN '{name}' END"
                 for name in ("select", "insert", "update", "delete", "truncate"))
        return self.sql(ADMIN, f"SELECT concat_ws(' ', {', '.join(calls)})")

    def page(self, user, path):
        login = f"{user}:{self.cluster.token_file(user).read_text().strip()}"
        request = urllib.request.Request(f"https://{self.cluster.setting('sql.http_address')}{path}",
                                         headers={"Authorization": "Basic " + base64.b64encode(login.encode()).decode()})
        tls = ssl.create_default_context(cafile=self.cluster.setting("security.authorities"))
        tls.check_hostname = False
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls))
        with opener.open(request, timeout=60) as response:
            return response.read().decode()

    def test_files_that_a_grantee_writes_belong_to_the_owner(self):
        self.sql("ann", "CREATE SCHEMA w", "CREATE TABLE w.copied (id bigint, note text) PARTITION BY LIST (note)",
                 "CREATE TABLE w.t AS SELECT 4::bigint AS id, 'job' AS note, NULL::date AS day",
                 "GRANT SELECT ON w.t TO bob", "GRANT SELECT, INSERT ON w.copied TO bob")
        self.sql("bob", "INSERT INTO w.copied VALUES (1, 'sql')", "SET tusk.mode = batch", "INSERT INTO w.copied SELECT 2, 'batch' FROM w.t")
        self.cluster.tusk("job", "submit", BIN / "copy_rows", "w.t", "w.copied", user="bob")
        self.sql(ADMIN, "INSERT INTO w.copied VALUES (8, 'admin')")
        directory = f"{WAREHOUSE}/w/copied"
        self.assertEqual(self.owners_in(directory), {"ann"})
        self.assertEqual(self.sql("ann", "VACUUM w.copied", "SELECT sum(id) FROM w.copied"), "15")

        self.sql("ann", "REVOKE INSERT ON w.copied FROM bob")
        file = self.cluster.tusk("dfs", "-ls", f"{directory}/note=sql").split()[-1]
        for change in (["-rm", "-skipTrash"], ["-chmod", "777"], ["-truncate", "0"]):
            self.assertIn("ermission denied", self.cluster.refused("dfs", *change, file, user="bob"))
        self.assertIn("ermission denied", self.cluster.refused("job", "submit", BIN / "copy_rows", "w.t", "w.copied", user="bob"))
        self.assertEqual(self.sql("bob", "SELECT sum(id) FROM w.copied"), "15")
        self.sql("ann", "REVOKE ALL ON w.copied FROM bob")
        self.assertIn("ermission denied", self.cluster.refused("dfs", "-cat", file, user="bob"))

    def test_a_continuous_view_in_a_closed_schema_runs_and_is_closed(self):
        self.sql("ann", "CREATE SCHEMA shut", "REVOKE ALL ON SCHEMA shut FROM PUBLIC", "CREATE TABLE shut.t AS SELECT 1 AS a",
                 "CREATE MATERIALIZED VIEW shut.v WITH (refresh = 'continuous') AS SELECT sum(a) FROM shut.t", "INSERT INTO shut.t VALUES (2)")
        wait_until(lambda: self.sql("ann", "SELECT * FROM shut.v") == "3", "the view to have the second row")
        self.assert_refused("bob", "SELECT * FROM shut.v")
        files = [line.split()[-1] for line in self.cluster.tusk("dfs", "-ls", "-R", f"{WAREHOUSE}/shut/v").splitlines() if line.startswith("-")]
        self.assertTrue(files)
        for file in files:
            self.assertIn("ermission denied", self.cluster.refused("dfs", "-cat", file, user="bob"), file)
        self.sql("ann", "DROP TABLE shut.t CASCADE")

    def test_create_on_a_schema_gives_no_right_on_the_files_of_others(self):
        self.sql("ann", "CREATE SCHEMA c", "GRANT CREATE ON SCHEMA c TO bob", "CREATE TABLE c.t AS SELECT 1 AS a", "CREATE VIEW c.v AS SELECT 1 AS a")
        self.sql("bob", "CREATE TABLE c.mine (a int)", "DROP TABLE c.mine")
        for name in ("t", "v", "t/_delta_log"):
            self.assertIn("ermission denied", self.cluster.refused("dfs", "-rm", "-r", "-skipTrash", f"{WAREHOUSE}/c/{name}", user="bob"))

    def test_the_owner_of_a_schema_drops_the_tables_of_others_but_cannot_vacuum_them(self):
        self.sql("ann", "CREATE SCHEMA d", "GRANT CREATE ON SCHEMA d TO bob")
        self.sql("bob", "CREATE TABLE d.t AS SELECT 1 AS a", "REVOKE ALL ON d.t FROM PUBLIC")
        self.assertIn("only its owner or a superuser can vacuum it", self.cluster.psql("ann", "VACUUM d.t").stderr)
        self.sql("ann", "DROP TABLE d.t")
        self.assertEqual(self.owners_in(f"{WAREHOUSE}/d"), set())

    def test_another_name_for_a_table_gives_no_more_privileges(self):
        self.sql("ann", "CREATE TABLE inbox AS SELECT 1 AS a", "REVOKE ALL ON inbox FROM PUBLIC", "GRANT INSERT ON inbox TO bob")
        location = f"dfs://{WAREHOUSE}/public/inbox"
        self.assert_refused("bob", f"CREATE TABLE other_name () WITH (location = '{location}')")
        self.sql("ann", "GRANT SELECT ON inbox TO bob")
        self.sql("bob", f"CREATE TABLE other_name () WITH (location = '{location}')")
        self.sql("bob", "INSERT INTO other_name VALUES (2)")
        self.sql("ann", "REVOKE SELECT ON inbox FROM bob")
        for statement in (f"SELECT * FROM '{location}'", 'SELECT * FROM "inbox@0"', "SELECT * FROM other_name", "DELETE FROM other_name",
                          "ALTER TABLE other_name ADD b int", "GRANT ALL ON other_name TO bob", "GRANT SELECT (a) ON other_name TO bob"):
            self.assert_refused("bob", statement)

    def test_a_table_in_another_directory_takes_grants_in_the_transaction_that_creates_it(self):
        self.sql(ADMIN, "CREATE TABLE e (a int) WITH (location = 'dfs:///elsewhere/e'); GRANT INSERT ON e TO bob; REVOKE ALL ON e FROM PUBLIC")
        self.sql("bob", "INSERT INTO e VALUES (1)")
        self.assert_refused("bob", "SELECT * FROM e")
        self.assert_refused("eve", "SELECT * FROM 'dfs:///elsewhere/e'")

    def test_serial_columns_follow_the_privileges_of_their_table(self):
        self.sql("ann", "CREATE SCHEMA n", "REVOKE ALL ON SCHEMA n FROM PUBLIC", "GRANT USAGE ON SCHEMA n TO bob",
                 "CREATE TABLE n.t (id serial, a int)", "GRANT INSERT ON n.t TO bob")
        self.sql("bob", "INSERT INTO n.t (a) VALUES (5)")
        self.assert_refused("bob", "SELECT setval('n.t_id_seq', 9)")
        self.sql("ann", "REVOKE INSERT ON n.t FROM bob")
        self.assert_refused("bob", "SELECT nextval('n.t_id_seq')")
        self.assertEqual(self.sql("ann", "SELECT * FROM n.t"), "1|5")

    def test_rows_of_a_private_table_that_was_never_committed_stay_private(self):
        self.sql("ann", "CREATE SCHEMA u", "BEGIN", "CREATE TABLE u.t AS SELECT 1 AS a", "ROLLBACK")
        self.assertIn("ermission denied", self.cluster.refused("dfs", "-ls", "-R", f"{WAREHOUSE}/u", user="bob"))

    def test_grants_of_earlier_releases_keep_their_meaning(self):
        # These are the ACLs that their GRANT and REVOKE wrote.
        self.sql("ann", "CREATE SCHEMA old", "CREATE TABLE old.t AS SELECT 1 AS a", "CREATE TABLE old.locked AS SELECT 1 AS a")
        entries = "user:bob:rwx,user:eve:r-x,other::---"
        defaults = ",".join(f"default:{entry}" for entry in entries.split(","))
        for table in ("t", "locked"):
            self.cluster.tusk("dfs", "-setfacl", "-R", "-m", f"{entries},{defaults}", f"{WAREHOUSE}/old/{table}", user="ann")
        self.cluster.tusk("dfs", "-setfacl", "-m", "user:bob:rwx,default:user:bob:rwx,default:group::rwx", f"{WAREHOUSE}/old", user="ann")
        self.assertEqual([self.held(user, "old.t") for user in ("bob", "eve", "joe")], ["select insert update delete truncate", "select", ""])
        self.sql("bob", "INSERT INTO old.t VALUES (2)", "UPDATE old.t SET a = a * 2")
        self.assertEqual(self.sql("ann", "SELECT sum(a) FROM old.t"), "6")
        self.assert_refused("bob", "DROP TABLE old.t", words="must be owner")
        self.sql("ann", "CREATE TABLE old.later AS SELECT 1 AS a")
        self.assertEqual(self.held("bob", "old.later"), "")
        self.sql("ann", "CREATE VIEW old.v AS SELECT sum(a) FROM old.t", "GRANT SELECT ON old.v TO joe")
        self.assertEqual(self.sql("joe", "SELECT * FROM old.v"), "6")

        # A superuser returns a table whose owner a grantee's commit has locked out.
        self.cluster.tusk("dfs", "-chown", "bob", f"{WAREHOUSE}/old/locked/_delta_log/{0:020}.json")
        self.assert_refused("ann", "REVOKE ALL ON old.locked FROM bob")
        self.sql(ADMIN, "ALTER TABLE old.locked OWNER TO ann")
        self.assertEqual(self.sql("ann", "REVOKE ALL ON old.locked FROM bob", "SELECT a FROM old.locked"), "1")
        self.assertEqual(self.held("bob", "old.locked"), "")

    def test_owners_are_kept_and_given_as_written(self):
        self.sql(ADMIN, "CREATE SCHEMA o AUTHORIZATION ann", "CREATE SEQUENCE o.q", "ALTER SEQUENCE o.q OWNER TO ann")
        self.sql("ann", "CREATE VIEW o.v AS SELECT 1 AS a", "SELECT nextval('o.q')")
        self.sql(ADMIN, "COMMENT ON VIEW o.v IS 'x'")
        self.assertEqual(self.sql("ann", "SELECT DISTINCT pg_get_userbyid(relowner) FROM pg_class WHERE relnamespace = 'o'::regnamespace"), "ann")
        self.assert_refused("ann", "ALTER VIEW o.v OWNER TO bob")
        self.assert_refused("ann", "CREATE SCHEMA o2 AUTHORIZATION bob")

    def test_a_grant_on_columns_does_not_outlast_the_ownership(self):
        self.sql("ann", "CREATE TABLE passed_on (a int, b int)", "INSERT INTO passed_on VALUES (1, 2)",
                 "REVOKE ALL ON passed_on FROM PUBLIC", "GRANT SELECT (a) ON passed_on TO bob")
        self.sql(ADMIN, "ALTER TABLE passed_on OWNER TO bob", "ALTER TABLE passed_on OWNER TO ann")
        self.assert_refused("bob", "SELECT a FROM passed_on")
        self.assertEqual(self.sql("ann", "SELECT b FROM passed_on"), "2")

    def test_what_is_not_supported_is_refused_by_name(self):
        self.sql("ann", "CREATE TABLE r (a int)", "SET ROLE ann", "SET ROLE NONE", "RESET ROLE", "RESET SESSION AUTHORIZATION")
        for statement, words in {
            "SET ROLE bob": "SET ROLE", "SET SESSION AUTHORIZATION bob": "SET SESSION AUTHORIZATION",
            "ALTER TABLE r ENABLE ROW LEVEL SECURITY": "ROW LEVEL SECURITY", "ALTER TABLE r FORCE ROW LEVEL SECURITY": "ROW LEVEL SECURITY",
            "CREATE POLICY p ON r USING (a > 0)": "CREATE POLICY", "DROP POLICY p ON r": "DROP POLICY",
            "ALTER DEFAULT PRIVILEGES GRANT EXECUTE ON FUNCTIONS TO bob": "DEFAULT PRIVILEGES ON FUNCTIONS",
            "ALTER DEFAULT PRIVILEGES REVOKE ALL ON TABLES FROM ann": "from the owner", "CREATE ROLE x": "CREATE ROLE",
            "GRANT SELECT ON r TO bob WITH GRANT OPTION": "GRANT OPTION", "GRANT SELECT ON r TO bob GRANTED BY ann": "GRANTED BY",
            "GRANT ann TO bob": "of a role", "REVOKE CONNECT ON DATABASE r FROM bob": "REVOKE ON DATABASE", "DROP OWNED BY ann": "DROP OWNED",
            "CREATE VIEW rv WITH (security_invoker) AS SELECT 1": "security_invoker", "SECURITY LABEL ON TABLE r IS 'x'": "SECURITY LABEL",
        }.items():
            self.assert_refused("ann", statement, "0A000", words)
        self.assert_refused("ann", "GRANT USAGE ON r TO bob", "0LP01")
        self.assert_refused("ann", "SELECT has_table_privilege('r', 'usage')", "22023")
        self.assertIn("role is not supported", self.cluster.refused("sql", "-U", "ann", "-c", "SELECT 1", user="ann", env={"PGOPTIONS": "-c role=bob"}))

    def test_only_its_user_and_the_administrator_see_or_end_a_statement(self):
        self.sql("ann", "CREATE TABLE p AS SELECT length('private-words') AS n", "GRANT SELECT ON p TO bob")
        self.assertNotIn("private-words", self.cluster.tusk("dfs", "-cat", f"{WAREHOUSE}/public/p/_delta_log/{0:020}.json", user="bob"))
        for path in ("/", "/status.json"):
            self.assertEqual(["private-words" in self.page(user, path) for user in ("ann", ADMIN, "bob")], [True, True, False], path)

        with subprocess.Popen([BIN / "tusk", "sql", "-U", "ann", "-At"], env=self.cluster.environment("ann"), text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as session:
            session.stdin.write("SELECT 'private-session';\n")
            session.stdin.flush()
            find = "SELECT pid FROM pg_stat_activity WHERE query LIKE '%private-' || 'session%'"
            pid = int(wait_until(lambda: self.sql("ann", find), "Ann's statement"))
            self.assertEqual((self.sql(ADMIN, find), self.sql("bob", find)), (str(pid), ""))
            self.assertEqual(self.sql("bob", f"SELECT pg_cancel_backend({pid}), pg_terminate_backend({pid})"), "f|f")
            self.assertIn(pid, [one["session"] for one in json.loads(self.page("ann", "/status.json"))["open_sessions"]])
            self.assertEqual(self.sql("ann", f"SELECT pg_terminate_backend({pid})"), "t")
