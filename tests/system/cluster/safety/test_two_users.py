"""Two users on a secured cluster. At every interface the owner (ann) is served, the other user (bob) is refused, and administrators are served.

There are two kinds of administrator: a superuser with a token, and whoever holds the cluster's secret (the user None).
"""
import base64
import getpass
import hashlib
import json
import socket
import ssl
import struct
import subprocess
import sys
import tarfile
import unittest
import urllib.error
import urllib.request

import pytest
from local_cluster import BIN, LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci

SUPERUSER = getpass.getuser()
ADMINISTRATORS = (SUPERUSER, None)
# Everything that ann keeps private contains this word, also the names of her files.
SECRET = "confidential"
cluster: LocalCluster


def setUpModule():
    global cluster
    flags = ["--secure", "--set", "mapreduce.map_slots=4", "--set", "mapreduce.max_attempts=1"]
    if (BIN / "tusk_ingest").exists():
        flags.append("--ingest")
    cluster = unittest.enterModuleContext(LocalCluster(*flags, nodes=1))
    for user in ("ann", "bob"):
        cluster.tusk("dfs", "-mkdir", "-p", f"/user/{user}")
        cluster.tusk("dfs", "-chown", user, f"/user/{user}")
    # Her home stays readable, so that whatever Tusk creates in it has to protect itself.
    cluster.tusk("dfs", "-put", "-", "/user/ann/input", stdin="line\n", user="ann")
    cluster.tusk("dfs", "-mkdir", "/user/ann/private", user="ann")
    cluster.tusk("dfs", "-chmod", "700", "/user/ann/private", user="ann")
    cluster.tusk("dfs", "-put", "-", "/user/ann/private/file", stdin=SECRET, user="ann")


def fetch(url, user, method="GET"):
    """Returns the status and the body. The user None does not log in."""
    trust = ssl.create_default_context(cafile=cluster.directory / "security/authority.pem")
    trust.check_hostname = False
    request = urllib.request.Request(url, method=method)
    if user:
        login = f"{user}:{cluster.token_file(user).read_text().strip()}"
        request.add_header("Authorization", "Basic " + base64.b64encode(login.encode()).decode())
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
    try:
        with opener.open(request, timeout=60) as answer:
            return answer.status, answer.read().decode(errors="replace")
    except urllib.error.HTTPError as error:
        with error:
            return error.code, error.read().decode(errors="replace")


def pages(setting):
    return "https://" + cluster.setting(setting)


def daemon_pages():
    masters = ["dfs.namenode_http_address", "mapreduce.jobtracker_http_address", "coordination.http_address", "sql.http_address"]
    if "--ingest" in cluster.flags:
        masters.append("ingest.http_address")
    datanode = json.loads(fetch(pages(masters[0]) + "/status.json", SUPERUSER)[1])["nodes"][0]
    return [*map(pages, masters), f"https://{cluster.subnet}.1:{datanode['http_port']}", f"https://{cluster.subnet}.1:{cluster.setting('mapreduce.tasktracker_http_port')}"]


def listed_job(name, user="ann"):
    return next((job for job in json.loads(cluster.tusk("job", "list", "--all", "--json", user=user)) if job["name"] == name), None)


class TwoUsers(unittest.TestCase):
    def assert_denied(self, *words):
        output = cluster.refused(*words, user="bob")
        self.assertRegex(output, "(?i)denied|superuser", words)
        self.assertNotIn(SECRET, output, words)

    def assert_private_command(self, *words, shows=SECRET):
        self.assert_denied(*words)
        for user in ("ann", *ADMINISTRATORS):
            self.assertIn(shows, cluster.tusk(*words, user=user), (user, words))

    def assert_private_page(self, url, shows=SECRET):
        self.assertEqual(fetch(url, None)[0], 401, url)
        status, body = fetch(url, "bob")
        self.assertEqual(status, 403, url)
        self.assertNotIn(SECRET, body, url)
        for user in ("ann", SUPERUSER):
            status, body = fetch(url, user)
            self.assertEqual(status, 200, (user, url, body))
            self.assertIn(shows, body, (user, url))

    def assert_bob_finds_nothing(self):
        """Bob reads every file that he can list, and the pages that are open to him."""
        listing = cluster.run("tusk", "dfs", "-ls", "-R", "/", user="bob").stdout
        files = [line.split()[-1] for line in listing.splitlines() if line.startswith("-")]
        self.assertIn("/user/ann/input", files)
        self.assertNotIn(SECRET, cluster.run("tusk", "dfs", "-cat", *files, user="bob").stdout)
        self.assertNotIn(SECRET, cluster.tusk("job", "list", "--all", "--json", user="bob"))
        for daemon in daemon_pages():
            for path in ("/", "/status.json", "/metrics"):
                status, body = fetch(daemon + path, "bob")
                self.assertEqual(status, 200, daemon + path)
                self.assertNotIn(SECRET, body, daemon + path)


