"""Six works of machine learning in Tusk and its peers, on the same generated rows, and training over 50 million rows.

Five works take a million rows of 20 numbers, and ALS 2 million pairs. Each prints seconds, processor seconds and its quality.
Tusk's figure is a whole `tusk sql` command on a cluster of one node: it reads the table, trains, evaluates and stores the model. Its processor
time is that of all the cluster's processes. The peers have their rows in memory before the clock starts. The single-machine libraries use one thread,
and Spark uses all processors. Each figure is the median of --runs runs, except that Spark, whose JVM is still warming up, runs once.
"""
import argparse
import contextlib
import os
import statistics
import sys
import tempfile
import threading
import time
from pathlib import Path

os.environ.update(OMP_NUM_THREADS="1", OPENBLAS_NUM_THREADS="1", PYSPARK_PYTHON=sys.executable)
import numpy as np
import pandas as pd
from free_subnet import free_subnet
from local_cluster import LocalCluster

FEATURES = [f"x{i}" for i in range(20)]
X = ", ".join(FEATURES)
ALL_ROWS = "data_split_method = 'no_split'"
# Each work has its options, its query, and the metric that the peers compute too.
WORKS = {
    "linear": (f"'linear_reg', {ALL_ROWS}", f"{X}, amount AS label FROM points", "r2_score"),
    "logistic": (f"'logistic_reg', {ALL_ROWS}, early_stop = false", f"{X}, label FROM points", "accuracy"),
    "k-means": ("'kmeans', num_clusters = 10, standardize_features = false, early_stop = false", f"{X} FROM points", "mean_squared_distance"),
    "pca": ("'pca', num_principal_components = 5, scale_features = false", f"{X} FROM points", "total_explained_variance_ratio"),
    "trees": (f"'boosted_tree_classifier', {ALL_ROWS}, early_stop = false", f"{X}, label FROM points", "accuracy"),
    "als": (f"'matrix_factorization', {ALL_ROWS}, feedback_type = 'implicit', num_factors = 16, wals_alpha = 1, max_iterations = 10, early_stop = false",
            "user_id AS user, item_id AS item, 1 AS rating FROM pairs", None),
}


def write_rows(directory):
    random = np.random.default_rng(1)
    x = random.normal(size=(1_000_000, 20)) + random.normal(size=(10, 20))[random.integers(10, size=1_000_000)]
    score = x @ random.normal(size=20) / 3 + x[:, 0] * x[:, 1] / 2
    points = pd.DataFrame(x, columns=FEATURES).assign(amount=score + random.normal(size=len(x)),
                                                      label=(score + random.logistic(size=len(x)) > np.median(score)).astype("int32"))
    pairs = pd.DataFrame({"user_id": random.integers(50_000, size=2_050_000), "item_id": (random.random(2_050_000) ** 2 * 10_000).astype(int)})
    points.to_parquet(directory / "points.parquet", row_group_size=125_000)
    pairs.drop_duplicates().head(2_000_000).to_parquet(directory / "pairs.parquet", row_group_size=125_000, index=False)


def process_tree(roots):
    """Returns the fields of /proc/PID/stat, after the name, of these processes and their descendants."""
    everything = {}
    for path in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            everything[int(path.parent.name)] = path.read_text().rpartition(")")[2].split()
    found = set(roots)
    while children := {pid for pid, fields in everything.items() if int(fields[1]) in found} - found:
        found |= children
    return {pid: everything[pid] for pid in found if pid in everything}


def processor_seconds(roots):
    return sum(int(ticks) for fields in process_tree(roots).values() for ticks in fields[11:15]) / os.sysconf("SC_CLK_TCK")


def measure(label, work, clock, runs, quality=lambda result: result):
    seconds, processor = [], []
    for _ in range(runs):
        used, began = clock(), time.monotonic()
        result = work()
        seconds.append(time.monotonic() - began)
        processor.append(clock() - used)
    print(f"{label}: {statistics.median(seconds):.2f} s, {statistics.median(processor):.2f} processor s; {quality(result)}", flush=True)


