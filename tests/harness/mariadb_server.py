"""A MariaDB server of the test's own, in a temporary directory, with a binary log of whole rows.

With TUSK_TEST_MYSQL=1 it is MySQL instead, so that the same tests run against both. The value can also be a version, such as 8.4.
"""
import getpass
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Self

from conda_packages import mysqld
from postgres_server import PASSWORD
from waiting import wait_until

MYSQL = os.environ.get("TUSK_TEST_MYSQL", "")
IS_MYSQL = MYSQL not in ("", "0")


class MariadbServer:
    """`connection` and `url` name the database `shop`. The user `writer` has a password and all privileges."""

    def __init__(self, host: str, *settings: str) -> None:
        self.program = mysqld("9.6.0" if MYSQL == "1" else MYSQL) if IS_MYSQL else Path("/usr/sbin/mariadbd")
        assert self.program.exists(), "there is no MariaDB server; cluster/setup --databases installs it"
        self.host, self.settings = host, settings
        self.url = f"jdbc:mysql://{host}/shop"
        self.connection = f"mysql://writer:{PASSWORD}@{host}/shop"
        self.root = Path(tempfile.mkdtemp(prefix="tusk-mariadb-"))
        # A server that starts deletes the temporary tables in its tmpdir, also those of another server.
        self.options = ["--no-defaults", f"--user={getpass.getuser()}", f"--datadir={self.root}/data", f"--tmpdir={self.root}"]
        self.options += ["--innodb-redo-log-capacity=32M", "--mysqlx=0"] if IS_MYSQL else ["--innodb-log-file-size=32M"]
        self.client = ["mariadb", "--no-defaults", f"--socket={self.root}/socket", "--user=root", "--default-character-set=utf8mb4", "-NBr"]
        self.process: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> Self:
        try:
            install = ([str(self.program), *self.options, "--initialize-insecure"] if IS_MYSQL else
                       ["mariadb-install-db", *self.options, "--skip-test-db", "--auth-root-authentication-method=normal"])
            subprocess.run(install, check=True, capture_output=True, timeout=300)
            self.start()
            self.query(f"CREATE DATABASE shop; CREATE USER writer@'127.%' IDENTIFIED BY '{PASSWORD}'; GRANT ALL ON *.* TO writer@'127.%'", "mysql")
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.crash()
        shutil.rmtree(self.root)

    def start(self) -> None:
        # Commits are written but not synced, so they survive crash().
        settings = [f"--socket={self.root}/socket", f"--bind-address={self.host}", "--skip-name-resolve", "--server-id=1", "--log-bin=log",
                    "--binlog-format=ROW", "--binlog-row-metadata=FULL", "--character-set-server=utf8mb4", "--default-time-zone=+09:00",
                    "--innodb-flush-log-at-trx-commit=2"]
        if IS_MYSQL:
            settings += ["--gtid-mode=ON", "--enforce-gtid-consistency", "--sync-binlog=0", "--local-infile=ON"]
        with (self.root / "log").open("ab") as log:
            self.process = subprocess.Popen([self.program, *self.options, *settings, *self.settings], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        wait_until(self.answers, "MariaDB's start")

    def answers(self) -> bool:
        assert self.process and self.process.poll() is None, (self.root / "log").read_text()
        return subprocess.run([*self.client, "-e", "DO 1"], capture_output=True, check=False).returncode == 0

    def crash(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def query(self, sql: str, database: str = "shop") -> list[str]:
        """Returns a line for each row, with | between its values, and NULL for NULL."""
        done = subprocess.run([*self.client, database], input=sql, capture_output=True, encoding="utf-8", timeout=120, check=False)
        assert done.returncode == 0, f"{sql}: {done.stderr}"
        return done.stdout.replace("\t", "|").splitlines()
