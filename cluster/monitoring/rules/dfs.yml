# Standby NameNodes export the same gauges as the active one. The rules leave them out, so that each alert fires once.
groups:
  - name: dfs
    rules:
      - alert: NameNodeDown
        expr: absent(last_over_time(up{job="namenode"}[1m]) == 1)  # after a restart of Prometheus, an old sample would count for five minutes
        for: 10s
        labels: {severity: page, area: dfs, job: namenode}
        annotations:
          summary: No NameNode answers; nobody can open, write or list files.
          action: Start it again; the end of its log says why it ended (local cluster, tusk cluster restart namenode)
      - alert: NameNodeInSafeMode
        expr: tusk_namenode_safe_mode == 1
        for: 10m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The NameNode at {{ $labels.instance }} is in safe mode; files can be read, not changed.
          action: tusk dfsadmin -safemode get says what it waits for; http://{{ $labels.instance }}/ which nodes are missing
      - alert: NameNodeAwaitsConfirmation
        expr: tusk_namenode_awaits_confirmation == 1
        for: 15s
        labels: {severity: page, area: dfs}
        annotations:
          summary: The NameNode at {{ $labels.instance }} runs on a directory that is older than the cluster, and stays in safe mode.
          action: Put the current directory back, or accept the loss of newer files with tusk dfsadmin -safemode forceExit
      - alert: UnknownReplicasKept
        expr: tusk_namenode_unknown_replicas > 0 unless tusk_namenode_awaits_confirmation == 1 unless on (instance) tusk_master_active == 0
        for: 15m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: '{{ $value }} replicas belong to no known file, and will be deleted after dfs.unknown_block_grace.'
          action: If files are missing, start the NameNode on its newest directory before then; otherwise nothing is needed
      - alert: DataNodesRefused
        expr: tusk_namenode_refused_datanodes > 0 unless on (instance) tusk_master_active == 0
        for: 15s
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The NameNode refuses {{ $value }} DataNodes, such as those with a cloned, emptied or foreign directory.
          action: tusk doctor names each with its cause and remedy
      - alert: BlocksMissing
        expr: tusk_namenode_missing_blocks > 0 unless tusk_namenode_safe_mode == 1 unless on (instance) tusk_master_active == 0
        for: 15s
        labels: {severity: page, area: dfs}
        annotations:
          summary: '{{ $value }} blocks have no live replica; their files cannot be read.'
          action: tusk fsck / names the files; start the DataNodes that had them (tusk dfsadmin -report -dead)
      - alert: BackupOld
        expr: tusk_namenode_backup_old == 1 unless on (instance) tusk_master_active == 0
        for: 5m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The newest complete backup is older than backup.max_age.
          action: Run tusk backups run, and see why the scheduled runs fail (journalctl -u tusk-backup)
      - alert: BackupPartial
        expr: tusk_namenode_backup_partial == 1 unless on (instance) tusk_master_active == 0
        for: 5m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The newest backup lacks files that no DataNode could read.
          action: tusk fsck / names the files; start the DataNodes that had them, and take another backup
      - alert: BackupDamaged
        expr: tusk_namenode_backup_damaged == 1 unless on (instance) tusk_master_active == 0
        for: 5m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The newest backup is damaged.
          action: Take another backup, which copies the damaged files again, and check the repository's disks
      - alert: BlocksUnderReplicated
        expr: tusk_namenode_under_replicated_blocks > 0 and tusk_namenode_under_replicated_blocks >= tusk_namenode_under_replicated_blocks offset 15m unless on (instance) tusk_master_active == 0
        for: 15m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: '{{ $value }} blocks have too few replicas, and no fewer than 15 minutes ago.'
          action: tusk fsck / and tusk dfsadmin -report; too few live nodes or no room, or dfs.repair_bandwidth is too low
      - alert: ReplicasCorrupt
        expr: tusk_namenode_corrupt_replicas > 0 unless on (instance) tusk_master_active == 0
        for: 15m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: '{{ $value }} replicas are damaged and could not be replaced for 15 minutes.'
          action: tusk fsck / names the files; their last good replica may be on a node that is away
      - alert: StripesLost
        expr: tusk_namenode_lost_stripes > 0 unless tusk_namenode_safe_mode == 1 unless on (instance) tusk_master_active == 0
        for: 15s
        labels: {severity: page, area: dfs}
        annotations:
          summary: '{{ $value }} stripes lack more blocks than their parity replaces; those blocks cannot be read.'
          action: Start the DataNodes that had them (tusk dfsadmin -report -dead); tusk fsck / names the files
      - alert: StripesAtRisk
        expr: tusk_namenode_stripe_margin == 0 unless tusk_namenode_safe_mode == 1 unless on (instance) tusk_master_active == 0
        for: 5m
        labels: {severity: page, area: dfs}
        annotations:
          summary: A stripe survives no further failure, and has not been repaired for five minutes.
          action: Stop no DataNode, and start those that are dead (tusk dfsadmin -report -dead); tusk ec status shows the repairs
      - alert: StripesDegraded
        # A stripe that lacks one block waits for ec.repair_delay, which this must exceed.
        expr: tusk_namenode_degraded_stripes > 0 and tusk_namenode_degraded_stripes >= tusk_namenode_degraded_stripes offset 15m unless on (instance) tusk_master_active == 0
        for: 30m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: '{{ $value }} stripes lack blocks, and no fewer than 15 minutes ago.'
          action: tusk doctor and tusk dfsadmin -report; a repair needs a node with room that has no other block of the stripe
      - alert: EncodingBlocked
        expr: tusk_namenode_encoding_blocked == 1 unless on (instance) tusk_master_active == 0
        for: 1h
        labels: {severity: warning, area: dfs}
        annotations:
          summary: Files with an erasure coding policy stay replicated.
          action: tusk ec status names the obstacle and its remedy
      - alert: DataNodeDown
        expr: up{job="datanode"} == 0
        for: 10s
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The DataNode {{ $labels.node }} does not answer.
          action: Start it again; if it is gone for good, tusk dfsadmin -decommission {{ $labels.node }}
      - alert: DataNodesSilent
        expr: tusk_namenode_dead_datanodes > 0 unless on (instance) tusk_master_active == 0
        for: 1m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The NameNode has not heard {{ $value }} DataNodes for longer than dfs.datanode_dead_after.
          action: tusk dfsadmin -report -dead; if they run, the network between them and the NameNode is broken
      - alert: DataNodeSlow
        expr: tusk_namenode_slow_datanodes > 0 unless on (instance) tusk_master_active == 0
        for: 5m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: '{{ $value }} DataNodes are much slower than the others, says who writes to them.'
          action: tusk dfsadmin -report -slownodes names them; look at their disks (smartctl) and network
      - alert: DataFolderFailed
        expr: tusk_datanode_failed_folders > 0
        for: 15s
        labels: {severity: warning, area: dfs}
        annotations:
          summary: '{{ $value }} data folders of {{ $labels.node }} are out of use.'
          action: http://{{ $labels.instance }}/ says why, and how to bring the disk back
      - alert: DfsFillsUp
        expr: >-
          job:tusk_dfs_remaining:ratio < 0.4
          and predict_linear(job:tusk_dfs_remaining:ratio[6h], 24 * 3600) < 0
        for: 1h
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The file system has {{ $value | humanizePercentage }} left and will be full within a day.
          action: tusk dfs -du -h / shows what grows; delete, add DataNodes, or lower replication
      - alert: DfsFillsUp
        expr: >-
          job:tusk_dfs_remaining:ratio < 0.2
          and predict_linear(job:tusk_dfs_remaining:ratio[1h], 4 * 3600) < 0
        for: 10m
        labels: {severity: page, area: dfs}
        annotations:
          summary: The file system has {{ $value | humanizePercentage }} left and will be full within four hours.
          action: tusk dfs -du -h / shows what grows; tusk dfs -expunge empties the trash
      - alert: DfsAlmostFull
        expr: job:tusk_dfs_remaining:ratio < 0.05
        for: 30m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The file system has {{ $value | humanizePercentage }} left.
          action: tusk dfs -du -h / shows what is large; tusk dfs -expunge empties the trash
      - alert: DfsAlmostFull
        expr: job:tusk_dfs_remaining:ratio < 0.03
        for: 5m
        labels: {severity: page, area: dfs}
        annotations:
          summary: The file system has {{ $value | humanizePercentage }} left; writes are about to fail.
          action: tusk dfs -du -h / shows what is large; tusk dfs -expunge empties the trash
      - alert: DataNodeFull
        expr: tusk_datanode_remaining_bytes / (tusk_datanode_remaining_bytes + tusk_datanode_used_bytes) < 0.05
        for: 30m
        labels: {severity: warning, area: dfs}
        annotations:
          summary: The DataNode {{ $labels.node }} has {{ $value | humanizePercentage }} of its room left.
          action: tusk balancer start moves replicas to emptier nodes
  - name: dfs_recorded
    rules:
      - record: job:tusk_dfs_remaining:ratio
        expr: sum without (instance, node) (tusk_namenode_remaining_bytes) / (sum without (instance, node) (tusk_namenode_capacity_bytes) > 0)
