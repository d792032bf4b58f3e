"""The machine's other accounts cannot read what daemons keep on its disks, and a secured cluster's SQL verifies every user."""
import os
import pwd
import re
import stat
import subprocess
from contextlib import contextmanager
from pathlib import Path

import pytest
from local_cluster import BIN, LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="a second account needs root")

NOBODY = pwd.getpwnam("nobody")
SECRET = "a private line"


@contextmanager
def umask(bits):
    before = os.umask(bits)
    try:
        yield
    finally:
        os.umask(before)


def mode_of(path):
    return stat.S_IMODE(path.stat().st_mode)


def as_nobody(*command, group=NOBODY.pw_gid):
    return subprocess.run(command, user=NOBODY.pw_uid, group=group, extra_groups=[], cwd="/", capture_output=True, text=True, check=False)


def readable_files(directory, group=NOBODY.pw_gid):
    """The account is given the names, so a directory that it can pass without listing it hides nothing."""
    # Unlike rglob, os.walk passes over a directory that a running daemon has just deleted.
    paths = [Path(parent, name) for parent, _, names in os.walk(directory) for name in names]
    files = [path for path in paths if path.is_file() and not path.is_symlink()]
    assert files
    found = as_nobody("sh", "-c", 'for file; do test -r "$file" && echo "$file"; done', "sh", *files, group=group).stdout
    return {os.path.relpath(line, directory) for line in found.splitlines()}


def open_to_all(directory):
    """Gives a tree the modes that earlier releases gave it."""
    for path in [directory, *directory.rglob("*")]:
        if not path.is_symlink() and not path.is_socket():
            path.chmod(mode_of(path) | (0o055 if path.is_dir() else 0o044))


@needs_root
def test_a_local_cluster_keeps_its_data_to_itself_and_closes_that_of_an_earlier_release():
    with umask(0), LocalCluster("--flows", "--no-console", "--folders", "2", nodes=1) as cluster:
        cluster.root.chmod(0o711)
        cluster.tusk("dfs", "-put", "-", "/notes", stdin=SECRET + "\n")
        cluster.tusk("job", "streaming", "-input", "/notes", "-output", "/copy", "-mapper", "tee /dev/stderr", "-reducer", "cat")
        for is_upgraded in (False, True):
            if is_upgraded:
                cluster.stop()
                open_to_all(cluster.directory)
                assert len(readable_files(cluster.directory)) > 20
                cluster.start()
            for group in (NOBODY.pw_gid, os.getegid()):
                assert readable_files(cluster.directory, group) == {"tusk.toml"}
            data = cluster.directory / "data"
            for name in ("namenode", "jobtracker", "coordinator", "scheduler", "node1/tasktracker"):
                assert mode_of(data / name) == 0o700, name
            assert mode_of(cluster.directory / "tusk.toml") == 0o644
            [socket] = data.glob("node1/datanode/*/local.sock")
            assert as_nobody("test", "-w", socket, group=os.getegid()).returncode == 0
            assert as_nobody("test", "-w", socket).returncode == 1
            assert cluster.tusk("dfs", "-cat", "/notes") == SECRET + "\n"


@needs_root
@pytest.mark.parametrize(("daemon", "name", "setting"), [
    ("namenode", "namenode", "dfs.namenode_dir"), ("jobtracker", "jobtracker", "mapreduce.jobtracker_dir"), ("coordinator", "coordinator", "coordination.dir"),
    ("scheduler", "scheduler", "scheduler.dir"), ("datanode", "node1/datanode", "dfs.datanode_dir"),
    ("tasktracker", "node1/tasktracker", "mapreduce.tasktracker_dir")])
def test_a_daemon_closes_only_its_own_files_in_a_shared_directory(stopped_cluster, daemon, name, setting):
    cluster = stopped_cluster
    directory = cluster.scratch / daemon
    (cluster.directory / "data" / name).rename(directory)
    (directory / "notes.txt").write_text("of somebody else\n")
    open_to_all(directory)
    flags = ["--set", f"{setting}={directory}", "--set", f"log.directory={directory}"]
    if "/" in name:
        flags += ["--set", f"dfs.datanode_host={cluster.subnet}.1", "--set", f"mapreduce.tasktracker_host={cluster.subnet}.1"]
    with umask(0):
        process = cluster.spawn("tusk", daemon, *flags, log=cluster.root / f"{daemon}.log")
    try:
        wait_until(lambda: process.poll() is not None or readable_files(directory) == {"notes.txt"}, f"the {daemon} to close its files")
        assert process.poll() is None, (cluster.root / f"{daemon}.log").read_text()
    finally:
        process.kill()
        process.wait()
    assert readable_files(directory) == {"notes.txt"}
    assert list(directory.glob(f"{daemon}*.log"))
    assert mode_of(directory) == 0o755


@pytest.fixture(scope="module")
def stopped_cluster():
    with LocalCluster("--flows", "--no-console", nodes=1) as cluster:
        cluster.root.chmod(0o711)
        cluster.scratch.chmod(0o755)
        cluster.tusk("dfs", "-put", "-", "/notes", stdin=SECRET + "\n")
        cluster.tusk("job", "streaming", "-input", "/notes", "-output", "/copy", "-mapper", "tee /dev/stderr")
        cluster.stop()
        yield cluster


