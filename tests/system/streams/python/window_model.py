"""Random events, and their sums by Flink's rules for windows of event time. This shares no code with Tusk."""

import random
from dataclasses import dataclass
from typing import NamedTuple

SHAPES = ("tumbling", "sliding", "sessions")
END_OF_TIME = 2**63 - 1
# A result has a key, the start and the end of a window, and a sum.
Result = tuple[int, ...]


class Event(NamedTuple):
    key: int
    number: int
    time: int


@dataclass(frozen=True)
class Case:
    """All times are milliseconds. An item that is a plain number is a watermark."""

    size: int
    slide: int
    offset: int
    gap: int
    lateness: int
    items: list[Event | int]

    @property
    def events(self) -> list[Event]:
        return [item for item in self.items if isinstance(item, Event)]


def random_case(chance: random.Random) -> Case:
    """Times begin before 1970, and are on or next to the bounds of windows. Numbers are large, so a sum identifies its events."""
    slide = chance.randint(1, 4)
    size, offset, gap, lateness = slide + chance.randrange(7), chance.randrange(slide), chance.randint(1, 4), chance.choice([0, 2])
    items: list[Event | int] = []
    second, watermark = -40, -END_OF_TIME
    for _ in range(150):
        second += chance.choice([0, 0, 1, 2])
        time = 1000 * (second - chance.choice([0, 0, 1, 2, 5, 12])) + chance.choice([-1, 0, 0, 1])
        items.append(Event(chance.randrange(3), chance.randrange(1, 2**40), time))
        if chance.random() < 0.3 and (promised := 1000 * (second - 1) - chance.randrange(3)) > watermark:
            watermark = promised
            items.append(watermark)
    return Case(1000 * size, 1000 * slide, 1000 * offset, 1000 * gap, 1000 * lateness, items)


def bounds_around(case: Case, shape: str, time: int) -> list[tuple[int, int]]:
    if shape == "sessions":
        return [(time, time + case.gap)]
    step = case.slide if shape == "sliding" else case.size
    return [(start, start + case.size) for start in range(time - case.size + 1, time + 1) if start % step == case.offset]


def expected(case: Case, shape: str) -> list[Result]:
    """Returns every result, also those that a late event corrects later."""
    sums: dict[tuple[int, int, int], int] = {}
    results: list[Result] = []
    watermark = -END_OF_TIME
    for item in [*case.items, END_OF_TIME]:
        if not isinstance(item, Event):
            results += [(key, start, end, total) for (key, start, end), total in sums.items() if watermark < end - 1 <= item]
            watermark = item
            sums = {window: total for window, total in sums.items() if window[2] - 1 + case.lateness > watermark}
            continue
        for start, end in bounds_around(case, shape, item.time):
            merged = {(item.key, start, end)}
            if shape == "sessions":
                merged |= {other for other in sums if other[0] == item.key and other[1] <= end and start <= other[2]}
            window = (item.key, min(part[1] for part in merged), max(part[2] for part in merged))
            if window[2] - 1 + case.lateness <= watermark:
                continue
            sums[window] = item.number + sum(sums.pop(part, 0) for part in merged)
            if window[2] - 1 <= watermark:
                results.append((*window, sums[window]))
    return sorted(results)
