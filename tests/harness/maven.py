"""Java libraries from Maven's registry, and test programs that are compiled against them. Both stay in the user's cache."""
from __future__ import annotations

import fcntl
import hashlib
import os
import shutil
import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "tusk-tests"
COPY_DEPENDENCIES = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies"
# Tests start many short JVMs, for which the optimizing compiler and a parallel collector only cost time.
QUICK_START = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto")


def cached(name: str, key: str, fill: Callable[[Path], None]) -> Path:
    """A directory of the cache, which `fill` fills once for each key. Suites that share it may run concurrently."""
    directory = CACHE / f"{name}-{hashlib.sha256(key.encode()).hexdigest()[:16]}"
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(f"{directory}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (directory / "complete").exists():
            shutil.rmtree(directory, ignore_errors=True)
            directory.mkdir()
            fill(directory)
            (directory / "complete").touch()
    return directory


def dependency(coordinates: str) -> str:
    group, artifact, version, *classifier = coordinates.split(":")
    alone = "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>"
    more = f"<classifier>{classifier[0]}</classifier>{alone}" if classifier else ""
    return f"<dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{version}</version>{more}</dependency>"


def libraries(name: str, *artifacts: str) -> str:
    """The class path of these artifacts, each GROUP:ARTIFACT:VERSION, and of their dependencies.

    An artifact with a fourth part, its classifier, which may be empty, comes without dependencies.
    """
    pom = ("<project><modelVersion>4.0.0</modelVersion><groupId>tusk</groupId><artifactId>tests</artifactId><version>1</version>"
           f"<packaging>pom</packaging><dependencies>{''.join(map(dependency, artifacts))}</dependencies></project>")

    def download(directory: Path) -> None:
        print(f"downloading {name} with Maven", file=sys.stderr, flush=True)
        (directory / "pom.xml").write_text(pom)
        subprocess.run(["mvn", "-q", "-B", COPY_DEPENDENCIES, "-DincludeScope=runtime", f"-DoutputDirectory={directory}"], cwd=directory,
                       env=os.environ | {"MAVEN_OPTS": " ".join(QUICK_START)}, stdout=sys.stderr, check=True)

    return f"{cached(name, pom, download)}/*"


def compiled(class_path: str, *sources: Path) -> str:
    """Compiles Java sources against a class path, and returns that class path with their classes in front."""
    def compile_into(directory: Path) -> None:
        subprocess.run(["javac", *(f"-J{option}" for option in QUICK_START), "-nowarn", "-proc:none", "-encoding", "UTF-8", "-cp", class_path,
                        "-d", directory, *sources], check=True)

    return f"{cached('classes', class_path + ''.join(source.read_text() for source in sources), compile_into)}:{class_path}"


def java(class_path: str, *words: str | Path, quick_start: bool = True) -> list[str]:
    """The command that runs a JVM. `words` are its options, the main class and its arguments. Benchmarks switch `quick_start` off."""
    opened: Sequence[str] = ("java.lang", "java.lang.reflect", "java.nio", "java.util", "java.util.concurrent", "sun.nio.ch")
    return ["java", *(QUICK_START if quick_start else ()), *(f"--add-opens=java.base/{package}=ALL-UNNAMED" for package in opened),
            "-Djava.net.preferIPv4Stack=true", "-Dfile.encoding=UTF-8", "-cp", class_path, *map(str, words)]
