"""TLS, tokens and permissions of tablet servers, as users meet them. The roles' rights are those of Bigtable's predefined roles."""
import base64
import itertools
import re
import shutil
import ssl
import unittest
import urllib.request

import grpc
import pytest
from bigtable import (
    INSTANCE,
    BigtableGrpcTransport,
    BigtableTableAdminGrpcTransport,
    Server,
    Table,
    bigtable_admin_v2,
    bigtable_v2,
    put,
)
from google.api_core import exceptions
from load_calls import call_load, loaded_row
from local_cluster import BIN, ROOT, LocalCluster
from snapshot_calls import SnapshotCalls
from tablet_daemons import server_command
from waiting import wait_until

pytestmark = pytest.mark.ci
NAMES = (f"t{n}" for n in itertools.count())
OPTIONS = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1), ("grpc.http2.bdp_probe", 0)]
ROLES = {"read": "roles/bigtable.reader", "write": "roles/bigtable.user", "admin": "roles/bigtable.admin"}
# What each call needs on its table, and an example. The last one deletes the table.
CALLS = {
    "ReadRows": ("read", lambda t: t.values()),
    "SampleRowKeys": ("read", lambda t: list(t.data.sample_row_keys({"table_name": t.name}))),
    "GetTable": ("read", lambda t: t.admin.get_table({"name": t.name})),
    "GenerateConsistencyToken": ("read", lambda t: t.admin.generate_consistency_token({"name": t.name})),
    "CheckConsistency": ("read", lambda t: t.admin.check_consistency({"name": t.name, "consistency_token": t.token})),
    "Take": ("read", lambda t: SnapshotCalls(t).take(t.id)),
    "Read": ("read", lambda t: SnapshotCalls(t).cells(t.snapshot, t.id)),
    "GenerateInitialChangeStreamPartitions": ("read", lambda t: lacks_change_stream(t, "google.bigtable.v2.Bigtable/GenerateInitialChangeStreamPartitions")),
    "ReadChangeStream": ("read", lambda t: lacks_change_stream(t, "google.bigtable.v2.Bigtable/ReadChangeStream")),
    "ReadChanges": ("read", lambda t: lacks_change_stream(t, "tusk.tablets.wire.TableStreams/ReadChanges")),
    "WriteOnce": ("write", lambda t: call_with_strings(t, "tusk.tablets.wire.TableStreams/WriteOnce", "writer")),
    "MutateRow": ("write", lambda t: t.mutate(b"z", put("f:x", b"9"))),
    "MutateRows": ("write", lambda t: t.mutate_rows([(b"a", [put("f:x", b"9")])])),
    "CheckAndMutateRow": ("write", lambda t: t.check_and_mutate(b"a", true_mutations=[put("f:x", b"9")])),
    "ReadModifyWriteRow": ("write", lambda t: t.modify_row(b"a", "f:x", append_value=b"9")),
    "BeginLoad": ("write", lambda t: call_load(t, "BeginLoad")),
    "LoadRows": ("write", lambda t: call_load(t, "LoadRows", rows=loaded_row(b"a", b"9") + loaded_row(b"z", b"9"))),
    "EndLoad": ("write", lambda t: call_load(t, "EndLoad")),
    "GetIamPolicy": ("admin", lambda t: t.admin.get_iam_policy({"resource": t.name})),
    "SetIamPolicy": ("admin", lambda t: grant(t, bob="admin")),
    "ModifyColumnFamilies": ("admin", lambda t: t.modify_families({"id": "g", "create": {}})),
    "UpdateTable": ("admin", lambda t: t.admin.update_table({"table": {"name": t.name}, "update_mask": {"paths": ["deletion_protection"]}})),
    "CompactRows": ("admin", lambda t: call_with_strings(t, "google.bigtable.admin.v2.BigtableTableAdmin/CompactRows")),
    "DropRowRange": ("admin", lambda t: t.admin.drop_row_range({"name": t.name, "delete_all_data_from_table": True})),
    "DeleteTable": ("admin", lambda t: t.admin.delete_table({"name": t.name})),
}
FOR_DROPPED_TABLES = {"UndeleteTable", "PurgeTable"}
FOR_EVERY_USER = {"PingAndWarm", "CreateTable", "ListTables", "TestIamPermissions", "Renew", "Release"}


