"""Random DDL and DML of one session. Each statement is made for the tables that PostgreSQL has at that point."""

import random
from collections import Counter

from outcomes import NOT_SUPPORTED, prepare, require_same, reset_schema
from psycopg import pq
from sql_servers import Answer, Client

TABLES, VIEWS, COLUMNS = ("t", "u", "_w"), ("v",), ("a", "b", "c", "d")
# Each converts to all others. Strings hold digits.
TYPES = ("int", "bigint", "smallint", "numeric(6,2)", "numeric", "float8", "text", "varchar(3)")
STATEMENTS = 20
KEEP_COLUMNS = ("INSERT", "UPDATE", "DELETE", "MERGE", "WITH", "TABLE", "BEGIN", "SAVEPOINT")
LIST_COLUMNS = """SELECT relname, attname, format_type(atttypid, atttypmod), attnotnull, atthasdef FROM pg_class JOIN pg_attribute ON attrelid = oid
    WHERE relnamespace = 'changes'::regnamespace AND relkind IN ('r', 'v') AND attnum > 0 AND NOT attisdropped ORDER BY relname, attnum"""
LIST_KEYS = """SELECT conrelid::regclass, conname, pg_get_constraintdef(oid) FROM pg_constraint
    WHERE connamespace = 'changes'::regnamespace AND contype IN ('p', 'u') ORDER BY oid"""
# These can give a row the key that another row loses in the same statement.
MOVE_KEYS = ("UPDATE", "WITH")
# With its default settings, Tusk accepts duplicate keys and some mixtures of types.
ONLY_IF_STRICT = ("23505", "42804", "42846", "42883")


class ChangeGenerator:
    """Every table has the column id, which is never altered."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.columns: dict[str, list[str]] = {}

    def pick(self, *choices: str) -> str:
        return self.random.choice(choices)

    def table(self) -> str:
        return self.pick(*TABLES, *[name for name in self.columns if name in TABLES] * 20)

    def new_table(self) -> str:
        return self.pick(*TABLES, *[name for name in TABLES if name not in self.columns] * 10)

    def column(self, table: str) -> str:
        return self.pick(*COLUMNS, *[name for name in self.columns.get(table, []) if name != "id"] * 30)

    def number(self) -> int:
        return self.random.randrange(1, 13)

    def literal(self) -> str:
        return self.pick("NULL", *[str(self.number())] * 5, f"'{self.number()}'", f"{self.number()}.0")

    def value(self, table: str) -> str:
        other, own = self.table(), f"{table}.{self.column(table)}::numeric(6,2)::int"
        return self.pick(self.literal(), "DEFAULT", f"{own} + {self.number()}", f"{table}.id * 100", f"coalesce({own}, 0)",
                         f"(SELECT count(*) FROM {other} AS x WHERE x.id < {table}.id)")

    def condition(self, table: str) -> str:
        return self.pick("true", f"{table}.id = {self.number()}", f"{table}.id % 2 = 0", f"{table}.{self.column(table)} IS NULL",
                         f"{table}.{self.column(table)} < '{self.number()}'", f"{table}.id NOT IN (SELECT id + 1 FROM {self.table()})")

    def column_type(self) -> str:
        return self.pick(*TYPES) + self.pick("", "", "", f" DEFAULT {self.number()}", f" NOT NULL DEFAULT {self.number()}")

    def create(self, table: str) -> str:
        options = self.pick("", "", "", ", CHECK (id <> 7)", ", UNIQUE (id, a)")
        return f"CREATE TABLE {table} (id int{self.pick('', ' PRIMARY KEY', ' UNIQUE')}, a {self.column_type()}, b {self.column_type()}{options})"

    def insert(self, table: str) -> str:
        column = self.column(table)
        rows = ", ".join(f"({self.number()}, {self.pick('DEFAULT', self.literal(), self.literal())})" for _ in range(self.random.randint(1, 3)))
        source = self.pick(*[f"VALUES {rows}"] * 3, f"SELECT DISTINCT id + {self.number()}, id FROM {self.table()}")
        conflict = self.pick("", "", " ON CONFLICT DO NOTHING", f" ON CONFLICT (id) DO UPDATE SET {column} = excluded.{column}")
        return f"INSERT INTO {table} (id, {column}) {source}{conflict}"

    def change_rows(self, table: str) -> str:
        other, column, where = self.table(), self.column(table), self.condition(table)
        source = f"(SELECT DISTINCT id + 1 AS id FROM {other}) AS s"
        returning = self.pick("", f" RETURNING {table}.*", f" RETURNING {table}.id, (SELECT count(*) FROM {table})")
        return self.pick(
            *[self.insert(table) + returning] * 4,
            *[f"UPDATE {table} SET {column} = {self.value(table)} WHERE {where}{returning}"] * 3,
            f"UPDATE {table} SET id = {self.number()} WHERE id = {self.number()}{returning}",
            f"UPDATE {table} SET {column} = s.id FROM {source} WHERE s.id = {table}.id{returning}",
            f"DELETE FROM {table} WHERE {where}{returning}",
            f"DELETE FROM {table} USING {source} WHERE s.id = {table}.id + 3",
            f"WITH gone AS (DELETE FROM {table} WHERE {where} RETURNING id) INSERT INTO {other} (id) SELECT id + {self.random.randrange(20, 300)} FROM gone",
            f"MERGE INTO {table} USING {source} ON s.id = {table}.id WHEN MATCHED AND s.id % 3 = 0 THEN DELETE "
            f"WHEN MATCHED THEN UPDATE SET {column} = {self.literal()} WHEN NOT MATCHED THEN INSERT (id) VALUES (s.id)")

    def alteration(self, table: str) -> str:
        column, new_type = self.column(table), self.pick(*TYPES)
        return self.pick(
            *[f"ADD COLUMN {self.pick('', 'IF NOT EXISTS ')}{self.pick(*COLUMNS)} {self.column_type()}"] * 3,
            f"DROP COLUMN {column}{self.pick('', ' CASCADE')}", f"RENAME {column} TO {self.pick(*COLUMNS)}",
            f"ALTER {column} TYPE {new_type}", f"ALTER {column} TYPE {new_type} USING {column}::numeric(6,2)::int + id",
            f"ALTER {column} SET DEFAULT {self.number()}", f"ALTER {column} DROP DEFAULT", f"ALTER {column} {self.pick('SET', 'DROP')} NOT NULL",
            f"ADD CONSTRAINT k CHECK ({column}::float8 <> {self.number()})", "DROP CONSTRAINT IF EXISTS k", "ADD UNIQUE (id)")

    def change_tables(self, table: str) -> str:
        return self.pick(
            *[f"ALTER TABLE {table} {self.alteration(table)}"] * 9, *[f"ALTER TABLE {table} RENAME TO {self.new_table()}"] * 2,
            self.create(self.new_table()), f"CREATE TABLE {self.new_table()} AS SELECT * FROM {table} WHERE {self.condition(table)}",
            f"CREATE TABLE {self.new_table()} (LIKE {table}{self.pick('', ' INCLUDING ALL')})", f"TRUNCATE {table}",
            f"DROP TABLE {table}{self.pick('', ' CASCADE')}", f"CREATE VIEW v AS SELECT {self.pick('*', self.column(table))} FROM {table}",
            "DROP VIEW IF EXISTS v")

    def statement(self, status: int) -> str:
        if status == pq.TransactionStatus.INERROR:
            return self.pick(*["ROLLBACK TO s"] * 6, "COMMIT")
        control = "BEGIN; SAVEPOINT s" if status == pq.TransactionStatus.IDLE else self.pick(*["SAVEPOINT s"] * 4, "COMMIT", "COMMIT", "ROLLBACK TO s", "ROLLBACK")
        table = self.table()
        return self.pick(*[self.change_rows(table)] * 4, *[self.change_tables(table)] * 4, control, control, f"TABLE {self.pick(table, table, 'v')}")


def ask_and_check_keys_afterwards(postgres: Client, sql: str) -> Answer:
    """PostgreSQL checks keys after each row, so its answer depends on the order of the rows. The SQL standard and Tusk check the statement's result."""
    keys = postgres.ask(LIST_KEYS).rows
    for table, name, _ in keys:
        prepare(postgres, f"ALTER TABLE {table} DROP CONSTRAINT {name}")
    answer = postgres.ask(sql)
    if not answer.sqlstate:
        for table, name, definition in keys:
            prepare(postgres, f"ALTER TABLE {table} ADD CONSTRAINT {name} {definition}")
    return answer


