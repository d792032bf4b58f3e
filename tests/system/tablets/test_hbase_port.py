"""Where tablet servers take HBase's Thrift calls: the launcher's choice, the setting, and a secured cluster."""
import contextlib
import socket
import subprocess
import unittest

import happybase
from local_cluster import LocalCluster
from waiting import wait_until


def ports(host):
    """Those that are open at the first node's address alone. A Prometheus of this machine may have 9090 on all addresses."""
    return {int(line.split()[3].split(":")[-1]) for line in subprocess.check_output(["ss", "-Hltn", "src", host], text=True).splitlines()}


class Port(unittest.TestCase):
    def setUp(self):
        self.cluster = LocalCluster(nodes=1)
        self.addCleanup(self.cluster.close)
        self.host = f"{self.cluster.subnet}.1"

    def start(self, *flags):
        """Returns what the launcher prints."""
        return self.cluster.tusk("cluster", "start", "--nodes", "1", "--dir", self.cluster.directory, "--subnet", self.cluster.subnet, "--tablets", *flags)

    def second_server(self, *flags):
        return ("tabletserver", "--set", f"tablets.address={self.host}:8087", "--set", f"tablets.http_address={self.host}:16031", *flags)

    def assertServes(self, port):
        connection = happybase.Connection(self.host, port, timeout=120_000)
        self.addCleanup(connection.close)
        self.assertEqual(connection.tables(), [])

    def assertClosed(self):
        self.assertEqual(ports(self.host) & {8086, 9090, 9190}, {8086})

    def test_prometheus_and_two_servers_can_share_an_address(self):
        # This stands for a Prometheus on all addresses, which the launcher looks for at 255. The machine may have a real one.
        with contextlib.suppress(OSError):
            for host in (f"{self.cluster.subnet}.255", self.host):
                self.enterContext(socket.create_server((host, 9090)))
        self.assertIn(f"HBase Thrift {self.host}:9190\n", self.start())
        self.assertRegex(self.cluster.refused(*self.second_server()), f"{self.host}:9190: the port is in use, perhaps by another tablet server.*thrift_address")
        self.assertIn("must be HOST:PORT, :PORT or off", self.cluster.refused(*self.second_server("--set", "tablets.thrift_address=9191")))
        second = self.cluster.spawn("tusk", *self.second_server("--set", f"tablets.thrift_address={self.host}:9191"), log=self.cluster.scratch / "log")
        self.addCleanup(second.wait)
        self.addCleanup(second.terminate)
        wait_until(lambda: 9191 in ports(self.host), "the second server's port")
        self.assertServes(9190)
        self.assertServes(9191)

    def test_off_closes_the_port(self):
        self.assertNotIn("Thrift", self.start("--set", "tablets.thrift_address=off"))
        self.assertClosed()

    def test_a_secured_cluster_never_opens_the_port(self):
        self.assertNotIn("Thrift", self.start("--secure"))
        self.assertClosed()
        self.assertIn("cannot be used in a secured cluster", self.cluster.refused(*self.second_server("--set", "tablets.thrift_address=:9191")))