def all_methods():
    for file in (ROOT / "tablets").rglob("*.proto"):
        text = file.read_text()
        for service, body in re.findall(r"^service (\w+) \{(.*?)^\}", text, re.DOTALL | re.MULTILINE):
            package = re.search(r"^package (.*);", text, re.MULTILINE)[1]
            yield from (f"/{package}.{service}/{name}" for name in re.findall(r"rpc (\w+)", body))


def channel(node, token=None):
    credentials = grpc.ssl_channel_credentials((cluster.directory / "security/authority.pem").read_bytes())
    if token is not None:
        credentials = grpc.composite_channel_credentials(credentials, grpc.access_token_call_credentials(token))
    return grpc.secure_channel(f"{cluster.subnet}.{node}:8086", credentials, OPTIONS)


def token_of(user):
    return cluster.token_file(user).read_text().strip()


def code_of(on_channel, method, **options):
    """Makes a call with an empty request."""
    try:
        list(on_channel.unary_stream(method)(b"", timeout=60, **options))
    except grpc.RpcError as error:
        return error.code()
    return grpc.StatusCode.OK


def call_with_strings(table, method, *strings):
    """The request's first field is the table's name, and the strings follow. Each is shorter than 128 bytes."""
    request = b"".join(bytes([field << 3 | 2, len(text)]) + text.encode() for field, text in enumerate((table.name, *strings), 1))
    try:
        list(table.data.transport.grpc_channel.unary_stream(f"/{method}")(request, timeout=60))
    except grpc.RpcError as error:
        raise exceptions.from_grpc_error(error) from error


def lacks_change_stream(table, method):
    with unittest.TestCase().assertRaisesRegex(exceptions.FailedPrecondition, "has no change stream"):
        call_with_strings(table, method)


class Login(Server):
    def __init__(self, user, node=1):
        secured = channel(node, token_of(user))
        self.data = bigtable_v2.BigtableClient(transport=BigtableGrpcTransport(channel=secured))
        self.admin = bigtable_admin_v2.BaseBigtableTableAdminClient(transport=BigtableTableAdminGrpcTransport(channel=secured))


def grant(table, **permissions):
    bindings = [{"role": ROLES[permission], "members": [f"user:{user}"]} for user, permission in permissions.items()]
    table.admin.set_iam_policy({"resource": table.name, "policy": {"bindings": bindings}})


def anns_table():
    """It has two tablets, so that calls are forwarded."""
    table = Login("ann").create(next(NAMES), {"f": {}}, (b"m",))
    table.mutate_rows([(b"a", [put("f:x", b"1")]), (b"z", [put("f:x", b"2")])])
    return table


def pages_for(user, path):
    """The page of both servers, as one text."""
    trust = ssl.create_default_context(cafile=cluster.directory / "security/authority.pem")
    browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
    browser.addheaders = [("Authorization", "Basic " + base64.b64encode(f"{user}:{token_of(user)}".encode()).decode())]
    return "".join(browser.open(f"https://{cluster.subnet}.{node}:16030{path}", timeout=60).read().decode() for node in (1, 2))


def catalog_is_closed():
    paths = ("/tablets", "/tablets/map/tables", "/tablets/checkpoints", *CATALOG)
    return all("ACL" in cluster.refused("coord", "get", path, user="bob") for path in paths)


def setUpModule():
    """The cluster is secured when it has a table already."""
    global cluster, CATALOG
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", nodes=2))
    Server(cluster, 1).create("old", {"f": {}}).mutate(b"a", put("f:x", b"kept"))
    CATALOG = [f"{parent}/{name}" for parent in ("/tablets/map/tables", "/tablets/checkpoints") for name in cluster.tusk("coord", "ls", parent).split()]
    cluster.stop()
    cluster.flags += ("--secure",)
    cluster.start()


