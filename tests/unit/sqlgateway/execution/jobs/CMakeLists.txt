tusk_test(sqlgateway_batch_plan_test SOURCES batch_plan_test.cc hot_keys_test.cc key_ranges_test.cc replanner_test.cc DEPS tusk::sqlgateway_batch_plan)
if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_jobs_test
    SOURCES batch_test.cc table_split_test.cc
    DEPS tusk::common_storage tusk::mapreduce_task tusk::sqlgateway_jobs tusk::tests_fake_file_system)
endif()
