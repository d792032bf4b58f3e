"""Mistakes with the directories of the NameNode, the JobTracker and the coordinator. See test_mistakes.py."""
import contextlib
import shutil

from master_pages import DIRECTORY_SETTING, page, status
from waiting import wait_until

EMPTY = {"cause": "is empty or missing, but a .* has run on it before", "remedy": "mount its disk, or restore a backup"}
NO_LOG = {"cause": "but no log", "remedy": "put log/ back, or .*`tusk restore"}


def directory_of(drill, master):
    return drill.cluster.directory / "data" / master


@contextlib.contextmanager
def set_aside(drill, master):
    """Stops the master and yields where its directory was moved. At the end, the master runs on that directory again."""
    drill.cluster.kill(master)
    directory, aside = directory_of(drill, master), drill.scratch() / master
    directory.rename(aside)
    yield aside
    shutil.rmtree(directory, ignore_errors=True)
    aside.rename(directory)
    drill.cluster.restart(master)


def expect_refusal(drill, master, directory=None, **message):
    """The master must exit with this message, and add nothing to the directory."""
    directory = directory or directory_of(drill, master)
    before = sorted(directory.rglob("*"))
    drill.expect_message(drill.cluster.refused(master, "--set", f"{DIRECTORY_SETTING[master]}={directory}"), **message)
    assert sorted(directory.rglob("*")) == before


def create_foreign_directory(drill, master):
    """Returns the directory of a master of another cluster."""
    directory = drill.scratch() / master
    host = f"{drill.cluster.subnet}.200"
    ports = {"dfs.namenode_address": 8020, "dfs.namenode_http_address": 9870, "mapreduce.jobtracker_address": 8021,
             "mapreduce.jobtracker_http_address": 50030, "coordination.address": 2888, "coordination.client_address": 2181,
             "coordination.http_address": 50081}
    settings = {name: f"{host}:{port}" for name, port in ports.items()} | {DIRECTORY_SETTING[master]: directory, "coordination.log_segment": "1m"}
    with drill.run_daemon(master, settings):
        wait_until((directory.parent / f".{master}.marker").exists, f"another {master} has started")
    return directory


def swap_with_another_cluster(drill, master):
    foreign = create_foreign_directory(drill, master)
    with set_aside(drill, master):
        foreign.rename(directory_of(drill, master))
        expect_refusal(drill, master, cause="belongs to another cluster", remedy="mount or put back the right directory")


def mistake_namenode_disk_not_mounted(drill):
    """The mount point is an empty directory."""
    with set_aside(drill, "namenode"):
        directory_of(drill, "namenode").mkdir()
        expect_refusal(drill, "namenode", **EMPTY)


def mistake_namenode_on_a_mistyped_directory(drill):
    """No marker exists there, so the DataNodes are the evidence."""
    with set_aside(drill, "namenode"), drill.run_daemon("namenode", {"dfs.namenode_dir": drill.scratch() / "typo"}):
        message = {"cause": "new and empty, but DataNode .* belongs to an existing cluster", "remedy": "mount or restore its directory"}
        drill.expect_message(lambda: drill.status().get("safe_mode_reason", ""), **message)
        drill.expect_message(drill.cluster.refused("dfs", "-D", "dfs.client_timeout=1s", "-mkdir", "/refused"), **message)


def mistake_namenode_with_only_its_images(drill):
    """With the log as well, the NameNode starts and has every file."""
    drill.cluster.tusk("dfsadmin", "-saveNamespace")
    drill.write()
    with set_aside(drill, "namenode") as aside:
        shutil.copytree(aside / "image", directory_of(drill, "namenode") / "image")
        expect_refusal(drill, "namenode", **NO_LOG)
        shutil.rmtree(aside / "state")
        for name in ("state.ok", "identity"):
            (aside / name).unlink()


def mistake_cleaning_up_the_namenodes_directories(drill):
    """Only the small files are left, among them the identity that DataNodes trust."""
    with set_aside(drill, "namenode") as aside:
        shutil.copytree(aside, directory_of(drill, "namenode"), ignore=shutil.ignore_patterns("log", "state", "image"))
        expect_refusal(drill, "namenode", **NO_LOG)


