"""Mistakes that put blocks at risk: a NameNode on an older directory, and DataNodes on the wrong ones. See test_mistakes.py."""
import contextlib
import shutil

from waiting import wait_until

OLDER = {"cause": "directory is older than the cluster", "remedy": r"put the current dfs\.namenode_dir back, or run `tusk dfsadmin -safemode forceExit`"}
EMPTY = {"cause": r"is empty, but the DataNode in this place held \d+ replicas", "remedy": "mount its disk .* `touch .*/new-disk`"}
CLONE = {"cause": "has the identity of the running DataNode node.* is a clone", "remedy": r"stop the clone and give it an empty dfs\.datanode_dir"}
OTHER_CLUSTER = {"cause": r"belongs to cluster \d+, this is cluster \d+", "remedy": r"correct the DataNode's dfs\.datanode_dir or dfs\.namenode_address"}
READ_ONLY = {"cause": "cannot open .*/lock: Permission denied", "remedy": "make the directory writable"}


@contextlib.contextmanager
def stopped(drill, *processes):
    for process in processes:
        drill.cluster.kill(process)
    yield
    for process in processes:
        drill.cluster.restart(process)


def copy_namenode(drill):
    with stopped(drill, "namenode"):
        copy = drill.copy_of(drill.cluster.directory / "data/namenode")
    drill.wait_until_healthy()
    return copy


@contextlib.contextmanager
def older_namenode(drill, directory):
    """Runs the NameNode on this directory until all DataNodes have registered with it."""
    with drill.run_daemon("namenode", {"dfs.namenode_dir": directory}) as output:
        wait_until(lambda: drill.status().get("live_nodes") == 3, "the DataNodes register")
        drill.expect_message(output, **OLDER)
        yield output


def confirm_current_directory(drill):
    """If the older NameNode has made a change that a DataNode has heard of, going back gives that change up, and needs a confirmation too."""
    with drill.run_daemon("namenode", {"dfs.namenode_dir": drill.cluster.directory / "data/namenode"}):
        wait_until(lambda: drill.status().get("live_nodes") == 3, "the DataNodes register")
        drill.cluster.tusk("dfsadmin", "-safemode", "forceExit")


def mistake_namenode_on_yesterdays_directory(drill):
    """Old files can be read, and nothing can be changed."""
    old_file = drill.write()
    yesterday = copy_namenode(drill)
    drill.write(replicas=1)
    with stopped(drill, "namenode"), older_namenode(drill, yesterday):
        drill.expect_message(drill.cluster.refused("dfs", "-mkdir", "/refused"), **OLDER)
        copy = drill.scratch() / "copy"
        drill.cluster.tusk("dfs", "-get", old_file, copy)
        assert copy.read_bytes() == drill.files[old_file]


def mistake_leaving_safe_mode_on_the_first_days_directory(drill):
    """That namespace has no blocks, so it has no reason of its own to wait for DataNodes."""
    drill.write()
    with stopped(drill, "namenode"), older_namenode(drill, drill.copy_of(drill.first_namenode_directory)):
        drill.expect_message(drill.cluster.refused("dfsadmin", "-safemode", "leave"), **OLDER)
        assert drill.status()["awaits_confirmation"]


def mistake_restarting_an_older_namenode_again_and_again(drill):
    """Its epoch overtakes that of the current directory."""
    yesterday = copy_namenode(drill)
    drill.write()
    epoch = drill.status()["epoch"]
    with stopped(drill, "namenode"):
        for _ in range(3):
            with older_namenode(drill, yesterday):
                last_epoch = drill.status()["epoch"]
        assert last_epoch > epoch + 1


def mistake_older_namenode_before_the_datanodes(drill):
    """It is out of safe mode, and has made a change of its own, when the first DataNode registers."""
    yesterday = copy_namenode(drill)
    drill.write(replicas=1)
    with stopped(drill, "namenode"):
        with contextlib.ExitStack() as running:
            with stopped(drill, "node1/datanode", "node2/datanode", "node3/datanode"):
                output = running.enter_context(drill.run_daemon("namenode", {"dfs.namenode_dir": yesterday}))
                wait_until(drill.status, "the NameNode answers")
                drill.cluster.tusk("dfsadmin", "-safemode", "leave")
                drill.cluster.tusk("dfs", "-mkdir", "/too-early")
            drill.expect_message(output, **OLDER)
        confirm_current_directory(drill)


