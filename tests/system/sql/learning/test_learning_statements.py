"""The rules of the statements: syntax, errors, storage, privileges, and prediction within other queries."""
import datetime

import pytest
from learning_session import Session, equal, near
from waiting import wait_until

LINEAR = "OPTIONS (model_type = 'linear_reg')"


def line(session, slope=2, name="m"):
    """Trains a model that predicts slope * x + 1."""
    session.run(f"CREATE OR REPLACE MODEL {name} {LINEAR} AS SELECT x, {slope} * x + 1 AS label FROM generate_series(1, 20) AS x")


def at_ten(session, model="m"):
    return round(session.value(f"SELECT predicted_label FROM ML.PREDICT(MODEL {model}, (SELECT 10 AS x))"), 6)


@pytest.mark.ci
def test_doubtful_models_get_a_warning(session):
    split = "data_split_method = 'custom', data_split_col = 'late'"
    for options, columns, words in (("'linear_reg'", "2 * x AS label", []), ("'logistic_reg'", "x + x % 7 * 5 > 40 AS label", []),
                                    ("'logistic_reg', max_iterations = 2", "x > 25 AS label", ["converged"]),
                                    (f"'linear_reg', {split}", "abs(x - 40) AS label, x > 40 AS late", ["constant"]),
                                    (f"'naive_bayes', {split}", "x BETWEEN 20 AND 42 AS label, x > 40 AS late", ["constant"])):
        session.notices.clear()
        session.run(f"CREATE OR REPLACE MODEL m OPTIONS (model_type = {options}) AS SELECT x, {columns} FROM generate_series(1, 50) AS x")
        equal([notice.split()[-1] for notice in session.notices], words)


@pytest.mark.ci
def test_bigquery_spelling(session):
    session.run("CREATE TABLE t AS SELECT x, x > 10 AS \"Big\" FROM generate_series(1, 20) AS x")
    created = session.run("""create model if not exists `bigquery_spelling.M` /* ; */ options(MODEL_TYPE="LOGISTIC_REG",
                             input_label_cols=['big'], l2_reg=.5, early_stop=FALSE) as (select * from `bigquery_spelling.t`);""")
    equal(created.statusmessage, "CREATE MODEL")
    equal(session.names("SELECT * FROM ML.PREDICT(MODEL `m`, TABLE `t`)"), ["predicted_Big", "predicted_Big_probs", "x", "Big"])
    for threshold, positives in (0, 20), (0.5, 10), (1, 0):
        equal(session.value(f'SELECT count(*) FROM ml.predict(model m, table t, struct({threshold} as threshold)) p WHERE p."predicted_Big"'), positives)
    equal(session.rows("SELECT * FROM ML.CONFUSION_MATRIX(MODEL m) ORDER BY 1"), [("false", 10, 0), ("true", 0, 10)])
    equal(session.names("SELECT * FROM ML.TRAINING_INFO(MODEL m)"), ["training_run", "iteration", "loss", "eval_loss", "learning_rate", "duration_ms"])
    equal(session.names("SELECT * FROM ML.WEIGHTS(MODEL m, STRUCT(true AS standardize))"), ["processed_input", "weight", "category_weights"])
    session.run(f"CREATE MODEL IF NOT EXISTS m {LINEAR} AS SELECT 1 AS label, 1 AS x")
    equal(session.value("SELECT model_type FROM pg_models WHERE schemaname = current_schema()"), "logistic_reg")
    equal(session.run("DROP MODEL `bigquery_spelling.m`").statusmessage, "DROP MODEL")
    session.run("DROP MODEL IF EXISTS m")
    # These are the examples of BigQuery's manual.
    equal(session.rows("SELECT ML.BUCKETIZE(2.5, [1, 2, 3]), ML.BUCKETIZE(2.5, [1, 2, 3], TRUE), ML.BUCKETIZE(NULL, [1])"), [("bin_3", "bin_2", None)])
    equal(session.record("SELECT (ML.FEATURE_CROSS(STRUCT('a' AS f1, 'b' AS f2, 'c' AS f3))).*"), {"f1_f2": "a_b", "f1_f3": "a_c", "f2_f3": "b_c"})


