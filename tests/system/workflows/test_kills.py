"""Kills schedulers, JobTrackers, TaskTrackers, tasks, the SQL gateway and its workers while runs execute.

Afterwards no run may be missing, and every step must have taken effect once. Only a plain command may fail, and then it must say that it was lost.
"""
from __future__ import annotations

import collections
import contextlib
import datetime
import os
import random
import time
import unittest
from pathlib import Path

import pytest
from flow_cluster import FlowCluster, children_of, kill_processes
from local_cluster import seeded_random
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

KILLS = int(os.environ.get("TUSK_TEST_KILLS", "6"))
MASTERS = int(os.environ.get("TUSK_TEST_MASTERS", "3"))
VICTIMS = ("scheduler", "task", "tasktracker", "jobtracker", "sqlgateway", "sqlworker", "scheduler", "task")
MOST_OPEN_RUNS = 3
FLOW = '''
    schedule = "@daily"
    start = {first}
    end = {last}
    concurrency = 2
    history = 10000
    wait = "/in/${{day}}"

    [step.sql]
    sql = "INSERT INTO effects VALUES ('${{day}}', 'sql1'); INSERT INTO effects VALUES ('${{day}}', 'sql2')"

    [step.hive]
    hive = """
        INSERT INTO effects VALUES ('${{day}}', 'hive1');
        INSERT INTO external_effects VALUES ('${{day}}', 'hive2');
        INSERT INTO effects VALUES ('${{day}}', 'hive3');"""

    [step.job]
    run = "tusk job streaming -input /in/${{day}} -output /out/${{day}} -mapper cat -numReduceTasks 0"

    [step.import]
    after = "sql"
    import = ["--connect", "{url}", "--username", "writer", "--password", "{password}", "-m", "1", "--hive-import", "--hive-table", "effects",
              "--query", "SELECT '${{day}}'::text AS day, 'import'::text AS step WHERE $CONDITIONS"]

    [step.pig]
    after = "job"
    pig = "day = LOAD '/in/${{day}}'; STORE day INTO '/pig/${{day}}/first'; fs -mkdir -p /pig/between; STORE day INTO '/pig/${{day}}/second';"

    [step.command]
    run = "echo ${{day}} >>{commands}; sleep 0.1"
    may_fail = true
    '''


def name_of(pid: int) -> str:
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/comm").read_text()
    return ""


def kill_one(cluster: FlowCluster, victim: str, rng: random.Random) -> bool:
    """Returns false if there was nothing to kill."""
    if victim == "task":
        # Each task host and each task is killed with a chance of one half, and so is each of Tusk's programs that a step has started.
        hosts = [pid for tracker in cluster.pids("tasktracker") for pid in children_of(tracker)]
        tasks = [pid for host in hosts for pid in children_of(host)]
        programs = [pid for task in tasks for pid in children_of(task) if name_of(pid).startswith("tusk")]
        return kill_processes([pid for pid in hosts + tasks + programs if rng.random() < 0.5]) > 0
    if victim == "sqlworker":
        return kill_processes([pid for gateway in cluster.pids("sqlgateway") for pid in children_of(gateway)]) > 0
    name = {"scheduler": cluster.active_scheduler, "jobtracker": lambda: cluster.leader("jobtracker"),
            "tasktracker": lambda: f"node{rng.randint(1, cluster.nodes)}/tasktracker", "sqlgateway": lambda: "sqlgateway"}[victim]()
    cluster.restart(name)
    return True


@pytest.mark.ci
class Kills(unittest.TestCase):
    def test_no_run_is_missing_and_no_step_takes_effect_twice(self) -> None:
        rng = seeded_random("workflow kills")
        days = [str(datetime.date(2020, 1, 1) + datetime.timedelta(number)) for number in range(KILLS)]
        cluster = self.enterContext(FlowCluster("--set", "scheduler.snapshot_bytes=16k", "--set", "mapreduce.max_attempts=20", nodes=2, masters=MASTERS))
        postgres = self.enterContext(PostgresServer(cluster.subnet + ".200"))
        commands = cluster.scratch / "commands"
        commands.touch()
        cluster.tusk("hive", "-e", "CREATE TABLE effects (day STRING, step STRING); CREATE EXTERNAL TABLE external_effects (day STRING, step STRING)")
        cluster.tusk("dfs", "-mkdir", "/in")
        cluster.add("killed", FLOW.format(first=days[0], last=days[-1], url=postgres.url, password=PASSWORD, commands=commands))

        def states() -> collections.Counter[str]:
            return collections.Counter(run["state"] for run in cluster.runs("killed"))

        def ended() -> int:
            return sum(count for state, count in states().items() if state not in ("waiting", "queued", "running"))

        def begin_run(number: int) -> None:
            wait_until(lambda: ended() >= number - MOST_OPEN_RUNS, "earlier runs", interval=0.2)
            cluster.tusk("dfs", "-put", "-", f"/in/{days[number]}", stdin=days[number] + "\n")
            wait_until(lambda: states()["running"] > 0 or ended() > number, "a run", interval=0.05)

        kills: collections.Counter[str] = collections.Counter()
        for number in range(len(days)):
            begin_run(number)
            time.sleep(rng.random() * 0.3)
            victim = VICTIMS[number % len(VICTIMS)]
            if not kill_one(cluster, victim, rng):
                victim = "tasktracker"
                kill_one(cluster, victim, rng)
            kills[victim] += 1
        wait_until(lambda: ended() == len(days), "the end of all runs", 300, interval=0.2)

        runs = cluster.runs("killed")
        self.assertEqual([run["time"][:10] for run in runs], days)
        self.assertEqual([(run["time"], run.get("message")) for run in runs if run["state"] != "succeeded"], [])
        effects = cluster.csv_rows("SELECT * FROM effects UNION ALL SELECT * FROM external_effects")
        self.assertEqual(sorted(effects), [f"{day},{step}" for day in days for step in ("hive1", "hive2", "hive3", "import", "sql1", "sql2")])
        self.assertEqual(cluster.tusk("dfs", "-cat", "/out/*/part-*").split(), days)
        # A killed STORE may leave its hidden directory beside these.
        for store in ("first", "second"):
            self.assertEqual(cluster.tusk("dfs", "-cat", f"/pig/*/{store}/part-*").split(), days)
        jobs = cluster.jobs()
        self.assertEqual(sorted(job["output"] for job in jobs if job["output"].startswith("/out/")), [f"/out/{day}" for day in days])
        self.assertEqual(len(jobs), 7 * len(days))
        executed, lost, continued = collections.Counter(commands.read_text().split()), 0, 0
        for day in days:
            command = cluster.steps("killed", day)["command"]
            lost += command["state"] == "failed"
            self.assertIn((command["state"], command.get("error_code"), executed[day]), [("succeeded", None, 1), ("failed", "lost", 0), ("failed", "lost", 1)])
            continued += cluster.tusk("flow", "logs", "killed", day).count("tusk flow: the")
        print(f"{kills.total()} kills {dict(kills)}, {len(runs)} runs, {continued} notes of interrupted steps, {lost} commands reported as lost")
