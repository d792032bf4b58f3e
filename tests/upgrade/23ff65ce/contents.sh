# shellcheck shell=bash
# Stores what the sessions stored.t and resumed.t expect: sorted tables, continuous views, models, Hive's tables, a subscription, flows, and the
# state of streams in C++ and Python.

# The first cells of a sorted table reach table files through takeovers. In a killed cluster, the later changes exist only in logs.
tusk tablets create users profile visits --versions 2 --split c
tusk tablets put users ann profile:city Oslo --timestamp 1000
tusk tablets put users ann profile:city Lima --timestamp 2000
tusk tablets put users bob profile:city Rome --timestamp 1000
tusk tablets put users 'd\x00\xFF' profile:city 'S\xC3\xA3o Paulo' --timestamp 1000
tusk tablets incr users ann visits:count 2
for node in 1 2 3; do
  tusk cluster restart node$node/tabletserver
  tusk tablets count users
done
tusk tablets put users ann profile:city Pune --timestamp 3000
tusk tablets deleteall users bob
tusk tablets put users eve profile:city Pune --timestamp 1000
tusk tablets put users eve profile:mood calm
tusk tablets incr users ann visits:count 3
tusk tablets create dropped f
tusk tablets drop dropped
tally create

sql <<'SQL'
CREATE EXTENSION tablets_fdw;
CREATE SERVER tablets FOREIGN DATA WRAPPER tablets_fdw;
CREATE FOREIGN TABLE tally (key text, votes bigint OPTIONS (column_name 'sums:votes#b')) SERVER tablets;

CREATE TYPE size AS ENUM ('small', 'large');
CREATE DOMAIN price AS numeric(8,2) CHECK (VALUE > 0);
CREATE FUNCTION twice(n bigint) RETURNS bigint LANGUAGE sql AS 'SELECT n * 2';
CREATE TABLE items (name text PRIMARY KEY, size size, price price) WITH (enforce_keys = true);
INSERT INTO items VALUES ('tea', 'small', 2.5), ('jam', 'large', 4);
CREATE TABLE thinned (n integer, gone text) WITH ("delta.enableDeletionVectors" = true, "delta.columnMapping.mode" = 'name');
INSERT INTO thinned SELECT n, 'x' FROM generate_series(1, 100) AS n;
DELETE FROM thinned WHERE n % 10 = 0;
ALTER TABLE thinned RENAME COLUMN n TO kept;
ALTER TABLE thinned DROP COLUMN gone;

CREATE TABLE orders (item text, amount integer, at timestamp);
CREATE MATERIALIZED VIEW by_item WITH (refresh = 'continuous') AS
  SELECT item, count(*), sum(amount * price), max(amount) FROM orders JOIN items ON item = name GROUP BY item;
CREATE MATERIALIZED VIEW latest WITH (refresh = 'continuous') AS SELECT DISTINCT ON (item) item, amount FROM orders ORDER BY item, at DESC;
CREATE MATERIALIZED VIEW minutes WITH (refresh = 'continuous', watermark = '10 seconds') AS
  SELECT window_end, sum(amount) FROM TABLE(TUMBLE(TABLE orders, DESCRIPTOR(at), INTERVAL '1' MINUTE)) GROUP BY window_start, window_end;
INSERT INTO orders VALUES ('tea', 5, '2024-05-01 10:00:10'), ('tea', 7, '2024-05-01 10:00:50'), ('jam', 2, '2024-05-01 10:01:20');

CREATE TABLE points AS SELECT n::float8 AS x, 'kind ' || n % 2 AS kind, (3 * n + n % 2)::float8 AS y FROM generate_series(1, 20) AS n;
CREATE VIEW ratings AS SELECT x::int % 4 AS "user", x::int % 7 AS item, x::int % 5 + 1 AS rating FROM points;
CREATE MODEL line OPTIONS (model_type = 'linear_reg', input_label_cols = ['y']) AS SELECT * FROM points;
CREATE MODEL trees OPTIONS (model_type = 'boosted_tree_regressor', input_label_cols = ['y'], max_iterations = 5) AS SELECT * FROM points;
CREATE MODEL logistic TRANSFORM (ML.BUCKETIZE(x, [5, 10]) AS bucket, label) OPTIONS (model_type = 'logistic_reg', l2_reg = 1)
  AS SELECT x, y > 30 AS label FROM points;
CREATE MODEL bayes OPTIONS (model_type = 'naive_bayes') AS SELECT x, kind, y > 30 AS label FROM points;
CREATE MODEL clusters OPTIONS (model_type = 'kmeans', num_clusters = 2) AS SELECT x, y FROM points;
CREATE MODEL axes OPTIONS (model_type = 'pca', num_principal_components = 1) AS SELECT x, y FROM points;
CREATE MODEL factors OPTIONS (model_type = 'matrix_factorization', num_factors = 2) AS SELECT * FROM ratings;
CREATE MODEL neighbors OPTIONS (model_type = 'item_similarity', similarity_type = 'cosine') AS SELECT * FROM ratings;

