"""Models of public data sets. The expected values are those of scikit-learn 1.9, XGBoost 3.2, implicit 0.7, Spark 4.3, Mahout's tests, and
BigQuery's manual."""
import learning_data as data
import pytest
from learning_session import equal, near
from sklearn import metrics

CONVERGED = "early_stop = false, max_iterations = 1000"
TREES = "early_stop = false, max_iterations = 20"


def train(session, table, options):
    """Trains the model m on the rows that are not for the test, and returns its metrics on the others."""
    columns = ", ".join(data.load(session, table))
    session.run(f"CREATE OR REPLACE MODEL m OPTIONS ({options}, data_split_method = 'NO_SPLIT') AS SELECT {columns} FROM {table} WHERE NOT test")
    return session.record(f"SELECT * FROM ML.EVALUATE(MODEL m, (SELECT * FROM {table} WHERE test))")


def train_without_label(session, table, options):
    columns = ", ".join(column for column in data.load(session, table) if column != "label")
    session.run(f"CREATE OR REPLACE MODEL m OPTIONS ({options}) AS SELECT {columns} FROM {table}")


def right(session, table):
    return session.value(f"SELECT count(*) FROM ML.PREDICT(MODEL m, TABLE {table}) WHERE test AND predicted_label = label")


def compare_classifier_metrics(session, table, found):
    rows = session.rows(f"""SELECT label, predicted_label, ARRAY(SELECT prob FROM unnest(predicted_label_probs) ORDER BY label)
                            FROM ML.PREDICT(MODEL m, TABLE {table}) WHERE test""")
    labels, predicted, probabilities = zip(*rows, strict=True)
    binary = len(probabilities[0]) == 2
    scores = [row[1] for row in probabilities] if binary else probabilities
    average = "binary" if binary else "macro"
    for name, function in ("precision", metrics.precision_score), ("recall", metrics.recall_score), ("f1_score", metrics.f1_score):
        near(found[name], function(labels, predicted, average=average), 1e-12)
    near(found["accuracy"], metrics.accuracy_score(labels, predicted), 1e-12)
    near(found["log_loss"], metrics.log_loss(labels, scores), 1e-9)
    near(found["roc_auc"], metrics.roc_auc_score(labels, scores, multi_class="ovr"), 1e-4)
    matrix = session.rows(f"SELECT * FROM ML.CONFUSION_MATRIX(MODEL m, (SELECT * FROM {table} WHERE test)) ORDER BY expected_label")
    equal([list(row[1:]) for row in matrix], metrics.confusion_matrix(labels, predicted).tolist())


@pytest.mark.ci
def test_case_01_diabetes_linear(session):
    found = train(session, "diabetes", "model_type = 'linear_reg'")
    near(found["r2_score"], 0.4475, 5e-5)
    weights = dict(session.rows("SELECT processed_input, weight FROM ML.WEIGHTS(MODEL m)"))
    near(weights["__INTERCEPT__"], 152.256, 5e-4)
    near(weights["x2"], 497.59, 5e-3)
    labels, predicted = zip(*session.rows("SELECT label, predicted_label FROM ML.PREDICT(MODEL m, TABLE diabetes) WHERE test"), strict=True)
    for name in "mean_absolute_error", "mean_squared_error", "mean_squared_log_error", "r2_score", "explained_variance", "median_absolute_error":
        expected = getattr(metrics, name + "_score" * (name == "explained_variance"))(labels, predicted)
        near(found[name], expected, expected * (5e-4 if name.startswith("median") else 1e-10))


def test_case_02_03_penguins_with_texts_and_nulls(session):
    columns = ", ".join(data.load(session, "penguins"))
    session.run(f"""CREATE MODEL m OPTIONS (model_type = 'linear_reg', input_label_cols = ['body_mass_g'])
                    AS SELECT {columns} FROM penguins WHERE body_mass_g IS NOT NULL""")
    found = session.record("SELECT * FROM ML.EVALUATE(MODEL m)")
    near(found["mean_absolute_error"], 227.1, 0.05)
    near(found["r2_score"], 0.8724, 5e-5)
    weights = dict(session.rows("""SELECT processed_input, weight FROM ML.WEIGHTS(MODEL m) WHERE weight IS NOT NULL UNION ALL
                                   SELECT c.category, c.weight FROM ML.WEIGHTS(MODEL m) AS w, unnest(w.category_weights) AS c"""))
    mean = session.value("SELECT avg(bill_length_mm) FROM penguins WHERE body_mass_g IS NOT NULL")
    expected = (weights["__INTERCEPT__"] + weights["Adelie"] + weights["male"] + mean * weights["bill_length_mm"] + 18 * weights["bill_depth_mm"]
                + 190 * weights["flipper_length_mm"])
    near(session.value("""SELECT predicted_body_mass_g FROM ML.PREDICT(MODEL m, (SELECT 'Adelie' AS species, 'Atlantis' AS island,
                          NULL AS bill_length_mm, 18 AS bill_depth_mm, 190 AS flipper_length_mm, 'male' AS sex))"""), expected, 1e-6)


