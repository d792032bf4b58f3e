"""Decides whether what clients have seen of a sorted table is possible.

A row's history consists of reads, and of appends of tokens that are never used twice. Each of them returns the whole list, so the order of
all appends is known, and linearizability can be decided without a search, as in Jepsen's list-append test.
"""
from __future__ import annotations

import bisect
import itertools
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

TOKEN_BYTES = 4


class Operation(NamedTuple):
    start: float
    end: float
    result: bytes
    # A read appends nothing.
    token: bytes = b""


@dataclass
class RowHistory:
    # When each append began. One that fails may take effect at any later time, or never.
    attempts: dict[bytes, float] = field(default_factory=dict)
    operations: list[Operation] = field(default_factory=list)

    def violations(self) -> Iterator[str]:
        longest = max((operation.result for operation in self.operations), key=len, default=b"")
        tokens = [longest[at:at + TOKEN_BYTES] for at in range(0, len(longest), TOKEN_BYTES)]
        if len(set(tokens)) != len(tokens) or not set(tokens) <= self.attempts.keys():
            yield "an append took effect twice, or was never requested"
            return
        latest_start = list(itertools.accumulate((self.attempts[token] for token in tokens), max, initial=0.0))
        by_end = sorted((operation.end, len(operation.result)) for operation in self.operations)
        most_seen = list(itertools.accumulate((length for _, length in by_end), max, initial=0))
        for start, end, result, token in self.operations:
            if not longest.startswith(result) or not result.endswith(token):
                yield f"the list of the operation at {start} is no prefix of the last list: an append was lost"
            elif len(result) - len(token) < most_seen[bisect.bisect_left(by_end, (start,))]:
                yield f"the operation at {start} missed an append that had been seen before it began"
            elif latest_start[len(result) // TOKEN_BYTES] > end:
                yield f"the operation at {start} saw an append that began after it had ended"


def scan_violations(rows: list[tuple[bytes, list[bytes]]], present: dict[bytes, bytes], absent: set[bytes]) -> Iterator[str]:
    """Each row is written once, with one value in two cells. `present` and `absent` are the rows that were so during the whole scan."""
    found = dict(rows)
    if [key for key, _ in rows] != sorted(found):
        yield "rows are repeated or out of order"
    if any(len(values) != 2 or values[0] != values[1] for values in found.values()):
        yield "a row is torn"
    if lost := [key for key, value in present.items() if found.get(key) != [value, value]]:
        yield f"{len(lost)} acknowledged rows are lost, such as {lost[0]!r}"
    if returned := absent & found.keys():
        yield f"deleted rows have returned: {returned}"
