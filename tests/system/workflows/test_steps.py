"""Steps of each kind: what they execute and print, and what a lost task, a retry and a rerun repeat."""
from __future__ import annotations

import unittest

import pytest
from flow_cluster import DAY, FlowCluster, FlowTest, kill_processes
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until


@pytest.mark.ci
class Commands(FlowTest):
    FLAGS = ("--set", "mapreduce.map_slots=1", "--set", "scheduler.step_log_bytes=2k")

    def test_outputs_reach_later_steps_as_text(self) -> None:
        (self.cluster.scratch / "note.txt").write_text("a local file\n")
        self.cluster.tusk("dfs", "-put", "-", "/tool.sh", stdin="#!/bin/sh\necho from the DFS\n")
        self.cluster.add("outputs", """
            parameters.who = "nobody"
            [step.first]
            run = 'echo "name=${who}"; cat note.txt; ./tool.sh; echo warning >&2'
            files = ["note.txt", "/tool.sh"]
            [step.second]
            after = "first"
            run = "echo got ${step.first.name} as $(tusk config dfs.user | awk '{print $2}')"
            [step.third]
            run = 'echo "$(case a in a) printf "<%s>" ${who};; esac) and ${who}"'
            """, user="ann")
        self.assertIn("succeeded", self.cluster.tusk("flow", "run", "outputs", DAY, "-p", "who=O'Brien; $(exit 1)"))
        log = self.cluster.tusk("flow", "logs", "outputs")
        for line in ("a local file", "from the DFS", "warning", "got O'Brien; $(exit 1) as ann", "<O'Brien; $(exit 1)> and O'Brien; $(exit 1)"):
            self.assertIn(line + "\n", log)

    def test_steps_have_the_umask_of_whoever_added_the_flow(self) -> None:
        file = self.cluster.write("masked", """
            step.put.run = "tusk dfs -touchz /masked/put"
            step.export.sql = "COPY (SELECT 1) TO 'dfs:///masked/export.csv'"
            """)
        self.cluster.tusk("dfs", "-mkdir", "/masked")
        self.cluster.tusk("flow", "add", file, env={"TUSK_DFS_UMASK": "027"})
        self.cluster.kill("scheduler")
        self.cluster.restart("scheduler")
        self.cluster.tusk("flow", "run", "masked", DAY)
        self.assertEqual(self.cluster.tusk("dfs", "-stat", "%a", "/masked/*").split(), ["640", "640"])

    def test_a_failure_names_its_cause_and_only_the_failed_step_is_rerun(self) -> None:
        count, gate = self.cluster.scratch / "count", self.cluster.scratch / "gate"
        self.cluster.add("repair", f"""
            step.a.run = "echo a >>{count}"
            step.b = {{ after = "a", run = "echo b >>{count}; cat {gate}; echo never >>{count}.more", retries = 1, retry_delay = "1ms" }}
            """)
        self.assertIn("No such file", self.cluster.expect("tusk", "flow", "run", "repair", DAY, code=1).stdout)
        self.assertEqual(self.cluster.steps("repair")["b"]["error_code"], "1")
        self.assertFalse(count.with_suffix(".more").exists())
        gate.touch()
        self.cluster.tusk("flow", "rerun", "repair", "--failed", "--wait")
        self.assertEqual(count.read_text().split(), ["a", "b", "b", "b"])

    def test_steps_that_wait_for_their_jobs_do_not_take_the_only_slot(self) -> None:
        self.cluster.tusk("dfs", "-put", "-", "/words", stdin="b\na\n")
        job = 'run = "tusk job streaming -input /words -output /sorted/{0} -mapper cat -reducer cat"\nmakes = "/sorted/{0}"\n'
        self.cluster.add("slots", "".join(f"[step.s{number}]\n" + job.format(number) for number in range(3)))
        self.cluster.tusk("flow", "run", "slots", DAY)
        self.cluster.tusk("dfs", "-put", "-f", "-", "/words", stdin="d\nc\n")
        self.cluster.tusk("flow", "rerun", "slots", DAY, "--wait")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/sorted/*/part-*").split(), ["c", "d"] * 3)

    def test_a_timeout_and_a_kill_end_the_step_and_its_job(self) -> None:
        self.cluster.add("slow", 'step.sleep = { run = "sleep 1000", timeout = "300ms" }')
        self.assertIn("timed out", self.cluster.refused("flow", "run", "slow", DAY))
        self.cluster.tusk("dfs", "-put", "-", "/line", stdin="x\n")
        self.cluster.add("stuck", "step.job.run = \"tusk job streaming -input /line -output /stuck -mapper 'sleep 1000' -numReduceTasks 0\"")
        self.cluster.tusk("flow", "run", "stuck", DAY, "--detach")
        self.cluster.await_log("stuck", "submitted")
        self.cluster.tusk("flow", "kill", "stuck", DAY)
        self.assertIn("killed", self.cluster.refused("flow", "wait", "stuck"))
        self.assertEqual([job["state"] for job in self.cluster.jobs() if job["output"] == "/stuck"], ["KILLED"])
        wait_until(lambda: not self.cluster.task_processes(), "the end of all tasks")

    def test_a_lost_command_is_repeated_only_on_request(self) -> None:
        for name, retries in (("once", 0), ("again", 1)):
            count = self.cluster.scratch / name
            script = f"echo x >>{count}; echo begun; [ $(wc -l <{count}) = 2 ] || sleep 1000"
            self.cluster.add(name, f'step.s = {{ run = "{script}", retries = {retries}, retry_delay = "1ms" }}')
            self.cluster.tusk("flow", "run", name, DAY, "--detach")
            self.cluster.await_log(name, "begun")
            kill_processes(self.cluster.task_processes())
            done = self.cluster.expect("tusk", "flow", "wait", name, code=1 - retries)
            self.assertEqual(len(count.read_text().split()), 1 + retries)
            self.assertEqual("unknown whether it has taken effect" in done.stdout, retries == 0)

    def test_a_retry_does_not_submit_a_job_again_that_has_published(self) -> None:
        flag = self.cluster.scratch / "second"
        self.cluster.tusk("dfs", "-put", "-", "/one", stdin="x\n")
        self.cluster.add("published", f"""
            [step.s]
            run = "tusk job streaming -input /one -output /published -mapper cat; [ -e {flag} ] || {{ touch {flag}; exit 1; }}"
            retries = 1
            retry_delay = "1ms"
            """)
        self.cluster.tusk("flow", "run", "published", DAY)
        self.assertEqual(sum(job["output"] == "/published" for job in self.cluster.jobs()), 1)

    def test_a_long_log_keeps_its_beginning_and_its_end(self) -> None:
        self.cluster.add("long", 'step.s.run = "seq 100000"')
        self.cluster.tusk("flow", "run", "long", DAY)
        log = self.cluster.tusk("flow", "logs", "long", DAY, "--step", "s")
        self.assertRegex(log, r"(?s)<==\n1\n2\n.*bytes are left out.*\n100000\n$")
        self.assertLess(len(log), 70_000)

    def test_what_cannot_be_submitted_or_removed_fails_by_name(self) -> None:
        self.assertIn('no queue "nowhere"', self.cluster.refused("flow", "run", self.cluster.write("queue", 'step.s = { run = "true", queue = "nowhere" }')))
        home = self.cluster.write("home", 'step.s = { run = "true", makes = "/user/ann" }')
        self.assertIn("home directory", self.cluster.refused("flow", "run", home, user="ann"))


class Queries(FlowTest):
    def rows(self, table: str) -> list[str]:
        return self.cluster.csv_rows(f"SELECT * FROM {table} ORDER BY 1")

    def test_sql_is_one_transaction(self) -> None:
        self.cluster.tusk("sql", "-c", "CREATE TABLE atomic (n int)")
        self.cluster.add("atomic", 'step.s.sql = "INSERT INTO atomic VALUES (1); INSERT INTO atomic SELECT n FROM later"')
        self.assertIn('relation "later" does not exist', self.cluster.refused("flow", "run", "atomic", DAY))
        self.assertEqual(self.rows("atomic"), [])
        self.cluster.tusk("sql", "-c", "CREATE TABLE later AS SELECT 2 AS n")
        self.cluster.tusk("flow", "rerun", "atomic", "--failed", "--wait")
        self.assertEqual(self.rows("atomic"), ["1", "2"])
        self.cluster.tusk("flow", "run", self.cluster.write("vacuum", 'step.s.sql = "VACUUM atomic"'))

    def test_a_commit_makes_its_marker_or_nothing(self) -> None:
        self.cluster.tusk("dfs", "-mkdir", "/markers")
        marked = ("sql", "-c", "SET tusk.commit_marker = '/markers/one'", "-c")
        self.cluster.tusk(*marked, "CREATE TEMPORARY TABLE scratch AS SELECT 1", "-c", "SELECT 1")
        self.assertEqual(self.cluster.tusk("dfs", "-ls", "-C", "/markers"), "")
        self.cluster.tusk(*marked, "CREATE TABLE marked AS SELECT 1 AS n")
        self.assertRegex(self.cluster.tusk("dfs", "-ls", "-C", "/markers"), r"^/markers/one\.\d+\n$")
        self.cluster.tusk("dfs", "-mv", "/markers", "/taken")
        self.assertIn("taken over", self.cluster.refused(*marked, "INSERT INTO marked VALUES (2)"))
        self.assertEqual(self.rows("marked"), ["1"])

    def test_sql_waits_for_the_gateway(self) -> None:
        self.cluster.add("patient", 'step.s.sql = "BEGIN; CREATE TABLE patient AS SELECT 1 AS n; COMMIT;"')
        self.cluster.kill("sqlgateway")
        self.cluster.tusk("flow", "run", "patient", DAY, "--detach")
        self.cluster.await_log("patient", "the program was interrupted")
        self.cluster.restart("sqlgateway")
        self.cluster.tusk("flow", "wait", "patient")
        self.assertEqual(self.rows("patient"), ["1"])
        markers = self.cluster.setting("mapreduce.staging_dir") + "/user-*/flows-*/patient.*/*/*.commits/*/*"
        self.assertRegex(self.cluster.tusk("dfs", "-ls", "-C", "-d", markers), r"^\S+/sql\.\d+\n$")

    def test_hive_goes_on_after_its_last_commit(self) -> None:
        script = """step.s.hive = '''
            DROP TABLE IF EXISTS resumed;
            CREATE TABLE resumed (n INT);
            dfs -mkdir /resumed;
            SET hivevar:two=2;
            INSERT INTO resumed VALUES (%d);
            INSERT INTO resumed SELECT $${two} FROM gate;
            '''"""
        self.cluster.add("resumed", script % 1)
        self.assertIn("gate", self.cluster.refused("flow", "run", "resumed", DAY))
        self.cluster.tusk("sql", "-c", "CREATE TABLE gate AS SELECT 0 AS n")
        self.cluster.add("resumed", script % 7, "--replace")
        self.assertIn("that part has been changed", self.cluster.refused("flow", "rerun", "resumed", "--failed", "--wait"))
        self.cluster.add("resumed", script % 1, "--replace")
        self.cluster.tusk("flow", "rerun", "resumed", "--failed", "--wait")
        self.assertEqual(self.rows("resumed"), ["1", "2"])

    def test_hive_refuses_to_go_on_without_its_temporary_table(self) -> None:
        self.cluster.add("temporary", 'step.s.hive = "CREATE TEMPORARY TABLE t AS SELECT 1 AS n; CREATE TABLE kept AS SELECT * FROM t; SELECT * FROM absent"')
        self.assertIn("absent", self.cluster.refused("flow", "run", "temporary", DAY))
        self.assertIn("temporary tables are gone", self.cluster.refused("flow", "rerun", "temporary", "--failed", "--wait"))


