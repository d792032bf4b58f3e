"""What an ordinary user does from Python on a secured cluster with three masters."""

import os
import sys
import unittest
import venv
from pathlib import Path

from cluster_test import HEADER
from local_cluster import LocalCluster, set_flags
from memory_test import HERE, peer_results
from python_frames import python_with_frames


class OrdinaryUser(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        settings = {"dfs.replication": "1", "mapreduce.map_slots": "3", "isolation.read_paths": f"{Path(sys.executable).parents[1].resolve()},{sys.base_prefix}"}
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", *set_flags(settings), nodes=1, masters=3))
        cls.cluster.tusk("dfs", "-mkdir", "-p", "/user/ann")
        cls.cluster.tusk("dfs", "-chown", "ann", "/user/ann")

    def test_batch_mode_gives_the_results_of_pyflink(self):
        self.cluster.expect(sys.executable, "-m", "tusk.run", "--parallelism", "2", HERE / "batch_mode.py", user="ann", env={"RESULTS": "/user/ann/batch"})
        self.assertEqual(sorted(self.cluster.tusk("dfs", "-cat", "/user/ann/batch/*").splitlines()), peer_results("batch_mode"))

    def test_compiled_requirements_reach_the_tasks(self):
        scratch = self.cluster.scratch
        (scratch / "wheels").mkdir()
        (scratch / "requirements.txt").write_text("numpy==2.2.6\n")
        (scratch / "norm.py").write_text(HEADER + """
import sys
def norm(vector):
    import numpy
    return f"{numpy.__version__} {numpy.linalg.norm(vector)}"
env.set_python_requirements(*sys.argv[1:])
env.from_collection([[3, 4]]).map(norm).sink_to(files("/user/ann/norm"))
env.execute()""")
        refused = self.cluster.expect(sys.executable, "norm.py", "requirements.txt", "wheels", user="ann", code=1)
        self.assertRegex(refused.stderr, "(?s)pip cannot install.*numpy")
        self.cluster.expect(sys.executable, "norm.py", "requirements.txt", user="ann")
        self.assertEqual(self.cluster.tusk("dfs", "-cat", "/user/ann/norm/*"), "2.2.6 5.0\n")

    def test_tusk_run_submits_from_a_virtual_environment_that_tasks_cannot_read(self):
        scratch = self.cluster.scratch
        # Only the sandbox shall hide the environment, so that a task can still execute the link to the interpreter.
        self.cluster.root.chmod(0o755)
        venv.create(scratch / "venv", symlinks=True)
        (scratch / "prints.py").write_text(HEADER + "env.from_collection([21]).map(lambda n: f'twice is {2 * n}').print()\nenv.execute()")
        [packages] = Path(sys.executable).parents[1].glob("lib/*/site-packages")
        path = f"{os.environ['PYTHONPATH']}:{packages}"
        self.cluster.expect(scratch / "venv/bin/python", "-m", "tusk.run", "--parallelism", "1", "prints.py", user="ann", env={"PYTHONPATH": path})
        logs = self.cluster.expect("tusk", "stream", "logs", "prints", user="ann").stdout
        self.assertIn("twice is 42", logs)
        self.assertRegex(logs, "cannot use .*venv/bin/python")

    def test_fsspec_opens_files(self):
        self.addCleanup(self.cluster.restart, "down")
        self.cluster.expect(python_with_frames(), HERE / "dfs_files.py", user="ann", env={"LEADER": self.cluster.leader("namenode")})
