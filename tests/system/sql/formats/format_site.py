"""A cluster with a SQL connection, and ways to bring files in and out."""
import io

import fastavro
import psycopg
import pyarrow.orc
import pyarrow.parquet


def record(fields, name="Row"):
    """A field is a type, or a dictionary with "type" and more."""
    return {"type": "record", "name": name,
            "fields": [{"name": key, **(value if isinstance(value, dict) and value.keys() & {"default", "aliases"} else {"type": value})}
                       for key, value in fields.items()]}


def avro_bytes(schema, rows, **options):
    out = io.BytesIO()
    fastavro.writer(out, schema, rows, **options)
    return out.getvalue()


def orc_bytes(table, **options):
    out = io.BytesIO()
    pyarrow.orc.write_table(table, out, **options)
    return out.getvalue()


def parquet_bytes(table, **options):
    out = io.BytesIO()
    pyarrow.parquet.write_table(table, out, **options)
    return out.getvalue()


def equal(actual, expected):
    assert actual == expected, f"\n  got      {str(actual)[:1500]}\n  expected {str(expected)[:1500]}"


class Site:
    def __init__(self, cluster, user):
        self.cluster = cluster
        host, port = cluster.sql_address()
        self.connection = psycopg.connect(host=host, port=port, user=user, dbname="tusk", autocommit=True, prepare_threshold=None)
        # No value may depend on the zone, unless a test says so.
        self.sql("SET TimeZone = 'Asia/Kolkata'")

    def put(self, path, content):
        (self.cluster.scratch / "upload").write_bytes(content)
        self.cluster.tusk("dfs", "-mkdir", "-p", path.rsplit("/", 1)[0] or "/")
        self.cluster.tusk("dfs", "-put", "-f", "upload", path)
        return f"'dfs://{path}'"

    def get(self, path):
        self.cluster.tusk("dfs", "-get", "-f", path, "download")
        return (self.cluster.scratch / "download").read_bytes()

    def sql(self, statement):
        cursor = self.connection.execute(statement)
        return cursor.fetchall() if cursor.description else None

    def rows(self, query):
        """The rows as dictionaries. They pass through Parquet, so that nested values keep their structure."""
        self.sql(f"COPY ({query}) TO 'dfs:///rows.parquet'")
        return pyarrow.parquet.read_table(io.BytesIO(self.get("/rows.parquet")), use_threads=False).to_pylist()

    def in_batch_mode(self, statement):
        self.sql("SET tusk.mode = batch")
        try:
            return self.sql(statement)
        finally:
            self.sql("RESET tusk.mode")

    def plan(self, query, is_batch=False):
        return "\n".join(row[0] for row in (self.in_batch_mode if is_batch else self.sql)("EXPLAIN " + query))

    def fails(self, statement, *words):
        try:
            rows = self.sql(statement)
        except psycopg.Error as error:
            assert all(word in str(error) for word in words), f"{statement}: {error}"
        else:
            raise AssertionError(f"{statement} gave {str(rows)[:300]}")

    def has_orc(self):
        try:
            self.sql("SELECT * FROM " + self.put("/probe.orc", orc_bytes(pyarrow.table({"a": [1]}))))
        except psycopg.errors.FeatureNotSupported as error:
            assert "built without the Apache ORC library" in str(error), error
            return False
        return True