def measure_single(directory, works, runs):
    import xgboost
    from implicit.cpu.als import AlternatingLeastSquares
    from scipy import sparse
    from sklearn import cluster, decomposition, linear_model

    points, pairs = pd.read_parquet(directory / "points.parquet"), pd.read_parquet(directory / "pairs.parquet")
    x, seen = np.ascontiguousarray(points[FEATURES].to_numpy()), sparse.csr_matrix((np.ones(len(pairs), "float32"), (pairs.user_id, pairs.item_id)))
    trees = xgboost.XGBClassifier(n_estimators=20, max_depth=6, learning_rate=0.3, tree_method="hist", n_jobs=1)
    calls = {
        "linear": lambda: linear_model.LinearRegression().fit(x, points.amount).score(x, points.amount),
        "logistic": lambda: linear_model.LogisticRegression(C=np.inf, max_iter=20).fit(x, points.label).score(x, points.label),
        "k-means": lambda: cluster.KMeans(10, n_init=1, max_iter=20, tol=0, random_state=1).fit(x).inertia_ / len(x),
        "pca": lambda: decomposition.PCA(5).fit(x).explained_variance_ratio_.sum(),
        "trees": lambda: trees.fit(x, points.label).score(x, points.label),
        "als": lambda: AlternatingLeastSquares(factors=16, iterations=10, random_state=1).fit(seen, show_progress=False),
    }
    for work in works:
        measure(f"single machine, {work}", calls[work], time.process_time, runs)


def measure_spark(directory, works):
    os.environ["SPARK_LOCAL_IP"] = f"{free_subnet()}.250"
    from pyspark import ml
    from pyspark.sql import SparkSession, functions

    settings = {"spark.driver.memory": "2g", "spark.ui.enabled": "false", "spark.ui.showConsoleProgress": "false", "spark.sql.shuffle.partitions": os.cpu_count(),
                "spark.local.dir": str(directory / "spark"), "spark.driver.host": os.environ["SPARK_LOCAL_IP"]}
    spark = SparkSession.builder.master("local[*]").config(map=settings).getOrCreate()
    spark.sparkContext.setLogLevel("ERROR")
    jvm = spark.sparkContext._jvm.java.lang.ProcessHandle.current().pid()
    points = ml.feature.VectorAssembler(inputCols=FEATURES, outputCol="features").transform(spark.read.parquet(str(directory / "points.parquet"))).drop(*FEATURES).cache()
    pairs = spark.read.parquet(str(directory / "pairs.parquet")).withColumn("rating", functions.lit(1.0)).cache()
    if set(works) - {"als"}:
        points.count()
    if "als" in works:
        pairs.count()

    def accuracy(classifier):
        return classifier.fit(points).transform(points).where("prediction = label").count() / 1e6

    als = ml.recommendation.ALS(userCol="user_id", itemCol="item_id", rank=16, maxIter=10, implicitPrefs=True, numUserBlocks=2, numItemBlocks=2, seed=1)
    calls = {
        "linear": lambda: ml.regression.LinearRegression(labelCol="amount").fit(points).summary.r2,
        "logistic": lambda: accuracy(ml.classification.LogisticRegression(maxIter=20)),
        "k-means": lambda: ml.clustering.KMeans(k=10, maxIter=20, tol=0, seed=1).fit(points).summary.trainingCost / 1e6,
        "pca": lambda: sum(ml.feature.PCA(k=5, inputCol="features").fit(points).explainedVariance),
        "trees": lambda: accuracy(ml.classification.GBTClassifier(maxIter=20, maxDepth=6, stepSize=0.3)),
        "als": lambda: als.fit(pairs).itemFactors.count(),
    }
    for work in works:
        measure(f"Spark, {work}", calls[work], lambda: processor_seconds([jvm]), 1)
    spark.stop()


