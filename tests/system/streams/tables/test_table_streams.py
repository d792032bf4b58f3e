"""Tests ingested upserts, the windowing functions, and a stream from a change feed into two tables while its node is killed."""

import json
import os
import random

import pytest
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = [pytest.mark.ci, pytest.mark.cluster("--ingest", nodes=1)]
KILLS = int(os.environ.get("TUSK_TEST_KILLS", "2"))


def query(cluster: LocalCluster, *statements: str) -> list[str]:
    return cluster.sql("root", *statements).split()


def test_ingested_changes_apply_in_order(cluster: LocalCluster) -> None:
    query(cluster, "CREATE TABLE stock (id int PRIMARY KEY, n int NOT NULL CHECK (n > 0)) WITH (enforce_keys = false)",
          "INSERT INTO stock VALUES (1, 1), (2, 2), (3, 3)")
    rows = [{"id": 1, "n": 10, "_CHANGE_TYPE": "UPSERT"}, {"id": 2, "_CHANGE_TYPE": "DELETE"}, {"id": 4, "n": 4},
            {"id": 4, "n": 40, "_CHANGE_TYPE": "UPSERT"}, {"id": 5, "n": 5, "_CHANGE_TYPE": "UPSERT"},
            {"id": 5, "_CHANGE_TYPE": "DELETE"}, {"id": 6, "_CHANGE_TYPE": "DELETE"}, {"id": 6, "n": 6}]
    cluster.tusk("ingest", "load", "stock", "-", stdin="".join(json.dumps(row) + "\n" for row in rows))
    assert query(cluster, "SELECT id || ':' || n FROM stock ORDER BY id") == ["1:10", "3:3", "4:40", "6:6"]
    for line, reason in [('{"id": 1, "_CHANGE_TYPE": "UPSERT"}', "REQUIRED"), ('{"_CHANGE_TYPE": "DELETE"}', "REQUIRED"),
                         ('{"id": 1, "n": 1, "_CHANGE_TYPE": "MERGE"}', "UPSERT, DELETE")]:
        assert reason in cluster.refused("ingest", "load", "stock", "-", stdin=line + "\n")


def test_windows_are_those_of_flink(cluster: LocalCluster) -> None:
    query(cluster, "CREATE TABLE hits AS SELECT 'a' AS k, to_timestamp(s) AS at FROM unnest(ARRAY[-1, 0, 10, 101]) AS s")
    for call, expected in [
        ("TUMBLE(TABLE hits, DESCRIPTOR(at), INTERVAL '1' MINUTES)", ["-60:0:1", "0:60:2", "60:120:1"]),
        ("TUMBLE(TABLE hits, DESCRIPTOR(at), INTERVAL '1' MINUTE, INTERVAL '5' SECOND)", ["-55:5:2", "5:65:1", "65:125:1"]),
        ("HOP(TABLE hits, DESCRIPTOR(at), INTERVAL '1' MINUTE, INTERVAL '2' MINUTE)",
         ["-120:0:1", "-60:60:3", "0:120:3", "60:180:1"]),
        ("SESSION(TABLE hits PARTITION BY k, DESCRIPTOR(at), INTERVAL '10' SECOND)", ["-1:20:3", "101:111:1"]),
    ]:
        select = ("SELECT concat_ws(':', extract(epoch FROM window_start)::int, extract(epoch FROM window_end)::int, count(*)) "
                  f"AS w FROM TABLE({call}) GROUP BY window_start, window_end ORDER BY window_start")
        assert query(cluster, select) == expected, call
    query(cluster, f"CREATE VIEW sessions AS {select}", "ALTER TABLE hits RENAME TO clicks")
    assert query(cluster, "SELECT * FROM sessions") == expected


def test_changes_reach_tables_exactly_once(cluster: LocalCluster, rng: random.Random) -> None:
    query(cluster, "CREATE TABLE accounts (id bigint, owner text) WITH (delta.enableChangeDataFeed = true)",
          "CREATE TABLE accounts_copy (id bigint NOT NULL, owner text)",
          "CREATE TABLE history (id bigint, owner text, _change_type text)", "INSERT INTO accounts VALUES (0, E'a\"\\nb')")
    cluster.output("mirror_accounts", "accounts", "accounts_copy", "history")
    ids, changes = {0}, 1

    def is_current() -> bool:
        rows = "SELECT id, md5(owner) FROM {} ORDER BY id"
        return (query(cluster, "SELECT count(*) FROM history") == [str(changes)]
                and query(cluster, rows.format("accounts")) == query(cluster, rows.format("accounts_copy")))

    wait_until(is_current, "the first row in both tables")
    for step in range(10 * (KILLS + 1)):
        key = rng.randrange(5)
        if key not in ids:
            query(cluster, f"INSERT INTO accounts VALUES ({key}, NULL)")
            ids.add(key)
            changes += 1
        elif rng.random() < 0.3:
            query(cluster, f"DELETE FROM accounts WHERE id = {key}")
            ids.remove(key)
            changes += 1
        else:
            query(cluster, f"UPDATE accounts SET owner = 'owner {step}' WHERE id = {key}")
            changes += 2
        if step % 10 == 9 and step < 10 * KILLS:
            if rng.random() < 0.5:
                wait_until(is_current, "the changes before the kill")
            cluster.kill("node1/tasktracker")
            cluster.restart("node1/tasktracker")
    wait_until(is_current, "each change once in the history, and the same rows in the copy")
