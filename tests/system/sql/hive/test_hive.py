"""What a recorded answer cannot show: the clients, local files, plain sessions, and that a failed statement loses nothing."""
import subprocess
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import psycopg
import pytest
from local_cluster import LocalCluster
from sql_servers import USER

pytestmark = pytest.mark.cluster(nodes=1)

# The function fails for the last of the rows in `numbers`.
FAILING = "regexp_extract('a', '(a)', if(n = 3, 9, 1))"


@dataclass
class Hive:
    """A database of its own, a directory in the DFS that scripts call ${dir}, and a local directory."""

    cluster: LocalCluster
    name: str
    local: Path

    def start(self, script: str, *flags: str, user: str = USER) -> subprocess.CompletedProcess[str]:
        variables = ["-d", f"dir=/{self.name}", "-d", f"local={self.local}"]
        return self.cluster.run("tusk", "hive", "-S", "-n", user, "--database", self.name, *variables, *flags, "-e", script)

    def __call__(self, script: str, *flags: str) -> list[str]:
        result = self.start(script, *flags)
        assert result.returncode == 0, result.stderr
        return result.stdout.replace("\t", " ").splitlines()

    def refuses(self, script: str, words: str, user: str = USER) -> None:
        result = self.start(script, user=user)
        assert result.returncode == 2 and words in result.stderr, (result.returncode, result.stderr)

    def put(self, path: str, text: str) -> None:
        self.cluster.tusk("dfs", "-mkdir", "-p", f"/{self.name}/{path}".rpartition("/")[0])
        self.cluster.tusk("dfs", "-put", "-", f"/{self.name}/{path}", stdin=text)

    def cat(self, pattern: str) -> str:
        return self.cluster.tusk("dfs", "-cat", f"/{self.name}/{pattern}")

    def paths(self) -> list[str]:
        return [path.removeprefix(f"/{self.name}/") for path in self.cluster.tusk("dfs", "-ls", "-R", "-C", f"/{self.name}").split()]

    def connect(self, options: str = "") -> psycopg.Connection[tuple[object, ...]]:
        host, port = self.cluster.sql_address()
        return psycopg.connect(host=host, port=port, user=USER, dbname="tusk", autocommit=True, options=f"-c search_path={self.name} {options}")


def error_of(connection: psycopg.Connection[tuple[object, ...]], statement: str) -> psycopg.Error:
    try:
        connection.execute(statement)
    except psycopg.Error as error:
        return error
    raise AssertionError(f"accepted: {statement}")


@pytest.fixture
def hive(cluster: LocalCluster, request: pytest.FixtureRequest, tmp_path: Path) -> Hive:
    name = request.node.name.removeprefix("test_")
    cluster.tusk("hive", "-S", "-e", f"CREATE DATABASE {name}; CREATE VIEW {name}.numbers AS SELECT explode(array(1, 2, 3)) n")
    return Hive(cluster, name, tmp_path)


def test_null_in_a_struct_is_the_smallest_value(hive: Hive) -> None:
    assert hive("SELECT max(struct(nullif(n, 3), n)).col2, min(struct(nullif(n, 3), n)).col2 FROM numbers") == ["2 3"]


def test_samples_take_buckets_rows_or_a_share(hive: Hive) -> None:
    hive("CREATE TABLE t (n int) CLUSTERED BY (n) INTO 2 BUCKETS; INSERT INTO t SELECT n FROM numbers")
    samples = ("BUCKET 2 OUT OF 2", "BUCKET 1 OUT OF 3 ON s.n", "BUCKET 1 OUT OF 1 ON rand()", "100 PERCENT", "0.0 PERCENT")
    assert hive(";".join(f"SELECT sum(s.n) FROM t TABLESAMPLE ({sample}) s" for sample in samples)) == ["4", "3", "6", "6", "NULL"]
    assert hive("SELECT count(*) FROM t TABLESAMPLE (2 ROWS) JOIN numbers ON t.n = numbers.n") == ["2"]
    hive.refuses("SELECT * FROM numbers TABLESAMPLE (BUCKET 1 OUT OF 2)", "needs ON")


