"""HBase's own Java client. The class SameAsHbase runs a real HBase too, and needs TUSK_TEST_SLOW=1."""
import os
import random
import re
import subprocess
import unittest
from pathlib import Path

import apache_hbase
import maven
import pytest
from apache_hadoop import write_configuration
from kerberos_realm import REALM, KerberosRealm
from local_cluster import LocalCluster, set_flags
from tablet_daemons import metric, page
from waiting import wait_until

SEED = int(os.environ["TUSK_TEST_SEED"])
KILLS = max(3, int(os.environ.get("TUSK_TEST_KILLS", "0")) // 10)
CALLS = 10_000
NODES = (1, 2, 3)


def java(configuration, *words):
    class_path = maven.compiled(apache_hbase.libraries(), *sorted(Path(__file__).with_name("java").glob("*.java")))
    return maven.java(f"{configuration}:{class_path}", *apache_hbase.JVM_OPTIONS, *words)


class Case(unittest.TestCase):
    def client(self, configuration, *settings, env=None, options=()):
        """Returns a function that has Commands.java run one command."""
        process = self.enterContext(subprocess.Popen(java(configuration, *options, "Commands", *settings), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                     text=True, env=os.environ | (env or {})))
        self.addCleanup(process.kill)

        def ask(command):
            print(command, file=process.stdin, flush=True)
            return process.stdout.readline().strip()

        return ask

    def assert_done(self, ask, *commands):
        for command in commands:
            answer = ask(command)
            self.assertTrue(answer == "done", f"{command}: {answer}")


def exceeds_limit(call, found, expected):
    """With a small maxResultSize, HBase sometimes gives its asynchronous client more rows than the scan's limit."""
    limit = re.search(r'"limit":(\d+)', call)
    rows = {result.split(" ")[0] for result in found[1:-1].split(" | ")}
    return call.startswith("async") and limit is not None and len(rows) == int(limit[1]) and expected.startswith(found[:-1] + " | ")


@unittest.skipUnless(os.environ.get("TUSK_TEST_SLOW"), "needs TUSK_TEST_SLOW=1")
class SameAsHbase(unittest.TestCase):
    def test_random_calls_get_the_same_answers(self):
        def transcript(configuration):
            return subprocess.run(java(configuration, "RandomCalls", SEED, CALLS), stdout=subprocess.PIPE, text=True, check=True, timeout=1800).stdout.splitlines()

        with LocalCluster(*apache_hbase.PORT_FLAGS) as cluster:
            ours = transcript(apache_hbase.configuration_for(cluster))
        with apache_hbase.real_hbase() as (configuration, _):
            theirs = transcript(configuration)
        self.assertGreater(len(theirs), CALLS)
        answers = [(*line.split("\t"), expected.split("\t")[1]) for line, expected in zip(ours, theirs, strict=True)]
        differences = sorted((f"{call}\n  Tusk:  {found}\n  HBase: {expected}" for call, found, expected in answers
                              if found != expected and not exceeds_limit(call, found, expected)), key=len)
        self.assertEqual(len(differences), 0, "\n" + "\n".join(differences[:10]))


@pytest.mark.ci
class Faults(Case):
    def test_increments_count_once_and_scans_miss_nothing_through_splits_and_kills(self):
        cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS, "--set", "tablets.split_size=256KiB"))
        ask = self.client(apache_hbase.configuration_for(cluster), "hbase.client.pause=10", "hbase.client.retries.number=200", "hbase.ipc.client.failed.servers.expiry=100")
        self.assert_done(ask, "namespace shop", "create shop:counters", "create rows", "fill rows 2000", "keep-scanning rows 2000",
                         *(f"keep-counting shop:counters {thread}" for thread in range(8)))

        def changes(node):
            return metric(cluster, node, "tusk_tablets_row_changes_total")

        for _ in range(KILLS):
            # Most of an increment's time is the sync of the log, so a busy server dies with some logged and not answered.
            before = {node: changes(node) for node in random.Random(SEED).sample(NODES, len(NODES))}
            busy = wait_until(lambda before=before: next((node for node in before if changes(node) > before[node] + 100), None), "increments")
            cluster.kill(f"node{busy}/tabletserver")
            cluster.restart("down")
            wait_until(lambda busy=busy: page(cluster, busy, "/readyz"), "the server is back")
        wait_until(lambda: int(ask("regions rows")) > 4, "splits")
        self.assertRegex(ask("stop rows"), r"^[1-9]\d*$")
        direct = self.client(apache_hbase.configuration_for(cluster), "hbase.client.registry.impl=org.apache.hadoop.hbase.client.RpcConnectionRegistry",
                             f"hbase.client.bootstrap.servers={cluster.subnet}.2:16020")
        self.assertEqual(direct("scan rows 2000"), "2000")
        self.assertIn("shop:counters", cluster.tusk("tablets", "list"))
        for command, named in ("coprocessor t", "com.example.Observer"), ("ttl rows", "TTL"), ("raw rows", "raw scan"):
            self.assertRegex(ask(command), f"DoNotRetryIOException.*{named}.* is not supported")


