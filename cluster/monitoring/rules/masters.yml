# The groups of NameNodes and of JobTrackers. The label `job` says which of the two an alert is about.
groups:
  - name: masters
    rules:
      - alert: NoActiveMaster
        expr: max by (job) (tusk_master_active) == 0
        for: 10s
        labels: {severity: page, area: masters}
        annotations:
          summary: Some {{ $labels.job }}s run, but none is active.
          action: More than half of them must run and reach each other; tusk haadmin status says what each waits for
      - alert: StandbyMasterDown
        expr: tusk_master_voters - tusk_master_voters_answering > 0 and tusk_master_active == 1
        for: 30s
        labels: {severity: warning, area: masters}
        annotations:
          summary: The active {{ $labels.job }} does not hear {{ $value }} of its standbys; a further failure may stop the service.
          action: tusk haadmin status names them; start them again, or replace them
      - alert: MasterGroupProblem
        expr: tusk_master_problems > 0
        for: 2m
        labels: {severity: warning, area: masters}
        annotations:
          summary: The {{ $labels.job }} at {{ $labels.instance }} reports a problem of its group, such as a slow disk or a wrong clock.
          action: tusk haadmin status shows the problem and the command that helps
      - alert: FrequentFailovers
        expr: max by (job) (increase(tusk_master_leader_changes_total[1h])) > 5
        labels: {severity: warning, area: masters}
        annotations:
          summary: The active {{ $labels.job }} has changed {{ $value | printf "%.0f" }} times within an hour.
          action: tusk haadmin status gives the last reason; look for slow disks (LogSyncSlow), busy processors or a bad network
