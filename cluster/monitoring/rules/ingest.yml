groups:
  - name: ingest
    rules:
      - alert: IngestDown
        expr: up{job="ingest"} == 0
        for: 10s
        labels: {severity: page, area: ingest}
        annotations:
          summary: The ingest server at {{ $labels.instance }} does not answer.
          action: Start it again; the end of its log says why it ended. What it has acknowledged is safe
      - alert: IngestMovesFail  # one that fails is tried again after seconds
        expr: tusk_ingest_failing_tables > 0
        for: 30s
        labels: {severity: warning, area: ingest}
        annotations:
          summary: The ingest server at {{ $labels.instance }} cannot move rows into Parquet.
          action: tusk doctor names the table and the cause
      - alert: IngestBacklogGrows  # it rises and falls with each move, so its lowest points count
        expr: min_over_time(tusk_ingest_backlog_bytes[5m]) - min_over_time(tusk_ingest_backlog_bytes[5m] offset 5m) > 64 * 2^20
        for: 10m
        labels: {severity: warning, area: ingest}
        annotations:
          summary: Rows come to {{ $labels.instance }} faster than they become Parquet, by {{ $value | humanize1024 }}B in five minutes.
          action: http://{{ $labels.instance }}/ shows for which table; give the server more processors, or the table an ingest_rate
      - alert: IngestRefusesAppends  # already_exists answers rows that were sent again, as they should be
        expr: >-
          rate(tusk_ingest_refused_total{code!="already_exists"}[2m]) / ignoring (code) group_left rate(tusk_ingest_append_seconds_count[2m]) > 0.05
        for: 5m
        labels: {severity: warning, area: ingest}
        annotations:
          summary: The ingest server at {{ $labels.instance }} answers more than 5% of appends with {{ $labels.code }}.
          action: Producers are told why. resource_exhausted is a quota or a limit, unavailable the DFS (tusk doctor); others are theirs to correct
      - alert: IngestDeadLetters
        expr: increase(tusk_ingest_dead_letters_total[1h]) > 0
        labels: {severity: warning, area: ingest}
        annotations:
          summary: Rows that came to {{ $labels.instance }} within the last hour did not fit their table.
          action: TABLE_dead_letters has them with the reason; repair them or the table, then tusk ingest retry TABLE