def test_random_values_are_never_drawn_twice(hive: Hive) -> None:
    hive("CREATE TABLE train (n int); CREATE TABLE test (n int)")
    split = "INSERT INTO train SELECT n WHERE r < 0.5 INSERT INTO test SELECT n WHERE r >= 0.5"
    hive.refuses(f"FROM (SELECT n, rand() r FROM numbers) x {split}", "several INSERT clauses")
    hive.refuses(f"FROM (SELECT n, 0 r FROM numbers TABLESAMPLE (50 PERCENT)) x {split}", "several INSERT clauses")
    hive(f"CREATE TEMPORARY TABLE drawn AS SELECT n, rand() r FROM numbers; FROM drawn {split}")
    assert hive("SELECT n FROM train UNION ALL SELECT n FROM test ORDER BY n") == ["1", "2", "3"]
    hive.refuses("SELECT CASE cast(rand() * 2 AS int) WHEN 0 THEN 'a' WHEN 1 THEN 'b' END", "random operand")
    drawn = "SELECT cast(rand() * 2 AS int) k FROM numbers a, numbers b, numbers c, numbers d"
    assert hive(f"SELECT count(CASE k WHEN 0 THEN 'a' WHEN 1 THEN 'b' END) FROM ({drawn}) x") == ["81"]


def test_macros_convert_their_arguments_and_end_with_the_session(hive: Hive) -> None:
    macros = "CREATE TEMPORARY MACRO two() 2; CREATE TEMPORARY MACRO scaled(n double, s string) concat(n * two(), s); DROP TEMPORARY MACRO two"
    assert hive(f"{macros}; SELECT scaled(n + 1, n) FROM numbers ORDER BY n") == ["4.01", "6.02", "8.03"]
    hive.refuses(f"{macros}; SELECT two()", "function two")
    hive.refuses("SELECT scaled(1, 1)", "function scaled")
    hive.refuses("CREATE TEMPORARY MACRO m(a int) n", 'column "n"')


def test_partitions_are_renamed(hive: Hive) -> None:
    for table, kind, location in (("managed", "", ""), ("outside", "EXTERNAL", "LOCATION '${dir}/t'")):
        hive(f"CREATE {kind} TABLE {table} (n int) PARTITIONED BY (a string, b int) {location}; INSERT INTO {table} PARTITION (a = 'x', b) SELECT n, n FROM numbers")
        rename = f"ALTER TABLE {table} PARTITION (a = 'x', b = 1) RENAME TO PARTITION "
        hive.refuses(rename + "(a = 'x', b = 2)", "already exists")
        assert hive(f"{rename} (a = 'y', b = 9); MSCK REPAIR TABLE {table}; SELECT * FROM {table} ORDER BY n") == ["1 y 9", "2 x 2", "3 x 3"]
        hive.refuses(rename + "(a = 'z', b = 2)", "does not exist")


def test_lines_come_from_patterns_and_sequence_files(hive: Hive) -> None:
    hive.put("log/a", '"1",a 1\r\nb\nc 3 and more\n 4')
    serde = "ROW FORMAT SERDE 'org.apache.hadoop.hive.serde2.RegexSerDe' WITH SERDEPROPERTIES ('input.regex' = '([^ ]*)(?: ([0-9]+))?') LOCATION '${dir}/log'"
    assert hive(f"CREATE EXTERNAL TABLE log (s string, n int) {serde}; SELECT * FROM log") == ['"1",a 1', "b NULL", "NULL NULL", " 4"]
    hive.refuses(f"CREATE EXTERNAL TABLE narrow (s string) {serde}; SELECT * FROM narrow", "2 groups for 1 columns")
    # Hive writes an empty BytesWritable as the key, and the line as a Text.
    classes = "".join(chr(len(name)) + name for name in ("org.apache.hadoop.io.BytesWritable", "org.apache.hadoop.io.Text"))
    records = "".join(f"\0\0\0{chr(5 + len(line))}\0\0\0\4\0\0\0\0{chr(len(line))}{line}" for line in ("1\1a\2b", "\\N"))
    hive.put("seq/a", f"SEQ\6{classes}\0\0\0\0\0\0{'s' * 16}{records}")
    hive("CREATE EXTERNAL TABLE seq (n int, a array<string>) STORED AS SEQUENCEFILE LOCATION '${dir}/seq'")
    assert hive("SELECT n, a[1] FROM seq") == ["1 b", "NULL NULL"]
    hive.refuses("INSERT INTO seq SELECT * FROM seq", "writing SEQUENCEFILE")


