What was acknowledged before all processes were killed, with two files open and a lock held. The lock comes first, while its holder's session lasts.

  $ tusk coord why /lock | grep -om 1 '(holder)'
  (holder)

  $ tusk dfs -ls -R /kept /open
  -rw-r--r--   3 root supergroup          6 yyyy-mm-dd hh:mm /kept/10:30
  -rw-r--r--   3 root supergroup      70000 yyyy-mm-dd hh:mm /kept/blocks
  -rw-r--r--   3 root supergroup          5 yyyy-mm-dd hh:mm /kept/caf\xe9 (esc)
  -rw-r--r--   3 root supergroup         13 yyyy-mm-dd hh:mm /kept/small1
  drwxr-xr-x   - root supergroup          0 yyyy-mm-dd hh:mm /kept/sub
  -rw-r--r--   3 root supergroup          8 yyyy-mm-dd hh:mm /kept/sub/moved
  -rw-r--r--   3 root supergroup      65536 yyyy-mm-dd hh:mm /open/long
  drwxr-xr-x   - root supergroup          0 yyyy-mm-dd hh:mm /open/ready
  -rw-r--r--   3 root supergroup          0 yyyy-mm-dd hh:mm /open/short
  $ tusk dfs -checksum -R -verify /kept
  /kept/10:30\tCOMPOSITE-CRC32C\t4e6e7c23 (esc)
  /kept/blocks\tCOMPOSITE-CRC32C\tf152fa86 (esc)
  /kept/caf\xe9\tCOMPOSITE-CRC32C\te9e5d93e (esc)
  /kept/small1\tCOMPOSITE-CRC32C\tfefe5017 (esc)
  /kept/sub/moved\tCOMPOSITE-CRC32C\t716ba6ee (esc)
  $ tusk dfs -cat /kept/small1 /kept/sub/moved
  small 1
  more
  small 2
  $ tusk dfs -cat /kept/.snapshot/first/blocks | md5sum; seq 30000 | md5sum
  0a61f0919f546ce04fc119b028b88a2e  -
  0a61f0919f546ce04fc119b028b88a2e  -
  $ tusk snapshotDiff /kept first .
  Difference between snapshot first and current directory under directory /kept:
  M\t./blocks (esc)
  
  $ tusk fsck / -openforwrite | grep -o '/open/[a-z]*' | sort -u
  /open/long
  /open/short
  $ tusk dfs -cat /open/short; tusk dfs -cat /open/long | wc -c
  synced
  100000
  $ tusk debug recoverLease -path /open/short -retries 10; tusk debug recoverLease -path /open/long -retries 10
  recoverLease SUCCEEDED on /open/short
  recoverLease SUCCEEDED on /open/long
  $ echo more | tusk dfs -appendToFile - /open/short; tusk dfs -cat /open/short
  synced
  more
  $ tusk dfs -checksum -verify /open/long
  /open/long\tCOMPOSITE-CRC32C\t934f1aaf (esc)
  $ tusk fsck / | tail -n 1
  The filesystem under path '/' is HEALTHY

Names that are refused for new files can be read, renamed and deleted.

  $ tusk dfs -cat /kept/10:30 $'/kept/caf\xe9'
  10:30
  caf\xe9 (esc)
  $ tusk dfs -mv /kept/10:30 /kept/half-past; tusk dfs -mv $'/kept/caf\xe9' /kept/coffee; tusk dfs -ls -C /kept
  /kept/blocks
  /kept/coffee
  /kept/half-past
  /kept/small1
  /kept/sub
  $ tusk dfs -rm -r -skipTrash /kept/half-past /kept/coffee
  Deleted /kept/half-past
  Deleted /kept/coffee
  $ tusk dfs -ls -C /kept/.snapshot/first
  /kept/.snapshot/first/10:30
  /kept/.snapshot/first/blocks
  /kept/.snapshot/first/caf\xe9 (esc)
  /kept/.snapshot/first/small1
  /kept/.snapshot/first/sub

  $ tusk coord get /kept
  a value (no-eol)
  $ tusk coord lock /lock -- echo 'the lock is free'
  the lock is free
