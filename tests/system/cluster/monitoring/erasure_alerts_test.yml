# The alerts about erasure coding. Each has a case that fires and some that nearly do.
rule_files: ["../../../../cluster/monitoring/rules/*.yml"]
evaluation_interval: 15s
tests:
  - interval: 1m
    input_series:
      - {series: 'tusk_master_active{instance="standby"}', values: '0x70'}
      - {series: 'tusk_namenode_safe_mode{instance="starting"}', values: '1x70'}
      - {series: 'tusk_namenode_lost_stripes{instance="bad"}', values: '1x70'}
      - {series: 'tusk_namenode_lost_stripes{instance="good"}', values: '0x70'}
      - {series: 'tusk_namenode_lost_stripes{instance="standby"}', values: '1x70'}
      - {series: 'tusk_namenode_lost_stripes{instance="starting"}', values: '1x70'}
      - {series: 'tusk_namenode_stripe_margin{instance="bad"}', values: '0x70'}
      - {series: 'tusk_namenode_stripe_margin{instance="repaired"}', values: '0x3 1x66'}
      - {series: 'tusk_namenode_stripe_margin{instance="standby"}', values: '0x70'}
      - {series: 'tusk_namenode_stripe_margin{instance="starting"}', values: '0x70'}
      - {series: 'tusk_namenode_degraded_stripes{instance="bad"}', values: '5x70'}
      - {series: 'tusk_namenode_degraded_stripes{instance="repairing"}', values: '100-1x70'}
      - {series: 'tusk_namenode_degraded_stripes{instance="standby"}', values: '5x70'}
      - {series: 'tusk_namenode_encoding_blocked{instance="bad"}', values: '1x70'}
      - {series: 'tusk_namenode_encoding_blocked{instance="grown"}', values: '1x55 0x14'}
      - {series: 'tusk_namenode_encoding_blocked{instance="standby"}', values: '1x70'}
    promql_expr_test:
      - eval_time: 4m
        expr: count by (alertname, instance) (ALERTS{alertname=~"Stripes.*|EncodingBlocked", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StripesLost", instance="bad"}', value: 1}
      - eval_time: 6m
        expr: count by (alertname, instance) (ALERTS{alertname=~"Stripes.*|EncodingBlocked", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StripesLost", instance="bad"}', value: 1}
          - {labels: '{alertname="StripesAtRisk", instance="bad"}', value: 1}
      - {eval_time: 44m, expr: 'ALERTS{alertname=~"StripesDegraded|EncodingBlocked", alertstate="firing"}'}
      - eval_time: 61m
        expr: count by (alertname, instance) (ALERTS{alertname=~"StripesDegraded|EncodingBlocked", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StripesDegraded", instance="bad"}', value: 1}
          - {labels: '{alertname="EncodingBlocked", instance="bad"}', value: 1}
