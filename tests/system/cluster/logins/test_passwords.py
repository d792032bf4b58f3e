"""Passwords of OpenLDAP's slapd, and JWTs that PyJWT has signed."""
import functools
import getpass
import http.server
import json
import signal
import socket
import ssl
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import jwt
import pytest
from apache_hadoop import free_address
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from login_cluster import LoginTest
from waiting import wait_until

ISSUER = "https://issuer.example"
SERVERS = "servers.test"


def make_certificate(root):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "key.pem", "-out", "server.pem", "-subj", "/CN=127.0.0.1",
                    "-addext", f"subjectAltName=IP:127.0.0.1,DNS:{SERVERS}"], cwd=root, capture_output=True, check=True)
    return {"login.authorities": str(root / "server.pem")}


def start_slapd(cls, scheme):
    """Runs the directory as long as the tests of this class, and returns the settings for it."""
    root, address = cls.realm.root, free_address()
    settings = make_certificate(root)
    (root / "ldap").mkdir()
    # Like Active Directory, this server takes a name without a password for an anonymous bind.
    (root / "slapd.conf").write_text(f"include /etc/ldap/schema/core.schema\nTLSCertificateFile {root}/server.pem\nTLSCertificateKeyFile {root}/key.pem\n"
                                     f"allow bind_anon_dn\nsecurity tls=1\ndatabase ldif\nsuffix o=test\ndirectory {root}/ldap\n")
    people = "".join(f"\ndn: cn={name},o=test\nobjectClass: person\nsn: x\nuserPassword: secret\n" for name in ("ann", "bob", "cat", r"a\+b", "dan,cn=ann"))
    subprocess.run(["/usr/sbin/slapadd", "-f", root / "slapd.conf"], input=f"dn: o=test\nobjectClass: organization\n{people}", text=True, check=True)
    url = f"{scheme}://{address}"
    cls.slapd = cls.enterClassContext(subprocess.Popen(["/usr/sbin/slapd", "-d", "0", "-f", root / "slapd.conf", "-h", url]))
    cls.addClassCleanup(cls.slapd.kill)
    wait_until(lambda: socket.create_connection(tuple(address.split(":"))).close() is None, "slapd", retry_on=(OSError,))
    return settings | {"login.ldap_url": url, "login.ldap_user": "cn={user},o=test"}


class SeveralAddresses(LoginTest):
    """The name SERVERS has three addresses. The first refuses connections, the second does not answer, and the last is 127.0.0.1."""

    @classmethod
    def environment(cls):
        hosts = cls.realm.root / "hosts"
        hosts.write_text("".join(f"127.0.0.{last} {SERVERS}\n" for last in (3, 2, 1)))
        # The sanitizers do not work with RTLD_DEEPBIND.
        return {"LD_PRELOAD": "libnss_wrapper.so", "NSS_WRAPPER_HOSTS": str(hosts), "NSS_WRAPPER_DISABLE_DEEPBIND": "1"}

    @classmethod
    def add_dead_servers(cls, port):
        cls.enterClassContext(socket.socket()).bind(("127.0.0.3", port))
        # A listener whose queue is full drops requests to connect, as a machine that is down does.
        listener = cls.enterClassContext(socket.create_server(("127.0.0.2", port), backlog=0))
        cls.enterClassContext(socket.create_connection(listener.getsockname()))


class Ldap(LoginTest):
    scheme = "ldaps"

    @classmethod
    def settings(cls):
        return start_slapd(cls, cls.scheme)

    @pytest.mark.ci
    def test_only_the_right_password_logs_in(self):
        self.assertEqual(self.web_user("-u", "ann:secret"), "ann")
        self.assertEqual(self.web_user("-u", "a+b:secret"), "a+b")
        for wrong in ("ann:", "ann:wrong", "ANN:secret", ":secret", "nobody:secret", "dan,cn=ann:secret"):
            self.assertRegex(self.web_user("-u", wrong), "^401", wrong)
        self.assertEqual(self.sql_user("ann", {"PGPASSWORD": "secret"}), "ann")
        self.assertIn("does not accept", self.sql_user("ann", {"PGPASSWORD": "wrong"}))
        self.assertIn("logged in as ann", self.cluster.tusk("login", "ann", "--file", "own.token", stdin="secret\n"))
        self.assertIn("as the user ann", self.cluster.refused("security", "revoke", "--user", "Ann"))

    def test_the_certificate_must_be_trusted(self):
        trusted = self.realm.root / "server.pem"
        right = trusted.read_text()
        trusted.write_text(self.authority.read_text())
        self.assertRegex(self.web_user("-u", "cat:secret"), "^503")
        trusted.write_text(right)
        wait_until(lambda: self.web_user("-u", "cat:secret") == "cat", "a login", interval=1)

    def test_when_the_directory_hangs_tokens_still_work(self):
        token = self.cluster.token_file("bob").read_text().strip()
        self.slapd.send_signal(signal.SIGSTOP)
        with ThreadPoolExecutor(20) as pool:
            waiting = [pool.submit(self.web_user, "-u", "bob:secret") for _ in range(10)]
            waiting += [pool.submit(self.sql_user, "bob", {"PGPASSWORD": "secret"}) for _ in range(10)]
            time.sleep(1)
            self.assertEqual((self.web_user("-u", f"bob:{token}"), self.sql_user("bob", {"PGPASSWORD": token})), ("bob", "bob"))
            self.assertFalse(any(login.done() for login in waiting))
            for login in waiting:
                self.assertIn("cannot check the password", login.result())
        self.slapd.send_signal(signal.SIGCONT)
        wait_until(lambda: self.web_user("-u", "bob:secret") == "bob", "a login", interval=1)


