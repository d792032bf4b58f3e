"""One specimen of each kind of thing that a secured cluster stores, for tests that take them through an event.

Each kind can `store` its specimen, `look` at everything that users see of it, and `go_on` with it, which checks that it still works.
"""
import json
from getpass import getuser
from random import Random

from local_cluster import BIN, CommandFailed
from postgres_server import PASSWORD
from s3_gateway import refused, s3_client
from waiting import wait_until

ADMIN = getuser()
WAREHOUSE = "/user/tusk/warehouse"
KAFKA_PASSWORD = "hush-kafka"


def run_lines(cluster, *commands, user=None):
    """Returns the output of each `tusk` command, by the command. No word has a space."""
    return {command: cluster.tusk(*command.split(), user=user) for command in commands}


def query(cluster, user, *statements):
    """Returns the rows of each statement, by the user and the statement. They run in one session."""
    separated = [one for statement in statements for one in (statement, r"\echo ---")]
    results = cluster.sql(user, "SET search_path = shop", *separated).split("---")[:-1]
    return {f"{user}: {statement}": rows.strip() for statement, rows in zip(statements, results, strict=True)}


def expect_denied(cluster, user, statement):
    assert "ERROR:  42501" in cluster.psql(user, statement).stderr, f"{user} was not refused: {statement}"


def streamed(cluster, table):
    return sorted(json.loads(line)["id"] for line in cluster.tusk("dfs", "-cat", f"/out/{table}/rows/part-*").splitlines())


class Kind:
    """`steps` counts the calls of `go_on`, including the current one."""

    steps = 0

    def numbers(self):
        return list(range(1, self.steps + 1))


class Files(Kind):
    def store(self, cluster):
        cluster.tusk("dfs", "-mkdir", "-p", "/kept/ann/empty")
        cluster.tusk("dfs", "-D", "dfs.block_size=1m", "-put", "-", "/kept/ann/é file", stdin="x" * 1_100_000)
        for name in "small", "unread":
            cluster.tusk("dfs", "-put", "-", f"/kept/{name}", stdin=name)
        run_lines(cluster, "dfs -touchz /kept/log", "dfs -chown -R ann:staff /kept/ann", "dfs -chmod 1750 /kept/ann",
                  "dfs -setfacl -m user:bob:r-x,default:user:bob:r-- /kept/ann", "dfs -setfacl -m user:eve:--- /kept/small",
                  "dfs -setfattr -n user.colour -v red /kept/small", "dfs -setfattr -n trusted.bytes -v 0x00ff /kept/ann", "dfs -setrep 2 /kept/small",
                  "dfs -touch -m -t 20200102:030405 /kept/unread", "dfs -touch -a -t 20210102:030405 /kept/unread", "dfs -ln -s small /kept/link",
                  "dfs -ln -s kept/link /link", "dfsadmin -setUserQuota 4321 ann")
        self.set_policies(cluster)

    def set_policies(self, cluster):
        run_lines(cluster, "dfsadmin -setQuota 99 /kept", "dfsadmin -setSpaceQuota 9g /kept", "dfsadmin -allowSnapshot /kept/ann",
                  "storagepolicies -setStoragePolicy -path /kept/ann -policy ONE_SSD")

    def look(self, cluster):
        assert "ermission denied" in cluster.refused("dfs", "-cat", "/kept/small", user="eve")
        seen = run_lines(cluster, "dfs -stat -R %n,%F,%b,%o,%r,%u,%g,%a /kept", "dfs -stat %Y /kept /kept/ann /kept/ann/* /kept/unread", "dfs -stat %X /kept/unread", "dfs -getfacl -R /kept",
                         "dfs -getfattr -R -d -e hex /kept", "dfs -count -q /kept", "dfs -checksum /kept/ann/é*", "dfs -cat /kept/link /link /kept/log",
                         "storagepolicies -getStoragePolicy -path /kept/ann")
        return seen | run_lines(cluster, "lsSnapshottableDir", user="ann") | {"ann has her quota": "4321" in cluster.tusk("dfsadmin", "-userQuotas").split()}

    def go_on(self, cluster):
        cluster.tusk("dfs", "-appendToFile", "-", "/kept/log", stdin=f"{self.steps}\n")
        assert list(map(int, cluster.tusk("dfs", "-cat", "/kept/log").split())) == self.numbers()


