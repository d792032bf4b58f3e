"""A client that announces requests and stalls, or that does not read its replies, takes only its share of a server's memory."""
import re
import socket
import struct
from contextlib import ExitStack, suppress
from pathlib import Path

import pytest
from bigtable import Server, bigtable_v2, put
from waiting import wait_until

MIB = 1 << 20
GRPC, HBASE, THRIFT = 8086, 16020, 9190
# RFC 9113, section 6.
DATA, HEADERS, SETTINGS, PING, END_STREAM, END_HEADERS = 0, 1, 4, 6, 1, 4


def int32(number):
    return struct.pack(">I", number)


def frame(kind, flags, stream, body):
    return int32(len(body))[1:] + bytes([kind, flags]) + int32(stream) + body


def text(value):
    assert len(value) < 128
    return bytes([len(value)]) + value


def field(number, value):
    return bytes([number * 8 + 2]) + text(value)


def hbase_call(call_id, method, region, fields):
    call = text(bytes([8, call_id]) + field(3, method) + b"\x20\1") + text(field(1, b"\x08\1" + field(2, region)) + fields)
    return int32(len(call)) + call


class Clients:
    """Sockets that the test drives by hand, and a well-behaved client's `table`."""

    def __init__(self, cluster, stack):
        self.cluster, self.stack, self.host = cluster, stack, f"{cluster.subnet}.1"
        self.table = Server(cluster, 1).create("t", {"f": {}})
        self.status = Path(f"/proc/{cluster.processes()['node1/tabletserver']['pid']}/status")

    def peak_mib(self):
        return int(re.search(r"VmHWM:\s*(\d+)", self.status.read_text())[1]) >> 10

    def connect(self, port, source=None):
        return self.stack.enter_context(socket.create_connection((self.host, port), 60, source and (source, 0)))

    def call_grpc(self, method, body, flags, count, source=None):
        """Returns when the server has received the calls. It can send only 64 KiB of their replies."""
        link = self.connect(GRPC, source)
        headers = {":method": "POST", ":scheme": "http", ":authority": "tusk", ":path": f"/google.bigtable.v2.Bigtable/{method}",
                   "content-type": "application/grpc"}
        block = b"".join(b"\0" + text(name.encode()) + text(value.encode()) for name, value in headers.items())
        calls = b"".join(frame(HEADERS, END_HEADERS, stream, block) + frame(DATA, flags, stream, body) for stream in range(1, 2 * count, 2))
        link.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0, b"") + calls + frame(PING, 0, 0, bytes(8)))
        with link.makefile("rb") as frames:
            while (head := frames.read(9))[3] != PING:
                frames.read(int.from_bytes(head[:3], "big"))

    def connect_hbase(self, source=None):
        link = self.connect(HBASE, source)
        header = field(1, field(1, b"ann")) + field(3, b"org.apache.hadoop.hbase.codec.KeyValueCodec")
        link.sendall(b"HBas\0P" + int32(len(header)) + header)
        return link

    def assert_large_calls_succeed(self):
        # The last entry makes the request nearly as large as one may be. Its family is unknown, which spares the disk.
        codes = self.table.mutate_rows([(b"other", [put("f:x", b"1")]), (b"unwritten", [put(f"g:{n}", bytes(85 * MIB)) for n in range(3)])])
        assert codes[0] == 0
        assert self.table.values(rows={"row_ranges": [{"start_key_closed": b"other"}]}) == "1"


@pytest.fixture
def clients(start_cluster):
    cluster = start_cluster("--tablets", "--set", f"hbase.port={HBASE}", "--set", f"tablets.thrift_address=:{THRIFT}", nodes=1)
    with ExitStack() as stack:
        yield Clients(cluster, stack)


@pytest.mark.ci
def test_a_connection_that_announces_requests_leaves_room_for_its_neighbor(clients):
    clients.call_grpc("MutateRow", b"\0" + int32(15 * MIB), 0, 100)
    clients.assert_large_calls_succeed()


def test_an_address_that_announces_requests_leaves_room_for_another(clients):
    source = f"{clients.cluster.subnet}.77"
    for _ in range(10):
        clients.connect_hbase(source).sendall(int32(100 * MIB))
        clients.call_grpc("MutateRow", b"\0" + int32(15 * MIB), 0, 20, source)
    clients.assert_large_calls_succeed()


def test_thrift_requests_that_never_end_are_bounded(clients):
    start = b"\x80\1\0\1" + int32(9) + b"mutateRow" + int32(1) + b"\x0b\0\1" + int32(200 * MIB)
    for _ in range(8):
        link = clients.connect(THRIFT, f"{clients.cluster.subnet}.77")
        link.settimeout(1)
        with suppress(OSError):
            link.sendall(start)
            for _ in range(190):
                link.sendall(bytes(MIB))
    assert clients.peak_mib() < 1100
    clients.assert_large_calls_succeed()


def test_grpc_replies_that_are_not_read_are_bounded(clients):
    clients.table.mutate(b"big", put("f:x", bytes(2 * MIB)))
    request = bigtable_v2.ReadRowsRequest.serialize({"table_name": clients.table.name, "rows": {"row_keys": [b"big"]}})
    clients.call_grpc("ReadRows", b"\0" + int32(len(request)) + request, END_STREAM, 800)
    wait_until(lambda: clients.peak_mib() > 280, "the replies pile up")
    clients.assert_large_calls_succeed()
    assert clients.peak_mib() < 1300


def test_hbase_replies_wait_for_their_reader_and_all_arrive(clients):
    clients.table.mutate(b"big", put("f:x", bytes(10 * MIB)))
    link = clients.connect_hbase()
    with link.makefile("rb") as replies:
        def next_reply():
            return replies.read(int.from_bytes(replies.read(4), "big"))

        link.sendall(hbase_call(0, b"Scan", b"hbase:meta,,1", field(2, b"") + b"\x20\x09"))
        region = re.search(rb"t,,\d+\.\w+\.", next_reply())[0]
        link.sendall(b"".join(hbase_call(call_id, b"Get", region, field(2, field(1, b"big"))) for call_id in range(1, 128)))
        for _ in range(1, 128):
            reply = next_reply()
            assert len(reply) > 10 * MIB, reply
    assert clients.peak_mib() < 1300