def mistake_older_namenode_after_appends_and_truncations(drill):
    """No block is unknown to it, but some have changed."""
    longer, shorter = drill.write(), drill.write()
    yesterday = copy_namenode(drill)
    drill.append(longer)
    drill.truncate(shorter)
    with stopped(drill, "namenode"), older_namenode(drill, yesterday):
        assert drill.status()["safe_mode"]


def mistake_whole_cluster_started_on_an_older_directory(drill):
    """The start fails with the reason, but leaves the NameNode running so that it could be confirmed."""
    directory, today = drill.cluster.directory / "data/namenode", drill.scratch() / "namenode"
    drill.write()
    yesterday = copy_namenode(drill)
    drill.write()
    drill.cluster.stop()
    directory.rename(today)
    yesterday.rename(directory)
    cluster = drill.cluster
    drill.expect_message(cluster.refused("cluster", "start", "--dir", cluster.directory, "--subnet", cluster.subnet, "--nodes", "3", *cluster.flags), **OLDER)
    drill.expect_message(cluster.tusk("dfsadmin", "-safemode", "get"), **OLDER)
    cluster.stop()
    shutil.rmtree(directory)
    today.rename(directory)
    cluster.start()


def mistake_confirming_an_older_directory(drill):
    """The newer blocks are kept, and count again when the current directory is back."""
    yesterday = copy_namenode(drill)
    drill.write(replicas=1)
    drill.write()
    with stopped(drill, "namenode"):
        with older_namenode(drill, yesterday):
            wait_until(lambda: drill.status()["unknown_replicas"] >= 4, "the newer replicas are reported")
            drill.cluster.tusk("dfsadmin", "-safemode", "forceExit")
            drill.cluster.tusk("dfs", "-put", drill.random_file(), "/given-up-later")
            assert drill.status()["unknown_replicas"] >= 4
        confirm_current_directory(drill)


class Node:
    """A DataNode of the cluster, chosen by the seed."""

    def __init__(self, drill, number=None):
        self.drill, self.number = drill, number or drill.random.randint(1, 3)
        self.name, self.process = f"node{self.number}", f"node{self.number}/datanode"
        self.directory = drill.cluster.directory / "data" / self.process
        self.disks = disks_in(self.directory)

    def run_on(self, disks, read_only=None, **settings):
        own = {"datanode_host": f"{self.drill.cluster.subnet}.{self.number}", "node_name": self.name, "datanode_dir": ",".join(map(str, disks))}
        return self.drill.run_daemon("datanode", {f"dfs.{name}": value for name, value in (own | settings).items()}, read_only=read_only)

    def copy(self):
        with stopped(self.drill, self.process):
            return disks_in(self.drill.copy_of(self.directory))

    def give_a_replica(self):
        """Returns when the NameNode knows of a new replica on this node."""
        path, address = self.drill.write(), f"{self.drill.cluster.subnet}.{self.number}:"
        wait_until(lambda: address in self.drill.cluster.tusk("fsck", path, "-files", "-blocks", "-locations"), "the node reports its replica")

    def failed_folders(self):
        return "\n".join(folder["reason"] for node in self.drill.status()["nodes"] if node["name"] == self.name for folder in node["failed_folders"])


def disks_in(directory):
    return [directory / "disk1", directory / "disk2"]


def refusals(drill):
    return lambda: "\n".join(refusal["reason"] for refusal in drill.status()["refused_datanodes"])


@contextlib.contextmanager
def unmounted(drill, disk):
    elsewhere = drill.scratch() / "disk"
    disk.rename(elsewhere)
    disk.mkdir()
    yield
    shutil.rmtree(disk)
    elsewhere.rename(disk)


@contextlib.contextmanager
def another_namenode(drill):
    host = f"{drill.cluster.subnet}.240"
    settings = {"dfs.namenode_dir": drill.scratch() / "namenode", "dfs.namenode_address": f"{host}:8020", "dfs.namenode_http_address": f"{host}:9870"}
    with drill.run_daemon("namenode", settings):
        yield f"{host}:8020"


def mistake_cloned_machine(drill):
    """The clone gets no block, so none disappears with it."""
    node = Node(drill)
    with node.run_on(node.copy(), datanode_host=f"{drill.cluster.subnet}.241", node_name="clone") as output:
        drill.expect_message(output, **CLONE)
        drill.expect_message(refusals(drill), **CLONE)
        for _ in range(3):
            drill.write(replicas=1)


def mistake_cloned_directory_on_the_same_machine(drill):
    node = Node(drill)
    with node.run_on(node.copy(), datanode_port=0, datanode_http_port=0) as output:
        drill.expect_message(output, **CLONE)


