tusk_test(dfs_shell_test
  SOURCES closed_output_test.cc columns_test.cc copies_test.cc decompress_test.cc dfsadmin_test.cc erasure_test.cc find_expression_test.cc follow_test.cc format_test.cc fsck_test.cc glob_test.cc in_flight_test.cc golden_test.cc mode_change_test.cc
          rewrite_verbs_test.cc settings_orders_test.cc snapshot_commands_test.cc spelling_test.cc storage_policies_test.cc transfer_test.cc tree_test.cc verbs_test.cc
  DEPS tusk::common_base tusk::dfs_client tusk::dfs_shell tusk::tests_fake_file_system)
target_compile_definitions(dfs_shell_test PRIVATE TUSK_SHELL_GOLDENS="${CMAKE_CURRENT_SOURCE_DIR}/golden")
