# Libraries that the same programs link are compiled together, as one archive: each object costs two or three seconds for headers and templates
# that the others have too, and five more with CLI11. A member keeps its name and its DEPS; it stands for the bundle. No bundle may need one that
# needs it.
#
# tusk_bundle(NAME member...) comes before the members' tusk_library.
function(tusk_bundle name)
  foreach(member ${ARGN})
    set(tusk_bundle_of_${member} tusk_bundle_${name} PARENT_SCOPE)
  endforeach()
endfunction()

tusk_bundle(io common_config common_net common_rpc common_runtime common_security common_storage common_trace)
tusk_bundle(formats common_compress common_fault common_observe common_seqfile)
# Without the Raft core, in whose place tests/faults/raft puts one with planted bugs, and the log below that.
tusk_bundle(group coordination_group coordination_master)
tusk_bundle(coordination coordination_client coordination_protocol coordination_server coordination_tree)
tusk_bundle(dfs_client dfs_client dfs_protocol)
tusk_bundle(namenode dfs_namenode dfs_namenode_records)
tusk_bundle(dfs_data dfs_datanode dfs_mount dfs_webhdfs)
tusk_bundle(job
  mapreduce mapreduce_api mapreduce_client mapreduce_filter_process mapreduce_io mapreduce_protocol mapreduce_shuffle mapreduce_task)
tusk_bundle(stream mapreduce_datastream_core mapreduce_stream_status)
tusk_bundle(trackers
  mapreduce_history mapreduce_history_files mapreduce_jobtracker mapreduce_jobtracker_engine mapreduce_jobtracker_web mapreduce_tasktracker)
tusk_bundle(tables sqlgateway_batch_plan sqlgateway_catalog sqlgateway_dialect sqlgateway_files sqlgateway_hive_functions sqlgateway_rowlog sqlgateway_tables
  sqlgateway_strings sqlgateway_times sqlgateway_types)
tusk_bundle(sql sqlgateway_analyzer sqlgateway_engine sqlgateway_functions sqlgateway_jobs sqlgateway_models sqlgateway_view_plan sqlgateway_warehouse sqlgateway_worker)
tusk_bundle(commands
  cluster_backup
  cluster_cli ingest_collect_command cluster_doctor cluster_haadmin cluster_launcher cluster_logs cluster_net cluster_net_commands cluster_options cluster_trace
  coordination_command dfs_command dfs_pages dfs_shell mapreduce_command mapreduce_commands mapreduce_stream_commands
  sqlgateway_gateway sqlgateway_handshake ingest_flags tablets_shell_flags)
