"""The C++ client of `tusk ingest`, and `tusk ingest load`, on a cluster with TLS and tokens."""
import base64
import bz2
import gzip
import json
import pathlib
import random
import ssl
import subprocess
import time
import urllib.request
from collections.abc import Iterator

import pytest
from collector import IngestServer, ingest_cluster
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci

READINGS = "(id bigint, sensor varchar(8), taken timestamptz, celsius double precision)"
SALES = "(id int NOT NULL, name text, sum numeric(8,2), day date, note text DEFAULT 'none')"


@pytest.fixture(scope="module")
def cluster() -> Iterator[LocalCluster]:
    with ingest_cluster("--secure") as started:
        yield started


class SecureServer(IngestServer):
    """With a certificate for its address."""

    def __init__(self, cluster: LocalCluster) -> None:
        self.files = cluster.directory / "security"
        if not (self.files / "ingest.pem").exists():
            cluster.tusk("security", "certificate", "ingest", "--daemon", "--host", f"{cluster.subnet}.250")
        self.token = cluster.tusk("security", "token", "root").strip()
        super().__init__(cluster, f"security.certificate={self.files}/ingest.pem", f"security.certificate_key={self.files}/ingest_key.pem")

    def rows(self) -> int:
        """That it has taken since its start."""
        request = urllib.request.Request(f"https://{self.cluster.subnet}.250:9061/status.json",
                                         headers={"Authorization": "Basic " + base64.b64encode(f"root:{self.token}".encode()).decode()})
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=self.files / "authority.pem"))
        with urllib.request.build_opener(urllib.request.ProxyHandler({}), tls).open(request, timeout=30) as page:
            return json.load(page)["rows"]


