"""Finds the listening sockets of this network namespace, and tries whom each of them serves."""
from __future__ import annotations

import re
import socket
import struct
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from strangers import Caller
from waiting import poll

Server = tuple[str, int] | str
# A connection is "explained" if it is refused with the name of the setting that would admit it, and "unheard" while nobody accepts it.
SERVED, EXPLAINED, CLOSED, UNHEARD = "served", "explained", "closed", "unheard"
REMEDY = b"access.trusted_"
TCP_LISTEN, UNIX_ACCEPTS = "0A", 0x10000


def kernel_table(name: str) -> list[list[str]]:
    return [line.split() for line in Path("/proc/thread-self/net", name).read_text().splitlines()[1:]]


def tcp_listeners() -> dict[tuple[str, int], int]:
    """For each, the number of connections that wait to be accepted."""
    return {(socket.inet_ntoa(bytes.fromhex(row[1][:8])[::-1]), int(row[1][9:], 16)): int(row[4][9:], 16)
            for row in kernel_table("tcp") if row[3] == TCP_LISTEN}


def owner_of(server: tuple[str, int]) -> int:
    """The process that listens there."""
    listing = subprocess.check_output(["ss", "--no-header", "--listening", "--tcp", "--processes", "src", f"{server[0]}:{server[1]}"], text=True)
    [pid] = set(re.findall(r"pid=(\d+)", listing))
    return int(pid)


def unix_address(bound: str, directory: Path) -> str:
    if not bound.startswith("/proc/"):
        return bound.replace("@", "\0", bound.startswith("@"))
    # A socket that was bound through a descriptor of its directory has no other path in the kernel's table.
    [path] = directory.rglob(Path(bound).name)
    return str(path)


def listening_sockets(directory: Path) -> list[Server]:
    for name in "tcp6", "udp", "udp6":
        assert not Path("/proc/thread-self/net", name).exists() or not kernel_table(name), f"this test cannot try the sockets in /proc/net/{name}"
    paths = [unix_address(row[7], directory) for row in kernel_table("unix") if int(row[3], 16) & UNIX_ACCEPTS]
    return [*sorted(tcp_listeners()), *sorted(paths)]


@dataclass(frozen=True)
class Opening:
    """A client's first bytes, which a server answers, if only with an error. Some protocols cannot say why a client is refused."""

    name: str
    request: bytes
    refusal: str = EXPLAINED
    is_answer: Callable[[bytes], bool] = bool


def sized(payload: bytes) -> bytes:
    return struct.pack(">I", len(payload)) + payload


def delimited(payload: bytes) -> bytes:
    return bytes([len(payload)]) + payload


def http(method: str, path: str) -> Opening:
    request = f"{method} {path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
    # The reason of a refusal is in the body.
    return Opening(f"{method} {path}", request.encode(), is_answer=lambda reply: len(reply) > 12 and reply[9:12] != b"403")


def http2_frame(kind: int, flags: int, stream: int, payload: bytes) -> bytes:
    return struct.pack(">IBI", len(payload) << 8 | kind, flags, stream) + payload


def has_http2_headers(reply: bytes) -> bool:
    return len(reply) >= 9 and (reply[3] == 1 or has_http2_headers(reply[9 + int.from_bytes(reply[:3]):]))


EMPTY_CAPNP = struct.pack("<IIQ", 0, 1, 0)
GRPC_HEADERS = b"".join(b"\0" + delimited(name) + delimited(value) for name, value in {
    b":method": b"POST", b":scheme": b"http", b":path": b"/no.Service/Call", b":authority": b"localhost", b"content-type": b"application/grpc"}.items())
HADOOP_HEADER = b"\x0a" + delimited(b"\x0a" + delimited(b"\x0a\x00\x10\x01\x18\x01")) + b"\x12\x00"

