"""Query profiles. The expected numbers of rows follow from the data."""
import json
import re

import pytest
from sql_client import refusal

JOIN = """SELECT c.country, sum(o.amount) FROM orders o JOIN customers c ON c.id = o.customer GROUP BY c.country"""


def operators(plan):
    return [plan] + [operator for child in plan["children"] for operator in operators(child)]


def session_with_tables(client):
    session = client.open()
    client.done(session, """CREATE TABLE IF NOT EXISTS customers AS SELECT i AS id, 'country ' || i % 10 AS country FROM generate_series(1, 1000) AS t (i);
        CREATE TABLE IF NOT EXISTS orders AS SELECT i % 1000 + 1 AS customer, i AS amount FROM generate_series(1, 300000) AS t (i)""")
    return session


@pytest.mark.ci
def test_profiles_count_rows(cluster, ann):
    session = session_with_tables(ann)
    run = ann.done(session, JOIN, max_rows=1)
    profile = ann.profile(run)
    (query,) = profile["queries"]
    found = {operator.get("table", operator["name"]): operator for operator in operators(query["plan"])}
    rows = {name: found[name]["rows"] for name in ("orders", "customers", "Hash Join", "HashAggregate")}
    assert profile["mode"] == "interactive" and rows == {"orders": 300000, "customers": 1000, "Hash Join": 300000, "HashAggregate": 10}, profile
    assert all(operator["ms"] > 0 and "failed" not in operator for operator in found.values()), profile
    assert found["Hash Join"]["details"]["Conditions"] and found["customers"]["estimated_rows"] == 1000 and not run["statements"][0]["notices"]

    for statement in ["WITH c AS MATERIALIZED (SELECT * FROM customers) SELECT id FROM c a JOIN c b USING (id)",
                      "SELECT id FROM customers WHERE id > 1 UNION ALL SELECT 1"]:
        plan = ann.profile(ann.done(session, statement))["queries"][0]["plan"]
        assert plan["rows"] == 1000, plan

    # A statement that writes runs once.
    written = ann.done(session, "CREATE SEQUENCE numbers; CREATE TABLE copied (n bigint); INSERT INTO copied SELECT nextval('numbers') FROM customers")
    scans = [one["rows"] for query in ann.profile(written)["queries"] for one in operators(query["plan"]) if one.get("table") == "customers"]
    assert scans == [1000] and cluster.sql("ann", "SELECT count(*), max(n) FROM copied") == "1000|1000", ann.profile(written)
    assert "copied" in json.dumps(ann.profile(ann.done(session, "UPDATE copied SET n = 0 WHERE n < 5")))
    assert ann.profile(run) == profile
    refusal(404, "no profile", ann.profile, ann.done(session, "SET tusk.profile = off; SELECT count(*) FROM orders"))

    # Other clients get the same as a notice, and only if they ask.
    notice = cluster.psql("ann", "SET tusk.profile = on", JOIN).stderr
    assert json.loads(notice.split("DETAIL:")[1].splitlines()[0])["queries"][0]["plan"]["rows"] == 10, notice
    assert cluster.psql("ann", JOIN).stderr == ""


@pytest.mark.ci
def test_plans_and_profiles_name_tables_and_columns(cluster, ann):
    session = session_with_tables(ann)
    for statement, in_plan, in_profile in [
        (JOIN, ["Group Key: country", "Seq Scan on orders", "Seq Scan on customers"], "sum(amount)"),
        ("SELECT customer, country, max(amount) FILTER (WHERE id > 5) FROM orders JOIN customers ON id = customer GROUP BY 1, 2 ORDER BY 1",
         ["Group Key: customer, country"], "max(amount) FILTER (WHERE (id > 5))"),
        ("SELECT DISTINCT country FROM customers WHERE id IN (SELECT amount FROM orders) ORDER BY 1", ["Group Key: country", "amount"], "country"),
        ("SELECT id, rank() OVER (PARTITION BY country ORDER BY id) FROM customers ORDER BY 2, 1", [], "PARTITION BY country"),
        ("SELECT id FROM customers UNION SELECT customer FROM orders ORDER BY 1", ["Group Key: id"], "id"),
        ("SELECT id FROM customers INTERSECT SELECT customer FROM orders", ["id IS NOT DISTINCT FROM customer"], "FROM customer"),
        ("SELECT id FROM customers EXCEPT ALL SELECT amount FROM orders", ["id IS NOT DISTINCT FROM amount"], "PARTITION BY amount"),
        ("SELECT DISTINCT ON (country) id FROM customers ORDER BY country, id", ["Group Key: country"], "(id, "),
        ("SELECT id FROM customers c WHERE id > (SELECT min(amount) - 1 FROM orders WHERE customer = c.id) ORDER BY 1", [], "min(amount)"),
    ]:
        plan, run = cluster.sql("ann", f"EXPLAIN {statement}"), ann.done(session, statement)
        profile = json.dumps([one["details"] for one in operators(ann.profile(run)["queries"][0]["plan"])])
        assert all(words in plan for words in in_plan) and in_profile in profile and not re.search("#|__internal", plan + profile), (plan, profile)
        rows = ["|".join(value or "" for value in row) for row in run["statements"][0]["rows"]]
        assert sorted(rows) == sorted(cluster.sql("ann", statement).splitlines()), statement