def test_scripts_have_variables_and_commands(hive: Hive) -> None:
    (hive.local / "inner.hql").write_text("-- a comment; with a semicolon\nSET hivevar:c=${a}${hiveconf:b};\r\nSELECT ';' -- why;\n;")
    script = "source ${local}/inner.hql; SET hive.cli.print.header=true; SELECT ${hivevar:c} AS c; SET b; !echo shell;\nquit; SELECT 0"
    assert hive(script, "--hivevar", "a=1", "-hiveconf", "b=2") == [";", "c", "12", "b=2", "shell"]
    assert hive("dfs -mkdir -p ${dir}/a; dfs -ls -C ${dir}") == [f"/{hive.name}/a"]
    assert hive("SET hive.local.time.zone=Asia/Tokyo; SELECT from_unixtime(0), unix_timestamp('1970-01-01 09:00:01')") == ["1970-01-01 09:00:00 1"]
    assert hive("SET hive.exec.parallel=true; SET mapreduce.job.reduces=4; SET hive.default.nulls.last") == ["hive.default.nulls.last=false"]
    assert hive("SELECT CAST('2024-03-01T10:11:12Z' AS TIMESTAMP)") == ["2024-03-01 10:11:12"]
    hive.refuses("SET hive.support.quoted.identifiers=none", "is not supported")
    hive.refuses("ADD JAR /udf.jar", "no Java code")
    hive.refuses("SELECT ${missing}", "--hivevar")
    stopped, forced = (hive.start("SELECT 1; SELECT nothing; SELECT 2", *flags) for flags in ((), ("--force",)))
    assert (stopped.returncode, stopped.stdout, forced.returncode, forced.stdout) == (2, "1\n", 2, "1\n2\n")


def test_hive_and_beeline_are_programs(hive: Hive) -> None:
    programs = hive.cluster.binaries.parent / "lib/tusk/hadoop/bin"
    query = "SELECT n, if(n = 1, 'a,b', NULL) AS s FROM numbers WHERE n < ${most} ORDER BY n"
    url = f"jdbc:hive2:///{hive.name};auth=noSasl?hive.default.nulls.last=true#most=3"
    beeline = (programs / "beeline", "-u", url, "-n", USER, "--silent=true", "-e", query)
    rule = "+---+------+\n"
    assert hive.cluster.output(*beeline) == f"{rule}| n | s    |\n{rule}| 1 | a,b  |\n| 2 | NULL |\n{rule}"
    assert hive.cluster.output(*beeline, "--outputformat=csv2", "--showHeader=false") == '1,"a,b"\n2,NULL\n'
    (hive.local / "a.hql").write_text(f"USE {hive.name};\n{query};\nSELECT nothing;")
    result = hive.cluster.run(programs / "hive", "--hivevar", "most=2", "-f", hive.local / "a.hql")
    assert (result.returncode, result.stdout) == (2, "1\ta,b\n") and "a.hql:3:" in result.stderr, result