@pytest.mark.ci
def test_other_statements_keep_their_meaning(session):
    line(session)
    session.run("""CREATE SCHEMA ml; CREATE TABLE ml.model (model int, predict text[]); INSERT INTO ml.model VALUES (1, '{a}');
                   CREATE FUNCTION ml.predict(a int) RETURNS int LANGUAGE sql RETURN a + 1;
                   CREATE FUNCTION ml.distance(a boolean) RETURNS int LANGUAGE sql RETURN 7""")
    equal(session.rows("""SELECT ml.predict(model), ml.predict[1], ml.distance(model ISNULL), 'ML.PREDICT(MODEL `m`, TABLE t)', $$`$$ -- DROP MODEL m; `
                          FROM ml.model AS ml, ML.WEIGHTS(MODEL m) LIMIT 1"""), [(2, "a", 7, "ML.PREDICT(MODEL `m`, TABLE t)", "`")])
    session.run("CREATE TABLE ml.runs (model text); DROP MODEL m")
    session.refuses("CREATE TABLE ml.other (model text, 1)", "42601", "syntax error", "1)")
    session.run("DROP SCHEMA ml CASCADE")


@pytest.mark.ci
def test_errors_name_the_cause(session):
    line(session)
    session.run("CREATE TABLE t AS SELECT x, x % 2 AS label, 'é' AS s, now() AS at FROM generate_series(1, 20) AS x")
    create, logistic = "SELECT 'é'; CREATE MODEL n", "OPTIONS (model_type = 'logistic_reg')"
    for statement, code, words, at in [
        (f"{create} {logistic} AS SELECT x, 1 AS label FROM t", "22023", '"label" has only one class', None),
        (f"{create} {LINEAR} AS SELECT x, nullif(x, 3) AS label FROM t", "22023", '"label" is NULL', None),
        (f"{create} {LINEAR} AS SELECT CASE x WHEN 3 THEN 'infinity' ELSE x::float8 END AS y, label FROM t", "22023", '"y" has an infinite', None),
        (f"{create} {LINEAR} AS SELECT x, label FROM t WHERE false", "22023", "no rows", None),
        (f"{create} {LINEAR} AS SELECT x FROM t", "22023", 'no column "label"', None),
        (f"{create} {LINEAR} AS SELECT x, s AS label FROM t", "42804", '"label" is of type text', None),
        (f"{create} {LINEAR} AS SELECT at, label FROM t", "42804", '"at" is of type timestamp', None),
        (f"{create} {LINEAR} AS SELECT x, x, label FROM t", "42701", '"x"', None),
        (f"{create} {LINEAR} AS SELECT x, lable FROM `t`", "42703", "lable", "lable"),
        (f"{create} {LINEAR} AS SELECT x label label FROM t", "42601", "syntax error", "label FROM"),
        (f"{create} OPTIONS (model_type = 'linear_reg', num_trials = 5) AS TABLE t", "22023", "num_trials", "num_trials"),
        (f"{create} OPTIONS (l2_reg = 1, model_type = 'dnn_regressor') AS TABLE t", "22023", "dnn_regressor", "model_type"),
        (f"{create} OPTIONS (model_type = linear_reg) AS TABLE t", "42601", "takes a string", "linear_reg"),
        (f"{create} {LINEAR} SELECT 1", "42601", "syntax error", "SELECT 1"),
        (f"{create} AS SELECT x, label FROM t", "22023", "model_type", None),
        (f"{create} TRANSFORM (label, ML.STANDARD_SCALER(x) OVER () AS y) {LINEAR} AS TABLE t", "0A000", "ML.STANDARD_SCALER", "ML.STANDARD"),
        (f"{create} TRANSFORM (label, x - avg(x) OVER () AS y) {LINEAR} AS TABLE t", "0A000", "avg", "x - avg"),
        (f"{create} TRANSFORM (label, product(x) AS y) {LINEAR} AS TABLE t", "0A000", "product", "product"),
        (f"{create} TRANSFORM (label, random() AS y) {LINEAR} AS TABLE t", "0A000", "another value", "random"),
        (f"{create} TRANSFORM (label, x AS y FROM t) {LINEAR} AS TABLE t", "42601", "an item of TRANSFORM", "x AS y"),
        (f"{create} TRANSFORM (label, x + 1) {LINEAR} AS TABLE t", "42601", "AS and a name", "x + 1"),
        (f"CREATE MODEL m {LINEAR} AS SELECT x, label FROM t", "42P07", "already exists", None),
        (f"CREATE OR REPLACE MODEL t {LINEAR} AS SELECT x, label FROM t", "42809", "not a model", None),
        ("SELECT 'é' FROM ML.PREDICT(MODEL m, TABLE t, STRUCT(1 AS a)) WHERE y", "22023", 'no setting "a"', "ML.PREDICT"),
        ("SELECT 'é' FROM ML.PREDICT(MODEL `m`, TABLE t) WHERE y", "42703", '"y"', "y"),
        ("SELECT * FROM ML.PREDICT(MODEL m, TABLE t) WHERE WHERE", "42601", "syntax error", "WHERE"),
        ("SELECT * FROM ML.PREDICT(MODEL missing, TABLE t)", "42P01", 'model "missing" does not exist', "missing"),
        ("SELECT * FROM ML.PREDICT(MODEL t, TABLE t)", "42809", "not a model", "t, TABLE"),
        ("SELECT * FROM ML.PREDICT(MODEL m)", "22023", "needs rows", "ML."),
        ("SELECT * FROM ML.PREDICT(MODEL m, (SELECT s FROM t))", "42703", 'needs the column "x"', "ML."),
        ("SELECT * FROM ML.PREDICT(MODEL m, (SELECT s AS x FROM t))", "42804", '"x" is of type text', "ML."),
        ("SELECT * FROM ML.PREDICT(MODEL m, (SELECT 'NaN'::float8 AS x))", "22023", '"x" has an infinite value or NaN', None),
        ("SELECT * FROM ML.EVALUATE(MODEL m, (SELECT x, nullif(x, 3) AS label FROM t))", "23502", '"label" is NULL', None),
        ("SELECT * FROM ML.CENTROIDS(MODEL m)", "0A000", "linear_reg", "ML."),
        ("SELECT * FROM ML.FORECAST(MODEL m, STRUCT(3 AS horizon))", "0A000", "ML.FORECAST is not supported", "ML."),
        ("SELECT ML.QUANTILE_BUCKETIZE(x, 3) OVER () FROM t", "0A000", "ML.QUANTILE_BUCKETIZE is not supported", "ML."),
        ("SELECT ML.BUCKETIZE(x, [2, 1]) FROM t", "22023", "ascending", None),
        ("DROP MODEL n", "42P01", 'model "n" does not exist', None),
    ]:
        session.refuses(statement, code, words, at)


