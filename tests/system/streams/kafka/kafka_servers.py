"""Apache Kafka's server, one process that may be killed, and Kafka's Java client (Topics.java)."""

import functools
import pathlib
import signal
import socket
import subprocess

import maven
from waiting import poll

JAVA = ["java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"]
PATIENCE = 60  # seconds, for a server to answer


@functools.cache
def class_path() -> str:
    jars = maven.libraries("kafka", "org.apache.kafka:kafka_2.13:4.1.1", "org.slf4j:slf4j-simple:1.7.36")
    return maven.compiled(jars, pathlib.Path(__file__).with_name("Topics.java"))


class Broker:
    """Keeps its data from one start to the next."""

    def __init__(self, work: pathlib.Path, host: str) -> None:
        """Make room for its data."""
        self.host, self.address = host, f"{host}:9092"
        self.settings, self.log = work / "server.properties", work / "broker.log"
        self.process: subprocess.Popen[bytes] | None = None
        self.settings.write_text(
            "process.roles=broker,controller\n"
            "node.id=1\n"
            f"controller.quorum.voters=1@{host}:9093\n"
            f"listeners=PLAINTEXT://{host}:9092,CONTROLLER://{host}:9093,SASL_PLAINTEXT://{host}:9094\n"
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT\n"
            "sasl.enabled.mechanisms=PLAIN\n"
            "listener.name.sasl_plaintext.plain.sasl.jaas.config="
            'org.apache.kafka.common.security.plain.PlainLoginModule required user_tusk="right";\n'
            "controller.listener.names=CONTROLLER\n"
            f"log.dirs={work / 'broker'}\n"
            "auto.create.topics.enable=false\n"
            "offsets.topic.num.partitions=1\n"
            "offsets.topic.replication.factor=1\n"
            "transaction.state.log.num.partitions=1\n"
            "transaction.state.log.replication.factor=1\n"
            "transaction.state.log.min.isr=1\n"
        )
        self.run("kafka.tools.StorageTool", "format", "-t", "AAAAAAAAAAAAAAAAAAAAAQ", "-c", str(self.settings)).wait()

    def run(self, *words: str) -> subprocess.Popen[bytes]:
        """Start a class of the server's."""
        with self.log.open("ab") as log:
            return subprocess.Popen([*JAVA, "-cp", class_path(), *words], stdout=log, stderr=log)

    def start(self) -> None:
        """Return when it takes connections."""
        process = self.process = self.run("kafka.Kafka", str(self.settings))

        def listens() -> bool:
            with socket.socket() as probe:
                probe.settimeout(1)
                return probe.connect_ex((self.host, 9092)) == 0

        if not poll(lambda: process.poll() is not None or listens(), PATIENCE) or process.poll() is not None:
            raise RuntimeError("Kafka does not start:\n" + self.log.read_text()[-2000:])

    def kill(self, how: int = signal.SIGKILL) -> None:
        """End it, at once unless told otherwise."""
        if self.process is not None:
            self.process.send_signal(how)
            self.process.wait()
            self.process = None


class Topics:
    """Asks Kafka's Java client, one thing at a time."""

    def __init__(self, work: pathlib.Path, address: str) -> None:
        """Start its process."""
        self.log, self.answers = work / "client.log", work / "records"
        with self.log.open("ab") as log:
            self.process = subprocess.Popen(
                [*JAVA, "-cp", class_path(), "Topics", address], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True
            )

    def begin(self, *words: object) -> None:
        """Give a command; `end` waits for it."""
        assert self.process.stdin is not None
        self.process.stdin.write(" ".join(map(str, words)) + "\n")
        self.process.stdin.flush()

    def end(self) -> str:
        """Wait for the answer, and return what was printed before it."""
        assert self.process.stdout is not None
        printed = ""
        for line in self.process.stdout:
            if line == "ok\n":
                return printed
            if line.startswith("failed: "):
                raise RuntimeError(f"Kafka's client {line}")
            printed += line
        raise RuntimeError("Kafka's client has ended:\n" + self.log.read_text()[-2000:])

    def do(self, *words: object) -> str:
        """Give a command and wait for it."""
        self.begin(*words)
        return self.end()

    def read(self, topic: str) -> dict[int, list[tuple[str, str]]]:
        """Return all committed records: by partition, in order, as key and value."""
        self.do("read", topic, self.answers)
        records: dict[int, list[tuple[str, str]]] = {}
        for line in self.answers.read_text().splitlines():
            partition, key, value = line.split("\t")
            records.setdefault(int(partition), []).append((key, value))
        return records

    def close(self) -> None:
        """End the process."""
        self.process.kill()
        self.process.wait()
