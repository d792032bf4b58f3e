if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_api_test
    SOURCES columns_test.cc external_table_test.cc failed_reads_test.cc field_fit_test.cc table_follower_test.cc table_plan_test.cc
    DEPS tusk::sqlgateway_api tusk::sqlgateway_worker tusk::tests_fake_file_system)
  if(TUSK_HAS_INGEST)
    target_sources(sqlgateway_api_test PRIVATE follow_ingested_test.cc rebuild_ingested_test.cc)
    target_link_libraries(sqlgateway_api_test PRIVATE tusk::ingest_write_api_core)
  endif()
endif()
