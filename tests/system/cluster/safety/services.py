"""Every service behind one interface, for the contract and the soak test. Each belongs to a user with its name, and adds up the numbers 1, 2, 3 ..."""
from __future__ import annotations

import contextlib
import hmac
import json
import time
from collections.abc import Iterator
from typing import Any

import botocore.exceptions
from coordinator_group import CLIENT_PORT, addresses
from local_cluster import ROOT, CommandFailed, LocalCluster, set_flags
from postgres_server import PostgresServer
from s3_gateway import s3_client
from secured_jobs import add_user
from waiting import wait_until

# Hosts in the cluster's subnet.
SOURCE, NOWHERE = 200, 201
# Services that overwrite keep this many numbers.
SLOTS = 10
RETENTION = "delta.deletedFileRetentionDuration = 'interval 120 seconds', delta.logRetentionDuration = 'interval 120 seconds'"
SETTINGS = {"mapreduce.map_slots": "3", "tablets.collect_interval": "5s"}


class Service:
    """`write` may be repeated after a failure. A service with an `alert` works in the background, so its writer is not told of failures."""

    overwrites, alert = False, ""

    def __init__(self, cluster: LocalCluster, stack: contextlib.ExitStack) -> None:
        self.cluster, self.stack, self.name, self.written = cluster, stack, type(self).__name__.lower(), 0
        add_user(cluster, self.name)
        self.create()

    def create(self) -> None:
        raise NotImplementedError

    def write(self, number: int) -> None:
        raise NotImplementedError

    def total(self) -> int:
        return int(self.sql(f"SELECT coalesce(sum(id), 0) FROM {self.name}"))

    def status(self) -> str:
        raise NotImplementedError

    def remove(self) -> None:
        self.sql(f"DROP TABLE {self.name} CASCADE", "PURGE DROPPED")

    def exceed_quota(self) -> None:
        self.cluster.tusk("dfsadmin", "-setUserSpaceQuota", "1", self.name)

    def space(self) -> int:
        return int(next(user["space"] for user in json.loads(self.cluster.tusk("dfsadmin", "-userQuotas", "--json"))["users"] if user["user"] == self.name))

    def tusk(self, *words: str, **options: Any) -> str:
        return self.cluster.tusk(*words, user=self.name, **options)

    def servers(self, port: int) -> str:
        return f"{self.cluster.subnet}.{NOWHERE}:{port},{self.cluster.subnet}.254:{port}"

    def sql(self, *statements: str) -> str:
        commands = [word for statement in statements for word in ("-c", statement)]
        return self.tusk("sql", "-qAt", "-v", "ON_ERROR_STOP=1", *commands, env={"TUSK_SQL_ADDRESS": self.servers(5432)})

    def create_total(self, table: str) -> None:
        self.sql(f"CREATE MATERIALIZED VIEW {self.name} WITH (refresh = 'continuous', {RETENTION}) AS SELECT sum(id) AS id FROM {table}")

    def renew_token(self, seconds: int) -> None:
        """The command issues tokens for whole days, so this follows docs/developing/formats/tokens.md."""
        secret = bytes.fromhex((self.cluster.directory / "security/secret").read_text())
        name = f"tusk:user:{int(time.time()) + seconds}:{self.name}"
        new = self.cluster.root / f"{self.name}.new"
        new.touch(0o600)
        new.write_text(f"{name}:{hmac.digest(secret, f'tusk wire key 1 {name}'.encode(), 'sha256').hex()}\n")
        new.replace(self.cluster.token_file(self.name))

    def advance(self) -> None:
        self.write(self.written + 1)
        self.written += 1

    def await_total(self) -> None:
        def agrees() -> bool:
            if (total := self.total()) != expected:
                raise CommandFailed(f"it is {total}")
            return True

        numbers = range(1, self.written + 1)
        expected = sum(numbers[-SLOTS:] if self.overwrites else numbers)
        wait_until(agrees, f"the total {expected} of {self.name}", interval=1, retry_on=(CommandFailed,))


def insert_once(table: str, number: object) -> str:
    return f"INSERT INTO {table} (id) SELECT {number} WHERE NOT EXISTS (SELECT FROM {table} WHERE id = {number})"


class Files(Service):
    overwrites = True

    def create(self) -> None:
        self.tusk("dfs", "-mkdir", "data")

    def write(self, number: int) -> None:
        self.tusk("dfs", "-put", "-f", "-", f"data/{number % SLOTS}", stdin=f"{number}\n")

    def total(self) -> int:
        return sum(map(int, self.tusk("dfs", "-cat", "data/?").split()))

    def remove(self) -> None:
        self.tusk("dfs", "-rm", "-r", "-skipTrash", "data")


class Jobs(Files):
    def write(self, number: int) -> None:
        self.cluster.tusk("dfs", "-put", "-f", "-", "/number", stdin=f"{number}\n")
        self.tusk("distcp", "-overwrite", "/number", f"/user/jobs/data/{number % SLOTS}")


