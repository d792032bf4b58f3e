if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_engine_test SOURCES engine_test.cc errors_test.cc float_sum_test.cc java_functions_test.cc
    DEPS tusk::sqlgateway_engine tusk::sqlgateway_pig_values tusk::tests_fake_file_system)
endif()
