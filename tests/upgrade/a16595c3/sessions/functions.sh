# shellcheck shell=bash
# Functions of the sessions and of the script `store`, for this release and the later ones.

sql() { "${TUSK:-tusk}" sql -Atq "$@"; }

# Repeats a command until it succeeds, for at most two minutes.
await() {
  local deadline=$((SECONDS + 120))
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || { echo "gave up waiting for: $*"; return 1; }
    sleep 0.2
  done
}

# await_line FOLDER PATTERN waits until a file in that folder of the DFS has a line that matches.
has_line() { tusk dfs -cat "$1/*" | grep -x "$2"; }
await_line() { await has_line "$@"; }

# await_rows QUERY ROWS waits until a query returns these rows, with spaces between them. If it gives up, it shows what the query returns.
has_rows() { [ "$(sql -c "$1" | paste -sd ' ')" = "$2" ]; }
await_rows() { await has_rows "$@" || { sql -c "$1"; return 1; }; }

# Runs statements at the source of the subscription.
source_sql() { psql -XqAt -v ON_ERROR_STOP=1 -h "$SUBNET.9" -p 5432 -U admin -d postgres "$@"; }

# Runs a command, and shows its output only if it fails.
quietly() { "$@" >log 2>&1 || { cat log; return 1; }; }

run_python() { PATH=$PATH:$(dirname "$TUSK") "$PYTHON" -m tusk.run "$@"; }
