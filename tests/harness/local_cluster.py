"""A local cluster of real processes for tests in Python.

TUSK_TEST_BIN names the directory of the programs (default: build/release/bin).
tests/pytest and tests/harness/python make this directory importable.
"""
from __future__ import annotations

import atexit
import json
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import urllib.request
from collections.abc import Mapping
from pathlib import Path
from typing import Any, ClassVar, Self

from clean_environment import IS_CLEAN, clean_environment
from free_subnet import free_subnet
from waiting import wait_until

clean_environment()

ROOT = Path(__file__).resolve().parents[2]
BIN = Path(os.environ.get("TUSK_TEST_BIN") or ROOT / "build/release/bin").resolve()
LOG_LINES_SHOWN = 10
# Tusk's other variables are not passed on. check_sanitizers sets the first, so that tasks in a sandbox can write their reports.
# The second keeps a client that imports the harness from removing the cluster's settings.
INHERITED = ("TUSK_ISOLATION_WRITE_PATHS", IS_CLEAN)


class CommandFailed(AssertionError):
    """A command has ended with an exit code other than the expected one."""


def set_flags(settings: Mapping[str, str]) -> list[str]:
    return [word for name, value in settings.items() for word in ("--set", f"{name}={value}")]


def is_active(url: str) -> bool:
    """Whether the NameNode or JobTracker with these pages leads its group."""
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{url}/isActive", timeout=0.5):
            return True
    except OSError:
        return False


def seeded_random(name: str) -> random.Random:
    """Prints its seed, and takes it back from TUSK_TEST_SEED."""
    seed = int(os.environ.get("TUSK_TEST_SEED") or random.SystemRandom().randrange(2**32))
    print(f"{name}: seed {seed}", flush=True)
    return random.Random(seed)


