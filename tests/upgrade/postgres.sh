# shellcheck shell=bash
# The PostgreSQL server at SUBNET.9 that a stored subscription follows. A subscription resumes only from the same server and replication slot, so
# the server's directory is stored with the cluster. Only the major version that wrote the directory opens it.

# PostgreSQL refuses to run as root.
run_postgres() { setpriv --reuid nobody --regid nogroup --clear-groups env -C / "/usr/lib/postgresql/15/bin/$1" -D "${@:2}"; }

create_postgres() {
  install -d -o nobody -g nogroup "$1"
  run_postgres initdb "$1" -U admin -A trust -E UTF8 --locale=C --no-sync --wal-segsize=1 >/dev/null
  echo 'host all all 127.0.0.0/8 trust' >"$1/pg_hba.conf"
  printf '%s\n' "listen_addresses = '$SUBNET.9'" "unix_socket_directories = ''" 'wal_level = logical' 'wal_recycle = off' 'fsync = off' \
    'full_page_writes = off' 'autovacuum = off' >"$1/postgresql.conf"
}

start_postgres() { run_postgres pg_ctl "$1" -s -w -l "$1/log" start; }

# stop_postgres DIRECTORY [MODE]
stop_postgres() { [ ! -e "$1/postmaster.pid" ] || run_postgres pg_ctl "$1" -s -m "${2:-immediate}" stop; }
