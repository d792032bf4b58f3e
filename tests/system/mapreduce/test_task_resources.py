"""A TaskTracker with small disks and little memory of its own. It is the only one that takes tasks."""
import collections
import contextlib
import os
import shutil
import tempfile
from pathlib import Path

import pytest
from local_cluster import LocalCluster, set_flags
from shell_jobs import ShellJob, trackers
from waiting import wait_until

pytestmark = pytest.mark.cluster(nodes=1)

DISK_MIB = 200
GROUPS = Path("/sys/fs/cgroup/memory")


@contextlib.contextmanager
def tracker(cluster, directory, settings=None, prelude="true"):
    """Yields its two directories, each on a file system of its own, as this process sees them."""
    cluster.tusk("job", "drain", "node1")
    disks = [directory / "a", directory / "b"]
    mounts = "".join(f"mkdir {disk} && mount -t tmpfs -o size={DISK_MIB}m none {disk} && " for disk in disks)
    flags = set_flags({"mapreduce.tasktracker_host": f"{cluster.subnet}.9", "dfs.node_name": directory.name, "mapreduce.map_slots": "2",
                       "mapreduce.tasktracker_dir": ", ".join(f"{disk}/tasks" for disk in disks), **(settings or {})})
    namespace = ["--mount"] if os.getuid() == 0 else ["--mount", "--map-root-user"]
    process = cluster.spawn("unshare", *namespace, "sh", "-c", f'{prelude} && {mounts} exec "$@"', "sh", cluster.program("tusk"), "tasktracker", *flags,
                            log=directory / "log")
    try:
        wait_until(lambda: process.poll() is not None or directory.name in trackers(cluster), "the TaskTracker")
        assert process.poll() is None, (directory / "log").read_text()
        yield [Path(f"/proc/{process.pid}/root{disk}/tasks") for disk in disks]
        assert process.poll() is None, (directory / "log").read_text()
    finally:
        process.terminate()
        process.wait()
        cluster.tusk("job", "drain", directory.name, "--timeout", "0s", "--no-wait")


def gated(gate):
    """The maps from number 6 on wait for the file."""
    return f'read number; while [ "$number" -ge 6 ] && [ ! -e {gate} ]; do sleep 0.1; done; echo $number'


@pytest.mark.ci
def test_a_job_outlives_a_disk_which_is_used_again_when_it_works(cluster, tmp_path):
    with tracker(cluster, tmp_path) as disks:
        job = ShellJob(cluster, "two_disks", gated(tmp_path / "gate"), "--set", "mapreduce.max_attempts=1", "--set", "mapreduce.speculation=false",
                       maps=8, reducers=1)
        wait_until(lambda: job.status()["maps_done"] == 6, "six maps")
        assert all(list(disk.glob("jobs/*/packs/*")) for disk in disks)
        # The reducer would otherwise have fetched all that is lost.
        cluster.tusk("job", "drain", tmp_path.name, "--no-wait")
        cluster.tusk("job", "kill", next(attempt["id"] for attempt in job.status()["attempts"] if "_r_" in attempt["id"]))
        disks[0].rename(disks[0].with_name("old"))
        disks[0].touch()
        wait_until(lambda: job.status()["maps_done"] < 6, "the loss of map output")
        assert "a/tasks has failed" in cluster.tusk("job", "trackers")
        assert "cannot use a disk" in cluster.run("tusk", "doctor").stdout
        cluster.tusk("job", "undrain", tmp_path.name)
        (tmp_path / "gate").touch()
        assert (job.wait()["state"], job.lines()) == ("SUCCEEDED", [str(number) for number in range(8)])
        disks[0].unlink()
        wait_until(lambda: "disk_problem" not in trackers(cluster)[tmp_path.name], "the disk's return")
        places = ShellJob(cluster, "places", "pwd", maps=6)
        assert places.wait()["state"] == "SUCCEEDED"
        assert {Path(line).relative_to(tmp_path).parts[0] for line in places.lines()} == {"a", "b"}


