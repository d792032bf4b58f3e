# shellcheck shell=bash
# Stores what the sessions tables.t and resumed.t expect: tables, row logs, stream state, a savepoint and collector spools. The script `store`
# of this release and of each later one sources it.

sql <<'SQL'
CREATE SCHEMA shop;
CREATE SEQUENCE shop.tickets START 100 INCREMENT 10;
CREATE TABLE shop.customers (id serial PRIMARY KEY, name varchar(20) NOT NULL, card text, ticket bigint DEFAULT nextval('shop.tickets'));
INSERT INTO shop.customers (name, card) VALUES ('Ann', '4111'), ('Björn', NULL), ('千尋', '5500');
CREATE TABLE shop.sales (id bigint GENERATED ALWAYS AS IDENTITY, day date, amount numeric(10,2) CHECK (amount >= 0)) PARTITION BY LIST (day);
INSERT INTO shop.sales (day, amount) VALUES ('2026-05-01', 1.50), ('2026-05-01', 2), ('2026-05-02', 10), (NULL, 7);
UPDATE shop.sales SET amount = 12.25 WHERE id = 3;
DELETE FROM shop.sales WHERE id = 4;
ALTER TABLE shop.sales ADD COLUMN note text;
COMMENT ON TABLE shop.sales IS 'One row for each sale';
CREATE VIEW shop.daily AS SELECT day, sum(amount) AS total FROM shop.sales GROUP BY day;
CREATE TABLE shop.types (b boolean, s smallint, i bigint, d double precision, n numeric(20,4), t text, y bytea, ts timestamp, tz timestamptz,
                         u uuid, j jsonb, a integer[]);
INSERT INTO shop.types VALUES (true, -32768, 9223372036854775807, 0.1, -1234567890123456.7891, 'Straße', decode('00ff10', 'hex'),
  '1999-12-31 23:59:59.999999', '2026-03-29 03:00:00+02', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '{"a": [1, null]}', ARRAY[1, NULL, 3]);
INSERT INTO shop.types (b) VALUES (NULL);
CREATE TABLE shop.wishes (wish text);
REVOKE ALL ON shop.customers, shop.sales, shop.daily, shop.wishes FROM PUBLIC;
GRANT USAGE ON SCHEMA shop TO ann, bob, cem;
GRANT SELECT ON shop.sales TO ann;
GRANT SELECT, INSERT ON shop.wishes TO ann;
GRANT SELECT (id, name) ON shop.customers TO bob;
GRANT SELECT ON shop.daily TO cem;
CREATE TABLE shop.long_log (n integer);
CREATE TABLE visits (url text NOT NULL, bytes bigint) WITH (dead_letters = true);
CREATE TABLE readings (id bigint, sensor varchar(8), taken timestamptz, celsius double precision);
CREATE TABLE collected (line text);
CREATE TABLE followed (id bigint, note text, day date);
INSERT INTO followed VALUES (1, 'first', '2026-05-01'), (2, NULL, NULL);
SQL
for number in $(seq 12); do echo "INSERT INTO shop.long_log VALUES ($number);"; done | sql
printf 'city,people\nOslo,700000\nBern,134000\n' | tusk dfs -put - /cities.csv
sql -c "CREATE TABLE shop.cities () WITH (format = csv, header = true, location = 'dfs:///cities.csv')"

# One stream runs as a job and stops with a savepoint. Its program is too large to keep.
tusk dfs -mkdir /events /savepoints
printf '%s\n' 'a 10 5' 'b 20 1' 'a 40 9' 'a 70 5' | tusk dfs -put - /events/log
every_state /events /results --parallelism 2
await_line /results 'tumbling b 0 count=1'
tusk stream stop every_state --savepoint-path /savepoints
remove_staged_programs
# It goes on past the savepoint, and another stream follows a table.
printf '%s\n' 'b 80 2' 'a 90 1' | tusk dfs -appendToFile - /events/log
start_writer every_state /events /results --local
start_writer follow_rows followed /followed --local
await_line /results 'state a 90 .*'
await_line /followed/counts '2.1'

# The collector sends some lines, and spools others while it cannot reach the cluster.
mkdir collect
cat >collect/collect.toml <<'TOML'
spool = "spool"

[flows.to_folder]
files = "app.log"
to = "/collected"

[flows.to_table]
files = "app.log"
table = "collected"
TOML
printf 'sent %s\n' 1 2 >collect/app.log
tusk collect collect/collect.toml --once
printf 'spooled %s\n' 3 4 >>collect/app.log
start_writer TUSK_DFS_NAMENODE_ADDRESS=$SUBNET.250:8020 TUSK_INGEST_ADDRESS=$SUBNET.250:9060 tusk collect collect/collect.toml
is_spooled() { grep -qsa 'spooled 4' collect/spool/"$1"/*.piece; }
await is_spooled to_folder
await is_spooled to_table

# These rows are acknowledged. If the ingest server is killed, they exist only in row logs.
printf '%s\n' '{"url": "/", "bytes": 512}' '{"url": "/a", "bytes": "many"}' '{"url": "/b"}' | tusk ingest load visits -
write_readings readings 50

if [ "$ending" = killed ]; then
  mkfifo statements
  tusk sql -Atq <statements >transaction &
  exec 3>statements
  echo "BEGIN; INSERT INTO shop.wishes VALUES ('never committed'); DELETE FROM shop.sales; SELECT 'open';" >&3
  await grep -q open transaction
fi
