"""Tusk's streams in Python. The modules have the names of PyFlink's: `pyflink.datastream` is `tusk.datastream`."""

from tusk._unsupported import refuse_modules
from tusk.errors import StreamError, UnsupportedError

__all__ = ["StreamError", "UnsupportedError"]

refuse_modules()
