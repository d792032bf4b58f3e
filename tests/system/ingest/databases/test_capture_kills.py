"""A subscription follows pgbench while the source and Tusk are killed. TUSK_TEST_KILLS is the number of kills."""
import os
import signal
import threading
import time
import unittest
from collections import Counter

import psycopg
import pytest
from free_subnet import free_subnet
from local_cluster import LocalCluster, seeded_random
from postgres_server import PostgresServer
from subscribed import (
    PGBENCH_SUMS,
    pgbench,
    source_session,
    subscription_process,
    tusk_session,
)
from waiting import wait_until

VICTIMS = {"job": 60, "source": 20, "connections": 12, "sqlgateway": 3, "namenode": 3, "node1/datanode": 2}
TABLES = ["pgbench_accounts", "pgbench_tellers", "pgbench_branches", "pgbench_history"]


@pytest.mark.ci
class Kills(unittest.TestCase):
    def run(self, result=None):
        # unittest skips the cleanups when it is interrupted, and the threads and servers would go on.
        try:
            return super().run(result)
        finally:
            self.doCleanups()

    def setUp(self):
        self.server = self.enterContext(PostgresServer(f"{free_subnet()}.1"))
        self.cluster = self.enterContext(LocalCluster("--set", f"sql.allowed_databases={self.server.host}", nodes=1))
        self.source, self.tusk = source_session(self.server), tusk_session(self.cluster)
        self.addCleanup(self.source.close)
        self.addCleanup(self.tusk.close)
        self.gateway = self.cluster.processes()["sqlgateway"]["pid"]
        self.is_over, self.answers = threading.Event(), []

    def run_pgbench(self):
        while not self.is_over.wait(0.05):
            with pgbench(self.server, "-n", "-c", "2", "-R", "100", "-T", "3600") as load:
                while load.poll() is None and not self.is_over.wait(0.05):
                    pass
                load.kill()

    def read_sums(self, session):
        while not self.is_over.wait(0.05):
            try:
                self.answers.append(session(PGBENCH_SUMS)[0])
            except psycopg.Error:
                # The tables are not there yet, or a daemon is down.
                continue
        session.close()

    def await_progress(self):
        seen = self.answers[-1][4] if self.answers else -1
        wait_until(lambda: self.answers and self.answers[-1][4] > seen, "new transactions in Tusk", interval=0.01)

    def assert_balanced(self):
        self.assertEqual([answer for answer in self.answers if len(set(answer[:4])) != 1], [])

    def verify_unless_copying(self):
        verified = self.cluster.run("tusk", "verify", "--subscription", "bank")
        return None if "is being copied" in verified.stderr else verified

    def kill(self, victim):
        if victim == "job":
            os.kill(wait_until(lambda: subscription_process(self.gateway), "the job", interval=0.01, retry_on=(OSError,)), signal.SIGKILL)
        elif victim == "source":
            self.source.close()
            self.server.crash()
            self.server.start()
        elif victim == "connections":
            wait_until(lambda: self.source("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'writer'"), "a connection", interval=0.01)
        else:
            self.cluster.kill(victim)
            self.cluster.restart(victim)
            self.gateway = self.cluster.processes()["sqlgateway"]["pid"]

    def test_every_query_sees_balanced_accounts(self):
        chance, kills = seeded_random("kills"), int(os.environ.get("TUSK_TEST_KILLS", "10"))
        self.assertEqual(pgbench(self.server, "-i", "-q").wait(), 0)
        self.source("GRANT pg_read_all_data TO writer; CREATE PUBLICATION everything FOR ALL TABLES")
        threads = [threading.Thread(target=self.run_pgbench), threading.Thread(target=self.read_sums, args=(tusk_session(self.cluster),))]
        for thread in threads:
            thread.start()
            self.addCleanup(thread.join)
        self.addCleanup(self.is_over.set)
        self.tusk(f"CREATE SUBSCRIPTION bank CONNECTION '{self.server.connection}' PUBLICATION everything WITH (commit_interval = '20ms')")
        victims = chance.choices(list(VICTIMS), list(VICTIMS.values()), k=kills)
        for number, victim in enumerate(victims, 1):
            # The first kills hit the initial copy, and some later ones a recovery or the new copy of a rewritten table.
            if number > 2 and chance.random() < 0.7:
                self.await_progress()
            if chance.random() < 0.08:
                self.source(f"VACUUM FULL {chance.choice(TABLES)}")
            time.sleep(chance.random() * 0.2)
            self.kill(victim)
            self.assert_balanced()
            if number % 50 == 0:
                print(f"{number} kills, {len(self.answers)} queries", flush=True)
        self.await_progress()
        verified = wait_until(self.verify_unless_copying, "the new copy of a rewritten table")
        self.assertEqual((verified.returncode, verified.stdout.count(": equal")), (0, len(TABLES)), verified.stdout + verified.stderr)
        self.is_over.set()
        for thread in threads:
            thread.join()
        self.assert_balanced()
        counts = [answer[4] for answer in self.answers]
        self.assertEqual(counts, sorted(counts))
        self.tusk.close()
        wait_until(lambda: self.tusk(PGBENCH_SUMS) == self.source(PGBENCH_SUMS), "the last transactions")
        for table in TABLES:
            self.assertTrue(Counter(self.tusk(f"TABLE {table}")) == Counter(self.source(f"TABLE {table}")), table)
        print(f"{dict(Counter(victims))}; {len(counts)} queries saw {len(set(counts))} states, the last with {counts[-1]} transactions")
