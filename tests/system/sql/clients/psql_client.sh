#!/usr/bin/env bash
# psql: every form of \d with and without names, what it shows of a table, variables, \copy, \gdesc, errors. The server is PGHOST:PGPORT.
# A check that fails does not stop those after it. usage: psql_client.sh
set -uo pipefail
export PSQLRC=/dev/null PGOPTIONS= PAGER= PSQL_PAGER=
schema=psql_checks failed=0
work=$(mktemp -d "${TMPDIR:-/tmp}/tusk-psql.XXXXXX")
trap 'rm -rf "$work"' EXIT

passed() { echo "passed: psql: $1"; }
fails() { failed=1; echo "FAILED: psql: $1: $(tr -s ' \n' ' ' <<<"$2" | head -c 600)"; }
ask() { timeout 60 psql -X -v ON_ERROR_STOP=1 "$@" 2>&1; }
# finds SENTENCE COMMAND TEXT...: the answer has each of the texts; spaces count as one.
finds() {
  local sentence=$1 answer text
  answer=$(ask -c "$2") || { fails "$sentence" "$answer"; return; }
  answer=$(tr -s ' ' <<<"$answer")
  shift 2
  for text in "$@"; do
    grep -qF -- "$text" <<<"$answer" || { fails "$sentence" "\"$text\" is not in: $answer"; return; }
  done
  passed "$sentence"
}
# answers SENTENCE EXPECTED ARGUMENTS...: without decoration, the answer is exactly this.
answers() {
  local sentence=$1 expected=$2 found
  shift 2
  found=$(ask -At "$@")
  [ "$found" = "$expected" ] && passed "$sentence" || fails "$sentence" "found \"$found\", expected \"$expected\""
}

cat >"$work/tables.sql" <<SQL
SET client_min_messages = warning;
DROP SCHEMA IF EXISTS $schema CASCADE;
CREATE SCHEMA $schema;
COMMENT ON SCHEMA $schema IS 'for psql';
CREATE TABLE $schema.customers (id bigint NOT NULL, name varchar(40) NOT NULL, balance numeric(12,2) DEFAULT 0, seen timestamp(3) with time zone, tags text[],
  CONSTRAINT customers_pkey PRIMARY KEY (id), CONSTRAINT balance_positive CHECK (balance >= 0));
COMMENT ON TABLE $schema.customers IS 'who buys';
COMMENT ON COLUMN $schema.customers.name IS 'as on the card';
CREATE TABLE $schema.visits (customer bigint CONSTRAINT visitor REFERENCES $schema.customers (id));
CREATE TABLE $schema.orders (id int, day date) PARTITION BY LIST (day);
CREATE VIEW $schema.rich AS SELECT id, name FROM $schema.customers WHERE balance > 1000;
INSERT INTO $schema.customers SELECT n, 'name ' || n, n * 100, '2024-02-29 12:30:00.123+00', ARRAY['a', 'b'] FROM generate_series(1, 20) AS n;
SQL
if answer=$(ask -q -f "$work/tables.sql"); then passed "a script makes tables"; else fails "a script makes tables" "$answer"; fi

finds '\dt finds tables' "\\dt $schema.*" 'List of relations' "$schema | customers | table |" "$schema | orders | partitioned table |"
finds '\dv+ finds views' "\\dv+ $schema.*" "$schema | rich | view |"
finds '\dt+ shows comments' "\\dt+ $schema.c*" 'who buys'
finds '\d shows columns and constraints' "\\d $schema.customers" "Table \"$schema.customers\"" 'id | bigint | | not null |' 'name | character varying(40) | | not null |' \
  'balance | numeric(12,2) | | |' 'seen | timestamp(3) with time zone |' 'tags | text[] |' '"customers_pkey" PRIMARY KEY, btree (id)' '"balance_positive" CHECK (balance >= 0'
finds '\d shows foreign keys' "\\d $schema.visits" "\"visitor\" FOREIGN KEY (customer) REFERENCES $schema.customers(id)"
finds '\d shows the tables that refer to a table' "\\d $schema.customers" 'Referenced by:' "TABLE \"$schema.visits\" CONSTRAINT \"visitor\""
answers 'a foreign key is found by the table that it refers to' visitor \
  -c "SELECT conname FROM pg_constraint WHERE contype = 'f' AND confrelid = '$schema.customers'::regclass"
