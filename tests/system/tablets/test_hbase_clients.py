"""HBase's other clients: its Java client 1.4, asynchbase and gohbase. SameAsHbase runs a real HBase too, and needs TUSK_TEST_SLOW=1.

Each client's program in hbase_clients takes ZooKeeper's address, a mode and a table. The mode `scenario` prints a line for each call. The
mode `count` reads numbers. For each, it writes that many rows, counts them forward and in reverse, and increments a counter.
"""
import os
import re
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import apache_hbase
import happybase
import maven
import pytest
from bigtable import Server, Table, put, status_of
from Hbase_thrift import IllegalArgument, IOError
from local_cluster import LocalCluster
from tablet_daemons import page
from waiting import wait_until

PROGRAMS = Path(__file__).with_name("hbase_clients")
# The ZooKeeper client comes alone, because its old netty would hide the one that asynchbase needs.
LIBRARIES = {"Hbase1": ("org.apache.hbase:hbase-shaded-client:1.4.14",),
             "Asynchbase": ("org.hbase:asynchbase:1.8.2:", "io.netty:netty:3.9.4.Final", "com.stumbleupon:async:1.4.1:", "org.apache.zookeeper:zookeeper:3.4.5:",
                            "com.google.protobuf:protobuf-java:2.5.0", "com.google.guava:guava:18.0", "org.slf4j:slf4j-simple:1.7.36")}


def command(client, *words):
    if client == "gohbase":
        def build(directory):
            subprocess.run(["go", "build", "-C", PROGRAMS / "go", "-buildvcs=false", "-o", directory / "scenario", "."], check=True)

        return [maven.cached("gohbase", "".join(file.read_text() for file in sorted((PROGRAMS / "go").iterdir())), build) / "scenario", *words]
    libraries = apache_hbase.libraries() if client == "Names" else maven.libraries(client.lower(), *LIBRARIES[client])
    return maven.java(maven.compiled(libraries, PROGRAMS / f"{client}.java"), *apache_hbase.JVM_OPTIONS, "-Xmx512m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error", client, *words)


def run(*words):
    return subprocess.run(command(*words), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=True, timeout=600).stdout.splitlines()


def thrift_of(cluster, node):
    return happybase.Connection(f"{cluster.subnet}.{node}", int(cluster.setting("tablets.thrift_address").removeprefix(":") or 9090), timeout=120_000)


def transcripts(quorum):
    run("Hbase1", quorum, "create", "async")
    runs = ("Hbase1", "scenario", ""), ("Names", "", ""), ("Asynchbase", "scenario", "async"), ("gohbase", "scenario", "go")
    return [f"{client}: {line}" for client, mode, table in runs for line in run(client, quorum, mode, table)]


@unittest.skipUnless(os.environ.get("TUSK_TEST_SLOW"), "needs TUSK_TEST_SLOW=1")
class SameAsHbase(unittest.TestCase):
    def test_each_client_gets_the_same_answers(self):
        with LocalCluster(*apache_hbase.PORT_FLAGS, nodes=1) as cluster:
            ours = transcripts(cluster.setting("coordination.client_address"))
        with apache_hbase.real_hbase("-Xmx1g", *maven.QUICK_START) as (configuration, _):
            [port] = re.findall(r"clientPort</name>\s*<value>(\d+)", (configuration / "hbase-site.xml").read_text())
            theirs = transcripts(f"127.0.0.1:{port}")
        differences = [f"Tusk:  {found}\nHBase: {expected}" for found, expected in zip(ours, theirs, strict=True) if found != expected]
        self.assertEqual(len(differences), 0, "\n" + "\n".join(differences))


