"""What operators see of tablet servers, and the procedures of docs/tablets/operating.md. TUSK_TEST_SLOW=1 adds the slow cases."""
import json
import os
import shutil
import signal
import socket
import subprocess
import unittest
from pathlib import Path

from bigtable import Server, Table, put
from google.api_core import exceptions
from local_cluster import LocalCluster
from tablet_daemons import metric, running_server
from waiting import wait_until

NODES = (1, 2)
slow = unittest.skipUnless(os.environ.get("TUSK_TEST_SLOW"), "needs TUSK_TEST_SLOW=1")


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", "--set", "tablets.split_rate=5", nodes=len(NODES)))


def findings():
    """Those that concern sorted tables, by kind. The machine may give rise to others."""
    report = json.loads(cluster.run("tusk", "doctor", "--json", "--patience", "30000").stdout)
    return {one["kind"]: one for one in report["findings"] if "tablet" in one["kind"] + one["subject"] or "sorted" in one["subject"]}


def await_finding(kind):
    return wait_until(lambda: findings().get(kind), f"the finding {kind}")


def total(gauge):
    return sum(metric(cluster, node, f"tusk_tablets_{gauge}") for node in NODES)


def stop_servers():
    """As `systemctl stop` does."""
    def running():
        return [one for one in json.loads(cluster.run("tusk", "cluster", "status", "--json").stdout) if one["role"] == "tabletserver" and one["running"]]

    for server in running():
        os.kill(server["pid"], signal.SIGTERM)
    wait_until(lambda: not running(), "the tablet servers have stopped")


class Takeover(unittest.TestCase):
    def test_a_write_after_a_death_waits_for_the_new_owner(self):
        """The write has the server's time, so the client cannot repeat it."""
        cluster.tusk("tablets", "create", "taken", "f")
        self.addCleanup(cluster.tusk, "tablets", "drop", "taken")
        self.addCleanup(cluster.restart, "down")
        for node in NODES * 2:
            cluster.restart("down")
            wait_until(lambda: total("ready") == len(NODES), "both servers are ready")
            cluster.tusk("tablets", "put", "taken", "a", "f:x", "before")
            cluster.kill(f"node{node}/tabletserver")
            cluster.tusk("tablets", "put", "taken", "a", "f:x", "after")
            self.assertRegex(cluster.tusk("tablets", "get", "taken", "a"), "^.*after")


class Doctor(unittest.TestCase):
    def table(self, name):
        table = Server(cluster, 1).create(name, {"f": {}})
        self.addCleanup(lambda: Server(cluster, 1).admin.delete_table({"name": table.name}))
        table.mutate(b"a", put("f:x", b"1"))
        return table

    def test_a_dead_server_is_named_with_the_command_that_starts_it(self):
        wait_until(lambda: not findings() and total("ready") == len(NODES), "all is well")
        cluster.kill("node1/tabletserver")
        down = await_finding("daemon-down")
        self.assertEqual((down["subject"], down["weight"]), ("node1/tabletserver", "warning"))
        self.assertTrue(json.loads(cluster.run("tusk", "health", "--json", "--patience", "30000").stdout)["tablets"]["healthy"])
        cluster.tusk(*down["command"].split()[1:])
        wait_until(lambda: not findings(), "all is well again")

    @slow
    def test_a_tablet_that_has_lost_its_files_is_reported_until_they_are_back(self):
        # The doctor names one tablet, so the tables of other tests must keep their files.
        others = cluster.run("tusk", "dfs", "-ls", "-C", "/tablets/tables").stdout.split()
        table = self.table("damaged")
        [directory] = set(cluster.tusk("dfs", "-ls", "-C", "/tablets/tables").split()) - set(others)
        stop_servers()
        cluster.tusk("dfs", "-mv", directory, "/tablets/aside")
        cluster.restart("down")
        self.assertIn("cannot open the tablet of damaged", await_finding("tablets-not-open")["cause"])
        self.assertGreaterEqual(total("failing"), 1)
        with self.assertRaisesRegex(exceptions.InternalServerError, r"\.sst does not exist"):
            Table(Server(cluster, 1), table.id).values()
        cluster.tusk("dfs", "-mv", "/tablets/aside", directory)
        wait_until(lambda: not findings(), "the tablet is open")
        self.assertEqual(Table(Server(cluster, 1), table.id).values(), "1")

    @slow
    def test_a_hot_row_is_named(self):
        table = self.table("popular")

        def read_and_ask():
            for _ in range(300):
                table.values(rows={"row_keys": [b"a"]})
            return findings().get("tablet-hot")

        hot = wait_until(read_and_ask, "the finding tablet-hot")
        self.assertEqual((hot["subject"], hot["weight"]), ("the sorted table popular", "advice"))
        self.assertIn('for the row "a"', hot["cause"])