def test_a_million_categories_are_refused(session):
    session.refuses(f"CREATE MODEL m {LINEAR} AS SELECT n::text AS name, n AS label FROM generate_series(1, 1000000) AS n", "22023",
                    '"name" has too many categories')


@pytest.mark.ci
def test_data_splits(session):
    session.run("CREATE TABLE t AS SELECT x, x AS label, x > 70 AS late, date '2026-01-01' + x AS day FROM generate_series(1, 100) AS x")
    for options, column, held_out in ("'custom', data_split_col = 'late'", "late", 30), ("'seq', data_split_col = 'day'", "day", 20):
        session.run(f"""CREATE OR REPLACE MODEL m OPTIONS (model_type = 'linear_reg', data_split_method = {options})
                        AS SELECT x, CASE WHEN x > {100 - held_out} THEN x + 5 ELSE x END AS label, {column} FROM t""")
        equal(session.value("SELECT evaluation_rows FROM pg_models WHERE schemaname = current_schema()"), held_out)
        near(session.value("SELECT mean_absolute_error FROM ML.EVALUATE(MODEL m)"), 5, 1e-9)
        equal(at_ten(session), 10)


@pytest.mark.ci
def test_categories_do_not_depend_on_the_session(session):
    session.run(f"""CREATE MODEL m {LINEAR} AS SELECT date '2026-01-01' + n % 2 AS day, (n % 3)::text::char(4) AS code, 10 * (n % 2) + n % 3 AS label
                    FROM generate_series(1, 60) AS n; SET DateStyle = 'German'""")
    near(session.value("SELECT predicted_label FROM ML.PREDICT(MODEL m, (SELECT '02.01.2026' AS day, '2'::varchar AS code))"), 12, 1e-6)


