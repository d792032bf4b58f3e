"""ODBC with the drivers of MariaDB and SQLite, which describe and convert values differently from PostgreSQL's."""
import getpass
import sqlite3
import unittest
from contextlib import closing

from free_subnet import free_subnet
from local_cluster import LocalCluster
from mariadb_server import MariadbServer
from postgres_server import PASSWORD

USER = getpass.getuser()
# The driver delivers a long value in pieces, which end inside characters.
LONG = "aä€🐘" * 5000


class Odbc(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.mariadb = cls.enterClassContext(MariadbServer(f"{free_subnet()}.1"))
        cls.cluster = LocalCluster("--set", "sql.allowed_databases=odbc:lite,odbc:maria", nodes=1)
        sources, cls.file = cls.cluster.scratch / "odbc.ini", cls.cluster.scratch / "lite.db"
        sources.write_text(f"[lite]\nDriver=SQLite3\nDatabase={cls.file}\n[maria]\nDriver=MariaDB Unicode\nServer={cls.mariadb.host}\nDatabase=shop\n"
                           f"Port=3306\nUID=writer\nPWD={PASSWORD}\n")
        cls.cluster.env["ODBCINI"] = str(sources)
        cls.enterClassContext(cls.cluster)

    def sqlite(self, script):
        with closing(sqlite3.connect(self.file)) as connection:
            connection.executescript(script)

    def command(self, source, table):
        return "sqoop", "import", "--connect", f"odbc:{source}", "--table", table, "--hive-import"

    def imported(self, source, table, *flags):
        self.cluster.tusk(*self.command(source, table), *flags)
        return self.cluster.sql(USER, f"TABLE {table} ORDER BY 1").replace(LONG, "LONG").replace(LONG.encode().hex(), "LONG").splitlines()

    def test_values_of_mariadb(self):
        self.mariadb.query(f"""CREATE TABLE kinds (id int PRIMARY KEY, flag bit(1), u bigint unsigned, d decimal(30,10), f double, t mediumtext, b mediumblob,
            at datetime(6), day date, clock time(6));
            INSERT INTO kinds VALUES (1, 0, 18446744073709551615, -0.0000000001, 0.30000000000000004, '{LONG}', '{LONG}', '2026-01-02 03:04:05.000001',
            '2026-01-02', '23:59:59.5'), (2, 1, 0, 0, 0, '', '', NULL, NULL, NULL); INSERT INTO kinds (id) VALUES (3)""")
        self.assertEqual(self.imported("maria", "kinds"),
                         ["1|f|18446744073709551615|-0.0000000001|0.30000000000000004|LONG|\\xLONG|2026-01-02 03:04:05.000001|2026-01-02|23:59:59.5",
                          "2|t|0|0.0000000000|0||\\x|||", "3|||||||||"])

    def test_values_of_sqlite(self):
        self.sqlite(f"""CREATE TABLE lite (id integer PRIMARY KEY, flag boolean, n bigint, f double, t text, b blob);
            INSERT INTO lite VALUES (1, 0, 9223372036854775807, 0.25, '{LONG}', CAST('{LONG}' AS blob)), (2, 'false', 0, 0, '', x''), (3, 1, NULL, 'none', NULL, NULL)""")
        self.assertEqual(self.imported("lite", "lite"), ["1|f|9223372036854775807|0.25|LONG|\\xLONG", "2|f|0|0||\\x", "3|t||||"])

    def test_a_schema_is_imported_or_refused(self):
        self.sqlite("CREATE TABLE listed (n numeric(3,1)); INSERT INTO listed VALUES (1.5)")
        self.cluster.sql(USER, "CREATE EXTENSION odbc_fdw", "CREATE SCHEMA far")
        for source in ("lite", "maria"):
            self.cluster.sql(USER, f"CREATE SERVER {source} FOREIGN DATA WRAPPER odbc_fdw OPTIONS (dsn '{source}')", f"CREATE USER MAPPING FOR PUBLIC SERVER {source}")
            self.assertIn("HV000", self.cluster.psql(USER, f"IMPORT FOREIGN SCHEMA nowhere FROM SERVER {source} INTO far").stderr)
        self.assertEqual(self.cluster.sql(USER, "IMPORT FOREIGN SCHEMA main LIMIT TO (listed) FROM SERVER lite INTO far", "TABLE far.listed"), "1.5")

    def test_a_value_of_another_type_than_its_column_is_refused(self):
        for number, (kind, value) in enumerate((("boolean", "'maybe'"), ("integer", "1.5"), ("integer", "1099511627776"), ("date", "'soon'"))):
            with self.subTest(kind, value=value):
                self.sqlite(f"CREATE TABLE odd{number} (id integer PRIMARY KEY, v {kind}); INSERT INTO odd{number} VALUES (1, {value})")
                self.cluster.refused(*self.command("lite", f"odd{number}"))
                self.assertEqual(self.imported("lite", f"odd{number}", "--map-column-hive", "v=text"), ["1|" + value.strip("'")])
