"""Rows stay linearizable, and no acknowledged write is lost, while processes are killed or frozen and tablets split and move."""
import contextlib
import json
import os
import signal
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

import pytest
from bigtable import Server, Table, number, put, status_of
from local_cluster import LocalCluster, seeded_random, set_flags
from row_histories import Operation, RowHistory, scan_violations
from waiting import poll, wait_until
from workload import LIST_ROWS, UNKNOWN, Workload, retry

NODES = 3
KILLS = int(os.environ.get("TUSK_TEST_KILLS", "4"))
long_run_only = unittest.skipUnless("TUSK_TEST_KILLS" in os.environ, "it runs if TUSK_TEST_KILLS is set")
# A table splits only while it grows, so a long run begins again with a new cluster.
FAULTS_PER_CLUSTER = 50
# With these, the small tables of a test are flushed, compacted, split and cleaned up all the time.
SMALL = {"tablets.split_size": "48k", "tablets.log_segment": "16k", "tablets.collect_interval": "300ms", "undo.keep": "2s"}
# Each is an action and its victim, with a weight. A stall is a freeze that is shorter than a session.
FAULTS = {("kill", "node{}/tabletserver"): 8, ("kill", "node{}"): 3, ("kill", "node{}/datanode"): 2, ("kill", "coordinator"): 1,
          ("kill", "namenode"): 1, ("terminate", "node{}/tabletserver"): 4, ("freeze", "node{}/tabletserver"): 1, ("freeze", "node{}"): 1,
          ("stall", "node{}/tabletserver"): 3, ("stall", "node{}/datanode"): 2, ("stall", "coordinator"): 1}


def await_status(cluster, node, condition, what):
    wait_until(lambda: condition(status_of(cluster, node)), what, retry_on=(OSError,))


def tablet_counts(cluster):
    return [len(status_of(cluster, node + 1)["tablets"]) for node in range(NODES)]


def await_balance(cluster):
    wait_until(lambda: min(counts := tablet_counts(cluster)) >= max(1, max(counts) - 1), "an even share of tablets", retry_on=(OSError,))


def count_logged(cluster, text):
    return sum(file.read_text(errors="replace").count(text) for file in (cluster.directory / "logs").glob("*tabletserver*.log"))


def append_to_all(workload, node):
    try:
        for key in LIST_ROWS:
            workload.append(workload.tables[node], key)
    except UNKNOWN:
        return False
    return True


def freeze(cluster, workload, victim, node, patience):
    """Changes every list through another server, and has reads wait at the frozen one when it thaws. Returns whether the changes succeeded."""
    other = node % NODES + 1
    await_status(cluster, other, lambda status: status["servers"] == NODES, "all servers")
    retry(lambda: workload.begin_read(workload.tables[node], LIST_ROWS[0])())
    workload.burst()
    cluster.pause(victim)
    has_changed = poll(lambda: append_to_all(workload, other), patience)
    reads = [workload.begin_read(workload.tables[node], key) for key in LIST_ROWS * 2]
    cluster.resume(victim)
    for finish in reads:
        with contextlib.suppress(*UNKNOWN):
            finish()
    return has_changed


def terminate(cluster, name):
    def process():
        return next(one for one in json.loads(cluster.run("tusk", "cluster", "status", "--json").stdout) if one["name"] == name)

    os.kill(process()["pid"], signal.SIGTERM)
    wait_until(lambda: not process()["running"], f"the end of {name}")


def inject(cluster, workload, rng):
    node = rng.randint(1, NODES)
    action, victim = rng.choices(list(FAULTS), list(FAULTS.values()))[0]
    victim, seconds, goes_on_without = victim.format(node), rng.uniform(0.1, 2), rng.random() < 0.4
    print(time.strftime("%T"), action, victim, flush=True)
    if action == "freeze":
        # Earlier faults may have left the frozen node with the only replica of a block, and then nobody can take over.
        if not freeze(cluster, workload, victim, node, patience=10):
            print("no takeover before the thaw", flush=True)
        return
    workload.burst()
    if action == "stall":
        cluster.pause(victim)
        time.sleep(seconds)
        cluster.resume(victim)
        return
    terminate(cluster, victim) if action == "terminate" else cluster.kill(victim)
    if goes_on_without and victim.endswith("tabletserver"):
        workload.await_progress()
    cluster.restart("down")


