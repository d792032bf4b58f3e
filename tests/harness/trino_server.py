"""Trino 434 on one node."""
import os
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import conda_packages
import trino
from apache_hadoop import free_address
from waiting import wait_until


def write_properties(file: Path, properties: Mapping[str, object]) -> None:
    file.write_text("".join(f"{name}={value}\n" for name, value in properties.items()))


class Trino:
    def __init__(self, port: int) -> None:
        self.port = port

    def cursor(self, user: str, **defaults: str) -> Any:
        return trino.dbapi.connect(host="127.0.0.1", port=self.port, user=user, timezone="UTC", **defaults).cursor()

    def __call__(self, statement: str, user: str = "ann") -> list[tuple[Any, ...]]:
        return [tuple(row) for row in self.cursor(user).execute(statement).fetchall()]


@contextmanager
def trino_server(work: Path, catalogs: Mapping[str, Mapping[str, object]], *java_options: str, gib: int = 2) -> Iterator[Trino]:
    prefix, port = conda_packages.install("trino-server", "434"), int(free_address().split(":")[1])
    home, log = prefix / "opt/trino-server", work / "log"
    (work / "etc/catalog").mkdir(parents=True)
    (work / "plugin").mkdir()
    for plugin in {str(catalog["connector.name"]).replace("_", "-") for catalog in catalogs.values()}:
        (work / "plugin" / plugin).symlink_to(home / "plugin" / plugin)
    for name, catalog in catalogs.items():
        write_properties(work / f"etc/catalog/{name}.properties", catalog)
    write_properties(work / "etc/config.properties", {
        "node.environment": "test", "node.internal-address": "127.0.0.1", "node.bind-ip": "127.0.0.1", "http-server.http.port": port,
        "discovery.uri": f"http://127.0.0.1:{port}", "query.max-memory-per-node": f"{gib * 700}MB"})
    with log.open("wb") as output:
        server = subprocess.Popen([prefix / "bin/java", f"-Xmx{gib}g", "-XX:+UseG1GC", "-XX:G1HeapRegionSize=32M", "-Djdk.attach.allowAttachSelf=true", *java_options,
                                   "-Dconfig=etc/config.properties", "-cp", f"{home}/lib/*", "io.trino.server.TrinoServer"], cwd=work, stdout=output, stderr=output,
                                  env=os.environ | {"LC_ALL": "C.UTF-8"})
    try:
        wait_until(lambda: server.poll() is not None or "SERVER STARTED" in log.read_text(), "Trino's start", 300)
        assert server.poll() is None, log.read_text()[-3000:]
        client = Trino(port)
        wait_until(lambda: client("SHOW SCHEMAS FROM system"), "Trino's worker", retry_on=(trino.exceptions.Error,))
        yield client
    finally:
        server.kill()
        server.wait()
