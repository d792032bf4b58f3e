"""`oozie job` on a cluster. The expected states are those of Oozie 5.2.1, or else of its specification."""
import re
import tarfile

import pytest
from flow_cluster import FlowTest
from waiting import wait_until


def action(name, body, ok="end", error="fail", attributes=""):
    return f'<action name="{name}" {attributes}>{body}<ok to="{ok}"/><error to="{error}"/></action>'


def workflow(*nodes):
    return ('<workflow-app xmlns="uri:oozie:workflow:0.5" name="w"><start to="a"/>' + "".join(nodes) +
            '<kill name="fail"><message>${wf:errorCode(wf:lastErrorNode())}</message></kill><end name="end"/></workflow-app>')


def configuration(**properties):
    return "<configuration>" + "".join(f"<property><name>{name.replace('_', '.')}</name><value>{value}</value></property>"
                                       for name, value in properties.items()) + "</configuration>"


class OozieTest(FlowTest):
    def oozie(self, *words):
        return self.cluster.tusk("oozie", *words)

    def deploy(self, name, files, kind="wf"):
        """Puts the application at /NAME, and returns the flags that submit it."""
        local = self.cluster.scratch / name
        for path, text in files.items():
            (local / path).parent.mkdir(parents=True, exist_ok=True)
            (local / path).write_text(text)
        self.cluster.tusk("dfs", "-put", local, "/")
        (local / "job.properties").write_text(f"nameNode=hdfs://{self.cluster.setting('dfs.namenode_address')}\nroot=${{nameNode}}/{name}\n"
                                              f"oozie.{kind}.application.path=${{root}}\n")
        return "-config", f"{name}/job.properties"

    def submit(self, *flags):
        return re.fullmatch(r"job: (\d{7}-\d{15}-oozie-tusk-[WC])\n", self.oozie("job", *flags))[1]

    def assert_ends(self, job, state):
        self.assertEqual(self.oozie("job", "-poll", job, "-timeout", "2").split()[-1], state, self.oozie("job", "-log", job))

    def listing(self, path):
        return [line.split()[-1].removeprefix(path + "/") for line in self.cluster.tusk("dfs", "-ls", "-R", path).splitlines()]


