"""Trino on one node, over the local Parquet files of tpch_tables.py, with statistics."""
import re
import subprocess
import time
from pathlib import Path

import conda_packages
import tpch_tables
import trino
from waiting import wait_until

PORT = 18434


def start(work: Path, gib: int) -> subprocess.Popen[bytes]:
    prefix = conda_packages.install("trino-server", "434")
    server = prefix / "opt/trino-server"
    (work / "etc/catalog").mkdir(parents=True)
    (work / "plugin").mkdir()
    (work / "plugin/hive").symlink_to(server / "plugin/hive")
    (work / "etc/catalog/hive.properties").write_text(
        f"connector.name=hive\nhive.metastore=file\nhive.metastore.catalog.dir=file://{work}/metastore\nhive.security=allow-all\n")
    (work / "etc/config.properties").write_text(
        f"node.environment=bench\nnode.internal-address=127.0.0.1\nnode.bind-ip=127.0.0.1\nhttp-server.http.port={PORT}\n"
        f"discovery.uri=http://127.0.0.1:{PORT}\nquery.max-memory-per-node={gib * 700}MB\n")
    with (work / "log").open("wb") as log:
        return subprocess.Popen([prefix / "bin/java", f"-Xmx{gib}g", "-XX:+UseG1GC", "-XX:G1HeapRegionSize=32M", "-Djdk.attach.allowAttachSelf=true",
                                 "-Dconfig=etc/config.properties", "-cp", f"{server}/lib/*", "io.trino.server.TrinoServer"], cwd=work, stdout=log, stderr=log)


def measure(data: Path, work: Path, gib: int) -> float:
    """Returns the seconds for one run of all queries."""
    server = start(work, gib)
    try:
        wait_until(lambda: server.poll() is not None or "SERVER STARTED" in (work / "log").read_text(), "Trino's start", 300)
        assert server.poll() is None, (work / "log").read_text()[-3000:]
        cursor = trino.dbapi.connect(host="127.0.0.1", port=PORT, user="bench", catalog="hive", schema="tpch").cursor()
        wait_until(lambda: cursor.execute("SHOW SCHEMAS").fetchall(), "Trino's worker", retry_on=(trino.exceptions.Error,))
        cursor.execute("CREATE SCHEMA tpch").fetchall()
        plain = tpch_tables.plain_engine(data)
        for table in data.glob("*.parquet"):
            columns = {name: kind for name, kind, *_ in plain.execute(f"DESCRIBE {table.stem}").fetchall()}
            declared = ", ".join(f"{name} {kind}" for name, kind in columns.items())
            cursor.execute(f"CREATE TABLE {table.stem} ({declared}) WITH (format = 'PARQUET', external_location = 'file://{table}')").fetchall()
            cursor.execute(f"ANALYZE {table.stem} WITH (columns = ARRAY{[name for name in columns if name != 'l_comment']})").fetchall()
        begin = time.perf_counter()
        for query in sorted(data.glob("q*.sql")):
            # Trino does not group by an alias.
            cursor.execute(re.sub(r"GROUP BY\s+supplier_no", "GROUP BY l_suppkey", query.read_text())).fetchall()
        return time.perf_counter() - begin
    finally:
        server.kill()
        server.wait()