class Objects(Kind):
    def store(self, cluster):
        s3 = s3_client(cluster, "ann")
        s3.create_bucket(Bucket="vault")
        s3.put_object(Bucket="vault", Key="folder/", Metadata={"mtime": "1"})
        s3.put_object(Bucket="vault", Key="empty", Metadata={"mtime": "2"})
        s3.put_object(Bucket="vault", Key="2024/10:00", Body=b"sealed", ChecksumAlgorithm="SHA256", ContentType="text/plain", CacheControl="no-cache",
                      Metadata={"wrapped-key": "0123"})
        s3.put_object(Bucket="vault", Key="changed", Body=b"first", Metadata={"wrapped-key": "4567"})
        cluster.tusk("dfs", "-appendToFile", "-", "/buckets/vault/changed", stdin=" second", user="ann")

    def look(self, cluster):
        s3, seen = s3_client(cluster, "ann"), {}
        with refused("AccessDenied"):
            s3_client(cluster, "eve").list_objects_v2(Bucket="vault")
        for listed in s3.list_objects_v2(Bucket="vault")["Contents"]:
            reply = s3.get_object(Bucket="vault", Key=listed["Key"], ChecksumMode="ENABLED")
            del reply["ResponseMetadata"]
            reply["Body"] = reply["Body"].read()
            seen[listed["Key"]] = reply | {"listed": listed}
        # The attributes of the old bytes must not come back, and the ETag of a file that another client has changed is not stored.
        assert seen["changed"]["Metadata"] == {}
        assert seen["changed"].pop("ETag") == seen["changed"]["listed"].pop("ETag")
        return seen

    def go_on(self, cluster):
        s3 = s3_client(cluster, "ann")
        s3.put_object(Bucket="vault", Key=f"implied/{self.steps}", Body=b"new", Metadata={"step": str(self.steps)}, IfNoneMatch="*")
        if self.steps > 1:
            s3.delete_object(Bucket="vault", Key=f"implied/{self.steps - 1}")


class Uploads(Kind):
    """One upload is always in progress. The next step completes it with the ETag that its part had at first."""

    def store(self, cluster):
        s3 = s3_client(cluster, "ann")
        s3.create_bucket(Bucket="films")
        self.begin(s3)

    def begin(self, s3):
        self.upload = {"Bucket": "films", "Key": str(self.steps)}
        self.upload["UploadId"] = s3.create_multipart_upload(**self.upload, ChecksumAlgorithm="CRC32", Metadata={"title": "long"})["UploadId"]
        part = s3.upload_part(**self.upload, PartNumber=3, Body=b"reel", ChecksumAlgorithm="CRC32")
        self.part = {"PartNumber": 3, "ETag": part["ETag"], "ChecksumCRC32": part["ChecksumCRC32"]}

    def look(self, cluster):
        s3 = s3_client(cluster, "ann")
        return {"uploads": s3.list_multipart_uploads(Bucket="films").get("Uploads"), "parts": s3.list_parts(**self.upload).get("Parts"),
                "completed": s3.list_objects_v2(Bucket="films")["Contents"]}

    def go_on(self, cluster):
        s3 = s3_client(cluster, "ann")
        s3.complete_multipart_upload(**self.upload, MultipartUpload={"Parts": [self.part]})
        reply = s3.get_object(Bucket="films", Key=self.upload["Key"])
        assert (reply["Body"].read(), reply["Metadata"]) == (b"reel", {"title": "long"})
        self.begin(s3)


