if(TUSK_HAS_INGEST)
  tusk_test(ingest_write_api_test SOURCES log_writer_test.cc quotas_test.cc rows_test.cc streams_test.cc
    DEPS tusk::ingest_write_api tusk::tests_fake_file_system)
endif()
