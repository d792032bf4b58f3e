"""Kerberos for WebHDFS, the console, SQL and `tusk login`."""
import getpass
import json
import sys
from pathlib import Path

import maven
import pytest
from kerberos_realm import REALM
from login_cluster import LoginTest
from waiting import wait_until

pytestmark = pytest.mark.ci


class Tickets(LoginTest):
    @classmethod
    def settings(cls):
        return {"login.kerberos_rules": f"RULE:[2:$1@$0](etl@{REALM})s/.*/bob/ DEFAULT"}

    def test_the_doctor_names_a_missing_principal(self):
        self.assertIn(f"HTTP/{self.cluster.setting('dfs.namenode_address').split(':')[0]}@{REALM}", self.doctor_before_keys)
        self.assertNotIn("Kerberos", self.cluster.run("tusk", "doctor").stdout)

    def test_rules_decide_the_user(self):
        self.assertEqual(self.web_user(ticket="ann", query="&user.name=root"), "ann")
        self.assertEqual(self.web_user(ticket="etl/host1"), "bob")
        self.assertRegex(self.web_user(ticket="ann/admin"), "^401")
        for token in ("AAAA", "!", "A" * 64_000):
            self.assertRegex(self.web_user("-H", f"Authorization: Negotiate {token}"), "^401")

    def test_an_upload_follows_the_redirect_with_or_without_a_ticket(self):
        (self.cluster.scratch / "upload").write_text("text")
        self.assertEqual(self.curl("/user/ann/one?op=CREATE", "-L", "-T", "upload", ticket="ann")[0], 201)
        location = json.loads(self.curl("/user/ann/two?op=CREATE&noredirect=true&doas=ann", "-X", "PUT", ticket="hue")[1])["Location"]
        self.assertEqual(self.curl(location, "-T", "upload")[0], 201)
        self.assertEqual(self.curl("/user/ann/two?op=OPEN", "-L", ticket="ann"), (200, "text"))
        self.assertEqual(self.curl("/user/ann/one?op=OPEN", "-L", ticket="bob")[0], 403)
        self.assertIn("not allowed to impersonate", self.web_user(ticket="hue", query="&doas=bob"))
        wait_until(lambda: '"user":"ann","real_user":"hue"' in self.audited(), "both names in the audit log")

    def test_a_delegation_token_opens_only_webhdfs_until_it_is_cancelled(self):
        token = json.loads(self.curl("/?op=GETDELEGATIONTOKEN&renewer=bob", ticket="hue")[1])["Token"]["urlString"]
        query = f"&delegation={token}"
        self.assertEqual(self.web_user(query=query), "hue")
        self.assertRegex(self.web_user(query=f"{query}&doas=ann"), "^403")
        self.assertEqual(self.curl(f"/?op=GETDELEGATIONTOKEN{query}")[0], 403)
        self.assertEqual(self.curl(f"{self.urls['namenode']}/login/token?{query}", "-X", "POST")[0], 401)
        self.assertEqual(self.curl(f"/?op=RENEWDELEGATIONTOKEN&token={token}", "-X", "PUT", ticket="ann")[0], 403)
        self.assertIn("long", self.curl(f"/?op=RENEWDELEGATIONTOKEN&token={token}", "-X", "PUT", ticket="bob")[1])
        self.assertEqual(self.curl(f"/?op=CANCELDELEGATIONTOKEN&token={token}", "-X", "PUT", ticket="hue")[0], 200)
        self.assertIn("InvalidToken", self.web_user(query=query))

    def test_tusk_login_gives_a_token_that_gives_no_other(self):
        env = {"TUSK_SECURITY_TOKEN_FILE": "own.token"}
        self.assertIn("kinit", self.cluster.refused("login", env=env))
        self.assertIn("logged in as ann", self.cluster.tusk("login", env=env | self.realm.ticket("ann")))
        self.assertEqual(self.cluster.tusk("sql", "-Atc", "SELECT current_user", env=env | self.realm.ticket("bob")), "ann\n")
        self.assertIn("only for", self.cluster.refused("login", "ann", env=env, stdin=(self.cluster.scratch / "own.token").read_text()))

    def test_the_console_acts_as_the_user(self):
        url = f"{self.urls['console']}/webhdfs/v1/user/ann?op=LISTSTATUS"
        self.assertEqual([self.curl(url, ticket=user)[0] for user in ("ann", "bob", None)], [200, 403, 401])
        self.assertEqual(self.curl(f"{url}&DoAs=ann", ticket="hue")[0], 403)
        self.assertEqual(self.curl(url.replace("LISTSTATUS", "GetDelegationToken"), ticket="ann")[0], 403)

    def test_a_ticket_of_48_kb_is_accepted(self):
        self.cluster.expect("cc", Path(__file__).with_name("large_ticket.c"), "-lkrb5", "-o", "large_ticket")
        namenode = self.urls[self.cluster.leader("namenode")].split("/")[2].split(":")[0]
        for service in f"HTTP/{namenode}", f"postgres/{self.cluster.sql_address()[0]}":
            self.cluster.expect("./large_ticket", service, "47200", env=self.realm.ticket("member"))
        self.assertEqual(self.web_user("--trace", "sent", ticket="member"), "member")
        self.assertRegex((self.cluster.scratch / "sent").read_text(), r"Send header, (6\d{4}|16384) bytes")
        self.assertEqual(self.sql_user("member", self.realm.ticket("member")), "member")

    def test_psql_logs_in(self):
        self.assertEqual(self.sql_user("ann", self.realm.ticket("ann")), "ann")
        self.assertIn("the ticket is that of bob", self.sql_user("ann", self.realm.ticket("bob")))
        self.assertEqual(self.cluster.sql("bob", "SELECT current_user"), "bob")

    def test_jdbc_logs_in(self):
        class_path = maven.compiled(maven.libraries("jdbc", "org.postgresql:postgresql:42.7.7"), Path(__file__).with_name("JdbcUser.java"))
        (self.cluster.scratch / "jaas.conf").write_text("pgjdbc { com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true; };")
        url = f"jdbc:postgresql://{self.cluster.setting('sql.address')}/tusk?user=ann&gssEncMode=prefer"
        command = maven.java(class_path, self.realm.java_option, "-Djava.security.auth.login.config=jaas.conf", "JdbcUser", url)
        self.assertEqual(self.cluster.output(*command, env=self.realm.ticket("ann")), "ann\n")

    def test_a_revoked_name_cannot_log_in(self):
        self.assertEqual(self.web_user(ticket="cat"), "cat")
        self.cluster.tusk("security", "revoke", "--user", "cat")
        self.assertRegex(self.web_user(ticket="cat"), "^401")
        wait_until(lambda: "revoked" in self.sql_user("cat", self.realm.ticket("cat")), "the gateway's refusal")

    def test_a_principal_is_revoked_as_its_user(self):
        self.assertEqual(self.web_user(ticket="dan"), "dan")
        self.assertIn("as the user dan", self.cluster.refused("security", "revoke", "--user", f"dan@{REALM.lower()}"))
        self.assertIn("to no user", self.cluster.refused("security", "revoke", "--user", "dan@ELSEWHERE"))
        self.assertIn("as whom this command runs", self.cluster.refused("security", "revoke", "--user", f"{getpass.getuser()}@{REALM}"))
        self.assertEqual(self.cluster.tusk("security", "revoke", "--user", f"dan@{REALM}", "--exact"), f"revoked all credentials of dan@{REALM}\n")
        self.assertEqual(self.web_user(ticket="dan"), "dan")
        self.assertEqual(self.cluster.tusk("security", "revoke", "--user", f"dan@{REALM}"), "revoked all credentials of dan\n")
        self.assertRegex(self.web_user(ticket="dan"), "^401")


