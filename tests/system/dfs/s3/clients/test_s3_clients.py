"""AWS's SDKs and third-party tools with their default settings, over HTTP and, on a secured cluster, over HTTPS."""
import getpass
import itertools
import os
import subprocess
import threading
from pathlib import Path

import maven
import pytest
from apache_spark import spark_session
from local_cluster import LocalCluster
from s3_gateway import (
    authority_of,
    is_secured,
    list_keys,
    read_object,
    s3_client,
    variables_of,
)
from s3_tools import s3_tools

HERE = Path(__file__).parent
SIZES = (0, 1, 100_000_000)
JAVA_SDK = "2.59.7"
numbers = itertools.count()


@pytest.fixture(scope="module", params=["http", "https"])
def cluster(request):
    with LocalCluster("--s3", "--no-console", *["--secure"] * (request.param == "https"), "--set", "s3gateway.buckets=warehouse=/user/tusk/warehouse", nodes=1) as started:
        yield started


@pytest.fixture
def bucket(cluster):
    name = f"tools{next(numbers)}"
    s3_client(cluster, "ann").create_bucket(Bucket=name)
    yield name
    cluster.tusk("dfs", "-rm", "-r", "-f", "-skipTrash", f"/buckets/{name}")


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    folder = tmp_path_factory.mktemp("files")
    for size in SIZES:
        (folder / f"{size} é+:%").write_bytes(os.urandom(size))
    return sorted(folder.iterdir())


def java_trust(cluster):
    if not is_secured(cluster):
        return []
    store = cluster.scratch / "trust.jks"
    if not store.exists():
        cluster.expect("keytool", "-importcert", "-noprompt", "-file", authority_of(cluster), "-keystore", store, "-storepass", "made-up")
    return [f"-Djavax.net.ssl.trustStore={store}", "-Djavax.net.ssl.trustStorePassword=made-up"]


def sdk_program(language, cluster):
    """Each program takes a bucket and files. It makes a round trip with each, leaves them as LANGUAGE/NAME, and prints "refused" for AccessDenied."""
    if language == "java":
        libraries = maven.libraries("aws-sdk", *(f"software.amazon.awssdk:{name}:{JAVA_SDK}" for name in ("s3", "s3-transfer-manager")))
        return maven.java(maven.compiled(libraries, HERE / "S3RoundTrip.java"), *java_trust(cluster), "-Dsun.jnu.encoding=UTF-8", "S3RoundTrip")
    if language == "go":
        subprocess.run(["go", "build", "-buildvcs=false", "-o", cluster.scratch / "round_trip", "."], cwd=HERE / "go", check=True)
        return [cluster.scratch / "round_trip"]
    if language == "javascript":
        install = ["npm", "install", "--silent", "--no-fund", "--no-audit", "--prefix", ".",
                   *(f"@aws-sdk/{name}@3.1196.0" for name in ("client-s3", "lib-storage", "s3-request-presigner"))]
        modules = maven.cached("aws-sdk-js", " ".join(install), lambda directory: subprocess.check_call(install, cwd=directory)) / "node_modules"
        return ["env", f"NODE_PATH={modules}", "node", HERE / "round_trip.js"]
    return [s3_tools() / "python", HERE / "round_trip.py"]


@pytest.mark.parametrize("language", ["python", "java", "go", "javascript"])
def test_an_sdk_moves_files_and_a_second_user_is_refused(cluster, bucket, files, language):
    program, s3 = sdk_program(language, cluster), s3_client(cluster, "ann")
    assert cluster.output(*program, bucket, *files, env=variables_of(cluster, "ann"), timeout=600).strip() == "done"
    assert list_keys(s3, bucket) == [f"{language}/{file.name}" for file in files]
    assert all(read_object(s3, bucket, f"{language}/{file.name}") == file.read_bytes() for file in files)
    assert cluster.output(*program, bucket, files[0], env=variables_of(cluster, "bob")).strip() == "refused"


def copy_commands(tool, variables):
    """The commands that upload and that download, before their source and target, and the prefix of a bucket's name."""
    if tool == "awscli":
        return [s3_tools() / "aws", "s3", "cp"], [s3_tools() / "aws", "s3", "cp"], "s3://"
    if tool == "s3cmd":
        scheme, host = variables["AWS_ENDPOINT_URL"].split("://")
        s3cmd = [s3_tools() / "s3cmd", "-c", os.devnull, f"--host={host}", f"--host-bucket={host}", "--ssl" if scheme == "https" else "--no-ssl"]
        return [*s3cmd, "put"], [*s3cmd, "get"], "s3://"
    if tool == "rclone":
        # It takes the authority from SSL_CERT_FILE, and fails with AWS_CA_BUNDLE.
        rclone = ["env", "-u", "AWS_CA_BUNDLE", "rclone", "--config=", "--retries=1", "--s3-provider=Other", "--s3-env-auth", "--s3-upload-cutoff=20M",
                  f"--s3-endpoint={variables['AWS_ENDPOINT_URL']}", "copyto"]
        return rclone, rclone, ":s3:"
    s3fs = [s3_tools("s3fs") / "python", "-c", "import s3fs, sys; getattr(s3fs.S3FileSystem(), sys.argv[1])(*sys.argv[2:])"]
    return [*s3fs, "put_file"], [*s3fs, "get_file"], ""


