"""Training as jobs: the model does not depend on the number of tasks or on lost ones, and training can be watched and cancelled."""
import concurrent.futures
import contextlib
import json
import os
import signal
from pathlib import Path

import pytest
from learning_session import Session, equal, near
from waiting import wait_until

# A task reads whole row groups, of 122,880 rows each.
POINTS = """SELECT sin(n) * 1e3 AS x, cos(n * 0.7) / 1e3 AS y, 'c' || n % 7 AS c, sin(n) + cos(n * 0.7) + n % 7 + sin(n * 1.3) AS amount,
            n % 1000 AS u, n / 1000 AS i FROM generate_series(1, 620000) AS n"""
MODELS = {
    "linear_reg": ("", "x, y, c, amount AS label"),
    "logistic_reg": (", max_iterations = 2", "x, y, c, amount > 3 AS label"),
    "kmeans": (", num_clusters = 3, max_iterations = 2", "x, y, c"),
    "pca": (", num_principal_components = 2", "x, y, amount"),
    "naive_bayes": ("", "c, amount > 3 AS label"),
    "boosted_tree_regressor": (", max_iterations = 2", "x, y, c, amount AS label"),
    "matrix_factorization": (", num_factors = 2, max_iterations = 2", "u AS user, i AS item, amount AS rating"),
    "item_similarity": ("", "n AS user, i % 20 AS item"),
}


def create(session, model_type):
    options, columns = MODELS[model_type]
    table = "(SELECT *, u * 100 + i / 7 AS n FROM points) AS p" if model_type == "item_similarity" else "points"
    session.run(f"CREATE OR REPLACE MODEL m OPTIONS (model_type = '{model_type}'{options}) AS SELECT {columns} FROM {table}")
    return session.value("SELECT md5(parameters) FROM m")


def jobs(session):
    return {job["id"]: job for job in json.loads(session.cluster.tusk("job", "list", "--all", "--json"))}


def jobs_since(session, before):
    return [job for name, job in jobs(session).items() if name not in before]


def assert_no_rows_are_left(session):
    assert ".temporary-training" not in session.cluster.tusk("dfs", "ls", session.cluster.setting("sql.warehouse"))


def compare_numbers_of_tasks(session, model_types, counts):
    session.run(f"CREATE TABLE points AS {POINTS}")
    for model_type in model_types:
        session.run("SET tusk.training_tasks = 0")
        before = jobs(session)
        expected = create(session, model_type)
        equal(jobs_since(session, before), [])
        for count in counts:
            session.run(f"SET tusk.training_tasks = {count}")
            before = jobs(session)
            equal((model_type, count, create(session, model_type)), (model_type, count, expected))
            equal({job["maps"] for job in jobs_since(session, before)}, {count})
    assert_no_rows_are_left(session)


@pytest.mark.ci
def test_tasks_train_the_model_of_one_worker(session):
    compare_numbers_of_tasks(session, ["linear_reg"], [5])


def test_any_number_of_tasks_gives_the_same_model(session):
    compare_numbers_of_tasks(session, MODELS, [1, 2, 5])


def kill_a_task(cluster):
    """A task is a child of the process that starts tasks, and has the same command line."""
    parents = {}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            command = (process / "cmdline").read_bytes()
            if f"{cluster.directory}/data/".encode() in command and b"/tasktracker/jobs/" in command:
                parents[int(process.name)] = int((process / "stat").read_text().rpartition(")")[2].split()[1])
    for task in [process for process, parent in parents.items() if parent in parents]:
        with contextlib.suppress(ProcessLookupError):
            os.kill(task, signal.SIGKILL)
            return True
    return False


def test_a_killed_task_changes_nothing(session):
    session.run(f"CREATE TABLE points AS {POINTS}")
    expected, before = create(session, "kmeans"), jobs(session)
    session.run("SET tusk.training_tasks = 5")

    # A process that is killed may have been idle, so this goes on until the JobTracker has seen an attempt fail.
    def train_and_kill():
        with concurrent.futures.ThreadPoolExecutor() as pool:
            training = pool.submit(create, session, "kmeans")
            wait_until(lambda: training.done() or kill_a_task(session.cluster), "a task", interval=0.02)
            equal(training.result(), expected)
        return any(job["failed_attempts"] > 0 for job in jobs_since(session, before))

    wait_until(train_and_kill, "a failed attempt", 600)


def test_rows_that_do_not_fit_go_to_files(session):
    columns = ", ".join(f"(n * {i}) % 101 AS x{i}" for i in range(1, 20))
    statement = f"""CREATE OR REPLACE MODEL m OPTIONS (model_type = 'linear_reg')
                    AS SELECT {columns}, 2 * (n % 101) + 1 AS label FROM generate_series(1, 1000000) AS n"""
    digests = set()
    for mode in "interactive", "auto", "batch":
        before = jobs(session)
        session.run(f"SET tusk.mode = {mode}; {statement}")
        equal(bool(jobs_since(session, before)), mode != "interactive")
        near(session.value("SELECT r2_score FROM ML.EVALUATE(MODEL m)"), 1, 1e-9)
        digests.add(session.value("SELECT md5(parameters) FROM m"))
    equal(len(digests), 1)
    assert_no_rows_are_left(session)


def test_training_shows_progress_and_can_be_cancelled(session):
    session.run(f"CREATE TABLE points AS {POINTS}")
    process = session.value("SELECT pg_backend_pid()")
    endless = "CREATE MODEL m OPTIONS (model_type = 'kmeans', num_clusters = 1000, max_iterations = 1000, early_stop = false) AS TABLE points"
    for count in 0, 2:
        session.run(f"SET tusk.training_tasks = {count}")
        with Session(session.cluster) as other, concurrent.futures.ThreadPoolExecutor() as pool:
            training = pool.submit(session.refuses, endless, "57014", "user request")
            # Progress is in thousandths, and each pass is about one of them.
            try:
                wait_until(lambda: other.value(f"SELECT progress BETWEEN 3 AND 50 FROM pg_stat_activity WHERE pid = {process}"), "progress")
            finally:
                other.run(f"SELECT pg_cancel_backend({process})")
            training.result()
        session.refuses("TABLE m", "42P01", "does not exist")
    assert_no_rows_are_left(session)