@pytest.mark.ci
def test_failed_overwrite_changes_nothing(hive: Hive) -> None:
    hive("""CREATE TABLE managed (s STRING) PARTITIONED BY (p INT) STORED AS ORC;
            CREATE EXTERNAL TABLE parts (s STRING) PARTITIONED BY (p INT) STORED AS PARQUET LOCATION '${dir}/parts';
            CREATE TABLE other (s STRING, p INT);
            CREATE EXTERNAL TABLE flat (s STRING, p INT) LOCATION '${dir}/flat'""")
    targets = ["TABLE managed PARTITION (p)", "TABLE parts PARTITION (p)", "TABLE flat", "DIRECTORY '${dir}/out'"]
    everywhere = "FROM numbers " + " ".join(f"INSERT OVERWRITE {target} SELECT 'VALUE', n" for target in targets)
    hive(everywhere.replace("VALUE", "old"))
    everything = "SELECT s, count(*) FROM (SELECT * FROM managed UNION ALL SELECT * FROM parts UNION ALL SELECT * FROM flat) t GROUP BY s"
    paths = hive.paths()
    for target in targets:
        hive.refuses(f"INSERT OVERWRITE {target} SELECT {FAILING}, n FROM numbers", "no group 9")
    hive.refuses(everywhere.replace("VALUE", "new") + f" INSERT INTO other SELECT {FAILING}, n", "no group 9")
    hive.refuses("INSERT OVERWRITE TABLE flat SELECT 'a\\nb', 1", "line break")
    hive.refuses("INSERT OVERWRITE TABLE flat SELECT 'a\\001b', 1", "delimiter")
    hive.refuses("INSERT OVERWRITE TABLE parts PARTITION (p = 'x') SELECT 'a'", "invalid value")
    hive.refuses("INSERT OVERWRITE TABLE parts PARTITION (p = '${day}') SELECT 'a'", "--hivevar")
    assert (hive(everything), hive.paths()) == (["old 9"], paths)
    hive(everywhere.replace("VALUE", "new"))
    assert (hive(everything), hive.cat("out/000000_0")) == (["new 9"], "new\x011\nnew\x012\nnew\x013\n")
    assert len(hive.paths()) == len(paths)


@pytest.mark.ci
def test_overwrite_replaces_only_its_partitions(hive: Hive) -> None:
    hive.put("t/m=05/d=x/old", "1\n")
    hive.put("t/m=5/d=x/old", "2\n")
    hive.put("t/m=5/d=y/old", "3\n")
    hive.put("t/stray", "9\n")
    hive("""CREATE EXTERNAL TABLE t (n INT) PARTITIONED BY (m INT, d STRING) LOCATION '${dir}/t';
            CREATE TABLE managed LIKE t; INSERT INTO managed SELECT * FROM t""")
    for table in ("t", "managed"):
        rows = f"; SELECT * FROM {table} ORDER BY n"
        assert hive(f"INSERT OVERWRITE TABLE {table} PARTITION (m = '05', d) SELECT n + 10, d FROM {table} WHERE n = 1" + rows) == ["3 5 y", "11 5 x"]
        assert hive(f"INSERT OVERWRITE TABLE {table} PARTITION (m = 5, d = 'y') IF NOT EXISTS SELECT 4" + rows) == ["3 5 y", "11 5 x"]
        assert hive(f"INSERT OVERWRITE TABLE {table} SELECT * FROM {table} WHERE false" + rows) == ["3 5 y", "11 5 x"]
        assert hive(f"INSERT OVERWRITE TABLE {table} PARTITION (m = 5, d = 'y') SELECT n FROM numbers WHERE false" + rows) == ["11 5 x"]
        odd = f"INSERT INTO {table} SELECT 1, 6, s FROM (SELECT explode(array('é ü%=/+', '', 'NULL')) s) q; SELECT d FROM {table} WHERE m = 6 ORDER BY d"
        assert hive(odd + f"; SELECT count(*) FROM {table} WHERE d = '__HIVE_DEFAULT_PARTITION__'") == ["NULL", "NULL", "é ü%=/+", "1"]
        assert hive(f"ALTER TABLE {table} DROP PARTITION (m > 5), PARTITION (d = 'y'); SHOW PARTITIONS {table}") == ["m=5/d=x"]
    hive.refuses("INSERT INTO t VALUES (4, 6, 'NULL')", "still has its files")
    assert hive("INSERT OVERWRITE TABLE t VALUES (4, 6, 'NULL'); SELECT n FROM t WHERE m = 6") == ["4"]
    assert hive.cat("t/stray") == "9\n"


