"""Revoked tokens, the tokens of jobs, and certificates that are replaced while the cluster runs."""
import contextlib
import re
import socket
import ssl
import struct
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

import psycopg
import pytest
from local_cluster import BIN, LocalCluster
from secured_jobs import add_user, run_mapper, waiting_job
from waiting import wait_until

pytestmark = pytest.mark.ci

DAY = 24 * 3600
PAGES = {"namenode": "251:9870", "jobtracker": "252:50030", "coordinator": "253:50081", "sqlgateway": "254:5480", "ingest": "254:9061", "datanode": "1:9864",
         "tasktracker": "1:50060"}


class SecuredCluster(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--ingest", "--set", "dfs.local_reads=false", nodes=1))
        cls.files = cls.cluster.directory / "security"
        add_user(cls.cluster, "ann")

    def new_token(self):
        with tempfile.NamedTemporaryFile(dir=self.cluster.scratch, delete=False) as file:
            self.cluster.tusk("security", "token", "ann", "--file", file.name)
        return Path(file.name)

    def with_token(self, token):
        return {"TUSK_SECURITY_TOKEN_FILE": str(token), "PGPASSWORD": token.read_text().strip()}

    def http_status(self, token, daemon, path="/status.json"):
        """curl checks the daemon's address against the certificate."""
        return self.cluster.run("curl", "-so", "/dev/null", "-w", "%{http_code}", "--cacert", self.files / "authority.pem", "-u",
                                f"ann:{token.read_text().strip()}", f"https://{self.cluster.subnet}.{PAGES[daemon]}{path}").stdout

    def wait_until_refused_everywhere(self, token):
        wait_until(lambda: all(self.http_status(token, daemon) == "401" for daemon in PAGES), "every daemon refuses the token")

    def revoke(self, token):
        self.cluster.tusk("security", "revoke", "--file", token)
        self.wait_until_refused_everywhere(token)

    def interfaces_that_accept(self, token):
        with tempfile.NamedTemporaryFile("w", dir=self.cluster.scratch, suffix=".csv", delete=False) as rows:
            rows.write("n\n1\n")
        commands = {"dfs": ["dfs", "-cat", "in"], "jobs": ["job", "list"], "sql": ["sql", "-c", "SELECT 1"], "ingest": ["ingest", "load", "--again", "--state", f"{rows.name}.state", "loaded", rows.name]}
        accepted = {name for name, words in commands.items() if self.cluster.run("tusk", *words, env=self.with_token(token)).returncode == 0}
        accepted |= {f"page of {daemon}" for daemon in PAGES if self.http_status(token, daemon) == "200"}
        return accepted | ({"webhdfs"} if self.http_status(token, "namenode", "/webhdfs/v1/user/ann/in?op=GETFILESTATUS") == "200" else set())

    def test_a_revoked_token_fails_on_every_interface_and_after_a_crash_while_another_of_the_user_works(self):
        self.cluster.tusk("sql", "-c", "CREATE TABLE loaded (n bigint); GRANT ALL ON loaded TO ann")
        revoked, other = self.new_token(), self.new_token()
        everything = {"dfs", "jobs", "sql", "ingest", "webhdfs", *(f"page of {daemon}" for daemon in PAGES)}
        self.assertEqual(self.interfaces_that_accept(revoked), everything)
        self.revoke(revoked)
        self.assertEqual(self.interfaces_that_accept(revoked), set())
        self.assertIn("has been revoked", self.cluster.refused("dfs", "-ls", "/", env=self.with_token(revoked)))
        self.cluster.kill("all")
        self.cluster.restart("all")
        wait_until(lambda: all(self.http_status(other, daemon) == "200" for daemon in PAGES), "every daemon has the list")
        self.assertEqual(self.interfaces_that_accept(other), everything)
        self.assertEqual(self.interfaces_that_accept(revoked), set())

    def test_a_lost_token_is_found_in_the_list_and_revoked_by_its_id(self):
        token = self.new_token()
        token_id = token.read_text().rpartition(":")[0]
        self.assertRegex(self.cluster.tusk("security", "tokens"), rf"{token_id} +ann +\S+Z +valid\n")
        self.assertIn("for daemons", self.cluster.refused("security", "revoke", token_id, user="ann"))
        self.assertIn("name a token", self.cluster.refused("security", "revoke", "ann"))
        self.assertEqual(self.cluster.tusk("security", "revoke", token_id), f"revoked {token_id}\n")
        self.assertRegex(self.cluster.tusk("security", "tokens"), rf"{token_id} +ann +\S+Z +revoked\n")
        self.assertEqual(self.http_status(token, "namenode"), "401")

    def test_revocation_ends_a_block_transfer_and_an_sql_session_that_are_open(self):
        size, token = 64 << 20, self.new_token()
        self.cluster.tusk("dfs", "-put", "-", "large", user="ann", stdin="x" * size)
        pipes = {"env": self.cluster.environment() | self.with_token(token), "stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        with (subprocess.Popen([BIN / "tusk", "dfs", "-cat", "large"], **pipes) as reader,
              subprocess.Popen(["psql", "-XAt", "-h", f"{self.cluster.subnet}.254", "-U", "ann", "tusk"], bufsize=0, **pipes) as session):
            self.assertEqual(reader.stdout.read(1), b"x")
            session.stdin.write(b"SELECT 42;\n")
            self.assertEqual(session.stdout.readline(), b"42\n")
            self.revoke(token)
            self.assertLess(len(reader.communicate(timeout=120)[0]), size // 2)
            self.assertNotEqual(reader.returncode, 0)
            count = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'ann'"
            wait_until(lambda: self.cluster.tusk("sql", "-Atc", count) == "0\n", "the session has ended")
            self.assertIn(b"has been revoked", session.communicate(b"SELECT 43;\n", timeout=120)[1])

    def test_a_job_token_ends_with_its_job_and_stays_ended_without_the_jobtracker(self):
        token = self.cluster.scratch / "job.token"
        with waiting_job(self.cluster, "ann") as job:
            token.touch(0o600)
            token.write_text((job / "token").read_text())
            self.cluster.kill("jobtracker")
            self.cluster.restart("jobtracker")
            self.assertEqual(self.cluster.tusk("dfs", "-cat", "in", env=self.with_token(token)), "words of ann\n")
        self.wait_until_refused_everywhere(token)
        for daemon in ("jobtracker", "namenode"):
            self.cluster.kill(daemon)
        self.addCleanup(self.cluster.tusk, "cluster", "restart", "jobtracker")
        self.cluster.restart("namenode")
        self.assertIn("a job that has ended", self.cluster.refused("dfs", "-ls", "/", env=self.with_token(token)))

    def days_left(self, address, postgres=False):
        """Of the certificate that a new connection gets."""
        host, port = f"{self.cluster.subnet}.{address}".split(":")
        context = ssl.create_default_context(cafile=self.files / "authority.pem")
        context.set_alpn_protocols(["h2", "http/1.1"])
        with socket.create_connection((host, int(port)), timeout=60) as plain:
            if postgres:
                plain.sendall(struct.pack(">II", 8, 80877103))  # SSLRequest
                self.assertEqual(plain.recv(1), b"S")
            with context.wrap_socket(plain, server_hostname=host) as secured:
                return round((ssl.cert_time_to_seconds(secured.getpeercert()["notAfter"]) - time.time()) / DAY)

    def days_in_metrics(self, address, kind):
        text = self.cluster.output("curl", "-s", f"http://{self.cluster.subnet}.{address}/metrics")
        return round((float(re.search(rf'tusk_certificate_expiry_timestamp_seconds{{certificate="{kind}"}} (\S+)', text)[1]) - time.time()) / DAY)

    def test_a_renewed_certificate_is_served_without_a_restart_and_a_damaged_one_is_not(self):
        with waiting_job(self.cluster, "ann"):
            self.cluster.tusk("security", "renew", "--days", "10")
            for address in (*PAGES.values(), "251:8020", "1:9866", "1:13562"):
                self.assertEqual(self.days_left(address), 10, address)
            self.assertEqual(self.days_left("254:5432", postgres=True), 10)
            wait_until(lambda: self.days_left("254:9060") == 10, "gRPC has loaded the certificate")
        for address in PAGES.values():
            self.assertEqual((self.days_in_metrics(address, "daemon"), self.days_in_metrics(address, "authority")), (10, 3650), address)
        certificate = self.files / "daemon.pem"
        self.addCleanup(certificate.write_text, certificate.read_text())
        certificate.write_text("half a copy")
        self.assertEqual(self.days_left(PAGES["namenode"]), 10)
        wait_until(lambda: "the previous certificate stays in use" in self.cluster.log("namenode"), "the NameNode warns")
        # gRPC looks at its files once a second.
        certificate.write_text("")
        end = time.monotonic() + 3
        while time.monotonic() < end:
            self.assertEqual(self.days_left("254:9060"), 10)
            time.sleep(0.2)


class ClusterWithCertificatesAlone(unittest.TestCase):
    def test_a_task_gets_a_token_of_its_user_and_not_the_certificate_of_the_tasktracker(self):
        files = Path(self.enterContext(tempfile.TemporaryDirectory())) / "security"
        subprocess.run([BIN / "tusk", "security", "init", files], check=True, stdout=subprocess.DEVNULL)
        settings = {"certificate": "daemon.pem", "certificate_key": "daemon_key.pem", "authorities": "authority.pem"}
        cluster = self.enterContext(LocalCluster(*(f"--set=security.{name}={files / file}" for name, file in settings.items()), nodes=1))
        add_user(cluster, "bob")
        script = cluster.scratch / "show.sh"
        script.write_text(f"cat >/dev/null; {BIN}/tusk security show | head -n 1; cat {files}/daemon_key.pem 2>&1 | tail -c 18\n")
        self.assertEqual(run_mapper(cluster, "bob", "sh show.sh", script), "connections are secured; this process acts for bob\nPermission denied\n")


class SqlPasswords(unittest.TestCase):
    def test_a_revoked_user_cannot_log_in_and_loses_open_sessions(self):
        users = self.enterContext(tempfile.NamedTemporaryFile())
        for user in ("ann", "bob"):
            subprocess.run([BIN / "tusk", "sqlpassword", user], input=b"secret\n", stdout=users, check=True)
        flags = ("--secure", "--no-console", "--set", "sql.authentication=scram-sha-256", "--set", f"sql.users_file={users.name}")
        cluster = self.enterContext(LocalCluster(*flags, nodes=1))
        host, port = cluster.sql_address()

        def connect(user, password="secret"):
            return self.enterContext(contextlib.closing(psycopg.connect(host=host, port=port, dbname="tusk", user=user, password=password, autocommit=True)))

        def works(session):
            with contextlib.suppress(psycopg.Error):
                return session.execute("SELECT 1").fetchone() == (1,)
            return False

        ann, bob = connect("ann"), connect("bob")
        self.assertTrue(works(bob))
        cluster.tusk("security", "revoke", "--user", "bob")
        wait_until(lambda: not works(bob), "the end of the open session")
        self.assertRaisesRegex(psycopg.OperationalError, "revoked", connect, "bob")
        self.assertRaisesRegex(psycopg.OperationalError, "password authentication failed", connect, "bob", "wrong")
        self.assertTrue(works(ann) and works(connect("ann")))
