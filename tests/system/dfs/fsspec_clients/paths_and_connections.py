"""What fsspec's own tests leave out."""

import contextlib
import os
import subprocess
from pathlib import Path

import fsspec
import pytest


def shell(*words):
    return subprocess.check_output(["tusk", "dfs", *words], text=True)


def test_files_are_written_into_a_directory_that_exists(directory):
    for name in "first", "second":
        with fsspec.open(f"dfs://{directory}/{name}", "w") as file:
            print(name, file=file)
    assert shell("-cat", f"{directory}/*") == "first\nsecond\n"


def test_a_url_with_two_slashes_is_absolute(files, directory):
    files.pipe(f"dfs:/{directory}/file", b"text")
    assert shell("-cat", f"{directory}/file") == "text"


@pytest.mark.parametrize("path", ["dfs://namenode:8020/file", "dfs://namenode:8020", "user/ann/file"])
def test_an_address_or_a_relative_path_is_refused(files, path):
    with pytest.raises(ValueError, match="dfs:///PATH"):
        files.pipe(path, b"text")


def test_open_files_share_their_connections_and_threads(files, directory):
    def sockets_and_threads():
        return sum(link.is_socket() for link in Path("/proc/self/fd").iterdir()), len(os.listdir("/proc/self/task"))

    files.pipe(f"{directory}/file", b"text")
    with contextlib.ExitStack() as stack:
        def read():
            return stack.enter_context(fsspec.open(f"dfs://{directory}/file")).read()

        read()
        sockets, threads = sockets_and_threads()
        assert [read() for _ in range(50)] == [b"text"] * 50
        assert sockets_and_threads()[0] <= sockets
        assert sockets_and_threads()[1] <= threads


def test_a_file_has_one_writer_although_connections_are_shared(files, directory):
    with fsspec.open(f"dfs://{directory}/file", "wb") as first:
        first.write(b"first")
        with pytest.raises(OSError, match="busy"):
            fsspec.filesystem("dfs").open(f"{directory}/file", "ab")
    assert files.cat(f"{directory}/file") == b"first"


def test_a_new_file_system_obeys_changed_variables_and_settings(directory, monkeypatch, tmp_path):
    def permissions_of_new_file(name):
        fsspec.filesystem("dfs").touch(f"{directory}/{name}")
        return shell("-stat", "%a", f"{directory}/{name}").strip()

    original, settings = Path(os.environ["TUSK_CONF"]).read_text(), tmp_path / "tusk.toml"
    monkeypatch.setenv("TUSK_CONF", str(settings))
    settings.write_text(original)
    assert permissions_of_new_file("default") == "644"
    settings.write_text(original.replace("[dfs]\n", '[dfs]\numask = "027"\n'))
    assert permissions_of_new_file("of_file") == "640"
    monkeypatch.setenv("TUSK_DFS_UMASK", "077")
    assert permissions_of_new_file("of_variable") == "600"
