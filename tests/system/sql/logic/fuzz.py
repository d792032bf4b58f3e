"""Statements that sqlsmith makes up, and whether the gateway survives them; see ../fuzz."""
import argparse
import collections
import os
import random
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from outcomes import exceeds_ceiling
from server_options import add_settings_option, gateway
from sql_servers import USER, Client, Server

TABLES = (
    "create table people (id int, name text, born date, height numeric(5,2), alive bool)",
    "insert into people select i, 'n' || i, date '2000-01-01' + i, i / 3.0, i % 2 = 0 from generate_series(1, 50) i",
    "create table visits (person int, at timestamp, cost float8, note varchar(20))",
    "insert into visits select i % 50, timestamp '2026-01-01' + i * interval '1 hour', i * 1.5, null from generate_series(1, 200) i",
    "create view tall as select id, name from people where height > 5",
)
INTERNAL, CRASHED = "XX000", "57P02"
MOST_REFUSED_PERCENT = 50


def make(server: Server, seed: int, count: int) -> list[str]:
    target = f"host={server.host} port={server.port} dbname=postgres user={USER}"
    options = [f"--target={target}", f"--seed={seed}", f"--max-queries={count}", "--exclude-catalog", "--dry-run"]
    made = subprocess.run([os.environ["SQLSMITH"], *options], check=True, capture_output=True, text=True, timeout=600)
    return [statement.strip() for statement in made.stdout.split(";\n") if statement.strip()]


def run(server: Server, statements: list[str]) -> tuple[collections.Counter[str], list[str]]:
    """How often each SQLSTATE came, and what must not be."""
    codes: collections.Counter[str] = collections.Counter()
    failures = []
    client: Client | None = None
    for statement in statements:
        if client is None or client.lost():
            client = server.connect()
            client.ask("set statement_timeout = '5s'")
        client.ask("begin")
        answer = client.ask(statement)
        codes[answer.sqlstate] += 1
        if answer.sqlstate in (INTERNAL, CRASHED) or client.lost():
            failures.append(f"FAILED: {answer.sqlstate} {answer.message[:300]}\n{statement}")
        else:
            client.ask("rollback")
    return codes, failures


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 31))
    parser.add_argument("--statements", type=int, default=2000)
    add_settings_option(parser)
    options = parser.parse_args()
    print(f"seed {options.seed}", flush=True)
    with gateway(options.default_settings) as server:
        client = server.connect()
        for sql in TABLES:
            if (answer := client.ask(sql)).sqlstate:
                raise SystemExit(f"{sql}: {answer.sqlstate} {answer.message}")
        statements = make(server, options.seed, options.statements)
        begun = time.monotonic()
        with ThreadPoolExecutor(3) as pool:
            parts = list(pool.map(lambda part: run(server, statements[part::3]), range(3)))
    codes = sum((part[0] for part in parts), collections.Counter())
    failures = [failure for part in parts for failure in part[1]]
    print("\n\n".join(failures))
    print(f"{len(statements)} statements in {time.monotonic() - begun:.0f} s, {codes['']} of them with rows; errors: " + ", ".join(f"{code} {count}" for code, count in codes.most_common(9) if code))
    failed = len(failures) + exceeds_ceiling("refused statements", len(statements) - codes[""], len(statements), MOST_REFUSED_PERCENT)
    print(f"{len(statements) - len(failures)} passed, {failed} failed")
    return 1 if failed or not codes[""] else 0


sys.exit(main())
