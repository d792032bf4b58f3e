"""The Python client that Thrift generates from Hive 3's definition."""
import base64
import io
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from pymetastore.hive_metastore import ThriftHiveMetastore, ttypes
from thrift.protocol.TBinaryProtocol import TBinaryProtocolAccelerated
from thrift.transport.TSocket import TSocket
from thrift.transport.TTransport import (
    TBufferedTransport,
    TSaslClientTransport,
    TTransportException,
)

PORT = 9083


class TokenTransport(TSaslClientTransport):  # type: ignore[misc]
    """Python's transport expects neither an empty first response nor data with the success. Java's has both."""

    def open(self) -> None:
        self.transport.open()
        self.send_sasl_msg(self.START, b"DIGEST-MD5")
        response = b""
        for expected in self.OK, self.COMPLETE:
            self.send_sasl_msg(self.OK, response)
            status, challenge = self.recv_sasl_msg()
            if status != expected:
                raise TTransportException(message=challenge.decode())
            response = self.sasl.process(challenge)


def with_token(tokens: Path, password_suffix: str = "") -> Callable[[Any], Any]:
    """A `wrap` for `connect`. Hadoop's file of tokens begins with a header of six bytes, and the first token's name, identifier and password."""
    file = io.BytesIO(tokens.read_bytes()[6:])
    _, name, password = (base64.b64encode(file.read(file.read(1)[0])).decode() for _ in range(3))
    return lambda socket: TokenTransport(socket, "default", "null", "DIGEST-MD5", username=name, password=password + password_suffix, qops=[b"auth"])


@contextmanager
def connect(host: str, user: str = "", port: int = PORT, wrap: Callable[[Any], Any] = TBufferedTransport) -> Iterator[Any]:
    with closing(wrap(TSocket(host, port))) as transport:
        transport.open()
        client = ThriftHiveMetastore.Client(TBinaryProtocolAccelerated(transport))
        if user:
            client.set_ugi(user, [])
        yield client


def columns(declarations: Sequence[str]) -> list[Any]:
    return [ttypes.FieldSchema(*declaration.split()) for declaration in declarations]


def text_storage(location: str | None = None) -> Any:
    return ttypes.StorageDescriptor(columns(["id int"]), location, "org.apache.hadoop.mapred.TextInputFormat", "org.apache.hadoop.hive.ql.io.HiveIgnoreKeyTextOutputFormat",
                                    serdeInfo=ttypes.SerDeInfo(None, "org.apache.hadoop.hive.serde2.lazy.LazySimpleSerDe", {}))


def text_table(database: str, name: str, *keys: str, location: str | None = None, parameters: Mapping[str, str] | None = None) -> Any:
    """It has the column `id`, and is external if it has a location."""
    return ttypes.Table(name, database, "ann", sd=text_storage(location), partitionKeys=columns(keys), tableType="EXTERNAL_TABLE" if location else "MANAGED_TABLE",
                        parameters=({"EXTERNAL": "TRUE"} if location else {}) | dict(parameters or {}))


def partition(database: str, table: str, *values: str, location: str | None = None) -> Any:
    return ttypes.Partition(list(values), database, table, sd=text_storage(location), parameters={})
