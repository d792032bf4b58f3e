"""Google's clients against a local cluster. `run` installs them, and starts this file in a network that has only loopback."""
import os
import select
import shutil
import socket
import unittest
from pathlib import Path

from local_cluster import ROOT, LocalCluster

HERE = Path(__file__).resolve().parent
PACKAGES = ROOT / "build/bigtable-clients"


class Clients(unittest.TestCase):
    def setUp(self):
        assert [name for _, name in socket.if_nameindex()] == ["lo"], "start these tests with tests/system/tablets/clients/run"
        # Each client gets a cluster of its own, because Python's tests expect to find no other tables.
        cluster = self.cluster = self.enterContext(LocalCluster("--tablets", nodes=2))
        for name in [name for name in os.environ if name.startswith(("GOOGLE_", "CLOUDSDK_")) or name.lower().endswith("_proxy")]:
            del os.environ[name]
        # No client may find credentials, or ask a metadata server for them. One that did would connect to this socket.
        metadata_server = self.metadata_server = self.enterContext(socket.create_server((f"{cluster.subnet}.1", 0)))
        cluster.env |= {f"GCE_METADATA_{name}": f"{cluster.subnet}.1:{metadata_server.getsockname()[1]}" for name in ("HOST", "IP", "ROOT")}
        cluster.env |= {"BIGTABLE_EMULATOR_HOST": f"{cluster.subnet}.1:8086", "HOME": str(cluster.scratch), "GOOGLE_CLOUD_PROJECT": "p",
                        "NO_GCE_CHECK": "true", "METADATA_SERVER_DETECTION": "none", "CBT_ENABLE_DIRECTPATH": "false"}

    def tearDown(self):
        self.assertEqual(select.select([self.metadata_server], [], [], 0)[0], [], "a client has looked for a metadata server")

    def test_python(self):
        """The client's own system tests. They skip what Google's emulator lacks."""
        [source] = (PACKAGES / "python-source").glob("*/tests")
        (self.cluster.scratch / "tests").symlink_to(source)
        # Each suite expects an instance of its own, and all instances of a cluster share their tables.
        for suite in ("data", "v2_client"):
            report = self.cluster.output(PACKAGES / "python/bin/python", "-m", "pytest", "-q", "-p", "no:cacheprovider", "--tb=short", "--disable-warnings",
                                         "-c", "tests/system/pytest.ini", f"tests/system/{suite}", timeout=1200)
            print(suite, report.splitlines()[-1])

    def test_java(self):
        self.cluster.tusk("tablets", "create", "java", "f", "g", "--versions", "9", "--split", "b")
        self.assertEqual(self.cluster.output("java", "-XX:TieredStopAtLevel=1", "-cp", f"{PACKAGES}/java/classes:{PACKAGES}/java/lib/*", "Scenario"), "passed\n")

    def test_go(self):
        self.assertEqual(self.cluster.output(PACKAGES / "go/scenario"), "passed\n")

    def test_node(self):
        self.assertEqual(self.cluster.output("node", HERE / "node/scenario.js", env={"NODE_PATH": str(PACKAGES / "node/node_modules")}), "passed\n")

    @unittest.skipUnless(shutil.which("cbt"), "cbt is not installed; it is in Google's package google-cloud-cli-cbt")
    def test_cbt(self):
        program = shutil.which("cbt")
        credentials = self.cluster.scratch / "unused.json"
        credentials.write_text("{}")

        def cbt(*words):
            # With a project and a file of credentials, cbt does not start gcloud.
            return self.cluster.output(program, "-project", "p", "-instance", "i", "-creds", credentials, *words, env={"PATH": ""})

        def values(*words):
            return " ".join(line.strip(' "') for line in cbt(*words).splitlines() if line.startswith("    "))

        cbt("createtable", "cbt", "families=f", "splits=b")
        cbt("createfamily", "cbt", "g")
        self.assertIn("cbt", cbt("ls").split())
        cbt("set", "cbt", "a", "f:x=2@2000", "f:x=1@1000", "f:y=3@1000", "g:z=4@1000")
        (self.cluster.scratch / "rows.csv").write_text(",f,g\n,x,z\nb,5,\nc,,6\n")
        cbt("import", "cbt", "rows.csv")
        self.assertEqual(values("read", "cbt"), "2 1 3 4 5 6")
        self.assertEqual(values("read", "cbt", "reversed=true", "count=2"), "6 5")
        self.assertEqual(values("lookup", "cbt", "a", "columns=f:x", "cells-per-column=1"), "2")
        cbt("setgcpolicy", "cbt", "f", "maxversions=1")
        self.assertIn("versions() > 1", cbt("ls", "cbt"))
        cbt("deletecolumn", "cbt", "a", "f", "y")
        cbt("deleterow", "cbt", "b")
        self.assertEqual(values("read", "cbt"), "2 4 6")
        self.assertEqual(cbt("count", "cbt"), "2\n")
        cbt("deleteallrows", "cbt")
        self.assertEqual(cbt("count", "cbt"), "0\n")
        cbt("deletetable", "cbt")
