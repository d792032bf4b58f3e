tusk_messages(dfs_hadoop_proto proto/hdfs.proto proto/rpc.proto)
tusk_messages(dfs_hadoop_datanode_proto proto/datanode.proto DEPS tusk::dfs_hadoop_proto)
# What the NameNode and the DataNodes share.
tusk_library(dfs_hadoop_rpc SOURCES block_messages.cc data_key.cc rpc_login.cc rpc_session.cc
  DEPS tusk::common_base tusk::common_login tusk::dfs_protocol tusk::dfs_hadoop_proto)
tusk_messages(dfs_hadoop_namenode_proto proto/namenode.proto DEPS tusk::dfs_hadoop_proto)
add_subdirectory(namenode)
