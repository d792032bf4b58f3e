"""A forked child uses what its parent has opened, and leaves the parent's connections and files alone."""

import ctypes
import errno
import multiprocessing
import os
import random
import signal
import subprocess
import sys
import threading
import traceback
from concurrent.futures import ThreadPoolExecutor

import fsspec
import pytest
from tusk._libhdfs import _find_library

DATA = random.Random(1).randbytes(3 << 20)


def in_child(check):
    """Runs `check` in a forked child, which must end without an exception within a minute."""
    child = os.fork()
    if child == 0:
        signal.alarm(60)
        try:
            check()
            os._exit(0)
        finally:
            traceback.print_exc()
            os._exit(1)
    assert os.waitpid(child, 0)[1] == 0


@pytest.fixture
def path(files, directory):
    files.pipe(f"{directory}/data", DATA)
    return f"{directory}/data"


@pytest.fixture
def libhdfs():
    library, handle = ctypes.CDLL(str(_find_library()), use_errno=True), ctypes.c_void_p

    def call(name, *arguments, returns=handle):
        function = library[name]
        function.restype = returns
        result = function(*arguments)
        return handle(result) if returns is handle else result

    return call


def count_bytes(url):
    with fsspec.open(url) as file:
        return len(file.read())


def test_the_workers_of_a_pool_read(path):
    assert count_bytes(f"dfs://{path}") == len(DATA)
    with multiprocessing.get_context("fork").Pool(2) as workers:
        assert workers.map_async(count_bytes, [f"dfs://{path}"] * 4).get(60) == [len(DATA)] * 4


def test_parent_child_and_grandchild_each_change_files(files, directory):
    def write(name):
        with files.open(f"{directory}/{name}", "xb") as file:
            file.write(name.encode())

    def child():
        write("child")
        in_child(lambda: write("grandchild"))
        write("child again")

    in_child(child)
    # If the child had the parent's id, the NameNode would take these requests for repetitions.
    write("parent")
    assert files.cat(f"{directory}/*") == {f"{directory}/{name}": name.encode() for name in ("child", "child again", "grandchild", "parent")}


def test_each_process_reads_an_open_file_from_its_position_at_the_fork(files, path):
    def read_rest():
        assert file.tell() == 1000
        assert file.read() == DATA[1000:]
        file.close()

    file = files.open(path)
    assert file.read(1000) == DATA[:1000]
    files.mv(path, f"{path}.old")
    files.pipe(path, b"another file")
    in_child(read_rest)
    read_rest()


def test_a_file_for_writing_stays_with_the_parent(files, directory, libhdfs):
    def misuse():
        for name, arguments in ("hdfsWrite", (b"child", 5)), ("hdfsHFlush", ()), ("hdfsHSync", ()), ("hdfsCloseFile", ()):
            assert libhdfs(name, connection, file, *arguments, returns=ctypes.c_int) == -1
            assert ctypes.get_errno() == errno.EBUSY
            assert b"fork" in libhdfs("hdfsGetLastExceptionRootCause", returns=ctypes.c_char_p)
        assert libhdfs("hdfsDisconnect", connection, returns=ctypes.c_int) == 0

    connection = libhdfs("hdfsConnectNewInstance", b"default", 0)
    file = libhdfs("hdfsOpenFile", connection, f"{directory}/log".encode(), os.O_WRONLY, 0, 0, 0)
    assert libhdfs("hdfsWrite", connection, file, DATA, len(DATA) - 5, returns=ctypes.c_int) == len(DATA) - 5
    in_child(misuse)
    assert libhdfs("hdfsWrite", connection, file, DATA[-5:], 5, returns=ctypes.c_int) == 5
    assert libhdfs("hdfsCloseFile", connection, file, returns=ctypes.c_int) == 0
    assert files.cat(f"{directory}/log") == DATA


def test_a_child_that_exits_normally_does_not_flush_the_parents_file(files, directory):
    program = """if True:
        import os, sys, tusk.fs
        with tusk.fs.DfsFileSystem().open(sys.argv[1], "w") as file:
            print("flushed", file=file, flush=True)
            print("buffered", file=file)
            if os.fork() == 0:
                sys.exit()
            assert not os.WIFSIGNALED(os.wait()[1])
            print("after", file=file)"""
    subprocess.run([sys.executable, "-c", program, f"{directory}/log"], check=True, timeout=60)
    assert files.cat(f"{directory}/log") == b"flushed\nbuffered\nafter\n"


def test_a_future_has_its_file_or_is_cancelled(path, libhdfs):
    def take():
        file = libhdfs("hdfsOpenFileFutureGet", future)
        if file:
            assert libhdfs("hdfsAvailable", connection, file, returns=ctypes.c_int) == len(DATA)
        else:
            assert os.getpid() != parent and ctypes.get_errno() == errno.ECANCELED
        libhdfs("hdfsOpenFileFutureFree", future, returns=None)

    parent, connection = os.getpid(), libhdfs("hdfsConnect", b"default", 0)
    for _ in range(5):
        future = libhdfs("hdfsOpenFileBuilderBuild", libhdfs("hdfsOpenFileBuilderAlloc", connection, path.encode()))
        in_child(take)
        take()


def test_forks_while_other_threads_connect_and_read(files, path, libhdfs):
    def work():
        assert libhdfs("hdfsDisconnect", libhdfs("hdfsConnectNewInstance", b"default", 0), returns=ctypes.c_int) == 0
        assert files.cat_file(path, 5, 5000) == DATA[5:5000]

    def keep_working():
        while not done.is_set():
            work()

    done = threading.Event()
    with ThreadPoolExecutor(3) as pool:
        threads = [pool.submit(keep_working) for _ in range(3)]
        try:
            for _ in range(20):
                in_child(work)
        finally:
            done.set()
    for thread in threads:
        thread.result()
