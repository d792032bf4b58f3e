"""distcp and backups with SeaweedFS and with another cluster's gateway as the S3 server, also behind a proxy that spoils its replies."""
import base64
import contextlib
import getpass
import hashlib
import http.client
import http.server
import re
import socket
import threading
import time
import unittest
import urllib.parse
from pathlib import Path

import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster, seeded_random
from s3_gateway import endpoint_of, s3_client
from seaweedfs_server import SECRET_KEY, SeaweedFs

pytestmark = pytest.mark.ci

ERROR = b"<Error><Code>InternalError</Code><Message>try again</Message></Error>"


def refusal(status, code):
    return status, {}, f"<Error><Code>{code}</Code><Message>refused</Message></Error>".encode()


class Proxy(http.server.BaseHTTPRequestHandler):
    """The server's `spoil` gets the request's line, and a function that forwards it. It returns the status, headers and body.

    Before that, the server's `rule` gets the whole request, and may return a refusal.
    """

    def answer(self):
        sent = self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        url = urllib.parse.urlsplit(self.path)
        self.key, self.query = urllib.parse.unquote(url.path.removeprefix("/bucket/")), dict(urllib.parse.parse_qsl(url.query))

        def forward():
            with contextlib.closing(http.client.HTTPConnection(self.server.target)) as server:
                server.request(self.command, self.path, sent, {name: value for name, value in self.headers.items() if name != "Expect"})
                reply = server.getresponse()
                return reply.status, {name: value for name, value in reply.getheaders() if name != "Transfer-Encoding"}, reply.read()

        status, headers, body = self.server.rule(self) or self.server.spoil(self.requestline, forward)
        self.send_response_only(status)
        for name, value in ({"Content-Length": str(len(body))} | headers | {"Connection": "close"}).items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    protocol_version = "HTTP/1.1"
    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = answer


class OtherCluster:
    """The gateway of an unsecured cluster, which checks no signature. `read` takes the file from its DFS."""

    def __init__(self, cluster):
        self.cluster, self.client = cluster, s3_client(cluster)
        self.client.create_bucket(Bucket="bucket")
        credentials = cluster.scratch / "credentials"
        credentials.touch(0o600)
        credentials.write_text(f"[default]\naws_access_key_id = {getpass.getuser()}\naws_secret_access_key = {SECRET_KEY}\n")
        self.env = {"TUSK_S3_ENDPOINT": endpoint_of(cluster), "TUSK_S3_CREDENTIALS_FILE": str(credentials)}

    def read(self, key):
        self.cluster.tusk("dfs", "-get", "-f", f"/buckets/bucket/{key}", "object")
        return (self.cluster.scratch / "object").read_bytes()

    def write(self, key, data):
        self.client.put_object(Bucket="bucket", Key=key, Body=data)


