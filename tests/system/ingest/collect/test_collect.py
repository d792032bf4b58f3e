"""`tusk collect` with each of its sources, into files and into tables. TUSK_TEST_LINE_MIB sets the length of the longest line."""
import json
import os
import subprocess
import urllib.error
import urllib.request

import pytest
from collector import Collector, IngestServer, lines_in, records_in
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = pytest.mark.ci

LINE_MEBIBYTES = int(os.environ.get("TUSK_TEST_LINE_MIB", "0"))
ACCESS = '192.0.2.7 - - [25/Dec/2026:18:04:05 +0100] "GET /{} HTTP/1.1" {} 512 "-" "curl"\n'


def test_lines_can_be_read_while_the_collector_runs_and_sql_reads_what_try_has_shown(cluster: LocalCluster) -> None:
    with Collector(cluster, "web", 'files = "access.log"\nformat = "nginx"') as collector:
        log = collector.folder / "access.log"
        log.write_text(ACCESS.format("a", 200) + ACCESS.format("b", 404) + "no request\n")
        shown = cluster.expect("tusk", "collect", "--try", log)
        assert 'format = "nginx" makes 3 records, 1 of them unparsed' in shown.stderr
        wait_until(lambda: lines_in(cluster, collector.target) == shown.stdout.splitlines(), "the lines are there")
        collector.stop()
        assert "web: 3 records, 1 of them unparsed\n" in collector.said()
    asked = "SELECT path, unparsed FROM 'dfs:///logs/web/*.jsonl' WHERE status = 404 OR error IS NOT NULL ORDER BY path"
    assert cluster.csv_rows(asked) == ["/b,", ",no request"]


def test_the_standard_input_is_sent_to_its_end(cluster: LocalCluster) -> None:
    collector = Collector(cluster, "piped", 'stdin = true\nformat = "logfmt"')
    told = json.loads(cluster.tusk("collect", "--json", collector.settings, stdin="a=1\nb=2"))
    assert records_in(cluster, collector.target) == [{"a": "1"}, {"b": "2"}]
    assert (told["flows"][0]["records"], told["flows"][0]["spool_bytes"]) == (2, 0)


def test_syslog_waits_in_the_spool_while_the_cluster_is_away(cluster: LocalCluster) -> None:
    host = f"{cluster.subnet}.200"

    def page(path: str) -> str:
        try:
            return urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{host}:9880{path}").read().decode()
        except urllib.error.URLError:
            return ""

    cluster.kill("namenode")
    try:
        with Collector(cluster, "relay", f'syslog = "{host}:5514"', general=f'http = "{host}:9880"') as collector:
            wait_until(lambda: page("/healthz"), "it serves")
            assert "another tusk collect uses the spool" in collector.once(code=1).stderr
            ways = (["--udp"], ["--udp", "--rfc3164"], ["--tcp"], ["--tcp", "--octet-count"])
            for number, way in enumerate(ways):
                subprocess.run(["logger", "-n", host, "-P", "5514", "-t", "shop", "-p", "local3.err", *way, f"message {number}"], check=True)
            wait_until(lambda: 'tusk_collect_records_total{flow="relay"} 4\n' in page("/metrics"), "all are in the spool")
        assert "wait in the spool" in collector.once("--set", "dfs.client_timeout=1s", code=3).stdout
    finally:
        cluster.restart("namenode")
    collector.once()
    got = sorted((one["message"], one["app"], one["facility"], one["severity"]) for one in records_in(cluster, collector.target))
    assert got == [(f"message {number}", "shop", "local3", "err") for number in range(4)], got


def test_the_journal_goes_on_behind_its_last_entry(cluster: LocalCluster) -> None:
    journal = cluster.scratch / "journals"
    journal.mkdir()

    def log(*numbers: int) -> None:
        entries = "".join(f"__REALTIME_TIMESTAMP={1_798_000_000_000_000 + n}\n__MONOTONIC_TIMESTAMP={n}\n_BOOT_ID={'1' * 32}\n"
                          f"SYSLOG_IDENTIFIER={'other' if n == 2 else 'shop'}\nNOTE=__CURSOR\nMESSAGE={n} {'x' * 5000}\n\n" for n in numbers)
        subprocess.run(["/lib/systemd/systemd-journal-remote", "-o", journal / "a.journal", "-"], input=entries.encode(), capture_output=True, check=True)

    def arrived() -> list[int]:
        return [int(str(entry["MESSAGE"]).split()[0]) for entry in records_in(cluster, "/logs/journal")]

    log(1, 2, 3)
    with Collector(cluster, "journal", f'journal = ["--directory={journal}", "SYSLOG_IDENTIFIER=shop"]') as collector:
        wait_until(lambda: arrived() == [1, 3], "the first entries are there")
        log(4)
        wait_until(lambda: arrived() == [1, 3, 4], "the next one is there")
    log(5)
    collector.once()
    collector.once()
    assert arrived() == [1, 3, 4, 5], arrived()
    wrong = Collector(cluster, "wrong", 'journal = "--no-such-flag"').once(code=1)
    assert "journalctl has ended" in wrong.stderr, wrong.stderr


