"""Hadoop Streaming as scripts see it. The expected names and values are those of Hadoop 3.4.2 on YARN and HDFS."""
import socket
import tarfile
import unittest

import pytest
from local_cluster import BIN, LocalCluster

pytestmark = pytest.mark.ci

HADOOP_HOME = BIN.parent / "lib/tusk/hadoop"
NUMBERS = "".join(f"{number}\n" for number in range(1, 1001))
# The names of Hadoop 1, and those that have replaced them.
OLD_NAMES = {
    "job_local_dir": "mapreduce_job_local_dir",
    "map_input_file": "mapreduce_map_input_file",
    "map_input_length": "mapreduce_map_input_length",
    "map_input_start": "mapreduce_map_input_start",
    "mapred_cache_localArchives": "mapreduce_job_cache_local_archives",
    "mapred_cache_localFiles": "mapreduce_job_cache_local_files",
    "mapred_input_dir": "mapreduce_input_fileinputformat_inputdir",
    "mapred_job_id": "mapreduce_job_id",
    "mapred_job_name": "mapreduce_job_name",
    "mapred_local_dir": "mapreduce_cluster_local_dir",
    "mapred_map_tasks": "mapreduce_job_maps",
    "mapred_output_dir": "mapreduce_output_fileoutputformat_outputdir",
    "mapred_reduce_tasks": "mapreduce_job_reduces",
    "mapred_skip_on": "mapreduce_job_skiprecords",
    "mapred_task_id": "mapreduce_task_attempt_id",
    "mapred_task_is_map": "mapreduce_task_ismap",
    "mapred_task_partition": "mapreduce_task_partition",
    "mapred_tip_id": "mapreduce_task_id",
    "mapred_work_output_dir": "mapreduce_task_output_dir",
}


class Streaming:
    """What is tested both on a plain and on a secured cluster."""

    flags: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--no-console", "--set", "dfs.replication=1", *cls.flags, nodes=1))
        cls.cluster.tusk("dfs", "-mkdir", "-p", "/user/ann")
        cls.cluster.tusk("dfs", "-chown", "ann", "/user/ann")
        cls.fs("-mkdir", "in")
        cls.fs("-put", "-", "in/a", stdin=NUMBERS)
        cls.fs("-put", "-", "in/b", stdin="b\n")
        cls.uri = cls.hadoop("hdfs", "getconf", "-confKey", "fs.defaultFS").strip()

    @classmethod
    def hadoop(cls, program, *words, **options):
        return cls.cluster.output(HADOOP_HOME / "bin" / program, *words, user="ann", **options)

    @classmethod
    def fs(cls, *words, **options):
        return cls.hadoop("hadoop", "fs", *words, **options)

    def names(self, directory):
        lines = [line.split() for line in self.fs("-ls", "-R", directory).splitlines()]
        return sorted(line[-1].split(f"{directory}/")[1] for line in lines if line[0].startswith("-"))

    def script(self, name, text):
        (self.cluster.scratch / name).write_text("#!/bin/sh\nset -e\n" + text)
        return name

    def test_side_files_are_committed_only_from_the_attempt_that_succeeds(self):
        script = self.script("side.sh", """
            cat >/dev/null
            name=models/$mapreduce_task_ismap-$mapreduce_task_partition-${mapreduce_task_attempt_id##*_}
            hadoop fs -mkdir "$mapreduce_task_output_dir/models"
            echo "$USER" >"$TMPDIR/model"
            hadoop fs -put "$TMPDIR/model" "$mapred_work_output_dir/$name"
            [ "$name" != models/true-1-0 ]
            """)
        self.hadoop("mapred", "streaming", "-D", "mapreduce.map.speculative=false", "-files", script, "-input", "in", "-output", "sides",
                    "-mapper", script, "-reducer", script)
        self.assertEqual(self.names("sides"), ["_SUCCESS", "models/false-0-0", "models/true-0-0", "models/true-1-1", "part-00000"])
        self.assertEqual(self.fs("-cat", "sides/models/true-1-1"), "ann\n")
        self.assertEqual(self.fs("-stat", "%u", "sides/models/true-1-1"), "ann\n")


class Secured(Streaming, unittest.TestCase):
    flags = ("--secure",)