class LocalCluster:
    """`with LocalCluster("--secure") as cluster:` runs `tusk cluster start` with these flags, and at the end stops the cluster and removes its files.

    `directory` is the cluster's own directory, and `scratch` is an empty one for the test, in which commands run. `env` is added to the environment
    of every command. If the block raises an exception, the daemons' logs are printed. With `keep` set, the files are not removed.
    """

    # The clusters of this process that have not been closed.
    unclosed: ClassVar[list[LocalCluster]] = []

    def __init__(self, *flags: str, nodes: int = 3, masters: int = 1, subnet: str = "", binaries: Path = BIN) -> None:
        flags += ("--masters", str(masters)) if masters > 1 else ()
        self.flags, self.nodes, self.subnet, self.binaries = flags, nodes, subnet or free_subnet(), binaries.resolve()
        self.root = Path(tempfile.mkdtemp(prefix="tusk-test-"))
        self.directory, self.scratch = self.root / "cluster", self.root / "scratch"
        self.scratch.mkdir()
        self.env: dict[str, str] = {}
        self.keep = False
        self.unclosed.append(self)
        # The daemons would outlive this process, so they are also stopped if it is interrupted or terminated.
        atexit.register(self.close)
        if threading.current_thread() is threading.main_thread():
            signal.signal(signal.SIGTERM, signal.default_int_handler)

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self.__exit__(*sys.exc_info())
            raise
        return self

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> None:
        try:
            if isinstance(error, Exception):
                self.print_logs()
        finally:
            self.close()

    def start(self) -> None:
        self.tusk("cluster", "start", "--nodes", str(self.nodes), "--dir", self.directory, "--subnet", self.subnet, *self.flags)

    def stop(self) -> None:
        """Unlike `close`, this fails if the cluster does not stop."""
        self.tusk("cluster", "stop")

    def close(self) -> None:
        if self.directory.exists():
            self.run("tusk", "cluster", "stop")
        atexit.unregister(self.close)
        if self in self.unclosed:
            self.unclosed.remove(self)
        if self.keep:
            print(f"the cluster's folder, with the logs, is kept: {self.root}", flush=True)
        else:
            shutil.rmtree(self.root, ignore_errors=True)

    def kill(self, name: str) -> None:
        """`name` is a node, a process such as `node1/datanode`, or `all`."""
        self.tusk("cluster", "kill", name)

    def restart(self, name: str) -> None:
        """The name `down` stands for all processes that do not run."""
        self.tusk("cluster", "restart", name)

    def pause(self, name: str) -> None:
        self.tusk("cluster", "pause", name)

    def resume(self, name: str) -> None:
        self.tusk("cluster", "resume", name)

    def processes(self) -> dict[str, dict[str, Any]]:
        """What `tusk cluster status` reports for each process, by name. All of them must be running."""
        return {process["name"]: process for process in json.loads(self.tusk("cluster", "status", "--json"))}

    def leader(self, role: str) -> str:
        """Waits until a `namenode` or `jobtracker` is active, and returns its name, such as `namenode2`."""
        masters = [process for process in json.loads(self.run("tusk", "cluster", "status", "--json").stdout) if process["role"] == role]
        return str(wait_until(lambda: next((master["name"] for master in masters if is_active(master["url"])), None), f"an active {role}", interval=0.02))

    def environment(self, user: str | None = None) -> dict[str, str]:
        """The environment of a client. On a secured cluster, `user` gets a token; elsewhere the name is enough."""
        result = {name: value for name, value in os.environ.items() if not name.startswith("TUSK_") or name in INHERITED}
        result |= {"TUSK_CONF": str(self.directory / "tusk.toml"), "PATH": f"{os.environ['PATH']}:{self.binaries}"} | self.env
        if user and "--secure" in self.flags:
            token = self.token_file(user)
            result |= {"TUSK_SECURITY_TOKEN_FILE": str(token), "PGPASSWORD": token.read_text().strip()}
        elif user:
            result["TUSK_DFS_USER"] = user
        return result

    def token_file(self, user: str) -> Path:
        file = self.root / f"{user}.token"
        if not file.exists():
            self.tusk("security", "token", user, "--file", file)
        return file

    def run(self, *command: str | Path, user: str | None = None, stdin: str = "", env: Mapping[str, str] | None = None,
            timeout: float | None = 180) -> subprocess.CompletedProcess[str]:
        """Runs any program as a client of the cluster, whatever its exit code. A name that begins with `tusk` is one of Tusk's programs."""
        return subprocess.run([self.program(command[0]), *command[1:]], input=stdin, capture_output=True, encoding="utf-8", errors="surrogateescape",
                              cwd=self.scratch, env=self.environment(user) | dict(env or {}), timeout=timeout, check=False)

    def spawn(self, *command: str | Path, log: Path) -> subprocess.Popen[bytes]:
        """Starts a program in the background and appends its output to `log`. The caller ends it."""
        with log.open("ab") as output:
            return subprocess.Popen([self.program(command[0]), *command[1:]], stdin=subprocess.DEVNULL, stdout=output, stderr=output, cwd=self.scratch,
                                    env=self.environment())

    def program(self, name: str | Path) -> str | Path:
        return self.binaries / name if str(name).startswith("tusk") else name

    def expect(self, *command: str | Path, code: int = 0, **options: Any) -> subprocess.CompletedProcess[str]:
        """Runs a command that must end with this exit code."""
        done = self.run(*command, **options)
        if done.returncode != code:
            raise CommandFailed(f"{' '.join(map(str, command))} ended with code {done.returncode}:\n{done.stdout}{done.stderr}")
        return done

    def output(self, *command: str | Path, **options: Any) -> str:
        """The standard output of a command that must succeed."""
        return self.expect(*command, **options).stdout

    def tusk(self, *words: str | Path, **options: Any) -> str:
        return self.output("tusk", *words, **options)

    def refused(self, *words: str | Path, **options: Any) -> str:
        """All output of a `tusk` command that must fail."""
        done = self.run("tusk", *words, **options)
        if done.returncode == 0:
            raise CommandFailed(f"tusk {' '.join(map(str, words))} should have failed, but printed:\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def psql(self, user: str, *statements: str) -> subprocess.CompletedProcess[str]:
        """Runs the statements in one session and stops at the first error. Rows are unaligned, and errors show their SQLSTATE."""
        host, port = self.sql_address()
        commands = [word for statement in statements for word in ("-c", statement)]
        return self.run("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=verbose", "-h", host, "-p", str(port), "-U", user, "-d", "tusk", *commands,
                        user=user)

    def sql(self, user: str, *statements: str) -> str:
        """The rows of statements that must succeed."""
        done = self.psql(user, *statements)
        if done.returncode != 0:
            raise CommandFailed(f"{statements} as {user} failed:\n{done.stderr}")
        return done.stdout.rstrip("\n")

    def csv_rows(self, statement: str) -> list[str]:
        """Runs a statement that must succeed with `tusk sql`, as the user who started the cluster, and returns its rows without the header."""
        return self.tusk("sql", "--csv", "-c", statement).splitlines()[1:]

    def sql_address(self) -> tuple[str, int]:
        [address] = json.loads(self.tusk("config", "--json", "sql.address"))
        # The default is the address of this machine's own PostgreSQL.
        if address["origin"] == "default":
            raise CommandFailed("the cluster has no SQL gateway; build sql_programs")
        host, port = address["value"].rsplit(":", 1)
        return host, int(port)

    def setting(self, name: str) -> str:
        return next(str(one["value"]) for one in json.loads(self.tusk("config", "--json", name)) if one["name"] == name)

    def log(self, process: str) -> str:
        """The whole log of a process, by the name of its file in the cluster's `logs` directory, such as `namenode`."""
        return (self.directory / "logs" / f"{process}.log").read_text(errors="replace")

    def log_ends(self) -> str:
        """The end of each daemon's log, to explain a failure."""
        ends = []
        for file in sorted((self.directory / "logs").glob("*.log")):
            lines = file.read_text(errors="replace").splitlines()[-LOG_LINES_SHOWN:]
            ends.append("\n  | ".join([f"the end of {file.name}:", *(line[:300] for line in lines)]))
        return "\n".join(ends)

    def print_logs(self) -> None:
        sys.stdout.flush()
        print(self.log_ends(), file=sys.stderr, flush=True)