@pytest.mark.ci
class Jobs(OozieTest):
    def test_a_rerun_continues_after_what_has_succeeded(self):
        flags = self.deploy("rerun", {"note.sh": 'tusk dfs -touchz "$1"\nprintf "name : it\'s \\\\\\\\u00e9\\n"\n', "in/1": "", "workflow.xml": workflow(
            action("a", "<shell><exec>note.sh</exec><argument>/rerun/out/${wf:run()}</argument><file>note.sh</file><capture-output/></shell>", "b")
            .replace("<exec>", '<prepare><mkdir path="${root}/out"/></prepare><exec>'),
            action("b", """<fs><delete path="${root}/out/in"/><move source="${root}/in" target="/rerun/out"/>
                           <move source="${root}/late" target="/rerun/out/${wf:actionData('a')['name']}"/>
                           <chmod path="${root}/out" permissions="750"/></fs>""", attributes='retry-max="3"'))})
        job = self.submit("-run", *flags)
        self.assert_ends(job, "KILLED")
        self.assertRegex(self.oozie("job", "-info", job), r"(?s)Status        : KILLED.*@a +OK .*@b +ERROR .*FS006.*@fail +OK .*E0729")
        self.cluster.tusk("dfs", "-touchz", "/rerun/late")
        self.oozie("job", "-rerun", job, "-Doozie.wf.rerun.failnodes=true")
        self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.listing("/rerun/out"), ["0", "in", "in/1", "é"])
        self.assertEqual(self.cluster.tusk("dfs", "-stat", "%a", "/rerun/out/0", "/rerun/out/in/1").split(), ["750", "644"])

    def test_a_coordinator_times_out_and_its_rerun_deletes_the_output(self):
        datasets = "".join(f"""<dataset name="{name}" frequency="1440" initial-instance="2024-01-01T00:00Z" timezone="UTC">
                               <uri-template>${{root}}/{name}/${{DAY}}</uri-template><done-flag/></dataset>""" for name in ("in", "out"))
        flags = self.deploy("daily", {"in/01/x": "", "datasets.xml": f"<datasets>{datasets}</datasets>", "coordinator.xml": """
            <coordinator-app name="c" frequency="${coord:days(1)}" start="2024-01-01T00:00Z" end="2024-01-03T00:00Z" timezone="UTC">
              <controls><timeout>0</timeout></controls><datasets><include>${root}/datasets.xml</include></datasets>
              <input-events><data-in name="i" dataset="in"><instance>${coord:current(0)}</instance></data-in></input-events>
              <output-events><data-out name="o" dataset="out"><instance>${coord:current(0)}</instance></data-out></output-events>
              <action><workflow><app-path>${root}</app-path>""" + configuration(out="${coord:dataOut('o')}") + "</workflow></action></coordinator-app>",
            "workflow.xml": workflow(action("a", '<fs><touchz path="${out}/${wf:run()}"/></fs>'))}, "coord")
        self.assertIn("/daily/in/02", self.oozie("job", "-dryrun", *flags))
        self.assertIn("/daily/in/02", self.cluster.tusk("flow", "plan", flags[1]))
        job = self.submit("-run", *flags)
        self.assert_ends(job, "DONEWITHERROR")
        info = self.oozie("job", "-info", job)
        self.assertRegex(info, r"(?s)@1 +SUCCEEDED .*2024-01-01 00:00 GMT.*@2 +TIMEDOUT")
        self.assertIn(f"CoordAction ID: {job}@1", self.oozie("job", "-info", re.search(r"\S+-W", info)[0]))
        self.assertIn("/daily/in/02", self.oozie("job", "-info", f"{job}@2"))
        self.assertIn(job, self.oozie("jobs", "-jobtype", "coordinator", "-filter", "status=DONEWITHERROR"))
        for words, left in ((("-action", "1", "-nocleanup"), ["0", "1"]), (("-date", "2024-01-01T00:00Z"), ["2"])):
            self.oozie("job", "-rerun", job, *words)
            self.assert_ends(f"{job}@1", "SUCCEEDED")
            self.assertEqual(self.listing("/daily/out/01"), left)

    def test_a_bundle_submits_its_enabled_coordinators_or_none(self):
        members = "".join(f'<coordinator name="{name}" enabled="{enabled}"><app-path>{path}</app-path>{configuration(out=name, start=start)}</coordinator>'
                          for name, enabled, path, start in (("one", "true", "${root}/c", "2024-01-01T00:00Z"), ("off", "false", "/none", "x"),
                                                             ("two", "true", "${root}/c/coordinator.xml", "${second}")))
        flags = self.deploy("bundle", {"bundle.xml": f'<bundle-app name="b">{members}</bundle-app>', "c/coordinator.xml": """
            <coordinator-app name="bundled" frequency="1440" start="${start}" end="2024-01-03T00:00Z" timezone="UTC">
              <action><workflow><app-path>${root}</app-path>""" + configuration(day="${coord:formatTime(coord:nominalTime(), 'd')}") + """</workflow>
                <sla:info xmlns:sla="uri:oozie:sla:0.2"><sla:nominal-time>${coord:nominalTime()}</sla:nominal-time>
                  <sla:should-end>5</sla:should-end><sla:alert-contact>a</sla:alert-contact></sla:info></action></coordinator-app>""",
            "workflow.xml": workflow(action("a", '<fs><touchz path="${root}/out/${out}${day}"/></fs>'))}, "bundle")
        for words in (("oozie", "job", "-run", *flags, "-Dsecond=soon"), ("oozie", "validate", "bundle/bundle.xml", "-Dsecond=soon"),
                      ("flow", "check", flags[1], "--param", "second=soon")):
            self.assertRegex(self.cluster.expect("tusk", *words, code=1).stderr, "the coordinator two: .*soon")
        self.assertNotIn("bundled", self.oozie("jobs", "-jobtype", "coordinator"))
        second = "second=2024-01-02T00:00Z"
        self.assertRegex(self.cluster.tusk("flow", "check", "bundle/bundle.xml", "--param", second), r"(?s)b is valid.*one: .*two: ")
        self.assertEqual(self.oozie("job", "-dryrun", *flags, "-D" + second),
                         "2024-01-01T00:00Z\n  two is skipped: it has no run at this time\n2024-01-02T00:00Z\n")
        done = self.cluster.expect("tusk", "oozie", "job", "-run", *flags, "-D" + second)
        self.assertRegex(done.stderr, r"(?s)off is not enabled.*<alert-contact>.*its own id")
        jobs = re.fullmatch(r"job: (\S+-C) one\njob: (\S+-C) two\n", done.stdout).groups()
        for job in jobs:
            self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.listing("/bundle/out"), ["one1", "one2", "two2"])
        self.oozie("job", "-rerun", jobs[1], "-action", "1")
        self.assert_ends(f"{jobs[1]}@1", "SUCCEEDED")


