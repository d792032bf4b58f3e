"""Python environments with third-party clients of S3, which are too large for the shared one."""

import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# aiobotocore and awscli need different versions of botocore.
ENVIRONMENTS = {"data": ("boto3", "awscli", "s3cmd", "polars", "pyarrow", "duckdb", "duckdb-extension-httpfs", "chdb", "deltalake", "pysail", "pyspark-client"),
                "s3fs": ("s3fs",)}


def s3_tools(environment: str = "data") -> Path:
    """Installs the packages once, and returns the directory of their programs."""
    folder = ROOT / "build/s3-tools" / environment
    subprocess.run([ROOT / "tests/harness/python_tools", folder, *ENVIRONMENTS[environment]], check=True)
    return folder / "bin"