class Files(TwoUsers):
    FILE = "/user/ann/private/file"

    def test_shell(self):
        self.assert_private_command("dfs", "-cat", self.FILE)
        self.assert_private_command("dfs", "-ls", "/user/ann/private", shows="file")
        self.assert_private_command("fsck", "/user/ann/private", "-files", shows="file")
        for words in (["-checksum", self.FILE], ["-du", "/user/ann/private"], ["-cp", self.FILE, "/user/bob/copy"], ["-rm", "/user/ann/input"],
                      ["-mv", "/user/ann/input", "/user/bob"], ["-chmod", "777", "/user/ann/private"], ["-chown", "bob", "/user/ann/input"],
                      ["-setfacl", "-m", "user:bob:rwx", "/user/ann/private"], ["-appendToFile", "-", "/user/ann/input"],
                      ["-truncate", "0", "/user/ann/input"], ["-setrep", "2", "/user/ann/input"]):
            with self.subTest(words):
                self.assert_denied("dfs", *words)

    def test_a_token_does_not_act_for_another_user(self):
        for words in (["dfs", "-cat", self.FILE], ["job", "streaming", "-input", self.FILE, "-output", "/user/ann/never"]):
            self.assertRegex(cluster.refused("--set", "dfs.user=ann", *words, user="bob"), "bob")

    def test_webhdfs(self):
        root = pages("dfs.namenode_http_address") + "/webhdfs/v1"
        self.assert_private_page(f"{root}{self.FILE}?op=OPEN")
        self.assert_private_page(f"{root}/user/ann/private?op=LISTSTATUS", shows="file")
        for claim in ("user.name=ann", "doas=ann"):
            self.assertNotIn(SECRET, fetch(f"{root}{self.FILE}?op=OPEN&{claim}", "bob")[1])
        for user, status in (("bob", 403), ("ann", 200), (SUPERUSER, 200)):
            self.assertEqual(fetch(f"{root}/user/ann/made-by-{user}?op=MKDIRS", user, "PUT")[0], status)

    def test_libhdfs(self):
        library = BIN.parent / "dfs/capi/libhdfs.so"
        if not library.exists():
            self.skipTest("libhdfs is not built")
        program = f"""if True:
            from ctypes import *
            hdfs = CDLL({str(library)!r}, use_errno=True)
            hdfs.hdfsConnect.restype = hdfs.hdfsOpenFile.restype = c_void_p
            fs = c_void_p(hdfs.hdfsConnect(b"default", 0))
            file = hdfs.hdfsOpenFile(fs, b"{self.FILE}", 0, 0, 0, 0)
            data = create_string_buffer(100)
            print(hdfs.hdfsRead(fs, c_void_p(file), data, 99) and data.value.decode() if file else f"errno {{get_errno()}}")"""
        for user, expected in (("bob", "errno 13"), ("ann", SECRET), (SUPERUSER, SECRET), (None, SECRET)):
            self.assertEqual(cluster.output(sys.executable, "-c", program, user=user).strip(), expected)


