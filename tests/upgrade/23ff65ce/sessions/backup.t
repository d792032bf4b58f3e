All masters lose their directories, and are restored from the release's backup. That undoes the other sessions, so this one comes last.

  $ . "$TESTDIR/functions.sh"
  $ cd "$(dirname "$TUSK_CONF")"
  $ tusk restore backup --verify
  coordinator: zxid: 0x41
  jobtracker: ended jobs: 4
  namenode: files: 239, directories: 179, blocks: 232, cluster: 16063611837100885005
  The backup of yyyy-mm-dd hh:mm is intact.
  $ for master in namenode jobtracker coordinator; do quietly tusk cluster kill $master; rm -r data/$master*; done
  $ quietly tusk restore backup

Files have changed since the backup, so the NameNode stays in safe mode. The restart fails if it sees that already.

  $ tusk cluster restart down >/dev/null || true

The masters have the state of the backup's moment.

  $ await_line /copies 3; tusk dfs -ls -C /copies
  /copies/2024-01-01
  $ tusk dfs -test -e /after_backup
  [1]
  $ tusk config get dfs.lease_hard_limit
  25m
  $ await tusk coord get /limit; tusk coord get /limit
  10 (no-eol)
  $ await tusk job list; tusk job list --all | awk '/^job_/ { print $2, $10, $11 }' | sort
  SUCCEEDED flow broken
  SUCCEEDED flow daily
  SUCCEEDED flow daily
  SUCCEEDED stream every_state
