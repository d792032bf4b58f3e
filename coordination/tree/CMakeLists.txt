tusk_library(coordination_tree
  SOURCES acl.cc response_cache.cc command.cc digest.cc history.cc node_store.cc parts.cc path.cc quotas.cc snapshot.cc tree.cc tree_sessions.cc watches.cc why.cc
  DEPS tusk::common_base tusk::coordination_log)
