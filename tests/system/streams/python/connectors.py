"""The sink of exercises.py and features.py. It prints, unless RESULTS names a directory in the DFS."""

import os

from tusk.common import Encoder
from tusk.datastream.connectors.file_system import FileSink


def write(stream, name):
    lines = stream.map(lambda value: f"{name} {value}")
    if directory := os.environ.get("RESULTS"):
        lines.sink_to(FileSink.for_row_format(directory, Encoder.simple_string_encoder()).build())
    else:
        lines.print()
