"""What the completion of bash, zsh and fish makes of a line that somebody types."""

import os
import pty
import select
import subprocess
import time
from pathlib import Path

MARK = "the line is: "


def _setup(shell: str, share: Path) -> tuple[list[str], str]:
    """The interactive shell without anybody's settings, and what it is told first."""
    if shell == "bash":
        file = share / "bash-completion/completions/tusk"
        return ["bash", "--norc", "--noprofile", "-i"], f"source /usr/share/bash-completion/bash_completion; source {file}"
    return ["zsh", "-f", "-i"], f"fpath=({share}/zsh/vendor-completions $fpath); autoload -Uz compinit; compinit -D -u; PS1='$ '"


def _read(terminal: int, until: str, seconds: float) -> str:
    """What the shell shows, up to a text."""
    shown = ""
    end = time.monotonic() + seconds
    while until not in shown and time.monotonic() < end:
        if select.select([terminal], [], [], 0.1)[0]:
            shown += os.read(terminal, 65536).decode(errors="replace")
    assert until in shown, f"the shell shows {shown!r}, not {until!r}"
    return shown


def completed(shell: str, share: Path, path: str, typed: str) -> str:
    """The line after `typed` and the tabulator. `path` has the folder of `tusk` first."""
    environment = {"PATH": path, "TERM": "dumb", "HOME": "/nonexistent", "LC_ALL": "C.UTF-8"}
    if shell == "fish":
        file = share / "fish/vendor_completions.d/tusk.fish"
        said = subprocess.run(
            ["fish", "--no-config", "-c", f"source {file}; complete -C '{typed}'"], env=environment | {"HOME": "/tmp"}, capture_output=True, text=True, check=True
        ).stdout
        words = [line.split("\t")[0] for line in said.splitlines()]
        assert len(words) == 1, f"fish offers {words}"
        return " ".join([*typed.split(" ")[:-1], words[0]])
    command, first = _setup(shell, share)
    child, terminal = pty.fork()
    if child == 0:
        os.execvpe(command[0], command, environment)
    try:
        os.write(terminal, f"{first}; echo rea''dy\n".encode())
        _read(terminal, "ready", 90)
        os.write(terminal, typed.encode() + b"\t")
        # The line's begin becomes another command, which prints the rest.
        os.write(terminal, f"\x01echo '{MARK}' \n".encode())
        shown = _read(terminal, "\n" + MARK, 60)
        shown += _read(terminal, "\n", 60) if "\n" not in shown.rsplit(MARK, 1)[1] else ""
        return " ".join(shown.rsplit(MARK, 1)[1].split("\n")[0].split())
    finally:
        os.close(terminal)
        os.waitpid(child, 0)
