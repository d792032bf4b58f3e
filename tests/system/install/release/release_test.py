"""The files of a release, used as docs/install.md says. Start it with `run`."""
import json
import os
import subprocess
import tempfile
import time
import tomllib
import unittest
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest
from containers import (
    PATH,
    Container,
    Image,
    add_bridged_networks,
    add_network,
    build_image,
)
from waiting import wait_until

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[3]
DIST = ROOT / "build/dist"
CONTAINER_FILES = ROOT / "cluster/packaging/container"
VERSION = tomllib.loads((ROOT / "python/pyproject.toml").read_text())["project"]["version"]
BARE = Image((Path(os.environ.get("BARE_SYSTEM", "")),))
MAX_SECONDS_TO_FIRST_RESULTS = 120
ARCHIVE_PREFIX = "/home/ann/moved"
S3_HOST = "127.0.1.254"
# Debian's Python has the package yaml.
YAML_TO_JSON = ["/usr/bin/python3", "-c", "import json, sys, yaml; print(json.dumps(yaml.safe_load(sys.stdin)))"]

pytestmark = pytest.mark.skipif("BARE_SYSTEM" not in os.environ, reason="needs the namespaces of tests/system/install/release/run")


class Files(unittest.TestCase):
    def test_each_file_has_the_version_and_a_correct_checksum(self) -> None:
        checked = subprocess.check_output(["sha256sum", "--check", "SHA256SUMS"], cwd=DIST, text=True)
        names = [line.partition(":")[0] for line in checked.splitlines()]
        self.assertCountEqual([*names, "SHA256SUMS"], os.listdir(DIST))
        for name in names:
            self.assertIn(VERSION, name)

    def test_the_changelog_has_the_version(self) -> None:
        self.assertTrue(f"\n## {VERSION}" in (ROOT / "CHANGELOG.md").read_text())

    def test_the_wheel_has_every_module_and_the_license(self) -> None:
        modules = {str(file.relative_to(ROOT / "python")) for file in (ROOT / "python/tusk").rglob("*.py")}
        with zipfile.ZipFile(DIST / f"tusk_streams-{VERSION}-py3-none-any.whl") as wheel:
            self.assertEqual({name for name in wheel.namelist() if name.endswith(".py")}, modules)
            self.assertIn("LICENSE", [Path(name).name for name in wheel.namelist()])


class InstallationTest(unittest.TestCase):
    work: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.work = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="tusk-release.")))

    def check_licenses(self, system: Container, prefix: str) -> None:
        for name in ("duckdb/LICENSE", "duckdb/third_party/re2/LICENSE", "cloudpickle/LICENSE", "debian/libcapnp-dev"):
            system.run(f"test -s {prefix}/share/doc/tusk/licenses/{name}")

    def check_job_and_query(self, system: Container, prefix: str) -> None:
        system.run(f"tusk dfs -mkdir /in; echo to be to | tusk dfs -put - /in/1; {prefix}/lib/tusk/examples/wordcount /in /counts")
        self.assertCountEqual(system.run("tusk dfs -cat '/counts/part-*'").splitlines(), ["be\t1", "to\t2"])
        self.assertEqual(system.run("tusk sql -Atqc 'CREATE TABLE t AS SELECT 6 AS n' -c 'SELECT n * 7 FROM t'"), "42\n")

    def check_s3_upload(self, system: Container, environment: str = "") -> None:
        """A bare system has no client for HTTP but the shell."""
        for path, body in ("notes", ""), ("notes/first.txt", "hello"):
            request = rf"PUT /{path} HTTP/1.1\r\nHost: {S3_HOST}\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}"
            reply = system.run(f"bash -c 'exec 3<>/dev/tcp/{S3_HOST}/9878; printf \"{request}\" >&3; cat <&3'")
            self.assertRegex(reply, r"\AHTTP/1.1 200 ")
        self.assertEqual(system.run(f"{environment} tusk dfs -cat /buckets/notes/first.txt"), "hello")

    def wait_for_output(self, system: Container, lines: list[str]) -> None:
        wait_until(lambda: sorted(system.run("tusk dfs -cat '/out/part-*'").splitlines()) == lines, f"the stream writes {lines}",
                   interval=0.5, retry_on=(AssertionError,))

    def check_stream(self, system: Container) -> None:
        system.copy([HERE / "relay.py"], "/tmp/stream")
        system.run("python3 -m tusk.run --detached /tmp/stream/relay.py")
        self.wait_for_output(system, ["TO BE TO"])

    def check_stream_restart(self, system: Container) -> None:
        system.run("tusk stream restart relay --parallelism 2; echo again | tusk dfs -put - /in/2")
        self.wait_for_output(system, ["AGAIN", "TO BE TO"])


