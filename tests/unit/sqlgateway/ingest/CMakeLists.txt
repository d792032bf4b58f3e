if(TUSK_HAS_INGEST)
  tusk_test(sqlgateway_ingest_test SOURCES log_writer_test.cc quotas_test.cc rows_test.cc streams_test.cc
    DEPS tusk::sqlgateway_ingest tusk::tests_fake_file_system)
endif()