class Objects(Files):
    """Its keys follow from the user's present token."""

    def s3(self, call: str, **arguments: Any) -> Any:
        try:
            return getattr(s3_client(self.cluster, self.name), call)(Bucket="objects", **arguments)
        except (botocore.exceptions.BotoCoreError, botocore.exceptions.ClientError) as error:
            raise CommandFailed(str(error)) from error

    def create(self) -> None:
        self.s3("create_bucket")

    def write(self, number: int) -> None:
        self.s3("put_object", Key=f"data/{number % SLOTS}", Body=str(number))

    def keys(self) -> list[str]:
        return [entry["Key"] for entry in self.s3("list_objects_v2").get("Contents", [])]

    def total(self) -> int:
        return sum(int(self.s3("get_object", Key=key)["Body"].read()) for key in self.keys())

    def remove(self) -> None:
        self.s3("delete_objects", Delete={"Objects": [{"Key": key} for key in self.keys()]})


class Znodes(Service):
    """As in ZooKeeper, the quota is that of the user's subtree."""

    overwrites = True

    def coord(self, *words: str) -> str:
        servers = [f"{self.cluster.subnet}.{NOWHERE}:{CLIENT_PORT}", *addresses(self.cluster.subnet, CLIENT_PORT)]
        return self.tusk("coord", "--server", ",".join(servers), *words)

    def create(self) -> None:
        self.coord("create", "/znodes")
        for slot in range(SLOTS):
            self.coord("create", f"/znodes/{slot}", "0")

    def write(self, number: int) -> None:
        self.coord("set", f"/znodes/{number % SLOTS}", str(number))

    def total(self) -> int:
        return sum(int(self.coord("get", f"/znodes/{slot}")) for slot in range(SLOTS))

    def exceed_quota(self) -> None:
        for node in ("",), ("/zookeeper_stats",), ("/zookeeper_limits", "byteHardLimit=1"):
            self.cluster.tusk("coord", "create", "/zookeeper/quota/znodes" + node[0], *node[1:])

    def space(self) -> int:
        return int(self.coord("get", "/zookeeper/quota/znodes/zookeeper_stats").split("bytes=")[1])

    def remove(self) -> None:
        self.coord("delete", "-r", "/znodes")


class Cells(Service):
    overwrites = True

    def create(self) -> None:
        self.tusk("tablets", "create", "cells", "f", "--versions", "1", "--split", "3", "--split", "6")

    def write(self, number: int) -> None:
        self.tusk("tablets", "put", "cells", str(number % SLOTS), "f:v", str(number))

    def total(self) -> int:
        return sum(int(line.split()[-1]) for line in self.tusk("tablets", "scan", "cells").splitlines())

    def exceed_quota(self) -> None:
        """The compaction moves the cells from memory into files, where they take space."""
        self.tusk("tablets", "major_compact", "cells")
        super().exceed_quota()

    def space(self) -> int:
        """The files of sorted tables belong to their servers."""
        return int(self.cluster.tusk("dfs", "-du", "-s", self.cluster.setting("tablets.directory") + "/tables").split()[0])

    def remove(self) -> None:
        self.tusk("tablets", "drop", "cells")
        self.tusk("tablets", "purge", "cells")


class Statements(Service):
    overwrites = True

    def create(self) -> None:
        self.sql(f"CREATE TABLE statements WITH ({RETENTION}) AS SELECT slot, 0 AS id FROM generate_series(0, {SLOTS}) AS slot")

    def write(self, number: int) -> None:
        self.sql(f"UPDATE statements SET id = {number} WHERE slot = {number % SLOTS}", "CREATE TABLE IF NOT EXISTS scratch AS SELECT 1", "DROP TABLE scratch")


class Collector(Service):
    """A log file, the collector, the ingest server, a table and a view."""

    alert = "IngestMovesFail"

    def create(self) -> None:
        self.sql(f"CREATE TABLE collected (id bigint) WITH ({RETENTION})")
        self.create_total("collected")
        (self.cluster.scratch / "collect.toml").write_text('spool = "spool"\n[flows.app]\nfiles = "app.log"\nformat = "json"\ntable = "collected"\n')
        flags = set_flags({"security.token_file": str(self.cluster.token_file(self.name)), "ingest.address": self.servers(9060)})
        self.process = self.stack.enter_context(self.cluster.spawn("tusk", *flags, "collect", "collect.toml", log=self.cluster.directory / "logs/collector.log"))
        self.stack.callback(self.process.terminate)

    def write(self, number: int) -> None:
        with (self.cluster.scratch / "app.log").open("a") as log:
            print(json.dumps({"id": number}), file=log)

    def status(self) -> str:
        return self.cluster.tusk("logs", "ingest", "--level", "warning") + self.cluster.log("collector")

    def remove(self) -> None:
        self.sql("DROP TABLE collected CASCADE", "PURGE DROPPED")