class StartTls(Ldap):
    scheme = "ldap"


class LdapWithSeveralAddresses(SeveralAddresses):
    @classmethod
    def settings(cls):
        settings = start_slapd(cls, "ldaps")
        port = int(settings["login.ldap_url"].rpartition(":")[2])
        cls.add_dead_servers(port)
        return settings | {"login.ldap_url": f"ldaps://{SERVERS}:{port}"}

    def test_the_server_that_is_up_answers_and_is_asked_first_afterwards(self):
        self.assertEqual(self.web_user("-u", "ann:secret"), "ann")
        self.assertEqual(self.web_user("--max-time", "4", "-u", "bob:secret"), "bob")
        self.assertRegex(self.web_user("-u", "cat:wrong"), "^401")

    def test_the_certificate_must_have_the_name_and_not_just_the_address(self):
        host, port = self.cluster.sql_address()
        hosts = self.realm.root / "hosts"
        hosts.write_text(hosts.read_text() + "127.0.0.1 other.test\n")
        url = self.cluster.setting("login.ldap_url").replace(SERVERS, "other.test")
        self.cluster.kill("sqlgateway")
        gateway = self.enterContext(self.cluster.spawn("tusk", "sqlgateway", "--set", f"login.ldap_url={url}", log=self.cluster.scratch / "gateway.log"))
        self.addCleanup(gateway.terminate)
        wait_until(lambda: socket.create_connection((host, port)).close() is None, "the gateway", retry_on=(OSError,))
        self.assertIn("cannot check the password", self.sql_user("ann", {"PGPASSWORD": "secret"}))


class Jwt(SeveralAddresses):
    @classmethod
    def settings(cls):
        root = cls.realm.root
        settings = make_certificate(root)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(root / "server.pem", root / "key.pem")
        (root / "public").mkdir()
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=root / "public")
        server = cls.enterClassContext(http.server.HTTPServer(("127.0.0.1", 0), handler))
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever).start()
        cls.addClassCleanup(server.shutdown)
        cls.add_dead_servers(server.server_port)
        return settings | {"login.jwt_issuer": ISSUER, "login.jwt_audience": "tusk", "login.jwt_keys_url": f"https://{SERVERS}:{server.server_port}/keys"}

    def publish(self, keys):
        listed = [jwt.get_algorithm_by_name(name).to_jwk(key.public_key(), as_dict=True) | {"kid": name} for name, key in keys.items()]
        (self.realm.root / "public/keys").write_text(json.dumps({"keys": listed}))

    @pytest.mark.ci
    def test_claims_algorithms_and_rotated_keys(self):
        now = int(time.time())

        def signed(key, algorithm="RS256", **changes):
            claims = {"iss": ISSUER, "aud": "tusk", "sub": "ann", "exp": now + 900} | changes
            return jwt.encode({name: value for name, value in claims.items() if value is not None}, key, algorithm, {"kid": algorithm})

        def bearer(token):
            return self.web_user("-H", f"Authorization: Bearer {token}")

        key, later = rsa.generate_private_key(65537, 2048), rsa.generate_private_key(65537, 2048)
        keys = {"RS256": key, "RS512": key, "ES256": ec.generate_private_key(ec.SECP256R1()), "ES384": ec.generate_private_key(ec.SECP384R1())}
        self.publish(keys)
        for algorithm, own in keys.items():
            self.assertEqual(bearer(signed(own, algorithm, aud=["other", "tusk"])), "ann")
        large = signed(key, groups=["x" * 50] * 300)
        self.assertEqual((self.web_user("-u", f"ann:{large}"), self.sql_user("ann", {"PGPASSWORD": large})), ("ann", "ann"))
        self.assertIn("is that of ann", self.sql_user("bob", {"PGPASSWORD": large}))
        for cause, token in (("issuer", signed(key, iss=ISSUER + "/")), ("audience", signed(key, aud=["other"])), ("audience", signed(key, aud=None)),
                             ("expired", signed(key, exp=now - 100)), ("no expiry", signed(key, exp=None)), ("not valid yet", signed(key, nbf=now + 800)),
                             ("no user", signed(key, sub="")), ("algorithm", signed(None, "none")), ("algorithm", signed("x" * 32, "HS256")),
                             ("not signed", signed(later)), ("superuser", signed(key, sub=getpass.getuser()))):
            self.assertRegex(bearer(token), f"^401.*{cause}")
        self.publish({"RS256": later})
        wait_until(lambda: bearer(signed(later)) == "ann", "the new key", interval=0.5)
        self.assertRegex(bearer(signed(key)), "^401")
