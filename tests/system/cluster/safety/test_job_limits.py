"""The staging directory, a job's own limits, retries and task logs, on a cluster without security."""
import hashlib
import json
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor

from local_cluster import BIN, LocalCluster
from waiting import wait_until

LOG_BYTES = 256 << 10
cluster: LocalCluster


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(LocalCluster("--set", "mapreduce.map_slots=1", "--set", f"tasktracker.log_bytes={LOG_BYTES}", nodes=2))
    cluster.tusk("dfs", "-put", "-", "/in", stdin="line\n")
    cluster.tusk("dfs", "-mkdir", "-p", "/out", "/tmp")
    cluster.tusk("dfs", "-chmod", "1777", "/out", "/tmp")


def streaming(name, script, *flags):
    """Returns the words of a job whose mapper is this shell script."""
    (cluster.scratch / f"{name}.sh").write_text(script)
    return ["job", "streaming", "--name", name, "-input", "/in", "-output", f"/out/{name}", "-file", f"{name}.sh", "-mapper", f"sh {name}.sh", *flags]


def job_named(name):
    return next((job for job in json.loads(cluster.tusk("job", "list", "--all", "--json")) if job["name"] == name), None)


def owner_of(path):
    return cluster.run("tusk", "dfs", "-stat", "%u", path).stdout.strip()


class Properties(unittest.TestCase):
    def test_maps_and_reduces_have_their_own_number_of_attempts(self):
        limits = ["-D", "mapreduce.map.maxattempts=2", "-D", "mapred.reduce.max.attempts=3"]
        self.assertIn("failed 2 times", cluster.refused(*streaming("bad-map", "exit 1", *limits)))
        self.assertIn("failed 3 times", cluster.refused(*streaming("bad-reduce", "cat", "-reducer", "false", *limits)))

    def test_the_clients_setting_limits_attempts(self):
        self.assertIn("failed once", cluster.refused("-D", "mapreduce.map.maxattempts=1", *streaming("generic", "exit 1")))

    def test_a_job_has_its_own_timeout(self):
        flags = ["-D", "mapreduce.task.timeout=500", "-D", "mapreduce.map.maxattempts=1", "-numReduceTasks", "0"]
        self.assertIn("made no progress for 500 ms", cluster.refused(*streaming("silent", "sleep 300", *flags)))

    def test_a_job_has_its_own_sort_buffer(self):
        cluster.tusk("dfs", "-put", "-", "/three-megabytes", stdin="".join(f"{number:099}\n" for number in range(30_000)))

        def spills(name, *flags):
            result = cluster.output(BIN / "wordcount", "/three-megabytes", f"/out/{name}", "--no-combine", "--json", *flags)
            return json.loads(result)["counters"]["MAP_SPILLS"]

        self.assertEqual(spills("usual-buffer"), 1)
        self.assertGreaterEqual(spills("small-buffer", "--set", "mapreduce.sort_bytes=1m"), 3)

    def test_a_property_without_effect_is_named(self):
        done = cluster.run("tusk", *streaming("named", "cat", "-D", "mapreduce.job.acl-view-job=bob", "-D", "my.own=1"))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual([line for line in done.stderr.splitlines() if "warning" in line],
                         ["tusk job streaming: warning: the property mapreduce.job.acl-view-job has no effect in Tusk"])


class Tasks(unittest.TestCase):
    def test_a_task_is_retried_on_its_node_while_the_other_stays_busy(self):
        client = subprocess.Popen([BIN / "tusk", *streaming("long", "sleep 300")], cwd=cluster.scratch, env=cluster.environment(),
                                  stderr=subprocess.DEVNULL)
        wait_until(lambda: (job := job_named("long")) and job["running_attempts"], "the long job runs")
        try:
            cluster.tusk(*streaming("flaky", "case $mapreduce_task_attempt_id in *_0) exit 1 ;; esac; cat", "-numReduceTasks", "0"))
        finally:
            cluster.tusk("job", "kill", job_named("long")["id"])
            client.wait()
        self.assertEqual(job_named("flaky")["failed_attempts"], 1)

    def test_a_log_keeps_only_its_end(self):
        cluster.tusk(*streaming("chatty", "seq 500000 >&2", "-numReduceTasks", "0"))
        wait_until(lambda: sum(log.stat().st_blocks * 512 for log in cluster.directory.glob("data/*/tasktracker/logs/*/stderr"))
                   in range(LOG_BYTES, 2 * LOG_BYTES), "the log is trimmed and kept")
        for flag in ("--all", "--follow"):
            text = cluster.tusk("job", "logs", flag, job_named("chatty")["id"])
            self.assertIn("were dropped (tasktracker.log_bytes)", text)
            self.assertIn("\n499999\n500000\n", text)
            self.assertNotIn("\0", text)