@pytest.mark.ci
def test_parameters_of_the_extended_protocol(session):
    session.run(f"CREATE MODEL m {LINEAR} AS SELECT x, %s * x + 1 AS label FROM generate_series(1, %s) AS x", (3, 20))
    for x in 1, 2.5, 10:
        cursor = session.connection.execute("SELECT predicted_label FROM ML.PREDICT(MODEL m, (SELECT %s AS x))", (x,), prepare=True, binary=True)
        near(cursor.fetchone()[0], 3 * x + 1, 1e-9)
    session.run("CREATE MODEL c OPTIONS (model_type = 'logistic_reg') AS SELECT x, date '2026-01-01' + x / 11 AS label FROM generate_series(1, 20) AS x")
    equal(session.value("SELECT predicted_label FROM ML.PREDICT(MODEL c, (SELECT 1 AS x), STRUCT(%s AS threshold))", (0.0,)), datetime.date(2026, 1, 2))
    session.run("PREPARE p AS SELECT round(predicted_label) FROM ML.PREDICT(MODEL m, (SELECT $1 AS x))")
    line(session, 5)
    equal(session.value("EXECUTE p(10)"), 51)


@pytest.mark.ci
def test_versions_and_sources(session):
    session.run("CREATE TABLE t AS SELECT x, 2 * x + 1 AS label FROM generate_series(1, 20) AS x; CREATE VIEW v AS TABLE t")
    session.run(f"CREATE MODEL m {LINEAR} AS SELECT * FROM v")
    session.run("UPDATE t SET label = 3 * x + 1")
    session.run(f"CREATE OR REPLACE MODEL m {LINEAR} AS SELECT * FROM v")
    equal(session.rows("SELECT version, sources, options, query FROM pg_models WHERE schemaname = current_schema()"),
          [(1, ["versions_and_sources.t@1"], "model_type = 'linear_reg'", "SELECT * FROM v")])
    equal([at_ten(session, name) for name in ("m", "`m@0`", '"m@1"')], [31, 21, 31])
    session.run(f'CREATE MODEL again {LINEAR} AS SELECT * FROM "t@0"')
    equal(session.value("SELECT parameters FROM again"), session.value('SELECT parameters FROM "m@0"'))
    session.run("BEGIN")
    line(session, 7)
    line(session, 8, "fresh")
    equal([at_ten(session), at_ten(session, "fresh")], [71, 81])
    session.run("ROLLBACK")
    session.refuses(f"CREATE OR REPLACE MODEL m {LINEAR} AS SELECT x, NULL::int AS label FROM t", "22023", "NULL")
    equal(at_ten(session), 31)
    session.refuses("SELECT * FROM ML.WEIGHTS(MODEL fresh)", "42P01", "does not exist")
    session.run("BEGIN READ ONLY")
    session.refuses(f"CREATE MODEL n {LINEAR} AS TABLE t", "25006", "read-only")
    session.run("ROLLBACK")