@needs_root
def test_the_spool_is_private_with_the_records_of_a_flow_that_is_gone(stopped_cluster):
    cluster = stopped_cluster
    spool = cluster.scratch / "spool"
    (cluster.scratch / "private.log").write_text(SECRET + "\n")

    def has_records(flow):
        return any(SECRET.encode() in path.read_bytes() for path in spool.glob(f"{flow}/*.piece"))

    for flow in ("old", "new"):
        (cluster.scratch / "collect.toml").write_text(f'spool = "spool"\n[flows.{flow}]\nfiles = "private.log"\nto = "/logs"\n')
        with umask(0):
            agent = cluster.spawn("tusk", "collect", "collect.toml", log=cluster.root / "collect.log")
        try:
            wait_until(lambda flow=flow: has_records(flow), "the record in the spool")
        finally:
            agent.kill()
            agent.wait()
        assert readable_files(spool) == set()
        assert mode_of(spool) == 0o700
        open_to_all(spool)


def test_a_local_job_has_private_scratch_and_its_output_follows_the_umask(stopped_cluster):
    scratch = stopped_cluster.scratch
    (scratch / "tmp").mkdir()
    (scratch / "lines").write_text("a\n")
    with umask(0o002):
        stopped_cluster.tusk("job", "streaming", "--local", "-input", f"file://{scratch}/lines", "-output", f"file://{scratch}/modes", "-mapper",
                             f"sh -c 'stat -c %a {scratch}/tmp/tusk-local-* {scratch}/.tusk-between-*'", "-reducer", "NONE", env={"TMPDIR": str(scratch / "tmp")})
    [part] = (scratch / "modes").glob("part-*")
    assert part.read_text().split() == ["700", "700"]
    assert (mode_of(part.parent), mode_of(part)) == (0o775, 0o664)


def test_local_copies_follow_the_umask(start_cluster):
    cluster = start_cluster("--no-console", nodes=1)
    cluster.tusk("dfs", "-mkdir", "/tree")
    cluster.tusk("dfs", "-put", "-", "/tree/file", stdin="x\n")
    for bits in (0o002, 0o077):
        top = cluster.scratch / str(bits)
        with umask(bits):
            top.mkdir()
            cluster.tusk("dfs", "-get", "/tree", top / "got")
            cluster.tusk("dfs", "-getmerge", "/tree", top / "merged")
            cluster.tusk("sql", "-o", top / "printed", "-c", f"\\copy (SELECT 1) TO '{top}/copied'", "-c", "SELECT 1")
            cluster.tusk("hive", "-e", f"INSERT OVERWRITE LOCAL DIRECTORY '{top}/hive' SELECT 1")
            cluster.tusk("pig", "-x", "local", "-e", f"rows = LOAD '{top}/merged'; STORE rows INTO '{top}/pig';")
        found = {path: mode_of(path) for path in top.rglob("*")}
        assert len(found) >= 9
        assert found == {path: (0o777 if path.is_dir() else 0o666) & ~bits for path in found}


@pytest.mark.parametrize("authentication", [(), ("--set", "sql.authentication=trust")])
def test_sql_does_not_start_with_certificates_and_no_way_to_verify_a_user(certificates_only, authentication):
    refusal = certificates_only.refused("sqlgateway", *authentication, timeout=30)
    assert "security.secret_file" in refusal and "scram-sha-256" in refusal and "sql.users_file" in refusal


def test_with_certificates_sql_takes_passwords_and_the_metastore_stays_shut(certificates_only):
    cluster = certificates_only
    users = cluster.scratch / "users"
    users.write_text(cluster.tusk("sqlpassword", "ann", stdin="correct horse\n"))
    flags = ("--set", "sql.authentication=scram-sha-256", "--set", f"sql.users_file={users}")
    assert "login.hadoop_protection" in cluster.refused("sqlgateway", *flags, "--set", "metastore.port=9083", timeout=30)
    host, port = cluster.sql_address()

    def ask(password):
        return cluster.run("psql", "-XAtw", "-h", host, "-p", str(port), "-U", "ann", "-d", "tusk", "-c", "SELECT 7", env={"PGPASSWORD": password})

    gateway = cluster.spawn(BIN / "tusk", "sqlgateway", *flags, log=cluster.root / "gateway.log")
    try:
        wait_until(lambda: ask("correct horse").stdout == "7\n", "the gateway to answer")
        assert "password authentication failed" in ask("wrong").stderr
    finally:
        gateway.terminate()
        gateway.wait()


@pytest.fixture(scope="module")
def certificates_only():
    with LocalCluster("--secure", "--no-console", nodes=1) as cluster:
        settings = cluster.directory / "tusk.toml"
        settings.write_text(re.sub(r"^secret_file.*\n", "", settings.read_text(), flags=re.MULTILINE))
        cluster.kill("all")
        for name in ("namenode", "node1/datanode"):
            cluster.restart(name)
        yield cluster
