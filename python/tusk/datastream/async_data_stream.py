"""Asynchronous look-ups."""

from typing import Any

from tusk._runtime.graph import Role
from tusk._runtime.lookups import LookupHead
from tusk.common.time import Time, milliseconds_of
from tusk.common.typeinfo import TypeInformation
from tusk.datastream._arguments import checked, name_of
from tusk.datastream._triggers import positive
from tusk.datastream.data_stream import DataStream
from tusk.datastream.functions import AsyncFunction, AsyncRetryStrategy


class AsyncDataStream:
    """Runs up to `capacity` look-ups at once in each task. The results always keep the order of the records."""

    @staticmethod
    def ordered_wait_with_retry(data_stream: DataStream, async_function: AsyncFunction[Any, Any], timeout: Time,
                                async_retry_strategy: AsyncRetryStrategy[Any], capacity: int = 100,
                                output_type: TypeInformation | None = None) -> DataStream:
        head = LookupHead(checked(async_function, "AsyncDataStream", AsyncFunction), milliseconds_of(timeout, "timeout"), positive(capacity, "capacity"),
                          checked(async_retry_strategy, "AsyncDataStream", AsyncRetryStrategy))
        return data_stream._add(Role.HEAD, f"look-up({name_of(async_function)})", head, [data_stream._input()], output_type)

    @staticmethod
    def ordered_wait(data_stream: DataStream, async_function: AsyncFunction[Any, Any], timeout: Time, capacity: int = 100,
                     output_type: TypeInformation | None = None) -> DataStream:
        return AsyncDataStream.ordered_wait_with_retry(data_stream, async_function, timeout, AsyncRetryStrategy.no_restart(), capacity, output_type)

    unordered_wait = ordered_wait
    unordered_wait_with_retry = ordered_wait_with_retry