CREATE TABLE owners (id bigint, owner text) WITH ("delta.enableChangeDataFeed" = true);
CREATE TABLE owners_copy (id bigint, owner text);
CREATE TABLE owners_history (id bigint, owner text, _change_type text);
INSERT INTO owners VALUES (1, 'ann'), (2, 'bob');
CREATE TABLE python_sums (name text, total bigint);
CREATE TABLE counted (day date, lines integer);
CREATE TABLE repaired (step text);
SQL
await_rows 'SELECT count(*) FROM by_item, latest, minutes' 4

# The release took any hdfs:// address for its own. Nothing listens at SUBNET.250, which stands for the cluster that the script was written for.
tusk dfs -mkdir -p /hive/pages/day=1 /hive/elsewhere /hive/named
printf '/home\t3\n' | tusk dfs -put - /hive/pages/day=1/part-0
printf '/shop\t4\n' | tusk dfs -put - /hive/elsewhere/part-0
echo ours | tusk dfs -put - /hive/named/part-0
tusk hive -e "
CREATE EXTERNAL TABLE pages (url string, hits int) PARTITIONED BY (day int) ROW FORMAT DELIMITED FIELDS TERMINATED BY '\t'
  LOCATION 'hdfs://$SUBNET.250:8020/hive/pages';
ALTER TABLE pages ADD PARTITION (day = 2) LOCATION 'hdfs://$SUBNET.250:8020/hive/elsewhere';
CREATE EXTERNAL TABLE named (line string) LOCATION 'hdfs://tusk/hive/named';"

source_sql <<'SQL'
CREATE TABLE accounts (id integer PRIMARY KEY, owner text, balance numeric(10,2));
CREATE TABLE notes (note text);
ALTER TABLE notes REPLICA IDENTITY FULL;
CREATE TABLE audit (id integer PRIMARY KEY);
INSERT INTO accounts VALUES (1, 'ann', 10), (2, 'bob', 20);
INSERT INTO notes VALUES ('copied');
INSERT INTO audit VALUES (1);
CREATE PUBLICATION bank FOR TABLE accounts, notes;
CREATE PUBLICATION inserts FOR TABLE audit WITH (publish = 'insert');
SQL
sql -c "CREATE SUBSCRIPTION bank CONNECTION 'host=$SUBNET.9 dbname=postgres user=admin' PUBLICATION bank WITH (schema = 'bank', history = true)"
sql -c "CREATE SUBSCRIPTION archive CONNECTION 'host=$SUBNET.9 dbname=postgres user=admin' PUBLICATION inserts WITH (schema = 'archive')"
await_rows 'SELECT state FROM pg_stat_subscription_tables' 'ready ready ready'
source_sql -c "UPDATE accounts SET balance = 15 WHERE id = 1; INSERT INTO accounts VALUES (3, 'cem', 30); INSERT INTO notes VALUES ('followed');
               DELETE FROM audit; INSERT INTO audit VALUES (2)"
await_rows 'SELECT count(*) FROM bank.accounts, archive.audit' 6

# One run has succeeded, and the next waits for its data.
cat >daily.toml <<'TOML'
schedule = "0 2 * * *"
zone = "Asia/Seoul"
start = 2024-01-01
end = 2024-01-02
wait = "/logs/${day}"

[step.copy]
run = "tusk dfs -cp /logs/${day} /copies/${day}; echo lines=$(tusk dfs -cat /copies/${day} | wc -l)"
makes = "/copies/${day}"

[step.note]
after = "copy"
sql = "INSERT INTO counted VALUES (${day}, ${step.copy.lines})"
TOML
# This flow names its output by the local hour, in a zone that repeats an hour in autumn.
cat >hourly.toml <<'TOML'
schedule = "0 * * * *"
zone = "Europe/Berlin"
start = 2024-01-02T05:00:00
end = 2024-01-02T05:00:00
wait = "/logs/${day}"

[step.mark]
run = "tusk dfs -mkdir -p /hours/${hour}"
makes = "/hours/${hour}"
TOML
# This run fails after its first statement has committed.
cat >broken.toml <<'TOML'
[step.load]
hive = "INSERT INTO repaired VALUES ('first'); INSERT INTO repaired SELECT * FROM missing;"
TOML
tusk dfs -mkdir /logs /copies
seq 3 | tusk dfs -put - /logs/2024-01-01
for flow in daily hourly broken; do tusk flow add $flow.toml; done
tusk flow run broken 2024-01-01 || await_rows 'SELECT * FROM repaired' first
tusk flow wait daily 2024-01-01

tusk dfs -mkdir -p /votes /python/events
printf '%s\n' yes no yes | tusk dfs -put - /votes/log
printf '%s\n' 'a 10 5' 'b 20 1' 'a 40 9' 'a 70 5' | tusk dfs -put - /python/events/log
start_writer tally --local
start_writer mirror_accounts owners owners_copy owners_history --local
start_writer python3 -B -m tusk.run --local bin/python_state.py
await_rows 'SELECT * FROM tally ORDER BY key' 'no|1 yes|2'
await_line /ballots 'no,2'
await_rows 'SELECT count(*) FROM owners_copy, owners_history' 4
await_rows 'SELECT * FROM python_sums ORDER BY name' 'a|19 b|1'
await_line /python/results 'tumbling b 20 sum=1'
