"""Streams that read and write topics. Kafka's Java client reads what is committed, also while tasks, driver and server are killed."""

import json
import os
import pathlib
import random
import signal
import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import closing
from functools import partial

import pytest
from kafka_servers import Broker, Topics
from local_cluster import BIN, ROOT, LocalCluster, set_flags
from waiting import wait_until

pytestmark = pytest.mark.cluster(*set_flags({"dfs.replication": "1", "mapreduce.map_slots": "2"}), nodes=1)
PATIENCE = 60  # seconds, for something that must come
Records = dict[int, list[tuple[str, str]]]


class World:
    """What the cases share: a cluster, a broker, and who asks it."""

    def __init__(self, cluster: LocalCluster, broker: Broker, topics: Topics) -> None:
        self.cluster, self.subnet, self.work = cluster, cluster.subnet, cluster.scratch
        self.broker, self.servers, self.topics = broker, broker.address, topics

    def create(self, name: str, partitions: int) -> None:
        """Make a topic, and those that copy_topic writes."""
        for topic in (name, f"{name}-copy", f"{name}-copy-counts"):
            self.topics.do("create", topic, partitions)

    def copy(self, name: str, *words: str) -> list[str]:
        """Return the command that copies the topic."""
        return [str(BIN / "copy_topic"), self.servers, name, f"{name}-copy", "--name", name, *words]

    def run(self, *words: str | pathlib.Path) -> str:
        """Run a command that must succeed; what it says is shown if it fails."""
        return self.cluster.output(*words, timeout=PATIENCE)

    def tusk(self, *words: str) -> str:
        """Run `tusk`."""
        return self.run("tusk", *words)

    def task(self, number: int) -> int | None:
        """Return the process of a stream's task on the cluster; 0 drives the others."""
        for folder in pathlib.Path("/proc").glob("[0-9]*"):
            try:
                name, words = (folder / "comm").read_text().strip(), (folder / "cmdline").read_text()
            except OSError:
                continue
            if name == f"map {number}" and f"{self.subnet}." in words:
                return int(folder.name)
        return None

    def kill_task(self, number: int) -> bool:
        """Return whether the task was running."""
        if (process := self.task(number)) is None:
            return False
        try:
            os.kill(process, signal.SIGKILL)
        except ProcessLookupError:
            return False
        return True


@pytest.fixture
def world(cluster: LocalCluster, broker: Broker, topics: Topics) -> World:
    return World(cluster, broker, topics)


@pytest.fixture
def writer(world: World) -> Iterator[Topics]:
    """A second client, which writes in the background."""
    with closing(Topics(world.work, world.servers)) as client:
        yield client


def size(records: Records) -> int:
    """Count them."""
    return sum(map(len, records.values()))


def expect(what: str, found: object, expected: object) -> None:
    """Compare."""
    if found != expected:
        raise AssertionError(f"{what}: found {str(found)[:300]}, expected {str(expected)[:300]}")


def expect_copied(world: World, name: str) -> None:
    """Each record is there once, in order, in the partition that Kafka's client chose for its key; and so are the counts."""
    for topic in (f"{name}-copy", f"{name}-copy-counts"):
        world.topics.do("settle", topic)
    events, copies = world.topics.read(name), world.topics.read(f"{name}-copy")
    for partition in events.keys() | copies.keys():
        expect(f"partition {partition}", copies.get(partition), events.get(partition))
    expected: dict[str, list[int]] = {}
    for key, _ in (record for records in events.values() for record in records):
        expected.setdefault(key, []).append(len(expected.get(key, [])) + 1)
    counts: dict[str, list[int]] = {}
    for key, count in (record for records in world.topics.read(f"{name}-copy-counts").values() for record in records):
        counts.setdefault(key, []).append(int(count))
    expect("the counts", counts, expected)


