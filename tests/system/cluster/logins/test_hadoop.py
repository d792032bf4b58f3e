"""hdfs:// on a secured cluster, with Hadoop's Java client, hdfs-native and hdfs-cli."""
import os
import select
import socket
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

import maven
import pytest
from apache_hadoop import client_libraries, write_configuration
from login_cluster import PRINCIPAL, LoginTest
from waiting import wait_until

CONTENT = "confidential content " * 100_000
NATIVE = """
import sys
from hdfs_native import Client
client, data = Client(), b"confidential content " * 100_000
with client.create(sys.argv[1]) as file:
    file.write(data)
assert client.read(sys.argv[1]).read() == data
print(client.get_file_info(sys.argv[1]).owner)
"""


class HadoopTest(LoginTest):
    def kerberos_files(self, protection="privacy"):
        return write_configuration(Path(tempfile.mkdtemp(dir=self.cluster.scratch)), {
            "fs.defaultFS": f"hdfs://{self.cluster.setting('dfs.namenode_address')}", "hadoop.security.authentication": "kerberos",
            "hadoop.rpc.protection": protection, "dfs.namenode.kerberos.principal": PRINCIPAL, "ipc.client.connect.max.retries.on.sasl": 0}, "OFF")

    def token_files(self, user):
        directory = Path(tempfile.mkdtemp(dir=self.cluster.scratch))
        self.cluster.tusk("security", "token", user, "--hadoop", directory, user=user)
        return directory

    def java(self, directory, env=None):
        """Starts a client, and returns a function that runs steps of LoginSteps and returns the last result."""
        store = self.cluster.scratch / "trust.jks"
        if not store.exists():
            self.cluster.expect("keytool", "-importcert", "-noprompt", "-file", self.authority, "-keystore", store, "-storetype", "jks", "-storepass", "public")
        class_path = maven.compiled(client_libraries(), Path(__file__).with_name("LoginSteps.java"))
        if (directory / "tokens").exists():
            env = {"HADOOP_TOKEN_FILE_LOCATION": str(directory / "tokens")}
        command = maven.java(f"{directory}:{class_path}", self.realm.java_option, f"-Djavax.net.ssl.trustStore={store}", "LoginSteps")
        process = self.enterContext(subprocess.Popen(command, cwd=self.cluster.scratch, env=os.environ | self.realm.env | (env or {}),
                                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        self.addCleanup(process.kill)

        def run(*steps):
            result = "ok"
            for step in steps:
                self.assertEqual(result, "ok", f"before {step}")
                print(step, file=process.stdin, flush=True)
                self.assertTrue(select.select([process.stdout], [], [], 180)[0], f"{step} hangs")
                result = process.stdout.readline().strip()
            return result
        return run

    def ticket(self, principal):
        return f"ticket {self.realm.ticket(principal)['KRB5CCNAME'].removeprefix('FILE:')}"

    def assert_stored(self, path):
        self.assertTrue(self.cluster.tusk("dfs", "-cat", path) == CONTENT, f"the content of {path}")


class Kerberos(HadoopTest):
    @pytest.mark.ci
    def test_tickets_proxy_users_and_the_life_of_a_token(self):
        java = self.java(self.kerberos_files(), self.realm.ticket("ann"))
        self.assertEqual(java("copy /user/ann/java"), "ann")
        self.assert_stored("/user/ann/java")
        self.assertEqual(java(f"copy {self.urls['namenode'].replace('https', 'swebhdfs')}/user/ann/web"), "ann")
        self.assertEqual(java("fetch first yarn", "fetch second yarn"), "ok")
        self.assertIn("not the renewer", java("renew first"))
        self.assertIn("AccessControlException", java(self.ticket("bob"), "length /user/ann/java"))
        self.assertIn("neither the owner nor the renewer", java("cancel first"))
        self.assertIn("no rule maps", java(self.ticket("ann/admin"), "count /user/ann"))
        self.assertEqual(java("claim root", "add first", "copy /user/ann/delegated"), "ann")
        self.assertIn("cannot fetch another", java("fetch third yarn"))
        self.assertEqual(java(self.ticket("yarn"), "renew first"), "true")
        self.assertRegex(java("cancel first", "claim ann", "add first", "count /"), r"SecretManager\$InvalidToken.*cancelled")
        self.assertEqual(java("claim ann", "add second", "copy /user/ann/delegated"), "ann")
        self.assertEqual(java(self.ticket("hue"), "proxy ann", "copy /user/ann/proxied"), "ann")
        wait_until(lambda: '"user":"ann","real_user":"hue"' in self.audited(), "both names in the audit log")
        self.assertIn("not allowed to impersonate", java(self.ticket("hue"), "proxy bob", "count /"))
        self.assertIn("not allowed to impersonate", java(self.ticket("far"), "proxy ann", "count /"))

    def test_a_client_is_told_what_to_set(self):
        plain = write_configuration(self.cluster.scratch / "plain", {"fs.defaultFS": f"hdfs://{self.cluster.setting('dfs.namenode_address')}"}, "OFF")
        java = self.java(plain)
        self.assertIn("HADOOP_TOKEN_FILE_LOCATION", java("count /"))
        self.assertIn("set hadoop.rpc.protection to privacy", java("claim ann", f"add {self.token_files('ann')}/tokens", "count /"))
        go = self.cluster.run("/usr/bin/hdfs", "mkdir", "/user/ann/go", env=self.realm.ticket("ann") | {"HADOOP_CONF_DIR": str(self.kerberos_files())})
        self.assertNotEqual(go.returncode, 0)
        self.assertIn("does not protect its requests", self.cluster.log("namenode"))

    def test_a_large_listing_arrives(self):
        names = [f"/user/ann/many/{number:0200}" for number in range(20_000)]
        for start in range(0, len(names), 4000):
            self.cluster.tusk("dfs", "-mkdir", "-p", *names[start:start + 4000])
        java = self.java(self.kerberos_files(), self.realm.ticket("ann"))
        self.assertEqual(java("count /user/ann/many"), "20000")
        self.assertEqual(java("fetch lister ann", "claim ann", "add lister", "count /user/ann/many"), "20000")

    def test_a_capture_shows_no_path_and_no_content(self):
        try:
            capture = self.enterContext(socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(0x0800)))
        except PermissionError:
            self.skipTest("capturing packets needs root")
        capture.bind(("lo", 0))
        subnet, packets, done = socket.inet_aton(f"{self.cluster.subnet}.0")[:3], [], threading.Event()

        def listen():
            while not done.is_set():
                if select.select([capture], [], [], 0.1)[0] and subnet in ((packet := capture.recv(1 << 17))[12:15], packet[16:19]):
                    packets.append(packet)

        threading.Thread(target=listen).start()
        try:
            self.assertEqual(self.java(self.token_files("ann"))("copy /user/ann/confidential"), "ann")
        finally:
            done.set()
        seen = b"".join(packets)
        self.assertTrue(b"hrpc" in seen and len(seen) > 200_000, "the capture has the connections")
        self.assertFalse(b"confidential" in seen)


class Protections(HadoopTest):
    @classmethod
    def settings(cls):
        return {"login.hadoop_protection": "privacy,integrity,authentication"}

    def test_three_clients_read_and_write_at_each_protection(self):
        (self.cluster.scratch / "content").write_text(CONTENT)
        token = {"HADOOP_TOKEN_FILE_LOCATION": f"{self.token_files('ann')}/tokens"}
        for protection in ("privacy", "integrity", "authentication"):
            directory, path = self.kerberos_files(protection), f"/user/ann/{protection}"
            files = {"HADOOP_CONF_DIR": str(directory)}
            ticket = self.realm.ticket("ann") | files
            with self.subTest(f"Java with {protection}"):
                java = self.java(directory, ticket)
                self.assertEqual(java(f"copy {path}"), "ann")
                self.assertEqual(java("fetch own ann", "claim ann", "add own", f"copy {path}"), "ann")
            for kind, env in (("ticket", ticket), ("token", token | files)):
                with self.subTest(f"hdfs-native with {protection} and a {kind}"):
                    self.assertEqual(self.cluster.output(sys.executable, "-c", NATIVE, f"{path}-{kind}", env=env), "ann\n")
                    self.assert_stored(f"{path}-{kind}")
            with self.subTest(f"Go with {protection}"):
                self.cluster.expect("/usr/bin/hdfs", "put", "content", f"{path}-go", env=ticket)
                self.assert_stored(f"{path}-go")
                self.assertTrue(self.cluster.output("/usr/bin/hdfs", "cat", f"{path}-go", env=ticket) == CONTENT)


class Expiry(HadoopTest):
    @classmethod
    def settings(cls):
        return {"login.token_lifetime": "10s"}

    def test_a_writer_with_fresh_tokens_outlives_three_of_them_and_their_data_keys(self):
        files = self.kerberos_files()
        fetcher, writer = self.java(files, self.realm.ticket("ann")), self.java(files)
        self.assertEqual(writer("set ipc.client.connection.maxidletime 100", "claim ann"), "ok")
        self.assertEqual(fetcher("fetch oldest ann"), "ok")
        self.assertEqual(writer("add oldest", "create /user/ann/long"), "ok")
        for _ in range(8):
            self.assertEqual(fetcher("fetch fresh ann"), "ok")
            self.assertEqual(writer("add fresh", "sync 700000"), "ok")
            time.sleep(4)
        self.assertEqual(fetcher("fetch fresh ann"), "ok")
        self.assertEqual(writer("add fresh", "close", "length /user/ann/long"), "5600000")
        self.assertRegex(writer("claim ann", "add oldest", "count /"), r"SecretManager\$InvalidToken.*expired")
        # A connection that stays in use ends too.
        self.assertEqual(fetcher("fetch last ann", "claim ann", "add last", "count /user/ann"), "1")
        wait_until(lambda: "expired" in fetcher("count /user/ann"), "the end of the connection", 150, interval=2)


class ThreeMasters(HadoopTest):
    masters = 3

    def test_a_token_survives_failures_and_ends_with_its_revocation(self):
        cluster, java = self.cluster, self.java(self.token_files("ann"))
        self.assertEqual(java("copy swebhdfs://tusk/user/ann/web"), "ann")
        # The reader of an open file logs in to a DataNode with a block token.
        self.assertEqual(java("set dfs.client.block.write.replace-datanode-on-failure.policy NEVER", "claim ann", f"add {self.token_files('ann')}/tokens",
                              "create /user/ann/log", "sync 1000", "length /user/ann/log"), "1000")
        cluster.kill(cluster.leader("namenode"))
        cluster.kill("node1/datanode")
        self.assertEqual(java("sync 3000000", "close", "length /user/ann/log"), "3001000")
        cluster.kill("all")
        cluster.restart("down")
        self.assertEqual(java("length /user/ann/log"), "3001000")
        self.assertEqual(java("create /user/ann/last", "sync 1"), "ok")
        cluster.tusk("security", "revoke", "--file", self.token_files("ann") / "tokens")
        self.assertIn("revoked", java("count /user/ann"))
        wait_until(lambda: java("sync 1") != "ok", "the end of the data connection", 10)