def test_a_full_disk_gets_no_tasks(cluster, tmp_path):
    with tracker(cluster, tmp_path) as disks:
        with contextlib.suppress(OSError):
            disks[1].with_name("ballast").write_bytes(bytes(DISK_MIB << 20))
        job = ShellJob(cluster, "beside_full", "pwd", "--set", "mapreduce.max_attempts=1", maps=6)
        assert job.wait()["state"] == "SUCCEEDED"
        assert {Path(line).relative_to(tmp_path).parts[0] for line in job.lines()} == {"a"}
        assert "b/tasks is full" in trackers(cluster)[tmp_path.name]["disk_problem"]


def test_the_submitter_learns_that_its_job_was_killed_for_filling_the_disks(cluster, tmp_path):
    # The reserve exceeds a map's output, so the disks count as full before a write fails.
    with tracker(cluster, tmp_path, {"tasktracker.reserved_bytes": "100m"}):
        job = ShellJob(cluster, "too_large", "yes $(seq -s - 300) | head -n 5000", maps=100, reducers=1)
        assert job.wait()["state"] == "KILLED"
        assert f"{job.id} was killed: the disks of all TaskTrackers were full" in job.log.read_text()


def test_a_deleted_cache_is_filled_again(cluster, tmp_path):
    with tracker(cluster, tmp_path) as disks:
        for name in ("cached", "fetched_again"):
            status = ShellJob(cluster, name, "cat", maps=2).wait()
            assert (status["state"], status["failed_attempts"]) == ("SUCCEEDED", 0)
            for disk in disks:
                shutil.rmtree(disk / "cache")


def test_many_damaged_map_outputs_are_made_again(cluster, tmp_path):
    """If each cost the reducer a longer pause, they would take minutes."""
    with tracker(cluster, tmp_path) as disks:
        command = f'read number; while [ "$number" = 39 ] && [ ! -e {tmp_path}/gate ]; do sleep 0.1; done; seq 100000'
        job = ShellJob(cluster, "damaged", command, "--set", "mapreduce.speculation=false", maps=40, reducers=1)
        wait_until(lambda: job.status()["maps_done"] == 39, "the maps")
        for output in [file for disk in disks for file in disk.glob("jobs/*/**/*.seg")]:
            with output.open("r+b") as file:
                for offset in range(200_000, output.stat().st_size - 100_000, 300_000):
                    os.pwrite(file.fileno(), b"XXXXXXXX", offset)
        cluster.tusk("job", "kill", next(attempt["id"] for attempt in job.status()["attempts"] if "_r_" in attempt["id"]))
        (tmp_path / "gate").touch()
        status = job.wait()
        assert status["state"] == "SUCCEEDED" and status["failed_attempts"] >= 39
        assert collections.Counter(job.lines()) == {str(number): 40 for number in range(1, 100_001)}


WRITE_FOR_EVER = "while head -c 2000000 /dev/zero >&3; do sleep 0.1; done"


@pytest.mark.parametrize("opening", ["exec 3>scratch", "exec 3>scratch; rm scratch"])
@pytest.mark.parametrize("setting, message", [("task_disk_bytes", "more than the 50 M of tasktracker.task_disk_bytes"), ("reserved_bytes", "had only")])
def test_a_task_that_writes_without_end_is_ended_and_its_files_are_deleted(cluster, tmp_path, setting, message, opening):
    with tracker(cluster, tmp_path, {f"tasktracker.{setting}": "50m" if setting == "task_disk_bytes" else "120m"}) as disks:
        bystander = ShellJob(cluster, f"beside_{tmp_path.name}", f"while [ ! -e {tmp_path}/gate ]; do sleep 0.1; done")
        status = ShellJob(cluster, tmp_path.name, f"{opening}; {WRITE_FOR_EVER}", "--set", "mapreduce.max_attempts=2").wait()
        assert status["state"] == "FAILED" and message in status["failure"], status
        wait_until(lambda: all(shutil.disk_usage(disk).used < 40 << 20 for disk in disks), "free disks")
        (tmp_path / "gate").touch()
        assert (bystander.wait()["state"], len(bystander.status()["attempts"])) == ("SUCCEEDED", 1)


