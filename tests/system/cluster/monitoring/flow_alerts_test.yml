# The alerts about workflows. For ten minutes all is well, though one of two schedulers is down.
rule_files: ["../../../../cluster/monitoring/rules/flows.yml"]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="scheduler", instance="a"}', values: '0x30'}
      - {series: 'up{job="scheduler", instance="b"}', values: '1x20 0x10'}
      - {series: 'tusk_scheduler_failed_runs{flow="daily", instance="a"}', values: '0x30'}
      - {series: 'tusk_scheduler_failed_runs{flow="daily", instance="b"}', values: '0x10 2x5 0x15'}
      - {series: 'tusk_scheduler_late_runs{flow="hourly", instance="b"}', values: '0x10 1x5 0x15'}
      - {series: 'tusk_scheduler_flows{state="active", instance="b"}', values: '2x30'}
      - {series: 'tusk_scheduler_flows{state="unreadable", instance="b"}', values: '0x10 1x5 0x15'}
    promql_expr_test:
      - {eval_time: 10m, expr: ALERTS}
      - eval_time: 12m
        expr: count by (alertname, flow) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="FlowRunFailed", flow="daily"}', value: 1}
          - {labels: '{alertname="FlowRunLate", flow="hourly"}', value: 1}
          - {labels: '{alertname="FlowUnreadable"}', value: 1}
      - {eval_time: 20m, expr: ALERTS}
      - eval_time: 22m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="SchedulerDown"}', value: 1}
