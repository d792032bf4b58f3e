"""`hadoop jar` and Oozie's actions with unmodified Java jobs."""
import random
import re
import unittest
import zipfile
from concurrent.futures import ThreadPoolExecutor
from glob import glob
from pathlib import Path

import maven
import pytest
from apache_hadoop import (
    RealHdfs,
    client_libraries,
    server_libraries,
    write_configuration,
)
from apache_yarn import start_yarn, yarn_settings
from local_cluster import BIN, LocalCluster, set_flags
from waiting import wait_until

HADOOP = BIN.parent / "lib/tusk/hadoop/bin/hadoop"
HERE = Path(__file__).parent
# It has the name of one of Hadoop's jars, and must still run.
JAR = "hadoop-streaming-examples.jar"
LENGTHS = "a\t1\nbcd\t3\n"


def examples_jar():
    return glob(maven.libraries("hadoop-examples", "org.apache.hadoop:hadoop-mapreduce-examples:3.4.2:") + ".jar")[0]


class JavaTest(unittest.TestCase):
    user = ""

    @classmethod
    def start(cls, jars, *flags, **options):
        cls.cluster = LocalCluster("--no-console", "--set", f"java.class_path={jars}", *flags, **options)
        cls.cluster.env["HADOOP_OPTS"] = " ".join(maven.QUICK_START)
        cls.enterClassContext(cls.cluster)
        classes = Path(maven.compiled(client_libraries(), HERE / "Lengths.java").split(":")[0])
        for name, pattern in ((JAR, "Lengths*"), ("plain.jar", "Lengths*"), ("first.jar", "First*"), ("second.jar", "Second*")):
            with zipfile.ZipFile(cls.cluster.scratch / name, "w") as jar:
                jar.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\n" + ("Main-Class: Lengths\n" if name == JAR else ""))
                jar.writestr("packed.txt", "packed ")
                for file in classes.glob(pattern):
                    jar.write(file, file.name)
        (cls.cluster.scratch / "side.txt").write_text("side ")
        cls.cluster.tusk("dfs", "-put", "-", "/lines", stdin="bcd\na\n")

    def jar(self, *words, **options):
        return self.cluster.expect(HADOOP, "jar", *words, **{"user": self.user, "timeout": 900} | options)

    def output(self, directory):
        return self.cluster.tusk("dfs", "-cat", f"{directory}/part-*", user=self.user)