@contextlib.contextmanager
def loaded_cluster(directory):
    """Yields a function that runs a statement, and the ids of the daemons."""
    with LocalCluster(nodes=1) as cluster:
        def run(statement):
            return ", ".join(cluster.tusk("sql", "--csv", "-c", statement, timeout=None).splitlines()[1:])

        for name in "points", "pairs":
            cluster.tusk("dfs", "-put", directory / f"{name}.parquet", "/")
            run(f"CREATE TABLE {name} AS SELECT * FROM 'dfs:///{name}.parquet'")
        yield run, [process["pid"] for process in cluster.processes().values()]


def measure_tusk(directory, works, runs):
    with loaded_cluster(directory) as (run, daemons):
        for work in works:
            options, query, metric = WORKS[work]
            quality = f"SELECT {metric} FROM ML.EVALUATE(MODEL m)" if metric else "SELECT min(loss) FROM ML.TRAINING_INFO(MODEL m)"
            statement = f"CREATE OR REPLACE MODEL m OPTIONS (model_type = {options}) AS SELECT {query}"
            measure(f"Tusk, {work}", lambda statement=statement: run(statement), lambda: processor_seconds(daemons), runs, lambda _, quality=quality: run(quality))
            if work != "linear":
                continue
            run("CREATE VIEW tenfold AS SELECT points.* FROM points, generate_series(1, 10)")
            for label, query in [("prediction for a million rows", "SELECT sum(predicted_label) FROM ML.PREDICT(MODEL m, TABLE points)"),
                                 ("a sum over the same 20 columns", f"SELECT sum({' + '.join(FEATURES)}) FROM points"),
                                 ("prediction for each row ten times", "SELECT sum(predicted_label) FROM ML.PREDICT(MODEL m, TABLE tenfold)")]:
                measure(f"Tusk, {label}", lambda query=query: run(f"SET tusk.mode = interactive; {query}"), lambda: processor_seconds(daemons), runs)
            run("DROP VIEW tenfold")


def measure_large(directory):
    """Trains on 50 million rows of four features, and samples the resident memory of the largest process five times a second."""
    with loaded_cluster(directory) as (run, daemons):
        peak, finished = [0], threading.Event()

        def watch():
            while not finished.wait(0.2):
                peak[0] = max(peak[0], *(int(fields[21]) * os.sysconf("SC_PAGESIZE") for fields in process_tree(daemons).values()))

        threading.Thread(target=watch, daemon=True).start()
        rows = "x0 + n / 1000::float8 AS x0, x1, x2, x3{} FROM points, generate_series(1, 50) AS n"
        for work, options, label in [("linear", "'linear_reg'", ", amount AS label"), ("k-means", "'kmeans', num_clusters = 10", "")]:
            peak[0] = 0
            statement = f"CREATE OR REPLACE MODEL m OPTIONS (model_type = {options}) AS SELECT {rows.format(label)}"
            measure(f"Tusk, {work} over 50 million rows", lambda statement=statement: run(statement), lambda: processor_seconds(daemons), 1,
                    lambda _: f"{peak[0] >> 20} MB in the largest process, {run('SELECT count(*) FROM ML.TRAINING_INFO(MODEL m)')} iterations")
        finished.set()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("works", nargs="*", metavar="WORK", help=", ".join(WORKS))
    parser.add_argument("--only", default="tusk,single,spark,large")
    parser.add_argument("--runs", type=int, default=3)
    arguments = parser.parse_args()
    works = arguments.works or list(WORKS)
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        parts = {"tusk": lambda: measure_tusk(directory, works, arguments.runs), "single": lambda: measure_single(directory, works, arguments.runs),
                 "spark": lambda: measure_spark(directory, works), "large": lambda: measure_large(directory)}
        write_rows(directory)
        for part in arguments.only.split(","):
            parts[part]()


if __name__ == "__main__":
    main()