class EncodedFiles(Kind):
    """They need six nodes. Each step adds one stripe."""

    def store(self, cluster):
        cluster.tusk("dfs", "-mkdir", "/archive")
        self.set_policies(cluster)

    def set_policies(self, cluster):
        cluster.tusk("ec", "set", "/archive", "RS-3-2")

    def await_stripes(self, cluster):
        expected = {"stripes": self.steps, "unencoded_bytes": 0, "degraded": 0, "failures_survived": 2}

        def check():
            status = json.loads(cluster.tusk("ec", "status", "/archive", "--json"))
            assert expected.items() <= status.items(), status
            return status

        return wait_until(check, "the stripes", interval=0.3, retry_on=(AssertionError,))

    def look(self, cluster):
        return {"status": self.await_stripes(cluster)} | run_lines(cluster, "dfs -stat %n,%b,%r,%Y /archive/*", "dfs -checksum /archive/*", "dfs -cat /archive/*")

    def go_on(self, cluster):
        # Shorter blocks are packed, and stay replicated.
        cluster.tusk("dfs", "-D", "dfs.block_size=128k", "-put", "-", f"/archive/{self.steps}", stdin=Random(self.steps).randbytes(3 << 16).hex())
        self.await_stripes(cluster)


class Tables(Kind):
    def store(self, cluster):
        cluster.sql("ann", "CREATE SCHEMA shop", "SET search_path = shop", "CREATE TYPE mood AS ENUM ('sad', 'glad')",
                    "CREATE TABLE orders (id serial PRIMARY KEY, step int NOT NULL CHECK (step >= 0), mood mood DEFAULT 'glad', price numeric(6, 2) DEFAULT 1.5)",
                    "COMMENT ON TABLE orders IS 'all orders'", "INSERT INTO orders (step) VALUES (0)", "DELETE FROM orders",
                    "CREATE TABLE events (id bigint, note text, day date)", "CREATE TABLE dropped AS SELECT 7 AS n", "DROP TABLE dropped")

    def look(self, cluster):
        return query(cluster, "ann", "TABLE orders ORDER BY id", 'TABLE "orders@1"', "TABLE events ORDER BY id", "TABLE orders_id_seq", r"\d+ orders", r"\dT+",
                     "SELECT obj_description('orders'::regclass)",
                     "SELECT version, committed_at, usename, statement FROM pg_table_versions WHERE relid = 'orders'::regclass AND operation <> 'OPTIMIZE' ORDER BY 1")

    def go_on(self, cluster):
        cluster.sql("ann", f"INSERT INTO shop.orders (step) VALUES ({self.steps})", "UNDROP TABLE shop.dropped")
        cluster.tusk("ingest", "load", "shop.events", "-", stdin=json.dumps({"id": self.steps}), user="ann")
        assert cluster.sql("ann", "TABLE shop.dropped", "DROP TABLE shop.dropped") == "7"
        for column in "step FROM shop.orders", "id FROM shop.events":
            assert list(map(int, cluster.sql("ann", f"SELECT {column} ORDER BY id").split())) == self.numbers()


class Views(Kind):
    def store(self, cluster):
        cluster.sql("ann", "SET search_path = shop", "CREATE FUNCTION twice(n bigint) RETURNS bigint LANGUAGE sql AS 'SELECT 2 * n'",
                    "CREATE VIEW doubled AS SELECT twice(sum(step)) FROM orders", "CREATE MATERIALIZED VIEW counted AS SELECT count(*) FROM orders",
                    "CREATE MATERIALIZED VIEW total WITH (refresh = 'continuous') AS SELECT count(*), sum(id) FROM events")

    def look(self, cluster):
        return query(cluster, "ann", "TABLE doubled", "TABLE counted", "TABLE total", "SELECT pg_get_viewdef('doubled'::regclass)",
                     "SELECT matviewname, definition FROM pg_matviews WHERE schemaname = 'shop' ORDER BY 1")

    def go_on(self, cluster):
        rows = cluster.sql("ann", "SET search_path = shop", "REFRESH MATERIALIZED VIEW counted", "WAIT FOR VIEW total", "SELECT * FROM doubled, counted, total")
        assert rows == f"{2 * sum(self.numbers())}|{self.steps}|{self.steps}|{sum(self.numbers())}"