finds '\d+ shows comments of columns' "\\d+ $schema.customers" 'as on the card' 'Access method:'
finds '\d+ shows partition keys' "\\d+ $schema.orders" "Partitioned table \"$schema.orders\"" 'Partition key: LIST (day)'
finds '\d+ shows the query of a view' "\\d+ $schema.rich" "View \"$schema.rich\"" 'View definition:' 'balance > '
finds '\dn+ finds schemas' "\\dn+ $schema" 'for psql'
finds '\l finds the database' '\l' 'List of databases' "$(ask -At -c 'SELECT current_database()') |"
finds '\du finds users' '\du' "$(ask -At -c 'SELECT current_user') |"
finds '\di finds keys' "\\di $schema.*" "$schema | customers_pkey | index |"
finds '\dT finds types' '\dT pg_catalog.int8' 'pg_catalog | bigint |'
finds '\sv shows a view' "\\sv $schema.rich" "CREATE OR REPLACE VIEW $schema.rich AS"
answers '\gdesc tells types without running' $'id|bigint\nbalance|numeric(12,2)' -f <(echo "SELECT id, balance FROM $schema.customers \\gdesc")
answers 'a table that is not there is said so' "Did not find any relation named \"$schema.missing\"." -c "\\d $schema.missing"

# None may be an error of the server's, whatever it finds.
errors=
for form in d da dA dAc dAf dAo dAp db dc dC dconfig dd ddp dD des det deu dew df dF dFd dFp dFt dg di dl dL dm dn do dO dp dP drds dRp dRs ds dt dT du dv dx dX dy dE l z; do
  for name in '' ' c*'; do
    for plus in '' +; do
      answer=$(timeout 60 psql -X -c "\\$form$plus$name" 2>&1 >/dev/null | grep -A2 'ERROR:\|server\|connection' | tr '\n' ' ')
      [ -z "$answer" ] || errors+="\\$form$plus$name: $answer"$'\n'
    done
  done
done
[ -z "$errors" ] && passed 'every form of \d is answered' || fails 'every form of \d is answered' "$(wc -l <<<"$errors") errors, the first: $errors"

answers 'rows come unaligned' $'1|name 1|100.00|2024-02-29 12:30:00.123+00|{a,b}\n2|name 2|200.00|2024-02-29 12:30:00.123+00|{a,b}' \
  -c 'SET TimeZone = UTC' -c "SELECT * FROM $schema.customers ORDER BY id LIMIT 2" -q
answers 'SET LOCAL ends with its transaction, and ROLLBACK undoes SET' $'b\na\na' -q -c "SET my.word = a" -c BEGIN -c "SET LOCAL my.word = b" \
  -c 'SHOW my.word' -c COMMIT -c 'SHOW my.word' -c BEGIN -c "SET my.word = c" -c ROLLBACK -c 'SHOW my.word'
answers 'an error does not undo an earlier SET' $'ERROR:  division by zero\na' -q -v ON_ERROR_STOP=0 -c "SET my.word = a" -c 'SELECT 1/0' -c 'SHOW my.word'
answers 'variables are put in quoted' "it's|x" -v "word=it's" -f <(echo "SELECT :'word', 'x';")
answers 'FETCH_COUNT reads through a cursor' 210 -v FETCH_COUNT=7 -f <(printf 'SELECT sum(n) FROM (SELECT n FROM generate_series(1, 20) AS n) AS s;\n')
printf '1,one\n2,\n' >"$work/in.csv"
answers '\copy goes in and out' $'1,one\n2,' -c "CREATE TABLE $schema.copied (n int, word text)" -c "\\copy $schema.copied FROM '$work/in.csv' CSV" \
  -c "\\copy (SELECT * FROM $schema.copied ORDER BY n) TO '$work/out.csv' CSV" -c "\\! cat $work/out.csv" -q
answers 'an error shows the place' $'ERROR:  column "missing" does not exist\nLINE 1: SELECT 1, missing\n                  ^' -c 'SELECT 1, missing'
answers 'a transaction that failed ends with ROLLBACK' $'BEGIN\nERROR:  division by zero\nROLLBACK' -v ON_ERROR_STOP=0 -c BEGIN -c 'SELECT 1/0' -c COMMIT
answers 'all is removed' $'SET\nDROP SCHEMA' -c "SET client_min_messages = warning; DROP SCHEMA $schema CASCADE"
exit $failed
