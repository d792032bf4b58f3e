"""Compares the privileges of the SQL gateway with those of PostgreSQL 15; see tests/system/sql/privileges.

Each round has a schema of its own, and default privileges for all schemas carry over to the next round. The generator stays clear of the
differences that docs/sql/privileges.md lists, and asks PostgreSQL for the state that it needs to do so.
"""
import argparse
import random
import sys
from collections import Counter
from collections.abc import Iterator

import psycopg
from server_options import add_settings_option, gateway
from sql_servers import OTHERS, USER, Server, postgres

USERS = (*OTHERS, "eve")
STATEMENTS_PER_ROUND = 150
DENIED = "42501"
NOTHING_GRANTED = ("01006", "01007")  # PostgreSQL only warns a grantee who tries to grant or revoke.
PRIVILEGES = {
    "table": ("SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE", "REFERENCES", "TRIGGER"),
    "sequence": ("SELECT", "UPDATE", "USAGE"),
    "schema": ("USAGE", "CREATE"),
}
ON_ROWS = (
    "SELECT * FROM {t}", "SELECT a FROM {t}", "SELECT count(*) FROM {t}", "SELECT a FROM {t} WHERE b > 0", "COPY {t} TO STDOUT",
    "INSERT INTO {t} VALUES ({n}, 1)", "INSERT INTO {t} VALUES ({n}, 1) RETURNING a", "INSERT INTO {t} VALUES ({n}, 1) RETURNING *",
    "INSERT INTO {t} VALUES ({n}, 1) RETURNING 7", "INSERT INTO {t} SELECT {n}, max(b) FROM {base}", "COPY {t} FROM STDIN",
    "INSERT INTO {t} VALUES (0, 1) ON CONFLICT DO NOTHING", "INSERT INTO {t} VALUES (0, 1) ON CONFLICT (a) DO NOTHING",
    "INSERT INTO {t} VALUES (0, 1) ON CONFLICT (a) DO UPDATE SET b = 3",
    "INSERT INTO {t} VALUES (0, 1) ON CONFLICT (a) DO UPDATE SET b = excluded.b",
    "UPDATE {t} SET b = 2 * 3", "UPDATE {t} SET b = b + 1", "UPDATE {t} SET b = 4 WHERE a = 0", "UPDATE {t} SET b = DEFAULT, a = a",
    "UPDATE {t} AS x SET b = 5 RETURNING x::text IS NULL", "UPDATE {t} SET b = (SELECT max(b) FROM (VALUES (8)) AS v(b))",
    "DELETE FROM {t}", "DELETE FROM {t} WHERE a > 0", "DELETE FROM {t} WHERE b > 5", "DELETE FROM {t} RETURNING b", "TRUNCATE {t}",
    "WITH gone AS (DELETE FROM {t} WHERE a > 0 RETURNING a) SELECT count(*) FROM gone",
    "MERGE INTO {t} AS x USING (VALUES (0)) AS v(k) ON x.a = v.k WHEN MATCHED THEN UPDATE SET b = 9",
    "MERGE INTO {t} AS x USING (VALUES ({n})) AS v(k) ON x.a = v.k WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (k, 1)",
    "CREATE TEMP TABLE like_{n} (LIKE {t})",
)
FOR_OWNERS = (
    "ALTER TABLE {t} ALTER b SET DEFAULT 2", "ALTER TABLE {t} ADD CHECK (a >= 0)", "COMMENT ON TABLE {t} IS 'x'", "COMMENT ON COLUMN {t}.a IS 'x'",
    "ALTER TABLE {t} RENAME TO other; ALTER TABLE {s}.other RENAME TO {name}", "ALTER TABLE {t} OWNER TO {user}",
)
ON_OTHERS = (
    "SELECT * FROM {s}.v", "SELECT * FROM {s}.v", "COMMENT ON VIEW {s}.v IS 'x'", "CREATE OR REPLACE VIEW {s}.v AS SELECT b FROM {base}",
    "SELECT nextval('{s}.q')", "SELECT setval('{s}.q', {n})", "SELECT last_value FROM {s}.q", "ALTER SEQUENCE {s}.q MAXVALUE {n}000000",
    "COMMENT ON SCHEMA {s} IS 'x'", "BEGIN; DROP VIEW {s}.v; ROLLBACK", "BEGIN; DROP SEQUENCE {s}.q; ROLLBACK",
    "BEGIN; DROP SCHEMA {s} CASCADE; ROLLBACK",
)
Outcome = tuple[str, list[tuple[str | None, ...]]]


