"""What a task of a secured cluster can reach on its machine, and what a user gets straight from a DataNode or a TaskTracker."""
import contextlib
import ctypes
import errno
import json
import os
import re
import socket
import ssl
import struct
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import pytest
from local_cluster import BIN, LocalCluster
from secured_jobs import add_user, run_mapper, waiting_job
from waiting import wait_until

pytestmark = pytest.mark.ci

PROBE = Path(__file__).with_name("confinement_probe.py")
SHUFFLE_PORT, DATA_PORT, TRACKER_PAGES = 13562, 9866, 50060


def processes_with(word):
    """The processes of this machine that have `word` in their command line."""
    found = []
    # Path.glob would fail on a process that ends meanwhile.
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if word.encode() in Path(f"/proc/{pid}/cmdline").read_bytes():
                found.append(int(pid))
    return found


def struct_pointer(offset, data_words, pointers):
    return struct.pack("<IHH", offset << 2, data_words, pointers)


def list_pointer(offset, kind, count):
    return struct.pack("<II", offset << 2 | 1, count << 3 | kind)


def shuffle_request(job):
    """ShuffleRequest of shuffle.capnp, for partition 0 of the first attempt of map 0."""
    name = job.encode().ljust(32, b"\0")
    return (struct_pointer(0, 2, 2) + struct.pack("<IIII", 0, 0, 1 << 15, 0) + list_pointer(1, 2, len(job) + 1) + list_pointer(4, 7, 2) + name
            + struct_pointer(1, 2, 0) + bytes(16))


def read_request(block):
    """DataRequest with a ReadBlock and no block token."""
    return (struct_pointer(0, 1, 2) + struct.pack("<Q", 1) + struct_pointer(1, 2, 1) + bytes(8) + struct.pack("<QQ", 0, 8) + struct_pointer(0, 3, 0)
            + struct.pack("<QQQ", block, 0, 0))


def write_request(block):
    """DataRequest with a WriteBlock and no block token."""
    return struct_pointer(0, 1, 2) + bytes(8) + struct_pointer(1, 0, 1) + bytes(8) + struct_pointer(0, 3, 0) + struct.pack("<QQQ", block, 0, 0)


