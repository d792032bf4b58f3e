"""A site with Kerberos and HTTPS moves to a secured Tusk."""
import os
import random
import re
import shlex
from unittest import mock
from xml.etree import ElementTree

import maven
from apache_hadoop import (
    RealHdfs,
    free_address,
    server_libraries,
    write_configuration,
    write_site,
)
from apache_spark import SparkError, hive_metastore, spark_session
from kerberos_realm import REALM
from local_cluster import BIN, ROOT
from login_cluster import PRINCIPAL, LoginTest
from metastore_client import PORT
from trino.exceptions import TrinoQueryError
from trino_server import trino_server

# The clients' settings, apart from addresses.
SITE = {"hadoop.security.authentication": "kerberos", "hadoop.rpc.protection": "privacy", "dfs.data.transfer.protection": "privacy",
        "dfs.encrypt.data.transfer.cipher.suites": "AES/CTR/NoPadding", "dfs.namenode.kerberos.principal": PRINCIPAL, "yarn.resourcemanager.principal": f"yarn@{REALM}",
        "hive.metastore.sasl.enabled": "true", "hive.metastore.kerberos.principal": f"hive/_HOST@{REALM}", "hive.metastore.warehouse.dir": "/data/warehouse"}
PROXIES = {f"hadoop.proxyuser.{name}.{kind}": "*" for name in ("hive", "trino") for kind in ("hosts", "users")}
TABLES = ("SET hive.exec.dynamic.partition.mode=nonstrict", "CREATE DATABASE shop",
          "CREATE TABLE shop.orders STORED AS ORC PARTITIONED BY (day) AS SELECT id, id % 3 AS day FROM range(1000)",
          "CREATE TABLE shop.days USING delta AS SELECT id AS day, 'day ' || id AS name FROM range(3)", "DELETE FROM shop.days WHERE day = 0",
          "CREATE TABLE shop.words STORED AS TEXTFILE AS SELECT 'a b a' AS line")
REPORT = "SELECT name, sum(id) AS total FROM {}shop.orders JOIN {}shop.days USING (day) GROUP BY name ORDER BY name"
LENGTHS = "a b a\t5\n"
TOTALS = [(f"day {day}", sum(range(day, 1000, 3))) for day in (1, 2)]


def commands_of(page, heading):
    return re.findall(r"^\$ (.*)$", (ROOT / "docs" / page).read_text().split(f"## {heading}\n")[1].split("\n## ")[0], re.MULTILINE)


