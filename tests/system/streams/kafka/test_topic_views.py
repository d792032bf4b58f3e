"""Continuous views over Kafka topics of JSON, CSV and Avro, while the gateway is killed."""

import json

import pytest
from kafka_servers import Broker, Topics
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.cluster(nodes=1)
AVRO_SCHEMA = {"type": "record", "name": "sale", "fields": [{"name": "shop", "type": "int"}, {"name": "amount", "type": "int"}]}
# Avro writes a number from 0 to 63 as one byte with twice its value. Those that are used here are printable.
ENCODERS = {"json": lambda shop, amount: json.dumps({"shop": shop, "amount": amount}),
            "csv": lambda shop, amount: f"{shop},{amount}",
            "avro": lambda shop, amount: chr(2 * shop) + chr(2 * amount)}


def send(cluster: LocalCluster, topics: Topics, topic: str, values: list[str]) -> None:
    file = cluster.scratch / "values"
    file.write_text("".join(value + "\n" for value in values))
    topics.do("send", topic, file)


def expect_rows(cluster: LocalCluster, query: str, rows: str) -> None:
    wait_until(lambda: cluster.psql("root", query).stdout.split() == rows.split(), f"{query} to return {rows}")


def test_each_record_counts_once(cluster: LocalCluster, topics: Topics, broker: Broker) -> None:
    cluster.sql("root", "CREATE TABLE shops (shop int, region text)", "INSERT INTO shops VALUES (20, 'north')")
    for name in ENCODERS:
        topics.do("create", name, 2)
        schema = f", avro_schema = '{json.dumps(AVRO_SCHEMA)}'" if name == "avro" else ""
        cluster.sql("root", f"CREATE TABLE {name}_sales (shop int, amount int) "
                            f"WITH (format = '{name}', location = 'kafka://{broker.address}/{name}'{schema})",
                    f"CREATE MATERIALIZED VIEW {name}_totals WITH (refresh = 'continuous') AS "
                    f"SELECT shop, count(*), sum(amount) FROM {name}_sales GROUP BY shop")
    cluster.sql("root", "CREATE MATERIALIZED VIEW regions WITH (refresh = 'continuous') AS "
                        "SELECT region, count(*) FROM json_sales JOIN shops USING (shop) GROUP BY region")
    for sent in (100, 200):
        for name, encode in ENCODERS.items():
            send(cluster, topics, name, [encode(20, 30), encode(21, 40)] * 100)
        for name in ENCODERS:
            expect_rows(cluster, f"SELECT * FROM {name}_totals ORDER BY shop", f"20|{sent}|{30 * sent} 21|{sent}|{40 * sent}")
        cluster.kill("sqlgateway")
        cluster.restart("sqlgateway")
    expect_rows(cluster, "SELECT * FROM regions", "north|200")
    # The new shop meets the records that were read before it existed.
    cluster.sql("root", "INSERT INTO shops VALUES (21, 'south')")
    expect_rows(cluster, "SELECT * FROM regions ORDER BY region", "north|200 south|200")


def test_waiting_covers_all_partitions(cluster: LocalCluster, topics: Topics, broker: Broker) -> None:
    topics.do("create", "wide", 20)
    cluster.sql("root", f"CREATE TABLE wide (n int) WITH (format = csv, location = 'kafka://{broker.address}/wide')",
                "CREATE MATERIALIZED VIEW kinds WITH (refresh = 'continuous') AS SELECT count(*) AS n, count(DISTINCT n) FROM wide")
    for count, expected in ((1000, "1000|1000"), (3000, "4000|3000")):
        send(cluster, topics, "wide", [str(n) for n in range(count)])
        assert cluster.sql("root", "WAIT FOR VIEW kinds", "SELECT * FROM kinds").split()[-1] == expected
    cluster.sql("root", f"CREATE TABLE late (n int) WITH (format = csv, location = 'kafka://{broker.address}/wide', starting_offsets = 'latest')",
                "CREATE MATERIALIZED VIEW later WITH (refresh = 'continuous') AS SELECT sum(n) FROM late")
    send(cluster, topics, "wide", ["3", "4"])
    assert cluster.sql("root", "WAIT FOR VIEW later", "SELECT * FROM later").split()[-1] == "7"