def mistake_namenode_on_another_clusters_directory(drill):
    """Two disks were swapped."""
    swap_with_another_cluster(drill, "namenode")


def mistake_jobtracker_on_another_clusters_directory(drill):
    """It would run the other cluster's jobs."""
    swap_with_another_cluster(drill, "jobtracker")


def mistake_coordinator_on_another_clusters_directory(drill):
    """It would serve the other cluster's locks."""
    swap_with_another_cluster(drill, "coordinator")


def mistake_masters_on_the_directories_of_other_daemons(drill):
    """The settings were mixed up."""
    owners = {"namenode": "NameNode", "jobtracker": "JobTracker", "coordinator": "coordinator", "node1/datanode/disk1": "DataNode"}
    for master, setting in DIRECTORY_SETTING.items():
        for other, owner in owners.items():
            if other != master:
                output = drill.cluster.refused(master, "--set", f"{setting}={directory_of(drill, other)}")
                drill.expect_message(output, cause=f"is the directory of a {owner}", remedy=f"correct {setting}")


def mistake_jobtracker_directory_emptied(drill):
    """First all of it is missing, then only its journal."""
    with set_aside(drill, "jobtracker") as aside:
        expect_refusal(drill, "jobtracker", **EMPTY)
        shutil.copytree(aside, directory_of(drill, "jobtracker"), ignore=shutil.ignore_patterns("meta", "*.seg", "*.spare", "*.tmp"))
        expect_refusal(drill, "jobtracker", cause="has lost the file meta", remedy="put the file back, or")


def mistake_lone_coordinator_directory_emptied(drill):
    """Its znodes are back with the directory."""
    name = drill.cluster.tusk("coord", "create", "--sequential", "/kept", "value").strip()
    with set_aside(drill, "coordinator"):
        expect_refusal(drill, "coordinator", **EMPTY)
    assert drill.cluster.tusk("coord", "get", name).strip() == "value"


def mistake_all_coordinators_of_a_group_emptied(drill):
    """They wait instead of founding a new, empty group."""
    hosts = [f"{drill.cluster.subnet}.{number}" for number in (201, 202)]
    root = drill.scratch()

    def member(host):
        return drill.run_daemon("coordinator", {"coordination.dir": root / host, "coordination.members": ",".join(f"{one}:2888" for one in hosts),
                                                "coordination.address": f"{host}:2888", "coordination.client_address": f"{host}:2181",
                                                "coordination.http_address": f"{host}:50081", "coordination.log_segment": "1m"})

    with member(hosts[0]), member(hosts[1]):
        wait_until(lambda: all((root / f".{host}.marker").exists() for host in hosts), "the group is founded")
    for host in hosts:
        shutil.rmtree(root / host)
    with member(hosts[0]) as output, member(hosts[1]):
        drill.expect_message(output, cause="no member has the group's state", remedy="restore a backup")


def mistake_coordinator_cloned_for_a_new_member(drill):
    """The copy has the member id of the original."""
    with set_aside(drill, "coordinator") as aside:
        clone = drill.copy_of(aside)
    host = f"{drill.cluster.subnet}.200"
    settings = {"coordination.dir": clone, "coordination.address": f"{host}:2888", "coordination.client_address": f"{host}:2181",
                "coordination.http_address": f"{host}:50081"}
    with drill.run_daemon("coordinator", settings) as output:
        drill.expect_message(output, cause="is a copy of the directory of the coordinator that runs at", remedy="empty the copy")
    assert len(status(drill.cluster, "coordinator")["members"]) == 1
    assert page(drill.cluster, "coordinator", "/readyz")


def mistake_starting_on_a_backup_or_restoring_over_the_current_directory(drill):
    """The backup is older than the last file."""
    backup = drill.scratch() / "backup"
    drill.cluster.tusk("backup", backup, "namenode")
    drill.write()
    drill.expect_message(drill.cluster.refused("restore", backup), cause="a NameNode is running", remedy="stop it")
    with set_aside(drill, "namenode") as aside:
        expect_refusal(drill, "namenode", backup, cause="is a backup", remedy="run `tusk restore")
        output = drill.cluster.refused("restore", "--set", f"dfs.namenode_dir={aside}", backup)
        drill.expect_message(output, cause="is not empty", remedy="move the directory aside")