class Authentication(unittest.TestCase):
    def test_no_call_works_without_a_valid_token(self):
        mistyped = token_of("ann")[:-4] + ("0000" if token_of("ann")[-4:] != "0000" else "1111")
        for without in (channel(1), channel(1, mistyped), channel(1, token_of("ann").replace(":ann:", ":bob:"))):
            self.assertEqual({code_of(without, method, metadata=[("x-tusk-user", "ann")]) for method in all_methods()}, {grpc.StatusCode.UNAUTHENTICATED})

    def test_a_plain_connection_is_not_served(self):
        plain = grpc.insecure_channel(f"{cluster.subnet}.1:8086", OPTIONS)
        self.assertEqual(code_of(plain, "/google.bigtable.v2.Bigtable/PingAndWarm"), grpc.StatusCode.UNAVAILABLE)

    def test_users_cannot_make_any_call_that_this_file_does_not_test(self):
        others = [method for method in all_methods() if method.rsplit("/", 1)[1] not in CALLS.keys() | FOR_DROPPED_TABLES | FOR_EVERY_USER]
        self.assertIn("/tusk.tablets.wire.TabletServer/Execute", others)
        for user in ("ann", cluster.output("id", "-un").strip()):
            for method in others:
                with self.assertRaisesRegex(grpc.RpcError, "is not available to the users of a secured cluster"):
                    list(channel(1, token_of(user)).unary_stream(method)(b"", timeout=60))

    def test_a_revoked_token_ends_its_scan_and_is_refused_afterwards(self):
        table = Login("eve").create(next(NAMES), {"f": {}})
        table.mutate_rows([(b"%02d" % n, [put("f:x", bytes(1 << 20))]) for n in range(24)])
        cells = table.cells()
        next(cells)
        cluster.tusk("security", "revoke", "--file", cluster.token_file("eve"))
        eves = channel(1, token_of("eve"))
        wait_until(lambda: code_of(eves, "/google.bigtable.v2.Bigtable/PingAndWarm") == grpc.StatusCode.UNAUTHENTICATED, "the token is refused")
        with self.assertRaisesRegex(exceptions.PermissionDenied, "revoked"):
            list(cells)


