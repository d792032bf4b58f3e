"""An environment of Python with pandas, pyarrow, fsspec and psycopg."""

import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PACKAGES = ("psycopg[binary]", "pyarrow", "pandas", "fsspec", "cloudpickle", "setuptools")


def python_with_frames() -> Path:
    """Installs the packages once, and returns the interpreter."""
    subprocess.run([ROOT / "tests/harness/python_tools", ROOT / "build/python-frames", *PACKAGES], check=True)
    return ROOT / "build/python-frames/bin/python"