REQUEST = Opening("Tusk's requests", struct.pack("<IHHQII", len(EMPTY_CAPNP), 9999, 0, 1, 30000, 0) + EMPTY_CAPNP)
BLOCKS = Opening("Tusk's blocks", struct.pack("<I", len(EMPTY_CAPNP)) + EMPTY_CAPNP)
MESSAGE = Opening("Tusk's messages", BLOCKS.request, CLOSED)
# Its struct has one field, the name of a job.
SHUFFLE = Opening("the shuffle", struct.pack("<IIIQQ8s", 32, 0, 3, 1 << 48, (8 << 3 | 2) << 32 | 1, b"job_1_1"), CLOSED)
HADOOP_RPC = Opening("Hadoop's RPC", b"hrpc\x09\x00\xdf" + sized(delimited(b"\x08\x02\x10\x00\x18\x41\x22\x00") + delimited(b"\x10\x01")))
HADOOP_BLOCKS = Opening("Hadoop's blocks", b"\x00\x1c\x51" + delimited(b"\x0a" + delimited(HADOOP_HEADER) + b"\x10\x00\x18\x01"))
POSTGRES = Opening("PostgreSQL's protocol", struct.pack(">II", 19, 3 << 16) + b"user\0root\0\0")
THRIFT = Opening("Thrift", b"\x80\x01\x00\x01" + sized(b"nothing") + b"\0\0\0\1\0")
HBASE_RPC = Opening("HBase's RPC", b"HBas\0P" + sized(b"\x12" + delimited(b"ClientService")) + sized(delimited(b"\x08\x01\x1a" + delimited(b"Nothing"))))
GRPC = Opening("gRPC", b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + http2_frame(4, 0, 0, b"") + http2_frame(1, 5, 1, GRPC_HEADERS), is_answer=has_http2_headers)
ZOOKEEPER = Opening("ZooKeeper's protocol", sized(struct.pack(">iqiq", 0, 0, 4000, 0) + sized(bytes(16)) + b"\0"), CLOSED)
FOUR_LETTERS = Opening("ZooKeeper's words", b"ruok")
PAGES = [http("GET", path) for path in ("/", "/status.json", "/metrics/", "/no/such/page")] + [http("PUT", "/metrics")]
OPEN_PAGES = [http("GET", path) for path in ("/healthz", "/readyz", "/metrics")]

COLLECTOR_PAGES = 9880
# The ports of docs/cluster/deployment.md, with the protocols that each of them speaks.
OPENINGS = {
    8020: [REQUEST, HADOOP_RPC], 9866: [BLOCKS, HADOOP_BLOCKS], 9867: [HADOOP_RPC], 8021: [REQUEST], 50050: [REQUEST], 13562: [SHUFFLE],
    5432: [POSTGRES], 9083: [THRIFT], 9060: [GRPC], 8086: [GRPC], 9090: [THRIFT], 16020: [HBASE_RPC], 8023: [REQUEST],
    2181: [ZOOKEEPER, FOUR_LETTERS], 2888: [REQUEST], 9878: PAGES + OPEN_PAGES, 9870: [*PAGES, http("GET", "/webhdfs/v1/?op=LISTSTATUS")],
} | dict.fromkeys((9864, 50030, 50060, 5480, 9061, 16030, 9879, 11000, 8888, 50081, COLLECTOR_PAGES), PAGES)


def knock(caller: Caller, server: Server, opening: Opening) -> str:
    reply = b""
    try:
        with caller.connect(server) as connection:
            connection.settimeout(30)
            connection.sendall(opening.request)
            while REMEDY not in reply and not opening.is_answer(reply) and (more := connection.recv(1 << 16)):
                reply += more
    except (BrokenPipeError, ConnectionResetError, PermissionError):
        pass
    return EXPLAINED if REMEDY in reply else SERVED if opening.is_answer(reply) else f"{CLOSED} after {reply!r}" if reply else CLOSED


def knock_silently(caller: Caller, server: tuple[str, int], patience_s: float) -> str:
    """A stream's task answers no caller, and waits ten seconds for its greeting. To be served is to be waited for."""
    with caller.connect(server) as connection:
        if not poll(lambda: tcp_listeners()[server] == 0, 1):
            return UNHEARD
        connection.settimeout(patience_s)
        try:
            return SERVED if connection.recv(1) else CLOSED
        except TimeoutError:
            return SERVED