def needs_strict_settings(postgres: Client, sql: str) -> bool:
    """Tries the statement on PostgreSQL, and takes it back."""
    if sql.startswith(("BEGIN", "SAVEPOINT", "COMMIT", "ROLLBACK")):
        return False
    is_idle = postgres.wire.transaction_status == pq.TransactionStatus.IDLE
    prepare(postgres, "BEGIN" if is_idle else "SAVEPOINT trial")
    answer = postgres.ask(sql)
    prepare(postgres, "ROLLBACK" if is_idle else "ROLLBACK TO trial; RELEASE trial")
    return answer.sqlstate in ONLY_IF_STRICT


def run_sequence(seed: int, tusk: Client, postgres: Client, log: list[str], notes: Counter[str], default_settings: bool) -> None:
    def compare(sql: str) -> None:
        if default_settings and needs_strict_settings(postgres, sql):
            notes["left out, because only strict settings refuse it"] += 1
            return
        log.append(sql)
        ours = tusk.ask(sql)
        if ours.sqlstate == NOT_SUPPORTED:
            notes[f"refused: {ours.message}"] += 1
            postgres.ask("SELECT 1 / 0")  # This aborts its transaction, too.
        elif not ours.sqlstate and sql.startswith(MOVE_KEYS):
            require_same(sql, ours, ask_and_check_keys_afterwards(postgres, sql))
        else:
            require_same(sql, ours, postgres.ask(sql))

    generator = ChangeGenerator(seed)
    for client in (tusk, postgres):
        reset_schema(client, "changes")
    for table in TABLES[:2]:
        compare(f"{generator.create(table)}; INSERT INTO {table} (id, a) SELECT n, n * 2 FROM generate_series(1, 4) AS n")
    for _ in range(STATEMENTS):
        if not log[-1].startswith(KEEP_COLUMNS):
            generator.columns = {}
            for relation, column, *_ in postgres.ask(LIST_COLUMNS).rows:
                generator.columns.setdefault(str(relation), []).append(str(column))
        compare(generator.statement(postgres.wire.transaction_status))
    for sql in ("COMMIT", *(f"TABLE {name}" for name in TABLES + VIEWS), LIST_COLUMNS):
        compare(sql)
