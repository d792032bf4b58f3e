tusk_test(coordination_tree_test SOURCES response_cache_test.cc digest_test.cc holds_test.cc node_store_test.cc snapshot_test.cc tree_test.cc watches_test.cc DEPS tusk::coordination_tree)