@pytest.mark.ci
def test_other_statements_cannot_damage_a_model(session):
    line(session, 1)
    line(session)
    session.run("CREATE TABLE t (x int); CREATE VIEW v AS SELECT * FROM ML.PREDICT(MODEL m, (SELECT 10 AS x))")
    for statement in ["DELETE FROM m", "UPDATE m SET id = ''", "INSERT INTO m VALUES ('', '', '')", "TRUNCATE m", "DROP TABLE m", "DROP MODEL t",
                      "INSERT OVERWRITE TABLE m SELECT * FROM m", "MERGE INTO m USING t ON true WHEN MATCHED THEN DELETE",
                      "ALTER TABLE m DROP COLUMN parameters", 'ALTER TABLE m RESET ("tusk.model")']:
        session.refuses(statement, "42809", "model")
    session.refuses("DROP MODEL m", "2BP01", "cannot drop model m")
    session.refuses("CREATE OR REPLACE MODEL m OPTIONS (model_type = 'logistic_reg') AS SELECT x, x > 5 AS label FROM generate_series(1, 9) AS x",
                    "2BP01", '"v" depends on it')
    session.run("""ALTER TABLE m SET ("delta.deletedFileRetentionDuration" = 'interval 0 seconds')""")
    session.run("VACUUM FULL m")
    session.run("ALTER TABLE m RENAME TO renamed")
    equal(at_ten(session, "renamed"), 21)
    line(session, 3, "renamed")
    near(session.value("SELECT predicted_label FROM v"), 31, 1e-9)
    session.run("DROP MODEL renamed CASCADE")
    session.refuses("TABLE v", "42P01", "does not exist")


@pytest.mark.ci
def test_privileges(session):
    with Session(session.cluster, "ann") as ann, Session(session.cluster, "bob") as bob:
        ann.run("CREATE TABLE secret AS SELECT x, x AS label FROM generate_series(1, 9) AS x")
        line(ann, name="anns")
        ann.run("CREATE VIEW shown AS SELECT predicted_label FROM ML.PREDICT(MODEL anns, (SELECT 10 AS x)); GRANT SELECT ON shown TO bob")
        listed = "SELECT count(*) FROM pg_models WHERE modelname = 'anns'"
        bob.refuses(f"CREATE MODEL bobs {LINEAR} AS TABLE secret", "42501", "permission denied")
        bob.refuses("SELECT * FROM ML.WEIGHTS(MODEL anns)", "42501", "permission denied")
        bob.refuses("SELECT * FROM ML.EVALUATE(MODEL anns)", "42501", "permission denied")
        equal(bob.value(listed), 0)
        near(bob.value("TABLE shown"), 21, 1e-9)
        ann.run("GRANT SELECT ON anns TO bob")
        equal([at_ten(bob, "anns"), bob.value(listed)], [21, 1])
        bob.refuses(f"CREATE OR REPLACE MODEL anns {LINEAR} AS SELECT 1 AS x, 1 AS label", "42501", "owner")
        bob.refuses("DROP MODEL anns", "42501", "owner")
        bob.refuses(f"CREATE MODEL privileges.m {LINEAR} AS SELECT 1 AS x, 1 AS label", "42501", "permission denied")


@pytest.mark.ci
def test_prediction_in_both_modes(session):
    line(session)
    session.run("""CREATE TABLE t AS SELECT x, x > 50 AS label FROM generate_series(1, 100) AS x;
                   CREATE MODEL c OPTIONS (model_type = 'logistic_reg') AS TABLE t""")
    queries = ["""WITH w AS (SELECT x FROM t) SELECT count(*), round(sum(a.predicted_label)) FROM ML.PREDICT(MODEL m, TABLE w) AS a
                  JOIN ML.PREDICT(MODEL c, TABLE t) AS b USING (x) WHERE b.predicted_label AND (b.predicted_label_probs[2]).prob > 0.5""",
               "SELECT accuracy, roc_auc FROM ML.EVALUATE(MODEL c, TABLE t)"]
    for mode in "interactive", "batch":
        session.run(f"SET tusk.mode = {mode}")
        equal([session.rows(query) for query in queries], [[(50, 7600)], [(1, 1)]])
    equal([notice for notice in session.notices if "one worker" in notice], [])
    session.run("SET tusk.mode = auto; CREATE TABLE kept AS SELECT * FROM ML.PREDICT(MODEL c, TABLE t)")
    equal(session.value("SELECT count(*) FROM kept WHERE (predicted_label_probs[2]).label"), 100)
    near(session.value("SELECT sum((p).prob) FROM kept, unnest(predicted_label_probs) AS p"), 100, 1e-9)
    near(session.value("SELECT (SELECT predicted_label FROM ML.PREDICT(MODEL m, (SELECT t.x))) FROM t WHERE x = 10"), 21, 1e-9)


