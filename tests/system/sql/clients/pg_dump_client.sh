#!/usr/bin/env bash
# pg_dump and pg_restore in both directions, in the plain and in the custom format: a dump of the server at PGHOST:PGPORT restores into a
# new PostgreSQL, and a dump of that restores into the server. Without PostgreSQL's server programs, only the dump is checked.
# usage: pg_dump_client.sh
set -uo pipefail
client=pg_dump
. "$(dirname "${BASH_SOURCE[0]}")/dumps.sh"
remove_schema() { ask -c 'DROP SCHEMA IF EXISTS dumped CASCADE'; }
trap 'remove_schema >/dev/null; remove_peer' EXIT

cat >"$work/tables.sql" <<'SQL'
CREATE SCHEMA dumped;
SET search_path = dumped;
CREATE TYPE mood AS ENUM ('sad', 'it''s fine', 'glad');
CREATE DOMAIN percent AS numeric(4,1) DEFAULT 0 NOT NULL CHECK (VALUE BETWEEN 0 AND 100);
CREATE FUNCTION discounted(amount numeric, rate percent DEFAULT 10) RETURNS numeric LANGUAGE sql IMMUTABLE AS 'SELECT round(amount * (100 - rate) / 100, 2)';
CREATE TABLE "Customers" (id serial PRIMARY KEY, name varchar(20) NOT NULL DEFAULT 'none' CHECK (name <> ''), balance numeric(10,2),
  seen timestamptz, tags text[], photo bytea, mood mood DEFAULT 'glad', discount percent, country char(3), notes jsonb, waited interval, words tsvector);
COMMENT ON TABLE "Customers" IS 'who buys';
COMMENT ON COLUMN "Customers".name IS 'as on the card';
CREATE INDEX by_name ON "Customers" (name DESC, seen);
CREATE TABLE visits (id bigint GENERATED ALWAYS AS IDENTITY, customer int REFERENCES "Customers" ON DELETE RESTRICT, code uuid UNIQUE, moods mood[]);
CREATE TABLE orders (customer int, day date) PARTITION BY LIST (day);
CREATE TABLE payments (day date, id int, note text, PRIMARY KEY (day, id)) PARTITION BY RANGE (day);
CREATE TABLE payments_2026 PARTITION OF payments FOR VALUES FROM ('2026-01-01') TO ('2027-01-01');
INSERT INTO payments VALUES ('2026-05-01', 1, 'cash');
CREATE VIEW buyers (who) AS SELECT name FROM "Customers" c JOIN orders o ON o.customer = c.id;
INSERT INTO "Customers" (name, balance, seen, tags, photo, mood, discount, country, notes, waited, words) VALUES
  (E'a\tb\\', 12.30, '2024-02-29 12:30:00.123+00', ARRAY['x y', NULL], '\x00ff', 'it''s fine', 12.5, 'de', '{"b": 1, "a": [1.50]}', '1 month 2 hours', 'b:2 a:1A'),
  ('Zoë', NULL, NULL, NULL, NULL, DEFAULT, DEFAULT, NULL, NULL, NULL, NULL);
INSERT INTO visits (customer, code, moods) VALUES (1, '6f9619ff-8b86-d011-b42d-00c04fc964ff', '{glad,sad}');
INSERT INTO orders VALUES (1, '2026-05-01'), (2, '2026-05-02');
CREATE MATERIALIZED VIEW balances AS SELECT mood, discounted(sum(balance)) AS total FROM "Customers" GROUP BY mood;
CREATE UNIQUE INDEX by_mood ON balances (mood);
CREATE MATERIALIZED VIEW later AS SELECT who FROM buyers WITH NO DATA;
CREATE VIEW a_summary AS SELECT max(mood) AS best, count(total) AS known FROM balances;
SQL
check 'the tables are made' ask -f "$work/tables.sql"
check 'a plain dump is written' pg_dump -n dumped -f "$work/plain.sql"
check 'a custom dump is written' pg_dump -n dumped -Fc -f "$work/custom.dump"
check 'a dump has the rows of a partitioned table' grep -q $'^2\t2026-05-02$' "$work/plain.sql"
[ -x "$server/initdb" ] || exit $failed

start_peer || exit 2
ask "${peer[@]}" -d postgres -c 'CREATE DATABASE plain' -c 'CREATE DATABASE custom'
check 'psql restores the plain dump into PostgreSQL' ask "${peer[@]}" -d plain -f "$work/plain.sql"
check 'the plain dump has the same contents' has_same_contents dumped rpvm plain
check 'pg_restore restores the custom dump into PostgreSQL' pg_restore "${peer[@]}" -d custom --exit-on-error "$work/custom.dump"
check 'the custom dump has the same contents' has_same_contents dumped rpvm custom

pg_dump "${peer[@]}" -d custom -n dumped -f "$work/peer.sql" && pg_dump "${peer[@]}" -d custom -n dumped -Fc -f "$work/peer.dump" || exit 2
check "pg_restore replaces the objects by those of PostgreSQL's custom dump" pg_restore -d "$PGDATABASE" --clean --exit-on-error "$work/peer.dump"
check "PostgreSQL's custom dump has the same contents" has_same_contents dumped rpvm custom
check 'the schema is dropped' remove_schema
check "psql restores PostgreSQL's plain dump in one transaction" ask --single-transaction -f "$work/peer.sql"
check "PostgreSQL's plain dump has the same contents" has_same_contents dumped rpvm custom
exit $failed