def send_long_line(collector: Collector, mebibytes: int, most_mebibytes: int) -> None:
    cluster = collector.cluster
    with (collector.folder / "log").open("w") as log:
        log.writelines(["x" * (1 << 20)] * mebibytes + ["!\nshort\n"])
    told = cluster.expect("/usr/bin/time", "--format=%M", cluster.program("tusk"), "collect", "--once", "--json", collector.settings, timeout=None)
    flow = json.loads(told.stdout)["flows"][0]
    assert (flow["records"], flow["sent_bytes"]) == (mebibytes + 2, mebibytes * ((1 << 20) + 1) + len("!\nshort\n")), flow
    assert int(told.stderr.split()[-1]) < most_mebibytes << 10, f"{told.stderr} KiB"


def test_a_folder_that_cannot_be_written_is_named(cluster: LocalCluster) -> None:
    cluster.tusk("dfs", "-mkdir", "-p", "/logs")
    cluster.tusk("dfs", "-touchz", "/logs/blocked")
    failed = Collector(cluster, "blocked", "stdin = true").once(code=1, stdin="a line\n")
    assert "cannot send to /logs/blocked/" in failed.stderr and "wait in the spool" in failed.stdout, failed


def test_what_does_not_fit_its_table_is_a_dead_letter_or_kept_for_a_load(cluster: LocalCluster) -> None:
    flow = 'stdin = true\nformat = "nginx"\nignore_unknown_fields = true'
    given = ACCESS.format("a", 200) + ACCESS.format("too-long", 404) + "no request\n" + ACCESS.format("b", 404)
    with IngestServer(cluster):
        Collector(cluster, "lettered", flow, columns="(time timestamptz, path varchar(3), status int) WITH (dead_letters = true)").once(stdin=given)
        assert cluster.csv_rows("SELECT * FROM lettered ORDER BY path") == ["2026-12-25 17:04:05+00,/a,200", "2026-12-25 17:04:05+00,/b,404"]
        assert cluster.csv_rows("SELECT row_offset FROM lettered_dead_letters ORDER BY 1") == ["1", "2"]

        collector = Collector(cluster, "strict", flow, columns="(path varchar(3))")
        told = collector.once(code=1, stdin=given)
        assert "2 do not fit the table" in told.stdout and "refused.jsonl: The field path" in told.stderr, told
        assert cluster.csv_rows("SELECT path FROM strict ORDER BY 1") == ["/a", "/b"]
        cluster.csv_rows("CREATE TABLE wider (path text, unparsed text)")
        cluster.tusk("ingest", "load", "--ignore-unknown-fields", "wider", collector.folder / "spool/strict/refused.jsonl")
        assert cluster.csv_rows("SELECT * FROM wider ORDER BY 1") == ["/too-long,", ",no request"]


def test_records_wait_for_a_table_that_is_dropped_and_go_into_its_successor(cluster: LocalCluster) -> None:
    with IngestServer(cluster), Collector(cluster, "dropped", 'files = "log"', columns="(line text)") as collector:
        log = collector.folder / "log"
        log.write_text("before\n")
        wait_until(lambda: cluster.csv_rows("SELECT line FROM dropped") == ["before"], "the line is there")
        cluster.csv_rows("DROP TABLE dropped")
        with log.open("ab") as more:
            more.write(b"M\xfcller\n")
        wait_until(lambda: "records wait in the spool: cannot send to the table public.dropped" in collector.said(), "it tells why it waits")
        cluster.csv_rows("CREATE TABLE dropped (line text)")
        wait_until(lambda: cluster.csv_rows("SELECT line FROM dropped WHERE line <> 'before'") == ["Müller"], "the next line is there")
        collector.stop()
        assert "or its table was dropped" in collector.said(), collector.said()


def test_a_line_of_any_length_needs_little_memory(cluster: LocalCluster) -> None:
    send_long_line(Collector(cluster, "long", 'files = "log"'), LINE_MEBIBYTES or 256, 128)


def test_a_line_of_any_length_becomes_rows(cluster: LocalCluster) -> None:
    mebibytes = LINE_MEBIBYTES or 20
    with IngestServer(cluster):
        send_long_line(Collector(cluster, "long_rows", 'files = "log"', columns="(line text)"), mebibytes, 256)
        assert cluster.csv_rows("SELECT count(*), sum(length(line)) FROM long_rows") == [f"{mebibytes + 2},{(mebibytes << 20) + len('!short')}"]


def test_an_encoding_is_obeyed_and_an_assumed_one_gets_a_warning(cluster: LocalCluster) -> None:
    for name, setting, city in ("assumed", "", "Łódź".encode("cp1250").decode("cp1252")), ("stated", 'encoding = "windows-1250"', "Łódź"):
        collector = Collector(cluster, name, f'files = "app.log"\nformat = "logfmt"\n{setting}')
        (collector.folder / "app.log").write_bytes("city=Łódź\n".encode("cp1250") + "city=Köln\n".encode())
        assert ("Windows-1252" in collector.once().stderr) == (not setting)
        assert records_in(cluster, collector.target) == [{"city": city}, {"city": "Köln"}]
    assert "contains ASCII" in Collector(cluster, "wide", 'files = "app.log"\nencoding = "utf-16"').once(code=2).stderr


def test_whole_generations_of_a_later_month_are_read(cluster: LocalCluster) -> None:
    collector = Collector(cluster, "monthly", 'files = "app.log"')
    log = collector.folder / "app.log"
    log.write_text("first\n")
    collector.once()
    for archive, line in ("2026-Dec/app-31Dec2026.log", "second"), ("2027-Jan/app-01Jan2027.log", "third"):
        (collector.folder / archive).parent.mkdir()
        log.rename(collector.folder / archive)
        log.write_text(line + "\n")
    collector.once()
    assert sorted(lines_in(cluster, collector.target)) == ["first", "second", "third"]
