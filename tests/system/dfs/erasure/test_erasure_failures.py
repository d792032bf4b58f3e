"""Stripes while nodes fail, hang, return damaged bytes or leave."""
import collections
import concurrent.futures
import json
import threading

import pytest
from erasure_cluster import BLOCK, FOR_RESTARTS, MIB
from waiting import poll, wait_until


def test_one_loss_too_many_gives_errors_for_just_the_lost_files_until_a_node_returns(start_cluster, contents):
    cluster = start_cluster()
    *lost, kept = cluster.write("/cold", contents(3, BLOCK))
    cluster.encode("/cold")
    holders = [cluster.holder(block) for block in [*cluster.blocks(lost[0]), *cluster.blocks(lost[1]), cluster.parity_blocks()[0]]]

    def expect_errors():
        for path in lost:
            read = cluster.run("tusk", "dfs", "-D", "dfs.client_timeout=2s", "-cat", path)
            assert (read.returncode != 0, len(read.stdout)) == (True, 0), read.stderr
            cluster.refused("dfs", "-D", "dfs.client_timeout=2s", "-checksum", path)
        cluster.expect_contents({kept: cluster.files[kept]})

    cluster.fail(*holders)
    expect_errors()
    cluster.declare_dead()
    cluster.wait_for(lost=1, margin=-1)
    expect_errors()
    named = cluster.expect("tusk", "fsck", "/", "-list-corruptfileblocks", code=4).stdout
    assert [path for path in cluster.files if path in named] == lost
    cluster.tusk("config", "set", "ec.repair_delay", "1s")
    cluster.wait_for_replicas(dict.fromkeys(cluster.blocks(kept), 3))

    # The second file can come only from the parity block that has survived.
    cluster.revive(holders[0])
    cluster.wait_for(lost=0, missing=0)
    cluster.expect_contents()


@pytest.mark.parametrize("kind", [pytest.param("data", marks=pytest.mark.ci), "parity"])
def test_a_damaged_member_is_rebuilt_and_the_others_are_left_alone(start_cluster, contents, rng, kind):
    cluster = start_cluster(settings={"dfs.scrub_period": "1s"} if kind == "parity" else {"dfs.scrub_rate": 0})
    cluster.write("/cold", contents(3, BLOCK))
    cluster.encode("/cold")
    members, before = cluster.stored(), cluster.identities()
    damaged = rng.choice(cluster.blocks("/cold") if kind == "data" else cluster.parity_blocks())
    with cluster.replicas()[damaged][cluster.holder(damaged)].open("r+b") as file:
        at = file.seek(rng.randrange(BLOCK))
        file.write(bytes([members[damaged][at] ^ 1]))

    cluster.expect_contents()
    wait_until(lambda: cluster.stored() == members, "each member has one replica, which is intact", retry_on=(FileNotFoundError,))
    cluster.settle(corrupt_replicas=0, stripes=1, margin=2)
    after = cluster.identities()
    assert [block for block in members if after[block] != before[block]] == [damaged]
    assert len({node for nodes in after.values() for node in nodes}) == 5


def test_a_source_that_answers_late_spoils_no_repair(start_cluster, contents):
    # With rare heartbeats, the NameNode does not notice that a source has stopped, and goes on naming it.
    cluster = start_cluster(nodes=7, settings={"dfs.block_size": "2m", "dfs.data_timeout": "500ms", "dfs.heartbeat_interval": "1s",
                                              "dfs.replication_streams": 1, "dfs.pending_replication_timeout": "5s"})
    cluster.write("/cold", contents(12, 4 * MIB))
    cluster.encode("/cold")
    members = cluster.stored()
    victim, *sources = [node for node, _ in collections.Counter(map(cluster.holder, cluster.blocks("/cold"))).most_common()]

    def missing():
        return len(set(members) - set(cluster.replicas()))

    cluster.pause(f"node{sources[0]}/datanode")
    cluster.replace_disks(victim)
    # Each source answers when a repair has ended without it, and while the next ones are under way.
    for _ in range(100):
        left = missing()
        poll(lambda left=left: missing() < max(left, 1), 5, interval=0.01)
        cluster.resume(f"node{sources[0]}/datanode")
        if not missing():
            break
        sources.append(sources.pop(0))
        cluster.pause(f"node{sources[0]}/datanode")
    cluster.settle(margin=2)
    cluster.expect_stored(members)
    cluster.expect_survival()


