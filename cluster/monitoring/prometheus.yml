# Prometheus for a Tusk cluster. Write the hosts of your masters in place of namenode, jobtracker, coordinator, sqlgateway, ingest, s3gateway and console
# (drop what you do not run): each master knows the daemons that belong to it, so there is no list of nodes and ports to keep.
# With several NameNodes and JobTrackers, repeat their lines below for each of them.
# `tusk cluster start --monitoring` uses this file with its own addresses.
global:
  scrape_interval: 5s       # an alert within 30 seconds needs both; Grafana's data source has the same interval
  evaluation_interval: 5s
  scrape_timeout: 4s

rule_files: ["rules/*.yml"]

alerting:
  alertmanagers:
    - static_configs: [{targets: ["localhost:9093"]}]

scrape_configs:
  # Labels: job (datanode, namenode ...), node (its name), instance (where it was asked), and stream (of a stream's driver).
  - job_name: tusk
    http_sd_configs:
      - {refresh_interval: 5s, url: "http://namenode:9870/monitoring/targets.json"}
      - {refresh_interval: 5s, url: "http://jobtracker:50030/monitoring/targets.json"}
      - {refresh_interval: 5s, url: "http://coordinator:50081/monitoring/targets.json"}
    # These are listed here, so that they are reported as down even if they were dead when Prometheus started.
    static_configs:
      - {targets: ["sqlgateway:5480"], labels: {job: sqlgateway}}
      - {targets: ["ingest:9061"], labels: {job: ingest}}
      - {targets: ["console:8888"], labels: {job: console}}
      - {targets: ["s3gateway:9879"], labels: {job: s3gateway}}
      # Repeat this line for each tablet server. They have no master that would remember a dead one.
      - {targets: ["tabletserver:16030"], labels: {job: tabletserver}}
      # Repeat this line for each scheduler of workflows.
      - {targets: ["scheduler:11000"], labels: {job: scheduler}}
    relabel_configs:
      - {source_labels: [node, __address__], regex: ";(.*):[0-9]+", target_label: node}
  # The coordinator that names the others. Only its series `up` is kept, for the alert CoordinatorsUnknown.
  - job_name: coordinator_seed
    static_configs:
      - {targets: ["coordinator:50081"]}
    metric_relabel_configs:
      - {source_labels: [__name__], regex: ".*", action: drop}
  - job_name: prometheus
    static_configs: [{targets: ["localhost:9090"]}]
  - job_name: alertmanager
    static_configs: [{targets: ["localhost:9093"]}]
