"""Runs a stream's script with flags, as `flink run` does.

usage: python -m tusk.run [--detached] [FLAG...] SCRIPT.py [ARGUMENT...]

The flags are those of every stream, such as --name, --parallelism, --local and --from-savepoint; `tusk_python --help` lists them. They
override what the script sets. With --detached, execute() returns as soon as the stream has been submitted.
"""

import os
import runpy
import sys

from tusk._runtime import launch
from tusk.errors import StreamError


def main(words: list[str]) -> int:
    script = next((number for number, word in enumerate(words) if word.endswith(".py")), None)
    if script is None:
        wants_help = "--help" in words or "-h" in words
        print(__doc__, file=sys.stdout if wants_help else sys.stderr)
        return 0 if wants_help else 2
    launch.command_line, sys.argv = words[:script], words[script:]
    sys.path[0] = os.path.dirname(os.path.realpath(sys.argv[0]))
    try:
        runpy.run_path(os.path.abspath(sys.argv[0]), run_name="__main__")
    except StreamError as error:
        print(f"{os.path.basename(sys.argv[0])}: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
