"""`tusk doctor` and `tusk health` report refused tokens, expiring certificates and full disks, and never call unchecked things healthy."""

import json
import re
import subprocess
import time
import unittest
import urllib.request

from local_cluster import LocalCluster
from waiting import wait_until

# These describe the machine that runs the tests, not the cluster.
OF_THE_MACHINE = {"space", "node-full", "time-wait"}
PATIENT = ("--patience", "30000")


def problems(cluster, **options):
    """The findings of the doctor by their kind, without advice."""
    findings = json.loads(cluster.run("tusk", "doctor", "--json", *PATIENT, **options).stdout)["findings"]
    return {one["kind"]: one for one in findings if one["weight"] != "advice" and one["kind"] not in OF_THE_MACHINE}


def metric(cluster, name):
    """The lowest value of a metric of the NameNode."""
    with urllib.request.urlopen(f"http://{cluster.subnet}.251:9870/metrics", timeout=60) as answer:
        return min(float(value) for value in re.findall(rf"^{name}(?:{{.*}})? (\S+)$", answer.read().decode(), re.MULTILINE))


class SecuredCluster(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", nodes=1))
        wait_until(lambda: not problems(cls.cluster), "a healthy cluster")
        # A user's machine has neither the secret nor the daemons' certificate.
        settings = (cls.cluster.directory / "tusk.toml").read_text()
        client = cls.cluster.scratch / "client.toml"
        client.write_text(re.sub(r"^(certificate|secret_file|authorities).*\n", "", settings, flags=re.MULTILINE))
        cls.cluster.tusk("security", "init", "other")
        cls.cluster.tusk("security", "token", "ann", "--dir", "other", "--file", "foreign.token")
        cls.without_token = {"TUSK_CONF": str(client)}
        cls.foreign_token = cls.without_token | {"TUSK_SECURITY_TOKEN_FILE": "foreign.token"}

    def test_a_valid_token_is_enough_for_all_checks(self):
        self.assertEqual(problems(self.cluster, user="ann", env=self.without_token), {})

    def test_refused_credentials_are_a_finding_of_every_check(self):
        for env in (self.foreign_token, self.without_token):
            with self.subTest(env):
                self.assertEqual(list(problems(self.cluster, env=env)), ["access-refused"])
                doctor = self.cluster.run("tusk", "doctor", *PATIENT, env=env)
                self.assertEqual(doctor.returncode, 4)
                self.assertNotIn("Nothing is wrong", doctor.stdout)
                self.assertNotIn("is healthy", self.cluster.refused("net", "check", env=env))
                health = self.cluster.run("tusk", "health", "--json", env=env)
                self.assertEqual(health.returncode, 3)
                self.assertEqual([service for service, probe in json.loads(health.stdout).items() if probe["healthy"]], [])

    def test_the_namenode_counts_refused_tokens_but_not_accepted_ones(self):
        before = metric(self.cluster, "tusk_refused_credentials_total")
        self.cluster.tusk("dfs", "-ls", "/", user="ann")
        self.assertEqual(metric(self.cluster, "tusk_refused_credentials_total"), before)
        self.cluster.refused("dfs", "-ls", "/", env=self.foreign_token)
        wait_until(lambda: metric(self.cluster, "tusk_refused_credentials_total") > before, "the refusal to be counted")

    def test_a_certificate_near_expiry_is_reported_until_it_is_renewed(self):
        self.cluster.tusk("security", "renew", "--days", "3")
        finding = wait_until(lambda: problems(self.cluster).get("certificate-expires"), "the finding")
        self.assertEqual(finding["weight"], "critical")
        self.assertAlmostEqual(metric(self.cluster, "tusk_certificate_expiry_timestamp_seconds"), time.time() + 3 * 86400, delta=3600)
        self.cluster.tusk("security", "renew")
        wait_until(lambda: not problems(self.cluster), "a healthy cluster")


class FullMetadataDisk(unittest.TestCase):
    def test_the_doctor_names_the_cause_and_the_metric_shows_it(self):
        with LocalCluster(nodes=1) as cluster:
            cluster.kill("namenode")
            # The launcher waits in vain for a NameNode that is ready, so the test starts this one itself.
            command = [cluster.binaries / "tusk", "namenode", "--set", f"dfs.namenode_dir={cluster.directory}/data/namenode",
                       "--set", "daemon.metadata_reserve=1p"]
            with subprocess.Popen(command, env=cluster.environment(), stderr=subprocess.DEVNULL) as namenode:
                try:
                    finding = wait_until(lambda: problems(cluster).get("metadata-disk-full"), "the finding")
                    self.assertEqual((finding["subject"], finding["weight"]), ("namenode", "critical"))
                    self.assertIn("data/namenode", finding["cause"])
                    self.assertEqual(metric(cluster, "tusk_metadata_disk_full"), 1)
                finally:
                    namenode.kill()
