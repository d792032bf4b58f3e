"""Streams in C++, streams in Python and continuous views each implement windows. All get the same random events here."""

import dataclasses
import itertools
import operator
import unittest
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from fake_task import FakeTask
from local_cluster import BIN, LocalCluster, seeded_random, set_flags
from tusk.common import Time
from tusk.datastream import ProcessWindowFunction
from tusk.datastream.window import (
    EventTimeSessionWindows,
    SlidingEventTimeWindows,
    TumblingEventTimeWindows,
)
from waiting import poll
from window_model import END_OF_TIME, SHAPES, Case, Event, Result, expected, random_case

pytestmark = pytest.mark.ci
CHANCE = seeded_random("windows")
CASES = [random_case(CHANCE) for _ in range(4)]
VIEW_DELAY_MS = 3000
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def parsed(text: str, separator: str) -> list[Result]:
    return sorted(tuple(map(int, line.split(separator))) for line in text.splitlines())


class KeyedSum(ProcessWindowFunction):
    def process(self, key: int, context: Any, elements: Iterable[int]) -> Iterator[Result]:
        yield key, context.window().start, context.window().end, sum(elements)


def python_results(case: Case, shape: str) -> list[Result]:
    size, slide, offset, gap = map(Time.milliseconds, (case.size, case.slide, case.offset, case.gap))
    assigner = {"tumbling": TumblingEventTimeWindows.of(size, offset), "sliding": SlidingEventTimeWindows.of(size, slide, offset),
                "sessions": EventTimeSessionWindows.with_gap(gap)}[shape]
    task = FakeTask(lambda keyed: [keyed.window(assigner).allowed_lateness(case.lateness).reduce(operator.add, KeyedSum())])
    results = []
    for item in [*case.items, END_OF_TIME]:
        results += task.add(item.number, item.time, item.key) if isinstance(item, Event) else task.advance(item)
    return sorted(results)


def window_query(case: Case, shape: str, table: str) -> str:
    size, slide, offset, gap = (f"INTERVAL '{ms // 1000}' SECOND" for ms in (case.size, case.slide, case.offset, case.gap))
    call = {"tumbling": f"TUMBLE(TABLE {table}, DESCRIPTOR(at), {size}, {offset})",
            "sliding": f"HOP(TABLE {table}, DESCRIPTOR(at), {slide}, {size}, {offset})",
            "sessions": f"SESSION(TABLE {table} PARTITION BY k, DESCRIPTOR(at), {gap})"}[shape]
    return f"SELECT k, window_start, window_end, sum(n) AS total FROM TABLE({call}) GROUP BY k, window_start, window_end"


class InProcess(unittest.TestCase):
    def test_python_streams_follow_the_model(self) -> None:
        for (number, case), shape in itertools.product(enumerate(CASES), SHAPES):
            with self.subTest(case=number, shape=shape):
                self.assertEqual(python_results(case, shape), expected(case, shape))


class OnCluster(unittest.TestCase):
    cluster: LocalCluster

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cls.enterClassContext(LocalCluster(*set_flags({"dfs.replication": "1"}), nodes=1))

    def test_cpp_streams_follow_the_model(self) -> None:
        for number, case in enumerate(CASES):
            lines = [(case.size, case.slide, case.offset, case.gap, case.lateness),
                     *(item if isinstance(item, Event) else (0, 0, item) for item in case.items)]
            events = self.cluster.scratch / "events"
            events.write_text("".join(" ".join(map(str, line)) + "\n" for line in lines))
            self.cluster.expect(BIN / "stream_numbers", "0", f"/sums{number}", "--windows", events, "--name", f"sums{number}", "--local")
            for shape in SHAPES:
                with self.subTest(case=number, shape=shape):
                    self.assertEqual(parsed(self.cluster.tusk("dfs", "-cat", f"/sums{number}/{shape}/part-*"), ","), expected(case, shape))

    def sql(self, statement: str) -> str:
        return self.cluster.tusk("sql", "-qAt", "-c", statement)

    def assert_view_becomes(self, view: str, results: list[Result]) -> None:
        bounds = ", ".join(f"round(extract(epoch FROM {bound}) * 1000)::bigint" for bound in ("window_start", "window_end"))
        query = f"SELECT k, {bounds}, total FROM {view}"
        poll(lambda: parsed(self.sql(query), "|") == results, 120, interval=0.2)
        self.assertEqual(parsed(self.sql(query), "|"), results, view)

    def test_views_follow_the_model_but_drop_no_late_event(self) -> None:
        for number, case in enumerate(CASES):
            table, has_watermark = f"events{number}", number % 2 == 1
            options = f", watermark = '{VIEW_DELAY_MS // 1000} seconds'" if has_watermark else ""
            self.sql(f"CREATE TABLE {table} (k int, n bigint, at timestamptz)")
            for shape in SHAPES:
                self.sql(f"CREATE MATERIALIZED VIEW {shape}{number} WITH (refresh = 'continuous'{options}) AS {window_query(case, shape, table)}")
            for begin in range(0, len(case.events), 50):
                seen = case.events[:begin + 50]
                rows = (f"({key}, {n}, '{EPOCH + timedelta(milliseconds=time)}')" for key, n, time in seen[begin:])
                self.sql(f"INSERT INTO {table} VALUES {', '.join(rows)}")
                closed_until = max(event.time for event in seen) - VIEW_DELAY_MS if has_watermark else END_OF_TIME
                for shape in SHAPES:
                    results = expected(dataclasses.replace(case, items=[*seen]), shape)
                    self.assert_view_becomes(f"{shape}{number}", [result for result in results if result[2] <= closed_until])
