tusk_test(dfs_datanode_test
  SOURCES
    block_keys_test.cc
    block_recovery_test.cc
    block_store_test.cc
    chunk_checksums_test.cc
    data_folders_test.cc
    event_queue_test.cc
    folder_choice_test.cc
    folder_identity_test.cc
    folder_sync_test.cc
    hadoop_transfer_test.cc
    folders_in_use_test.cc
    folders_power_cut_test.cc
    journal_test.cc meta_file_test.cc
    open_folders_test.cc
    power_cut_test.cc
    replica_move_test.cc
    recovery_decision_test.cc
    replica_recovery_test.cc
    replica_repair_test.cc
    report_parts_test.cc
    scrubber_test.cc
    space_ledger_test.cc
    startup_scan_test.cc
    storage_types_test.cc
  DEPS tusk::dfs_datanode tusk::common_storage)
tusk_test(dfs_packed_test
  SOURCES
    packed_replicas_test.cc
    packed_store_test.cc
  DEPS tusk::dfs_datanode tusk::common_storage)
tusk_test(dfs_copies_test
  SOURCES
    copy_pacer_test.cc
    reed_solomon_test.cc
  DEPS tusk::dfs_datanode)
