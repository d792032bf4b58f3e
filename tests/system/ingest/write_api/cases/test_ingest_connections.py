"""What goes for a call of AppendRows as a whole: order, headers, several tables, sizes, pings, silence."""
import socket
import struct
import time

import pytest
from answers import accepted, expect, fails, refused
from place import NUMBERED, Site, rows
from shapes import Shape

MIB = 1 << 20


def test_requests_that_do_not_wait_are_answered_in_their_order(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    for offset in range(0, 2000, 2):
        connection.send(rows(offset, 2), offset)
        if offset % 100 == 0:
            connection.send(rows(offset, 2), offset)
    for offset in range(0, 2000, 2):
        accepted(connection.reply(), offset)
        if offset % 100 == 0:
            refused(connection.reply(), "ALREADY_EXISTS")
    table.has(range(2000))


def test_a_client_that_has_sent_all_gets_all_replies_and_then_the_end(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    for offset in range(50):
        connection.send(rows(offset), offset)
    expect("offsets", [reply.append_result.offset.value for reply in connection.close()], list(range(50)))
    table.has(range(50))
    expect("replies to no request", table.connect().close(), [])


def test_a_stream_goes_on_over_a_new_connection(site: Site) -> None:
    table = site.table()
    stream, first = table.open("COMMITTED")
    accepted(first.append(rows(0, 2), 0), 0)
    second = site.new_client(site.server).connect(stream, NUMBERED)  # the server cannot know whether the first is still alive
    refused(second.append(rows(0, 2), 0), "ALREADY_EXISTS")
    accepted(second.append(rows(2, 2), 2), 2)
    table.has(range(4))


def test_a_client_that_goes_away_with_requests_under_way_leaves_whole_requests(site: Site) -> None:
    table = site.table()
    stream, connection = table.open("COMMITTED")
    for offset in range(0, 1000, 5):
        connection.send(rows(offset, 5), offset)
    accepted(connection.reply(), 0)
    connection.cancel()
    count = site.client.finalize(stream)
    assert count >= 5 and count % 5 == 0, count
    table.has(range(count))


def test_the_default_stream_has_many_connections_at_once(site: Site) -> None:
    table = site.table()
    connections = [site.new_client(site.server).connect(table.default, NUMBERED) for _ in range(16)]
    for n in range(160):
        connections[n % 16].send(rows(n))
    for n in range(160):
        accepted(connections[n % 16].reply())
    table.has(range(160))


def test_one_connection_writes_to_several_tables_and_each_reply_names_its_stream(site: Site) -> None:
    targets = [(site.table(), NUMBERED), (site.table("size real, n bigint"), Shape(size="float", n="int32")), (site.table(), NUMBERED)]
    connection = targets[0][0].connect()
    for n in range(30):
        table, shape = targets[n % 3]
        connection.switch(table.default, shape)
        connection.send([{"n": n}])
    for n in range(30):
        expect("the stream of the reply", accepted(connection.reply()).write_stream, targets[n % 3][0].default)
    for number, (table, _) in enumerate(targets):
        table.has(range(number, 30, 3))


def test_a_descriptor_stays_in_force_when_the_table_changes(site: Site) -> None:
    first, second = site.table(), site.table("note text, other date, n integer")
    connection = first.connect()
    accepted(connection.append(rows(0)))
    connection.switch(second.default)
    accepted(connection.append(rows(1)))
    accepted(connection.append(rows(2)))
    first.has([0])
    expect("rows", second.select("n, note"), [("1", "row"), ("2", "row")])


def test_an_unknown_table_does_not_disturb_the_others_of_a_connection(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    for n, stream in enumerate((table.default, f"{table.path}_not/_default", table.default)):
        connection.switch(stream, NUMBERED)
        connection.send(rows(n))
    accepted(connection.reply())
    refused(connection.reply(), "NOT_FOUND", "TABLE_NOT_FOUND")
    accepted(connection.reply())
    table.has([0, 2])


def test_a_new_descriptor_may_come_with_any_request(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    connection.send(rows(0), 0)
    connection.switch(shape=Shape(note="string", n="int32"))
    connection.send(rows(1), 1)
    connection.send(rows(2), 2)
    for offset in range(3):
        accepted(connection.reply(), offset)
    expect("rows", table.select("n, note"), [(str(n), "row") for n in range(3)])


@pytest.mark.parametrize("header", ["write_stream={}", "write_location=projects/tests/locations/us", "parent={}", "name={}"])
def test_the_routing_header_may_be(site: Site, header: str) -> None:
    table = site.table()
    client = site.new_client(site.server, [("x-goog-request-params", header.format(table.default))])
    stream = client.create(table.path, "COMMITTED")
    accepted(client.connect(stream, NUMBERED).append(rows(0)), 0)
    expect("row_count", client.finalize(client.get(stream).name), 1)


def test_a_request_of_nearly_20_MiB_is_taken(site: Site) -> None:
    table = site.table("n bigint, note text")
    connection = table.connect("COMMITTED")
    request = connection.request([{"n": n, "note": "x" * (MIB - 100)} for n in range(20)], 0)
    assert 20 * MIB - 4096 < request.ByteSize() <= 20 * MIB
    accepted(connection.ask(request), 0)
    expect("what is there", site.sql(f"SELECT count(*), sum(length(note)) FROM {table}"), [("20", str(20 * (MIB - 100)))])


@pytest.mark.parametrize("size", ["21", "30"])
def test_a_request_of_so_many_MiB_is_an_invalid_argument(site: Site, size: str) -> None:
    table = site.table("n bigint, note text")
    connection = table.connect("COMMITTED")
    refused(connection.append([{"n": n, "note": "x" * MIB} for n in range(int(size))], 0), "INVALID_ARGUMENT")
    connection.switch(shape=NUMBERED)
    accepted(connection.append(rows(0), 0), 0)
    table.has([0])


def test_pings_without_a_call_are_answered(site: Site) -> None:
    """gRPC's default is GOAWAY at the third ping within five minutes. Its Python does not let a test send pings, so these are frames of HTTP/2."""
    settings, ping, goaway = 4, 6, 7

    def frame(kind: int, flags: int = 0, payload: bytes = b"") -> bytes:
        return struct.pack(">IBI", len(payload) << 8 | kind, flags, 0) + payload

    with socket.create_connection((site.server.host, 9060), timeout=30) as wire, wire.makefile("rb") as replies:
        wire.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(settings))
        for number in range(8):
            wire.sendall(frame(ping, 0, bytes([number]) * 8))
            while True:
                head, flags, _ = struct.unpack(">IBI", replies.read(9))
                kind, payload = head & 255, replies.read(head >> 8)
                assert kind != goaway, f"GOAWAY at ping {number}: {payload[8:]!r}"
                if kind == ping and flags:
                    break
                if kind in (settings, ping) and not flags:
                    wire.sendall(frame(kind, 1, payload if kind == ping else b""))


def test_an_idle_connection_is_closed_with_the_words_that_java_knows(site: Site) -> None:
    site.own_server({"ingest.idle_timeout": "3s"})
    table = site.table()
    stream, connection = table.open("COMMITTED")
    begin = time.monotonic()
    accepted(connection.append(rows(0), 0), 0)
    fails(connection.reply, "ABORTED", None, "Closing the stream because it has been inactive")
    assert time.monotonic() - begin >= 3
    accepted(site.client.connect(stream, NUMBERED).append(rows(1), 1), 1)