def test_a_degraded_read_does_without_a_source_that_hangs(start_cluster, contents):
    cluster = start_cluster()
    (path,) = cluster.write("/cold", contents(1, 3 * BLOCK))
    cluster.encode("/cold")
    first, second, _ = map(cluster.holder, cluster.blocks(path))
    cluster.fail(first)
    cluster.pause(f"node{second}/datanode")
    cluster.expect_contents()
    cluster.resume(f"node{second}/datanode")
    cluster.expect_contents()


def node_reports(cluster):
    return {int(node["name"].removeprefix("node")): node for node in json.loads(cluster.tusk("dfsadmin", "-report", "-json"))["nodes"]}


def wait_for_decommissioning(cluster, *nodes):
    wait_until(lambda: all(node_reports(cluster)[node]["admin"] == "decommissioned" for node in nodes), f"the nodes {nodes} are decommissioned")


def test_decommissioning_three_nodes_of_which_one_is_busy_keeps_every_member(start_cluster, contents):
    cluster = start_cluster(nodes=9, settings={"dfs.data_timeout": "2s", "dfs.pending_replication_timeout": "5s"})
    cluster.write("/cold", contents(9, 4 * BLOCK))
    cluster.write("/later", contents(3, 4 * BLOCK))
    cluster.encode("/cold")
    members = cluster.stored()
    busy, *others = [node for node, _ in collections.Counter(map(cluster.holder, members)).most_common(3)]

    cluster.pause(f"node{busy}/datanode")
    cluster.tusk("dfsadmin", "-decommission", *(f"node{node}" for node in (busy, *others)))
    cluster.set_policy("/later")
    wait_for_decommissioning(cluster, *others)
    cluster.resume(f"node{busy}/datanode")
    wait_for_decommissioning(cluster, busy)
    cluster.fail(busy, *others)
    cluster.declare_dead()
    cluster.settle(stripes=16, margin=2)
    cluster.expect_stored(members)
    cluster.expect_survival()


def test_decommissioning_waits_if_no_node_can_take_a_member_until_the_policy_is_removed(start_cluster, contents):
    cluster = start_cluster()
    cluster.write("/cold", contents(3, BLOCK))
    cluster.encode("/cold")
    leaving = [cluster.holder(block) for block in cluster.blocks("/cold")[:2]]
    cluster.tusk("dfsadmin", "-decommission", *(f"node{node}" for node in leaving))
    wait_until(lambda: any("remove the policy" in node_reports(cluster)[node]["blocked_by"] for node in leaving), "the report names the remedy")
    cluster.tusk("ec", "unset", "/cold")
    wait_for_decommissioning(cluster, *leaving)
    cluster.fail(*leaving)
    cluster.declare_dead()
    cluster.settle(stripes=0)
    cluster.expect_survival()


def test_a_rolling_restart_starts_no_repair_but_a_longer_absence_does(start_cluster, contents):
    cluster = start_cluster(settings=FOR_RESTARTS)
    cluster.write("/cold", contents(6, 2 * BLOCK))
    cluster.encode("/cold")
    members, before = cluster.stored(), cluster.identities()
    for node in cluster.running():
        with cluster.without(node):
            cluster.declare_dead()
            # The NameNode plans ten times in this second.
            assert not poll(lambda: cluster.counter("rebuilt_blocks"), 1)
        cluster.settle(live_nodes=6)
    cluster.restart("namenode")
    cluster.settle(safe_mode=False, live_nodes=6, margin=2)
    assert cluster.identities() == before

    cluster.fail(cluster.holder(min(members)))
    cluster.declare_dead()
    cluster.tusk("config", "set", "ec.repair_delay", "2s")
    cluster.expect_stored(members)
    cluster.settle(stripes=4, margin=2)


