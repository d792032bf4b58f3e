tusk_test(common_runtime_test
  SOURCES fair_share_test.cc gate_test.cc loop_thread_test.cc task_group_test.cc worker_pool_test.cc
  DEPS tusk::common_runtime)