class Pig(FlowTest):
    def test_pig_goes_on_after_its_last_store(self) -> None:
        self.cluster.tusk("dfs", "-put", "-", "/rows", stdin="a\n")
        self.cluster.add("stores", """step.s.pig = "r = LOAD '/rows'; STORE r INTO '/first'; fs -mv /gate /passed; STORE r INTO '/second';" """)
        self.assertIn("fs -mv", self.cluster.refused("flow", "run", "stores", DAY))
        self.cluster.tusk("dfs", "-put", "-f", "-", "/rows", stdin="b\n")
        self.cluster.tusk("dfs", "-touchz", "/gate")
        self.cluster.tusk("flow", "rerun", "stores", "--failed", "--wait")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/first/part-*", "/second/part-*").split(), ["a", "b"])


class Imports(FlowTest):
    def test_an_import_that_is_marked_is_not_repeated(self) -> None:
        with PostgresServer(self.cluster.subnet + ".200") as postgres:
            postgres.query("CREATE TABLE source (n int PRIMARY KEY); INSERT INTO source VALUES (1), (2); GRANT SELECT ON source TO writer")
            words = ["--connect", postgres.url, "--username", "writer", "--password", PASSWORD, "--table", "source", "-m", "1"]
            self.cluster.add("imported", f"step.s.import = {[*words, '--hive-import', '--hive-table', 'of_ann']}", user="ann")
            self.cluster.tusk("flow", "run", "imported", DAY)
            self.assertEqual(self.cluster.csv_rows("SELECT tableowner FROM pg_tables WHERE tablename = 'of_ann'"), ["ann"])
            for number, target in enumerate((["--hive-import"], ["--append", "--target-dir", "/appended"])):
                self.cluster.tusk("dfs", "-mkdir", f"/markers{number}")
                for _ in range(2):
                    self.cluster.tusk("sqoop", "import", *words, *target, env={"TUSK_COMMIT_MARKERS": f"/markers{number}"})
        self.assertEqual(self.cluster.csv_rows("SELECT n FROM source ORDER BY n"), ["1", "2"])
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/appended/part-*").split(), ["1", "2"])