def begin(cluster: LocalCluster, program: str, *words: object, **settings: str) -> subprocess.Popen[str]:
    return subprocess.Popen([cluster.binaries / program, *map(str, words)], env=cluster.environment() | settings, stdin=subprocess.DEVNULL,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def end(process: subprocess.Popen[str], code: int = 0) -> str:
    said = process.communicate(timeout=120)[0]
    assert process.returncode == code, said[-2000:]
    return said


def saved(cluster: LocalCluster, name: str, content: bytes) -> pathlib.Path:
    (cluster.scratch / name).write_bytes(content)
    return cluster.scratch / name


def load(cluster: LocalCluster, *words: str | pathlib.Path, code: int = 0, stdin: str = "") -> dict[str, object]:
    return json.loads(cluster.expect("tusk", "ingest", "load", "--json", *words, code=code, stdin=stdin).stdout)


def counts(cluster: LocalCluster, table: str) -> str:
    return cluster.csv_rows(f"SELECT count(*), count(DISTINCT id) FROM {table}")[0]


def test_structs_arrive_once_through_a_quota_and_a_kill_of_the_server(cluster: LocalCluster) -> None:
    cluster.csv_rows(f"CREATE TABLE readings {READINGS} WITH (ingest_rate = '2m')")
    with SecureServer(cluster) as server:
        writer = begin(cluster, "write_readings", "readings", 200_000)
        wait_until(server.rows, "rows arrive")
        server.kill()
        server.start()
        assert end(writer) == "200000 rows\n"
    assert counts(cluster, "readings") == "200000,200000"
    assert cluster.csv_rows("SELECT * FROM readings WHERE id IN (1, 1230) ORDER BY id") == ["1,s1,2026-01-01 00:00:00.001+00,-9.5", "1230,s230,2026-01-01 00:00:01.23+00,"]


def test_pending_streams_are_committed_together_without_the_structs_that_do_not_fit(cluster: LocalCluster) -> None:
    cluster.csv_rows("CREATE TABLE narrow (id int, sensor varchar(3), taken timestamp, celsius real DEFAULT 99, unit text DEFAULT 'C')")
    with SecureServer(cluster):
        said = end(begin(cluster, "write_readings", "narrow", 102, "pending"))
        assert "reading 100: The field sensor" in said and "reading 101: " in said and "51 rows" in said and "49 rows" in said, said
        assert "There is no table" in end(begin(cluster, "write_readings", "absent", 1), code=1)
    assert counts(cluster, "narrow") == "100,100"
    assert cluster.csv_rows("SELECT * FROM narrow WHERE id = 10") == ["10,s10,2026-01-01 00:00:00.01,,C"]


def test_a_token_says_who_writes_and_an_absent_server_is_named(cluster: LocalCluster) -> None:
    cluster.csv_rows(f"CREATE TABLE private {READINGS}")
    cluster.tusk("security", "token", "ann", "--file", cluster.scratch / "ann.token")
    with SecureServer(cluster):
        said = end(begin(cluster, "write_readings", "private", 1, TUSK_SECURITY_TOKEN_FILE=str(cluster.scratch / "ann.token")), code=1)
        assert "ann cannot insert into public.private" in said, said
    said = end(begin(cluster, "tusk", "ingest", "load", "private", "-", TUSK_DFS_CLIENT_TIMEOUT="200ms"), code=3)
    assert f"no answer from tusk ingest at {cluster.subnet}.250:9060" in said, said


def test_files_of_every_form_give_the_same_rows_and_are_loaded_once(cluster: LocalCluster) -> None:
    cluster.csv_rows(f"CREATE TABLE sales {SALES}")
    plain = 'id,name,sum,day\n1,"Müller, A.",1234.5,2026-12-31\n2,,-7.25,2026-02-01\n'
    sheet = "Sales;;;\r\n\r\nID;Name;Sum;Day;\r\n1;Müller, A.;1.234,50;31.12.2026;\r\n;;;;\r\n2;;-7,25;1.2.2026;\r\n"
    lines = '{"id":1,"name":"Müller, A.","sum":1234.5,"day":"2026-12-31"}\r\n\n{"id":2,"sum":"-7.25","day":"2026-02-01"}'
    files = [saved(cluster, "plain.csv.gz", gzip.compress(plain.encode())), saved(cluster, "latin.csv", sheet.encode("cp1252")),
             saved(cluster, "wide.txt", sheet.replace(";", "\t").encode("utf-16")), saved(cluster, "lines", bz2.compress(lines.encode("utf-8-sig"))),
             saved(cluster, "empty.csv", b"")]
    with SecureServer(cluster):
        assert cluster.tusk("ingest", "load", "sales", *files) == "rows loaded into sales: 8\n"
        assert load(cluster, "public.sales", *files)["loaded_before"]
        assert load(cluster, "--again", "sales", *files)["rows"] == 8
        assert [load(cluster, "sales", "-", stdin=text)["rows"] for text in (plain, plain, "")] == [2, 2, 0]
    assert cluster.csv_rows("SELECT *, count(*) FROM sales GROUP BY 1, 2, 3, 4, 5 ORDER BY 1") == ['1,"Müller, A.",1234.50,2026-12-31,none,10', "2,,-7.25,2026-02-01,none,10"]


def test_bad_rows_are_named_by_file_and_line_and_nothing_is_loaded(cluster: LocalCluster) -> None:
    cluster.csv_rows(f"CREATE TABLE strict {SALES}")
    cluster.csv_rows(f"CREATE TABLE lettered {SALES} WITH (dead_letters = true)")
    good = saved(cluster, "good.jsonl", b'{"id":1}\n' * 200_000)
    bad = saved(cluster, "bad.csv", b'Title\n\nid;name\n1;"two\nlines"\nx;a\n;b\n')
    cut = saved(cluster, "cut.jsonl.gz", gzip.compress(good.read_bytes())[:-20])
    with SecureServer(cluster):
        said = cluster.expect("tusk", "ingest", "load", "strict", good, bad, code=1).stderr
        assert f"{bad}:6: The field id" in said and f"{bad}:7: The field id is REQUIRED" in said and "nothing was loaded" in said, said
        assert [(row["file"], row["line"]) for row in load(cluster, "strict", "-", code=1, stdin='{"id":1}\n{"id":')["bad_rows"]] == [("-", 2)]
        assert str(cut) in str(load(cluster, "strict", cut, code=1)["error"])
        assert "cannot open" in str(load(cluster, "strict", good, cluster.scratch / "absent", code=1)["error"])
        assert load(cluster, "lettered", bad)["dead_letters"] == 2
    assert (counts(cluster, "strict"), counts(cluster, "lettered")) == ("0,0", "1,1")


def test_a_load_goes_on_after_kills_of_itself_and_the_server(cluster: LocalCluster, rng: random.Random) -> None:
    count = 60_000
    cluster.csv_rows("CREATE TABLE killed (id int, text text) WITH (ingest_rate = '2m')")
    rows = saved(cluster, "rows.csv", b"id,text\n" + b"".join(b"%d,%s\n" % (n, b"x" * 100) for n in range(count)))
    state = cluster.scratch / "killed.state"
    words = ("ingest", "load", "--json", "--state", state, "killed", rows)

    def kill(process: subprocess.Popen[str]) -> None:
        process.kill()
        process.communicate()
        assert counts(cluster, "killed") in ("0,0", f"{count},{count}")

    with SecureServer(cluster) as server:
        loader = begin(cluster, "tusk", *words)
        wait_until(server.rows, "rows arrive")
        kill(loader)
        loader = begin(cluster, "tusk", *words)
        time.sleep(rng.uniform(0.1, 0.5))
        server.kill()
        server.start()
        wait_until(lambda: loader.poll() is not None or not state.read_text().endswith("writing\n"), "the load has sent its rows", interval=0.0005)
        time.sleep(rng.uniform(0, 0.002))
        kill(loader)  # around its commit
        told = json.loads(end(begin(cluster, "tusk", *words)))
        assert (told["rows"], told["rows_sent_before"]) == (count, count), told
        state.write_text(state.read_text().replace("done\n", "committing\n"))  # as if the commit's answer had been lost
        assert json.loads(end(begin(cluster, "tusk", *words)))["rows"] == count
    assert counts(cluster, "killed") == f"{count},{count}"
