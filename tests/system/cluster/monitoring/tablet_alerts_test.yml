# The alerts of tablet servers. A takeover, one failed flush and the errors of clients are no reason for one.
rule_files: [../../../../cluster/monitoring/rules/tablets.yml]
evaluation_interval: 5s
tests:
  - interval: 5s
    input_series:
      - {series: 'up{job="tabletserver", instance="first"}', values: '1x2 0x30'}
      - {series: 'up{job="tabletserver", instance="second"}', values: '1x4 0 1x10 0x15'}
    promql_expr_test:
      - eval_time: 35s
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="TabletServerDown", instance="first"}', value: 1}
      - eval_time: 2m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="TabletServerDown"}', value: 2}
          - {labels: '{alertname="NoTabletServer"}', value: 1}
  - interval: 10s
    input_series:
      - {series: 'tusk_tablets_ready{instance="bad"}', values: '0x60'}
      - {series: 'tusk_tablets_ready{instance="good"}', values: '1x58 0 0'}
      - {series: 'tusk_tablets_failing{instance="bad"}', values: '1x60'}
      - {series: 'tusk_tablets_failing{instance="good"}', values: '0x60'}
      - {series: 'tusk_tablets_unassigned{instance="bad"}', values: '0x60'}
      - {series: 'tusk_tablets_unassigned{instance="good"}', values: '0x58 9 9'}
      - {series: 'tusk_tablets_maintenance_failing{instance="bad"}', values: '0x54 1x5'}
      - {series: 'tusk_tablets_maintenance_failing{instance="good"}', values: '0x56 1x3'}
      - {series: 'tusk_tablets_call_seconds_count{instance="bad", method="ReadRows"}', values: '0+500x60'}
      - {series: 'tusk_tablets_call_seconds_count{instance="bad", method="MutateRow"}', values: '0+500x60'}
      - {series: 'tusk_tablets_call_seconds_count{instance="good", method="ReadRows"}', values: '0+500x60'}
      - {series: 'tusk_tablets_call_seconds_count{instance="good", method="MutateRow"}', values: '0+500x60'}
      - {series: 'tusk_tablets_failed_calls_total{instance="bad", code="RESOURCE_EXHAUSTED"}', values: '0+60x60'}
      - {series: 'tusk_tablets_failed_calls_total{instance="good", code="UNAVAILABLE"}', values: '0+40x60'}
      - {series: 'tusk_tablets_failed_calls_total{instance="good", code="PERMISSION_DENIED"}', values: '0+500x60'}
    promql_expr_test:
      - eval_time: 10m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="TabletServerNotReady", instance="bad"}', value: 1}
          - {labels: '{alertname="TabletsUnavailable", instance="bad"}', value: 1}
          - {labels: '{alertname="TabletMaintenanceFails", instance="bad"}', value: 1}
          - {labels: '{alertname="TabletCallsFail", instance="bad"}', value: 1}