@pytest.mark.ci
def test_recommendations_pair_users_and_items(session):
    session.run("""CREATE MODEL m OPTIONS (model_type = 'matrix_factorization', num_factors = 2, user_col = 'u', item_col = 'i')
                   AS SELECT u, 'item ' || i AS i, u + i AS rating FROM generate_series(1, 4) AS u, generate_series(1, 3) AS i""")
    equal(session.names("SELECT * FROM ML.RECOMMEND(MODEL m)"), ["predicted_rating", "u", "i"])
    for rows, count in ("", 12), (", (SELECT 2 AS u)", 3), (", (SELECT 'item 1' AS i)", 4), (", (SELECT 9 AS u)", 0):
        equal(session.value(f"SELECT count(predicted_rating) FROM ML.RECOMMEND(MODEL m{rows})"), count)
    from_weights = session.value("""SELECT sum(f.weight * g.weight) + min(a.intercept + b.intercept)
        FROM ML.WEIGHTS(MODEL m) AS a, ML.WEIGHTS(MODEL m) AS b, unnest(a.factor_weights) AS f, unnest(b.factor_weights) AS g
        WHERE a.feature = '2' AND b.feature = 'item 3' AND f.factor = g.factor""")
    near(session.value("SELECT predicted_rating FROM ML.RECOMMEND(MODEL m) WHERE u = 2 AND i = 'item 3'"), from_weights, 1e-5)


@pytest.mark.ci
def test_continuous_views_follow_rows_and_models(session):
    line(session)
    session.run("CREATE TABLE t AS SELECT 1 AS x")
    session.run("""CREATE MATERIALIZED VIEW v WITH (refresh = 'continuous') AS SELECT ML.BUCKETIZE(x, [5]) AS bucket,
                   sum(round(predicted_label)) AS total FROM ML.PREDICT(MODEL m, TABLE t) GROUP BY 1""")

    def expect(*totals):
        wait_until(lambda: session.column("SELECT total FROM v ORDER BY bucket") == list(totals), f"the totals {totals}", 60)

    session.run("INSERT INTO t VALUES (2), (10)")
    expect(8, 21)
    line(session, 3)
    expect(11, 31)
    session.run("DELETE FROM t WHERE x = 1")
    expect(7, 31)
    session.refuses("CREATE MATERIALIZED VIEW w WITH (refresh = 'continuous') AS SELECT * FROM ML.EVALUATE(MODEL m)", "0A000", "ML.PREDICT")
    session.run("DROP MODEL m CASCADE")


@pytest.mark.ci
def test_prediction_in_other_statements(session):
    line(session, name='"a*[b]=?"')
    equal(at_ten(session, '"a*[b]=?"'), 21)
    line(session)
    predicted = "ML.PREDICT(MODEL m, (SELECT x FROM t))"
    session.run(f"""
        CREATE TABLE t AS SELECT 10 AS x, 0 AS y;
        UPDATE t SET y = p.predicted_label FROM {predicted} AS p WHERE p.x = t.x;
        INSERT INTO t SELECT predicted_label, 0 FROM {predicted};
        MERGE INTO t USING {predicted} AS p ON p.x = t.x WHEN MATCHED AND y = 0 THEN UPDATE SET y = predicted_label;
        CREATE FUNCTION f(a int) RETURNS int LANGUAGE sql AS 'SELECT predicted_label FROM ML.PREDICT(MODEL m, (SELECT a AS x))';
        CREATE MODEL c OPTIONS (model_type = 'logistic_reg') AS SELECT x, x > 10 AS label FROM t;
        CREATE VIEW v AS SELECT predicted_label FROM ML.PREDICT(MODEL c, TABLE t, STRUCT(0 AS threshold));
        CREATE MODEL stacked {LINEAR} AS SELECT x, predicted_label AS label FROM {predicted};
        CREATE MODEL fewer {LINEAR} AS SELECT * EXCLUDE (y), y AS label FROM t""")
    equal(session.rows("SELECT x, y, f(x) FROM t ORDER BY x"), [(10, 21, 21), (21, 43, 43)])
    equal(session.column("TABLE v"), [True, True])
    equal([at_ten(session, "stacked"), at_ten(session, "fewer")], [21, 21])
    with session.connection.transaction(), session.connection.cursor("rows") as cursor:
        equal(cursor.execute(f"SELECT round(predicted_label) FROM {predicted} ORDER BY 1").fetchall(), [(21,), (43,)])
    equal(session.rows("SELECT * FROM ML.PREDICT(MODEL m, (SELECT x FROM t WHERE false))"), [])
    assert session.rows(f"EXPLAIN SELECT * FROM {predicted}")


