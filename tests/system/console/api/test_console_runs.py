"""Scripts, results, downloads and the history. Expected values come from psql on the same gateway."""
import http.client
import json

import pytest
from sql_client import Client, refusal, running_console
from waiting import wait_until

ENDLESS = "SELECT count(*) FROM generate_series(1, 1000000000000) AS t (i) WHERE md5(i::text) = 'x'"
VALUES = r"""SELECT 9007199254740993::bigint AS big, 12345678901234567890.123456789::numeric(38,9) AS exact, 0.1::float8 + 0.2 AS near,
  NULL::text AS nothing, '' AS empty, E'<b>"a",\n\\😀' AS odd, '\x00ff'::bytea AS bytes, ARRAY[1, NULL] AS list, true AS yes,
  timestamptz '2026-01-05 12:00+02' AS at, interval '1 day 3 seconds' AS span, '{"a": 1}'::jsonb AS document"""


def statements_of(cluster, user):
    return cluster.sql(user, "SELECT query FROM pg_stat_activity WHERE state = 'active' AND pid <> pg_backend_pid()")


@pytest.mark.ci
def test_values_are_those_of_psql(cluster, ann):
    result = ann.done(ann.open(), VALUES)["statements"][0]
    printed = cluster.sql("ann", r"\pset null NULL", r"\pset fieldsep ~", VALUES).split("~")
    assert result["rows"] == [[None if value == "NULL" else value for value in printed]], (result["rows"], printed)
    assert result["rows"][0][:5] == ["9007199254740993", "12345678901234567890.123456789", "0.30000000000000004", None, ""]
    types = [column["type"] for column in result["columns"]]
    assert types[:4] + types[7:8] == ["bigint", "numeric(38,9)", "double precision", "text", "integer[]"], types
    assert [column["is_number"] for column in result["columns"]] == [True] * 3 + [False] * 9


@pytest.mark.ci
def test_scripts_stop_at_their_first_error(cluster, ann):
    session = ann.open()
    script = "DROP TABLE IF EXISTS missing; SELECT '😀;' AS a, $$;$$; -- ;\n SELECT 'é😀', nme FROM (SELECT 1 AS name) AS t; CREATE TABLE never (a int)"
    run = ann.run(session, script)
    dropped, selected, failed = run["statements"]
    assert (run["state"], run["statement_count"]) == ("failed", 4), run
    assert dropped["tag"] == "DROP TABLE" and "does not exist" in dropped["notices"][0]["message"] and "rows" not in dropped, dropped
    assert selected["rows"] == [["😀;", ";"]]
    assert failed["error"]["code"] == "42703" and failed["error"]["position"] == script.encode("utf-16-le").index("nme".encode("utf-16-le")) // 2, failed
    assert cluster.sql("ann", "SELECT to_regclass('never')") == ""
    ann.done(session, "CREATE TABLE hinted (a int)")
    error = ann.run(session, "SELECT * FROM hintet")["statements"][0]["error"]
    assert f"HINT:  {error['hint']}" in cluster.psql("ann", "SELECT * FROM hintet").stderr
    assert [one["rows"] for one in ann.done(session, "SELECT 1 -- old Mac\r; SELECT 2")["statements"]] == [[["1"]], [["2"]]]
    assert ann.rows(session, "COPY (VALUES (1, 'a b')) TO STDOUT (FORMAT csv)") == [["1,a b"]]
    assert "no data to send" in ann.run(session, "COPY hinted FROM STDIN")["statements"][0]["error"]["message"]
    assert "rows" not in ann.run(session, "SELECT 1 / (500000 - i) FROM generate_series(1, 500000) AS t (i)")["statements"][0]
    for status, words, script in [(400, "backslash", "SELECT 1;\n\\dt"), (400, "no statement", "-- a\n;"), (400, "zero byte", "SELECT 1\0 + 1"),
                                  (400, "more than 1000", "SELECT 1;" * 1001), (413, "larger than", "SELECT 1" + " " * (1 << 20))]:
        refusal(status, words, ann.start, session, script)
    refusal(400, "max_rows", ann.start, session, "SELECT 1", max_rows=-1)
    refusal(400, "unknown member", ann.start, session, "SELECT 1", rows=1)
    refusal(400, "not valid JSON", ann.send, "POST", f"/sessions/{session}/run", "[" * 100000)


