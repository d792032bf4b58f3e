"""Stripes across restarts of the NameNode, older copies of its directory, older releases, and backups."""
import shutil

from erasure_cluster import AT_ONCE, BLOCK, FOR_RESTARTS, released_programs
from waiting import poll


def copy_namenode(cluster, name):
    cluster.kill("namenode")
    copy = shutil.copytree(cluster.directory / "data/namenode", cluster.root / name)
    cluster.restart("namenode")
    cluster.settle(safe_mode=False, live_nodes=cluster.nodes)
    return copy


def run_namenode_on(cluster, copy):
    cluster.kill("namenode")
    shutil.rmtree(cluster.directory / "data/namenode")
    copy.rename(cluster.directory / "data/namenode")
    # The command fails if the NameNode awaits a confirmation, and leaves it running.
    cluster.run("tusk", "cluster", "restart", "namenode")
    cluster.wait_for(live_nodes=cluster.nodes)


def test_a_namenode_from_before_the_encoding_deletes_no_member(start_cluster, contents):
    cluster = start_cluster(settings=FOR_RESTARTS | {"dfs.namenode_log_segment": "1m"})
    cluster.write("/cold", contents(3, 2 * BLOCK))
    older = copy_namenode(cluster, "older")
    cluster.encode("/cold")
    members, before = cluster.stored(), cluster.identities()
    current = copy_namenode(cluster, "current")

    run_namenode_on(cluster, older)
    cluster.wait_for(awaits_confirmation=True, unknown_replicas=4)
    cluster.expect_contents()
    cluster.tusk("dfsadmin", "-safemode", "forceExit")
    cluster.wait_for_replicas(dict.fromkeys(cluster.blocks("/cold"), 3))
    cluster.settle(stripes=0)
    after = cluster.identities()
    assert all(before[block].items() <= after.get(block, {}).items() for block in members)

    run_namenode_on(cluster, current)
    cluster.tusk("dfsadmin", "-safemode", "forceExit")
    cluster.settle(stripes=2, margin=2)
    cluster.expect_stored(members)
    cluster.expect_survival()


def test_a_namenode_that_remembers_dissolved_stripes_does_not_rely_on_their_parity(start_cluster, contents):
    cluster = start_cluster(settings=FOR_RESTARTS | {"dfs.namenode_log_segment": "1m"})
    cluster.write("/cold", contents(3, 2 * BLOCK))
    cluster.encode("/cold")
    data, parity = cluster.blocks("/cold"), cluster.parity_blocks()
    older = copy_namenode(cluster, "older")
    cluster.tusk("ec", "unset", "/cold")
    cluster.wait_for_replicas(dict.fromkeys(data, 3) | dict.fromkeys(parity, 0))

    def has_too_little_redundancy():
        # Replicas go and parity comes, so they are looked at in this order.
        replicas = cluster.replicas()
        return any(len(replicas.get(block, ())) < 3 for block in data) and not set(cluster.replicas()) - set(data)

    run_namenode_on(cluster, older)
    cluster.tusk("dfsadmin", "-safemode", "forceExit")
    assert not poll(has_too_little_redundancy, 2, interval=0)
    cluster.settle(stripes=2, margin=2)
    cluster.expect_survival()


def test_the_last_release_opens_the_directories_until_they_have_a_stripe(start_cluster, contents):
    released = released_programs()
    # The release would refuse a configuration file with the section [ec].
    cluster = start_cluster(timing=(), settings=FOR_RESTARTS)
    current, plain_settings = cluster.binaries, shutil.copy(cluster.directory / "tusk.toml", cluster.scratch)
    cluster.write("/cold", contents(3, BLOCK))

    def start_with(programs):
        cluster.stop()
        cluster.binaries = programs
        cluster.start()

    start_with(released)
    cluster.expect_contents()
    cluster.flags += AT_ONCE
    start_with(current)
    cluster.encode("/cold")
    before = cluster.identities()
    directory = cluster.directory / "data/namenode"

    def refusal():
        done = cluster.run(released / "tusk", "namenode", "--set", f"dfs.namenode_dir={directory}", env={"TUSK_CONF": plain_settings}, timeout=60)
        assert done.returncode != 0
        return done.stderr

    # The stripe is first only in the log, and then also in an image.
    for _ in range(2):
        cluster.stop()
        assert "is not the identity of a NameNode's folder" in refusal()
        # That message suggests removing the file.
        (directory / "identity").unlink()
        assert "that this program does not know" in refusal()
        cluster.start()
        cluster.settle(safe_mode=False, stripes=1)
        cluster.tusk("dfsadmin", "-saveNamespace")
    assert cluster.identities() == before
    cluster.expect_survival()


def test_with_two_nodes_down_a_restarted_namenode_leaves_safe_mode_and_a_backup_is_complete(start_cluster, contents):
    cluster = start_cluster(settings=FOR_RESTARTS)
    cluster.write("/cold", contents(6, 3 * BLOCK))
    cluster.encode("/cold")
    cluster.fail(*list(dict.fromkeys(map(cluster.holder, cluster.blocks("/cold"))))[:2])
    cluster.restart("namenode")
    cluster.wait_for(safe_mode=False, live_nodes=4, missing=0)
    assert "is complete" in cluster.tusk("backups", "create", "repository")
    assert cluster.counter("degraded_reads") > 0
    cluster.tusk("backups", "restore", "repository", "--path", "/cold", "--to", "/restored")
    cluster.expect_contents({path.replace("/cold", "/restored"): content for path, content in cluster.files.items()})


def test_a_backup_after_encoding_copies_no_block_again(start_cluster, contents):
    cluster = start_cluster()
    cluster.write("/cold", contents(6, 3 * BLOCK))

    def bytes_after_backup():
        cluster.tusk("backups", "create", "repository")
        return sum(file.stat().st_size for file in (cluster.scratch / "repository").rglob("*") if file.is_file())

    first = bytes_after_backup()
    assert first >= 18 * BLOCK
    cluster.encode("/cold")
    assert bytes_after_backup() - first < BLOCK
    cluster.tusk("backups", "verify", "repository")
