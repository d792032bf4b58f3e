# The alerts about subscriptions. Each metric is at its limit for ten minutes, and beyond it afterwards.
rule_files: ["../../../../cluster/monitoring/rules/subscriptions.yml"]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'tusk_sql_failing_subscriptions{instance="gateway"}', values: '0x10 1x70'}
      - {series: 'tusk_sql_subscription_stopped_tables{instance="gateway"}', values: '0x10 1x70'}
      - {series: 'tusk_sql_subscription_max_lag_seconds{instance="gateway"}', values: '60x10 61x70'}
      - {series: 'tusk_sql_subscription_max_retained_log_bytes{instance="gateway"}', values: '4294967296x10 4294967297x70'}
      - {series: 'tusk_sql_disabled_subscriptions_retaining_log{instance="gateway"}', values: '0x10 1x70'}
    promql_expr_test:
      - {eval_time: 10m, expr: ALERTS}
      - eval_time: 11m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SubscriptionTableStopped"}', value: 1}
      - eval_time: 16m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SubscriptionFails"}', value: 1}
          - {labels: '{alertname="SubscriptionTableStopped"}', value: 1}
          - {labels: '{alertname="SubscriptionLags"}', value: 1}
          - {labels: '{alertname="SubscriptionRetainsLog"}', value: 1}
      - eval_time: 71m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SubscriptionFails"}', value: 1}
          - {labels: '{alertname="SubscriptionTableStopped"}', value: 1}
          - {labels: '{alertname="SubscriptionLags"}', value: 1}
          - {labels: '{alertname="SubscriptionRetainsLog"}', value: 1}
          - {labels: '{alertname="SubscriptionDisabled"}', value: 1}
