"""What a case works with: the cluster, its server, clients, and tables of its own. All that it has opened ends with it."""
from __future__ import annotations

import itertools
from contextlib import ExitStack

import sql_servers
from answers import expect
from ingest_server import Server
from local_cluster import LocalCluster
from shapes import Row, Shape
from write_api import Client, Connection, Metadata, plain_channel, table_path

NUMBERED = Shape(n="int64", note="string")
BAD: Row = {"n": -1, "note": "eleven long"}  # for a table with the usual columns
TABLE_NUMBERS = itertools.count(1)


def rows(first: int, count: int = 1) -> list[Row]:
    return [{"n": n, "note": "row"} for n in range(first, first + count)]


class Site(ExitStack):
    def __init__(self, cluster: LocalCluster, server: Server) -> None:
        super().__init__()
        self.cluster, self.server, self.sessions = cluster, server, {}
        self.client = self.new_client(server)

    def new_client(self, server: Server, metadata: Metadata = ()) -> Client:
        return self.enter_context(Client(plain_channel(server.address), metadata))

    def client_of(self, user: str) -> Client:
        return self.new_client(self.server, [("x-tusk-user", user)])

    def own_server(self, settings: dict[str, str] | None = None) -> Server:
        """Starts one beside the usual one; it is `server`, and `client` talks to it, from now on."""
        self.server = self.enter_context(Server(self.cluster, 240, settings))
        self.client = self.new_client(self.server)
        return self.server

    def ask(self, statement: str, user: str = sql_servers.USER) -> sql_servers.Answer:
        if user not in self.sessions:
            self.sessions[user] = sql_servers.Server("tusk", f"{self.cluster.subnet}.254", 5432).connect(user)
            self.callback(self.sessions[user].close)
            self.sessions[user].ask("SET statement_timeout = '60s'")
        return self.sessions[user].ask(statement)

    def sql(self, statement: str, user: str = sql_servers.USER) -> list[tuple[str | None, ...]]:
        """Its rows, as texts."""
        answer = self.ask(statement, user)
        assert not answer.sqlstate, f"{statement}: {answer.sqlstate} {answer.message}"
        return answer.rows

    def table(self, columns: str = "n bigint NOT NULL, note varchar(10)", more: str = "") -> Table:
        table = Table(self)
        self.sql(f"CREATE TABLE {table} ({columns}) {more}")
        return table

    def table_like(self, values: str) -> Table:
        """An empty one with the types of these values; structs come about in no other way."""
        table = Table(self)
        self.sql(f"CREATE TABLE {table} AS SELECT {values} WHERE false")
        return table


class Table:
    """In a text it is its name."""

    def __init__(self, site: Site) -> None:
        self.site, self.name = site, f"t{next(TABLE_NUMBERS)}"
        self.path, self.folder = table_path(self.name), f"/user/tusk/warehouse/public/{self.name}"
        self.default = f"{self.path}/streams/_default"

    def __str__(self) -> str:
        return self.name

    def stream(self, kind: str) -> str:
        return self.default if kind == "default" else self.site.client.create(self.path, kind)

    def open(self, kind: str = "default", shape: Shape = NUMBERED) -> tuple[str, Connection]:
        stream = self.stream(kind)
        return stream, self.site.client.connect(stream, shape)

    def connect(self, kind: str = "default", shape: Shape = NUMBERED) -> Connection:
        return self.open(kind, shape)[1]

    def publish(self, stream: str, kind: str, count: int) -> None:
        """Does what a stream of this kind needs for its rows, which must be so many, to be read."""
        if kind == "BUFFERED":
            self.site.client.flush(stream, count - 1)
        if kind != "default":
            expect("the rows of the stream", self.site.client.finalize(stream), count)
        if kind == "PENDING":
            expect("the errors of the commit", list(self.site.client.commit(self.path, [stream]).stream_errors), [])

    def select(self, columns: str) -> list[tuple[str | None, ...]]:
        return self.site.sql(f"SELECT {columns} FROM {self} ORDER BY n")

    def numbers(self) -> list[int]:
        return [int(n) for (n,) in self.select("n")]

    def has(self, numbers: range | list[int]) -> None:
        expect(f"the numbers in {self}", self.numbers(), list(numbers))
