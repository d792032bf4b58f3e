groups:
  - name: s3
    rules:
      - alert: S3GatewayDown
        expr: up{job="s3gateway"} == 0
        for: 10s
        labels: {severity: page, area: s3}
        annotations:
          summary: The S3 gateway at {{ $labels.instance }} does not answer.
          action: Start it again; the end of its log says why it ended. What it has acknowledged is safe
      - alert: S3RequestsFail  # errors of the clients, such as NoSuchKey, do not count
        expr: |
          rate(tusk_s3gateway_server_errors_total[2m]) / rate(tusk_s3gateway_requests_total[2m]) > 0.05
        for: 1m
        labels: {severity: warning, area: s3}
        annotations:
          summary: The S3 gateway at {{ $labels.instance }} fails more than 5% of its requests.
          action: tusk logs s3gateway --level warning has the causes, and tusk doctor checks the DFS