def test_case_04_05_diamonds(session):
    near(train(session, "diamonds", "model_type = 'linear_reg'")["r2_score"], 0.9183, 5e-5)
    assert train(session, "diamonds", f"model_type = 'boosted_tree_regressor', {TREES}")["r2_score"] >= 0.97


@pytest.mark.ci
def test_case_06_breast_cancer_logistic(session):
    found = train(session, "breast_cancer", f"model_type = 'logistic_reg', l2_reg = 1, {CONVERGED}")
    equal(right(session, "breast_cancer"), 113)
    near(found["log_loss"], 0.0421, 1e-4)
    compare_classifier_metrics(session, "breast_cancer", found)


@pytest.mark.ci
def test_case_07_digits_logistic(session):
    found = train(session, "digits", f"model_type = 'logistic_reg', l2_reg = 1, {CONVERGED}")
    equal(right(session, "digits"), 346)
    near(found["log_loss"], 0.1166, 1e-4)
    compare_classifier_metrics(session, "digits", found)


@pytest.mark.ci
def test_case_08_trees(session):
    for table, expected in ("breast_cancer", 109), ("digits", 347):
        found = train(session, table, f"model_type = 'boosted_tree_classifier', {TREES}")
        near(right(session, table), expected, 3)
        near(found["accuracy"], right(session, table) / session.value(f"SELECT count(*) FROM {table} WHERE test"), 1e-12)


@pytest.mark.ci
def test_case_09_iris_kmeans(session):
    train_without_label(session, "iris", f"model_type = 'kmeans', num_clusters = 3, standardize_features = false, {CONVERGED}")
    found = session.record("SELECT * FROM ML.EVALUATE(MODEL m)")
    near(found["mean_squared_distance"] * 150, 78.851, 5e-4)
    near(found["davies_bouldin_index"], 0.662, 5e-4)
    equal(session.column("SELECT count(*) FROM ML.PREDICT(MODEL m, TABLE iris) GROUP BY centroid_id ORDER BY 1"), [38, 50, 62])
    means = dict(session.rows("SELECT centroid_id, avg(x2) FROM ML.PREDICT(MODEL m, TABLE iris) GROUP BY 1"))
    for centroid, value in session.rows("SELECT centroid_id, numerical_value FROM ML.CENTROIDS(MODEL m) WHERE feature = 'x2'"):
        near(value, means.pop(centroid), 1e-9)
    equal(means, {})
    assert session.value("SELECT bool_and((nearest_centroids_distance[1]).centroid_id = centroid_id) FROM ML.PREDICT(MODEL m, TABLE iris)")


@pytest.mark.ci
def test_case_10_iris_pca(session):
    for scaled, shares in (True, (0.7296, 0.2285)), (False, (0.9246, 0.0531)):
        train_without_label(session, "iris", f"model_type = 'pca', num_principal_components = 2, scale_features = {scaled}")
        rows = session.rows("SELECT eigenvalue, explained_variance_ratio FROM ML.PRINCIPAL_COMPONENT_INFO(MODEL m) ORDER BY principal_component_id")
        for (_, found), expected in zip(rows, shares, strict=True):
            near(found, expected, 5e-5)
        near(session.value("SELECT total_explained_variance_ratio FROM ML.EVALUATE(MODEL m)"), sum(shares), 1e-4)
    near(session.value("SELECT var_samp(principal_component_1) FROM ML.PREDICT(MODEL m, TABLE iris)"), 4.2282, 5e-5)
    near(abs(session.value("SELECT numerical_value FROM ML.PRINCIPAL_COMPONENTS(MODEL m) WHERE principal_component_id = 0 AND feature = 'x2'")),
         0.8567, 5e-5)


@pytest.mark.ci
def test_case_11_digits_kmeans(session):
    train_without_label(session, "digits", f"model_type = 'kmeans', num_clusters = 10, standardize_features = false, {CONVERGED}")
    assert session.value("SELECT mean_squared_distance * 1797 FROM ML.EVALUATE(MODEL m)") <= 1_220_000


RATINGS = "user_col = 'user_id', item_col = 'item_id'"


