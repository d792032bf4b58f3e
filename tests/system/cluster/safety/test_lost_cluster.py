"""A secured cluster with three masters is backed up under load, destroyed, and restored with other addresses, nodes and keys."""
import concurrent.futures
import json
import re
import tempfile
import threading
import unittest
from pathlib import Path

import pytest
from free_subnet import free_subnet
from local_cluster import BIN, CommandFailed, LocalCluster
from postgres_server import PostgresServer
from stored_things import Files, run_lines, streamed
from waiting import wait_until

pytestmark = pytest.mark.ci

SERVICES = ("--secure", "--ingest", "--tablets", "--flows", "--no-console", "--set", "mapreduce.map_slots=4", "--set", "tablets.collect_interval=1s")
DAYS = 31
FLOW = f"""schedule = "0 0 * * *"
start = 2024-01-01
end = 2024-01-{DAYS}
wait = ["/days/${{day}}"]
[step.note]
sql = "SELECT pg_sleep(0.3); INSERT INTO days VALUES (${{day}})"
"""
TABLES = ["CREATE TABLE events (id bigint, note text, day date)", "CREATE TABLE days (day date)", "CREATE TABLE logged (line text)",
          "CREATE TABLE debits (id int, serial serial)", "CREATE TABLE credits (id int)", "GRANT SELECT ON credits TO ann",
          "CREATE TABLE lines (id bigint, note text, day date) WITH (location = '/lines', format = 'json')",
          "CREATE MODEL line OPTIONS (model_type = 'linear_reg', input_label_cols = ['y']) AS SELECT x, 2 * x AS y FROM generate_series(1, 9) AS x",
          "CREATE MATERIALIZED VIEW total WITH (refresh = 'continuous') AS SELECT count(*), sum(id) FROM events"]


def put_line(cluster, number):
    cluster.tusk("dfs", "-put", "-", f"/lines/{number}.json", stdin=json.dumps({"id": number}) + "\n")


# Each writer stores 1, 2, 3 ... in one service, and its reader returns the numbers.
WRITERS = {
    "events": (lambda cluster, number: cluster.tusk("ingest", "load", "events", "-", stdin=json.dumps({"id": number})),
               lambda cluster: cluster.csv_rows("SELECT id FROM events")),
    "transactions": (lambda cluster, number: cluster.csv_rows(f"BEGIN; INSERT INTO debits VALUES ({number}); INSERT INTO credits VALUES ({number}); COMMIT"),
                     lambda cluster: cluster.csv_rows("SELECT CASE WHEN d.id = c.id THEN id ELSE 0 END FROM debits d FULL JOIN credits c USING (id)")),
    "lines": (put_line, lambda cluster: cluster.csv_rows("SELECT id FROM lines")),
    "cells": (lambda cluster, number: cluster.tusk("tablets", "put", "cells", str(number), "f:v", "x"),
              lambda cluster: [line.split()[0] for line in cluster.tusk("tablets", "scan", "cells").splitlines() if "f:v" in line]),
    "znodes": (lambda cluster, number: cluster.tusk("coord", "create", f"/numbers/{number}"), lambda cluster: cluster.tusk("coord", "ls", "/numbers").split()),
}


def release_day(cluster, number):
    cluster.tusk("dfs", "-mkdir", "-p", f"/days/2024-01-{min(number, DAYS):02}")


def attributes(cluster):
    return Files().look(cluster) | run_lines(cluster, "dfs -ls -R /kept", "tablets user_permission cells")


def await_copied(cluster, count):
    expected = [str(number + 1) for number in range(count)]
    wait_until(lambda: cluster.csv_rows("TABLE copied ORDER BY id") == expected, "the subscription's rows", interval=0.5, retry_on=(CommandFailed,))


def collect_line(cluster, directory, fails=False):
    """Returns the collector's warnings."""
    (directory / "collect.toml").write_text(f'spool = "{directory}/spool"\n[flows.files]\nfiles = "{directory}/app.log"\nto = "/logs"\n'
                                            f'[flows.rows]\nfiles = "{directory}/app.log"\ntable = "logged"\n')
    with (directory / "app.log").open("a") as log:
        log.write("a line\n")
    done = cluster.run("tusk", "collect", directory / "collect.toml", "--once")
    assert (done.returncode != 0) == fails, done.stderr
    return done.stderr