class Staging(unittest.TestCase):
    def test_a_deleted_directory_comes_back_with_its_owner(self):
        owner = owner_of("/tmp/tusk")
        cluster.tusk("dfs", "-rm", "-r", "-skipTrash", "/tmp/tusk")
        for user in ("ann", "bob"):
            cluster.tusk(*streaming(f"after-deletion-{user}", "cat"), user=user)
        self.assertEqual([owner_of(f"/tmp/tusk/{name}") for name in ("", "bin", "jobs", "history", "user-ann")], [owner] * 4 + ["ann"])

    def test_another_user_cannot_replace_a_sent_file(self):
        digest = hashlib.sha256(b"echo genuine").hexdigest()
        cluster.tusk("dfs", "-put", "-", f"/tmp/tusk/bin/{digest}", stdin="echo forged", user="bob")
        cluster.tusk(*streaming("cached", "echo genuine", "-numReduceTasks", "0"), user="ann")
        self.assertEqual(cluster.tusk("dfs", "-cat", "/out/cached/part*").strip(), "genuine")
        cluster.tusk("dfs", "-mkdir", "/tmp/tusk/user-eve", user="bob")
        cluster.tusk("dfs", "-chmod", "777", "/tmp/tusk/user-eve", user="bob")
        self.assertIn("it belongs to bob", cluster.refused(*streaming("taken", "cat"), user="eve"))

    def test_a_job_does_not_use_a_directory_that_another_user_has_made(self):
        cluster.tusk(*streaming("before", "cat"))
        prefix, number = job_named("before")["id"].rsplit("_", 1)
        cluster.tusk("dfs", "-mkdir", f"/tmp/tusk/jobs/{prefix}_{int(number) + 1:04}", user="bob")
        cluster.tusk(*streaming("after", "cat"), user="ann")
        self.assertEqual(job_named("after")["id"], f"{prefix}_{int(number) + 2:04}")

    def test_jobs_that_are_submitted_at_once_are_listed_in_the_order_of_their_ids(self):
        with ThreadPoolExecutor(6) as pool:
            list(pool.map(lambda number: cluster.tusk(*streaming(f"at-once-{number}", "cat")), range(6)))
        ids = [job["id"] for job in json.loads(cluster.tusk("job", "list", "--all", "--limit", "0", "--json"))]
        self.assertEqual(ids, sorted(ids))


class Streams(unittest.TestCase):
    def test_the_state_is_unknown_while_the_jobtracker_is_down(self):
        cluster.tusk("dfs", "-mkdir", "/events")
        cluster.tusk("dfs", "-put", "-", "/events/0", stdin=cluster.output(BIN / "log_events", "1000"))
        cluster.tusk("stream", "submit", BIN / "log_alerts", "/events", "/out/alerts")
        wait_until(lambda: " 1000 " in cluster.tusk("stream", "list"), "the stream has read its input")
        status = json.loads(cluster.tusk("stream", "status", "--json", "log_alerts"))["driver"]
        self.assertGreater(status["batch_p50_milliseconds"], 0)
        self.assertRegex(cluster.tusk("stream", "list"), r"RUNNING +\d+ +1000 +\d+\.\d  job_")
        cluster.kill("jobtracker")
        try:
            self.assertRegex(cluster.refused("stream", "list"), r"log_alerts +UNKNOWN +\d+ +1000 ")
            self.assertIn("cannot ask the JobTracker", cluster.refused("stream", "stop", "log_alerts"))
        finally:
            cluster.restart("jobtracker")
        wait_until(lambda: cluster.run("tusk", "stream", "cancel", "log_alerts").returncode == 0, "the stream is cancelled")