def test_case_12_explicit_factorization(session):
    found = train(session, "movielens", f"""model_type = 'matrix_factorization', {RATINGS}, num_factors = 16, max_iterations = 10,
                                            early_stop = false, l2_reg_per_rating = 0.15""")
    count, error = session.rows("""SELECT count(predicted_rating), sqrt(avg((predicted_rating - rating) ^ 2))
                                   FROM ML.RECOMMEND(MODEL m, (SELECT * FROM movielens WHERE test))""")[0]
    equal(count, 19232)
    assert error <= 0.91, error
    near(found["mean_squared_error"], error ** 2, 1e-9)


def test_case_13_implicit_factorization(session):
    data.load(session, "movielens")
    session.run(f"""CREATE MODEL m OPTIONS (model_type = 'matrix_factorization', feedback_type = 'implicit', {RATINGS}, num_factors = 16,
                    l2_reg = 10, wals_alpha = 1, max_iterations = 15, early_stop = false, data_split_method = 'no_split')
                    AS SELECT user_id, item_id, 1 AS rating FROM movielens WHERE NOT test""")
    precision = session.value("""
        SELECT count(*) / 10.0 / (SELECT count(DISTINCT user_id) FROM movielens WHERE test)
        FROM (SELECT user_id, item_id, row_number() OVER (PARTITION BY user_id ORDER BY predicted_rating_confidence DESC) AS place
              FROM ML.RECOMMEND(MODEL m) AS r
              WHERE NOT EXISTS (SELECT FROM movielens AS s WHERE NOT test AND s.user_id = r.user_id AND s.item_id = r.item_id)) AS best
        JOIN movielens USING (user_id, item_id) WHERE place <= 10""")
    assert precision >= 0.27, precision


def ratios(session, item):
    return session.rows(f"SELECT similar_item_id, similarity FROM ML.SIMILAR_ITEMS(MODEL m) WHERE item_id = {item} ORDER BY rank")


def test_case_14_similar_items(session):
    data.load(session, "movielens")
    session.run(f"CREATE MODEL m OPTIONS (model_type = 'item_similarity', {RATINGS}, max_similar_items = 3) AS SELECT user_id, item_id FROM movielens")
    for (item, ratio), expected in zip(ratios(session, 1), [(3114, 126.604), (780, 106.895), (1265, 92.336)], strict=True):
        equal(item, expected[0])
        near(ratio, expected[1], 2e-3)


@pytest.mark.ci
def test_case_15_log_likelihood_ratio(session):
    for both, first, neither, expected in (1, 0, 1, 2.772589), (5, 1995, 100000, 39.33052):
        session.run(f"""CREATE OR REPLACE MODEL m OPTIONS (model_type = 'item_similarity', {RATINGS}) AS
                        SELECT n AS user_id, CASE WHEN n <= {both + first} THEN 1 ELSE 3 END AS item_id
                        FROM generate_series(1, {both + first + neither}) AS n UNION ALL SELECT n, 2 FROM generate_series(1, {both}) AS n""")
        [(item, ratio)] = ratios(session, 1)
        equal(item, 2)
        near(ratio, expected, 1e-4)


def found_and_false_alarms(session, table):
    return session.column(f"SELECT _1 FROM ML.CONFUSION_MATRIX(MODEL m, (SELECT * FROM {table} WHERE test)) ORDER BY expected_label DESC")


def test_case_16_17_reuters(session):
    data.load(session, "reuters")
    session.run("""
        CREATE TABLE counts AS SELECT id, label, test, array_remove(regexp_split_to_array(lower(body), '[^a-z]+'), '') AS words FROM reuters;
        CREATE TABLE terms AS SELECT id, test, word, count(*) AS n FROM counts, unnest(words) AS word GROUP BY id, test, word;
        CREATE TABLE weighted AS
          WITH idf AS (SELECT word, ln((1 + (SELECT count(*) FROM reuters WHERE NOT test))::float8 / (1 + count(*))) + 1 AS idf
                       FROM terms WHERE NOT test GROUP BY word),
               scaled AS (SELECT id, word, n * idf / sqrt(sum((n * idf) ^ 2) OVER (PARTITION BY id)) AS weight FROM terms JOIN idf USING (word))
          SELECT label, test, words FROM reuters LEFT JOIN (SELECT id, array_agg(ROW(word, weight)) AS words FROM scaled GROUP BY id) AS w USING (id)""")
    for table, options, expected in [("counts", "model_type = 'naive_bayes'", [47, 22]), ("weighted", "model_type = 'naive_bayes'", [0, 0]),
                                     ("weighted", f"model_type = 'logistic_reg', l2_reg = 0.01, {CONVERGED}", [43, 2])]:
        session.run(f"CREATE OR REPLACE MODEL m OPTIONS ({options}, data_split_method = 'no_split') AS SELECT words, label FROM {table} WHERE NOT test")
        equal(session.value("SELECT category_count FROM ML.FEATURE_INFO(MODEL m)"), 10898)
        equal(found_and_false_alarms(session, table), expected)


