"""A secured cluster in a Kerberos realm, with home directories for ann and bob."""
import json
import unittest

from kerberos_realm import REALM, KerberosRealm
from local_cluster import LocalCluster, set_flags

PRINCIPAL = f"nn/_HOST@{REALM}"


class LoginTest(unittest.TestCase):
    masters = 1

    @classmethod
    def settings(cls):
        return {}

    @classmethod
    def environment(cls):
        return {}

    @classmethod
    def setUpClass(cls):
        cls.realm = cls.enterClassContext(KerberosRealm())
        cls.keytab = cls.realm.keytab("tusk", "HTTP/elsewhere")
        settings = {"login.kerberos_keytab": str(cls.keytab), "login.kerberos_principal": PRINCIPAL, "login.hadoop_protection": "privacy",
                    "login.proxy_users": "hue for ann from 127.0.0.0/8; far for * from 10.0.0.0/8"} | cls.settings()
        cls.cluster = LocalCluster("--secure", *set_flags(settings), masters=cls.masters)
        cls.cluster.env |= cls.realm.env | cls.environment()
        cls.enterClassContext(cls.cluster)
        cls.urls = {name: process["url"].replace("http:", "https:").rstrip("/") for name, process in cls.cluster.processes().items() if process.get("url")}
        cls.doctor_before_keys = cls.cluster.run("tusk", "doctor").stdout
        # The daemons have started without these keys, and are not restarted.
        hosts = {url.split("/")[2].split(":")[0] for url in cls.urls.values()}
        cls.realm.keytab("tusk", *(f"{service}/{host}" for service in ("nn", "HTTP", "postgres", "hive") for host in hosts))
        cls.authority = cls.cluster.directory / "security/authority.pem"
        for user in ("ann", "bob"):
            for words in (("-mkdir", "-p"), ("-chown", user), ("-chmod", "700")):
                cls.cluster.tusk("dfs", *words, f"/user/{user}")

    def curl(self, url, *flags, ticket=None):
        """Returns the status and the body. A path stands for the active NameNode's WebHDFS."""
        if url.startswith("/"):
            url = f"{self.urls[self.cluster.leader('namenode')]}/webhdfs/v1{url}"
        if ticket:
            flags += ("--negotiate", "-u", ":")
        output = self.cluster.output("curl", "-sS", "--noproxy", "*", "--cacert", self.authority, "-w", "%{http_code}", *flags, url,
                                     env=self.realm.ticket(ticket) if ticket else {})
        return int(output[-3:]), output[:-3]

    def web_user(self, *flags, query="", ticket=None):
        """The user that WebHDFS sees, or the status and the text of its refusal."""
        status, body = self.curl(f"/?op=GETHOMEDIRECTORY{query}", *flags, ticket=ticket)
        return json.loads(body)["Path"].removeprefix("/user/") if status == 200 else f"{status} {body}"

    def sql_user(self, user, env):
        host, port = self.cluster.sql_address()
        done = self.cluster.run("psql", "-XwAtc", "SELECT current_user", "-h", host, "-p", str(port), "-U", user, "tusk", env=env)
        return (done.stdout + done.stderr).strip()

    def audited(self):
        return "".join(file.read_text() for file in self.cluster.directory.rglob("*audit*.log"))
