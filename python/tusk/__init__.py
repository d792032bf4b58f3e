"""Tusk's streams in Python. The modules have the names of PyFlink's: `pyflink.datastream` is `tusk.datastream`."""

# The API and tusk._runtime import each other, which works only if the API is loaded first.
from tusk import common, datastream
from tusk._unsupported import refuse_modules
from tusk.errors import StreamError, UnsupportedError

__all__ = ["StreamError", "UnsupportedError", "common", "datastream"]

refuse_modules()
