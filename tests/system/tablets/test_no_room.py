"""When the DFS has no room, writes end with an error, reads go on, and writes resume once there is room again."""
import random
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from bigtable import Server, Table, put, status_of
from google.api_core import exceptions
from local_cluster import LocalCluster, set_flags
from waiting import wait_until

ERRORS = (exceptions.ResourceExhausted, exceptions.ServiceUnavailable)
KEYS = [b"a", b"z"]


class FullDisk(unittest.TestCase):
    def setUp(self):
        settings = {"tablets.log_segment": "16k", "tablets.write_buffer": "4m", "dfs.datanode_dead_after": "2s", "dfs.heartbeat_interval": "200ms"}
        self.cluster = self.enterContext(LocalCluster("--tablets", *set_flags(settings), nodes=2))
        self.table = Server(self.cluster, 1).create("t", {"f": {}}, (b"m",))
        self.acknowledged = {}
        for key in KEYS:
            self.write(key)
        self.ids = self.server_ids()

    def server_ids(self):
        return [status_of(self.cluster, node)["id"] for node in (1, 2)]

    def write(self, key):
        value = random.randbytes(100_000)
        self.table.mutate(key, put("f:x", value))
        self.acknowledged[key] = value
        return True

    def write_until_refused(self, prefix):
        """A write that hangs ends with DEADLINE_EXCEEDED, which fails the test."""
        for n in range(1000):
            try:
                self.write(b"%s%d" % (prefix, n))
            except exceptions.ResourceExhausted as error:
                return error.message
            except exceptions.ServiceUnavailable:
                # The NameNode may not know yet that the DataNodes are full.
                time.sleep(0.1)
        return self.fail("no write was refused")

    def expect_acknowledged_rows(self):
        found = {cell[0]: cell[4] for cell in Table(Server(self.cluster, 2), "t").cells()}
        self.assertEqual(sorted(found), sorted(self.acknowledged))
        self.assertTrue(found == self.acknowledged)

    def check(self, message, make_room):
        with ThreadPoolExecutor(8) as pool:
            for refusal in pool.map(self.write_until_refused, [b"%s%d/" % (key, n) for key in KEYS for n in range(4)]):
                self.assertRegex(refusal, message)
        self.expect_acknowledged_rows()
        make_room()
        for key in KEYS:
            wait_until(lambda key=key: self.write(key), "a write that succeeds", retry_on=ERRORS)
        self.assertEqual(self.server_ids(), self.ids, "a server has started again")
        self.cluster.kill("all")
        self.cluster.restart("down")
        wait_until(lambda: self.expect_acknowledged_rows() or True, "the takeover", retry_on=(exceptions.ServiceUnavailable,))

    def test_full_datanodes(self):
        file = self.cluster.directory / "tusk.toml"
        settings = file.read_text()

        def restart_datanodes(text):
            file.write_text(text)
            for node in (1, 2):
                self.cluster.restart(f"node{node}/datanode")

        restart_datanodes(settings.replace("[dfs]\n", '[dfs]\ndatanode_reserved = "1000t"\n'))
        self.check("cannot write its log: .*add DataNodes or delete files", lambda: restart_datanodes(settings))

    def test_no_room_for_table_files(self):
        self.cluster.tusk("dfsadmin", "-setSpaceQuota", "1", "/tablets/tables")
        self.check("nothing was written, .* cannot write the table's files: .*quota",
                   lambda: self.cluster.tusk("dfsadmin", "-clrSpaceQuota", "/tablets/tables"))
