# `coordination_chaos --rounds N --seed S` by hand; CI runs a slice.
tusk_binary(coordination_chaos
  SOURCES ../disk_faults.cc coordination_chaos.cc faults.cc member_network.cc members.cc znode_client.cc
  DEPS tusk::coordination_client tusk::tests_linearizability tusk::tests_process_cluster tusk::common_cli tusk::common_observe)
add_dependencies(coordination_chaos tusk)
add_test(NAME coordination_chaos COMMAND coordination_chaos --rounds 5)
set_tests_properties(coordination_chaos PROPERTIES LABELS chaos TIMEOUT 900)
tusk_test(coordination_faults_test SOURCES faults.cc faults_test.cc DEPS tusk::common_base)