def test_others_files_are_kept(hive: Hive) -> None:
    hive.put("tree/sub/a", "1\n")
    hive.put("own/a", "1\n")
    hive("CREATE TABLE managed AS SELECT 1 n")
    table = f"/user/tusk/warehouse/{hive.name}/managed"
    for path, words in (("${dir}/tree", "subdirectory"), ("/", "root"), ("/user/ann", "does not delete"), (table, "warehouse")):
        hive.refuses(f"INSERT OVERWRITE DIRECTORY '{path}' SELECT 1", words)
    hive.refuses(f"LOAD DATA INPATH '{table}' INTO TABLE managed", "Delta table")
    hive.refuses("LOAD DATA INPATH '${dir}/tree' INTO TABLE managed", "subdirectory")
    hive.refuses("ALTER TABLE managed SET TBLPROPERTIES ('EXTERNAL' = 'TRUE')", "cannot become external")
    hive.refuses("ALTER TABLE managed SET TBLPROPERTIES ('skip.header.line.count' = '1')", "while it has rows")
    hive.refuses("INSERT OVERWRITE TABLE managed SELECT 2", "permission denied", user="ann")
    owner = "CREATE TABLE owner (n INT) LOCATION '${dir}/own';"
    assert hive(owner + "CREATE EXTERNAL TABLE reader (n INT) LOCATION '${dir}/own'; DROP TABLE owner; SELECT * FROM reader") == ["1"]
    hive.refuses("INSERT OVERWRITE TABLE reader SELECT 2", "denied", user="ann")
    hive("DROP TABLE reader")
    assert hive.paths() == ["own", "own/a", "tree", "tree/sub", "tree/sub/a"]
    assert hive(owner + "TRUNCATE TABLE owner; SELECT count(*) FROM owner; DROP TABLE owner; SELECT * FROM managed") == ["0", "1"]
    assert hive.paths() == ["tree", "tree/sub", "tree/sub/a"]


def test_load_moves_its_files(hive: Hive) -> None:
    for name in ("a", "b", "c"):
        hive.put(f"in/{name}.txt", f"{name},1\n")
    hive("""CREATE TABLE managed (s STRING) PARTITIONED BY (p INT) ROW FORMAT DELIMITED FIELDS TERMINATED BY ',';
            CREATE EXTERNAL TABLE t LIKE managed LOCATION '${dir}/t';
            CREATE EXTERNAL TABLE columns (s STRING) STORED AS PARQUET LOCATION '${dir}/columns'""")
    hive.refuses("LOAD DATA INPATH '${dir}/in/a.txt' INTO TABLE columns", "a.txt")
    hive("""INSERT INTO t VALUES ('old', 7); LOAD DATA INPATH '${dir}/in/a*' OVERWRITE INTO TABLE t PARTITION (p = 7);
            LOAD DATA INPATH 'hdfs://${dir}/in' INTO TABLE managed""")
    assert hive("SELECT * FROM t; SELECT * FROM managed ORDER BY s") == ["a 7", "b 1", "c 1"]
    assert hive.paths() == ["columns", "in", "t", "t/p=7", "t/p=7/a.txt"]
    assert hive.cluster.tusk("dfs", "-cat", f"/user/tusk/warehouse/{hive.name}/managed/_loaded/*/*") == "b,1\nc,1\n"
    hive.refuses("LOAD DATA INPATH '${dir}/in' OVERWRITE INTO TABLE managed PARTITION (p = 1)", "no files")
    hive.refuses("LOAD DATA LOCAL INPATH '${local}/none' OVERWRITE INTO TABLE managed PARTITION (p = 1)", "no files")


def test_local_directory_gets_the_result(hive: Hive) -> None:
    export = "INSERT OVERWRITE LOCAL DIRECTORY '${local}/out' ROW FORMAT DELIMITED FIELDS TERMINATED BY ',' SELECT "
    hive(export + "'old'; " + export + "n, array(n, NULL), NULL FROM numbers WHERE n = 1")
    hive.refuses(export + f"{FAILING} FROM numbers", "no group 9")
    assert {path.name: path.read_text() for path in (hive.local / "out").iterdir()} == {"000000_0": "1,1\x02\\N,\\N\n"}
    (hive.local / "out/notes.txt").write_text("mine")
    hive.refuses(export + "1", "notes.txt")