class LostCluster(unittest.TestCase):
    def fill(self, cluster):
        Files().store(cluster)
        run_lines(cluster, "dfs -mkdir /lines", "tablets create cells f --split 5", "tablets grant cells ann read", "coord create /numbers")
        for statement in TABLES:
            cluster.csv_rows(statement)
        cluster.expect(BIN / "follow_rows", "events", "/out/events", "--name", "events")
        cluster.expect(BIN / "follow_rows", "lines", "/out/lines", "--name", "lines", "--external")
        (cluster.scratch / "daily.toml").write_text(FLOW)
        cluster.tusk("flow", "add", "daily.toml")

    def back_up_under_load(self, cluster, repository):
        """Returns how many numbers each writer had stored when the last backup began."""
        writers = {name: write for name, (write, _) in WRITERS.items()} | {"days": release_day}
        written, stop = dict.fromkeys(writers, 0), threading.Event()

        def keep_writing(name):
            while not stop.wait(0.3 if name == "days" else 0.02):
                writers[name](cluster, written[name] + 1)
                written[name] += 1

        with concurrent.futures.ThreadPoolExecutor(len(writers)) as pool:
            running = [pool.submit(keep_writing, name) for name in writers]
            try:
                wait_until(lambda: streamed(cluster, "events") and streamed(cluster, "lines"), "the streams' first rows", retry_on=(CommandFailed,))
                for _ in range(2):
                    acknowledged = dict(written)
                    cluster.tusk("backups", "create", repository)
            finally:
                stop.set()
                for writer in running:
                    writer.result()
        return acknowledged

    def test_everything_is_back_and_the_pipelines_go_on(self):
        repository = self.enterContext(tempfile.TemporaryDirectory())
        logs = Path(self.enterContext(tempfile.TemporaryDirectory()))
        host = f"{free_subnet()}.1"
        source = self.enterContext(PostgresServer(host))
        flags = (*SERVICES, "--set", f"sql.allowed_databases={host}")
        source.query("CREATE TABLE copied AS SELECT 1 AS id; GRANT SELECT ON copied TO writer; CREATE PUBLICATION numbers FOR TABLE copied")
        with LocalCluster(*flags, nodes=2, masters=3) as old:
            old.csv_rows(f"CREATE SUBSCRIPTION numbers CONNECTION '{source.connection}' PUBLICATION numbers")
            self.fill(old)
            await_copied(old, 1)
            acknowledged = self.back_up_under_load(old, repository)
            before = attributes(old)
            source.query("INSERT INTO copied VALUES (2)")
            await_copied(old, 2)
            self.assertNotIn("restore", collect_line(old, logs))
            old.kill("all")
        flags += ("--set", f"isolation.read_paths={repository}")
        with LocalCluster("--for-restore", *flags, nodes=3, masters=3) as new:
            new.tusk("backups", "restore", repository, "--job", "--trial")
            new.stop()
            new.flags = new.flags[1:]
            new.start()
            self.assertEqual(attributes(new), before)
            self.assertNotEqual(new.sql("ann", "SELECT count(*) FROM credits"), "0")
            self.assertIn("42501", new.psql("ann", "DELETE FROM credits").stderr)
            self.assertEqual(new.csv_rows("SELECT round(predicted_y) FROM ML.PREDICT(MODEL line, (SELECT 50 AS x))"), ["100"])
            warnings = collect_line(new, logs, fails=True)
            self.assertIn("has been restored from a backup", warnings)
            self.assertRegex(warnings, "logged .*restore")
            self.assertNotIn("restore", collect_line(new, logs))
            stored = {}
            for name, (write, read) in WRITERS.items():
                count = len(read(new))
                self.assertGreaterEqual(count, acknowledged[name], name)
                write(new, count + 1)
                stored[name] = list(range(1, count + 2))
                self.assertEqual(sorted(map(int, read(new))), stored[name], name)
            self.assertEqual(new.csv_rows("SELECT count(*) - count(DISTINCT serial) FROM debits"), ["0"])
            self.assertIn("paused", new.tusk("flow", "list"))
            self.assertEqual(new.csv_rows("TABLE copied"), ["1"])
            self.assertEqual(source.query("SELECT count(*) FROM pg_replication_slots WHERE active"), ["0"])
            self.assertIn("is a trial restore", new.refused("backups", "create", repository))
            resumed = new.tusk("backups", "resume")
            self.assertNotIn("paused", new.tusk("flow", "list"))
            self.assertEqual(sorted(re.findall(r"The stream (\w+) was running", resumed)), ["events", "lines"])
            for number in range(1, DAYS + 1):
                release_day(new, number)
            for table in "events", "lines":
                new.tusk("stream", "restart", table)
                wait_until(lambda table=table: stored[table][-1] in streamed(new, table), f"the stream of {table}")
                self.assertEqual(streamed(new, table), stored[table])
            wait_until(lambda: new.csv_rows("TABLE total") == [f"{len(stored['events'])},{sum(stored['events'])}"], "the view")
            wait_until(lambda: new.csv_rows("SELECT count(DISTINCT day) FROM days") == [str(DAYS)], "the flow's runs", interval=0.5)
            self.assertEqual(new.csv_rows("SELECT count(*) FROM days"), [str(DAYS)])
            source.query("INSERT INTO copied VALUES (3)")
            new.csv_rows("ALTER SUBSCRIPTION numbers REFRESH PUBLICATION")
            await_copied(new, 3)
            new.tusk("backups", "create", repository)
            new.tusk("backups", "verify", repository)