class Secured(JavaTest):
    user = "ann"

    @classmethod
    def setUpClass(cls):
        settings = {"login.hadoop_protection": "privacy", "isolation.read_paths": client_libraries().removesuffix("/*")}
        cls.start(client_libraries(), "--secure", "--flows", *set_flags(settings), masters=3)
        for words in (("-mkdir", "-p"), ("-chown", "ann"), ("-chmod", "700")):
            cls.cluster.tusk("dfs", *words, "/user/ann")

    @pytest.mark.ci
    def test_generic_options_and_the_main_class_of_the_manifest(self):
        site = write_configuration(self.cluster.scratch / "site", {"fs.defaultFS": "hdfs://old", "dfs.nameservices": "old"})
        done = self.jar(JAR, "-D", "prefixes=note,unpacked/packed.txt", "-Dclasses=FirstLibrary,SecondLibrary", "-files", "side.txt#note",
                        "-archives", "plain.jar#unpacked", "-libjars", "first.jar", "/lines", "options",
                        env={"HADOOP_CLASSPATH": "second.jar", "HADOOP_CONF_DIR": str(site), "TUSK_DFS_UMASK": "027"})
        self.assertIn("on this machine", done.stderr)
        self.assertEqual(self.output("options"), "side packed a\t1\nside packed bcd\t3\n")
        self.assertEqual(self.cluster.tusk("dfs", "-stat", "%u %a", "/user/ann/options/_SUCCESS"), "ann 640\n")

    def test_failures_have_the_exit_code_of_the_program(self):
        self.jar(JAR, code=7)
        self.assertIn("missing.txt", self.jar(JAR, "-Dprefixes=missing.txt", "/lines", "failed", code=1).stderr)
        self.cluster.refused("dfs", "-test", "-e", "/user/ann/failed/_SUCCESS")
        self.assertIn("Permission denied", self.jar(JAR, "/lines", "/user/ann/of-bob", user="bob", code=1).stderr)

    def test_the_native_library_is_looked_for_beside_the_jars(self):
        variables = {"TUSK_JAVA_CLASS_PATH": f"/opt/h/share/hadoop/common/*:{client_libraries()}", "JAVA_LIBRARY_PATH": "/own"}
        done = self.cluster.expect("tusk", "java", "-XshowSettings:properties", "-version", env=variables)
        self.assertRegex(done.stderr, r"java.library.path = /own\s+/opt/h/lib/native\n")

    @pytest.mark.ci
    def test_what_is_missing_is_named(self):
        self.assertIn("java.class_path", self.jar(JAR, env={"TUSK_JAVA_CLASS_PATH": "/none/*"}, code=1).stderr)
        self.assertIn("install Java", self.jar(JAR, env={"JAVA_HOME": "/none"}, code=1).stderr)

    def test_two_jobs_at_once_survive_a_failover(self):
        cluster, temporary = self.cluster, self.cluster.scratch / "temporary"
        temporary.mkdir()
        cluster.tusk("dfs", "-put", "-", "many", stdin="bcd\na\n" * 500_000, user="ann")
        with ThreadPoolExecutor() as pool:
            jobs = [pool.submit(self.jar, "plain.jar", "Lengths", "many", name, env={"TMPDIR": str(temporary)}) for name in ("one", "two")]
            wait_until(lambda: cluster.run("tusk", "dfs", "-test", "-e", "/user/ann/one").returncode == 0, "the job's start")
            cluster.kill(cluster.leader("namenode"))
            self.addCleanup(cluster.restart, "down")
            self.assertFalse(jobs[0].done())
        for job, name in zip(jobs, ("one", "two")):
            job.result()
            self.assertTrue(self.output(name) == "a\t1\n" * 500_000 + "bcd\t3\n" * 500_000)
        self.assertEqual(list(temporary.iterdir()), [])

    def test_oozie_runs_both_actions_in_the_sandbox(self):
        job = {"mapred.mapper.class": "Lengths$Measure", "mapred.input.dir": "/lines", "mapred.output.dir": "${wf:actionData('a')['next']}",
               "mapred.output.key.class": "org.apache.hadoop.io.Text", "mapred.output.value.class": "org.apache.hadoop.io.IntWritable", "prefixes": "note"}
        properties = "".join(f"<property><name>{name}</name><value>{value}</value></property>" for name, value in job.items())
        workflow = f"""<workflow-app xmlns="uri:oozie:workflow:0.5" name="w"><start to="a"/>
            <action name="a"><java>
              <configuration><property><name>oozie.launcher.mapreduce.map.java.opts</name><value>-Dnext="of b"</value></property></configuration>
              <main-class>Lengths</main-class><java-opts>-Xmx512m -Dother='a b'</java-opts><arg>/lines</arg><arg>of-a</arg>
              <capture-output/></java><ok to="b"/><error to="fail"/></action>
            <action name="b"><map-reduce><configuration>{properties}</configuration><file>side.txt#note</file></map-reduce><ok to="c"/><error to="fail"/></action>
            <decision name="c"><switch><case to="end">${{hadoop:counters('b')[RECORDS][MAP_IN] eq 2}}</case><default to="fail"/></switch></decision>
            <kill name="fail"><message>failed</message></kill><end name="end"/></workflow-app>"""

        def tusk(*words, **options):
            return self.cluster.tusk(*words, user="ann", **options)

        tusk("dfs", "-mkdir", "-p", "app/lib")
        tusk("dfs", "-put", "plain.jar", "app/lib")
        tusk("dfs", "-put", "side.txt", "app")
        tusk("dfs", "-put", "-", "app/workflow.xml", stdin=workflow)
        (self.cluster.scratch / "job.properties").write_text("oozie.wf.application.path=/user/ann/app\n")
        run = tusk("oozie", "job", "-run", "-config", "job.properties").split()[1]
        self.assertEqual(tusk("oozie", "job", "-poll", run, "-timeout", "5", timeout=400).split()[-1], "SUCCEEDED", tusk("oozie", "job", "-log", run))
        self.assertEqual((self.output("of-a"), self.output("of b")), (LENGTHS, "side a\t1\nside bcd\t3\n"))


