if(TUSK_HAS_SQL)
  tusk_test(sqljobs_integration_test
    SOURCES sqljobs_test.cc
    DEPS tusk::mapreduce_commands tusk::mapreduce_jobtracker tusk::mapreduce_tasktracker tusk::sqlgateway_jobs tusk::tests_mini_cluster
    LABELS integration)
  target_compile_definitions(sqljobs_integration_test PRIVATE TUSK_SQL_BATCH="$<TARGET_FILE:tusk_sql_batch>")
  add_dependencies(sqljobs_integration_test tusk_sql_batch)

  # A job whose first attempts fail behind their last row.
  add_executable(copy_rows copy_rows.cc)
  tusk_apply_common(copy_rows)
  target_link_libraries(copy_rows PRIVATE tusk::sqlgateway_api)
  # A stream whose first driver is killed in the middle of a file.
  add_executable(follow_rows follow_rows.cc)
  tusk_apply_common(follow_rows)
  target_link_libraries(follow_rows PRIVATE tusk::sqlgateway_api)
  tusk_test(table_jobs_integration_test
    SOURCES table_jobs_test.cc table_streams_test.cc
    DEPS tusk::mapreduce_commands tusk::mapreduce_jobtracker tusk::mapreduce_tasktracker tusk::sqlgateway_api tusk::sqlgateway_worker tusk::tests_mini_cluster
    LABELS integration)
  target_compile_definitions(table_jobs_integration_test PRIVATE TUSK_COPY_ROWS="$<TARGET_FILE:copy_rows>" TUSK_DAY_TOTALS="$<TARGET_FILE:day_totals>"
    TUSK_FOLLOW_ROWS="$<TARGET_FILE:follow_rows>")
  add_dependencies(table_jobs_integration_test copy_rows day_totals follow_rows)
  if(TUSK_HAS_INGEST)
    target_sources(table_jobs_integration_test PRIVATE ingested_rows_test.cc)
    target_link_libraries(table_jobs_integration_test PRIVATE tusk::ingest_write_api_core)
  endif()
endif()
