"""Subscriptions to the events that Debezium wrote. The expected rows are those of real servers that run the same statements."""

import getpass
import json
import socket
from collections.abc import Iterator
from pathlib import Path

import pytest
from free_subnet import free_subnet
from kafka_servers import Broker, Topics
from local_cluster import LocalCluster
from mariadb_server import MariadbServer
from postgres_server import PASSWORD, PostgresServer
from waiting import wait_until

RECORDED = Path(__file__).parents[2] / "ingest/databases/debezium"
USER = getpass.getuser()
DECLARED = """items (id integer, price numeric(10,2), note text); cleared (id integer);
    typed (id bigint, flag boolean, small smallint, single real, wide double precision, fixed numeric(30,5), free numeric, words text, bytes bytea,
    uid uuid, document json, day date, clock time, moment timestamp, millis timestamp(3), zoned timestamptz, feeling text, numbers integer[], names text[])"""


def recorded_topics(name: str) -> dict[str, list[str]]:
    topics: dict[str, list[str]] = {}
    for line in (RECORDED / f"{name}.events").read_text().splitlines():
        topic, _, record = line.partition("\t")
        topics.setdefault(topic, []).append(record)
    return topics


def without_schema(record: str) -> str:
    return "\t".join(part and json.dumps(json.loads(part)["payload"]) for part in record.split("\t"))


class World:
    def __init__(self, cluster: LocalCluster, topics: Topics, address: str) -> None:
        self.cluster, self.topics, self.address = cluster, topics, address

    def send(self, topic: str, records: list[str]) -> None:
        file = self.cluster.scratch / "records"
        file.write_text("".join(record + "\n" for record in records))
        self.topics.do("send", topic, file)

    def subscribe(self, name: str, topics: list[str], options: str = "", partitions: int = 1) -> None:
        for topic in topics:
            self.topics.do("create", topic, partitions)
        names = ", ".join(f'"{topic}"' for topic in topics)
        self.cluster.sql(USER, f"CREATE SUBSCRIPTION {name} CONNECTION 'kafka://{self.address}' PUBLICATION {names} "
                               f"WITH (source = 'debezium', schema = '{name}'{options})")

    def await_equal(self, name: str, url: str, tables: int) -> None:
        def check() -> bool:
            report = self.cluster.tusk("verify", "--subscription", name, "--connect", url, "--username", "writer", "--password", PASSWORD)
            return report.count(": equal") == tables

        wait_until(check, f"the tables of {name} to equal the source", interval=0.5, retry_on=(Exception,))

    def await_text(self, query: str, text: str) -> None:
        wait_until(lambda: text in self.cluster.psql(USER, query).stdout, f"{query} to show {text}")


@pytest.fixture(scope="module")
def cluster() -> Iterator[LocalCluster]:
    """It may connect only to the address that the broker and both databases have."""
    subnet = free_subnet()
    with LocalCluster("--set", f"sql.allowed_databases={subnet}.200", nodes=1, subnet=subnet) as started:
        yield started


@pytest.fixture
def world(cluster: LocalCluster, topics: Topics, broker: Broker) -> World:
    return World(cluster, topics, broker.address)


@pytest.fixture
def postgres(broker: Broker) -> Iterator[PostgresServer]:
    with PostgresServer(broker.host) as server:
        server.query((RECORDED / "postgres.sql").read_text() + "GRANT pg_read_all_data TO writer")
        yield server


@pytest.fixture
def mariadb(broker: Broker) -> Iterator[MariadbServer]:
    with MariadbServer(broker.host) as server:
        server.query("SET time_zone = '+00:00';\n" + (RECORDED / "mariadb.sql").read_text())
        yield server


def test_repeated_events_give_the_tables_of_postgres(world: World, postgres: PostgresServer) -> None:
    recorded = recorded_topics("postgres")
    world.subscribe("typed", list(recorded))
    world.subscribe("bare", [f"bare.{topic}" for topic in recorded], f", columns = '{DECLARED}'")
    for topic, records in recorded.items():
        # This ends before the events of a changed key, which must not have a long pause between them.
        world.send(topic, records[:-5])
        world.send(f"bare.{topic}", [without_schema(record) for record in records for _ in range(2)])
    world.await_text("SELECT price FROM typed.items WHERE id = 3", "1.50")
    world.cluster.kill("sqlgateway")
    world.cluster.restart("sqlgateway")
    for topic, records in recorded.items():
        world.send(topic, records[2:] + records if topic.endswith("items") else records)
    for name in ("typed", "bare"):
        world.await_equal(name, postgres.url, 3)
        query = "SELECT id, price, md5(note) FROM {}.items ORDER BY id"
        assert world.cluster.sql(USER, query.format(name)).split() == postgres.query(query.format("public"))


def test_events_of_mariadb_in_several_partitions(world: World, mariadb: MariadbServer) -> None:
    [(topic, records)] = recorded_topics("mariadb").items()
    world.subscribe("maria", [topic], partitions=3)
    world.send(topic, records + records[1:])
    world.await_equal("maria", mariadb.url, 1)


def test_what_cannot_be_read_is_named(world: World) -> None:
    records = recorded_topics("postgres")["shop.public.items"]
    world.subscribe("bad", ["bad"])
    world.send("bad", ["not an event", records[0]])
    world.await_text("SELECT error FROM pg_stat_subscription", "offset 0 of bad-0: it is not JSON")
    world.cluster.sql(USER, "ALTER SUBSCRIPTION bad SET (ignore_errors = true)")
    world.await_text("SELECT price FROM bad.items", "1.50")
    world.send("bad", [without_schema(records[1])])
    world.await_text("SELECT error FROM pg_stat_subscription_tables", "the option columns")
    with socket.create_server((f"{world.cluster.subnet}.202", 9092)) as forbidden:
        for connection, message in ((world.address, "no topic nothing"), (f"{forbidden.getsockname()[0]}:9092", "allow")):
            statement = f"CREATE SUBSCRIPTION wrong CONNECTION 'kafka://{connection}' PUBLICATION nothing WITH (source = 'debezium')"
            assert message in world.cluster.psql(USER, statement).stderr
