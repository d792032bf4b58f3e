tusk_test(coordination_master_test SOURCES payload_pool_test.cc DEPS tusk::coordination_master)
