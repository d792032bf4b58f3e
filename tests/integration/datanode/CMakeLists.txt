tusk_test(datanode_integration_test
  SOURCES failover_test.cc folders_test.cc namenode_link_test.cc pipeline_test.cc
  DEPS tusk::dfs_datanode tusk::common_rpc
  LABELS integration)
