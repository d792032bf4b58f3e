"""Makes pyarrow load Tusk's libhdfs, without Java and without variables that the user must set, and calls what pyarrow leaves out."""

import ctypes
import functools
import os
import re
import shutil
import tempfile
import threading
import weakref
from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from pathlib import Path

# Relative to an installation, to a Debian system, and to a build directory.
_PLACES = ("lib*/libhdfs.so.0.0.0", "lib/*-linux-gnu/libhdfs.so.0.0.0", "dfs/capi/libhdfs.so")
_lock = threading.Lock()
_is_loaded = False
# A forked child must not inherit the lock from a thread that it does not have.
os.register_at_fork(before=_lock.acquire, after_in_parent=_lock.release, after_in_child=_lock.release)


def _find_library() -> Path:
    if program := shutil.which("tusk"):
        for place in _PLACES:
            for library in Path(program).resolve().parent.parent.glob(place):
                return library.resolve()
    raise OSError("cannot find Tusk's libhdfs.so; add the bin directory of Tusk's installation to the PATH")


@functools.cache
def _functions() -> ctypes.CDLL:
    library, handle = ctypes.CDLL(str(_find_library()), use_errno=True), ctypes.c_void_p
    library.hdfsConnectNewInstance.restype = library.hdfsOpenFile.restype = handle
    library.hdfsConnectNewInstance.argtypes = [ctypes.c_char_p, ctypes.c_uint16]
    library.hdfsOpenFile.argtypes = [handle, ctypes.c_char_p, ctypes.c_int, ctypes.c_int, ctypes.c_short, ctypes.c_int32]
    library.hdfsCloseFile.argtypes = [handle, handle]
    library.hdfsDisconnect.argtypes = [handle]
    return library


def current_settings() -> Hashable:
    """Returns everything from which libhdfs takes the cluster, the user and the settings of a new connection."""
    variables = frozenset((name, os.environ.get(name)) for name in os.environ if name.startswith("TUSK_") or name == "USER")
    try:
        file = Path(os.environ.get("TUSK_CONF", "/etc/tusk/tusk.toml")).read_bytes()
    except OSError:
        # libhdfs reports the error, if it needs the file.
        file = None
    return variables, file, os.geteuid()


def os_error(number: int, path: str) -> OSError:
    return OSError(number, os.strerror(number), path)


class FileCreator:
    """Creates empty files. pyarrow can pass neither O_EXCL nor the replication of one file."""

    def __init__(self) -> None:
        self._connection = _functions().hdfsConnectNewInstance(b"default", 0)
        if not self._connection:
            raise os_error(ctypes.get_errno(), "dfs:///")
        weakref.finalize(self, _functions().hdfsDisconnect, self._connection).atexit = False

    def create(self, path: str, replication: int, is_exclusive: bool) -> None:
        # C would silently cut both arguments short.
        if "\0" in path:
            raise ValueError(f"the path {path!r} contains NUL")
        if not isinstance(replication, int) or not 0 <= replication < 2**15:
            raise ValueError(f"replication must be a number of replicas, or 0 for the default, but it is {replication!r}")
        file = _functions().hdfsOpenFile(self._connection, path.encode(), os.O_WRONLY | (os.O_EXCL if is_exclusive else 0), 0, replication, 0)
        if not file or _functions().hdfsCloseFile(self._connection, file) != 0:
            raise os_error(ctypes.get_errno(), path)


@contextmanager
def _environment(**variables: str) -> Iterator[None]:
    before = {name: os.environ[name] for name in variables if name in os.environ}
    os.environ.update(variables)
    try:
        yield
    finally:
        for name in variables.keys() - before.keys():
            del os.environ[name]
        os.environ.update(before)


@contextmanager
def loading_libhdfs() -> Iterator[None]:
    """Surrounds the making of a connection. pyarrow loads one libhdfs in a process, at the first connection."""
    global _is_loaded
    with _lock:
        if not _is_loaded:
            library = _find_library()
            # Loaded by its real path, the library finds those beside it.
            _functions()
            with tempfile.TemporaryDirectory() as links, _environment(HADOOP_HOME=links, ARROW_LIBHDFS_DIR=links, JAVA_HOME=links):
                # pyarrow first loads a libjvm.so, of which it uses nothing.
                for name in ("libhdfs.so", "libjvm.so"):
                    Path(links, name).symlink_to(library)
                yield
            if others := set(re.findall(r"/.*/libhdfs\.so[.\d]*", os.fsdecode(Path("/proc/self/maps").read_bytes()))) - {str(library)}:
                raise OSError(f"pyarrow has loaded {others.pop()} instead of {library}, so dfs:// could mean another cluster")
            _is_loaded = True
            return
    yield
