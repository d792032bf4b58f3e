"""TLS to the source databases. Whether a session is encrypted is the server's own answer."""
import getpass
import os
import shutil
import socket
import subprocess
import threading
import unittest

from free_subnet import free_subnet
from local_cluster import LocalCluster
from mariadb_server import IS_MYSQL, MariadbServer
from postgres_server import NOBODY, PASSWORD, PostgresServer
from waiting import wait_until

DATABASES = free_subnet()
POSTGRES, MARIADB, PLAIN_POSTGRES, PLAIN_MARIADB, RELAY = (f"{DATABASES}.{number}" for number in range(200, 205))
USER = getpass.getuser()


def certificate(folder, name, *flags):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", f"/CN={name}",
                    "-keyout", f"{name}.key", "-out", f"{name}.pem", *flags], cwd=folder, check=True, capture_output=True)
    return folder / f"{name}.pem"


class Tls(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = LocalCluster("--set", f"sql.allowed_databases={POSTGRES},{MARIADB},{PLAIN_POSTGRES},{PLAIN_MARIADB},{RELAY}", nodes=1)
        home = cls.cluster.scratch
        cls.authority, cls.stranger = certificate(home, "authority"), certificate(home, "stranger")
        signed = ("-CA", "authority.pem", "-CAkey", "authority.key", "-addext", "basicConstraints=CA:FALSE")
        server = certificate(home, "server", *signed, "-addext", f"subjectAltName=IP:{POSTGRES},IP:{MARIADB}")
        cls.client = certificate(home, "writer", *signed)
        (home / ".postgresql").mkdir()
        shutil.copy(cls.authority, home / ".postgresql/root.crt")
        cls.cluster.env = {"HOME": str(home), "SSL_CERT_FILE": str(cls.authority)}
        cls.enterClassContext(cls.cluster)
        cls.cluster.env = {}

        cls.postgres = cls.enterClassContext(PostgresServer(POSTGRES))
        data = cls.postgres.root / "data"
        for source, name in ((server, "server.crt"), (server.with_suffix(".key"), "server.key"), (cls.authority, "root.crt")):
            shutil.copy(source, data / name)
            if os.geteuid() == 0:
                os.chown(data / name, NOBODY, NOBODY)
        (data / "postgresql.auto.conf").write_text("ssl = on\nssl_ca_file = 'root.crt'\n")
        cls.postgres.crash()
        cls.postgres.start()
        cls.mariadb = cls.enterClassContext(
            MariadbServer(MARIADB, f"--ssl-cert={server}", f"--ssl-key={server.with_suffix('.key')}", f"--ssl-ca={cls.authority}"))
        cls.plain = {cls.postgres: cls.enterClassContext(PostgresServer(PLAIN_POSTGRES)),
                     cls.mariadb: cls.enterClassContext(MariadbServer(PLAIN_MARIADB, "--tls-version=" if IS_MYSQL else "--skip-ssl"))}

    def relay(self, server):
        """Serves the server's port at RELAY, which no certificate names. Returns what clients send there."""
        port, sent = 5432 if isinstance(server, PostgresServer) else 3306, bytearray()
        listener = self.enterContext(socket.create_server((RELAY, port)))
        self.addCleanup(listener.shutdown, socket.SHUT_RDWR)

        def pump(source, target, record):
            try:
                while data := source.recv(65536):
                    record += data
                    target.sendall(data)
                target.shutdown(socket.SHUT_WR)
            except OSError:
                pass

        def serve():
            try:
                while True:
                    with listener.accept()[0] as near, socket.create_connection((server.host, port)) as far:
                        threading.Thread(target=pump, args=(far, near, bytearray()), daemon=True).start()
                        pump(near, far, sent)
            except OSError:
                pass

        threading.Thread(target=serve, daemon=True).start()
        return sent

    def session(self, server, parameters, host=None):
        """Returns `encrypted`, `plain` or the error."""
        query = ("SELECT version FROM pg_stat_ssl WHERE pid = pg_backend_pid()" if isinstance(server, PostgresServer) else "SHOW STATUS LIKE 'Ssl_version'")
        done = self.cluster.run("tusk", "sqoop", "eval", "--connect", f"{server.url.replace(server.host, host or server.host)}?{parameters}",
                                "--username", "writer", "--password", PASSWORD, "--query", query)
        return done.stderr if done.returncode else "encrypted" if "TLSv1" in done.stdout else "plain"

    def test_each_mode_encrypts_or_refuses(self):
        for server, plain in self.plain.items():
            with self.subTest(server.url):
                self.assertEqual([self.session(server, mode) for mode in ("", "sslmode=disable", "sslmode=require", "useSSL=true")],
                                 ["encrypted", "plain", "encrypted", "encrypted"])
                self.assertEqual(self.session(plain, ""), "plain")
                for mode in ("require", "verify-ca", "verify-full"):
                    self.assertRegex(self.session(plain, f"sslmode={mode}&sslrootcert={self.authority}"), "not (support|offer)")

    def test_a_server_without_tls_never_gets_the_password_in_clear_text(self):
        for plain in self.plain.values():
            sent = self.relay(plain)
            # MySQL asks for the password itself only at a user's first login.
            for mode, outcome in (("require", "not (support|offer)"), ("prefer", "^plain$")):
                with self.subTest(plain.url, mode=mode):
                    if isinstance(plain, MariadbServer):
                        plain.query("FLUSH PRIVILEGES")
                    result = self.session(plain, f"sslmode={mode}", RELAY)
                    self.assertNotIn(PASSWORD.encode(), sent)
                    self.assertRegex(result, outcome)
            self.assertIn(b"writer", sent)

    def test_the_authority_and_the_name_are_verified(self):
        for server in self.plain:
            with self.subTest(server.url):
                self.relay(server)
                for mode in ("verify-ca", "verify-full"):
                    self.assertEqual(self.session(server, f"sslmode={mode}&sslrootcert={self.authority}"), "encrypted")
                    self.assertIn("certificate", self.session(server, f"sslmode={mode}&sslrootcert={self.stranger}"))
                    self.assertIn("certificate", self.session(server, f"sslmode={mode}"))
                self.assertEqual(self.session(server, "sslmode=require", RELAY), "encrypted")
                self.assertIn("certificate", self.session(server, f"sslmode=verify-full&sslrootcert={self.authority}", RELAY))

    def test_a_client_certificate_is_presented(self):
        rules = self.postgres.root / "data/pg_hba.conf"
        self.addCleanup(self.postgres.query, "SELECT pg_reload_conf()")
        self.addCleanup(rules.write_text, rules.read_text())
        rules.write_text("host all admin 127.0.0.0/8 trust\nhostssl all all 127.0.0.0/8 cert\n")
        self.postgres.query("SELECT pg_reload_conf()")
        self.addCleanup(self.mariadb.query, "ALTER USER writer@'127.%' REQUIRE NONE")
        self.mariadb.query("ALTER USER writer@'127.%' REQUIRE X509")
        for server in self.plain:
            wait_until(lambda server=server: self.session(server, "sslmode=require") != "encrypted", "the new rule")
            self.assertEqual(self.session(server, f"sslmode=require&sslcert={self.client}&sslkey={self.client.with_suffix('.key')}"), "encrypted")

    def test_the_gateway_verifies_servers_and_subscriptions(self):
        self.postgres.query("GRANT pg_read_all_data TO writer; CREATE PUBLICATION shop FOR ALL TABLES")
        for server, wrapper, schema in ((self.postgres, "postgres_fdw", "public"), (self.mariadb, "mysql_fdw", "shop")):
            with self.subTest(wrapper):
                self.relay(server)
                server.query("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)")
                database = server.url.rsplit("/", 1)[1]
                self.cluster.sql(USER, f"CREATE EXTENSION {wrapper}",
                                 f"CREATE SERVER {wrapper} FOREIGN DATA WRAPPER {wrapper} OPTIONS (host '{server.host}', dbname '{database}', sslmode 'verify-full')",
                                 f"CREATE USER MAPPING FOR PUBLIC SERVER {wrapper} OPTIONS (user 'writer', password '{PASSWORD}')",
                                 f"CREATE FOREIGN TABLE {wrapper} (id int) SERVER {wrapper} OPTIONS (table_name 't')")
                self.assertEqual(self.cluster.sql(USER, f"TABLE {wrapper}"), "1")
                subscribe = (f"CREATE SUBSCRIPTION {wrapper} CONNECTION '{server.url.removeprefix('jdbc:')}?sslmode=verify-full&user=writer&password={PASSWORD}' "
                             "PUBLICATION shop")
                for host, error in ((RELAY, "certificate"), (self.plain[server].host, "not (support|offer)")):
                    self.assertRegex(self.cluster.psql(USER, f"ALTER SERVER {wrapper} OPTIONS (SET host '{host}')", f"TABLE {wrapper}").stderr, error)
                    self.assertRegex(self.cluster.psql(USER, subscribe.replace(server.host, host)).stderr, error)
                self.cluster.sql(USER, subscribe)
                for rows in ("1", "2"):
                    wait_until(lambda rows=rows, schema=schema: self.cluster.psql(USER, f"SELECT count(*) FROM {schema}.t").stdout.strip() == rows, "the rows")
                    if rows == "1":
                        server.query("INSERT INTO t VALUES (2)")
                if server is self.postgres:
                    self.assertEqual(server.query("SELECT DISTINCT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE usename = 'writer'"), ["t"])
                self.cluster.sql(USER, f"DROP SUBSCRIPTION {wrapper}")
