#!/usr/bin/env bash
# Restores public sample databases into the server at PGHOST:PGPORT and into a new PostgreSQL, and compares their tables. Then it restores a
# dump of the server into PostgreSQL, and compares again. It replaces the schema public. DIRECTORY holds these files, unchanged:
#   Chinook_PostgreSql.sql               of github.com/lerocha/chinook-database, version 1.4.5
#   northwind.sql                        of github.com/pthom/northwind_psql
#   pagila-schema.sql, pagila-data.sql   of github.com/devrimgunduz/pagila, commit e0e35a6; later ones need a newer PostgreSQL
# usage: samples_client.sh DIRECTORY [NAME...]
set -uo pipefail
client=samples samples=$(realpath "$1")
. "$(dirname "${BASH_SOURCE[0]}")/dumps.sh"
trap remove_peer EXIT
start_peer || exit 2
[ "$PGUSER" = postgres ] || ask "${peer[@]}" -d postgres -c 'CREATE ROLE postgres'

# These are all that may fail: statements on databases, PL/pgSQL, triggers and Pagila's aggregate, and those that need one of them.
expected='DATABASE|database|plpgsql|TRIGGER|trigger|AGGREGATE|group_concat|actor_info|film_list|get_customer_balance|inventory_held_by_customer|inventory_in_stock|last_updated|rewards_report'
restores() {
  cat "$@" | psql -Xq -f - 2>"$work/errors" >/dev/null && ! grep 'ERROR:' "$work/errors" | grep -vE "$expected"
}
restores_into_peer() { pg_dump -n public -Fc | pg_restore "${peer[@]}" -d "$1" --exit-on-error --clean --if-exists; }

names=("${@:2}")
[ $# -gt 1 ] || names=(chinook northwind pagila)
for name in "${names[@]}"; do
  case $name in
    chinook) files=("$samples/Chinook_PostgreSql.sql") ;;
    northwind) files=("$samples/northwind.sql") ;;
    pagila) files=("$samples/pagila-schema.sql" "$samples/pagila-data.sql") ;;
  esac
  ask -c 'DROP SCHEMA public CASCADE' -c 'CREATE SCHEMA public' -c 'GRANT ALL ON SCHEMA public TO PUBLIC' >/dev/null
  ask "${peer[@]}" -d postgres -c "CREATE DATABASE $name" -c "CREATE DATABASE ${name}_dumped"
  cat "${files[@]}" | psql -Xq "${peer[@]}" -d "$name" >/dev/null 2>&1
  check "$name is restored" restores "${files[@]}"
  check "$name has the same tables as in PostgreSQL" has_same_contents public rp "$name"
  check "a dump of $name is restored into PostgreSQL" restores_into_peer "${name}_dumped"
  check "the dump of $name has the same tables and views" has_same_contents public rpvm "${name}_dumped"
done
exit $failed