class Archive(InstallationTest):
    def unpack(self, preparation: str, network: str) -> tuple[Container, float]:
        """Returns a system where a user without root has unpacked the archive, and the time when it arrived."""
        with Container(BARE, self.work) as builder:
            builder.run(f"useradd --create-home ann; {preparation}")
        environment = {"PATH": f"{ARCHIVE_PREFIX}/bin:{PATH}", "PYTHONPATH": f"{ARCHIVE_PREFIX}/lib/tusk/python", "HOME": "/home/ann",
                       "TUSK_CONF": "/home/ann/cluster/tusk.toml"}
        add_network(network)
        system = self.enterContext(Container(replace(builder.commit(), user="ann", environment=environment), self.work, network))
        system.copy(list(DIST.glob("*.tar.gz")), "/tmp")
        arrival = time.monotonic()
        system.run(f"cd; tar xf /tmp/tusk-*.tar.gz; mv tusk-* {ARCHIVE_PREFIX}")
        return system, arrival

    def test_runs_a_job_a_query_and_an_s3_upload_without_any_further_package(self) -> None:
        system, _ = self.unpack("", "bare")
        libraries = system.run(f"ldd {ARCHIVE_PREFIX}/bin/* {ARCHIVE_PREFIX}/lib/tusk/examples/*")
        self.assertNotIn("not found", libraries)
        self.assertIn("fallback/libfuse3", libraries)
        self.check_licenses(system, ARCHIVE_PREFIX)
        system.run(f"test -s {ARCHIVE_PREFIX}/share/doc/tusk/licenses/debian/libfuse3-3")
        self.assertEqual(system.run("env -u TUSK_CONF tusk version"), f"tusk {VERSION}\n")
        system.run("ulimit -Sn 1024; env -u TUSK_CONF tusk cluster start --nodes 1 --dir ~/cluster --tablets --ingest --flows --s3")
        self.assertNotIn("LimitNOFILE", system.run("tusk doctor || true"))
        self.check_job_and_query(system, ARCHIVE_PREFIX)
        self.check_s3_upload(system)

    def test_runs_a_job_a_query_and_a_python_stream_within_two_minutes(self) -> None:
        system, arrival = self.unpack("apt-get update; apt-get install -y --no-install-recommends python3", "python")
        self.assertRegex(system.run(f"ldd {ARCHIVE_PREFIX}/bin/tusk"), r"libssl\S* => /usr/lib/")
        system.run("env -u TUSK_CONF tusk cluster start --nodes 3 --dir ~/cluster")
        self.check_job_and_query(system, ARCHIVE_PREFIX)
        self.check_stream(system)
        self.assertLess(time.monotonic() - arrival, MAX_SECONDS_TO_FIRST_RESULTS)
        noexec = "mkdir ~/noexec; ! unshare -rm sh -c 'mount -t tmpfs -o noexec none ~/noexec; TMPDIR=~/noexec unshare --map-user=ann tusk stream restart relay' 2>&1"
        self.assertIn("set TMPDIR", system.run(noexec))
        self.assertIn("RUNNING", system.run("tusk stream list"))
        self.check_stream_restart(system)
        system.run(f"tusk stream stop relay; tusk dfs -mkdir /events; {ARCHIVE_PREFIX}/lib/tusk/examples/log_alerts /events /watch")

    def test_a_cluster_starts_with_tusk_alone_and_a_missing_program_says_how_to_get_it(self) -> None:
        system, _ = self.unpack("", "alone")
        system.run(f"rm {ARCHIVE_PREFIX}/bin/tusk_*; env -u TUSK_CONF tusk cluster start --nodes 1 --dir ~/cluster")
        for command, target in {"sql": "sql_programs", "job streaming": "tusk_streaming", "distcp /a /b": "tusk_distcp", "pig": "tusk_pig"}.items():
            self.assertIn(f"cluster/build release {target}", system.run(f"! tusk {command} 2>&1"))
        example = f"! {ARCHIVE_PREFIX}/lib/tusk/hadoop/bin/hadoop jar hadoop-mapreduce-examples.jar teragen 1 /rows 2>&1"
        self.assertIn("install the package tusk-dev", system.run(f"rm {ARCHIVE_PREFIX}/lib/tusk/examples/teragen; {example}"))
        self.assertIn("cluster/build release teragen", system.run(f"rm -r {ARCHIVE_PREFIX}/lib/tusk/examples; {example}"))

    def test_a_statement_whose_program_is_missing_says_how_to_get_it(self) -> None:
        system, _ = self.unpack("", "statements")
        system.run("env -u TUSK_CONF TUSK_SQL_ALLOWED_DATABASES=127.0.0.1:5433 tusk cluster start --nodes 1 --dir ~/cluster")
        source = "CONNECTION 'host=127.0.0.1 port=5433 dbname=shop' PUBLICATION p WITH (connect = false)"
        system.run(f'tusk sql -c "CREATE TABLE t (n int)" -c "CREATE SUBSCRIPTION s {source}"')
        system.run(f"cd {ARCHIVE_PREFIX}/bin; rm tusk_sqlviews tusk_sqlsubscriptions")
        targets = {"CREATE MATERIALIZED VIEW v WITH (refresh = 'continuous') AS SELECT n FROM t": "tusk_sqlviews",
                   f"CREATE SUBSCRIPTION other {source}": "tusk_sqlsubscriptions", "ALTER SUBSCRIPTION s ENABLE": "tusk_sqlsubscriptions"}
        for statement, target in targets.items():
            self.assertIn(f"cluster/build release {target}", system.run(f'! tusk sql -c "{statement}" 2>&1'))