class Administration(TwoUsers):
    def test_verbs_of_administrators(self):
        for words in (["dfsadmin", "-safemode", "leave"], ["dfsadmin", "-saveNamespace"], ["dfsadmin", "-setQuota", "100000", "/user/bob"],
                      ["dfsadmin", "-clrUserQuota", "bob"], ["dfsadmin", "-allowSnapshot", "/user/bob"], ["dfsadmin", "-listOpenFiles"],
                      ["dfsadmin", "-metasave", "-"], ["dfsadmin", "-refreshNodes"], ["dfsadmin", "-triggerBlockReport", "node1"],
                      ["balancer", "pause"], ["config", "set", "dfs.trash_interval", "1h"], ["trace"]):
            with self.subTest(words):
                self.assert_denied(*words)
                cluster.tusk(*words, user=SUPERUSER)
        for words in (["-decommission", "node1"], ["-maintenance", "node1"], ["-shutdownDatanode", "node1"], ["-safemode", "enter"]):
            self.assert_denied("dfsadmin", *words)

    def test_logs_of_daemons(self):
        self.assert_denied("logs")
        for user in ADMINISTRATORS:
            self.assertIn("JobTracker answers at", cluster.tusk("logs", "jobtracker", user=user))
        for daemon in daemon_pages():
            for path in ("/log.json", "/trace.json"):
                self.assertEqual([fetch(daemon + path, user)[0] for user in (None, "bob", SUPERUSER)], [401, 403, 200], daemon + path)

    def test_coordination(self):
        self.assertRegex(cluster.refused("coord", "backup", "by-bob", user="bob"), "daemon")
        self.assertRegex(cluster.refused("coord", "member", "add", f"{cluster.subnet}.9:2888", user="bob"), "daemon")
        cluster.tusk("coord", "backup", "by-operator")
        # Znodes have ZooKeeper's ACLs. `tusk coord` cannot set one, so this speaks ZooKeeper's protocol.
        create_private_znode("/of-ann", SECRET.encode(), "ann:password")
        self.assertNotIn(SECRET, cluster.refused("coord", "get", "/of-ann", user="bob"))
        self.assertNotIn(SECRET, cluster.refused("coord", "--auth", "bob:password", "get", "/of-ann", user="bob"))
        cluster.refused("coord", "set", "/of-ann", "changed", user="bob")
        self.assertIn(SECRET, cluster.tusk("coord", "--auth", "ann:password", "get", "/of-ann", user="ann"))


def create_private_znode(path, data, login):
    def text(value):
        return struct.pack(">i", len(value)) + value

    host, port = cluster.setting("coordination.client_address").split(":")
    identity = login.split(":")[0].encode() + b":" + base64.b64encode(hashlib.sha1(login.encode()).digest())
    connect = struct.pack(">iqiq", 0, 0, 30000, 0) + text(bytes(16))
    create = struct.pack(">ii", 1, 1) + text(path.encode()) + text(data) + struct.pack(">ii", 1, 31) + text(b"digest") + text(identity) + bytes(4)
    with socket.create_connection((host, int(port)), timeout=60) as connection, connection.makefile("rb") as answers:
        for request in (connect, create):
            connection.sendall(text(request))
            answer = answers.read(struct.unpack(">i", answers.read(4))[0])
    assert struct.unpack(">iqi", answer[:16])[2] == 0, answer


