tusk_test(dfs_hadoop_namenode_test
  SOURCES ../namenode/core_fixture.cc namespace_calls_test.cc rpc_session_test.cc write_calls_test.cc
  DEPS tusk::coordination_log tusk::dfs_hadoop_namenode tusk::dfs_namenode)
