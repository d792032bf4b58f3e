"""The DataStream API."""

from typing import TYPE_CHECKING

from tusk import _unsupported
from tusk.datastream.async_data_stream import AsyncDataStream
from tusk.datastream.checkpointing_mode import CheckpointingMode
from tusk.datastream.data_stream import (
    AllWindowedStream,
    BroadcastConnectedStream,
    BroadcastStream,
    ConnectedStreams,
    DataStream,
    DataStreamSink,
    KeyedStream,
    WindowedStream,
)
from tusk.datastream.execution_mode import RuntimeExecutionMode
from tusk.datastream.functions import (
    AggregateFunction,
    AllWindowFunction,
    AsyncFunction,
    AsyncRetryPredicate,
    AsyncRetryStrategy,
    BroadcastProcessFunction,
    CoFlatMapFunction,
    CoMapFunction,
    CoProcessFunction,
    FilterFunction,
    FlatMapFunction,
    KeyedBroadcastProcessFunction,
    KeyedCoProcessFunction,
    KeyedProcessFunction,
    KeySelector,
    MapFunction,
    ProcessAllWindowFunction,
    ProcessFunction,
    ProcessWindowFunction,
    ReduceFunction,
    RuntimeContext,
    WindowFunction,
)
from tusk.datastream.output_tag import OutputTag
from tusk.datastream.stream_execution_environment import StreamExecutionEnvironment
from tusk.datastream.time_domain import TimeDomain
from tusk.datastream.timerservice import TimerService
from tusk.datastream.window import (
    CountWindow,
    GlobalWindow,
    MergingWindowAssigner,
    TimeWindow,
    Trigger,
    TriggerResult,
    Window,
    WindowAssigner,
)

__all__ = [
    "AggregateFunction", "AllWindowFunction", "AllWindowedStream", "AsyncDataStream", "AsyncFunction", "AsyncRetryPredicate", "AsyncRetryStrategy",
    "BroadcastConnectedStream", "BroadcastProcessFunction", "BroadcastStream", "CheckpointingMode", "CoFlatMapFunction", "CoMapFunction",
    "CoProcessFunction", "ConnectedStreams", "CountWindow", "DataStream", "DataStreamSink", "FilterFunction", "FlatMapFunction", "GlobalWindow",
    "KeySelector", "KeyedBroadcastProcessFunction", "KeyedCoProcessFunction", "KeyedProcessFunction", "KeyedStream", "MapFunction",
    "MergingWindowAssigner", "OutputTag", "ProcessAllWindowFunction", "ProcessFunction", "ProcessWindowFunction", "ReduceFunction", "RuntimeContext",
    "RuntimeExecutionMode", "StreamExecutionEnvironment", "TimeDomain", "TimeWindow", "TimerService", "Trigger", "TriggerResult", "Window",
    "WindowAssigner", "WindowFunction", "WindowedStream",
]

if not TYPE_CHECKING:
    __getattr__ = _unsupported.lacking_names(__name__, {
        "CheckpointConfig ExternalizedCheckpointRetention": _unsupported.CHECKPOINTS,
        "StateBackend HashMapStateBackend EmbeddedRocksDBStateBackend CustomStateBackend PredefinedOptions CheckpointStorage "
        "JobManagerCheckpointStorage FileSystemCheckpointStorage CustomCheckpointStorage": _unsupported.STATE,
        "Partitioner": _unsupported.PARTITIONING,
        "SourceFunction SinkFunction": _unsupported.JAVA,
        "SlotSharingGroup MemorySize": _unsupported.SCHEDULING,
    })