@pytest.mark.ci
def test_each_event_is_there_once_whatever_is_killed(world: World, writer: Topics, rng: random.Random) -> None:
    """Tasks, driver and broker get SIGKILL while events flow."""
    world.create("events", 4)
    world.run(*world.copy("events", "--parallelism", "2"))
    writer.begin("write", "events", 0, 20000, 2000)
    victims = ["task", "driver", "broker", "driver"]
    rng.shuffle(victims)
    for victim in victims:
        time.sleep(rng.uniform(0.5, 2.5))
        if victim == "broker":
            world.broker.kill()
            time.sleep(rng.uniform(0, 1))
            world.broker.start()
            continue
        number = 0 if victim == "driver" else 1
        wait_until(partial(world.kill_task, number), f"the {victim} runs", PATIENCE)
    writer.end()
    events = size(world.topics.read("events"))
    expect("events", events, 20000)
    wait_until(lambda: size(world.topics.read("events-copy")) >= events, "all events are copied", PATIENCE)
    wait_until(lambda: size(world.topics.read("events-copy-counts")) >= events, "all are counted", PATIENCE)
    world.tusk("stream", "stop", "events")
    expect_copied(world, "events")


def test_batches_that_come_again_are_written_once(world: World) -> None:
    """Also from a driver that another one has replaced."""
    world.topics.do("create", "writers", 3)
    world.run(BIN / "two_writers", world.servers, "writers")
    world.topics.do("settle", "writers")
    values = [value for records in world.topics.read("writers").values() for _, value in records]
    expect("the topic", values, ["1", "2", "3", "4", "5", "6"])


def test_what_was_aborted_is_left_out(world: World) -> None:
    """A bounded stream ends behind what is there, whose last records were aborted."""
    world.create("aborted", 2)
    world.topics.do("write", "aborted", 0, 500, 50000)
    world.run(*world.copy("aborted", "--bounded", "--local"))
    expect_copied(world, "aborted")
    expect("records", size(world.topics.read("aborted-copy")), 500)


def test_batches_behind_a_savepoint_are_written_again(world: World) -> None:
    """Though the topic had got batches with their numbers."""
    world.create("kept", 1)
    saved = ""
    for begin in (0, 100):
        world.topics.do("write", "kept", begin, 100, 50000)
        world.run(*world.copy("kept"))
        wait_until(lambda begin=begin: size(world.topics.read("kept-copy")) >= begin + 100, "the events are copied", PATIENCE)
        told = json.loads(world.tusk("stream", "stop", "kept", "--savepoint", "--json"))
        saved = saved or told["savepoint"]
    world.run(*world.copy("kept", "--from-savepoint", saved))
    wait_until(lambda: size(world.topics.read("kept-copy")) >= 300, "the last events are copied again", PATIENCE)
    world.tusk("stream", "stop", "kept")
    values = [int(value) for _, value in world.topics.read("kept-copy")[0]]
    expect("the copy", values, [*range(200), *range(100, 200)])


def hindrance(world: World, name: str) -> tuple[str, str]:
    """Return what kind of thing holds the stream up, and how it is told."""
    told = json.loads(world.tusk("stream", "why-stuck", name, "--json"))
    return told["kind"], told["why"]


def test_brokers_that_do_not_answer_are_named(world: World) -> None:
    """Those that a stream writes to, and those that it reads from."""
    world.create("stuck", 1)
    world.topics.do("write", "stuck", 0, 100, 50000)
    silent = f"{world.subnet}.251"
    with socket.create_server((silent, 9092)):
        world.run(*world.copy("stuck", "--to", f"{silent}:9092"))
        wait_until(lambda: hindrance(world, "stuck")[0] == "output", "the output is named", PATIENCE)
        told = hindrance(world, "stuck")[1]
        assert f"the brokers at {silent}:9092 do not answer" in told
        world.tusk("stream", "cancel", "stuck")
    world.create("reads", 1)
    world.topics.do("write", "reads", 0, 100, 50000)
    world.run(*world.copy("reads"))
    wait_until(lambda: size(world.topics.read("reads-copy")) >= 100, "the events are copied", PATIENCE)
    wait_until(lambda: size(world.topics.read("reads-copy-counts")) >= 100, "they are counted", PATIENCE)  # else this output would be named
    world.broker.kill()
    wait_until(lambda: hindrance(world, "reads")[0] == "source", "the source is named", PATIENCE)
    told = hindrance(world, "reads")[1]
    assert f"reads-0 at {world.servers}" in told
    world.broker.start()
    wait_until(lambda: hindrance(world, "reads")[0] in ("nothing", "no_input"), "the source reads again", PATIENCE)
    world.tusk("stream", "stop", "reads")


