"""Sessions of `tusk sql` with PostgreSQL 15, each as it would be typed. Tables, errors and listings are compared with psql's, byte by byte."""
import json
import os
import pty
import re
import select
import signal
import subprocess
import sys
import termios
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from sql_servers import POSTGRES, USER, Server, postgres
from waiting import poll, wait_until

pytestmark = pytest.mark.ci

PATIENCE = 60  # seconds, against hangs

TABLES = """
create table goods(id int primary key, name text, price numeric(10,2) default 0.5 not null, sold bool, "E f" jsonb);
insert into goods values (1, 'x', 1.50, true, '{"a": [1, 2]}'), (2, E'two\\nlines\\tq', 2, false, null), (3, '日本語', -22.25, null, '3'),
  (40, E'a\\rb\\x01', 0, null, '"x"');
create table shops(good int references goods(id), size int check (size > 0), code text unique);
create view cheap as select id, name from goods where price < 2;
create schema q1; create table q1."Old Sales"(a int, b int generated always as (a * 2) stored, c int generated always as identity);
create index on goods(name);
"""

# What psql writes for these, tusk sql writes too.
LIKE_PSQL = {
    "tables": "select * from goods; select id from goods where false; select 1 as n, 'a' as t;",
    "records": "\\x\nselect * from goods;\nselect 1 as a_very_long_name_for_a_column, 2 as b; select 'long long long text' as a;",
    "no rows as records": "\\x\nselect * from goods where false;",
    "names and values of several lines": 'select E\'a\\nb\' as "two\nlines", 3, null, \'c\';',
    "accents and pictures": "select 'abc' as t, E'e\\u0301' as accent, '🐘' as picture, 1 as n;",
    "no columns": "select;",
    "rows only": "\\t\nselect * from goods;\n\\x\nselect * from goods;",
    "unaligned": "\\a\nselect * from goods;\n\\pset fieldsep ,\nselect 1, 2;",
    "csv": "\\pset format csv\nselect * from goods; select 1 as \"a,b\", '' as c, null as d;",
    "another null": "\\pset null -\nselect null as a, 1 as b;",
    "tags": "begin; create temp table t(a int); insert into t values (1), (2) returning a; update t set a = 3; rollback;",
    "relations": "\\d\n\\dt\n\\dv\n\\di\n\\dt q*.*\n\\dt *s",
    "schemas": "\\dn",
    "a table": "\\d goods\n\\d shops\n\\d cheap\n\\d q1.\"Old Sales\"",
    "syntax errors": "select 1;\nselec 1;\nselect 2;",
    "errors in the second line": "select\n  日本, 1\nfrom goods;",
    "errors with details": "insert into goods values (1);\ninsert into goods values (null);\nselect 1/0;",
    "hints": "select nam from goods;",
    "notices": "do $$ begin raise notice 'hello'; raise warning 'careful' using hint = 'look'; end $$;\ndrop table if exists nothing;",
    "data in a script": "create temp table t(a int, b text);\ncopy t from stdin;\n1\tone;\n2\t\\N\n\\.\nselect * from t;\ncopy t to stdout;",
    "data with an error": "create temp table t(a int);\ncopy t from stdin;\n1\nx\n\\.\nselect 1;",
    "a function": "create function pg_temp.f() returns int begin atomic select 1; select 2; end;\nselect pg_temp.f();",
    "quotes and comments": "select 'a;b' /* ; /* nested ; */ */, $x$c;d$x$ -- e;\n;",
    "statements in one request": "select 1 \\; select 2;",
    "the statement again": "select 3;\n\\g\nselect 4 \\gx\nselect 5 as a \\g\n",
    "echo": "\\echo a 'b  c' d\n\\qecho e\n\\echo 'it''s'",
}