class Examples(JavaTest):
    def test_twelve_examples_give_the_output_that_they_give_on_hdfs(self):
        self.start(server_libraries())
        cluster, hdfs, numbers = self.cluster, self.enterContext(RealHdfs(nodes=1)), random.Random(1)
        (cluster.scratch / "pairs").write_text("".join(f"{numbers.randrange(50)} {numbers.randrange(5000)}\n" for _ in range(5000)))
        cluster.tusk("dfs", "-put", "pairs", "/pairs")
        cluster.tusk("distcp", "--local", "/pairs", f"{hdfs.web_url}/pairs")
        text = "org.apache.hadoop.io.Text"
        formats = (f"-inFormat org.apache.hadoop.mapreduce.lib.input.KeyValueTextInputFormat -outKey {text} "
                   "-outFormat org.apache.hadoop.mapreduce.lib.output.TextOutputFormat")
        # secondarysort has its own key, grouping comparator and partitioner.
        commands = [f"{name} /pairs /out/{name}" for name in ("wordcount", "multifilewc", "wordmedian", "secondarysort")] + [
            "grep /pairs /out/grep 1[0-9]", "pi 2 100", "randomtextwriter -Dmapreduce.randomtextwriter.totalbytes=10000 /random",
            f"sort -r 1 {formats} -outValue {text} /out/wordcount /out/sort", f"join -r 1 {formats} /out/wordcount /out/multifilewc /out/join",
            "teragen 10000 /out/teragen", "terasort /out/teragen /out/terasort", "teravalidate /out/terasort /out/teravalidate"]
        class_path = maven.compiled(f"{examples_jar()}:{server_libraries()}", HERE / "RunExamples.java")
        words = ("-Djava.security.manager=allow", "RunExamples", *commands)
        ours = cluster.tusk("java", *words, env={"HADOOP_CLASSPATH": class_path}, timeout=900)
        theirs = cluster.output(*maven.java(f"{hdfs.configuration}:{class_path}", *words), timeout=900)
        self.assertEqual(re.findall(r"(?:Pi is|median is).*", ours), re.findall(r"(?:Pi is|median is).*", theirs))
        self.assertRegex(cluster.tusk("distcp", "--local", "--compare", f"{hdfs.web_url}/out", "/out"), r"equal files: 2\d, differences: 0")
        self.assertIn("Pi is", self.jar(examples_jar(), "pi", "1", "10").stdout)
        self.assertIn("Tusk's own wordcount", self.jar(examples_jar(), "wordcount", "/pairs", "/own").stderr)


class Yarn(JavaTest):
    def test_terasort_the_distributed_cache_and_log_aggregation(self):
        self.start(server_libraries())
        cluster = self.cluster
        yarn = RealHdfs(yarn_settings() | {
            "fs.defaultFS": f"hdfs://{cluster.setting('dfs.namenode_address')}", "yarn.log-aggregation-enable": "true",
            "yarn.application.classpath": server_libraries(), "mapreduce.application.classpath": server_libraries(),
            "yarn.nodemanager.address": f"{cluster.subnet}.1:8041", "mapred.child.java.opts": " ".join(maven.QUICK_START)})
        self.addCleanup(yarn.close)
        start_yarn(yarn)
        env = {"HADOOP_CONF_DIR": str(yarn.configuration)}
        (yarn.configuration / "log4j.properties").unlink()
        self.assertIn("on YARN", self.jar(JAR, "-Dprefixes=note", "-Dmapreduce.job.maps=1", "-files", "side.txt#note", "/lines", "/lengths", env=env).stderr)
        self.assertEqual(self.output("/lengths"), "side a\t1\nside bcd\t3\n")
        cluster.expect(HADOOP, "jar", examples_jar(), "teragen", "100000", "/rows")
        # TeraScheduler would name only one of a block's hosts, and only the first DataNode has a NodeManager.
        words = "terasort", "-Dmapreduce.terasort.use.terascheduler=false", "/rows", "/sorted"
        sort = cluster.expect("tusk", "java", "org.apache.hadoop.util.RunJar", examples_jar(), *words, env=env, timeout=900).stderr
        self.assertEqual(re.findall(r"Data-local map tasks=(\d+)", sort), re.findall(r"Launched map tasks=(\d+)", sort), sort)
        self.assertIn("Reduce output records=100000", sort)
        cluster.expect(HADOOP, "jar", examples_jar(), "teravalidate", "/sorted", "/report")
        self.assertRegex(self.output("/report"), r"^checksum\t\w+\n$")
        wait_until(lambda: "_8041\n" in cluster.tusk("dfs", "-ls", "-R", "/tmp/logs"), "the aggregated logs", interval=1)