class Permissions(unittest.TestCase):
    def test_each_call_needs_its_permission(self):
        anns = anns_table()
        bobs = Table(Login("bob", node=2), anns.id)
        bobs.token = anns.admin.generate_consistency_token({"name": anns.name}).consistency_token
        bobs.snapshot = SnapshotCalls(anns).take(anns.id).snapshot
        held = []
        for permission in ROLES:
            for name, (needed, call) in CALLS.items():
                if needed not in held:
                    with self.subTest(name, held=held), self.assertRaisesRegex(exceptions.PermissionDenied, f"bob lacks the permission {needed} on table"):
                        call(bobs)
            if "write" not in held:
                self.assertEqual(anns.values(), "1 2")
            grant(anns, bob=permission)
            held.append(permission)
            for needed, call in CALLS.values():
                if needed == permission:
                    call(bobs)
        with self.assertRaises(exceptions.NotFound):
            anns.values()

    def test_a_writer_can_neither_undelete_nor_purge(self):
        service = "google.bigtable.admin.v2.BigtableTableAdmin"
        anns = anns_table()
        grant(anns, bob="write")
        anns.admin.delete_table({"name": anns.name})
        for name in FOR_DROPPED_TABLES:
            with self.subTest(name), self.assertRaisesRegex(exceptions.NotFound, "that you may administer"):
                call_with_strings(Table(Login("bob"), anns.id), f"{service}/{name}")
        anns.admin.undelete_table({"name": anns.name})
        self.assertEqual(anns.values(), "1 2")
        anns.admin.delete_table({"name": anns.name})
        call_with_strings(anns, f"{service}/PurgeTable")
        self.assertRaises(exceptions.NotFound, anns.admin.undelete_table, {"name": anns.name})

    def test_a_revocation_holds_at_once_on_all_servers_and_ends_a_scan(self):
        anns = anns_table()
        anns.mutate_rows([(b"%02d" % n, [put("f:x", bytes(1 << 20))]) for n in range(24)])
        grant(anns, bob="read")
        cells = Table(Login("bob", node=2), anns.id).cells()
        next(cells)
        grant(anns)
        with self.assertRaises(exceptions.PermissionDenied):
            list(cells)
        for node in (1, 2):
            with self.assertRaises(exceptions.PermissionDenied):
                Table(Login("bob", node), anns.id).values(rows_limit=1)

    def test_sql_and_jobs_read_with_the_rights_of_their_user(self):
        anns = anns_table()
        cluster.sql(cluster.output("id", "-un").strip(), "CREATE EXTENSION tablets_fdw", "CREATE SERVER tablets FOREIGN DATA WRAPPER tablets_fdw",
                    f'CREATE FOREIGN TABLE {anns.id} (key text, "f:x" integer) SERVER tablets', f"CREATE VIEW everything AS SELECT * FROM {anns.id}",
                    f"GRANT SELECT ON {anns.id}, everything TO PUBLIC")
        cluster.tusk("dfs", "-mkdir", "/counts")
        cluster.tusk("dfs", "-chown", "bob", "/counts")
        job = (BIN / "count_values", anns.id, "/counts/out", "f:x")
        for table in anns.id, "everything":
            self.assertRegex(cluster.psql("bob", f"SELECT * FROM {table}").stderr, "42501.*bob lacks the permission read")
        self.assertIn("bob lacks the permission read", cluster.run(*job, user="bob").stderr)
        grant(anns, bob="read")
        self.assertEqual(cluster.sql("bob", "SELECT * FROM everything"), "a|1\nz|2")
        cluster.expect(*job, user="bob")
        self.assertEqual(cluster.tusk("dfs", "-cat", "/counts/out/part-*"), "1\t1\n2\t1\n")

    def test_a_stream_reads_and_writes_with_the_rights_of_its_user(self):
        name, total = next(NAMES), {"value_type": {"aggregate_type": {"input_type": {"int64_type": {}}, "sum": {}}}}
        source = Login("ann").create(name, {"f": {}}, change_stream_config={"retention_period": {"seconds": 86400}})
        copy = Login("bob").create(f"{name}-copy", {"f": {}})
        Login("bob").create(f"{name}-counts", {"s": total})
        source.mutate(b"a", put("f:x", b"1"))
        cluster.tusk("dfs", "-mkdir", "-p", "/user/bob")
        cluster.tusk("dfs", "-chown", "bob", "/user/bob")
        mirror = (BIN / "mirror_table", name, "--name", name, "--parallelism", "1")
        self.assertIn("bob lacks the permission read", cluster.expect(*mirror, user="bob", code=1).stderr)
        grant(source, bob="read")
        cluster.output(*mirror, user="bob")
        self.addCleanup(cluster.tusk, "stream", "stop", name, user="bob")
        wait_until(lambda: copy.values() == "1", "the copied change")
        grant(source)
        source.mutate(b"b", put("f:x", b"2"))
        wait_until(lambda: "bob lacks the permission read" in cluster.run("tusk", "stream", "why-stuck", name, user="bob").stdout, "the stream's refusal")
        self.assertEqual(copy.values(), "1")
        grant(source, bob="read")
        wait_until(lambda: copy.values() == "1 2", "the change after the new grant")

    def test_a_user_sees_only_the_tables_and_permissions_that_are_theirs(self):
        anns, cat = anns_table(), Login("cat")
        asked = {"resource": anns.name, "permissions": [f"bigtable.tables.{name}" for name in ("readRows", "mutateRows", "delete")]}
        self.assertEqual((list(cat.admin.list_tables({"parent": INSTANCE})), cat.admin.test_iam_permissions(asked).permissions), ([], []))
        grant(anns, cat="write")
        self.assertEqual([table.name for table in cat.admin.list_tables({"parent": INSTANCE})], [anns.name])
        self.assertEqual(cat.admin.test_iam_permissions(asked).permissions, asked["permissions"][:2])

    def test_a_policy_names_the_owner_and_is_changed_only_with_its_current_etag(self):
        anns = anns_table()
        policy = anns.admin.get_iam_policy({"resource": anns.name})
        self.assertEqual([(binding.role, binding.members) for binding in policy.bindings], [("roles/owner", ["user:ann"])])
        policy.bindings.add(role=ROLES["read"], members=["allAuthenticatedUsers"])
        anns.admin.set_iam_policy({"resource": anns.name, "policy": policy})
        self.assertEqual(Table(Login("dan"), anns.id).values(), "1 2")
        with self.assertRaisesRegex(exceptions.Aborted, "has changed since it was read"):
            anns.admin.set_iam_policy({"resource": anns.name, "policy": policy})
        anns.admin.delete_table({"name": anns.name})


