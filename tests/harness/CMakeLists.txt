tusk_library(tests_fake_file_system SOURCES fake_attributes.cc fake_file_system.cc fake_snapshots.cc DEPS tusk::common_base tusk::common_storage tusk::dfs_client tusk::dfs_namenode tusk::dfs_protocol)
tusk_library(tests_process_cluster
  SOURCES process_cluster.cc process_mini_cluster.cc
  DEPS tusk::cluster_launcher tusk::common_config tusk::dfs_client tusk::mapreduce_protocol tusk::tests_mini_cluster tusk::common_process)
tusk_library(tests_mini_cluster SOURCES in_process_cluster.cc DEPS tusk::common_config tusk::dfs_client tusk::dfs_datanode tusk::dfs_namenode)
tusk_library(tests_leveldb_disk_env SOURCES leveldb_disk_env.cc DEPS tusk::common_base tusk::common_storage leveldb::leveldb)
