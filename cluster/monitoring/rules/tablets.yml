groups:
  - name: tablets
    rules:
      - alert: TabletServerDown
        expr: up{job="tabletserver"} == 0
        for: 10s
        labels: {severity: warning, area: tablets}
        annotations:
          summary: The tablet server at {{ $labels.instance }} does not answer. The other servers take its tablets over.
          action: Start it again; the end of its log says why it ended
      - alert: NoTabletServer
        expr: max(up{job="tabletserver"}) == 0
        for: 10s
        labels: {severity: page, area: tablets}
        annotations:
          summary: No tablet server answers, so no sorted table can be read or written.
          action: Start one. They wait for the coordination service and the DFS, so run tusk doctor too
      - alert: TabletServerNotReady
        expr: tusk_tablets_ready == 0
        for: 30s
        labels: {severity: page, area: tablets}
        annotations:
          summary: The tablet server at {{ $labels.instance }} cannot write its log, or cannot reach the coordination service.
          action: http://{{ $labels.instance }}/readyz says which. If the DFS is full, free space; the server then goes on by itself
      - alert: TabletsUnavailable
        expr: tusk_tablets_failing + tusk_tablets_unassigned > 0
        for: 30s
        labels: {severity: page, area: tablets}
        annotations:
          summary: The tablet server at {{ $labels.instance }} knows of {{ $value }} tablets that nobody serves.
          action: tusk doctor names the table and the cause
      - alert: TabletMaintenanceFails
        expr: tusk_tablets_maintenance_failing == 1
        for: 45s
        labels: {severity: warning, area: tablets}
        annotations:
          summary: The tablet server at {{ $labels.instance }} cannot flush, split or move a tablet, so its log grows.
          action: tusk doctor names the cause
      - alert: TabletCallsFail  # the other codes are the clients' to correct
        expr: >-
          rate(tusk_tablets_failed_calls_total{code=~"UNAVAILABLE|RESOURCE_EXHAUSTED|DATA_LOSS|INTERNAL"}[2m])
          / ignoring (code) group_left sum without (method) (rate(tusk_tablets_call_seconds_count[2m])) > 0.05
        for: 5m
        labels: {severity: warning, area: tablets}
        annotations:
          summary: The tablet server at {{ $labels.instance }} answers more than 5% of calls with {{ $labels.code }}.
          action: Clients are told why. RESOURCE_EXHAUSTED is a hot row or a full DFS; for the others run tusk doctor