def run_until_copied(world: World, name: str, count: int, *words: str) -> None:
    """Run the stream in a process of its own, and interrupt it when the copy has so many records."""
    with subprocess.Popen(world.copy(name, "--local", *words), env=world.cluster.environment(), stderr=subprocess.DEVNULL) as stream:
        try:
            wait_until(lambda: size(world.topics.read(f"{name}-copy")) >= count, f"{count} records are copied", PATIENCE)
        finally:
            stream.send_signal(signal.SIGINT)
        expect("the stream's exit code", stream.wait(PATIENCE), 0)


def refusal(world: World, name: str, *words: str) -> str:
    """Run the stream, which must fail, and return what it says."""
    ended = world.cluster.run(*world.copy(name, "--local", *words), timeout=PATIENCE)
    expect("the stream's exit code", ended.returncode, 1)
    return ended.stderr


def test_partitions_that_are_added_are_read_from_their_first_record(world: World) -> None:
    """Also by a stream that began behind what there was."""
    world.create("grows", 1)
    world.topics.do("write", "grows", 0, 100, 50000)

    def copies_what_is_written() -> bool:
        world.topics.do("write", "grows", 1000, 50, 50000)
        return size(world.topics.read("grows-copy")) > 0

    with subprocess.Popen(world.copy("grows", "--local", "--latest"), env=world.cluster.environment(), stderr=subprocess.DEVNULL) as stream:
        try:
            wait_until(copies_what_is_written, "the stream has begun", PATIENCE)
            world.topics.do("grow", "grows", 3)
            world.topics.do("write", "grows", 2000, 300, 50000)

            def new() -> Iterator[int]:
                return (int(value) for records in world.topics.read("grows-copy").values() for _, value in records if int(value) >= 2000)

            wait_until(lambda: len(list(new())) >= 300, "new records are copied", PATIENCE)
            expect("new records", sorted(new()), list(range(2000, 2300)))
            expect("old records", any(int(value) < 1000 for _, value in world.topics.read("grows-copy")[0]), False)
        finally:
            stream.send_signal(signal.SIGINT)


def test_records_that_are_gone_are_told(world: World) -> None:
    """By retention, or because the topic is another one."""
    world.create("short", 1)
    world.topics.do("write", "short", 0, 100, 50000)
    run_until_copied(world, "short", 100)
    world.topics.do("write", "short", 100, 100, 50000)
    world.topics.do("forget", "short", 0, 150)
    told = refusal(world, "short")
    assert "has no records before offset 150 any more" in told
    run_until_copied(world, "short", 150, "--accept-loss")
    world.topics.do("delete", "short")
    world.topics.do("create", "short", 1)
    world.topics.do("write", "short", 0, 10, 50000)
    told = refusal(world, "short")
    assert "the topic was made anew" in told
    told = refusal(world, "unknown")
    assert f"there is no topic unknown at {world.servers}" in told
    world.topics.do("create", "unknown", 1)
    world.topics.do("write", "unknown", 0, 10, 50000)
    told = refusal(world, "unknown")
    assert f"cannot be written to the topic unknown-copy at {world.servers}: there is no such topic" in told


def test_a_topic_that_was_created_again_and_has_grown_is_noticed(world: World) -> None:
    """The stream's offset exists in the new topic too."""
    world.create("again", 1)
    world.topics.do("write", "again", 0, 20, 50000)
    run_until_copied(world, "again", 20)
    world.topics.do("delete", "again")
    world.topics.do("create", "again", 1)
    world.topics.do("write", "again", 1000, 100, 50000)
    told = refusal(world, "again")
    assert "the topic was deleted and created again" in told
    run_until_copied(world, "again", 120, "--accept-loss")
    expect("the copy", [int(value) for _, value in world.topics.read("again-copy")[0]], [*range(20), *range(1000, 1100)])