class Models(Kind):
    def store(self, cluster):
        cluster.sql("ann", "CREATE MODEL shop.line OPTIONS (model_type = 'linear_reg', input_label_cols = ['y']) AS "
                           "SELECT x, 2 * x AS y FROM generate_series(1, 9) AS x")

    def look(self, cluster):
        return query(cluster, "ann", *(f"SELECT * FROM ML.{function}(MODEL line)" for function in ("WEIGHTS", "FEATURE_INFO", "TRAINING_INFO")))

    def go_on(self, cluster):
        assert cluster.sql("ann", f"SELECT round(predicted_y) FROM ML.PREDICT(MODEL shop.line, (SELECT {self.steps} AS x))") == str(2 * self.steps)


class Privileges(Kind):
    """Bob has grants, and Cy gets Ann's new tables in the schema. Dan gets them in all schemas, and Eve gets nothing."""

    def store(self, cluster):
        cluster.sql("ann", "SET search_path = shop", "GRANT SELECT, INSERT ON events TO bob", "GRANT SELECT (step) ON orders TO bob",
                    "GRANT SELECT ON doubled, line TO bob", "ALTER DEFAULT PRIVILEGES IN SCHEMA shop GRANT SELECT, INSERT ON TABLES TO cy",
                    "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO dan")

    def look(self, cluster):
        for user, statement in (("bob", "DELETE FROM shop.events"), ("bob", "SELECT price FROM shop.orders"), ("cy", "TABLE shop.events"),
                                ("eve", "TABLE shop.doubled")):
            expect_denied(cluster, user, statement)
        assert "ermission denied" in cluster.refused("dfs", "-ls", f"{WAREHOUSE}/shop/orders", user="eve")
        return query(cluster, "ann", r"\dp", r"\ddp", r"\dn+ shop") | query(cluster, "bob", "SELECT sum(step) FROM orders", "TABLE doubled")

    def go_on(self, cluster):
        table = f"shop.new_{self.steps}"
        cluster.sql("ann", f"CREATE TABLE {table} (n int)")
        cluster.sql("cy", f"INSERT INTO {table} VALUES (1)")
        assert cluster.sql("dan", f"TABLE {table}") == "1"
        expect_denied(cluster, "dan", f"INSERT INTO {table} VALUES (2)")
        expect_denied(cluster, "eve", f"TABLE {table}")


class Passwords(Kind):
    """`source` is a PostgreSQL server that asks for the password. Nothing connects to the address of the Kafka table."""

    def __init__(self, source):
        self.source = source

    def store(self, cluster):
        self.source.query("CREATE TABLE far (n int); GRANT ALL ON far TO writer")
        cluster.sql(ADMIN, "CREATE EXTENSION postgres_fdw",
                    f"CREATE SERVER source FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '{self.source.host}', dbname 'postgres')",
                    "GRANT USAGE ON FOREIGN SERVER source TO ann")
        cluster.sql("ann", f"CREATE USER MAPPING FOR ann SERVER source OPTIONS (user 'writer', password '{PASSWORD}')",
                    "CREATE FOREIGN TABLE far (n int) SERVER source", "CREATE VIEW shop.near AS TABLE far",
                    f"""CREATE TABLE shop.clicks (url text) WITH (format = 'json', location = 'kafka://{self.source.host}:9092/clicks',
                        "kafka.sasl.username" = 'ann', "kafka.sasl.password" = '{KAFKA_PASSWORD}')""", "GRANT SELECT ON shop.near, shop.clicks TO bob")

    def look(self, cluster):
        statements = ("SELECT usename, umoptions FROM pg_user_mappings", "SELECT ftoptions FROM pg_foreign_table WHERE ftrelid = 'clicks'::regclass",
                      "TABLE near ORDER BY n")
        owners, others = query(cluster, "ann", *statements), query(cluster, "bob", *statements)
        paths = [entry["path"] for entry in json.loads(cluster.tusk("dfs", "-ls", "-R", "--json", WAREHOUSE)) if entry["type"] == "file"]
        readable = cluster.run("tusk", "dfs", "-cat", *paths, user="bob").stdout
        assert "kafka.sasl.username" in readable
        for password in PASSWORD, KAFKA_PASSWORD:
            assert password in str(owners)
            assert password not in str(others) + readable
        return owners | others

    def go_on(self, cluster):
        cluster.sql("ann", f"INSERT INTO far VALUES ({self.steps})")
        assert list(map(int, cluster.sql("bob", "TABLE shop.near ORDER BY n").split())) == self.numbers()


