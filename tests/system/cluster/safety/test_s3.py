"""distcp and backups with SeaweedFS as the S3 server, also behind a proxy that spoils its replies."""
import contextlib
import http.client
import http.server
import re
import threading
import unittest

import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster, seeded_random
from seaweedfs_server import S3_PORT, SECRET_KEY, SeaweedFs

pytestmark = pytest.mark.ci

ERROR = b"<Error><Code>InternalError</Code><Message>try again</Message></Error>"


class Proxy(http.server.BaseHTTPRequestHandler):
    """The server's `spoil` gets the request's line, and a function that forwards it. It returns the status, headers and body."""

    def answer(self):
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))

        def forward():
            with contextlib.closing(http.client.HTTPConnection(self.server.server_address[0], S3_PORT)) as server:
                server.request(self.command, self.path, sent, {name: value for name, value in self.headers.items() if name != "Expect"})
                reply = server.getresponse()
                return reply.status, {name: value for name, value in reply.getheaders() if name != "Transfer-Encoding"}, reply.read()

        status, headers, body = self.server.spoil(self.requestline, forward)
        self.send_response_only(status)
        for name, value in ({"Content-Length": str(len(body))} | headers | {"Connection": "close"}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    protocol_version = "HTTP/1.1"
    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = answer


class S3(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.host = f"{free_subnet()}.1"
        cls.s3 = cls.enterClassContext(SeaweedFs(cls.host))
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--no-console", nodes=1))
        cls.cluster.env |= cls.s3.env
        cls.files = {"empty": b"", "a-b/x": b"1", "a.b": b"2", "a/x": b"3", "a0": b"4", "a +%41&<é😀/ b+": b"5", "large": seeded_random("s3").randbytes(34 << 20)}
        for name, data in cls.files.items():
            (cls.cluster.scratch / "tree" / name).parent.mkdir(parents=True, exist_ok=True)
            (cls.cluster.scratch / "tree" / name).write_bytes(data)
        (cls.cluster.scratch / "tree/nothing").mkdir()
        cls.cluster.tusk("dfs", "-put", "tree", "/tree")

    def behind(self, spoil):
        proxy = self.enterContext(http.server.ThreadingHTTPServer((self.host, 0), Proxy))
        proxy.spoil = spoil
        threading.Thread(target=proxy.serve_forever).start()
        self.addCleanup(proxy.shutdown)
        return {"TUSK_S3_ENDPOINT": f"http://{self.host}:{proxy.server_port}"}

    def check_round_trip(self, name, **options):
        self.cluster.tusk("distcp", "/tree", f"s3://bucket/{name}", **options)
        for key, data in self.files.items():
            self.assertTrue(self.s3.read(f"{name}/{key}") == data, key)
        self.cluster.tusk("distcp", f"s3a://bucket/{name}", f"/{name}", **options)
        self.cluster.tusk("distcp", "--compare", "/tree", f"/{name}")

    def test_a_tree_comes_back_equal_and_an_update_copies_only_changes(self):
        self.check_round_trip("plain")
        self.assertIn("copied: 0 ", self.cluster.tusk("distcp", "-update", "/tree", "s3://bucket/plain"))
        self.s3.write("plain/a0", b"x")
        self.s3.write("plain/extra/deep/file", b"x")
        self.assertIn("copied: 2 ", self.cluster.tusk("distcp", "-update", "s3://bucket/plain", "/plain"))
        self.assertRegex(self.cluster.tusk("distcp", "-update", "-delete", "/tree", "s3://bucket/plain"), "copied: 1 .*deleted: 1")
        self.cluster.tusk("distcp", "--compare", "/tree", "s3://bucket/plain")

    def test_busy_servers_errors_in_a_200_and_broken_downloads_are_retried(self):
        seen = set()

        def spoil(line, forward):
            if line in seen:
                return forward()
            seen.add(line)
            if line.startswith("GET") and "/large" in line:
                status, headers, body = forward()
                return status, headers, body[:100_000]
            return 200 if line.startswith("POST") else 503, {}, ERROR

        self.check_round_trip("spoiled", env=self.behind(spoil))

    def test_a_wrong_listing_deletes_nothing(self):
        for name in "one", "two":
            self.s3.write(f"listed/{name}", b"x")
        self.cluster.tusk("distcp", "s3://bucket/listed", "/listed")
        for pattern, replacement, code in (b"</Contents>.*", b"</Contents>", 1), (b">false<", b">true<", 1), (b"<Contents>.*?</Contents>", b"", 0):
            def spoil(line, forward, pattern=pattern, replacement=replacement):
                return (200, {}, re.sub(pattern, replacement, forward()[2], count=1)) if "list-type" in line and "max-keys" not in line else forward()

            self.cluster.expect("tusk", "distcp", "-update", "-delete", "s3://bucket/listed", "/listed", env=self.behind(spoil), code=code)
            self.assertEqual(self.cluster.tusk("dfs", "-cat", "/listed/*"), "xx")

    def test_a_listing_has_all_its_pages(self):
        for number in range(1001):
            self.s3.write(f"many/{number}", b"")
        self.assertIn("copied: 1001 ", self.cluster.tusk("distcp", "s3://bucket/many", "/many"))

    def test_mistakes_are_named(self):
        self.assertIn("NoSuchBucket", self.cluster.refused("distcp", "s3://missing/x", "/x"))
        self.assertIn("-atomic", self.cluster.refused("distcp", "-atomic", "/tree", "s3://bucket/x"))
        self.assertNotIn("hidden", self.cluster.refused("distcp", "/tree", "s3a://key:hidden@bucket/x"))
        wrong = self.cluster.scratch / "wrong"
        wrong.write_text("aws_access_key_id=tusk\naws_secret_access_key=wrong")
        for mode, message in (0o644, "chmod 600"), (0o600, "403"):
            wrong.chmod(mode)
            self.assertIn(message, self.cluster.refused("--set", f"s3.credentials_file={wrong}", "distcp", "/tree", "s3://bucket/x"))

    def test_a_backup_restores_from_a_bucket_and_nothing_shows_the_key(self):
        for flags in [], ["--full"], []:
            self.cluster.tusk("backups", "create", "s3://bucket/backups", *flags)
        self.assertEqual(self.cluster.tusk("backups", "expire", "s3://bucket/backups", "--keep", "1").count("expired"), 2)
        self.assertEqual(len(self.cluster.tusk("backups", "list", "s3://bucket/backups").splitlines()), 1)
        self.cluster.tusk("backups", "verify", "s3://bucket/backups")
        self.cluster.tusk("backups", "restore", "s3://bucket/backups", "--path", "/tree", "--to", "/restored")
        self.cluster.tusk("distcp", "--compare", "-prbugpaxt", "/tree", "/restored")
        self.cluster.tusk("dfs", "-get", "/tmp", "staging")
        places = [self.cluster.directory / name for name in ("logs", "data/jobtracker", "data/node1/tasktracker")]
        self.cluster.expect("grep", "-rlF", SECRET_KEY, "staging", *places, code=1)