def test_records_that_are_too_large_stop_the_stream_or_are_set_aside(world: World) -> None:
    """The broker refuses the first large record, and the client the second."""
    world.topics.do("limited", "large", 5000000)
    world.topics.do("limited", "large-copy", 2000)
    world.topics.do("create", "large-copy-counts", 1)
    lines = world.work / "large"
    lines.write_text("\n".join(["one", "b" * 5000, "three", "c" * 1010000, "five"]) + "\n")
    world.topics.do("send", "large", lines)
    told = refusal(world, "large")
    assert "--skip-bad-records 1 or more" in told and "max.message.bytes" in told
    run_until_copied(world, "large", 3, "--skip-bad-records", "2")
    expect("the copy", [value for _, value in world.topics.read("large-copy")[0]], ["one", "three", "five"])
    dead_letters = world.tusk("dfs", "-cat", "/user/*/streams/large/bad-records/*").splitlines()
    expect("the dead letters", sorted(len(json.loads(line)["record"]) for line in dead_letters), [5000, 1010000])


def test_a_record_on_which_the_program_fails_is_set_aside(world: World) -> None:
    """After each failure the partitions are fetched again, so the first batches are empty."""
    world.create("poison", 3)
    world.topics.do("write", "poison", 0, 300, 50000)
    run_until_copied(world, "poison", 299, "--fail-at", "177", "--skip-bad-records", "1", "--restart-attempts", "2")
    copied = sorted(int(value) for records in world.topics.read("poison-copy").values() for _, value in records)
    expect("the copy", copied, [value for value in range(300) if value != 177])
    dead_letters = world.tusk("dfs", "-cat", "/user/*/streams/poison/bad-records/*").splitlines()
    expect("the dead letters", ["the value is bad" in line for line in dead_letters], [True])


def test_a_wrong_password_is_named_and_transactional_ids_take_a_prefix(world: World) -> None:
    """Sources and sinks both say why they cannot log in."""
    world.create("login", 1)
    world.topics.do("write", "login", 0, 10, 50000)
    secured = f"{world.broker.host}:9094"
    source = world.cluster.run(BIN / "copy_topic", secured, "login", "login-copy", "--name", "login", "--local", "--password", "wrong",
                               timeout=PATIENCE)
    for told in (source.stderr, refusal(world, "login", "--to", secured, "--password", "wrong")):
        assert "authentication with Kafka has failed" in told and "Invalid username or password" in told
    run_until_copied(world, "login", 10, "--to", secured, "--password", "right", "--prefix", "team-a.")
    expect("the ids with the prefix", len(world.topics.do("transactions", "team-a.tusk-login-").split()), 2)


def test_log_alerts_finds_in_a_topic_what_it_finds_in_files(world: World) -> None:
    """One of the topic's partitions is empty."""
    events = world.work / "log-events"
    events.write_text(world.run(BIN / "log_events", "5000"))
    world.tusk("dfs", "-mkdir", "/logs")
    world.tusk("dfs", "-put", str(events), "/logs/events")
    world.topics.do("create", "log", 1)
    world.topics.do("send", "log", events)
    world.topics.do("grow", "log", 2)
    outputs = []
    for words in (["/logs", "/from-files"], ["log", "/from-topic", "--kafka", world.servers]):
        world.run(BIN / "log_alerts", *words, "--once", "--local", "--name", words[0].strip("/"))
        outputs.append([sorted(world.tusk("dfs", "-cat", f"{words[1]}/{kind}/part-*").splitlines()) for kind in ("alerts", "minutes", "counts")])
    expect("alerts, minutes and counts", outputs[1], outputs[0])
    expect("alerts", len(outputs[0][0]) > 0, True)


def test_a_program_in_python_copies_and_counts(world: World, bare_python: pathlib.Path) -> None:
    """The stream stops in between, and goes on from its offsets and counts."""
    world.create("python", 3)
    python = [bare_python, "-m", "tusk.run", "--detached", "--parallelism", "2", ROOT / "tests/system/streams/python/copy_topic.py"]
    for first in (0, 1000):
        world.topics.do("write", "python", first, 1000, 100000000)
        world.cluster.expect(*python, world.servers, "python", env={"PYTHONPATH": str(ROOT / "python")})
        wait_until(lambda end=first + 1000: size(world.topics.read("python-copy-counts")) >= end, "the counts")  # type: ignore[misc]
        world.tusk("stream", "stop", "copy_topic")
    expect_copied(world, "python")
