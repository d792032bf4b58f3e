tusk_test(common_serve_test SOURCES memory_budget_test.cc read_pacer_test.cc read_queue_test.cc DEPS tusk::common_serve)
