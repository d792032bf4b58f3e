# When alerts fire, and when not: each test has a case that must fire beside one that nearly does, and expects the first alone.
# Run by test_monitoring_files.py, or: promtool test rules tests/system/cluster/monitoring/alerts_test.yml
rule_files: ["../../../../cluster/monitoring/rules/*.yml"]
evaluation_interval: 5s
tests:
  - interval: 5s  # a node that misses one scrape is not down
    input_series:
      - {series: 'up{job="datanode", instance="dead:9864", node="dead"}', values: '1x2 0x10'}
      - {series: 'up{job="datanode", instance="busy:9864", node="busy"}', values: '1x2 0 1x2 0 0 1x9'}
      - {series: 'up{job="tasktracker", instance="dead:50060"}', values: '1x2 0x10'}
      - {series: 'up{job="tasktracker", instance="busy:50060"}', values: '1x2 0 1x2 0 0 1x9'}
      - {series: 'up{job="coordinator", instance="dead:50081"}', values: '1x2 0x10'}
      - {series: 'up{job="coordinator", instance="busy:50081"}', values: '1x2 0 1x2 0 0 1x9'}
      - {series: 'up{job="sqlgateway", instance="dead:5480"}', values: '1x2 0x10'}
      - {series: 'up{job="sqlgateway", instance="busy:5480"}', values: '1x2 0 1x2 0 0 1x9'}
      - {series: 'up{job="ingest", instance="dead:9061"}', values: '1x2 0x10'}
      - {series: 'up{job="ingest", instance="busy:9061"}', values: '1x2 0 1x2 0 0 1x9'}
      - {series: 'up{job="s3gateway", instance="dead:9879"}', values: '1x2 0x10'}
      - {series: 'up{job="s3gateway", instance="busy:9879"}', values: '1x2 0 1x2 0 0 1x9'}
    alert_rule_test:
      - {eval_time: 20s, alertname: DataNodeDown}
      - eval_time: 25s
        alertname: DataNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, area: dfs, job: datanode, instance: 'dead:9864', node: dead}
            exp_annotations:
              summary: The DataNode dead does not answer.
              action: Start it again; if it is gone for good, tusk dfsadmin -decommission dead
    promql_expr_test:
      - {eval_time: 20s, expr: 'ALERTS{alertname=~".*Down", instance!="", alertstate="firing"}'}
      - eval_time: 50s
        expr: count by (alertname, instance) (ALERTS{alertname=~".*Down", instance!="", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="DataNodeDown", instance="dead:9864"}', value: 1}
          - {labels: '{alertname="TaskTrackerDown", instance="dead:50060"}', value: 1}
          - {labels: '{alertname="CoordinatorDown", instance="dead:50081"}', value: 1}
          - {labels: '{alertname="SqlGatewayDown", instance="dead:5480"}', value: 1}
          - {labels: '{alertname="IngestDown", instance="dead:9061"}', value: 1}
          - {labels: '{alertname="S3GatewayDown", instance="dead:9879"}', value: 1}

  - interval: 5s  # an S3 gateway may fail a few requests
    input_series:
      - {series: 'tusk_s3gateway_requests_total{instance="failing:9879"}', values: '0+100x60'}
      - {series: 'tusk_s3gateway_server_errors_total{instance="failing:9879"}', values: '0+6x60'}
      - {series: 'tusk_s3gateway_requests_total{instance="busy:9879"}', values: '0+100x60'}
      - {series: 'tusk_s3gateway_server_errors_total{instance="busy:9879"}', values: '0+4x60'}
    promql_expr_test:
      - eval_time: 4m
        expr: count by (alertname, instance) (ALERTS{alertname="S3RequestsFail", alertstate="firing"})
        exp_samples: [{labels: '{alertname="S3RequestsFail", instance="failing:9879"}', value: 1}]

  - interval: 5s  # masters that answer, then do not, then are not even known
    input_series:
      - {series: 'up{job="namenode", instance="nn:9870"}', values: '1x5 0x5 _x10'}
      - {series: 'up{job="jobtracker", instance="jt:50030"}', values: '1x5 0x5 _x10'}
    promql_expr_test:
      - {eval_time: 35s, expr: 'ALERTS{alertname=~"NameNodeDown|JobTrackerDown", alertstate="firing"}'}
      - &masters_are_down
        eval_time: 40s
        expr: count by (alertname) (ALERTS{alertname=~"NameNodeDown|JobTrackerDown", alertstate="firing"})
        exp_samples: [{labels: '{alertname="NameNodeDown"}', value: 1}, {labels: '{alertname="JobTrackerDown"}', value: 1}]
      - {<<: *masters_are_down, eval_time: 100s}

  - interval: 5s  # what the NameNode knows of blocks, nodes and room; right after its start it still waits for DataNodes
    input_series:
      - {series: 'tusk_namenode_missing_blocks{instance="bad"}', values: '0x3 2x200'}
      - {series: 'tusk_namenode_missing_blocks{instance="starting"}', values: '9x203'}
      - {series: 'tusk_namenode_safe_mode{instance="bad"}', values: '0x203'}
      - {series: 'tusk_namenode_safe_mode{instance="starting"}', values: '1x203'}
      - {series: 'tusk_namenode_dead_datanodes{instance="bad"}', values: '0x3 1x200'}
      - {series: 'tusk_namenode_dead_datanodes{instance="good"}', values: '0x3 1x10 0x190'}
      - {series: 'tusk_namenode_slow_datanodes{instance="bad"}', values: '0x3 1x200'}
      - {series: 'tusk_namenode_slow_datanodes{instance="good"}', values: '0x3 1x50 0x150'}
      - {series: 'tusk_datanode_failed_folders{instance="bad"}', values: '0x3 1x200'}
      - {series: 'tusk_datanode_failed_folders{instance="good"}', values: '0x203'}
    promql_expr_test:
      - {eval_time: 25s, expr: 'ALERTS{alertname="BlocksMissing", alertstate="firing"}'}
      - &dfs_is_bad
        eval_time: 40s
        expr: count by (alertname, instance) (ALERTS{area="dfs", instance!="", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="BlocksMissing", instance="bad"}', value: 1}
          - {labels: '{alertname="DataFolderFailed", instance="bad"}', value: 1}
      - <<: *dfs_is_bad
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="BlocksMissing", instance="bad"}', value: 1}
          - {labels: '{alertname="DataFolderFailed", instance="bad"}', value: 1}
          - {labels: '{alertname="DataNodesSilent", instance="bad"}', value: 1}
          - {labels: '{alertname="DataNodeSlow", instance="bad"}', value: 1}

  - interval: 5s  # coordinators: an election takes a moment; one without a leader is a page, also when none answers
    input_series:
      - {series: 'up{job="coordinator", instance="a"}', values: '1x60'}
      - {series: 'tusk_coordination_leads{job="coordinator", instance="a"}', values: '1x3 0 0 1x10 0x46'}
    promql_expr_test:
      - {eval_time: 70s, expr: 'ALERTS{alertname="CoordinatorsHaveNoLeader", alertstate="firing"}'}
      - {eval_time: 100s, expr: 'count(ALERTS{alertname="CoordinatorsHaveNoLeader", alertstate="firing"})', exp_samples: [{labels: '{}', value: 1}]}
  - interval: 5s
    input_series: [{series: 'up{job="coordinator", instance="a"}', values: '0x60'}]
    promql_expr_test:
      - {eval_time: 20s, expr: 'count(ALERTS{alertname="CoordinatorsHaveNoLeader", alertstate="firing"})', exp_samples: [{labels: '{}', value: 1}]}
  - interval: 5s  # one follows at once, one is seconds behind, one stands; and one group elects over and over
    input_series:
      - {series: 'tusk_coordination_zxid{job="coordinator", instance="leader"}', values: '0+10x60'}
      - {series: 'tusk_coordination_zxid{job="coordinator", instance="follower"}', values: '0 0+10x59'}
      - {series: 'tusk_coordination_zxid{job="coordinator", instance="standing"}', values: '0+10x10 100x50'}
      - {series: 'tusk_coordination_term{instance="restless"}', values: '1x5 2x5 3x5 4x5 5x40'}
      - {series: 'tusk_coordination_term{instance="calm"}', values: '1x5 2x55'}
    promql_expr_test:
      - eval_time: 4m
        expr: count by (alertname, instance) (ALERTS{area="coordination", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="CoordinatorBehind", instance="standing"}', value: 1}
          - {labels: '{alertname="ManyElections", instance="restless"}', value: 1}

  - interval: 5s  # streams; one has nothing to do, one works on a batch for seconds, one hangs. Time begins at 0
    input_series:
      - {series: 'tusk_stream_at_work_since_timestamp_seconds{stream="idle"}', values: '0x120'}
      - {series: 'tusk_stream_at_work_since_timestamp_seconds{stream="busy"}', values: '1+5x120'}
      - {series: 'tusk_stream_at_work_since_timestamp_seconds{stream="hangs"}', values: '5x120'}
      - {series: 'tusk_stream_waiting_outputs{stream="hangs"}', values: '0 1x120'}
      - {series: 'tusk_stream_waiting_outputs{stream="busy"}', values: '0 1x5 0x115'}
      - {series: 'tusk_stream_failures_total{stream="hangs"}', values: '0x4 1x4 2x4 3x4 4x104'}
      - {series: 'tusk_stream_failures_total{stream="busy"}', values: '0x4 1x116'}
      - {series: 'tusk_jobtracker_running_streams{instance="jt"}', values: '3x120'}
      - {series: 'up{job="stream", stream="busy"}', values: '1x120'}
      - {series: 'up{job="stream", stream="idle"}', values: '1x120'}
      - {series: 'up{job="stream", stream="hangs"}', values: '1x60 stale'}
    promql_expr_test:
      - {eval_time: 50s, expr: 'ALERTS{alertname=~"StreamStandsStill|StreamNotRunning", alertstate="firing"}'}
      - eval_time: 60s
        expr: count by (alertname, stream) (ALERTS{alertname=~"StreamStandsStill|StreamNotRunning", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StreamStandsStill", stream="hangs"}', value: 1}
      - &streams_hang
        eval_time: 3m
        expr: count by (alertname, stream) (ALERTS{area="streams", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StreamStandsStill", stream="hangs"}', value: 1}
          - {labels: '{alertname="StreamOutputRefuses", stream="hangs"}', value: 1}
          - {labels: '{alertname="StreamFails", stream="hangs"}', value: 1}
      - <<: *streams_hang
        eval_time: 595s
        exp_samples:
          - {labels: '{alertname="StreamStandsStill", stream="hangs"}', value: 1}
          - {labels: '{alertname="StreamOutputRefuses", stream="hangs"}', value: 1}
          - {labels: '{alertname="StreamFails", stream="hangs"}', value: 1}
          - {labels: '{alertname="StreamNotRunning"}', value: 1}

  - interval: 5s  # daemons
    input_series:
      - {series: 'process_start_time_seconds{job="datanode", instance="restless"}', values: '1x5 2x5 3x5 4x5 5x100'}
      - {series: 'process_start_time_seconds{job="datanode", instance="calm"}', values: '1x5 2x115'}
      - {series: 'process_open_fds{instance="full"}', values: '95x120'}
      - {series: 'process_open_fds{instance="half"}', values: '50x120'}
      - {series: 'process_max_fds{instance="full"}', values: '100x120'}
      - {series: 'process_max_fds{instance="half"}', values: '100x120'}
      - {series: 'tusk_machine_tcp_listen_overflows_total{instance="full"}', values: '0+1x120'}
      - {series: 'tusk_machine_tcp_listen_overflows_total{instance="half"}', values: '7x120'}
      - {series: 'tusk_machine_time_seconds{instance="late"}', values: '-60+5x120'}
      - {series: 'tusk_machine_time_seconds{instance="right"}', values: '-1+5x120'}
      - {series: 'alertmanager_notifications_failed_total{instance="am", integration="webhook"}', values: '0+1x120'}
      - {series: 'alertmanager_notifications_failed_total{instance="am", integration="email"}', values: '3x120'}
      - {series: 'prometheus_rule_evaluation_failures_total{instance="bad"}', values: '0+1x120'}
      - {series: 'prometheus_rule_evaluation_failures_total{instance="good"}', values: '1x120'}
      - {series: 'tusk_sql_waiting_sessions{instance="full"}', values: '1x120'}
      - {series: 'tusk_sql_waiting_sessions{instance="half"}', values: '1x50 0 1x50 0 1x18'}
    promql_expr_test:
      - eval_time: 9m
        expr: count by (alertname, instance) (ALERTS{area=~"daemons|network|monitoring|sql", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
          - {labels: '{alertname="DaemonRestartsOften", instance="restless"}', value: 1}
          - {labels: '{alertname="DescriptorsRunOut", instance="full"}', value: 1}
          - {labels: '{alertname="ConnectionsDropped", instance="full"}', value: 1}
          - {labels: '{alertname="ClockWrong", instance="late"}', value: 1}
          - {labels: '{alertname="AlertsNotDelivered", instance="am"}', value: 1}
          - {labels: '{alertname="RulesFail", instance="bad"}', value: 1}
          - {labels: '{alertname="SqlClientsWait", instance="full"}', value: 1}

  - interval: 5s  # more than 1,500 connections, more than 5 % of the requests not served
    input_series:
      - {series: 'tusk_sql_sessions{instance="crowded"}', values: '1501x30'}
      - {series: 'tusk_coordination_connections{instance="at the limit"}', values: '1500x30'}
      - {series: 'tusk_datanode_connections{instance="for a moment"}', values: '9x10 4000 4000 9x20'}
      - {series: 'tusk_namenode_request_seconds_count{instance="bad", method="create"}', values: '0+100x30'}
      - {series: 'tusk_namenode_request_seconds_count{instance="good", method="create"}', values: '0+100x30'}
      - {series: 'tusk_namenode_requests_unserved_total{instance="bad"}', values: '0+6x30'}
      - {series: 'tusk_namenode_requests_unserved_total{instance="good"}', values: '0+4x30'}
    promql_expr_test:
      - eval_time: 60s
        expr: count by (alertname, instance) (ALERTS{alertname=~"ManyConnections|RequestsFail", alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ManyConnections", instance="crowded"}', value: 1}
          - {labels: '{alertname="RequestsFail", instance="bad"}', value: 1}
