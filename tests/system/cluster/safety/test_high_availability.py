"""What operators do with three masters, and what they are told when it goes wrong."""
import contextlib
import getpass
import http.client
import json
import os
import shutil
import signal
import subprocess
import unittest

from local_cluster import ROOT, LocalCluster
from waiting import wait_until

ROLES = ("namenode", "jobtracker")


def findings(cluster):
    return json.loads(cluster.run("tusk", "doctor", "--json", "--patience", "10000").stdout)["findings"]


def await_status(cluster, text):
    """Waits until `tusk haadmin status` reports a problem with this text, and returns all that it printed."""
    def reported():
        done = cluster.run("tusk", "haadmin", "status")
        return done.stdout if done.returncode == 4 and text in done.stdout else None

    return wait_until(reported, f"a problem with the text {text!r}")


class ThreeMasters(unittest.TestCase):
    """The tests share one cluster, and each leaves it healthy."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--set", "dfs.namenode_log_segment=1m", nodes=1, masters=3))
        cls.cluster.tusk("dfs", "-put", "-", "/kept", stdin="kept")

    def tearDown(self):
        self.cluster.restart("down")
        self.cluster.tusk("haadmin", "status", "--wait", "120")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/kept"), "kept")

    def address(self, name):
        role = name.rstrip("123")
        return self.cluster.setting("dfs.namenode_address" if role == "namenode" else "mapreduce.jobtracker_address").split(",")[int(name[-1]) - 1]

    def http_connection(self, name):
        return self.enterContext(contextlib.closing(http.client.HTTPConnection(self.address(name).split(":")[0], 9870, timeout=120)))

    def run_by_hand(self, name, directory, env=None):
        """Starts a NameNode in the place of a killed one, until the test ends."""
        address, log = self.address(name), self.cluster.scratch / f"{self.id()}.log"
        self.cluster.env = env or {}
        process = self.cluster.spawn("tusk", "namenode", "--set", f"dfs.namenode_own_address={address}", "--set", f"dfs.namenode_dir={directory}",
                                     "--set", f"dfs.namenode_http_address={address.split(':')[0]}:9870", log=log)
        self.cluster.env = {}
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process, log

    def test_the_verbs_of_hdfs_move_the_active_role(self):
        for role, noun in zip(ROLES, ("NameNode", "JobTracker"), strict=True):
            self.assertEqual(self.cluster.tusk("haadmin", "-failover", f"{role}1", f"{role}2"), f"Failover to {noun} at {self.address(role + '2')} successful\n")
            self.assertEqual(self.cluster.tusk("haadmin", "-getServiceState", f"{role}2"), "active\n")
            self.cluster.tusk("haadmin", "-transitionToActive", "--forcemanual", f"{role}3")
            self.cluster.tusk("haadmin", "status", "--wait", "120")
            self.assertEqual([line.split() for line in self.cluster.tusk("haadmin", f"--{role}", "-getAllServiceState").splitlines()],
                             [[self.address(f"{role}{number}"), state] for number, state in enumerate(("standby", "standby", "active"), 1)])
            self.assertEqual(self.cluster.tusk("haadmin", "-checkHealth", f"{role}1"), "")
            self.cluster.tusk("haadmin", "-transitionToStandby", self.address(f"{role}3"))
            self.assertEqual(self.cluster.tusk("haadmin", "-getServiceState", f"{role}3"), "standby\n")

    def test_hadoops_service_ids_name_the_masters(self):
        properties = {"dfs.nameservices": "tusk", "dfs.ha.namenodes.tusk": "c,a,b"}
        properties |= {f"dfs.namenode.rpc-address.tusk.{name}": self.address(f"namenode{number}") for number, name in enumerate("abc", 1)}
        file = self.cluster.scratch / "hdfs-site.xml"
        file.write_text("<configuration>" + "".join(f"<property><name>{name}</name><value>{value}</value></property>" for name, value in properties.items())
                        + "</configuration>")
        self.cluster.tusk("haadmin", "-conf", file, "-ns", "tusk", "-failover", "a", "c")
        self.assertEqual(self.cluster.leader("namenode"), "namenode3")
        for key in ("dfs.ha.namenodes.tusk", "dfs.namenode.rpc-address.tusk.b"):
            self.assertEqual(self.cluster.tusk("getconf", "-conf", file, "-confKey", key), properties[key] + "\n")
        own_ids = self.cluster.tusk("getconf", "-confKey", "dfs.ha.namenodes.tusk").strip().split(",")
        self.assertEqual(self.cluster.tusk("haadmin", "-getServiceState", own_ids[2]), "active\n")
        for name, state in (("namenode3", "active"), ("namenode1", "standby")):
            for bean, attribute in (("NameNodeStatus", "State"), ("FSNamesystem", "tag.HAState")):
                connection = self.http_connection(name)
                connection.request("GET", f"/jmx?qry=Hadoop:service=NameNode,name={bean}")
                self.assertEqual([found[attribute] for found in json.load(connection.getresponse())["beans"]], [state])

    def test_a_namenode_that_is_stopped_finishes_its_webhdfs_transfers(self):
        name = self.cluster.leader("namenode")
        self.cluster.tusk("dfs", "-touchz", "/appended")
        upload = self.http_connection(name)
        upload.request("POST", f"/webhdfs/v1/appended?op=APPEND&data=true&user.name={getpass.getuser()}", b"first ", {"Content-Length": "12"})
        wait_until(lambda: "/appended" in self.cluster.tusk("dfsadmin", "-listOpenFiles"), "the append has begun")
        os.kill(self.cluster.processes()[name]["pid"], signal.SIGTERM)

        def refuses_new_transfers():
            connection = self.http_connection(name)
            connection.request("GET", "/webhdfs/v1/kept?op=OPEN")
            return b"RetriableException" in connection.getresponse().read()

        wait_until(refuses_new_transfers, "the NameNode is stopping")
        upload.send(b"second")
        self.assertEqual(upload.getresponse().status, 200)
        wait_until(lambda: self.cluster.run("tusk", "cluster", "status").returncode == 4, "the NameNode has ended")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/appended"), "first second")

    def test_a_standby_is_restarted_while_an_operator_holds_safe_mode(self):
        self.cluster.tusk("haadmin", "-transitionToActive", "namenode1")
        self.cluster.tusk("dfsadmin", "-safemode", "enter")
        self.cluster.restart("namenode2")
        self.cluster.tusk("dfsadmin", "-safemode", "leave")

    def test_a_released_job_binary_gets_the_active_masters_and_no_new_setting(self):
        for role in ROLES:
            self.cluster.tusk("haadmin", "-transitionToActive", f"{role}3")
        binary = self.cluster.scratch / "binary"
        binary.touch(0o755)
        # A job binary contains the names of the settings that it knows.
        binary.write_text('#!/bin/sh\n# dfs.datanode_dead_after dfs.nameservices\necho "$@"\n')
        flags = self.cluster.tusk("job", "submit", binary).split()
        self.assertIn(f"dfs.namenode_address={self.address('namenode3')}", flags)
        self.assertIn(f"mapreduce.jobtracker_address={self.address('jobtracker3')}", flags)
        self.assertNotIn("dfs.nameservice=tusk", flags)
        binary.write_text('#!/bin/sh\n# dfs.datanode_dead_after dfs.namenode_own_address\necho "$@"\n')
        flags = self.cluster.tusk("job", "submit", binary).split()
        self.assertIn(f"dfs.namenode_address={self.cluster.setting('dfs.namenode_address')}", flags)
        self.assertIn("dfs.nameservice=tusk", flags)

    def test_what_cannot_be_obeyed_is_refused_by_name(self):
        for words, message in [(("-transitionToObserver", "namenode1"), "dfs.standby_reads"), (("-failover", "--forceactive", "namenode1"), "-forceRecovery"),
                               (("-getServiceState", "nn7"), "namenode1 ("), (("-ns", "other", "-getAllServiceState"), "dfs.nameservice"),
                               (("-failover", "namenode1", "namenode1"), "to itself"),
                               (("-forceRecovery", "namenode1"), "--accept-data-loss"), (("-forceRecovery", "namenode1", "--accept-data-loss"), "")]:
            self.assertIn(message, self.cluster.refused("haadmin", *words))

    def test_a_stopped_leader_hands_over_and_the_doctor_says_why(self):
        old = self.cluster.leader("namenode")
        os.kill(self.cluster.processes()[old]["pid"], signal.SIGTERM)
        wait_until(lambda: self.cluster.run("tusk", "cluster", "status").returncode == 4, "the old leader has ended")
        self.assertRegex(self.cluster.run("tusk", "doctor", "--patience", "10000").stdout,
                         rf"The active NameNode is {self.address(self.cluster.leader('namenode'))}, since .*hand")
        found = [finding for finding in findings(self.cluster) if finding["kind"] in ("daemon-down", "no-active-master")]
        self.assertEqual([(finding["weight"], finding["command"]) for finding in found], [("warning", f"tusk cluster restart {old}")])
        self.cluster.tusk("dfs", "-touchz", "/after_handover")

    def test_a_minority_serves_nothing_and_names_the_remedy(self):
        survivor = self.cluster.leader("namenode")
        for name in sorted({"namenode1", "namenode2", "namenode3"} - {survivor}):
            self.cluster.kill(name)
        await_status(self.cluster, "-forceRecovery")
        for verb in ("-mkdir", "-ls"):
            self.assertRegex(self.cluster.refused("dfs", "-D", "dfs.client_timeout=1s", verb, "/kept"), "majority|haadmin")
        [finding] = [finding for finding in findings(self.cluster) if finding["kind"] == "no-active-master"]
        self.assertRegex(finding["command"], rf"tusk cluster restart namenode\d .*-forceRecovery {survivor}")

    def test_a_lost_master_is_replaced(self):
        for name in (self.cluster.leader("namenode"), "jobtracker2"):
            self.cluster.kill(name)
            shutil.rmtree(self.cluster.directory / "data" / name)
            self.cluster.tusk("cluster", "replace", name)
            self.cluster.tusk("haadmin", "-transitionToActive", name)

    def test_an_old_copy_of_a_directory_is_refused(self):
        self.cluster.tusk("haadmin", "-transitionToActive", "namenode1")
        self.cluster.kill("namenode2")
        copy = shutil.copytree(self.cluster.directory / "data/namenode2", self.cluster.scratch / "old_copy")
        self.cluster.restart("namenode2")
        self.cluster.tusk("dfs", "-mkdir", "/after_the_copy")
        # The standby's turn as the leader proves that it has acknowledged the change.
        for name in ("namenode2", "namenode1"):
            self.cluster.tusk("haadmin", "-transitionToActive", name)
        self.cluster.tusk("haadmin", "status", "--wait", "120")
        self.cluster.kill("namenode2")
        process, log = self.run_by_hand("namenode2", copy)
        self.assertNotEqual(process.wait(120), 0)
        self.assertRegex(log.read_text(), "old copy.*empty")

    def test_a_master_of_another_cluster_is_named(self):
        with LocalCluster(nodes=1) as other:
            other.tusk("dfs", "-mkdir", "/foreign")
            other.stop()
            self.cluster.kill("namenode3")
            process, log = self.run_by_hand("namenode3", other.directory / "data/namenode")
            wait_until(lambda: "another" in log.read_text(), "the NameNode says that the others belong to another group")
            await_status(self.cluster, "namenode3")
            self.assertNotIn("/foreign", self.cluster.tusk("dfs", "-ls", "/"))
            process.kill()
            process.wait()

    def test_a_clock_that_is_an_hour_ahead_is_named_and_harms_nothing(self):
        library = self.cluster.scratch / "clock_ahead.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, ROOT / "tests/system/cluster/network/clock_ahead.c"], check=True)
        self.cluster.kill("namenode2")
        env = {"LD_PRELOAD": str(library), "CLOCK_AHEAD_SECONDS": "3600", "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
        process, _ = self.run_by_hand("namenode2", self.cluster.directory / "data/namenode2", env)
        await_status(self.cluster, "clock")
        wait_until(lambda: self.cluster.run("tusk", "haadmin", "-transitionToActive", "namenode2").returncode == 0, "it takes over")
        self.cluster.tusk("dfs", "-put", "-", "/from_the_future", stdin="written")
        process.kill()
        process.wait()
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/from_the_future"), "written")


class ChangesOfTheGroup(unittest.TestCase):
    def check_that_two_restored_namenodes_are_diagnosed(self, cluster):
        second = cluster.directory / "data/namenode2"
        cluster.tusk("restore", "--set", f"dfs.namenode_dir={second}", "backup", "namenode")
        with cluster.spawn("tusk", "cluster", "restart", "namenode", log=cluster.scratch / "restart.log") as restart:
            try:
                wait_until(lambda: "both have a state" in cluster.run("tusk", "haadmin", "--namenode", "status").stdout, "the NameNodes wait")
            finally:
                restart.kill()
        causes = [finding["cause"] for finding in findings(cluster) if finding["kind"] == "no-active-master"]
        self.assertRegex(" ".join(causes), "both have a state")
        cluster.kill("namenode")
        shutil.rmtree(second)

    def test_all_masters_return_from_a_backup(self):
        with LocalCluster("--set", "dfs.namenode_log_segment=1m", nodes=1, masters=3) as cluster:
            cluster.tusk("dfs", "-put", "-", "/kept", stdin="kept")
            cluster.tusk("job", "streaming", "-input", "/kept", "-output", "/copied", "-mapper", "cat")
            for role in ROLES:
                cluster.tusk("haadmin", "-transitionToActive", f"{role}3")
            cluster.tusk("backup", "backup", *ROLES)
            cluster.tusk("dfs", "-put", "-", "/late", stdin="late")
            for name in [f"{role}{number}" for role in ROLES for number in (1, 2, 3)]:
                self.assertIn("is running", cluster.refused("restore", "backup", name[:-1]))
                cluster.kill(name)
                shutil.rmtree(cluster.directory / "data" / name)
            self.assertIn("data/namenode1.", cluster.tusk("restore", "backup"))
            self.check_that_two_restored_namenodes_are_diagnosed(cluster)
            # This command fails if the NameNode already waits for the confirmation, but it starts all masters.
            cluster.run("tusk", "cluster", "restart", "down")
            wait_until(lambda: "older than the cluster" in cluster.run("tusk", "dfsadmin", "-safemode", "get").stdout, "the NameNode notices the newer block")
            cluster.tusk("haadmin", "status", "--wait", "120")
            cluster.tusk("haadmin", "-transitionToActive", "namenode2")
            wait_until(lambda: "older than the cluster" in cluster.tusk("dfsadmin", "-safemode", "get"), "its successor notices it too")
            cluster.tusk("dfsadmin", "-safemode", "forceExit")
            for role in ROLES:
                cluster.kill(cluster.leader(role))
            self.assertNotIn("/late", cluster.tusk("dfs", "-ls", "/"))
            self.assertIn("SUCCEEDED", cluster.tusk("job", "list", "--all"))
            cluster.tusk("job", "streaming", "-input", "/copied", "-output", "/again", "-mapper", "cat")
            self.assertEqual(cluster.tusk("dfs", "-cat", "/again/part-*").split(), ["kept"])

    def test_one_master_grows_to_three_and_survives_the_loss_of_a_majority(self):
        with LocalCluster("--secure", "--set", "dfs.namenode_log_segment=1m", nodes=1) as cluster:
            cluster.tusk("dfs", "-put", "-", "/kept", stdin="kept")
            cluster.tusk("cluster", "grow", "--masters", "3")
            cluster.tusk("haadmin", "status", "--wait", "120")
            self.assertEqual({finding["subject"] for finding in findings(cluster) if finding["kind"] == "masters-not-known"} - {"sqlgateway"},
                             {"namenode1", "jobtracker1", "node1/tasktracker"})
            self.assertIn("daemon", cluster.refused("haadmin", "-failover", user="ann"))
            # The DataNode and the TaskTracker were started with the first master's address alone.
            for role in ROLES:
                cluster.tusk("haadmin", "-failover", f"{role}2")
            cluster.tusk("job", "streaming", "-input", "/kept", "-output", "/copied", "-mapper", "cat")

            for role in ROLES:
                for name in (f"{role}1", f"{role}3"):
                    cluster.kill(name)
                wait_until(lambda role=role: cluster.run("tusk", "haadmin", "-forceRecovery", f"{role}2", "--accept-data-loss").returncode == 0, "the recovery")
            self.assertEqual(cluster.tusk("dfs", "-cat", "/copied/part-*").split(), ["kept"])
            self.assertIn("tusk cluster replace namenode1", [finding["command"] for finding in findings(cluster)])
            for name in [f"{role}{number}" for role in ROLES for number in (1, 3)]:
                cluster.tusk("cluster", "replace", name)
            cluster.stop()
            self.assertIn("has 3 masters", cluster.refused("cluster", "start", "--masters", "1"))
            cluster.start()
            cluster.tusk("haadmin", "status", "--wait", "120")
            cluster.tusk("job", "streaming", "-input", "/copied", "-output", "/again", "-mapper", "cat")
