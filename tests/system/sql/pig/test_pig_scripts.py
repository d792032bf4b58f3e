"""The scripts in cases/ do what they did in Apache Pig. apache_pig.py explains the comparison, and records a new script's output."""
import shutil

import pytest
from apache_pig import CASES, difference, run_locally

pytestmark = pytest.mark.cluster(nodes=2)
SCRIPTS = sorted(CASES.glob("*.pig"))
JOBS_IN_CI = ("06-cogroup", "10-nested")
# Scripts with `sh` are left out, since it sees only local files.
JOBS = [pytest.param(script, marks=[pytest.mark.ci] if script.stem in JOBS_IN_CI else []) for script in SCRIPTS if "\nsh " not in script.read_text()]


@pytest.fixture(scope="module")
def cluster_with_inputs(cluster):
    shutil.copytree(CASES, cluster.scratch, dirs_exist_ok=True)
    cluster.tusk("fs", "-mkdir", "-p", "/cases")
    cluster.tusk("fs", "-put", *sorted(CASES.glob("*.txt")), "/cases")
    return cluster


@pytest.mark.ci
@pytest.mark.parametrize("script", SCRIPTS, ids=lambda script: script.stem)
def test_in_local_mode(script, tmp_path):
    shutil.copytree(CASES, tmp_path, dirs_exist_ok=True)
    problem = difference(script, run_locally(tmp_path / script.name))
    assert not problem, problem


@pytest.mark.parametrize("script", JOBS, ids=lambda script: script.stem)
def test_as_jobs(script, cluster_with_inputs):
    """Each query that can be a job is one."""
    (cluster_with_inputs.scratch / script.name).write_text("SET tusk.mode batch; cd /cases; " + script.read_text())
    problem = difference(script, cluster_with_inputs.run("tusk_pig", script.name))
    assert not problem, problem