@pytest.mark.ci
class Faults(unittest.TestCase):
    def test_clients_follow_a_new_table_of_the_same_name_and_splits_and_kills(self):
        cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS, "--set", "tablets.split_size=256KiB", nodes=2))
        quorum, clients = cluster.setting("coordination.client_address"), {}
        for name in "Hbase1", "Asynchbase", "gohbase":
            cluster.tusk("tablets", "create", name, "f", "g")
            clients[name] = self.enterContext(subprocess.Popen(command(name, quorum, "count", name), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
            self.addCleanup(clients[name].kill)

        def assert_counted(rows, counter):
            for client in clients.values():
                print(rows, file=client.stdin, flush=True)
            self.assertEqual({name: client.stdout.readline() for name, client in clients.items()}, dict.fromkeys(clients, f"{rows} {rows} {counter}\n"))

        assert_counted(10, 1)
        for name in clients:
            cluster.tusk("tablets", "drop", name)
            cluster.tusk("tablets", "create", name, "f", "g")
        assert_counted(10, 1)
        assert_counted(2000, 2)
        assert_counted(2000, 3)
        for counter, node in enumerate((1, 2), 4):
            cluster.kill(f"node{node}/tabletserver")
            # asynchbase uses up its attempts without a pause while it is sent to a server that refuses connections.
            wait_until(lambda: len(cluster.tusk("coord", "ls", "/hbase/rs").split()) == 1, "the server is declared dead")
            assert_counted(2000, counter)
            cluster.restart("down")
            wait_until(lambda node=node: page(cluster, node, "/readyz"), "the server is back")

    def test_a_scan_of_asynchbase_outlasts_a_split(self):
        cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS, "--set", "tablets.split_size=256KiB", nodes=2))
        table, keys = Server(cluster, 1).create("t", {"f": {}}), [f"r{number:04}" for number in range(600)]
        table.mutate_rows([(key.encode(), [put("f:q", b"")]) for key in keys])
        client = self.enterContext(subprocess.Popen(command("Asynchbase", cluster.setting("coordination.client_address"), "resume", "t"),
                                                    stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        self.addCleanup(client.kill)
        self.assertEqual(client.stdout.readline(), "paused\n")
        table.mutate_rows([(key.encode(), [put("f:large", os.urandom(2000))]) for key in keys])
        wait_until(lambda: status_of(cluster, 1)["tables"][0]["tablets"] > 2, "splits")
        self.assertEqual(client.communicate("\n")[0].split(), keys)


@pytest.mark.ci
class Names(unittest.TestCase):
    def test_what_hbase_takes_can_be_used_in_all_interfaces(self):
        cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS, nodes=2))
        run("Names", cluster.setting("coordination.client_address"))
        thrift, server, user = thrift_of(cluster, 1), Server(cluster, 2), cluster.output("id", "-un").strip()
        thrift.create_table("склад:через_thrift", {"größe €": {}, "a b": {}})
        thrift.create_table("default:plain", {"größe €": {}, "a b": {}})
        cluster.sql(user, "CREATE EXTENSION tablets_fdw", "CREATE SERVER tablets FOREIGN DATA WRAPPER tablets_fdw")
        for number, name in enumerate(("склад:größe_表", "склад:через_thrift", "long" * 50, "plain")):
            cluster.tusk("tablets", "put", name, "s", "größe €:q", "shell")
            cluster.tusk("tablets", "alter", name, "a b", "--versions", "2")
            Table(server, name).mutate(b"s", put("a b:q", b"bigtable"))
            cluster.tusk("tablets", "major_compact", name)
            self.assertEqual(thrift.table(name).row(b"s"), {b"a b:q": b"bigtable", "größe €:q".encode(): b"shell"})
            self.assertEqual(Table(server, name).values(rows={"row_keys": [b"s"]}, filter={"family_name_regex_filter": "größe €"}), "shell")
            self.assertIn("bigtable", cluster.tusk("tablets", "get", name, "s", "a b"))
            self.assertEqual(cluster.sql(user, f"""CREATE FOREIGN TABLE t{number} (key text, a text OPTIONS (column_name 'größe €:q'), "a b:q" text)
                                                   SERVER tablets OPTIONS (table_name '{name}')""", f"SELECT * FROM t{number} WHERE key = 's'"), "s|shell|bigtable")
            self.assertIn(name, cluster.tusk("tablets", "list").splitlines())
            self.assertIn(name, [table["table"] for table in status_of(cluster, 1)["tables"]])
        self.assertIn("склад:größe_表 has no family", cluster.refused("tablets", "put", "склад:größe_表", "s", "x:q", "v"))
        self.assertRaisesRegex(IOError, "NamespaceNotFoundException", thrift.create_table, "none:t", {"f": {}})
        for table, family in ("a€", "f"), ("t", "a/b"), ("t", "f" * 128):
            self.assertRaisesRegex(IllegalArgument, "cannot be the name", thrift.create_table, table, {family: {}})
        # HBase reserves these two, but the release 0.2.0 took them.
        thrift.create_table("zookeeper", {".f": {}})
        for words in ("create", "größe", "f"), ("create", "t" * 51, "f"), ("create", "t", "a b"), ("alter", "plain", "c d"):
            self.assertIn("cannot be the name", cluster.refused("tablets", *words))


