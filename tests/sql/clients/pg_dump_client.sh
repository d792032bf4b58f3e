#!/usr/bin/env bash
# pg_dump and pg_restore: a dump of the server at PGHOST:PGPORT, in the plain and in the custom format, restores into a new
# PostgreSQL with equal rows, columns and constraints. Without PostgreSQL's server programs, only the dump is checked.
# usage: pg_dump_client.sh
set -uo pipefail
export PSQLRC=/dev/null PGOPTIONS='-c client_min_messages=warning -c timezone=UTC'
failed=0
work=$(mktemp -d "${TMPDIR:-/tmp}/tusk-pg-dump.XXXXXX")
server=/usr/lib/postgresql/15/bin
as_server=()
[ "$(id -u)" != 0 ] || as_server=(setpriv --reuid nobody --regid nogroup --clear-groups)
ask() { psql -XAtq -v ON_ERROR_STOP=1 "$@" 2>&1; }
finish() {
  [ ! -e "$work/data/postmaster.pid" ] || "${as_server[@]}" "$server/pg_ctl" -s -D "$work/data" -m immediate stop
  ask -c 'DROP SCHEMA IF EXISTS dumped CASCADE' >/dev/null
  rm -rf "$work"
}
trap finish EXIT
# check SENTENCE COMMAND...: the command succeeds.
check() {
  local output
  if output=$("${@:2}" 2>&1); then echo "passed: pg_dump: $1"; return; fi
  failed=1
  echo "FAILED: pg_dump: $1: $(tr -s ' \n' ' ' <<<"$output" | head -c 600)"
}

cat >"$work/tables.sql" <<'SQL'
CREATE SCHEMA dumped;
SET search_path = dumped;
CREATE TABLE "Customers" (id serial PRIMARY KEY, name varchar(20) NOT NULL DEFAULT 'none' CHECK (name <> ''), balance numeric(10,2),
  seen timestamptz, tags text[], photo bytea);
COMMENT ON TABLE "Customers" IS 'who buys';
CREATE TABLE orders (customer int, day date) PARTITION BY LIST (day);
CREATE VIEW buyers (who) AS SELECT name FROM "Customers" c JOIN orders o ON o.customer = c.id;
INSERT INTO "Customers" (name, balance, seen, tags, photo)
  VALUES (E'a\tb\\', 12.30, '2024-02-29 12:30:00.123+00', ARRAY['x y', NULL], '\x00ff'), ('Zoë', NULL, NULL, NULL, NULL);
INSERT INTO orders VALUES (1, '2026-05-01'), (2, '2026-05-02');
SQL
cat >"$work/contents.sql" <<'SQL'
SELECT * FROM dumped."Customers" ORDER BY id;
SELECT * FROM dumped.orders ORDER BY customer;
SELECT who FROM dumped.buyers ORDER BY who;
SELECT last_value FROM dumped."Customers_id_seq";
SELECT obj_description('dumped."Customers"'::regclass, 'pg_class');
SELECT table_name, column_name, data_type, is_nullable, column_default FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
  WHERE table_schema = 'dumped' AND table_name <> 'buyers' ORDER BY 1, ordinal_position;
SELECT conname, contype FROM pg_constraint WHERE conrelid = 'dumped."Customers"'::regclass ORDER BY 1;
SQL
check 'the tables are made' ask -f "$work/tables.sql"
check 'a plain dump is written' pg_dump -n dumped -f "$work/plain.sql"
check 'a custom dump is written' pg_dump -n dumped -Fc -f "$work/custom.dump"
check 'a dump has the rows of a partitioned table' grep -q $'^2\t2026-05-02$' "$work/plain.sql"
[ -x "$server/initdb" ] || exit $failed

chmod 777 "$work"
cd "$work" || exit 2
"${as_server[@]}" "$server/initdb" -N -A trust -U "$PGUSER" -E UTF8 --locale C -D "$work/data" >/dev/null || exit 2
"${as_server[@]}" "$server/pg_ctl" -s -w -D "$work/data" -l "$work/log" -o "-F -h '' -k $work -p 5432" start || exit 2
peer=(-h "$work" -p 5432)
has_same_contents() {
  ask -f "$work/contents.sql" >"$work/dumped" && ask "${peer[@]}" -d "$1" -f "$work/contents.sql" >"$work/restored" &&
    [ -s "$work/dumped" ] && diff "$work/dumped" "$work/restored"
}
ask "${peer[@]}" -d postgres -c 'CREATE DATABASE plain' -c 'CREATE DATABASE custom'
check 'psql restores the plain dump into PostgreSQL' ask "${peer[@]}" -d plain -f "$work/plain.sql"
check 'the plain dump has the same contents' has_same_contents plain
check 'pg_restore restores the custom dump into PostgreSQL' pg_restore "${peer[@]}" -d custom --exit-on-error "$work/custom.dump"
check 'the custom dump has the same contents' has_same_contents custom
exit $failed