class Shell:
    def __init__(self, tusk: Path, folder: Path) -> None:
        self.tusk, self.folder, self.errors = str(tusk), folder, ""

    def run(self, *words: str, text: str | bytes = "", code: int = 0, **environment: str) -> str:
        data = text.encode() if isinstance(text, str) else text
        done = subprocess.run([self.tusk, *words], input=data, capture_output=True, timeout=PATIENCE, env={**os.environ, **environment}, check=False)
        self.errors = done.stderr.decode()
        assert done.returncode == code, f"exit code {done.returncode}, not {code}, of {words}: {self.errors}"
        return done.stdout.decode()


@pytest.fixture(scope="module")
def server() -> Iterator[Server]:
    with postgres() as started:
        yield started


@pytest.fixture
def shell(server: Server, programs: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Shell:
    """It has a database of its own, and finds it as users do: the address through the configuration, the rest through psql's variables."""
    (tmp_path / "tusk.toml").write_text(f'[sql]\naddress = "{server.host}:{server.port}"\n')
    for name, value in {"TUSK_CONF": tmp_path / "tusk.toml", "PGUSER": USER, "PGDATABASE": tmp_path.name, "XDG_STATE_HOME": tmp_path / "state"}.items():
        monkeypatch.setenv(name, str(value))
    shell = Shell(programs / "tusk_sql", tmp_path)
    shell.run("-q", "-d", "postgres", "-c", f'create database "{tmp_path.name}"')
    shell.run("-q", "-c", TABLES)
    return shell


@pytest.mark.parametrize("name", LIKE_PSQL)
def test_like_psql(shell: Shell, server: Server, name: str) -> None:
    script = shell.folder / "script.sql"
    script.write_text(LIKE_PSQL[name])
    environment = {**os.environ, "PGHOST": server.host, "PGPORT": str(server.port)}
    theirs = subprocess.run([POSTGRES / "psql", "-X", "-f", str(script)], capture_output=True, text=True, timeout=PATIENCE, env=environment, check=False)
    ours = subprocess.run([shell.tusk, "--continue", "-f", str(script)], capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert ours.stdout == theirs.stdout
    # psql counts the line in which a statement ends, we the one that is wrong.
    place = re.compile(r"^(psql|tusk sql):[^:]*:\d+: (error: )?", re.MULTILINE)
    assert place.sub("", ours.stderr) == place.sub("", theirs.stderr)


def test_json(shell: Shell) -> None:
    rows = json.loads(shell.run("--json", "-c", "select id, name, price, sold, \"E f\", array[1,2] as a, 'NaN'::float as f, 1 as id from goods order by 1"))
    assert rows[0] == {"id": 1, "name": "x", "price": 1.5, "sold": True, "E f": {"a": [1, 2]}, "a": [1, 2], "f": "NaN", "id_2": 1}
    assert shell.run("--json", "-c", "select 12345678901234567890.10 as n") == '[{"n":12345678901234567890.10}]\n'
    assert shell.run("--json", "-c", "create temp table t(a int); select * from t") == "[]\n"


def test_exit_codes(shell: Shell) -> None:
    shell.run("-c", "selec", code=3)
    assert shell.run("-At", "-c", "select 1/0", "-c", "select 2", code=3) == ""
    assert shell.run("-At", "--continue", "-c", "select 1/0", "-c", "select 2", code=3) == "2\n"
    assert shell.run("-At", text="select 1/0; select 2;", code=3) == ""
    shell.run("--nonsense", code=1)
    shell.run("-f", "/nonexistent", code=1)
    shell.run("-p", "1", "-c", "select 1", code=2)
    assert shell.errors.count("\n") == 1
    assert "no SQL gateway answers at" in shell.errors
    shell.run("-d", "nonexistent", "-c", "select 1", code=2)
    shell.run("-c", "select pg_terminate_backend(pg_backend_pid())", code=2)
    shell.run("-o", "/dev/full", "-c", "select 1", code=1)


def test_errors_name_file_and_line(shell: Shell) -> None:
    script = shell.folder / "wrong.sql"
    script.write_text("select 1;\n\nselect\n  x;\n")
    shell.run("-f", str(script), code=3)
    assert shell.errors.splitlines()[0] == f'tusk sql:{script}:4: ERROR:  column "x" does not exist'
    script.write_text("create temp table t(a int);\ncopy t from stdin;\n1\n2\n\\.\nselect 1/0;\n")
    shell.run("-f", str(script), code=3)
    assert shell.errors == f"tusk sql:{script}:6: ERROR:  division by zero\n"


def test_files_of_windows_tools(shell: Shell) -> None:
    text = "select 'ä\r\nb' as a;\r\n"
    expected = shell.run("-At", text="select 'ä\nb' as a;\n")
    for encoding in ("utf-8", "utf-8-sig", "utf-16", "utf-16-be"):
        assert shell.run("-At", "-f", "-", text=text.encode(encoding)) == expected


def test_several_commands(shell: Shell) -> None:
    script = shell.folder / "two.sql"
    script.write_text("select 2")
    assert shell.run("-At", "-c", "select 1", "-f", str(script), "-c", "select 3; select 4") == "1\n2\n3\n4\n"
    shell.run("-c", "create table atomic(a int); select 1/0", code=3)
    shell.run("-c", "select * from atomic", code=3)


def test_copy(shell: Shell) -> None:
    data, copy = shell.folder / "data.csv", shell.folder / "copy.csv"
    data.write_bytes("\ufeff1,ä\r\n2,\"b,c\"\r\n".encode())
    assert shell.run("-c", "create table loaded(a int, b text)", "-c", f"\\copy loaded from '{data}' csv") == "CREATE TABLE\nCOPY 2\n"
    assert shell.run("-c", f"\\copy (select * from loaded order by a) to {copy} with (format csv, header)") == "COPY 2\n"
    assert copy.read_text() == 'a,b\n1,ä\n2,"b,c"\n'
    assert shell.run("-c", f"\\copy loaded to program 'wc -l >{copy}'") == "COPY 2\n"
    assert copy.read_text().strip() == "2"
    shell.run("-c", "\\copy (select 1 from pg_sleep(0.2)) to program 'exit 1'", code=3)
    assert shell.run("-c", "copy loaded from stdin csv", text="3,d\n") == "COPY 1\n"
    assert shell.run("-c", "copy (select a from loaded order by a) to stdout") == "1\n2\n3\n"
    shell.run("-c", "\\copy loaded from /nonexistent", code=3)
    shell.run("-c", f"\\copy loaded from {shell.folder}", code=3)


def test_large_results_take_little_memory(shell: Shell) -> None:
    # The peak of a process begins at the size of its parent, so a small Python starts it.
    measure = """import resource, subprocess, sys
subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL, check=True)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)"""
    for options in (["--csv"], ["--json"], []):
        command = [shell.tusk, *options, "-c", "select i, repeat('x', 100) as t from generate_series(1, 1000000) i"]
        peak = int(subprocess.check_output([sys.executable, "-S", "-c", measure, *command]))
        assert peak <= 60_000, f"{options}: {peak} KiB for a result of 100 MB"


def test_readers_that_leave(shell: Shell) -> None:
    command = f"'{shell.tusk}' --csv -c 'select * from generate_series(1, 1000000)' | head -n 2"
    done = subprocess.run(command, shell=True, capture_output=True, text=True, timeout=PATIENCE, check=True)
    assert (done.stdout, done.stderr) == ("generate_series\n1\n", "")


def test_progress(shell: Shell) -> None:
    # PostgreSQL with the columns that the gateway has.
    shell.run("-q", "-c", "create database with_progress")
    view = "alter view pg_stat_activity rename to plain; create view pg_catalog.pg_stat_activity as select *, 420.0::float8 as progress, 1234 as rows from plain"
    shell.run("-q", "-d", "with_progress", "-c", "set allow_system_table_mods = on; " + view)
    shell.run("-q", "-d", "with_progress", "-c", "create table the_end(n int)")
    waits = "do $$ begin while not exists (select from the_end) loop perform pg_sleep(0.02); end loop; end $$; select 1"
    terminal = Terminal([shell.tusk, "-d", "with_progress", "-c", waits], {"TERM": "xterm"})
    terminal.expect(r"\[=+> +\]  42%  1234 rows  [0-9]+\.[0-9]+ s")
    shell.run("-q", "-d", "with_progress", "-c", "insert into the_end values (1)")
    terminal.expect(r"\(1 row\)")
    assert terminal.wait() == 0


def test_terminal(shell: Shell) -> None:
    terminal = Terminal([shell.tusk], {"PAGER": "cat", "TERM": "xterm"})
    terminal.expect("=> ")
    terminal.type("select 1 +\n", "-> ")
    terminal.type("41 as answer;\n", r"\b42\b[^$]*\(1 row\)[^$]*Time: .* ms[^$]*=> ")
    terminal.type("select 'a\n", "'> ")
    terminal.type("\x03", "=> ")
    terminal.type("select count(*) from goods g where g.pri\t> 1;\n", r"\b2\b[^$]*\(1 row\)[^$]*=> ")
    terminal.type("select * from goo\tlimit 0;\n", r"\(0 rows\)[^$]*=> ")
    terminal.type("select g.na\x1b[D\x1b[D\x1b[D\x1b[D\x03", "=> ")
    terminal.type("select pg_sleep(60);\n")
    sleeping = "select count(*) from pg_stat_activity where wait_event = 'PgSleep'"
    wait_until(lambda: shell.run("-At", "-c", sleeping) != "0\n", "the statement reaches the server", PATIENCE)
    terminal.type("\x03", "canceling statement[^$]*=> ")
    terminal.type("begin; select 1/0;\n", r"division by zero[^$]*=!> ")
    terminal.type("rollback;\n", "=> ")
    terminal.type("create user mapping for public server none options (password 'unsaid');\n", "does not exist[^$]*=> ")
    terminal.type("select pg_terminate_backend(pg_backend_pid());\n", "connected again[^$]*=> ")
    terminal.type("\x04")
    assert terminal.wait() == 0

    history = (Path(os.environ["XDG_STATE_HOME"]) / "tusk/sql_history").read_text()
    assert ("answer" in history, "unsaid" in history) == (True, False)

    # The next shell has the history.
    terminal = Terminal([shell.tusk], {"TERM": "xterm"})
    terminal.expect("=> ")
    terminal.type("\x12answer", "answer")
    terminal.type("\n", r"\b42\b[^$]*=> ")
    terminal.type("\\q\n")
    assert terminal.wait() == 0


class Terminal:
    """A program that believes to have a person before it."""

    def __init__(self, command: list[str], environment: dict[str, str]) -> None:
        self.pid, self.fd = pty.fork()
        if self.pid == 0:
            os.execvpe(command[0], command, {**os.environ, **environment})
        self.text = ""

    def type(self, keys: str, answer: str = "") -> None:
        self.text = ""
        os.write(self.fd, keys.encode())
        if answer:
            self.expect(answer)

    def expect(self, pattern: str) -> None:
        deadline = time.monotonic() + PATIENCE
        while not re.search(pattern, self.text):
            if not select.select([self.fd], [], [], max(0, deadline - time.monotonic()))[0]:
                os.kill(self.pid, signal.SIGKILL)
                pytest.fail(f"no {pattern!r} in {PATIENCE} s, but {self.text!r}")
            self.text += re.sub(r"\x1b\[[0-9;?]*[A-Za-z]", "", os.read(self.fd, 65536).decode(errors="replace"))

        # The editor shows its prompt a moment before it has the terminal for itself.
        if pattern.endswith("> "):
            poll(lambda: not termios.tcgetattr(self.fd)[3] & termios.ICANON, deadline - time.monotonic(), interval=0.001)

    def wait(self) -> int:
        while True:
            try:
                if not os.read(self.fd, 65536):
                    break
            except OSError:  # its end, on Linux
                break
        return os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])
