"""What all connectors have. python/bridge/connectors.cc reads their settings, so a new connector needs a part there."""

from __future__ import annotations

import pickle
from abc import ABC, abstractmethod
from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING, Any

from tusk import _unsupported
from tusk.common.typeinfo import PICKLED, RowTypeInfo, TypeInformation, text_of

if TYPE_CHECKING:
    from tusk._runtime.heads import Decode
    from tusk._runtime.steps import Encode


class DeliveryGuarantee(Enum):
    """The Kafka sink is always exactly once, which satisfies all three."""

    EXACTLY_ONCE = 0
    AT_LEAST_ONCE = 1
    NONE = 2


class Source(ABC):
    # Whether the records come with an event time.
    has_timestamps = False
    # Whether the decoder can return Skipped.
    may_skip = False

    @abstractmethod
    def settings(self) -> list[dict[str, Any]]:
        """Describes one source node of the plan for each place that is read."""

    @abstractmethod
    def decoder(self) -> Decode: ...

    def produced_type(self) -> TypeInformation:
        return PICKLED


class Sink(ABC):
    @abstractmethod
    def settings(self) -> dict[str, Any]: ...

    @abstractmethod
    def encoder(self, type_info: TypeInformation) -> Encode:
        """Is called in the worker, with the type of the stream."""


@dataclass
class PrintSink(Sink):
    identifier: str | None

    def settings(self) -> dict[str, Any]:
        return {"connector": "print"}

    def encoder(self, type_info: TypeInformation) -> Encode:
        prefix = f"{self.identifier}> " if self.identifier else ""

        def encode(value: Any) -> tuple[bytes, bytes]:
            is_row = isinstance(type_info, RowTypeInfo) and value is not None
            text = f"{value.get_row_kind()}[{','.join(map(str, value))}]" if is_row else str(value) if type_info == PICKLED else text_of(type_info, value)
            return b"", f"{prefix}{text}\n".encode(errors="backslashreplace")

        return encode


class CollectSink(Sink):
    """Sends the records to execute_and_collect."""

    def settings(self) -> dict[str, Any]:
        return {"connector": "collect"}

    def encoder(self, type_info: TypeInformation) -> Encode:
        def encode(value: Any) -> tuple[bytes, bytes]:
            data = pickle.dumps(value)
            return b"", len(data).to_bytes(8, "little") + data

        return encode


if not TYPE_CHECKING:
    __getattr__ = _unsupported.lacking_names(__name__, {"StreamTransformer SupportsPreprocessing": "put a map in front of the sink"})