def test_the_disk_limit_holds_inside_the_confinement_of_a_secured_cluster(monkeypatch):
    # Jobs get a /tmp of their own only if the cluster lies elsewhere.
    monkeypatch.setattr(tempfile, "tempdir", "/var/tmp")
    with LocalCluster("--secure", "--set=tasktracker.task_disk_bytes=20m", nodes=1) as secured:
        for number, opening in enumerate(["exec 3>scratch; rm scratch", "exec 3>/tmp/scratch", "exec 3>/tmp/scratch; rm /tmp/scratch"]):
            command = f"{opening}; head -c 40000000 /dev/urandom >&3; sleep 60"
            status = ShellJob(secured, f"writer{number}", command, "--set", "mapreduce.max_attempts=1").wait()
            assert status["state"] == "FAILED" and "tasktracker.task_disk_bytes" in status["failure"], (opening, status)


@pytest.mark.skipif(not os.access(GROUPS / "cgroup.procs", os.W_OK), reason="needs the right to make control groups of version 1")
@pytest.mark.parametrize("pause, message", [(0.05, "of memory and was killed, because the node had only"), (0, "memory")])
def test_a_task_that_grows_without_end_is_ended_and_nothing_else(cluster, tmp_path, pause, message):
    group = GROUPS / f"tusk-test-{os.getpid()}"
    group.mkdir()
    try:
        (group / "memory.limit_in_bytes").write_text(str(600 << 20))
        with tracker(cluster, tmp_path, prelude=f"echo $$ >{group}/cgroup.procs"):
            bystander = ShellJob(cluster, f"beside_leak{pause}", f"while [ ! -e {tmp_path}/gate ]; do sleep 0.1; done")
            leak = f"python3 -c 'import time\nkept = []\nwhile True: kept.append(b\"x\" * 3_000_000); time.sleep({pause})'"
            status = ShellJob(cluster, f"leak{pause}", leak, "--set", "mapreduce.max_attempts=1").wait()
            assert status["state"] == "FAILED" and message in status["failure"], status
            (tmp_path / "gate").touch()
            assert (bystander.wait()["state"], len(bystander.status()["attempts"])) == ("SUCCEEDED", 1)
    finally:
        wait_until(lambda: not (group / "cgroup.procs").read_text(), "an empty control group")
        group.rmdir()


@pytest.mark.ci
def test_a_damaged_epoch_is_replaced_by_the_copy_of_another_disk(cluster, tmp_path):
    files = [tmp_path / disk / "epoch" for disk in "ab"]
    flags = set_flags({"mapreduce.tasktracker_host": f"{cluster.subnet}.10", "dfs.node_name": "epochs",
                       "mapreduce.tasktracker_dir": ",".join(str(file.parent) for file in files)})
    intact = "tusk-epoch 1\n" + "1".zfill(20) + "\n"
    for file in files:
        file.parent.mkdir()
        file.write_text("damaged")
    assert "is damaged" in cluster.refused("tasktracker", *flags)
    assert [file.read_text() for file in files] == ["damaged"] * 2

    files[1].write_text(intact)
    process = cluster.spawn(cluster.program("tusk"), "tasktracker", *flags, log=tmp_path / "log")
    try:
        wait_until(lambda: process.poll() is not None or "epochs" in trackers(cluster), "the TaskTracker")
        assert process.poll() is None, (tmp_path / "log").read_text()
        assert all(file.read_text() >= intact for file in files)
    finally:
        process.terminate()
        process.wait()
        cluster.tusk("job", "drain", "epochs", "--timeout", "0s", "--no-wait")
