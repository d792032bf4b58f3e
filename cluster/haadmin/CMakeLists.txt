tusk_library(cluster_haadmin
  SOURCES command.cc group_report.cc master_service.cc
  DEPS tusk::common_cli tusk::common_config tusk::common_rpc tusk::coordination_master tusk::dfs_protocol tusk::mapreduce_protocol)
