"""The histories of histories.py on PostgreSQL."""
import psycopg
import pytest
from captures import LARGE, CaptureCase
from source_histories import FIRST_ROWS, Histories, History

ZONES = ["UTC", "America/St_Johns", "Asia/Kathmandu", "Europe/Berlin"]
# Each type, with an expression of the number {0}.
TYPES = {"integer": "{0}", "character varying(9)": "'v' || {0}", "text": "{0} || " + LARGE, "numeric(9,2)": "{0} / 4.0", "integer[]": "ARRAY[{0}]",
         "timestamp with time zone": "timestamp '2026-01-01 02:30' + interval '{0} days'", "mood": "(enum_range(NULL::mood))[1 + {0} % 4]"}


class PostgresHistory(History):
    KINDS, TYPES, MISFIT = ("keyed", "keyed", "keyless", "partitioned"), TYPES, "'NaN'"

    def create(self):
        t = self.table
        rest = {"keyed": "", "keyless": f"; ALTER TABLE {t} REPLICA IDENTITY FULL", "partitioned": f" PARTITION BY LIST (id); CREATE TABLE {t}_rest PARTITION OF {t} DEFAULT"}
        return f"""CREATE TABLE {t} (id int {'' if self.kind == 'keyless' else 'PRIMARY KEY'}, s int, a text, b {self.chance.choice(list(TYPES))}, bad numeric(9,2))
            {rest[self.kind]}; INSERT INTO {t} SELECT generate_series(1, {FIRST_ROWS}), 0"""

    def swap(self, one, other):
        return "; ".join(f"ALTER TABLE {self.table} RENAME {old} TO {new}" for old, new in ((one, "x"), (other, one), ("x", other)))

    def writes(self, n):
        return []

    def everyday_changes(self, n, column, kind, add, insert):
        t = self.table
        return [f"VACUUM FULL {t}", f"CREATE TABLE {t}_{n} PARTITION OF {t} FOR VALUES IN ({n}); {insert}", f"ALTER TYPE mood ADD VALUE '{t}_{n}' BEFORE 'ok'", f"{insert}; {add}"]

    def rewrites(self, n, column, kind, value, insert):
        t = self.table
        return [f"ALTER TABLE {t} ALTER {column} TYPE {kind} USING {value}", f"TRUNCATE {t}_rest",
                f"{self.chance.choice(['', f'TRUNCATE {t};'])} ALTER TABLE {t} SET UNLOGGED; {insert}; ALTER TABLE {t} SET LOGGED",
                f"CREATE TABLE {t}_{n} PARTITION OF {t} FOR VALUES IN ({n}); {insert}; DROP TABLE {t}_{n}",
                f"CREATE TABLE {t}_{n} (LIKE {t}); INSERT INTO {t}_{n} (id, {self.stamp}) VALUES ({n}, {n}); ALTER TABLE {t} ATTACH PARTITION {t}_{n} FOR VALUES IN ({n})"]


@pytest.mark.ci
class OnPostgres(Histories, CaptureCase):
    history_class = PostgresHistory

    def start(self, group):
        self.source("; ".join(["CREATE TYPE mood AS ENUM ('sad', 'ok')", *(history.create() for history in group)]))
        self.addCleanup(self.source, f"DROP SCHEMA {self.name} CASCADE")
        self.subscribe(", history", f"FOR TABLES IN SCHEMA {self.name} WITH (publish_via_partition_root)")

    def attempt(self, statement, chance):
        self.source(f"SET TIME ZONE '{chance.choice(ZONES)}'")
        try:
            self.source(statement)
        except (psycopg.ProgrammingError, psycopg.NotSupportedError, psycopg.IntegrityError):
            return False
        finally:
            self.source("SET TIME ZONE 'UTC'")
        return True

    def source_rows(self, query):
        return [tuple("NULL" if value is None else value.decode().removesuffix("+00") for value in row) for row in self.text_rows(self.source, query)[1]]

    def columns(self, table):
        return self.source(f"SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = '{table}'::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum")

    def restart_source(self):
        self.source.close()
        self.server.crash()
        self.server.start()
        self.source(f"SET search_path = {self.name}")