class Sessions:
    """A connection of each user to one server."""

    def __init__(self, server: Server) -> None:
        self.clients = {user: server.connect(user) for user in (USER, *USERS)}
        self.warned, self.message = False, ""
        for client in self.clients.values():
            client.connection.add_notice_handler(self.note)

    def note(self, notice: psycopg.errors.Diagnostic) -> None:
        self.warned |= notice.sqlstate in NOTHING_GRANTED

    def run(self, user: str, sql: str, data: str = "") -> Outcome:
        self.warned = False
        answer = self.clients[user].ask(sql, data)
        self.message = answer.message
        if answer.sqlstate and sql.startswith("BEGIN"):
            self.clients[user].ask("ROLLBACK")
        return DENIED if self.warned else answer.sqlstate, sorted(answer.rows, key=str)


class Mismatch(Exception):
    pass


class Round:
    def __init__(self, tusk: Sessions, peer: Sessions, schema: str, chance: random.Random, counts: Counter[str]) -> None:
        self.tusk, self.peer, self.schema, self.chance, self.counts = tusk, peer, schema, chance, counts
        self.owner = chance.choice(USERS)
        self.tables = {"base": self.owner}
        self.history: list[str] = []

    def compare(self, user: str, sql: str) -> bool:
        """Returns whether the statement has succeeded."""
        self.history.append(f"{user}: {sql}")
        data = f"{len(self.history)}\t1\n"
        found, expected = self.tusk.run(user, sql, data), self.peer.run(user, sql, data)
        if found != expected:
            only = [[row for row in one[1] if row not in other[1]] for one, other in ((found, expected), (expected, found))]
            raise Mismatch(f"Tusk: {found[0]} {self.tusk.message} {only[0]}\nPostgreSQL: {expected[0]} {self.peer.message} {only[1]}")
        self.counts["refused" if expected[0] else "allowed"] += 1
        return not expected[0]

    def may(self, user: str, privilege: str) -> bool:
        return self.peer.run(USER, f"SELECT has_schema_privilege('{user}', '{self.schema}', '{privilege}')")[1] == [("t",)]

    def anybody(self) -> str:
        return self.chance.choice((*USERS, *USERS, *USERS, USER))

    def fill(self, template: str, table: str = "base") -> str:
        s = self.schema
        return template.format(s=s, t=f"{s}.{table}", name=table, base=f"{s}.base", n=len(self.history) + 1, user=self.tables[table])

    def reachable_tables(self) -> list[str]:
        """Privileges on columns are served with the owner's rights, so a table is left alone while its owner lacks USAGE."""
        return [table for table, owner in self.tables.items() if self.may(owner, "USAGE")]

    def objects(self) -> Iterator[tuple[str, str, str]]:
        """Yields the kind, name and owner of each."""
        yield "schema", self.schema, self.owner
        yield "sequence", f"{self.schema}.q", self.owner
        yield "table", f"{self.schema}.v", self.owner
        for table in self.reachable_tables():
            yield from [("table", f"{self.schema}.{table}", self.tables[table])] * 2

    def change_privileges(self) -> None:
        kind, name, owner = self.chance.choice(list(self.objects()))
        some = ", ".join(self.chance.sample(PRIVILEGES[kind], self.chance.randint(1, 2)))
        is_table = kind == "table" and not name.endswith(".v")
        what = self.chance.choice([some] * 5 + ["ALL"] + (["SELECT (a)", "SELECT (a)", f"{some}, SELECT (a)"] if is_table else []))
        grantee = self.chance.choice([user for user in (*USERS, *USERS, "public") if user != owner])
        sql = self.chance.choice(("GRANT {} TO {}", "GRANT {} TO {}", "REVOKE {} FROM {}")).format(f"{what} ON {kind} {name}", grantee)
        self.compare(self.chance.choice((owner, owner, owner, self.anybody())), self.chance.choice([sql] * 9 + [f"BEGIN; {sql}; ROLLBACK"]))
        calls = [f"has_{kind}_privilege('{grantee}', '{name}', '{privilege}')" for privilege in PRIVILEGES[kind]]
        calls += [f"has_{kind}_privilege('{name}', '{privilege}')" for privilege in PRIVILEGES[kind]]
        calls += [f"has_{kind}_privilege('{self.anybody()}', '{name}', '{some} with grant option')"]
        if is_table:
            calls += [f"has_column_privilege('{grantee}', '{name}', {column}, 'select')" for column in ("'a'", "2::smallint")]
            calls += [f"has_any_column_privilege('{name}', 'select')"]
        self.compare(self.anybody(), "SELECT " + ", ".join(calls))

    def change_defaults(self) -> None:
        role = self.chance.choice((self.owner, *USERS))
        user = self.chance.choice((role, role, role, self.anybody()))
        kind = self.chance.choice(("table", "table", "sequence", "schema"))
        what = self.chance.choice([", ".join(self.chance.sample(PRIVILEGES[kind], self.chance.randint(1, 2)))] * 4 + ["ALL", "USAGE"])
        grantee = self.chance.choice([other for other in (*USERS, "public") if other != role])
        action = self.chance.choice(("GRANT {} TO {}", "REVOKE {} FROM {}")).format(f"{what} ON {kind}s", grantee)
        of_role = "" if user == role and self.chance.random() < 0.5 else f" FOR ROLE {role}"
        in_schema = f" IN SCHEMA {self.schema}" if self.chance.random() < 0.6 and self.may(user, "USAGE") else ""
        sql = f"ALTER DEFAULT PRIVILEGES{of_role}{in_schema} {action}"
        name = f"{self.schema}_probe" if kind == "schema" else f"{self.schema}.probe"
        create = f"CREATE VIEW {name} AS SELECT 1" if kind == "table" else f"CREATE {kind} {name}"
        calls = ", ".join(f"has_{kind}_privilege('{other}', '{name}', '{privilege}')" for other in (*USERS, "public") for privilege in PRIVILEGES[kind])
        self.compare(user, self.chance.choice([sql] * 5 + [f"BEGIN; {sql}; ROLLBACK"]))
        if (kind == "schema" or self.may(role, "USAGE")) and self.compare(role, create):
            self.compare(USER, f"SELECT {calls}")
            self.compare(USER, create.replace("CREATE", "DROP").removesuffix(" AS SELECT 1"))
        self.compare(self.anybody(), "SELECT pg_get_userbyid(defaclrole), defaclnamespace = 0, defaclobjtype, unnest(defaclacl)::text FROM pg_default_acl "
                                     "WHERE defaclobjtype <> 'n'")

    def create_table(self, user: str, table: str) -> None:
        name = f"{self.schema}.{table}"
        if self.compare(user, f"CREATE TABLE {name} (a int PRIMARY KEY, b int); INSERT INTO {name} VALUES (0, 0)"):
            self.tables[table] = user

    def step(self) -> None:
        user, table, roll = self.anybody(), self.chance.choice(self.reachable_tables()), self.chance.random()
        if roll < 0.06:
            self.change_defaults()
        elif roll < 0.3:
            self.change_privileges()
        elif roll < 0.72:
            if self.compare(user, self.fill(self.chance.choice(ON_ROWS), table)):
                # The owner must still read all rows, and a forbidden column is only noticed in a table that has one.
                self.compare(self.tables[table], self.fill("INSERT INTO {t} VALUES (0, 0) ON CONFLICT DO NOTHING; SELECT * FROM {t}", table))
        elif roll < 0.8:
            self.compare(user, self.fill(self.chance.choice(FOR_OWNERS), table))
        elif roll < 0.92:
            self.compare(user, self.fill(self.chance.choice(ON_OTHERS)))
        elif roll < 0.96:
            if len(self.tables) < 3:
                self.create_table(user, f"t{len(self.history)}")
        elif table != "base" and roll < 0.98:
            self.tables[table] = self.chance.choice(USERS)
            self.compare(USER, self.fill("ALTER TABLE {t} OWNER TO {user}", table))
        elif table != "base" and (user != self.tables[table] or self.may(user, "CREATE")) and self.compare(user, self.fill("DROP TABLE {t}", table)):
            del self.tables[table]

    def run(self) -> None:
        s = self.schema
        self.compare(self.owner, f"CREATE SCHEMA {s}")
        self.create_table(self.owner, "base")
        self.compare(self.owner, f"CREATE VIEW {s}.v AS SELECT b FROM {s}.base; CREATE SEQUENCE {s}.q")
        self.compare(self.owner, f"GRANT ALL ON SCHEMA {s} TO " + ", ".join(user for user in USERS if user != self.owner))
        for _ in range(STATEMENTS_PER_ROUND):
            self.step()
        for view, column in (("table_privileges", "with_hierarchy"), ("column_privileges", "column_name")):
            self.compare(USER, f"SELECT grantor, grantee, table_name, privilege_type, is_grantable, {column} "
                               f"FROM information_schema.{view} WHERE table_schema = '{s}'")
        self.compare(USER, f"SELECT relname, has_table_privilege('eve', c.oid, 'update'), has_schema_privilege('eve', n.oid, 'usage') "
                           f"FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname = '{s}' AND relkind IN ('r', 'v')")
        self.compare(USER, "SELECT relname, item::text FROM (SELECT relname, unnest(relacl) AS item FROM pg_class c JOIN pg_namespace n "
                           f"ON n.oid = relnamespace WHERE nspname = '{s}') AS items WHERE split_part(item::text, '=', 1) <> split_part(item::text, '/', 2)")
        self.compare(self.owner, f"DROP SCHEMA {s} CASCADE")


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--rounds", type=int, default=20)
    add_settings_option(parser)
    options = parser.parse_args()
    print(f"seed {options.seed}", flush=True)
    counts: Counter[str] = Counter()
    with gateway(options.default_settings) as ours, postgres() as theirs:
        theirs.connect().ask("CREATE ROLE eve LOGIN; GRANT CREATE ON DATABASE postgres TO PUBLIC")
        tusk, peer = Sessions(ours), Sessions(theirs)
        # In Tusk, PUBLIC may use a new schema.
        assert not peer.run(USER, f"ALTER DEFAULT PRIVILEGES FOR ROLE {', '.join(USERS)} GRANT USAGE ON SCHEMAS TO PUBLIC")[0]
        for number in range(options.rounds):
            one = Round(tusk, peer, f"round{number}", random.Random(f"{options.seed}/{number}"), counts)
            try:
                one.run()
            except Mismatch as mismatch:
                counts["failed"] += 1
                setup = [line for line in one.history[:-1] if any(word in line for word in ("GRANT ", "REVOKE ", "CREATE ", "OWNER ", "DROP "))]
                print(f"FAILED round {number}, after:", *setup, "at:", one.history[-1], mismatch, sep="\n", flush=True)
    print(f"PostgreSQL allowed {counts['allowed']} statements and refused {counts['refused']}")
    print(f"{counts['allowed'] + counts['refused']} passed, {counts['failed']} failed")
    return 1 if counts["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
