"""Google's libraries for Node and Java. Each has one program with all its samples, which prints a line for each."""
import os
import re
import subprocess
from pathlib import Path

import maven
import pytest
from ingest_server import Server
from sql_servers import USER

NODE, JAVA = Path(__file__).parents[1] / "node", Path(__file__).parents[1] / "java"
NODE_PACKAGES = ("@google-cloud/bigquery-storage@5.1.2", "google-auth-library@10.9.1", "pg@8.23.1")


def samples_in(source: Path) -> list[str]:
    return [sentence for _, sentence in re.findall(r"""\bcheck\((['"])(.*?)\1,""", source.read_text())]


def run_samples(server: Server, *command: str | Path, **variables: str) -> list[str]:
    """Returns the program's lines. After its line "restart" the server is killed and started again, and the program gets a line."""
    variables |= {"INGEST_ADDRESS": server.address, "PGHOST": server.cluster.sql_address()[0], "PGPORT": "5432", "PGUSER": USER, "PGDATABASE": "postgres"}
    lines = []
    with subprocess.Popen(["timeout", "300", *command], env=os.environ | variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as program:
        for line in program.stdout or ():
            lines.append(line.rstrip("\n"))
            if line == "restart\n":
                server.restart()
                print(file=program.stdin, flush=True)
    assert program.returncode == 0, "\n".join(lines)
    return lines


@pytest.fixture(scope="module")
def node_lines(server: Server) -> list[str]:
    def install(directory: Path) -> None:
        subprocess.run(["npm", "install", "--silent", "--no-fund", "--no-audit", "--ignore-scripts", "--prefix", directory, *NODE_PACKAGES], check=True)

    return run_samples(server, "node", NODE / "samples.js", NODE_PATH=f"{maven.cached('write-api-node', str(NODE_PACKAGES), install)}/node_modules")


@pytest.fixture(scope="module")
def java_lines(server: Server) -> list[str]:
    def download(directory: Path) -> None:
        subprocess.run(["mvn", "-q", "-B", "-f", JAVA / "pom.xml", maven.COPY_DEPENDENCIES, f"-DoutputDirectory={directory}"], check=True)

    libraries = maven.cached("write-api-java", (JAVA / "pom.xml").read_text(), download)
    class_path = maven.compiled(f"{libraries}/*", *sorted(JAVA.glob("*.java")))
    return run_samples(server, "java", *maven.QUICK_START, "-Dslf4j.internal.verbosity=ERROR", "-cp", class_path, "Samples")


@pytest.mark.parametrize("sample", samples_in(NODE / "samples.js"))
def test_node(node_lines: list[str], sample: str) -> None:
    assert f"passed: node: {sample}" in node_lines, "\n".join(node_lines)


@pytest.mark.parametrize("sample", samples_in(JAVA / "Samples.java"))
def test_java(java_lines: list[str], sample: str) -> None:
    assert f"passed: java: {sample}" in java_lines, "\n".join(java_lines)
