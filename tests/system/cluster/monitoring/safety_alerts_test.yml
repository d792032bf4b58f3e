# The alerts about operators' mistakes, credentials and metadata disks. Each has a case that fires and one that nearly does.
rule_files: ["../../../../cluster/monitoring/rules/*.yml"]
evaluation_interval: 5s
tests:
  - interval: 5s  # conditions that daemons report
    input_series:
      - {series: 'tusk_namenode_awaits_confirmation{instance="bad"}', values: '1x200'}
      - {series: 'tusk_namenode_awaits_confirmation{instance="confirmed"}', values: '1 1 0x198'}
      - {series: 'tusk_namenode_unknown_replicas{instance="bad"}', values: '6x200'}
      - {series: 'tusk_namenode_unknown_replicas{instance="confirmed"}', values: '6x200'}
      - {series: 'tusk_namenode_unknown_replicas{instance="good"}', values: '0x200'}
      - {series: 'tusk_namenode_refused_datanodes{instance="bad"}', values: '1x200'}
      - {series: 'tusk_namenode_refused_datanodes{instance="good"}', values: '1 1 0x198'}
      - {series: 'tusk_metadata_disk_full{instance="bad"}', values: '1x200'}
      - {series: 'tusk_metadata_disk_full{instance="low"}', values: '0x200'}
      - {series: 'tusk_metadata_disk_full{instance="good"}', values: '0x200'}
      - {series: 'tusk_metadata_available_bytes{instance="bad"}', values: '90x200'}
      - {series: 'tusk_metadata_available_bytes{instance="low"}', values: '399x200'}
      - {series: 'tusk_metadata_available_bytes{instance="good"}', values: '400x200'}
      - {series: 'tusk_metadata_reserve_bytes{instance="bad"}', values: '100x200'}
      - {series: 'tusk_metadata_reserve_bytes{instance="low"}', values: '100x200'}
      - {series: 'tusk_metadata_reserve_bytes{instance="good"}', values: '100x200'}
    promql_expr_test:
      - {eval_time: 10s, expr: 'ALERTS{instance!="", alertstate="firing"}'}
      - eval_time: 20s
        expr: count by (alertname, instance) (ALERTS{instance!="", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NameNodeAwaitsConfirmation", instance="bad"}', value: 1}
          - {labels: '{alertname="DataNodesRefused", instance="bad"}', value: 1}
          - {labels: '{alertname="MetadataDiskFull", instance="bad"}', value: 1}
      - eval_time: 16m
        expr: count by (alertname, instance) (ALERTS{alertname=~"UnknownReplicasKept|MetadataDiskFillsUp", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="UnknownReplicasKept", instance="confirmed"}', value: 1}
          - {labels: '{alertname="MetadataDiskFillsUp", instance="low"}', value: 1}

  - interval: 5s  # certificates with 31, 29 and 6 days left (the clock of the test starts at 0), and counters of rare events
    input_series:
      - {series: 'tusk_certificate_expiry_timestamp_seconds{instance="31 days"}', values: '2678400x10'}
      - {series: 'tusk_certificate_expiry_timestamp_seconds{instance="29 days"}', values: '2505600x10'}
      - {series: 'tusk_certificate_expiry_timestamp_seconds{instance="6 days"}', values: '518400x10'}
      - {series: 'tusk_refused_credentials_total{instance="now"}', values: '0x2 1x8'}
      - {series: 'tusk_refused_credentials_total{instance="long ago"}', values: '7x10'}
      - {series: 'tusk_sql_workers_invalidated_total{instance="now"}', values: '0x2 1x8'}
      - {series: 'tusk_sql_workers_invalidated_total{instance="long ago"}', values: '7x10'}
    promql_expr_test:
      - eval_time: 30s
        expr: count by (alertname, instance, severity) (ALERTS{instance!="", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="CertificateExpires", instance="29 days", severity="warning"}', value: 1}
          - {labels: '{alertname="CertificateExpires", instance="6 days", severity="warning"}', value: 1}
          - {labels: '{alertname="CertificateExpires", instance="6 days", severity="page"}', value: 1}
          - {labels: '{alertname="CredentialsRefused", instance="now", severity="warning"}', value: 1}
          - {labels: '{alertname="SqlWorkerInvalidated", instance="now", severity="warning"}', value: 1}

  - interval: 5s  # several gateways and JobTrackers report the same
    input_series:
      - {series: 'tusk_sql_failing_views{instance="a"}', values: '1x20'}
      - {series: 'tusk_sql_failing_views{instance="b"}', values: '1x20'}
      - {series: 'tusk_jobtracker_running_streams{instance="a"}', values: '1x20'}
      - {series: 'tusk_jobtracker_running_streams{instance="b"}', values: '1x20'}
    promql_expr_test:
      - eval_time: 90s
        expr: count by (alertname) (ALERTS{area=~"sql|streams", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ContinuousViewFails"}', value: 1}
          - {labels: '{alertname="StreamNotRunning"}', value: 1}

  - interval: 5s  # the coordinator is dead when Prometheus starts, then answers, then dies while it is known
    input_series:
      - {series: 'up{job="coordinator_seed", instance="first:50081"}', values: '0x5 1x3 0x10'}
      - {series: 'up{job="coordinator", instance="first:50081"}', values: '_x7 1x2 0x10'}
    promql_expr_test:
      - eval_time: 20s
        expr: count by (alertname) (ALERTS{area="coordination", alertstate="firing"})
        exp_samples: [{labels: '{alertname="CoordinatorsUnknown"}', value: 1}]
      - {eval_time: 90s, expr: 'ALERTS{alertname="CoordinatorsUnknown"}'}

  - interval: 5s  # the masters die while Prometheus is away, so their last samples say that they are up
    input_series:
      - {series: 'up{job="namenode", instance="nn:9870"}', values: '1 1'}
      - {series: 'up{job="jobtracker", instance="jt:50030"}', values: '1 1'}
      - {series: 'up{job="coordinator", instance="first:50081"}', values: '1 1'}
      - {series: 'up{job="coordinator_seed", instance="first:50081"}', values: '1 1 _x5 0x20'}
    promql_expr_test:
      - eval_time: 90s
        expr: count by (alertname) (ALERTS{alertname=~".*Down|CoordinatorsUnknown", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NameNodeDown"}', value: 1}
          - {labels: '{alertname="JobTrackerDown"}', value: 1}
          - {labels: '{alertname="CoordinatorsUnknown"}', value: 1}