class Faults(unittest.TestCase):
    @pytest.mark.ci
    def test_rows_survive(self):
        rng = seeded_random("faults")
        for done in range(0, KILLS, FAULTS_PER_CLUSTER):
            with LocalCluster("--tablets", *set_flags(SMALL), nodes=NODES) as cluster:
                cluster.keep = True
                workload = self.run_faults(cluster, rng, min(FAULTS_PER_CLUSTER, KILLS - done))
                self.check_cleanup(cluster, workload)
                cluster.keep = False

    def run_faults(self, cluster, rng, faults):
        workload = Workload(cluster, (b"80",))
        try:
            workload.start(rng)
            for _ in range(faults):
                # The other faults hit a cluster that is still recovering.
                if rng.random() < 0.7:
                    workload.await_progress()
                inject(cluster, workload, rng)
            wait_until(lambda: workload.await_progress() or sum(tablet_counts(cluster)) > NODES, "splits", retry_on=(OSError,))
        finally:
            workload.end()
        cluster.kill("all")
        cluster.restart("down")
        retry(lambda: workload.scan(workload.tables[1], rng))
        for key in LIST_ROWS:
            retry(lambda key=key: workload.begin_read(workload.tables[2], key)())
        self.assertEqual(workload.violations(), [])
        splits, moves, takeovers = (count_logged(cluster, text) for text in ("split tablet", "gave tablet", "which the dead server"))
        print(f"survived {faults} faults, {splits} splits, {moves} moves and {takeovers} takeovers, "
              f"with {workload.steps} requests and {workload.scans} scans", flush=True)
        return workload

    def check_cleanup(self, cluster, workload):
        def count_paths(directory):
            return len(cluster.tusk("dfs", "-ls", "-C", f"/tablets/{directory}").split())

        await_balance(cluster)
        wait_until(lambda: count_paths("logs") == NODES, "the deletion of the dead servers' logs")
        retry(lambda: workload.tables[1].admin.delete_table({"name": workload.tables[1].name}))
        wait_until(lambda: count_paths("tables") == 0, "the deletion of the table's files")

    @pytest.mark.ci
    def test_a_thawed_owner_serves_no_stale_read(self):
        with LocalCluster("--tablets", nodes=NODES) as cluster:
            workload = Workload(cluster, (b"50", b"a0"))
            await_balance(cluster)
            wait_until(lambda: append_to_all(workload, 1), "the first writes")
            before = status_of(cluster, 1)["id"]
            self.assertTrue(freeze(cluster, workload, "node1", 1, patience=120))
            await_status(cluster, 1, lambda status: status["id"] != before and status["tablets"], "a new run of the thawed server")
            for key in LIST_ROWS:
                retry(lambda key=key: workload.begin_read(workload.tables[1], key)())
            self.assertEqual(workload.violations(), [])

    @long_run_only
    def test_increments_of_16_clients_count_once(self):
        rng, stop = seeded_random("increments"), threading.Event()
        attempted, acknowledged = [0] * 16, [0] * 16
        with LocalCluster("--tablets", nodes=NODES) as cluster, ThreadPoolExecutor(16) as pool:
            first = Server(cluster, 1).create("t", {"f": {"gc_rule": {"max_num_versions": 1}}})

            def increment(client):
                table = Table(Server(cluster, client % NODES + 1), "t")
                while not stop.wait(0.05):
                    attempted[client] += 1
                    with contextlib.suppress(*UNKNOWN):
                        table.modify_row(b"counter", "f:n", increment_amount=1)
                        acknowledged[client] += 1

            clients = [pool.submit(increment, client) for client in range(16)]
            try:
                for _ in range(5):
                    wait_until(lambda before=tuple(acknowledged): all(now > then + 3 for now, then in zip(acknowledged, before, strict=True)), "increments")
                    owner = wait_until(lambda: 1 + tablet_counts(cluster).index(1), "an owner", retry_on=(OSError, ValueError))
                    for node in {owner, rng.randint(1, NODES)}:
                        cluster.kill(f"node{node}/tabletserver")
                    cluster.restart("down")
            finally:
                stop.set()
            for client in clients:
                client.result()
            total = number(wait_until(lambda: list(first.cells()), "the counter", retry_on=UNKNOWN)[0][4])
            self.assertLessEqual(sum(acknowledged), total)
            self.assertLessEqual(total, sum(attempted))

    @long_run_only
    def test_a_scan_returns_each_row_once_during_splits_and_moves(self):
        rng, keys = seeded_random("scan"), [b"%06d" % n for n in range(100_000)]
        with LocalCluster("--tablets", "--set", "tablets.split_size=4m", nodes=NODES) as cluster:
            table = Server(cluster, 1).create("t", {"f": {}, "filler": {}})
            for start in range(0, len(keys), 2000):
                self.assertFalse(any(table.mutate_rows([(key, [put("f:x", rng.randbytes(300))]) for key in keys[start:start + 2000]])))

            def split_and_move(ahead):
                splits, moves = count_logged(cluster, "split tablet"), count_logged(cluster, "gave tablet")
                for key in ahead:
                    retry(lambda key=key: table.mutate(key, put("filler:x", rng.randbytes(100_000))))
                terminate(cluster, f"node{rng.randint(2, NODES)}/tabletserver")
                cluster.restart("down")
                wait_until(lambda: count_logged(cluster, "split tablet") > splits and count_logged(cluster, "gave tablet") > moves, "a split and a move")

            # The rows are more than gRPC buffers, so the server is still scanning while the client pauses.
            found = []
            for cell in table.cells(filter={"family_name_regex_filter": "f"}):
                found.append(cell[0])
                if len(found) % 20_000 == 1:
                    split_and_move(keys[len(found) + 15_000:][:3000:50])
            self.assertTrue(found == keys)


