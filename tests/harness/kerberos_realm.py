"""A Kerberos realm of MIT's KDC on the loopback interface."""
from __future__ import annotations

import os
import socket
import subprocess
import tempfile
from pathlib import Path
from typing import Self

from apache_hadoop import free_address
from waiting import wait_until

REALM = "TUSK.TEST"


class KerberosRealm:
    """`with KerberosRealm() as realm:` runs the KDC. Clients and servers need `env`, and Java `java_option`."""

    def __init__(self) -> None:
        self.scratch = tempfile.TemporaryDirectory(prefix="tusk-test-kdc-")
        self.root, self.address = Path(self.scratch.name), free_address()
        settings = self.root / "krb5.conf"
        settings.write_text(f"""[libdefaults]
default_realm = {REALM}
dns_lookup_kdc = false
dns_canonicalize_hostname = false
rdns = false
qualify_shortname = ""
udp_preference_limit = 1
[realms]
{REALM} = {{
  kdc = {self.address}
  kdc_listen = {self.address}
  kdc_tcp_listen = {self.address}
  database_name = {self.root}/database
  key_stash_file = {self.root}/stash
}}
""")
        self.env = {"KRB5_CONFIG": str(settings), "KRB5_KDC_PROFILE": str(settings), "KRB5RCACHEDIR": str(self.root), "KRB5CCNAME": str(self.root / "none")}
        self.java_option = f"-Djava.security.krb5.conf={settings}"

    def __enter__(self) -> Self:
        self.run("/usr/sbin/kdb5_util", "create", "-s", "-P", "only for tests")
        self.kdc = subprocess.Popen(["/usr/sbin/krb5kdc", "-n"], env=os.environ | self.env, stderr=subprocess.DEVNULL)
        wait_until(self.answers, "the KDC", retry_on=(OSError,))
        return self

    def __exit__(self, *_: object) -> None:
        self.kdc.kill()
        self.kdc.wait()
        self.scratch.cleanup()

    def answers(self) -> bool:
        host, port = self.address.split(":")
        socket.create_connection((host, int(port))).close()
        return True

    def run(self, *command: str | Path, stdin: str = "") -> None:
        done = subprocess.run(command, env=os.environ | self.env, input=stdin, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"

    def keytab(self, name: str, *principals: str) -> Path:
        """Adds the principals to this keytab, and creates those that are new."""
        file = self.root / f"{name}.keytab"
        self.run("/usr/sbin/kadmin.local", stdin="".join(f"addprinc -randkey {one}\nktadd -norandkey -k {file} {one}\n" for one in principals))
        return file

    def ticket(self, principal: str) -> dict[str, str]:
        """The environment of a user after kinit."""
        cache = self.root / f"{principal.replace('/', '-')}.cache"
        if not cache.exists():
            self.run("kinit", "-c", cache, "-kt", self.keytab("users", principal), principal)
        return self.env | {"KRB5CCNAME": f"FILE:{cache}"}
