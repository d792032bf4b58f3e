tusk_library(dfs_hadoop_namenode
  SOURCES admin_calls.cc attribute_calls.cc call.cc corrupt_files.cc exceptions.cc file_status.cc name_calls.cc read_calls.cc
          server.cc service.cc snapshot_calls.cc synced_lengths.cc token_calls.cc write_calls.cc
  DEPS tusk::common_net tusk::common_rpc tusk::common_runtime tusk::dfs_hadoop_namenode_proto tusk::dfs_hadoop_rpc tusk::dfs_protocol OpenSSL::Crypto)