def test_written_files_are_read_back(hive: Hive) -> None:
    columns = "(s STRING, t TIMESTAMP, d DECIMAL(4,2), y TINYINT, f FLOAT, m MAP<STRING,ARRAY<INT>>, r STRUCT<a:BOOLEAN,b:DATE>)"
    row = r"""'a,"b\\', '2024-03-01 10:00:00.5', 0.5, 7, 1e10, map('k', array(1, NULL)), named_struct('a', true, 'b', DATE '2024-03-01')"""
    shown = r"""a,"b\ 2024-03-01 10:00:00.5 0.50 7 1.0E10 {"k":[1,null]} {"a":true,"b":"2024-03-01"}"""
    escaped = r"ROW FORMAT DELIMITED FIELDS TERMINATED BY ',' ESCAPED BY '\\'"
    for number, storage in enumerate(("", escaped, "STORED AS PARQUET", "STORED AS JSONFILE")):
        create = f"CREATE EXTERNAL TABLE t{number} {columns} {storage} LOCATION '${{dir}}/{number}';"
        assert hive(f"{create} INSERT INTO t{number} SELECT {row}; SELECT * FROM t{number}") == [shown], storage
    assert hive(f"CREATE TABLE managed {columns}; INSERT INTO managed SELECT * FROM t0; SELECT * FROM managed") == [shown]
    assert hive("SET hive.exec.compress.output=true; INSERT OVERWRITE TABLE t0 SELECT * FROM managed; SELECT * FROM t0") == [shown]
    assert any(path.endswith(".gz") for path in hive.paths())
    statement = "\n".join(hive("SHOW CREATE TABLE t1"))
    assert hive(f"DROP TABLE t1; {statement}; SELECT * FROM t1") == [shown]
    raw = "CREATE EXTERNAL TABLE raw {0} LOCATION '${{dir}}/raw' AS SELECT unhex('00FF0A') b, array(unhex('5C')) l"
    hive.refuses(raw.format("STORED AS JSONFILE"), "BINARY")
    assert hive(raw.format("") + "; SELECT hex(b), hex(l[0]) FROM raw") == ["00FF0A 5C"]
    csv = "CREATE EXTERNAL TABLE csv ROW FORMAT SERDE 'org.apache.hadoop.hive.serde2.OpenCSVSerde' LOCATION '${dir}/csv' AS SELECT s, y FROM t1"
    assert hive(csv + "; SELECT * FROM csv") == ['a,"b\\ 7']


def test_avro_files_are_read_and_loaded(hive: Hive) -> None:
    hive.connect().execute(f"COPY (SELECT 7 AS n, ARRAY['a'] AS l) TO 'dfs:///{hive.name}/t/p=01/a.avro' (FORMAT avro)")
    hive("CREATE EXTERNAL TABLE t (n BIGINT, l ARRAY<STRING>) PARTITIONED BY (p STRING) STORED AS AVRO LOCATION '${dir}/t'")
    assert hive("SELECT * FROM t") == ['7 ["a"] 01']
    hive.refuses("INSERT OVERWRITE TABLE t SELECT * FROM t", "writing AVRO")
    load = "CREATE TABLE managed LIKE t; LOAD DATA INPATH '${dir}/t/p=01' INTO TABLE managed PARTITION (p = 'x')"
    assert hive(load + "; SELECT * FROM managed; SELECT * FROM t") == ['7 ["a"] x']


def test_tables_and_views_change(hive: Hive) -> None:
    hive("""CREATE TABLE t (a INT COMMENT 'first', v VARCHAR(2)) COMMENT 'about' PARTITIONED BY (p STRING) TBLPROPERTIES ('k' = 'v');
            INSERT INTO t PARTITION (p = 'x') VALUES (1, 'abc'); CREATE VIEW v AS SELECT a + 1 AS b, split(p, '') AS l FROM t;
            ALTER TABLE t ADD COLUMNS (c MAP<STRING,INT>); INSERT INTO t (a, p) VALUES (2, 'y')""")
    assert hive("SELECT * FROM t ORDER BY a; SHOW TBLPROPERTIES t; DESCRIBE t a") == ["1 ab NULL x", "2 NULL NULL y", "comment about", "k v", "a int first"]
    assert hive.connect().execute("SELECT b, l FROM v ORDER BY b").fetchall() == [(2, ["x", ""]), (3, ["y", ""])]
    hive.refuses("CREATE OR REPLACE VIEW v AS SELECT * FROM v", "itself")
    hive.refuses("DROP TABLE `.t`", "one side of its dot")
    assert hive("ALTER TABLE t CHANGE a a DOUBLE; TRUNCATE TABLE t PARTITION (p = 'y'); SELECT a FROM t") == ["1.0"]
    hive.refuses("SELECT b FROM v", "has changed since")
    temporary = "CREATE TEMPORARY TABLE u AS SELECT 5 a; SELECT a FROM u"
    assert hive(f"DROP VIEW v; ALTER TABLE t RENAME TO u; {temporary}; SHOW TABLES; ANALYZE TABLE u COMPUTE STATISTICS") == ["5", "numbers", "u"]
    shadowing = "CREATE TABLE s AS SELECT 7 a; CREATE TEMPORARY TABLE s AS SELECT a + 1 a FROM s"
    assert hive(f"{shadowing}; SELECT a FROM s; DROP TABLE s; DROP TABLE s") == ["8"]
    assert hive("CREATE DATABASE noted COMMENT 'why'; DESCRIBE DATABASE noted; DROP DATABASE noted")[0].startswith("noted why ")
    assert "Mode: interactive" in hive("EXPLAIN SELECT * FROM u")


