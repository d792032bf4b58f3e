"""Servers, user mappings and foreign tables. Expected answers are those of the source, or of a PostgreSQL with postgres_fdw."""
import getpass
import re
import socket
import subprocess
import threading
import unittest
import urllib.request

import psycopg
import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster, set_flags
from mariadb_server import MariadbServer
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

DATABASES = free_subnet()
SOURCE, MARIADB, UNLISTED = (f"{DATABASES}.{number}" for number in (200, 201, 202))
ADMIN = getpass.getuser()
LOGIN = f"OPTIONS (user 'writer', password '{PASSWORD}')"
SERVER = f"FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '{SOURCE}', dbname 'postgres')"
VALUES = {"boolean": "t", "smallint": "-32768", "bigint": "9223372036854775807", "real": "1.2345678", "float8": "0.30000000000000004", "numeric(10,2)": "1.5",
          "numeric": "0.1234567890123456789012345", "numeric(50,25)": "1e24", "text": "ä,\\N\n\t", "varchar(3)": "", "char(3)": "a", "bytea": "\\x00ff10",
          "uuid": "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "json": '{"a":  1}', "jsonb": '{"b": 1.50}', "date": "0044-03-15 BC", "time": "24:00:00",
          "timestamp": "infinity", "timestamp(3)": "2026-01-02 03:04:05.678", "timestamptz": "2026-01-02 03:04:05.000001+09",
          "interval": "1 mon -2 days 03:00:00", "int[]": "{1,NULL}", "varchar(5)[]": '{"a b",""}', "numeric[]": "{1.50}", "inet": "10.0.0.1"}


