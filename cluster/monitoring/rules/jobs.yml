groups:
  - name: jobs
    rules:
      - alert: JobTrackerDown
        expr: absent(last_over_time(up{job="jobtracker"}[1m]) == 1)
        for: 10s
        labels: {severity: page, area: jobs, job: jobtracker}
        annotations:
          summary: No JobTracker answers; running tasks go on, nothing new begins.
          action: Start it again; the end of its log says why it ended (local cluster, tusk cluster restart jobtracker)
      - alert: TaskTrackerDown
        expr: up{job="tasktracker"} == 0
        for: 10s
        labels: {severity: warning, area: jobs}
        annotations:
          summary: The TaskTracker {{ $labels.node }} does not answer; its tasks run again elsewhere.
          action: Start it again; the end of its log says why it ended
      - alert: JobsFail
        expr: >-
          increase(tusk_jobtracker_ended_jobs_total{outcome="failed"}[1h]) >= 2
          and on (instance) increase(tusk_jobtracker_ended_jobs_total{outcome="failed"}[1h])
            > on (instance) 0.25 * sum without (outcome) (increase(tusk_jobtracker_ended_jobs_total[1h]))
        for: 15s
        labels: {severity: warning, area: jobs}
        annotations:
          summary: '{{ $value | printf "%.0f" }} jobs have failed in the last hour, more than a quarter of all.'
          action: tusk job list --all, then tusk job diagnose ID; http://{{ $labels.instance }}/ has the same for the eye
      - alert: NoTaskRuns
        expr: tusk_jobtracker_unfinished_tasks > 0 and tusk_jobtracker_running_attempts == 0 unless on (instance) tusk_master_active == 0
        for: 30s
        labels: {severity: page, area: jobs}
        annotations:
          summary: '{{ $value }} tasks wait, and none runs.'
          action: http://{{ $labels.instance }}/ shows TaskTrackers and slots; a job may want more memory than any node has
