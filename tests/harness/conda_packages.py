"""Programs of which Debian has no package. conda-forge's build is installed once, into the tests' cache."""
import fcntl
import os
import shutil
import subprocess
from pathlib import Path

from maven import CACHE


def install(package: str, version: str, cache: Path = CACHE) -> Path:
    """Another user cannot read the default cache."""
    prefix = cache / f"{package}-{version}"
    cache.mkdir(parents=True, exist_ok=True)
    assert cache.stat().st_uid == os.geteuid(), f"{cache} belongs to another user"
    with (cache / f"{package}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (prefix / "complete").exists():
            client = shutil.which("micromamba") or shutil.which("mamba") or shutil.which("conda")
            assert client, f"{package} is installed with micromamba, mamba or conda, and there is none of them"
            shutil.rmtree(prefix, ignore_errors=True)
            subprocess.run([client, "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix", prefix,
                            f"{package}={version}"], check=True, timeout=1800)
            (prefix / "complete").touch()
    return prefix


def mysqld(version: str) -> Path:
    return install("mysql-server", version) / "bin/mysqld"
