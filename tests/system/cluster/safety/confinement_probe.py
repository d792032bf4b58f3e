"""The mapper of test_confinement.py: runs each Python expression of attempts.json in a task, and prints which of them succeed."""
import ctypes
import json
import multiprocessing
import os
import resource
import socket
import subprocess
import sys
from pathlib import Path


def connect(address: str) -> None:
    """Goes through the directory, because the path of a socket may be longer than an address."""
    if not address.startswith("\0"):
        address = f"/proc/self/fd/{os.open(Path(address).parent, os.O_PATH)}/{Path(address).name}"
    socket.socket(socket.AF_UNIX).connect(address)


def trace(pid: int) -> None:
    ptrace_seize = 0x4206
    if ctypes.CDLL(None, use_errno=True).ptrace(ptrace_seize, pid, 0, 0) != 0:
        raise OSError(ctypes.get_errno(), "ptrace")


def shell(command: str) -> str:
    return subprocess.run(command, shell=True, check=True, capture_output=True, text=True).stdout


NAMES = {"os": os, "Path": Path, "resource": resource, "multiprocessing": multiprocessing, "connect": connect, "trace": trace, "shell": shell}

sys.stdin.read()
results = {}
for attempt in json.loads(Path("attempts.json").read_text()):
    try:
        results[attempt] = {"value": str(eval(attempt, NAMES))}
    except OSError as error:
        results[attempt] = {"errno": error.errno}
    except subprocess.CalledProcessError as error:
        results[attempt] = {"failed": error.stderr}
print(json.dumps(results))
