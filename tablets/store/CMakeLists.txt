tusk_library(tablets_store
  SOURCES cell_store.cc cell_store_reclaim.cc compaction_pacer.cc compaction_plan.cc file_summary.cc committer.cc effects_of_deletions.cc write_group.cc
    change_log.cc checked_iterator.cc checkpoint_reader.cc effects.cc garbage_filter.cc log_format.cc log_recovery.cc
    page_reader.cc paused_rows.cc replay.cc row_locks.cc row_reader.cc staged_file.cc store_options.cc tablet.cc tablet_changes.cc tablet_files.cc tablet_load.cc write_ahead_log.cc
  DEPS tusk::dfs_client tusk::tablets_model ${TUSK_ROCKSDB})
