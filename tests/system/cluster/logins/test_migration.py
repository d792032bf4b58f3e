"""`tusk distcp` between an HDFS with Kerberos and HTTPS, and a secured Tusk."""
import os
import random
from unittest import mock

import selection
from apache_hadoop import RealHdfs, free_address, write_site
from kerberos_realm import REALM
from login_cluster import LoginTest


class Migration(LoginTest):
    masters = 3

    def start_hdfs(self):
        """Returns the HDFS, whose superuser is ann, and its swebhdfs:// address. old.pem is its certificate."""
        keytab, https = self.realm.keytab("hdfs", "ann/localhost", "HTTP/localhost"), free_address()
        store = ("-keystore", self.cluster.scratch / "old.jks", "-storetype", "jks", "-storepass", "public")
        self.cluster.expect("keytool", "-genkeypair", "-keyalg", "RSA", "-dname", "CN=old", "-ext", "san=ip:127.0.0.1,dns:localhost", "-keypass", "public", *store)
        self.cluster.expect("keytool", "-exportcert", "-rfc", "-file", "old.pem", *store)
        self.enterContext(mock.patch.dict(os.environ, JDK_JAVA_OPTIONS=self.realm.java_option))
        hdfs = RealHdfs({
            "hadoop.security.authentication": "kerberos", "dfs.block.access.token.enable": "true", "dfs.data.transfer.protection": "authentication",
            "dfs.http.policy": "HTTP_AND_HTTPS", "ignore.secure.ports.for.testing": "true", "dfs.namenode.https-address": https,
            "dfs.datanode.https.address": "127.0.0.1:0", "dfs.web.authentication.kerberos.principal": f"HTTP/localhost@{REALM}",
            "dfs.web.authentication.kerberos.keytab": keytab, "hadoop.http.authentication.type": "kerberos",
            "hadoop.http.authentication.kerberos.principal": f"HTTP/localhost@{REALM}", "hadoop.http.authentication.kerberos.keytab": keytab,
            "hadoop.http.authentication.kerberos.endpoint.whitelist": "/jmx",
            **{f"dfs.{role}.kerberos.principal": f"ann/localhost@{REALM}" for role in ("namenode", "datanode")},
            **{f"dfs.{role}.keytab.file": keytab for role in ("namenode", "datanode")}}, nodes=1)
        write_site(hdfs.configuration / "ssl-server.xml", {"ssl.server.keystore.location": store[1], "ssl.server.keystore.password": "public",
                                                           "ssl.server.keystore.keypassword": "public"})
        return self.enterContext(hdfs), f"swebhdfs://{https}"

    def test_a_tree_is_copied_both_ways(self):
        cluster, ticket = self.cluster, self.realm.ticket("ann")
        hdfs, old = self.start_hdfs()
        (cluster.scratch / "data/deep").mkdir(parents=True)
        for name, size in (("empty", 0), ("deep/small", 100), ("large", 30_000_000)):
            (cluster.scratch / "data" / name).write_bytes(random.Random(size).randbytes(size))
        cluster.expect(*hdfs.command("org.apache.hadoop.fs.FsShell", "-put", "data", "/data"), env=ticket)
        cluster.expect(*hdfs.command("org.apache.hadoop.hdfs.tools.DelegationTokenFetcher", "old.token"), env=ticket)

        token, trust, paths = ("--token-file", "old.token"), ("--ca-file", "old.pem"), (f"{old}/data", "/user/ann/data")
        self.assertIn("--ca-file", cluster.refused("distcp", *token, *paths, user="ann"))
        self.assertIn("--token-file", cluster.refused("distcp", *trust, *paths, user="ann"))
        cluster.tusk("distcp", *token, *trust, "-update", "-pbpt", *paths, user="ann")
        cluster.tusk("distcp", *token, *trust, "--compare", *paths, user="ann")
        cluster.tusk("distcp", *token, *trust, "/user/ann/data", f"{old}/back", user="ann")
        cluster.expect(*hdfs.command("org.apache.hadoop.fs.FsShell", "-get", "/back", "back"), env=ticket)
        cluster.expect("diff", "-r", "data", "back")


if __name__ == "__main__":
    selection.main(verbosity=2)