@pytest.mark.ci
def test_case_18_default_split(session):
    for rows, held_out, tolerance in (499, 0, 0), (1000, 200, 40), (60000, 10000, 0):
        session.run(f"""CREATE OR REPLACE MODEL m OPTIONS (model_type = 'logistic_reg', max_iterations = 1)
                        AS SELECT n, n % 2 AS label FROM generate_series(1, {rows}) AS n""")
        training, evaluation = session.rows("SELECT training_rows, evaluation_rows FROM pg_models WHERE schemaname = current_schema()")[0]
        near(evaluation, held_out, tolerance)
        equal(training + evaluation, rows)
        equal(session.value("SELECT sum(_0 + _1) FROM ML.CONFUSION_MATRIX(MODEL m)"), evaluation or rows)


@pytest.mark.ci
def test_case_19_transform(session):
    data.load(session, "diabetes")
    bucket = "CASE WHEN x2 < -0.02 THEN 'bin_1' WHEN x2 < 0.03 THEN 'bin_2' ELSE 'bin_3' END"
    session.run(f"""
        CREATE VIEW prepared AS SELECT {bucket} AS b, {bucket} || '_' || (x1 > 0)::text AS c_b_s, x3, label, x0 FROM diabetes;
        CREATE MODEL plain OPTIONS (model_type = 'linear_reg', l2_reg = 1) AS SELECT b, c_b_s, x3, label FROM prepared;
        CREATE MODEL m TRANSFORM (ML.BUCKETIZE(x2, [-0.02, 0.03]) AS b,
                                  ML.FEATURE_CROSS(STRUCT(ML.BUCKETIZE(x2, [-0.02, 0.03]) AS b, x1 > 0 AS s)) AS c, * EXCEPT (x1, x2))
          OPTIONS (model_type = 'linear_reg', l2_reg = 1) AS SELECT x1, x2, x3, label FROM diabetes""")
    expected = session.column("SELECT predicted_label FROM ML.PREDICT(MODEL plain, TABLE prepared) ORDER BY 1")
    equal(len(expected), 442)
    equal(session.column("SELECT predicted_label FROM ML.PREDICT(MODEL m, (SELECT x3, x2, x1 FROM diabetes)) ORDER BY 1"), expected)


@pytest.mark.ci
def test_classes_that_training_has_not_seen_count(session):
    train(session, "iris", "model_type = 'logistic_reg', l2_reg = 1")
    rows = "(SELECT x0, x1, x2, x3, CASE WHEN label = 2 AND x0 > 6.5 THEN 7 WHEN x0 < 4.7 THEN 8 ELSE label END AS label FROM iris)"
    found = session.record(f"SELECT * FROM ML.EVALUATE(MODEL m, {rows})")
    labels, predicted = zip(*session.rows(f"SELECT label, predicted_label FROM ML.PREDICT(MODEL m, {rows})"), strict=True)
    expected = metrics.precision_recall_fscore_support(labels, predicted, average="macro", zero_division=0)
    for name, value in zip(("precision", "recall", "f1_score"), expected[:3], strict=True):
        near(found[name], value, 1e-12)


@pytest.mark.ci
def test_a_column_that_differs_only_by_rounding_is_constant(session):
    session.run("""CREATE MODEL m OPTIONS (model_type = 'linear_reg') AS SELECT x, x + x % 2 AS label,
                   CASE WHEN x % 2 = 0 THEN 0.1::float8 + 0.2::float8 ELSE 0.3::float8 END AS k FROM generate_series(1, 20) AS x""")
    near(session.value("SELECT predicted_label FROM ML.PREDICT(MODEL m, (SELECT 0.31 AS k, 1 AS x))"), 1.57, 0.005)


@pytest.mark.ci
def test_a_small_l1_penalty_does_not_end_training_early(session):
    """The label is an exact function of the features, which scikit-learn's Lasso finds."""
    session.run("""CREATE MODEL m OPTIONS (model_type = 'linear_reg', l1_reg = 0.01) AS SELECT sin(n) AS s, sin(n) + 0.03 * cos(n * 2.3) AS e,
                   3 * cos(n * 2.3) AS label FROM generate_series(1, 450) AS n""")
    assert session.value("SELECT r2_score FROM ML.EVALUATE(MODEL m)") > 0.99