@pytest.mark.ci
def test_plain_sessions_overwrite(hive: Hive) -> None:
    connection = hive.connect()

    def rows(table: str = "t") -> list[str]:
        return [str(row[0]) for row in connection.execute(f"SELECT n || ' ' || day FROM {table} ORDER BY n")]

    connection.execute("CREATE TABLE t (day date, n int CHECK (n > 0)) PARTITION BY LIST (day); INSERT OVERWRITE t VALUES ('2026-01-01', 1), ('2026-01-02', 2)")
    assert connection.execute("INSERT OVERWRITE TABLE t PARTITION (day = '2026-01-02') SELECT %s::int + 1", [2]).rowcount == 1
    connection.execute("WITH q AS (SELECT 4 AS n) INSERT OVERWRITE t PARTITION (day) SELECT n, DATE '2026-01-03' FROM q")
    assert rows() == ["1 2026-01-01", "3 2026-01-02", "4 2026-01-03"]
    assert error_of(connection, "INSERT OVERWRITE t SELECT day, n - 1 FROM t").sqlstate == "23514"
    assert error_of(connection, "INSERT OVERWRITE t SELECT * FROM t RETURNING n").sqlstate == "0A000"
    with connection.transaction(force_rollback=True):
        connection.execute("INSERT INTO t VALUES ('2026-01-01', 8); INSERT OVERWRITE t (n, day) SELECT sum(n), min(day) FROM t")
        assert rows() == ["3 2026-01-02", "4 2026-01-03", "16 2026-01-01"]
    assert rows() == ["1 2026-01-01", "3 2026-01-02", "4 2026-01-03"]

    connection.execute("CREATE TABLE parent (id int PRIMARY KEY); CREATE TABLE child (id int REFERENCES parent ON DELETE CASCADE)")
    assert error_of(connection, "INSERT OVERWRITE parent VALUES (1)").sqlstate == "0A000"

    hive("CREATE EXTERNAL TABLE files (n INT) PARTITIONED BY (day DATE) LOCATION '${dir}/files'")
    connection.execute("INSERT OVERWRITE files VALUES (1, '2026-01-01')")
    assert error_of(connection, "INSERT OVERWRITE files VALUES ('x', '2026-01-01')").sqlstate == "22P02"
    assert error_of(connection, "BEGIN; INSERT OVERWRITE files VALUES (2, '2026-01-01')").sqlstate == "25001"
    connection.execute("ROLLBACK")
    assert rows("files") == ["1 2026-01-01"]


