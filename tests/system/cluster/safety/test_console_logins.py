"""The console of a secured cluster acts with the rights of the user who has logged in, and never with its own."""
import base64
import getpass
import json
import ssl
import unittest
import urllib.error
import urllib.request

import pytest
from local_cluster import BIN, LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci

ADMINISTRATOR = getpass.getuser()
SECRET = "confidential"


@unittest.skipUnless((BIN / "tusk_console").exists(), "the console is not built")
class ConsoleLogins(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        flags = ["--secure", "--set", "console.sample_interval=500ms", "--set", "mapreduce.max_attempts=1", "--set", "mapreduce.map_slots=2"]
        cls.cluster = cls.enterClassContext(LocalCluster(*flags, nodes=1))
        cls.url = cls.cluster.processes()["console"]["url"].replace("http:", "https:")
        cls.cluster.tusk("dfs", "-mkdir", "-p", "/user/ann")
        cls.cluster.tusk("dfs", "-chown", "ann", "/user/ann")
        cls.cluster.tusk("dfs", "-chmod", "700", "/user/ann")
        cls.cluster.tusk("dfs", "-put", "-", "/user/ann/file", stdin=f"{SECRET}\n", user="ann")

    def fetch(self, path, user=None, *, certificate=None, method="GET", data=None):
        """Returns the status and the body. A cookie always claims that the user is ann."""
        trust = ssl.create_default_context(cafile=self.cluster.directory / "security/authority.pem")
        if certificate:
            trust.load_cert_chain(*certificate)
        request = urllib.request.Request(self.url + path, data, {"Cookie": "tusk_user=ann"}, method=method)
        if user:
            login = f"{user}:{self.cluster.token_file(user).read_text().strip()}"
            request.add_header("Authorization", "Basic " + base64.b64encode(login.encode()).decode())
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
        try:
            with opener.open(request, timeout=60) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            with error:
                return error.code, error.read().decode()

    def assert_private(self, path, word=SECRET):
        for user in ("ann", ADMINISTRATOR):
            self.assertIn(word, self.fetch(path, user)[1], user)
        self.assertNotIn(word, self.fetch(path, "bob")[1])

    def test_every_page_needs_a_login_that_has_not_been_revoked(self):
        paths = ["/", "/explorer", "/jobs", "/api/health", "/api/rates", "/daemons/namenode/status.json", "/webhdfs/v1/?op=LISTSTATUS"]
        self.assertEqual({self.fetch(path)[0] for path in paths}, {401})
        self.assertEqual({self.fetch(path, "carl")[0] for path in paths}, {200})
        self.cluster.tusk("security", "revoke", "--file", self.cluster.token_file("carl"))
        wait_until(lambda: {self.fetch(path, "carl")[0] for path in paths} == {401}, "the token is refused")

    def test_files_are_read_and_written_as_the_user(self):
        self.assert_private("/webhdfs/v1/user/ann/file?op=OPEN&user.name=ann")
        self.assertEqual(self.fetch("/webhdfs/v1/user/ann/new?op=CREATE&data=true", "bob", method="PUT", data=b"x")[0], 403)
        self.assertEqual(self.fetch("/webhdfs/v1/user/ann/new?op=CREATE&data=true", "ann", method="PUT", data=b"x")[0], 201)
        self.assertEqual(self.cluster.tusk("dfs", "-stat", "%u %b", "/user/ann/new").strip(), "ann 1")

    def test_a_certificate_is_a_login(self):
        keys = self.cluster.directory / "security"
        for user, status in (("ann", 200), ("bob", 403)):
            self.cluster.tusk("security", "certificate", user)
            certificate = (keys / f"{user}.pem", keys / f"{user}_key.pem")
            self.assertIn(f'data-user="{user}"', self.fetch("/", certificate=certificate)[1])
            self.assertEqual(self.fetch("/webhdfs/v1/user/ann/file?op=OPEN", certificate=certificate)[0], status)

    def test_a_failed_job_is_explained_only_to_those_who_may_see_it(self):
        self.cluster.run("tusk", "job", "streaming", "-input", "file", "-output", SECRET, "-numReduceTasks", "0",
                         "-mapper", "sh -c 'cat >&2; exit 3'", user="ann")
        job = next(one["id"] for one in json.loads(self.fetch("/daemons/jobtracker/status.json", "bob")[1])["jobs"] if one["state"] == "FAILED")
        self.assertEqual(self.fetch(f"/jobs/{job}", "bob")[0], 403)
        page = self.fetch(f"/jobs/{job}", "ann")[1]
        self.assert_private(next(link for link in page.split('"') if link.startswith("/daemons/") and link.endswith("/stderr")))
        wait_until(lambda: job in self.fetch("/api/health", ADMINISTRATOR)[1], "the doctor names the job")
        health = json.loads(self.fetch("/api/health", "bob")[1])
        self.assertEqual(health["findings"], [])
        self.assertGreater(health["hidden_findings"], 0)

    @unittest.skipUnless((BIN / "log_alerts").exists(), "the example stream is not built")
    def test_the_rates_of_a_stream_are_its_owners(self):
        self.cluster.tusk("dfs", "-mkdir", "events", user="ann")
        job = json.loads(self.cluster.tusk("stream", "submit", BIN / "log_alerts", "/user/ann/events", "/user/ann/alerts", "--name", "alerts",
                                           "--parallelism", "1", "--json", user="ann"))["job"]
        self.addCleanup(self.cluster.run, "tusk", "job", "kill", job)
        wait_until(lambda: job in self.fetch("/api/rates?chart=stream_records", "ann")[1], "the stream has samples")
        self.assert_private("/api/rates?chart=stream_records", job)
        self.assert_private("/daemons/jobtracker/streams.json", '"records"')
