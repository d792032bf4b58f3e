"""A writer, in a process of its own. It may be killed between any two lines, and goes on from its Progress."""
from __future__ import annotations

import random
import sys
import time
from dataclasses import dataclass
from pathlib import Path

import grpc
from google.rpc import code_pb2
from progress import Progress
from shapes import Shape
from write_api import Client, plain_channel, storage_code, table_path

TABLE = "numbers"
SHAPE = Shape(writer="int32", n="int64", note="string")
REQUEST_ROWS = 3
PAUSE = 0.08  # seconds between bursts of requests, at most
RETRIED = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.ABORTED)  # any other end of a call is a finding


@dataclass(frozen=True)
class Habit:
    """A writer works in rounds: it makes streams, fills them, finalizes them."""

    kind: str
    streams: int
    stream_rows: int
    whole: int  # readers see its rows in multiples of this


COMMITTED = Habit("COMMITTED", 1, 300, REQUEST_ROWS)
BUFFERED = Habit("BUFFERED", 1, 210, 7)  # flushes end inside of requests
PENDING = Habit("PENDING", 3, 6, 18)
HABITS = (COMMITTED, BUFFERED, PENDING, COMMITTED, BUFFERED, PENDING, COMMITTED, PENDING)


class Producer:
    def __init__(self, client: Client, number: int, folder: Path, seed: str) -> None:
        self.client, self.number, self.habit, self.random = client, number, HABITS[number], random.Random(seed)
        self.file, self.stop_file = folder / f"writer{number}.json", folder / "stop"
        self.at = Progress.read(self.file)

    def note(self, **changes: object) -> None:
        vars(self.at).update(changes)
        self.at.write(self.file)

    def run(self) -> None:
        """Ends between two rounds, where all that it has sent is visible."""
        while self.at.streams or not self.stop_file.exists():
            try:
                self.round()
            except grpc.RpcError as error:
                assert error.code() in RETRIED, f"a call has ended with {error.code().name}: {error.details()}"
                time.sleep(0.05)

    def round(self) -> None:
        if not self.at.streams:
            self.note(streams=[self.client.create(table_path(TABLE), self.habit.kind) for _ in range(self.habit.streams)], base=self.at.appended)
        for index, stream in enumerate(self.at.streams):
            self.fill(stream, self.at.base + index * self.habit.stream_rows)
        for stream in self.at.streams:
            count = self.client.finalize(stream)
            assert count == self.habit.stream_rows, f"{stream} was finalized with {count} rows, not {self.habit.stream_rows}"
        if self.habit is PENDING:
            self.commit()
        self.note(streams=[])

    def fill(self, stream: str, base: int) -> None:
        end = base + self.habit.stream_rows
        self.flush(stream)
        if self.at.appended >= end:
            return
        connection = self.client.connect(stream, SHAPE)
        try:
            while self.at.appended < end:
                sent_before, last = self.at.sent, min(end, self.at.appended + REQUEST_ROWS * self.random.randint(1, 3))
                starts = range(self.at.appended, last, REQUEST_ROWS)
                self.note(sent=max(sent_before, last), released=max(sent_before, last) if self.habit is COMMITTED else self.at.released)
                for start in starts:
                    connection.send([{"writer": self.number, "n": n, "note": f"{self.number}/{n}"} for n in range(start + 1, start + REQUEST_ROWS + 1)], start - base)
                for start in starts:
                    reply = connection.reply()
                    if reply.HasField("error"):
                        assert reply.error.code == code_pb2.ALREADY_EXISTS and start < sent_before, f"{stream} at {start - base}: {reply.error.message}"
                    else:
                        assert reply.append_result.offset.value == start - base, f"{stream} at {start - base}: {reply.append_result}"
                    self.note(appended=start + REQUEST_ROWS, visible=start + REQUEST_ROWS if self.habit is COMMITTED else self.at.visible)
                self.flush(stream)
                if not self.stop_file.exists():
                    time.sleep(self.random.random() * PAUSE)
        finally:
            connection.cancel()

    def flush(self, stream: str) -> None:
        last = self.at.appended - self.at.appended % self.habit.whole
        if self.habit is not BUFFERED or last == self.at.visible:
            return
        again = self.at.released == last
        self.note(released=last)
        try:
            self.client.flush(stream, last - self.at.base - 1)
        except grpc.RpcError as error:
            if not again or error.code() != grpc.StatusCode.ALREADY_EXISTS:
                raise
        self.note(visible=last)

    def commit(self) -> None:
        again = self.at.released == self.at.appended
        self.note(released=self.at.appended)
        reply = self.client.commit(table_path(TABLE), self.at.streams)
        if not reply.HasField("commit_time"):
            codes = [storage_code(error) for error in reply.stream_errors]
            assert again and codes == ["STREAM_ALREADY_COMMITTED"] * len(self.at.streams), f"the commit of {self.at.streams} was refused: {reply}"
        self.note(visible=self.at.appended)


def produce(address: str, number: int, folder: Path, seed: str) -> None:
    with Client(plain_channel(address)) as client:
        producer = Producer(client, number, folder, seed)
        try:
            producer.run()
        except AssertionError as error:
            (folder / f"writer{number}.found").write_text(f"{error}; it was at {producer.at}")
            sys.exit(1)