# PyPI has the package gssapi only as source, so this takes the system's.
ASYNCPG_USER = """
import asyncio, sys
import asyncpg
sys.path.append("/usr/lib/python3/dist-packages")

async def main(host, port, user):
    connection = await asyncpg.connect(host=host, port=int(port), user=user, database="tusk", ssl="require")
    print(await connection.fetchval("SELECT current_user"))
    await connection.close()

asyncio.run(main(*sys.argv[1:]))
"""


class TicketsForAllSqlClients(LoginTest):
    @classmethod
    def settings(cls):
        return {"sql.authentication": "gss"}

    def test_asyncpg_logs_in(self):
        host, port = self.cluster.sql_address()
        self.assertEqual(self.cluster.output(Path(sys.executable), "-c", ASYNCPG_USER, host, str(port), "ann", env=self.realm.ticket("ann")), "ann\n")

    def test_psql_logs_in_without_asking_for_gss_encryption(self):
        env = self.realm.ticket("ann") | {"PGGSSENCMODE": "disable"}
        self.assertEqual(self.sql_user("ann", env), "ann")
        self.assertIn("the ticket is that of ann", self.sql_user("bob", env))
        self.assertIn("in TLS alone", self.sql_user("ann", env | {"PGSSLMODE": "disable"}))

    def test_only_tusks_programs_are_asked_for_a_password(self):
        self.assertEqual(self.cluster.tusk("sql", "-Atc", "SELECT current_user", user="bob"), "bob\n")
        env = {"PGPASSWORD": self.cluster.token_file("bob").read_text().strip()}
        self.assertIn("GSSAPI", self.sql_user("bob", env))
        self.assertEqual(self.sql_user("bob", env | {"PGAPPNAME": "tusk report"}), "bob")
        self.assertIn("is no token", self.sql_user("bob", {"PGAPPNAME": "tusk report", "PGPASSWORD": "wrong"}))