class Packages(InstallationTest):
    image: Image
    install_seconds: float

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        arrival = time.monotonic()
        cls.image = build_image(CONTAINER_FILES / "Containerfile", DIST, BARE, cls.work)
        cls.install_seconds = time.monotonic() - arrival

    def wait_for_nodes(self, system: Container, count: int) -> None:
        wait_until(lambda: f"Live datanodes ({count})" in system.run("tusk dfsadmin -report; tusk job list; tusk sql -c 'SELECT 1'"),
                   "the cluster is up", interval=0.5, retry_on=(AssertionError,))

    def test_programs_are_position_independent_and_use_the_systems_libraries(self) -> None:
        with Container(self.image, self.work) as system:
            self.check_licenses(system, "/usr")
            for library in ("libssl", "libexpat", "libfuse3"):
                self.assertIn(library, system.run("ldd /usr/bin/tusk"))
            for program in system.path("/usr/bin").glob("tusk*"):
                self.assertRegex(subprocess.check_output(["readelf", "--file-header", program], text=True), r"Type: +DYN", program.name)

    def test_runs_a_job_a_query_and_a_python_stream_within_two_minutes(self) -> None:
        arrival = time.monotonic() - self.install_seconds
        add_network("single")
        system = self.enterContext(Container(self.image, self.work, "single"))
        system.start()
        self.wait_for_nodes(system, 1)
        self.check_job_and_query(system, "/usr")
        self.check_stream(system)
        self.assertLess(time.monotonic() - arrival, MAX_SECONDS_TO_FIRST_RESULTS)
        self.check_stream_restart(system)

    def test_takes_an_s3_upload(self) -> None:
        add_network("s3")
        system = self.enterContext(Container(self.image, self.work, "s3"))
        system.run("env -u TUSK_CONF tusk cluster start --nodes 1 --s3 --dir /tmp/cluster")
        self.check_s3_upload(system, "TUSK_CONF=/tmp/cluster/tusk.toml")

    def test_the_compose_files_nodes_survive_the_loss_of_one_and_keep_their_data_in_volumes(self) -> None:
        services = json.loads(subprocess.check_output(YAML_TO_JSON, input=(CONTAINER_FILES / "compose.yaml").read_bytes()))["services"]
        add_bridged_networks({name: service["networks"]["default"]["ipv4_address"] for name, service in services.items()})

        def start_nodes(earlier: dict[str, Container]) -> dict[str, Container]:
            nodes = {}
            for name, service in services.items():
                image = replace(self.image, environment=self.image.environment | service["environment"])
                nodes[name] = self.enterContext(Container(image, self.work, name))
                if earlier:
                    volume = service["volumes"][0].removeprefix(f"{name}:")
                    subprocess.run(["cp", "-aT", earlier[name].path(volume), nodes[name].path(volume)], check=True)
                nodes[name].start()
            self.wait_for_nodes(nodes["node2"], 3)
            return nodes

        nodes = start_nodes({})
        self.check_job_and_query(nodes["node2"], "/usr")
        console = f"http://{services['node1']['environment']['NODE_ADDRESS']}:8888/"
        self.assertEqual(nodes["node2"].run(f"python3 -c 'import urllib.request as r; print(r.urlopen(\"{console}\").status)'"), "200\n")
        self.assertEqual(nodes["node1"].stop(), 0)
        self.assertEqual(nodes["node2"].run("tusk dfs -cat /in/1"), "to be to\n")
        self.assertEqual([nodes["node2"].stop(), nodes["node3"].stop()], [0, 0])
        self.assertEqual(start_nodes(nodes)["node2"].run("tusk sql -Atc 'SELECT n FROM t'"), "6\n")
