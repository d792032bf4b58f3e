tusk_library(dfs_namenode_records
  SOURCES answer.cc block.cc dirent.cc garbage.cc leader.cc inode.cc lease.cc node_order.cc quota.cc snapshot.cc stamp_skip.cc stripe.cc
  ALONE meta.cc  # tests/faults/simulation plants a bug in it, which the linker can do between objects only
  DEPS tusk::common_base tusk::dfs_protocol)
