"""Clients with TLS: kazoo with a certificate, and those who may not enter.

usage: tls_client.py HOST:PORT FOLDER     FOLDER: of tests/system/coordination/certificates
"""
import pathlib
import socket
import ssl
import sys
import threading

from kazoo import exceptions
from kazoo.client import KazooClient
from kazoo.security import ACL, Id

SERVER, FOLDER = sys.argv[1], pathlib.Path(sys.argv[2])
ADDRESS = (SERVER.split(":")[0], int(SERVER.split(":")[1]))


def expect(what, found, expected):
    if found != expected:
        sys.exit(f"tls: {what}: found {found!r}, expected {expected!r}")


def client(name):
    one = KazooClient(hosts=SERVER, use_ssl=True, ca=str(FOLDER / "authority.pem"), certfile=str(FOLDER / f"{name}.pem"), keyfile=str(FOLDER / f"{name}.key"))
    one.start()
    return one


def says(certificate, text):
    """What a server answers to these bytes; nothing when it hangs up."""
    context = ssl.create_default_context(cafile=FOLDER / "authority.pem")
    if certificate:
        context.load_cert_chain(FOLDER / f"{certificate}.pem", FOLDER / f"{certificate}.key")
    answer = b""
    try:
        with context.wrap_socket(socket.create_connection(ADDRESS, 10), server_hostname=ADDRESS[0]) as line:
            line.sendall(text)
            while piece := line.recv(4096):
                answer += piece
    except (ssl.SSLError, ConnectionError):
        pass
    return answer


def main():
    expect("a word with a certificate", says("ann", b"ruok"), b"imok")
    expect("a word without one", says(None, b"ruok"), b"")
    expect("a word with a stranger's", says("stranger", b"ruok"), b"")
    with socket.create_connection(ADDRESS, 10) as plain:
        plain.sendall(b"ruok" + b"x" * 100)
        expect("a word without TLS", b"imok" in plain.recv(4096), False)

    ann = client("ann")
    large = bytes(range(256)) * 3900  # many records of TLS
    ann.create("/tls", large)
    expect("a large value", ann.get("/tls")[0] == large, True)
    # Many requests at once: they come in few records, and all must be answered.
    expect("a burst", len({one.get(30)[0][:1] for one in [ann.get_async("/tls") for _ in range(50)]}), 1)
    mine = [ACL(31, Id("x509", "CN=ann,O=example"))]
    ann.create("/tls/mine", b"secret", acl=mine)
    expect("the owner reads", ann.get("/tls/mine")[0], b"secret")
    ann.set_acls("/tls/mine", [ACL(31, Id("x509", "CN=ben"))])
    try:
        ann.get("/tls/mine")
        sys.exit("tls: ann reads what is ben's")
    except exceptions.NoAuthError:
        pass
    seen = threading.Event()
    ann.exists("/tls/watched", watch=lambda event: seen.set())
    other = client("ann")
    other.create("/tls/watched")
    expect("an event", seen.wait(30), True)
    ann.delete("/tls/mine")
    ann.delete("/tls/watched")
    ann.delete("/tls")
    for one in (other, ann):
        one.stop()
        one.close()
    print("kazoo with TLS: all as expected")


main()