class Foreign(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.source = cls.enterClassContext(PostgresServer(SOURCE))
        cls.cluster = LocalCluster(*set_flags({"sql.allowed_databases": f"{SOURCE}:5432, {MARIADB}, odbc:listed"}), nodes=1)
        home = cls.cluster.scratch
        (home / "odbc.ini").write_text("".join(f"[{name}]\nDriver=PostgreSQL Unicode\nServername={SOURCE}\nDatabase=postgres\n" for name in ("listed", "other")))
        (home / ".pgpass").write_text(f"*:*:*:*:{PASSWORD}\n")
        (home / ".pgpass").chmod(0o600)
        # No connection may use these settings of the gateway's account.
        cls.cluster.env = {"ODBCINI": str(home / "odbc.ini"), "HOME": str(home), "PGPASSWORD": PASSWORD, "PGHOSTADDR": UNLISTED}
        cls.enterClassContext(cls.cluster)
        cls.cluster.env = {}
        cls.source.query("GRANT pg_read_all_data, pg_write_all_data TO writer")
        cls.cluster.sql(ADMIN, "CREATE EXTENSION postgres_fdw", f"CREATE SERVER pg {SERVER}", f"CREATE USER MAPPING FOR CURRENT_USER SERVER pg {LOGIN}")

    def rows(self, *statements, user=ADMIN):
        return self.cluster.sql(user, *statements).splitlines()

    def error(self, *statements, user=ADMIN):
        done = self.cluster.psql(user, *statements)
        self.assertNotEqual(done.returncode, 0, statements)
        return done.stderr

    def link(self, definitions, *tables):
        self.source.query(definitions)
        self.rows(f"IMPORT FOREIGN SCHEMA public LIMIT TO ({', '.join(tables)}) FROM SERVER pg INTO public")

    def assert_as_at_source(self, query):
        self.assertEqual(self.rows(query), self.source.query(f"SET TIME ZONE 'UTC'; {query}"))

    def connect(self, user=ADMIN):
        host, port = self.cluster.sql_address()
        return self.enterContext(psycopg.connect(host=host, port=port, user=user, dbname="tusk", autocommit=True))

    def await_no_sessions(self):
        wait_until(lambda: not self.source.query("SELECT 1 FROM pg_stat_activity WHERE application_name = 'tusk'"), "the connections to end")

    def test_a_schema_with_a_table_that_the_login_may_not_read_is_imported(self):
        self.source.query(f"""CREATE SCHEMA partly; CREATE TABLE partly.orders AS SELECT 1 AS id; CREATE TABLE partly.salaries (n numeric(8,2));
            CREATE USER clerk PASSWORD '{PASSWORD}'; GRANT USAGE ON SCHEMA partly TO clerk; GRANT SELECT ON partly.orders TO clerk""")
        self.rows(f"CREATE SERVER limited {SERVER}", f"CREATE USER MAPPING FOR CURRENT_USER SERVER limited OPTIONS (user 'clerk', password '{PASSWORD}')",
                  "CREATE SCHEMA partly", "IMPORT FOREIGN SCHEMA partly FROM SERVER limited INTO partly")
        self.addCleanup(self.rows, "DROP SERVER limited CASCADE")
        self.assertEqual(self.rows("TABLE partly.orders"), ["1"])
        self.assert_as_at_source("SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'partly.salaries'::regclass AND attnum > 0")
        self.assertIn("permission denied", self.error("TABLE partly.salaries"))

    @pytest.mark.ci
    def test_statements_and_catalogs_answer_as_postgres_fdw_does(self):
        self.source.query("CREATE DATABASE oracle")
        self.source.query(f"""CREATE SCHEMA far; CREATE TABLE far.a (id int PRIMARY KEY, "Odd name" varchar(5)); INSERT INTO far.a VALUES (1, 'x'), (2, NULL);
            CREATE VIEW far.b AS SELECT id * 1.5 AS n FROM far.a; CREATE TABLE far.c (k int) PARTITION BY LIST (k);
            CREATE TABLE far.c1 PARTITION OF far.c DEFAULT; CREATE ROLE "{ADMIN}" SUPERUSER; CREATE ROLE ann; CREATE ROLE bob""")
        oracle = self.enterContext(psycopg.connect(host=SOURCE, user="admin", dbname="oracle", autocommit=True))
        oracle.execute(f"""SET SESSION AUTHORIZATION "{ADMIN}"; CREATE EXTENSION postgres_fdw; GRANT CREATE ON SCHEMA public TO PUBLIC""")
        sessions = {user: self.connect(user) for user in (ADMIN, "ann", "bob")}
        mappings = "SELECT usename::text, umoptions FROM pg_user_mappings WHERE srvname = 's' ORDER BY 1"
        script = f"""
            CREATE EXTENSION postgres_fdw
            CREATE EXTENSION IF NOT EXISTS postgres_fdw
            CREATE SERVER s FOREIGN DATA WRAPPER nothing
            ann: CREATE SERVER s {SERVER}
            CREATE SERVER s TYPE 't' VERSION '15' {SERVER}
            CREATE SERVER s {SERVER}
            CREATE SERVER IF NOT EXISTS s {SERVER}
            ALTER SERVER s OPTIONS (ADD port '5432', SET dbname 'postgres', fetch_size '10')
            ALTER SERVER s OPTIONS (port '5432')
            ALTER SERVER s OPTIONS (DROP sslmode)
            ALTER SERVER s OPTIONS (password 'x')
            ALTER SERVER s VERSION '16' OPTIONS (DROP fetch_size)
            ann: ALTER SERVER s VERSION '17'
            ann: SELECT srvtype, srvversion, srvoptions, srvacl::text, fdwname::text FROM pg_foreign_server JOIN pg_foreign_data_wrapper w ON w.oid = srvfdw WHERE srvname = 's'
            CREATE SCHEMA near
            IMPORT FOREIGN SCHEMA far FROM SERVER s INTO near
            CREATE USER MAPPING FOR CURRENT_USER SERVER s OPTIONS (host 'x')
            CREATE USER MAPPING FOR CURRENT_USER SERVER s {LOGIN}
            CREATE USER MAPPING FOR CURRENT_USER SERVER s
            IMPORT FOREIGN SCHEMA nowhere FROM SERVER s INTO near
            IMPORT FOREIGN SCHEMA far FROM SERVER s INTO nowhere
            IMPORT FOREIGN SCHEMA far EXCEPT (b) FROM SERVER s INTO near
            IMPORT FOREIGN SCHEMA far FROM SERVER s INTO near
            IMPORT FOREIGN SCHEMA far LIMIT TO (b, c1, missing) FROM SERVER s INTO near
            SELECT relname::text, relkind::text, ftoptions FROM pg_foreign_table JOIN pg_class c ON c.oid = ftrelid JOIN pg_foreign_server s ON s.oid = ftserver WHERE srvname = 's' ORDER BY 1
            SELECT attname::text, format_type(atttypid, atttypmod), attfdwoptions FROM pg_attribute WHERE attrelid = 'near.a'::regclass AND attnum > 0 ORDER BY attnum
            SELECT foreign_table_name::text, foreign_server_name::text FROM information_schema.foreign_tables WHERE foreign_table_schema = 'near' ORDER BY 1
            SELECT * FROM near.a, near.b ORDER BY 1, 3
            CREATE FOREIGN TABLE renamed (k bigint OPTIONS (column_name 'id') NOT NULL, t int OPTIONS (column_name 'Odd name')) SERVER s OPTIONS (schema_name 'far', table_name 'a')
            SELECT k FROM renamed ORDER BY 1
            SELECT t FROM renamed
            CREATE FOREIGN TABLE bad (a int) SERVER s OPTIONS (colour 'red')
            CREATE FOREIGN TABLE bad (a int) SERVER nothing
            ann: CREATE FOREIGN TABLE bad (a int) SERVER s
            ann: CREATE USER MAPPING FOR ann SERVER s {LOGIN}
            ann: SELECT k FROM renamed
            GRANT SELECT ON renamed TO ann
            ann: SELECT k FROM renamed
            GRANT SELECT ON FOREIGN SERVER s TO ann
            GRANT USAGE ON FOREIGN SERVER s TO ann
            SELECT has_server_privilege('ann', 's', 'USAGE'), has_server_privilege('bob', 's', 'USAGE'), srvacl::text FROM pg_foreign_server WHERE srvname = 's'
            ann: CREATE USER MAPPING FOR bob SERVER s {LOGIN}
            ann: CREATE USER MAPPING FOR ann SERVER s OPTIONS (user 'admin')
            ann: SELECT k FROM renamed
            ann: ALTER USER MAPPING FOR ann SERVER s OPTIONS (password 'unasked')
            ann: SELECT k FROM renamed
            ann: ALTER USER MAPPING FOR ann SERVER s OPTIONS (password_required 'false')
            ALTER USER MAPPING FOR ann SERVER s OPTIONS (password_required 'false')
            ann: SELECT k FROM renamed ORDER BY 1
            ann: INSERT INTO renamed VALUES (9)
            CREATE VIEW opened AS SELECT k FROM renamed WHERE k = 2
            GRANT SELECT ON opened TO bob
            bob: SELECT * FROM opened
            CREATE USER MAPPING FOR PUBLIC SERVER s {LOGIN}
            bob: SELECT k FROM renamed
            {mappings}
            ann: {mappings}
            bob: {mappings}
            bob: DROP USER MAPPING FOR ann SERVER s
            DROP USER MAPPING FOR bob SERVER s
            DROP USER MAPPING IF EXISTS FOR bob SERVER nothing
            ann: DROP USER MAPPING FOR USER SERVER s
            ann: SELECT count(*) FROM renamed
            BEGIN; CREATE SERVER undone {SERVER}; CREATE USER MAPPING FOR PUBLIC SERVER undone; ROLLBACK
            BEGIN; CREATE SERVER kept {SERVER}; SAVEPOINT p; DROP SERVER kept; ROLLBACK TO p; COMMIT
            GRANT USAGE ON FOREIGN DATA WRAPPER postgres_fdw TO bob
            bob: CREATE SERVER bobs {SERVER}
            bob: ALTER SERVER bobs OWNER TO ann
            ALTER SERVER kept OWNER TO ann
            ALTER SERVER s RENAME TO kept
            ALTER SERVER s RENAME TO t
            SELECT srvname::text, rolname::text FROM pg_foreign_server JOIN pg_roles r ON r.oid = srvowner WHERE srvname IN ('undone', 'kept', 'bobs', 's', 't') ORDER BY 1
            ALTER SERVER t OPTIONS (updatable 'false')
            INSERT INTO near.a VALUES (3, 'y')
            SELECT count(*) FROM near.a
            DROP EXTENSION postgres_fdw
            ann: DROP SERVER t CASCADE
            DROP SERVER t
            DROP SERVER t, kept, bobs CASCADE
            DROP SERVER t
            DROP SERVER IF EXISTS t
            SELECT * FROM opened
            DROP SCHEMA near"""

        def answer(connection, statement):
            try:
                cursor = connection.execute(statement.encode())
                return cursor.fetchall() if cursor.description else cursor.statusmessage
            except psycopg.Error as error:
                return error.sqlstate

        for line in script.strip().splitlines():
            user, statement = re.fullmatch(r"\s*(?:(ann|bob): )?(.*)", line).groups(ADMIN)
            oracle.execute(f'SET SESSION AUTHORIZATION "{user}"')
            with self.subTest(line.strip()):
                self.assertEqual(answer(sessions[user], statement), answer(oracle, statement))

    @pytest.mark.ci
    def test_values_of_every_type_go_both_ways_whatever_the_settings(self):
        columns = ", ".join(f"c{i} {kind}" for i, kind in enumerate(VALUES))
        self.link(f"""CREATE TABLE typed (id int, {columns}); CREATE TABLE typed_back (LIKE typed);
            INSERT INTO typed VALUES (1, {", ".join(f"'{value}'" for value in VALUES.values())}); INSERT INTO typed VALUES (2)""", "typed", "typed_back")
        self.assert_as_at_source("SELECT * FROM typed ORDER BY id")
        self.assertIn("does not fit", self.error("INSERT INTO typed_back TABLE typed"))
        columns = columns.replace("numeric,", "numeric(38,25),").replace("numeric[]", "numeric(3,2)[]").replace("inet", "text")
        self.rows("DROP FOREIGN TABLE typed_back", f"CREATE FOREIGN TABLE typed_back (id int, {columns}) SERVER pg")
        # One column of another type makes all values come as text.
        self.rows(f"CREATE FOREIGN TABLE as_text (id bigint, {columns}) SERVER pg OPTIONS (table_name 'typed')")
        self.source.query("ALTER ROLE writer SET array_nulls = off")
        self.assertEqual(self.rows("SELECT * FROM as_text ORDER BY id"), self.rows("SELECT * FROM typed ORDER BY id"))
        self.rows("SET DateStyle = 'SQL, DMY'", "SET IntervalStyle = sql_standard", "SET extra_float_digits = -5", "SET bytea_output = escape",
                  "SET TIME ZONE 'Asia/Kolkata'", "INSERT INTO typed_back SELECT * FROM as_text")
        self.assertEqual(self.source.query("SELECT * FROM typed_back ORDER BY id"), self.source.query("SELECT * FROM typed ORDER BY id"))
        self.assertIn("does not fit", self.error("CREATE TABLE copied AS SELECT * FROM typed"))

    def test_only_the_needed_columns_are_read(self):
        self.link("CREATE VIEW partly AS SELECT i AS id, 1 / (i - 2) AS fails, i * 2 AS twice FROM generate_series(1, 3) i", "partly")
        self.assert_as_at_source("SELECT twice, id FROM partly WHERE id > 1 ORDER BY 1")
        self.assert_as_at_source("SELECT count(*) FROM partly")
        self.assertIn("division by zero", self.error("SELECT * FROM partly"))
        self.assertIn("Foreign Scan", "".join(self.rows("EXPLAIN SELECT id FROM partly")))

    def test_a_statement_has_one_snapshot_of_a_server(self):
        self.link("""CREATE TABLE debit AS SELECT i AS id, 0 AS amount, repeat('x', 100) AS filler FROM generate_series(1, 40000) i;
            CREATE TABLE credit AS TABLE debit; CREATE INDEX ON debit (id); CREATE INDEX ON credit (id)""", "debit", "credit")
        stop = threading.Event()

        def transfer():
            with psycopg.connect(self.source.connection, autocommit=True) as connection:
                while not stop.wait(0.002):
                    connection.execute("UPDATE debit SET amount = amount + 1 WHERE id = 7; UPDATE credit SET amount = amount - 1 WHERE id = 7")

        mover = threading.Thread(target=transfer)
        mover.start()
        self.addCleanup(mover.join)
        self.addCleanup(stop.set)
        wait_until(lambda: self.source.query("SELECT 1 FROM debit WHERE id = 7 AND amount > 0"), "the first transfer")
        for query in ("SELECT sum(amount), count(filler) / 2 FROM (TABLE debit UNION ALL TABLE credit) AS both_sides",
                      "SELECT sum(d.amount + c.amount), count(*) FROM debit d JOIN credit c USING (id, filler) JOIN debit e USING (id, filler)",
                      "SELECT (SELECT sum(amount) FROM debit WHERE filler <> '') + sum(amount), count(filler) FROM credit",
                      ("SELECT sum(d.amount + c.amount), count(*) FROM (TABLE debit LIMIT 10) AS few, debit d JOIN credit c USING (id, filler) "
                       "WHERE few.id = 1 AND few.filler = d.filler")):
            self.assertEqual(self.rows(query, "SET tusk.mode = batch", query), ["0|40000"] * 2)
        self.rows("CREATE TABLE sides (LIKE debit)", "INSERT INTO sides TABLE debit UNION ALL TABLE credit")
        self.assertEqual(self.rows("SELECT sum(amount), count(*) FROM sides"), ["0|80000"])

    def test_a_query_that_ends_early_leaves_no_connection(self):
        self.link("CREATE VIEW endless AS SELECT generate_series(1, 1000000000000) AS n; CREATE VIEW slow AS SELECT pg_sleep(3)::text AS s", "endless", "slow")
        session = self.connect()
        self.assertEqual(session.execute("SELECT * FROM endless LIMIT 2").fetchall(), [(1,), (2,)])
        self.await_no_sessions()
        with session.transaction(), session.cursor("rows") as cursor:
            cursor.execute("SELECT * FROM endless")
            self.assertEqual(cursor.fetchmany(2), [(1,), (2,)])
            self.assertEqual(session.execute("SELECT * FROM endless LIMIT %s", [1]).fetchall(), [(1,)])
            self.assertEqual(cursor.fetchmany(1), [(3,)])
        session.execute("SET statement_timeout = 500")
        for table in ("slow", "endless"):
            self.assertRaises(psycopg.errors.QueryCanceled, session.execute, f"SELECT count(*) FROM {table}")
        self.await_no_sessions()

    def test_a_cut_connection_imports_nothing(self):
        self.link("""CREATE FUNCTION hang_up(i int) RETURNS boolean SECURITY DEFINER RETURN i = 300000 AND pg_terminate_backend(pg_backend_pid());
            CREATE VIEW cut AS SELECT i FROM generate_series(1, 400000) i WHERE i <> 300000 OR NOT hang_up(i)""", "cut")
        self.assertRegex(self.error("CREATE TABLE uncut (i int)", "INSERT INTO uncut TABLE cut"), "08006|HV000")
        self.assertEqual(self.rows("SELECT count(*) FROM uncut"), ["0"])

    @pytest.mark.ci
    def test_an_insert_is_all_or_nothing(self):
        self.link("CREATE TABLE target (id int PRIMARY KEY, note text NOT NULL DEFAULT 'none'); INSERT INTO target VALUES (25000)", "target")
        for statements, refusal in (
                (["INSERT INTO target SELECT i, 'new' FROM generate_series(1, 30000) i"], "duplicate key"),
                (["INSERT INTO target SELECT i, nullif(i, 5)::text FROM generate_series(1, 300000) i"], "NULL|null"),
                (["INSERT INTO target SELECT i, 1 / (i - 20000) FROM generate_series(1, 20000) i"], "division by zero"),
                (["BEGIN", "INSERT INTO target VALUES (1, 'a')"], "25001"), (["INSERT INTO target VALUES (1, 'a'); SELECT 1"], "25001"),
                (["SET default_transaction_read_only = on", "INSERT INTO target VALUES (1, 'a')"], "25006"),
                (["INSERT INTO target VALUES (1, 'a') RETURNING id"], "0A000.*RETURNING"),
                (["INSERT INTO target VALUES (1, 'a') ON CONFLICT DO NOTHING"], "0A000.*ON CONFLICT"),
                (["WITH w AS (INSERT INTO target VALUES (1, 'a')) SELECT 1"], "0A000.*WITH"),
                (["UPDATE target SET id = 1"], "0A000.*foreign table"), (["DELETE FROM target"], "0A000.*foreign table"),
                (["TRUNCATE target"], "0A000.*foreign table"), (["COPY target FROM STDIN"], "0A000.*foreign table"),
                (["CREATE MATERIALIZED VIEW m WITH (refresh = 'continuous') AS TABLE target"], "another database")):
            with self.subTest(statements):
                self.assertRegex(self.error(*statements), refusal)
        self.assertEqual(self.source.query("TABLE target"), ["25000|none"])
        session = self.connect()
        self.assertEqual(session.execute("INSERT INTO target (note, id) VALUES (%s, %s)", ["a", 1]).rowcount, 1)
        self.assertEqual(session.execute("INSERT INTO target (id) SELECT id + 1 FROM target").rowcount, 2)
        self.assertEqual(session.execute("INSERT INTO target SELECT * FROM target WHERE false").rowcount, 0)
        self.assertEqual(self.source.query("SELECT * FROM target ORDER BY 1"), ["1|a", "2|none", "25000|none", "25001|none"])

    @pytest.mark.ci
    def test_a_server_outside_the_list_is_refused_before_any_connection(self):
        listener = self.enterContext(socket.create_server((UNLISTED, 5432)))
        listener.setblocking(False)
        for options in (f"host '{UNLISTED}'", f"host '{SOURCE}', port '5433'", f"host '{SOURCE},{UNLISTED}'", f"host '{SOURCE}', hostaddr '{UNLISTED}'",
                        f"host '{self.cluster.scratch}'", "dbname 'postgres'",
                        *(f"host '{SOURCE}', {name} '{self.cluster.scratch}/.pgpass'" for name in ("passfile", "sslcert", "sslkey", "sslrootcert", "service"))):
            with self.subTest(options):
                self.assertRegex(self.error(f"CREATE SERVER outside FOREIGN DATA WRAPPER postgres_fdw OPTIONS ({options})"), "42501|22023")
        self.assertIn("sql.allowed_databases", self.error(f"ALTER SERVER pg OPTIONS (SET host '{UNLISTED}')"))
        self.assertIn("allowed", self.error(f"CREATE SUBSCRIPTION outside CONNECTION 'host={UNLISTED}' PUBLICATION p"))
        self.assertIn("does not exist", self.error(
            f"CREATE SERVER nested FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '{SOURCE}', dbname 'host={UNLISTED}')",
            f"CREATE USER MAPPING FOR PUBLIC SERVER nested {LOGIN}", "IMPORT FOREIGN SCHEMA public FROM SERVER nested INTO public"))
        self.assertRaises(BlockingIOError, listener.accept)

    def test_no_host_is_allowed_by_default(self):
        with LocalCluster(nodes=1) as cluster:
            cluster.sql(ADMIN, "CREATE EXTENSION postgres_fdw")
            for statement in (f"CREATE SERVER pg {SERVER}", f"CREATE SUBSCRIPTION s CONNECTION '{self.source.connection}' PUBLICATION p"):
                self.assertRegex(cluster.psql(ADMIN, statement).stderr, "42501.*not among the allowed hosts")
            self.assertEqual(cluster.sql(ADMIN, "TABLE pg_subscription"), "")

    def test_the_gateways_own_password_is_not_used(self):
        self.assertIn("password authentication failed", self.error(
            f"CREATE SERVER bare {SERVER}", "CREATE USER MAPPING FOR PUBLIC SERVER bare OPTIONS (user 'writer')",
            "IMPORT FOREIGN SCHEMA public FROM SERVER bare INTO public"))

    @pytest.mark.ci
    def test_passwords_are_shown_nowhere(self):
        session = self.connect()
        texts = []
        for statement in (f"CREATE USER MAPPING FOR carl SERVER pg {LOGIN}", f"alter /* x */ user mapping for carl server pg options (set password $${PASSWORD}$$)",
                          f"CREATE USER MAPPING FOR dora SERVER pg OPTIONS (user 'writer' '{PASSWORD}')",
                          f"CREATE SUBSCRIPTION s CONNECTION 'host={SOURCE} password={PASSWORD} PUBLICATION p",
                          f"CREATE SUBSCRIPTION s CONNECTION 'host={SOURCE} user=nobody password={PASSWORD}' PUBLICATION p"):
            try:
                session.execute(statement.encode(), prepare=True)
            except psycopg.Error as error:
                texts += [error.diag.message_primary, error.diag.message_detail or "", error.diag.message_hint or ""]
            texts += self.rows("SELECT query FROM pg_stat_activity")
        self.assertIn("CREATE USER MAPPING FOR carl SERVER pg OPTIONS <hidden>", texts)
        with urllib.request.urlopen(f"http://{self.cluster.setting('sql.http_address')}/status.json") as page:
            texts.append(page.read().decode())
        self.assertIn("USER MAPPING", texts[-1])
        texts += [log.read_text(errors="replace") for log in self.cluster.directory.rglob("logs/**/*.log")]
        texts += self.rows("TABLE pg_user_mappings", "TABLE pg_user_mapping", "TABLE pg_foreign_server", user="eve")
        self.assertEqual([text for text in texts if PASSWORD in text], [])
        stored = "/user/tusk/warehouse/.databases/catalog.json"
        self.assertIn(PASSWORD, self.cluster.tusk("dfs", "-cat", stored))
        self.assertRegex(self.cluster.refused("dfs", "-cat", stored, user="eve"), "(?i)permission denied")

    def test_a_copied_definition_needs_usage_on_the_server(self):
        self.source.query("CREATE TABLE guarded AS SELECT 1 AS a")
        self.rows(f"CREATE SERVER shared {SERVER}", f"CREATE USER MAPPING FOR PUBLIC SERVER shared {LOGIN}", "CREATE FOREIGN TABLE guarded (a int) SERVER shared",
                  "GRANT SELECT ON guarded TO eve")
        self.assertEqual(self.rows("TABLE guarded", user="eve"), ["1"])
        self.cluster.tusk("dfs", "-mkdir", "/user/tusk/warehouse/eves", user="eve")
        self.cluster.tusk("dfs", "-cp", "/user/tusk/warehouse/public/guarded", "/user/tusk/warehouse/eves/guarded", user="eve")
        self.assertIn("permission denied for foreign server shared", self.error("TABLE eves.guarded", user="eve"))

    def test_concurrent_definitions_are_all_kept_or_refused(self):
        first, second = self.connect(), self.connect()
        first.execute(f"BEGIN; CREATE SERVER race1 {SERVER}; CREATE FOREIGN TABLE raced (a int) SERVER race1".encode())
        second.execute(f"CREATE SERVER race2 {SERVER}".encode())
        self.assertRaises(psycopg.errors.SerializationFailure, first.execute, "COMMIT")
        self.assertEqual(self.rows("SELECT srvname FROM pg_foreign_server WHERE srvname LIKE 'race%'", "SELECT to_regclass('raced') IS NULL"), ["race2", "t"])

    def test_pg_dump_has_the_definitions(self):
        self.link("CREATE TABLE dumped (a numeric(5,2))", "dumped")
        host, port = self.cluster.sql_address()
        dump = subprocess.run(["pg_dump", "-s", "-h", host, "-p", str(port), "-U", ADMIN, "tusk"], check=True, stdout=subprocess.PIPE, text=True).stdout
        for part in ("CREATE EXTENSION IF NOT EXISTS postgres_fdw", "CREATE SERVER pg FOREIGN DATA WRAPPER postgres_fdw", f"CREATE USER MAPPING FOR {ADMIN} SERVER pg",
                     "CREATE FOREIGN TABLE public.dumped (\n    a numeric(5,2)\n)\nSERVER pg"):
            self.assertIn(part, dump)
        self.assertNotIn("CREATE FOREIGN DATA WRAPPER", dump)

    @pytest.mark.ci
    def test_conditions_are_applied_at_the_source_with_the_same_answers(self):
        self.link("""CREATE TABLE asked AS SELECT i AS id, (i / 4.0)::numeric(9,2) AS price, date '2026-01-01' + i AS day, to_timestamp(i * 3600) AS at,
            md5(i::text)::uuid AS tag, 'n' || i AS name FROM generate_series(0, 99) i; CREATE VIEW divided AS SELECT *, 1 / id AS guard FROM asked;
            CREATE MATERIALIZED VIEW unfilled AS TABLE asked WITH NO DATA""", "asked", "divided", "unfilled")
        # The source fails if it has to send the row 0.
        for condition in ("id = 7", "id IN (3, 9)", "5 < id AND id <= 8", "price BETWEEN 1 AND 2.25", "day >= '2026-04-01'", "at > '1970-01-05 03:00+02'",
                          "tag = 'c4ca4238a0b923820dcc509a6f75849b'", "name = 'n5'"):
            self.assert_as_at_source(f"SELECT id, guard FROM divided WHERE {condition} ORDER BY 1")
        for condition in "id < 2 OR name = 'n7'", "price < 0.251", "day < 'infinity'", "name > 'n90'", "id IN (1, NULL)", "id NOT IN (1, 2)", "day > '0044-03-15 BC'":
            self.assert_as_at_source(f"SELECT sum(id) FROM asked WHERE {condition}")
        self.assert_as_at_source("WITH a AS NOT MATERIALIZED (TABLE asked) SELECT x.id, y.id, (SELECT count(*) FROM a) FROM a x LEFT JOIN a y ON y.id = 2 AND x.id = 1 WHERE x.id < 3 ORDER BY 1")

    def test_mariadb_is_read_and_written(self):
        mariadb = self.enterContext(MariadbServer(MARIADB))
        mariadb.query("""SET sql_mode = ''; CREATE TABLE item (id bigint unsigned PRIMARY KEY, Name varchar(5), day date, kind enum('a', 'b'), data blob);
            INSERT INTO item VALUES (18446744073709551615, 'ä\\t', '0000-00-00', 'b', x'00ff')""")
        self.rows("CREATE EXTENSION mysql_fdw", f"CREATE SERVER maria FOREIGN DATA WRAPPER mysql_fdw OPTIONS (host '{MARIADB}', port '3306')",
                  f"CREATE USER MAPPING FOR PUBLIC SERVER maria OPTIONS (username 'writer', password '{PASSWORD}')", "CREATE SCHEMA shop",
                  "IMPORT FOREIGN SCHEMA shop FROM SERVER maria INTO shop", "CREATE FOREIGN TABLE item (id numeric, name text) SERVER maria OPTIONS (dbname 'shop')")
        done = self.cluster.psql(ADMIN, "TABLE shop.item")
        self.assertEqual(done.stdout, "18446744073709551615|ä\t||b|\\x00ff\n")
        self.assertIn("0000-00-00", done.stderr)
        self.assertEqual(self.rows("CREATE FOREIGN TABLE days (day text) SERVER maria OPTIONS (dbname 'shop', table_name 'item')", "TABLE days"), ["0000-00-00"])
        self.assertIn("Duplicate", self.error("INSERT INTO item SELECT i % 20000, 'x' FROM generate_series(1, 30000) i"))
        self.assertIn('"Name"', self.error("INSERT INTO item VALUES (1, 'fits'), (2, 'too long')"))
        self.rows("INSERT INTO shop.item SELECT 1, \"Name\", '2026-01-02', kind, data FROM shop.item")
        self.assertEqual(mariadb.query("SELECT id, hex(name), day, kind, hex(data) FROM item ORDER BY id"),
                         ["1|C3A409|2026-01-02|b|00FF", "18446744073709551615|C3A409|0000-00-00|b|00FF"])
        mariadb.query("""CREATE TABLE report (id int, at timestamp(1) NULL, made datetime DEFAULT now()); INSERT INTO report (id, at) VALUES (1, '2026-01-02 09:00:00.5');
            CREATE VIEW recent AS SELECT id, at FROM report WHERE made BETWEEN now() - INTERVAL 1 HOUR AND now()""")
        self.rows("IMPORT FOREIGN SCHEMA shop LIMIT TO (report, recent) FROM SERVER maria INTO shop", "INSERT INTO shop.report (id, at) SELECT 2, at FROM shop.recent WHERE id = 1")
        self.assertEqual(mariadb.query("SELECT at FROM recent"), ["2026-01-02 09:00:00.5"] * 2)
        self.assertEqual(self.rows("SELECT at FROM shop.recent"), ["2026-01-02 00:00:00.5+00"] * 2)

    def test_odbc_reaches_only_listed_data_sources(self):
        self.source.query("CREATE SCHEMA far_odbc; CREATE TABLE far_odbc.priced AS SELECT 1 AS id, 1.50::numeric(10,2) AS price, 'ä'::text AS name")
        self.rows("CREATE EXTENSION odbc_fdw")
        for options in ("dsn 'other'", f"dsn 'listed', servername '{UNLISTED}'", "driver 'PostgreSQL Unicode'"):
            self.assertRegex(self.error(f"CREATE SERVER odbc FOREIGN DATA WRAPPER odbc_fdw OPTIONS ({options})"), "42501|22023")
        self.rows("CREATE SERVER odbc FOREIGN DATA WRAPPER odbc_fdw OPTIONS (dsn 'listed')", f"CREATE USER MAPPING FOR PUBLIC SERVER odbc {LOGIN}",
                  "CREATE SCHEMA far_odbc", "IMPORT FOREIGN SCHEMA far_odbc FROM SERVER odbc INTO far_odbc",
                  "INSERT INTO far_odbc.priced SELECT 2, price * 2, NULL FROM far_odbc.priced")
        self.assertIn("HV00Q", self.error("IMPORT FOREIGN SCHEMA nowhere FROM SERVER odbc INTO far_odbc"))
        self.assertEqual(self.source.query("TABLE far_odbc.priced"), ["1|1.50|ä", "2|3.00|"])
        self.assert_as_at_source("TABLE far_odbc.priced")

    def test_a_subscription_and_its_slot_come_and_go_together(self):
        self.source.query("CREATE TABLE followed (id int PRIMARY KEY); INSERT INTO followed VALUES (1); CREATE PUBLICATION pub FOR TABLE followed")
        create = f"CREATE SUBSCRIPTION sub CONNECTION '{self.source.connection}' PUBLICATION pub"
        # The first copy has a temporary slot of its own for a moment.
        slots = "SELECT slot_name FROM pg_replication_slots WHERE NOT temporary"
        self.assertIn("must be superuser", self.error(create, user="ann"))
        self.assertIn("25001", self.error("BEGIN", create))
        self.assertIn("colour", self.error(f"{create} WITH (colour = red)"))
        self.rows(create)
        self.assertIn("42710", self.error(create))
        self.assertEqual(self.rows("SELECT subslotname FROM pg_subscription"), self.source.query(slots))
        wait_until(lambda: self.rows("SELECT srrelid::regclass, srsubstate FROM pg_subscription_rel") == ["followed|r"], "the first copy")
        self.assertEqual(self.rows("SELECT subname, subenabled, subpublications, subconninfo IS NULL FROM pg_subscription",
                                   "SELECT tablename, state FROM pg_stat_subscription_tables", user="ann"), ["sub|t|{pub}|t", "followed|ready"])
        for statement in ("ALTER SUBSCRIPTION sub DISABLE", "ALTER SUBSCRIPTION sub OWNER TO ann", "DROP SUBSCRIPTION sub"):
            self.assertIn("must be owner", self.error(statement, user="ann"))
        self.assertIn("allowed", self.error(f"ALTER SUBSCRIPTION sub CONNECTION 'host={UNLISTED}'"))
        self.assertEqual(self.rows("BEGIN", "ALTER SUBSCRIPTION sub DISABLE", "ROLLBACK", "SELECT subenabled FROM pg_subscription",
                                   "ALTER SUBSCRIPTION sub DISABLE", "SELECT state, pid FROM pg_stat_subscription"), ["t", "disabled|"])
        self.source.query("INSERT INTO followed VALUES (2)")
        self.rows("ALTER SUBSCRIPTION sub RENAME TO renamed", "ALTER SUBSCRIPTION renamed ENABLE")
        wait_until(lambda: self.rows("SELECT count(*) FROM followed") == ["2"], "the change")
        self.source.query("ALTER ROLE writer NOLOGIN")
        try:
            self.assertIn("slot_name = NONE", self.error("DROP SUBSCRIPTION renamed"))
        finally:
            self.source.query("ALTER ROLE writer LOGIN")
        self.assertEqual(self.rows("SELECT subslotname FROM pg_subscription"), self.source.query(slots))
        self.assertEqual(self.rows("DROP SUBSCRIPTION renamed", "TABLE pg_stat_subscription", "SELECT count(*) FROM followed"), ["2"])
        self.assertEqual(self.source.query(slots), [])
