"""What users see of encoded files, and where their space goes."""
import itertools
import json

import pytest
from erasure_cluster import BLOCK, KIB, MIB
from waiting import wait_until


@pytest.mark.ci
def test_encoded_files_take_less_space_outlive_two_nodes_and_get_their_replicas_back(start_cluster, contents):
    cluster = start_cluster()
    cluster.write("/cold", contents(3, 2 * BLOCK))
    cluster.write("/hot", contents(1, BLOCK))
    cold, hot = cluster.blocks("/cold"), cluster.blocks("/hot")
    cluster.encode("/cold")
    parity = cluster.parity_blocks()
    assert len(parity) == 4
    cluster.wait_for_replicas(dict.fromkeys(cold + parity, 1) | dict.fromkeys(hot, 3))
    cluster.wait_for(policies=1, stripes=2, data_bytes=6 * BLOCK, parity_bytes=4 * BLOCK, saved_bytes=8 * BLOCK, margin=2)

    with cluster.without(*list(dict.fromkeys(map(cluster.holder, cold)))[:2]):
        cluster.expect_contents()
        cluster.expect_checksums()
        assert cluster.counter("degraded_reads") > 0

    cluster.tusk("ec", "unset", "/cold")
    cluster.wait_for_replicas(dict.fromkeys(cold + hot, 3) | dict.fromkeys(parity, 0))
    cluster.settle(policies=0, stripes=0, parity_bytes=0)
    cluster.expect_contents()


def test_checksums_times_and_snapshot_differences_are_the_same_after_encoding(start_cluster, rng):
    cluster = start_cluster()
    # The last blocks end around the edge of a checksum's chunk.
    paths = cluster.write("/cold", [rng.randbytes(BLOCK + 112 * KIB + beyond) for beyond in (-1, 0, 1)])
    cluster.tusk("dfs", "-touch", "-t", "20200102:030405", *paths)
    cluster.tusk("dfsadmin", "-allowSnapshot", "/cold")

    def appearance():
        return (cluster.tusk("dfs", "-stat", "%n %b %o %r %Y", "/cold", *paths), cluster.tusk("dfs", "-checksum", "-md5", *paths),
                cluster.tusk("dfs", "-count", "-q", "/cold"), cluster.tusk("dfs", "-du", "/cold"))

    def access_times():
        return cluster.tusk("dfs", "-stat", "%X", *paths).split()

    untouched, before = access_times(), appearance()
    # Asking for a checksum is an access, which the NameNode records a little later.
    wait_until(lambda: not set(access_times()) & set(untouched), "the accesses are recorded")
    cluster.tusk("dfs", "-touch", "-a", "-t", "20200102:030405", *paths)
    cluster.tusk("dfs", "-createSnapshot", "/cold", "before")
    cluster.encode("/")
    assert access_times() == untouched
    assert appearance() == before
    cluster.tusk("dfs", "-createSnapshot", "/cold", "after")
    for later in "after", ".":
        assert cluster.tusk("snapshotDiff", "/cold", "before", later).strip().splitlines()[1:] == []
    with cluster.without(cluster.holder(cluster.blocks(paths[0])[-1])):
        assert appearance() == before

    cluster.files |= {path.replace("/cold", "/cold/.snapshot/before"): cluster.files[path] for path in paths}
    cluster.delete(*paths[:2])
    cluster.expect_survival()