class Plain(Streaming, unittest.TestCase):
    def variables(self, output, *command):
        """Runs a job, and returns the environment of each task by the end of its id, such as m_000000."""
        script = self.script("dump.sh", """
            [ "$mapreduce_task_ismap" = true ] && cat >/dev/null || cat
            env | sed "s/^/${mapreduce_task_id#task_*_*_} /"
            """)
        self.cluster.output(*command, "-files", f"{script}#m.sh", "-input", "in/a", "-output", output, "-mapper", 'm.sh a=b "c*_-.~"',
                            "-reducer", "m.sh", user="ann")
        tasks = {}
        for line in self.fs("-cat", f"{output}/part-*").splitlines():
            task, _, variable = line.rstrip("\t").partition(" ")
            name, _, value = variable.partition("=")
            tasks.setdefault(task, {})[name] = value
        return tasks

    def test_the_environment_has_hadoops_values(self):
        with tarfile.open(self.cluster.scratch / "tools.tar", "w") as archive:
            archive.add(__file__, "tool")
        tasks = self.variables("env", HADOOP_HOME / "bin/mapred", "streaming", "-D", "mapred.map.tasks=2", "-D", "my.prop=1", "-D", "mapred.job.name=nm",
                               "-D", "mapreduce.reduce.memory.mb=2048", "-archives", "tools.tar#tools", "-cmdenv", "A=b")
        self.assertEqual(sorted(tasks), ["m_000000", "m_000001", "r_000000"])
        home = f"{self.uri}/user/ann"
        of_job = {
            "A": "b",
            "LOGNAME": "ann",
            "USER": "ann",
            "dfs_blocksize": "134217728",
            "dfs_replication": "1",
            "fs_defaultFS": self.uri,
            "fs_permissions_umask_mode": "022",
            "mapred_input_format_class": "org.apache.hadoop.mapred.TextInputFormat",
            "mapred_output_format_class": "org.apache.hadoop.mapred.TextOutputFormat",
            "mapreduce_framework_name": "yarn",
            "mapreduce_input_fileinputformat_inputdir": f"{home}/in/a",
            "mapreduce_job_maps": "2",
            "mapreduce_job_name": "nm",
            "mapreduce_job_output_key_class": "org.apache.hadoop.io.Text",
            "mapreduce_job_queuename": "default",
            "mapreduce_job_reduces": "1",
            "mapreduce_job_skiprecords": "false",
            "mapreduce_job_submithostname": socket.gethostname(),
            "mapreduce_job_user_name": "ann",
            "mapreduce_job_working_dir": home,
            "mapreduce_map_cpu_vcores": "1",
            "mapreduce_map_maxattempts": "4",
            "mapreduce_map_speculative": "true",
            "mapreduce_output_fileoutputformat_compress": "false",
            "mapreduce_output_fileoutputformat_outputdir": f"{home}/env",
            "mapreduce_reduce_memory_mb": "2048",
            "mapreduce_task_timeout": "600000",
            "my_prop": "1",
            "stream_map_streamprocessor": "m.sh+a%3Db+%22c*_-.%7E%22",
            "stream_reduce_streamprocessor": "m.sh",
        }
        # The larger split has the first map.
        splits = {"m_000000": (f"{home}/in/a", "1946", "1947"), "m_000001": (f"{home}/in/a", "0", "1946"), "r_000000": (None, None, None)}
        for task, found in tasks.items():
            with self.subTest(task):
                self.assertEqual({name: found.get(name) for name in of_job}, of_job)
                self.assertEqual(tuple(found.get(f"mapreduce_map_input_{name}") for name in ("file", "start", "length")), splits[task])
                self.assertEqual({old: found.get(old) for old in OLD_NAMES}, {old: found.get(new) for old, new in OLD_NAMES.items()})
                job = found["mapreduce_job_id"].removeprefix("job_")
                self.assertEqual(found["mapreduce_task_id"], f"task_{job}_{task}")
                self.assertRegex(found["mapreduce_task_attempt_id"], rf"^attempt_{job}_{task}_\d+$")
                self.assertEqual(found["mapreduce_task_partition"], task[-1])
                self.assertEqual(found["mapreduce_task_ismap"], "true" if task[0] == "m" else "false")
                self.assertRegex(found["mapreduce_task_output_dir"], f"^{self.uri}/.*{found['mapreduce_task_attempt_id']}")
                self.assertEqual(found["mapreduce_job_cache_local_files"], found["PWD"] + "/m.sh")
                self.assertEqual(found["mapreduce_job_cache_local_archives"], found["PWD"] + "/tools")
                self.assertRegex(found["mapreduce_job_cache_files"], "^/.*#m.sh$")
                self.assertRegex(found["mapreduce_job_cache_archives"], "^/.*#tools$")
                self.assertEqual(found["LD_LIBRARY_PATH"].split(":")[0], found["PWD"])
                self.assertTrue(found["TMPDIR"].startswith(found["PWD"] + "/"))
        self.assertEqual(len({found["mapreduce_job_local_dir"] for found in tasks.values()}), 1)

    def test_tusks_command_keeps_its_names_and_paths(self):
        found = self.variables("own", "tusk", "job", "streaming")["m_000000"]
        self.assertEqual(self.names("own"), ["_SUCCESS", "part-r-00000"])
        self.assertEqual((found["mapreduce_map_input_file"], found["mapreduce_job_maps"]), ("/user/ann/in/a", "1"))

    def test_lines_are_cut_partitioned_and_written_as_in_hadoop(self):
        identity = "org.apache.hadoop.mapred.lib.Identity"
        jobs = {
            "crs_in_the_input": ("a\rb\rc\r", ["-mapper", "wc -l", "-reducer", "NONE"], "3\t\n"),
            "crs_in_the_output": ("a,b\n", ["-mapper", "tr , '\\r'", "-reducer", "wc -l"], "2\t\n"),
            "keys_alone": ("a\n", ["-mapper", "cat", "-reducer", "cat -A"], "a^I$\t\n"),
            "variables": ("a\n", ["-D", "my.a=hello", "-D", "my.b=${my.a}-${other}", "-mapper", "printenv my_b"], "hello-${other}\t\n"),
            "offsets": ("line1\nline2\nline3\n", ["-mapper", identity + "Mapper", "-reducer", identity + "Reducer"], "0\tline1\n6\tline2\n12\tline3\n"),
            "partitions": ("a\nb\nc\ndog\nfox\nlazy\n\u00fcber\n", ["-mapper", "cat", "-reducer", "paste -s", "-numReduceTasks", "3"],
                           "b\t\tdog\t\nc\t\tfox\t\t\u00fcber\t\na\t\tlazy\t\n"),
        }
        for name, (text, flags, expected) in jobs.items():
            with self.subTest(name):
                self.fs("-put", "-", f"{name}.txt", stdin=text)
                self.hadoop("mapred", "streaming", *flags, "-input", f"{name}.txt", "-output", name)
                self.assertEqual(self.fs("-cat", f"{name}/part-*"), expected)

    def test_parts_have_the_names_of_the_old_api(self):
        jobs = {"reduced": (["-numReduceTasks", "2"], ["part-00000", "part-00001"]),
                "mapped": (["-numReduceTasks", "0"], ["part-00000", "part-00001"]),
                "packed": (["-D", "mapred.output.compress=true"], ["part-00000.deflate"]),
                "records": (["-D", "mapred.output.compress=true", "-outputformat", "SequenceFileOutputFormat"], ["part-00000"])}
        for output, (flags, parts) in jobs.items():
            self.hadoop("hadoop", "jar", "hadoop-streaming.jar", *flags, "-input", "in", "-output", output, "-mapper", "cat")
            self.assertEqual(self.names(output), ["_SUCCESS", *parts])

    def test_the_number_of_maps_is_obeyed_and_each_line_is_read_once(self):
        self.hadoop("mapred", "streaming", "-D", "mapreduce.job.maps=5", "-input", "in/a", "-input", "in/b", "-output", "cut", "-mapper", "cat",
                    "-reducer", "NONE")
        self.assertEqual(self.names("cut"), ["_SUCCESS", *(f"part-0000{number}" for number in range(6))])
        self.assertEqual(self.fs("-cat", "cut/part-*"), (NUMBERS + "b\n").replace("\n", "\t\n"))

    def test_the_output_has_the_submitters_settings(self):
        self.hadoop("mapred", "streaming", "-D", "fs.permissions.umask-mode=077", "-D", "dfs.blocksize=1048576", "-D", "dfs.replication=2",
                    "-input", "in", "-output", "private", "-mapper", "cat")
        self.assertEqual(self.fs("-stat", "%a %o %r", "private/part-00000"), "600 1048576 2\n")

    def test_a_umask_may_shut_the_owner_out(self):
        self.hadoop("mapred", "streaming", "-D", "fs.permissions.umask-mode=700", "-input", "in", "-output", "shut", "-mapper", "cat")
        self.assertEqual(self.fs("-stat", "%a", "shut"), "77\n")