class Checkers(unittest.TestCase):
    @long_run_only
    def test_the_loss_of_a_real_log_is_found(self):
        with LocalCluster("--tablets", nodes=1) as cluster:
            workload = Workload(cluster, ())
            workload.append(workload.tables[1], LIST_ROWS[0])
            cluster.kill("node1/tabletserver")
            cluster.tusk("dfs", "-rm", "/tablets/logs/*/*.log")
            cluster.restart("down")
            retry(lambda: workload.begin_read(workload.tables[1], LIST_ROWS[0])())
            self.assertRegex(workload.violations()[0], "missed an append")

    @pytest.mark.ci
    def test_each_anomaly_of_a_row_is_found(self):
        a, b, c = b"aaaa", b"bbbb", b"cccc"
        # The append of c has failed, and so may or may not take effect.
        attempts, good = {a: 1, b: 5, c: 8}, [Operation(1, 2, a, a), Operation(3, 4, a), Operation(5, 7, a + b, b)]
        possible = [[], [(6, 9, a)], [(9, 10, a + b), (11, 12, a + b + c)]]
        impossible = {"stale read": [(8, 9, a)], "lost append": [(9, 10, a + c)], "reordering": [(9, 10, b + a)],
                      "repeated append": [(9, 10, a + b + c + c)], "invented append": [(9, 10, a + b + b"dddd")],
                      "read from the future": [(3, 4, a + b)], "undone append": [(9, 10, a + b + c), (11, 12, a + b)],
                      "append without effect": [(8, 9, a + b, c)]}
        for more in possible:
            self.assertEqual(list(RowHistory(attempts, good + [Operation(*one) for one in more]).violations()), [], more)
        for anomaly, more in impossible.items():
            self.assertNotEqual(list(RowHistory(attempts, good + [Operation(*one) for one in more]).violations()), [], anomaly)

    @pytest.mark.ci
    def test_each_anomaly_of_a_scan_is_found(self):
        a, b, gone = (b"a", [b"1", b"1"]), (b"b", [b"2", b"2"]), (b"c", [b"3", b"3"])
        present, absent = {b"a": b"1"}, {b"c"}
        self.assertEqual(list(scan_violations([a, b], present, absent)), [])
        for rows in [b], [b, a], [a, a], [a, gone], [a, (b"b", [b"2"])], [(b"a", [b"0", b"0"])]:
            self.assertNotEqual(list(scan_violations(rows, present, absent)), [], rows)