def test_plain_sessions_get_a_hint(hive: Hive) -> None:
    connection = hive.connect()
    for statement in ("CREATE EXTERNAL TABLE t (a int) STORED AS ORC", "CREATE TABLE t (a array<int>)", "SHOW PARTITIONS t",
                      "SELECT 1; MSCK REPAIR TABLE t", "USE shop", "LOAD DATA INPATH '/a' INTO TABLE t", "INSERT OVERWRITE DIRECTORY '/a' SELECT 1",
                      "INSERT OVERWRITE TABLE t SELECT x FROM u LATERAL VIEW explode(a) v AS x"):
        assert "tusk hive" in (error_of(connection, statement).diag.message_hint or ""), statement
    for statement in ("SELECT 1 +", "SHOW nothing", "CREATE TABLE t (a nothing)"):
        assert "tusk hive" not in (error_of(connection, statement).diag.message_hint or ""), statement
    driver = hive.connect("-c tusk.dialect=hive")
    assert driver.execute("SELECT 7 / 2, array(1)", binary=True, prepare=True).fetchall() == [(3.5, "[1]")]
    assert driver.execute("SHOW TABLES", prepare=True).fetchall() == [("numbers",)]
    with driver.transaction(force_rollback=True):
        driver.execute("CREATE TABLE undone AS SELECT 1 n")
    driver.execute("SET tusk.dialect = postgres")
    assert driver.execute("SELECT 7 / 2, to_regclass('undone')").fetchall() == [(3, None)]


def test_concurrent_statements_lose_nothing(hive: Hive) -> None:
    hive("""CREATE TABLE managed (n INT) PARTITIONED BY (p INT); CREATE EXTERNAL TABLE parts LIKE managed LOCATION '${dir}/parts';
            CREATE EXTERNAL TABLE flat (n INT) LOCATION '${dir}/flat'; CREATE EXTERNAL TABLE placed LIKE managed LOCATION '${dir}/placed'""")
    with ThreadPoolExecutor(4) as pool:
        for statement in ("INSERT OVERWRITE TABLE managed PARTITION (p = 9) SELECT {0}", "INSERT OVERWRITE TABLE managed PARTITION (p = {0}) SELECT 1",
                          "INSERT OVERWRITE TABLE parts PARTITION (p = 9) SELECT {0}", "INSERT OVERWRITE TABLE flat SELECT {0}",
                          "ALTER TABLE placed ADD PARTITION (p = {0}) LOCATION '${{dir}}/at{0}'"):
            list(pool.map(hive, [statement.format(number) for number in range(4)]))
    counts = hive("SELECT count(*) FROM managed; SELECT count(*) FROM parts; SELECT count(*) FROM flat; SHOW PARTITIONS placed")
    assert counts == ["5", "1", "1", "p=0", "p=1", "p=2", "p=3"]


def test_too_many_renames_change_nothing(hive: Hive) -> None:
    fill = "INSERT OVERWRITE TABLE t SELECT {0}, pos FROM (SELECT posexplode(split(space(499), ' '))) q"
    hive("CREATE EXTERNAL TABLE t (n INT) PARTITIONED BY (p INT) LOCATION '${dir}/t';" + fill.format(1))
    hive.refuses(fill.format(2), "Nothing has changed")
    assert hive("SELECT sum(n) FROM t") == ["500"]
    for number in range(1000):
        (hive.local / str(number)).write_text("1\n")
    hive.cluster.tusk("dfs", "-put", hive.local, f"/{hive.name}/many")
    assert hive("CREATE EXTERNAL TABLE many (n INT) LOCATION '${dir}/many'; INSERT OVERWRITE TABLE many SELECT sum(n) FROM many; SELECT * FROM many") == ["1000"]


def test_jobs_give_the_same_rows(hive: Hive) -> None:
    hive("""CREATE TABLE t AS SELECT n, concat(n, ',x') s, CAST(n AS DECIMAL(5,2)) d FROM numbers;
            CREATE EXTERNAL TABLE files (w STRING, q DECIMAL(9,3), m MAP<STRING,INT>) PARTITIONED BY (day STRING) LOCATION '${dir}/files'""")
    script = """INSERT OVERWRITE TABLE files SELECT w, sum(d) / 7, map(w, hash(w)), from_unixtime(min(n) * 86400, 'MM/dd')
                FROM t LATERAL VIEW explode(split(s, ',')) v AS w GROUP BY w; SELECT * FROM files ORDER BY w"""
    batch = hive.start("SET tusk.mode=batch;" + script)
    assert (batch.returncode, batch.stderr) == (0, ""), batch.stderr
    assert batch.stdout == hive.start(script).stdout and batch.stdout.endswith('x\t0.857\t{"x":120}\t01/02\n'), batch.stdout
