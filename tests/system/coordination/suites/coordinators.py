"""Starts `tusk coordinator`s for programs of others. Environment: TUSK, the program."""
import os
import pathlib
import signal
import subprocess

# Whoever is asked to end ends its servers first, as on Ctrl-C.
signal.signal(signal.SIGTERM, signal.default_int_handler)


def start(folder: pathlib.Path, **settings: object) -> subprocess.Popen[bytes]:
    """One server, whose state and log lie in the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    arguments = [os.environ["TUSK"], "coordinator"]
    for name, value in {"dir": folder / "coordinator", "four_letter_words": "*", "log_segment": "4m", **settings}.items():
        arguments += ["--set", f"coordination.{name}={value}"]
    with (folder / "coordinator.log").open("ab") as errors:
        return subprocess.Popen(arguments, stderr=errors)
