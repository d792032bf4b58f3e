"""What the console keeps in its users' home directories, and the cursor and the dialect of a run."""
import json

import pytest
from sql_client import Client, refusal, running_console


def client_with_home(cluster, user):
    cluster.tusk("dfs", "-mkdir", "-p", f"/user/{user}")
    cluster.tusk("dfs", "-chown", user, f"/user/{user}")
    return Client(cluster, user)


def save(client, path, **fields):
    client.post(f"{path}/save", **{"name": "mine", "sql": "SELECT 1", "dialect": "hive", "revision": "r1", "replaces": []} | fields)


def test_tabs_queries_and_history_outlive_a_killed_console(cluster):
    kim, lee = client_with_home(cluster, "kim"), client_with_home(cluster, "lee")
    long = "SELECT '" + "x" * 900_000 + "'"
    with running_console(cluster) as console:
        save(kim, "/tabs/a", sql=long)
        save(kim, "/queries/a")
        save(lee, "/queries/a", name="other")
        session = kim.open()
        for script in "SELECT 1 / 0", "SELECT 'password=hunter2'":
            kim.run(session, script)
        history = kim.get("/history")["history"]
        console.kill()
        console.wait()
    with running_console(cluster):
        assert kim.get("/tabs") == {"tabs": [{"id": "a", "name": "mine", "sql": long, "dialect": "hive", "revision": "r1"}]}
        assert [query["name"] for client in (kim, lee) for query in client.get("/queries")["queries"]] == ["mine", "other"]
        kept = kim.get("/history")["history"]
        assert [run | {"elapsed_ms": 0} for run in kept] == [run | {"elapsed_ms": 0, "has_details": False} for run in history], kept
        assert kept[1]["error"] == "division by zero" and "hunter2" not in json.dumps(kept)
        assert lee.get("/tabs") == {"tabs": []} and lee.get("/history") == {"history": []}
        assert "drwx------" in cluster.tusk("dfs", "-ls", "-d", "/user/kim/.console")
        kim.post("/history/clear")
        assert kim.get("/history") == {"history": []}


def test_the_stored_history_is_bounded(cluster, console):
    pat = client_with_home(cluster, "pat")
    session = pat.open()
    for number in range(103):
        pat.done(session, f"SET application_name = n{number}")
    stored = cluster.tusk("dfs", "-cat", "/user/pat/.console/history/*")
    assert stored.count('"run"') == 100 and 'n2"' not in stored and 'n3"' in stored


@pytest.mark.ci
def test_a_change_replaces_only_what_its_sender_has_seen(cluster, console):
    sam = client_with_home(cluster, "sam")
    save(sam, "/queries/q")
    save(sam, "/queries/q", revision="r3", replaces=["r1", "r2"])
    refusal(409, "another window", save, sam, "/queries/q", revision="r2", replaces=["r1"])
    refusal(409, "another window", sam.post, "/queries/q/delete", replaces=["r1"])
    for words, fields in [("password", {"sql": "ALTER ROLE a PASSWORD 'x'"}), ("no dialect", {"dialect": "pig"}), ("the name", {"name": ""}),
                          ("unknown member", {"owner": "ann"}), ("replaces", {"replaces": 1})]:
        refusal(400, words, save, sam, "/queries/new", **fields)
    refusal(400, "an id", save, sam, "/queries/a.b")
    sam.post("/queries/q/delete", replaces=["r3"])
    assert sam.get("/queries") == {"queries": []}
    damaged = "/user/sam/.console/queries/damaged"
    cluster.tusk("dfs", "-touchz", damaged)
    refusal(503, f"{damaged} belongs to", sam.get, "/queries")
    cluster.tusk("dfs", "-chown", "sam", damaged)
    refusal(503, f"{damaged} is not as the console wrote it", sam.get, "/queries")


@pytest.mark.ci
def test_a_user_without_a_home_directory_is_told_so(cluster, console):
    guest = Client(cluster, "guest")
    refusal(503, "home directory", save, guest, "/tabs/a")
    assert guest.rows(guest.open(), "SELECT 1") == [["1"]]
    assert "home directory" in guest.get("/history")["history"][0]["store_failure"]


@pytest.mark.ci
def test_cursor_and_dialect(ann):
    session = ann.open()
    (statement,) = ann.done(session, r'''SELECT missing; SELECT "a\";", 7 / 2''', cursor=20, dialect="hive")["statements"]
    assert (statement["offset"], statement["rows"]) == (16, [['a";', "3.5"]]), statement
    assert ann.get("/history")["history"][0]["sql"] == statement["sql"]
    assert ann.rows(session, "SELECT 7 / 2") == [["3.5"]]
    assert ann.run(session, "BEGIN; SELECT missing", dialect="hive")["transaction"] == "failed"
    assert ann.done(session, "ROLLBACK; SELECT 7 / 2", dialect="postgres")["statements"][1]["rows"] == [["3"]]
    for words, options in ("cursor", {"cursor": 9}), ("cursor", {"cursor": -1}), ("no dialect", {"dialect": "pig"}):
        refusal(400, words, ann.start, session, "SELECT 1", **options)
