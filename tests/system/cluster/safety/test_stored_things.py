"""Every kind of stored thing goes through one event after another. Users see the same after each, and can go on with their work."""
import contextlib
import os
import pprint
import shutil
import subprocess
import time
from pathlib import Path

import stored_things
from local_cluster import ROOT, CommandFailed, LocalCluster, set_flags
from postgres_server import PostgresServer
from stored_things import WAREHOUSE, run_lines
from waiting import wait_until

SERVICES = ("--secure", "--ingest", "--tablets", "--flows", "--s3", "--no-console")
SETTINGS = {"ec.min_age": "0s", "ec.scan_interval": "500ms", "tablets.collect_interval": "1s", "dfs.namenode_log_segment": "1m"}
HOUR, DAY = 3600, 86_400
BUCKETS_AND_SCHEMA = ("/buckets/vault", "/buckets/films", f"{WAREHOUSE}/shop")
TREES = ("/kept", "/archive", *BUCKETS_AND_SCHEMA)
MASTERS = ("namenode", "jobtracker", "scheduler")
SERVERS = ("coordinator", "tabletserver", "sqlgateway", "ingest", "s3gateway")


class Journey:
    def __init__(self, cluster, source):
        self.cluster = cluster
        self.files, self.encoded = stored_things.Files(), stored_things.EncodedFiles()
        self.kinds = [self.files, stored_things.Objects(), stored_things.Uploads(), self.encoded, stored_things.Tables(), stored_things.Views(),
                      stored_things.Models(), stored_things.Privileges(), stored_things.Passwords(source), stored_things.SortedTables(),
                      stored_things.Streams(), stored_things.Flows(), stored_things.Znodes()]
        self.differences = []
        for kind in self.kinds:
            kind.store(cluster)
        self.go_on()

    def go_on(self):
        for kind in self.kinds:
            kind.steps += 1
            kind.go_on(self.cluster)

    def look(self):
        return {f"{type(kind).__name__}, {what}": value for kind in self.kinds for what, value in kind.look(self.cluster).items()}

    @contextlib.contextmanager
    def through(self, event):
        """A difference does not end the journey, so that one run shows them all."""
        print(time.strftime("%T"), event, flush=True)
        before = self.look()
        yield
        after = self.look()
        for what in sorted(before | after):
            if before.get(what) != after.get(what):
                self.differences.append(f"{event}: {what}")
                print(f"{what} was\n{pprint.pformat(before.get(what), width=160)}\nand is\n{pprint.pformat(after.get(what), width=160)}", flush=True)
        self.go_on()


def names_of(cluster, *roles):
    return [name for name, process in cluster.processes().items() if process["role"] in roles]


@contextlib.contextmanager
def without(cluster, *roles):
    for name in names_of(cluster, *roles):
        cluster.kill(name)
    yield
    cluster.restart("down")