def test_views_log_in_with_the_password_of_the_table(cluster: LocalCluster, topics: Topics, broker: Broker) -> None:
    topics.do("create", "guarded", 1)
    cluster.sql("ann", f"""CREATE TABLE guarded (n int) WITH (format = csv, location = 'kafka://{broker.host}:9094/guarded', starting_offsets = 'latest',
                "kafka.security.protocol" = 'SASL_PLAINTEXT', "kafka.sasl.mechanism" = 'PLAIN', "kafka.sasl.username" = 'tusk', "kafka.sasl.password" = 'right')""",
                "GRANT SELECT ON guarded TO bob")
    create = "CREATE MATERIALIZED VIEW of_{} WITH (refresh = 'continuous') AS SELECT sum(n) FROM {}"
    for user in ("ann", "bob"):
        cluster.sql(user, create.format(user, "guarded"))
    send(cluster, topics, "guarded", ["3", "4"])
    expect_rows(cluster, "TABLE of_ann UNION ALL TABLE of_bob", "7 7")
    cluster.tusk("dfs", "-cp", "/user/tusk/warehouse/public/guarded", "/user/tusk/warehouse/public/copied", user="bob")
    assert "are not those of bob" in cluster.psql("bob", create.format("copy", "copied")).stderr


def test_a_bad_record_stops_the_view(cluster: LocalCluster, topics: Topics, broker: Broker) -> None:
    topics.do("create", "stops", 2)
    cluster.sql("root", f"CREATE TABLE stops (shop int, amount int) WITH (format = 'csv', location = 'kafka://{broker.address}/stops')",
                "CREATE MATERIALIZED VIEW stopped WITH (refresh = 'continuous') AS SELECT shop, count(*), sum(amount) FROM stops GROUP BY shop")
    send(cluster, topics, "stops", ["20,30", "21,40"] * 200)
    totals = "SELECT * FROM stopped ORDER BY shop", "20|200|6000 21|200|8000"
    expect_rows(cluster, *totals)
    assert "only a continuous view" in cluster.psql("root", "SELECT * FROM stops").stderr
    send(cluster, topics, "stops", ["20,many"])
    expect_rows(cluster, "SELECT state, error LIKE '%offset % of stops-%' FROM pg_continuous_views WHERE matviewname = 'stopped'", "failing|t")
    expect_rows(cluster, *totals)


def test_a_bad_record_does_not_change_its_neighbors(cluster: LocalCluster, topics: Topics, broker: Broker) -> None:
    schema = {"type": "record", "name": "r", "fields": [{"name": "name", "type": "string"}, {"name": "amount", "type": "int"}]}
    cases = {"csv": (", delimiter = ';'", ['"open;1', "Müller;1.500", 'close";2', "comma;2,5", "b;3"], 'Müller|1.500 b|3.000 close"|2.000'),
             "json": ("", ['[{"name": "x"}]', '{"name":', '{"name": "a", "amount": 1}', '{"name": "y"} {"name": "z"}'], "a|1.000"),
             "avro": (f", avro_schema = '{json.dumps(schema)}'", ["\x02a\x02more", "\x02c\x04", "\x04d"], "c|2.000")}
    for name, (options, values, rows) in cases.items():
        topics.do("create", f"bad-{name}", 1)
        send(cluster, topics, f"bad-{name}", values)
        cluster.sql("root", f"CREATE TABLE bad_{name} (name text, amount numeric(9, 3)) "
                            f"WITH (format = '{name}', location = 'kafka://{broker.address}/bad-{name}', ignore_errors = true{options})",
                    f"CREATE MATERIALIZED VIEW good_{name} WITH (refresh = 'continuous') AS SELECT * FROM bad_{name}")
        expect_rows(cluster, f'SELECT * FROM good_{name} ORDER BY name COLLATE "C"', rows)
