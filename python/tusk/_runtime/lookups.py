"""Asynchronous look-ups. Those of a chunk run concurrently, and all end before its results go on, so the operator needs no state."""

import asyncio
import pickle
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from tusk._runtime.backend import Backend
from tusk._runtime.context import OperatorContext
from tusk._runtime.failures import FunctionFailure, record_failure
from tusk._runtime.heads import Head, Port
from tusk.datastream.functions import AsyncFunction, AsyncRetryStrategy


@dataclass
class LookupHead(Head):
    function: AsyncFunction[Any, Any]
    timeout_ms: int
    capacity: int
    retries: AsyncRetryStrategy[Any]

    def open(self, context: OperatorContext, backend: Backend) -> list[Port]:
        self._loop = asyncio.new_event_loop()
        asyncio.set_event_loop(self._loop)
        self._name = context.name
        self._results: deque[list[Any]] = deque()
        context.open(self.function)

        def port(data: bytes) -> None:
            for result in self._results.popleft():
                context.emit(result)

        return [port]

    def read(self, keys: Iterable[bytes], values: Iterable[bytes]) -> Iterable[Any]:
        return values

    def prepare(self, values: Sequence[bytes]) -> None:
        results: list[Any] = [None] * len(values)
        failures: list[FunctionFailure] = []

        async def work(waiting: Iterator[tuple[int, bytes]]) -> None:
            for number, data in waiting:
                try:
                    results[number] = await self._look_up(pickle.loads(data))
                except Exception as error:  # noqa: BLE001  It is raised below, outside of the event loop.
                    failures.append(record_failure(error, self._name, pickle.loads(data)))
                if failures:
                    return

        async def work_all() -> None:
            waiting = enumerate(values)
            await asyncio.gather(*(work(waiting) for _ in range(min(self.capacity, len(values)))))

        self._loop.run_until_complete(work_all())
        if failures:
            raise failures[0]
        self._results = deque(results)

    async def _look_up(self, value: Any) -> list[Any]:
        try:
            async with asyncio.timeout(self.timeout_ms / 1000 if self.timeout_ms > 0 else None) as deadline:
                results = await self._with_retries(value)
        except TimeoutError:
            if not deadline.expired():
                raise
        if deadline.expired():
            results = self.function.timeout(value)
        if not isinstance(results, list):
            raise TypeError(f"a look-up must return a list of results, but it has returned {results!r:.200}")
        return results

    async def _with_retries(self, value: Any) -> Any:
        predicates = self.retries.get_retry_predicate()
        on_result, on_exception = predicates.result_predicate(), predicates.exception_predicate()
        attempts = 1
        while True:
            try:
                results = await self.function.async_invoke(value)
                if not (on_result and on_result(results) and self.retries.can_retry(attempts)):
                    return results
            except Exception as error:
                if not (on_exception and on_exception(error) and self.retries.can_retry(attempts)):
                    raise
            await asyncio.sleep(self.retries.get_backoff_time_millis(attempts) / 1000)
            attempts += 1
