"""Seeded histories of DML and DDL. Each has a table of its own, and a group of them shares a subscription, its pauses and its kills.

A table has the key `id` and a stamp, which every write sets to a new number. The stamp's column is renamed but never dropped, and views read it.
TUSK_TEST_HISTORIES is the number of histories.
"""
import collections
import itertools
import os
import signal
import time

from captures import CaptureCase
from local_cluster import seeded_random
from subscribed import subscription_process
from waiting import poll, wait_until

HISTORIES = int(os.environ.get("TUSK_TEST_HISTORIES", "4"))
GROUP, ROUNDS, STATEMENTS = 25, 2, 7
# No later state has as many rows, so `copied_rows` tells whether there was a second copy.
FIRST_ROWS = 40


class History:
    """A subclass writes statements for one kind of source, which may refuse any of them."""

    def __init__(self, chance, table):
        self.chance, self.table, self.numbers = chance, table, itertools.count(100)
        self.kind, self.is_everyday, self.has_live_view = chance.choice(self.KINDS), chance.random() < 0.5, chance.random() < 0.25
        self.stamp, self.done, self.versions = "s", [], set()
        # For each version that a statement has made, a period in which that happened.
        self.written = {}

    def statement(self, columns):
        """Returns it with the name that the stamp has afterwards."""
        t, n, choose, stamp = self.table, next(self.numbers), self.chance.choice, self.stamp
        column, kind = choose([one for one in columns if one[0] not in ("id", "p", "bad", stamp)])
        value = self.TYPES[kind].format(n)
        insert = f"INSERT INTO {t} (id, {stamp}, {column}) VALUES ({n}, {n}, {value})"
        dice = self.chance.random()
        if dice < 0.004:
            return f"UPDATE {t} SET bad = {self.MISFIT}", stamp
        if dice < 0.05:
            return choose([(f"ALTER TABLE {t} RENAME COLUMN {stamp} TO c{n}", f"c{n}"), (self.swap(stamp, column), column)])
        if dice < 0.75:
            return choose([insert, insert, f"UPDATE {t} SET {stamp} = {n}, {column} = {value} WHERE id % 2 = {n % 2}", f"DELETE FROM {t} WHERE id % 7 = {n % 7}",
                           f"UPDATE {t} SET {stamp} = {n}, id = id + 1000 WHERE id % 3 = {n % 3}", *self.writes(n)]), stamp
        if dice < 0.92 or self.is_everyday:
            new_kind = choose(list(self.TYPES))
            add = f"ALTER TABLE {t} ADD c{n} {new_kind}"
            return choose([add, f"{add} DEFAULT {self.TYPES[new_kind].format(n)}", f"ALTER TABLE {t} RENAME COLUMN {column} TO c{n}", f"TRUNCATE {t}",
                           f"ALTER TABLE {t} ALTER {column} SET DEFAULT {value}", *self.everyday_changes(n, column, kind, add, insert)]), stamp
        return choose([f"ALTER TABLE {t} DROP {column}, ADD {choose([column, f'c{n}'])} {kind}", *self.rewrites(n, column, kind, value, insert)]), stamp