class SortedTables(Kind):
    def store(self, cluster):
        run_lines(cluster, "tablets create cells f counts --versions 2 --split m", "tablets grant cells ann read", "tablets put cells a f:v old --timestamp 1000",
                  r"tablets put cells a f:v \x00new --timestamp 2000", "tablets put cells gone f:v x", "tablets major_compact cells", "tablets deleteall cells gone",
                  "tablets create dropped f", "tablets put dropped a f:v kept", "tablets drop dropped")

    def look(self, cluster):
        assert "permission" in cluster.refused("tablets", "scan", "cells", user="eve").lower()
        return (run_lines(cluster, "tablets list", "tablets describe cells", "tablets user_permission cells")
                | run_lines(cluster, "tablets scan cells --versions 9", user="ann"))

    def go_on(self, cluster):
        # The row is then in a file of its own tablet, and the counter only in a log.
        run_lines(cluster, f"tablets put cells b{self.steps} f:v x", "tablets compact cells", "tablets undrop dropped")
        assert cluster.tusk("tablets", "incr", "cells", "z", "counts:steps", "1") == f"{self.steps}\n"
        assert "kept" in cluster.tusk("tablets", "scan", "dropped")
        cluster.tusk("tablets", "drop", "dropped")


class Streams(Kind):
    """The stream follows the table `events`. It counts by id, so a row that it read twice would also show in its state."""

    def store(self, cluster):
        cluster.expect(BIN / "follow_rows", "shop.events", "/out/events", "--name", "events")

    def look(self, cluster):
        return {"rows": streamed(cluster, "events"), "counts": sorted(cluster.tusk("dfs", "-cat", "/out/events/counts/part-*").splitlines()),
                "streams": [(stream["stream"], stream["folder"]) for stream in json.loads(cluster.tusk("stream", "list", "--json"))]}

    def go_on(self, cluster):
        def has_arrived():
            status = cluster.tusk("stream", "status", "events")
            assert "FAILED" not in status, status
            seen = self.look(cluster)
            return self.steps in seen["rows"] and f"{self.steps}\t1" in seen["counts"]

        wait_until(has_arrived, "the stream's new row", interval=0.3, retry_on=(CommandFailed,))
        seen = self.look(cluster)
        assert seen["rows"] == self.numbers()
        assert seen["counts"] == sorted(f"{number}\t1" for number in self.numbers())


class Flows(Kind):
    """All runs are made at first, and each step gives one its data."""

    def store(self, cluster):
        cluster.sql("ann", "CREATE TABLE days (day date)")
        (cluster.scratch / "daily.toml").write_text('schedule = "0 0 * * *"\nstart = 2024-01-01\nend = 2024-01-12\nwait = ["/days/${day}"]\n'
                                                    '[step.note]\nsql = "INSERT INTO days VALUES (${day})"\n')
        cluster.tusk("flow", "add", "daily.toml", user="ann")

    def look(self, cluster):
        return run_lines(cluster, "flow list --json", "flow status daily --json", "flow status daily 2024-01-01 --json", "flow logs daily 2024-01-01", user="ann")

    def go_on(self, cluster):
        day = f"2024-01-{self.steps:02}"
        cluster.tusk("dfs", "-mkdir", "-p", f"/days/{day}")
        cluster.tusk("flow", "wait", "daily", day, user="ann")
        assert list(map(int, cluster.sql("ann", "SELECT extract(day FROM day) FROM days ORDER BY 1").split())) == self.numbers()


class Znodes(Kind):
    def store(self, cluster):
        run_lines(cluster, "coord create /queue first", "coord set /queue second")

    def look(self, cluster):
        return run_lines(cluster, "coord get /queue", "coord stat /queue", "coord ls /queue", "coord stat /queue/n0000000000")

    def go_on(self, cluster):
        assert cluster.tusk("coord", "create", "/queue/n", "--sequential") == f"/queue/n{self.steps - 1:010}\n"
