# `chaos --rounds N --seed S` by hand; CI runs a slice of 3 rounds.
tusk_binary(chaos
  SOURCES chaos_main.cc disk_faults.cc judge.cc ledger.cc nemesis.cc report.cc workload.cc
  DEPS tusk::tests_process_cluster tusk::common_cli tusk::common_observe)
add_dependencies(chaos tusk)
add_test(NAME chaos COMMAND chaos --rounds 3)
set_tests_properties(chaos PROPERTIES LABELS chaos TIMEOUT 900)
tusk_test(chaos_ledger_test SOURCES judge.cc ledger.cc ledger_test.cc DEPS tusk::tests_fake_file_system tusk::dfs_client)
tusk_test(chaos_nemesis_test SOURCES disk_faults.cc nemesis.cc nemesis_test.cc DEPS tusk::tests_process_cluster)
add_subdirectory(coordination)
add_subdirectory(jobs)
add_subdirectory(masters)
