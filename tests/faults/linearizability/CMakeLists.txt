tusk_library(tests_linearizability SOURCES judgement.cc znode_history.cc zxid_order.cc DEPS tusk::common_base tusk::coordination_tree)
tusk_library(tests_directory_history SOURCES directory_history.cc DEPS tusk::common_base)
tusk_test(linearizability_test SOURCES checker_test.cc directory_history_test.cc judgement_test.cc
  DEPS tusk::tests_linearizability tusk::tests_directory_history)
