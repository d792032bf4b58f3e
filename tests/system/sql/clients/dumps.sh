# Sourced by the checks of dumps, with $client set to their name. The server that is checked is at PGHOST:PGPORT, and "${peer[@]}"
# are the options that connect to the PostgreSQL of start_peer instead.
export PSQLRC=/dev/null PGOPTIONS='-c client_min_messages=warning -c timezone=UTC'
failed=0
work=$(mktemp -d "${TMPDIR:-/tmp}/tusk-dumps.XXXXXX")
server=/usr/lib/postgresql/15/bin
peer=(-h "$work" -p 5432)
as_server=()
[ "$(id -u)" != 0 ] || as_server=(setpriv --reuid nobody --regid nogroup --clear-groups)

ask() { psql -XAtq -v ON_ERROR_STOP=1 "$@" 2>&1; }

# check SENTENCE COMMAND...: the command succeeds.
check() {
  local output
  if output=$("${@:2}" 2>&1); then echo "passed: $client: $1"; return; fi
  failed=1
  echo "FAILED: $client: $1: $(tr -s ' \n' ' ' <<<"$output" | head -c 900)"
}

start_peer() {
  chmod 777 "$work"
  cd "$work" &&
    "${as_server[@]}" "$server/initdb" -N -A trust -U "$PGUSER" -E UTF8 --locale C -D "$work/data" >/dev/null &&
    "${as_server[@]}" "$server/pg_ctl" -s -w -D "$work/data" -l "$work/log" -o "-F -h '' -k $work -p 5432" start
}

remove_peer() {
  [ ! -e "$work/data/postmaster.pid" ] || "${as_server[@]}" "$server/pg_ctl" -s -D "$work/data" -m immediate stop
  rm -rf "$work"
}

# contents SCHEMA KINDS OPTION...: prints the definitions and the rows of the relations whose relkind is among KINDS, and the types, sorted.
contents() {
  psql -XAtq -v ON_ERROR_STOP=1 -v schema="$1" -v kinds="$2" "${@:3}" <<'SQL' | LC_ALL=C sort
SELECT oid AS namespace FROM pg_namespace WHERE nspname = :'schema' \gset
\set relations '(SELECT oid, relname, relkind, relispopulated FROM pg_class WHERE relnamespace = ' :namespace ' AND strpos(' :'kinds' ', relkind::text) > 0) AS r'
SELECT 'relation', relname, replace(relkind::text, 'p', 'r'), relispopulated, obj_description(oid, 'pg_class') FROM :relations;
SELECT 'column', relname, attnum, attname, format_type(atttypid, atttypmod), attnotnull, attidentity, pg_get_expr(adbin, adrelid), col_description(attrelid, attnum)
  FROM :relations JOIN pg_attribute ON attrelid = r.oid AND attnum > 0 LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum;
SELECT 'constraint', relname, conname, contype, CASE WHEN contype <> 'c' THEN pg_get_constraintdef(c.oid) END FROM :relations JOIN pg_constraint c ON conrelid = r.oid;
SELECT 'index', pg_get_indexdef(indexrelid), indisvalid FROM :relations JOIN pg_index ON indrelid = r.oid;
SELECT 'partition', inhparent::regclass, relname FROM :relations JOIN pg_inherits ON inhrelid = r.oid;
SELECT 'sequence', sequencename, data_type, increment_by, last_value FROM pg_sequences WHERE schemaname = :'schema';
SELECT 'enum', typname, array_agg(enumlabel::text ORDER BY enumsortorder) FROM pg_type t JOIN pg_enum ON enumtypid = t.oid WHERE typnamespace = :namespace GROUP BY 2;
SELECT 'domain', typname, format_type(typbasetype, typtypmod), typnotnull, typdefault, (SELECT count(*) FROM pg_constraint WHERE contypid = t.oid)
  FROM pg_type t WHERE typnamespace = :namespace AND typtype = 'd';
SELECT format('SELECT %L, * FROM %I.%I', 'row of ' || relname, :'schema', relname) FROM :relations WHERE relispopulated \gexec
SQL
}

# has_same_contents SCHEMA KINDS DATABASE: the server has what that database of the peer has, which includes rows.
has_same_contents() {
  contents "$1" "$2" >"$work/ours" && contents "$1" "$2" "${peer[@]}" -d "$3" >"$work/theirs" &&
    grep -q '^row of ' "$work/theirs" && diff "$work/ours" "$work/theirs"
}