class Jobs(TwoUsers):
    def start_job(self, name, script):
        """Starts a job of ann with a private file, variable and output path. Returns its id when its task has written its log."""
        (cluster.scratch / "password").write_text(SECRET)
        (cluster.scratch / f"{name}.sh").write_text(f"cat password; cat password >&2; echo >&2; echo reporter:counter:{SECRET},n,1 >&2; {script}")
        client = subprocess.Popen([BIN / "tusk", "job", "streaming", "-input", "/user/ann/input", "-output", f"/user/ann/private/{SECRET}-{name}",
                                   "-file", "password", f"{name}.sh", "-cmdenv", f"KEY={SECRET}", "-mapper", f"sh {name}.sh", "-numReduceTasks", "0",
                                   "--name", name], cwd=cluster.scratch, env=cluster.environment("ann"), stderr=subprocess.DEVNULL)
        self.addCleanup(client.wait)
        self.addCleanup(client.kill)
        job = wait_until(lambda: listed_job(name), "the job is listed")["id"]
        wait_until(lambda: SECRET in cluster.tusk("job", "logs", "--all", job, user="ann"), "the task has written its log")
        return job

    def assert_private_job(self, job):
        for words in (["status"], ["logs", "--all"], ["history", "--json"]):
            self.assert_private_command("job", *words, job)
        for verb in ("counters", "diagnose", "wait"):
            self.assert_denied("job", verb, job)
        self.assert_denied("job", "diff", job, job)
        attempt = json.loads(cluster.tusk("job", "status", "--json", job, user="ann"))["attempts"][0]
        self.assertIn("denied", cluster.run("tusk_streaming", "replay", attempt["id"], user="bob").stderr)
        self.assert_private_page(attempt["log_url"].replace("http:", "https:"))
        for ending in ("", ".json"):
            self.assert_private_page(f"{pages('mapreduce.jobtracker_http_address')}/jobs/{job}{ending}")
        self.assert_bob_finds_nothing()

    def test_a_running_job(self):
        job = self.start_job("running", "sleep 300")
        self.assert_private_job(job)
        self.assertEqual(listed_job("running", "bob")["user"], "ann")
        self.assertIn(SECRET, listed_job("running", SUPERUSER)["output"])
        self.assert_private_command("dfs", "-ls", f"/tmp/tusk/jobs/{job}", shows="")
        self.assert_private_command("dfs", "-ls", "/tmp/tusk/user-ann", shows="/tmp/tusk/user-ann/")
        self.assert_private_command("job", "priority", job, "HIGH", shows="HIGH")
        self.assert_denied("job", "kill", job)
        self.assert_denied("job", "kill", job.replace("job_", "attempt_") + "_m_000000_0")
        cluster.tusk("job", "kill", job, user=SUPERUSER)
        self.assertEqual(listed_job("running")["state"], "KILLED")

    def test_a_failed_job_and_its_history(self):
        job = self.start_job("failing", "exit 3")
        history = f"/tmp/tusk/history/{job}.jsonl"
        wait_until(lambda: cluster.run("tusk", "dfs", "-test", "-e", history).returncode == 0, "the history is written")
        self.assert_private_job(job)
        self.assert_private_command("dfs", "-cat", history)
        # This names the job, because Bob may have failed jobs of his own.
        reason = f"failed once, the last time as {job.replace('job_', 'attempt_')}"
        self.assertIn(reason, listed_job("failing")["failure"])
        self.assertEqual(listed_job("failing", "bob")["failure"], "")
        for user, is_shown in (("bob", False), (SUPERUSER, True)):
            self.assertEqual(reason in cluster.run("tusk", "doctor", user=user).stdout, is_shown, user)
            cluster.tusk("support-bundle", "-o", f"{user}.tar.gz", user=user)
            with tarfile.open(cluster.scratch / f"{user}.tar.gz") as bundle:
                text = b"".join(bundle.extractfile(member).read() for member in bundle if member.isfile())
            self.assertEqual([word.encode() in text for word in (SECRET, reason)], [is_shown] * 2, user)

    def test_a_job_has_the_rights_of_its_user(self):
        self.assert_denied("job", "streaming", "-input", Files.FILE, "-output", "/user/bob/copy")
        self.assert_denied("job", "streaming", "-input", "/user/ann/input", "-output", "/user/ann/gift")
        self.assert_denied("job", "streaming", "-input", "/user/ann/input", "-output", "/user/bob/copy", "-files", f"hdfs://{Files.FILE}")


