# Every gateway reports all subscriptions. diagnose_subscriptions.cc in cluster/doctor has the same limits.
groups:
  - name: subscriptions
    rules:
      - alert: SubscriptionFails
        expr: max(tusk_sql_failing_subscriptions) > 0
        for: 30s
        labels: {severity: warning, area: sql}
        annotations:
          summary: '{{ $value }} subscriptions have applied no changes for half a minute, because they fail or do not run.'
          action: tusk doctor names them and the cause
      - alert: SubscriptionTableStopped
        expr: max(tusk_sql_subscription_stopped_tables) > 0
        labels: {severity: warning, area: sql}
        annotations:
          summary: '{{ $value }} subscribed tables receive no changes. Queries see their old rows.'
          action: tusk doctor names them and the remedy
      - alert: SubscriptionLags
        expr: max(tusk_sql_subscription_max_lag_seconds) > 60
        for: 5m
        labels: {severity: warning, area: sql}
        annotations:
          summary: A subscription is {{ $value | humanizeDuration }} behind its source.
          action: tusk doctor names it; give the SQL gateway more processors, or divide the tables among several subscriptions
      - alert: SubscriptionRetainsLog  # PostgreSQL stops when its disk is full
        expr: max(tusk_sql_subscription_max_retained_log_bytes) > 4 * 2^30
        for: 5m
        labels: {severity: page, area: sql}
        annotations:
          summary: A source database keeps {{ $value | humanize1024 }}B of its log for a subscription.
          action: tusk doctor names it; check the source's disk, and repair or drop the subscription
      - alert: SubscriptionDisabled  # nobody measures the log of such a subscription
        expr: max(tusk_sql_disabled_subscriptions_retaining_log) > 0
        for: 1h
        labels: {severity: warning, area: sql}
        annotations:
          summary: A subscription has been disabled for an hour, and its source keeps all of its log meanwhile.
          action: tusk doctor names it; enable or drop it
