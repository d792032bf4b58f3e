"""A client that sends SQL as it is, to a gateway or to PostgreSQL 15, and a PostgreSQL 15 to compare answers with."""
import getpass
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING

import psycopg
from clean_environment import clean_environment
from free_subnet import free_subnet
from psycopg import pq

if TYPE_CHECKING:
    from local_cluster import LocalCluster

clean_environment()

POSTGRES = Path("/usr/lib/postgresql/15/bin")
USER = getpass.getuser()  # may do anything in the cluster that it starts
OTHERS = ("ann", "bob")  # may do what is granted to them
NOBODY = 65534  # PostgreSQL does not run as root


@dataclass
class Answer:
    """Of one statement, as text; of a COPY to the client one value a line."""

    sqlstate: str = ""  # empty: it succeeded
    message: str = ""
    names: list[str] = field(default_factory=list)
    types: list[int] = field(default_factory=list)
    rows: list[tuple[str | None, ...]] = field(default_factory=list)
    tag: str = ""
    notices: list[str] = field(default_factory=list)

    def has_notice(self, beginning: str) -> bool:
        return any(notice.startswith(beginning) for notice in self.notices)


class Client:
    """A connection that sends texts as they are and reads values as they come."""

    def __init__(self, server: "Server", user: str = USER) -> None:
        conninfo = f"host={server.host} port={server.port} user={user} dbname=postgres connect_timeout=20"
        if not server.default_settings:
            # What PostgreSQL refuses for its types must be an error, and not only a warning.
            conninfo += " options='-c tusk.loose_types=off'"
        self.connection = psycopg.connect(conninfo, autocommit=True)
        self.wire = self.connection.pgconn
        # The handler does not refer to `self`, so that a client that is dropped closes its connection at once.
        notices: list[str] = []
        self.notices = notices
        self.connection.add_notice_handler(lambda notice: notices.append(notice.message_primary or ""))

    def ask(self, sql: str, data: str = "") -> Answer:
        """`data`: what a COPY from the client gets."""
        self.notices.clear()
        return replace(self.exchange(sql, data), notices=self.notices.copy())

    def exchange(self, sql: str, data: str) -> Answer:
        result = self.wire.exec_(sql.encode())
        if result.status == pq.ExecStatus.COPY_IN:
            self.wire.put_copy_data(data.encode())
            self.wire.put_copy_end()
            result = self.last_result()
        elif result.status == pq.ExecStatus.COPY_OUT:
            rows: list[tuple[str | None, ...]] = []
            while (piece := self.wire.get_copy_data(0))[0] > 0:
                rows.append((bytes(piece[1]).decode().removesuffix("\n"),))
            result = self.last_result()
            if result.status == pq.ExecStatus.COMMAND_OK:
                return Answer(names=["copy"], types=[25], rows=rows, tag=(result.command_status or b"").decode())
        if result.status == pq.ExecStatus.FATAL_ERROR:
            state, message = result.error_field(pq.DiagnosticField.SQLSTATE), result.error_field(pq.DiagnosticField.MESSAGE_PRIMARY)
            return Answer(sqlstate=(state or b"08006").decode(), message=(message or result.error_message).decode(errors="replace"))
        columns = range(result.nfields)
        return Answer(
            names=[(result.fname(column) or b"").decode() for column in columns],
            types=[result.ftype(column) for column in columns],
            rows=[tuple(text(result.get_value(row, column)) for column in columns) for row in range(result.ntuples)],
            tag=(result.command_status or b"").decode(),
        )

    def last_result(self) -> pq.abc.PGresult:
        result = self.wire.get_result()
        while (more := self.wire.get_result()) is not None:
            result = more
        assert result is not None
        return result

    def lost(self) -> bool:
        return self.wire.status != pq.ConnStatus.OK

    def close(self) -> None:
        self.connection.close()


def text(value: bytes | None) -> str | None:
    return None if value is None else value.decode(errors="backslashreplace")


@dataclass
class Server:
    name: str  # as skipif and onlyif call it
    host: str
    port: int
    default_settings: bool = False
    cluster: "LocalCluster | None" = None  # if the test has started it

    def connect(self, user: str = USER) -> Client:
        return Client(self, user)


@contextmanager
def postgres(subnet: str = "") -> Iterator[Server]:
    work = Path(tempfile.mkdtemp(prefix="tusk-sql-postgres."))
    if not (POSTGRES / "initdb").exists():
        raise RuntimeError("there is no PostgreSQL 15; cluster/setup --sql installs it")
    user: dict[str, int] = {}
    if os.getuid() == 0:
        os.chown(work, NOBODY, NOBODY)
        user = {"user": NOBODY, "group": NOBODY}
    data, host, port = work / "data", f"{subnet or free_subnet()}.250", 5432
    settings = f"-p {port} -c listen_addresses={host} -c unix_socket_directories= -c fsync=off -c timezone=UTC"

    def run(*command: str | Path) -> None:
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, cwd=work, env=os.environ | {"HOME": str(work)}, **user)  # type: ignore[call-overload]

    try:
        run(POSTGRES / "initdb", "-D", data, "-U", USER, "-A", "trust", "--no-sync", "-E", "UTF8", "--locale=C.UTF-8")
        run(POSTGRES / "pg_ctl", "-D", data, "-l", work / "log", "-w", "-o", settings, "start")
        server = Server("postgresql", host, port)
        for other in OTHERS:
            server.connect().ask(f"CREATE ROLE {other} LOGIN")
        yield server
    finally:
        if data.exists():
            run(POSTGRES / "pg_ctl", "-D", data, "-m", "immediate", "stop")
        shutil.rmtree(work, ignore_errors=True)
