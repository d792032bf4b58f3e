"""Tests of HttpPost against an HTTPS server of the test's own, with the program of tests/integration/datastream/numbers.cc."""
import json
import ssl
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Self

import pytest
from local_cluster import LocalCluster
from waiting import wait_until

pytestmark = [pytest.mark.ci, pytest.mark.cluster(nodes=1)]
TOKEN = "t0ken=/+"


def make_certificate(directory: Path, host: str) -> Path:
    """Returns a self-signed certificate for this address, whose key is beside it."""
    certificate = directory / f"{host}.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", "/CN=test",
                    "-addext", f"subjectAltName=IP:{host}", "-keyout", certificate.with_suffix(".key"), "-out", certificate],
                   check=True, capture_output=True)
    return certificate


class Receiver:
    """Refuses the number 13. It answers the first request for 5 with 503, and hangs up on the first for 7 after it has stored it."""

    def __init__(self, host: str, certificate: Path) -> None:
        self.stored: dict[str, str] = {}
        self.requests: list[str] = []
        receiver = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"])).decode().strip()
                is_first = body not in receiver.requests
                receiver.requests.append(body)
                status = 503 if body == "5" and is_first else 422 if body == "13" else 204
                if self.headers.get_all("Authorization") != [f"Bearer {TOKEN}"] or self.path != "/in?to=a%20b":
                    status = 401
                if status == 204:
                    receiver.stored[self.headers["Idempotency-Key"]] = body
                if body == "7" and is_first:
                    self.close_connection = True
                    return
                self.send_response(status)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_: object, **__: object) -> None:
                pass

        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, certificate.with_suffix(".key"))
        self.server = ThreadingHTTPServer((host, 0), Handler)
        self.server.socket = context.wrap_socket(self.server.socket, server_side=True)
        self.url = f"https://{host}:{self.server.server_port}/in?to=a%20b"

    def __enter__(self) -> Self:
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.server.shutdown()
        self.server.server_close()


def test_records_arrive_over_https_with_their_headers(cluster: LocalCluster) -> None:
    host = f"{cluster.subnet}.202"
    certificate = make_certificate(cluster.scratch, host)
    with Receiver(host, certificate) as receiver:
        command: list[str | Path] = ["stream_numbers", "40", "/posted", "--name", "posted", "--local", "--post", receiver.url, "--ca-file", certificate]
        assert "header" in cluster.expect(*command, "--token", "a\r\nX-Other: b", code=1).stderr and not receiver.requests
        told = cluster.expect(*command, "--token", TOKEN, code=1).stderr
        assert "HTTP status 422" in told and '"13\\n"' in told and TOKEN not in told, told
        cluster.expect(*command, "--token", TOKEN, "--skip-bad-records", "1")
    assert sorted(map(int, receiver.stored.values())) == [n for n in range(40) if n != 13], receiver.stored
    assert json.loads(cluster.tusk("dfs", "-cat", "streams/posted/bad-records/refused-*"))["record"] == "13\n"
    assert TOKEN not in cluster.tusk("dfs", "-cat", "streams/posted/log/*")


def await_explanation(cluster: LocalCluster, stream: str, word: str) -> None:
    wait_until(lambda: word in cluster.run("tusk", "stream", "why-stuck", stream).stdout, f"why-stuck says {word}")


def test_nothing_is_sent_to_a_server_with_an_untrusted_certificate(cluster: LocalCluster) -> None:
    host = f"{cluster.subnet}.202"
    of_other_host = make_certificate(cluster.scratch, f"{cluster.subnet}.203")
    for name, certificate, trust in [("unknown", make_certificate(cluster.scratch, host), []), ("misnamed", of_other_host, ["--ca-file", str(of_other_host)])]:
        with Receiver(host, certificate) as receiver:
            cluster.expect("stream_numbers", "3", f"/{name}", "--name", name, "--post", receiver.url, "--token", TOKEN, *trust)
            await_explanation(cluster, name, "certificate")
            cluster.tusk("stream", "cancel", name)
            assert not receiver.requests