@pytest.mark.ci
def test_sessions_keep_settings_and_transactions(cluster, ann):
    first, second = ann.open(), ann.open()
    assert ann.done(first, "CREATE TABLE kept (a int); SET TimeZone = 'Asia/Tokyo'; BEGIN; INSERT INTO kept VALUES (1)")["transaction"] == "open"
    question = "SELECT count(*), current_setting('TimeZone') FROM kept"
    assert (ann.rows(first, question), ann.rows(second, question)) == ([["1", "Asia/Tokyo"]], [["0", "UTC"]])
    # A result that the grid cuts short does not disturb the transaction.
    assert ann.done(first, "SELECT * FROM generate_series(1, 50000)", max_rows=1)["transaction"] == "open"
    assert ann.done(first, "COMMIT; BEGIN; INSERT INTO kept VALUES (2)")["transaction"] == "open"
    assert ann.run(first, "SELECT 1 / 0")["transaction"] == "failed"
    ann.done(second, "BEGIN; INSERT INTO kept VALUES (3)")
    for session in first, second:
        ann.post(f"/sessions/{session}/close")
    refusal(404, "it was closed", ann.start, first, "COMMIT")
    assert cluster.sql("ann", "SELECT a FROM kept") == "1"


@pytest.mark.ci
def test_users_are_apart(cluster, console):
    ann, bob = Client(cluster, "ann"), Client(cluster, "bob")
    session = ann.open()
    run = ann.done(session, "CREATE TABLE private AS SELECT 'mine' AS a; REVOKE ALL ON private FROM PUBLIC; SELECT current_user, a FROM private")
    assert run["statements"][2]["rows"] == [["ann", "mine"]]
    upload = ann.upload("a.csv", b"a\n1\n")
    for path in (f"/runs/{run['run']}{part}" for part in ("", "/csv", "/profile")):
        refusal(404, "no such run", bob.get, path, statement=2)
    for path in f"/runs/{run['run']}/cancel", f"/sessions/{session}/close", f"/uploads/{upload}/preview", f"/uploads/{upload}/close":
        refusal(404, "no such", bob.post, path)
    refusal(404, "no such session", bob.start, session, "SELECT 1")
    assert run["run"] not in json.dumps(bob.get("/history"))
    assert bob.run(bob.open(), "SELECT * FROM private")["statements"][0]["error"]["code"] == "42501"
    assert refusal(400, "permission denied", bob.get, "/catalog/sample", schema="public", name="private")["code"] == "42501"
    refusal(400, "permission denied", bob.get, "/catalog/table", schema="public", name="private")
    assert bob.get("/catalog/versions", schema="public", name="private") == {"versions": []}
    refusal(403, "another site", ann.send, "POST", f"/sessions/{session}/run", '{"sql": "DROP TABLE private"}', {"Sec-Fetch-Site": "cross-site"})
    assert ann.rows(session, "SELECT a FROM private") == [["mine"]]
    ann.post(f"/uploads/{upload}/close")


@pytest.mark.ci
def test_downloads_are_whole_and_run_nothing(cluster, ann):
    session = ann.open()
    query = """SELECT i, -i AS negative, (ARRAY['=1+1', '@a', '-2', '', NULL, E'a,"b"\\n'])[i % 6 + 1] AS "=name"
               FROM generate_series(1, 30000) AS t (i) ORDER BY i"""
    run = ann.done(session, f"SELECT 1; {query}", max_rows=7)
    result = run["statements"][1]
    assert (len(result["rows"]), result["row_count"], result["omitted"]) == (7, 30000, "Showing the first 7 of 30000 rows.")
    assert "omitted" not in run["statements"][0]
    csv = ann.csv(run, 1)
    assert csv.rstrip("\n") == cluster.sql("ann", f"COPY ({query}) TO STDOUT (FORMAT csv, HEADER, ESCAPE_FORMULAS)")
    assert csv.startswith('''i,negative,"'=name"\n1,-1,"'@a"\n2,-2,"'-2"\n3,-3,""\n4,-4,\n5,-5,"a,""b""\n"\n6,-6,"'=1+1"\n'''), csv[:200]
    written = ann.done(session, "CREATE TABLE once (a int); INSERT INTO once VALUES (1), (2) RETURNING a", max_rows=1)
    assert ann.csv(written, 1) == ann.csv(written, 1) == "a\n1\n2\n"
    assert cluster.sql("ann", "SELECT count(*) FROM once") == "2"
    refusal(409, "no complete result", ann.csv, written, 0)
    refusal(409, "until the next run", ann.csv, run, 1)
    wide = ann.done(session, "SELECT repeat('x', 1000000) FROM generate_series(1, 12)")["statements"][0]
    assert len(wide["rows"]) == 8 and "of 12 rows, because" in wide["omitted"], wide["omitted"]


def test_cancel_and_close_end_a_statement(cluster, ann):
    session = ann.open()
    for waits in False, True:
        run = ann.start(session, f"{ENDLESS}; CREATE TABLE after_cancel (a int)")
        if waits:
            ann.watch(run, lambda state: "md5" in statements_of(cluster, "ann"), "the statement to run")
        refusal(409, "still running", ann.start, session, "SELECT 1")
        ann.post(f"/runs/{run}/cancel")
        state = ann.wait(run)
        assert (state["state"], len(state["statements"]), state["transaction"]) == ("canceled", 1, "idle"), state
    run = ann.start(session, "SELECT * FROM generate_series(1, 1000000000000)", max_rows=2)
    ann.watch(run, lambda state: state["statements"] and state["statements"][0].get("row_count", 0) > 2, "rows")
    ann.post(f"/runs/{run}/cancel")
    result = ann.wait(run)["statements"][0]
    assert result["rows"] == [["1"], ["2"]] and "incomplete" in result["omitted"] and not result["can_download"], result
    ann.start(session, ENDLESS)
    wait_until(lambda: "md5" in statements_of(cluster, "ann"), "the statement to run")
    ann.post(f"/sessions/{session}/close")
    wait_until(lambda: "md5" not in statements_of(cluster, "ann"), "the statement to end")
    assert cluster.sql("ann", "SELECT to_regclass('after_cancel')") == ""