class Follower(Service):
    """Follows a table of the superuser."""

    def create(self) -> None:
        self.cluster.csv_rows(f"CREATE TABLE for_{self.name} (id bigint, note text, day date) WITH ({RETENTION}); GRANT SELECT ON for_{self.name} TO {self.name}")

    def write(self, number: int) -> None:
        self.cluster.csv_rows(insert_once(f"for_{self.name}", number))


class Totals(Follower):
    alert = "ContinuousViewFails"

    def create(self) -> None:
        super().create()
        self.create_total("for_totals")

    def status(self) -> str:
        return self.sql("SELECT v FROM pg_continuous_views AS v WHERE v::text LIKE '%totals%'")

    def remove(self) -> None:
        self.sql("DROP MATERIALIZED VIEW totals", "PURGE DROPPED")


class Streamer(Follower):
    alert = "Stream"

    def create(self) -> None:
        super().create()
        self.cluster.expect(ROOT / "build/release/bin/follow_rows", "for_streamer", "/user/streamer/out", "--name", "streamer", user=self.name)

    def total(self) -> int:
        return sum(json.loads(line)["id"] for line in self.tusk("dfs", "-cat", "out/rows/part-*").splitlines())

    def exceed_quota(self) -> None:
        """Its open blocks are paid for already, so it is made to need new ones."""
        super().exceed_quota()
        for node in range(self.cluster.nodes):
            self.cluster.restart(f"node{node + 1}/tasktracker")

    def status(self) -> str:
        return self.cluster.run("tusk", "stream", "status", "streamer", user=self.name).stdout

    def remove(self) -> None:
        self.cluster.run("tusk", "stream", "cancel", "streamer", user=self.name)
        self.tusk("dfs", "-rm", "-r", "-skipTrash", "/user/streamer/*")


class Subscriber(Service):
    """PostgreSQL, a subscription, a table and a view. Only a superuser can own a subscription."""

    alert = "Subscription"

    def create(self) -> None:
        self.source = self.stack.enter_context(PostgresServer(f"{self.cluster.subnet}.{SOURCE}"))
        self.source.query("CREATE TABLE copied (id int PRIMARY KEY); GRANT SELECT ON copied TO writer; CREATE PUBLICATION numbers FOR TABLE copied")
        self.cluster.csv_rows(f"CREATE SUBSCRIPTION subscriber CONNECTION '{self.source.connection}' PUBLICATION numbers")
        self.source.query(insert_once("copied", 0))
        wait_until(lambda: self.cluster.csv_rows("TABLE copied"), "the copy", interval=1, retry_on=(CommandFailed,))
        self.cluster.csv_rows(f"ALTER TABLE copied SET ({RETENTION}); GRANT SELECT ON copied TO subscriber")
        self.create_total("copied")

    def write(self, number: int) -> None:
        self.source.query(insert_once("copied", number))

    def status(self) -> str:
        return str(self.cluster.csv_rows("TABLE pg_stat_subscription"))

    def exceed_quota(self) -> None:
        super().exceed_quota()
        self.cluster.tusk("dfsadmin", "-setSpaceQuota", "1", "/user/tusk/warehouse/public/copied")

    def remove(self) -> None:
        for statement in "DROP SUBSCRIPTION subscriber", "DROP TABLE copied CASCADE", "PURGE DROPPED":
            self.cluster.csv_rows(statement)


class Flows(Service):
    alert = "FlowRun"

    def create(self) -> None:
        self.sql(f"CREATE TABLE flows (id int) WITH ({RETENTION})")
        (self.cluster.scratch / "flows.toml").write_text("history = 10\n[step.note]\nsql = \"INSERT INTO flows SELECT ${day}::date - date '1970-01-01'\"\n")
        self.tusk("flow", "add", "flows.toml")

    def write(self, number: int) -> None:
        day = time.strftime("%F", time.gmtime(number * 86400))
        if day not in self.tusk("flow", "status", "flows"):
            self.tusk("flow", "run", "flows", day, "--detach")

    def status(self) -> str:
        return self.cluster.run("tusk", "flow", "why", "flows", user=self.name).stdout

    def remove(self) -> None:
        self.tusk("flow", "remove", "flows")
        super().remove()


@contextlib.contextmanager
def all_services(*flags: str, nodes: int, subnet: str) -> Iterator[tuple[LocalCluster, list[Service]]]:
    flags += ("--secure", "--ingest", "--tablets", "--flows", "--s3", *set_flags(SETTINGS | {"sql.allowed_databases": f"{subnet}.{SOURCE}"}))
    with LocalCluster(*flags, nodes=nodes, masters=3, subnet=subnet) as cluster, contextlib.ExitStack() as stack:
        yield cluster, [kind(cluster, stack) for kind in (Files, Jobs, Objects, Znodes, Cells, Statements, Collector, Totals, Streamer, Subscriber, Flows)]
