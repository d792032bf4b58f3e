# Who hears of which alert. Fill in the receivers at the end.
# Try a route: amtool config routes test --config.file=alertmanager.yml severity=page
route:
  receiver: team              # whatever no route below takes
  group_by: [alertname, job]  # ten dead DataNodes are one message
  group_wait: 5s
  group_interval: 5s          # until the next dead one is told, also within half a minute
  repeat_interval: 4h
  routes:
    - receiver: watcher
      matchers: [alertname="Watchdog"]
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m
    - receiver: pager
      matchers: [severity="page"]

inhibit_rules:
  # Nobody needs to hear of what follows from a dead master.
  - source_matchers: [alertname="NameNodeDown"]
    target_matchers: [area="dfs", alertname!="NameNodeDown"]
  - source_matchers: [alertname="JobTrackerDown"]
    target_matchers: [area=~"jobs|streams", alertname!="JobTrackerDown"]
  - source_matchers: [alertname="NameNodeDown"]
    target_matchers: [area=~"jobs|streams|ingest|tablets|s3"]
  - source_matchers: [alertname="NoActiveMaster", job="namenode"]
    target_matchers: [area=~"dfs|jobs|streams|ingest|tablets|s3"]
  - source_matchers: [alertname="NoActiveMaster", job="jobtracker"]
    target_matchers: [area=~"jobs|streams"]
  - source_matchers: [alertname=~"NoActiveMaster|StandbyMasterDown"]
    target_matchers: [alertname="MasterGroupProblem"]
    equal: [job]
  - source_matchers: [alertname="NoTabletServer"]
    target_matchers: [alertname="TabletServerDown"]
  # A dead DataNode explains what its blocks lack, but not blocks that are gone.
  - source_matchers: [alertname="DataNodeDown"]
    target_matchers: [alertname=~"DataNodesSilent|BlocksUnderReplicated"]
  # Of one thing the page is enough.
  - source_matchers: [severity="page"]
    target_matchers: [severity="warning"]
    equal: [alertname, instance]

receivers:
  - name: pager    # wakes somebody
    # pagerduty_configs: [{routing_key_file: /etc/tusk/pagerduty.key}]
    # webhook_configs: [{url: "http://HOST/PATH"}]
  - name: team     # is read on the next working day
    # email_configs: [{to: team@example.org, from: tusk@example.org, smarthost: "mail.example.org:587", auth_username: tusk, auth_password_file: /etc/tusk/mail.key}]
    # webhook_configs: [{url: "http://HOST/PATH"}]
  - name: watcher  # gets an alert each minute, and tells you when it stays away: then nobody watches
    # webhook_configs: [{url: "http://HOST/PATH"}]
