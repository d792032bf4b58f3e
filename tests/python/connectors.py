"""The sink of exercises.py. It prints, unless RESULTS names a directory in the DFS."""

import os
import time

from tusk.common import Encoder
from tusk.datastream.connectors.file_system import FileSink


def write(stream, name):
    directory = os.environ.get("RESULTS")

    def line(value):
        # The pause leaves time to kill the stream while it runs.
        time.sleep(0.002 if directory else 0)
        return f"{name} {value}"

    if directory:
        stream.map(line).sink_to(FileSink.for_row_format(directory, Encoder.simple_string_encoder()).build())
    else:
        stream.map(line).print()
