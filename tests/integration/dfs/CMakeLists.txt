tusk_test(dfs_integration_test
  SOURCES append_test.cc audit_test.cc change_watch_test.cc files_test.cc live_settings_test.cc namespace_test.cc paced_writes_test.cc pipeline_test.cc read_failover_test.cc read_paths_test.cc shell_test.cc snapshots_test.cc storage_policies_test.cc webhdfs_test.cc write_recovery_test.cc
  DEPS tusk::dfs_client tusk::dfs_shell tusk::dfs_webhdfs tusk::tests_fake_file_system tusk::tests_mini_cluster
  LABELS integration)
tusk_test(dfs_first_request_test SOURCES first_request_test.cc DEPS tusk::dfs_client LABELS integration)
tusk_test(dfs_stalled_copy_test SOURCES stalled_copy_test.cc DEPS tusk::dfs_datanode LABELS integration)
tusk_test(dfs_namenode_group_test SOURCES namenode_group_test.cc DEPS tusk::dfs_namenode LABELS integration)