class S3(unittest.TestCase):
    @classmethod
    def start_server(cls):
        return cls.enterClassContext(SeaweedFs(cls.host))

    @classmethod
    def setUpClass(cls):
        cls.host = f"{free_subnet()}.1"
        cls.s3 = cls.start_server()
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--no-console", nodes=1))
        cls.cluster.env |= cls.s3.env
        cls.files = {"empty": b"", "a-b/x": b"1", "a.b": b"2", "a/x": b"3", "a0": b"4", "a +%41&<é😀/ b+": b"5", "large": seeded_random("s3").randbytes(34 << 20)}
        for name, data in cls.files.items():
            (cls.cluster.scratch / "tree" / name).parent.mkdir(parents=True, exist_ok=True)
            (cls.cluster.scratch / "tree" / name).write_bytes(data)
        (cls.cluster.scratch / "tree/nothing").mkdir()
        cls.cluster.tusk("dfs", "-put", "tree", "/tree")

    def behind(self, spoil=lambda line, forward: forward(), rule=lambda request: None):
        proxy = self.enterContext(http.server.ThreadingHTTPServer((self.host, 0), Proxy))
        proxy.spoil, proxy.rule, proxy.target = spoil, rule, self.s3.env["TUSK_S3_ENDPOINT"].removeprefix("http://")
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

    def test_a_bucket_with_object_lock_gets_the_md5_of_each_object_and_part(self):
        def rule(request):
            if request.command == "PUT" and request.headers["Content-MD5"] != base64.b64encode(hashlib.md5(request.body).digest()).decode():
                return refusal(400, "InvalidRequest")
            return None

        self.check_round_trip("locked", env=self.behind(rule=rule))

    def test_throttling_is_waited_out_for_the_retry_time(self):
        refused_at = []

        def rule(request):
            if request.command != "PUT":
                return None
            refused_at.append(time.monotonic())
            return refusal(503, "SlowDown") if refused_at[-1] - refused_at[0] < 12 else None

        env = self.behind(rule=rule)
        self.assertIn("s3.retry_time", self.cluster.refused("--set", "s3.retry_time=1s", "distcp", "--local", "/tree/a0", "s3://bucket/slow", env=env))
        refused_at.clear()
        self.assertRegex(self.cluster.expect("tusk", "distcp", "--local", "/tree/a0", "s3://bucket/slow", env=env).stderr, "waiting for S3.*SlowDown")
        self.assertEqual(self.s3.read("slow"), b"4")

    def test_a_server_that_never_answers_is_not_waited_for(self):
        with socket.socket() as closed:
            closed.bind((self.host, 0))
            endpoint = f"http://{self.host}:{closed.getsockname()[1]}"
            self.assertIn(endpoint, self.cluster.refused("distcp", "/tree", "s3://bucket/x", env={"TUSK_S3_ENDPOINT": endpoint}, timeout=30))

    def test_renewed_keys_reach_the_command_and_its_maps(self):
        keys, valid = self.cluster.scratch / "renewed", Path(self.s3.env["TUSK_S3_CREDENTIALS_FILE"]).read_text()
        keys.touch(0o600)

        # The proxy plays the server for the first token, which expires with the first object.
        def rule(request):
            if "x-amz-security-token" not in request.headers:
                return None
            if request.command == "PUT" and request.body and is_renewed:
                keys.write_text(valid)
            if request.command == "PUT" and request.body:
                return refusal(*expiry)
            return (200, {}, b"<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>") if request.query else (404 if request.command == "HEAD" else 200, {}, b"")

        env = self.behind(rule=rule) | {"TUSK_S3_CREDENTIALS_FILE": str(keys)}
        is_renewed = True
        for number, (flags, expiry) in enumerate([(["--local"], (400, "ExpiredToken")), ([], (400, "ExpiredToken")), ([], (403, "AccessDenied"))]):
            keys.write_text(valid + "aws_session_token = first\n")
            self.cluster.tusk("distcp", *flags, "/tree/a", f"s3://bucket/renewed{number}", env=env)
            self.assertEqual(self.s3.read(f"renewed{number}/x"), b"3", expiry)
        is_renewed, expiry = False, (400, "ExpiredToken")
        keys.write_text(valid + "aws_session_token = first\n")
        self.assertIn("put valid keys into s3.credentials_file", self.cluster.refused("--set", "s3.retry_time=2s", "distcp", "/tree/a", "s3://bucket/stale", env=env))

    def test_keys_for_one_prefix_copy_it_in_both_directions(self):
        def rule(request):
            is_allowed = request.query.get("prefix", request.key).startswith("teams/red/") and request.key != "teams/red/secret"
            return None if is_allowed else refusal(403, "AccessDenied")

        env = self.behind(rule=rule)
        self.check_round_trip("teams/red", env=env)
        self.assertIn("copied: 0 ", self.cluster.tusk("distcp", "-update", "-delete", "/tree", "s3://bucket/teams/red/", env=env))
        self.s3.write("teams/red/secret", b"x")
        for path in "teams/blue", "teams/red/secret":
            self.assertIn("AccessDenied", self.cluster.refused("distcp", f"s3://bucket/{path}", "/denied", env=env))

    def test_a_tree_is_listed_by_pages_and_not_by_directories(self):
        for number in range(1100):
            self.s3.write(f"parts/day={number // 24}/hour={number % 24}/rows", b"x")
        queries, denied = [], set()

        def rule(request):
            queries.append(request.query)
            if "later pages" in denied and "continuation-token" in request.query:
                return 200, {}, b"<ListBucketResult>"
            return refusal(403, "AccessDenied") if "trees" in denied and "prefix" in request.query and "delimiter" not in request.query else None

        env = self.behind(rule=rule)
        self.assertIn("copied: 1100 ", self.cluster.tusk("distcp", "--local", "s3://bucket/parts", "/parts"))
        update = "distcp", "-update", "-skipcrccheck", "-delete", "s3://bucket/parts", "/parts"
        self.assertIn("skipped: 1100, deleted: 0", self.cluster.tusk(*update, env=env))
        self.assertLess(len(queries), 10)
        denied.add("later pages")
        self.assertIn("nothing was changed", self.cluster.refused(*update, env=env))
        # A small copy into a large target does not need those pages.
        self.cluster.tusk("distcp", "--local", "/tree/a", "s3://bucket/parts", env=env)
        denied.add("trees")
        self.assertIn("copied: 24 ", self.cluster.tusk("distcp", "--local", "s3://bucket/parts/day=0", "/day", env=env))

    def test_a_key_that_is_no_path_fails_only_its_directory(self):
        keys = "odd/good/file", "odd/bad/file", "odd/bad/deep/file", "odd/bad//file"
        listing = "".join(f"<Contents><Key>{key}</Key><Size>1</Size><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>" for key in keys)
        self.s3.write(keys[0], b"x")
        env = self.behind(lambda line, forward: (200, {}, f"<ListBucketResult><IsTruncated>false</IsTruncated>{listing}</ListBucketResult>".encode())
                          if "list-type" in line else forward())
        done = self.cluster.expect("tusk", "distcp", "--local", "-i", "s3://bucket/odd", "/odd", env=env)
        self.assertRegex(done.stdout, "copied: 1 .*failed: 1")
        self.assertIn("odd/bad// cannot be a path", done.stderr)

    def test_mistakes_are_named(self):
        self.assertIn("NoSuchBucket", self.cluster.refused("distcp", "s3://missing/x", "/x"))
        self.assertIn("-atomic", self.cluster.refused("distcp", "-atomic", "/tree", "s3://bucket/x"))
        self.assertNotIn("hidden", self.cluster.refused("distcp", "/tree", "s3a://key:hidden@bucket/x"))

    def test_wrong_keys_are_named(self):
        if isinstance(self.s3, OtherCluster):
            self.skipTest("an unsecured cluster checks no signature")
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


class OwnGateway(S3):
    @classmethod
    def start_server(cls):
        return OtherCluster(cls.enterClassContext(LocalCluster("--s3", "--no-console", nodes=1)))
