The release's example programs. Two jobs in C++ load and read a sorted table.

  $ . "$TESTDIR/functions.sh"
  $ echo 'to be or not to be' | tusk dfs -put - /hamlet; tusk tablets create words words
  $ quietly "$JOBS/load_word_counts" /hamlet words --timestamp 1000; tusk tablets scan words
  be\twords:count\t1000\t2 (esc)
  not\twords:count\t1000\t1 (esc)
  or\twords:count\t1000\t1 (esc)
  to\twords:count\t1000\t2 (esc)
  $ quietly "$JOBS/count_values" users /cities profile:city; tusk dfs -cat '/cities/part-*' | LC_ALL=C sort
  Pune\t2 (esc)
  S\xc3\xa3o Paulo\t1 (esc)

A stream in Python raises an alert, counts in windows, and rejects a line.

  $ tusk dfs -mkdir /logins
  $ { printf '{"user_id": "ann", "action": "login_failed", "timestamp": "2024-05-01T10:00:0%sZ"}\n' 1 2 3 6 7; echo '[]'; } |
  >   tusk dfs -put - /logins/log
  $ quietly run_python "$RELEASED/log_alerts.py" /logins /alerts --once; tusk dfs -cat '/alerts/*/part-*' | LC_ALL=C sort
  {"reason": "it is no JSON object", "line": "[]"}
  {"user_id": "ann", "action": "login_failed", "from": 1714557600000, "count": 3}
  {"user_id": "ann", "action": "login_failed", "from": 1714557605000, "count": 2}
  {"user_id": "ann", "alert": "5 failed logins within 5 minutes", "timestamp": 1714557607000}
  {"user_id": "ann", "minute": 1714557600000, "session_ms": 6000, "actions": {"login_failed": 5}}