class Streams(TwoUsers):
    def test_a_stream(self):
        events, folder = f"/user/ann/private/{SECRET}", "/user/ann/streams/alerts"
        cluster.tusk("dfs", "-mkdir", events, user="ann")
        cluster.tusk("dfs", "-put", "-", f"{events}/0", stdin=cluster.output(BIN / "log_events", "1000"), user="ann")
        job = json.loads(cluster.tusk("stream", "submit", BIN / "log_alerts", events, "/user/ann/private/alerts", "--name", "alerts", "--json",
                                      user="ann"))["job"]
        self.addCleanup(cluster.run, "tusk", "job", "kill", job)
        wait_until(lambda: SECRET in cluster.tusk("stream", "status", "--json", "alerts", user="ann"), "the stream reports its input")
        self.assert_private_command("stream", "status", "--json", folder)
        self.assert_private_command("dfs", "-cat", f"{folder}/program")
        self.assert_private_page(f"{pages('mapreduce.jobtracker_http_address')}/jobs/{job}", shows=f"{events}/0")
        for verb in ("why-stuck", "logs", "savepoint", "restart", "stop", "cancel"):
            self.assert_denied("stream", verb, folder)
        driver = "http://" + cluster.tusk("dfs", "-cat", f"{folder}/driver").split()[1]
        for path in ("/", "/status.json", "/status.json?key=1"):
            self.assertEqual(fetch(driver + path, "bob")[0], 403, path)
        self.assertNotIn(SECRET, fetch(driver + "/metrics", None)[1])
        savepoint = json.loads(cluster.tusk("stream", "savepoint", "--json", folder, "/user/ann/savepoints", user=SUPERUSER))["savepoint"]
        self.assert_private_command("dfs", "-ls", savepoint, shows="_metadata")
        self.assert_bob_finds_nothing()
        self.assertIn("program of ann with your rights", cluster.refused("stream", "restart", folder))
        cluster.tusk("stream", "stop", folder, user=SUPERUSER)
        job = json.loads(cluster.tusk("stream", "restart", "--json", "alerts", user="ann"))["job"]
        cluster.tusk("stream", "cancel", "alerts", user="ann")
        self.assertEqual(json.loads(cluster.tusk("job", "status", "--json", job, user="ann"))["state"], "KILLED")


class Tables(TwoUsers):
    @classmethod
    def setUpClass(cls):
        cluster.sql("ann", "CREATE TABLE notes (note text)", "REVOKE ALL ON notes FROM PUBLIC", f"INSERT INTO notes VALUES ('{SECRET}')")

    def test_sql(self):
        for statement in ("SELECT * FROM notes", "INSERT INTO notes VALUES ('x')", "DELETE FROM notes", "DROP TABLE notes",
                          "GRANT SELECT ON notes TO bob"):
            self.assertIn("42501", cluster.psql("bob", statement).stderr, statement)
        for user in ("ann", SUPERUSER):
            self.assertEqual(cluster.sql(user, "SELECT min(note) FROM notes"), SECRET)

    def test_a_query_that_runs_as_a_job(self):
        self.assertEqual(cluster.sql("ann", "SET tusk.mode = batch", f"SELECT min(note) FROM notes WHERE note = '{SECRET}'"), SECRET)
        listed = json.loads(cluster.tusk("job", "list", "--all", "--json", user="bob"))
        job = next(job for job in listed if job["name"].startswith("SQL: SELECT from notes #"))
        self.assertEqual(job["user"], "ann")
        self.assert_private_command("job", "status", job["id"], shows="SUCCEEDED")
        for command in ("status", "history"):
            self.assert_private_command("job", command, job["id"])
        self.assertIn("42501", cluster.psql("bob", "SET tusk.mode = batch", "SELECT min(note) FROM notes").stderr)
        self.assert_bob_finds_nothing()

    def test_ingest(self):
        if "--ingest" not in cluster.flags:
            self.skipTest("tusk ingest is not built")
        for user in ("bob", "ann", SUPERUSER):
            (cluster.scratch / f"{user}.jsonl").write_text(json.dumps({"note": f"loaded by {user}"}) + "\n")
        self.assert_denied("ingest", "load", "notes", "bob.jsonl", "--state", "bob.state")
        for user in ("ann", SUPERUSER):
            cluster.tusk("ingest", "load", "notes", f"{user}.jsonl", "--state", f"{user}.state", user=user)
        self.assertEqual(set(cluster.sql("ann", "SELECT note FROM notes").splitlines()), {SECRET, "loaded by ann", f"loaded by {SUPERUSER}"})
        self.assert_bob_finds_nothing()
