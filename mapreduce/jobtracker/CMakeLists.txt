tusk_schema(mapreduce_jobtracker_schema state/journal.capnp)
# The decisions, apart from the daemon around them: no socket, disk or clock.
tusk_library(mapreduce_jobtracker_engine
  SOURCES engine.cc engine_drain.cc engine_invariants.cc engine_preemption.cc engine_round.cc engine_slots.cc engine_trackers.cc engine_waits.cc
          fair_share.cc job_run.cc laggard.cc pending_tasks.cc preemption_plan.cc running_attempts.cc scheduler.cc share_tree.cc
          slot_table.cc speculation.cc tracker_load.cc tracker_table.cc
          state/counter_codec.cc state/entry.cc state/hot_partitions.cc state/job_spec.cc state/job_table.cc
  DEPS tusk::coordination_log tusk::mapreduce_protocol tusk::mapreduce_jobtracker_schema)
# What people see: markup from values.
tusk_library(mapreduce_jobtracker_web
  SOURCES web/job_list_page.cc web/job_page.cc web/job_pages.cc web/job_search.cc web/markup.cc web/stream_list.cc web/stream_section.cc web/timeline.cc
  DEPS tusk::common_http tusk::mapreduce_history tusk::mapreduce_stream_status)
tusk_pages(mapreduce_jobtracker_web JobTrackerPageFiles web/jobs.css)
tusk_library(mapreduce_jobtracker
  SOURCES admin_service.cc check_output.cc history_keeper.cc job_finisher.cc job_master.cc job_record.cc job_snapshots.cc job_tracker.cc
          journal_backup.cc leadership.cc master_pages.cc pages.cc record_reader.cc routes.cc service.cc
          service_replies.cc shell.cc staging.cc stream_driver.cc tracker_links.cc tracker_service.cc
  DEPS tusk::common_config tusk::common_http tusk::common_metadata tusk::common_observe tusk::common_rpc tusk::common_security tusk::common_runtime tusk::common_storage
       tusk::coordination_log tusk::coordination_master tusk::dfs_client tusk::dfs_protocol tusk::mapreduce_client tusk::mapreduce_datastream_core
       tusk::mapreduce_access tusk::mapreduce_history_files
       tusk::mapreduce_jobtracker_engine tusk::mapreduce_jobtracker_web tusk::mapreduce_protocol)
