"""A PostgreSQL server of the test's own, in a temporary directory."""
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Self

from conda_packages import install

NOBODY = 65534
PASSWORD = "s3cret-word"
# The directory with the programs of another version than Debian's. Everybody must be able to read it.
OTHER_PROGRAMS = os.environ.get("TUSK_TEST_POSTGRES_BIN")
# Or a version that conda-forge has, such as 18.
OTHER_VERSION = os.environ.get("TUSK_TEST_POSTGRES")


class PostgresServer:
    """`connection` and `url` are for the user `writer`, who has a password, may replicate, and may create tables in the schema `public`."""

    def __init__(self, host: str) -> None:
        programs = [Path(OTHER_PROGRAMS) / "initdb"] if OTHER_PROGRAMS else sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
        assert programs, "there is no PostgreSQL server; cluster/setup --sql installs it"
        self.host, self.programs = host, programs[-1].parent
        self.connection = f"host={host} dbname=postgres user=writer password={PASSWORD}"
        self.url = f"jdbc:postgresql://{host}/postgres"
        self.root = Path(tempfile.mkdtemp(prefix="tusk-postgres-"))

    def __enter__(self) -> Self:
        if OTHER_VERSION:
            self.programs = install("postgresql", OTHER_VERSION, Path(tempfile.gettempdir()) / f"tusk-packages-{os.geteuid()}") / "bin"
        if os.geteuid() == 0:
            os.chown(self.root, NOBODY, NOBODY)
        self.run("initdb", "-U", "admin", "--no-sync", "-E", "UTF8", "--locale=C.UTF-8", "-A", "trust")
        (self.root / "data/pg_hba.conf").write_text("host all admin 127.0.0.0/8 trust\nhost all all 127.0.0.0/8 scram-sha-256\n")
        self.start()
        self.query(f"CREATE ROLE writer LOGIN REPLICATION PASSWORD '{PASSWORD}'; GRANT CREATE ON SCHEMA public TO writer")
        return self

    def __exit__(self, *_: object) -> None:
        try:
            if (self.root / "data/postmaster.pid").exists():
                self.crash()
        finally:
            shutil.rmtree(self.root)

    def run(self, program: str, *words: str) -> None:
        # PostgreSQL refuses to run as root.
        user = NOBODY if os.geteuid() == 0 else None
        subprocess.run([self.programs / program, "-D", self.root / "data", *words], check=True, stdout=subprocess.DEVNULL, cwd=self.root,
                       user=user, group=user, timeout=120)

    def start(self) -> None:
        # A crash loses what was not yet written with these settings, unless the sink commits synchronously all the same.
        settings = f"-c listen_addresses={self.host} -c unix_socket_directories= -c fsync=off -c synchronous_commit=off -c timezone=Asia/Tokyo"
        settings += " -c wal_level=logical -c max_replication_slots=40 -c max_wal_senders=40"
        self.run("pg_ctl", "-l", str(self.root / "log"), "-w", "-o", settings, "start")

    def crash(self) -> None:
        self.run("pg_ctl", "-m", "immediate", "stop")

    def query(self, sql: str) -> list[str]:
        done = subprocess.run([self.programs / "psql", "-XqAt", "-h", self.host, "-U", "admin", "-d", "postgres", "-c", sql],
                              capture_output=True, encoding="utf-8", timeout=120, check=False,
                              env={"PGOPTIONS": "-c synchronous_commit=on", "PGCLIENTENCODING": "UTF8"})
        assert done.returncode == 0, f"{sql}: {done.stderr}"
        return done.stdout.splitlines()