def test_stripes_on_three_racks_outlive_each_rack(start_cluster, contents):
    cluster = start_cluster("--racks", "3", nodes=9)
    cluster.write("/cold", contents(6, 3 * BLOCK))
    cluster.encode("/cold")
    reports = node_reports(cluster)
    for rack in sorted({report["rack"] for report in reports.values()}):
        with cluster.without(*(node for node, report in reports.items() if report["rack"] == rack)):
            cluster.expect_contents()


def test_stripes_outlive_the_largest_rack_after_a_small_one_has_lost_a_node(start_cluster, contents):
    cluster = start_cluster("--racks", "3", code=(6, 3), settings={"ec.repair_delay": "0s"})
    cluster.write("/cold", contents(6, 2 * BLOCK))
    cluster.encode("/cold")
    cluster.fail(2)
    cluster.declare_dead()
    cluster.settle(rack_dependent=0, stripes=2)
    assert "survives 3 more failures\n" in cluster.tusk("ec", "status")
    cluster.fail(1, 4, 7, 10)
    cluster.expect_contents()


def test_three_of_ten_nodes_lose_their_disks_while_a_job_reads_and_the_balancer_runs(start_cluster, rng):
    # The jobs' own files need four replicas to outlive three disks. Disks of two sizes give the balancer work.
    cluster = start_cluster(code=(6, 3), disks=[96, 384] * 5, settings={"dfs.replication": 4, "dfs.block_size": "512k", "dfs.datanode_reserved": "1m",
                                                                        "dfs.balance": "false"})
    lines = [" ".join(f"{rng.randrange(1000):07}" for _ in range(16)).encode() + b"\n" for _ in range(1000)]
    chosen = [rng.choices(lines, k=2 * MIB // len(lines[0])) for _ in range(24)]
    cluster.write("/cold", [b"".join(file) for file in chosen])
    words = collections.Counter()
    for line, count in collections.Counter(line for file in chosen for line in file).items():
        for word in line.decode().split():
            words[word] += count
    cluster.encode("/cold")
    members, has_healed, jobs = cluster.stored(), threading.Event(), []

    def count_words():
        while not has_healed.is_set():
            output = f"/counts/{len(jobs)}"
            cluster.output(cluster.binaries / "wordcount", "/cold", output, timeout=600)
            jobs.append(cluster.tusk("dfs", "-cat", f"{output}/part-*"))

    def maps_are_running():
        return any(job["state"] == "RUNNING" and 0 < job["maps_done"] < job["maps"] for job in json.loads(cluster.tusk("job", "list", "--json")))

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        reader = pool.submit(count_words)
        try:
            wait_until(lambda: jobs or reader.done(), "a first job has ended", 600)
            cluster.tusk("balancer", "-threshold", "1", "-bandwidth", "1m", "start")
            wait_until(lambda: reader.done() or (cluster.status()["moving"] and maps_are_running()), "a job reads and replicas move", interval=0.01)
            cluster.replace_disks(*rng.sample(cluster.running(), 3))
            cluster.expect_checksums()
            wait_until(lambda: set(members) <= set(cluster.replicas()), "every member is on a disk again", 300)
            cluster.wait_for(degraded=0, lost=0, margin=3)
        finally:
            has_healed.set()
        reader.result()
    for counts in jobs:
        assert sorted(counts.splitlines()) == sorted(f"{word}\t{count}" for word, count in words.items())
    cluster.tusk("balancer", "pause")
    cluster.settle(stripes=16, margin=3, moving=0)
    cluster.expect_stored(members)
    cluster.tusk("fsck", "/")
    cluster.expect_survival()