class Histories:
    """The test case gives `history_class`, `tusk`, `start`, `attempt`, `source_rows`, `columns`, `restart_source` and `catch_up`."""

    def test_random_histories(self):
        chance, self.counts = seeded_random("histories"), collections.Counter()
        for first in range(0, HISTORIES, GROUP):
            self.run_group(chance, [self.history_class(chance, f"t{number}") for number in range(first, min(first + GROUP, HISTORIES))])
            print(dict(self.counts), flush=True)
            self.doCleanups()
            self.setUp()

    def run_group(self, chance, group):
        self.start(group)
        for history in group:
            t = history.table
            history.versions |= set(self.stamps(history))
            self.tusk(f"CREATE VIEW {t}_plain AS SELECT id, s FROM {t}")
            if history.has_live_view:
                self.tusk(f"CREATE MATERIALIZED VIEW {t}_live WITH (refresh = 'continuous') AS SELECT id, s FROM {t}")
                self.addCleanup(self.tusk, f"DROP MATERIALIZED VIEW {t}_live")
        for number in range(ROUNDS):
            self.run_round(chance, group, is_first=number == 0)
            self.catch_up()
            self.follow_advice()
            for history in group:
                with self.subTest(done=history.done):
                    self.check(history, is_last=number == ROUNDS - 1)
        self.counts["histories"] += len(group)

    def stamps(self, history):
        return sorted((int(key), int(stamp)) for key, stamp in self.source_rows(f"SELECT id, {history.stamp} FROM {history.table}"))

    def run_round(self, chance, group, is_first):
        """A pause puts the catalog ahead of the log."""
        process = subscription_process(self.cluster.processes()["sqlgateway"]["pid"])
        is_paused, victim = chance.random() < 0.5, chance.choices([None, "subscriber", "source"], [6, 3, 1])[0]
        os.kill(process, signal.SIGSTOP if is_paused else signal.SIGCONT)
        try:
            for history in group:
                history.done.append(f"-- paused: {is_paused}, then killed: {victim}")
                if is_first:
                    self.assertTrue(self.attempt(f"DELETE FROM {history.table} WHERE id > 6", chance))
                for _ in range(STATEMENTS):
                    statement, stamp = history.statement(self.columns(history.table))
                    began = time.time()
                    if self.attempt(statement, chance):
                        history.done.append(statement)
                        history.stamp = stamp
                        self.counts["statements"] += 1
                    new = set(self.stamps(history)) - history.versions
                    history.written |= dict.fromkeys(new, (began, time.time()))
                    history.versions |= new
        finally:
            os.kill(process, signal.SIGCONT)
        if victim:
            self.counts[f"kills of the {victim}"] += 1
            time.sleep(chance.random())
        if victim == "subscriber":
            os.kill(process, signal.SIGKILL)
        if victim == "source":
            self.restart_source()

    def follow_advice(self):
        query = f"SELECT tablename, error FROM pg_stat_subscription_tables WHERE subname = '{self.name}' AND state <> 'ready'"
        stopped = [(table, error) for table, error in self.tusk(query) if "no longer has" not in (error or "")]
        for table, error in stopped:
            self.assertRegex(error or "", "bad.*correct the value and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION", table)
            self.source_rows(f"UPDATE {table} SET bad = NULL")
        if stopped:
            self.counts["stops"] += len(stopped)
            self.tusk(f"ALTER SUBSCRIPTION {self.name} REFRESH PUBLICATION")
            wait_until(lambda: not dict(stopped).keys() & dict(self.tusk(query)).keys(), f"the refresh of {stopped}")
            self.catch_up()

    def tusk_rows(self, query):
        names, rows = CaptureCase.text_rows(self.tusk, query)
        return [name.decode() for name in names], [tuple("NULL" if value is None else value.decode().removesuffix("+00") for value in row) for row in rows]

    def check(self, history, is_last):
        t, names = history.table, [name for name, _ in self.columns(history.table)]
        expected, stamps = sorted(self.source_rows(f"SELECT * FROM {t}")), self.stamps(history)
        copied_names, rows = self.tusk_rows(f"TABLE {t}")
        self.assertEqual((copied_names, sorted(rows)), (names, expected))
        if not is_last:
            return
        versions = self.tusk_rows(f"TABLE {t}_history")[1]
        self.assertEqual(sorted(row[:-2] for row in versions if row[-1] == "NULL"), expected)
        key, stamp = names.index("id"), names.index(history.stamp)
        periods = sorted((row[key], *row[-2:]) for row in versions)
        for (one, _, ended), (other, began, _) in itertools.pairwise(periods):
            self.assertTrue(one != other or ended <= began, f"the versions of {one} overlap")
        kept = {(int(row[key]), int(row[stamp])) for row in versions}
        self.assertLessEqual(kept, history.versions)
        if self.tusk.value(f"SELECT copied_rows FROM pg_stat_subscription_tables WHERE subname = '{self.name}' AND tablename = '{t}'") == FIRST_ROWS:
            self.counts["without a second copy"] += 1
            self.assertEqual(kept, history.versions)
        if kept != history.versions:
            self.counts["with missing versions"] += 1
            gaps = self.tusk(f"TABLE {t}_history_gaps")
            for version in history.versions - kept:
                began, ended = history.written[version]
                self.assertTrue(any(first.timestamp() <= ended and began <= last.timestamp() for first, last in gaps), f"{version} is missing outside of {gaps}")
        self.assertEqual(sorted(self.tusk(f"TABLE {t}_plain")), stamps)
        if history.has_live_view and not poll(lambda: sorted(self.tusk(f"TABLE {t}_live")) == stamps, 60, interval=0.2):
            self.fail(self.tusk(f"SELECT v::text FROM pg_continuous_views v WHERE v::text LIKE '%{t}_live%'"))