def mistake_all_disks_unmounted(drill):
    node = Node(drill)
    node.give_a_replica()
    with stopped(drill, node.process), unmounted(drill, node.disks[0]), unmounted(drill, node.disks[1]), node.run_on(node.disks) as output:
        drill.expect_message(output, **EMPTY)
        drill.expect_message(refusals(drill), **EMPTY)


def mistake_typo_in_the_data_directory(drill):
    node = Node(drill)
    node.give_a_replica()
    with stopped(drill, node.process), node.run_on([drill.scratch() / "dsik1"]) as output:
        drill.expect_message(output, **EMPTY)


def mistake_one_disk_unmounted(drill):
    """The node goes on with its other disk, and writes nothing to the mount point."""
    node = Node(drill)
    for disk in node.disks:
        with stopped(drill, node.process), unmounted(drill, disk), node.run_on(node.disks):
            drill.expect_message(node.failed_folders, cause=f"{disk} is empty or missing, but was in use", remedy=f"mount its disk, .*touch {disk}/new-disk")
            drill.write()
            assert not list(disk.iterdir()), list(disk.iterdir())


def mistake_one_disk_left_out_of_the_setting(drill):
    node = Node(drill)
    with stopped(drill, node.process), node.run_on(node.disks[:1]) as output:
        drill.expect_message(output, cause=r"disk2 was in use at the last start, but dfs\.datanode_dir no longer names it", remedy="add it again")


def mistake_all_disks_read_only(drill):
    node = Node(drill)
    with stopped(drill, node.process), node.run_on(node.disks, read_only=node.directory) as output:
        drill.expect_message(lambda: "\n".join(line for line in output().splitlines() if "cannot start" in line), **READ_ONLY)


def mistake_one_disk_read_only(drill):
    node = Node(drill)
    with stopped(drill, node.process), node.run_on(node.disks, read_only=drill.random.choice(node.disks)):
        drill.expect_message(node.failed_folders, **READ_ONLY)
        drill.write()


def mistake_datanode_on_an_older_copy_of_its_directory(drill):
    node = Node(drill)
    yesterday = node.copy()
    node.give_a_replica()
    known = len(drill.cluster.log("namenode"))
    with stopped(drill, node.process), node.run_on(yesterday):
        drill.expect_message(lambda: drill.cluster.log("namenode")[known:], cause=f"{node.name} no longer has .* older copy of its directory",
                             remedy="stop the DataNode and put it back")
        assert any(each["lost_replicas"] > 0 for each in drill.status()["nodes"] if each["name"] == node.name)


def mistake_directory_of_another_cluster(drill):
    node, foreign = Node(drill), [drill.scratch()]
    with stopped(drill, node.process):
        with another_namenode(drill) as address, node.run_on(foreign, namenode_address=address) as output:
            wait_until(lambda: "in service at the NameNode" in output(), "the directory joins the other cluster")
        with node.run_on(foreign) as output:
            drill.expect_message(output, **OTHER_CLUSTER)


def mistake_namenode_of_another_cluster(drill):
    node = Node(drill)
    with stopped(drill, node.process), another_namenode(drill) as address, node.run_on(node.disks, namenode_address=address) as output:
        drill.expect_message(output, **OTHER_CLUSTER)


def mistake_disks_of_two_nodes_mixed(drill):
    first, second = (Node(drill, number) for number in drill.random.sample((1, 2, 3), 2))
    with stopped(drill, first.process, second.process), first.run_on([first.disks[0], second.disks[1]]) as output:
        drill.expect_message(output, cause=r"together: they belong to node \d+ .* and node \d+", remedy=r"correct dfs\.datanode_dir")


def mistake_datanode_started_twice(drill):
    node = Node(drill)
    with node.run_on(node.disks) as output:
        drill.expect_message(output, cause="another DataNode .*uses it", remedy="stop that one")


def mistake_datanode_on_the_namenodes_directory(drill):
    node = Node(drill)
    with stopped(drill, "namenode"), node.run_on([drill.cluster.directory / "data/namenode"]) as output:
        drill.expect_message(output, cause="is not the identity of a DataNode", remedy=r"choose another dfs\.datanode_dir")


def mistake_datanode_before_the_namenode(drill):
    """It waits, and joins when the NameNode is there."""
    node = Node(drill)
    with stopped(drill, node.process), contextlib.ExitStack() as running:
        with stopped(drill, "namenode"):
            output = running.enter_context(node.run_on(node.disks))
            drill.expect_message(output, cause="not in service: the NameNode", remedy="start the NameNode or correct dfs.namenode_address")
        wait_until(lambda: "in service at the NameNode" in output(), "the DataNode joins")
