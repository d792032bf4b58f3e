# The script `run` in this directory starts it, and so does tests/upgrade/rolling.
tusk_binary(master_chaos_load SOURCES file_load.cc namespace_clients.cc ../judge.cc ../ledger.cc ../workload.cc
  DEPS tusk::dfs_client tusk::tests_directory_history tusk::common_cli tusk::common_config tusk::common_observe tusk::common_security)