def test_progress(ann):
    session = ann.open()
    ann.done(session, "CREATE TABLE long AS SELECT i FROM generate_series(1, 2000000) AS t (i)")
    run = ann.start(session, "SELECT max(md5(repeat(i::text, 1000))) FROM long")
    state = ann.watch(run, lambda state: state["progress"] or state["state"] != "running", "progress")
    ann.post(f"/runs/{run}/cancel")
    assert 0 < state["progress"] < 1, state
    ann.wait(run)


def test_history_is_bounded_and_hides_passwords(cluster, console):
    eve = Client(cluster, "eve")
    session = eve.open()
    runs = [eve.run(session, script) for script in [
        "CREATE USER MAPPING FOR eve SERVER s OPTIONS (password 'hunter2')", "ALTER ROLE eve PASSWORD 'hunter2' 'hunter2'",
        "SELECT 'postgresql://eve:hunter2@db/a'::int", "SELECT 'host=db password=hunter2'", "SELECT 1 AS password, 'open'", "SELEC 1"]]
    history = eve.get("/history")["history"]
    assert [entry["run"] for entry in history] == [run["run"] for run in reversed(runs)]
    assert "hunter2" not in json.dumps([history] + [eve.get(f"/runs/{run['run']}") for run in runs])
    assert [entry["is_complete"] for entry in history] == [True] * 2 + [False] * 4
    assert history[0]["state"] == "failed" and "syntax error" in history[0]["error"] and history[1]["sql"] == "SELECT 1 AS password, 'open'"
    for number in range(101):
        eve.done(session, f"SET application_name = n{number}")
    assert [entry["sql"].split()[-1] for entry in eve.get("/history")["history"]] == [f"n{number}" for number in range(100, 0, -1)]
    refusal(404, "no such run", eve.get, f"/runs/{runs[0]['run']}")
    eve.post("/history/clear")
    assert eve.get("/history") == {"history": []}


@pytest.mark.ci
def test_the_number_of_sessions_is_bounded(cluster, console):
    joe = Client(cluster, "joe")
    sessions = [joe.open() for _ in range(17)]
    refusal(404, "made room", joe.start, sessions.pop(0), "SELECT 1")
    for session in sessions:
        joe.done(session, "BEGIN")
    refusal(429, "16 sessions", joe.open)
    assert Client(cluster, "bob").open()


def test_a_lost_connection_ends_the_session(cluster, ann):
    idle, busy = ann.open(), ann.open()
    processes = [ann.rows(session, "BEGIN; SELECT pg_backend_pid()")[0][0] for session in (idle, busy)]
    run = ann.start(busy, ENDLESS)
    wait_until(lambda: "md5" in statements_of(cluster, "ann"), "the statement to run")
    cluster.sql("ann", *(f"SELECT pg_terminate_backend({process})" for process in processes))
    state = ann.wait(run)
    assert state["transaction"] == "lost" and "has taken effect" in state["statements"][0]["error"]["hint"], state
    for session in idle, busy:
        refusal(404, "connection to the SQL gateway was lost", ann.start, session, "COMMIT")


def test_limits_and_a_killed_console(cluster):
    ann = Client(cluster, "ann")
    with running_console(cluster, max_download="100k", idle_timeout="3s"):
        session = ann.open()
        run = ann.done(session, "BEGIN; CREATE TABLE idle (a int); SELECT * FROM generate_series(1, 100000); SELECT 7 AS a")
        assert not run["statements"][2]["can_download"] and run["statements"][2]["row_count"] == 100000
        refusal(409, "console.max_download", ann.csv, run, 2)
        assert ann.csv(run, 3) == "a\n7\n"
        ann.watch(run["run"], lambda state: not state["statements"][3]["can_download"], "the session to end")
        assert "rolled back" in refusal(404, "not used for 3", ann.start, session, "COMMIT")["message"]
        assert cluster.sql("ann", "SELECT to_regclass('idle')") == ""
    with running_console(cluster) as console:
        run = ann.done(ann.open(), "SELECT repeat('x', 1000) FROM generate_series(1, 50000)")
        download = ann.send("GET", f"/runs/{run['run']}/csv")
        console.kill()
        console.wait()
        with pytest.raises((http.client.IncompleteRead, OSError)):
            download.read()
