groups:
  - name: daemons
    rules:
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none, area: monitoring}
        annotations:
          summary: Always fires. When it stays away, Prometheus or Alertmanager is down.
          action: None, while it comes
      - alert: SqlGatewayDown
        expr: up{job="sqlgateway"} == 0
        for: 10s
        labels: {severity: page, area: sql}
        annotations:
          summary: The SQL gateway at {{ $labels.instance }} does not answer.
          action: Start it again; the end of its log says why it ended
      - alert: ContinuousViewFails
        expr: max(tusk_sql_failing_views) > 0
        for: 30s
        labels: {severity: warning, area: sql}
        annotations:
          summary: '{{ $value }} continuous views fail or are not maintained. Queries see their old rows.'
          action: tusk doctor names them and the cause
      - alert: SqlWorkerInvalidated
        expr: increase(tusk_sql_workers_invalidated_total[15m]) > 0
        labels: {severity: warning, area: sql}
        annotations:
          summary: A worker of the SQL gateway at {{ $labels.instance }} became unusable after an internal error, and was replaced.
          action: tusk logs sqlgateway --level warning shows the error
      - alert: MetadataDiskFull
        expr: tusk_metadata_disk_full == 1
        for: 15s
        labels: {severity: page, area: daemons}
        annotations:
          summary: The metadata disk of the {{ $labels.job }} at {{ $labels.instance }} is full, so it refuses changes.
          action: Free space on that disk, but delete nothing in the daemon's directory; tusk doctor names the directory
      - alert: MetadataDiskFillsUp
        expr: tusk_metadata_available_bytes < 4 * tusk_metadata_reserve_bytes unless tusk_metadata_disk_full == 1
        for: 5m
        labels: {severity: warning, area: daemons}
        annotations:
          summary: The metadata disk of the {{ $labels.job }} at {{ $labels.instance }} has {{ $value | humanize1024 }}B left.
          action: Free space on that disk before it reaches daemon.metadata_reserve
      - alert: CertificateExpires  # tusk doctor has the same two limits
        expr: tusk_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 15s
        labels: {severity: warning, area: security}
        annotations: &certificate
          summary: The {{ $labels.certificate }} certificate of the {{ $labels.job }} at {{ $labels.instance }} has {{ $value | humanizeDuration }} left.
          action: tusk security renew replaces it; daemons load the new one without a restart
      - alert: CertificateExpires
        expr: tusk_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        for: 15s
        labels: {severity: page, area: security}
        annotations: *certificate
      - alert: CredentialsRefused
        expr: increase(tusk_refused_credentials_total[5m]) > 0
        labels: {severity: warning, area: security}
        annotations:
          summary: The {{ $labels.job }} at {{ $labels.instance }} has refused a token or certificate within the last five minutes.
          action: A client has expired, revoked or foreign credentials; tusk doctor on that client says so
      - alert: DaemonRestartsOften
        expr: changes(process_start_time_seconds{job!="stream"}[10m]) > 2
        labels: {severity: warning, area: daemons}
        annotations:
          summary: The {{ $labels.job }} at {{ $labels.instance }} has started {{ $value }} times within ten minutes.
          action: The end of its log says why it ended
      - alert: DescriptorsRunOut
        expr: process_open_fds / process_max_fds > 0.7
        for: 15m
        labels: {severity: warning, area: daemons}
        annotations: &descriptors
          summary: The {{ $labels.job }} at {{ $labels.instance }} has opened {{ $value | humanizePercentage }} of the files and connections it may.
          action: Raise LimitNOFILE in its unit, and see in the network dashboard who connects
      - alert: DescriptorsRunOut
        expr: process_open_fds / process_max_fds > 0.9
        for: 1m
        labels: {severity: page, area: daemons}
        annotations: *descriptors
      - alert: MemoryRunsOut
        expr: tusk_machine_available_memory_bytes / tusk_machine_memory_bytes < 0.1
        for: 15m
        labels: {severity: warning, area: daemons}
        annotations:
          summary: Programs on {{ $labels.node }} can have {{ $value | humanizePercentage }} of its memory, no more.
          action: The node dashboard shows whose it is; fewer task slots, or less mapreduce.tasktracker_memory
      - alert: PacketsSentAgain
        expr: >-
          rate(tusk_machine_tcp_retransmitted_segments_total[15m]) / (rate(tusk_machine_tcp_sent_segments_total[15m]) > 10) > 0.01
        for: 15m
        labels: {severity: warning, area: network}
        annotations:
          summary: '{{ $labels.node }} sends {{ $value | humanizePercentage }} of its TCP segments again.'
          action: Look for errors of its network card and switch port (ip -s link)
      - alert: ManyConnections  # three quarters of what the production profile lets the SQL gateway take
        expr: (tusk_sql_sessions or tusk_coordination_connections or tusk_datanode_connections) > 1500
        for: 10s
        labels: {severity: warning, area: network}
        annotations:
          summary: The {{ $labels.job }} at {{ $labels.instance }} has {{ $value }} connections of clients.
          action: tusk net connections shows whose they are; give that program a pool, or raise this limit
      - alert: ConnectionsDropped
        expr: increase(tusk_machine_tcp_listen_overflows_total[5m]) > 0
        for: 1m
        labels: {severity: warning, area: network}
        annotations:
          summary: '{{ $labels.node }} has dropped connections because a program did not accept them in time.'
          action: ss -ltn shows which port has a full queue; raise net.core.somaxconn, or find out what keeps the program busy
      - alert: ClockWrong
        expr: abs(tusk_machine_time_seconds - timestamp(tusk_machine_time_seconds)) > 10
        for: 1m
        labels: {severity: warning, area: daemons}
        annotations:
          summary: The clock of {{ $labels.node }} differs by {{ $value | humanizeDuration }} from that of Prometheus; beyond 5 minutes DataNodes refuse clients.
          action: timedatectl there; install chrony or systemd-timesyncd
      - alert: AlertsNotDelivered
        expr: rate(alertmanager_notifications_failed_total[5m]) > 0 or rate(prometheus_notifications_errors_total[5m]) > 0
        for: 2m
        labels: {severity: page, area: monitoring}
        annotations:
          summary: Alerts do not reach their receivers.
          action: The log of Alertmanager says which receiver refuses, and why
      - alert: RulesFail
        expr: increase(prometheus_rule_evaluation_failures_total[5m]) > 0
        for: 1m
        labels: {severity: warning, area: monitoring}
        annotations:
          summary: Prometheus cannot evaluate the group {{ $labels.rule_group }}; its alerts are blind.
          action: The rules page of Prometheus shows the error
