if(TUSK_HAS_SQL)
  add_executable(sql_ways plain_engine.cc translation.cc ways.cc)
  tusk_apply_common(sql_ways)
  target_link_libraries(sql_ways PRIVATE tusk::common_storage tusk::mapreduce_task tusk::sqlgateway_analyzer tusk::sqlgateway_jobs tusk::tests_fake_file_system
    tusk::mapreduce_commands tusk::mapreduce_jobtracker tusk::mapreduce_tasktracker tusk::tests_mini_cluster GTest::gtest)
  tusk_binary(sql_dying_tasks SHARED SOURCES dying_tasks.cc DEPS tusk::mapreduce tusk::sqlgateway_jobs)
  add_dependencies(sql_ways sql_dying_tasks)
endif()