class Migration(LoginTest):
    masters = 3

    @classmethod
    def settings(cls):
        return {"metastore.port": str(PORT), "login.proxy_users": "trino for * from 127.0.0.0/8", "java.class_path": server_libraries()}

    def start_hdfs(self):
        """Returns the HDFS, whose superuser is nn, and its swebhdfs:// address. old.pem is its certificate."""
        keytab, https = self.realm.keytab("hdfs", "nn/localhost", "HTTP/localhost"), free_address()
        store = ("-keystore", self.cluster.scratch / "old.jks", "-storetype", "jks", "-storepass", "public")
        store[1].unlink(missing_ok=True)
        self.cluster.expect("keytool", "-genkeypair", "-keyalg", "RSA", "-dname", "CN=old", "-ext", "san=ip:127.0.0.1,dns:localhost", "-keypass", "public", *store)
        self.cluster.expect("keytool", "-exportcert", "-rfc", "-file", "old.pem", *store)
        self.enterContext(mock.patch.dict(os.environ, JDK_JAVA_OPTIONS=self.realm.java_option))
        hdfs = RealHdfs({
            **SITE, **PROXIES, "dfs.block.access.token.enable": "true",
            "dfs.http.policy": "HTTP_AND_HTTPS", "ignore.secure.ports.for.testing": "true", "dfs.namenode.https-address": https,
            "dfs.datanode.https.address": "127.0.0.1:0", "dfs.web.authentication.kerberos.principal": f"HTTP/localhost@{REALM}",
            "dfs.web.authentication.kerberos.keytab": keytab, "hadoop.http.authentication.type": "kerberos",
            "hadoop.http.authentication.kerberos.principal": f"HTTP/localhost@{REALM}", "hadoop.http.authentication.kerberos.keytab": keytab,
            "hadoop.http.authentication.kerberos.endpoint.whitelist": "/jmx",
            **{f"dfs.{role}.kerberos.principal": f"nn/localhost@{REALM}" for role in ("namenode", "datanode")},
            **{f"dfs.{role}.keytab.file": keytab for role in ("namenode", "datanode")}}, nodes=1)
        write_site(hdfs.configuration / "ssl-server.xml", {"ssl.server.keystore.location": store[1], "ssl.server.keystore.password": "public",
                                                           "ssl.server.keystore.keypassword": "public"})
        return self.enterContext(hdfs), f"swebhdfs://{https}"

    def test_a_tree_is_copied_both_ways(self):
        cluster, ticket = self.cluster, self.realm.ticket("nn")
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

    def write_site(self, name, addresses):
        site = write_configuration(self.cluster.scratch / name, SITE | addresses)
        write_site(site / "hive-site.xml", SITE | addresses)
        return site

    def addresses_of_tusk(self):
        self.cluster.tusk("security", "token", "nobody", "--hadoop", "example")
        found = {one.findtext("name"): one.findtext("value") for file in self.cluster.scratch.glob("example/*.xml") for one in ElementTree.parse(file).getroot()}
        return {name: value for name, value in found.items() if re.search("defaultFS|uris|nameservices|tusk", name)}

    def spark(self, site, user):
        return spark_session(self.cluster.scratch, {}, self.realm.ticket(user) | {"HADOOP_CONF_DIR": str(site)})

    def trino(self, site, metastore):
        keytab = self.realm.keytab("trino", "trino")
        both = {"hive.metastore.uri": metastore, "hive.config.resources": site / "hdfs-site.xml", "hive.metastore.authentication.type": "KERBEROS",
                "hive.metastore.service.principal": SITE["hive.metastore.kerberos.principal"], "hive.metastore.client.principal": f"trino@{REALM}",
                "hive.metastore.client.keytab": keytab, "hive.metastore.thrift.impersonation.enabled": "true", "hive.hdfs.authentication.type": "KERBEROS",
                "hive.hdfs.trino.principal": f"trino@{REALM}", "hive.hdfs.trino.keytab": keytab, "hive.hdfs.impersonation.enabled": "true", "hive.hdfs.wire-encryption.enabled": "true"}
        catalogs = {"hive": {"connector.name": "hive"} | both, "delta": {"connector.name": "delta_lake"} | both}
        return trino_server(site / "trino", catalogs, "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=256m")

    def check_results(self, spark, trino):
        spark(f"spark.sql('{REPORT.format('', '')}').write.mode('overwrite').saveAsTable('shop.report')")
        self.assertCountEqual(spark("TABLE shop.report"), TOTALS)
        self.assertEqual(trino(REPORT.format("hive.", "delta.")), TOTALS)

    def follow_the_guide(self, hdfs, addresses):
        tools = {"dfs": "fs.FsShell", "dfsadmin": "hdfs.tools.DFSAdmin", "fetchdt": "hdfs.tools.DelegationTokenFetcher"}
        fetch, example = commands_of("dfs/distcp.md", "An HDFS with Kerberos")
        changes = {"tusk distcp": example.split(" -update")[0], "EXAMPLE.COM": REALM} | addresses
        changes |= {f"hdfs {name} ": shlex.join(hdfs.command(f"org.apache.hadoop.{main}")) + " " for name, main in tools.items()}
        for command in fetch, *commands_of("dfs/distcp.md", "Migrating from HDFS"), *commands_of("sql/metastore.md", "Importing a metastore"):
            self.cluster.expect("bash", "-c", re.sub("|".join(changes), lambda found: changes[found[0]], command), env=self.realm.ticket("nn"))

    def test_a_site_follows_the_guide_and_gets_its_earlier_results(self):
        cluster, port = self.cluster, int(free_address().split(":")[1])
        hdfs, web = self.start_hdfs()
        old = {"fs.defaultFS": hdfs.url, "hive.metastore.uris": f"thrift://localhost:{port}"}
        old_site, new = self.write_site("old", old), self.addresses_of_tusk()
        classes = maven.compiled(server_libraries(), ROOT / "tests/system/mapreduce/java_jobs/Lengths.java").split(":")[0]
        cluster.expect("jar", "cfe", "job.jar", "Lengths", "-C", classes, ".")
        # With Kerberos, a shuffle needs Hadoop's native library, which Maven does not have.
        job = ("job.jar", "-Dmapreduce.job.reduces=0", "/data/warehouse/shop.db/words")

        def shell(*words):
            return cluster.output(*hdfs.command("org.apache.hadoop.fs.FsShell", *words), env=self.realm.ticket("nn"))
        shell("-Dfs.permissions.umask-mode=000", "-mkdir", "-p", "/data/warehouse", "/tmp")
        server = SITE | PROXIES | {"fs.defaultFS": hdfs.url, "hive.metastore.kerberos.principal": f"hive/localhost@{REALM}",
                                   "hive.metastore.kerberos.keytab.file": self.realm.keytab("hive", "hive/localhost")}
        with hive_metastore(cluster.scratch / "hive", port, server):
            with self.spark(old_site, "ann") as spark, self.trino(old_site, old["hive.metastore.uris"]) as trino:
                spark(*TABLES)
                shell("-chmod", "700", "/data/warehouse/shop.db")
                self.check_results(spark, trino)
            cluster.expect(*hdfs.command("org.apache.hadoop.util.RunJar", *job, "/data/warehouse/before"), env=self.realm.ticket("ann"))
            self.assertEqual(shell("-cat", "/data/warehouse/before/part-*"), LENGTHS)
            self.follow_the_guide(hdfs, {"webhdfs://old:9870": web, "thrift://old:9083": old["hive.metastore.uris"], "hdfs://old:8020": hdfs.url})
        hdfs.close()

        site = self.write_site("new", new)
        self.assertEqual(cluster.sql("ann", REPORT.format("", "")).splitlines(), [f"{name}|{total}" for name, total in TOTALS])
        with self.spark(site, "ann") as spark, self.trino(site, new["hive.metastore.uris"]) as trino:
            self.check_results(spark, trino)
            cluster.kill(cluster.leader("namenode"))
            self.addCleanup(cluster.restart, "down")
            self.check_results(spark, trino)
            with self.spark(site, "bob") as other:
                for catalog, table in ("hive", "orders"), ("delta", "days"):
                    self.assertRaisesRegex(SparkError, "(?i)permission denied", other, f"TABLE shop.{table}")
                    self.assertRaisesRegex(TrinoQueryError, "(?i)permission denied", trino, f"TABLE {catalog}.shop.{table}", "bob")
        jar = (BIN.parent / "lib/tusk/hadoop/bin/hadoop", "jar", *job)
        done = {user: cluster.run(*jar, f"/data/warehouse/{user}", user=user, env=self.realm.ticket(user) | {"HADOOP_CONF_DIR": str(site)}) for user in ("ann", "bob")}
        self.assertEqual(done["ann"].returncode, 0, done["ann"].stderr)
        self.assertEqual(cluster.tusk("dfs", "-cat", "/data/warehouse/ann/part-*"), LENGTHS)
        self.assertRegex(done["bob"].stderr, "(?i)permission denied")