class Service(unittest.TestCase):
    def test_a_server_that_is_not_listed_tells_systemd_that_it_is_ready_and_its_log_is_found(self):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.bind(str(cluster.root / "notify"))
            systemd.settimeout(120)
            cluster.env["NOTIFY_SOCKET"] = systemd.getsockname()
            self.addCleanup(cluster.env.clear)
            with running_server(cluster, 9, {"log.directory": str(cluster.scratch)}):
                cluster.env.clear()
                self.assertEqual(systemd.recv(100), b"READY=1")
                wait_until(lambda: f"serves at {cluster.subnet}.9:8086" in cluster.run("tusk", "logs", f"{cluster.subnet}.9/tabletserver", "--level", "info").stdout,
                           "tusk logs shows its log")


class Backup(unittest.TestCase):
    def test_a_copy_of_stopped_servers_brings_the_tables_back(self):
        table = Server(cluster, 1).create("saved", {"f": {}}, (b"m",))
        table.mutate_rows([(b"a", [put("f:x", b"1")]), (b"z", [put("f:x", b"2")])])
        stop_servers()
        cluster.tusk("backup", "monday", "coordinator")
        cluster.tusk("dfs", "-get", "/tablets", "monday-tablets")
        cluster.restart("down")
        Server(cluster, 1).admin.delete_table({"name": table.name})

        stop_servers()
        cluster.kill("coordinator")
        shutil.move(cluster.directory / "data/coordinator", cluster.scratch / "old-coordinator")
        cluster.tusk("restore", "monday", "coordinator")
        cluster.tusk("dfs", "-mv", "/tablets", "/tablets-old")
        cluster.tusk("dfs", "-put", "monday-tablets", "/tablets")
        cluster.tusk("dfs", "-chmod", "700", "/tablets")
        cluster.restart("down")
        restored = Table(Server(cluster, 2), table.id)
        restored.mutate(b"n", put("f:x", b"3"))
        self.assertEqual(restored.values(), "1 3 2")
        restored.admin.delete_table({"name": restored.name})

    def test_an_older_coordinator_serves_and_deletes_nothing_until_the_newer_one_is_back_or_given_up(self):
        own = self.enterContext(LocalCluster("--tablets", "--set", "tablets.collect_interval=200ms", nodes=1))
        data = own.directory / "data/coordinator"

        def flush():
            own.kill("node1/tabletserver")
            own.restart("down")
            return rows()

        def rows():
            return [line.split()[0] for line in own.tusk("tablets", "scan", "users").splitlines()]

        def stored():
            return set(own.tusk("dfs", "-ls", "-C", "/tablets/tables/*", "/tablets/logs/*").split())

        def restore(backup):
            own.kill("node1/tabletserver")
            own.kill("coordinator")
            shutil.rmtree(data)
            own.tusk("restore", backup, "coordinator")
            own.restart("down")

        own.tusk("tablets", "create", "users", "f")
        for day in ("monday", "tuesday"):
            own.tusk("tablets", "put", "users", day, "f:c", "1")
            self.assertIn(day, flush())
            own.tusk("backup", day, "coordinator")
        tables = {path for path in stored() if path.endswith(".sst")}

        restore("monday")
        for refused in (("scan", "users"), ("drop", "users"), ("create", "other", "f")):
            self.assertIn("`tusk dfs -rm -r /tablets/catalog_revision`", own.refused("tablets", *refused))
        wait_until(lambda: "cannot delete unneeded files" in own.log("node1-tabletserver"), "the collector has run")
        self.assertLessEqual(tables, stored())

        restore("tuesday")
        self.assertEqual(rows(), ["monday", "tuesday"])

        restore("monday")
        own.tusk("dfs", "-rm", "-r", "/tablets/catalog_revision")
        own.tusk("tablets", "drop", "users")
        own.tusk("tablets", "create", "users", "f")
        own.tusk("tablets", "put", "users", "friday", "f:c", "1")
        self.assertEqual(rows(), ["friday"])


class WrongClock(unittest.TestCase):
    def test_a_server_whose_clock_is_ahead_keeps_a_dropped_table(self):
        own = self.enterContext(LocalCluster("--tablets", nodes=1))
        for table in ("kept", "purged"):
            own.tusk("tablets", "create", table, "f")
            own.tusk("tablets", "put", table, "ann", "f:c", "1")
            own.tusk("tablets", "drop", table)
        own.kill("node1/tabletserver")
        library = own.scratch / "clock_ahead.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, Path(__file__).parents[1] / "cluster/network/clock_ahead.c"], check=True)
        own.env.update(LD_PRELOAD=str(library), CLOCK_AHEAD_SECONDS="7200")
        with running_server(own, 1, {"undo.keep": "1h", "tablets.collect_interval": "200ms"}):
            own.env.clear()
            own.tusk("tablets", "purge", "purged")
            wait_until(lambda: len(own.tusk("dfs", "-ls", "-C", "/tablets/tables").split()) < 2, "the collector has run")
            own.tusk("tablets", "undrop", "kept")
            self.assertRegex(own.tusk("tablets", "scan", "kept"), "^ann")