@pytest.mark.ci
class Environment(unittest.TestCase):
    def test_a_step_has_its_own_cluster_and_zone_whatever_the_daemons_inherit(self) -> None:
        cluster = FlowCluster(nodes=1)
        cluster.env = {"PGHOST": str(cluster.scratch), "PGOPTIONS": "-c search_path=other", "PGTZ": "America/Lima", "TZ": "America/Lima"}
        self.enterContext(cluster)
        cluster.env = {}
        cluster.tusk("sql", "-c", "CREATE TABLE seen (step text, seconds bigint)")
        cluster.add("zoned", """
            zone = "Asia/Seoul"
            step.sql.sql = "INSERT INTO seen SELECT 'sql', extract(epoch FROM ${day}::timestamptz)"
            step.hive.hive = "INSERT INTO seen SELECT 'hive', unix_timestamp('${day} 00:00:00')"
            step.shell.run = "date -d ${day} +midnight=%s"
            [step.own]
            sql = "INSERT INTO seen SELECT 'own', extract(epoch FROM ${day}::timestamptz)"
            env.PGTZ = "UTC"
            """)
        cluster.tusk("flow", "run", "zoned", DAY)
        self.assertEqual(cluster.csv_rows("SELECT * FROM seen ORDER BY 1"), ["hive,1709218800", "own,1709251200", "sql,1709218800"])
        self.assertIn("midnight=1709218800", cluster.tusk("flow", "logs", "zoned"))
