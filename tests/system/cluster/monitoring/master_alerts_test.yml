# The alerts about groups of masters. The NameNodes have the fault, and the JobTrackers nearly have it.
rule_files: ["../../../../cluster/monitoring/rules/*.yml"]
evaluation_interval: 5s
tests:
  - interval: 5s
    input_series:
      - {series: 'tusk_master_active{job="namenode", instance="a"}', values: '1x3 0x60'}
      - {series: 'tusk_master_problems{job="namenode", instance="a"}', values: '0x3 1x60'}
      - {series: 'tusk_master_active{job="jobtracker", instance="b"}', values: '1x3 0x60'}
      - {series: 'tusk_master_active{job="jobtracker", instance="c"}', values: '0x4 1x59'}
      - {series: 'tusk_master_problems{job="jobtracker", instance="c"}', values: '0x3 1x10 0x49'}
    promql_expr_test:
      - eval_time: 3m
        expr: count by (alertname, job) (ALERTS{area="masters", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NoActiveMaster", job="namenode"}', value: 1}
          - {labels: '{alertname="MasterGroupProblem", job="namenode"}', value: 1}
  - interval: 5s
    input_series:
      - {series: 'tusk_master_active{job="namenode", instance="a"}', values: '1x60'}
      - {series: 'tusk_master_voters{job="namenode", instance="a"}', values: '3x60'}
      - {series: 'tusk_master_voters_answering{job="namenode", instance="a"}', values: '3x5 2x54'}
      - {series: 'tusk_master_leader_changes_total{job="namenode", instance="a"}', values: '1+1x8 9x51'}
      - {series: 'tusk_master_active{job="jobtracker", instance="b"}', values: '1x60'}
      - {series: 'tusk_master_voters{job="jobtracker", instance="b"}', values: '3x60'}
      - {series: 'tusk_master_voters_answering{job="jobtracker", instance="b"}', values: '3x32 2x3 3x23'}
      - {series: 'tusk_master_leader_changes_total{job="jobtracker", instance="b"}', values: '1+1x3 4x56'}
      - {series: 'tusk_master_active{job="jobtracker", instance="standby"}', values: '0x60'}
      - {series: 'tusk_master_voters{job="jobtracker", instance="standby"}', values: '3x60'}
      - {series: 'tusk_master_voters_answering{job="jobtracker", instance="standby"}', values: '0x60'}
    promql_expr_test:
      - eval_time: 3m
        expr: count by (alertname, job) (ALERTS{area="masters", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StandbyMasterDown", job="namenode"}', value: 1}
          - {labels: '{alertname="FrequentFailovers", job="namenode"}', value: 1}
  - interval: 5s  # Only the active NameNode's view of the blocks counts.
    input_series:
      - {series: 'tusk_master_active{instance="active"}', values: '1x20'}
      - {series: 'tusk_master_active{instance="standby"}', values: '0x20'}
      - {series: 'tusk_namenode_missing_blocks{instance="active"}', values: '2x20'}
      - {series: 'tusk_namenode_missing_blocks{instance="standby"}', values: '2x20'}
    promql_expr_test:
      - eval_time: 1m
        expr: count by (instance) (ALERTS{alertname="BlocksMissing", alertstate="firing"})
        exp_samples: [{labels: '{instance="active"}', value: 1}]