def hide_landlock():
    """Makes landlock_create_ruleset fail in this process and its children, as on a kernel without Landlock."""
    load_number, jump_if_equal, give, create_ruleset = 0x20, 0x15, 0x06, 444
    steps = [(load_number, 0, 0, 0), (jump_if_equal, 0, 1, create_ruleset), (give, 0, 0, 0x50000 | errno.ENOSYS), (give, 0, 0, 0x7FFF0000)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    libc, no_new_privs, set_seccomp, filter_mode = ctypes.CDLL(None), 38, 22, 2
    assert libc.prctl(no_new_privs, 1, 0, 0, 0) == 0
    assert libc.prctl(set_seccomp, filter_mode, struct.pack("HP", len(steps), ctypes.addressof(code)), 0, 0) == 0


class Confinement(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.shared = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        for name in ("read/private", "write"):
            (cls.shared / name).mkdir(parents=True)
        for name in ("read/model", "read/private/key", "other"):
            (cls.shared / name).write_text(name)
        settings = {"isolation.read_paths": cls.shared / "read", "isolation.write_paths": cls.shared / "write",
                    "isolation.private_paths": cls.shared / "read/private", "mapreduce.map_slots": 2, "mapreduce.max_attempts": 1}
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", *(f"--set={name}={value}" for name, value in settings.items()), nodes=1))
        cls.node = f"{cls.cluster.subnet}.1"
        for user in ("ann", "bob"):
            add_user(cls.cluster, user)
            cls.cluster.tusk("security", "certificate", user)

    def attempt(self, *attempts):
        """Evaluates the expressions in a task of Bob's."""
        file = self.cluster.scratch / "attempts.json"
        file.write_text(json.dumps(attempts))
        return json.loads(run_mapper(self.cluster, "bob", f"python3 {PROBE.name}", PROBE, file))

    def assert_refused(self, *attempts, errors=(errno.EACCES, errno.EPERM, errno.EROFS, errno.EXDEV)):
        self.assertEqual({attempt: result for attempt, result in self.attempt(*attempts).items() if result.get("errno") not in errors}, {})

    def ask(self, user, port, request):
        """Sends one message to a data port with the user's certificate, and returns everything that comes back."""
        files = self.cluster.directory / "security"
        context = ssl.create_default_context(cafile=files / "authority.pem")
        context.load_cert_chain(files / f"{user}.pem", files / f"{user}_key.pem")
        message = struct.pack("<II", 0, len(request) // 8) + request
        with context.wrap_socket(socket.create_connection((self.node, port), timeout=60), server_hostname=self.node) as connection:
            # The second length is invalid, so the server hangs up after its first answer.
            connection.sendall(struct.pack("<I", len(message)) + message + struct.pack("<I", 1))
            answer = b""
            with contextlib.suppress(ssl.SSLError, ConnectionError):
                while piece := connection.recv(1 << 16):
                    answer += piece
            return answer

    def test_the_tasktracker_reports_no_gap_on_this_kernel(self):
        self.assertRegex(self.cluster.output("curl", "-s", f"http://{self.node}:{TRACKER_PAGES}/metrics"), r"\ntusk_tasktracker_isolation_gaps 0\n",
                         self.cluster.log("node1-tasktracker"))

    def test_a_task_can_neither_read_nor_change_any_file_of_the_cluster_or_of_another_job(self):
        with waiting_job(self.cluster, "ann") as job:
            files = [path for path in self.cluster.directory.rglob("*") if path.is_file()]
            names = {path.name for path in files}
            self.assertLessEqual({"secret", "daemon_key.pem", "authority_key.pem", "tusk.toml", "token", "job.spec", "stderr", "namenode.log"}, names)
            self.assertTrue(any(job / "packs" in path.parents for path in files), "Ann's map output")
            files = [path for path in files if path.name != "authority.pem" and path.parent.name != "cache"]
            directories = {path.parent for path in files}
            on_files = ("open({!r}, 'rb')", "open({!r}, 'ab')", "os.utime({!r})", "os.link({!r}, 'link')", "os.truncate({0!r}, os.path.getsize({0!r}))",
                        "os.chmod({0!r}, os.stat({0!r}).st_mode)")
            on_directories = ("os.listdir({!r})", "os.mkdir({!r} + '/new')")
            results = self.attempt(*(one.format(str(path)) for path in files for one in on_files),
                                   *(one.format(str(path)) for path in directories for one in on_directories))
            # A daemon may have deleted a file meanwhile.
            self.assertEqual({attempt: result for attempt, result in results.items() if "errno" not in result}, {})
            self.assertEqual(results[f"open({str(job / 'token')!r}, 'rb')"], {"errno": errno.EACCES})

    def test_a_task_cannot_change_its_binary_which_other_jobs_share(self):
        self.assert_refused("os.chmod('../../job.bin', 0o755)", "os.link('../../job.bin', 'link')", "os.unlink('../../job.bin')", "os.fchmod(os.open('/dev/null', 0), 0o666)")

    def test_a_task_cannot_signal_or_trace_daemons_and_other_tasks(self):
        with waiting_job(self.cluster, "ann") as job:
            self.assertTrue(processes_with(job.name))
            attempts = ("os.kill({}, 0)", "trace({})", "open('/proc/{}/environ').read()", "open('/proc/{}/cmdline')", "resource.prlimit({}, 0)")
            pids = processes_with(str(self.cluster.directory))
            self.assertGreater(len(pids), 5)
            self.assert_refused(*(one.format(pid) for pid in pids for one in attempts), errors=(errno.ESRCH, errno.ENOENT))

    def test_a_task_cannot_connect_to_the_unix_sockets_of_daemons(self):
        sockets = [str(path) for path in self.cluster.directory.rglob("*") if path.is_socket()]
        self.assertIn("local.sock", [Path(path).name for path in sockets])
        self.assert_refused(*(f"connect({path!r})" for path in sockets))
        self.assertNotIn(f"@tusk-shuffle-{self.node}:", Path("/proc/net/unix").read_text())

    def test_a_task_has_no_capabilities_and_no_secrets_of_the_system(self):
        status = self.attempt("Path('/proc/self/status').read_text()").popitem()[1]["value"]
        self.assertEqual(re.findall(r"Cap(?:Prm|Eff|Amb):\s(\w+)", status), ["0" * 16] * 3)
        self.assert_refused("open('/etc/shadow')", "os.listdir('/root')")
        with tempfile.NamedTemporaryFile(dir="/tmp") as outside:
            self.assert_refused(f"open({outside.name!r})", errors=(errno.EACCES, errno.ENOENT))

    def test_a_task_can_do_ordinary_work(self):
        results = self.attempt("shell('echo b >f; echo a >>f; mv f $TMPDIR; sort $TMPDIR/f >/dev/stdout; id -un >/dev/null')", "bool(multiprocessing.Lock())",
                               "shell('tusk dfs -cat in')", "shell('tusk dfs -cat /user/ann/in')")
        sort, lock, own, foreign = results.values()
        self.assertEqual([sort, lock, own], [{"value": "a\nb\n"}, {"value": "True"}, {"value": "words of bob\n"}])
        self.assertRegex(foreign["failed"], "(?i)permission denied")

    def test_the_stages_of_a_query_run_confined(self):
        before = self.cluster.tusk("job", "list", "--all").count("SUCCEEDED")
        self.cluster.tusk("sql", "-c", "CREATE TABLE numbers AS SELECT g AS n FROM generate_series(1, 1000) g; GRANT SELECT ON numbers TO ann")
        rows = self.cluster.sql("ann", "SET tusk.mode = 'batch'", "SELECT n % 2, sum(n) FROM numbers GROUP BY 1 ORDER BY 1")
        self.assertEqual(rows, "0|250500\n1|250000")
        self.assertGreater(self.cluster.tusk("job", "list", "--all").count("SUCCEEDED"), before)

    def test_settings_name_further_paths(self):
        allowed = self.attempt(f"open('{self.shared}/read/model').read()", f"open('{self.shared}/write/new', 'w').write('four')")
        self.assertEqual(list(allowed.values()), [{"value": "read/model"}, {"value": "4"}])
        self.assert_refused(f"open('{self.shared}/read/model', 'a')", f"open('{self.shared}/read/private/key')", f"open('{self.shared}/other')")

    def test_no_child_outlives_its_task_while_the_job_goes_on(self):
        duration = f"600.{os.getpid()}"
        mapper = self.cluster.scratch / "leave.sh"
        mapper.write_text(f"cat; setsid sh -c 'touch left; exec sleep {duration}' </dev/null >/dev/null 2>&1 & until [ -e left ]; do sleep 0.01; done\n")
        with waiting_job(self.cluster, "bob", mapper=mapper):
            wait_until(lambda: not processes_with(duration), "the map's child has ended")

    def test_the_tasktracker_serves_no_file_that_a_task_links_to(self):
        with waiting_job(self.cluster, "ann") as job:
            pack = next((job / "packs").iterdir())
            pack.rename(job / "moved")
            pack.symlink_to(job / "moved")
            answer = self.ask("ann", SHUFFLE_PORT, shuffle_request(job.name))
        self.assertIn(b"cannot open", answer)
        self.assertNotIn(b"words of ann", answer)

    def test_only_the_owner_fetches_map_output(self):
        with waiting_job(self.cluster, "ann") as job:
            self.assertIn(b"words of ann", self.ask("ann", SHUFFLE_PORT, shuffle_request(job.name)))
            answer = self.ask("bob", SHUFFLE_PORT, shuffle_request(job.name))
        self.assertIn(b"bob may not fetch the map output", answer)
        self.assertNotIn(b"words of ann", answer)

    def test_a_login_alone_neither_reads_nor_writes_a_block(self):
        block = int(re.search(r"blk_(\d+)", self.cluster.tusk("fsck", "/user/ann/in", "-files", "-blocks"))[1])
        for request in (read_request(block), write_request(block)):
            answer = self.ask("bob", DATA_PORT, request)
            self.assertIn(b"token", answer)
            self.assertNotIn(b"words of ann", answer)

    def test_an_error_does_not_reveal_the_client_id_that_holds_a_lease(self):
        """The ID is all that the NameNode asks of a writer before it hands out the block token of an open file."""
        self.cluster.tusk("dfs", "-touchz", "/open")
        self.cluster.tusk("dfs", "-chmod", "666", "/open")
        command = [self.cluster.binaries / "tusk", "dfs", "-appendToFile", "-", "/open"]
        with subprocess.Popen(command, env=self.cluster.environment("ann"), stdin=subprocess.PIPE):
            holder = wait_until(lambda: re.search(r"client_(\w{16})(\w{16})", self.cluster.tusk("dfsadmin", "-listOpenFiles")), "Ann writes")
            message = self.cluster.refused("dfs", "-appendToFile", "-", "/open", user="bob", stdin="more")
        self.assertIn(holder[1], message)
        self.assertNotIn(holder[2], message)

    def start_tasktracker(self, *settings, before=None):
        """A further TaskTracker, which never reaches the JobTracker."""
        own = [f"tasktracker_dir={self.cluster.scratch}/tracker", f"tasktracker_host={self.cluster.subnet}.9", f"jobtracker_address={self.cluster.subnet}.9:1"]
        flags = [word for setting in (*(f"mapreduce.{one}" for one in own), *settings) for word in ("--set", setting)]
        tracker = self.enterContext(subprocess.Popen([self.cluster.binaries / "tusk", "tasktracker", *flags], env=self.cluster.environment(), text=True,
                                                     stderr=subprocess.PIPE, preexec_fn=before))  # noqa: PLW1509 (the test has one thread)
        self.addCleanup(tracker.kill)
        return tracker

    def test_without_landlock_the_tasktracker_refuses_to_start_unless_a_setting_allows_it(self):
        refusing = self.start_tasktracker(before=hide_landlock)
        self.assertRegex(refusing.communicate(timeout=60)[1], "cannot confine tasks: the kernel has no Landlock.*isolation.mode")
        self.assertNotEqual(refusing.returncode, 0)
        self.start_tasktracker("isolation.mode=best_effort", before=hide_landlock)
        metrics = wait_until(lambda: self.cluster.run("curl", "-s", f"http://{self.cluster.subnet}.9:{TRACKER_PAGES}/metrics").stdout, "it has started")
        self.assertIn("\ntusk_tasktracker_isolation_gaps 1\n", metrics)

    def test_wrong_settings_are_refused_by_name(self):
        for setting, message in {"isolation.mode=on": "required, best_effort or off", "isolation.read_paths=relative": "not an absolute path",
                                 f"isolation.write_paths={self.cluster.directory}/security": "holds keys"}.items():
            self.assertIn(message, self.start_tasktracker(setting).communicate(timeout=60)[1])


@unittest.skipIf(BIN.resolve().is_relative_to("/tmp"), "a /tmp of the job's own would hide the programs")
class OwnTemporaryDirectory(unittest.TestCase):
    def test_each_job_has_an_empty_tmp_of_its_own(self):
        with mock.patch.object(tempfile, "tempdir", "/var/tmp"), LocalCluster("--secure", nodes=1) as cluster:
            add_user(cluster, "bob")
            name = f"left-by-a-task-{os.getpid()}"
            for _ in range(2):
                self.assertEqual(run_mapper(cluster, "bob", f"sh -c 'ls -A /tmp; echo mine >/tmp/{name}; cat /tmp/{name}'"), "mine\n")
            self.assertFalse(Path("/tmp", name).exists())