class Commands(OozieTest):
    def test_a_job_is_started_suspended_resumed_and_killed(self):
        job = self.submit("-submit", *self.deploy("life", {"lib/wait.sh": "echo waiting; sleep 600", "workflow.xml": workflow(action("a", "<shell><exec>wait.sh</exec></shell>"))}))
        for verb, state in (("-log", "PREP"), ("-start", "RUNNING"), ("-suspend", "SUSPENDED"), ("-resume", "RUNNING")):
            self.oozie("job", verb, job)
            self.assertRegex(self.oozie("jobs"), rf"{job} +w +{state}")
        wait_until(lambda: "waiting" in self.oozie("job", "-log", job), "the log")
        self.assertIn("has ended", self.cluster.expect("tusk", "oozie", "job", "-rerun", job, "-Doozie.wf.rerun.failnodes=true", code=1).stderr)
        self.oozie("job", "-kill", job)
        self.assert_ends(job, "KILLED")

    def test_java_is_refused_or_goes_to_the_configured_program(self):
        flags = self.deploy("java", {"workflow.xml": workflow(action("a", "<java><main-class>Main</main-class><arg>${1 + 1}&lt;</arg></java>"))})
        for words in (("oozie", "job", "-run", *flags), ("oozie", "validate", "java/workflow.xml"), ("flow", "check", flags[1])):
            self.assertIn("<java> actions are not supported", self.cluster.run("tusk", *words).stderr)
        job = self.cluster.tusk("--set", "scheduler.oozie_commands=java=cat", "oozie", "job", "-run", *flags).split()[1]
        self.assert_ends(job, "SUCCEEDED")
        self.assertIn("<arg>2&#60;</arg>", self.oozie("job", "-log", job))
        self.assertIn("oozie job", self.cluster.run("tusk", "--set", "scheduler.oozie_commands=java=cat", "flow", "add", flags[1]).stderr)

    def test_check_finds_the_properties_that_submit_a_file(self):
        local = self.cluster.scratch / "several"
        local.mkdir()
        (local / "daily.xml").write_text('<coordinator-app name="${title}" frequency="1440" start="2024-01-01T00:00Z" end="2024-01-03T00:00Z" '
                                         'timezone="UTC"><action><workflow><app-path>/app</app-path></workflow></action></coordinator-app>')
        for name, text, title in (("job.properties", "title=usual\noozie.wf.application.path=/app", "usual"),
                                  ("job.xml", configuration(title="kind", oozie_coord_application_path="/app"), "kind"),
                                  ("z.properties", "title=named\noozie.coord.application.path=/app/daily.xml", "named")):
            (local / name).write_text(text)
            self.assertIn(f"{title} is valid", self.cluster.tusk("flow", "check", "several/daily.xml"))

    def test_check_finds_datasets_elsewhere_in_a_repository(self):
        coordinator = ('<coordinator-app name="daily" frequency="1440" start="2024-01-01T00:00Z" end="2024-01-03T00:00Z" timezone="UTC"><datasets>'
                       '<include>/apps/logs/datasets.xml</include></datasets><action><workflow><app-path>/app</app-path></workflow></action></coordinator-app>')
        for name, text in ("reports/daily/coordinator.xml", coordinator), ("logs/datasets.xml", "<datasets/>"):
            file = self.cluster.scratch / "repository" / name
            file.parent.mkdir(parents=True)
            file.write_text(text)
        self.assertIn("daily is valid", self.cluster.tusk("flow", "check", "repository/reports/daily/coordinator.xml"))

    def test_check_reads_the_flags_of_sqoop(self):
        for command, message in (("import --connect jdbc:mysql://db/d --table t", ""), ("job --meta-connect jdbc:hsqldb:hsql://m/s --exec j", "saved jobs"),
                                 ("import --table ${wf:id()}", "is not checked"), ("codegen --table t", "codegen is not supported"),
                                 ("--options-file f", "is not checked"), ("import --table t", "--connect is required"), ("job --exec j -- --bogus 1", "--bogus"),
                                 ("eval --connect jdbc:mysql://db/d", "needs --query"), ("list-tables --connect jdbc:mysql://db/d --bogus", "--bogus"),
                                 ("import --connect jdbc:mysql://db/d --table t --target-dir s3a://b/t", "of another file system, s3a"),
                                 ("import --connect jdbc:hsqldb:file:d --table t", "sqoop: --connect"),
                                 ("job --create j -- export --connect jdbc:mysql://db/d --table t --export-dir d --call p", "--call")):
            (self.cluster.scratch / "sqoop.xml").write_text(workflow(action("a", f"<sqoop><command>{command}</command></sqoop>")))
            done = self.cluster.run("tusk", "flow", "check", "sqoop.xml")
            self.assertIn(message, done.stderr)
            self.assertEqual(done.returncode, 0 if message in ("", "saved jobs", "is not checked") else 1, done.stderr)

    def test_prepare_does_not_delete_a_home_directory(self):
        self.cluster.tusk("dfs", "-mkdir", "-p", "kept")
        job = self.submit("-run", "-Dunset=", *self.deploy("home", {"workflow.xml": workflow(
            action("a", '<shell><prepare><delete path="/user/${wf:user()}/${unset}"/></prepare><exec>true</exec></shell>'))}))
        self.assert_ends(job, "KILLED")
        self.cluster.tusk("dfs", "-test", "-d", "kept")

    def test_streaming_distcp_and_archives_in_a_sub_workflow(self):
        (self.cluster.scratch / "jobs").mkdir()
        with tarfile.open(self.cluster.scratch / "jobs/tools.tgz", "w:gz") as archive:
            archive.add(__file__, "inside")
        job = self.submit("-run", *self.deploy("jobs", {"in/1": "a 1\nb 2\na 3\n", "out/old": "", "sub/map.sh": "#!/bin/sh\ncut -c1\n", "workflow.xml": workflow(
            action("a", "<sub-workflow><app-path>${root}/sub</app-path><propagate-configuration/></sub-workflow>", "b"),
            action("b", "<distcp><arg>${root}/out</arg><arg>${root}/copy</arg></distcp>", "c"),
            action("c", "<shell><exec>test</exec><argument>-s</argument><argument>t/inside</argument><archive>tools.tgz#t</archive></shell>")),
            "sub/workflow.xml": workflow(action("a", '<map-reduce><name-node>${nameNode}</name-node><prepare><delete path="${root}/out"/></prepare>'
                                                "<streaming><mapper>map.sh</mapper><reducer>uniq -c</reducer></streaming>" +
                                                configuration(mapred_input_dir="${root}/in", mapred_output_dir="${root}/out", mapred_job_queue_name="default") +
                                                "<file>map.sh</file></map-reduce>"))}))
        self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/jobs/copy/part*").split(), ["2", "a", "1", "b"])

    def test_counters_of_a_streaming_job_and_of_a_configured_program(self):
        report = self.cluster.scratch / "report"
        report.write_text("#!/bin/sh\nprintf 'INFO mapreduce.Job: Counters: 1\\n\\tmy.Enum\\n\\t\\tBAD=12\\nINFO done\\n' >&2\n")
        report.chmod(0o755)
        counts = "-".join(f"${{hadoop:counters('a'){name}}}" for name in (
            "[RECORDS][MAP_IN]", "[RECORDS][MAP_OUT]", "[RECORDS][GROUPS]", "[RECORDS][REDUCE_OUT]", "['my.lines']['Read']"))
        flags = self.deploy("counts", {"in/1": "a\nb\na\nc\n", "map.sh": "#!/bin/sh\ngrep -v c\necho reporter:counter:my.lines,Read,7 >&2\n", "workflow.xml": workflow(
            action("a", "<map-reduce><streaming><mapper>map.sh</mapper><reducer>head -1</reducer></streaming>" +
                   configuration(mapred_input_dir="${root}/in", mapred_output_dir="${root}/out") + "<file>map.sh</file></map-reduce>", "b"),
            action("b", "<map-reduce/>", "c"),
            action("c", f"""<fs><touchz path="${{root}}/seen/{counts}-${{hadoop:counters('b')['my.Enum']['BAD']}}"/></fs>"""))})
        for program, state in ((report, "SUCCEEDED"), ("false", "KILLED")):
            self.assert_ends(self.cluster.tusk("--set", f"scheduler.oozie_commands=map-reduce={program}", "oozie", "job", "-run", *flags).split()[1], state)
            self.cluster.tusk("dfs", "-rm", "-r", "/counts/out")
        self.assertEqual(self.listing("/counts/seen"), ["4-3-2-1-7-12"])

    def test_input_logic_starts_a_run_when_one_alternative_arrives(self):
        datasets = "".join(f"""<dataset name="{name}" frequency="1440" initial-instance="2024-01-01T00:00Z" timezone="UTC">
                               <uri-template>/logic/{name}/${{DAY}}</uri-template></dataset>""" for name in "ab")
        events = "".join(f'<data-in name="{name}" dataset="{name}"><instance>${{coord:current(0)}}</instance></data-in>' for name in "ab")
        job = self.submit("-run", *self.deploy("logic", {"b/01/part": "", "coordinator.xml": f"""
            <coordinator-app name="c" frequency="1440" start="2024-01-01T00:00Z" end="2024-01-02T00:00Z" timezone="UTC">
              <datasets>{datasets}</datasets><input-events>{events}</input-events>
              <input-logic><or name="either"><data-in dataset="a"/><data-in dataset="b"/></or></input-logic>
              <action><workflow><app-path>${{root}}</app-path>{configuration(chosen="${coord:dataIn('either')}")}</workflow></action></coordinator-app>""",
            "workflow.xml": workflow(action("a", '<fs><touchz path="${chosen}/read"/></fs>'))}, "coord"))
        wait_until(lambda: "/logic/a/01/_SUCCESS" in self.cluster.run("tusk", "oozie", "job", "-info", f"{job}@1").stdout, "the missing inputs")
        self.cluster.tusk("dfs", "-touchz", "/logic/b/01/_SUCCESS")
        self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.listing("/logic/b/01"), ["_SUCCESS", "part", "read"])
        # Oozie's CoordRerunXCommand resolves the inputs again only with -refresh.
        self.cluster.tusk("dfs", "-mkdir", "-p", "/logic/a/01")
        self.cluster.tusk("dfs", "-touchz", "/logic/a/01/_SUCCESS")
        for flags, in_a in (((), ["_SUCCESS"]), (("-refresh",), ["_SUCCESS", "read"])):
            self.oozie("job", "-rerun", job, "-action", "1", *flags)
            self.assert_ends(job, "SUCCEEDED")
            self.assertEqual(self.listing("/logic/a/01"), in_a)

    def test_a_rerun_reads_what_a_search_had_found(self):
        job = self.submit("-run", *self.deploy("latest", {"data/03/_SUCCESS": "", "coordinator.xml": f"""
            <coordinator-app name="c" frequency="1440" start="2024-01-01T00:00Z" end="2024-01-02T00:00Z" timezone="UTC">
              <datasets><dataset name="d" frequency="1440" initial-instance="2024-01-01T00:00Z" timezone="UTC">
                <uri-template>/latest/data/${{DAY}}</uri-template></dataset></datasets>
              <input-events><data-in name="in" dataset="d"><instance>${{coord:future(0, 5)}}</instance></data-in></input-events>
              <action><workflow><app-path>${{root}}</app-path>{configuration(chosen="${coord:dataIn('in')}")}</workflow></action></coordinator-app>""",
            "workflow.xml": workflow(action("a", '<fs><touchz path="${chosen}/read"/></fs>'))}, "coord"))
        self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.listing("/latest/data/03"), ["_SUCCESS", "read"])
        self.cluster.tusk("dfs", "-mkdir", "/latest/data/02")
        self.cluster.tusk("dfs", "-touchz", "/latest/data/02/_SUCCESS")
        for flags, in_earlier in (((), ["_SUCCESS"]), (("-refresh",), ["_SUCCESS", "read"])):
            self.oozie("job", "-rerun", job, "-action", "1", *flags)
            self.assert_ends(job, "SUCCEEDED")
            self.assertEqual(self.listing("/latest/data/02"), in_earlier)


