"""On `tusk cluster start --secure`: TLS and tokens."""
import time

import grpc
import pytest
from answers import accepted, expect, fails
from place import NUMBERED, Site, rows
from write_api import CHANNEL_OPTIONS, SERVICE, Client, Metadata, table_path

pytestmark = pytest.mark.cluster("--secure", nodes=1)


def secure_client(site: Site, metadata: Metadata) -> Client:
    trusted = grpc.ssl_channel_credentials((site.cluster.directory / "security/authority.pem").read_bytes())
    options = CHANNEL_OPTIONS | {"grpc.ssl_target_name_override": "localhost"}  # the one name in a local cluster's certificate
    return site.enter_context(Client(grpc.secure_channel(site.server.address, trusted, list(options.items())), metadata))


def bearer(site: Site, user: str) -> tuple[str, str]:
    return "authorization", f"Bearer {site.cluster.tusk('security', 'token', user).strip()}"


def table_for_ann(site: Site, name: str) -> str:
    site.cluster.tusk("sql", "-c", f"CREATE TABLE {name} (n bigint, note text); GRANT INSERT ON {name} TO ann")
    return table_path(name)


def test_a_user_with_a_token_writes_over_tls(site: Site) -> None:
    path, ann = table_for_ann(site, "written"), secure_client(site, [bearer(site, "ann")])
    accepted(ann.connect(ann.create(path, "COMMITTED"), NUMBERED).append(rows(0, 2), 0), 0)
    expect("rows", site.cluster.tusk("sql", "--csv", "-c", "SELECT n FROM written ORDER BY n").split(), ["n", "0", "1"])


def test_without_a_true_token_nobody_is_known(site: Site) -> None:
    path, (key, token) = table_for_ann(site, "guarded"), bearer(site, "ann")
    for metadata in ([], [("x-tusk-user", "ann")], [(key, "Bearer nonsense")], [(key, token[:-6])]):
        client = secure_client(site, metadata)
        fails(lambda client=client: client.create(path, "COMMITTED"), "UNAUTHENTICATED")
        fails(lambda client=client: client.get(f"{path}/_default"), "UNAUTHENTICATED")
        fails(lambda client=client: client.connect(f"{path}/_default", NUMBERED).append(rows(0)), "UNAUTHENTICATED")


def test_the_token_says_who_it_is_and_the_header_does_not(site: Site) -> None:
    path = table_for_ann(site, "claimed")
    fails(lambda: secure_client(site, [bearer(site, "bob"), ("x-tusk-user", "ann")]).create(path, "COMMITTED"), "PERMISSION_DENIED|UNAUTHENTICATED")


def test_a_client_without_tls_gets_no_answer(site: Site) -> None:
    fails(lambda: site.client.channel.unary_unary(SERVICE + "GetWriteStream")(b"", timeout=20), "UNAVAILABLE")


def test_a_revoked_token_ends_a_connection_that_is_open(site: Site) -> None:
    path, (key, token) = table_for_ann(site, "revoked"), bearer(site, "ann")
    ann = secure_client(site, [(key, token)])
    connection = ann.connect(f"{path}/_default", NUMBERED)
    accepted(connection.append(rows(0)))
    site.cluster.tusk("security", "revoke", token.removeprefix("Bearer "))

    def append_for_a_minute() -> None:
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            accepted(connection.append(rows(0)))

    fails(append_for_a_minute, "UNAUTHENTICATED", None, "revoked")
