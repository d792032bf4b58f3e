The release's repository has a full and an incremental backup. A file and a table come back from them while the cluster runs.

  $ . "$TESTDIR/functions.sh"
  $ cd "$(dirname "$TUSK_CONF")"
  $ tusk backups list repository | awk '{ print $2 }'
  complete
  complete
  $ for backup in repository/2*; do quietly tusk backups verify repository --backup "${backup#*/}"; done
  $ quietly tusk backups restore repository --backup "$(ls repository | grep -m 1 '^2')" --path /backed_up --to /first; tusk dfs -cat /first
  first
  $ quietly tusk backups restore repository --path /backed_up --to /second; tusk dfs -cat /second
  first
  second
  $ quietly tusk backups restore repository --table market.grid --to old_grid; sql -c 'SELECT count(*), sum(x + y) FROM old_grid'
  100|900

Added: a copy of the repository takes a further backup, which still has all files after the release's own backups have expired.

  $ cp -r repository continued; quietly tusk backups create continued; quietly tusk backups verify continued
  $ quietly tusk backups expire continued --keep 1; quietly tusk backups verify continued
  $ tusk backups list continued | awk '$2 != "expired" { print $2 }'
  complete
  $ quietly tusk backups restore continued --path /backed_up --to /third; tusk dfs -cat /third
  first
  second

All masters lose their directories, and are restored from the backup of the metadata. The NameNode may stay in safe mode, which fails the restart.

  $ quietly tusk restore backup --verify
  $ for master in namenode jobtracker coordinator; do quietly tusk cluster kill $master; rm -r data/$master*; done
  $ quietly tusk restore backup
  $ tusk cluster restart down >/dev/null || true
  $ await_line /copies 3; tusk dfs -test -e /after_backup
  [1]
  $ await tusk coord get /limit; tusk coord get /limit
  10 (no-eol)
  $ await tusk job list; tusk job list --all | grep -c 'SUCCEEDED.*tusk job streaming'
  1
