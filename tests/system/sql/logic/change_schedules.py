"""Random interleavings of two or three transactions."""

import random

from interleavings import Scenario, Step

# Each table has two data files.
SETUP = ("CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int, n int); INSERT INTO t VALUES (1, 10), (2, 20); INSERT INTO u TABLE t",
         "INSERT INTO t VALUES (3, 30); INSERT INTO u VALUES (3, 30)")
TWO_TABLES = Scenario(SETUP, ("t", "u"))
PRIVILEGES = "SELECT " + ", ".join(f"has_table_privilege('ann', '{table}', '{privilege}')" for table in "tu" for privilege in ("INSERT", "UPDATE"))
TABLES_AND_CATALOG = Scenario((f"{SETUP[0]}; GRANT INSERT ON t, u TO ann", SETUP[1]), ("t", "u", "v0", "v1", "v2"), (PRIVILEGES,))


def random_statement(rng: random.Random, repeats_keys: bool) -> str:
    table, key, number = rng.choice("tu"), rng.randint(1, 5), rng.randint(1, 9)
    new_key = key + 2 if repeats_keys or table == "u" else rng.randrange(10, 1 << 30)
    where = rng.choice([f"id = {key}", f"id = {key}", f"n > {key * 7}"])
    return rng.choice([
        *[f"SELECT id, n FROM {table}", f"UPDATE {table} SET n = n + {number} WHERE {where} RETURNING id, n",
          f"INSERT INTO {table} (id, n) VALUES ({new_key}, {number})"] * 3,
        *[f"DELETE FROM {table} WHERE {where}"] * 2,
        f"INSERT INTO t (id, n) VALUES ({key}, {number}) ON CONFLICT (id) DO {rng.choice(['NOTHING', 'UPDATE SET n = t.n * 2'])}",
        f"INSERT INTO u (id, n) SELECT {key}, sum(n) FROM {table}",
        f"MERGE INTO u USING t ON u.id = t.id WHEN MATCHED THEN UPDATE SET n = t.n + {number} WHEN NOT MATCHED THEN INSERT (id, n) VALUES (t.id, 0)",
        f"TRUNCATE {table}",
        f"ALTER TABLE {table} {rng.choice([f'ADD c{key} int DEFAULT {number}', 'ADD CHECK (n > 5)', 'ALTER n TYPE bigint USING n * 2'])}"])


def random_definition(rng: random.Random, session: int) -> list[str]:
    """PostgreSQL can make a transaction wait between two statements, so these are apart wherever another lock is taken."""
    table, privilege = rng.choice("tu"), rng.choice(["INSERT", "UPDATE"])
    return rng.choice([
        [f"CREATE TABLE new{session} AS SELECT id, n + 100 AS n FROM t",
         f"ALTER TABLE u RENAME TO old{session}; ALTER TABLE new{session} RENAME TO u; DROP TABLE old{session}"],
        [f"CREATE VIEW v{session} AS SELECT id FROM {table}"],
        [f"GRANT {privilege} ON {table} TO ann"], [f"REVOKE {privilege} ON {table} FROM ann"]])


def random_schedule(seed: int, repeats_keys: bool, changes_catalog: bool = False) -> list[Step]:
    """Without `repeats_keys`, no statement violates the primary key."""
    rng = random.Random(seed)
    transactions = []
    for session in range(rng.randint(2, 3)):
        body = [random_statement(rng, repeats_keys) for _ in range(rng.randint(1, 3))]
        if changes_catalog and rng.random() < 0.4:
            place, definition = rng.randrange(len(body)), random_definition(rng, session)
            # PostgreSQL fails the second of two open changes of a table's privileges, which Tusk merges. At the end, one can wait for the other.
            place = len(body) - 1 if definition[0].startswith(("GRANT", "REVOKE")) else place
            body[place:place + 1] = definition
        body[0] = f"BEGIN ISOLATION LEVEL {rng.choice(['READ COMMITTED', 'READ COMMITTED', 'REPEATABLE READ'])}; {body[0]}"
        transactions.append([Step(session, *each) for each in enumerate([*body, rng.choice(["COMMIT"] * 7 + ["ROLLBACK"])])])
    turns = [step.session for steps in transactions for step in steps]
    rng.shuffle(turns)
    return [transactions[session].pop(0) for session in turns]