@contextlib.contextmanager
def clocks_ahead(cluster, seconds, *roles, **variables):
    """Runs these daemons with wrong clocks, and yields the variables that give a command the same clock."""
    library = cluster.scratch / "clock_ahead.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-o", library, ROOT / "tests/system/cluster/network/clock_ahead.c"], check=True)
    variables |= {"LD_PRELOAD": str(library), "CLOCK_AHEAD_SECONDS": str(seconds),
                  "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
    commands = {name: Path(f"/proc/{process['pid']}/cmdline").read_text().split("\0")[:-1]
                for name, process in cluster.processes().items() if process["role"] in roles}
    with without(cluster, *roles), contextlib.ExitStack() as daemons:
        cluster.env = variables
        for name, command in commands.items():
            daemon = cluster.spawn(*command, log=cluster.directory / f"logs/{name.replace('/', '-')}-ahead.log")
            daemons.callback(daemon.wait)
            daemons.callback(daemon.kill)
        cluster.env = {}
        yield variables


def block_ids(cluster):
    return {word for word in cluster.tusk("fsck", "/kept", "-files", "-blocks").split() if "blk_" in word}


def lose_the_cluster(journey, new, repository):
    old = journey.cluster
    old.tusk("backups", "create", repository)
    old_blocks = block_ids(old)
    old.kill("all")
    new.start()
    # Inodes, blocks and jobs get ids here that mean something else in the backup.
    (new.scratch / "used").mkdir()
    for number in range(300):
        (new.scratch / f"used/{number}").write_text("used")
    run_lines(new, "dfs -put -t 8 used /used", "distcp /used/0 /used/copy", "dfs -rm -r -skipTrash /used /tmp")
    new.tusk("backups", "restore", repository)
    assert old_blocks and old_blocks.isdisjoint(block_ids(new))
    new.stop()
    new.flags = new.flags[1:]
    new.start()
    new.tusk("stream", "restart", "events")
    journey.cluster = new


def restore_directories(cluster, repository):
    cluster.tusk("backups", "create", repository)
    # VACUUM deletes these a week after their schema.
    cluster.tusk("dfs", "-rm", "-r", "-skipTrash", f"{WAREHOUSE}/.passwords-*", f"{WAREHOUSE}/.sequence-*")
    for tree in TREES:
        cluster.tusk("dfs", "-rm", "-r", "-skipTrash", tree)
        cluster.tusk("backups", "restore", repository, "--path", tree)
    # A stream fails while its table is gone.
    cluster.tusk("stream", "restart", "events")


def replace_with_copies(cluster, trees, *command):
    # These would delete files of row logs and views while they are copied.
    with without(cluster, "sqlgateway", "ingest"):
        for tree in trees:
            cluster.tusk(*command, tree, "/copy")
            cluster.tusk("dfs", "-rm", "-r", "-skipTrash", tree)
            cluster.tusk("dfs", "-mv", "/copy", tree)
    cluster.tusk("stream", "restart", "events")


def restore_masters_alone(cluster, repository):
    """The coordinator first comes back from an older backup, which does not know the newest files of the sorted tables."""
    def restore_coordinator(backup):
        with without(cluster, "tabletserver", "coordinator"):
            shutil.rmtree(cluster.directory / "data/coordinator")
            cluster.tusk("restore", backup, "coordinator")

    cluster.tusk("backup", "newer", "coordinator")
    restore_coordinator("older")
    assert "catalog_revision" in cluster.refused("tablets", "scan", "cells")
    wait_until(lambda: any("cannot delete unneeded files" in cluster.log(f"node{node + 1}-tabletserver") for node in range(cluster.nodes)), "a collection")
    restore_coordinator("newer")
    cluster.tusk("backups", "create", repository)
    with without(cluster, "scheduler"):
        shutil.rmtree(cluster.directory / "data/scheduler")
        cluster.tusk("backups", "restore", repository, "scheduler")


def active(cluster, role):
    states = cluster.run("tusk", "haadmin", f"--{role}", "-getAllServiceState").stdout.splitlines()
    return next((f"{role}{number}" for number, line in enumerate(states, 1) if line.split()[1] == "active"), None)


def fail_over(cluster):
    """The other masters take over, and the servers that have no standby crash."""
    leaders = [wait_until(lambda role=role: active(cluster, role), f"an active {role}") for role in MASTERS]
    with without(cluster, *SERVERS):
        for leader in leaders:
            cluster.kill(leader)
        for role in MASTERS:
            wait_until(lambda role=role: active(cluster, role), f"another active {role}")


def clean_up_with_fast_clocks(cluster):
    """The clocks are ahead by more than anything is kept, and by less than the life of a token."""
    witness = f"/buckets/films/.tusk-uploads/{'0' * 44}"
    cluster.tusk("dfs", "-mkdir", witness)
    with clocks_ahead(cluster, 20 * DAY, "jobtracker", "scheduler", *SERVERS, TUSK_S3GATEWAY_UPLOAD_EXPIRY="2s") as variables:
        wait_until(lambda: cluster.tusk("sql", "-c", "VACUUM", env=variables), "a vacuum", retry_on=(CommandFailed,))
        wait_until(lambda: cluster.run("tusk", "tablets", "major_compact", "cells", env=variables).returncode == 0, "a compaction")
        wait_until(lambda: cluster.run("tusk", "dfs", "-test", "-e", witness).returncode == 1, "the gateway has removed an ended upload")


def test_users_see_the_same_after_each_event(subnet, tmp_path, start_cluster):
    host, repository = f"{subnet}.1", tmp_path / "repository"
    flags = (*SERVICES, *set_flags(SETTINGS | {"sql.allowed_databases": host}))
    with PostgresServer(host) as source, contextlib.closing(LocalCluster("--for-restore", *flags, nodes=6, masters=3)) as new:
        old = start_cluster(*flags, nodes=6)
        journey = Journey(old, source)
        old.tusk("backup", "older", "coordinator")
        with journey.through("a restore of single directories"):
            restore_directories(old, repository)
        with journey.through("a restore of single masters"):
            restore_masters_alone(old, repository)
        with journey.through("a restore onto another cluster"):
            lose_the_cluster(journey, new, repository)
        with journey.through("a failover"):
            fail_over(new)
        with journey.through("distcp"):
            replace_with_copies(new, TREES, "distcp", "-prbugpaxt")
            # A copy has no quotas and policies, so the operator sets them again.
            journey.files.set_policies(new)
            journey.encoded.set_policies(new)
        with journey.through("-cp"):
            # The shell keeps neither block sizes nor replication, which only the other trees show.
            replace_with_copies(new, BUCKETS_AND_SCHEMA, "dfs", "-cp", "-ptopax")
        # The upload is dated ahead, so that only a wrong clock can find it older than two seconds.
        new.tusk("dfs", "-touch", "-t", time.strftime("%Y%m%d:%H%M%S", time.gmtime(time.time() + HOUR)), "/buckets/films/.tusk-uploads/*")
        with journey.through("servers with fast clocks"):
            clean_up_with_fast_clocks(new)
        # The namespace's time stays ahead afterwards. A day would rightly empty the trash.
        with journey.through("NameNodes with fast clocks"), clocks_ahead(new, 12 * HOUR, "namenode"):
            wait_until(lambda: new.run("tusk", "dfs", "-mkdir", "-p", "/meanwhile").returncode == 0, "a change")
        assert not journey.differences
