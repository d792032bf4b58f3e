# Of a thousand requests to the NameNode, 999 shall be served, each within 0.1 seconds. How fast the one that may fail is used up
# decides who hears of it. Two methods do not count, as they wait: for work, and for DataNodes. Long windows are means of the
# recorded rates, which costs next to nothing.
groups:
  - name: requests_recorded
    interval: 15s
    rules:
      - record: job:tusk_namenode_requests:rate5m
        expr: sum without (instance, node, method) (rate(tusk_namenode_request_seconds_count{method!~"await_changes|await_orders|complete"}[5m]))
      - record: job:tusk_namenode_bad_requests:rate5m
        expr: >-
          job:tusk_namenode_requests:rate5m
          - sum without (instance, node, method, le) (rate(tusk_namenode_request_seconds_bucket{method!~"await_changes|await_orders|complete", le="0.1"}[5m]))
          + sum without (instance, node) (rate(tusk_namenode_requests_unserved_total[5m]))
      - record: job:tusk_namenode_bad_requests:ratio_rate5m
        expr: job:tusk_namenode_bad_requests:rate5m / (job:tusk_namenode_requests:rate5m > 0)
      - record: job:tusk_namenode_bad_requests:ratio_rate30m
        expr: avg_over_time(job:tusk_namenode_bad_requests:rate5m[30m]) / (avg_over_time(job:tusk_namenode_requests:rate5m[30m]) > 0)
      - record: job:tusk_namenode_bad_requests:ratio_rate1h
        expr: avg_over_time(job:tusk_namenode_bad_requests:rate5m[1h]) / (avg_over_time(job:tusk_namenode_requests:rate5m[1h]) > 0)
      - record: job:tusk_namenode_bad_requests:ratio_rate2h
        expr: avg_over_time(job:tusk_namenode_bad_requests:rate5m[2h]) / (avg_over_time(job:tusk_namenode_requests:rate5m[2h]) > 0)
      - record: job:tusk_namenode_bad_requests:ratio_rate6h
        expr: avg_over_time(job:tusk_namenode_bad_requests:rate5m[6h]) / (avg_over_time(job:tusk_namenode_requests:rate5m[6h]) > 0)
  - name: requests_recorded_for_days
    interval: 5m
    rules:
      - record: job:tusk_namenode_bad_requests:ratio_rate1d
        expr: avg_over_time(job:tusk_namenode_bad_requests:rate5m[1d]) / (avg_over_time(job:tusk_namenode_requests:rate5m[1d]) > 0)
      - record: job:tusk_namenode_bad_requests:ratio_rate3d
        expr: avg_over_time(job:tusk_namenode_bad_requests:rate5m[3d]) / (avg_over_time(job:tusk_namenode_requests:rate5m[3d]) > 0)
  - name: requests
    rules:
      - alert: ErrorBudgetBurnsFast
        expr: job:tusk_namenode_bad_requests:ratio_rate1h > 14.4 * 0.001 and job:tusk_namenode_bad_requests:ratio_rate5m > 14.4 * 0.001
        for: 2m
        labels: {severity: page, area: dfs, window: 1h}
        annotations: &fast
          summary: '{{ $value | humanizePercentage }} of the requests to the NameNode are slow or not served; a month of errors is used up within days.'
          action: The DFS dashboard shows which requests; then LogSyncSlow, the NameNode's processor, and its log
      - alert: ErrorBudgetBurnsFast
        expr: job:tusk_namenode_bad_requests:ratio_rate6h > 6 * 0.001 and job:tusk_namenode_bad_requests:ratio_rate30m > 6 * 0.001
        for: 15m
        labels: {severity: page, area: dfs, window: 6h}
        annotations: *fast
      - alert: ErrorBudgetBurnsSlowly
        expr: job:tusk_namenode_bad_requests:ratio_rate1d > 3 * 0.001 and job:tusk_namenode_bad_requests:ratio_rate2h > 3 * 0.001
        for: 1h
        labels: {severity: warning, area: dfs, window: 1d}
        annotations: &slowly
          summary: '{{ $value | humanizePercentage }} of the requests to the NameNode are slow or not served, more than a thousandth.'
          action: The DFS dashboard shows which requests take longer than 0.1 seconds
      - alert: ErrorBudgetBurnsSlowly
        expr: job:tusk_namenode_bad_requests:ratio_rate3d > 0.001 and job:tusk_namenode_bad_requests:ratio_rate6h > 0.001
        for: 3h
        labels: {severity: warning, area: dfs, window: 3d}
        annotations: *slowly
      - alert: RequestsFail
        expr: >-
          rate(tusk_namenode_requests_unserved_total[1m]) / sum without (method) (rate(tusk_namenode_request_seconds_count[1m])) > 0.05
        for: 30s
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The NameNode does not serve {{ $value | humanizePercentage }} of its requests.
          action: tusk doctor; then tusk logs namenode --kinds
      - alert: LogSyncSlow
        expr: histogram_quantile(0.99, sum without (method) (rate(tusk_log_sync_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning, area: daemons}
        annotations:
          summary: The log of the {{ $labels.job }} at {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a sync; every change waits for it.
          action: Give its folder a disk of its own, an SSD; iostat -x 5 shows who else writes
      - alert: SqlClientsWait
        expr: tusk_sql_waiting_sessions > 0
        for: 5m
        labels: {severity: warning, area: sql}
        annotations:
          summary: '{{ $value }} SQL sessions wait for a worker.'
          action: http://{{ $labels.instance }}/ shows what runs; raise sql.workers or cancel a statement