@pytest.mark.parametrize("tool", ["awscli", "s3cmd", "rclone", "s3fs"])
def test_a_tool_moves_files(cluster, bucket, files, tool, tmp_path):
    variables = variables_of(cluster, "ann")
    upload, download, scheme = copy_commands(tool, variables)
    for file in files:
        cluster.expect(*upload, file, f"{scheme}{bucket}/{file.name}", env=variables)
        cluster.expect(*download, f"{scheme}{bucket}/{file.name}", tmp_path / file.name, env=variables)
        assert (tmp_path / file.name).read_bytes() == read_object(s3_client(cluster, "ann"), bucket, file.name) == file.read_bytes()


def run_python(cluster, user, script):
    return cluster.output(s3_tools() / "python", "-c", script, env=variables_of(cluster, user) | {"AWS_ALLOW_HTTP": "true"}, timeout=600).split()


def test_polars_and_pyarrow_read_each_others_parquet(cluster, bucket):
    trust = f"tls_ca_file_path='{authority_of(cluster)}'" if is_secured(cluster) else ""
    assert run_python(cluster, "ann", f"""
import os, polars, pyarrow.fs, pyarrow.parquet
s3 = pyarrow.fs.S3FileSystem(endpoint_override=os.environ["AWS_ENDPOINT_URL"], {trust})
polars.select(n=polars.int_range(3_000_000)).with_columns(day=polars.col("n") % 3, noise=polars.col("n").hash()).write_parquet("s3://{bucket}/one.parquet")
pyarrow.parquet.write_to_dataset(pyarrow.parquet.read_table("{bucket}/one.parquet", filesystem=s3), "{bucket}/parts", partition_cols=["day"], filesystem=s3)
print(*polars.scan_parquet("s3://{bucket}/parts/", hive_partitioning=True).select(polars.col("n", "day").sum()).collect().row(0))
s3.delete_dir("{bucket}/parts")""") == [str(sum(range(3_000_000))), "3000000"]
    assert list_keys(s3_client(cluster, "ann"), bucket) == ["one.parquet"]


def test_spark_reads_and_writes_through_s3a(cluster, bucket, tmp_path):
    variables = variables_of(cluster, "ann")
    libraries = maven.libraries("hadoop-aws", "org.apache.hadoop:hadoop-aws:3.4.1:",
                                *(f"software.amazon.awssdk:{name}:{JAVA_SDK}" for name in ("s3", "s3-transfer-manager", "apache-client", "netty-nio-client")))
    settings = {"spark.hadoop.fs.s3a.endpoint": variables["AWS_ENDPOINT_URL"], "spark.hadoop.fs.s3a.path.style.access": "true",
                "spark.hadoop.fs.s3a.aws.credentials.provider": "software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider",
                "spark.driver.defaultJavaOptions": " ".join(java_trust(cluster))}
    with spark_session(tmp_path, settings, variables | {"SPARK_DIST_CLASSPATH": libraries}) as spark:
        for rows in 1000, 100:
            spark(f"spark.range({rows}).selectExpr('id', 'id % 3 AS day').write.mode('overwrite').partitionBy('day').parquet('s3a://{bucket}/table')")
        assert spark(f"SELECT sum(id), count(DISTINCT day) FROM parquet.`s3a://{bucket}/table`") == [(4950, 3)]
    assert cluster.csv_rows(f"SELECT sum(id) FROM 'dfs:///buckets/{bucket}/table'") == ["4950"]


def test_deltalake_and_sql_append_to_one_table_and_lose_no_commit(cluster):
    cluster.csv_rows("CREATE TABLE shared (id bigint)")
    inserts = threading.Thread(target=lambda: [cluster.csv_rows(f"INSERT INTO shared VALUES ({number})") for number in range(0, 200, 2)])
    inserts.start()
    run_python(cluster, getpass.getuser(), """
import deltalake, pyarrow
for number in range(1, 200, 2):
    deltalake.write_deltalake("s3://warehouse/public/shared", pyarrow.table({"id": [number]}), mode="append")""")
    inserts.join()
    assert cluster.csv_rows("SELECT id FROM shared ORDER BY id") == [str(number) for number in range(200)]
    assert run_python(cluster, getpass.getuser(), "import deltalake; print(deltalake.DeltaTable('s3://warehouse/public/shared').to_pandas()['id'].nunique())") == ["200"]
