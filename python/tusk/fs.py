"""The DFS as a file system of fsspec, with the scheme dfs://. It needs the packages fsspec and pyarrow.

This is pyarrow's file system for HDFS on Tusk's libhdfs, which reads TUSK_CONF, authenticates, and follows the leading NameNode.
"""

import errno
import functools
import os
import re
from collections.abc import Hashable
from typing import Any

from fsspec.implementations.arrow import ArrowFile, ArrowFSWrapper
from fsspec.utils import stringify_path
from pyarrow.fs import HadoopFileSystem

from tusk._libhdfs import FileCreator, current_settings, loading_libhdfs, os_error

_CHUNK_BYTES = 1 << 20
# fsspec's options for buffers and caches cannot change a file.
_BUFFER_OPTIONS = ("block_size", "cache_options", "cache_type", "seekable")
_HOST_AND_PORT = re.compile(r"dfs://[^/]*:\d+(/|$)")


@functools.lru_cache(maxsize=8)
def _connect(replication: int, _settings: Hashable) -> tuple[HadoopFileSystem, FileCreator]:
    """fsspec makes a file system for each URL that it opens. Those with equal settings share their connections and threads."""
    with loading_libhdfs():
        files = HadoopFileSystem("default", 0, replication=replication)
    return files, FileCreator()


class _Reader(ArrowFile):
    # Python can seek beyond the end of a file, and HDFS cannot.
    _position_past_end: int | None = None

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        position = offset + (self.tell() if whence == os.SEEK_CUR else self.size if whence == os.SEEK_END else 0)
        try:
            self.stream.seek(position)
            self._position_past_end = None
        except OSError as error:
            if error.errno != errno.EINVAL or position < 0:
                raise
            self._position_past_end = position
        return position

    def tell(self) -> int:
        return self._position_past_end or self.stream.tell()

    def readinto(self, buffer: Any) -> int:
        return 0 if self._position_past_end else self.stream.readinto(buffer)

    def read(self, size: int | None = -1) -> bytes:
        """pyarrow would stop at the listed size, which lags behind while a file is being written."""
        if self._position_past_end:
            return b""
        if size is not None and size >= 0:
            return self.stream.read(size)
        return b"".join(iter(lambda: self.stream.read(_CHUNK_BYTES), b""))


class DfsFileSystem(ArrowFSWrapper):
    protocol = "dfs"
    # A cached instance would stay with its cluster and user after the environment has changed.
    cachable = False

    def __init__(self, replication: int = 0) -> None:
        """A replication of 0 stands for the setting dfs.replication."""
        files, self._creator = _connect(replication, current_settings())
        super().__init__(files)
        self._replication = replication

    @classmethod
    def _strip_protocol(cls, path: Any) -> Any:
        if isinstance(path, list):
            return [*map(cls._strip_protocol, path)]
        text = stringify_path(path)
        # Some libraries rewrite dfs:///a/b as dfs://a/b, which can only mean /a/b.
        plain = re.sub("^dfs://", "/", text)
        if _HOST_AND_PORT.match(text) or (plain and not plain.startswith("/")):
            raise ValueError(f"{text} is not an absolute path in the DFS; write dfs:///PATH, and name the cluster in TUSK_CONF")
        return "/" + plain.strip("/")

    def _open(self, path: str, mode: str = "rb", autocommit: bool = True, replication: int | None = None, **options: Any) -> Any:
        if mode == "rb":
            return _Reader(self, self.fs.open_input_file(path), path, mode)
        if not autocommit:
            raise NotImplementedError("dfs:// has no transactions; write to another name, and rename the file with mv")
        if unknown := [name for name, value in options.items() if value is not None and name not in _BUFFER_OPTIONS]:
            raise NotImplementedError(f"dfs:// writes files without the option {unknown[0]}; it takes only replication")
        # Unlike Python's open, HDFS appends only to a file that exists.
        if mode == "ab" and not self.exists(path):
            mode = "wb"
        if mode == "ab" and replication is not None:
            raise NotImplementedError(f"appending to {path} cannot change its replication; use `tusk dfs -setrep`")
        if mode == "xb" or (mode == "wb" and replication is not None):
            self._creator.create(path, self._replication if replication is None else replication, is_exclusive=mode == "xb")
            mode = "ab"
        return super()._open(path, mode, **options)

    def ls(self, path: str, detail: bool = False, **options: Any) -> list[Any]:
        info = self.info(path)
        return super().ls(path, detail, **options) if info["type"] == "directory" else [info if detail else info["name"]]

    def cp_file(self, path1: str, path2: str, **options: Any) -> None:
        """A recursive copy calls this for directories too."""
        if "replication" in options:
            raise NotImplementedError('a copy takes no replication; pass it to fsspec.filesystem("dfs")')
        if self.isdir(path1):
            self.makedirs(path2, exist_ok=True)
        else:
            super().cp_file(path1, path2, **options)

    def mkdir(self, path: str, create_parents: bool = True, **options: Any) -> None:
        if self.exists(path):
            raise os_error(errno.EEXIST, path)
        super().mkdir(path, create_parents, **options)

    def makedirs(self, path: str, exist_ok: bool = False) -> None:
        if not exist_ok and self.exists(path):
            raise os_error(errno.EEXIST, path)
        super().makedirs(path, exist_ok=True)

    def rm(self, path: Any, recursive: bool = False, maxdepth: int | None = None) -> None:
        """The base class takes neither lists nor patterns, and ignores `maxdepth`."""
        if maxdepth is not None:
            raise NotImplementedError("rm of dfs:// takes no maxdepth")
        for one in reversed(self.expand_path(path)):
            super().rm(one, recursive)

    def rmdir(self, path: str) -> None:
        """The base class would delete the directory's contents too."""
        if self.ls(path):
            raise os_error(errno.ENOTEMPTY if self.isdir(path) else errno.ENOTDIR, path)
        super().rmdir(path)
