"""The metastore's port of a secured cluster."""
import pytest
from apache_spark import spark_session
from kerberos_realm import REALM
from login_cluster import LoginTest
from metastore_client import PORT, connect, partition, text_table, with_token
from pymetastore.hive_metastore.ttypes import MetaException
from thrift.transport.TTransport import TTransportException
from waiting import wait_until


class Metastore(LoginTest):
    @classmethod
    def settings(cls):
        return {"metastore.port": str(PORT), "login.hadoop_protection": "privacy,authentication"}

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.host = cls.cluster.sql_address()[0]
        cls.cluster.sql("ann", "CREATE SCHEMA shop; CREATE TABLE shop.secret AS SELECT 1 AS id; REVOKE ALL ON shop.secret FROM PUBLIC",
                        "CREATE SCHEMA closed; REVOKE ALL ON SCHEMA closed FROM PUBLIC")

    def log_in(self, user, password_suffix=""):
        self.cluster.tusk("security", "token", user, "--hadoop", user)
        return self.enterContext(connect(self.host, wrap=with_token(self.cluster.scratch / user / "tokens", password_suffix)))

    @pytest.mark.ci
    def test_users_see_and_change_only_what_sql_allows(self):
        ann, bob = self.log_in("ann"), self.log_in("bob")
        ann.create_table(text_table("shop", "t", "n int"))
        ann.add_partition(partition("shop", "t", "1"))
        self.assertEqual(bob.get_all_tables("shop"), [])
        self.cluster.sql("ann", "GRANT SELECT ON shop.t TO bob")
        self.assertEqual((bob.get_all_databases(), bob.get_all_tables("shop")), (["default", "shop"], ["t"]))
        table, changed, taken = (bob.get_table("shop", "t") for _ in range(3))
        changed.parameters["k"], taken.owner = "v", "bob"
        for call, *arguments in ((bob.get_table, "shop", "secret"), (bob.get_database, "closed"), (bob.get_all_tables, "closed"), (bob.create_table, text_table("shop", "u")),
                                 (bob.alter_table, "shop", "t", changed), (bob.alter_table, "shop", "t", taken), (bob.drop_table, "shop", "t", True),
                                 (bob.add_partition, partition("shop", "t", "2", location="/user/bob/p")), (bob.drop_partition, "shop", "t", ["1"], True),
                                 (bob.drop_database, "shop", True, True), (bob.set_ugi, "ann", []), (bob.get_delegation_token, "ann", "ann")):
            self.assertRaisesRegex(MetaException, "(?i)permission denied|must be owner|only a superuser|cannot change the user|cannot act", call, *arguments)
        self.assertEqual((ann.get_table("shop", "t"), ann.get_partition_names("shop", "t", -1)), (table, ["n=1"]))
        bob.create_table(text_table("default", "claimed"))
        self.assertEqual(bob.get_table("default", "claimed").owner, "bob")

    @pytest.mark.ci
    def test_a_client_without_a_valid_login_is_told_why(self):
        with connect(self.host) as plain:
            self.assertRaisesRegex(MetaException, "sasl.enabled=true", plain.set_ugi, "ann", [])
            self.assertRaisesRegex(MetaException, "sasl.enabled=true", plain.get_all_databases)
        self.assertRaisesRegex(TTransportException, "password is wrong", self.log_in, "eve", "x")
        leaver = self.log_in("leaver")
        self.cluster.tusk("security", "revoke", "--file", "leaver/tokens")
        self.assertRaisesRegex(MetaException, "revoked", wait_until, lambda: not leaver.get_all_databases(), "the revocation")

    @pytest.mark.ci
    def test_a_ticket_logs_in(self):
        command = ("hive", "--import", f"thrift://{self.host}", "--principal", f"hive/_HOST@{REALM}", "--map", f"hdfs://{self.cluster.setting('dfs.namenode_address')}=/")
        self.assertIn("kinit", self.cluster.refused(*command))
        self.assertIn("`secret`", self.cluster.tusk(*command, env=self.realm.ticket("ann")))
        self.assertNotIn("`secret`", self.cluster.tusk(*command, env=self.realm.ticket("bob")))

    def test_spark_needs_only_the_files_of_its_token(self):
        site = self.cluster.scratch / "site"
        self.cluster.tusk("security", "token", "ann", "--hadoop", site)
        with spark_session(self.cluster.scratch, {}, {"HADOOP_CONF_DIR": str(site), "HADOOP_TOKEN_FILE_LOCATION": str(site / "tokens")}) as spark:
            self.assertEqual(spark("CREATE DATABASE own", "CREATE TABLE own.t AS TABLE shop.secret", "TABLE own.t"), [(1,)])
            spark("DROP DATABASE own CASCADE")