@pytest.mark.ci
def test_files_are_sources(session):
    session.run("COPY (SELECT x AS \"X\", 2 * x + 1 AS \"Label\" FROM generate_series(1, 9) AS x) TO 'dfs:///points.csv' (FORMAT csv, HEADER)")
    session.run(f"CREATE MODEL m {LINEAR} AS SELECT * FROM 'dfs:///points.csv'")
    near(session.value("SELECT max(\"predicted_Label\") FROM ML.PREDICT(MODEL m, (SELECT x FROM 'dfs:///points.csv'))"), 19, 1e-9)
    equal(session.value("SELECT sources FROM pg_models WHERE schemaname = current_schema()"), ["dfs:///points.csv"])


@pytest.mark.ci
def test_transform_sees_the_types_of_training(session):
    session.run(f"""CREATE MODEL m TRANSFORM (x / 2 AS half, z::text AS name, label) {LINEAR}
                    AS SELECT x, (x % 2)::numeric(4, 2) AS z, x / 2 + 100 * (x % 2) AS label FROM generate_series(1, 20) AS x""")
    for x, z in ("5", "1.00"), ("5.0", "1"), ("5::float8", "1::float8"), ("'5'", "'1'"):
        near(session.value(f"SELECT predicted_label FROM ML.PREDICT(MODEL m, (SELECT {x} AS x, {z} AS z))"), 102, 1e-6)
    session.refuses("SELECT * FROM ML.PREDICT(MODEL m, (SELECT 5.5 AS x, 1 AS z))", "22023", '"x" was of type integer in training')
    session.refuses("SELECT * FROM ML.PREDICT(MODEL m, (SELECT 5 AS x, true AS z))", "42804", '"z" was of type numeric(4,2) in training')


@pytest.mark.ci
def test_a_replacement_must_suit_the_views(session):
    line(session)
    wider = f"CREATE OR REPLACE MODEL m {LINEAR} AS SELECT x, x % 3 AS other, x AS label FROM generate_series(1, 20) AS x"
    for kind in "VIEW", "MATERIALIZED VIEW":
        session.run(f"CREATE {kind} v AS SELECT * FROM ML.PREDICT(MODEL m, (SELECT 10 AS x))")
        session.refuses(wider, "2BP01", '"v" would fail: the model needs the column "other"')
        equal(at_ten(session), 21)
        session.run(f"DROP {kind} v")


@pytest.mark.ci
def test_unusual_rows_are_reported(session):
    session.run(f"""CREATE MODEL m {LINEAR} AS SELECT x, x % 3 AS "X", x AS label FROM generate_series(1, 9) AS x""")
    session.refuses("SELECT * FROM ML.PREDICT(MODEL m, (SELECT 1 AS x))", "42703", 'needs the column "X"')
    session.refuses(f"CREATE MODEL n {LINEAR} AS SELECT ARRAY[ROW('b', NULL::int)] AS w, 1 AS label", "22023", '"w" has a category whose weight')
    session.refuses("CREATE MODEL n OPTIONS (class_weights = [('a', 0.2)]) AS SELECT 1", "0A000", "class_weights", "class_weights")
    session.refuses("""CREATE MODEL n OPTIONS (model_type = 'linear_reg', data_split_method = 'custom', data_split_col = 'late')
                       AS SELECT x, x AS label, false AS late FROM generate_series(1, 9) AS x""", "22023", "data_split")