@pytest.mark.ci
def test_profiles_mark_the_failure(ann):
    session = session_with_tables(ann)
    # The error is in the last row group, in the build side of the join, and after the aggregation.
    for statement, failed, spared in [
        ("SELECT sum(1 / (o.amount - 299999)) FROM orders o JOIN customers c ON c.id = o.customer", "orders", "customers"),
        ("SELECT count(*) FROM orders o JOIN (SELECT id FROM customers WHERE 1000 / (id - 500) > 0) c ON c.id = o.customer", "customers", "orders"),
        ("SELECT 1 / (count(*) - 300) FROM orders GROUP BY customer", "Result", "orders"),
    ]:
        (query,) = ann.profile(ann.run(session, statement))["queries"]
        marked = {operator.get("table", operator["name"]) for operator in operators(query["plan"]) if operator.get("failed")}
        assert query["error"] == "division by zero" and failed in marked and spared not in marked, (statement, query)


def test_profiles_of_jobs(cluster, ann):
    session = session_with_tables(ann)
    profile = ann.profile(ann.done(session, f"SET tusk.mode = batch; {JOIN}"))
    (query,) = profile["queries"]
    stages = query["stages"]
    assert profile["mode"] == "batch" and query["job"] in cluster.tusk("job", "list", "--all"), profile
    assert all(stage["tasks_reported"] == stage["tasks"] and stage["ms"] > 0 and "failed" not in stage for stage in stages), profile
    assert stages[-1]["rows"] == 10 and stages[-1]["inputs"] and not stages[0]["inputs"], profile
    assert [one["rows"] for stage in stages for one in operators(stage["plan"]) if one.get("table") == "orders"] == [300000], profile
    plans = json.dumps([stage["plan"] for stage in stages])
    assert "#" not in plans and all(words in plans for words in ("customer = id", "sum(amount)", '"Groups": "country"')), plans

    # A table of more than 32 MiB is divided among tasks.
    ann.done(session, """SET tusk.mode = interactive; CREATE TABLE visits AS SELECT i AS id, md5(i::text) AS visitor FROM generate_series(1, 1100000) AS t (i);
        SET tusk.mode = batch""")
    stages = ann.profile(ann.done(session, "SELECT visitor FROM visits GROUP BY visitor HAVING min(id) <= 5"))["queries"][0]["stages"]
    assert stages[1]["tasks_reported"] == stages[1]["tasks"] > 1 and [stage["rows"] for stage in stages[:2]] == [1100000, 5], stages
    assert stages[1]["plan"]["rows"] == 5 or stages[1]["plan_tasks"] < stages[1]["tasks"], stages
    for statement, place in ("SELECT sum(1 / (id - 7)) FROM visits", 0), ("SELECT 1 / (count(*) - 1100000) FROM visits WHERE visitor <> ''", -1):
        (query,) = ann.profile(ann.run(session, statement))["queries"]
        failed = [stage for stage in query["stages"] if stage.get("failed")]
        assert query["error"] == "division by zero" and failed == [query["stages"][place]], query
        assert any(operator.get("failed") for operator in operators(failed[0]["plan"])), query
    assert ".query-" not in cluster.tusk("dfs", "-ls", "/user/tusk/warehouse")
