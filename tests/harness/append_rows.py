#!/usr/bin/python3
"""Appends rows, each a JSON object, to a table of the schema public; Debian's python3-grpcio is all it needs. usage: append_rows.py HOST:PORT TABLE ROW..."""

import sys

import grpc

METHOD = "/google.cloud.bigquery.storage.v1.BigQueryWrite/AppendRows"
WRITE_STREAM, JSON_ROWS, ROWS, APPEND_RESULT = 1, 1000, 1, 1  # fields of ingest/protocol/storage_write.proto


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def tag(number: int) -> bytes:
    """Of a field that has a length."""
    return varint(number << 3 | 2)


def field(number: int, content: bytes) -> bytes:
    return tag(number) + varint(len(content)) + content


def main(address: str, table: str, *rows: str) -> None:
    request = field(WRITE_STREAM, f"projects/tusk/datasets/public/tables/{table}/streams/_default".encode())
    request += field(JSON_ROWS, b"".join(field(ROWS, row.encode()) for row in rows))
    with grpc.insecure_channel(address, [("grpc.enable_http_proxy", 0)]) as channel:
        (answer,) = channel.stream_stream(METHOD)(iter([request]), timeout=60)
    if not answer.startswith(tag(APPEND_RESULT)):
        sys.exit(f"the rows were refused: {answer!r}")


if __name__ == "__main__":
    main(*sys.argv[1:])