@pytest.mark.ci
class Administration(Case):
    def test_metrics_count_rows_and_a_truncation_undoes_the_splits_of_a_size_limit(self):
        cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS))
        ask = self.client(apache_hbase.configuration_for(cluster))
        self.assert_done(ask, "create-splitting t", "fill t 30")
        self.assertEqual([ask("scan t 30"), ask("requests t")], ["30", "30 30"])
        self.assert_done(ask, "fill t 10000")
        wait_until(lambda: int(ask("regions t")) > 1, "a split")
        self.assert_done(ask, "disable t", "truncate t")
        self.assertEqual([ask("regions t"), ask("scan t 0"), ask("fill t 5"), ask("scan t 5")], ["1", "0", "done", "5"])


@pytest.mark.ci
class Rows(Case):
    def setUp(self):
        cluster = self.enterContext(LocalCluster(*apache_hbase.PORT_FLAGS, nodes=1))
        self.ask = self.client(apache_hbase.configuration_for(cluster))
        self.assert_done(self.ask, "create t")

    def test_a_row_of_300_mb_is_read_in_parts_as_of_one_moment(self):
        self.assert_done(self.ask, "fill-row t 30000")
        self.assertEqual(self.ask("row-in-batches t 30000"), "30000 30 0")
        self.assertRegex(self.ask("row-in-parts t 30000"), r"^30000 \d{3} 0$")
        self.assertIn("256 MiB", self.ask("get-row t"))

    def test_one_change_can_have_more_columns_than_bigtable_allows(self):
        self.assertEqual([self.ask(command) for command in ("put-columns t 200000", "get-row t", "delete-columns t 199999", "get-row t")],
                         ["done", "200000", "done", "1"])

    def test_a_batch_can_delete_the_newest_version_of_a_column_twice(self):
        self.assert_done(self.ask, "put-and-delete-twice t")
        self.assertEqual(self.ask("get-row t"), "0")


class Secured(Case):
    def test_users_log_in_and_get_only_their_own_tables(self):
        realm = self.enterContext(KerberosRealm())
        principal = f"hbase/tablets@{REALM}"
        logins = {"login.kerberos_keytab": str(realm.keytab("tusk", "hbase/tablets")), "login.kerberos_principal": principal, "login.hadoop_protection": "privacy"}
        cluster = LocalCluster("--secure", *apache_hbase.PORT_FLAGS, *set_flags(logins), nodes=2)
        cluster.env |= realm.env
        self.enterContext(cluster)
        cluster.tusk("security", "token", "ann", "--hadoop", "ann")
        files, quiet = cluster.scratch / "ann", write_configuration(cluster.scratch / "kerberos", {"hadoop.security.authentication": "kerberos"}, "FATAL")
        retries = "hbase.client.retries.number=8"
        ann = self.client(f"{files}:{quiet}", retries, env={"HADOOP_TOKEN_FILE_LOCATION": str(files / "tokens")})
        bob = self.client(f"{quiet}:{files}", retries, *(f"hbase.{role}.kerberos.principal={principal}" for role in ("master", "regionserver")),
                          env=realm.ticket("bob"), options=[f"-Djava.security.krb5.conf={realm.env['KRB5_CONFIG']}"])
        self.assert_done(ann, "create anns", "fill anns 3000")
        self.assert_done(bob, "create bobs", "fill bobs 3000")
        self.assertEqual([ann("scan anns 3000"), bob("list all"), bob("regions anns")], ["3000", "[bobs]", "1"])
        self.assertEqual([ann("exist anns 3000"), bob("exist bobs 3000")], ["[true, false]"] * 2)
        self.assertEqual(bob("meta hbase:meta"), "[bobs]")
        for command in "scan anns 3000", "fill anns 1", "disable anns", "namespace shop":
            self.assertIn("AccessDeniedException", bob(command))
        cluster.tusk("tablets", "grant", "anns", "bob", "read", user="ann")
        self.assertEqual(bob("scan anns 3000"), "3000")
        self.assertIn("AccessDeniedException", bob("fill anns 1"))
        nobody = self.client(f"{files}:{quiet}", "hbase.client.retries.number=1", "hbase.security.authentication=simple")
        self.assertIn("the cluster is secured", nobody("list all"))
        cluster.tusk("security", "revoke", "--user", "ann")
        wait_until(lambda: "AccessDeniedException" in ann("scan anns 3000"), "the revocation")
