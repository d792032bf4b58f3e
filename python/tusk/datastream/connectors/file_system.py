"""Text files in the DFS."""

from __future__ import annotations

import codecs
import operator
import re
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Self

from tusk import _unsupported
from tusk.common.serialization import Encoder
from tusk.common.time import Duration, milliseconds_of
from tusk.common.typeinfo import TypeInformation, Types, text_of
from tusk.datastream.connectors.base import Sink, Source
from tusk.errors import UnsupportedError

if TYPE_CHECKING:
    from tusk._runtime.heads import Decode
    from tusk._runtime.steps import Encode

_NAMES = "the files are named part-OPERATOR-NUMBER-STREAM, directly in the sink's directory"
_COMPACTION = "choose a longer rollover_interval; files are readable while they grow"


def _dfs_path(path: str) -> str:
    # The runtime checks whether any other URI names this cluster.
    if re.match("(?i)file:/", path):
        raise UnsupportedError(f"The URI {path}", "give a path in the cluster's DFS, without a scheme; `tusk dfs -put` copies local files there")
    return path


@dataclass(frozen=True)
class StreamFormat:
    charset: str
    errors: str

    @staticmethod
    def text_line_format(charset_name: str = "UTF-8", *, errors: str = "strict") -> StreamFormat:
        """`errors` is for lines that are not UTF-8, and means what it does in bytes.decode. PyFlink does not have it, and always replaces."""
        codecs.lookup_error(errors)
        return StreamFormat(charset_name, errors)


@_unsupported.lacking_methods({"for_bulk_file_format": _unsupported.FORMATS})
@dataclass
class FileSource(Source):
    """Reads the lines of the files in directories, as LinesOf does in C++."""

    paths: list[str]
    format: StreamFormat
    once: bool = True
    follow: bool = False

    @staticmethod
    def for_record_stream_format(stream_format: StreamFormat, *paths: str) -> FileSourceBuilder:
        if not paths:
            raise ValueError("a FileSource needs a path")
        return FileSourceBuilder(FileSource([*map(_dfs_path, paths)], stream_format))

    def settings(self) -> list[dict[str, Any]]:
        # The task converts other encodings to UTF-8. Without a name, it also detects UTF-16.
        encoding = "" if self.format.charset.upper() in ("UTF-8", "UTF8") else self.format.charset
        return [{"connector": "files", "path": path, "once": self.once, "follow": self.follow, "encoding": encoding} for path in self.paths]

    def decoder(self) -> Decode:
        errors = self.format.errors
        return lambda keys, lines: map(operator.methodcaller("decode", "utf-8", errors), lines)

    def produced_type(self) -> TypeInformation:
        return Types.STRING()


@_unsupported.lacking_methods({"set_file_enumerator set_split_assigner": "each file is one split; choose files with a pattern"})
class FileSourceBuilder:
    def __init__(self, source: FileSource) -> None:
        self._source = source

    def monitor_continuously(self, discovery_interval: Duration) -> Self:
        """Keeps watching for new files, and reads each when it has been closed. Tusk looks for them more often than any interval asks for."""
        milliseconds_of(discovery_interval, "discovery_interval")
        self._source.once, self._source.follow = False, False
        return self

    def follow(self) -> Self:
        """Also reads files while they grow, like `tail -f`. PyFlink does not have this method."""
        self._source.once, self._source.follow = False, True
        return self

    def process_static_file_set(self) -> Self:
        self._source.once, self._source.follow = True, False
        return self

    def build(self) -> FileSource:
        return self._source


@_unsupported.lacking_methods({"on_checkpoint_rolling_policy": "a checkpoint takes milliseconds; use default_rolling_policy"})
@dataclass(frozen=True)
class RollingPolicy:
    part_size: int = 128 << 20
    rollover_interval: int = 24 * 3_600_000

    @staticmethod
    def default_rolling_policy(part_size: int = 128 << 20, rollover_interval: int = 60_000, inactivity_interval: int | None = None) -> RollingPolicy:
        if inactivity_interval is not None and inactivity_interval < rollover_interval:
            raise UnsupportedError("An inactivity_interval below the rollover_interval", "files are readable while they grow; leave it out")
        if part_size <= 0 or rollover_interval <= 0:
            raise ValueError("part_size and rollover_interval must be positive")
        return RollingPolicy(part_size, rollover_interval)


@_unsupported.lacking_methods({"date_time_bucket_assigner": _NAMES})
class BucketAssigner:
    @staticmethod
    def base_path_bucket_assigner() -> BucketAssigner:
        return BucketAssigner()


@_unsupported.lacking_methods({"for_bulk_format BulkFormatBuilder": "write Parquet with a TableSink", "get_transformer BaseBuilder": _unsupported.JAVA})
@dataclass
class FileSink(Sink):
    """Writes a line for each record, exactly once. Readers see each batch as soon as it is committed."""

    path: str
    charset: str
    policy: RollingPolicy = field(default_factory=RollingPolicy)

    @staticmethod
    def for_row_format(base_path: str, encoder: Encoder) -> FileSink.RowFormatBuilder:
        return FileSink.RowFormatBuilder(FileSink(_dfs_path(base_path), encoder.charset))

    def settings(self) -> dict[str, Any]:
        return {"connector": "files", "path": self.path, "roll_bytes": self.policy.part_size, "roll_ms": self.policy.rollover_interval}

    def encoder(self, type_info: TypeInformation) -> Encode:
        charset = self.charset
        return lambda value: (b"", (value if type(value) is str else text_of(type_info, value)).encode(charset) + b"\n")

    @_unsupported.lacking_methods({"with_output_file_config with_bucket_check_interval": _NAMES, "enable_compact disable_compact": _COMPACTION})
    class RowFormatBuilder:
        def __init__(self, sink: FileSink) -> None:
            self._sink = sink

        def with_rolling_policy(self, rolling_policy: RollingPolicy) -> Self:
            self._sink.policy = rolling_policy
            return self

        def with_bucket_assigner(self, bucket_assigner: BucketAssigner) -> Self:
            """Only the base path is supported, and it is the default."""
            return self

        def build(self) -> FileSink:
            return self._sink


if not TYPE_CHECKING:
    __getattr__ = _unsupported.lacking_names(__name__, {
        "FileEnumeratorProvider FileSplitAssignerProvider": "each file is one split; choose files with a pattern",
        "BulkFormat": _unsupported.FORMATS,
        "DefaultRollingPolicy OnCheckpointRollingPolicy": "use RollingPolicy.default_rolling_policy",
        "OutputFileConfig": _NAMES,
        "FileCompactStrategy FileCompactor": _COMPACTION,
        "StreamingFileSink": "use FileSink",
    })