@pytest.mark.parametrize("when", ["during", "after"])
def test_files_are_appended_to_truncated_concatenated_renamed_and_deleted(start_cluster, contents, rng, when):
    block = MIB if when == "during" else BLOCK
    cluster = start_cluster(settings={"dfs.block_size": block, "ec.bandwidth": "1m"})
    paths = cluster.write("/cold", contents(12, 2 * block - 1000))
    files = cluster.files

    def append(path):
        more = rng.randbytes(block // 2 + 1)
        (cluster.scratch / "more").write_bytes(more)
        cluster.tusk("dfs", "-appendToFile", "more", path)
        files[path] += more

    def truncate(path, length):
        cluster.tusk("dfs", "-truncate", "-w", str(length), path)
        files[path] = files[path][:length]

    def concat(path, source):
        cluster.tusk("dfs", "-concat", path, source)
        files[path] += files.pop(source)

    def rename(path, to):
        cluster.tusk("dfs", "-mv", path, to)
        files[to] = files.pop(path)

    if when == "during":
        cluster.set_policy("/cold")
        wait_until(lambda: cluster.status()["encoding"], "a stripe is being encoded", interval=0.01)
    else:
        cluster.encode("/cold")
    rng.shuffle(paths)
    append(paths[0])
    truncate(paths[1], block + 777)
    truncate(paths[2], block)
    truncate(paths[3], block - 5)
    append(paths[3])
    concat(paths[4], paths[5])
    truncate(paths[4], 3 * block)
    rename(paths[6], "/cold/renamed")
    rename(paths[7], "/outside")
    truncate(paths[8], 0)
    cluster.delete(paths[9])
    cluster.expect_contents()

    cluster.tusk("config", "set", "ec.bandwidth", "50m")
    wait_until(lambda: cluster.status()["stripes"], "a stripe exists")
    cluster.settle()
    cluster.expect_survival()
    cluster.delete("/cold", "/outside")
    wait_until(lambda: not cluster.replicas(), "the disks are empty")
    cluster.settle(stripes=0, data_bytes=0, parity_bytes=0, deleted_bytes=0, replicated_bytes=0)


def test_the_last_of_six_files_can_lose_two_nodes_at_every_moment_while_the_space_returns(start_cluster, contents):
    cluster = start_cluster(code=(6, 3), settings={"dfs.block_size": "4m"})
    *others, last = cluster.write("/cold", contents(6, 4 * MIB))
    cluster.encode("/cold")
    (kept,) = cluster.blocks(last)
    members = set(cluster.replicas()) - {kept}

    def space_has_returned():
        # The stripe shrinks and the replicas grow, so with two looks in this order no danger appears that has not existed.
        stripe = [set(nodes) for block, nodes in cluster.replicas().items() if block in members]
        replicas = set(cluster.replicas()[kept])
        for failed in map(set, itertools.combinations(cluster.running(), 2)):
            assert replicas - failed or sum(bool(nodes - failed) for nodes in stripe) >= 6, f"{failed} would take the file: {replicas}, {stripe}"
        return not stripe and len(replicas) == 3

    cluster.delete(*others)
    wait_until(space_has_returned, "only the three replicas of the last file are left", interval=0)
    cluster.settle(stripes=0, deleted_bytes=0, parity_bytes=0)
    cluster.expect_contents()


def test_the_last_of_six_files_is_decoded_from_deleted_ones(start_cluster, contents):
    cluster = start_cluster(code=(6, 3))
    *others, last = cluster.write("/cold", contents(6, BLOCK))
    cluster.encode("/cold")
    (kept,), members = cluster.blocks(last), set(cluster.replicas())
    with cluster.without(cluster.holder(kept), cluster.holder(cluster.parity_blocks()[0])):
        cluster.delete(*others)
        cluster.expect_contents()
        cluster.declare_dead()
        cluster.expect_contents()
        cluster.wait_for_replicas({kept: 3})
    cluster.wait_for_replicas(dict.fromkeys(members, 0) | {kept: 3})
    cluster.expect_survival(2)


def test_a_deleted_member_is_kept_only_until_its_time_is_up(start_cluster, contents):
    cluster = start_cluster()
    first, *_ = cluster.write("/cold", contents(3, BLOCK))
    cluster.encode("/cold")
    members = set(cluster.replicas())
    cluster.delete(first)
    cluster.settle(stripes=1, data_bytes=2 * BLOCK, deleted_bytes=BLOCK)
    cluster.expect_survival()
    cluster.tusk("config", "set", "ec.reclaim_after", "1s")
    cluster.wait_for_replicas(dict.fromkeys(members, 0) | dict.fromkeys(cluster.blocks("/cold"), 3))
    cluster.expect_contents()


def test_deleting_an_encoded_directory_frees_the_space_of_a_full_cluster(start_cluster, contents):
    cluster = start_cluster(disks=[32] * 6, settings={"dfs.block_size": "1m", "dfs.datanode_reserved": "1m"})
    cluster.write("/cold", contents(6, 3 * MIB))
    cluster.encode("/cold")
    members = set(cluster.replicas())
    (cluster.scratch / "filler").write_bytes(bytes(MIB))

    def fill(directory):
        """Returns how many MiB have found room."""
        cluster.tusk("dfs", "-mkdir", directory)
        put = ("tusk", "dfs", "-D", "dfs.replication=1", "-D", "dfs.client_timeout=3s", "-put", "filler")
        return next(number for number in range(1000) if cluster.run(*put, f"{directory}/{number}").returncode != 0)

    fill("/full")
    cluster.delete("/cold")
    cluster.wait_for_replicas(dict.fromkeys(members, 0))
    cluster.wait_for(stripes=0, parity_bytes=0, deleted_bytes=0)
    wait_until(lambda: cluster.status()["remaining_bytes"] >= 30 * MIB, "the DataNodes report the space of 30 members")
    # Each of the six nodes may be left with almost a block.
    assert fill("/again") >= 30 - 6


@pytest.mark.parametrize(("nodes", "racks", "lack"), [(5, 1, "DataNodes"), (6, 2, "racks")])
def test_too_few_nodes_or_racks_leave_the_data_replicated_and_the_doctor_says_why(start_cluster, contents, nodes, racks, lack):
    cluster = start_cluster("--racks", str(racks), nodes=nodes)
    cluster.write("/cold", contents(3, BLOCK))
    cluster.set_policy("/cold")
    obstacle = wait_until(lambda: cluster.status()["obstacle"], "the NameNode names an obstacle")
    assert lack in obstacle
    cluster.settle(stripes=0, waiting_bytes=3 * BLOCK)
    assert {block: len(files) for block, files in cluster.replicas().items()} == dict.fromkeys(cluster.blocks("/cold"), 3)
    findings = json.loads(cluster.run("tusk", "doctor", "--json", "--patience", "20s").stdout)["findings"]
    assert any("erasure" in finding.lower() and lack in finding for finding in map(json.dumps, findings)), findings