class Pages(unittest.TestCase):
    def test_names_and_keys_are_shown_only_to_those_who_may_read_the_table(self):
        table = Login("ann").create("salaries", {"f": {}}, (b"<i>boundary\xff",))

        def words_for(user):
            return {(path, word) for path in ("/", "/status.json") for word in ("salaries", "boundary") if word in pages_for(user, path)}

        wait_until(lambda: len(words_for("ann")) == 4, "the owner sees the tablets")
        self.assertEqual(words_for("bob"), set())
        grant(table, bob="read")
        wait_until(lambda: len(words_for("bob")) == 4, "a reader sees them")
        wait_until(lambda: "&lt;i&gt;boundary\\xFF" in pages_for(cluster.output("id", "-un").strip(), "/"), "an administrator sees the key as text")
        grant(table)
        self.assertEqual(words_for("bob"), set())


class Doctor(unittest.TestCase):
    def test_it_reads_the_status_of_secured_servers(self):
        wait_until(lambda: "tabletserver" not in (said := cluster.run("tusk", "doctor", "--patience", "30000").stdout) and "answered" in said, "nothing is wrong")
        self.assertIn("servers 2", cluster.run("tusk", "health", "--patience", "30000").stdout)


class Storage(unittest.TestCase):
    def test_files_and_catalog_are_closed_to_users(self):
        anns_table()
        self.assertIn("ermission denied", cluster.refused("dfs", "-ls", "/tablets/tables", user="ann"))
        self.assertTrue(catalog_is_closed())
        self.assertIn("ACL", cluster.refused("coord", "create", "/tablets/map/tables/mine", user="ann"))

    def test_a_server_does_not_start_with_a_zookeeper(self):
        said = cluster.refused(*server_command(cluster, 9, {"coordination.service": f"zookeeper://{cluster.subnet}.253:2181"}))
        self.assertIn("cannot keep the tablets' catalog in a ZooKeeper", said)

    def test_a_server_does_not_start_while_other_users_can_open_its_directory(self):
        me = cluster.output("id", "-un").strip()
        for command, opening, closing in (("-chmod", "750", "700"), ("-chmod", "701", "700"), ("-chown", "ann", me)):
            cluster.tusk("dfs", command, opening, "/tablets")
            try:
                said = cluster.refused(*server_command(cluster, 9, {}))
            finally:
                cluster.tusk("dfs", command, closing, "/tablets")
            self.assertIn("other users can open /tablets", said)
            self.assertIn(f"`tusk dfs {command} {closing} /tablets`", said)

    def test_tables_outlast_a_new_secret(self):
        name = anns_table().id
        cluster.stop()
        shutil.rmtree(cluster.directory / "security")
        for token in cluster.root.glob("*.token"):
            token.unlink()
        cluster.start()
        self.assertEqual(Table(Login("ann"), name).values(), "1 2")
        self.assertEqual(Table(Login(cluster.output("id", "-un").strip()), "old").values(), "kept")
        self.assertTrue(catalog_is_closed())