class Queries(OozieTest):
    def test_hive_hive2_and_sqoop(self):
        host, port = self.cluster.setting("sql.address").split(":")
        self.cluster.tusk("sqoop", "job", "--meta-connect", "jdbc:hsqldb:hsql://etl/sqoop", "--create", "nightly", "--",
                          "import", "--connect", "jdbc:mysql://db/shop", "--table", "orders")
        job = self.submit("-run", *self.deploy("queries", {
            "make.q": "CREATE TABLE ${T} (n INT); INSERT INTO ${T} VALUES (${hiveconf:first});",
            "hive-site.xml": configuration(hive_metastore_uris="thrift://metastore:9083", oozie_hive_defaults="none.xml",
                                           hive_smbjoin_cache_rows="10000", first="1"), "workflow.xml": workflow(
                action("a", "<hive><job-xml>hive-site.xml</job-xml><script>make.q</script><param>T=numbers</param></hive>", "b"),
                action("b", "<hive2><jdbc-url>jdbc:hive2://server:10000/default</jdbc-url><query>INSERT INTO numbers VALUES (${1 + 1});</query></hive2>", "c"),
                action("c", f"<sqoop><command>eval --connect jdbc:postgresql://{host}:{port}/tusk --query TABLE/**/numbers</command></sqoop>", "d"),
                action("d", "<sqoop>" + configuration(sqoop_metastore_client_autoconnect_url="jdbc:hsqldb:hsql://etl/sqoop") +
                       "<command>job --list</command></sqoop>"))}))
        self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.cluster.tusk("sql", "-At", "-c", "SELECT n FROM numbers ORDER BY n").split(), ["1", "2"])
        self.assertIn("| 2 ", self.oozie("job", "-log", f"{job}@c"))
        self.assertIn("nightly", self.oozie("job", "-log", f"{job}@d"))

    def test_prepare_is_not_repeated_after_a_commit(self):
        job = self.submit("-run", *self.deploy("once", {"workflow.xml": workflow(action("a", """<hive><prepare><delete path="/once/out"/></prepare>
            <query>INSERT OVERWRITE DIRECTORY '/once/out' SELECT 7; INSERT INTO late VALUES (1);</query></hive>"""))}))
        self.assert_ends(job, "KILLED")
        self.cluster.tusk("sql", "-c", "CREATE TABLE late (n int)")
        self.oozie("job", "-rerun", job, "-Doozie.wf.rerun.failnodes=true")
        self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/once/out/*"), "7\n")

    def test_pig(self):
        job = self.submit("-run", *self.deploy("pig", {"in": "a\t1\nb\t2\n", "out/old": "", "s.pig": "a = LOAD '$ROOT/in' AS (k, n:int); b = FILTER a BY n > 1; STORE b INTO '$ROOT/out';",
                                                       "workflow.xml": workflow(action("a", '<pig><prepare><delete path="${root}/out"/></prepare>' + configuration(mapred_compress_map_output="true") +
                                                                                       "<script>s.pig</script><param>ROOT=${root}</param></pig>"))}))
        self.assert_ends(job, "SUCCEEDED")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/pig/out/part*"), "b\t2\n")


class Secured(OozieTest):
    FLAGS = ("--secure",)

    def test_a_job_has_the_rights_of_its_owner(self):
        flags = self.deploy("rights", {"workflow.xml": workflow(action("a", '<fs><mkdir path="/user/${wf:user()}/made"/><delete path="${root}"/></fs>'))})
        self.cluster.tusk("dfs", "-mkdir", "-p", "/user/ann")
        self.cluster.tusk("dfs", "-chown", "ann", "/user/ann")
        job = self.cluster.tusk("oozie", "job", "-run", "-Duser.name=root", *flags, user="ann").split()[1]
        self.assert_ends(job, "KILLED")
        self.assertIn("FS014", self.oozie("job", "-info", job))
        self.assertEqual(self.cluster.tusk("dfs", "-stat", "%u", "/user/ann/made"), "ann\n")
        self.cluster.expect("tusk", "oozie", "job", "-rerun", job, "-Doozie.wf.rerun.failnodes=true", user="bob", code=1)
