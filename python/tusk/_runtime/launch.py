"""Starts tusk_python, the program that runs or submits a bundle."""

import contextlib
import os
import shutil
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import IO, Any

from tusk._runtime.shipping import load_result
from tusk.errors import StreamError

PROGRAM = "tusk_python"
_SECONDS_TO_STOP = 10

# The flags that `python -m tusk.run` was given, or None if the script was started directly.
command_line: list[str] | None = None


def find_program() -> str:
    beside_tusk = str(Path(shutil.which("tusk") or "/").resolve().parent)
    found = shutil.which(PROGRAM) or shutil.which(PROGRAM, path=beside_tusk)
    if found is None:
        raise StreamError(f"cannot find {PROGRAM}, which runs streams in Python; add the bin directory of Tusk's installation to the PATH")
    return found


def with_defaults(flags: list[str], defaults: dict[str, str | None]) -> list[str]:
    """Adds the defaults that `flags` does not have. The value of a switch is None."""
    given = {flag.partition("=")[0] for flag in flags}
    return [*flags, *(name if value is None else f"{name}={value}" for name, value in defaults.items() if name not in given)]


@contextlib.contextmanager
def _exit_on_sigterm() -> Iterator[None]:
    """Turns SIGTERM into SystemExit, unless the script has a handler of its own."""
    is_default = threading.current_thread() is threading.main_thread() and signal.getsignal(signal.SIGTERM) == signal.SIG_DFL
    if is_default:
        signal.signal(signal.SIGTERM, lambda number, frame: sys.exit(128 + number))
    try:
        yield
    finally:
        if is_default:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)


class Run:
    """A running tusk_python. Its messages are passed on, except for the last one, which says why it has failed."""

    def __init__(self, words: list[str], pass_fds: tuple[int, ...] = ()) -> None:
        sys.stdout.flush()
        self._process = subprocess.Popen([find_program(), *words], stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, pass_fds=pass_fds)
        self._failure: list[str] = []
        self._reader = threading.Thread(target=self._read_messages, args=(self._process.stderr,), daemon=True)
        self._reader.start()

    def _read_messages(self, stream: IO[bytes]) -> None:
        with stream:
            for line in (line.decode(errors="replace") for line in stream):
                if self._failure or line.startswith(f"{PROGRAM}: "):
                    self._failure.append(line.removeprefix(f"{PROGRAM}: "))
                else:
                    sys.stderr.write(line)

    def wait(self) -> None:
        try:
            with _exit_on_sigterm():
                code = self._process.wait()
        except BaseException:
            # The program must not outlive this process. A local stream commits its batch before it ends.
            self._process.send_signal(signal.SIGINT)
            with contextlib.suppress(subprocess.TimeoutExpired):
                self._process.wait(_SECONDS_TO_STOP)
            self.kill()
            raise
        self._reader.join()
        message = "".join(self._failure).rstrip()
        if code != 0:
            raise StreamError(message or f"{PROGRAM} has ended with code {code}")
        if message:
            print(message, file=sys.stderr)

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()


def collect(words: list[str]) -> Iterator[Any]:
    """Runs a stream in memory, and yields the records of its collecting sink. Closing the generator ends the stream."""
    reading, writing = os.pipe()
    with open(reading, "rb") as records:
        try:
            run = Run([*words, f"--collect-descriptor={writing}"], (writing,))
        finally:
            os.close(writing)
        try:
            while len(size := records.read(8)) == 8:
                yield load_result(records.read(int.from_bytes(size, "little")))
            run.wait()
        finally:
            run.kill()