@pytest.mark.ci
class TableStates(unittest.TestCase):
    """The bytes are those of DeprecatedTableState in HBase's ZooKeeper.proto."""
    ENABLED, DISABLED = b"PBUF\x08\x00", b"PBUF\x08\x01"

    def state(self, table, user=None):
        data = subprocess.run([self.cluster.program("tusk"), "coord", "get", f"/hbase/table/{table}"], env=self.cluster.environment(user),
                              capture_output=True, check=False).stdout
        if not data:
            return None
        self.assertEqual(data[0], 0xFF)
        return data[5 + int.from_bytes(data[1:5], "big"):]

    def test_znodes_follow_each_interface_and_are_repaired_after_a_crash(self):
        cluster = self.cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS, nodes=2))

        def switch(node, table):
            thrift = thrift_of(cluster, node)
            cluster.tusk("tablets", "create", table, "f")
            self.assertEqual(self.state(table), self.ENABLED)
            for change, state in [(thrift.disable_table, self.DISABLED), (thrift.enable_table, self.ENABLED)] * 10 + [
                    (thrift.disable_table, self.DISABLED), (thrift.delete_table, None), (lambda name: cluster.tusk("tablets", "undrop", name), self.ENABLED)]:
                change(table)
                self.assertEqual(self.state(table), state)

        with ThreadPoolExecutor() as pool:
            list(pool.map(switch, (1, 2, 1, 2), "abcd"))
        for words in ("delete", "/hbase/table/a"), ("set", "/hbase/table/b", ""), ("create", "/hbase/table/gone", ""):
            cluster.tusk("coord", *words)
        cluster.kill("node1/tabletserver")
        wait_until(lambda: cluster.tusk("coord", "ls", "/hbase/table").split() == list("abcd"), "the repair")
        self.assertEqual([self.state("a"), self.state("b")], [self.ENABLED] * 2)
        self.assertEqual(len(cluster.tusk("coord", "ls", "/hbase/rs").split()), 1)

    def test_others_can_read_a_state_but_neither_change_it_nor_list_tables(self):
        """The cluster is secured when it has a table already, and opened again at the end."""
        cluster = self.cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS, nodes=1))

        def restart_and_create(table, *flags):
            cluster.stop()
            file = cluster.directory / "tusk.toml"
            file.write_text(re.sub(r"\[security\][^\[]*", "", file.read_text()))
            cluster.flags = (*apache_hbase.PORT_FLAGS, *flags)
            cluster.start()
            cluster.tusk("tablets", "create", table, "f")

        cluster.tusk("tablets", "create", "old", "f")
        restart_and_create("t", "--secure", "--set", "login.hadoop_protection=privacy")
        self.assertEqual(self.state("t", "bob"), self.ENABLED)
        for words in ("set", "/hbase/table/old", ""), ("set", "/hbase/table/t", ""), ("delete", "/hbase/table/t"), ("ls", "/hbase/table"):
            self.assertIn("ACL", cluster.refused("coord", *words, user="bob"))
        restart_and_create("new")
        self.assertEqual(self.state("new"), self.ENABLED)
